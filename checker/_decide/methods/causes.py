"""Methods that explain a failed induction. They yield no evidence.

They note on the check's account which step breaks which claim, with a *counterexample to induction*: a state that
satisfies the hypothesis but may be unreachable, and a step from it that breaks the claim. A lemma is *lost* if the
induction has dropped it. A machine gets the fuller account of `review.py`.

The failed induction's `certificate` says which claims it has proved, and where it dropped the others. In the account,
`failure` is one sentence on the step, and `to_write` has lines that tell the user which lemmas to fix or to write.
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

#: At most so many broken claims are described.
_MOST_CAUSES = 5


def failed_step(check: BoundedCheck) -> None:
    """Note where induction failed. If what follows may take minutes, also explain that at once."""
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

    shown = None
    with suppress(TooWide), check.clock.phase("finding the cause"), prints_aside():
        if lost := lost_lemmas(check, certificate):
            cause = _first_cause(check, certificate, lost) or cause
        shown = counterexample(check.whole, cause)
    check.note(failure=_failure(check, cause), counterexample=shown)
    _report(check, shown)


def is_machine(check: BoundedCheck) -> bool:
    return check.edits is not None


def note_review(check: BoundedCheck, certificate: InductionCertificate) -> None:
    """Note and report the start of what `tidegauge lemmas` prints, and that command.

    The review has a *setback* for each needed claim that is not proved: a run refutes it, or a step breaks it."""
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._core.results.certify.review import Fate
    from tidegauge.checker._decide.methods.review import review

    assert check.spec is not None
    with suppress(TooWide), prints_aside():
        reviewed = review(*as_written(check, certificate))
        false_shipped = (each.name for each in reviewed.setbacks if each.fate is Fate.FALSE and not each.is_own)
        check.note(false_lemmas=tuple(false_shipped))
        for setback in reviewed.setbacks:
            if shown := setback.counterexample():  # the first that a step breaks
                claim = shown.predicate.name if shown.predicate else "that every value is in its domain"
                check.note(failure=_sentence(check, shown.step, claim), counterexample=shown)
                break
        command = checking(check.spec).replace(" check ", " lemmas ", 1)
        first_setback = reviewed.lines(most=1)  # and only the names of the others
        check.note(to_write=(*first_setback, f"For the rest, and for each further round: {command}"), is_reviewed=True)
    _report(check)


def _report(check: BoundedCheck, shown: InductionCounterexample | None = None) -> None:
    """Report the noted failure and advice while the check goes on."""
    lines = [check.account.failure]
    if shown:
        lines += _state_lines(shown)
    for line in (*lines, *check.account.to_write, "Looking for a bug and for lemmas."):
        tell_so_far(check.clock.observer, line)


def _first_cause(check: BoundedCheck, certificate: InductionCertificate, lost: Sequence[Predicate]) -> Dropped | None:
    """Note the lost lemmas that are false, and the claims that a step breaks although all others hold before it.

    Return the first such failure. The steps with custom code are tried first; without any, the order says nothing."""
    from tidegauge.checker._core.prove.first_failure import failures
    from tidegauge.checker._core.prove.support import unlike_steps
    from tidegauge.checker._heuristics.learn.refutation import refuted

    protocol = check.whole
    refutations = [*map(without_needless_steps, refuted(protocol, lost, certificate, check.cache))]
    false = [each.predicate for each in refutations]
    decided = {*names_of(false), *certificate.names}
    claims = {each.name: each for each in (*lost, *check.provable) if each.name not in decided}

    custom = custom_actions(protocol)
    up_to_symmetry = unlike_steps(protocol, certificate)
    custom_first = sorted(up_to_symmetry, key=lambda step: step.action not in custom)
    broken = [*failures(protocol, [*claims.values()], custom_first, certificate.proved)]

    false_shipped = (each.name for each in false if each.place and each.place.is_ours)
    lines = (*_false_lines(protocol, refutations), *_broken_lines(protocol, claims, broken))
    check.note(false_lemmas=tuple(false_shipped), to_write=lines)
    return broken[0] if broken and custom else None


def _false_lines(protocol: Protocol, refutations: Sequence[Trace]) -> Iterator[str]:
    """Describe each false lemma, and the steps that refute it."""
    for trace in refutations:
        steps = "; ".join(step_text(protocol, each) for each in trace.steps) or "the initial state"
        yield f"False: {_described(trace.predicate)}"
        yield f"  Refuted by {steps}."


def _broken_lines(protocol: Protocol, claims: Mapping[str, Predicate], broken: Sequence[Dropped]) -> Iterator[str]:
    """Describe the first few broken claims with the actions that break them, and name the others."""
    names = [name for name in dict.fromkeys(each.name for each in broken) if name in claims]
    for name in names[:_MOST_CAUSES]:
        # Each of these failures has a step, so `or 0` is only for the type checker.
        actions = dict.fromkeys(protocol.steps[each.step or 0].action for each in broken if each.name == name)
        yield f"Needs a lemma: {_described(claims[name])}"
        yield f"  Broken by {listed([*actions])}."
    if further := names[_MOST_CAUSES:]:
        yield f"These need one too: {listed(further)}."


def _described(claim: Predicate) -> str:
    return " ".join((f"{claim.name}.", *claim.summary.split()))


def _state_lines(shown: InductionCounterexample) -> Iterator[str]:
    """Describe the state before the step, and what the step changes."""
    from tidegauge.checker._core.prove.places import custom_place
    from tidegauge.checker._core.results.certify.review import by_owner

    protocol = shown.protocol
    place = custom_place(protocol, shown.step.action)
    yield "Before the step (possibly unreachable; other values are as initially):"
    yield from by_owner(protocol, protocol.initial[0], shown.before)
    if shown.after:
        yield f"The step ({place}) sets:" if place else "The step sets:"
        yield from by_owner(protocol, shown.before, shown.after)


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
