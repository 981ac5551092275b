"""The visited set of a single-threaded breadth-first search, in memory. Every search (`breadth_first.py`) begins with
it.

States are stored whole, so there are no fingerprint collisions. Three arrays hold a row for each state: its packed
words, its parent and the step from the parent. The rows are also the search's queue, with a cursor at the next state to
expand. As many addresses as the host could fill are reserved at the start, and cost nothing until they are touched, so
rows are never copied.

A hash table finds a state's row. Each slot has half of the state's hash and the number of its row, and eight slots fill
a cache line. At a load of 3/4 the table doubles, and the old table releases its memory bit by bit while its slots are
moved. A state of two words takes 22 bytes of rows, and 11 to 22 bytes of table.

This module owns the memory, and compiled loops called kernels do the work. They look successors up in batches, and test
each new state against the predicates. A state meets a predicate by violating an invariant, or by satisfying a condition
that is sought. The sharded stores reuse the helpers at the end of this file.
"""

from __future__ import annotations

import ctypes
import enum
import mmap
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any, Final, TypeAlias, TypeVar

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.core.search.compile.tiers import VECTOR_LANES, canonical_many_of
from tidegauge.checker.core.search.explore.core import arrays
from tidegauge.checker.core.search.explore.core.arrays import (
    INDEX,
    STEP,
    WORD,
    Batch,
    Counters,
    Functions,
    Rows,
    Table,
    addresses,
)
from tidegauge.checker.core.search.explore.core.memory import give_back, memory_of_machine, reserve, reserved
from tidegauge.checker.core.search.explore.core.search_loop import SearchLoop, search_loop

if TYPE_CHECKING:  # see `arrays.addresses`
    import numpy as np
    from numpy.typing import NDArray

    _Scalar = TypeVar("_Scalar", bound=np.generic)

SideBySide: TypeAlias = Callable[..., Iterator[Any]]
"""`map`, or the `map` of an executor."""

MOST_STATES: Final = 2**32 - 2
"""A slot has 32 bits for an index plus one, and a row has 32 bits for a parent, or for none."""

BATCH: Final = 256
"""Successors handled together: enough to hide the latency of memory, few enough to stay in the first-level cache."""

FIRST_SLOTS: Final = 2**14
SWEEP: Final = 2**19
"""Slots of an old table that are moved before their memory is given back."""

SLOTS_OF_A_LINE: Final = 8

_EXPAND_SIGNATURE: Final = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p, ctypes.c_void_p, ctypes.c_void_p)
_CANONICAL_SIGNATURE: Final = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_void_p)

_COUNTER_TYPE: Final = ctypes.c_int64


@dataclass(frozen=True, slots=True)
class NativeFunctions:
    """Addresses of a protocol's compiled functions, and what a caller must know to call them.

    `words`: 64-bit words of a packed state (at least 1). `steps`: how many there are, at most 65535, with ids from 0.
    `max_successors`: the most that `expand` writes. With u64 for uint64_t and so on, the functions are, in C,

        i64  expand(const u64 *state, u64 *successors, u16 *step_ids)   their number, or -(id + 1) of a faulty step
        u64  violated(const u64 *state)                                 one bit for each predicate that the state meets
        u64  violated_by_any(const u64 *states)                         the same of eight states together, in a row
        void canonical(const u64 *state, u64 *out)                      representative of the orbit; out may be state

    and address 0 means that there is no such function: nothing to look for, no symmetry. The functions exist as long
    as `code` does.
    """

    words: int
    max_successors: int
    steps: int
    expand: int
    violated: int
    canonical: int
    violated_by_any: int = 0
    code: object = field(default=None, repr=False, compare=False)

    def __post_init__(self) -> None:
        if self.words < 1 or not 0 <= self.steps < 2**16:
            raise ValueError(f"need at least 1 word and at most 65535 steps, not {self.words} and {self.steps}")


class Yielded(enum.Enum):
    """Why `advance` returned."""

    DONE = arrays.DONE  # it has expanded the requested states
    CROWDED = arrays.CROWDED  # the hash table must grow first
    FULL = arrays.FULL  # no more states fit
    FAULT = arrays.FAULT  # a step assigns a value outside its domain


