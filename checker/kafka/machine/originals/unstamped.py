"""Describes the machine of 0.6.0, whose copies have no stamp. It names no actors, so its shortcuts are not checked."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker.kafka.machine.originals.description import (
    MACHINES_FOLDER,
)
from tidegauge.checker.kafka.machine.originals.small import SMALL

UNSTAMPED: Final = replace(
    SMALL,
    name="unstamped",
    path=MACHINES_FOLDER / "earlier/replication.py",
    shortcuts=(),
    forgets_requests={},
    is_typed=False,
    has_any_cluster_proof=False,
    has_epoch_history=False,
    hints_from=SMALL.name,
)
