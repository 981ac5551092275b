"""The leader epoch cache: for each epoch that the log knows, the offset at which it starts.

A follower finds where to truncate by asking its leader where an epoch ends. With the cache {1: 0, 3: 5}, a leader that
is asked about epoch 2 answers "epoch 1, which ends at offset 5".

Kafka keeps the cache as an ascending list. Here it is a map from every epoch to a start offset or `none`. Undefined
offsets and epochs are -1, as on the wire, and `none` too compares as below everything.

The values are formulas over all states, on which Python cannot branch. So `where(c, a, b)` stands for `a if c else b`,
and `first` takes the value of the first (condition, value) pair that holds. `cache.mapped(f)` is a new cache with the
entries `f(epoch, start)`.

Source: LeaderEpochFileCache (assign, truncateFromEnd, endOffsetFor); releases as in KAFKA-6857, KIP-279, KAFKA-7415.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.model.kafka.state import Epoch, Offset, ReplicaState
from tidegauge.model.language import MapValue, Number, Truth, all_of, any_of, first, maximum, none, where
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.language.symbolic.batches import note_offset_update
from tidegauge.model.language.values.sizeless import key_count

UNDEFINED: Final = -1


@dataclass(frozen=True, slots=True)
class EpochEnd:
    """An answer to OffsetsForLeaderEpoch: an epoch, and the offset past its last record. Either may be UNDEFINED."""

    epoch: Number | int
    end_offset: Number | int

    def __iter__(self) -> Iterator[Number | int]:
        return iter((self.epoch, self.end_offset))


NOT_KNOWN: Final = EpochEnd(UNDEFINED, UNDEFINED)


def either(condition: Truth | bool, then: EpochEnd, otherwise: EpochEnd) -> EpochEnd:
    """`where` for answers."""
    # This is `then if condition else otherwise`, field by field.
    return EpochEnd(
        where(condition, then.epoch, otherwise.epoch), where(condition, then.end_offset, otherwise.end_offset)
    )


# What is in the cache


def is_empty(cache: MapValue) -> Truth:
    return all_of(cache[epoch].is_none for epoch in cache)


def latest(cache: MapValue) -> Number:
    """The largest epoch with an entry, or UNDEFINED."""
    # Epochs count from 0, so the number of keys is above them all.
    return floor(cache, key_count(cache))


def floor(cache: MapValue, epoch: Number | int) -> Number:
    """The largest epoch with an entry that is not above `epoch`, or UNDEFINED."""
    return maximum(UNDEFINED, (where(cache[known].is_some & (known <= epoch), known, UNDEFINED) for known in cache))


def next_start(cache: MapValue, epoch: Number | int) -> Any:
    """Where the first epoch above `epoch` starts, or UNDEFINED."""
    return first(((cache[known].is_some & (known > epoch), cache[known]) for known in cache), otherwise=UNDEFINED)


# The leader's answer, by release


def end_offset_for(cache: MapValue, log_end: Number | int, epoch: Number | int) -> EpochEnd:
    """Return the largest cached epoch up to `epoch`, and the offset at which it ends, as an `EpochEnd`.

    An epoch older than the cache ends where the cache starts, as in Kafka since 2.1 (KAFKA-7415). For an epoch that is
    undefined or newer than the cache, both fields are `UNDEFINED`."""
    older = EpochEnd(epoch, next_start(cache, UNDEFINED))
    return _answer(cache, log_end, epoch, older)


def end_offset_for_kip_279(cache: MapValue, log_end: Number | int, epoch: Number | int) -> EpochEnd:
    """KIP-279 (2.0): the largest epoch not above the one asked about, and its end."""
    return _answer(cache, log_end, epoch, older=NOT_KNOWN)


def end_offset_for_kip_101(cache: MapValue, log_end: Number | int, epoch: Number | int) -> EpochEnd:
    """KIP-101 with KAFKA-6857: the same offset, but the response does not name its epoch."""
    return EpochEnd(UNDEFINED, end_offset_for_kip_279(cache, log_end, epoch).end_offset)


def end_offset_for_kip_101_first_form(cache: MapValue, log_end: Number | int, epoch: Number | int) -> EpochEnd:
    """KIP-101 as released in 0.11.0 (KAFKA-6857): an undefined epoch equals the latest of an empty cache."""
    known = end_offset_for_kip_101(cache, log_end, epoch)
    return either((epoch == UNDEFINED) & is_empty(cache), EpochEnd(UNDEFINED, log_end), known)


def _answer(cache: MapValue, log_end: Number | int, epoch: Number | int, older: EpochEnd) -> EpochEnd:
    # The cases are built from the last to the first. With the cache {1: 0, 3: 5}, the answers by `epoch` are:
    #   UNDEFINED                          NOT_KNOWN
    #   3, the newest epoch                (3, log_end)
    #   4, newer than the cache            NOT_KNOWN
    #   0, older than the cache            `older`, in which releases differ
    #   1 or 2, inside the cache           (1, 5)
    newest, below = latest(cache), floor(cache, epoch)
    inside = EpochEnd(below, next_start(cache, epoch))
    answered = either(below == UNDEFINED, older, inside)
    known = either(epoch == newest, EpochEnd(epoch, log_end), either(epoch > newest, NOT_KNOWN, answered))
    return either(epoch == UNDEFINED, NOT_KNOWN, known)


def compare_fetch(answer: EpochEnd, last_epoch: Number | int, fetch_offset: Number | int) -> tuple[Truth, Truth]:
    """Since Kafka 2.7, whether a fetch is served and whether it diverges: the logs diverge if the epoch that the leader
    knows is older than the fetch's last, or ends before the fetch offset."""
    known = (answer.epoch != UNDEFINED) & (answer.end_offset != UNDEFINED)
    apart = (answer.epoch < last_epoch) | (answer.end_offset < fetch_offset)
    # A fetch that names no last epoch is always served. `as_truth` makes `~` a logical "not" even for a Python bool.
    asked = last_epoch != UNDEFINED
    return any_of(~as_truth(asked), known & ~apart), all_of(asked, known, apart)


