"""Marks: how far a search over shards is, in a few numbers."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from typing import Any


@dataclass(frozen=True, slots=True)
class Mark:
    """How far a search is, between two rounds. States are numbered in the order in which they were found.

    `levels` are the first states of all levels up to the one being expanded, `cursor` is the next state to expand, and
    `end` the one after the last of that level. There are so many `states`, each has so many `words`, and each shard
    keeps so many of them. Then successors by step, and the first state that met each predicate, -1 for none. Where this
    is one part of a search on a cluster, `whole` says how far all of it is (`coordinator.py`).
    """

    levels: tuple[int, ...]
    cursor: int
    end: int
    states: int
    words: int
    kept: tuple[int, ...]
    steps_taken: tuple[int, ...]
    first: tuple[int, ...]
    whole: str = ""

    @property
    def written(self) -> bytes:
        """As JSON, in one line."""
        return json.dumps(asdict(self)).encode()

    @classmethod
    def read(cls, written: bytes) -> Mark:
        """One that was written."""
        found = json.loads(written).items()
        values: dict[str, Any] = {name: tuple(value) if isinstance(value, list) else value for name, value in found}
        return cls(**values)

    @property
    def start(self) -> int:
        """The first state of the level being expanded."""
        return self.levels[-1]

    @property
    def unseen(self) -> int:
        """Bit mask of the predicates that no state has met."""
        return sum(1 << predicate for predicate, first in enumerate(self.first) if first < 0)
