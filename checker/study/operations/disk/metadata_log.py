"""Reads the KRaft metadata log, `__cluster_metadata-0`, of which every node has a copy.

`directories.py` opens each copy. `inventory.py` then picks the most recent copy, replays its `entries`, and asks how
much of it a majority of the voters (the controllers) has. A `Tail` is the invalid rest of a file. The format follows
Kafka's KafkaRaftClient, Snapshots and RecordsSnapshotReader.
"""

from __future__ import annotations

import re
from collections import deque
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import takewhile
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker.study.operations.disk.batches import (
    Batch,
    Checksum,
    Ending,
    Tail,
    batches,
    records,
    with_records,
)
from tidegauge.checker.study.operations.disk.encoding import Malformed
from tidegauge.checker.study.operations.disk.metadata_records import (
    Kind,
    MetadataRecord,
    metadata_record,
    voters_record,
)
from tidegauge.checker.study.operations.disk.text_files import QuorumState, quorum_state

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
    """One node's copy of the log. `snapshot` stands in for the records that the segments lack, and is None if no
    snapshot is needed or usable. `epoch_ends` has the end offset of each epoch, and `voters` the controllers, if
    known.
    """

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
        """Whether the snapshot and the segments together cover every offset from 0."""
        return (self.start == 0 or self.snapshot is not None) and not self.has_holes


def segments_of(folder: Path) -> tuple[tuple[int, Path], ...]:
    """Return the segments in a partition's folder, each with its base offset, in order."""
    return _list_by_offset(folder, _SEGMENT)


def _list_by_offset(folder: Path, pattern: re.Pattern[str]) -> tuple[tuple[int, Path], ...]:
    matches = ((pattern.fullmatch(path.name), path) for path in folder.iterdir())
    return tuple(sorted((int(match[1]), path) for match, path in matches if match))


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
            voters = _read_voters(batch, data) or voters
    # A snapshot is usable only if the segments continue from it without a gap.
    snapshots = [(offset, file) for offset, file in _list_by_offset(folder, _SNAPSHOT) if offset >= complete_from]
    snapshot = snapshots[0][1] if snapshots and complete_from else None  # the oldest leaves the most history
    if snapshots and snapshots[-1][0] >= end and (snapshots[-1][0] > end or not epoch_ends):
        # the newest snapshot supersedes the segments
        end, snapshot = snapshots[-1]
        # the file is named OFFSET-EPOCH.checkpoint
        epoch_ends[int(snapshot.name[21:31])] = end
    if snapshots and not voters:
        control_batches = takewhile(lambda pair: pair[0].is_control, with_records(snapshots[-1][1]))
        voters = tuple(voter for batch, data in control_batches for voter in _read_voters(batch, data))
    quorum = _read_quorum_state(folder / "quorum-state")
    if quorum and not voters:
        voters = quorum.voters
    return MetadataLog(
        node,
        folder,
        start,
        end,
        max(epoch_ends, default=-1),
        tuple(file for _, file in segments),
        snapshot,
        quorum,
        voters,
        tuple(epoch_ends.items()),
        has_holes=complete_from != start and snapshot is None,
    )


def _read_voters(batch: Batch, data: bytes) -> tuple[int, ...]:
    if not batch.is_control:
        return ()
    values = [record.value for record in records(batch, data) if record.key == _VOTERS_KEY]
    if not values:
        return ()
    return voters_record(values[-1] or b"")


def _read_quorum_state(file: Path) -> QuorumState | None:
    try:
        return quorum_state(file)
    except (OSError, Malformed):
        return None  # the file is only needed to tell how much of the log is committed


