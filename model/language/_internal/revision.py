"""Describes a later change to the state-space reductions of a shipped model.

A search must resume from a checkpoint with the reductions that it began with. So Kafka's model lists a `Revision`
beside its older reductions, and `reductions.Stager` can build the set with or without the change.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True, slots=True)
class Revision:
    """The difference between the older and the current reductions."""

    # Serves only to name the revision.
    function: Callable[..., object]
    # New `@late` conditions and `@normaliser` functions, which go before the other declarations.
    added: tuple[Any, ...]
    # The names of the older normalisers that are left out.
    replaced: tuple[str, ...]
    # The names of the declared lemmas that are new.
    lemmas: tuple[str, ...]
