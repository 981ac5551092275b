"""The driver of breadth-first search, which finds every reachable state of a compiled protocol, level by level.

`core/search/exhaustive.py` calls `explore`, and gets an `Exploration` with the counts and the first state that met each
predicate. A state meets a predicate by violating an invariant, or by satisfying a witness (a condition that some run
should reach).

The initial states are level 1, and the new successors of a level form the next level. A state is stored when it is
first generated, so its stored path is a shortest path. States are expanded in the order in which they were found, and
steps in the order of the compiled code. So the results do not depend on the clock, on batch sizes or on memory.

A `Store` holds the states and does the work in machine code, and its `cursor` is the next state to expand. This module
runs the store in slices of about 100 ms. Between slices it checks time and memory, reports progress, and handles
Ctrl-C, which Python sees only when compiled code returns.
"""

from __future__ import annotations

import errno
import sys
import time
from bisect import bisect_right
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import partial
from itertools import pairwise
from typing import TYPE_CHECKING, Any, Final

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.base.cgroup import spare_memory
from tidegauge.checker.base.limits import reason_of, resident_memory
from tidegauge.checker.base.observer import Progress
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.search.compile.tiers import Optimiser, optimiser_of
from tidegauge.checker.core.search.explore.core.forecast import forecast
from tidegauge.checker.core.search.explore.core.store import SharedStore, Store
from tidegauge.checker.core.search.explore.core.visited import MOST_STATES, NativeFunctions, VisitedStore, Yielded

if TYPE_CHECKING:  # only larger searches load these
    from tidegauge.checker.core.search.explore.cluster.coordinator import Cluster
    from tidegauge.checker.core.search.explore.disk.columns import Storage


WORTH_SHARING: Final = 2**17
"""The number of states from which several workers or files pay off: starting them takes hundredths of a second."""

WORTH_SENDING: Final = 2**20
"""The number of states from which a cluster pays off."""

WORTH_REPORTING: Final = 2**19
"""The number of states from which a search may take so long that what it has found is reported before its end."""

SLICE_SECONDS: Final = 0.1
FIRST_SLICE: Final = 1024  # states
PROGRESS_SECONDS: Final = 0.1
MEMORY_OF_A_SLICE: Final = 16 * 2**20
"""An estimate of the bytes that one slice adds to the resident memory."""


@dataclass(frozen=True, slots=True)
class Limits:
    """The most states stored (at least 1), seconds, bytes of resident memory and levels. None means no limit."""

    max_states: int | None = None
    time_limit: float | None = None
    memory_limit: int | None = None
    depth: int | None = None


NO_LIMITS: Final = Limits()


@dataclass(frozen=True, slots=True)
class FirstHit:
    """The first state that met a predicate: its index, and its depth (1 for an initial state)."""

    index: int
    depth: int


@dataclass(frozen=True, slots=True)
class Fault:
    """A step that is enabled in a state and assigns a value outside its domain."""

    index: int
    step: int


@dataclass(frozen=True, slots=True)
class Exploration:
    """What a search found. Under symmetry, a state stands for all states that differ from it only in names.

    level_sizes   the number of new states in each level; if the search was stopped, the last may be unfinished
    steps_taken   how many successors each step generated, new or not
    first         for each predicate, where it was first met, or None
    stopped       why the search ended early, or None if it is complete
    seconds       the time of this search, without compiling and without any search that it resumes
    kept          how many states were restored from a checkpoint
    """

    level_sizes: tuple[int, ...]
    steps_taken: tuple[int, ...]
    first: tuple[FirstHit | None, ...]
    stopped: Stopped | None
    fault: Fault | None
    seconds: float
    store: Store = field(repr=False)
    kept: int = 0

    @property
    def complete(self) -> bool:
        """Whether every reachable state was found and expanded."""
        return self.stopped is None

    @property
    def distinct(self) -> int:
        """Number of states found."""
        return sum(self.level_sizes)

    @property
    def generated(self) -> int:
        """Number of successors, new or not; the initial states do not count."""
        return sum(self.steps_taken)

    @property
    def depth(self) -> int:
        """Number of levels; an initial state alone has depth 1."""
        return len(self.level_sizes)

    def path(self, index: int) -> list[tuple[tuple[int, ...], int | None]]:
        """Return a shortest path to a state, as pairs of a state and the step that led to it (None for the first)."""
        return self.store.path(index)


