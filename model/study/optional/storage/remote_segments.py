"""Answers the questions that a broker asks about remote segments, for `tiered_storage` (RemoteLogManager, 4.3.1).

After an unclean election, the remote store may hold segments of a log that has diverged. A broker recognises its own
history, or lineage, by its epoch cache, which maps each leader epoch to its first offset. With the cache {0: 0, 2: 1},
a segment with offsets 0 and 1 in epoch 0 is not in its lineage, since its own offset 1 is in epoch 2.

    Is a segment part of my log?   `is_in_lineage`, or with a former bug `is_wholly_in_lineage`
    How far is my log copied?      `within_own_epoch`, or with a former bug `of_any_lineage`
    Where does my log start?       `first_remote_offset`

`state.remote_epochs[epoch]` has the log that the epoch's leader copied, and each segment's end by its first offset.
`own` is one replica's state, and a loop over `state.visible` runs over all offsets. Values are symbolic, so the code
writes `where(c, a, b)` for `a if c else b`, and `first_of` picks the value of the first true (condition, value) pair.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from tidegauge.model.kafka.epoch_cache import UNDEFINED, end_offset_for, latest, next_start, of_log, trimmed, truncated
from tidegauge.model.kafka.state import Epoch, Offset, Replica, ReplicaState, State
from tidegauge.model.language import MapValue, Number, Truth, all_of, any_of, implies, maximum, minimum, where
from tidegauge.model.language import first as first_of


@dataclass(frozen=True, slots=True)
class Segment:
    """The offsets from `first` up to `end` of `log`. `end` is none if there is no such segment."""

    log: Any
    first: Number
    end: Number

    def covers(self, offset: Number | int) -> Truth:
        return (self.first <= offset) & (offset < self.end)

    def has(self, offset: Number | int, epoch: Number) -> Truth:
        return all_of(self.covers(offset), self.log[offset].epoch == epoch)

    def epochs(self, own: ReplicaState) -> MapValue:
        """Where each of its epochs starts in it, in the form of a replica's epoch cache."""
        # Scan the copied log for each epoch's start, and cut off what lies after and before the segment. `own` only
        # supplies the shape of a cache.
        cache: MapValue = trimmed(truncated(of_log(own.epoch_cache, self.log), self.end), self.first)
        return cache


def segment_at(state: State, epoch: Epoch, first: Offset) -> Segment:
    copied = state.remote_epochs[epoch]
    return Segment(copied.log, first, copied.ends[first])


def segments(state: State) -> list[Segment]:
    # This lists every possible segment. One that does not exist covers no offset.
    return [segment_at(state, epoch, first) for epoch in state.remote_epochs for first in state.visible]


def is_in_lineage(epochs: MapValue, end: Number, cache: MapValue, log_end: Number) -> Truth:
    """RemoteLogManager.isRemoteSegmentWithinLeaderEpochs, for a segment with these `epochs` and exclusive `end`."""
    # Epochs below the cache's oldest have been trimmed by retention, and are not compared.
    oldest = _after(cache, UNDEFINED)
    last = latest(epochs)
    first_kept = _after(epochs, oldest - 1)

    def fits(epoch: Epoch) -> Truth:
        # The segment's last epoch may go on in the cache. Each earlier one must end where it ends in the cache.
        border = next_start(cache, epoch)
        same_border = (_after(cache, epoch) == _after(epochs, epoch)) & (border == next_start(epochs, epoch))
        # The cache must know the epoch. The segment must not start its first epoch earlier than the cache does, unless
        # that is the cache's oldest, whose start retention may have moved up.
        return all_of(
            cache[epoch].is_some,
            implies((epoch == first_kept) & (oldest < epoch), epochs[epoch] >= cache[epoch]),
            where(epoch == last, (border == UNDEFINED) | (end <= border), same_border),
        )

    # The segment must not lie wholly before the cached epochs, or reach past the log end.
    return all_of(
        oldest <= last,
        end <= log_end,
        all_of(implies(epochs[epoch].is_some & (oldest <= epoch), fits(epoch)) for epoch in cache),
    )


def is_wholly_in_lineage(epochs: MapValue, end: Number, cache: MapValue, log_end: Number) -> Truth:
    """Before KAFKA-16511, an epoch that had been trimmed from the cache disqualified the segment."""
    return is_in_lineage(epochs, end, cache, log_end) & (_after(cache, UNDEFINED) <= _after(epochs, UNDEFINED))


def _after(cache: MapValue, epoch: Number | int) -> Number:
    """Return the first cached epoch above `epoch`, or UNDEFINED (-1). For UNDEFINED, that is the oldest epoch."""
    next_epoch: Number = first_of(
        ((cache[candidate].is_some & (candidate > epoch), candidate) for candidate in cache), otherwise=UNDEFINED
    )
    return next_epoch


def _copied(state: State, own: ReplicaState, limit: Callable[[Epoch], Any]) -> Number:
    """Return the offset up to which the replica considers its log copied, or 0 if nothing is.

    That is the end of the remote records of its latest epoch that has any, but at most `limit(epoch)`.
    """
    copied_end: Any = 0
    for epoch in own.epoch_cache:
        # This is one past the epoch's last offset in any segment, or 0 if no segment has the epoch.
        highest = maximum(
            0,
            *(
                where(segment.has(offset, epoch), offset + 1, 0)
                for segment in segments(state)
                for offset in own.log.offsets
            ),
        )
        # Epochs ascend, so the last one that is both cached and remote wins.
        copied_end = where(own.epoch_cache[epoch].is_some & (highest > 0), minimum(highest, limit(epoch)), copied_end)
    return maximum(copied_end, 0)


def within_own_epoch(state: State, replica: Replica) -> Number:
    """RemoteLogManager.findHighestRemoteOffset, plus one: never past the end of the epoch in the replica's own log."""
    broker = state.replicas[replica]
    return _copied(state, broker, lambda epoch: end_offset_for(broker.epoch_cache, broker.log.length, epoch).end_offset)


def of_any_lineage(state: State, replica: Replica) -> Number:
    # KAFKA-15241: without that limit, a segment from a diverged log counts as a copy of this one.
    broker = state.replicas[replica]
    return _copied(state, broker, lambda _: broker.log.capacity)


def first_remote_offset(state: State, replica: Replica) -> Number:
    """RemoteLogManager.findLogStartOffset: the first segment of the oldest cached epoch that has one."""
    broker = state.replicas[replica]
    # For each epoch and then each offset `first`, ask whether a segment starts there that has a record of this epoch.
    # `by` is the epoch of the leader that copied it.
    cases = (
        (
            broker.epoch_cache[epoch].is_some
            & any_of(
                segment_at(state, by, first).has(offset, epoch)
                for by in state.remote_epochs
                for offset in broker.log.offsets
            ),
            first,
        )
        for epoch in broker.epoch_cache
        for first in state.visible
    )
    return maximum(first_of(cases, otherwise=broker.local_start), 0)
