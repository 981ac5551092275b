"""Runs the walks of `tidegauge simulate`: the kernel of the weighted walks, with equal weights for all actions.

The walks come in numbered batches, and each batch depends only on the seed and its number. Threads run several batches
at once, but their results are added in order. So neither the number of threads nor their speed changes a result.
"""

from __future__ import annotations

import time
from collections.abc import Generator
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field
from itertools import count, repeat
from random import Random
from typing import Any, Final

import numpy as np

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.search.compile.tiers import optimiser_of
from tidegauge.checker.core.search.compile.toolchain import LoadedObject
from tidegauge.checker.core.search.exhaustive import Prepared
from tidegauge.checker.heuristics.width.program import LemmaProgram
from tidegauge.checker.heuristics.width.search_pass import PassSettings, Path, SearchPass, load_width_kernels
from tidegauge.checker.heuristics.width.tables import (
    DEADLOCK_COUNT,
    INDEX_BITS,
    PLAIN_BATCH_WORDS,
    UNMET_TARGETS,
    WALK_COUNT,
)
from tidegauge.checker.options import Options
from tidegauge.model.errors import UsageError

#: An entry of `shallowest` for a predicate that no walk has met. It is above that of any state.
_NOT_MET: Final = 2**62


@dataclass(slots=True)
class WalkResults:
    """What the walks have seen so far."""

    steps_taken: Any  # for each step, how often it was taken
    walks: int = 0
    deadlocks: int = 0  # the walks that reached a state in which no step is enabled
    #: The shortest path to each violated invariant and reached witness, by the predicate's number.
    target_paths: dict[int, Path] = field(default_factory=dict)
    error_path: Path | None = None  # to a state in which a step has a model error
    stopped: Stopped | None = None
    seconds: float = 0.0


def run_plain_walks(
    compiled_protocol: Prepared, walks: int, depth: int, seed: int, options: Options, observer: Observer
) -> WalkResults:
    """Run walks of at most `depth` states. A limit, Ctrl-C, a model error or `fail_fast` may end them early."""
    protocol = compiled_protocol.protocol
    no_lemmas = LemmaProgram(compiled_protocol.packing, [])
    all_targets = 2 ** (len(protocol.invariants) + len(protocol.witnesses)) - 1
    settings = PassSettings(no_lemmas, protocol.initial, protocol.steps, depth - 1, all_targets, (), seed=0)
    stop_mask = 2 ** len(protocol.invariants) - 1 if options.fail_fast else 0
    library = load_width_kernels(options.kept(), ("walk",))
    walkers = [_Walker(compiled_protocol, library, settings, seed, stop_mask) for _ in range(options.workers)]
    results = WalkResults(np.zeros_like(walkers[0].steps_taken))
    start_time = time.perf_counter()
    try:
        with closing(_run_batches(compiled_protocol, walkers, walks)) as batches:
            while results.walks < walks and not results.stopped:
                next(batches).add_to(results, walks)
                observer.done(results.walks, walks, "walks")
                if results.walks < walks and not results.stopped:
                    results.stopped = _find_reached_limit(options, observer)
    except KeyboardInterrupt as interruption:
        results.stopped = reason_of(interruption)
    results.seconds = time.perf_counter() - start_time
    return results


def _run_batches(compiled_protocol: Prepared, walkers: list[_Walker], max_walks: int) -> Generator[_Walker, None, None]:
    """Yield the walker of each batch in order. Its arrays hold that batch until the caller asks for the next."""
    optimiser = optimiser_of(compiled_protocol.native.loaded)
    with ThreadPoolExecutor(len(walkers)) as pool:
        for first_batch in count(step=len(walkers)):
            state_count = sum(pool.map(_Walker.run_batch, walkers, count(first_batch), repeat(max_walks)))
            yield from walkers
            # No thread is running, so the protocol's machine code can be replaced by an optimised version.
            if optimiser:
                optimiser.count(state_count)


def _find_reached_limit(options: Options, observer: Observer) -> Stopped | None:
    if observer.interrupted():
        return Stopped.INTERRUPTED
    if options.deadline is not None and time.monotonic() >= options.deadline:
        return Stopped.TIME_LIMIT
    return None


class _Walker(SearchPass):
    """The arrays of one thread. A batch ends after a walk that meets a predicate whose bit is in `stop_mask`."""

    def __init__(
        self, compiled_protocol: Prepared, library: LoadedObject, settings: PassSettings, seed: int, stop_mask: int
    ) -> None:
        super().__init__(compiled_protocol, library, settings)
        self._seed = seed
        self._stop_mask = stop_mask
        self._batch_number = 0
        self._arrays["action_keys"][:-1] = [Random(step.action).getrandbits(63) for step in settings.steps]
        self._store_initial_states(settings.initial)

    def run_batch(self, batch_number: int, max_walks: int) -> int:
        """Run at most so many walks of a batch, and return the number of states."""
        self._batch_number = batch_number
        self._counts[:] = 0
        self._counts.view(np.uint64)[UNMET_TARGETS] = self._settings.target_mask
        self.steps_taken[:] = 0
        self._arrays["shallowest"][:] = _NOT_MET
        seed = Random(f"{self._seed} {batch_number}").getrandbits(63)
        start_count = len(self._settings.initial)
        room = len(self._links) - start_count
        # A walk may begin at the end of the batch, and must still fit. The kernel reads eight states at once.
        max_steps = min(self._settings.depth, room - PLAIN_BATCH_WORDS // self._compiled.packing.words - 16)
        state_count = self._call_walk(seed, start_count, max_steps, room, min(max_walks, room), self._stop_mask)
        if self._depths[state_count - 1] == max_steps < self._settings.depth:
            raise UsageError(f"a walk of {max_steps:,} steps does not fit in memory", instead="Choose a lower --depth")
        return state_count

    def add_to(self, results: WalkResults, max_walks: int) -> None:
        """Add the last batch to the results, which get no more than `max_walks` walks."""
        if self._counts[WALK_COUNT] >= max_walks - results.walks:
            # The batch was run before the length of the earlier ones was known.
            self.run_batch(self._batch_number, max_walks - results.walks)
        results.steps_taken += self.steps_taken
        results.walks += int(self._counts[WALK_COUNT])
        results.deadlocks += int(self._counts[DEADLOCK_COUNT])
        for target, entry in enumerate(self._arrays["shallowest"].tolist()):
            if entry == _NOT_MET:
                continue
            depth, index = divmod(entry, 2**INDEX_BITS)
            if target not in results.target_paths or depth < len(results.target_paths[target][1]):
                results.target_paths[target] = self.path_to(index)
            if self._stop_mask >> target & 1:
                results.stopped = Stopped.FAIL_FAST
        results.error_path = self.path_to_model_error()
        if results.error_path:
            results.stopped = Stopped.FAULT