def explore(
    functions: NativeFunctions,
    initial_states: Sequence[Sequence[int]],
    *,
    predicates: int = 0,
    stop_mask: int = 0,
    enough: int = 0,
    limits: Limits = NO_LIMITS,
    progress: Callable[[Progress], None] | None = None,
    interrupted: Callable[[], bool] | None = None,
    cache: Cache = NO_CACHE,
    workers: int = 1,
    storage: Storage | None = None,
    cluster: Callable[[], Cluster] | None = None,
    _warn: Callable[[str], None] = lambda _: None,
    _on_met: Callable[[int], None] | None = None,
) -> Exploration:
    """Find every state that is reachable from these packed initial states, unless something ends the search first.

    predicates    how many bits of `violated` count, from 0 to 64
    stop_mask     the search ends after the level in which any of these predicates is met
    enough        the same once all of these are met, if there are any
    progress      is called at most ten times a second
    interrupted   is asked before each slice; a true result ends the search like Ctrl-C, and loses nothing
    cache         has the compiled search loop
    workers       the threads that share the search, once it is large enough
    storage       on a disk, it takes what it can, and lets the search continue when memory is full
    cluster       gathers the members that share the search, once they are needed
    _warn         reports that the cluster has lost a member
    _on_met       gets the mask of the predicates that are met so far, before each level of a large search

    The last six do not change what is found. Raise `ValueError` if `max_states` or the number of predicates is out of
    range, and `UsageError` if the storage cannot be written to.
    """
    if storage is not None:
        storage.require()
    max_states = MOST_STATES if limits.max_states is None else limits.max_states
    _require_valid_ranges(max_states, predicates, stop_mask)
    # This creates the store that takes over once the search has `switch_at` states.
    make_shared_store: Callable[[VisitedStore, Sequence[int]], SharedStore | None] | None = None
    if cluster is not None:
        from tidegauge.checker.core.search.explore.cluster.coordinator import ClusterStore

        cluster_capacity = limits.max_states or sys.maxsize
        make_shared_store = partial(ClusterStore, functions, most_states=cluster_capacity, gather=cluster, _warn=_warn)
    elif workers > 1 or storage is not None:
        make_shared_store = partial(
            _create_sharded_store, functions, most_states=max_states, threads=workers, storage=storage, cache=cache
        )
    # Created in the call below, since a variable here would keep it alive after a larger store has replaced it.
    make_store = partial(VisitedStore, functions, predicates, max_states, cache)
    switch_at = WORTH_SENDING if cluster else _choose_sharing_threshold(storage)
    reporter = _ProgressReporter(progress, _on_met)
    is_interrupted = interrupted or (lambda: False)
    # A protocol's machine code starts unoptimised, and its optimiser replaces it once the search is long enough.
    optimiser = None if cluster else optimiser_of(functions.code)  # a cluster's hosts compile their own code
    return _Search(
        make_store(), limits, stop_mask, enough, reporter, is_interrupted, make_shared_store, switch_at, optimiser
    ).run(initial_states)


def _choose_sharing_threshold(storage: Storage | None) -> int:
    """Return the number of states at which the store that threads share takes over."""
    if storage and storage.last:
        return 0  # the search is resumed, and only the shared store can read a checkpoint
    return WORTH_SHARING


def _require_valid_ranges(max_states: int, predicates: int, stop_mask: int) -> None:
    if max_states < 1:
        raise ValueError(f"max_states must be at least 1, not {max_states}")
    if not 0 <= predicates <= 64 or stop_mask >> predicates:
        raise ValueError(f"stop_mask {stop_mask:#x} does not fit {predicates} predicates, of which there may be 64")


