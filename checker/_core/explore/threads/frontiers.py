"""The frontiers of a search over shards: the states of the level being expanded, and those of the next one.

Kernels find a state by its number, in the order in which states were found. So addresses are those that state 0 would
have if all states were there.
"""

from __future__ import annotations

from typing import TypeAlias

from tidegauge.checker._core.explore.core.arrays import WORD
from tidegauge.checker._core.explore.disk.columns import Column, Storage
from tidegauge.checker._core.explore.disk.marks import Mark


class LevelsInShard:
    """In the rows of the one shard that there is: these are in that order."""

    def __init__(self, rows: Column) -> None:
        self._rows = rows

    @property
    def expanded(self) -> int:
        """The address of state 0, for the level that is being expanded."""
        return self._rows.address

    def found(self, states: int) -> int:  # noqa: ARG002  # the shard has reserved that space
        """The address of state 0, for the next level."""
        return self._rows.address

    def state(self, number: int) -> tuple[int, ...]:
        """The words of a state that is being expanded."""
        return self._rows.row(number)

    def number(self, rows: Column, row: int, found: range) -> int:  # noqa: ARG002  # it is that of the row
        """The number of a state that the shard has in a row."""
        return row

    def begin(self, end: int) -> None:
        """Nothing has to be moved for another level."""

    def cool(self, at: Mark) -> None:
        """All is in memory."""


class LevelsInColumns:
    """In a column each, to which they are copied from the buckets of all shards."""

    def __init__(self, storage: Storage, words: int, at: Mark) -> None:
        """With what the storage has kept of them. OSError if the system refuses."""
        self._storage = storage
        self._start = at.start
        self._end = at.end
        self._this, self._next = (storage.column(_name(start), WORD, words) for start in (at.start, at.end))

    def write(self, states: int, words: int) -> None:
        """Expand this many states first, whose words are at an address."""
        self._this.write(states, words)

    @property
    def expanded(self) -> int:
        """The address of state 0, for the level that is being expanded."""
        return self._this.address - self._start * self._this.row_bytes

    def found(self, states: int) -> int:
        """The address of state 0 for the next level, with capacity for this many states; OSError if there is no
        space."""
        self._next.make_room(states - self._end)
        return self._next.address - self._end * self._next.row_bytes

    def state(self, number: int) -> tuple[int, ...]:
        """The words of a state that is being expanded."""
        return self._this.row(number - self._start)

    def number(self, rows: Column, row: int, found: range) -> int:
        """The number of a state that a shard has in a row. It is one of those of the next level that were `found`."""
        return self._end + self._next.find(rows.row(row), found.start - self._end, found.stop - self._end)

    def begin(self, end: int) -> None:
        """Expand the next level. What is found then has numbers from `end` on."""
        self._this, self._next = self._next, self._storage.renewed(self._this, _name(end))
        self._start = self._end
        self._end = end

    def cool(self, at: Mark) -> None:
        """Neither the states already expanded nor those found for the next level are read for now."""
        self._this.cool(0, at.cursor - at.start)
        self._next.cool(0, at.states - at.end)


Levels: TypeAlias = "LevelsInShard | LevelsInColumns"


def _name(start: int) -> str:
    """Of the column with the level that begins with a state."""
    return f"frontier-{start}"
