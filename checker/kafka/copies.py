"""Gives a spec's `MachineEdits`. The code for machines is loaded only once a spec has one."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of

if TYPE_CHECKING:
    from tidegauge.checker.kafka.machine.edits import MachineEdits


def find_edits(spec: Spec) -> MachineEdits | None:
    """Return how a user's copy of a machine differs from its original, or None for any other spec."""
    return cast("MachineEdits | None", traits_of(spec.protocol_source).edits())


def get_edits(spec: Spec) -> MachineEdits:
    edits = find_edits(spec)
    assert edits is not None
    return edits
