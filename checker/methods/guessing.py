"""Rescues the failed proof of a user's edited Kafka model, by guessing the helper invariants (lemmas) that it lacks.

Suppose that a user adds a message that carries a high watermark. No shipped lemma mentions that message, so induction
must allow for any number in it, and fails even if the design is right. `_guess_and_prove` then takes three steps:

1. `_select_guesses` fills in templates of lemmas about the message, and selects those that the proof needs. It gives up
   after `max_queries` questions to the SAT solver, of which a hard one counts several times.
2. `_augment` makes a copy of the user's `check` whose model has auxiliaries: the selected lemmas and, if wanted,
   history variables, which only record facts about past leader epochs for lemmas to refer to.
3. `_prove_and_transfer` runs induction on that copy, and carries the proof back. So a wrong guess only costs time.

Guessing is in vain if the design has a bug, so the first step takes turns with random walks that look for one.
"""

from __future__ import annotations

import enum
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import TYPE_CHECKING, Final, NamedTuple

from tidegauge.checker.base.cache import code_hash, key_of
from tidegauge.checker.base.limits import LimitReached, want_time
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.spec_variants import BOUNDS_ERRORS, add_auxiliaries
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES, Auxiliaries, guesses_as_source
from tidegauge.checker.core.result.evidence.verdict import Evidence, InductiveProof
from tidegauge.checker.methods.action_coverage import ActionCoverage
from tidegauge.checker.methods.induction import InductionAttempt, latest_certificate
from tidegauge.checker.methods.learning import LemmaLearning
from tidegauge.checker.methods.walks import Walks
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.language.protocol import Predicate

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.induction import InductionCertificate

# `Auxiliaries` is the type of the auxiliaries: the history variables, the source of guessed lemmas, or both.
_HISTORY_ONLY: Final = Auxiliaries(has_history=True)
#: This gives the random walks about a quarter of the time.
_WALK_STATES_PER_QUERY: Final = 4_000


class GuessedLemmas(NamedTuple):
    """The Python source of the selected lemmas, which is empty after a failure, and what the selection cost."""

    source: str = ""
    lemma_count: int = 0
    queries_used: int = 0
    gave_up: bool = False  # the selection was cut short, by its budget or because the walks found a bug


class Breadth(enum.Enum):
    """Which guesses are offered. A value says for each attempt whether weaker guesses follow one that fails."""

    SINGLE_ATOMS = (True,)
    CLAUSES = (False,)
    WEAKER_CLAUSES = (False, True)  # also over more atoms


def reads_history(check: BoundedCheck) -> bool:
    """Return whether the lemmas or definitions in the user's file use the history variables."""
    edits = check.edits
    return edits is not None and edits.reads_history()


def copies_records(check: BoundedCheck) -> bool:
    return check.edits is not None and check.edits.copies_records()


def prove_with_history(check: BoundedCheck) -> Iterator[Evidence]:
    """Try the handwritten lemmas, including those about the history variables, and guess nothing."""
    return _prove_and_transfer(check, check.compute_once(_augment_with_history), _HISTORY_ONLY, lemma_count=0)


