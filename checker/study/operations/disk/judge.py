"""Finds what is wrong with one partition's logs on the disks of a stopped cluster. Elections are not considered.

If broker 1 has checkpointed a high watermark of 10 but its log ends at 7, it has lost committed records. The finding is
`Judgement(kinds.MISSING, (1,), files, (7, 10))`: the kind, which selects the report's sentence, then the brokers, the
files that show it, and a half-open range of offsets. Some kinds add leader epochs.

`examine.py` calls `judged` once the files are read. The `Partition` has each broker's checkpoints and a summary of its
log, and in `partings` the first offset at which each diverging pair of logs differs. The `Registration` is the
controller's record of the leader epoch and ISR. `acknowledged` lists offsets that producers were told are written.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from pathlib import Path

from tidegauge.checker.study.operations.disk import judgements as kinds
from tidegauge.checker.study.operations.disk.batches import Ending, Tail
from tidegauge.checker.study.operations.disk.cluster import Registration
from tidegauge.checker.study.operations.disk.committed import Span, ranges_of, spans_of
from tidegauge.checker.study.operations.disk.directories import HIGH_WATERMARKS
from tidegauge.checker.study.operations.disk.divergence import Parting
from tidegauge.checker.study.operations.disk.judgements import Judgement, inconclusive, offsets_text
from tidegauge.checker.study.operations.disk.partitions import Partition
from tidegauge.checker.study.operations.disk.replicas import EPOCH_CACHE, Replica, epoch_at

_DAMAGE_TEXTS = {Ending.CUT_OFF: "an incomplete batch", Ending.NONSENSE: "an invalid batch header"}


def committed_end(partition: Partition, acknowledged: Sequence[int]) -> int:
    """Return the end of what is known to be committed. It is a lower bound, since checkpoints are some seconds old."""
    watermarks = [replica.high_watermark or 0 for replica in partition.replicas.values()]
    return max(*watermarks, *(offset + 1 for offset in acknowledged), 0)


def judged(
    partition: Partition,
    registration: Registration | None,
    acknowledged: Sequence[int],
    spans: Sequence[Span] | None = None,
) -> Iterator[Judgement]:
    """Yield the findings on each pair of replicas, on each replica alone, and on the partition as a whole."""
    for (broker, peer), divergence in partition.partings.items():
        yield _judge_divergence(partition.replicas[broker], partition.replicas[peer], divergence)
    committed = committed_end(partition, acknowledged)
    starts = partition.starts  # by broker, the offset below which records were removed on purpose
    for replica in partition.replicas.values():
        yield from _judge_replica(replica)
        yield from _judge_missing_offsets(partition, replica, starts[replica.broker], committed)
    if registration is not None:
        yield from _compare_with_metadata(partition, registration, committed)
    yield from _find_lost_acknowledged(partition, [offset for offset in acknowledged if offset >= min(starts.values())])
    yield from _judge_unknown_commits(partition, committed, spans_of(partition, committed) if spans is None else spans)


def _judge_divergence(replica: Replica, peer: Replica, divergence: Parting) -> Judgement:
    brokers = (replica.broker, peer.broker)
    files = (_segment_at(replica, divergence.offset), _segment_at(peer, divergence.offset))
    # Different records within one epoch get their own finding, since Kafka's truncation cannot detect them.
    if divergence.clash is not None:
        epoch = epoch_at(replica.log.epochs, divergence.clash)
        return Judgement(kinds.SAME_EPOCH, brokers, files, (divergence.clash, divergence.clash + 1), (epoch,))
    end = min(replica.log.end, peer.log.end)
    is_below_watermarks = divergence.offset < min(replica.high_watermark or 0, peer.high_watermark or 0)
    kind = kinds.DIVERGED_BELOW if is_below_watermarks else kinds.DIVERGED
    return Judgement(kind, brokers, files, (divergence.offset, end), divergence.epochs)


def _segment_at(replica: Replica, offset: int) -> Path:
    """Return the segment that holds the offset. A segment is named after its first offset."""
    earlier_segments = [file for file in replica.log.segments if int(file.name[:20]) <= offset]
    return earlier_segments[-1] if earlier_segments else replica.folder


def _judge_replica(replica: Replica) -> Iterator[Judgement]:
    """Yield the faults that one replica's own files show, without comparing it with any other."""
    log = replica.log
    brokers = (replica.broker,)
    if replica.is_absent:
        yield Judgement(kinds.EMPTY, brokers, (replica.directory,))
    if (replica.high_watermark or 0) > log.end:
        files = (replica.directory / HIGH_WATERMARKS, _segment_at(replica, log.end))
        yield Judgement(kinds.MISSING, brokers, files, (log.end, replica.high_watermark or 0))
    if log.disorder:
        disorder = log.disorder
        epochs = disorder.epoch_before, disorder.epoch
        yield Judgement(kinds.DISORDER, brokers, (disorder.file,), (disorder.offset, disorder.offset + 1), epochs)
    # Kafka will truncate at this damage when it restarts. With `is_cut`, it will delete later segments too.
    if log.tail and log.tail.ending is not Ending.OLD_FORMAT:
        kind = kinds.CUT_LOG if log.is_cut else kinds.TAIL
        yield Judgement(kind, brokers, (log.tail.file,), (log.end, log.end), detail=_damage_text(log.tail))
    # This damage is in segments that Kafka will not recover.
    for tail in log.corrupt:
        yield Judgement(kinds.CORRUPT, brokers, (tail.file,), detail=_damage_text(tail))
    for unreadable in replica.unreadable:
        yield Judgement(kinds.UNREADABLE, brokers, (unreadable.file,), detail=unreadable.why)
    if not any(unreadable.file.name == EPOCH_CACHE for unreadable in replica.unreadable):
        yield from _judge_epoch_cache(replica)


