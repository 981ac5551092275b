"""The building blocks of a parallel breadth-first search: shards of the visited set, and workers that feed them.

A state's hash selects its `Shard`, and only one thread uses a shard at a time. The search proceeds in rounds. A round
cuts the next states of the frontier into pieces, and does three tasks for each piece:

    expand     put its successors into an outbox, which has a bucket for each shard
    insert     each shard goes through its buckets in the order of the pieces, stores the new states, and
               responds with their indices in the bucket
    arrange    append the piece's new states to the next frontier, in the order in which they were generated

So among equal successors, the first to be generated is stored. All states, parents and counts are therefore the same as
with a single thread, whatever the number of workers or shards. A shard also records the first state that meets each
predicate, by violating an invariant or reaching a sought condition.

These classes own the memory, and compiled loops called kernels do the work. `sharded_store.py` uses them for the
threads of one process, and `cluster/member.py` for several hosts. A `side_by_side` is a parallel `map`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from ctypes import addressof, memset, sizeof
from itertools import accumulate
from typing import TYPE_CHECKING

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.core.search.explore.core import arrays
from tidegauge.checker.core.search.explore.core.arrays import (
    INDEX,
    WORD,
    Bucket,
    Counters,
    Functions,
    Outbox,
    Rows,
    Table,
    addresses,
    leaves,
)
from tidegauge.checker.core.search.explore.core.memory import reserved
from tidegauge.checker.core.search.explore.core.search_loop import shard_loop
from tidegauge.checker.core.search.explore.core.visited import (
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
from tidegauge.checker.core.search.explore.disk.columns import Column

if TYPE_CHECKING:  # see `arrays.addresses`
    import numpy as np
    from numpy.typing import NDArray


class Shard:
    """The visited states whose hashes fall into one part.

    Their words are in a column. The table that finds them can be evicted from memory, and rebuilt from the words.
    """

    def __init__(
        self,
        functions: NativeFunctions,
        words: Column,
        predicates: int,
        cache: Cache,
        kept: int = 0,
    ) -> None:
        """Begin with the first `kept` rows of the column, which must be distinct states."""
        self.words = words
        words.scatter()  # tells the system to expect random reads
        self._kernels = shard_loop(functions.words, cache)
        # A shard only tests predicates, so it gets no `expand` and no `canonical`.
        self._predicate_functions = addresses_of(functions)._replace(expand=0, canonical=0)
        self._batch = empty_batch(functions.words, BATCH)
        self._hash_table: Slots | None = None
        # A shard counts no steps. Its `registers` are words that the kernels update: the number of its states
        # (`COUNT`), and the mask of the predicates that are not yet met (`UNSEEN`).
        self._counters = empty_tally(0, predicates)
        self._counters.registers[arrays.COUNT] = kept

    def __len__(self) -> int:
        return int(self._counters.registers[arrays.COUNT])

    def have(self, words: int, states: int) -> None:
        """Begin with this many distinct states, copied from the address `words`."""
        self.words.write(states, words)
        self._counters.registers[arrays.COUNT] = states

    @property
    def table_bytes(self) -> int:
        """The bytes that the table takes now."""
        return self._hash_table.growth if self._hash_table else 0  # a table doubles, so its growth is its size

    def bytes_for(self, more: int) -> int:
        """Return the size of a table with capacity for this many more states."""
        return 8 * slots_for(len(self) + more)

    def open(self, more: int) -> Slots:
        """Return the table. If it was evicted, rebuild it with room for this many more states. May raise `OSError`."""
        if self._hash_table is None:
            self._hash_table = Slots(slots_for(len(self) + more))
            self.words.expect(len(self))  # prefetches the rows from disk
            table = addresses(self._hash_table.table)
            self._kernels.index(self._predicate_functions, table, self.words.address, 0, len(self))
        return self._hash_table

    def grow(self, more: int, side_by_side: SideBySide = map) -> None:
        """Grow the table to hold this many more states; OSError if the system refuses."""
        hash_table = self.open(more)
        while self.table_bytes < self.bytes_for(more):
            for _ in hash_table.grow(self._kernels.move, side_by_side):
                pass

    def close(self) -> None:
        """Evict the table, and page out the states."""
        self._hash_table = None
        self.words.cool(0, len(self))

    def look_for(self, unseen: int) -> None:
        """Test new states only against the predicates in the mask `unseen`."""
        self._counters.registers[arrays.UNSEEN] = unseen

    def met(self, unseen: int) -> Iterator[tuple[int, int]]:
        """Yield each predicate in the mask `unseen` that was met since `look_for`, with the first row that met it."""
        newly_met = unseen & ~int(self._counters.registers[arrays.UNSEEN])
        for predicate, row in enumerate(self._counters.first):
            if (newly_met >> predicate) & 1:
                yield predicate, row

    def parts(self, more: int) -> tuple[int, ...]:
        """The addresses of the `Table`, `Rows` and `Counters` with which threads can insert this many more states.

        The table must be open. Raise `OSError` if there is no space for the words.
        """
        return tuple(leaves(self._prepare_insert(more)))

    def _prepare_insert(self, extra_states: int) -> tuple[Table, Rows, Counters]:
        """Reserve rows for this many more states, and return the arguments of the kernel that inserts them."""
        assert self._hash_table is not None
        self.words.make_room(len(self) + extra_states)
        # A shard stores only the words of its states, so the addresses of parents and steps are null.
        rows = Rows(self.words.address, parents=0, steps=0, most=2**32 - 1)
        return addresses(self._hash_table.table), rows, addresses(self._counters)

    def insert(self, buckets: Sequence[Bucket]) -> list[int]:
        """Store the new states of these buckets, in order, and return how many each bucket had.

        The table must be open, with room for all of them. Raise `OSError` if there is no space for their words.
        """
        table, rows, counters = self._prepare_insert(sum(bucket.end - bucket.first for bucket in buckets))
        batch = addresses(self._batch)
        record_words = len(Bucket._fields) + 1  # the last one is how many states were new
        bucket_records = (WORD * (len(buckets) * record_words))(
            *(number for bucket in buckets for number in (*bucket, 0))
        )
        self._kernels.insert(
            self._predicate_functions, table, rows, batch, addressof(bucket_records), len(buckets), BATCH, counters
        )
        return bucket_records[record_words - 1 :: record_words]


class Shards:
    """All shards of a store, which are listed in `each`.

    If memory is short, only some shards keep their hash tables. The others take turns, and rebuild their tables in each
    round.
    """

    def __init__(self, shards: Sequence[Shard], side_by_side: SideBySide, threads: int) -> None:
        self.each = shards
        self.room = 0
        """The most states that a round may bring to each shard. The store sets it, and tables keep that much free."""
        self._parallel_map = side_by_side
        self._threads = threads
        self._table_byte_budget: int | None = None

    @property
    def is_one(self) -> bool:
        """Whether there is only one shard. Its rows are then in the order in which the states were found."""
        return len(self.each) == 1

    @property
    def kept(self) -> tuple[int, ...]:
        """The number of states in each shard."""
        return tuple(map(len, self.each))

    @property
    def table_bytes(self) -> int:
        """The bytes that all tables take now."""
        return sum(shard.table_bytes for shard in self.each)

    def make_do(self, budget: int) -> bool:
        """Keep all tables together within this many bytes from now on. Return False if that is impossible."""
        # Each thread needs room for the table of one shard that takes its turn.
        self._table_byte_budget = budget - self._threads * max(shard.bytes_for(self.room) for shard in self.each)
        for shard in self.each[self._resident_count :]:
            shard.close()
        return self._table_byte_budget >= 0

    @property
    def _resident_count(self) -> int:
        """How many shards, counting from the first, always keep their tables in memory."""
        if self._table_byte_budget is None:
            return len(self.each)
        sizes = accumulate(shard.bytes_for(self.room) for shard in self.each)
        return sum(size <= self._table_byte_budget for size in sizes)

    @property
    def take_turns(self) -> bool:
        """Whether there is not memory for all tables at once."""
        return self._resident_count < len(self.each)

    @property
    def growth(self) -> int:
        """The bytes by which the tables in memory must grow before the next round."""
        resident_shards = self.each[: self._resident_count]
        return sum(max(0, shard.bytes_for(self.room) - shard.table_bytes) for shard in resident_shards)

    def grow(self) -> None:
        """Grow those tables. Raise `OSError` if the system refuses."""
        self._load_tables(range(self._resident_count))

    def _load_tables(self, numbers: range) -> None:
        """Rebuild these tables in parallel, and then grow them one at a time, with all threads on each."""
        list(self._parallel_map(lambda number: self.each[number].open(self.room), numbers))
        for shard in self.each[numbers.start : numbers.stop]:
            shard.grow(self.room, self._parallel_map)

    def in_turn(self) -> Iterator[range]:
        """Yield the shards' numbers in groups, each group while its tables are in memory.

        First come the shards that are never evicted, which must already have grown. The others follow, as many at a
        time as there are threads.
        """
        resident_count = self._resident_count
        count = len(self.each)
        yield range(resident_count)
        for first in range(resident_count, count, self._threads):
            numbers = range(first, min(first + self._threads, count))
            self._load_tables(numbers)
            yield numbers
            for shard in self.each[numbers.start : numbers.stop]:
                shard.close()

    def insert(self, worker: Worker) -> None:
        """Store the new states of a worker's outbox. All tables must be open, with room for them."""
        list(
            self._parallel_map(lambda number: self.each[number].insert([worker.bucket(number)]), range(len(self.each)))
        )


