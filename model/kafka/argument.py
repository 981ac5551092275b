"""Helps users to prove their edited copy of the one-file Kafka model (a machine) safe. docs/proofs.md is the guide.

Kafka's safety proof, the argument, consists of lemmas that are stated in a few named conditions, its terms. A design
that also elects standby replicas can redefine one term, and so reuse those lemmas:

    @restates("electable")
    def electable(state, replica):
        return in_kafka("electable", state, replica) or state.replicas[replica].is_standby

The other exports are building blocks for the user's own lemmas, and two ready-made lemmas. List a restated term or a
lemma under `protocol(lemmas=[…])`. Lemmas are proved before use, and change no property. The exception is the term
`assigned`, which says of which replicas `Recoverability` speaks.

In the state, `quorum` is the controller, and `requests[epoch]` has the leader that it named for an epoch.
`acknowledged[record]` is the offset at which a record was acknowledged, and `visible[offset]` is the record that was
first committed there. Either may be None.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable
from dataclasses import replace as _replace
from itertools import combinations_with_replacement
from typing import Any

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.kafka.history import (
    had_epoch_at,
    had_epoch_before,
    had_later_epochs,
    had_reached,
    had_record,
    was_committed,
    was_led,
    was_written,
)
from tidegauge.model.kafka.lemmas.commits import committing_view as _committing_view
from tidegauge.model.kafka.lemmas.copies import (
    are_committed,
    commits_were_acknowledged,
    is_committed,
    is_known_committed,
    were_deleted,
)
from tidegauge.model.kafka.lemmas.restated import TERMS as _TERMS
from tidegauge.model.kafka.lemmas.restated import Terms as _Terms
from tidegauge.model.kafka.lemmas.terms import Broker as _Broker
from tidegauge.model.kafka.lemmas.terms import get_rules as _get_rules
from tidegauge.model.language import Truth, all_of, any_of, implies, lemma, maximum, where
from tidegauge.model.language.restated import Restated as _Restated
from tidegauge.model.language.staging.source_location import in_user_code as _in_user_code

__all__ = [
    "acknowledged_records_have_one_offset",
    "are_committed",
    "commits_were_acknowledged",
    "first_committed",
    "floor",
    "had_epoch_at",
    "had_epoch_before",
    "had_later_epochs",
    "had_reached",
    "had_record",
    "in_kafka",
    "is_committed",
    "is_known_committed",
    "may_lead",
    "may_start",
    "restates",
    "was_committed",
    "was_led",
    "was_written",
    "watermarks_cover_acknowledged_records",
    "were_deleted",
]


def restates(term: str) -> Callable[[Callable[..., Any]], Any]:
    """Mark a function as the machine's own form of a term, such as `@restates("electable")`. Raises `ModelError` for
    an unknown term, or the wrong number of parameters."""
    place = _in_user_code(inspect.currentframe())
    # `_TERMS` has each term's parameters after the state. The term is callable if the user wrote a bare `@restates`.
    if callable(term) or term not in [*_TERMS]:
        instead = nearest(str(term), _TERMS) if not callable(term) else 'Name the term, as in @restates("electable")'
        raise ModelError("@restates names no term of Kafka's argument", where=place, instead=instead)

    def mark(function: Callable[..., Any]) -> Any:
        if not inspect.isfunction(function) or len(inspect.signature(function).parameters) != 1 + len(_TERMS[term]):
            instead = f"Write a function of state, {', '.join(_TERMS[term])}, without another decorator"
            raise ModelError(f"this cannot restate {term}", where=place, instead=instead)
        return _Restated(function, term=term)

    return mark


def in_kafka(term: str, state: Any, *arguments: Any) -> Any:
    """Kafka's own form of a term, such as `in_kafka("electable", state, replica)`, whether or not it is restated.
    Raises `ModelError` for an unknown term, or the wrong number of arguments."""
    place = _in_user_code(inspect.currentframe())
    if term not in [*_TERMS]:
        raise ModelError("in_kafka names no term of Kafka's argument", where=place, instead=nearest(str(term), _TERMS))
    if len(arguments) != len(_TERMS[term]):
        instead = f'Write in_kafka("{term}", state, {", ".join(_TERMS[term])})'
        raise ModelError(f"{term} has other parameters", where=place, instead=instead)
    # An empty `_Terms` hides the user's definitions.
    rules = _replace(_get_rules("in_kafka"), terms=_Terms())
    forms: dict[str, Callable[..., Any]] = {
        # The replica is in the ISR, in an ISR request that may still be accepted, or an eligible leader replica.
        "electable": lambda replica: _Broker(state, replica, rules).is_candidate,
        # The leader's ISR has min ISR members.
        "can_commit": lambda leader: _Broker(state, leader, rules).is_able,
        # The follower is in the leader's ISR, or proposed for it.
        "waits_for": lambda leader, follower: _Broker(state, leader, rules).maximal_isr.has(follower),
        # These two ask the same of the ISR with which the controller announced the epoch.
        "starts_able_to_commit": lambda epoch: _committing_view(state, epoch, rules).is_enough,
        "starts_waiting_for": lambda epoch, follower: _committing_view(state, epoch, rules).members.has(follower),
        # The replica's record is safe from a crash or a message in flight that could truncate it. Kafka's proof needs
        # no such condition, so this is always true. The term exists for designs that do need it.
        "counts": lambda _replica, _offset: all_of(),
        # A crash may have taken the replica's record. Kafka's lemmas excuse the whole log, while the broker is down.
        "may_lack": lambda replica, _offset: ~_Broker(state, replica, rules).intact,
        "assigned": lambda _replica: all_of(),
    }
    return forms[term](*arguments)


def first_committed(state: Any, offset: Any) -> Any:
    """The id of the record that a high watermark first passed at this offset, or -1 if none has."""
    # The call only refuses a use outside a lemma.
    _get_rules("first_committed")
    # Unlike `visible[offset]`, a scan of all keys also allows an offset that is out of range. `+ 0` turns None into -1.
    return maximum(where(at == offset, state.visible[at] + 0, -1) for at in state.visible)


def floor(state: Any, replica: Any) -> Any:
    """The oldest epoch in which a broker may still act. One that is down will register in the current one or later."""
    own = state.replicas[replica]
    # `registration` is the controller's epoch when the broker last registered. It accepts no older epoch (KIP-380).
    return where(own.up, maximum(own.leader_epoch, own.registration), state.quorum.leader_epoch) + 0  # None is -1


def may_lead(state: Any, replica: Any, epoch: Any) -> Any:
    """Whether a broker leads this epoch, or may still start to."""
    # Unlike `requests[epoch]`, a scan of all keys also allows an epoch that is None or out of range.
    is_named = any_of((at == epoch) & (state.requests[at].leader == replica) for at in state.requests)
    return all_of(is_named, state.replicas[replica].up, floor(state, replica) <= epoch)


def may_start(state: Any, replica: Any, epoch: Any) -> Any:
    """Whether a broker is elected for this epoch, and has yet to learn of that."""
    return may_lead(state, replica, epoch) & (state.replicas[replica].leader_epoch < epoch)


@lemma
def watermarks_cover_acknowledged_records(state: Any) -> Truth:
    """Each record below a high watermark was acknowledged at its offset."""
    return all_of(
        implies(at < own.high_watermark, own.log.has(at) & (state.acknowledged[own.log[at].id] == at))
        for own in state.replicas.values()
        for at in own.log.offsets
    )


@lemma
def acknowledged_records_have_one_offset(state: Any) -> Truth:
    """A record that is acknowledged or in a log was written, and has one offset. Acknowledged ones differ in that."""
    known, logs = state.acknowledged, [state.replicas[each].log for each in state.replicas]
    return all_of(
        # An acknowledged record was written.
        (implies(known[record].is_some, record < state.next_record) for record in known),
        # No two records were acknowledged at the same offset.
        (implies(known[one].is_some & (known[one] == known[other]), one == other) for one in known for other in known),
        # A log has an acknowledged record only at the offset at which it was acknowledged.
        (
            implies(log.has(at) & known[log[at].id].is_some, known[log[at].id] == at)
            for log in logs
            for at in log.offsets
        ),
        # A record in a log was written.
        (implies(log.has(at), log[at].id < state.next_record) for log in logs for at in log.offsets),
        # A record has the same offset in every log, and occurs only once in each.
        (
            implies(one.has(here) & other.has(there) & (one[here].id == other[there].id), here == there)
            for one, other in combinations_with_replacement(logs, 2)
            for here in one.offsets
            for there in other.offsets
        ),
    )
