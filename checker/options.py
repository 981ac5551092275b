"""The options of a check: set by the command line, and read by every part of the check."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

from tidegauge.checker._base.cache import NO_CACHE, Cache, user_cache
from tidegauge.checker._base.observer import Clock, Observer
from tidegauge.checker._base.verdict import Stopped
from tidegauge.model.errors import UsageError

__all__ = ["Options"]

SEARCH: Final = "search"
AUTO: Final = "auto"
QUICK: Final = "quick"
METHODS: Final = (SEARCH, AUTO, QUICK)


@dataclass(frozen=True, slots=True)
class Options:
    """How to check. `depth` is in levels, of which the initial states are the first, `max_states` in stored states,
    `time_limit` in seconds, `memory_limit` in bytes of resident memory; `symmetry` is `on`, `off` or `audit`. With
    `coverage`, the search counts how often actions are taken and their conditions decide. `workers` share a search that
    is large enough, and find what one worker would. With a folder `scratch` a search keeps its states there, and
    continues where the memory limit would end it; so it does with `checkpoint`, and can be resumed with `resume`.
    `cluster` is the address of a Ray cluster that searches instead, `auto` for the one that runs here, or the number of
    members of a cluster to start (`local` for one with every core). Without `reductions`, symmetry is the only
    reduction.

    The time runs from when the options are made, and is one for all that is done with them. `deadline` is when it is
    up, on the monotonic clock, which the processes of a machine share."""

    fail_fast: bool = False
    depth: int | None = None
    max_states: int | None = None
    time_limit: float | None = None
    memory_limit: int | None = None
    symmetry: str = "on"
    cache: bool = True
    coverage: bool = False
    workers: int = 1
    scratch: Path | None = None
    checkpoint: Path | None = None
    resume: Path | None = None
    cluster: str | None = None
    deadline: float | None = None
    reductions: bool = True
    processes: int | None = None  # at most this many check several specs at once; by default one per core
    reduce_above: int = 1_000_000  # stored states; a smaller search is over before the proofs would be
    method: str | None = None  # `search`, `auto` or `quick`; by default the spec's
    _until: frozenset[str] = field(default=frozenset(), repr=False)  # the predicates that end a search once all are met
    _origin: Mapping[str, Any] | None = field(default=None, compare=False, repr=False)  # for a checkpoint to record
    _needs_lengths: bool = field(default=False, repr=False, kw_only=True)  # they are about to become expectations

    def __post_init__(self) -> None:
        if self.method not in (None, *METHODS):
            raise UsageError(f"there is no method {self.method!r}", instead=f"Write {' or '.join(METHODS)}")
        if self.time_limit is not None and self.deadline is None:
            object.__setattr__(self, "deadline", time.monotonic() + self.time_limit)

    @property
    def wants_all(self) -> bool:
        """Whether the options ask for something that needs the whole state space."""
        return self.coverage or self.symmetry == "audit"

    @property
    def why_stopped(self) -> Stopped:
        """Why unfinished work stopped: the time limit, if it has passed, else an interruption."""
        return Stopped.TIME_LIMIT if self.seconds_left == 0 else Stopped.INTERRUPTED

    @property
    def seconds_left(self) -> float | None:
        """The seconds until the time limit; none if there is no limit."""
        return None if self.deadline is None else max(0.0, self.deadline - time.monotonic())

    def clock(self, observer: Observer) -> Clock:
        """For the phases of some work, which the limits end."""
        return Clock(observer, self.deadline, self.memory_limit)

    def kept(self) -> Cache:
        """Where proofs, machine code and results are kept between runs."""
        return user_cache() if self.cache else NO_CACHE


DEFAULTS: Final = Options()