def _damage_text(tail: Tail) -> str:
    return f"{_DAMAGE_TEXTS.get(tail.ending, tail.ending.value)} ({tail.size:,} bytes)"


def _judge_missing_offsets(
    partition: Partition, replica: Replica, deleted_below: int, committed: int
) -> Iterator[Judgement]:
    """Find offsets that the log should have and lacks. Those under `deleted_below` were removed on purpose."""
    log = replica.log
    brokers = (replica.broker,)
    # These gaps are certain losses: before the first segment, and where compaction cannot have been at work.
    for first_offset, end in ((deleted_below, log.start), *log.holes):
        if end > deleted_below:
            offsets = (max(first_offset, deleted_below), end)
            yield Judgement(kinds.HOLE, brokers, (_segment_at(replica, first_offset),), offsets)
    # These gaps lie between the segments of a compacted log, beyond where compaction is known to have got.
    for first_offset, end in log.suspect:
        if end > deleted_below and not _is_gap_from_compaction(partition, replica, first_offset, end):
            yield Judgement(kinds.POSSIBLE_HOLE, brokers, (_segment_at(replica, first_offset),), (first_offset, end))
    # The recovery point is the offset up to which the broker had flushed.
    if (replica.recovery_point or 0) > max(log.end, committed):
        flushed = offsets_text(log.end, replica.recovery_point or 0)
        yield inconclusive(f"Broker {replica.broker} has lost the flushed {flushed}, which may have been committed")
    # Another replica has deleted old records that this replica still serves. With tiered storage that is not worth a
    # remark, since the other replica has only dropped its local copy.
    first_served = replica.start
    if not partition.cleanup.tiered and first_served < min(deleted_below, log.end):
        text = f"Broker {replica.broker} still has {offsets_text(first_served, min(deleted_below, log.end))}"
        yield Judgement(kinds.REMARK, brokers, detail=f"{text}, below another replica's log start offset")