def damaged_files(log: MetadataLog, checksum: Checksum | None) -> Iterator[Path]:
    """Yield the incomplete snapshots and the files with a wrong checksum. The newest snapshot is checked even if it
    is not used here, since Kafka loads it. Raises `OSError`.
    """
    newest = [file for _, file in _list_by_offset(log.folder, _SNAPSHOT)[-1:]]
    snapshots = sorted({*newest, *filter(None, [log.snapshot])})
    files = list(snapshots)
    if checksum:
        files += log.segments
    for file in files:
        tails: list[Tail] = []
        # read to the end, to fill `tails`
        deque(batches(file, tails, checksum), maxlen=0)
        if any(tail.ending is Ending.CHECKSUM for tail in tails) or (file in snapshots and not _has_footer(file)):
            yield file


def _has_footer(snapshot: Path) -> bool:
    last_batch = deque(with_records(snapshot), maxlen=1)
    try:
        return any(
            record.key == _FOOTER_KEY
            for batch, data in last_batch
            if batch.is_control
            for record in records(batch, data)
        )
    except Malformed:
        return False


def longest(logs: Sequence[MetadataLog]) -> MetadataLog | None:
    """Return the most recent copy, preferring complete copies. As in KRaft's elections, the last epoch beats length."""
    return max(logs, key=lambda log: (log.is_whole, log.last_epoch, log.end), default=None)


def voters_of(logs: Sequence[MetadataLog]) -> tuple[int, ...]:
    """Return the controllers, according to the newest copy that names any."""
    newest = longest([log for log in logs if log.voters])
    if not newest:
        return ()
    return tuple(sorted(newest.voters))


def common_end(log: MetadataLog, other: MetadataLog) -> int:
    """Return the offset up to which two copies are known to be equal."""
    ends = dict(other.epoch_ends)
    # Two Raft logs that have a record of the same epoch at one offset are equal up to there.
    return max((min(end, ends[epoch]) for epoch, end in log.epoch_ends if epoch in ends), default=0)


def confirmed_end(log: MetadataLog, others: Sequence[MetadataLog]) -> int:
    """Return the offset up to which a majority of the voters has this log. Brokers are observers and do not count."""
    voters = voters_of([log, *others])
    ends = sorted({copy.node: common_end(log, copy) for copy in (*others, log) if copy.node in voters}.values())
    majority = len(voters) // 2 + 1
    # A snapshot has only committed records, and its name starts with its end offset.
    in_snapshot = int(log.snapshot.name[:20]) if log.snapshot else 0
    return max(in_snapshot, ends[-majority] if len(ends) >= majority else 0)


def missing_voters(logs: Sequence[MetadataLog]) -> tuple[int, ...]:
    """Return the controllers without a usable copy, if they are a majority and so could have committed more."""
    voters = voters_of(logs)
    nodes_with_copy = {log.node for log in logs if log.is_whole and log.end}
    missing = tuple(voter for voter in voters if voter not in nodes_with_copy)
    if 2 * len(missing) > len(voters):
        return missing
    return ()


def has_changes_from(log: MetadataLog, offset: int) -> bool:
    """Whether anything but no-op records follows the offset. Raises `OSError`, `Malformed`."""
    later_entries = (entry for file in log.segments for entry in _read_entries(file, [], offset))
    return log.end > offset and (
        log.start > offset or any(entry.record.kind is not Kind.NO_OP for entry in later_entries)
    )


def entries(log: MetadataLog, tails: list[Tail]) -> Iterator[Entry]:
    """Yield the records of the known kinds, holding back a transaction until it ends. Raises `OSError`, `Malformed`."""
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
        yield from (Entry(start - 1, NO_TIME, entry.record) for entry in _read_entries(log.snapshot, tails, 0))
    for file in log.segments:
        yield from _read_entries(file, tails, start)


def _read_entries(file: Path, tails: list[Tail], start: int) -> Iterator[Entry]:
    for batch, data in with_records(file, tails):
        if batch.is_control or batch.end_offset <= start:
            continue
        for record in records(batch, data):
            decoded_record = metadata_record(record.value or b"")
            if decoded_record is not None and record.offset >= start:
                yield Entry(record.offset, batch.max_timestamp, decoded_record)
