"""Which records were committed, and which brokers still have them.

No single log is the truth: after an unclean election, two brokers have different committed records at one offset.
Every high watermark vouches for its own broker's lineage, and the committed data is the union of these.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import pairwise
from typing import NamedTuple

from tidegauge.checker._operations.disk.partitions import Partition
from tidegauge.checker._operations.disk.replicas import Ranges, Replica, epoch_at


class Span(NamedTuple):
    """One version of the records from `start` up to `end`, and the brokers that have it. If it `is_presumed`, something
    was committed at these offsets, and it may have been this version."""

    start: int
    end: int
    holders: frozenset[int]
    is_committed: bool
    is_presumed: bool = False


def spans_of(partition: Partition, committed_end: int) -> tuple[Span, ...]:
    """Everything that is in a log or was committed, unless it was deleted on purpose."""
    starts = partition.starts
    first = min(starts.values())
    edges = {*starts.values(), committed_end, *(apart.offset for apart in partition.partings.values())}
    for replica in partition.replicas.values():
        edges |= {replica.log.start, replica.log.end, replica.high_watermark or 0}
        edges.update(*replica.log.holes, (start for _, start in replica.epoch_cache))
    ranges = pairwise(sorted(edge for edge in edges if edge >= first))
    return tuple(span for start, end in ranges for span in _versions(partition, start, end, committed_end, starts))


def _versions(
    partition: Partition, start: int, end: int, committed_end: int, starts: Mapping[int, int]
) -> Iterator[Span]:
    replicas = {broker: replica for broker, replica in partition.replicas.items() if starts[broker] <= start}
    holders = [broker for broker, replica in replicas.items() if replica.holds(start, end)]
    if len(holders) == len(starts) and not partition.partings:
        yield Span(start, end, frozenset(holders), end <= committed_end)
        return
    versions = {frozenset(other for other in holders if _agree(partition, one, other, end)) for one in holders}
    witnesses = [replica for replica in replicas.values() if (replica.high_watermark or 0) >= end]
    claims = [{each for each in versions if _may_mean(partition, one, each, start, end)} for one in witnesses]
    if max(replica.high_watermark or 0 for replica in partition.replicas.values()) < end <= committed_end:
        claims = [versions]  # acknowledged, after the last checkpoint
    identified = any(each.holds(start, end) or epoch_at(each.epoch_cache, start) >= 0 for each in witnesses)
    newest = max(epoch_at(replica.epoch_cache, start) for replica in replicas.values())
    for version in sorted(versions, key=sorted):
        is_committed = any(version in claim for claim in claims)
        is_sure = {version} in claims and (identified or epoch_at(replicas[min(version)].epochs, start) >= newest)
        yield Span(start, end, version, is_committed, is_committed and not is_sure)
    if not all(claims):
        yield Span(start, end, frozenset(), is_committed=True)


def _agree(partition: Partition, one: int, other: int, end: int) -> bool:
    apart = partition.parting(one, other)
    return apart is None or apart.offset >= end


def _may_mean(partition: Partition, witness: Replica, version: frozenset[int], start: int, end: int) -> bool:
    """Whether a high watermark may refer to this version. The epoch cache is synced before records are appended, so it
    still identifies records that the witness has lost."""
    if witness.holds(start, end):
        return witness.broker in version
    holder = partition.replicas[min(version)]
    same_epoch = epoch_at(witness.epoch_cache, start) in (-1, epoch_at(holder.epochs, start))
    return same_epoch and _agree(partition, witness.broker, holder.broker, end)


def ranges_of(spans: Iterable[Span | tuple[int, int]]) -> Ranges:
    """Their offsets, in as few ranges as possible."""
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
    """The offsets of the committed records that a broker does not have."""
    return ranges_of(span for span in spans if span.is_committed and broker not in span.holders)


def is_superseded(partition: Partition, broker: int, *, presumably: bool = False) -> bool:
    """Whether a diverging log has committed records of a later epoch than any in this broker's log. `presumably`, all
    of a log without a stored high watermark is committed."""
    own = partition.replicas[broker]
    for other in partition.replicas.values():
        apart = partition.parting(broker, other.broker)
        end = other.log.end if presumably and other.high_watermark is None else other.vouched
        if apart and end > apart.offset and epoch_at(other.epochs, end - 1) > own.highest_epoch(own.log.end - 1):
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
    """Brokers whose logs together have every version of every record, since checkpoints understate what was committed.
    Damaged logs are included: records may survive behind the damage."""
    logs = {broker: replica.log for broker, replica in partition.replicas.items()}
    chosen = {broker for broker, log in logs.items() if log.is_cut or log.corrupt}
    if any(not span.holders for span in spans) or any(log.suspect or log.disorder for log in logs.values()):
        chosen |= {broker for broker, log in logs.items() if log.epochs or log.tail}
    while left := [span for span in spans if span.holders and not span.holders & chosen]:
        chosen.add(max(logs, key=lambda broker: sum(broker in span.holders for span in left)))
    if partition.cleanup.compacted or partition.cleanup.cleaned:  # a log that covers an offset may lack its record
        saved = {logs[broker].digest for broker in chosen}
        chosen.update({log.digest: at for at, log in logs.items() if log.epochs and log.digest not in saved}.values())
    for broker, start in partition.starts.items():
        # Another replica has deleted these offsets, but perhaps not these records.
        first = partition.replicas[broker].start
        end = min(start, logs[broker].end)
        same = (partition.replicas[each] for each in chosen if _agree(partition, broker, each, end))
        if first < end and not any(each.holds(first, end) for each in same):
            chosen.add(broker)
    return tuple(sorted(chosen))
