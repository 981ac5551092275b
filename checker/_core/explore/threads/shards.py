"""The visited store in shards: for several workers, for rows on a disk, and for more states than memory can hold.

    shard      a part of the visited states, chosen by hash: their words in rows, and the table that finds them
    frontier   the states of one level, in the order in which they were found
    origins    for every state the number of the one that it was reached from, and the step
    outbox     what came of a piece of the frontier: successors in buckets, one for each shard, and their origins
    mark       how far everything is; whatever is written behind a mark does not count until the next one

The search proceeds in *rounds*. A round takes the next states of the frontier, in pieces, and does this for each:

    expand     fill an outbox with its successors
    insert     a shard goes through its buckets in the order of the pieces, keeps and checks what is new, and responds
               with the places in the bucket where that was
    arrange    append its new states to the next frontier, in the order in which they were generated

So the order of the pieces is the order of generation, the first of equal successors is the one that is kept, and all
states, origins and counts are those that one worker alone finds (`visited.py`), whatever the number of workers or
shards.

The threads of one process do what can be done next, piece by piece (`pool.py`). Between machines each of the three is
done for a whole round, and the next one begins when parcels have arrived (`coordinator.py`).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from ctypes import addressof, memset, sizeof
from itertools import accumulate
from typing import TYPE_CHECKING

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._core.explore.core import arrays
from tidegauge.checker._core.explore.core.arrays import INDEX, WORD, Bucket, Functions, Outbox, Rows, addresses, leaves
from tidegauge.checker._core.explore.core.memory import reserved
from tidegauge.checker._core.explore.core.search_loop import shard_loop
from tidegauge.checker._core.explore.core.visited import (
    BATCH,
    NativeFunctions,
    SideBySide,
    Slots,
    addresses_of,
    empty_batch,
    empty_tally,
    forget_recent,
    slots_for,
)
from tidegauge.checker._core.explore.disk.columns import Column

if TYPE_CHECKING:  # see `arrays.addresses`
    import numpy as np
    from numpy.typing import NDArray


class Shard:
    """Visited states that have something in their hashes in common. Their words are in a column; the table that finds
    them is in memory, unless it is put away, and can be made from the words at any time."""

    def __init__(
        self,
        functions: NativeFunctions,
        words: Column,
        predicates: int,
        cache: Cache,
        kept: int = 0,
    ) -> None:
        """With the first `kept` rows of the column, which are different states."""
        self.words = words
        words.scatter()
        self._loop = shard_loop(functions.words, cache)
        self._judging = addresses_of(functions)._replace(expand=0, canonical=0)
        self._batch = empty_batch(functions.words, BATCH)
        self._slots: Slots | None = None
        self._tally = empty_tally(0, predicates)
        self._tally.registers[arrays.COUNT] = kept

    def __len__(self) -> int:
        return int(self._tally.registers[arrays.COUNT])

    def have(self, words: int, states: int) -> None:
        """Begin with this many states, all of them different, whose words are at an address."""
        self.words.write(states, words)
        self._tally.registers[arrays.COUNT] = states

    @property
    def table_bytes(self) -> int:
        """What the table takes now."""
        return self._slots.growth if self._slots else 0

    def bytes_for(self, more: int) -> int:
        """The size of a table with capacity for this many more states."""
        return 8 * slots_for(len(self) + more)

    def open(self, more: int) -> Slots:
        """The table. If it was evicted it is rebuilt, with capacity for this many more states; OSError if the system
        refuses."""
        if self._slots is None:
            self._slots = Slots(slots_for(len(self) + more))
            self.words.expect(len(self))
            table = addresses(self._slots.table)
            self._loop.index(self._judging, table, self.words.address, 0, len(self))
        return self._slots

    def grow(self, more: int, side_by_side: SideBySide = map) -> None:
        """Grow the table to hold this many more states; OSError if the system refuses."""
        slots = self.open(more)
        while self.table_bytes < self.bytes_for(more):
            for _ in slots.grow(self._loop.move, side_by_side):
                pass

    def close(self) -> None:
        """Put the table away."""
        self._slots = None
        self.words.cool(0, len(self))

    def look_for(self, unseen: int) -> None:
        """Check new states against these predicates only."""
        self._tally.registers[arrays.UNSEEN] = unseen

    def met(self, unseen: int) -> Iterator[tuple[int, int]]:
        """Of these predicates those that some state has met, each with the row of the first."""
        for predicate, row in enumerate(self._tally.first):
            if (unseen & ~int(self._tally.registers[arrays.UNSEEN])) >> predicate & 1:
                yield predicate, row

    def parts(self, more: int) -> tuple[int, ...]:
        """What the threads of a round need to insert this many more states: a `Table`, `Rows` and `Counters`, by
        address. The table must be open; OSError if there is no space for the words."""
        assert self._slots is not None
        self.words.make_room(len(self) + more)
        rows = Rows(self.words.address, 0, 0, 2**32 - 1)
        return tuple(leaves((addresses(self._slots.table), rows, addresses(self._tally))))

    def insert(self, buckets: Sequence[Bucket]) -> list[int]:
        """Keep what is new in buckets, one after the other. Returns how many states were new in each. The table must be
        open, with capacity for all of them; OSError if there is no space for their words."""
        assert self._slots is not None
        self.words.make_room(len(self) + sum(bucket.end - bucket.first for bucket in buckets))
        rows = Rows(self.words.address, 0, 0, 2**32 - 1)
        table = addresses(self._slots.table)
        batch = addresses(self._batch)
        tally = addresses(self._tally)
        fields = len(Bucket._fields) + 1  # the last one is how many states were new
        given = (WORD * (len(buckets) * fields))(*(number for bucket in buckets for number in (*bucket, 0)))
        self._loop.insert(self._judging, table, rows, batch, addressof(given), len(buckets), BATCH, tally)
        return given[fields - 1 :: fields]


class Shards:
    """All shards. Where memory is short, only some of them have their tables there all the time; the others take turns,
    and each round makes their tables anew."""

    def __init__(self, shards: Sequence[Shard], side_by_side: SideBySide, threads: int) -> None:
        self.each = shards
        self.room = 0
        """The most states that a round may bring to each."""
        self._map = side_by_side
        self._threads = threads
        self._budget: int | None = None

    @property
    def is_one(self) -> bool:
        """Whether one has all states. Its rows are in the order in which these were found."""
        return len(self.each) == 1

    @property
    def kept(self) -> tuple[int, ...]:
        """How many states each one has."""
        return tuple(map(len, self.each))

    @property
    def table_bytes(self) -> int:
        """What all tables take now."""
        return sum(shard.table_bytes for shard in self.each)

    def make_do(self, budget: int) -> bool:
        """Let all tables together take no more than this many bytes from now on; False if that cannot be."""
        self._budget = budget - self._threads * max(shard.bytes_for(self.room) for shard in self.each)
        for shard in self.each[self._staying :]:
            shard.close()
        return self._budget >= 0

    @property
    def _staying(self) -> int:
        """How many of them, from the first, have their tables in memory all the time."""
        if self._budget is None:
            return len(self.each)
        sizes = accumulate(shard.bytes_for(self.room) for shard in self.each)
        return sum(size <= self._budget for size in sizes)

    @property
    def take_turns(self) -> bool:
        """Whether there is not memory for all tables at once."""
        return self._staying < len(self.each)

    @property
    def growth(self) -> int:
        """Bytes that are wanted for a round."""
        staying = self.each[: self._staying]
        return sum(max(0, shard.bytes_for(self.room) - shard.table_bytes) for shard in staying)

    def grow(self) -> None:
        """Take these bytes; OSError if the system refuses."""
        self._open(range(self._staying))

    def _open(self, numbers: range) -> None:
        """Threads make tables anew one for each, but let one grow after the other, together."""
        list(self._map(lambda number: self.each[number].open(self.room), numbers))
        for shard in self.each[numbers.start : numbers.stop]:
            shard.grow(self.room, self._map)

    def in_turn(self) -> Iterator[range]:
        """The numbers of those whose tables are there: first of all that stay, which have grown before, then of some
        others at a time, until everyone was there."""
        staying = self._staying
        count = len(self.each)
        yield range(staying)
        for first in range(staying, count, self._threads):
            numbers = range(first, min(first + self._threads, count))
            self._open(numbers)
            yield numbers
            for shard in self.each[numbers.start : numbers.stop]:
                shard.close()

    def insert(self, worker: Worker) -> None:
        """Keep what is new in an outbox. All tables must be open, with capacity for it."""
        list(self._map(lambda number: self.each[number].insert([worker.bucket(number)]), range(len(self.each))))


class Worker:
    """Expands pieces of the frontier; owns an outbox."""

    def __init__(self, functions: NativeFunctions, shards: int, most: int, cache: Cache) -> None:
        """Stops where it has generated this many successors."""
        self._loop = shard_loop(functions.words, cache)
        self._width = functions.words
        self._batch = empty_batch(functions.words, BATCH + functions.max_successors)
        self._tally = empty_tally(functions.steps, 0)
        self._outbox = empty_outbox(functions.words, shards, most, self._batch.longest)

    @property
    def steps_taken(self) -> list[int]:
        """How often each step was taken in the last piece."""
        taken: list[int] = self._tally.steps[:-1]
        return taken

    @property
    def faulty_step(self) -> int | None:
        """The step that is enabled in the state at which the worker stopped, and leaves the domains."""
        return int(self._outbox.registers[arrays.FAULTY]) - 1 if self._outbox.registers[arrays.FAULTY] else None

    def expand(self, functions: Functions, frontier: int, piece: range, number: int) -> int:
        """Expand rows of the frontier, which is at an address; the first of them is state `number`. Returns the row at
        which it stopped: for a faulty step, or because the outbox is full."""
        for used in (self._outbox.filled, self._outbox.new_count, self._outbox.registers, self._tally.steps):
            memset(used, 0, sizeof(used))
        return self.expand_more(functions, frontier, piece, number)

    def expand_more(self, functions: Functions, frontier: int, piece: range, number: int) -> int:
        """The same behind what is in the outbox already."""
        batch = addresses(self._batch)
        outbox = addresses(self._outbox)
        tally = addresses(self._tally)
        self._loop.expand(functions, frontier, piece.start, piece.stop, number, batch, BATCH, outbox, tally)
        return int(self._outbox.registers[arrays.CURSOR])

    def forget(self) -> None:
        """What was generated last will not be inserted: it must not be taken for known."""
        forget_recent(self._batch)

    @property
    def filled(self) -> list[int]:
        """How many states there are in each bucket."""
        filled: list[int] = self._outbox.filled[:]
        return filled

    def bucket(self, shard: int) -> Bucket:
        """All that there is for a shard."""
        return bucket_of(self._outbox, shard)

    def words_for(self, shard: int) -> NDArray[np.uint64]:
        """The same, for one that is elsewhere: the words of the states, until the outbox is filled again."""
        from numpy import ctypeslib

        start = shard * self._outbox.room * self._width
        words = ctypeslib.as_array(self._outbox.words)
        return words[start : start + self._outbox.filled[shard] * self._width]

    def answer(self, shard: int, news: NDArray[np.uint32]) -> None:
        """Record a remote shard's response: the places of the new states."""
        from numpy import ctypeslib

        start = shard * (self._outbox.room + 1)
        places = ctypeslib.as_array(self._outbox.news)
        places[start : start + len(news)] = news
        places[start + len(news)] = arrays.NO_PARENT

    def arrange(self, functions: Functions, rows: Rows, first: int, end: int) -> None:
        """Write the new states to these rows, once all shards have answered."""
        memset(self._outbox.read, 0, sizeof(self._outbox.read))
        self._loop.arrange(functions, addresses(self._outbox), rows, first, end)


