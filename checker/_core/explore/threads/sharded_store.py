"""The visited store for several workers, for rows on a disk, and for more states than memory can hold.

It does in rounds what `VisitedStore` does in one go, and answers the same questions. A *round* expands a stretch of the
frontier, in *pieces*. A piece's successors go into an *outbox*, which has a *bucket* for each shard (`shards.py`). The
store has these parts:

    _shards            the words of all states, divided by hash, each shard with its table
    _parents, _steps   how each state was first reached, by the state's number
    _levels            the frontier that is being expanded, and the next one
    _pool              the threads that run a round
    _at                the `Mark` after the last round, from which every question is answered

A round cannot stop at an exact number of states. If it passes the limit, `_cut` takes the excess back from the counts.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.cache import NO_CACHE, Cache
from tidegauge.checker._base.limits import resident_memory
from tidegauge.checker._core.explore.core.arrays import INDEX, STEP, WORD, Rows, addresses
from tidegauge.checker._core.explore.core.forecast import Disk
from tidegauge.checker._core.explore.core.visited import (
    MOST_STATES,
    NativeFunctions,
    SideBySide,
    VisitedStore,
    Yielded,
    addresses_of,
    frozen,
    successors,
)
from tidegauge.checker._core.explore.disk.columns import Storage
from tidegauge.checker._core.explore.disk.marks import Mark
from tidegauge.checker._core.explore.threads.frontiers import Levels, LevelsInColumns, LevelsInShard
from tidegauge.checker._core.explore.threads.pool import SLOTS, Done, WorkerPool
from tidegauge.checker._core.explore.threads.shards import Shard, Shards, Worker, outbox_bytes

if TYPE_CHECKING:  # see `arrays.addresses`
    import numpy as np
    from numpy.typing import NDArray

ROUND: Final = 2**19
"""The most successors that a thread generates in a round: about 40 ms of work. All tables must have room for them."""

LONGER: Final = 4
"""The largest factor by which rounds get longer, once a round is small compared with the stored states: at the end of
each round, threads wait for each other."""

BUCKETS: Final = 2**10
"""The most buckets into which a thread puts successors, so that a shard gets a few hundred at a time."""

PIECES: Final = 32
"""The most pieces of a round per thread: the output of one should fit into a processor's cache."""

SHARDS_EACH: Final = 2
"""Shards per thread: a thread that finds one busy takes another. Two threads share a single shard: its rows are in
order, so nothing has to be copied, and processing its buckets is still less than half of the work."""

SHARDS_IN_FILES: Final = 32
"""A search on disk has more shards than workers, because it saves memory by evicting the tables of whole shards."""


