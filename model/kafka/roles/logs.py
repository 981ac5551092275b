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

from collections.abc import Callable, Iterable
from typing import TypeAlias

from tidegauge.model.kafka.core.state import Replica, ReplicaState, State
from tidegauge.model.kafka.extension.context import features, rules
from tidegauge.model.kafka.truncation.whole_logs import holds_the_same
from tidegauge.model.language import Number, Truth, all_of, any_of, implies
from tidegauge.model.language.internal.sizeless import listed

Serves: TypeAlias = Callable[[ReplicaState], Truth]


def serves_reads(own: ReplicaState) -> Truth:
    """KIP-392: a replica serves consumers once it knows the partition, whether or not it has truncated yet."""
    return own.leader_epoch.is_some


def cases(value: Number, values: Iterable[Number]) -> Iterable[tuple[Number, Truth]]:
    """Return pairs of a value to examine and the condition under which it applies, for an optional offset or record.

    Usually one pair will do: the variable itself, provided that it is set. With deletion, each possible constant gets a
    pair, as in `[(0, value == 0), (1, value == 1)]`.
    """
    if features.excuses_deleted:
        return listed(lambda case: (case, value == case), values)  # the rules of deletion take constants
    return [(value, value.is_some)]


def keeps(state: State, replica: Replica, offset: Number | int, record: Number) -> Truth:
    """The record is in the replica's log, at this offset."""
    log = state.replicas[replica].log
    if features.excuses_deleted:  # A record that was deleted on purpose is exempt.
        holds = rules.is_stored(state, replica, offset) & (log[offset].id == record)
        return any_of(rules._may_lack(state, replica, offset, record), holds)
    return log.has(offset) & (log[offset].id == record)


def agree_at(state: State, one: Replica, other: Replica, offset: int) -> Truth:
    """Both replicas hold the same record at this offset."""
    if features.excuses_deleted:
        # Any deletion on purpose is exempt, as a lagging replica may have fetched a gap and not yet its cause.
        log = state.replicas[one].log
        other_log = state.replicas[other].log
        in_log = rules.is_stored(state, one, offset)
        in_other_log = rules.is_stored(state, other, offset)
        return all_of(
            implies(in_log & in_other_log, log[offset] == other_log[offset]),
            implies(in_log & ~in_other_log, state.deleted_records.has(log[offset].id)),
            implies(in_other_log & ~in_log, state.deleted_records.has(other_log[offset].id)),
        )
    return holds_the_same(state.replicas[one], state.replicas[other], offset)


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
