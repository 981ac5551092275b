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

from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.core.prove.induction import IN_DOMAINS, Dropped, InductionCertificate, point_to_violating_step
from tidegauge.checker.core.prove.rounds import list_unproved_lemmas
from tidegauge.checker.core.prove.support import SupportFinder, representative_steps
from tidegauge.checker.core.result.certify.diagnosis import counterexample
from tidegauge.checker.core.result.certify.result import InductionCounterexample
from tidegauge.checker.core.result.certify.review import FailureKind, Review, UnprovedClaim
from tidegauge.checker.core.result.certify.trivial import build_plausibility_condition, has_repeated_argument
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.heuristics.learn.refutation import refute_by_walks
from tidegauge.checker.methods.action_coverage import actions_with_user_code, is_user_defined
from tidegauge.checker.methods.replayer import drop_needless_steps
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Predicate, Protocol, Step


def review_failed_proof(check: BoundedCheck, certificate: InductionCertificate) -> Review:
    """Say what has become of the user's lemmas, and of the other lemmas that the invariants need.

    Raises `TooWide` if a number has too many values for the SAT encoding.
    """
    protocol = check.full_protocol  # the model as the prover saw it, with the unselected properties too
    edits = check.edits  # None unless the model is a user's edited copy of a shipped state machine
    dropped_lemmas = sorted(list_unproved_lemmas(protocol, certificate), key=lambda lemma: not is_user_defined(lemma))
    goals = [goal for goal in check.invariants_to_prove if goal.name not in certificate.names]

    # 1. Find what is false.
    refutations = _find_refutations(check, certificate, [*dropped_lemmas, *goals])
    false_lemmas, assumed_lemmas = _split_refuted(dropped_lemmas, refutations)
    false_goals, open_goals = _split_refuted(goals, refutations)

    # 2. Find what is needed. `support` collects the `needed_claims`, and the `counterexamples` that break them.
    edited_actions = edits.actions() if edits else actions_with_user_code(protocol)
    new_actions = edits.new_actions() if edits else edited_actions
    with (
        check.clock.phase("finding what the invariants need"),
        SupportFinder(protocol, certificate, assumed_lemmas) as support,
    ):
        lemmas_imply_goals = _mark_first_needs(support, assumed_lemmas, open_goals)
        support.close_under_steps(_order_steps(protocol, certificate, new_actions, edited_actions))
        false_to_report = _select_false_claims(support, false_goals, false_lemmas)

    # 3. Report both.
    problems = _list_problems(check, [*false_to_report, *support.needed_claims], refutations, support.counterexamples)
    problems.sort(key=lambda problem: _rank_for_report(problem, edited_actions, dropped_lemmas))
    reported_names = {problem.name for problem in problems}
    proof_review = Review(
        would_suffice=lemmas_imply_goals and not false_goals,  # whether proving the reported lemmas would be enough
        unproved_claims=tuple(problems),
        unneeded=tuple(lemma.name for lemma in dropped_lemmas if lemma.name not in reported_names),
        refutations=refutations,
    )
    return replace(proof_review, history=edits.history, quote_edits=edits.quote) if edits else proof_review


def _find_refutations(
    check: BoundedCheck, certificate: InductionCertificate, claims: list[Predicate]
) -> dict[str, Trace]:
    """Return, by name, a run for each claim that random walks make false."""
    with check.clock.phase("looking for false lemmas"):
        runs = refute_by_walks(check.full_protocol, claims, certificate, check.cache)
        return {run.predicate.name: run for run in runs}


def _split_refuted(claims: list[Predicate], refuted_names: Collection[str]) -> tuple[list[Predicate], list[Predicate]]:
    """Return the refuted claims, and then the others."""
    refuted = [claim for claim in claims if claim.name in refuted_names]
    return refuted, [claim for claim in claims if claim.name not in refuted_names]