def _is_gap_from_compaction(partition: Partition, replica: Replica, start: int, end: int) -> bool:
    """Whether compaction explains a gap between segments, although the cleaner's checkpoint does not cover it."""
    # A crash can cut off the end of a segment, but only compaction leaves a gap within a segment.
    last_inner_gap_end = replica.log.thinned
    if not last_inner_gap_end:
        return False
    # A crash is unlikely to take exactly the same offsets from every replica.
    peers = [peer for peer in partition.replicas.values() if peer is not replica]
    if peers and all((start, end) in peer.log.suspect for peer in peers):
        return True
    # The checkpoint does not move with a replica. If there is none, a later inner gap shows how far compaction got.
    cleaner_checkpoint = partition.cleanup.cleaned
    return last_inner_gap_end > end and not cleaner_checkpoint


def _judge_epoch_cache(replica: Replica) -> Iterator[Judgement]:
    """The first record whose epoch the cache has wrong. Entries without records are normal, and so are records before
    the first entry: DeleteRecords trims the cache at once, and the log start is checkpointed later."""
    log = replica.log
    cache = replica.epoch_cache
    first_offset = max(replica.start, cache[0][1] if cache else 0)
    # Both lists have (epoch, start offset). Test each epoch at both ends. If the log skips offsets for any reason, only
    # the epoch's start is sure to have a record.
    for (epoch, start), (_, end) in pairwise((*log.epochs, (-1, log.end))):
        for offset in (start,) if log.has_gaps else (max(start, first_offset), end - 1):
            if first_offset <= offset < end and (cached_epoch := epoch_at(cache, offset)) != epoch:
                detail = f"its epoch cache has {'none' if cached_epoch < 0 else cached_epoch}"
                files = (replica.folder / EPOCH_CACHE, _segment_at(replica, offset))
                yield Judgement(kinds.CACHE, (replica.broker,), files, (offset, offset + 1), (epoch,), detail)
                return


def _compare_with_metadata(partition: Partition, registration: Registration, committed: int) -> Iterator[Judgement]:
    """Report logs with a newer epoch than the controller knows of, and ISR members that lack committed records."""
    for replica in partition.replicas.values():
        brokers = (replica.broker,)
        log = replica.log
        newer_epochs = [entry for entry in log.epochs if entry[0] > registration.leader_epoch]
        if newer_epochs:
            epoch, start = newer_epochs[0]
            epochs = (epoch, registration.leader_epoch)
            yield Judgement(kinds.AHEAD, brokers, (_segment_at(replica, start),), (start, log.end), epochs)
        if replica.broker in registration.isr and log.end < committed:
            yield Judgement(kinds.BEHIND, brokers, (_segment_at(replica, log.end),), (log.end, committed))


def _find_lost_acknowledged(partition: Partition, acknowledged: Sequence[int]) -> Iterator[Judgement]:
    replicas = partition.replicas.values()
    lost_ranges = (
        (offset, offset + 1)
        for offset in acknowledged
        if not any(replica.holds(offset, offset + 1) for replica in replicas)
    )
    for offsets in ranges_of(lost_ranges):
        yield Judgement(kinds.NOWHERE, tuple(partition.replicas), offsets=offsets)


def _judge_unknown_commits(partition: Partition, committed: int, spans: Sequence[Span]) -> Iterator[Judgement]:
    """Report what the high watermarks leave open: whether anything was committed, or which of the diverged records."""
    if not committed and any(replica.log.end for replica in partition.replicas.values()):
        yield Judgement(kinds.NO_MARK, tuple(partition.replicas))
    # A span is one version of a range of records. It is presumed if it may or may not be the committed version.
    uncertain_spans = [span for span in spans if span.is_presumed]
    brokers = tuple(sorted({broker for span in uncertain_spans for broker in span.holders}))
    for offsets in ranges_of(uncertain_spans):
        yield Judgement(kinds.EITHER, brokers, offsets=offsets)