def successors(functions: NativeFunctions, state: Sequence[int]) -> Iterator[tuple[int, tuple[int, ...]]]:
    """Yield each enabled step of a state in the order of the compiled code, with its successor as a search stores
    it.
    """
    words = functions.words
    max_successors = functions.max_successors
    packed = (ctypes.c_uint64 * words)(*state)
    successor_buffer = (ctypes.c_uint64 * (words * max_successors))()
    step_ids = (ctypes.c_uint16 * max_successors)()
    for number in range(_EXPAND_SIGNATURE(functions.expand)(packed, successor_buffer, step_ids)):
        successor = (ctypes.c_uint64 * words)(*successor_buffer[number * words : (number + 1) * words])
        if functions.canonical:
            _CANONICAL_SIGNATURE(functions.canonical)(successor, successor)
        yield step_ids[number], tuple(successor)


class Slots:
    """A hash table, and the memory that it is in."""

    def __init__(self, slots: int) -> None:
        self.table, self._area = empty_table(slots)

    @property
    def growth(self) -> int:
        """Bytes by which `grow` makes it larger."""
        return ctypes.sizeof(self.table.slots)

    def grow(self, move: Callable[..., int], side_by_side: SideBySide = map) -> Iterator[None]:
        """Double the table with the kernel `move`, yielding now and then. The caller must iterate to the end.

        Raise `OSError` if the system refuses the memory.
        """
        old_slots = self.table.slots
        area = self._area
        postponed_slots = []
        self.table, self._area = empty_table(2 * len(old_slots))
        for slots in side_by_side(partial(self._move_range, move, old_slots, area), range(0, len(old_slots), SWEEP)):
            postponed_slots += slots
            yield
        for slot in postponed_slots:
            self.enter(slot)

    def _move_range(self, move: Callable[..., int], old_slots: Any, area: mmap.mmap, first: int) -> list[int]:
        """Move a range of old slots to the new table, and release their memory.

        Return the slots that were not moved, because their new place is where another sweep may be writing.
        """
        end = min(first + SWEEP, len(old_slots))
        lines = first // SLOTS_OF_A_LINE, end // SLOTS_OF_A_LINE
        # The kernel gathers the slots that it does not move at index `first`.
        postponed_count = move(ctypes.addressof(old_slots), *lines, addresses(self.table))
        postponed_slots: list[int] = old_slots[first : first + postponed_count]
        slot_bytes = ctypes.sizeof(WORD)
        give_back(area, first * slot_bytes, (end - first) * slot_bytes)
        return postponed_slots

    def enter(self, slot: int) -> None:
        """Put a slot's value into the first empty place, probing linearly from the line that its hash selects."""
        slots = self.table.slots
        index = (slot >> self.table.shift) * SLOTS_OF_A_LINE
        while slots[index]:
            index = (index + 1) % len(slots)
        slots[index] = slot


