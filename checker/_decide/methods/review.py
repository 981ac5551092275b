"""Works out which lemmas a user must fix or add after a failed induction. Nothing here affects a verdict.

The prover drops each claim that some step can break, until the rest support each other. Its `certificate` has the
`names` of the survivors. Failures cascade: if an edit of `fetch` breaks lemma L1, on which L2 and an invariant rest,
all three are dropped. The user needs to hear that `fetch` breaks L1. So `review_failed_proof`:

1. searches for runs that refute a dropped lemma or an invariant, which is then simply false;
2. assumes all the other lemmas, and finds those that the invariants need (`prove/support.py`);
3. reports each needed predicate that a step breaks even so, which calls for a further lemma.

A broken predicate comes with a counterexample to induction (CTI): a possibly unreachable state, and the step that
breaks it. `tidegauge lemmas` prints the resulting `Review`, and `failed_induction.py` shows its start during a check.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import replace
from functools import cache, partial

from tidegauge.checker._core.prove.induction import IN_DOMAINS, Dropped, InductionCertificate
from tidegauge.checker._core.prove.support import SupportFinder, representative_steps
from tidegauge.checker._core.results.certify.diagnosis import counterexample
from tidegauge.checker._core.results.certify.result import InductionCounterexample
from tidegauge.checker._core.results.certify.review import FailureKind, Review, UnprovedClaim
from tidegauge.checker._core.results.certify.trivial import build_plausibility_condition, has_repeated_argument
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.action_coverage import actions_with_user_code, is_user_defined
from tidegauge.checker._decide.methods.induction import find_dropped_lemmas
from tidegauge.checker._decide.methods.replayer import drop_needless_steps
from tidegauge.checker._heuristics.learn.refutation import refute_by_walks
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate, Protocol, Step


def review_failed_proof(check: BoundedCheck, certificate: InductionCertificate) -> Review:
    """Say what has become of the user's lemmas, and of the other lemmas that the invariants need.

    Raises `TooWide` if a number has too many values for the SAT encoding.
    """
    protocol = check.full_protocol
    edits = check.edits
    dropped_lemmas = sorted(find_dropped_lemmas(check, certificate), key=lambda lemma: not is_user_defined(lemma))
    goals = [goal for goal in check.invariants_to_prove if goal.name not in certificate.names]
    with check.clock.phase("looking for false lemmas"):
        refutations = {
            run.predicate.name: run
            for run in refute_by_walks(protocol, [*dropped_lemmas, *goals], certificate, check.cache)
        }
    assumed_lemmas = [lemma for lemma in dropped_lemmas if lemma.name not in refutations]
    false_lemmas = [lemma for lemma in dropped_lemmas if lemma.name in refutations]
    false_goals = [goal for goal in goals if goal.name in refutations]
    edited_actions = edits.actions() if edits else actions_with_user_code(protocol)
    new_actions = edits.new_actions() if edits else edited_actions

    # Start from the user's lemmas, and from the goals that the lemmas do not imply. `support` then adds the lemmas that
    # their proofs need in turn, and collects the steps that break a needed predicate even so.
    with (
        check.clock.phase("finding what the invariants need"),
        SupportFinder(protocol, certificate, assumed_lemmas) as support,
    ):
        for predicate in filter(is_user_defined, assumed_lemmas):
            support.mark_needed(predicate)
        unimplied_goals = [goal for goal in goals if goal.name in refutations or not support.is_implied(goal)]
        for predicate in unimplied_goals:
            if predicate.name not in refutations:
                support.mark_needed(predicate)
        support.close_under_steps(_order_steps(protocol, certificate, new_actions, edited_actions))
        # A false lemma matters only if it would have ruled out a failure.
        relevant_names = {
            lemma.name
            for failure in support.counterexamples
            for lemma in support.find_missing_premises(failure, false_lemmas)
        }

    # Of the false predicates, show the lemmas that matter, the user's own lemmas, and every invariant.
    false_to_report = [
        predicate
        for predicate in (*false_goals, *false_lemmas)
        if predicate.name in relevant_names or is_user_defined(predicate)
    ]
    false_to_report += (goal for goal in false_goals if goal not in false_to_report)
    problems = [
        _classify_problem(check, predicate, refutations.get(predicate.name), support.counterexamples)
        for predicate in (*false_to_report, *support.needed_claims)
    ]
    # `IN_DOMAINS` is the prover's own claim that every value stays in its range. It is ranked with the user's claims.
    if model_errors := [failure for failure in support.counterexamples if failure.name == IN_DOMAINS]:
        domain_claim = UnprovedClaim(IN_DOMAINS, "", is_user_written=True, failure_kind=FailureKind.BROKEN)
        problems.append(_mark_as_broken(check, domain_claim, model_errors))
    problems.sort(key=lambda problem: _rank_for_report(problem, edited_actions))
    reported_names = {problem.name for problem in problems}
    unneeded_names = tuple(lemma.name for lemma in dropped_lemmas if lemma.name not in reported_names)
    proof_review = Review(not unimplied_goals, tuple(problems), unneeded_names, refutations)
    return replace(proof_review, history=edits.history, edits=edits) if edits else proof_review


def _order_steps(
    protocol: Protocol, certificate: InductionCertificate, new_actions: Collection[str], edited_actions: Collection[str]
) -> list[Step]:
    """Return the steps up to symmetry, with those of new actions first, and then those of edited ones.

    Each action is reported by its first step that fails. An odd step, such as a broker's fetch from itself, therefore
    comes last.
    """
    steps = sorted(representative_steps(protocol, certificate), key=lambda step: has_repeated_argument(protocol, step))
    return sorted(steps, key=lambda step: (step.action not in new_actions, step.action not in edited_actions))


def _rank_for_report(problem: UnprovedClaim, edited_actions: Collection[str]) -> tuple[bool, int, bool]:
    """Sort the user's predicates first, then by kind of problem, and then prefer what an edited action breaks."""
    return (
        not problem.is_user_written,
        [*FailureKind].index(problem.failure_kind),
        set(edited_actions).isdisjoint(problem.actions),
    )


