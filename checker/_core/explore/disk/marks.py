"""Marks: the progress of a search over shards, in a few numbers."""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from typing import Any, Final

#: The version of the checkpoint format. It covers the files, the choice of an orbit's representative and the hash that
#: assigns states to shards: raise it, and migrate, when one of them changes.
FORMAT: Final = "2"


@dataclass(frozen=True, slots=True)
class Mark:
    """How far a search is, between two rounds. States are numbered in the order in which they were found.

    `levels` are the first states of all levels up to the one being expanded, `cursor` is the next state to expand, and
    `end` the one after the last of that level. `states` is the number of states and `words` the size of each; then
    comes the number that each shard keeps. Then successors by step, and the first state that met each predicate, -1 for
    none. Where this is one part of a search on a cluster, `whole` says how far all of it is (`coordinator.py`).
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
    checksums: tuple[int, ...] = ()  # one for each of `sizes`; format 1 has none

    @property
    def written(self) -> bytes:
        """As JSON, in one line."""
        fields = asdict(self)
        if not self.checksums:
            del fields["checksums"]
        return json.dumps(fields).encode()

    @property
    def sizes(self) -> dict[str, int]:
        """The files that this mark needs, and how many bytes of each."""
        state = 8 * self.words
        return {
            "parents": 4 * self.states,
            "steps": 2 * self.states,
            **{f"states-{number}": state * kept for number, kept in enumerate(self.kept)},
            f"frontier-{self.start}": state * (self.end - self.start),
        }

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
