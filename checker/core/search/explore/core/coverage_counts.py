"""Counts how often each action and each condition of its guard is true, over all states of a finished search.

`methods/search_statistics.py` uses this for `--coverage`, with the machine code from `compile/coverage.py`.

Under symmetry, the search stores only one representative of each orbit, the states that differ only in the names of
replicas. Counting only representatives would be wrong, since the proof of symmetry covers whole guards, and a single
condition need not be symmetric. So the code counts over a representative's images under all permutations.

That visits some states several times. For example, three replicas have six permutations. If B and C are alike in a
state, its six images are three different states, twice each. This repetition, here 2, is the number of permutations
that leave the state unchanged (the size of its stabiliser). So states are grouped by their repetition, and each group's
counts are divided by it.
"""

from __future__ import annotations

import ctypes
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, Final, TypeAlias

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.core.search.compile.coverage import NativeCoverage
from tidegauge.checker.core.search.compile.predicates import LANES

CHUNK: Final = 4_096
"""The states that are counted between two pauses. Even with all their images, they take only a moment."""

_States: TypeAlias = NDArray[np.uint64]

_COUNT_SIGNATURE: Final = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_uint64, ctypes.c_void_p)
_SWAP_SIGNATURE: Final = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_uint64)


class Cover:
    """Accumulates the coverage counters. At any pause, they are correct for the states that were counted so far."""

    def __init__(self, native: NativeCoverage, counters: int) -> None:
        self._native = native
        self._counter_count = counters
        # `count(states, length, counters)` adds to the counters. Each set of interchangeable members has a list of
        # functions `swap(states, length)`, of which number i exchanges the members i and i + 1 in place.
        self._native_count: Callable[..., Any] = _COUNT_SIGNATURE(native.count)
        self._swaps = [[_SWAP_SIGNATURE(address) for address in component_swaps] for component_swaps in native.swaps]
        # For each repetition, the counters over all images, and the number of those images.
        self._counters_by_repetition: dict[int, _States] = {}
        self._images_by_repetition: dict[int, int] = {}

    def add(self, blocks: Iterable[_States]) -> Iterator[None]:
        """Count over these blocks of stored states. Yield now and then, so that the caller can stop."""
        for states in blocks:
            for first in range(0, len(states), CHUNK):
                self._count_chunk(states[first : first + CHUNK])
                yield

    @property
    def states(self) -> int:
        """How many states were counted, including the states that symmetry left out of the search."""
        return sum(image_count // repetition for repetition, image_count in self._images_by_repetition.items())

    @property
    def counters(self) -> list[int]:
        """The counts over those states."""
        sums = [0] * self._counter_count
        for repetition, image_counters in self._counters_by_repetition.items():
            for number, value in enumerate(image_counters.tolist()):
                count, remainder = divmod(value, repetition)
                assert remainder == 0, "the images of an orbit do not come up equally often"
                sums[number] += count
        return sums

    def _count_chunk(self, states: _States) -> None:
        """Count over all images of these stored states, separately for each repetition."""
        images = self._permute_in_all_ways(states)
        # For each state, how many permutations leave it as it is. `images[0]` has the states themselves.
        repetitions = sum((image == images[0]).all(axis=1).astype(np.int64) for image in images)
        for repetition in np.unique(repetitions).tolist():
            counters = self._counters_by_repetition.setdefault(repetition, np.zeros(self._counter_count, np.uint64))
            for image in images:
                self._run_counter(counters, image[repetitions == repetition])
            state_count = int((repetitions == repetition).sum())
            self._images_by_repetition[repetition] = self._images_by_repetition.get(repetition, 0) + state_count * len(
                images
            )

    def _run_counter(self, counters: _States, states: _States) -> None:
        """Run the compiled counter on these states, padded to whole vectors."""
        length = len(states)
        vector_count = -(-length // LANES)  # rounded up
        padded = np.zeros((vector_count * LANES, self._native.words), np.uint64)
        padded[:length] = states
        self._native_count(padded.ctypes.data, length, counters.ctypes.data)

    def _permute_in_all_ways(self, states: _States) -> list[_States]:
        """Return the states under each permutation of the symmetry group, beginning with the identity."""
        images = [np.array(states)]
        for swaps in self._swaps:
            for last_swap in range(len(swaps)):
                images += [
                    image for layer in self._insert_next_member(images, swaps[: last_swap + 1]) for image in layer
                ]
        return images

    def _insert_next_member(
        self, images: list[_States], swaps: Sequence[Callable[..., Any]]
    ) -> Iterator[list[_States]]:
        """Extend the permutations of the first members to one more member, as ABC gives ACB and then CAB.

        Each list that is yielded has the new member one place further to the left.
        """
        for swap in reversed(swaps):
            images = [self._apply_swap(image, swap) for image in images]
            yield images

    def _apply_swap(self, states: _States, swap: Callable[..., Any]) -> _States:
        swapped_states = states.copy()
        swap(swapped_states.ctypes.data, len(swapped_states))
        return swapped_states
