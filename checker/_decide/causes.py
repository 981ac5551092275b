"""Methods that explain a failed induction. They yield no evidence."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING

from tidegauge.checker._base.notes import tell_so_far
from tidegauge.checker._base.text import listed
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._decide.actions import custom_actions
from tidegauge.checker._decide.bounded_check import BoundedCheck
from tidegauge.checker._decide.induction import Proof
from tidegauge.checker._decide.learning import LemmaLearning
from tidegauge.checker._decide.replayer import without_needless_steps
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Predicate, Protocol, State
from tidegauge.model.language.show import differences

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate
    from tidegauge.checker._core.results.certify.result import InductionCounterexample

_MOST_CAUSES = 5


def failed_step(check: BoundedCheck) -> Iterator[Evidence]:
    """Shows at once where induction failed, since what follows may take minutes."""
    if cause := _cause(check):
        check.note(failure=_failure(check, cause))
    if cause and (check.is_large or check.needs_proof) and (given := check.shared(Proof).failed()):
        from tidegauge.checker._core.prove.circuit import TooWide
        from tidegauge.checker._core.results.certify.diagnosis import counterexample

        whole, shown = check.whole, None
        with suppress(TooWide), check.clock.phase("finding the cause"), prints_aside():
            if any(each.name not in given.names for each in whole.lemmas):
                cause = _first_cause(check, given) or cause
            shown = counterexample(whole, cause)
        check.note(failure=_failure(check, cause), counterexample=shown)
        lines = check.account.failure, *(_lines(shown) if shown else ()), *check.account.to_write
        for line in (*lines, "Looking for a bug and for lemmas."):
            tell_so_far(check.clock.observer, line)
    yield from ()


def _first_cause(check: BoundedCheck, given: InductionCertificate) -> Dropped | None:
    """Notes the lemmas that are false, and the claims that a step breaks although all others hold before it."""
    from tidegauge.checker._core.prove.first_failure import failures
    from tidegauge.checker._heuristics.learn.refutation import refuted

    whole, lines, swaps = check.whole, [], given.group.transpositions()
    lost = [each for each in whole.lemmas if each.name not in given.names]
    runs = [*map(without_needless_steps, refuted(whole, lost, given, check.options.kept()))]
    for run in runs:
        steps = "; ".join(step_text(whole, each) for each in run.steps) or "the initial state"
        lines += [f"False: {_described(run.predicate)}", f"  Refuted by {steps}."]
    edits = traits_of(check.spec.protocol_source).edits() if check.spec else None
    false, first = [each.predicate.name for each in runs], edits.actions() if edits else custom_actions(whole)
    claims = {each.name: each for each in (*lost, *check.provable) if each.name not in (*false, *given.names)}
    unlike = (e for e in whole.steps if all((whole.permuted_step(e, swap) or e).number >= e.number for swap in swaps))
    steps_first = sorted(unlike, key=lambda each: each.action not in first)
    found = [*failures(whole, [*claims.values()], steps_first, given.proved)]
    names = [name for name in dict.fromkeys(each.name for each in found) if name in claims]
    for name in names[:_MOST_CAUSES]:
        actions = dict.fromkeys(whole.steps[each.step or 0].action for each in found if each.name == name)
        lines += [f"Needs a lemma: {_described(claims[name])}", f"  Broken by {listed([*actions])}."]
    lines += [f"These need one too: {listed(names[_MOST_CAUSES:])}."] if names[_MOST_CAUSES:] else []
    check.note(false_lemmas=tuple(e.predicate.name for e in runs if e.predicate.place and e.predicate.place.is_ours))
    check.note(to_write=tuple(lines))
    return found[0] if found and first else None  # without custom code, the order of the steps says nothing


def _described(claim: Predicate) -> str:
    return " ".join((f"{claim.name}.", *claim.summary.split()))


def _lines(found: InductionCounterexample) -> Iterator[str]:
    from tidegauge.checker._core.prove.places import custom_place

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
        from tidegauge.checker._core.results.certify.diagnosis import counterexample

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
    from tidegauge.checker._core.results.certify.diagnosis import root_cause

    return root_cause(certificate, check.whole.lemmas, check.provable)


def _failure(check: BoundedCheck, cause: Dropped) -> str:
    if check.has_fault:
        return check.account.failure
    if cause.step is None:
        return f"Induction fails: {cause.name} is false initially."
    step = step_text(check.whole, check.whole.steps[cause.step])
    claim = f"that {cause.name}" if cause.name[0].islower() and " " in cause.name else cause.name
    refuted = f" A run refutes {listed(check.account.false_lemmas)}." if check.account.false_lemmas else ""
    return f"Induction fails: {step} is not shown to preserve {claim}.{refuted}"
