"""The metadata log, `__cluster_metadata-0`, which every node has: its records in order, from a snapshot on if need be.

Source: Kafka's KafkaRaftClient, Snapshots, RecordsSnapshotReader.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker._operations.disk.batches import Batch, Checksum, Ending, Tail, batches, records, with_records
from tidegauge.checker._operations.disk.encoding import Malformed
from tidegauge.checker._operations.disk.metadata_records import Kind, MetadataRecord, metadata_record, voters_record
from tidegauge.checker._operations.disk.text_files import QuorumState, quorum_state

FOLDER: Final = "__cluster_metadata-0"
_SEGMENT: Final = re.compile(r"(\d{20})\.log")
_SNAPSHOT: Final = re.compile(r"(\d{20})-(\d{10})\.checkpoint")
_VOTERS_KEY: Final = b"\0\0\0\6"  # version 0, control record type 6
_FOOTER_KEY: Final = b"\0\0\0\4"
NO_TIME: Final = -1


class Entry(NamedTuple):
    """A record of the metadata log. `timestamp` is that of its batch, in milliseconds. A record from a snapshot
    has `NO_TIME`, and the last offset that the snapshot covers."""

    offset: int
    timestamp: int
    record: MetadataRecord


@dataclass(frozen=True, slots=True)
class MetadataLog:
    """The copy of `node`: `snapshot` stands for what is before `start`; none if nothing is missing there.
    `epoch_ends` has the end offset of each epoch, and `voters` the controllers, if known."""

    node: int
    folder: Path
    start: int
    end: int
    last_epoch: int
    segments: tuple[Path, ...]
    snapshot: Path | None
    quorum: QuorumState | None
    voters: tuple[int, ...] = ()
    epoch_ends: tuple[tuple[int, int], ...] = ()
    has_holes: bool = False

    @property
    def is_whole(self) -> bool:
        """Whether its state is known from the start."""
        return (self.start == 0 or self.snapshot is not None) and not self.has_holes


def segments_of(folder: Path) -> tuple[tuple[int, Path], ...]:
    """The segments in a partition's folder, each with its base offset, in order."""
    return _numbered(folder, _SEGMENT)


def _numbered(folder: Path, pattern: re.Pattern[str]) -> tuple[tuple[int, Path], ...]:
    named = ((pattern.fullmatch(path.name), path) for path in folder.iterdir())
    return tuple(sorted((int(match[1]), path) for match, path in named if match))


def open_log(folder: Path, node: int) -> MetadataLog:
    """Read the headers and control records of a node's metadata log. Raises `OSError`, `Malformed`."""
    segments = segments_of(folder)
    start = end = complete_from = segments[0][0] if segments else 0
    epoch_ends: dict[int, int] = {}
    voters: tuple[int, ...] = ()
    for _, file in segments:
        for batch, data in with_records(file):
            if batch.base_offset != end:
                complete_from = batch.base_offset
            end = epoch_ends[batch.epoch] = batch.end_offset
            voters = _voters(batch, data) or voters
    usable = [(offset, file) for offset, file in _numbered(folder, _SNAPSHOT) if offset >= complete_from]
    snapshot = usable[0][1] if usable and complete_from else None  # the oldest leaves the most history
    if usable and usable[-1][0] >= end and (usable[-1][0] > end or not epoch_ends):
        end, snapshot = usable[-1]
        epoch_ends[int(snapshot.name[21:31])] = end
    if usable and not voters:
        head = takewhile(lambda each: each[0].is_control, with_records(usable[-1][1]))
        voters = tuple(voter for batch, data in head for voter in _voters(batch, data))
    quorum = _quorum(folder / "quorum-state")
    return MetadataLog(
        node,
        folder,
        start,
        end,
        max(epoch_ends, default=-1),
        tuple(file for _, file in segments),
        snapshot,
        quorum,
        voters or (quorum.voters if quorum else ()),
        tuple(epoch_ends.items()),
        has_holes=complete_from != start and snapshot is None,
    )


def _voters(batch: Batch, data: bytes) -> tuple[int, ...]:
    if not batch.is_control:
        return ()
    found = [each.value for each in records(batch, data) if each.key == _VOTERS_KEY]
    return voters_record(found[-1] or b"") if found else ()


def _quorum(file: Path) -> QuorumState | None:
    try:
        return quorum_state(file)
    except (OSError, Malformed):
        return None  # it only says how certain the log's end is