class VisitedStore:
    """Distinct states by index, in the order in which breadth-first search finds them."""

    on_disk: Final = False
    disk: Final = None
    resident: Final = 0  # bytes that other processes hold for it

    def __init__(
        self, functions: NativeFunctions, predicates: int, most_states: int = MOST_STATES, cache: Cache = NO_CACHE
    ) -> None:
        """Make an empty store for at most `most_states` states; MemoryError if not even one can be reserved."""
        self._cache = cache
        self._word_count = functions.words
        self._initial_step = functions.steps  # the step number that is stored for an initial state
        self._functions = addresses_of(functions)
        self.native = functions  # keeps the machine code alive
        self._rows = _reserve_rows(functions.words, min(most_states, MOST_STATES))
        self._batch_size = BATCH
        self._batch = empty_batch(functions.words, BATCH + functions.max_successors)
        self._slots = Slots(slots_for(self._batch.longest))
        # The kernel keeps its progress in the `registers` of these counters, which the properties below read.
        self._counters = empty_tally(functions.steps, predicates)

    def compile(self) -> None:
        """Compile or load the search loop before timing starts."""
        self._kernels  # noqa: B018  # asking for it is enough

    def admit(self, states: Sequence[Sequence[int]]) -> Yielded:
        """Store the initial states, or their representatives, once each. Return FULL if no row is left, else DONE."""
        for first in range(0, len(states), self._batch_size):
            chunk = states[first : first + self._batch_size]
            self._batch.words[: len(chunk) * self._word_count] = [word for state in chunk for word in state]
            self._batch.steps[: len(chunk)] = [self._initial_step] * len(chunk)
            self._batch.parents[: len(chunk)] = [arrays.NO_PARENT] * len(chunk)
            # With an end of 0, the kernel stores the batch and expands nothing.
            while (status := self._run_kernel(len(chunk), 0)) is Yielded.CROWDED:
                for _ in self.grow():
                    pass
            if status is Yielded.FULL:
                return status
        return Yielded.DONE

    def advance(self, end: int) -> Yielded:
        """Expand states from the cursor on, up to and not including index `end`, and move the cursor along.

        After FAULT the cursor is at the faulty state. Its successors, and the new state that met FULL, are not counted.
        """
        return self._run_kernel(0, end)

    def _run_kernel(self, initial_count: int, end: int) -> Yielded:
        """Store the `initial_count` states that are already in the batch, and expand the rows up to `end`."""
        table = addresses(self._slots.table)
        rows = addresses(self._rows)
        counters = addresses(self._counters)
        batch = addresses(self._batch)
        return Yielded(
            self._kernels.advance(self._functions, table, rows, batch, initial_count, self._batch_size, counters, end)
        )

    def make_do(self, limit: int) -> bool:  # noqa: ARG002  # other stores can
        """Always False: this store cannot shrink to stay within a limit on memory."""
        return False

    def close(self) -> None:
        """From now on `advance` gives FULL as soon as it meets a new state."""
        self._rows = self._rows._replace(most=len(self))

    @cached_property
    def _kernels(self) -> SearchLoop:
        return search_loop(self._word_count, self._cache)

    @property
    def growth(self) -> int:
        """Bytes by which `grow` makes the table larger."""
        return self._slots.growth

    def grow(self) -> Iterator[None]:
        """Double the table, yielding now and then. Raise `OSError` if the system refuses the memory.

        If the caller stops iterating halfway, the store can still be read, but not advanced.
        """
        return self._slots.grow(self._kernels.move)

    def __len__(self) -> int:
        return int(self._counters.registers[arrays.COUNT])

    @property
    def capacity(self) -> int:
        """The most states that can be stored."""
        return len(self._rows.parents)

    @property
    def predicates(self) -> int:
        """How many predicates are looked for."""
        return len(self._counters.first)

    @property
    def cursor(self) -> int:
        """Index of the next state to expand."""
        return int(self._counters.registers[arrays.CURSOR])

    @property
    def seen(self) -> int:
        """Bit mask of the predicates that some state has met."""
        return ((1 << self.predicates) - 1) & ~int(self._counters.registers[arrays.UNSEEN])

    @property
    def faulty_step(self) -> int:
        """After FAULT: the step that is enabled in the state at the cursor and leaves the domains."""
        return int(self._counters.registers[arrays.FAULTY])

    @property
    def steps_taken(self) -> tuple[int, ...]:
        """How often each step was taken: successors generated by it, new or not."""
        return tuple(self._counters.steps[: self._initial_step])

    def first(self, predicate: int) -> int | None:
        """Index of the first state that met a predicate, None if there is none."""
        return int(self._counters.first[predicate]) if (self.seen >> predicate) & 1 else None

    def path(self, index: int) -> list[tuple[tuple[int, ...], int | None]]:
        """Return a shortest path to a state, as pairs of a state and the step that led to it (None for the first)."""
        states: list[tuple[tuple[int, ...], int | None]] = []
        while (origin := self.origin(index)) is not None:
            parent, step = origin
            states.append((self.state(index), step))
            index = parent
        states.append((self.state(index), None))
        return states[::-1]

    @property
    def parts(self) -> tuple[Functions, Table, Rows]:
        """The functions, table and rows, for kernels that expand stored states and look others up."""
        return self._functions, self._slots.table, self._rows

    def blocks(self) -> Iterator[NDArray[np.uint64]]:
        """Yield all states, in a single block."""
        yield self.states

    def state(self, index: int) -> tuple[int, ...]:
        """Return the words of a state."""
        return tuple(self._rows.words[index * self._word_count : (index + 1) * self._word_count])

    def origin(self, index: int) -> tuple[int, int] | None:
        """The index of the state that a state was first reached from, and the step; None for an initial state."""
        parent = int(self._rows.parents[index])
        return None if parent == arrays.NO_PARENT else (parent, int(self._rows.steps[index]))

    @property
    def states(self) -> NDArray[np.uint64]:
        """A read-only view of all states, with a row for each state and a column for each word."""
        return _view_as_numpy(self._rows.words, len(self) * self._word_count).reshape(-1, self._word_count)

    @property
    def parents(self) -> NDArray[np.uint32]:
        """The state that each state was first reached from, 2**32 - 1 for an initial state. Read-only, no copy."""
        return _view_as_numpy(self._rows.parents, len(self))

    @property
    def steps(self) -> NDArray[np.uint16]:
        """The step by which each state was first reached, `NativeFunctions.steps` for an initial state. Read-only."""
        return _view_as_numpy(self._rows.steps, len(self))


