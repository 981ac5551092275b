"""A spec of a protocol that is staged already, such as one that was written in a notebook."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tidegauge.checker.spec.spec import Spec
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.language.protocol import Protocol


@dataclass(frozen=True)
class StagedSource(UserSource):
    """Where no file says what the protocol is."""

    staged: Protocol | None = None

    @property
    def code(self) -> tuple[Path, ...]:
        return ()

    def protocol(self) -> Protocol:
        assert self.staged is not None
        return self.staged

    def _flat_names(self, _staged: Protocol) -> dict[str, Any]:
        return {}

    def names(self) -> dict[str, Any]:
        return {}


def spec_of(protocol: Protocol) -> Spec:
    """A spec with all properties and witnesses of the protocol."""
    source = StagedSource(protocol.name, Path(), "", staged=protocol)
    names = tuple(each.name for each in (*protocol.invariants, *protocol.progress))
    return Spec(protocol.name, source, invariants=names, reachable=protocol.witness_names)
