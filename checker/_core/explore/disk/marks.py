"""Marks: the progress of a search over shards, in a few numbers.

A checkpoint resumes from its last mark. A *shard* is a part of the visited states, chosen by hash, and a *round*
expands one stretch of a level. A *predicate* is an invariant or a witness.
"""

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

    levels        the first state of each level, up to the one being expanded
    cursor        the next state to expand
    end           the state after the last one of that level
    states        the number of states
    words         the size of each
    kept          the number of states in each shard
    steps_taken   how many successors each step generated
    first         the first state that met each predicate, or -1
    whole         for one member of a cluster, how far the whole search is (`coordinator.py`)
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
        """The mark as one line of JSON."""
        fields = asdict(self)
        if not self.checksums:
            del fields["checksums"]
        return json.dumps(fields).encode()

    @property
    def sizes(self) -> dict[str, int]:
        """The files that this mark needs, and how many bytes of each."""
        state_bytes = 8 * self.words
        return {  # a parent's number takes 4 bytes, and a step's 2
            "parents": 4 * self.states,
            "steps": 2 * self.states,
            **{f"states-{number}": state_bytes * kept for number, kept in enumerate(self.kept)},
            f"frontier-{self.start}": state_bytes * (self.end - self.start),
        }

    @classmethod
    def read(cls, written: bytes) -> Mark:
        """The inverse of `written`."""
        fields = json.loads(written).items()
        values: dict[str, Any] = {name: tuple(value) if isinstance(value, list) else value for name, value in fields}
        return cls(**values)

    @property
    def start(self) -> int:
        """The first state of the level being expanded."""
        return self.levels[-1]

    @property
    def unseen(self) -> int:
        """Bit mask of the predicates that no state has met."""
        return sum(1 << predicate for predicate, first in enumerate(self.first) if first < 0)