def _mark_first_needs(support: SupportFinder, lemmas: list[Predicate], goals: list[Predicate]) -> bool:
    """Mark the user's lemmas and what the goals need directly. Return whether the lemmas imply every goal."""
    for lemma in filter(is_user_defined, lemmas):
        support.mark_needed(lemma)
    unimplied_goals = [goal for goal in goals if not support.is_implied(goal)]  # this marks the lemmas that it uses
    for goal in unimplied_goals:
        support.mark_needed(goal)
    return not unimplied_goals


def _select_false_claims(
    support: SupportFinder, false_goals: list[Predicate], false_lemmas: list[Predicate]
) -> list[Predicate]:
    """Return every false goal, and each false lemma that is the user's or would have ruled out a failure."""
    missed_names = {
        lemma.name
        for failure in support.counterexamples
        for lemma in support.find_missing_premises(failure, false_lemmas)
    }
    claims = [claim for claim in (*false_goals, *false_lemmas) if claim.name in missed_names or is_user_defined(claim)]
    claims += (goal for goal in false_goals if goal not in claims)  # the shipped invariants come last
    return claims


def _list_problems(
    check: BoundedCheck, claims: list[Predicate], refutations: dict[str, Trace], failures: Sequence[Dropped]
) -> list[UnprovedClaim]:
    """Say what is wrong with each claim, and add any step that takes a value out of its range."""
    problems = [_classify_problem(check, claim, refutations.get(claim.name), failures) for claim in claims]
    # `IN_DOMAINS` is the prover's own claim about ranges.
    if model_errors := [failure for failure in failures if failure.name == IN_DOMAINS]:
        domain_claim = UnprovedClaim(
            IN_DOMAINS, "", is_user_written=False, failure_kind=FailureKind.BROKEN, is_about_domains=True
        )
        problems.append(_mark_as_broken(check, domain_claim, model_errors))
    return problems


def _order_steps(
    protocol: Protocol, certificate: InductionCertificate, new_actions: Collection[str], edited_actions: Collection[str]
) -> list[Step]:
    """Return the steps up to symmetry, with those of new actions first, and then those of edited ones.

    Each action is reported by its first step that fails. An odd step, such as a broker's fetch from itself, therefore
    comes last.
    """
    steps = sorted(representative_steps(protocol, certificate), key=lambda step: has_repeated_argument(protocol, step))
    return sorted(steps, key=lambda step: (step.action not in new_actions, step.action not in edited_actions))


def _rank_for_report(
    problem: UnprovedClaim, edited_actions: Collection[str], lemmas: list[Predicate]
) -> tuple[int, ...]:
    """Put first what a run refutes, and then what a step breaks. Of either, the user's own claims come first.

    An invariant or a domain mostly fails only for lack of a lemma, so it follows the lemmas that an edit breaks.
    """
    return (
        [*FailureKind].index(problem.failure_kind),
        not problem.is_user_written,
        set(edited_actions).isdisjoint(problem.actions),
        all(lemma.name != problem.name for lemma in lemmas),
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
        failures = [point_to_violating_step(check.full_protocol, failure, predicate) for failure in failures]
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
    actions = tuple(dict.fromkeys(check.full_protocol.steps[failure.step or 0].action for failure in failures))
    return replace(problem, failure_kind=FailureKind.BROKEN, actions=actions, counterexample=cache(make_cti))


def _find_plausible_cti(check: BoundedCheck, failures: Sequence[Dropped]) -> InductionCounterexample | None:
    """Return the first minimised CTI whose state is not plainly unreachable, or else the first CTI of all.

    A state is plainly unreachable if, for example, a broker has a message from itself.
    """
    # Ask for a state that is easy to read: it is plausible, and the variables that only the proof adds (its history)
    # repeat the model's own, so that they need not be shown.
    is_plausible = build_plausibility_condition(check.full_protocol)
    preferences = [is_plausible]
    if check.edits:
        preferences.append(check.edits.plain_history())
    first_cti = None
    for failure in failures:
        cti = counterexample(check.full_protocol, failure, _preferring=preferences)
        if cti and evaluate(is_plausible, cti.before):
            return cti
        first_cti = first_cti or cti
    return first_cti
