"""Works out from the brokers' files which records of a partition were committed, and who still has them.

No single log is the truth. Suppose that after an unclean election, brokers 1 and 2 agree on offsets 0 to 6, differ at
offset 7, and both have the high watermark 8. `spans_of` then returns three committed spans: 0 to 6 held by both, 7 as
broker 1 has it, and 7 as broker 2 has it. Either leader would lose a record.

Versions are identified by where two logs diverge (their `parting`), and by the leader epoch in which a record was
written. A replica's `epochs` describe the records that it still has. Its `epoch_cache` is a separate file, which may
also remember records that a crash has lost. `epoch_at` looks up an offset in either, and gives -1 if it is unknown.

`examine.py` computes the spans, and the other public functions answer an operator's questions: what a broker is
`lacking`, whether its log `is_superseded`, what else may have been acknowledged, and which logs to back up.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from tidegauge.checker.study.operations.disk.partitions import Partition
from tidegauge.checker.study.operations.disk.replicas import Ranges, Replica, epoch_at


class Span(NamedTuple):
    """One version of the records from `start` up to `end`, and the brokers that have it. If it `is_presumed`, something
    was committed at these offsets, and it may have been this version."""

    start: int
    end: int
    holders: frozenset[int]
    is_committed: bool
    is_presumed: bool = False


def spans_of(partition: Partition, committed_end: int) -> tuple[Span, ...]:
    """Return the spans of all that is in a log or was committed, unless it was deleted on purpose.

    Something was committed at each offset below `committed_end`, as a high watermark or an acknowledgement shows.
    """
    # For each broker, the offset below which some replica has deleted the same records on purpose, as by retention.
    # Lacking those is no loss. Replicas delete independently, so this broker may still have them.
    deleted_below = partition.starts
    first_offset = min(deleted_below.values())
    # Cut the offsets wherever anything changes, so that all offsets between two cuts can be treated alike.
    edges = {*deleted_below.values(), committed_end, *(divergence.offset for divergence in partition.partings.values())}
    for replica in partition.replicas.values():
        edges |= {replica.log.start, replica.log.end, replica.high_watermark or 0}
        edges.update(*replica.log.holes, (start for _, start in replica.epoch_cache))
    ranges = pairwise(sorted(edge for edge in edges if edge >= first_offset))
    return tuple(
        span for start, end in ranges for span in _list_versions(partition, start, end, committed_end, deleted_below)
    )


def _list_versions(
    partition: Partition, start: int, end: int, committed_end: int, deleted_below: Mapping[int, int]
) -> Iterator[Span]:
    """Yield a span for each version of one range. A version is represented by the set of brokers that have it.

    At offset 7 of the example, the versions are {1} and {2}, and each is the only candidate for one high watermark.
    """
    replicas = {broker: replica for broker, replica in partition.replicas.items() if deleted_below[broker] <= start}
    holders = [broker for broker, replica in replicas.items() if replica.holds(start, end)]
    # In the usual case, all brokers have the same records.
    if len(holders) == len(deleted_below) and not partition.partings:  # no two logs diverge
        yield Span(start, end, frozenset(holders), end <= committed_end)
        return
    versions = {frozenset(peer for peer in holders if _agree_until(partition, broker, peer, end)) for broker in holders}
    # Each high watermark above the range shows that some version was committed, though not always which.
    committers = [replica for replica in replicas.values() if (replica.high_watermark or 0) >= end]
    candidate_sets = [
        {version for version in versions if _may_have_committed(partition, replica, version, start, end)}
        for replica in committers
    ]
    # The caller knows that the range was committed, but no stored high watermark covers it, so it may be any version.
    if max(replica.high_watermark or 0 for replica in partition.replicas.values()) < end <= committed_end:
        candidate_sets = [versions]  # acknowledged, after the last checkpoint
    # Even a sole candidate can be wrong. Suppose that broker 1 committed offset 7, and then lost both the record and
    # its epoch. Broker 2's record may be an older version that was replaced. So a candidate is sure only if a committer
    # still knows the epoch, or if no replica has heard of a newer epoch at this offset.
    committer_knows_epoch = any(
        replica.holds(start, end) or epoch_at(replica.epoch_cache, start) >= 0 for replica in committers
    )
    newest_epoch = max(epoch_at(replica.epoch_cache, start) for replica in replicas.values())
    for version in sorted(versions, key=sorted):
        is_committed = any(version in candidates for candidates in candidate_sets)
        is_sole_candidate = {version} in candidate_sets
        holder = replicas[min(version)]
        is_sure = is_sole_candidate and (committer_knows_epoch or epoch_at(holder.epochs, start) >= newest_epoch)
        yield Span(start, end, version, is_committed, is_presumed=is_committed and not is_sure)
    # If a high watermark fits none of the surviving versions, the version that was committed is lost everywhere.
    if not all(candidate_sets):
        yield Span(start, end, frozenset(), is_committed=True)


def _agree_until(partition: Partition, broker: int, peer: int, end: int) -> bool:
    divergence = partition.parting(broker, peer)
    return divergence is None or divergence.offset >= end


def _may_have_committed(partition: Partition, replica: Replica, version: frozenset[int], start: int, end: int) -> bool:
    """Whether the replica's high watermark may refer to this version. The epoch cache is synced before records are
    appended, so it still identifies records that the replica has lost.
    """
    if replica.holds(start, end):
        return replica.broker in version
    # The replica lacks the records. Compare the epoch that it remembers (-1 if none) with that of any holder.
    holder = partition.replicas[min(version)]
    same_epoch = epoch_at(replica.epoch_cache, start) in (-1, epoch_at(holder.epochs, start))
    return same_epoch and _agree_until(partition, replica.broker, holder.broker, end)


def ranges_of(spans: Iterable[Span | tuple[int, int]]) -> Ranges:
    """Merge the offsets of the spans into as few ranges as possible."""
    merged: list[tuple[int, int]] = []
    for start, end in sorted(span[:2] for span in spans):
        if merged and start <= merged[-1][1]:
            merged[-1] = merged[-1][0], max(end, merged[-1][1])
        else:
            merged.append((start, end))
    return tuple(merged)


def size(ranges: Ranges) -> int:
    return sum(end - start for start, end in ranges)


def lacking(spans: Sequence[Span], broker: int) -> Ranges:
    """Return the offsets of the committed records that a broker does not have."""
    return ranges_of(span for span in spans if span.is_committed and broker not in span.holders)


def is_superseded(partition: Partition, broker: int, *, presumably: bool = False) -> bool:
    """Whether a diverging log has committed records of a later epoch than any in this broker's log.

    Such a broker is the worst choice for a leader, however long its log. With `presumably`, all of a log without a
    stored high watermark counts as committed.
    """
    replica = partition.replicas[broker]
    for peer in partition.replicas.values():
        divergence = partition.parting(broker, peer.broker)
        # `vouched` is the stored high watermark, capped at the log's end.
        committed_end = peer.log.end if presumably and peer.high_watermark is None else peer.vouched
        # The peer has committed beyond the point of divergence, in an epoch later than that of this log's last record.
        if (
            divergence
            and committed_end > divergence.offset
            and epoch_at(peer.epochs, committed_end - 1) > replica.highest_epoch(replica.log.end - 1)
        ):
            return True
    return False


def unconfirmed(
    partition: Partition,  # noqa: ARG001  # released arguments, which no longer matter
    spans: Sequence[Span],
    in_sync: Iterable[int] = (),  # noqa: ARG001
    clean_since: int = 0,  # noqa: ARG001
) -> list[Span]:
    """Records above the stored high watermarks, any of which may have been acknowledged.

    Nothing on disk rules that out. Producers may use acks=1, high watermarks are stored late and can decrease, and bugs
    let a cleanly elected leader or a member of the ISR lack acknowledged records.
    """
    return [span for span in spans if not span.is_committed]


def backup_brokers(partition: Partition, spans: Sequence[Span]) -> tuple[int, ...]:
    """Choose brokers whose logs together have every version of every record, since checkpoints understate what was
    committed. Damaged logs are always chosen, because records may survive behind the damage.
    """
    logs = {broker: replica.log for broker, replica in partition.replicas.items()}
    # Damaged means that Kafka's recovery would delete whole segments, or that a segment it skips is corrupt.
    backups = {broker for broker, log in logs.items() if log.is_cut or log.corrupt}
    is_record_lost = any(not span.holders for span in spans)
    # A gap that may be a hole, or batches out of order, make the spans unreliable. Then, and after a loss, keep every
    # log that has any records or any damaged bytes at its end.
    if is_record_lost or any(log.suspect or log.disorder for log in logs.values()):
        backups |= {broker for broker, log in logs.items() if log.epochs or log.tail}
    # Greedily add the broker that has the most spans that are not saved yet.
    while uncovered_spans := [span for span in spans if span.holders and not span.holders & backups]:
        backups.add(max(logs, key=lambda broker: sum(broker in span.holders for span in uncovered_spans)))
    if partition.cleanup.compacted or partition.cleanup.cleaned:  # a log that covers an offset may lack its record
        # Add one log for each distinct content that is not saved yet. A log without `epochs` has no records.
        saved_digests = {logs[broker].digest for broker in backups}
        unsaved = {log.digest: broker for broker, log in logs.items() if log.epochs and log.digest not in saved_digests}
        backups.update(unsaved.values())
    for broker, deleted_below in partition.starts.items():
        # If a peer has deleted up to offset 100 and this broker only up to 60, no span has the records in between. Keep
        # this log for them, unless a chosen log has the same records.
        first_served = partition.replicas[broker].start
        end = min(deleted_below, logs[broker].end)
        agreeing_replicas = (partition.replicas[peer] for peer in backups if _agree_until(partition, broker, peer, end))
        if first_served < end and not any(replica.holds(first_served, end) for replica in agreeing_replicas):
            backups.add(broker)
    return tuple(sorted(backups))
