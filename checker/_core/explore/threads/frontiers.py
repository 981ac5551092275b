"""The frontiers of a search over shards: the states of the level being expanded, and those of the next one.

Kernels index a frontier by a state's number in the whole search. So they are given the address that state 0 would have
if the frontier held all states.

A *shard* is a part of the visited states, and a `Column` is an array of rows in memory or in a file. The two classes
have the same methods, and a store uses one or the other. A `Mark` says how far the search is: the level that is being
expanded has the states from `start` up to `end`, and the next one those from there up to `states`.
"""

from __future__ import annotations

from typing import TypeAlias

from tidegauge.checker._core.explore.core.arrays import WORD
from tidegauge.checker._core.explore.disk.columns import Column, Storage
from tidegauge.checker._core.explore.disk.marks import Mark


class LevelsInShard:
    """The frontiers of a store with one shard. Its rows are already in order, so they serve as both frontiers."""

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
        """Begin the next level, for which nothing has to move."""

    def cool(self, at: Mark) -> None:
        """Do nothing, since this store is in memory."""


class LevelsInColumns:
    """The frontiers of a store with several shards. Each is a column, into which new states are copied in order."""

    def __init__(self, storage: Storage, words: int, at: Mark) -> None:
        """Open the two columns, with any rows that the storage has kept. Raises `OSError` if the system refuses."""
        self._storage = storage
        self._start = at.start
        self._end = at.end
        self._this, self._next = (storage.column(_name(start), WORD, words) for start in (at.start, at.end))

    def write(self, states: int, words: int) -> None:
        """Fill the first frontier with this many states, copied from the address `words`."""
        self._this.write(states, words)

    @property
    def expanded(self) -> int:
        """The address of state 0, for the level that is being expanded."""
        return self._this.address - self._start * self._this.row_bytes

    def found(self, states: int) -> int:
        """The address of state 0 for the next level, with room up to state number `states`. May raise `OSError`."""
        self._next.make_room(states - self._end)
        return self._next.address - self._end * self._next.row_bytes

    def state(self, number: int) -> tuple[int, ...]:
        """The words of a state that is being expanded."""
        return self._this.row(number - self._start)

    def number(self, rows: Column, row: int, found: range) -> int:
        """The number of the state in a shard's row, which must be among the states `found` for the next level."""
        return self._end + self._next.find(rows.row(row), found.start - self._end, found.stop - self._end)

    def begin(self, end: int) -> None:
        """Begin to expand the next level. The states that it finds are numbered from `end`."""
        renewed = self._storage.renewed(self._this, _name(end))
        self._this = self._next
        self._next = renewed
        self._start = self._end
        self._end = end

    def cool(self, at: Mark) -> None:
        """Release the memory of the states that are already expanded, and of those found for the next level."""
        self._this.cool(0, at.cursor - at.start)
        self._next.cool(0, at.states - at.end)


Levels: TypeAlias = "LevelsInShard | LevelsInColumns"


def _name(start: int) -> str:
    """The name of the column for the level that begins with this state."""
    return f"frontier-{start}"
