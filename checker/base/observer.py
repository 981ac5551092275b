"""Observers, which follow the progress of a check and may stop it, and the clock that times its phases.

Searches and provers call an `Observer` as they work. They wrap each phase in `Clock.phase`, which also enforces the
time and memory limits.
"""

from __future__ import annotations

import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker.base.cgroup import limited_groups
from tidegauge.checker.base.limits import Lookout, limited, room_for_depth
from tidegauge.checker.base.notes import report_resumed_phase
from tidegauge.checker.base.stopping import Stopping
from tidegauge.model.internal.switches import switched

#: The innermost running phase of any clock, or the word for the time between phases.
_RUNNING_PHASE: Final = ContextVar("running_phase", default="working")


@dataclass(frozen=True, slots=True)
class Forecast:
    """The estimated size of a search, each figure as a range: states in all, seconds from now, bytes at the end. These
    are bytes of memory, or of the disk if it keeps states there; `fits` is false if not that many are available."""

    states: tuple[int, int]
    seconds: tuple[float, float]
    size: tuple[int, int]
    fits: bool
    on_disk: bool = False


@dataclass(frozen=True, slots=True)
class Progress:
    """How far a breadth-first search has come."""

    # the level that is being expanded
    level: int
    distinct: int
    generated: int
    # states of that level that are yet to be expanded
    frontier: int
    # new states a second since the last report
    rate: float
    # bytes of memory
    resident: int
    # seconds
    elapsed: float
    forecast: Forecast | None = None


class Observer:
    """Receives progress events. This base class ignores them; the console draws them."""

    def spec(self, name: str) -> None:
        """Of several specs, this one is next."""

    def phase(self, name: str) -> None:
        """A phase begins: staging, proving symmetry, compiling, searching, replaying."""

    def expecting(self, states: int) -> None:
        """The search is expected to store this many states: an earlier one did, or the spec says so."""

    def progress(self, progress: Progress) -> None:
        """The search has come this far."""

    def done(self, count: int, wanted: int, what: str) -> None:
        """Report that `count` of the phase's `wanted` tasks are done. `what` is the noun for those tasks."""

    def _cannot_hold(self, message: str) -> None:
        """A warning that is due before the search ends, such as that it can find a trace but not show there is none."""

    def interrupted(self) -> bool:
        """Asked now and then: whether the search is to end, as by a Ctrl-C."""
        return False


SILENT: Final = Observer()


class Stoppable(Observer):
    """An observer that interrupts the work once `asked()` is true: by default, when a worker process is told to
    stop.
    """

    def __init__(self, asked: Callable[[], bool] = Stopping.asked) -> None:
        self._asked = asked

    def phase(self, name: str) -> None:  # noqa: ARG002  # as Observer has it
        """Raises `KeyboardInterrupt`, as the keyboard would."""
        if self.interrupted():
            raise KeyboardInterrupt

    def interrupted(self) -> bool:
        return self._asked()


@dataclass(slots=True)
class Clock:
    """Adds up the seconds of each phase, and enforces a `deadline` (monotonic time) and `most_memory` (resident
    bytes).
    """

    observer: Observer
    deadline: float | None = None
    most_memory: int | None = None
    seconds: dict[str, float] = field(default_factory=dict)

    @contextmanager
    def phase(
        self, name: str, share: float = 1.0, to_the_end: bool = False, minds_memory: bool = False
    ) -> Iterator[None]:
        """Time the work inside, and raise `LimitReached` there at a limit.

        The phase may use a `share` (0 to 1) of the remaining time. `to_the_end` sets no limits for it, and
        `minds_memory` says that the work checks the memory limit itself.
        """
        self.observer.phase(name)
        started = time.perf_counter() - sum(self.seconds.values())  # a phase within this one counts only as itself
        try:
            with (
                switched(_RUNNING_PHASE, name),
                room_for_depth(),
                limited(Lookout() if to_the_end else self._build_watchdog(name, share, minds_memory)),
            ):
                yield
        finally:
            self.seconds[name] = (
                self.seconds.get(name, 0.0) + time.perf_counter() - sum(self.seconds.values()) - started
            )
            report_resumed_phase(self.observer, _RUNNING_PHASE.get())

    def _build_watchdog(self, name: str, share: float, minds_memory: bool) -> Lookout:
        """Return the limits that `limited` polls from a timer signal. Only a `Stoppable` observer is polled too."""
        now = time.monotonic()
        deadline = None if self.deadline is None else now + share * max(0.0, self.deadline - now)
        interrupted = self.observer.interrupted if isinstance(self.observer, Stoppable) else None
        if minds_memory:
            return Lookout(deadline, None, interrupted, doing=name)
        return Lookout(deadline, self.most_memory, interrupted, doing=name, minds_container=bool(limited_groups()))
