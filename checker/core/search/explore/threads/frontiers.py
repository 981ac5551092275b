"""Stores the two frontiers of a sharded breadth-first search: the level that is being expanded, and the next level.

`ShardedStore` divides its visited states among shards by hash, which loses their order. So it also keeps both levels in
order, each in a `Column`, an array in memory or in a file. With a single shard no copy is needed. The two classes here
serve these two cases through the same methods.

Compiled code indexes a frontier by a state's number in the whole search. So it gets the address that state 0 would
have: for a level that begins with state 100, that is 100 rows before the column.

The parameter `at` is the search's progress. The current level has the states from `at.start` up to `at.end`, and the
next level goes on up to `at.states`.
"""

from __future__ import annotations

from typing import TypeAlias

from tidegauge.checker.core.search.explore.core.arrays import WORD
from tidegauge.checker.core.search.explore.disk.columns import Column, Storage
from tidegauge.checker.core.search.explore.disk.marks import Mark


class LevelsInShard:
    """The frontiers of a store with one shard. Its rows are already in order, so they serve as both frontiers."""

    def __init__(self, rows: Column) -> None:
        self._rows = rows

    @property
    def expanded(self) -> int:
        """The address of state 0, for the level that is being expanded."""
        return self._rows.address

    def found(self, states: int) -> int:  # noqa: ARG002  # the shard has reserved that space
        """Return the address of state 0, for the next level."""
        return self._rows.address

    def state(self, number: int) -> tuple[int, ...]:
        """Return the words of a state that is being expanded."""
        return self._rows.row(number)

    def number(self, rows: Column, row: int, found: range) -> int:  # noqa: ARG002  # it is that of the row
        """Return the number of a state that the shard has in a row."""
        return row

    def begin(self, end: int) -> None:
        """Begin the next level, for which nothing has to move."""

    def cool(self, at: Mark) -> None:
        """Release no memory, since a store with one shard has no files to page out to."""


class LevelsInColumns:
    """The frontiers of a store with several shards. Each is a column, into which new states are copied in order."""

    def __init__(self, storage: Storage, words: int, at: Mark) -> None:
        """Open the two columns, with any rows that a checkpoint has. Raise `OSError` if the system refuses."""
        self._storage = storage
        self._start = at.start
        self._end = at.end
        self._current_level, self._next_level = (
            storage.column(_name_column(start), WORD, words) for start in (at.start, at.end)
        )

    def write(self, states: int, words: int) -> None:
        """Fill the first frontier with this many states, copied from the address `words`."""
        self._current_level.write(states, words)

    @property
    def expanded(self) -> int:
        """The address of state 0, for the level that is being expanded."""
        return self._current_level.address - self._start * self._current_level.row_bytes

    def found(self, states: int) -> int:
        """The address of state 0 for the next level, with room up to state number `states`. May raise `OSError`."""
        self._next_level.make_room(states - self._end)
        return self._next_level.address - self._end * self._next_level.row_bytes

    def state(self, number: int) -> tuple[int, ...]:
        """Return the words of a state that is being expanded."""
        return self._current_level.row(number - self._start)

    def number(self, rows: Column, row: int, found: range) -> int:
        """The number of the state in a shard's row, which must be among the states `found` for the next level."""
        # A shard does not know its states' numbers, so look for the same words in the next level.
        return self._end + self._next_level.find(rows.row(row), found.start - self._end, found.stop - self._end)

    def begin(self, end: int) -> None:
        """Begin to expand the next level. The states that it finds are numbered from `end`."""
        # The storage reuses the finished level's column, unless it is a checkpoint, which opens a new file.
        fresh_column = self._storage.renewed(self._current_level, _name_column(end))
        self._current_level = self._next_level
        self._next_level = fresh_column
        self._start = self._end
        self._end = end

    def cool(self, at: Mark) -> None:
        """Release the memory of the states that are already expanded, and of those found for the next level."""
        self._current_level.cool(0, at.cursor - at.start)
        self._next_level.cool(0, at.states - at.end)


Levels: TypeAlias = "LevelsInShard | LevelsInColumns"


def _name_column(start: int) -> str:
    """Return the name of the column for the level that begins with this state."""
    return f"frontier-{start}"
