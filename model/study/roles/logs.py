"""The questions that Kafka's invariants ask about logs, such as whether a replica still has a committed record.

Usually the answer is a plain look at the log, which is the last line of most functions here. But retention and
compaction delete records on purpose, which must not count as a loss. With such features `features.excuses_deleted` is
true, and each function takes its first branch.

Suppose that retention deletes the committed record m0 at offset 0. The model leaves the entry in the log, so that
offsets do not shift, but `rules.is_stored` is now false for it. The record joins the set `state.deleted_records`, and
`rules._may_lack` therefore excuses the replica. So `keeps` stays true of m0, whereas `serves_at` is false at offset 0.

`own` is the state of one replica. A `Truth` is a condition on the state, built with `&`, `|` and `~`.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TypeAlias

from tidegauge.model.kafka.conditions import agree_at, keeps
from tidegauge.model.kafka.state import Replica, ReplicaState, State
from tidegauge.model.language import Number, Truth, all_of, implies
from tidegauge.model.study.extension.context import features, rules

Serves: TypeAlias = Callable[[ReplicaState], Truth]


def serves_reads(own: ReplicaState) -> Truth:
    """KIP-392: a replica serves consumers once it knows the partition, whether or not it has truncated yet."""
    return own.leader_epoch.is_some


def has_copy(state: State, one: Replica, other: Replica, offset: int) -> Truth:
    """The second replica has the first one's record."""
    if features.excuses_deleted:
        return keeps(state, other, offset, state.replicas[one].log[offset].id)
    return agree_at(state, one, other, offset)


def has_committed(state: State, leader: Replica, offset: int) -> Truth:
    """The leader counts a record at this offset as committed, since it is below the high watermark."""
    own = state.replicas[leader]
    if features.excuses_deleted:
        # A removed entry counts only if its record was acknowledged at this offset. A gap in a batch never was.
        is_acknowledged = own.log.has(offset) & (state.acknowledged[own.log[offset].id] == offset)
        return (offset < own.high_watermark) & (rules.is_stored(state, leader, offset) | is_acknowledged)
    return offset < own.high_watermark


def serves_at(state: State, replica: Replica, offset: Number, end: Number, serves: Serves) -> Truth:
    """A consumer can read this offset from the replica, which lets consumers read below `end`.

    `serves` is the caller's test of whether a replica answers consumers at all. With deletion, `serves_reads` is used
    in its place.
    """
    if features.excuses_deleted:
        return serves_reads(state.replicas[replica]) & (offset < end) & rules.is_stored(state, replica, offset)
    return serves(state.replicas[replica]) & (offset < end)


def are_equal(state: State, one: Replica, other: Replica) -> Truth:
    """Both replicas have the same log and high watermark, apart from records that were deleted on purpose."""
    broker = state.replicas[one]
    peer = state.replicas[other]
    if features.excuses_deleted:
        # Replicas delete independently, so their logs are compared only as far as `agree_at` demands.
        same_ends = (broker.log.length == peer.log.length) & (broker.high_watermark == peer.high_watermark)
        return same_ends & all_of(
            implies(offset < broker.log.length, agree_at(state, one, other, offset)) for offset in broker.log.offsets
        )
    return (broker.log == peer.log) & (broker.high_watermark == peer.high_watermark)
