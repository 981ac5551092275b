"""The state: the controller's view of the partition, the requests it has sent, and the replicas.

The classes give the type checker the common variables. `tidegauge show` lists them all, with their meanings.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, TypeAlias

from tidegauge.model.kafka.bounds import Bounds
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
    """An AlterPartition request, unless `isr` is empty. It `stands` while the epochs in it are current."""

    isr: SetField
    stands: Flag


class Answer(RecordValue):
    """A fetch response, unless `fetched_from` is none: a record, nothing, or a diverging `epoch` with its end.
    With retention it has the leader's `log_start`, and with batches the `other_record` of the record's batch."""

    fetched_from: NumberField
    high_watermark: NumberField
    record: NumberField
    epoch: EpochField
    diverges_at: NumberField
    log_start: NumberField
    other_record: NumberField


class ReplicaState(RecordValue):
    """A replica: its log, and its view of the partition."""

    log: SequenceValue[LogRecord]
    high_watermark: NumberField
    leader_epoch: EpochField
    leader: ReplicaField
    isr: SetField
    up: Flag
    clean: Flag
    registration: EpochField
    flushed: NumberField
    epoch_cache: MapValue
    truncating: Flag
    positions: Table[Replica, Offset]
    epoch_start: NumberField
    waiting: Table[Number, Offset]
    proposal: Proposal
    answers: Table[Replica, Answer]
    idle: Flag


class Quorum(RecordValue):
    """What the controller decided last."""

    leader_epoch: EpochField
    leader: ReplicaField
    isr: SetField
    eligible: SetField
    shutting_down: SetField
    fenced: SetField
    last_leader: ReplicaField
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
    crashes_left: NumberField
    losses_left: NumberField
    acknowledged: Table[Number, Offset]
    visible: Table[Offset, Number]


def domains(bounds: Bounds) -> dict[str, Scalar]:
    """What parameters of actions range over."""
    return {
        "Replica": Scalarset("Replica", bounds.replicas),
        "Epoch": Range(0, bounds.epochs - 1),
        "Offset": Range(0, bounds.log_size),
    }


if TYPE_CHECKING:

    def __getattr__(name: str) -> Any:
        """Conditions such as `is_true_leader` are imported from here too. `tidegauge.compat` resolves them."""
