"""Answers the checker's questions about a copy from 0.6.0, with one open finding in place of the reviews of an edit."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any, Final

from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.kafka.machine.edits import MachineEdits
from tidegauge.checker.kafka.machine.implementation import Implementation
from tidegauge.checker.kafka.machine.traits import MachineTraits
from tidegauge.checker.migrations.unstamped.visible import replace_symbolic_updates
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.toml_file import Document
from tidegauge.checker.spec.traits import KeyLocator

_NOT_REVIEWED: Final = Finding(
    FindingKind.OPEN,
    "This machine names no actors, so neither what they know nor its shortcuts can be checked. "
    "Run tidegauge new NAME, and move your edits to that file.",
    requirements=(Requirement.KNOWLEDGE, Requirement.RULES, Requirement.SHORTCUTS),
)
_SUITE_WARNING: Final = (
    "a machine from 0.6.0 names no actors, so its suite expects refusals that no broker can decide. "
    "Move your edits to a copy from `tidegauge new NAME`."
)


class _UnreviewedEdits(MachineEdits):
    unreviewable = _NOT_REVIEWED

    def describe_implementation(self) -> Implementation:
        return Implementation(warnings=[_SUITE_WARNING])


class UnstampedTraits(MachineTraits):
    def edits(self) -> MachineEdits:
        return _UnreviewedEdits(self.source)

    def with_default_keys(self, document: Document) -> Document:
        """That release checked a machine only within bounds."""
        return super().with_default_keys(replace(document, data={"method": QUICK, **document.data}))

    def symbolic_form(self, fixed: Collection[str], requested: Collection[str], place: KeyLocator) -> tuple[Any, Any]:
        form, least_values = super().symbolic_form(fixed, requested, place)
        actions = [*map(replace_symbolic_updates, form.action_functions)]
        return replace(form, action_functions=actions), least_values
