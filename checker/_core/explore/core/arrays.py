"""The data that the store and the kernels exchange: arrays by address, registers, and reasons to stop."""

from __future__ import annotations

import ctypes
from collections.abc import Iterable, Iterator
from typing import Any, Final, NamedTuple, TypeAlias, TypeVar

Kind: TypeAlias = "type[ctypes.c_uint64] | type[ctypes.c_uint32] | type[ctypes.c_uint16]"
WORD: Final = ctypes.c_uint64
INDEX: Final = ctypes.c_uint32
STEP: Final = ctypes.c_uint16
"""What most arrays are made of: words of states, numbers of states, and steps."""

NO_PARENT: Final = 2**32 - 1
"""The parent of an initial state."""

# Why `advance` returned.
DONE: Final = 0
CROWDED: Final = 1
FULL: Final = 2
FAULT: Final = 3

# Places in `Counters.registers`: states stored; the next row to expand; predicates not yet found; the faulty step.
COUNT: Final = 0
CURSOR: Final = 1
UNSEEN: Final = 2
FAULTY: Final = 3
REGISTERS: Final = 4

# Places in `Track.registers`: walks run; those that ended where nothing was enabled; the initial state of the last one;
# the faulty step plus one; how many steps came before it.
GONE: Final = 0
ENDED: Final = 1
START: Final = 2
AT_FAULT: Final = 3
BEFORE: Final = 4
WALK_REGISTERS: Final = 5

# Places in `Round.registers`: the lock; the next piece to expand, and to arrange; how many there are; the row for the
# next new state; how many threads are at work, and how many of them expand.
LOCK: Final = 0
EXPANDING: Final = 1
ARRANGING: Final = 2
PIECES: Final = 3
ROW: Final = 4
AT_WORK: Final = 5
EXPANDERS: Final = 6
ROUND_REGISTERS: Final = 7

# Why `share` returned: the round is over, or nothing can be done with the shards whose tables are there; it has done as
# much as it was to do at a time; it has to wait for others.
OVER: Final = 0
MORE: Final = 1
WAIT: Final = 2

RECENT_BITS: Final = 11
"""The recent memory has 2**11 places: with two words a state it takes 32 KiB. With twice as many, two workers
took some 3 % longer, and one as long."""


class Functions(NamedTuple):
    """Addresses of the native functions, and a tuple of as many zeros as a state has words.

    The length of a tuple is part of its type: each width gets kernels of its own, with the loops over words unrolled.
    """

    expand: int
    violated: int
    violated_by_any: int
    canonical: int
    width: tuple[int, ...]
    canonical_many: int = 0


# The arrays, as kernels take them: with addresses instead (see `addresses`).


class Rows(NamedTuple):
    """One row a state: its words (64 bits each), the row that it was reached from (32), the step (16). And how many."""

    words: Any
    parents: Any
    steps: Any
    most: Any


class Table(NamedTuple):
    """The slots (64 bits); by how much to shift a hash to get its home line; the last line; the most states."""

    slots: Any
    shift: Any
    last: Any
    most: Any


class Batch(NamedTuple):
    """Successors, with their steps and parents, and candidates: those that were not met a moment ago.

    For each candidate: its words, its place among the successors, its hash; the line at which its
    lookup continues, the row to compare it with, and 1 if that row has its tag, else 0. `fresh` are the candidates that
    are not in that row. `recent` outlasts the batch; see `_seen_recently`. All have 64 bits, but for steps (16) and
    parents (32). `longest` is how many successors there may be.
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
    """What one worker has generated: successors in buckets, a bucket for each shard, and where each comes from.

    `words` has `room` states for each bucket, and `filled` says how many there are. `origins` has for each successor,
    in the order of generation, its parent (the lower 32 bits), its step (16) and its shard (16). `news` is the shards'
    response: for each bucket the places of the states that are new, ascending, then NO_PARENT (32 bits each, `room + 1`
    for a bucket), and `new_count` is how many these are. `read` are two counters for each bucket. `most` is how many
    successors are enough.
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
    """States for a shard, from a place in a bucket up to another: the address of the bucket's words, the two places,
    and the addresses of the response and of its length, after which the shard appends."""

    words: int
    first: int
    end: int
    news: int
    new_count: int


