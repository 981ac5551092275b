"""The visited set of a breadth-first search that uses several threads, or has more states than memory can hold.

`breadth_first.py` switches to this store once a search is large, and gets exactly the same results as with one thread.
States are divided by hash into shards, each with its own hash table. They are also numbered in the order of discovery,
and each one's parent and step are kept, so that `path` can rebuild a counterexample. The data is in columns: growing
arrays in memory or in files, which native code reaches by address. A state is a row of 64-bit words.

Each call of `advance` runs one round. Suppose that the current level (the frontier) is states 1,000 to 4,999. Threads
take pieces of that range, and sort each piece's successors into an outbox, with a bucket for each shard. The shards
drop the states that they know, and the others are numbered from 5,000 on. A round cannot stop at an exact count, so
with a limit of 6,000 states `_trim_to_capacity` takes the excess off afterwards.

The caller repeats `advance` until no state is left. When that returns CROWDED, it calls `grow` to enlarge the tables.
Near its memory limit it calls `make_do`, which switches a store on disk to keeping only some tables in memory.

The counters after the last round are a `Mark`, which a checkpoint saves. Its `cursor` is the next state to expand,
`end` the end of the level, and `kept` the shards' sizes. Its `first` has the first state that met each predicate, by
violating an invariant or reaching a sought condition.
"""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.base.limits import resident_memory
from tidegauge.checker.core.search.explore.core.arrays import INDEX, STEP, WORD, Rows, addresses
from tidegauge.checker.core.search.explore.core.forecast import Disk
from tidegauge.checker.core.search.explore.core.visited import (
    MOST_STATES,
    NativeFunctions,
    SideBySide,
    VisitedStore,
    Yielded,
    addresses_of,
    frozen,
    successors,
)
from tidegauge.checker.core.search.explore.disk.columns import Storage
from tidegauge.checker.core.search.explore.disk.marks import Mark
from tidegauge.checker.core.search.explore.threads.frontiers import Levels, LevelsInColumns, LevelsInShard
from tidegauge.checker.core.search.explore.threads.pool import SLOTS, Done, WorkerPool
from tidegauge.checker.core.search.explore.threads.shards import Shard, Shards, Worker, outbox_bytes

if TYPE_CHECKING:  # see `arrays.addresses`
    import numpy as np
    from numpy.typing import NDArray

ROUND: Final = 2**19
"""The successors that a thread generates in a round, at first: about 40 ms of work. The tables need room for them."""

