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

from tidegauge.checker.study.operations.disk import judgements as kinds
from tidegauge.checker.study.operations.disk.committed import is_superseded, size
from tidegauge.checker.study.operations.disk.findings import Copy, Diagnosis
from tidegauge.checker.study.operations.disk.partitions import Partition
from tidegauge.checker.study.operations.disk.replicas import Replica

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

    def stake_of(leader: int, unconfirmed_count: int) -> Stake:
        diverged_peers = (peer for peer in last_epochs if partition.parting(leader, peer))
        return Stake(
            # A peer without a stored high watermark is presumed to have committed its whole log.
            is_superseded=is_superseded(partition, leader, presumably=True),
            lost=sum(span.end - span.start for span in surviving_spans if leader not in span.holders),
            is_older=any(last_epochs[peer] > last_epochs[leader] for peer in diverged_peers),
            unconfirmed=unconfirmed_count,
            possible_holes=sum(gap.end - gap.first for gap in gaps if leader in gap.brokers),
        )

    return {election.leader: stake_of(election.leader, size(election.unconfirmed)) for election in found.leading}


def brokers_with(found: Diagnosis, *wanted: kinds.Kind) -> set[int]:
    return {broker for judgement in found.judgements if judgement.kind in wanted for broker in judgement.brokers}


def copies_for(found: Diagnosis) -> list[Copy]:
    """Copy the best sound replica over the damaged replicas, and over the worse replicas that can be elected.

    Every replica must have been seen, and none is replaced that has a committed record which the source lacks.
    """
    partition = found.partition
    election_settings = found.rules
    if partition is None or election_settings is None or found.offline:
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
    # If information is missing, do not trust the predicted elections, and assume that any replica can be elected.
    is_predicted = all(judgement.kind is not kinds.NOT_JUDGED for judgement in found.judgements)
    electable = _list_possible_leaders(found) if is_predicted else replicas
    targets = {broker for broker in electable if stakes[broker] > stakes[source]} | brokers_with(found, *kinds.LASTING)
    return [
        describe_copy(found.name, replicas[source], replicas[target])
        for target in sorted(targets)
        if _can_replace(found, partition, source, target)
    ]


def _list_possible_leaders(diagnosis: Diagnosis) -> list[int]:
    """List who is elected after some order of restarts, under the likeliest settings or any others that may apply."""
    under_other_settings = (restart for _, restarts in diagnosis.alternatives for restart in restarts)
    return [election.leader for election in diagnosis.leaders([*diagnosis.starts, *under_other_settings])]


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
    # `_finished` is None unless such a move would lose records.
    move_copies, after_moves = diagnosis._finished or ((), diagnosis)
    copies = {copy.to_broker: copy for copy in copies_for(after_moves)}
    all_copies = list(copies.values())
    for move in move_copies:
        # If the broker's log is itself replaced, fill the move's destination from the same source.
        copy_from_source = copies.get(move.to_broker, move)
        all_copies.append(replace(copy_from_source, target=move.target))
    return after_moves, all_copies


def _can_replace(diagnosis: Diagnosis, partition: Partition, source: int, target: int) -> bool:
    """Whether it is safe to overwrite the target's folder with the source's."""
    if any(span.is_committed and target in span.holders and source not in span.holders for span in diagnosis.spans):
        return False  # the copy would destroy a committed record
    # The target's log start offset survives the copy, and Kafka will delete the copied records below it.
    target_log_start = partition.replicas[target].log_start or 0
    deleted_on_purpose_below = partition.starts[source]
    if target_log_start > min(deleted_on_purpose_below, partition.replicas[source].log.end):
        return False
    # A stray (unused) folder of this partition would be in the way.
    return target not in brokers_with(diagnosis, kinds.STRAY)
