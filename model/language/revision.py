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
    # New reductions, which go before the other declarations. A `@late` condition skips a step that could have been
    # taken earlier, and a `@normaliser` resets values that nothing will read.
    added: tuple[Any, ...]
    # The names of the older normalisers that are left out.
    replaced: tuple[str, ...]
    # The names of the new lemmas, the helper invariants with which the checker proves the reductions sound.
    lemmas: tuple[str, ...]
