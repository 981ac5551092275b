"""Writes the spec of `disk --spec`, whose initial state is one real partition as it was found on stopped brokers.

`tidegauge check` can then explore every order of restarts and elections. Real logs are far too long for that, so each
block of offsets that no replication rule can tell apart becomes one record. Suppose that brokers 4 and 7 share the
offsets below 500, where their high watermarks are, and broker 4 goes on to 730. They become the replicas A, with two
records, and B, with one. The offsets 0, 500 and 730 become their ranks 0, 1 and 2. Epochs are renumbered likewise.

The input is a `Diagnosis`, which has all that was read from the disks. Its `spans` say who holds which records: here,
0 to 500 on both brokers, and 500 to 730 on broker 4. They cover all that is in a log or was committed, except for
records that some replica has deleted on purpose. A `Registration` is the controller's record of the partition, with
the leader, the in-sync replicas (ISR) and the eligible leader replicas (ELR).
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.render import spec_text
from tidegauge.checker.study.operations.configuration import UNCLEAN_ELECTION
from tidegauge.checker.study.operations.disk.cluster import Registration
from tidegauge.checker.study.operations.disk.elections import Rules, restart_variant
from tidegauge.checker.study.operations.disk.findings import Diagnosis
from tidegauge.checker.study.operations.disk.judgements import CORRUPT, HOLE, LEFTOVER_ELR, brokers_text
from tidegauge.checker.study.operations.disk.metadata_records import NO_LEADER
from tidegauge.checker.study.operations.disk.partitions import Block, Partition, Ranks
from tidegauge.checker.study.operations.disk.replicas import Epochs, loaded_epochs
from tidegauge.checker.study.operations.disk.wording import settings_text
from tidegauge.checker.study.spec.earlier import merged_name
from tidegauge.checker.study.spec.settings import split_settings
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import Bounds, Initial, InitialReplica, Variant
from tidegauge.model.language.domains import individual_name
from tidegauge.model.study.releases import CURRENT

INVARIANTS: Final = ("NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark")
#: Some run must reach a working leader. If no replica can lead, nothing is lost, and the result is vacuous.
REACHABLE: Final = ("LeaderAtWork",)
#: How many more leader epochs may follow once every broker has been fenced, and how many more records.
EPOCHS = 2
RECORDS = 1
_NO_SPEC_ADVICE: Final = "The model has no such state; run without --spec"


def disk_spec(diagnosis: Diagnosis) -> str:
    """Return the text of the spec. Raises `UsageError` if too little is known, or the model has no such state."""
    partition = diagnosis.partition
    rules = diagnosis.rules  # the topic's likeliest election settings
    if partition is None:
        raise _refusal(diagnosis, "it could not be analysed", "Run without --spec to see why")
    if rules is None:
        raise _refusal(diagnosis, "its metadata is missing", "Add the controllers' directories")
    # Take the controller's newest record. Every broker that it names must be an assigned replica.
    registration = diagnosis.history[-1].registration
    named_brokers = {*registration.isr, *registration.elr, *registration.last_known, registration.leader}
    if not named_brokers <= {*registration.replicas, NO_LEADER}:
        raise _refusal(diagnosis, "its metadata is inconsistent", "Add the controllers' directories")
    if missing_brokers := tuple(broker for broker in registration.replicas if broker not in partition.replicas):
        raise _refusal(
            diagnosis,
            f"no directory of {brokers_text(missing_brokers)} has it",
            "Add the directories of all its brokers",
        )
    if max(partition.ranks.epochs, default=0) > registration.leader_epoch:
        raise _refusal(diagnosis, "a log is ahead of the metadata", "Add the controllers' directories")
    is_record_lost = any(not span.holders for span in diagnosis.spans)
    if is_record_lost or all(replica.is_absent for replica in partition.replicas.values()):
        raise _refusal(diagnosis, "its records are already lost", _NO_SPEC_ADVICE)
    # The `judgements` are the findings that `disk` reports for the partition.
    if diagnosis.offline or any(judgement.kind in (HOLE, CORRUPT) for judgement in diagnosis.judgements):
        raise _refusal(diagnosis, "a log has a hole, is corrupt or is offline", _NO_SPEC_ADVICE)
    # This finding names the brokers that are left in the ELR. If it names none, it only reports an empty ISR.
    if any(judgement.kind is LEFTOVER_ELR and judgement.brokers for judgement in diagnosis.judgements):
        raise _refusal(diagnosis, "it still has an ELR, although ELR is off", _NO_SPEC_ADVICE)
    # Keep only the assigned replicas, in the order of the assignment, which gives them the names A, B and C.
    assigned_partition = replace(
        partition, replicas={broker: partition.replicas[broker] for broker in registration.replicas}
    )
    initial = _build_initial_state(diagnosis, assigned_partition, registration, rules)
    name, variant = _choose_variant(rules)
    source = KafkaSource(name, variant, _choose_bounds(initial, rules), initial=initial)
    names = listed(
        [f"{individual_name(number)} is broker {broker}" for number, broker in enumerate(registration.replicas)]
    )
    spec = Spec(diagnosis.name, source, invariants=INVARIANTS, reachable=REACHABLE)
    # Where the disks leave a setting open, the spec says which value it assumes.
    assumed = settings_text(rules, [other_rules for other_rules, _ in diagnosis.alternatives])
    return spec_text(spec, f"{diagnosis.name} as it was found: {names}{assumed and f'; assuming {assumed}'}", {})


def _refusal(diagnosis: Diagnosis, reason: str, instead: str) -> UsageError:
    return UsageError(f"{diagnosis.name} cannot be made a spec: {reason}", instead=instead)


def _choose_variant(rules: Rules) -> tuple[str, Variant]:
    """Return the name and the rules of the Kafka model under the topic's settings."""
    # This is current Kafka with each exchange of messages merged into one step, which keeps the search short.
    base = restart_variant(rules.elr)
    # Translate Kafka's setting for unclean elections into the model's features.
    features, _ = split_settings({UNCLEAN_ELECTION: str(rules.unclean)}, {}, base)
    return merged_name(CURRENT.variant_name(rules.elr)), base.changed(features)


