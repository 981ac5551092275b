"""Methods that explain a failed induction. They yield no evidence."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING

from tidegauge.checker._decide.actions import custom_actions
from tidegauge.checker._decide.bounded_check import BoundedCheck
from tidegauge.checker._decide.induction import Proof
from tidegauge.checker._decide.learning import LemmaLearning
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


def failed_step(check: BoundedCheck) -> Iterator[Evidence]:
    """Shows at once where induction failed, since what follows may take minutes."""
    if cause := _cause(check):
        check.note(failure=_failure(check, cause))
    if cause and (check.is_large or check.needs_proof) and (given := check.shared(Proof).failed()):
        from tidegauge.checker._learn.refutation import refuted
        from tidegauge.checker.certify.diagnosis import counterexample
        from tidegauge.checker.prove.circuit import TooWide

        whole, shown = check.whole, None
        lost = [each for each in whole.lemmas if each.name not in given.names and each.place and each.place.is_ours]
        with suppress(TooWide), check.clock.phase("finding the cause"), prints_aside():
            check.note(false_lemmas=tuple(refuted(whole, lost, given, check.options.kept())) if lost else ())
            cause = _in_custom_code(whole, given, cause) if lost else cause
            shown = counterexample(whole, cause)
        check.note(failure=_failure(check, cause), counterexample=shown)
        for line in (check.account.failure, *(_lines(shown) if shown else ()), "Looking for a bug and for lemmas."):
            tell_so_far(check.clock.observer, line)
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


def diagnosis(check: BoundedCheck) -> Iterator[Evidence]:
    """The counterexample to induction: the one nearest to a reachable state if the learner knows it, else a small
    one."""
    if cause := _cause(check):
        from tidegauge.checker.certify.diagnosis import counterexample

        state = check.shared(LemmaLearning)
        nearest, state.learner = state.learner and state.learner.nearest(), None  # a search may need its memory
        with check.clock.phase("minimising"):
            shown = counterexample(check.whole, nearest or cause, _as_it_is=nearest is not None)
        check.note(failure=_failure(check, nearest or cause), counterexample=shown)
    yield from ()


def _cause(check: BoundedCheck) -> Dropped | None:
    will_be_searched = (not check.short_search or check.short_search.counts.explored.complete) and not check.needs_proof
    if will_be_searched or not check.provable or (certificate := check.shared(Proof).failed()) is None:
        return None
    from tidegauge.checker.certify.diagnosis import root_cause

    return root_cause(certificate, check.whole.lemmas, check.provable)


def _failure(check: BoundedCheck, cause: Dropped) -> str:
    if check.has_fault:
        return check.account.failure
    if cause.step is None:
        return f"Induction fails: {cause.name} is false initially."
    step = step_text(check.whole, check.whole.steps[cause.step])
    claim = f"that {cause.name}" if cause.name[0].islower() and " " in cause.name else cause.name
    false = check.account.false_lemmas
    refuted = f" A run refutes {listed(false)}, which no added lemma can repair." if false else ""
    return f"Induction fails: {step} is not shown to preserve {claim}.{refuted}"