def guess_lemmas(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """Guess lemmas that do not read the history."""
    # Without history there is nothing to add yet, so the check serves as its own augmented check.
    return _guess_and_prove(check, check, NO_AUXILIARIES, max_queries)


def guess_single_atoms(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """Guess that what was true when a step sent a message or set a variable still is, or that the epoch has moved on.

    With many calls, most longer clauses are true only of the samples, and slow to refute.
    """
    return _guess_and_prove(check, check, NO_AUXILIARIES, max_queries, Breadth.SINGLE_ATOMS)


def guess_and_weaken(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """Guess clauses and, if that fails, try weaker forms of the guesses. Those are many, so a failure takes longer."""
    return _guess_and_prove(check, check, NO_AUXILIARIES, max_queries, Breadth.WEAKER_CLAUSES)


def guess_with_history(check: BoundedCheck, max_queries: int) -> Iterator[Evidence]:
    """Add the history, and guess which facts about it the new messages and variables state."""
    # Give up quietly if the model or the solver refuses these bounds once the history is added.
    with suppress(*BOUNDS_ERRORS):
        yield from prove_with_history(check)
        if check.invariants_to_prove:
            yield from _guess_and_prove(check, check.compute_once(_augment_with_history), _HISTORY_ONLY, max_queries)


def reuse_auxiliaries(check: BoundedCheck) -> Iterator[Evidence]:
    """Try the auxiliaries that have proved the same model at other bounds."""
    assert check.earlier_notes is not None
    auxiliaries = check.earlier_notes.auxiliaries
    lemma_count = check.earlier_notes.learned
    return _prove_and_transfer(check, _augment(check, auxiliaries), auxiliaries, lemma_count)


def with_all_user_lemmas(
    check: BoundedCheck, certificate: InductionCertificate
) -> tuple[BoundedCheck, InductionCertificate]:
    """Return the check that has all the user's lemmas, and its certificate. They serve to explain a failure.

    They are the given check and certificate, unless one of the user's lemmas needs the history variables.
    """
    if not reads_history(check):
        return check, certificate
    augmented = check.compute_once(_augment_with_history)
    history_proof = latest_certificate(augmented)
    return (augmented, history_proof) if history_proof else (check, certificate)


def _augment_with_history(check: BoundedCheck) -> BoundedCheck:
    return _augment(check, _HISTORY_ONLY)


def _augment(check: BoundedCheck, auxiliaries: Auxiliaries) -> BoundedCheck:
    """Build the same check with these auxiliaries. It serves only for proofs, so no search or trace contains them."""
    assert check.spec is not None
    # `window` gives any unlimited bound a finite value.
    spec = add_auxiliaries(check.spec.window(), auxiliaries)
    # Translate the model to formulas. Allow large states, and send the model's own prints to standard error.
    with check.clock.phase("staging"), sized_for_proofs(), prints_aside():
        full_protocol = spec.full_protocol()
        # `full_protocol` has every property, for use as lemmas. `protocol` has only those that the check is to decide.
        protocol = replace(full_protocol, invariants=check.protocol.invariants, witnesses=(), progress=())
        _ = full_protocol.lemmas  # build the lemmas now, within this `with` block
    augmented = BoundedCheck(protocol, full_protocol, spec, check.options, check.clock, needs_proof=True)
    # `latest_certificate(augmented)` will try to prove these goals: the invariants that are still open, or else all.
    augmented.compute_once(InductionAttempt).goals = check.invariants_to_prove or check.protocol.invariants
    return augmented


def _prove_and_transfer(
    check: BoundedCheck, augmented: BoundedCheck, auxiliaries: Auxiliaries, lemma_count: int
) -> Iterator[Evidence]:
    """Run induction on `augmented`. If that proves all goals, yield the proof for the model without auxiliaries."""
    from tidegauge.checker.core.prove.induction import erase_history

    goals = check.invariants_to_prove
    # Run the induction, unless it has already run. Its certificate has the `names` of what it could prove.
    augmented_proof = latest_certificate(augmented)
    if augmented_proof is None or any(goal.name not in augmented_proof.names for goal in goals):
        return
    with check.clock.phase("proving invariants"), prints_aside():
        # Carry over the lemmas and the claims that actions never run as well, since later proofs build on them.
        predicates = (*goals, *check.compute_once(ActionCoverage).dead_action_goals, *check.full_protocol.lemmas)
        certificate = erase_history(check.full_protocol, augmented.full_protocol, augmented_proof, predicates)
    if certificate and all(goal.name in certificate.names for goal in goals):
        # A later proof that an action never runs starts from this certificate, as it would after learned lemmas.
        check.compute_once(LemmaLearning).certificate = certificate
        # The report prints these notes, and `reuse_auxiliaries` reads them at other bounds.
        check.update_notes(learned=lemma_count, guesses=auxiliaries.guesses, has_history=auxiliaries.has_history)
        yield InductiveProof.of(certificate, check.full_protocol, check.spec)


def _guess_and_prove(
    check: BoundedCheck,
    augmented: BoundedCheck,
    auxiliaries: Auxiliaries,
    max_queries: int,
    breadth: Breadth = Breadth.CLAUSES,
) -> Iterator[Evidence]:
    """Guess lemmas for `augmented`, and try a proof with them. The guesses are cached, and so is a failure."""
    cache = check.cache
    goals = check.invariants_to_prove
    key = key_of(
        code_hash(__name__), InductionAttempt(augmented, goals).cache_key(augmented.full_protocol), breadth.name
    )
    guesses = recall(cache, key, GuessedLemmas)
    walks = check.compute_once(Walks)  # the same object for the whole check, so the walks resume where they stopped
    # Select anew if nothing is cached, or if the cached attempt stopped at a point that this budget lets us pass.
    if guesses is None or (guesses.gave_up and guesses.queries_used <= max_queries):
        guesses = _select_guesses(augmented, goals, auxiliaries.has_history, max_queries, walks, breadth)
        remember(cache, key, guesses)
    # After a cache hit, walk as far as the selection would have, so that the same bugs are found with any cache.
    _advance_walks(walks, min(guesses.queries_used, max_queries))
    yield from walks.emit_violation()
    # Ignore cached lemmas that cost more than this budget, so that the result does not depend on the cache.
    if guesses.source and guesses.queries_used <= max_queries:
        auxiliaries = auxiliaries._replace(guesses=guesses.source)
        with suppress(*BOUNDS_ERRORS):
            yield from _prove_and_transfer(check, _augment(check, auxiliaries), auxiliaries, guesses.lemma_count)


def _advance_walks(walks: Walks, queries_used: int) -> None:
    """Let the walks catch up with the solver's work, if the check has begun them and they are likely to be of use.

    The walks search harder wherever a lemma is false, since a bug may be near. After a redesign, lemmas are false even
    in ordinary states, and so give no such hint. `has_direction` is then false.
    """
    have_begun = walks.turns > 0
    if have_begun and walks.has_direction:
        # `advance` takes a total. Rounding up makes it the same after a cache hit as during a selection, which calls
        # this function only when its count passes a power of two.
        next_power_of_two = 1 << queries_used.bit_length()
        walks.advance(_WALK_STATES_PER_QUERY * next_power_of_two)


def _select_guesses(
    check: BoundedCheck, goals: Sequence[Predicate], has_history: bool, max_queries: int, walks: Walks, breadth: Breadth
) -> GuessedLemmas:
    """Select the guesses that the goals need, within the budget.

    `check` already has the history variables if `has_history` is set. If the walks find a bug (`walks.trace`), no proof
    exists, and the selection ends.
    """
    from tidegauge.checker.core.prove.circuit import TooWide
    from tidegauge.checker.heuristics.learn.batch_circuit import GaveUp
    from tidegauge.checker.heuristics.learn.selection import select_guesses

    queries_used = 0

    def charge_budget(amount: int) -> None:
        """Count the solver's queries, and abort at the time limit, on Ctrl-C, beyond the budget or at a bug."""
        nonlocal queries_used
        queries_used += amount
        want_time()
        if check.clock.observer.interrupted():
            raise LimitReached(Stopped.INTERRUPTED, "guessing lemmas")
        # If the walks have begun, give them another turn whenever the count passes a power of two.
        if queries_used.bit_length() > (queries_used - amount).bit_length():
            _advance_walks(walks, queries_used)
            check.clock.observer.phase("guessing lemmas")
        if queries_used > max_queries or walks.trace:
            raise GaveUp

    edits = check.edits
    # Even the failed induction has proved some lemmas, and perhaps some goals. The selection builds on those.
    certificate = latest_certificate(check)
    if edits is None or certificate is None:
        return GuessedLemmas()
    open_goals = [goal for goal in goals if goal.name not in certificate.names]
    # With history, save queries by testing the shipped lemmas only against the edited actions. But if the user has
    # redefined a helper that those lemmas call, any action may break them. Passing None has all actions tested.
    redefines_lemma_helpers = bool(check.full_protocol._terms)
    edited_actions = edits.actions() if has_history and not redefines_lemma_helpers else None
    # An abort, or a number with too many values for the SAT encoding (`TooWide`), leads to the empty result below.
    with suppress(GaveUp, TooWide), check.clock.phase("guessing lemmas"), sized_for_proofs(), prints_aside():
        templates = edits.lemma_templates(
            is_extended=breadth is Breadth.WEAKER_CLAUSES, wants_record_facts=breadth is Breadth.SINGLE_ATOMS
        )
        if breadth is Breadth.SINGLE_ATOMS:
            templates = [template.with_single_atoms() for template in templates]
        selection = select_guesses(
            check.full_protocol,
            templates,
            open_goals,
            certificate,
            check.cache,
            charge_budget,
            edited_actions,
            breadth.value,
        )
        _lemmas, guesses = selection or ([], [])
        if guesses:
            return GuessedLemmas(guesses_as_source(guesses), len(guesses), queries_used)
    return GuessedLemmas(queries_used=queries_used, gave_up=queries_used > max_queries or bool(walks.trace))