class Worker:
    """Expands pieces of the frontier into its outbox, and later writes out the successors that were new.

    Neighbouring states often share successors. So the worker's scratch space, `_batch`, has a small cache of the states
    that it generated recently, and those are not put into the outbox again.
    """

    def __init__(self, functions: NativeFunctions, shards: int, most: int, cache: Cache) -> None:
        """Allocate an outbox for `most` successors, after which the worker stops."""
        self._kernels = shard_loop(functions.words, cache)
        self._word_count = functions.words
        self._batch = empty_batch(functions.words, BATCH + functions.max_successors)
        self._counters = empty_tally(functions.steps, 0)
        batch_capacity = self._batch.longest
        self._outbox = empty_outbox(functions.words, shards, most, batch_capacity)

    @property
    def steps_taken(self) -> list[int]:
        """How often each step was taken in the last piece."""
        # The last counter is for the initial states, and belongs to no real step.
        step_counts: list[int] = self._counters.steps[:-1]
        return step_counts

    @property
    def faulty_step(self) -> int | None:
        """The step that stopped the worker by assigning a value outside its domain, or None."""
        step_plus_one = int(self._outbox.registers[arrays.FAULTY])
        return step_plus_one - 1 if step_plus_one else None

    def expand(self, functions: Functions, frontier: int, piece: range, number: int) -> int:
        """Empty the outbox, and expand a piece of the frontier at this address. Its first row is state `number`.

        Return the row at which it stopped, which is early if a step is faulty or the outbox is full.
        """
        for array in (self._outbox.filled, self._outbox.new_count, self._outbox.registers, self._counters.steps):
            memset(array, 0, sizeof(array))
        return self.expand_more(functions, frontier, piece, number)

    def expand_more(self, functions: Functions, frontier: int, piece: range, number: int) -> int:
        """Like `expand`, but append to the outbox."""
        batch = addresses(self._batch)
        outbox = addresses(self._outbox)
        counters = addresses(self._counters)
        self._kernels.expand(functions, frontier, piece.start, piece.stop, number, batch, BATCH, outbox, counters)
        return int(self._outbox.registers[arrays.CURSOR])

    def forget(self) -> None:
        """Empty the cache of recent states, because the last successors will not be inserted and so are not known."""
        forget_recent(self._batch)

    @property
    def filled(self) -> list[int]:
        """How many states there are in each bucket."""
        bucket_sizes: list[int] = self._outbox.filled[:]
        return bucket_sizes

    def bucket(self, shard: int) -> Bucket:
        """Return the bucket for a shard."""
        return bucket_of(self._outbox, shard)

    def words_for(self, shard: int) -> NDArray[np.uint64]:
        """Return the words of the states for a remote shard. They are valid until the outbox is filled again."""
        from numpy import ctypeslib

        bucket_capacity = self._outbox.room
        start = shard * bucket_capacity * self._word_count
        words = ctypeslib.as_array(self._outbox.words)
        return words[start : start + self._outbox.filled[shard] * self._word_count]

    def answer(self, shard: int, news: NDArray[np.uint32]) -> None:
        """Record a remote shard's response: the indices of the new states in its bucket."""
        from numpy import ctypeslib

        response_capacity = self._outbox.room + 1  # an index for each state of the bucket, and an end marker
        start = shard * response_capacity
        responses = ctypeslib.as_array(self._outbox.news)
        responses[start : start + len(news)] = news
        responses[start + len(news)] = arrays.NO_PARENT  # ends the list

    def arrange(self, functions: Functions, rows: Rows, first: int, end: int) -> None:
        """Write the new states to these rows, once all shards have answered."""
        memset(self._outbox.read, 0, sizeof(self._outbox.read))  # start at the beginning of each bucket and response
        self._kernels.arrange(functions, addresses(self._outbox), rows, first, end)


