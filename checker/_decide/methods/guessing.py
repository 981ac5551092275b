"""After a failed induction of a machine, and before the learner: prove it with *aids*.

Those are the history of epochs, and guessed lemmas about what the edit has added. Neither is trusted. The induction
checker proves the machine with its aids, and carries that proof to the machine without them.

The history is further variables about past epochs, which only proofs have. `aided` is always the same question as
`check`, staged with the aids. A guessed lemma is one *clause*, and `work` counts questions to the solver.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Final, NamedTuple

from tidegauge.checker._base.cache import code_hash, key_of
from tidegauge.checker._base.limits import LimitReached, want_time
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.verdict import Evidence, Inductive
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.other_bounds import TOO_LARGE, with_aids
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker._decide.methods.induction import Proof, failed_proof
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.spec._internal.guesses import NO_AIDS, Aids, as_source
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.language.protocol import Predicate

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.induction import InductionCertificate

_HISTORY: Final = Aids(has_history=True)


class Guessed(NamedTuple):
    """The source of some clauses, and their number. A failure has neither. `work` is what the selection took."""

    source: str = ""
    clauses: int = 0
    work: int = 0
    gave_up: bool = False


def reads_history(check: BoundedCheck) -> bool:
    """Whether the machine's own lemmas or terms use a fact about the history."""
    edits = check.edits
    return edits is not None and edits.reads_history()


def written_with_history(check: BoundedCheck) -> Iterator[Evidence]:
    """Try the written lemmas, and those about the history."""
    return _proof(check, check.shared(_with_history), _HISTORY, 0)


def guessing(check: BoundedCheck, work: int) -> Iterator[Evidence]:
    """Guess lemmas that do not read the history."""
    return _guessing(check, check, NO_AIDS, work)


def guessing_with_history(check: BoundedCheck, work: int) -> Iterator[Evidence]:
    """Add the history, and guess which facts about it the new messages and variables state."""
    with suppress(*TOO_LARGE):
        yield from written_with_history(check)
        if check.provable:
            yield from _guessing(check, check.shared(_with_history), _HISTORY, work)


def earlier_aids(check: BoundedCheck) -> Iterator[Evidence]:
    """Try the aids that have proved the machine at other bounds."""
    assert check.earlier is not None
    aids = check.earlier.aids
    return _proof(check, _aided(check, aids), aids, check.earlier.learned)


def as_written(check: BoundedCheck, certificate: InductionCertificate) -> tuple[BoundedCheck, InductionCertificate]:
    """Return the check that has all the user's lemmas, and its failed proof. They are for a review, and no evidence.

    That is this check and its certificate, unless one of those lemmas reads the history."""
    if not reads_history(check):
        return check, certificate
    aided = check.shared(_with_history)
    with_history = failed_proof(aided)
    return (aided, with_history) if with_history else (check, certificate)


def _with_history(check: BoundedCheck) -> BoundedCheck:
    return _aided(check, _HISTORY)


def _aided(check: BoundedCheck, aids: Aids) -> BoundedCheck:
    """Stage the same question with these aids. No plan runs on it, so no search or trace carries them."""
    assert check.spec is not None
    spec = with_aids(check.spec.window(), aids)
    with check.clock.phase("staging"), sized_for_proofs(), prints_aside():
        whole = spec.full_protocol()
        protocol = replace(whole, invariants=check.protocol.invariants, witnesses=(), progress=())
        _ = whole.lemmas  # stages them, within this phase
    aided = BoundedCheck(protocol, whole, spec, check.options, check.clock, needs_proof=True)
    aided.shared(Proof).goals = check.provable or check.protocol.invariants
    return aided


def _proof(check: BoundedCheck, aided: BoundedCheck, aids: Aids, clauses: int) -> Iterator[Evidence]:
    """Run the induction of `aided`. If it proves all goals of the check, carry it to the machine without aids."""
    from tidegauge.checker._core.prove.induction import without_history

    goals = check.provable
    aided_proof = failed_proof(aided)
    if aided_proof is None or any(each.name not in aided_proof.names for each in goals):
        return
    with check.clock.phase("proving invariants"), prints_aside():
        claims = (*goals, *check.shared(ActionCoverage).goals, *check.whole.lemmas)
        certificate = without_history(check.whole, aided.whole, aided_proof, claims)
    if certificate and all(each.name in certificate.names for each in goals):
        check.shared(LemmaLearning).certificate = certificate
        check.note(learned=clauses, guesses=aids.guesses, has_history=aids.has_history)
        yield Inductive.of(certificate, check.whole, check.spec)


def _guessing(check: BoundedCheck, aided: BoundedCheck, aids: Aids, work: int) -> Iterator[Evidence]:
    """Guess lemmas for `aided`, which is the check with these aids. The result is stored, even if it is a failure."""
    cache = check.cache
    goals = check.provable
    key = key_of(code_hash(__name__), Proof(aided, goals).key(aided.whole))
    guessed = recall(cache, key, Guessed)
    if guessed is None or (guessed.gave_up and guessed.work <= work):  # never tried, or with a smaller budget
        guessed = _selected(aided, goals, aids.has_history, work)
        remember(cache, key, guessed)
    if guessed.source and guessed.work <= work:  # a run without the cache would not get further
        aids = aids._replace(guesses=guessed.source)
        with suppress(*TOO_LARGE):
            yield from _proof(check, _aided(check, aids), aids, guessed.clauses)


def _selected(check: BoundedCheck, goals: Sequence[Predicate], has_history: bool, work: int) -> Guessed:
    """Select the guesses that the goals need, with at most so much work."""
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._heuristics.learn.net import GaveUp
    from tidegauge.checker._heuristics.learn.selection import selected_guesses

    spent = 0

    def charge(amount: int) -> None:
        nonlocal spent
        spent += amount
        want_time()
        if check.clock.observer.interrupted():
            raise LimitReached(Stopped.INTERRUPTED, "guessing lemmas")
        if spent > work:
            raise GaveUp

    edits = check.edits
    certificate = failed_proof(check)
    if edits is None or certificate is None:
        return Guessed()
    open_goals = [each for each in goals if each.name not in certificate.names]
    # Unedited actions preserve the shipped lemmas, unless the user has redefined a term that those lemmas use.
    edited = edits.actions() if has_history and not check.whole._terms else None
    with suppress(GaveUp, TooWide), check.clock.phase("guessing lemmas"), sized_for_proofs(), prints_aside():
        found = selected_guesses(check.whole, edits.subjects(), open_goals, certificate, check.cache, charge, edited)
        _lemmas, guesses = found or ([], [])
        if guesses:
            return Guessed(as_source(guesses), len(guesses), spent)
    return Guessed(work=spent, gave_up=spent > work)
