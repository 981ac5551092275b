"""Wraps a `Protocol` object in a spec, so that it can be checked without a spec file.

A spec normally names a file, from which the protocol is built (staged) on demand. `tidegauge.check` and the pytest
plugin also accept a protocol that is already built, for example in a notebook.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from tidegauge.checker.options import SEARCH
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.checker.spec.spec import Spec
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.language.protocol import Protocol


@dataclass(frozen=True)
class StagedSource(UserSource):
    """A source that returns a ready protocol. It has no file, and so offers no code and no helper names to queries.

    The base class is the recipe for a user's protocol. These overrides replace its methods that would read the file.
    """

    staged: Protocol | None = None

    @property
    def code(self) -> tuple[Path, ...]:
        return ()

    def protocol(self) -> Protocol:
        assert self.staged is not None
        return self.staged

    def _may_use_full_model(self) -> bool:
        return bool(self.protocol()._context)  # which has the features

    def _file_globals(self, _staged: Protocol) -> dict[str, Any]:
        return {}

    def names(self) -> dict[str, Any]:
        return {}


def spec_of(protocol: Protocol) -> Spec:
    """Return a spec that checks all invariants, liveness properties and reachability conditions of the protocol.

    If a spec has built the protocol, return that at the same bounds, since only it can build the harsher versions.
    """
    spec: Spec
    for spec in protocol._specs:
        with suppress(TidegaugeError):  # its files may have changed since, or be gone
            if spec.protocol() == protocol:
                return replace(spec, method=SEARCH) if spec.method == ALL_SIZES else spec
    # The path and the function's name are placeholders, since nothing is run.
    source = StagedSource(protocol.name, Path(), "", staged=protocol)
    # A spec lists liveness properties (`progress`) among its invariants. Witnesses are conditions to be reached.
    property_names = tuple(predicate.name for predicate in (*protocol.invariants, *protocol.progress))
    return Spec(protocol.name, source, invariants=property_names, reachable=protocol.witness_names)