class Round(NamedTuple):
    """The data shared by the threads of a round. The thread that holds the lock may read and write it, except for the
    addresses. All have 64 bits.

    `registers` as below. For each shard: the piece that it is to insert `next`; whether it is `busy`; how many states
    there are for it in buckets. For each of the `slots`, its `stages`: 2 * piece if that one may have the slot, one
    more once it is expanded there. And addresses, flat: for each slot an `Outbox` and where steps are counted; for each
    slot and shard a `Bucket` and how many states were new; for each shard a `Table`, `Rows` and `Counters`.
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
    """States of the frontier from `first` up to `end`, `each` to a piece; how many steps there are to be counted; the
    most states that there may be for a shard; how many tasks a thread is to do before it returns."""

    first: int
    end: int
    each: int
    steps: int
    room: int
    at_a_time: int


class Links(NamedTuple):
    """Edges by source: the rows to start from (32 bits), how many edges each has (32), the rows that these lead to (32)
    and their steps (16), one source after the other."""

    sources: Any
    counts: Any
    targets: Any
    steps: Any


class Choice(NamedTuple):
    """Edges to choose from, as rows: where each node's begin (64 bits), where they lead (32), whether they are `wanted`
    and which nodes are (8 each). What is chosen gets rows of its own; `met` has space for one node number per node
    (32).
    """

    starts: Any
    targets: Any
    wanted: Any
    nodes: Any
    met: Any
    chosen_starts: Any
    chosen_targets: Any


class Ways(NamedTuple):
    """Edges as rows, whose sources (32 bits) and targets (32) are states; where each row begins (64); and for each
    state whether it is marked (8)."""

    sources: Any
    starts: Any
    targets: Any
    marked: Any


class Counters(NamedTuple):
    """Successors counted by step, the first state of each predicate, and the registers; 64 bits each.

    The registers are an array, not results, so that a Ctrl-C finds them up to date wherever it strikes.
    """

    steps: Any
    first: Any
    registers: Any


class Walks(NamedTuple):
    """What random walks have in common: packed initial states and their number, the action of each step (16 bits), how
    many steps are enough, the seed, the predicates looked for, and those with which it ends (masks)."""

    initial: Any
    starts: int
    actions: Any
    most: int
    seed: int
    predicates: Any
    stop: Any


class Track(NamedTuple):
    """Where one walker is, and what it has seen, in 64 bits each but for steps.

    The walker's state; its successors, and the steps that lead to them (16 bits); the steps of the walk so far (16).
    How often each step was taken; for each predicate the length of the shortest path to it, and which walk found it.
    And registers.
    """

    state: Any
    successors: Any
    steps: Any
    path: Any
    taken: Any
    shortest: Any
    found: Any
    registers: Any


Arrays = TypeVar("Arrays", Rows, Table, Batch, Outbox, Round, Links, Choice, Ways, Counters, Walks, Track)


def addresses(arrays: Arrays) -> Arrays:
    """The same with addresses instead of arrays, as kernels take it; the arrays must outlive the call."""
    return type(arrays)(*map(_address, arrays))


def _address(array: Any) -> int:
    """Of an array, be it of C's numbers or of numpy's; what is none stays as it is.

    A search that is over in a moment has the former: to load numpy would take as long as all the rest of it.
    """
    if isinstance(array, int):
        return array
    return ctypes.addressof(array) if isinstance(array, ctypes.Array) else int(array.ctypes.data)


def leaves(arguments: Iterable[Any]) -> Iterator[int]:
    """Arguments one by one, those in tuples too."""
    for each in arguments:
        if isinstance(each, tuple):
            yield from leaves(each)
        else:
            yield int(each)