def _create_sharded_store(*arguments: Any, storage: Storage | None, **settings: Any) -> SharedStore | None:
    """Create a `ShardedStore`. Return None if the system lacks the memory for it, so that one worker must go on.

    It is imported only here, because it loads the code for threads and files.
    """
    from tidegauge.checker.core.search.explore.threads.sharded_store import ShardedStore

    try:
        return ShardedStore(*arguments, storage=storage, **settings)
    except OSError as error:
        if storage is not None or error.errno != errno.ENOMEM:
            raise
        return None


class _ProgressReporter:
    """Times a search, and reports its progress."""

    def __init__(self, progress: Callable[[Progress], None] | None, on_met: Callable[[int], None] | None) -> None:
        self._progress = progress
        self._on_met = on_met
        self.restored_states = 0  # from a checkpoint
        self.start()

    def start(self) -> None:
        """Start the clock, and note the memory that is in use before the search."""
        self._start_time = time.perf_counter()
        self._last_report_time = 0.0
        self._last_report_states = 0
        self._initial_memory = resident_memory()

    @property
    def elapsed(self) -> float:
        """Seconds since the search began."""
        return time.perf_counter() - self._start_time

    def report_met_predicates(self, store: Store) -> None:
        if self._on_met and len(store) >= WORTH_REPORTING:
            self._on_met(store.seen)

    def report(self, store: Store, levels: Sequence[int], memory_limit: int | None) -> None:
        """Report progress, if there is a listener and a report is due.

        `levels` has the first state of each level, including the one that is being generated.
        """
        elapsed = self.elapsed
        state_count = len(store)
        if self._progress is None or elapsed - self._last_report_time < PROGRESS_SECONDS:
            return
        rate = (state_count - max(self._last_report_states, self.restored_states)) / (elapsed - self._last_report_time)
        self._last_report_time = elapsed
        self._last_report_states = state_count
        generated = sum(store.steps_taken)
        resident_bytes = resident_memory() + store.resident
        level_sizes = [end - start for start, end in pairwise(levels)]
        size_forecast = forecast(
            level_sizes,
            state_count,
            kept=self.restored_states,
            seconds=elapsed,
            memory=max(0, resident_bytes - self._initial_memory),
            resident=resident_bytes,
            limit=memory_limit,
            disk=store.disk,
        )
        frontier = levels[-1] - store.cursor
        self._progress(
            Progress(len(level_sizes), state_count, generated, frontier, rate, resident_bytes, elapsed, size_forecast)
        )


