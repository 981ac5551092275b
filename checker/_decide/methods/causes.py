"""Methods that explain a failed induction. They yield no evidence.

They note on the check's account which step breaks which claim, with a *counterexample to induction*: a state that
satisfies the hypothesis but may be unreachable, and a step from it that breaks the claim. A lemma is *lost* if the
induction has dropped it. A machine gets the fuller account of `review.py`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import TYPE_CHECKING

from tidegauge.checker._base.notes import tell_so_far
from tidegauge.checker._base.text import listed
from tidegauge.checker._decide.groups.bounded import BoundedCheck, names_of
from tidegauge.checker._decide.methods.actions import custom_actions
from tidegauge.checker._decide.methods.guessing import as_written
from tidegauge.checker._decide.methods.induction import Proof, failed_proof, lost_lemmas
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker._decide.methods.replayer import without_needless_steps
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.wording import checking
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Predicate, Step

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate
    from tidegauge.checker._core.results.certify.result import InductionCounterexample

_MOST_CAUSES = 5


def failed_step(check: BoundedCheck) -> None:
    """Note where induction failed. If what follows may take minutes, also explain that at once."""
    cause = _cause(check)
    given = check.shared(Proof).certificate
    if cause is None or given is None:
        return
    check.note(failure=_failure(check, cause))
    if not (check.is_large or check.needs_proof):
        return
    if is_machine(check):
        note_review(check, given)
        return
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.diagnosis import counterexample

    shown = None
    with suppress(TooWide), check.clock.phase("finding the cause"), prints_aside():
        if lost := lost_lemmas(check, given):
            cause = _first_cause(check, given, lost) or cause
        shown = counterexample(check.whole, cause)
    check.note(failure=_failure(check, cause), counterexample=shown)
    _report(check, shown)


def is_machine(check: BoundedCheck) -> bool:
    return check.edits is not None


def note_review(check: BoundedCheck, given: InductionCertificate) -> None:
    """Note and report the start of what `tidegauge lemmas` prints, and that command."""
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.review import Fate
    from tidegauge.checker._decide.methods.review import review

    assert check.spec is not None
    with suppress(TooWide), prints_aside():
        found = review(*as_written(check, given))
        false = (each.name for each in found.setbacks if each.fate is Fate.FALSE and not each.is_own)
        check.note(false_lemmas=tuple(false))
        for setback in found.setbacks:
            if shown := setback.counterexample():
                claim = shown.predicate.name if shown.predicate else "that every value is in its domain"
                check.note(failure=_sentence(check, shown.step, claim), counterexample=shown)
                break
        command = checking(check.spec).replace(" check ", " lemmas ", 1)
        check.note(to_write=(*found.lines(1), f"For the rest, and for each further round: {command}"), is_reviewed=True)
    _report(check)


def _report(check: BoundedCheck, shown: InductionCounterexample | None = None) -> None:
    """Report the noted failure and advice while the check goes on."""
    lines = [check.account.failure]
    if shown:
        lines += _state_lines(shown)
    for line in (*lines, *check.account.to_write, "Looking for a bug and for lemmas."):
        tell_so_far(check.clock.observer, line)


def _first_cause(check: BoundedCheck, given: InductionCertificate, lost: Sequence[Predicate]) -> Dropped | None:
    """Note the lost lemmas that are false, and the claims that a step breaks although all others hold before it.

    Return the first such failure. The steps with custom code are tried first; without any, the order says nothing."""
    from tidegauge.checker._core.prove.first_failure import failures
    from tidegauge.checker._core.prove.support import unlike_steps
    from tidegauge.checker._heuristics.learn.refutation import refuted

    whole = check.whole
    lines = []
    runs = [*map(without_needless_steps, refuted(whole, lost, given, check.cache))]
    for run in runs:
        steps = "; ".join(step_text(whole, each) for each in run.steps) or "the initial state"
        lines += [f"False: {_described(run.predicate)}", f"  Refuted by {steps}."]
    false = [each.predicate for each in runs]

    custom = custom_actions(whole)
    decided = {*names_of(false), *given.names}
    claims = {each.name: each for each in (*lost, *check.provable) if each.name not in decided}
    custom_first = sorted(unlike_steps(whole, given), key=lambda each: each.action not in custom)
    found = [*failures(whole, [*claims.values()], custom_first, given.proved)]
    broken = [name for name in dict.fromkeys(each.name for each in found) if name in claims]
    for name in broken[:_MOST_CAUSES]:
        actions = dict.fromkeys(whole.steps[each.step or 0].action for each in found if each.name == name)
        lines += [f"Needs a lemma: {_described(claims[name])}", f"  Broken by {listed([*actions])}."]
    if further := broken[_MOST_CAUSES:]:
        lines.append(f"These need one too: {listed(further)}.")

    shipped = (each.name for each in false if each.place and each.place.is_ours)
    check.note(false_lemmas=tuple(shipped), to_write=tuple(lines))
    return found[0] if found and custom else None


def _described(claim: Predicate) -> str:
    return " ".join((f"{claim.name}.", *claim.summary.split()))


def _state_lines(found: InductionCounterexample) -> Iterator[str]:
    """Describe the state before the step, and what the step changes."""
    from tidegauge.checker._core.prove.places import custom_place
    from tidegauge.checker._core.results.certify.review import by_owner

    protocol = found.protocol
    place = custom_place(protocol, found.step.action)
    yield "Before the step (possibly unreachable; other values are as initially):"
    yield from by_owner(protocol, protocol.initial[0], found.before)
    if found.after:
        yield f"The step ({place}) sets:" if place else "The step sets:"
        yield from by_owner(protocol, found.before, found.after)


def diagnosis(check: BoundedCheck) -> None:
    """Note a counterexample to induction.

    If the learner knows which one is nearest to a reachable state, it is that one. Otherwise it is a small one."""
    if cause := _cause(check):
        from tidegauge.checker._core.results.certify.diagnosis import counterexample

        learning = check.shared(LemmaLearning)
        nearest = learning.learner and learning.learner.nearest()
        learning.learner = None  # a search may need its memory
        cause = nearest or cause
        with check.clock.phase("minimising"):
            shown = counterexample(check.whole, cause, _as_it_is=nearest is not None)
        check.note(failure=_failure(check, cause), counterexample=shown)


def _cause(check: BoundedCheck) -> Dropped | None:
    """Return the claim at which the failure of the proof began."""
    if (certificate := failed_proof(check)) is None:
        return None
    from tidegauge.checker._core.results.certify.diagnosis import root_cause

    return root_cause(certificate, check.whole.lemmas, check.provable)


def _failure(check: BoundedCheck, cause: Dropped) -> str:
    """Say why there is no proof. The sentence about a model error, if there is one, stays."""
    if check.has_fault:
        return check.account.failure
    if cause.step is None:
        return f"Induction fails: {cause.name} is false initially."
    # Some claims are named by a clause, such as "elect is never enabled".
    is_a_clause = cause.name[0].islower() and " " in cause.name
    claim = f"that {cause.name}" if is_a_clause else cause.name
    return _sentence(check, check.whole.steps[cause.step], claim)


def _sentence(check: BoundedCheck, step: Step, claim: str) -> str:
    text = f"Induction fails: {step_text(check.whole, step)} is not shown to preserve {claim}."
    if false := check.account.false_lemmas:
        text += f" A run refutes {listed(false)}."
    return text