class ShardedStore:
    """Distinct states by number, in the order in which breadth-first search finds them; see `VisitedStore`."""

    resident: Final = 0

    def __init__(
        self,
        functions: NativeFunctions,
        visited: VisitedStore,
        levels: Sequence[int],
        most_states: int,
        *,
        threads: int,
        storage: Storage | None = None,
        cache: Cache = NO_CACHE,
    ) -> None:
        """Take over from a store that is at the end of a level, or resume from what the storage has kept.

        `levels` has the first state of each level so far. Raises `OSError` if the system refuses.
        """
        storage = storage or Storage()
        self._functions = addresses_of(functions)
        self._native = functions
        self._cache = cache
        self.capacity = min(most_states, MOST_STATES)
        self.predicates = visited.predicates
        self.faulty_step = 0
        self._map: SideBySide = ThreadPoolExecutor(threads).map if threads > 1 else map
        if storage.folder:
            shard_count = SHARDS_IN_FILES
        elif threads == 2:
            shard_count = 1
        else:
            shard_count = threads * SHARDS_EACH
        kept = storage.last.kept if storage.last else [0] * shard_count
        columns = [storage.column(f"states-{number}", WORD, functions.words, len(kept)) for number in range(len(kept))]
        shards = [
            Shard(functions, column, visited.predicates, cache, rows)
            for column, rows in zip(columns, kept, strict=True)
        ]
        self._shards = Shards(shards, self._map, threads)
        self._storage = storage
        self._parents = storage.column("parents", INDEX)
        self._steps = storage.column("steps", STEP)
        first_level_end = levels[1] if len(levels) > 1 else len(visited)
        self._initial = [visited.state(number) for number in range(first_level_end)]
        self._threads = threads
        pieces = max(4, min(PIECES, BUCKETS // len(kept)))  # each has a bucket for every shard
        self._start_pool(ROUND, pieces)
        self._others: int | None = None  # the bytes in use, apart from tables, when memory first got short
        self._warm = [self._shards.kept] * 2  # how many states each shard had at the start of the last two levels
        at = storage.last or self._taken_over(visited, tuple(levels))
        self._levels = self._levels_at(at, addresses(visited.parts[2]).words)  # the third part is its `Rows`
        if storage.last is None:
            storage.mark(at)
        self._at = at
        self.capacity = max(self.capacity, at.states)  # a resumed search keeps all its states

    def _start_pool(self, most: int, pieces: int) -> None:
        """Create a pool for rounds in which each thread generates `most` successors, in this many pieces."""
        shards = len(self._shards.each)
        self._pool = WorkerPool(self._native, shards, self._threads, self._map, -(-most // pieces), self._cache)
        self._plan(most * self._threads)

    def _plan(self, successors: int) -> None:
        """Size the next rounds to generate this many successors."""
        # A shard's even share, and a margin: a piece starts only if a whole bucket from each busy thread still fits.
        self._shards.room = successors // len(self._shards.each) + (self._threads + 1) * self._pool.bucket

    def _levels_at(self, at: Mark, words: int) -> Levels:
        """The frontiers at a mark. Unless the search is resumed, the first is copied from the rows at `words`."""
        if self._shards.is_one:
            return LevelsInShard(self._shards.each[0].words)
        levels = LevelsInColumns(self._storage, self._native.words, at)
        if self._storage.last is None:
            levels.write(at.end - at.start, words + at.start * 8 * self._native.words)
        return levels

    def _taken_over(self, visited: VisitedStore, levels: tuple[int, ...]) -> Mark:
        """Copy all states from the single-threaded store, and return the mark at which it stands."""
        states = len(visited)
        rows = addresses(visited.parts[2])
        self._parents.write(states, rows.parents)
        self._steps.write(states, rows.steps)
        self._keep(rows.words, states)
        return Mark(
            levels=levels,
            cursor=levels[-1],
            end=states,
            states=states,
            words=self._native.words,
            kept=self._shards.kept,
            steps_taken=visited.steps_taken,
            first=tuple(-1 if row is None else row for row in map(visited.first, range(visited.predicates))),
        )

    def _keep(self, words: int, states: int) -> None:
        """Hand this many distinct states, whose words are at an address, to the shards."""
        if self._shards.is_one:
            self._shards.each[0].have(words, states)
            return
        # Without `expand`, each state is its own only successor.
        itself = self._functions._replace(expand=0, canonical=0)
        done = 0
        worker = Worker(self._native, len(self._shards.each), ROUND, self._cache)
        while done < states:
            done = worker.expand(itself, words, range(done, states), 0)
            self._shards.grow()
            self._shards.insert(worker)

    def advance(self, end: int) -> Yielded:
        """Run one round on the states from the cursor up to at most `end`, and move the cursor.

        Returns CROWDED if the store must grow first, and otherwise the same as `VisitedStore.advance`.
        """
        if self.growth:
            return Yielded.CROWDED
        if self._at.cursor == self._at.end:
            self._begin_level()
        for shard in self._shards.each:
            shard.look_for(self._at.unseen)
        self._cool()
        done = self._work(self._at.end if self._shards.take_turns else min(end, self._at.end))
        after = replace(
            self._at,
            cursor=done.cursor,
            states=done.states,
            kept=self._shards.kept,
            steps_taken=_summed(self._at.steps_taken, done.steps_taken),
            first=self._first(done.states),
        )
        if after.states > self.capacity:
            self._at = self._cut(after)
            return Yielded.FULL
        self._at = after
        if self._others is None:
            # Until memory gets short, rounds grow with the search: to an eighth of its states, within limits.
            shortest = self._threads * ROUND
            self._plan(min(LONGER * shortest, max(shortest, after.states // 8)))
        if done.faulty_step is None:
            return Yielded.DONE
        self.faulty_step = done.faulty_step
        return Yielded.FAULT

    def _work(self, end: int) -> Done:
        """Run one round on the states from the cursor up to at most `end`."""
        states = range(self._at.cursor, end)
        return self._pool.work(
            self._functions, self._levels.expanded, states, self._at.states, self._shards, self._room_for
        )

    def _room_for(self, new: int) -> Rows:
        """Reserve rows for this many more states. Raises `OSError` if there is no space."""
        most = self._at.states + new
        self._parents.make_room(most)
        self._steps.make_room(most)
        return Rows(self._levels.found(most), self._parents.address, self._steps.address, 2**32 - 1)  # no limit on rows

    def close(self) -> None:
        """From now on `advance` gives FULL as soon as it meets a new state."""
        self.capacity = self._at.states

    def _begin_level(self) -> None:
        """Turn to the next level, and give the storage a chance to write a checkpoint."""
        at = self._at
        self._levels.begin(at.states)
        self._at = replace(at, levels=(*at.levels, at.end), end=at.states)
        self._storage.mark(self._at)
        self._warm = [self._warm[1], self._at.kept]

    def _cool(self) -> None:
        """Release the memory of parents and steps, and of states from before the last level. They are rarely read."""
        self._parents.cool(0, self._at.states)
        self._steps.cool(0, self._at.states)
        self._levels.cool(self._at)
        for shard, kept in zip(self._shards.each, self._warm[0], strict=True):
            shard.words.cool(0, kept)

    @property
    def on_disk(self) -> bool:
        """Whether it can continue when memory is full."""
        return self._storage.folder is not None

    @property
    def disk(self) -> Disk | None:
        """The free space on the disk, and the bytes that a state takes there."""
        free = self._parents.free
        columns = (self._shards.each[0].words, self._parents, self._steps)
        return None if free is None else Disk(free, sum(column.row_bytes for column in columns))

    def make_do(self, limit: int) -> bool:
        """Stay within this many bytes of resident memory from now on. Returns False if that is impossible.

        With rows in files, tables can be evicted, and rebuilt when it is their turn. Rounds then get longer, so that
        this is needed less often: a quarter of the memory goes to outboxes.
        """
        if not self.on_disk:
            return False
        self._cool()
        if self._others is None:
            del self._pool  # another one takes its memory
            self._others = resident_memory() - self._shards.table_bytes
            successors_per_thread = (limit - self._others) // 4 // self._threads // outbox_bytes(self._native.words)
            self._start_pool(max(ROUND // 4, successors_per_thread), SLOTS)
        others = resident_memory() - self._shards.table_bytes
        return self._shards.make_do(limit - max(others, self._others + self._pool.bytes))

    def _first(self, states: int) -> tuple[int, ...]:
        """For each predicate, the first state that met it, among the first `states` states."""
        at = self._at
        first = list(at.first)
        for shard in self._shards.each:
            for predicate, row in shard.met(at.unseen):
                number = self._number(shard, row, states)
                first[predicate] = number if first[predicate] < 0 else min(first[predicate], number)
        return tuple(first)

    def _number(self, shard: Shard, row: int, states: int) -> int:
        """The number of a shard's row that was new in this round, after which there are `states` states."""
        return self._levels.number(shard.words, row, range(self._at.states, states))

    def _cut(self, after: Mark) -> Mark:
        """Cut back a round that passed the limit on states, to exactly what a single worker would have found.

        Nothing counts that was generated from the first state beyond the limit on.
        """
        at = self._at
        # Count the steps again: those of all states before the parent of the first state that does not fit, and then
        # the parent's own, up to the step that led there.
        first_beyond = self.capacity
        parent, step = self._stored_origin(first_beyond)
        steps = at.steps_taken
        worker = Worker(self._native, 1, ROUND, self._cache)
        row = at.cursor
        while row < parent:
            row = worker.expand(self._functions, self._levels.expanded, range(row, parent), row)
            steps = _summed(steps, worker.steps_taken)
        taken = [taken for taken, _ in successors(self._native, self._levels.state(parent))]
        earlier_steps = Counter(taken[: taken.index(step)])
        # A shard's rows are in the order of their numbers, so bisection finds how many of them stay.
        return replace(
            after,
            states=first_beyond,
            kept=tuple(
                bisect_left(range(rows), first_beyond, lo=kept, key=partial(self._number, shard, states=after.states))
                for shard, kept, rows in zip(self._shards.each, at.kept, after.kept, strict=True)
            ),
            steps_taken=tuple(count + earlier_steps[number] for number, count in enumerate(steps)),
            first=tuple(-1 if number >= first_beyond else number for number in after.first),
        )

    def origin(self, number: int) -> tuple[int, int] | None:
        """The number of the state that a state was first reached from, and the step; None for an initial state."""
        return None if number < len(self._initial) else self._stored_origin(number)

    def _stored_origin(self, number: int) -> tuple[int, int]:
        """The parent and step that are stored for a state."""
        return self._parents.row(number)[0], self._steps.row(number)[0]

    @property
    def growth(self) -> int:
        """The bytes by which the tables must grow to be sure to hold the next round."""
        return self._shards.growth

    def grow(self) -> Iterator[None]:
        """Grow the tables by that much; OSError if the system refuses."""
        self._shards.grow()
        yield

    def __len__(self) -> int:
        return self._at.states

    @property
    def cursor(self) -> int:
        """Number of the next state to expand."""
        return self._at.cursor

    @property
    def levels(self) -> tuple[int, ...]:
        """The first states of all levels up to the one being expanded."""
        return self._at.levels

    @property
    def seen(self) -> int:
        """Bit mask of the predicates that some state has met."""
        return ((1 << self.predicates) - 1) & ~self._at.unseen

    @property
    def steps_taken(self) -> tuple[int, ...]:
        """How often each step was taken: successors generated by it, new or not."""
        return self._at.steps_taken

    def first(self, predicate: int) -> int | None:
        """Number of the first state that met a predicate, None if there is none."""
        return None if self._at.first[predicate] < 0 else self._at.first[predicate]

    def path(self, number: int) -> list[tuple[tuple[int, ...], int | None]]:
        """A shortest path from an initial state to a state: each state with the step that led to it, None at first."""
        steps: list[int] = []
        while (origin := self.origin(number)) is not None:
            number, step = origin
            steps.append(step)
        path: list[tuple[tuple[int, ...], int | None]] = [(self._initial[number], None)]
        for step in reversed(steps):
            # Shards cannot find a state by its number, so the step is taken again.
            path.append((dict(successors(self._native, path[-1][0]))[step], step))
        return path

    def state(self, number: int) -> tuple[int, ...]:
        """The words of a state, found by going to it step by step."""
        return self.path(number)[-1][0]

    def blocks(self) -> Iterator[NDArray[np.uint64]]:
        """All states, each once, in no order: one row a state, one column a word. Read-only, no copy."""
        for shard, kept in zip(self._shards.each, self._at.kept, strict=True):
            yield frozen(shard.words.rows(0, kept))


def _summed(*counts: Sequence[int]) -> tuple[int, ...]:
    """Add up counts of successors, step by step."""
    return tuple(map(sum, zip(*counts, strict=True)))