def bucket_of(outbox: Outbox, shard: int) -> Bucket:
    """All that there is in an outbox for a shard."""
    size = sizeof(outbox.words) // outbox.shards
    room = outbox.room
    return Bucket(
        words=addressof(outbox.words) + shard * size,
        first=0,
        end=int(outbox.filled[shard]),
        news=addressof(outbox.news) + shard * (room + 1) * 4,
        new_count=addressof(outbox.new_count) + shard * 8,
    )


def empty_outbox(words: int, shards: int, most: int, longest: int) -> Outbox:
    """For this many successors, and the `longest` that there may be more: where there are many steps, hardly any bucket
    is ever filled. What changes with each successor is on pages of its own: two threads that write to one line of
    memory would wait for each other."""
    room = most * 5 // 4 // shards + 2 * longest
    return Outbox(
        words=reserved(WORD, shards * room * words, sparse=True),
        filled=reserved(WORD, shards),
        origins=reserved(WORD, most + longest),
        news=reserved(INDEX, shards * (room + 1), sparse=True),
        new_count=reserved(WORD, shards),
        read=reserved(WORD, 2 * shards),
        registers=reserved(WORD, arrays.REGISTERS),
        shards=shards,
        room=room,
        most=most,
    )


def outbox_bytes(words: int) -> int:
    """What an outbox takes for each successor."""
    return (8 * words + 4) * 5 // 4 + 8
