"""The visited store of a single thread: every state that has been found, whole, with its parent and step.

The search uses only the interface in `store.py`:

    admit(states)              store the initial states
    advance(end)               expand stored states in order, up to an index, and store the new successors
    close()                    store nothing new from now on
    grow(), growth             grow when `advance` reports that the table is crowded, and the bytes that takes
    len(), cursor, seen        states stored, the next one to expand, predicates that some state has met
    state(), origin(), …       what is stored

This store is in memory. Three arrays hold a row for each state: its words, parent and step. As many addresses as the
host could fill are reserved at the start, and cost nothing until they are touched. So rows are only appended, and never
copied. Only the hash table is rebuilt: at a load of 3/4 it doubles, and the old one releases its memory while it is
swept. A state of two words takes 22 bytes of rows, and 11 to 22 bytes of table.

The loops are compiled *kernels*. They look successors up in *batches*, and keep their counts in the `tally`. A *slot*
of the table has half of a state's hash and the number of its row, and eight slots make a *line* of 64 bytes. A
*predicate* is an invariant or a witness, and a state *meets* it by violating the one or satisfying the other.
"""

from __future__ import annotations

import ctypes
import enum
import mmap
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from typing import TYPE_CHECKING, Any, Final, TypeAlias, TypeVar

from tidegauge.checker._base.cache import NO_CACHE, Cache
from tidegauge.checker._core.compile.tiers import VECTOR_LANES, canonical_many_of
from tidegauge.checker._core.explore.core import arrays
from tidegauge.checker._core.explore.core.arrays import (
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
from tidegauge.checker._core.explore.core.memory import give_back, memory_of_machine, reserve, reserved
from tidegauge.checker._core.explore.core.search_loop import SearchLoop, search_loop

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

_EXPAND: Final = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p, ctypes.c_void_p, ctypes.c_void_p)
_CANONICAL: Final = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_void_p)

_COUNT: Final = ctypes.c_int64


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
    """Why the store stopped advancing; see the constants in `arrays.py`."""

    DONE = arrays.DONE
    CROWDED = arrays.CROWDED
    FULL = arrays.FULL
    FAULT = arrays.FAULT


