"""The interface between breadth-first search (`breadth_first.py`) and the set of visited states.

A store is also the search's queue: states are numbered as they are found, and a cursor points to the next state to
expand. `VisitedStore` implements it for one thread, `ShardedStore` for several threads or a disk, and `ClusterStore`
for several hosts.

A store tests every new state against the predicates. A state meets a predicate by violating an invariant, or by
satisfying a witness (a condition that some run should reach).
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING, Protocol, runtime_checkable

if TYPE_CHECKING:
    import numpy as np
    from numpy.typing import NDArray

    from tidegauge.checker.core.search.explore.core.forecast import Disk
    from tidegauge.checker.core.search.explore.core.visited import Yielded


@runtime_checkable
class Store(Protocol):
    """Distinct states, numbered in the order in which a single thread would find them.

    That order makes counts and counterexamples the same for every implementation.
    """

    # Searching

    def advance(self, end: int) -> Yielded:
        """Expand states from the cursor on, aiming to stop before number `end`.

        Return DONE normally, CROWDED if the hash table must grow first, FULL if no more states fit, or FAULT if a step
        assigns a value outside its domain.
        """

    def close(self) -> None:
        """Accept no more states: `advance` returns FULL at the first new one."""

    @property
    def cursor(self) -> int:
        """The number of the next state to expand."""

    @property
    def faulty_step(self) -> int:
        """After FAULT: the step that leaves a domain in the state at the cursor."""

    # Results

    @property
    def predicates(self) -> int:
        """The number of invariants and witnesses."""

    def __len__(self) -> int:
        """Return the number of states found."""

    @property
    def seen(self) -> int:
        """Bit mask of the predicates that some state has met."""

    @property
    def steps_taken(self) -> tuple[int, ...]:
        """The number of successors, new or not, that each step generated."""

    def first(self, predicate: int) -> int | None:
        """Return the number of the first state that met a predicate, or None if no state has."""

    def state(self, number: int, /) -> tuple[int, ...]:
        """Return the packed words of a state."""

    def path(self, number: int, /) -> list[tuple[tuple[int, ...], int | None]]:
        """Return a shortest path from an initial state: each state with the step that led to it."""

    def blocks(self) -> Iterator[NDArray[np.uint64]]:
        """All states, one per row, in no particular order."""

    # Memory and disk

    @property
    def growth(self) -> int:
        """Bytes that `grow` would allocate."""

    def grow(self) -> Iterator[None]:
        """Grow the store after `advance` returned CROWDED. Yield wherever the caller may stop."""

    def make_do(self, limit: int) -> bool:
        """Shrink to stay within `limit` bytes of resident memory from now on. Return False if that is impossible."""

    @property
    def resident(self) -> int:
        """The bytes of memory that other processes use for this store."""

    @property
    def on_disk(self) -> bool:
        """Whether the search can continue when memory is full."""

    @property
    def disk(self) -> Disk | None:
        """Free disk space and bytes per state, if rows are on a local disk."""


class SharedStore(Store, Protocol):
    """A store that takes over from the single-threaded one at the end of a level, or resumes a checkpoint."""

    @property
    def levels(self) -> tuple[int, ...]:
        """The first state of each level, up to the one being expanded."""
