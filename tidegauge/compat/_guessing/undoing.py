"""Adds the guessed halves of steps to a harsher version, and says at which strictness their runs count."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import chain
from typing import Final

from tidegauge.checker._kafka.machine.comparison.pair import MachinePair
from tidegauge.checker._kafka.machine.comparison.rewriting import derive_faults
from tidegauge.checker._kafka.machine.originals.description import ActionKind, Treatment
from tidegauge.checker.spec._internal.edits import Undoing
from tidegauge.checker.spec._internal.keys import NO_SHORTCUTS
from tidegauge.compat._guessing.responses import MergedRequests
from tidegauge.model.language.protocol import Protocol

_RESPONSE_TEXT: Final = "The machine merges a request with its response, but a real response can be lost."
_EXCHANGE_TEXT: Final = (
    "This step merges an exchange with another actor or a store, but each of its messages can be lost. "
    "Its lines count in their order. If it only acts on an answer, first copy that answer into local variables, "
    "with list(…) for a log, set(…) for a set, and copy_of(…) for a map or a struct. "
    "If it is a registration whose resets need no message, write them before the broker's own assignments. "
    "A new field of State counts as a store, so keep a broker's memory in Broker, and count down a budget first."
)


def list_guessed_undoings(pair: MachinePair) -> Iterator[Undoing]:
    """Yield what takes the place of `Treatment.LOSE_MESSAGES`."""
    requests = MergedRequests(pair, pair.copy)
    halves = chain(*map(requests.lose_response, filter(pair.is_custom, pair.copy.steps)))
    # Up to strictness 3, a user's own invariant may relate both halves of a fetch.
    own_invariants = [
        invariant.name for invariant in pair.copy.invariants if invariant.name not in pair.base.invariants
    ]
    yield Undoing(
        Treatment.LOSE_RESPONSES.value,
        declaration="",
        explanation=_RESPONSE_TEXT,
        may_keep_lemmas=True,
        unclear_invariants=requests.list_unclear_invariants(halves),
        spared_invariants=own_invariants,
    )
    # What a fetch changes and then restores leaves no mark on its formulas.
    fetches = pair.base.list_actions(ActionKind.FETCH)
    exchanges = [step for step in pair.copy.steps if pair.is_custom(step) or step.action in fetches]
    if cuts := [*chain(*map(requests.lose_messages, exchanges))]:
        yield Undoing(
            Treatment.INTERRUPT_EXCHANGES.value,
            declaration="",
            explanation=_EXCHANGE_TEXT,
            may_keep_lemmas=True,
            strictness=NO_SHORTCUTS,
            unclear_invariants=requests.list_unclear_invariants(cuts),
        )


def add_guessed_faults(treatment: Treatment, pair: MachinePair, variant: Protocol) -> Protocol:
    requests = MergedRequests(pair, variant)
    if treatment is Treatment.LOSE_RESPONSES:
        sentence = "{} is handled, but the response is lost."
        return derive_faults(pair.copy, variant, requests.lose_response, "__lost_response", sentence)
    sentence = "{} ends early, since a message is lost."
    return derive_faults(pair.copy, variant, requests.lose_messages, "__lost_message", sentence)