def addresses_of(functions: NativeFunctions) -> Functions:
    """Return the functions in the form that kernels take."""
    return Functions(
        functions.expand,
        functions.violated,
        functions.violated_by_any,
        functions.canonical,
        # Only the length of this tuple matters. It makes the size of a state a constant of the compiled kernel.
        width=(0,) * functions.words,
        canonical_many=canonical_many_of(functions.code, functions.canonical),
    )


def slots_for(states: int) -> int:
    """Return the number of slots in the smallest table that holds this many states.

    A table has at least two lines, since with one a hash would be shifted by all its 64 bits.
    """
    slots = max(FIRST_SLOTS, 2 * SLOTS_OF_A_LINE)
    while states > slots // 4 * 3:  # a table is at most three quarters full
        slots *= 2
    return slots


def empty_batch(words: int, length: int) -> Batch:
    """Return a batch with room for `length` successors of `words` words each."""
    batch = Batch(
        steps=_allocate_zeros(STEP, length),
        # `canonical_many` works on whole vectors, and may write past the last state.
        words=_allocate_zeros(WORD, (length + VECTOR_LANES) * words),
        parents=_allocate_zeros(INDEX, length),
        places=_allocate_zeros(WORD, length),
        hashes=_allocate_zeros(WORD, length),
        lines=_allocate_zeros(WORD, length),
        rows=_allocate_zeros(WORD, length),
        tagged=_allocate_zeros(WORD, length),
        fresh=_allocate_zeros(WORD, length),
        recent=_allocate_zeros(WORD, words << arrays.RECENT_BITS),
        longest=length,
    )
    forget_recent(batch)
    return batch


def forget_recent(batch: Batch) -> None:
    """Empty the small cache in which a batch remembers recently generated states, to skip their lookups.

    Zeros mean empty, except in the first entry. A hash of zero belongs there, and could seem to be present.
    """
    ctypes.memset(batch.recent, 0, ctypes.sizeof(batch.recent))
    batch.recent[0] = 2**64 - 1


def empty_tally(steps: int, predicates: int) -> Counters:
    """Counters for a search that has stored nothing and met no predicate."""
    registers = reserved(WORD, arrays.REGISTERS)  # a page of its own, to avoid false sharing between threads
    registers[arrays.UNSEEN] = (1 << predicates) - 1
    # One more step than there are: the one that "leads" to the initial states.
    return Counters(_allocate_zeros(_COUNTER_TYPE, steps + 1), _allocate_zeros(_COUNTER_TYPE, predicates), registers)


def empty_table(slots: int) -> tuple[Table, mmap.mmap]:
    """Return an empty hash table, and the memory that it is in. `slots` is a power of two."""
    area = reserve(slots * 8)
    lines = slots // SLOTS_OF_A_LINE
    table = Table(
        slots=(WORD * slots).from_buffer(area),
        shift=65 - lines.bit_length(),  # 64 - log2(lines)
        last=lines - 1,
        most=slots // 4 * 3,
    )
    return table, area


def _reserve_rows(words: int, max_states: int) -> Rows:
    """Reserve rows for `max_states` states, or for as many as this host has memory for."""
    row_bytes = 8 * words + 6  # a parent takes 4 bytes, and a step 2
    row_count = max(1, min(max_states, memory_of_machine() // row_bytes))
    while row_count:
        try:
            return Rows(
                words=reserved(WORD, row_count * words),
                parents=reserved(INDEX, row_count),
                steps=reserved(STEP, row_count),
                most=row_count,
            )
        except OSError:  # the process may not have that many addresses (ulimit -v)
            row_count //= 2
    raise MemoryError


def _allocate_zeros(item_type: Any, count: int) -> Any:
    return (item_type * count)()


def _view_as_numpy(numbers: Any, count: int) -> NDArray[Any]:
    """Return the first `count` items of a ctypes array, as a read-only numpy array."""
    from numpy import ctypeslib

    return frozen(ctypeslib.as_array(numbers)[:count])


def frozen(array: NDArray[_Scalar]) -> NDArray[_Scalar]:
    """Return a view that cannot be written to."""
    view = array.view()
    view.flags.writeable = False
    return view