def bucket_of(outbox: Outbox, shard: int) -> Bucket:
    """Return an outbox's bucket for a shard."""
    bucket_bytes = sizeof(outbox.words) // outbox.shards
    capacity = outbox.room
    return Bucket(
        words=addressof(outbox.words) + shard * bucket_bytes,
        first=0,
        end=int(outbox.filled[shard]),
        news=addressof(outbox.news) + shard * (capacity + 1) * 4,  # 4 bytes an entry, and one entry to end the list
        new_count=addressof(outbox.new_count) + shard * 8,
    )


def empty_outbox(words: int, shards: int, most: int, longest: int) -> Outbox:
    """Return an outbox that is full at `most` successors, each of this many `words`.

    Successors arrive in batches of up to `longest`, which allows for a state in which every step is enabled. In a model
    with many steps, real batches are far smaller. So the buckets are `sparse`: they use small pages, which take memory
    only once touched. The counters have pages of their own, so that no two threads write to one cache line.
    """
    # A bucket holds a quarter more than its even share, since hashes spread unevenly, and two batches.
    bucket_capacity = most * 5 // 4 // shards + 2 * longest
    return Outbox(
        words=reserved(WORD, shards * bucket_capacity * words, sparse=True),  # the buckets, one after the other
        filled=reserved(WORD, shards),  # the number of states in each bucket
        origins=reserved(WORD, most + longest),  # each successor's parent, step and shard, in generation order
        news=reserved(INDEX, shards * (bucket_capacity + 1), sparse=True),  # the responses, each with an end marker
        new_count=reserved(WORD, shards),  # the length of each response
        read=reserved(WORD, 2 * shards),  # how far `arrange` has read each shard's bucket, and its response
        registers=reserved(WORD, arrays.REGISTERS),  # where and why `expand` stopped
        shards=shards,
        room=bucket_capacity,
        most=most,
    )


def outbox_bytes(words: int) -> int:
    """Return the bytes that an outbox takes for each successor."""
    # Its words and its entry in a response, both with the spare quarter of `empty_outbox`, and its origin.
    return (8 * words + 4) * 5 // 4 + 8
