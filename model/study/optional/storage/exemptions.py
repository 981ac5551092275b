"""Lets a spec narrow which replicas the invariants excuse for lacking a record that retention has deleted.

By default, one follower's deletion excuses every replica, even a leader that has lost the record and written another in
its place. With `past-log-start`, a replica is excused only if its own log starts after the record.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.deletion import has_deleted
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.study.extension.assembly import Model

FEATURES: Final = (
    Feature(
        "excused_replicas",
        ("all", "past-log-start"),
        "which replicas the invariants allow to lack a record that one has deleted",
        ("retention=delete with compaction=none with tiering=none",),
    ),
)


def install(model: Model) -> None:
    if model.features.excused_replicas == "past-log-start":
        model.override("_may_lack", has_deleted)
