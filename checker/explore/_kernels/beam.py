"""A breadth-first search that keeps only a few thousand states of each level, chosen to differ from each other. It
reaches depth 30 in the time that a complete search needs for depth 7, and proves nothing."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final, NamedTuple

import numpy as np

from tidegauge.checker.cache import Cache
from tidegauge.checker.compile._internal.tiers import optimiser_of
from tidegauge.checker.explore.core.search_loop import beam_loop
from tidegauge.checker.explore.core.visited import NativeFunctions

#: The most states of a level that are expanded, and that are kept to choose those from.
WIDTH: Final = 8_000
_ROOM: Final = 8 * WIDTH


class Level(NamedTuple):
    """What the kernel takes: two functions, the width of a state, a mask of the invariants, and addresses."""

    expand: int
    violated: int
    words: int
    invariants: Any
    allowed: int
    seen: int
    successors: int
    steps: int
    rows: int
    parents: int


class Found(NamedTuple):
    """How many states were expanded. If `steps` is not empty, they lead from initial state `start` to a violation."""

    states: int
    start: int = 0
    steps: tuple[int, ...] = ()


@dataclass(frozen=True, slots=True)
class Beam:
    """The first `invariants` predicates of the functions are looked for."""

    functions: NativeFunctions
    initial: Sequence[Sequence[int]]
    invariants: int
    cache: Cache

    def search(self, allowed: Sequence[bool], depth: int, seed: int) -> Found:
        """Take at most `depth` of the allowed steps. The seed orders each level, and so decides what is kept."""
        functions, words = self.functions, self.functions.words
        seen, rows = np.zeros(256 * words * words, np.uint64), np.empty((_ROOM + 1, words + 2), np.uint64)
        successors = np.empty((functions.max_successors + 1) * words, np.uint64)
        arrays = np.array(allowed, np.uint64), seen, successors, np.empty(len(allowed) + 1, np.uint16), rows
        fixed = functions.expand, functions.violated, words, (1 << self.invariants) - 1
        # Only this generator gives the same numbers in every version of numpy.
        random, states = np.random.RandomState(seed), 0
        level = np.array([(*state, number, 0) for number, state in enumerate(self.initial)], np.uint64)
        links = []
        for _ in range(depth):
            level = level[random.permutation(len(level))[:WIDTH]]
            links.append(level[:, words:].astype(np.uint32))
            parents = np.ascontiguousarray(level[:, :words])
            seen[:] = 0
            addresses = (each.ctypes.data for each in (*arrays, parents))
            kept = beam_loop(self.cache).advance(Level(*fixed, *addresses), len(parents), _ROOM)
            states += len(parents)
            if kept < 0:
                return Found(states, *_path(links, *rows[-kept - 1, words:].tolist()))
            if optimiser := optimiser_of(functions.code):
                optimiser.count(len(parents))
            level = rows[:kept]
        return Found(states)


def _path(links: Sequence[Any], parent: int, step: int) -> tuple[int, tuple[int, ...]]:
    """The link of an initial state has its number in place of a parent."""
    steps = []
    for level in reversed(links):
        steps.append(step)
        parent, step = level[parent].tolist()
    return parent, tuple(reversed(steps))