LONGER: Final = 4
"""Rounds grow with the search to this many times `ROUND`, because threads wait for each other after every round."""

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
    """Distinct states, numbered in the order in which a single thread would find them. It implements `Store`."""

    resident: Final = 0  # the memory used in other processes, which only a store on several hosts has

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
        """Take over from a store that is at the end of a level, or resume from the checkpoint in `storage.last`.

        `levels` has the first state of each level so far. Raise `OSError` if the system refuses memory or disk space.
        """
        storage = storage or Storage()
        self._functions = addresses_of(functions)
        self._native = functions
        self._cache = cache
        self.capacity = min(most_states, MOST_STATES)
        self.predicates = visited.predicates
        self.faulty_step = 0
        self._parallel_map: SideBySide = ThreadPoolExecutor(threads).map if threads > 1 else map
        if storage.folder:
            shard_count = SHARDS_IN_FILES
        elif threads == 2:
            shard_count = 1
        else:
            shard_count = threads * SHARDS_EACH
        shard_sizes = storage.last.kept if storage.last else [0] * shard_count
        columns = [
            storage.column(f"states-{number}", WORD, functions.words, len(shard_sizes))
            for number in range(len(shard_sizes))
        ]
        shards = [
            Shard(functions, column, visited.predicates, cache, shard_size)
            for column, shard_size in zip(columns, shard_sizes, strict=True)
        ]
        self._shards = Shards(shards, self._parallel_map, threads)
        self._storage = storage
        self._parents = storage.column("parents", INDEX)
        self._steps = storage.column("steps", STEP)
        first_level_end = levels[1] if len(levels) > 1 else len(visited)
        self._initial_states = [visited.state(number) for number in range(first_level_end)]
        self._threads = threads
        pieces = max(4, min(PIECES, BUCKETS // len(shard_sizes)))  # each has a bucket for every shard
        self._start_pool(ROUND, pieces)
        self._non_table_bytes: int | None = None  # measured when memory first got short
        self._recent_shard_sizes = [self._shards.kept] * 2  # at the start of the last two levels
        progress = storage.last or self._take_over(visited, tuple(levels))
        _, _, old_rows = visited.parts
        self._frontiers = self._open_frontiers(progress, states_address=addresses(old_rows).words)
        # A new search offers its starting point as the first checkpoint.
        if storage.last is None:
            storage.mark(progress)
        self._progress = progress
        self.capacity = max(self.capacity, progress.states)  # a resumed search keeps all its states

    def _start_pool(self, max_successors: int, pieces: int) -> None:
        """Create a pool for rounds in which each thread generates `max_successors`, in this many pieces."""
        shards = len(self._shards.each)
        self._pool = WorkerPool(
            self._native, shards, self._threads, self._parallel_map, -(-max_successors // pieces), self._cache
        )
        self._set_round_size(max_successors * self._threads)

    def _set_round_size(self, successors: int) -> None:
        """Size the next rounds to generate this many successors."""
        # A shard's even share, and a margin: a piece starts only if a whole bucket from each busy thread still fits.
        self._shards.room = successors // len(self._shards.each) + (self._threads + 1) * self._pool.bucket

    def _open_frontiers(self, progress: Mark, states_address: int) -> Levels:
        """Open the current and the next frontier. A new search copies the current one from the old store."""
        # A single shard has its states in the order of discovery, so a level is just a range of its rows.
        if self._shards.is_one:
            return LevelsInShard(self._shards.each[0].words)
        frontiers = LevelsInColumns(self._storage, self._native.words, progress)
        if self._storage.last is None:
            frontiers.write(progress.end - progress.start, states_address + progress.start * 8 * self._native.words)
        return frontiers

    def _take_over(self, visited: VisitedStore, levels: tuple[int, ...]) -> Mark:
        """Copy all states from the single-threaded store, and return the mark at which it stands."""
        state_count = len(visited)
        _, _, old_rows = visited.parts
        rows = addresses(old_rows)
        self._parents.write(state_count, rows.parents)
        self._steps.write(state_count, rows.steps)
        self._distribute_to_shards(rows.words, state_count)
        return Mark(
            levels=levels,
            cursor=levels[-1],
            end=state_count,
            states=state_count,
            words=self._native.words,
            kept=self._shards.kept,
            steps_taken=visited.steps_taken,
            first=tuple(-1 if row is None else row for row in map(visited.first, range(visited.predicates))),
        )

    def _distribute_to_shards(self, states_address: int, state_count: int) -> None:
        """Hand this many distinct states, whose words are at an address, to the shards."""
        if self._shards.is_one:  # it gets a copy of them all
            self._shards.each[0].have(states_address, state_count)
            return
        # Reuse the worker only to sort by hash. With null pointers for the native functions that compute and normalise
        # successors, it passes each state on unchanged.
        identity_functions = self._functions._replace(expand=0, canonical=0)
        next_row = 0
        worker = Worker(self._native, len(self._shards.each), ROUND, self._cache)
        while next_row < state_count:
            # The worker sorts states into its buckets until they are full, and returns the row at which it stopped.
            next_row = worker.expand(identity_functions, states_address, piece=range(next_row, state_count), number=0)
            self._shards.grow()
            self._shards.insert(worker)

    def advance(self, end: int) -> Yielded:
        """Run one round on the states from the cursor up to at most `end`, and move the cursor.

        Return CROWDED if the tables must grow first, FULL at the limit on states, FAULT if a step assigns a value
        outside its domain, and otherwise DONE.
        """
        if self.growth:
            return Yielded.CROWDED
        if self._progress.cursor == self._progress.end:
            self._begin_level()
        # Shards need only test the predicates that no state has met yet.
        for shard in self._shards.each:
            shard.look_for(self._progress.unseen)
        self._release_old_rows()
        # Rebuilding tables is slow, so if every round must do that, try for the whole level at once.
        rebuilds_tables = self._shards.take_turns
        round_result = self._run_round(self._progress.end if rebuilds_tables else min(end, self._progress.end))
        new_progress = replace(
            self._progress,
            cursor=round_result.cursor,
            states=round_result.states,
            kept=self._shards.kept,
            steps_taken=_add_step_counts(self._progress.steps_taken, round_result.steps_taken),
            first=self._find_first_hits(round_result.states),
        )
        if new_progress.states > self.capacity:
            self._progress = self._trim_to_capacity(new_progress)
            return Yielded.FULL
        self._progress = new_progress
        is_memory_short = self._non_table_bytes is not None  # then `make_do` has fixed the size of a round
        if not is_memory_short:
            # Rounds grow with the search: to an eighth of its states, within limits.
            min_round_size = self._threads * ROUND
            self._set_round_size(min(LONGER * min_round_size, max(min_round_size, new_progress.states // 8)))
        if round_result.faulty_step is None:
            return Yielded.DONE
        self.faulty_step = round_result.faulty_step
        return Yielded.FAULT

    def _run_round(self, end: int) -> Done:
        states = range(self._progress.cursor, end)
        frontier_address = self._frontiers.expanded
        first_new_number = self._progress.states
        return self._pool.work(
            self._functions, frontier_address, states, first_new_number, self._shards, self._reserve_rows
        )

    def _reserve_rows(self, new_states: int) -> Rows:
        """Reserve rows for this many more states. Raise `OSError` if there is no space."""
        total_states = self._progress.states + new_states
        self._parents.make_room(total_states)
        self._steps.make_room(total_states)
        next_frontier_address = self._frontiers.found(total_states)
        no_limit = 2**32 - 1
        return Rows(next_frontier_address, self._parents.address, self._steps.address, most=no_limit)

    def close(self) -> None:
        """Accept no more states: from now on `advance` returns FULL at the first new one."""
        self.capacity = self._progress.states

    def _begin_level(self) -> None:
        """Turn to the next level, and give the storage a chance to write a checkpoint."""
        progress = self._progress
        self._frontiers.begin(progress.states)
        self._progress = replace(progress, levels=(*progress.levels, progress.end), end=progress.states)
        self._storage.mark(self._progress)
        self._recent_shard_sizes = [self._recent_shard_sizes[1], self._progress.kept]

    def _release_old_rows(self) -> None:
        """Release the memory of parents and steps, and of states from before the last level. They are rarely read."""
        self._parents.cool(0, self._progress.states)
        self._steps.cool(0, self._progress.states)
        self._frontiers.cool(self._progress)
        for shard, old_rows in zip(self._shards.each, self._recent_shard_sizes[0], strict=True):
            shard.words.cool(0, old_rows)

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
        """Stay within this many bytes of resident memory from now on. Return False if that is impossible.

        With rows in files, tables can be evicted, and rebuilt when it is their turn. Rounds then get longer, so that
        this is needed less often: a quarter of the memory goes to outboxes.
        """
        if not self.on_disk:
            return False
        self._release_old_rows()
        # The first time, measure the memory that is not in tables, and size a new pool by what the limit leaves.
        if self._non_table_bytes is None:
            del self._pool  # another one takes its memory
            self._non_table_bytes = resident_memory() - self._shards.table_bytes
            successors_per_thread = (
                (limit - self._non_table_bytes) // 4 // self._threads // outbox_bytes(self._native.words)
            )
            # Each piece now holds an outbox until every table has been in memory, and a thread has `SLOTS` outboxes.
            self._start_pool(max(ROUND // 4, successors_per_thread), pieces=SLOTS)
        # The tables get what is left. The new outboxes count in full, although their pages may not be resident yet.
        non_table_bytes = resident_memory() - self._shards.table_bytes
        return self._shards.make_do(limit - max(non_table_bytes, self._non_table_bytes + self._pool.bytes))

    def _find_first_hits(self, states: int) -> tuple[int, ...]:
        """Return the first state that met each predicate, or -1, after a round that ended with `states` states."""
        progress = self._progress
        first_hits = list(progress.first)
        for shard in self._shards.each:
            for predicate, row in shard.met(progress.unseen):
                number = self._find_state_number(shard, row, states)
                first_hits[predicate] = number if first_hits[predicate] < 0 else min(first_hits[predicate], number)
        return tuple(first_hits)

    def _find_state_number(self, shard: Shard, row: int, states: int) -> int:
        """Return the number of the state in a shard's row. It must be new in this round, which ended at `states`."""
        return self._frontiers.number(shard.words, row, range(self._progress.states, states))

    def _trim_to_capacity(self, new_progress: Mark) -> Mark:
        """Cut back a round that passed the limit on states, to exactly what a single worker would have found.

        Nothing counts that was generated from the first state beyond the limit on.
        """
        progress = self._progress
        # Count the steps again: those of all states before the parent of the first state that does not fit, and then
        # the parent's own, up to the step that led there.
        first_beyond = self.capacity
        parent, step = self._get_parent_and_step(first_beyond)
        step_counts = progress.steps_taken
        # This worker only counts steps, so a single bucket will do.
        worker = Worker(self._native, shards=1, most=ROUND, cache=self._cache)
        row = progress.cursor
        while row < parent:
            row = worker.expand(self._functions, self._frontiers.expanded, range(row, parent), row)
            step_counts = _add_step_counts(step_counts, worker.steps_taken)
        enabled_steps = [taken for taken, _ in successors(self._native, self._frontiers.state(parent))]
        earlier_steps = Counter(enabled_steps[: enabled_steps.index(step)])
        # A shard's rows are in the order of their numbers, so bisection finds how many of them stay.
        return replace(
            new_progress,
            states=first_beyond,
            kept=tuple(
                bisect_left(
                    range(new_size),
                    first_beyond,
                    lo=old_size,
                    key=partial(self._find_state_number, shard, states=new_progress.states),
                )
                for shard, old_size, new_size in zip(self._shards.each, progress.kept, new_progress.kept, strict=True)
            ),
            steps_taken=tuple(count + earlier_steps[number] for number, count in enumerate(step_counts)),
            first=tuple(-1 if number >= first_beyond else number for number in new_progress.first),
        )

    def origin(self, number: int) -> tuple[int, int] | None:
        """The number of the state that a state was first reached from, and the step; None for an initial state."""
        return None if number < len(self._initial_states) else self._get_parent_and_step(number)

    def _get_parent_and_step(self, number: int) -> tuple[int, int]:
        return self._parents.row(number)[0], self._steps.row(number)[0]

    @property
    def growth(self) -> int:
        """The bytes by which the tables must grow to be sure to hold the next round."""
        return self._shards.growth

    def grow(self) -> Iterator[None]:
        """Grow the tables by that much; OSError if the system refuses."""
        self._shards.grow()
        yield  # every store yields wherever the caller may interrupt its growth, which here is only at the end

    def __len__(self) -> int:
        return self._progress.states

    @property
    def cursor(self) -> int:
        """Number of the next state to expand."""
        return self._progress.cursor

    @property
    def levels(self) -> tuple[int, ...]:
        """The first states of all levels up to the one being expanded."""
        return self._progress.levels

    @property
    def seen(self) -> int:
        """Bit mask of the predicates that some state has met."""
        return ((1 << self.predicates) - 1) & ~self._progress.unseen

    @property
    def steps_taken(self) -> tuple[int, ...]:
        """How often each step was taken: successors generated by it, new or not."""
        return self._progress.steps_taken

    def first(self, predicate: int) -> int | None:
        """Number of the first state that met a predicate, None if there is none."""
        return None if self._progress.first[predicate] < 0 else self._progress.first[predicate]

    def path(self, number: int) -> list[tuple[tuple[int, ...], int | None]]:
        """Return a shortest path to a state, as pairs of a state and the step that led to it (None for the first)."""
        steps: list[int] = []
        while (origin := self.origin(number)) is not None:
            number, step = origin
            steps.append(step)
        path: list[tuple[tuple[int, ...], int | None]] = [(self._initial_states[number], None)]
        for step in reversed(steps):
            # Shards cannot find a state by its number, so the step is taken again.
            path.append((dict(successors(self._native, path[-1][0]))[step], step))
        return path

    def state(self, number: int) -> tuple[int, ...]:
        """Return the words of a state, found by going to it step by step."""
        return self.path(number)[-1][0]

    def blocks(self) -> Iterator[NDArray[np.uint64]]:
        """Yield a read-only view of each shard's states, with a row for each state and a column for each word."""
        for shard, shard_size in zip(self._shards.each, self._progress.kept, strict=True):
            yield frozen(shard.words.rows(0, shard_size))


def _add_step_counts(*counts: Sequence[int]) -> tuple[int, ...]:
    return tuple(map(sum, zip(*counts, strict=True)))
