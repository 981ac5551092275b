"""Describes the state of one Kafka partition: the controller's view, the requests that it has sent, and the replicas.

These classes are only type annotations, so that mypy can check a line such as `state.replicas[leader].high_watermark =
0`. The real variables are declared when a model is built, and many exist only with certain features. `tidegauge show`
lists those of a given model.

The model's code runs on symbolic values: a `Truth` is a Boolean, a `Number` an integer, and a `Member` here a replica.
`Field[A, B]` reads as an A and may be assigned a B, and `Table[K, V]` is a map. The ISR is the set of in-sync replicas.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final, TypeAlias

from tidegauge.model.language import (
    MapValue,
    Member,
    Number,
    Range,
    RecordValue,
    Scalarset,
    SequenceValue,
    SetValue,
    Truth,
)
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.scalars import Nothing
from tidegauge.model.language.typed_state import Field, Table

Replica: TypeAlias = Member
Epoch: TypeAlias = Number
Offset: TypeAlias = Number

# Fields may also be assigned plain Python values: True, 0, none, a set.
Flag: TypeAlias = Field[Truth, Truth | bool]
NumberField: TypeAlias = Field[Number, Number | int | Nothing]
EpochField: TypeAlias = Field[Epoch, Epoch | int | Nothing]
ReplicaField: TypeAlias = Field[Replica, Replica | Nothing]
SetField: TypeAlias = Field[SetValue, SetValue | set[Any]]


class LogRecord(RecordValue):
    """One record in a log: which one it is, and the leader epoch it was written in."""

    id: NumberField
    epoch: EpochField


class Request(RecordValue):
    """A LeaderAndIsr request. Its epoch is its key in `State.requests`."""

    leader: ReplicaField
    isr: SetField


class Proposal(RecordValue):
    """A leader's pending request to change the ISR (AlterPartition). An empty `isr` means that there is no request."""

    isr: SetField
    # The epochs in the request are still current.
    stands: Flag


class Answer(RecordValue):
    """A fetch response on its way to a follower. If `fetched_from`, the requested offset, is none, there is no
    response.

    It carries a record, or nothing, or the news that the logs diverge: an `epoch` that ends at `diverges_at`.
    """

    fetched_from: NumberField
    high_watermark: NumberField
    record: NumberField
    epoch: EpochField
    diverges_at: NumberField
    # The leader's first offset, in models that delete old records.
    log_start: NumberField
    # The other record of the same batch, in models with batches.
    other_record: NumberField


class ReplicaState(RecordValue):
    """A replica: its log, and its view of the partition."""

    log: SequenceValue[LogRecord]
    high_watermark: NumberField
    leader_epoch: EpochField
    leader: ReplicaField
    isr: SetField
    up: Flag
    # The broker is down after a clean shutdown.
    clean: Flag
    # The controller's leader epoch when the broker last registered. The broker accepts no older epoch.
    registration: EpochField
    # The log below this offset survives a power loss.
    flushed: NumberField
    # The offset at which each known leader epoch starts.
    epoch_cache: MapValue
    # The replica has adopted a leader epoch, and has yet to truncate its log for it.
    truncating: Flag
    # A leader's note of each follower's last fetch offset.
    positions: Table[Replica, Offset]
    # A leader's log end when its epoch began.
    epoch_start: NumberField
    # The offset of each record whose producer is waiting for an acknowledgement.
    waiting: Table[Number, Offset]
    proposal: Proposal
    # The fetch response on its way from each leader.
    answers: Table[Replica, Answer]
    # The last response was empty, so the next fetch names no last fetched epoch (KAFKA-15510).
    idle: Flag


class Quorum(RecordValue):
    """What the controller decided last."""

    leader_epoch: EpochField
    leader: ReplicaField
    isr: SetField
    # The replicas outside the ISR that may still be elected (KIP-966).
    eligible: SetField
    shutting_down: SetField
    fenced: SetField
    # The last known leader, while none leads.
    last_leader: ReplicaField
    # For reassignments: the replicas that are no longer assigned, newly assigned, and yet to delete their logs.
    removed: SetField
    adding: SetField
    deleting: SetField


class State(RecordValue):
    """The whole state. A request that has not been sent names no leader."""

    quorum: Quorum
    requests: Table[Epoch, Request]
    next_epoch: NumberField
    next_record: NumberField
    replicas: Table[Replica, ReplicaState]
    # How many more crashes may happen, and how many more may lose records.
    crashes_left: NumberField
    losses_left: NumberField
    # History that no real broker has: each acknowledged record's offset, and the record first committed at each offset.
    acknowledged: Table[Number, Offset]
    visible: Table[Offset, Number]


def domains(bounds: Mapping[str, Any]) -> dict[str, Scalar]:
    """What parameters of actions range over."""
    return {
        "Replica": Scalarset("Replica", bounds["replicas"]),
        "Epoch": Range(0, bounds["epochs"] - 1),
        "Offset": Range(0, bounds["log_size"]),
    }


GLOBAL_ORDER: Final = "quorum requests next_epoch next_record replicas crashes_left losses_left acknowledged visible"


CONTROLLER_ORDER: Final = "leader_epoch leader isr eligible shutting_down fenced removed adding deleting last_leader"


REPLICA_ORDER: Final = """
    log high_watermark leader_epoch leader isr up registration clean flushed epoch_cache truncating positions
    epoch_start proposal waiting answers idle
"""