def _choose_bounds(initial: Initial, rules: Rules) -> Bounds:
    """Return bounds that fit the initial state, with room for a few more records and elections."""
    # Fencing the brokers that the controller still believes alive can take one leader epoch each.
    fencing_epochs = 0 if initial.leader is None else len(initial.replicas) - len(initial.fenced)
    record_count = len(initial.offsets)  # this property maps each distinct record in the logs to its offset
    return Bounds(
        replicas=len(initial.replicas),
        log_size=max(len(replica.log) for replica in initial.replicas) + RECORDS,
        records=record_count + RECORDS,
        epochs=initial.leader_epoch + 1 + fencing_epochs + EPOCHS,
        min_insync=rules.min_isr,
    )


# The state


def _build_initial_state(
    diagnosis: Diagnosis, partition: Partition, registration: Registration, rules: Rules
) -> Initial:
    """Cut the logs into blocks, and describe the replicas and the controller with a record for each block."""
    offsets = _choose_record_boundaries(diagnosis, partition)
    # `Ranks` has sorted offsets and epochs, and numbers each by its position. Cutting the logs needs only the offsets.
    # The blocks then show which epochs remain, so the complete `ranks` are built afterwards.
    logs = {broker: partition.blocks(broker, Ranks(offsets, ())) for broker in partition.replicas}
    # `loaded_epochs` is the epoch cache as a broker would have it after loading the log.
    caches = {
        broker: _round_epoch_starts(loaded_epochs(replica), offsets) for broker, replica in partition.replicas.items()
    }
    cached_epochs = {epoch for cache in caches.values() for epoch, _ in cache}
    logged_epochs = {block.epoch for log in logs.values() for block in log}
    ranks = Ranks(offsets, tuple(sorted({registration.leader_epoch, *cached_epochs, *logged_epochs})))
    # A record's id in the model is its index in this list, so equal blocks on different brokers get the same id.
    record_keys = sorted({_record_key(block) for log in logs.values() for block in log})

    def build_replica(broker: int) -> InitialReplica:
        # `vouched` is the stored high watermark, capped at the log's end. A clean shutdown matters only with an ELR.
        return InitialReplica(
            log=tuple((record_keys.index(_record_key(block)), ranks.epoch(block.epoch)) for block in logs[broker]),
            high_watermark=ranks.offset(max(partition.replicas[broker].vouched, offsets[0])),
            epoch_cache=tuple((ranks.epoch(epoch), ranks.offset(start)) for epoch, start in caches[broker]),
            clean=rules.elr and diagnosis.clean[broker],
        )

    return replace(
        _build_controller_state(diagnosis.unfenced, registration, rules),
        replicas=tuple(map(build_replica, registration.replicas)),
        leader_epoch=ranks.epoch(registration.leader_epoch),
        committed=tuple(record_keys.index(record_key) for record_key in _list_committed_records(diagnosis, logs)),
    )


