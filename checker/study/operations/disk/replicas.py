"""Reads one broker's replica of one partition from disk, as Kafka will see it after loading and recovery.

`tidegauge disk` must know which records a stopped broker will have once it starts, which may be fewer than its files
hold. Suppose that a crashed broker has segment files for offsets 0-99 and 100-199, and an invalid batch at offset 80.
If the first file was not yet flushed, Kafka truncates there and deletes the second, so the `Log` ends at 80. After a
clean shutdown Kafka checks nothing, so the log ends at 200, with a hole from 80 to 100.

`read_replica` is the entry point. It combines the broker's checkpoint files with `read_log`, which sums up the batch
headers. `loaded_epochs` predicts the epoch cache, Kafka's list of the offsets at which each leader epoch starts. A
`Tail` is the invalid rest of a segment file. The rules follow Kafka's LogLoader, LogSegment.recover and
LeaderEpochFileCache.
"""

from __future__ import annotations

import os
import re
import sys
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import lru_cache
from itertools import chain, pairwise
from operator import itemgetter
from pathlib import Path
from typing import Final

from tidegauge.checker.study.operations.disk.batches import Batch, Checksum, Tail, batches
from tidegauge.checker.study.operations.disk.directories import CleanStop, LogDirectory, SmallFiles, Unreadable
from tidegauge.checker.study.operations.disk.text_files import parse_epoch_starts, parse_topic_id

EPOCH_CACHE: Final = "leader-epoch-checkpoint"
TOPIC_ID: Final = "partition.metadata"

#: Epochs and the offsets where they start.
Epochs = tuple[tuple[int, int], ...]
#: Half-open ranges of offsets.
Ranges = tuple[tuple[int, int], ...]

_START_OFFSET: Final = itemgetter(1)
_LOG_FILE: Final = re.compile(r"([0-9]{20})(\.log|\.log\.swap|\..*\.cleaned)")


@dataclass(frozen=True, slots=True)
class Cleanup:
    """What may have removed records on purpose. Compaction has reached the offset `cleaned` on some replica."""

    compacted: bool = False
    tiered: bool = False
    cleaned: int = 0


DELETE_ONLY: Final = Cleanup()


@dataclass(frozen=True, slots=True)
class Disorder:
    """A batch that cannot follow the one before it: its epoch or its offset is lower."""

    file: Path
    offset: int
    epoch: int
    epoch_before: int


@dataclass(frozen=True, slots=True)
class Log:
    """A summary of a log's batch headers. Its complete batches cover the offsets from `start` up to `end`."""

    segments: tuple[Path, ...]
    start: int
    end: int
    epochs: Epochs
    disorder: Disorder | None
    # the damage at which recovery will truncate
    tail: Tail | None
    # whether recovery will also delete later segments
    is_cut: bool
    # whether offsets are missing in between, for any reason
    has_gaps: bool
    # gaps that compaction cannot explain
    holes: Ranges = ()
    # gaps that only an unfinished compaction can explain
    suspect: Ranges = ()
    # damage in segments that Kafka will not recover
    corrupt: tuple[Tail, ...] = ()
    # equal for logs with equal batches
    digest: int | None = None
    # the end of the last batch of each of `epochs`
    epoch_ends: tuple[int, ...] = ()
    # the end of the last gap within a segment, which a crash cannot cause
    thinned: int = 0


@dataclass(frozen=True, slots=True)
class Replica:
    """A broker's replica as it is on disk. An offset is None if its checkpoint file has no entry."""

    broker: int
    folder: Path
    directory: Path
    log: Log
    epoch_cache: Epochs
    topic_id: str | None
    high_watermark: int | None
    recovery_point: int | None
    log_start: int | None
    clean_stop: CleanStop | None
    unreadable: tuple[Unreadable, ...]
    # there is no usable folder, and Kafka will create an empty replica
    is_absent: bool = False
    # the folder is from before the broker's last run
    is_stale: bool = False

    @property
    def epochs(self) -> Epochs:
        """The epochs of the log. Where records are gone, the epoch cache still has the true start offsets."""
        if not self.log.has_gaps:
            return self.log.epochs
        entries = (*self.log.epochs, *(entry for entry in self.epoch_cache if entry[1] < self.log.end))
        # Keep the lowest start offset of each epoch.
        return tuple(sorted(dict(sorted(entries, reverse=True)).items()))

    def highest_epoch(self, offset: int) -> int:
        """Return an upper bound on the epoch at an offset below the log end, even if that record is gone."""
        # Epochs never decrease along a log, so the next surviving batch gives a bound.
        index = bisect_right(self.log.epoch_ends, offset)
        if index < len(self.log.epoch_ends):
            return self.log.epochs[index][0]
        # No batch follows, so ask the epoch cache about the log's end. If it has no entry, there is no bound.
        end_epochs = (epoch_at(self.epoch_cache, end_offset) for end_offset in (self.log.end - 1, self.log.end))
        return next((epoch for epoch in end_epochs if epoch >= 0), sys.maxsize)

    @property
    def intended_start(self) -> int:
        """Offsets below this were deleted on purpose. Kafka trims the epoch cache whenever it moves the log start."""
        if self.epoch_cache:
            cache_start = self.epoch_cache[0][1]
        else:
            # Without a cache, nothing excuses a late start of a log that has batches.
            cache_start = 0 if self.log.epochs else self.log.start
        return max(min(self.log.start, cache_start), self.log_start or 0)

    def holds(self, start: int, end: int) -> bool:
        """Whether the log covers these offsets."""
        in_hole = any(hole_start < end and start < hole_end for hole_start, hole_end in self.log.holes)
        return self.log.start <= start and end <= self.log.end and not in_hole

    @property
    def start(self) -> int:
        """The first offset that the broker will serve: records below it were deleted."""
        return min(max(self.log.start, self.log_start or 0), self.log.end)

    @property
    def vouched(self) -> int:
        """The high watermark, capped at the log's end. Up to here the log is known to hold committed records."""
        return min(self.high_watermark or 0, self.log.end)


