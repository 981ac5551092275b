"""Counts coverage over all stored states, with a protocol's compiled functions.

Under symmetry, every state of every orbit is counted once. Counting only representatives would be wrong, since the
proof covers whole guards, and a single condition need not be symmetric.

The states of an orbit are the images of its representative under the whole group. Each occurs as often as there are
permutations that leave the representative unchanged. So states are grouped by that number, their *repetition*, and the
counts over all images are divided by it.

For example, three replicas have six permutations. If B and C are alike in a state, its six images are three different
states, twice each: its repetition is 2.
"""

from __future__ import annotations

import ctypes
from collections.abc import Callable, Iterable, Iterator, Sequence
from typing import Any, Final, TypeAlias

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.compile.coverage import NativeCoverage
from tidegauge.checker._core.compile.predicates import LANES

CHUNK: Final = 4_096
"""The states that are counted between two pauses. Even with all their images, they take only a moment."""

_States: TypeAlias = NDArray[np.uint64]

_COUNT: Final = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_uint64, ctypes.c_void_p)
_SWAP: Final = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_uint64)


class Cover:
    """Running counters. At any pause, they are correct for the states that were counted so far."""

    def __init__(self, native: NativeCoverage, counters: int) -> None:
        self._native = native
        self._length = counters
        self._count: Callable[..., Any] = _COUNT(native.count)
        self._swaps = [[_SWAP(address) for address in part] for part in native.swaps]
        # For each repetition, the counters over all images, and the number of those images.
        self._by_repetition: dict[int, _States] = {}
        self._images: dict[int, int] = {}

    def add(self, blocks: Iterable[_States]) -> Iterator[None]:
        """Count over these blocks of stored states, pausing now and then."""
        for states in blocks:
            for first in range(0, len(states), CHUNK):
                self._add(states[first : first + CHUNK])
                yield

    @property
    def states(self) -> int:
        """How many states were counted over: those of all orbits."""
        return sum(images // repetition for repetition, images in self._images.items())

    @property
    def counters(self) -> list[int]:
        """The counts over those states."""
        sums = [0] * self._length
        for repetition, over_images in self._by_repetition.items():
            for number, value in enumerate(over_images.tolist()):
                count, rest = divmod(value, repetition)
                assert rest == 0, "the images of an orbit do not come up equally often"
                sums[number] += count
        return sums

    def _add(self, states: _States) -> None:
        """Count over all images of these stored states, separately for each repetition."""
        images = self._all_images(states)
        # For each state, how many permutations leave it as it is. `images[0]` has the states themselves.
        repetitions = sum((image == images[0]).all(axis=1).astype(np.int64) for image in images)
        for repetition in np.unique(repetitions).tolist():
            counters = self._by_repetition.setdefault(repetition, np.zeros(self._length, np.uint64))
            for image in images:
                self._add_to(counters, image[repetitions == repetition])
            chosen = int((repetitions == repetition).sum())
            self._images[repetition] = self._images.get(repetition, 0) + chosen * len(images)

    def _add_to(self, counters: _States, states: _States) -> None:
        """Run the compiled counter on these states, padded to whole vectors."""
        length = len(states)
        vectors = -(-length // LANES)  # rounded up
        padded = np.zeros((vectors * LANES, self._native.words), np.uint64)
        padded[:length] = states
        self._count(padded.ctypes.data, length, counters.ctypes.data)

    def _all_images(self, states: _States) -> list[_States]:
        """The states under each permutation of the group, beginning with the one that changes nothing."""
        images = [np.array(states)]
        for swaps in self._swaps:
            for last in range(len(swaps)):
                images += [image for layer in self._layers(images, swaps[: last + 1]) for image in layer]
        return images

    def _layers(self, images: list[_States], swaps: Sequence[Callable[..., Any]]) -> Iterator[list[_States]]:
        """Extend the permutations of the first members to one more member.

        Each layer that is yielded has that member moved down by one more place.
        """
        for swap in reversed(swaps):
            images = [self._swapped(image, swap) for image in images]
            yield images

    def _swapped(self, states: _States, swap: Callable[..., Any]) -> _States:
        after = states.copy()
        swap(after.ctypes.data, len(after))
        return after
