"""Retries the failed induction of a user's edited state machine, with auxiliary lemmas and history variables.

The shipped lemmas say nothing about a message or variable that the user has added. This module guesses lemmas about
those additions from templates. It can also add history variables, which record facts about past epochs for the lemmas
to use. The plans try both before the lemma learner (`learning.py`), which costs more.

Neither kind of auxiliary is trusted. The induction checker proves the `augmented` check, which is the same question
with the auxiliaries added. It then verifies that the proof carries over to the machine without them. `max_queries`
limits the questions to the SAT solver.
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
    """The Python source of the selected lemmas, which is empty after a failure, and what the selection cost."""

    source: str = ""
    clauses: int = 0
    work: int = 0
    gave_up: bool = False


def reads_history(check: BoundedCheck) -> bool:
    """Return whether the lemmas or definitions in the user's file use the history variables."""
    edits = check.edits
    return edits is not None and edits.reads_history()


def written_with_history(check: BoundedCheck) -> Iterator[Evidence]:
    """Try the handwritten lemmas, including those about the history variables, and guess nothing."""
    return _proof(check, check.shared(_with_history), _HISTORY, 0)


def guessing(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """Guess lemmas that do not read the history."""
    return _guessing(check, check, NO_AIDS, max_queries)


def guessing_with_history(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """Add the history, and guess which facts about it the new messages and variables state."""
    with suppress(*TOO_LARGE):
        yield from written_with_history(check)
        if check.provable:
            yield from _guessing(check, check.shared(_with_history), _HISTORY, max_queries)


def earlier_aids(check: BoundedCheck) -> Iterator[Evidence]:
    """Try the auxiliaries that have proved the same machine at other bounds."""
    assert check.earlier is not None
    auxiliaries = check.earlier.aids
    return _proof(check, _aided(check, auxiliaries), auxiliaries, check.earlier.learned)


def as_written(check: BoundedCheck, certificate: InductionCertificate) -> tuple[BoundedCheck, InductionCertificate]:
    """Return the check that has all the user's lemmas, and its certificate. They serve to explain a failure.

    They are the given check and certificate, unless one of the user's lemmas needs the history variables.
    """
    if not reads_history(check):
        return check, certificate
    augmented = check.shared(_with_history)
    history_proof = failed_proof(augmented)
    return (augmented, history_proof) if history_proof else (check, certificate)


def _with_history(check: BoundedCheck) -> BoundedCheck:
    return _aided(check, _HISTORY)


def _aided(check: BoundedCheck, auxiliaries: Aids) -> BoundedCheck:
    """Build the same check with these auxiliaries. It serves only for proofs, so no search or trace contains them."""
    assert check.spec is not None
    spec = with_aids(check.spec.window(), auxiliaries)
    with check.clock.phase("staging"), sized_for_proofs(), prints_aside():
        full_protocol = spec.full_protocol()
        protocol = replace(full_protocol, invariants=check.protocol.invariants, witnesses=(), progress=())
        _ = full_protocol.lemmas  # build the lemmas now, within this `with` block
    augmented = BoundedCheck(protocol, full_protocol, spec, check.options, check.clock, needs_proof=True)
    augmented.shared(Proof).goals = check.provable or check.protocol.invariants
    return augmented


def _proof(check: BoundedCheck, augmented: BoundedCheck, auxiliaries: Aids, clauses: int) -> Iterator[Evidence]:
    """Run induction on `augmented`. If that proves all goals, yield the proof for the machine without auxiliaries."""
    from tidegauge.checker._core.prove.induction import without_history

    goals = check.provable
    augmented_proof = failed_proof(augmented)
    if augmented_proof is None or any(goal.name not in augmented_proof.names for goal in goals):
        return
    with check.clock.phase("proving invariants"), prints_aside():
        predicates = (*goals, *check.shared(ActionCoverage).goals, *check.whole.lemmas)
        certificate = without_history(check.whole, augmented.whole, augmented_proof, predicates)
    if certificate and all(goal.name in certificate.names for goal in goals):
        check.shared(LemmaLearning).certificate = certificate
        check.note(learned=clauses, guesses=auxiliaries.guesses, has_history=auxiliaries.has_history)
        yield Inductive.of(certificate, check.whole, check.spec)


def _guessing(check: BoundedCheck, augmented: BoundedCheck, auxiliaries: Aids, max_queries: int) -> Iterator[Evidence]:
    """Guess lemmas for `augmented`, and try a proof with them. The guesses are cached, and so is a failure."""
    cache = check.cache
    goals = check.provable
    key = key_of(code_hash(__name__), Proof(augmented, goals).key(augmented.whole))
    guesses = recall(cache, key, Guessed)
    # Select anew if that was never tried, or only with a smaller budget.
    if guesses is None or (guesses.gave_up and guesses.work <= max_queries):
        guesses = _selected(augmented, goals, auxiliaries.has_history, max_queries)
        remember(cache, key, guesses)
    # Ignore cached lemmas that cost more than this budget, so that the result does not depend on the cache.
    if guesses.source and guesses.work <= max_queries:
        auxiliaries = auxiliaries._replace(guesses=guesses.source)
        with suppress(*TOO_LARGE):
            yield from _proof(check, _aided(check, auxiliaries), auxiliaries, guesses.clauses)


def _selected(check: BoundedCheck, goals: Sequence[Predicate], has_history: bool, max_queries: int) -> Guessed:
    """Select the guesses that the goals need, within the budget."""
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._heuristics.learn.net import GaveUp
    from tidegauge.checker._heuristics.learn.selection import selected_guesses

    queries_used = 0

    def charge_budget(amount: int) -> None:
        nonlocal queries_used
        queries_used += amount
        want_time()
        if check.clock.observer.interrupted():
            raise LimitReached(Stopped.INTERRUPTED, "guessing lemmas")
        if queries_used > max_queries:
            raise GaveUp

    edits = check.edits
    certificate = failed_proof(check)
    if edits is None or certificate is None:
        return Guessed()
    open_goals = [goal for goal in goals if goal.name not in certificate.names]
    # Unedited actions preserve the shipped lemmas, unless the user has redefined a term that those lemmas use.
    edited_actions = edits.actions() if has_history and not check.whole._terms else None
    with suppress(GaveUp, TooWide), check.clock.phase("guessing lemmas"), sized_for_proofs(), prints_aside():
        selection = selected_guesses(
            check.whole, edits.subjects(), open_goals, certificate, check.cache, charge_budget, edited_actions
        )
        _lemmas, guesses = selection or ([], [])
        if guesses:
            return Guessed(as_source(guesses), len(guesses), queries_used)
    return Guessed(work=queries_used, gave_up=queries_used > max_queries)
