"""Explains to the user why an inductive proof has failed. Nothing here affects a verdict.

Such a proof shows that if the invariants and lemmas (helper invariants) hold before a step, they hold after it. If it
fails, the user reads a sentence like "Induction fails: write(leader=A) is not shown to preserve Durability." With it
comes a counterexample to induction (CTI): a state, possibly unreachable, from which that step breaks the predicate.

The prover drops each predicate that it cannot prove, and goes on without it, so one failure often causes many more. Its
result, the certificate, has the proved predicates and a `Dropped` for each other, with the step that broke it. The work
here is to find the failure with which the trouble began.

`explain_failed_step` is called soon after the failure, so that the user has something to read while the check goes on.
`record_final_cti` is called once the automatic search for more lemmas has failed too. Both get the running `check`, and
fill its notes for the report: `failure` is the sentence, and `to_write` is advice on which lemmas to fix or write.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING

from tidegauge.checker._base.notes import report_interim_result
from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck, names_of
from tidegauge.checker._decide.methods.action_coverage import actions_with_user_code
from tidegauge.checker._decide.methods.guessing import with_all_user_lemmas
from tidegauge.checker._decide.methods.induction import InductionAttempt, find_dropped_lemmas, latest_certificate
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker._decide.methods.replayer import drop_needless_steps
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.wording import checking
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Predicate, Protocol, Step

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate
    from tidegauge.checker._core.results.certify.result import InductionCounterexample

#: At most this many broken predicates are described in full.
_MAX_DESCRIBED = 5


def explain_failed_step(check: BoundedCheck) -> None:
    """Record where induction failed. If the rest of the check may take minutes, also show the user a CTI at once."""
    cause = _find_root_cause(check)
    # `compute_once` returns the one object of this class that the whole check shares, here the earlier proof attempt.
    certificate = check.compute_once(InductionAttempt).certificate
    if cause is None or certificate is None:
        return
    check.update_notes(failure=_describe_failure(check, cause))
    # If the model is small and no proof is required, a search will soon decide it, so a CTI is not worth its cost.
    if not (check.exceeds_short_search or check.needs_proof):
        return
    if is_machine(check):
        record_review(check, certificate)
        return
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.diagnosis import counterexample

    cti = None
    # Go without a CTI if a number has too many values to encode for SAT. The user's prints go to standard error.
    with suppress(TooWide), check.clock.phase("finding the cause"), prints_aside():
        if dropped_lemmas := find_dropped_lemmas(check, certificate):
            cause = _find_first_cause(check, certificate, dropped_lemmas) or cause
        cti = counterexample(check.full_protocol, cause)
    check.update_notes(failure=_describe_failure(check, cause), counterexample=cti)
    _show_failure(check, cti)


def is_machine(check: BoundedCheck) -> bool:
    """Return whether the user checks an edited copy of a shipped one-file model. Its failures get a fuller review."""
    return check.edits is not None


def record_review(check: BoundedCheck, certificate: InductionCertificate) -> None:
    """Record and show the start of what `tidegauge lemmas` would print, and the command that prints the rest.

    The review lists a problem for each needed predicate that is not proved, as when a run refutes it or a step breaks
    it.
    """
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.review import FailureKind
    from tidegauge.checker._decide.methods.review import review_failed_proof

    assert check.spec is not None
    with suppress(TooWide), prints_aside():
        proof_review = review_failed_proof(*with_all_user_lemmas(check, certificate))
        # Note the lemmas that come with tidegauge, and that a run of the edited model makes false.
        false_shipped_lemmas = (
            problem.name
            for problem in proof_review.unproved_claims
            if problem.failure_kind is FailureKind.FALSE and not problem.is_user_written
        )
        check.update_notes(false_lemmas=tuple(false_shipped_lemmas))
        for problem in proof_review.unproved_claims:
            if cti := problem.counterexample():  # use the first problem that has a CTI
                predicate_name = cti.predicate.name if cti.predicate else "that every value is in its domain"
                check.update_notes(failure=_describe_failed_step(check, cti.step, predicate_name), counterexample=cti)
                break
        # `checking` gives the command line that checks this spec.
        command = checking(check.spec).replace(" check ", " lemmas ", 1)
        first_problem_lines = proof_review.format_lines(max_claims=1)  # the other problems are only named
        check.update_notes(
            to_write=(*first_problem_lines, f"To see every step that breaks the proof: {command}"), is_reviewed=True
        )
    _show_failure(check)


def _show_failure(check: BoundedCheck, cti: InductionCounterexample | None = None) -> None:
    """Show the recorded failure and advice while the check goes on."""
    lines = [check.notes.failure]
    if cti:
        lines += _describe_cti(cti)
    for line in (*lines, *check.notes.to_write, "Looking for a bug and for lemmas."):
        report_interim_result(check.clock.observer, line)


def _find_first_cause(
    check: BoundedCheck, certificate: InductionCertificate, dropped_lemmas: Sequence[Predicate]
) -> Dropped | None:
    """Record which dropped lemmas are false, and which predicates a step breaks even if all others hold before it.

    Return the first such failure, trying the steps with the user's code first. Without such steps the order means
    nothing, so return None.
    """
    from tidegauge.checker._core.prove.first_failure import find_ctis
    from tidegauge.checker._core.prove.support import representative_steps
    from tidegauge.checker._heuristics.learn.refutation import refute_by_walks

    protocol = check.full_protocol
    # A dropped lemma may be false, or true but unproved. Random runs expose false ones, and are then shortened.
    refutations = [*map(drop_needless_steps, refute_by_walks(protocol, dropped_lemmas, certificate, check.cache))]
    false_lemmas = [trace.predicate for trace in refutations]
    # What is neither refuted nor proved goes to the solver again.
    decided_names = {*names_of(false_lemmas), *certificate.names}
    candidates = {
        predicate.name: predicate
        for predicate in (*dropped_lemmas, *check.invariants_to_prove)
        if predicate.name not in decided_names
    }

    user_actions = actions_with_user_code(protocol)
    # Of the steps that differ only by renaming replicas, one is enough.
    distinct_steps = representative_steps(protocol, certificate)
    ordered_steps = sorted(distinct_steps, key=lambda step: step.action not in user_actions)
    step_failures = [*find_ctis(protocol, [*candidates.values()], ordered_steps, certificate.proved)]

    # `is_ours` says that the lemma's source is in tidegauge, and not in the user's files.
    false_shipped_lemmas = (predicate.name for predicate in false_lemmas if predicate.place and predicate.place.is_ours)
    lines = (
        *_describe_false_lemmas(protocol, refutations),
        *_describe_step_failures(protocol, candidates, step_failures),
    )
    check.update_notes(false_lemmas=tuple(false_shipped_lemmas), to_write=lines)
    return step_failures[0] if step_failures and user_actions else None


def _describe_false_lemmas(protocol: Protocol, refutations: Sequence[Trace]) -> Iterator[str]:
    """Describe each false lemma, and the steps that refute it."""
    for trace in refutations:
        steps = "; ".join(step_text(protocol, step) for step in trace.steps) or "the initial state"
        yield f"False: {_describe_predicate(trace.predicate)}"
        yield f"  Refuted by {steps}."


def _describe_step_failures(
    protocol: Protocol, predicates: Mapping[str, Predicate], failures: Sequence[Dropped]
) -> Iterator[str]:
    """Describe the first few broken predicates with the actions that break them, and only name the other predicates."""
    names = [name for name in dict.fromkeys(failure.name for failure in failures) if name in predicates]
    for name in names[:_MAX_DESCRIBED]:
        # Each of these failures has a step, so `or 0` is only for the type checker.
        actions = dict.fromkeys(
            protocol.steps[failure.step or 0].action for failure in failures if failure.name == name
        )
        yield f"Not proved: {_describe_predicate(predicates[name])}"
        yield f"  Broken by {listed([*actions])}."
    if remaining_names := names[_MAX_DESCRIBED:]:
        yield f"Also not proved: {listed(remaining_names)}."


def _describe_predicate(predicate: Predicate) -> str:
    return " ".join((f"{predicate.name}.", *predicate.summary.split()))


def _describe_cti(cti: InductionCounterexample) -> Iterator[str]:
    """Describe the state before the step, and what the step changes."""
    from tidegauge.checker._core.prove.places import custom_place
    from tidegauge.checker._core.results.certify.review import format_values_by_record

    protocol = cti.protocol
    location = custom_place(protocol, cti.step.action)
    yield "Before the step (possibly unreachable; other values are as initially):"
    yield from format_values_by_record(protocol, protocol.initial[0], cti.before)
    if cti.after:
        yield f"The step ({location}) sets:" if location else "The step sets:"
        yield from format_values_by_record(protocol, cti.before, cti.after)


def record_final_cti(check: BoundedCheck) -> None:
    """Record the CTI that the final report shows.

    Prefer the CTI that the lemma learner has found nearest to a reachable state. Without that, record a minimised CTI.
    """
    if cause := _find_root_cause(check):
        from tidegauge.checker._core.results.certify.diagnosis import counterexample

        learning = check.compute_once(LemmaLearning)
        nearest_failure = learning.learner and learning.learner.most_plausible_cti()
        learning.learner = None  # a search may need its memory
        cause = nearest_failure or cause
        with check.clock.phase("minimising"):
            # The learner's state is kept as it is, since it was chosen for being near a reachable state.
            cti = counterexample(check.full_protocol, cause, _as_it_is=nearest_failure is not None)
        check.update_notes(failure=_describe_failure(check, cause), counterexample=cti)


def _find_root_cause(check: BoundedCheck) -> Dropped | None:
    """Return the dropped predicate with which the failure began, from the certificate. `_find_first_cause` refines
    that by new runs and solver queries.
    """
    if (certificate := latest_certificate(check)) is None:
        return None
    from tidegauge.checker._core.results.certify.diagnosis import root_cause

    return root_cause(certificate, check.full_protocol.lemmas, check.invariants_to_prove)


def _describe_failure(check: BoundedCheck, cause: Dropped) -> str:
    """Say why there is no proof. If sampling has met a model error, keep the sentence about that error."""
    if check.has_model_error:
        return check.notes.failure
    if cause.step is None:
        return f"Induction fails: {cause.name} is false initially."
    # Some predicates are named by a clause, such as "elect is never enabled".
    is_a_clause = cause.name[0].islower() and " " in cause.name
    subject = f"that {cause.name}" if is_a_clause else cause.name
    return _describe_failed_step(check, check.full_protocol.steps[cause.step], subject)


def _describe_failed_step(check: BoundedCheck, step: Step, subject: str) -> str:
    text = f"Induction fails: {step_text(check.full_protocol, step)} is not shown to preserve {subject}."
    if false_lemmas := check.notes.false_lemmas:
        text += f" A run refutes {listed(false_lemmas)}."
    return text
