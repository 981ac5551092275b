"""Methods that explain a failed induction. They yield no evidence."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING

from tidegauge.checker._base.notes import tell_so_far
from tidegauge.checker._base.text import listed
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.actions import custom_actions
from tidegauge.checker._decide.methods.induction import Proof
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker._decide.methods.replayer import without_needless_steps
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.checker.spec.wording import checking
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Predicate

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import Dropped, InductionCertificate
    from tidegauge.checker._core.results.certify.result import InductionCounterexample

_MOST_CAUSES = 5


def failed_step(check: BoundedCheck) -> None:
    """Shows at once where induction failed, since what follows may take minutes."""
    if cause := _cause(check):
        check.note(failure=_failure(check, cause))
    given = check.shared(Proof).failed() if cause and (check.is_large or check.needs_proof) else None
    if given and is_machine(check):
        note_review(check, given)
    elif cause and given:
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


def is_machine(check: BoundedCheck) -> bool:
    return bool(check.spec and traits_of(check.spec.protocol_source).edits())


def note_review(check: BoundedCheck, given: InductionCertificate) -> None:
    """The start of what `tidegauge lemmas` prints, and that command."""
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.review import Fate
    from tidegauge.checker._decide.methods.review import review

    assert check.spec is not None
    with suppress(TooWide), prints_aside():
        found = review(check, given)
        check.note(false_lemmas=tuple(e.name for e in found.setbacks if e.fate is Fate.FALSE and not e.is_own))
        if shown := next(filter(None, (each.counterexample() for each in found.setbacks)), None):
            claim = shown.predicate.name if shown.predicate else "that every value is in its domain"
            check.note(failure=_sentence(check, step_text(check.whole, shown.step), claim), counterexample=shown)
        command = checking(check.spec).replace(" check ", " lemmas ", 1)
        check.note(to_write=(*found.lines(1), f"For the rest, and for each further round: {command}"), is_reviewed=True)
    for line in (check.account.failure, *check.account.to_write, "Looking for a bug and for lemmas."):
        tell_so_far(check.clock.observer, line)


def _first_cause(check: BoundedCheck, given: InductionCertificate) -> Dropped | None:
    """Notes the lemmas that are false, and the claims that a step breaks although all others hold before it."""
    from tidegauge.checker._core.prove.first_failure import failures
    from tidegauge.checker._core.prove.support import unlike_steps
    from tidegauge.checker._heuristics.learn.refutation import refuted

    whole, lines = check.whole, []
    lost = [each for each in whole.lemmas if each.name not in given.names]
    runs = [*map(without_needless_steps, refuted(whole, lost, given, check.options.kept()))]
    for run in runs:
        steps = "; ".join(step_text(whole, each) for each in run.steps) or "the initial state"
        lines += [f"False: {_described(run.predicate)}", f"  Refuted by {steps}."]
    false, first = [each.predicate.name for each in runs], custom_actions(whole)
    claims = {each.name: each for each in (*lost, *check.provable) if each.name not in (*false, *given.names)}
    steps_first = sorted(unlike_steps(whole, given), key=lambda each: each.action not in first)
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
    from tidegauge.checker._core.results.certify.review import by_owner

    protocol, place = found.protocol, custom_place(found.protocol, found.step.action)
    yield "Before the step (possibly unreachable; other values are as initially):"
    yield from by_owner(protocol, protocol.initial[0], found.before)
    if found.after:
        yield f"The step{f' ({place})' if place else ''} sets:"
        yield from by_owner(protocol, found.before, found.after)


def diagnosis(check: BoundedCheck) -> None:
    """The counterexample to induction: the one nearest to a reachable state if the learner knows it, else a small
    one."""
    if cause := _cause(check):
        from tidegauge.checker._core.results.certify.diagnosis import counterexample

        state = check.shared(LemmaLearning)
        nearest, state.learner = state.learner and state.learner.nearest(), None  # a search may need its memory
        with check.clock.phase("minimising"):
            shown = counterexample(check.whole, nearest or cause, _as_it_is=nearest is not None)
        check.note(failure=_failure(check, nearest or cause), counterexample=shown)


def _cause(check: BoundedCheck) -> Dropped | None:
    if (certificate := check.shared(Proof).failed()) is None:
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
    return _sentence(check, step, claim)


def _sentence(check: BoundedCheck, step: str, claim: str) -> str:
    refuted = f" A run refutes {listed(check.account.false_lemmas)}." if check.account.false_lemmas else ""
    return f"Induction fails: {step} is not shown to preserve {claim}.{refuted}"
