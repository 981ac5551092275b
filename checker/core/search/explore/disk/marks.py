"""`Mark`, the record of how far a sharded breadth-first search has come.

The store makes a new mark after each round of work. A checkpoint saves some marks as lines of JSON, and resumes from
the last. The names of the fields are the keys of that JSON, so they must not change.
"""

from __future__ import annotations

import json
from dataclasses import asdict, dataclass
from typing import Any, Final

#: The version of the checkpoint format. It covers the files, the choice of a state's representative under symmetry, and
#: the hash that assigns states to shards. Raise it, and migrate, when any of these changes.
FORMAT: Final = "2"


@dataclass(frozen=True, slots=True)
class Mark:
    """How far a search is. States are numbered in the order in which they were found.

    levels        the first state of each level, up to the level that is being expanded
    cursor        the next state to expand
    end           the state after the last state of that level
    states        the number of states
    words         the size of a state, in 64-bit words
    kept          the number of states in each shard of the visited set
    steps_taken   how many successors each step generated
    first         for each predicate (an invariant, or a condition to reach), the first state that violated or
                  reached it, or -1
    whole         in one process of a distributed search, the progress of the whole search as JSON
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
            **{f"states-{number}": state_bytes * shard_size for number, shard_size in enumerate(self.kept)},
            f"frontier-{self.start}": state_bytes * (self.end - self.start),
        }

    @classmethod
    def read(cls, written: bytes) -> Mark:
        """Parse the line of JSON that `written` gives."""
        fields = json.loads(written).items()
        values: dict[str, Any] = {name: tuple(value) if isinstance(value, list) else value for name, value in fields}
        return cls(**values)

    @property
    def start(self) -> int:
        """The first state of the level being expanded."""
        return self.levels[-1]

    @property
    def unseen(self) -> int:
        """The bit mask of the predicates that no state has violated or reached yet."""
        return sum(1 << predicate for predicate, first_state in enumerate(self.first) if first_state < 0)