def epoch_at(epochs: Epochs, offset: int) -> int:
    """Return the epoch of an offset, or -1 before the first epoch."""
    index = bisect_right(epochs, offset, key=_START_OFFSET)
    return epochs[index - 1][0] if index else -1


def read_replica(
    name: str, directory: LogDirectory, checksum: Checksum | None = None, cleanup: Cleanup = DELETE_ONLY
) -> Replica:
    """Read the replica called `topic-partition`, the headers of its log included. Raises `OSError`."""
    folder = directory.partitions[name]
    files = SmallFiles(folder)
    recover_from = None if directory.clean_stop else directory.recovery_points.get(name, 0)
    return Replica(
        broker=directory.identity.node,
        folder=folder,
        directory=directory.path,
        log=read_log(folder, checksum, recover_from, cleanup),
        epoch_cache=files.parse(EPOCH_CACHE, parse_epoch_starts, ()),
        topic_id=files.parse(TOPIC_ID, parse_topic_id, None),
        high_watermark=directory.high_watermarks.get(name),
        recovery_point=directory.recovery_points.get(name),
        log_start=directory.log_starts.get(name),
        clean_stop=directory.clean_stop,
        unreadable=tuple(files.unreadable),
    )


def absent_replica(name: str, directory: LogDirectory, *, with_checkpoints: bool) -> Replica:
    """Return the empty replica that Kafka creates in place of a missing folder."""
    log = Log((), 0, 0, (), None, None, is_cut=False, has_gaps=False, digest=0)
    node = directory.identity.node
    path = directory.path
    # It has no epoch cache, topic id or checkpointed offsets, and the last argument is `is_absent`.
    replica = Replica(node, path / name, path, log, (), None, None, None, None, directory.clean_stop, (), True)
    if not with_checkpoints:
        return replica
    return replace(
        replica,
        high_watermark=directory.high_watermarks.get(name),
        recovery_point=directory.recovery_points.get(name),
        log_start=directory.log_starts.get(name),
    )


# The log


def read_log(
    folder: Path, checksum: Checksum | None = None, recover_from: int | None = 0, cleanup: Cleanup = DELETE_ONLY
) -> Log:
    """Read the log as Kafka will load it.

    Recovery starts at the segment with offset `recover_from`, which is None after a clean shutdown. It truncates at the
    first invalid batch and deletes all later segments. Damage elsewhere stays.
    """
    segments = _loaded_segments(folder)
    start = segments[0][0] if segments else 0
    scan = _LogScanner(cleanup, start)
    corrupt: list[Tail] = []
    torn_tail = None
    for number, (base, file) in enumerate(segments):
        next_base = segments[number + 1][0] if number + 1 < len(segments) else None
        tail = scan.read_segment(base, file, checksum)
        # Kafka notices the damage only after a crash, in a segment that is the last or reaches past the recovery point.
        if tail and recover_from is not None and (next_base is None or next_base > recover_from):
            torn_tail = tail
            break
        if tail:
            corrupt.append(tail)
    return Log(
        segments=tuple(file for _, file in segments),
        start=start,
        end=scan.end,
        epochs=tuple(scan.epochs),
        disorder=scan.disorder,
        tail=torn_tail,
        is_cut=torn_tail is not None and torn_tail.file != segments[-1][1],
        has_gaps=scan.has_gaps,
        holes=tuple(scan.holes),
        suspect=tuple(scan.suspect),
        corrupt=tuple(corrupt),
        digest=scan.digest,
        # The first epoch has no predecessor, so the first entry is dropped.
        epoch_ends=(*scan.previous_epoch_ends, scan.last_batch_end)[1:],
        thinned=scan.thinned,
    )


