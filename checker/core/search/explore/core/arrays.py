"""The memory layouts that a search's Python code shares with its kernels, the inner loops that run as machine code.

A kernel cannot use Python objects. So Python allocates arrays, groups them in the named tuples below, and passes
`addresses(the_tuple)` to a kernel in `kernels/`. A tuple's `registers` are a small array of counters that last from one
call to the next, and the constants below index them.

In a breadth-first search, each state is packed into a few 64-bit words and stored as one of the `Rows`. The kernel
expands the row at `registers[CURSOR]`, which means computing its successors. It collects them in a `Batch`, looks them
up in the hash `Table`, and appends the new ones as rows. If the table gets too full, the kernel returns `CROWDED`, and
Python enlarges the table and calls it again.

On several threads, the visited states are divided by hash into shards, each with its own table. A `Round` cuts some of
the unexpanded states (the frontier) into `Pieces`, and each piece passes through three tasks:

    expand    put its successors into an `Outbox`, which has a `Bucket` for each shard
    insert    look up a bucket in its shard's table, and write back which states are new
    arrange   append the new states to the next frontier, in order

`Links`, `Choice` and `Ways` hold the edges of the state graph, for liveness checks.

A state meets a predicate if it violates an invariant or reaches a sought condition. A faulty step assigns a value
outside its variable's range. A number in brackets is the size of an array's items in bits, which is otherwise 64.
"""

from __future__ import annotations

import ctypes
from collections.abc import Iterable, Iterator
from typing import Any, Final, NamedTuple, TypeAlias, TypeVar

Kind: TypeAlias = "type[ctypes.c_uint64] | type[ctypes.c_uint32] | type[ctypes.c_uint16]"
WORD: Final = ctypes.c_uint64
INDEX: Final = ctypes.c_uint32
STEP: Final = ctypes.c_uint16
"""The item types of most arrays: the words of states, the numbers of states, and the numbers of steps."""

NO_PARENT: Final = 2**32 - 1
"""The parent of an initial state."""

# Why the single-threaded kernel `advance` returned.
DONE: Final = 0  # it has reached the state that it was to stop at
CROWDED: Final = 1  # the hash table must grow
FULL: Final = 2  # no row is left
FAULT: Final = 3  # a step assigns outside a domain

# Indices of `Counters.registers`.
COUNT: Final = 0  # the states stored
CURSOR: Final = 1  # the next row to expand
UNSEEN: Final = 2  # the predicates not yet met
FAULTY: Final = 3  # the faulty step
REGISTERS: Final = 4

# Indices of `Round.registers`.
LOCK: Final = 0  # 1 while a thread holds the lock
EXPANDING: Final = 1  # the next piece to expand
ARRANGING: Final = 2  # the next piece to arrange
PIECES: Final = 3  # the number of pieces
ROW: Final = 4  # the row for the next new state
AT_WORK: Final = 5  # how many threads are at work
EXPANDERS: Final = 6  # how many of them are expanding
ROUND_REGISTERS: Final = 7

# Why `share`, the kernel that each thread of a round runs, returned.
OVER: Final = 0  # the round is over, or the shards whose tables are in memory have nothing left to do
MORE: Final = 1  # it has done as many tasks as it may in one call
WAIT: Final = 2  # it must wait for other threads

RECENT_BITS: Final = 11
"""The cache of recent states has 2**11 entries, which is 32 KiB for states of two words. With twice as many, two
workers took about 3 % longer, and one worker took the same time."""


class Functions(NamedTuple):
    """Addresses of the native functions, and a tuple of as many zeros as a state has words.

    The length of a tuple is part of its type: each width gets kernels of its own, with the loops over words unrolled.
    """

    # Computes a state's successors.
    expand: int
    # These return a bit mask of the predicates that one state meets, or that any of eight states meets.
    violated: int
    violated_by_any: int
    # Maps states that differ only by symmetry, such as by swapping two replicas, to the same state.
    canonical: int
    width: tuple[int, ...]
    # The same as `canonical`, for many states in place.
    canonical_many: int = 0


# Python holds these tuples with arrays in them, and passes them to kernels with addresses (see `addresses`).


class Rows(NamedTuple):
    """The stored states. Each has its `words`, its parent's row (32) and the step that led to it (16).

    `most` is the capacity, in rows.
    """

    words: Any
    parents: Any
    steps: Any
    most: Any


class Table(NamedTuple):
    """The hash table. Its slots are grouped in lines of eight, each of which fills one cache line.

    slots   each has a tag, which is the upper half of a state's hash, and the state's row plus one
    shift   how far to shift a hash right to get the line at which its lookup begins
    last    the number of the last line
    most    the most states that the table may hold
    """

    slots: Any
    shift: Any
    last: Any
    most: Any


