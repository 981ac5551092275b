"""What each replica of a partition is worth as a leader, and which folders to replace with a better one."""

from __future__ import annotations

from dataclasses import replace
from typing import Final, NamedTuple

from tidegauge.checker._operations.disk import judgements as kinds
from tidegauge.checker._operations.disk.committed import is_superseded, size
from tidegauge.checker._operations.disk.findings import Copy, Diagnosis
from tidegauge.checker._operations.disk.partitions import Partition
from tidegauge.checker._operations.disk.replicas import Replica

#: Faults that a copy would spread.
_UNFIT: Final = (*kinds.LASTING, kinds.CUT_LOG, kinds.CACHE, kinds.AHEAD, kinds.UNREADABLE, kinds.POSSIBLE_HOLE)


class Stake(NamedTuple):
    """What electing a replica costs, the worst first. `lost` counts only records that another replica has: the others
    are gone under any leader. It `is_older` if a diverging log has a later epoch."""

    is_superseded: bool = False
    lost: int = 0
    is_older: bool = False
    unconfirmed: int = 0
    possible_holes: int = 0


def stakes_of(found: Diagnosis, partition: Partition) -> dict[int, Stake]:
    gaps = [each for each in found.judgements if each.kind is kinds.POSSIBLE_HOLE]
    surviving = [span for span in found.spans if span.is_committed and span.holders]
    last = {broker: each.highest_epoch(each.log.end - 1) for broker, each in partition.replicas.items()}
    return {
        each.leader: Stake(
            is_superseded(partition, each.leader, presumably=True),
            sum(span.end - span.start for span in surviving if each.leader not in span.holders),
            any(partition.parting(each.leader, other) and last[other] > last[each.leader] for other in last),
            size(each.unconfirmed),
            sum(gap.end - gap.first for gap in gaps if each.leader in gap.brokers),
        )
        for each in found.leading
    }


def brokers_with(found: Diagnosis, *wanted: kinds.Kind) -> set[int]:
    return {broker for each in found.judgements if each.kind in wanted for broker in each.brokers}


def copies_for(found: Diagnosis) -> list[Copy]:
    """The best sound replica replaces the damaged ones and the worse ones that can be elected. Every replica must have
    been seen, and none is replaced that has a committed record which the source lacks."""
    partition = found.partition
    if partition is None or found.rules is None or found.offline:
        return []
    replicas = partition.replicas
    stakes = stakes_of(found, partition)
    sound = [at for at in replicas.keys() - brokers_with(found, *_UNFIT) if replicas[at].log.epochs]
    if not sound or len(replicas) < len(found.history[-1].registration.replicas):
        return []
    source = min(sound, key=lambda broker: (stakes[broker], broker))
    starts = [*found.starts, *(start for _, others in found.alternatives for start in others)]
    is_predicted = all(each.kind is not kinds.NOT_JUDGED for each in found.judgements)
    electable = [each.leader for each in found.leaders(starts)] if is_predicted else replicas
    wanted = {broker for broker in electable if stakes[broker] > stakes[source]} | brokers_with(found, *kinds.LASTING)
    return [
        copy_of(found.name, replicas[source], replicas[target])
        for target in sorted(wanted)
        if _can_replace(found, partition, source, target)
    ]


def copy_of(name: str, source: Replica, target: Replica) -> Copy:
    tail = source.log.tail
    torn = (tail.file.name, tail.position) if tail else None
    return Copy(name, source.broker, source.folder, target.broker, target.folder, target.is_absent, torn)


def with_moves_finished(found: Diagnosis) -> tuple[Diagnosis, list[Copy]]:
    """The diagnosis on which a repair is planned, and its copies. A future log gets what its current log will have."""
    own, after = found._finished or ((), found)
    copies = {each.to_broker: each for each in copies_for(after)}
    return after, [*copies.values(), *(replace(copies.get(at.to_broker, at), target=at.target) for at in own)]


def _can_replace(found: Diagnosis, partition: Partition, source: int, target: int) -> bool:
    """The target keeps its checkpoints, and Kafka deletes what is below its log start offset. A stray folder of the
    same name would be in the way."""
    start = partition.replicas[target].log_start or 0
    return (
        not any(span.is_committed and target in span.holders and source not in span.holders for span in found.spans)
        and start <= min(partition.starts[source], partition.replicas[source].log.end)
        and target not in brokers_with(found, kinds.STRAY)
    )