# How it changes


def assigned(cache: Any, epoch: Number | int, offset: Number | int) -> Any:
    """An epoch starts at an offset: what contradicts that is dropped (`assign`). Nothing changes if it is known."""
    newest = latest(cache)
    # Nothing changes if this is already the newest epoch, and starts no later. `first` looks that start up.
    is_known = all_of(
        newest == epoch, first(((known == epoch, cache[known]) for known in cache), otherwise=0) <= offset
    )

    def entry(known: Number, start: Number) -> Any:
        contradicts = (known > epoch) | (start >= offset)
        return where(known == epoch, offset, where(start.is_some & contradicts, none, start))

    new_cache = where(is_known, cache, cache.mapped(entry))
    lowest_epoch = cache._domain.key.low
    if isinstance(lowest_epoch, int) and lowest_epoch == 0:  # or else `latest` may overlook an entry
        note_offset_update(new_cache, cache, epoch, offset, repeat=_assign_batch)
    return new_cache


def _assign_batch(cache: Any, offsets: Any, start: Number, epoch_of: Callable[[Number], Number]) -> Any:
    """Return the cache after `assigned` has run for each of some consecutive offsets, of which `start` is the first.

    A proof for all sizes uses this in place of a loop. If the epochs never fall, each new epoch starts at its first
    record. But the result must be exact in every state: the epochs 1, 2, 1 at the offsets 5, 6, 7 leave only {1: 7}.
    An epoch that is too large for the cache gets no entry, and so never becomes the newest.
    """
    epoch_count = key_count(cache)
    after_first = assigned(cache, epoch_of(start), start)
    newest = where(epoch_of(start) < epoch_count, epoch_of(start), latest(after_first))

    def survives(epoch: Number, since: Number) -> Truth:
        """Whether the records from the offset `since` on never fall back to this epoch, or below it."""
        return ~any_of(
            all_of(since <= earlier, earlier < later, epoch_of(earlier) < epoch_count)
            & all_of(epoch_of(later) < epoch_of(earlier), epoch_of(later) <= epoch)
            for earlier in offsets
            for later in offsets
        )

    def entry(epoch: Number, old_start: Number) -> Any:
        # A record of the newest epoch changes nothing. Any other record drops the entries that contradict it.
        is_uncontradicted = all_of(
            (epoch_of(offset) == newest) | ((epoch_of(offset) > epoch) & (old_start < offset)) for offset in offsets
        )
        records = (((epoch_of(offset) == epoch) & survives(epoch, offset), offset) for offset in offsets)
        is_kept = all_of(old_start.is_some, is_uncontradicted, survives(epoch, start))
        return where(is_kept, old_start, first(records, otherwise=none))

    return after_first.mapped(entry)