def _classify_problem(
    check: BoundedCheck, predicate: Predicate, refutation: Trace | None, all_failures: Sequence[Dropped]
) -> UnprovedClaim:
    """Say whether a predicate is refuted by a run, broken by a step, or only dropped with the lemmas that it needs."""
    # `LOST` is the mildest kind: nothing is wrong with the predicate itself.
    problem = UnprovedClaim(predicate.name, predicate.summary, is_user_defined(predicate), FailureKind.LOST)
    if refutation:
        problem = replace(problem, failure_kind=FailureKind.FALSE, run=drop_needless_steps(refutation))
    elif failures := [failure for failure in all_failures if failure.name == predicate.name]:
        problem = _mark_as_broken(check, problem, failures)
    else:
        return problem
    if check.edits and not problem.is_user_written:  # the user may redefine the terms that a shipped lemma uses
        return replace(problem, terms=tuple(check.edits.terms_in(predicate.name)))
    return problem


def _mark_as_broken(check: BoundedCheck, problem: UnprovedClaim, failures: Sequence[Dropped]) -> UnprovedClaim:
    """Add the actions that break the predicate, and a CTI that is computed only if it is shown."""
    make_cti = partial(_find_plausible_cti, check, failures)
    # Each of these failures has a step, so `or 0` is only for the type checker.
    actions = tuple(check.full_protocol.steps[failure.step or 0].action for failure in failures)
    return replace(problem, failure_kind=FailureKind.BROKEN, actions=actions, counterexample=cache(make_cti))


def _find_plausible_cti(check: BoundedCheck, failures: Sequence[Dropped]) -> InductionCounterexample | None:
    """Return the first minimised CTI whose state is not plainly unreachable, or else the first CTI of all.

    A state is plainly unreachable if, for example, a broker has a message from itself.
    """
    # Ask for a state that is easy to read: it is plausible, and the variables that only the proof adds (its history)
    # repeat the model's own, so that they need not be shown.
    preferences = [build_plausibility_condition(check.full_protocol)]
    if check.edits:
        preferences.append(check.edits.plain_history())
    first_cti = None
    for failure in failures:
        cti = counterexample(check.full_protocol, failure, _preferring=preferences)
        if cti and evaluate(preferences[0], cti.before):
            return cti
        first_cti = first_cti or cti
    return first_cti
