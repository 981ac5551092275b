"""Estimates how large a breadth-first search will get, from the sizes of its levels so far, for the progress display.

Levels grow more and more slowly, and then shrink. So the last level's share of all states so far indicates how much is
still to come. If the share is an eighth, expect 15 to 70 % more states. If it is two fifths, expect four to forty times
as many.

The bounds are fitted to 33 models of replication with 50,000 to 10,800,000 states. One of their 652 levels is outside
the bounds (`tests/core/search/explore/test_forecast.py`).
"""

from __future__ import annotations

from collections.abc import Sequence
from math import exp
from typing import Final, NamedTuple

from tidegauge.checker.base.observer import Forecast

EARLY: Final = 0.45
"""With a larger share than that in the last level, nothing useful can be said."""

SLOW: Final = 0.1
"""Levels that still grow with a smaller share than this do not fit the pattern, and may keep growing for long."""

FIRST_STATES: Final = 10_000
"""Until this search has found this many states, no forecast is made."""


class Disk(NamedTuple):
    """The `free` bytes on the disk that has the states, and the bytes that `a_state` takes there."""

    free: int
    a_state: int


def expected_states(levels: Sequence[int]) -> tuple[int, int] | None:
    """Return a low and a high estimate of all states, given the sizes of the finished levels, or None if it is too
    early.
    """
    states_so_far = sum(levels)
    if states_so_far < FIRST_STATES:
        return None
    share = levels[-1] / states_so_far
    is_growing = levels[-1] > levels[-2]
    if share > EARLY or (is_growing and share < SLOW):
        return None
    # The coefficients are empirical: they are the fit that is described at the top of this file.
    low_estimate = states_so_far * exp(9 * share**2)
    high_estimate = states_so_far * exp(2 * share + 18 * share**2)
    return round(low_estimate), round(high_estimate)


def forecast(
    levels: Sequence[int],
    states: int,
    *,
    seconds: float,
    memory: int,
    resident: int,
    limit: int | None,
    kept: int = 0,
    disk: Disk | None = None,
) -> Forecast | None:
    """Estimate the size and cost of the whole search, assuming that the remaining states are like the `states` so far.

    These took `memory` bytes and `seconds`, although `kept` of them were restored from a checkpoint and took no time.
    `resident` is the memory in use now, and `limit` the most allowed. With a `disk`, its free space counts instead.
    """
    state_range = expected_states(levels)
    if state_range is None or states - kept < FIRST_STATES:
        return None
    min_remaining, max_remaining = (max(0, total - states) for total in state_range)
    rate = (states - kept) / seconds
    time_range = min_remaining / rate, max_remaining / rate
    # `fits` uses the low estimate, so that the user is warned only if even that is too large.
    if disk is not None:
        byte_range = state_range[0] * disk.a_state, state_range[1] * disk.a_state
        return Forecast(
            state_range, time_range, byte_range, fits=min_remaining * disk.a_state <= disk.free, on_disk=True
        )
    byte_range = resident + min_remaining * memory // states, resident + max_remaining * memory // states
    return Forecast(state_range, time_range, byte_range, fits=limit is None or byte_range[0] <= limit)