def assigned_if_newer(cache: MapValue, epoch: Number | int, offset: Number | int) -> Any:
    """Before KAFKA-7415: accepted only if the epoch is above the latest and the offset not below its start."""
    newest = latest(cache)
    # This is `cache[newest]`, or UNDEFINED for an empty cache, which therefore accepts any offset.
    start_of_newest = first(((known == newest, cache[known]) for known in cache), otherwise=UNDEFINED)
    accepted = all_of(epoch > newest, offset >= start_of_newest)
    return where(accepted, cache.mapped(lambda known, start: where(known == epoch, offset, start)), cache)


def trimmed(cache: Any, start: Number | int) -> Any:
    """LeaderEpochFileCache.truncateFromStart: of the entries up to `start` only the latest stays, moved up to it."""
    kept = epoch_at(cache, start)
    return cache.mapped(lambda epoch, offset: where(epoch == kept, start, where(offset <= start, none, offset)))


def epoch_at(cache: MapValue, offset: Number | int) -> Number:
    """The epoch of an offset according to a cache, or UNDEFINED."""
    return maximum(
        UNDEFINED, (where(cache[epoch].is_some & (cache[epoch] <= offset), epoch, UNDEFINED) for epoch in cache)
    )


def truncated(cache: Any, log_end: Number | int) -> Any:
    """Entries at or beyond the log end go, records or not (`truncateFromEnd`, KAFKA-10706)."""
    return cache.mapped(lambda _, start: where(start.is_some & (start >= log_end), none, start))


def of_log(cache: MapValue, log: Any) -> MapValue:
    """What a scan of the log finds: for each epoch the offset of its first record."""

    def entry(epoch: Number, _start: Number) -> Any:
        first_record = ((log.has(offset) & (log[offset].epoch == epoch), offset) for offset in log.offsets)
        return first(first_record, otherwise=none)

    return cache.mapped(entry)


# When it learns of an epoch: the rules that variants choose among


def enter(replica: ReplicaState, epoch: Number | int) -> None:
    """KAFKA-7415: the new leader's epoch starts at its log end, before anything is written in it."""
    replica.epoch_cache = assigned(replica.epoch_cache, epoch, replica.log.length)


def enter_record(replica: ReplicaState, epoch: Number | int, offset: Number | int) -> None:
    replica.epoch_cache = assigned(replica.epoch_cache, epoch, offset)


def enter_first_record(replica: ReplicaState, epoch: Number | int, offset: Number | int) -> None:
    """Before KAFKA-7415: an entry is made by the first record, and only if it is above everything known."""
    replica.epoch_cache = assigned_if_newer(replica.epoch_cache, epoch, offset)


def nothing(*_: Any) -> None:
    """The rule of a mechanism that has nothing to do, or nothing to remember."""


@dataclass(frozen=True, slots=True)
class EpochCache:
    """The rules that maintain an epoch cache. `elected` is called when a replica becomes leader of an epoch, and
    `appended` after a record is added to its log."""

    elected: Callable[[ReplicaState, Epoch], None]
    appended: Callable[[ReplicaState, Epoch, Offset], None]  # (replica_state, record_epoch, record_offset)


EPOCH_CACHES: Final[dict[str, EpochCache]] = {
    "at-election": EpochCache(elected=enter, appended=enter_record),
    "at-first-append": EpochCache(elected=nothing, appended=enter_first_record),
    "none": EpochCache(elected=nothing, appended=nothing),  # records without epochs (before 0.11), or no caches at all
}
