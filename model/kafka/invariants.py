"""What is promised (invariants), and what must be able to happen for a promise to mean anything (witnesses)."""

from __future__ import annotations

from collections.abc import Callable
from itertools import combinations, pairwise
from typing import Any, Final

from tidegauge.model.kafka.mechanisms import Brokers, always
from tidegauge.model.kafka.situations import DIVERGENCE, FAILOVER, LOSS
from tidegauge.model.kafka.state import (
    LogRecord,
    Replica,
    ReplicaState,
    State,
    is_active,
    is_true_leader,
    presumes_leadership,
)
from tidegauge.model.kafka.truncation.whole_logs import holds_the_same
from tidegauge.model.kafka.variant import Variant
from tidegauge.model.language import Number, SetValue, Truth, all_of, any_of, implies, invariant, reachable
from tidegauge.model.language import SequenceValue as Log


@invariant(exercised_by=FAILOVER)
def weak_isr(state: State, *, brokers: Brokers) -> Truth:
    """Whoever presumes leadership agrees, below its high watermark, with every member of the ISR it knows."""
    return all_of(
        implies(presumes_leadership(state, leader), _agrees_with(state, leader, state.replicas[leader].isr, brokers))
        for leader in state.replicas
    )


@invariant(exercised_by=FAILOVER)
def strong_isr(state: State, *, brokers: Brokers) -> Truth:
    """Whoever presumes leadership agrees, below its high watermark, with every member of the controller's ISR."""
    return all_of(
        implies(presumes_leadership(state, leader), _agrees_with(state, leader, state.quorum.isr, brokers))
        for leader in state.replicas
    )


@invariant
def leader_in_isr(state: State) -> Truth:
    """The leader that the controller names, if any, is in the ISR."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.has(state.quorum.leader))


def _agrees_with(state: State, leader: Replica, isr: SetValue, brokers: Brokers) -> Truth:
    """Every member that is up holds what the leader counts as committed."""
    replica = state.replicas[leader]
    return isr.all(
        lambda member: implies(
            brokers.works(state, member),
            all_of(
                implies(offset < replica.high_watermark, holds_the_same(replica, state.replicas[member], offset))
                for offset in replica.log.offsets
            ),
        )
    )


@reachable
def record_below_high_watermark(state: State) -> Truth:
    """Something was committed."""
    return any_of(state.replicas[replica].high_watermark > 0 for replica in state.replicas)


@reachable
def second_election(state: State) -> Truth:
    """A leader was elected after another, so that truncation has something to decide."""
    epochs = list(state.requests)
    return any_of(
        state.requests[later].leader.is_some
        & (state.requests[later].leader != state.requests[before].leader)
        & any_of(state.requests[epoch].leader.is_some for epoch in epochs if epoch <= before)
        for before, later in pairwise(epochs)
    )


# With epoch caches, crashes and a ledger


def serves_reads(own: ReplicaState) -> Truth:
    """KIP-392: a replica serves consumers once it knows the partition, whether or not it has truncated yet."""
    return own.leader_epoch.is_some


def has_truncated(own: ReplicaState) -> Truth:
    """Stands in for `serves_reads` where a truncating follower exposes only records that were checked before."""
    return serves_reads(own) & ~own.truncating


@invariant(exercised_by=LOSS)
def no_acknowledged_loss(state: State) -> Truth:
    """What was acknowledged is in the log of every later true leader, at its offset."""
    return all_of(
        implies(
            is_true_leader(state, leader) & state.acknowledged[record].is_some,
            _holds(state.replicas[leader], state.acknowledged[record], record),
        )
        for leader in state.replicas
        for record in state.acknowledged
    )


@invariant(exercised_by=DIVERGENCE)
def no_divergence_below_high_watermark(state: State) -> Truth:
    """Two replicas that follow the same leader epoch, and have truncated for it, agree below both high watermarks."""
    return all_of(
        implies(
            _in_same_epoch(state, one, other),
            implies(
                (offset < state.replicas[one].high_watermark) & (offset < state.replicas[other].high_watermark),
                holds_the_same(state.replicas[one], state.replicas[other], offset),
            ),
        )
        for one, other in combinations(state.replicas, 2)
        for offset in state.replicas[one].log.offsets
    )


@invariant(exercised_by=FAILOVER)
def no_visible_rollback(state: State, *, serves: Callable[[ReplicaState], Truth] = serves_reads) -> Truth:
    """What a consumer could read stays there: in the log of every later true leader, and below the high watermark of
    every replica that serves reads."""
    return all_of(
        implies(
            state.visible[offset].is_some & _must_show(state, replica, offset, serves),
            _holds(state.replicas[replica], offset, state.visible[offset]),
        )
        for replica in state.replicas
        for offset in state.visible
    )


@invariant(exercised_by=DIVERGENCE)
def offset_epoch_identifies_record(state: State) -> Truth:
    """The same offset and epoch never hold two different records."""
    return all_of(
        implies(
            _same_epoch_at(state.replicas[one].log, state.replicas[other].log, offset),
            state.replicas[one].log[offset].id == state.replicas[other].log[offset].id,
        )
        for one, other in combinations(state.replicas, 2)
        for offset in state.replicas[one].log.offsets
    )


@invariant
def no_epoch_ahead_of_replica(state: State) -> Truth:
    """No record was written in an epoch that its replica has not reached; a replica without an assignment is exempt."""
    return all_of(
        implies(
            state.replicas[replica].leader_epoch.is_some & state.replicas[replica].log.has(offset),
            state.replicas[replica].log[offset].epoch <= state.replicas[replica].leader_epoch,
        )
        for replica in state.replicas
        for offset in state.replicas[replica].log.offsets
    )


@invariant
def loss_is_certain(state: State) -> Truth:
    """Whoever leads lacks something that was acknowledged. Asked of a given initial state: where it fails, the trace is
    a way to keep everything."""
    return all_of(
        implies(
            is_true_leader(state, leader),
            any_of(
                state.acknowledged[record].is_some & ~_holds(state.replicas[leader], state.acknowledged[record], record)
                for record in state.acknowledged
            ),
        )
        for leader in state.replicas
    )


@invariant
def isr_is_running(state: State) -> Truth:
    """KIP-841: while somebody leads, nobody in the controller's ISR is fenced or shutting down."""
    return implies(state.quorum.leader.is_some, state.quorum.isr.all(lambda member: is_active(state, member)))