def damaged_files(log: MetadataLog, checksum: Checksum | None) -> Iterator[Path]:
    """Incomplete snapshots, and files with a wrong checksum. Kafka loads the newest snapshot, which need not be the one
    that is read here. Raises `OSError`."""
    newest = [file for _, file in _numbered(log.folder, _SNAPSHOT)[-1:]]
    snapshots = sorted({*newest, *filter(None, [log.snapshot])})
    segments = log.segments if checksum else ()
    for file in (*snapshots, *segments):
        tails: list[Tail] = []
        deque(batches(file, tails, checksum), maxlen=0)
        if any(tail.ending is Ending.CHECKSUM for tail in tails) or (file in snapshots and not _has_footer(file)):
            yield file


def _has_footer(snapshot: Path) -> bool:
    last = deque(with_records(snapshot), maxlen=1)
    try:
        return any(each.key == _FOOTER_KEY for batch, data in last if batch.is_control for each in records(batch, data))
    except Malformed:
        return False


def longest(logs: Sequence[MetadataLog]) -> MetadataLog | None:
    """The copy that knows most: as in elections of KRaft, the last epoch counts first."""
    return max(logs, key=lambda log: (log.is_whole, log.last_epoch, log.end), default=None)


def voters_of(logs: Sequence[MetadataLog]) -> tuple[int, ...]:
    """The controllers, according to the newest copy that names any."""
    newest = longest([log for log in logs if log.voters])
    return tuple(sorted(newest.voters)) if newest else ()


def common_end(log: MetadataLog, other: MetadataLog) -> int:
    """The offset up to which two copies are known to be equal."""
    ends = dict(other.epoch_ends)
    return max((min(end, ends[epoch]) for epoch, end in log.epoch_ends if epoch in ends), default=0)


def confirmed_end(log: MetadataLog, others: Sequence[MetadataLog]) -> int:
    """The offset up to which a majority of the voters has this log. Brokers are observers and do not count."""
    voters = voters_of([log, *others])
    ends = sorted({each.node: common_end(log, each) for each in (*others, log) if each.node in voters}.values())
    majority = len(voters) // 2 + 1
    in_snapshot = int(log.snapshot.name[:20]) if log.snapshot else 0
    return max(in_snapshot, ends[-majority] if len(ends) >= majority else 0)


def missing_voters(logs: Sequence[MetadataLog]) -> tuple[int, ...]:
    """The controllers without a usable copy, if they are a majority and so could have committed further changes."""
    voters = voters_of(logs)
    given = {log.node for log in logs if log.is_whole and log.end}
    missing = tuple(voter for voter in voters if voter not in given)
    return missing if 2 * len(missing) > len(voters) else ()


def has_changes_from(log: MetadataLog, offset: int) -> bool:
    """Whether anything but no-op records follows the offset. Raises `OSError`, `Malformed`."""
    found = (entry for file in log.segments for entry in _entries_of(file, [], offset))
    return log.end > offset and (log.start > offset or any(each.record.kind is not Kind.NO_OP for each in found))


def entries(log: MetadataLog, tails: list[Tail]) -> Iterator[Entry]:
    """The records that are listed in `Kind`, those of transactions once these have ended. Raises `OSError`,
    `Malformed`."""
    pending: list[Entry] | None = None
    for entry in _all_entries(log, tails):
        match entry.record.kind:
            case Kind.BEGIN_TRANSACTION:
                pending = []
            case Kind.END_TRANSACTION:
                yield from pending or ()
                pending = None
            case Kind.ABORT_TRANSACTION:
                pending = None
            case _ if pending is None:
                yield entry
            case _:
                pending.append(entry)


def _all_entries(log: MetadataLog, tails: list[Tail]) -> Iterator[Entry]:
    start = 0
    if log.snapshot is not None:
        start = int(log.snapshot.name[:20])
        yield from (Entry(start - 1, NO_TIME, each.record) for each in _entries_of(log.snapshot, tails, 0))
    for file in log.segments:
        yield from _entries_of(file, tails, start)


def _entries_of(file: Path, tails: list[Tail], start: int) -> Iterator[Entry]:
    for batch, data in with_records(file, tails):
        if batch.is_control or batch.end_offset <= start:
            continue
        for record in records(batch, data):
            found = metadata_record(record.value or b"")
            if found is not None and record.offset >= start:
                yield Entry(record.offset, batch.max_timestamp, found)