def successors(functions: NativeFunctions, state: Sequence[int]) -> Iterator[tuple[int, tuple[int, ...]]]:
    """Yield each enabled step of a state, in the order of the compiled code, with its successor's representative."""
    words = functions.words
    room = functions.max_successors
    packed = (ctypes.c_uint64 * words)(*state)
    after = (ctypes.c_uint64 * (words * room))()
    steps = (ctypes.c_uint16 * room)()
    for number in range(_EXPAND(functions.expand)(packed, after, steps)):
        reached = (ctypes.c_uint64 * words)(*after[number * words : (number + 1) * words])
        if functions.canonical:
            _CANONICAL(functions.canonical)(reached, reached)
        yield steps[number], tuple(reached)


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

        Raises `OSError` if the system refuses the memory.
        """
        old = self.table.slots
        area = self._area
        postponed = []
        self.table, self._area = empty_table(2 * len(old))
        for slots in side_by_side(partial(self._sweep, move, old, area), range(0, len(old), SWEEP)):
            postponed += slots
            yield
        for slot in postponed:
            self.enter(slot)

    def _sweep(self, move: Callable[..., int], old: Any, area: mmap.mmap, first: int) -> list[int]:
        """Move a range of old slots to the new table, and release their memory.

        Returns the slots that were not moved, because their new place is where another sweep may be writing.
        """
        end = min(first + SWEEP, len(old))
        lines = first // SLOTS_OF_A_LINE, end // SLOTS_OF_A_LINE
        not_moved = move(ctypes.addressof(old), *lines, addresses(self.table))  # it gathers them at `first`
        postponed: list[int] = old[first : first + not_moved]
        size = ctypes.sizeof(WORD)
        give_back(area, first * size, (end - first) * size)
        return postponed

    def enter(self, slot: int) -> None:
        """Put a slot into the first empty place from its home line on."""
        slots = self.table.slots
        place = (slot >> self.table.shift) * SLOTS_OF_A_LINE
        while slots[place]:
            place = (place + 1) % len(slots)
        slots[place] = slot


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
        self._words = functions.words
        self._initial = functions.steps  # the step number that is stored for an initial state
        self._functions = addresses_of(functions)
        self.native = functions  # keeps the machine code alive
        self._rows = _reserve_rows(functions.words, min(most_states, MOST_STATES))
        self._batch_size = BATCH
        self._batch = empty_batch(functions.words, BATCH + functions.max_successors)
        self._slots = Slots(slots_for(self._batch.longest))
        self._tally = empty_tally(functions.steps, predicates)

    def compile(self) -> None:
        """Compile or load the search loop before timing starts."""
        self._loop  # noqa: B018  # asking for it is enough

    def admit(self, states: Sequence[Sequence[int]]) -> Yielded:
        """Store the initial states, or their representatives, once each. Returns FULL if no row is left, else DONE."""
        for first in range(0, len(states), self._batch_size):
            chunk = states[first : first + self._batch_size]
            self._batch.words[: len(chunk) * self._words] = [word for state in chunk for word in state]
            self._batch.steps[: len(chunk)] = [self._initial] * len(chunk)
            self._batch.parents[: len(chunk)] = [arrays.NO_PARENT] * len(chunk)
            while (yielded := self._advance(len(chunk), 0)) is Yielded.CROWDED:
                for _ in self.grow():
                    pass
            if yielded is Yielded.FULL:
                return yielded
        return Yielded.DONE

    def advance(self, end: int) -> Yielded:
        """Expand states from the cursor on, up to and not including index `end`, and move the cursor along.

        After FAULT the cursor is at the faulty state. Its successors, and the new state that met FULL, are not counted.
        """
        return self._advance(0, end)

    def _advance(self, given: int, end: int) -> Yielded:
        """Run the kernel: store the `given` states that are already in the batch, and expand rows up to `end`."""
        table = addresses(self._slots.table)
        rows = addresses(self._rows)
        tally = addresses(self._tally)
        batch = addresses(self._batch)
        return Yielded(self._loop.advance(self._functions, table, rows, batch, given, self._batch_size, tally, end))

    def make_do(self, limit: int) -> bool:  # noqa: ARG002  # other stores can
        """Always False: this store cannot shrink to stay within a limit on memory."""
        return False

    def close(self) -> None:
        """From now on `advance` gives FULL as soon as it meets a new state."""
        self._rows = self._rows._replace(most=len(self))

    @cached_property
    def _loop(self) -> SearchLoop:
        return search_loop(self._words, self._cache)

    @property
    def growth(self) -> int:
        """Bytes by which `grow` makes the table larger."""
        return self._slots.growth

    def grow(self) -> Iterator[None]:
        """Double the table, yielding now and then. Raises `OSError` if the system refuses the memory.

        If the caller stops iterating halfway, the store can still be read, but not advanced.
        """
        return self._slots.grow(self._loop.move)

    def __len__(self) -> int:
        return int(self._tally.registers[arrays.COUNT])

    @property
    def capacity(self) -> int:
        """The most states that can be stored."""
        return len(self._rows.parents)

    @property
    def predicates(self) -> int:
        """How many predicates are looked for."""
        return len(self._tally.first)

    @property
    def cursor(self) -> int:
        """Index of the next state to expand."""
        return int(self._tally.registers[arrays.CURSOR])

    @property
    def seen(self) -> int:
        """Bit mask of the predicates that some state has met."""
        return ((1 << self.predicates) - 1) & ~int(self._tally.registers[arrays.UNSEEN])

    @property
    def faulty_step(self) -> int:
        """After FAULT: the step that is enabled in the state at the cursor and leaves the domains."""
        return int(self._tally.registers[arrays.FAULTY])

    @property
    def steps_taken(self) -> tuple[int, ...]:
        """How often each step was taken: successors generated by it, new or not."""
        return tuple(self._tally.steps[: self._initial])

    def first(self, predicate: int) -> int | None:
        """Index of the first state that met a predicate, None if there is none."""
        return int(self._tally.first[predicate]) if (self.seen >> predicate) & 1 else None

    def path(self, index: int) -> list[tuple[tuple[int, ...], int | None]]:
        """A shortest path from an initial state to a state: each state with the step that led to it, None at first."""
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
        """All states, each once, as arrays with one row a state and one column a word. Read-only, no copy."""
        yield self.states

    def state(self, index: int) -> tuple[int, ...]:
        """The words of a state."""
        return tuple(self._rows.words[index * self._words : (index + 1) * self._words])

    def origin(self, index: int) -> tuple[int, int] | None:
        """The index of the state that a state was first reached from, and the step; None for an initial state."""
        parent = int(self._rows.parents[index])
        return None if parent == arrays.NO_PARENT else (parent, int(self._rows.steps[index]))

    @property
    def states(self) -> NDArray[np.uint64]:
        """All states: one row a state, one column a word. Read-only, no copy."""
        return _rows_of(self._rows.words, len(self) * self._words).reshape(-1, self._words)

    @property
    def parents(self) -> NDArray[np.uint32]:
        """The state that each state was first reached from, 2**32 - 1 for an initial state. Read-only, no copy."""
        return _rows_of(self._rows.parents, len(self))

    @property
    def steps(self) -> NDArray[np.uint16]:
        """The step by which each state was first reached, `NativeFunctions.steps` for an initial state. Read-only."""
        return _rows_of(self._rows.steps, len(self))


def addresses_of(functions: NativeFunctions) -> Functions:
    """The functions in the form that kernels take."""
    return Functions(
        functions.expand,
        functions.violated,
        functions.violated_by_any,
        functions.canonical,
        width=(0,) * functions.words,
        canonical_many=canonical_many_of(functions.code, functions.canonical),
    )


def slots_for(states: int) -> int:
    """The number of slots in the smallest table that holds this many states.

    A table has at least two lines, since with one a hash would be shifted by all its 64 bits.
    """
    slots = max(FIRST_SLOTS, 2 * SLOTS_OF_A_LINE)
    while states > slots // 4 * 3:  # a table is at most three quarters full
        slots *= 2
    return slots


def empty_batch(words: int, length: int) -> Batch:
    """A batch with room for `length` successors of `words` words each."""
    batch = Batch(
        steps=_zeros(STEP, length),
        # `canonical_many` works on whole vectors, and may write past the last state.
        words=_zeros(WORD, (length + VECTOR_LANES) * words),
        parents=_zeros(INDEX, length),
        places=_zeros(WORD, length),
        hashes=_zeros(WORD, length),
        lines=_zeros(WORD, length),
        rows=_zeros(WORD, length),
        tagged=_zeros(WORD, length),
        fresh=_zeros(WORD, length),
        recent=_zeros(WORD, words << arrays.RECENT_BITS),
        longest=length,
    )
    forget_recent(batch)
    return batch


def forget_recent(batch: Batch) -> None:
    """Empty the cache of recent states.

    Zeros mean empty, except in the first entry: a hash of zero belongs there, and could seem to be present.
    """
    ctypes.memset(batch.recent, 0, ctypes.sizeof(batch.recent))
    batch.recent[0] = 2**64 - 1


def empty_tally(steps: int, predicates: int) -> Counters:
    """Counters for a search that has stored nothing and met no predicate."""
    registers = reserved(WORD, arrays.REGISTERS)  # a page of its own, to avoid false sharing between threads
    registers[arrays.UNSEEN] = (1 << predicates) - 1
    # One more step than there are: the one that "leads" to the initial states.
    return Counters(_zeros(_COUNT, steps + 1), _zeros(_COUNT, predicates), registers)


def empty_table(slots: int) -> tuple[Table, mmap.mmap]:
    """An empty hash table, and the memory that it is in. `slots` is a power of two."""
    area = reserve(slots * 8)
    lines = slots // SLOTS_OF_A_LINE
    table = Table(
        slots=(WORD * slots).from_buffer(area),
        shift=65 - lines.bit_length(),  # 64 - log2(lines)
        last=lines - 1,
        most=slots // 4 * 3,
    )
    return table, area


def _reserve_rows(words: int, most: int) -> Rows:
    """Reserve rows for `most` states, or for as many as this host has memory for."""
    row_bytes = 8 * words + 6  # a parent takes 4 bytes, and a step 2
    rows = max(1, min(most, memory_of_machine() // row_bytes))
    while rows:
        try:
            return Rows(
                words=reserved(WORD, rows * words),
                parents=reserved(INDEX, rows),
                steps=reserved(STEP, rows),
                most=rows,
            )
        except OSError:  # the process may not have that many addresses (ulimit -v)
            rows //= 2
    raise MemoryError


def _zeros(kind: Any, count: int) -> Any:
    return (kind * count)()


def _rows_of(numbers: Any, count: int) -> NDArray[Any]:
    """The first `count` items of a ctypes array, as a read-only numpy array."""
    from numpy import ctypeslib

    return frozen(ctypeslib.as_array(numbers)[:count])


def frozen(array: NDArray[_Scalar]) -> NDArray[_Scalar]:
    """A view that cannot be written to."""
    view = array.view()
    view.flags.writeable = False
    return view
