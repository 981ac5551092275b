"""The judgements on one partition, each from the facts that it needs."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from pathlib import Path

from tidegauge.checker._operations.disk import judgements as kinds
from tidegauge.checker._operations.disk.batches import Ending, Tail
from tidegauge.checker._operations.disk.cluster import Registration
from tidegauge.checker._operations.disk.committed import Span, ranges_of, spans_of
from tidegauge.checker._operations.disk.directories import HIGH_WATERMARKS
from tidegauge.checker._operations.disk.divergence import Parting
from tidegauge.checker._operations.disk.judgements import Judgement, inconclusive, offsets_text
from tidegauge.checker._operations.disk.partitions import Partition
from tidegauge.checker._operations.disk.replicas import EPOCH_CACHE, Replica, epoch_at

_DAMAGE = {Ending.CUT_OFF: "an incomplete batch", Ending.NONSENSE: "an invalid batch header"}


def committed_end(partition: Partition, acknowledged: Sequence[int]) -> int:
    """Offsets below this were committed, as far as is known: a lower bound, as checkpoints are some seconds old."""
    known = [replica.high_watermark or 0 for replica in partition.replicas.values()]
    return max(*known, *(offset + 1 for offset in acknowledged), 0)


def best_witness(partition: Partition) -> Replica:
    """The replica whose log has the most committed offsets. Others may have committed records that it lacks."""
    return max(partition.replicas.values(), key=lambda replica: (replica.vouched, -replica.broker))


def judged(
    partition: Partition,
    registration: Registration | None,
    acknowledged: Sequence[int],
    spans: Sequence[Span] | None = None,
) -> Iterator[Judgement]:
    """Everything that can be said of the replicas as they are."""
    for (one, other), apart in partition.partings.items():
        yield _apart(partition.replicas[one], partition.replicas[other], apart)
    committed = committed_end(partition, acknowledged)
    starts = partition.starts  # by broker, the offset below which records were removed on purpose
    for replica in partition.replicas.values():
        yield from _alone(replica)
        yield from _missing_offsets(partition, replica, starts[replica.broker], committed)
    if registration is not None:
        yield from _beside_controller(partition, registration, committed)
    yield from _nowhere(partition, [offset for offset in acknowledged if offset >= min(starts.values())])
    yield from _unknown(partition, committed, spans_of(partition, committed) if spans is None else spans)


def _apart(one: Replica, other: Replica, apart: Parting) -> Judgement:
    brokers = (one.broker, other.broker)
    files = (_file_at(one, apart.offset), _file_at(other, apart.offset))
    if apart.clash is not None:
        epoch = epoch_at(one.log.epochs, apart.clash)
        return Judgement(kinds.SAME_EPOCH, brokers, files, (apart.clash, apart.clash + 1), (epoch,))
    end = min(one.log.end, other.log.end)
    is_below = apart.offset < min(one.high_watermark or 0, other.high_watermark or 0)
    kind = kinds.DIVERGED_BELOW if is_below else kinds.DIVERGED
    return Judgement(kind, brokers, files, (apart.offset, end), apart.epochs)


def _file_at(replica: Replica, offset: int) -> Path:
    """The segment with that offset: segments are called by the first one of theirs."""
    before = [file for file in replica.log.segments if int(file.name[:20]) <= offset]
    return before[-1] if before else replica.folder


def _alone(replica: Replica) -> Iterator[Judgement]:
    """What is wrong with a replica by itself."""
    log = replica.log
    brokers = (replica.broker,)
    if replica.is_absent:
        yield Judgement(kinds.EMPTY, brokers, (replica.directory,))
    if (replica.high_watermark or 0) > log.end:
        files = (replica.directory / HIGH_WATERMARKS, _file_at(replica, log.end))
        yield Judgement(kinds.MISSING, brokers, files, (log.end, replica.high_watermark or 0))
    if log.disorder:
        at = log.disorder
        epochs = at.epoch_before, at.epoch
        yield Judgement(kinds.DISORDER, brokers, (at.file,), (at.offset, at.offset + 1), epochs)
    if log.tail and log.tail.ending is not Ending.OLD_FORMAT:
        kind = kinds.CUT_LOG if log.is_cut else kinds.TAIL
        yield Judgement(kind, brokers, (log.tail.file,), (log.end, log.end), detail=_damage_text(log.tail))
    for tail in log.corrupt:
        yield Judgement(kinds.CORRUPT, brokers, (tail.file,), detail=_damage_text(tail))
    for each in replica.unreadable:
        yield Judgement(kinds.UNREADABLE, brokers, (each.file,), detail=each.why)
    if not any(each.file.name == EPOCH_CACHE for each in replica.unreadable):
        yield from _epoch_cache(replica)


def _damage_text(tail: Tail) -> str:
    return f"{_DAMAGE.get(tail.ending, tail.ending.value)} ({tail.size:,} bytes)"


def _missing_offsets(partition: Partition, replica: Replica, start: int, committed: int) -> Iterator[Judgement]:
    """Offsets that the checkpoints, the epoch cache or another replica say the log should have."""
    log = replica.log
    brokers = (replica.broker,)
    others = [other for other in partition.replicas.values() if other is not replica]
    for first, end in ((start, log.start), *log.holes):
        if end > start:
            yield Judgement(kinds.HOLE, brokers, (_file_at(replica, first),), (max(first, start), end))
    for first, end in log.suspect:
        is_shared = others and all((first, end) in other.log.suspect for other in others)
        # The cleaner's checkpoint does not move with a replica, so the log itself may be the only sign of compaction.
        is_compacted = log.thinned and (is_shared or (log.thinned > end and not partition.cleanup.cleaned))
        if end > start and not is_compacted:
            yield Judgement(kinds.POSSIBLE_HOLE, brokers, (_file_at(replica, first),), (first, end))
    if (replica.recovery_point or 0) > max(log.end, committed):
        flushed = offsets_text(log.end, replica.recovery_point or 0)
        yield inconclusive(f"Broker {replica.broker} has lost the flushed {flushed}, which may have been committed")
    if not partition.cleanup.tiered and replica.start < min(start, log.end):
        older = f"Broker {replica.broker} still has {offsets_text(replica.start, min(start, log.end))}"
        yield Judgement(kinds.REMARK, brokers, detail=f"{older}, below another replica's log start offset")


def _epoch_cache(replica: Replica) -> Iterator[Judgement]:
    """The first record whose epoch the cache has wrong. Entries without records are normal, and so are records before
    the first entry: DeleteRecords trims the cache at once, and the log start is checkpointed later."""
    log = replica.log
    cache = replica.epoch_cache
    first = max(replica.start, cache[0][1] if cache else 0)
    for (epoch, start), (_, end) in pairwise((*log.epochs, (-1, log.end))):
        for offset in (start,) if log.has_gaps else (max(start, first), end - 1):
            if first <= offset < end and (cached := epoch_at(cache, offset)) != epoch:
                detail = f"its epoch cache has {'none' if cached < 0 else cached}"
                files = (replica.folder / EPOCH_CACHE, _file_at(replica, offset))
                yield Judgement(kinds.CACHE, (replica.broker,), files, (offset, offset + 1), (epoch,), detail)
                return


def _beside_controller(partition: Partition, registration: Registration, committed: int) -> Iterator[Judgement]:
    for replica in partition.replicas.values():
        brokers = (replica.broker,)
        log = replica.log
        ahead = [entry for entry in log.epochs if entry[0] > registration.leader_epoch]
        if ahead:
            epoch, start = ahead[0]
            epochs = (epoch, registration.leader_epoch)
            yield Judgement(kinds.AHEAD, brokers, (_file_at(replica, start),), (start, log.end), epochs)
        if replica.broker in registration.isr and log.end < committed:
            yield Judgement(kinds.BEHIND, brokers, (_file_at(replica, log.end),), (log.end, committed))


def _nowhere(partition: Partition, acknowledged: Sequence[int]) -> Iterator[Judgement]:
    replicas = partition.replicas.values()
    lost = ((at, at + 1) for at in acknowledged if not any(replica.holds(at, at + 1) for replica in replicas))
    for offsets in ranges_of(lost):
        yield Judgement(kinds.NOWHERE, tuple(partition.replicas), offsets=offsets)


def _unknown(partition: Partition, committed: int, spans: Sequence[Span]) -> Iterator[Judgement]:
    """What the high watermarks leave open: whether anything was committed, or which version."""
    if not committed and any(replica.log.end for replica in partition.replicas.values()):
        yield Judgement(kinds.NO_MARK, tuple(partition.replicas))
    presumed = [span for span in spans if span.is_presumed]
    brokers = tuple(sorted({broker for span in presumed for broker in span.holders}))
    for offsets in ranges_of(presumed):
        yield Judgement(kinds.EITHER, brokers, offsets=offsets)
