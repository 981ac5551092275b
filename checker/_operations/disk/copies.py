"""Ranks a partition's replicas as leaders, and chooses which folders to overwrite with a copy of the best replica.

Suppose that a cluster is stopped, broker 1 has the committed offsets 0–9, and broker 2 has only 0–6. `stakes_of` says
that electing broker 2 loses three records. If Kafka may elect it, `copies_for` proposes to copy broker 1's folder over
broker 2's. `plan.py` uses the ranking to order the restart, and the copies where no order saves the records. Nothing
here writes to a disk.

The input, often called `found`, is a `Diagnosis`: all that was learned about one partition from the disks. Its
`judgements` are the faults, such as a corrupt segment. Its `spans` are ranges of records, each with the brokers that
hold it.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final, NamedTuple

from tidegauge.checker._operations.disk import judgements as kinds
from tidegauge.checker._operations.disk.committed import is_superseded, size
from tidegauge.checker._operations.disk.findings import Copy, Diagnosis
from tidegauge.checker._operations.disk.partitions import Partition
from tidegauge.checker._operations.disk.replicas import Replica

#: Faults that a copy would spread: damage that replication does not repair, a log that recovery will cut short, a wrong
#: epoch cache, an epoch ahead of the controller's, an unreadable file, and a suspected hole.
_UNFIT_SOURCE_FAULTS: Final = (
    *kinds.LASTING,
    kinds.CUT_LOG,
    kinds.CACHE,
    kinds.AHEAD,
    kinds.UNREADABLE,
    kinds.POSSIBLE_HOLE,
)


class Stake(NamedTuple):
    """What electing a replica costs. Stakes compare as tuples, so the gravest cost comes first."""

    # a diverging log has committed records of a later epoch
    is_superseded: bool = False
    # committed records that only other replicas have; those in no log are gone under any leader
    lost: int = 0
    # a diverging log has a later epoch
    is_older: bool = False
    # missing records above the high watermark, which may have been acknowledged
    unconfirmed: int = 0
    # missing offsets of a compacted log, which may have been lost or merely compacted
    possible_holes: int = 0


def stakes_of(found: Diagnosis, partition: Partition) -> dict[int, Stake]:
    """Return, by broker, what it would cost to make that broker the leader."""
    gaps = [judgement for judgement in found.judgements if judgement.kind is kinds.POSSIBLE_HOLE]
    surviving_spans = [span for span in found.spans if span.is_committed and span.holders]
    last_epochs = {broker: replica.highest_epoch(replica.log.end - 1) for broker, replica in partition.replicas.items()}
    # `leading` has the result of electing each broker. `parting` is where two logs diverge, if they do. With
    # `presumably`, a log without a stored high watermark counts as wholly committed.
    return {
        election.leader: Stake(
            is_superseded(partition, election.leader, presumably=True),
            sum(span.end - span.start for span in surviving_spans if election.leader not in span.holders),
            any(
                partition.parting(election.leader, peer) and last_epochs[peer] > last_epochs[election.leader]
                for peer in last_epochs
            ),
            size(election.unconfirmed),
            sum(gap.end - gap.first for gap in gaps if election.leader in gap.brokers),
        )
        for election in found.leading
    }


def brokers_with(found: Diagnosis, *wanted: kinds.Kind) -> set[int]:
    return {broker for judgement in found.judgements if judgement.kind in wanted for broker in judgement.brokers}


def copies_for(found: Diagnosis) -> list[Copy]:
    """Copy the best sound replica over the damaged replicas, and over the worse replicas that can be elected.

    Every replica must have been seen, and none is replaced that has a committed record which the source lacks.
    """
    partition = found.partition
    # Propose nothing if the logs or the election settings (`rules`) are unknown, or if a replica is offline.
    if partition is None or found.rules is None or found.offline:
        return []
    replicas = partition.replicas
    stakes = stakes_of(found, partition)
    # A source needs a log without those faults, and with at least one epoch, so it cannot be empty.
    sound_brokers = [
        broker for broker in replicas.keys() - brokers_with(found, *_UNFIT_SOURCE_FAULTS) if replicas[broker].log.epochs
    ]
    # The latest entry of the metadata's history lists the assigned replicas. All of them must have been read.
    if not sound_brokers or len(replicas) < len(found.history[-1].registration.replicas):
        return []
    source = min(sound_brokers, key=lambda broker: (stakes[broker], broker))
    # A start says who leads once some brokers are up. `alternatives` has those for other values of unknown settings.
    starts = [*found.starts, *(start for _, other_starts in found.alternatives for start in other_starts)]
    # If information is missing, do not trust these predictions, and assume that any replica can be elected.
    is_predicted = all(judgement.kind is not kinds.NOT_JUDGED for judgement in found.judgements)
    electable = [election.leader for election in found.leaders(starts)] if is_predicted else replicas
    targets = {broker for broker in electable if stakes[broker] > stakes[source]} | brokers_with(found, *kinds.LASTING)
    return [
        describe_copy(found.name, replicas[source], replicas[target])
        for target in sorted(targets)
        if _can_replace(found, partition, source, target)
    ]


def describe_copy(name: str, source: Replica, target: Replica) -> Copy:
    """Describe one copy. If the source ends in a partly written batch, note the file and the size to cut it to."""
    tail = source.log.tail
    torn_segment = (tail.file.name, tail.position) if tail else None
    return Copy(name, source.broker, source.folder, target.broker, target.folder, target.is_absent, torn_segment)


def with_moves_finished(diagnosis: Diagnosis) -> tuple[Diagnosis, list[Copy]]:
    """Return the diagnosis once moves between a broker's disks are finished, and all copies that the repair needs.

    A broker that stopped during such a move starts with the half-filled destination in place of its log. So the
    destination must be overwritten too.
    """
    # `_finished` has the copies that complete the moves, and the diagnosis after them. It is set only if an unfinished
    # move would lose records.
    move_copies, after_moves = diagnosis._finished or ((), diagnosis)
    copies = {copy.to_broker: copy for copy in copies_for(after_moves)}
    # If a broker's log is itself replaced, fill its move's destination from the same source.
    return after_moves, [
        *copies.values(),
        *(replace(copies.get(move.to_broker, move), target=move.target) for move in move_copies),
    ]


def _can_replace(diagnosis: Diagnosis, partition: Partition, source: int, target: int) -> bool:
    """Whether it is safe to overwrite the target's folder with the source's.

    The target must have no committed record that the source lacks. Its log start offset survives the copy, and Kafka
    deletes what is below it, so that must not exceed what was deleted on purpose (`starts`) or the source's end. And
    the target must have no stray (unused) folder of this partition, which would be in the way.
    """
    start = partition.replicas[target].log_start or 0
    return (
        not any(span.is_committed and target in span.holders and source not in span.holders for span in diagnosis.spans)
        and start <= min(partition.starts[source], partition.replicas[source].log.end)
        and target not in brokers_with(diagnosis, kinds.STRAY)
    )