@dataclass(slots=True)
class _LogScanner:
    """Collects the fields of a `Log`, one segment at a time."""

    cleanup: Cleanup
    # the offset at which the next batch should start
    end: int
    epochs: list[tuple[int, int]] = field(default_factory=list)
    holes: list[tuple[int, int]] = field(default_factory=list)
    suspect: list[tuple[int, int]] = field(default_factory=list)
    disorder: Disorder | None = None
    has_gaps: bool = False
    # the previous segment ended in invalid bytes
    after_damage: bool = False
    # the previous segment was a .swap file, the output of compaction
    after_swap: bool = False
    digest: int = 0
    previous_epoch_ends: list[int] = field(default_factory=list)
    last_batch_end: int = 0
    thinned: int = 0

    def read_segment(self, base: int, file: Path, checksum: Checksum | None) -> Tail | None:
        """Add a segment, and return whatever follows its last valid batch."""
        tails: list[Tail] = []
        # A gap after damage is a certain hole, and a gap after a .swap file is the work of compaction.
        is_gap_explained = self.after_damage or self.after_swap
        # Any other gap between segments is suspect if it reaches beyond where compaction is known to have got.
        if self.cleanup.compacted and not is_gap_explained and base > max(self.end, self.cleanup.cleaned):
            self.suspect.append((self.end, base))
        self._skip_to(base)
        self.after_damage = False
        last_epoch = self.epochs[-1][0] if self.epochs else -1
        for batch in batches(file, tails, checksum):
            # Most batches just continue the previous one. Any other goes backwards, leaves a gap or starts an epoch.
            if batch.epoch != last_epoch or batch.base_offset != self.end:
                if self.disorder is None and (batch.epoch < last_epoch or batch.base_offset < self.end):
                    self.disorder = Disorder(file, batch.base_offset, batch.epoch, last_epoch)
                if batch.base_offset > self.end:
                    self.thinned = batch.base_offset
                self._skip_to(batch.base_offset)
                if batch.epoch > last_epoch:
                    last_epoch = batch.epoch
                    self.epochs.append((last_epoch, batch.base_offset))
                    self.previous_epoch_ends.append(self.last_batch_end)
            self.end = self.last_batch_end = batch.end_offset
            self.digest = hash((self.digest, batch))
        self.after_damage = bool(tails)
        self.after_swap = file.name.endswith(".swap")
        return tails[0] if tails else None

    def _skip_to(self, offset: int) -> None:
        """Move over missing offsets. They are a hole if they follow damage, or if compaction cannot have removed
        them.
        """
        if offset > self.end:
            if self.after_damage or not (self.cleanup.compacted or offset <= self.cleanup.cleaned):
                self.holes.append((self.end, offset))
            self.end = offset
            self.has_gaps = True


def _loaded_segments(folder: Path) -> list[tuple[int, Path]]:
    """Return the first offset and the file of each segment that Kafka will load.

    Compaction writes `.cleaned` files, renames them to `.swap`, and then replaces the old segments. If it was
    interrupted, the `.swap` files replace the segments that they cover, unless a `.cleaned` file shows that they are
    incomplete.
    """
    names = os.listdir(folder)  # noqa: PTH208  # most files are indexes, and need no Path
    files = [(int(match[1]), match[0]) for match in map(_LOG_FILE.fullmatch, names) if match]
    segments = {base: folder / name for base, name in files if name.endswith(".log")}
    cleaned_bases = [base for base, name in files if name.endswith(".cleaned")]
    swaps = {
        base: folder / name
        for base, name in files
        if name.endswith(".swap") and all(base < cleaned_base for cleaned_base in cleaned_bases)
    }
    if swaps:
        end = max((batch.end_offset for batch in batches(swaps[max(swaps)])), default=max(swaps))
        segments = {base: file for base, file in segments.items() if not min(swaps) <= base < end} | swaps
    return sorted(segments.items())


def log_batches(log: Log) -> Iterator[Batch]:
    """Read the batches of a log again, up to its end."""
    all_batches = chain.from_iterable(batches(file) for file in log.segments)
    for batch in all_batches:
        if batch.base_offset >= log.end:
            return
        yield batch


# What a broker has once it has started


def loaded_epochs(replica: Replica) -> Epochs:
    """Return the epoch cache after recovery. Entries beyond the log's end are dropped, newer epochs of the log are
    added, and entries below the log's start are moved up to it.
    """
    recovered: Epochs = ()
    if not replica.clean_stop:
        recovered = replica.log.epochs
    return _recover_epoch_cache(replica.epoch_cache, recovered, replica.start, replica.log.end)


@lru_cache(maxsize=8)  # the replicas of a partition are usually alike
def _recover_epoch_cache(cached: Epochs, recovered: Epochs, log_start: int, log_end: int) -> Epochs:
    entries: list[tuple[int, int]] = []
    newest_epoch = max((epoch for epoch, _ in cached), default=-1)
    for epoch, start in (*cached, *(entry for entry in recovered if entry[0] > newest_epoch)):
        # Both epochs and offsets must increase, so a new entry displaces the entries that contradict it.
        while entries and (entries[-1][0] >= epoch or entries[-1][1] >= start):
            entries.pop()
        entries.append((epoch, start))
    entries_in_log = [(epoch, max(start, log_start)) for epoch, start in entries if start < log_end]
    # Of several epochs that start at one offset, keep the last.
    return tuple(entry for entry, next_entry in pairwise([*entries_in_log, (-1, -1)]) if next_entry[1] != entry[1])
