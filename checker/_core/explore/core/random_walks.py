"""Runs random walks of a compiled protocol, for simulation (`_heuristics/simulate/`).

The caller puts the settings in a `Ground`, calls its `walk`, and gets a `Walked`. That has only counts, and the
shortest path found to each predicate. A state meets a predicate by violating an invariant, or by satisfying a condition
that is sought.

Each walk depends only on the seed and its own number. So the number of threads does not matter, and no steps need to be
stored: `Ground.path` repeats a walk that found something.

Walks run in machine code, in rounds of about 50 ms, between which Python checks the limits. Each thread has a
`_Walker`, whose `Track` holds the arrays of counts that the machine code fills.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from typing import Final

import numpy as np

from tidegauge.checker._base.cache import NO_CACHE, Cache
from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.compile.tiers import optimiser_of
from tidegauge.checker._core.explore.core import arrays
from tidegauge.checker._core.explore.core.arrays import AT_FAULT, BEFORE, ENDED, GONE, START, Track, Walks, addresses
from tidegauge.checker._core.explore.core.search_loop import walk_loop
from tidegauge.checker._core.explore.core.visited import NativeFunctions, addresses_of

ROUND_SECONDS: Final = 0.05
FIRST_ROUND: Final = 2**16
"""Steps that the walks of the first round may have together."""

NOT_MET: Final = 2**63
"""More steps than any walk has."""


@dataclass(frozen=True, slots=True)
class Way:
    """A path: the first `steps` steps of walk number `walk`."""

    walk: int
    steps: int


@dataclass(frozen=True, slots=True)
class Walked:
    """The results of the walks.

    walks         how many were run
    steps_taken   how often each step was taken
    met           for each predicate, the shortest path to it, from the first walk that has one so short
    ended         how many walks reached a state in which nothing is enabled
    fault         the path to a state in which an enabled step leaves a domain, which ended the walks
    """

    walks: int
    steps_taken: tuple[int, ...]
    met: tuple[Way | None, ...]
    ended: int
    seconds: float
    stopped: Stopped | None = None
    fault: Way | None = None


@dataclass(frozen=True)
class Ground:
    """The settings of random walks.

    initial      the packed initial states
    actions      the number of each step's action
    predicates   how many bits of `violated` count
    depth        the most steps of a walk
    seed         from 0 to 2**63 - 1
    """

    functions: NativeFunctions
    initial: Sequence[Sequence[int]]
    actions: Sequence[int]
    predicates: int
    depth: int
    seed: int
    cache: Cache = NO_CACHE

    def walk(
        self,
        walks: int,
        workers: int = 1,
        stop_mask: int = 0,
        deadline: float | None = None,
        progress: Callable[[int], None] = lambda _walks: None,
        interrupted: Callable[[], bool] = lambda: False,
    ) -> Walked:
        """Run this many walks, in rounds. After each round, `progress` is called with the number done.

        They end early if one meets a predicate in `stop_mask`, at the `deadline` on the monotonic clock, or at Ctrl-C.
        """
        # Several walkers could not all stop exactly at the first walk that meets a predicate.
        walkers = [_Walker(self, stop_mask) for _ in range(1 if stop_mask else workers)]
        start_time = time.perf_counter()
        counted_steps = 0
        walks_done = 0
        round_size = max(1, FIRST_ROUND // max(1, self.depth))
        stop_reason = None
        try:
            with ThreadPoolExecutor(len(walkers)) as pool:  # which waits for all of them, whatever happens
                while walks_done < walks and stop_reason is None:
                    counted_steps = self._notify_optimiser(walkers, counted_steps)
                    round_start = time.perf_counter()
                    round_end = min(walks, walks_done + round_size)
                    # Each walker takes an equal share of the round's walks.
                    bounds = [
                        walks_done + (round_end - walks_done) * i // len(walkers) for i in range(len(walkers) + 1)
                    ]
                    tracks_before = [walker.track for walker in walkers]
                    ends = list(pool.map(_Walker.run_walks, walkers, bounds, bounds[1:]))
                    # The register `AT_FAULT` is not zero if the walker stopped at a model error.
                    faulty_walks = [
                        end for end, walker in zip(ends, walkers, strict=True) if walker.read_register(AT_FAULT)
                    ]
                    if faulty_walks:
                        return _collect_up_to_error(
                            walkers, tracks_before, walks_done, faulty_walks[0], time.perf_counter() - start_time
                        )
                    walks_done = round_end
                    round_size = _choose_round_size(round_size, time.perf_counter() - round_start)
                    progress(walks_done)
                    if any(walker.met_mask & stop_mask for walker in walkers):
                        stop_reason = Stopped.FAIL_FAST
                    elif walks_done < walks:
                        stop_reason = _check_limits(interrupted, deadline)
        except KeyboardInterrupt as interruption:
            stop_reason = reason_of(interruption)
        return _merge_results(walkers, time.perf_counter() - start_time, stop_reason)

    def _notify_optimiser(self, walkers: Sequence[_Walker], counted_steps: int) -> int:
        """Have the code optimised once that pays off. Return the number of steps so far."""
        total_steps = sum(int(walker.track.taken.sum()) for walker in walkers)
        # Machine code starts unoptimised, and its optimiser replaces it after enough steps.
        if optimiser := optimiser_of(self.functions.code):
            optimiser.count(total_steps - counted_steps)
        return total_steps

    def path(self, way: Way) -> tuple[int, tuple[int, ...]]:
        """Repeat a walk, and return the index of the path's initial state and the path's steps."""
        # The stop mask is empty. Afterwards, the register `START` has the initial state that the walk chose.
        walker = _Walker(self, 0)
        walker.run_walks(way.walk, way.walk + 1)
        return walker.read_register(START), tuple(walker.track.path[: way.steps].tolist())


def _collect_up_to_error(
    walkers: Sequence[_Walker], tracks_before: Sequence[Track], walks_done: int, faulty_walk: int, seconds: float
) -> Walked:
    """Return the results up to a model error. Later walks must not count, so the last round is rerun up to that
    walk.
    """
    for walker, track in zip(walkers, tracks_before, strict=True):
        walker.track = track
    walkers[0].run_walks(walks_done, faulty_walk + 1)
    steps_before_fault = walkers[0].read_register(BEFORE)
    fault = Way(faulty_walk, steps_before_fault)
    return replace(_merge_results(walkers, seconds, Stopped.FAULT), fault=fault)


def _choose_round_size(size: int, seconds: float) -> int:
    """Return the number of walks in the next round, which should take `ROUND_SECONDS`. It at most doubles."""
    return max(1, min(2 * size, int(size * ROUND_SECONDS / max(seconds, 1e-9))))


def _check_limits(interrupted: Callable[[], bool], deadline: float | None) -> Stopped | None:
    """Return the interruption or the time limit that ends the walks, if any."""
    if interrupted():
        return Stopped.INTERRUPTED
    if deadline is not None and time.monotonic() >= deadline:
        return Stopped.TIME_LIMIT
    return None


class _Walker:
    """Runs walks one after the other, and keeps their counts."""

    def __init__(self, settings: Ground, stop_mask: int) -> None:
        functions = settings.functions
        depth = settings.depth
        self._loop = walk_loop(functions.words, settings.cache)
        self._functions = addresses_of(functions)
        self._kernel_settings = Walks(
            initial=np.array(settings.initial, np.uint64),
            starts=len(settings.initial),
            actions=np.array(settings.actions, np.uint16),
            most=depth,
            seed=settings.seed,
            predicates=(1 << settings.predicates) - 1,
            stop=stop_mask,
        )
        self.track = Track(
            state=np.zeros(functions.words, np.uint64),
            successors=np.zeros(functions.words * functions.max_successors, np.uint64),
            steps=np.zeros(functions.max_successors, np.uint16),
            path=np.zeros(depth, np.uint16),
            taken=np.zeros(functions.steps, np.uint64),
            shortest=np.full(settings.predicates, NOT_MET, np.uint64),
            found=np.zeros(settings.predicates, np.uint64),
            registers=np.zeros(arrays.WALK_REGISTERS, np.uint64),
        )

    def run_walks(self, first: int, end: int) -> int:
        """Run the walks from `first` up to `end`, and return the number of the first walk that was not completed.

        The counts go to a copy of `track`, so that a caller who holds the old track can undo them.
        """
        self.track = Track(*(array.copy() for array in self.track))
        return self._loop.walk(self._functions, addresses(self._kernel_settings), addresses(self.track), first, end)

    @property
    def met_mask(self) -> int:
        """The predicates that some state has met, one bit each."""
        return sum(1 << predicate for predicate, steps in enumerate(self.track.shortest.tolist()) if steps != NOT_MET)

    def read_register(self, index: int) -> int:
        """Return a counter of the machine code, such as the walks that were run (`GONE`) or that got stuck
        (`ENDED`).
        """
        return int(self.track.registers[index])


def _merge_results(walkers: Sequence[_Walker], seconds: float, stop_reason: Stopped | None) -> Walked:
    """Combine the results of all walkers. Among paths of equal length, the path of the earliest walk counts."""
    # For each walker and predicate: the length of its shortest path, and the number of that walk.
    paths_by_walker = [
        zip(walker.track.shortest.tolist(), walker.track.found.tolist(), strict=True) for walker in walkers
    ]
    shortest_paths = (min(paths) for paths in zip(*paths_by_walker, strict=True))
    step_counts = sum((walker.track.taken for walker in walkers[1:]), walkers[0].track.taken)
    return Walked(
        walks=sum(walker.read_register(GONE) for walker in walkers),
        steps_taken=tuple(step_counts.tolist()),
        met=tuple(None if steps == NOT_MET else Way(walk, steps) for steps, walk in shortest_paths),
        ended=sum(walker.read_register(ENDED) for walker in walkers),
        seconds=seconds,
        stopped=stop_reason,
    )