class _Search:
    """A running search.

    It begins with the single-threaded `store`, which starts fastest. After the level that brings it to
    `switch_at_states` states, `make_shared_store` creates the store that takes over, for threads, files or a cluster.
    """

    def __init__(
        self,
        store: VisitedStore,
        limits: Limits,
        stop_mask: int,
        enough: int,
        reporter: _ProgressReporter,
        interrupted: Callable[[], bool],
        make_shared_store: Callable[[VisitedStore, Sequence[int]], SharedStore | None] | None,
        switch_at_states: int,
        optimiser: Optimiser | None,
    ) -> None:
        self._optimiser = optimiser
        self._counted_states = 0  # states that the optimiser knows of
        self._compile_seconds = 0.0
        self._store: Store = store
        self._limits = limits
        self._stop_mask = stop_mask
        self._enough_mask = enough
        self._reporter = reporter
        self._interrupted = interrupted
        self._slice_states = FIRST_SLICE
        self._next_memory_check = 0.0  # when the container's spare memory is next read
        self._steps_at_depth_limit: tuple[int, ...] | None = None  # each step's count, once that limit is reached
        # Where each level starts among the states. The last entry is the level being generated.
        self._level_starts = [0]
        self._make_shared_store = make_shared_store
        self._switch_at_states = switch_at_states

    def run(self, initial_states: Sequence[Sequence[int]]) -> Exploration:
        """Search until no state is left, or until something stops the search."""
        try:
            stop_reason = (
                self._explain_full_store()
                if self._store_initial_states(initial_states) is Yielded.FULL
                else self._expand_all_levels()
            )
        except KeyboardInterrupt as interruption:
            stop_reason = reason_of(interruption)
        except MemoryError:
            stop_reason = Stopped.MEMORY_LIMIT
        except OSError as error:
            stop_reason = Stopped.MEMORY_LIMIT if error.errno == errno.ENOMEM else Stopped.DISK_FULL
        return self._collect_results(stop_reason)

    def _store_initial_states(self, initial_states: Sequence[Sequence[int]]) -> Yielded:
        """Compile the search loop, start the clock, and store the initial states."""
        assert isinstance(self._store, VisitedStore), "every search begins with one"
        self._store.compile()
        self._reporter.start()
        return self._store.admit(initial_states)

    def _expand_all_levels(self) -> Stopped | None:
        """Expand level after level. Return why the search stopped, or None if it is complete."""
        while self._store.cursor < len(self._store):
            self._maybe_switch_store()
            stop_reason = self._check_predicates() or self._expand_level()
            if stop_reason is not None:
                return stop_reason
        return None

    def _check_predicates(self) -> Stopped | None:
        """Return the reason to stop after this level, if the predicates that were met so far give a reason."""
        met_mask = self._store.seen
        if met_mask & self._stop_mask:
            return Stopped.FAIL_FAST
        still_sought = self._enough_mask & ~met_mask
        if self._enough_mask and not still_sought:
            return Stopped.ANSWERED
        return None

    def _maybe_switch_store(self) -> None:
        """At the end of a level: switch to several workers, or to rows on disk, once that pays off."""
        # `_make_shared_store` is None if there is no store to switch to, or once switching has been tried.
        if (
            self._make_shared_store
            and isinstance(self._store, VisitedStore)
            and len(self._store) >= self._switch_at_states
        ):
            states_before = len(self._store)
            make_shared_store = self._make_shared_store
            self._make_shared_store = None
            shared_store = make_shared_store(self._store, self._level_starts)
            if shared_store is None:
                return
            self._store = shared_store  # no other reference may keep the old one, which is large
            if len(self._store) > states_before:
                # The further states come from a checkpoint. The initial states do not count as work done here.
                self._reporter.restored_states = len(self._store) - (
                    states_before if len(self._level_starts) > 1 else 0
                )
            self._level_starts = list(self._store.levels)

    def _expand_level(self) -> Stopped | None:
        """Expand the current level, slice by slice. Return what has stopped the search, if anything."""
        self._reporter.report_met_predicates(self._store)
        end = len(self._store)
        if self._limits.depth is not None and len(self._level_starts) >= self._limits.depth:
            self._close_at_depth_limit()
        self._level_starts.append(end)
        while self._store.cursor < end:
            stop_reason = self._check_limits() or self._expand_slice(end)
            if stop_reason is not None:
                return stop_reason
            # A store on disk is not bound by memory, so its forecast gets no memory limit.
            self._reporter.report(
                self._store, self._level_starts, None if self._store.on_disk else self._limits.memory_limit
            )
        return None

    def _close_at_depth_limit(self) -> None:
        """Stop storing states at the depth limit. The next level is generated only to see whether it has a new one."""
        self._steps_at_depth_limit = self._store.steps_taken
        self._store.close()

    def _check_limits(self) -> Stopped | None:
        """Return the interruption or limit that ends the search here, if any."""
        if self._interrupted():
            return Stopped.INTERRUPTED
        if self._limits.time_limit is not None and self._reporter.elapsed >= self._limits.time_limit:
            return Stopped.TIME_LIMIT
        return self._check_memory(MEMORY_OF_A_SLICE)

    def _check_memory(self, needed_bytes: int) -> Stopped | None:
        """Return `MEMORY_LIMIT`, unless the needed bytes fit or the store can shrink to make room."""
        limit = self._limits.memory_limit
        spare_bytes = self._read_spare_memory(needed_bytes)
        if spare_bytes is not None and spare_bytes < needed_bytes:
            limit = min(limit or sys.maxsize, resident_memory() + spare_bytes)
        if limit is None or resident_memory() + needed_bytes <= limit:
            return None
        # A store on disk can shrink by evicting hash tables, and `make_do` says whether that is enough.
        has_shrunk = self._store.make_do(limit - MEMORY_OF_A_SLICE)
        return None if has_shrunk else Stopped.MEMORY_LIMIT

    def _read_spare_memory(self, needed_bytes: int) -> int | None:
        """Return the bytes that the container has left, or None if that is unknown or was not read this time.

        Other processes, such as parallel checks, may have filled the container since the limit was chosen. Reading its
        cgroup files takes a millisecond, so small searches and very short slices skip that.
        """
        current_time = time.monotonic()
        if len(self._store) < WORTH_SHARING:
            return None
        if needed_bytes <= MEMORY_OF_A_SLICE and current_time < self._next_memory_check:
            return None
        self._next_memory_check = current_time + SLICE_SECONDS / 2
        return spare_memory()

    def _explain_full_store(self) -> Stopped:
        """Return why the store is full, which is either a limit on the number of states or this host's memory."""
        max_states = min(self._limits.max_states or MOST_STATES, MOST_STATES)
        return Stopped.MAX_STATES if len(self._store) >= max_states else Stopped.MEMORY_LIMIT

    def _expand_slice(self, end: int) -> Stopped | None:
        """Expand the next slice, at most up to state `end`. Return what has stopped the search, if anything."""
        self._notify_optimiser()
        cursor_before = self._store.cursor
        start_time = time.perf_counter()
        status = self._store.advance(min(end, cursor_before + self._slice_states))
        self._resize_slice(self._store.cursor - cursor_before, time.perf_counter() - start_time)
        match status:
            # Past the depth limit the store is closed, so either only shows that the search could go on.
            case Yielded.FULL | Yielded.FAULT if self._steps_at_depth_limit is not None:
                return Stopped.DEPTH
            case Yielded.CROWDED:  # the hash table is too full
                return self._grow_table()
            case Yielded.FULL:
                return self._explain_full_store()
            case Yielded.FAULT:
                return Stopped.FAULT
            case Yielded.DONE:
                return None

    def _notify_optimiser(self) -> None:
        """Tell the optimiser about the new states, so that it optimises the code once that pays off.

        The states of a resumed search count, and so do those of earlier searches with the same code.
        """
        if self._optimiser is not None:
            start_time = time.perf_counter()
            new_states = len(self._store) - self._counted_states
            self._counted_states += new_states
            self._optimiser.count(new_states)
            self._compile_seconds += time.perf_counter() - start_time

    def _resize_slice(self, expanded_states: int, seconds: float) -> None:
        """Choose how many states make the next slice. It at most doubles, since one measurement may mislead."""
        if expanded_states:
            ideal_size = int(expanded_states * SLICE_SECONDS / max(seconds, 1e-9))
            self._slice_states = max(1, min(2 * self._slice_states, ideal_size))

    def _grow_table(self) -> Stopped | None:
        """Grow the hash table. Return the limit or interruption that prevents it, if any."""
        if stop_reason := self._check_memory(self._store.growth + MEMORY_OF_A_SLICE):
            return stop_reason
        try:
            # Growing a large table takes long, so `grow` pauses now and then for the limits to be checked.
            for _ in self._store.grow():
                if stop_reason := self._check_limits():
                    return stop_reason
        except (MemoryError, OSError):
            return Stopped.MEMORY_LIMIT
        return None

    def _collect_results(self, stop_reason: Stopped | None) -> Exploration:
        """Collect the results. Steps that were taken beyond the depth limit do not count."""
        store = self._store
        steps_within_limit = None if stop_reason is None else self._steps_at_depth_limit
        level_bounds = pairwise([*self._level_starts, len(store)])
        return Exploration(
            level_sizes=tuple(end - start for start, end in level_bounds if end > start),
            steps_taken=store.steps_taken if steps_within_limit is None else steps_within_limit,
            first=tuple(self._first_hit(store.first(predicate)) for predicate in range(store.predicates)),
            stopped=stop_reason,
            fault=Fault(store.cursor, store.faulty_step) if stop_reason is Stopped.FAULT else None,
            seconds=self._reporter.elapsed - self._compile_seconds,
            store=store,
            kept=self._reporter.restored_states,
        )

    def _first_hit(self, index: int | None) -> FirstHit | None:
        return None if index is None else FirstHit(index, bisect_right(self._level_starts, index))