@invariant
def only_committed_is_read(
    state: State, *, readable: Callable[[ReplicaState], Number], serves: Callable[[ReplicaState], Truth] = serves_reads
) -> Truth:
    """KIP-392: what a consumer may read, at the leader or at a follower, is committed, and the same everywhere."""
    return all_of(
        implies(
            serves(state.replicas[replica]) & (offset < readable(state.replicas[replica])),
            state.replicas[replica].log[offset].id == state.visible[offset],
        )
        for replica in state.replicas
        for offset in state.visible
    )


@invariant(exercised_by=FAILOVER)
def latest_offset_never_back(state: State, *, lists_offsets: Callable[[ReplicaState], Truth | bool]) -> Truth:
    """KIP-207: no leader answers a latest offset below what consumers could read before."""
    return all_of(
        implies(
            is_true_leader(state, leader) & lists_offsets(state.replicas[leader]) & state.visible[offset].is_some,
            offset < state.replicas[leader].high_watermark,
        )
        for leader in state.replicas
        for offset in state.visible
    )


def to_high_watermark(own: ReplicaState) -> Number:
    return own.high_watermark


def to_log_end(own: ReplicaState) -> Number:
    """A mutation: consumers may read whatever is there."""
    return own.log.length


def from_epoch_start(own: ReplicaState) -> Truth:
    """KIP-207: until then a new leader's high watermark may lag behind its predecessor's."""
    return own.high_watermark >= own.epoch_start


READS: Final = {"high-watermark": to_high_watermark, "log-end": to_log_end}
LATEST_OFFSET: Final = {"after-epoch-start": from_epoch_start, "at-once": always}


def _holds(replica: ReplicaState, offset: Number | int, record: Number | int) -> Truth:
    return replica.log.has(offset) & (replica.log[offset].id == record)


def _in_same_epoch(state: State, one: Replica, other: Replica) -> Truth:
    left, right = state.replicas[one], state.replicas[other]
    same = left.leader_epoch.is_some & (left.leader_epoch == right.leader_epoch)
    return same & ~left.truncating & ~right.truncating


def _must_show(state: State, replica: Replica, offset: Number | int, serves: Callable[[ReplicaState], Truth]) -> Truth:
    own = state.replicas[replica]
    readable = serves(own) & (offset < own.high_watermark)
    return is_true_leader(state, replica) | readable


def _same_epoch_at(one: Log[LogRecord], other: Log[LogRecord], offset: Number | int) -> Truth:
    """Both logs have a record at `offset`, written in the same epoch."""
    return one.has(offset) & other.has(offset) & (one[offset].epoch == other[offset].epoch)


@reachable
def record_acknowledged(state: State) -> Truth:
    """A producer was told that its record is safe."""
    return any_of(state.acknowledged[record].is_some for record in state.acknowledged)


@reachable
def record_visible(state: State) -> Truth:
    """A consumer could read something."""
    return any_of(state.visible[offset].is_some for offset in state.visible)


@reachable
def epochs_used_up(state: State) -> Truth:
    """The last leader epoch was reached by a broker."""
    last = list(state.requests)[-1]
    return any_of(state.replicas[replica].leader_epoch == last for replica in state.replicas)


@reachable
def crash_happened(state: State) -> Truth:
    """Some broker is down."""
    return any_of(~state.replicas[replica].up for replica in state.replicas)


@reachable
def leader_at_work(state: State) -> Truth:
    """The leader that the controller names has taken up its epoch."""
    return any_of(is_true_leader(state, replica) for replica in state.replicas)


@reachable
def truncation_pending(state: State) -> Truth:
    """A follower has adopted a leader and must still ask where to truncate."""
    return any_of(state.replicas[replica].truncating for replica in state.replicas)


PUBLISHED = (leader_in_isr, weak_isr, strong_isr)
ON_BROKERS = (
    no_acknowledged_loss,
    no_divergence_below_high_watermark,
    no_visible_rollback,
    offset_epoch_identifies_record,
    no_epoch_ahead_of_replica,
    only_committed_is_read,
    latest_offset_never_back,
)


def invariants(variant: Variant) -> tuple[Any, ...]:
    """Every invariant that can be stated of a variant."""
    on_brokers = ON_BROKERS if variant.uses_epoch_caches and variant.acks != "unobserved" else ()
    can_leave = variant.shutdown == "controlled" or variant.controller == "kraft"
    on_leaving = (isr_is_running,) if can_leave else ()
    on_recovery = (loss_is_certain,) if variant.controller == "kraft" and on_brokers else ()
    return (*PUBLISHED, *on_brokers, *on_leaving, *on_recovery)


def witnesses(variant: Variant) -> tuple[Any, ...]:
    """Every witness that can be stated of a variant."""
    found = [record_below_high_watermark, second_election, epochs_used_up]
    if variant.acks != "unobserved":
        found += [record_acknowledged, record_visible]
    if variant.crash != "none":
        found.append(crash_happened)
    if variant.uses_epoch_caches:
        found.append(truncation_pending)
    if variant.controller == "kraft":
        found.append(leader_at_work)
    return tuple(found)
