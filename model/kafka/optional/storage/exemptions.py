"""Lets a spec narrow which replicas the invariants excuse for lacking a record that retention has deleted.

By default, one follower's deletion excuses every replica, even a leader that has lost the record and written another in
its place. With `past-log-start`, a replica is excused only if its own log starts after the record.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.core.state import Replica, State
from tidegauge.model.kafka.extension.assembly import Model
from tidegauge.model.kafka.extension.features import Feature
from tidegauge.model.language import Number, Truth, all_of

FEATURES: Final = (
    Feature(
        "excused_replicas",
        ("all", "past-log-start"),
        "which replicas the invariants allow to lack a record that one has deleted",
        ("retention=delete with compaction=none with tiering=none",),
    ),
)


def _has_deleted(state: State, replica: Replica, offset: Number | int, record: Number) -> Truth:
    return all_of(state.deleted_records.has(record), offset < state.replicas[replica].log_start)


def install(model: Model) -> None:
    if model.features.excused_replicas == "past-log-start":
        model.override("_may_lack", _has_deleted)
