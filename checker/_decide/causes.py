"""Methods that explain a failed induction. They yield no evidence."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING

from tidegauge.checker._decide.actions import custom_actions
from tidegauge.checker._decide.induction import Proof
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.learning import Lessons
from tidegauge.checker._evidence.verdict import Evidence
from tidegauge.checker._internal.notes import tell_so_far
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.text import listed
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import differences

if TYPE_CHECKING:
    from tidegauge.checker.certify.result import InductionCounterexample
    from tidegauge.checker.prove.induction import Dropped, InductionCertificate


def failed_step(inquiry: Inquiry) -> Iterator[Evidence]:
    """Shows at once where induction failed, since what follows may take minutes."""
    if cause := _cause(inquiry):
        inquiry.note(failure=_failure(inquiry, cause))
    if cause and (inquiry.is_large or inquiry.needs_proof) and (given := inquiry.shared(Proof).failed()):
        from tidegauge.checker._learn.refutation import refuted
        from tidegauge.checker.certify.diagnosis import counterexample
        from tidegauge.checker.prove.circuit import TooWide

        whole, shown = inquiry.whole, None
        lost = [each for each in whole.lemmas if each.name not in given.names and each.place and each.place.is_ours]
        with suppress(TooWide), inquiry.clock.phase("finding the cause"), prints_aside():
            inquiry.note(false_lemmas=tuple(refuted(whole, lost, given, inquiry.options.kept())) if lost else ())
            cause = _in_custom_code(whole, given, cause) if lost else cause
            shown = counterexample(whole, cause)
        inquiry.note(failure=_failure(inquiry, cause), counterexample=shown)
        for line in (inquiry.account.failure, *(_lines(shown) if shown else ()), "Looking for a bug and for lemmas."):
            tell_so_far(inquiry.clock.observer, line)
    yield from ()


def _in_custom_code(protocol: Protocol, given: InductionCertificate, cause: Dropped) -> Dropped:
    """The first step with custom code that breaks a lemma although all of them hold before it, or else the `cause`."""
    from tidegauge.checker.prove._internal.first_failure import first_failure

    false = {each.name for each in given.dropped if each.step is None}
    steps = [step for name in custom_actions(protocol) for step in protocol.steps if step.action == name]
    return first_failure(protocol, [each for each in protocol.lemmas if each.name not in false], steps) or cause


def _lines(found: InductionCounterexample) -> Iterator[str]:
    from tidegauge.checker.prove._internal.places import custom_place

    protocol, place = found.protocol, custom_place(found.protocol, found.step.action)
    yield "Before the step (possibly unreachable; other values are as initially):"
    yield from _by_owner(protocol, protocol.initial[0], found.before)
    if found.after:
        yield f"The step{f' ({place})' if place else ''} sets:"
        yield from _by_owner(protocol, found.before, found.after)


def _by_owner(protocol: Protocol, old: State, new: State) -> Iterator[str]:
    """The values that differ, on one line for each record such as `replicas[A]`."""
    values: dict[str, list[str]] = {}
    for change in differences(protocol, old, new):
        *owner, name = change.path.split(".", 1)
        values.setdefault("".join(f"{each}: " for each in owner), []).append(f"{name}={change.after}")
    return (f"  {owner}{', '.join(some)}" for owner, some in values.items())


def diagnosis(inquiry: Inquiry) -> Iterator[Evidence]:
    """The counterexample to induction: the one nearest to a reachable state if the learner knows it, else a small
    one."""
    if cause := _cause(inquiry):
        from tidegauge.checker.certify.diagnosis import counterexample

        lessons = inquiry.shared(Lessons)
        nearest, lessons.learner = lessons.learner and lessons.learner.nearest(), None  # a search may need its memory
        with inquiry.clock.phase("minimising"):
            shown = counterexample(inquiry.whole, nearest or cause, _as_it_is=nearest is not None)
        inquiry.note(failure=_failure(inquiry, nearest or cause), counterexample=shown)
    yield from ()


def _cause(inquiry: Inquiry) -> Dropped | None:
    will_be_searched = (inquiry.opening.explored.complete if inquiry.opening else True) and not inquiry.needs_proof
    if will_be_searched or not inquiry.provable or (certificate := inquiry.shared(Proof).failed()) is None:
        return None
    from tidegauge.checker.certify.diagnosis import root_cause

    return root_cause(certificate, inquiry.whole.lemmas, inquiry.provable)


def _failure(inquiry: Inquiry, cause: Dropped) -> str:
    if inquiry.has_fault:
        return inquiry.account.failure
    if cause.step is None:
        return f"Induction fails: {cause.name} is false initially."
    step = step_text(inquiry.whole, inquiry.whole.steps[cause.step])
    claim = f"that {cause.name}" if cause.name[0].islower() and " " in cause.name else cause.name
    false = inquiry.account.false_lemmas
    refuted = f" A run refutes {listed(false)}, which no added lemma can repair." if false else ""
    return f"Induction fails: {step} is not shown to preserve {claim}.{refuted}"
