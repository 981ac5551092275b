"""Partition epochs, and the partition's records in the metadata log.

Kafka only compares partition epochs, so the model keeps the results of the comparisons instead of numbers:

- A request names the controller's partition epoch while `proposal.stands`, or while it is in `quorum.late_copies`.
- A leader is at the controller's partition epoch while it has no `unread` record.

Within a leader epoch only a request of a leader without unread records adds to the ISR. Each further unread record
therefore has a smaller ISR, or the same. Repetitions are merged, which lets a leader be up to date sooner than Kafka's,
and so one slot for each replica is enough for any number of partition epochs.

Source: PartitionChangeBuilder.build, TopicDelta.localChanges, Partition.makeLeader (4.3.1, read).
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import pairwise, zip_longest
from typing import Any

from tidegauge.model.kafka.core.state import (
    Epoch,
    Replica,
    State,
    _has_messages,
    _outdate_requests,
    is_true_leader,
    is_up_to_date,
)
from tidegauge.model.language import SetValue, Truth, any_of, copy_of, declares, maximum, reset, where


def records_of(state: State, epoch: Epoch) -> list[Any]:
    """The records of a leader epoch that its leader has yet to apply, oldest first. An unused slot has no ISR."""
    records = state.unread[maximum(epoch, 0)]  # no leader's epoch is none
    return [records[slot] for slot in records]


def unread(state: State, leader: Replica) -> list[Any]:
    return records_of(state, state.replicas[leader].leader_epoch)


def has_unread(state: State, leader: Replica) -> Truth:
    oldest: SetValue = unread(state, leader)[0].isr
    return ~oldest.is_empty


def is_current(state: State, leader: Replica) -> Truth:
    """The leader is at the controller's partition epoch. A request of any other would be refused and only block it."""
    return is_up_to_date(state, leader) & ~has_unread(state, leader)


def counts_earlier_life(state: State, leader: Replica, follower: Replica) -> Truth:
    """Whether an offset from the follower's earlier broker epoch is kept. Kafka keeps all of them, but they cannot take
    a follower into the ISR (KIP-903), so the model drops those that could serve for nothing else."""
    if not _has_messages(state):
        return any_of()
    return ~is_true_leader(state, leader) | may_wait_for(state, leader, follower)


def may_wait_for(state: State, leader: Replica, follower: Replica) -> Truth:
    """The follower is in the leader's ISR, or in that of a record which the leader has yet to apply."""
    if not _has_messages(state):
        return any_of()
    return any_of(each.isr.has(follower) for each in (state.replicas[leader], *unread(state, leader)))


def new_partition_epoch(state: State, when: Truth | bool = True) -> None:
    """Earlier requests become invalid. Unless the leader has lost its place, it gets a record with the current ISR."""
    _outdate_requests(state, when)
    quorum = state.quorum
    slots = records_of(state, quorum.leader_epoch)
    is_due = when & quorum.isr.has(quorum.leader)
    for each, later in zip_longest(slots, slots[1:]):
        if declares(each, "min_insync"):
            each.min_insync = where(is_due & each.isr.is_empty, quorum.min_insync, each.min_insync)
        # Only a custom action can find every slot taken. Its record replaces the last, as if both came in one batch.
        is_here = (
            is_due if later is None else is_due & (each.isr.is_empty | (each.isr == quorum.isr) & later.isr.is_empty)
        )
        each.isr = where(is_here, quorum.isr, each.isr)
        is_due = is_due & ~is_here


def recording_changes(store: Callable[[State, SetValue], None]) -> Callable[[State, SetValue], None]:
    """Another ISR takes a partition epoch. Fencing a broker outside the ISR, for example, takes none."""

    def store_and_record(state: State, isr: SetValue) -> None:
        before = copy_of(state.quorum.isr)
        store(state, isr)
        new_partition_epoch(state, when=state.quorum.isr != before)

    return store_and_record


def discard_oldest(state: State, leader: Replica) -> None:
    slots = unread(state, leader)
    fields = [name for name in ("isr", "min_insync") if declares(slots[0], name)]
    for earlier, later in pairwise(slots):
        for name in fields:
            setattr(earlier, name, getattr(later, name))
    reset(slots[-1], *fields)
