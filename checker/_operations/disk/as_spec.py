"""The data of stopped brokers as the initial state of a spec: `check` explores every order of restarts and elections
from there.

What no rule and no replica can tell apart is one record of the model; the history that all logs share is one, too.
Epochs and offsets become ranks, and replicas are A, B, C in the order of the assignment.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from tidegauge.checker._base.text import listed
from tidegauge.checker._kafka.spec.settings import split_settings
from tidegauge.checker._kafka.spec.source import KafkaSource
from tidegauge.checker._kafka.spec.traits import merged_name
from tidegauge.checker._operations.configuration import UNCLEAN_ELECTION
from tidegauge.checker._operations.disk.cluster import Registration
from tidegauge.checker._operations.disk.elections import Rules, restart_variant
from tidegauge.checker._operations.disk.findings import Diagnosis
from tidegauge.checker._operations.disk.judgements import CORRUPT, HOLE, LEFTOVER_ELR, brokers_text
from tidegauge.checker._operations.disk.metadata_records import NO_LEADER
from tidegauge.checker._operations.disk.partitions import Block, Partition, Ranks
from tidegauge.checker._operations.disk.replicas import Epochs, loaded_epochs
from tidegauge.checker._operations.disk.wording import settings_text
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.render import spec_text
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import Bounds, Initial, InitialReplica, Variant
from tidegauge.model.kafka.releases import CURRENT
from tidegauge.model.language.domains import individual_name

INVARIANTS: Final = ("NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark")
#: If no replica can lead, nothing is lost, and the result is vacuous.
REACHABLE: Final = ("LeaderAtWork",)
#: How many leader epochs may follow once every broker has been missed, and how many records.
EPOCHS = 2
RECORDS = 1
_REPORT: Final = "The model has no such state; run without --spec"


def disk_spec(diagnosis: Diagnosis) -> str:
    """The text of the spec. Raises `UsageError` for a partition of which too little is known."""
    partition = diagnosis.partition
    rules = diagnosis.rules
    if partition is None:
        raise _too_little(diagnosis, "it could not be analysed", "Run without --spec to see why")
    if rules is None:
        raise _too_little(diagnosis, "its metadata is missing", "Add the controllers' directories")
    now = diagnosis.history[-1].registration
    if not {*now.isr, *now.elr, *now.last_known, now.leader} <= {*now.replicas, NO_LEADER}:
        raise _too_little(diagnosis, "its metadata is inconsistent", "Add the controllers' directories")
    if missing := tuple(broker for broker in now.replicas if broker not in partition.replicas):
        raise _too_little(
            diagnosis, f"no directory of {brokers_text(missing)} has it", "Add the directories of all its brokers"
        )
    if max(partition.ranks.epochs, default=0) > now.leader_epoch:
        raise _too_little(diagnosis, "a log is ahead of the metadata", "Add the controllers' directories")
    if any(not span.holders for span in diagnosis.spans) or all(each.is_absent for each in partition.replicas.values()):
        raise _too_little(diagnosis, "its records are already lost", _REPORT)
    if diagnosis.offline or any(each.kind in (HOLE, CORRUPT) for each in diagnosis.judgements):
        raise _too_little(diagnosis, "a log has a hole, is corrupt or is offline", _REPORT)
    if any(each.kind is LEFTOVER_ELR and each.brokers for each in diagnosis.judgements):
        raise _too_little(diagnosis, "it still has an ELR, although ELR is off", _REPORT)
    assigned = replace(partition, replicas={broker: partition.replicas[broker] for broker in now.replicas})
    initial = _initial(diagnosis, assigned, now, rules)
    name, variant = _variant(rules)
    source = KafkaSource(name, variant, _bounds(initial, rules), initial=initial)
    names = listed([f"{individual_name(number)} is broker {broker}" for number, broker in enumerate(now.replicas)])
    spec = Spec(diagnosis.name, source, invariants=INVARIANTS, reachable=REACHABLE)
    assumed = settings_text(rules, [other for other, _ in diagnosis.alternatives])
    return spec_text(spec, f"{diagnosis.name} as it was found: {names}{assumed and f'; assuming {assumed}'}", {})


def _too_little(diagnosis: Diagnosis, why: str, instead: str) -> UsageError:
    return UsageError(f"{diagnosis.name} cannot be made a spec: {why}", instead=instead)


def _variant(rules: Rules) -> tuple[str, Variant]:
    """The model's rules under the topic's settings."""
    base = restart_variant(rules.elr)
    features, _ = split_settings({UNCLEAN_ELECTION: str(rules.unclean)}, {}, base)
    return merged_name(CURRENT.variant_name(rules.elr)), base.changed(features)


def _bounds(initial: Initial, rules: Rules) -> Bounds:
    missed = 0 if initial.leader is None else len(initial.replicas) - len(initial.fenced)
    return Bounds(
        replicas=len(initial.replicas),
        log_size=max(len(replica.log) for replica in initial.replicas) + RECORDS,
        records=len(initial.offsets) + RECORDS,
        epochs=initial.leader_epoch + 1 + missed + EPOCHS,
        min_insync=rules.min_isr,
    )


# The state


def _initial(diagnosis: Diagnosis, partition: Partition, now: Registration, rules: Rules) -> Initial:
    offsets = _offsets(diagnosis, partition)
    logs = {broker: partition.blocks(broker, Ranks(offsets, ())) for broker in partition.replicas}
    caches = {broker: _rounded(loaded_epochs(replica), offsets) for broker, replica in partition.replicas.items()}
    known = {epoch for cache in caches.values() for epoch, _ in cache}
    written = {block.epoch for log in logs.values() for block in log}
    ranks = Ranks(offsets, tuple(sorted({now.leader_epoch, *known, *written})))
    contents = sorted({_content(block) for log in logs.values() for block in log})

    def replica(broker: int) -> InitialReplica:
        return InitialReplica(
            log=tuple((contents.index(_content(block)), ranks.epoch(block.epoch)) for block in logs[broker]),
            high_watermark=ranks.offset(max(partition.replicas[broker].vouched, offsets[0])),
            epoch_cache=tuple((ranks.epoch(epoch), ranks.offset(start)) for epoch, start in caches[broker]),
            clean=rules.elr and diagnosis.clean[broker],
        )

    return replace(
        _registered(diagnosis.unfenced, now, rules),
        replicas=tuple(map(replica, now.replicas)),
        leader_epoch=ranks.epoch(now.leader_epoch),
        committed=tuple(contents.index(content) for content in _committed(diagnosis, logs)),
    )


def _registered(unfenced: Sequence[int], now: Registration, rules: Rules) -> Initial:
    """What the controller knew, but for the epoch."""
    leads = now.leader != NO_LEADER
    last = now.last_known if rules.elr and not leads and len(now.last_known) == 1 else ()
    place = {broker: number for number, broker in enumerate(now.replicas)}
    return Initial(
        replicas=(),
        leader=place[now.leader] if leads else None,
        isr=tuple(sorted(place[broker] for broker in now.isr)),
        eligible=tuple(sorted(place[broker] for broker in now.elr)) if rules.elr else (),
        last_leader=place[last[0]] if last else None,
        fenced=tuple(number for broker, number in place.items() if broker not in unfenced),
    )


def _content(block: Block) -> tuple[int, int]:
    """What tells the records of two blocks apart."""
    return block.start, block.source


def _committed(diagnosis: Diagnosis, logs: Mapping[int, Sequence[Block]]) -> list[tuple[int, int]]:
    """The committed records of every lineage."""
    return sorted(
        {
            _content(block)
            for span in diagnosis.spans
            if span.is_committed
            for broker in span.holders
            for block in logs[broker]
            if span.start < block.end and block.start < span.end
        }
    )


# In as few records as will do


def _offsets(diagnosis: Diagnosis, partition: Partition) -> tuple[int, ...]:
    """Where records of the model begin and end. The first is what every broker still has; where all are the same, only
    high watermarks matter."""
    replicas = partition.replicas.values()
    first = max(each.start for each in replicas)
    longest = max(each.log.end for each in replicas)
    if min(each.log.end for each in replicas) < first:
        raise _too_little(diagnosis, "a log ends before another begins", _REPORT)
    if any(span.is_committed and span.start < first for span in diagnosis.spans):
        raise _too_little(diagnosis, "its logs diverge below a log start offset", _REPORT)
    same = _same_until(partition, first)
    marks = {each.vouched for each in replicas}
    every = {*partition.ranks.offsets, diagnosis.committed}
    return (first, *sorted(at for at in every if first < at <= longest and (at >= same or at in marks)))


def _same_until(partition: Partition, first: int) -> int:
    """Up to where all replicas have the same records, and know the same of epochs."""
    brokers = partition.replicas
    same = min(partition.same_until(one, other) for one in brokers for other in brokers)
    known = [epochs for each in brokers.values() for epochs in (each.epochs, loaded_epochs(each))]
    starts = (first, *(at for at in partition.ranks.offsets if at > first))
    below = {_rounded([entry for entry in epochs if entry[1] < same], starts) for epochs in known}
    return same if len(below) == 1 else first


def _rounded(epochs: Sequence[tuple[int, int]], offsets: Sequence[int]) -> Epochs:
    """The same epochs, each from the offset at or before its start; of several there, the last is in force."""
    in_force = {offsets[max(bisect_right(offsets, start) - 1, 0)]: epoch for epoch, start in epochs}
    return tuple((epoch, start) for start, epoch in in_force.items())