def _build_controller_state(unfenced: Sequence[int], registration: Registration, rules: Rules) -> Initial:
    """Return the controller's part of the state, except for the leader epoch."""
    has_leader = registration.leader != NO_LEADER
    positions = {broker: number for number, broker in enumerate(registration.replicas)}
    eligible: tuple[int, ...] = ()
    last_leader: int | None = None
    if rules.elr:
        eligible = tuple(sorted(positions[broker] for broker in registration.elr))
        # Kafka stores the last known leader as a list. It counts only with an ELR, and while nobody leads.
        if not has_leader and len(registration.last_known) == 1:
            last_leader = positions[registration.last_known[0]]
    return Initial(
        replicas=(),
        leader=positions[registration.leader] if has_leader else None,
        isr=tuple(sorted(positions[broker] for broker in registration.isr)),
        eligible=eligible,
        last_leader=last_leader,
        fenced=tuple(number for broker, number in positions.items() if broker not in unfenced),
    )


def _record_key(block: Block) -> tuple[int, int]:
    """Identify a block's records by their first offset and the lowest broker that has the same records."""
    return block.start, block.source


def _list_committed_records(diagnosis: Diagnosis, logs: Mapping[int, Sequence[Block]]) -> list[tuple[int, int]]:
    """List the committed records. Diverged logs can each have their own at the same offset."""
    # A block is committed if it overlaps a committed range of records that its broker holds.
    return sorted(
        {
            _record_key(block)
            for span in diagnosis.spans
            if span.is_committed
            for broker in span.holders
            for block in logs[broker]
            if span.start < block.end and block.start < span.end
        }
    )


# Reducing the logs to few records


def _choose_record_boundaries(diagnosis: Diagnosis, partition: Partition) -> tuple[int, ...]:
    """Return the offsets at which the model's records begin and end, starting at the highest log start offset.

    They are chosen from `partition.ranks.offsets`, which has every offset where a log or an epoch begins, a log ends,
    two logs diverge or a high watermark lies. Where all logs are equal, only a high watermark makes a boundary.
    """
    replicas = partition.replicas.values()
    common_start = max(replica.start for replica in replicas)
    longest_end = max(replica.log.end for replica in replicas)
    if min(replica.log.end for replica in replicas) < common_start:
        raise _refusal(diagnosis, "a log ends before another begins", _NO_SPEC_ADVICE)
    # Say that broker 4 has deleted everything below 100, so that the model begins there. Broker 7's copies of those
    # records have no span, and can be ignored. But if broker 7 has different committed records from 80 on, those do
    # have a span, and leaving them out of the model would hide their loss.
    if any(span.is_committed and span.start < common_start for span in diagnosis.spans):
        raise _refusal(diagnosis, "its logs diverge below a log start offset", _NO_SPEC_ADVICE)
    shared_end = _find_shared_end(partition, common_start)
    # `vouched` is a replica's high watermark, and `diagnosis.committed` is the end of the committed offsets.
    watermarks = {replica.vouched for replica in replicas}
    candidates = {*partition.ranks.offsets, diagnosis.committed}
    return (
        common_start,
        *sorted(
            offset
            for offset in candidates
            if common_start < offset <= longest_end and (offset >= shared_end or offset in watermarks)
        ),
    )


def _find_shared_end(partition: Partition, common_start: int) -> int:
    """Return the offset up to which all replicas have the same records and the same epoch entries."""
    brokers = partition.replicas
    shared_end = min(partition.same_until(broker, peer) for broker in brokers for peer in brokers)
    # The model gets the epochs of the records as a log, and the loaded epochs as an epoch cache. Merging blocks would
    # hide a difference in either, which can change a truncation. So if any lists differ, nothing counts as shared.
    epoch_lists = [epochs for replica in brokers.values() for epochs in (replica.epochs, loaded_epochs(replica))]
    # Compare the lists only from `common_start` on, since the replicas may have deleted different amounts below it.
    starts = (common_start, *(offset for offset in partition.ranks.offsets if offset > common_start))
    distinct_prefixes = {
        _round_epoch_starts([(epoch, start) for epoch, start in epochs if start < shared_end], starts)
        for epochs in epoch_lists
    }
    return shared_end if len(distinct_prefixes) == 1 else common_start


def _round_epoch_starts(epochs: Sequence[tuple[int, int]], offsets: Sequence[int]) -> Epochs:
    """Round each epoch's start down to one of `offsets`, or up to the first. At each offset, the last epoch counts."""
    in_force = {offsets[max(bisect_right(offsets, start) - 1, 0)]: epoch for epoch, start in epochs}
    return tuple((epoch, start) for start, epoch in in_force.items())
