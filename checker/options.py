"""The options of a check: set by the command line, and read by every part of the check."""

from __future__ import annotations

import time
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.base.cache import NO_CACHE, Cache, user_cache
from tidegauge.checker.base.observer import Clock, Observer
from tidegauge.checker.base.verdict import Stopped
from tidegauge.model.errors import UsageError

__all__ = ["Options"]

# The methods: `search` only explores states, while `auto` also tries proofs. `quick` is like `auto`, but may stop at
# the first counterexample.
SEARCH: Final = "search"
AUTO: Final = "auto"
QUICK: Final = "quick"
METHODS: Final = (SEARCH, AUTO, QUICK)


@dataclass(frozen=True, slots=True)
class Options:
    """How to check.

    Limits: `depth` counts levels, of which the initial states are the first. `max_states` counts stored states,
    `time_limit` seconds, and `memory_limit` bytes of resident memory. The time runs from when the options are made, and
    is shared by all work that uses them. `deadline` is its end on the monotonic clock, which all processes of a
    computer share.

    The search: `symmetry` is `on`, `off` or `audit`, which searches both ways and compares. Without `reductions`,
    symmetry is the only reduction. With `coverage`, the search counts how often actions are taken and their conditions
    decide.

    Large searches: `workers` share a search, and find what one worker would. With a folder `scratch`, the search keeps
    its states there, and continues where the memory limit would end it. `checkpoint` does the same, and allows a later
    `resume`. `cluster` is the address of a Ray cluster that searches instead, `auto` for the cluster that runs here, or
    the number of members of a cluster to start (`local` for one with every core).
    """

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
    # Reductions are used only above this many stored states. A smaller search ends before they would be proved.
    reduce_above: int = 1_000_000
    method: str | None = None  # `search`, `auto` or `quick`; by default the spec's
    _until: frozenset[str] = field(default=frozenset(), repr=False)  # the predicates that end a search once all are met
    _origin: Mapping[str, Any] | None = field(default=None, compare=False, repr=False)  # for a checkpoint to record
    # How many of a gate's `processes` may work on the parts of this check, however many `workers` it has.
    _processes_for_parts: int = field(default=1, repr=False, kw_only=True)
    # Whether the lengths of traces will be recorded as a spec's expectations.
    _needs_lengths: bool = field(default=False, repr=False, kw_only=True)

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
        """Return a clock that times the phases of some work, and enforces these limits on them."""
        return Clock(observer, self.deadline, self.memory_limit)

    def kept(self) -> Cache:
        """Return the cache in which proofs, machine code and results are kept between runs."""
        return user_cache() if self.cache else NO_CACHE


DEFAULTS: Final = Options()
