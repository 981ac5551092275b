"""The state: the controller's view of the partition, the requests it has sent, and the replicas.

The classes give the type checker the common variables. `Model` and the mechanisms declare each one with its meaning;
docs/mechanisms.md lists them all.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, TypeAlias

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
    all_of,
    declares,
    minimum,
    none,
    record,
    require,
    where,
)
from tidegauge.model.language._internal.sizeless import in_turn, key_count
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


def presumes_leadership(state: State, replica: Replica) -> Truth:
    """The replica's own view names it as the leader; others may know better."""
    return state.replicas[replica].leader == replica


def is_true_leader(state: State, replica: Replica) -> Truth:
    """The controller agrees: same leader, same epoch."""
    same_epoch = state.quorum.leader_epoch == state.replicas[replica].leader_epoch
    return (state.quorum.leader == replica) & presumes_leadership(state, replica) & same_epoch


def is_active(state: State, replica: Replica) -> Truth:
    """For the controller the broker has the partition, and neither is fenced nor shuts down."""
    names = ("fenced", "shutting_down", "removed")
    leaving = [getattr(state.quorum, name) for name in names if declares(state.quorum, name)]
    return all_of(~brokers.has(replica) for brokers in leaving)


def _has_messages(state: State) -> bool:
    """`isr_messages=separate`. One variable is no evidence, since a custom mechanism may have one of that name."""
    return declares(state, "unread") and declares(state.quorum, "late_copies")


def _changes_min_insync(state: State) -> bool:
    return _has_messages(state) and declares(state, "first_min_insync")


def is_enough(state: State, isr: SetValue, min_insync: int) -> Truth:
    """The ISR has min.insync.replicas members, or all that are assigned if those are fewer. While it has not, a leader
    answers acks=all with NOT_ENOUGH_REPLICAS.

    Source: ReplicationControlManager.getTopicEffectiveMinIsr.
    """
    wanted = state.quorum.min_insync if _changes_min_insync(state) else min_insync
    if not declares(state.quorum, "removed"):
        return isr.size >= wanted
    assigned = key_count(state.replicas) - state.quorum.removed.size
    return isr.size >= minimum(wanted, assigned)


def is_enough_for(state: State, leader: Replica, isr: SetValue, min_insync: int) -> Truth:
    """As `is_enough`, for what a leader knows: replicas are taken away in a new leader epoch, and who has not heard of
    it goes by the number as it was (Partition.effectiveMinIsr). So does one superseded since, unlike Kafka's."""
    wanted = state.replicas[leader].min_insync if _changes_min_insync(state) else min_insync
    if not declares(state.quorum, "removed"):
        return isr.size >= wanted
    return (isr.size >= wanted) | (is_true_leader(state, leader) & is_enough(state, isr, min_insync))


def follows(state: State, follower: Replica, leader: Replica) -> Truth:
    """The follower's view names this leader. A leader follows itself."""
    return state.replicas[follower].leader == leader


def is_up_to_date(state: State, leader: Replica) -> Truth:
    """The leader knows the partition as it is, so that a request which it sends now may be applied."""
    return is_true_leader(state, leader) & (state.replicas[leader].isr == state.quorum.isr)


def enter_epoch(state: State, epochs: int, leader: Any, isr: Any) -> None:
    """A leader epoch begins, and whoever hears of it hears of this leader and ISR."""
    epoch = state.next_epoch
    require(epoch < epochs)
    state.requests[epoch] = record(leader=leader, isr=isr)
    state.quorum.leader_epoch = epoch
    state.quorum.leader = leader
    state.next_epoch = epoch + 1
    if _has_messages(state):
        _outdate_requests(state)
    if _changes_min_insync(state):
        state.first_min_insync[epoch] = state.quorum.min_insync


def _outdate_requests(state: State, when: Truth | bool = True) -> None:
    """A partition epoch begins, so every copy of an earlier AlterPartition request will be refused."""
    state.quorum.late_copies = where(when, set(), state.quorum.late_copies)
    for leader in in_turn(state.replicas):
        proposal = state.replicas[leader].proposal
        proposal.stands = where(when, False, proposal.stands)


def for_every_follower(state: State, belief: Callable[[State, Replica, Replica], Truth]) -> Truth:
    """`belief(state, follower, leader)` of any two replicas."""
    return all_of(
        belief(state, follower, leader)
        for leader in state.replicas
        for follower in state.replicas
        if follower != leader
    )


# Where failure detection and elections are fair: a controller may fence any broker, and must fence one that is down.


def is_down(state: State, replica: Replica) -> Truth | bool:
    """The broker does not run, and will be missed."""
    own = state.replicas[replica]
    return ~own.up if declares(own, "up") else False


def leader_is_down(state: State, replica: Replica, successor: Replica) -> Truth | bool:
    """The same, of somebody who has a successor."""
    return is_down(state, replica)


def nobody_leads(state: State, replica: Replica) -> Truth:
    """The controller has no leader to offer."""
    return state.quorum.leader == none
