"""Explains to the user why an inductive proof has failed. Nothing here affects a verdict.

The explanation is a counterexample to induction (CTI): a state that satisfies the induction hypothesis but may be
unreachable, and a step from there that breaks a lemma or an invariant. The failed proof's certificate says which of
those predicates were proved, and at which step each of the others was dropped.

The plans call `explain_failed_step` soon after the failure, and `record_final_cti` once the search for lemmas has
failed too. Both write to `check.account`, the notes for the report: a sentence on the step, and lines of advice on
which lemmas to fix or write. A machine, which is a user's edited copy of a shipped state machine, gets the fuller
analysis of `review.py`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING

from tidegauge.checker._base.notes import tell_so_far
from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck, names_of
from tidegauge.checker._decide.methods.actions import custom_actions
from tidegauge.checker._decide.methods.guessing import as_written
from tidegauge.checker._decide.methods.induction import Proof, failed_proof, lost_lemmas
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker._decide.methods.replayer import without_needless_steps
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.wording import checking
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Predicate, Protocol, Step

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate
    from tidegauge.checker._core.results.certify.result import InductionCounterexample

#: At most this many broken predicates are described in full.
_MOST_CAUSES = 5


def failed_step(check: BoundedCheck) -> None:
    """Record where induction failed. If the rest of the check may take minutes, also show the user a CTI at once."""
    cause = _cause(check)
    certificate = check.shared(Proof).certificate
    if cause is None or certificate is None:
        return
    check.note(failure=_failure(check, cause))
    if not (check.is_large or check.needs_proof):
        return
    if is_machine(check):
        note_review(check, certificate)
        return
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.diagnosis import counterexample

    cti = None
    with suppress(TooWide), check.clock.phase("finding the cause"), prints_aside():
        if dropped_lemmas := lost_lemmas(check, certificate):
            cause = _first_cause(check, certificate, dropped_lemmas) or cause
        cti = counterexample(check.whole, cause)
    check.note(failure=_failure(check, cause), counterexample=cti)
    _report(check, cti)


def is_machine(check: BoundedCheck) -> bool:
    return check.edits is not None


def note_review(check: BoundedCheck, certificate: InductionCertificate) -> None:
    """Record and show the start of what `tidegauge lemmas` would print, and the command that prints the rest.

    The review lists a problem for each needed predicate that is not proved, as when a run refutes it or a step breaks
    it.
    """
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.review import Fate
    from tidegauge.checker._decide.methods.review import review

    assert check.spec is not None
    with suppress(TooWide), prints_aside():
        proof_review = review(*as_written(check, certificate))
        false_shipped_lemmas = (
            problem.name for problem in proof_review.setbacks if problem.fate is Fate.FALSE and not problem.is_own
        )
        check.note(false_lemmas=tuple(false_shipped_lemmas))
        for problem in proof_review.setbacks:
            if cti := problem.counterexample():  # use the first problem that has a CTI
                predicate_name = cti.predicate.name if cti.predicate else "that every value is in its domain"
                check.note(failure=_sentence(check, cti.step, predicate_name), counterexample=cti)
                break
        command = checking(check.spec).replace(" check ", " lemmas ", 1)
        first_problem_lines = proof_review.lines(most=1)  # the other problems are only named
        check.note(
            to_write=(*first_problem_lines, f"For the rest, and for each further round: {command}"), is_reviewed=True
        )
    _report(check)


def _report(check: BoundedCheck, cti: InductionCounterexample | None = None) -> None:
    """Show the recorded failure and advice while the check goes on."""
    lines = [check.account.failure]
    if cti:
        lines += _state_lines(cti)
    for line in (*lines, *check.account.to_write, "Looking for a bug and for lemmas."):
        tell_so_far(check.clock.observer, line)


def _first_cause(
    check: BoundedCheck, certificate: InductionCertificate, dropped_lemmas: Sequence[Predicate]
) -> Dropped | None:
    """Record which dropped lemmas are false, and which predicates a step breaks even if all others hold before it.

    Return the first such failure, trying the steps with the user's code first. Without such steps the order means
    nothing, so return None.
    """
    from tidegauge.checker._core.prove.first_failure import failures
    from tidegauge.checker._core.prove.support import unlike_steps
    from tidegauge.checker._heuristics.learn.refutation import refuted

    protocol = check.whole
    refutations = [*map(without_needless_steps, refuted(protocol, dropped_lemmas, certificate, check.cache))]
    false_lemmas = [trace.predicate for trace in refutations]
    decided_names = {*names_of(false_lemmas), *certificate.names}
    candidates = {
        predicate.name: predicate
        for predicate in (*dropped_lemmas, *check.provable)
        if predicate.name not in decided_names
    }

    user_actions = custom_actions(protocol)
    distinct_steps = unlike_steps(protocol, certificate)
    ordered_steps = sorted(distinct_steps, key=lambda step: step.action not in user_actions)
    step_failures = [*failures(protocol, [*candidates.values()], ordered_steps, certificate.proved)]

    false_shipped_lemmas = (predicate.name for predicate in false_lemmas if predicate.place and predicate.place.is_ours)
    lines = (*_false_lines(protocol, refutations), *_broken_lines(protocol, candidates, step_failures))
    check.note(false_lemmas=tuple(false_shipped_lemmas), to_write=lines)
    return step_failures[0] if step_failures and user_actions else None


def _false_lines(protocol: Protocol, refutations: Sequence[Trace]) -> Iterator[str]:
    """Describe each false lemma, and the steps that refute it."""
    for trace in refutations:
        steps = "; ".join(step_text(protocol, step) for step in trace.steps) or "the initial state"
        yield f"False: {_described(trace.predicate)}"
        yield f"  Refuted by {steps}."


def _broken_lines(protocol: Protocol, predicates: Mapping[str, Predicate], broken: Sequence[Dropped]) -> Iterator[str]:
    """Describe the first few broken predicates with the actions that break them, and only name the other predicates."""
    names = [name for name in dict.fromkeys(failure.name for failure in broken) if name in predicates]
    for name in names[:_MOST_CAUSES]:
        # Each of these failures has a step, so `or 0` is only for the type checker.
        actions = dict.fromkeys(protocol.steps[failure.step or 0].action for failure in broken if failure.name == name)
        yield f"Needs a lemma: {_described(predicates[name])}"
        yield f"  Broken by {listed([*actions])}."
    if remaining_names := names[_MOST_CAUSES:]:
        yield f"These need one too: {listed(remaining_names)}."


def _described(claim: Predicate) -> str:
    return " ".join((f"{claim.name}.", *claim.summary.split()))


def _state_lines(cti: InductionCounterexample) -> Iterator[str]:
    """Describe the state before the step, and what the step changes."""
    from tidegauge.checker._core.prove.places import custom_place
    from tidegauge.checker._core.results.certify.review import by_owner

    protocol = cti.protocol
    location = custom_place(protocol, cti.step.action)
    yield "Before the step (possibly unreachable; other values are as initially):"
    yield from by_owner(protocol, protocol.initial[0], cti.before)
    if cti.after:
        yield f"The step ({location}) sets:" if location else "The step sets:"
        yield from by_owner(protocol, cti.before, cti.after)


def diagnosis(check: BoundedCheck) -> None:
    """Record the CTI that the final report shows.

    Prefer the CTI that the lemma learner has found nearest to a reachable state. Without that, record a minimised CTI.
    """
    if cause := _cause(check):
        from tidegauge.checker._core.results.certify.diagnosis import counterexample

        learning = check.shared(LemmaLearning)
        nearest_failure = learning.learner and learning.learner.nearest()
        learning.learner = None  # a search may need its memory
        cause = nearest_failure or cause
        with check.clock.phase("minimising"):
            cti = counterexample(check.whole, cause, _as_it_is=nearest_failure is not None)
        check.note(failure=_failure(check, cause), counterexample=cti)


def _cause(check: BoundedCheck) -> Dropped | None:
    """Return the dropped predicate with which the failure of the proof began."""
    if (certificate := failed_proof(check)) is None:
        return None
    from tidegauge.checker._core.results.certify.diagnosis import root_cause

    return root_cause(certificate, check.whole.lemmas, check.provable)


def _failure(check: BoundedCheck, cause: Dropped) -> str:
    """Say why there is no proof. If sampling has met a model error, keep the sentence about that error."""
    if check.has_fault:
        return check.account.failure
    if cause.step is None:
        return f"Induction fails: {cause.name} is false initially."
    # Some predicates are named by a clause, such as "elect is never enabled".
    is_a_clause = cause.name[0].islower() and " " in cause.name
    subject = f"that {cause.name}" if is_a_clause else cause.name
    return _sentence(check, check.whole.steps[cause.step], subject)


def _sentence(check: BoundedCheck, step: Step, claim: str) -> str:
    text = f"Induction fails: {step_text(check.whole, step)} is not shown to preserve {claim}."
    if false_lemmas := check.account.false_lemmas:
        text += f" A run refutes {listed(false_lemmas)}."
    return text