class Batch(NamedTuple):
    """Successors that are looked up together. The *candidates* are those that are not in the cache of recent states.

    steps     for each successor, its step (16)
    words     the words of the successors, and later of the candidates
    parents   for each successor, its parent (32)
    places    for each candidate, its index among the successors
    hashes    its hash
    lines     the line at which its lookup continues
    rows      the row to compare it with
    tagged    1 if that row has its tag, or else 0
    fresh     the candidates that are not in that row
    recent    the cache of recent states, which outlasts the batch; see `seen_recently`
    longest   the most successors
    """

    steps: Any
    words: Any
    parents: Any
    places: Any
    hashes: Any
    lines: Any
    rows: Any
    tagged: Any
    fresh: Any
    recent: Any
    longest: int


class Outbox(NamedTuple):
    """The successors that one worker has generated, in a bucket for each shard.

    words       `room` states for each bucket
    filled      how many states each bucket has
    origins     for each successor in order: its parent (the low 32 bits), its step (16 bits) and its shard (16 bits)
    news        the shards' response, `room + 1` items (32) a bucket: its new states by index, ascending, then NO_PARENT
    new_count   how many those are
    read        for each bucket, how many of its states `arrange` has read, and how many of those were new
    registers   as in `Counters`: the states in all buckets, the next row to expand, and the faulty step plus one
    shards      the number of buckets
    most        the number of successors at which the worker stops
    """

    words: Any
    filled: Any
    origins: Any
    news: Any
    new_count: Any
    read: Any
    registers: Any
    shards: Any
    room: Any
    most: Any


class Bucket(NamedTuple):
    """The states from index `first` up to `end` of one shard's bucket.

    `words` is the bucket's address. The shard appends its response to the array at `news`, whose length is at
    `new_count`.
    """

    words: int
    first: int
    end: int
    news: int
    new_count: int


class Round(NamedTuple):
    """The data that the threads of a round share. Only the holder of the lock may use it, except for the addresses.

    next       for each shard, the next piece to insert
    busy       for each shard, whether a thread is using it
    posted     for each shard, how many states are in its buckets
    stages     for each slot, 2 * piece if that piece may use the slot, and one more once it is expanded there
    outboxes   for each slot, the addresses of an `Outbox` and of its counts of steps
    buckets    for each slot and shard, a `Bucket` and the number of its new states
    shards     for each shard, the addresses of a `Table`, `Rows` and `Counters`
    slots      the number of slots, each of which has one outbox
    """

    registers: Any
    next: Any
    busy: Any
    posted: Any
    stages: Any
    outboxes: Any
    buckets: Any
    shards: Any
    slots: Any


class Pieces(NamedTuple):
    """How a round divides the frontier's states from `first` up to `end`.

    each        the states in one piece
    steps       the number of steps to count
    room        the most states that one shard may get
    at_a_time   how many tasks a thread does before it returns
    """

    first: int
    end: int
    each: int
    steps: int
    room: int
    at_a_time: int


class Links(NamedTuple):
    """Edges by source: the source rows (32), how many edges each has (32), and their targets (32) and steps (16)."""

    sources: Any
    counts: Any
    targets: Any
    steps: Any


class Choice(NamedTuple):
    """The input and output of `choose_edges`, which extracts a subgraph.

    starts, targets (32)                 all edges
    wanted (8), nodes (8)                which edges and nodes to keep
    met (32)                             for each node, the last source seen with an edge to it
    chosen_starts, chosen_targets (32)   the edges that are kept
    """

    starts: Any
    targets: Any
    wanted: Any
    nodes: Any
    met: Any
    chosen_starts: Any
    chosen_targets: Any


class Ways(NamedTuple):
    """The input of `mark_sources`, which marks each state that has an edge to a `marked` (8) state.

    State `sources[i]` (32) has edges to the states `targets[starts[i] : starts[i + 1]]` (32).
    """

    sources: Any
    starts: Any
    targets: Any
    marked: Any


class Counters(NamedTuple):
    """The successors of each step, the first state that met each predicate, and the registers.

    The registers are an array and not return values, so that they are up to date wherever Ctrl-C strikes.
    """

    steps: Any
    first: Any
    registers: Any


Arrays = TypeVar("Arrays", Rows, Table, Batch, Outbox, Round, Links, Choice, Ways, Counters)


def addresses(arrays: Arrays) -> Arrays:
    """Return the tuple with addresses in place of arrays, as kernels take it. The arrays must outlive the call."""
    return type(arrays)(*map(_get_address, arrays))


def _get_address(array: Any) -> int:
    """Return the address of a ctypes or numpy array. An integer stays as it is.

    A short search uses only ctypes, because importing numpy would take as long as the whole search.
    """
    if isinstance(array, int):
        return array
    return ctypes.addressof(array) if isinstance(array, ctypes.Array) else int(array.ctypes.data)


def leaves(arguments: Iterable[Any]) -> Iterator[int]:
    """Yield the integers in nested tuples, in order."""
    for argument in arguments:
        if isinstance(argument, tuple):
            yield from leaves(argument)
        else:
            yield int(argument)
