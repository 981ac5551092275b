"""Validates the initial state that a spec gives under `[initial]`.

The state must be consistent in itself, fit the bounds, and use only variables that the chosen variant of Kafka has.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.language.domains import individual_name
from tidegauge.model.study.core.initial import Initial, InitialReplica
from tidegauge.model.study.extension.features import Features


def want_possible(initial: Initial, variant: Features, bounds: Bounds) -> None:
    """Raise `UsageError` for the first problem. The error's key names the field, such as `isr` or `A.log`."""
    for problem in _find_problems(initial, variant, bounds):
        raise problem


def _find_problems(initial: Initial, variant: Features, bounds: Bounds) -> Iterator[UsageError]:
    if variant.controller != "kraft" or variant.crash == "none" or variant.acks == "unobserved":
        what = "[initial] needs the KRaft controller, crashes and acknowledgements"
        yield _error("", what, "Name one of the variants kraft/…")
    if len(initial.replicas) != bounds.replicas:
        what = f"the initial state has {len(initial.replicas)} replicas, and the bounds {bounds.replicas}"
        yield _error("", what, "Say what each replica has")
    yield from _controller_problems(initial, variant, bounds)
    yield from _record_problems(initial, bounds)
    # Replicas are numbered here, and `individual_name` gives the names A, B, … that a spec uses.
    for number, replica in enumerate(initial.replicas):
        yield from _replica_problems(individual_name(number), replica, initial.leader_epoch, variant, bounds)


def _controller_problems(initial: Initial, variant: Features, bounds: Bounds) -> Iterator[UsageError]:
    if initial.leader_epoch >= bounds.epochs:
        what = f"the leader epoch is {initial.leader_epoch}, and the bounds have {bounds.epochs} epochs"
        yield _error("leader_epoch", what, f"Epochs count from 0: set epochs = {initial.leader_epoch + 1} or more")
    if initial.leader is not None and (initial.leader not in initial.isr or initial.leader in initial.fenced):
        yield _error("leader", "the leader is fenced or not in the ISR", "Remove the line if there is no leader")
    if initial.eligible and not variant.has_eligible_replicas:
        yield _error("eligible", "the rules of this variant have no eligible leader replicas", "Remove the line")
    for key in ("removed", "adding"):
        if getattr(initial, key) and variant.reassignment == "none":
            yield _error(key, "replicas are not reassigned in this variant", "Set reassignment = fenced")
    if set(initial.removed) & set(initial.isr):
        yield _error("removed", "a replica is both removed and in the ISR", "Remove it from one of the two")
    if set(initial.eligible) & set(initial.isr):
        yield _error("eligible", "a replica is both in the ISR and eligible", "Eligible are those outside the ISR")
    if initial.last_leader is not None and not variant.has_last_leader:
        yield _error("last_leader", "the rules of this variant have no last known leader", "Remove the line")
    if initial.last_leader is not None and initial.leader is not None:
        yield _error("last_leader", "there is a leader, so there is no last known one", "Remove one of the two")


def _record_problems(initial: Initial, bounds: Bounds) -> Iterator[UsageError]:
    for number, replica in enumerate(initial.replicas):
        for offset, (record_id, _) in enumerate(replica.log):
            key = f"{individual_name(number)}.log"
            if record_id >= bounds.records:
                what = f"there is a record m{record_id}, and the bounds have {bounds.records} records"
                yield _error(key, what, f"Records count from m0: set records = {record_id + 1} or more")
            # `initial.offsets` has one offset for each record in any log, and all copies must be there.
            if initial.offsets[record_id] != offset:
                yield _error(key, f"m{record_id} is at two offsets", "Give each record a name of its own")
    for record_id in initial.committed:
        if record_id not in initial.offsets:
            yield _error("committed", f"m{record_id} is in no log", "Name records that are in one")


def _replica_problems(
    name: str, replica: InitialReplica, leader_epoch: int, variant: Features, bounds: Bounds
) -> Iterator[UsageError]:
    epochs = [epoch for _, epoch in replica.log]
    starts = dict(replica.epoch_cache)
    if len(epochs) > bounds.log_size:
        what = f"the log of {name} has {len(epochs)} records, and the bounds allow {bounds.log_size}"
        yield _error(f"{name}.log", what, f"Set log_size = {len(epochs)} or more")
    if any(next_epoch < epoch for epoch, next_epoch in pairwise(epochs)):
        yield _error(f"{name}.log", f"epochs decrease in the log of {name}", "Order the records by epoch")
    for field, known_epochs in (("log", epochs), ("epoch_cache", list(starts))):
        if max(known_epochs, default=0) > leader_epoch:
            what = f"{name} knows epoch {max(known_epochs)}, and the controller's leader epoch is {leader_epoch}"
            yield _error(f"{name}.{field}", what, "Set leader_epoch to the latest epoch")
    if max(starts.values(), default=0) > len(epochs):
        yield _error(f"{name}.epoch_cache", f"an epoch starts beyond the log end on {name}", "Remove it")
    if replica.high_watermark > len(epochs):
        what = f"the high watermark of {name} is {replica.high_watermark}, and its log ends at {len(epochs)}"
        yield _error(f"{name}.high_watermark", what, "Lower it to the log end, as a starting broker does")
    if replica.clean and variant.restart != "as-stopped":
        what = "the rules of this variant do not track clean shutdowns"
        yield _error(f"{name}.clean", what, "Set restart = as-stopped")


def _error(key: str, what: str, instead: str) -> UsageError:
    return UsageError(what, key=key, instead=instead)
