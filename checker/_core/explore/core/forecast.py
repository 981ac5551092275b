"""Estimates how large a search will get, from the sizes of its levels so far.

Levels grow more and more slowly, and then shrink. So the last level's share of all states so far indicates how much is
still to come: 15 to 70 % more at an eighth, and four to forty times as much at two fifths. The bounds are fitted to 33
models of replication with 50,000 to 10,800,000 states. One of their 652 levels is outside
(`tests/core/explore/test_forecast.py`).
"""

from __future__ import annotations

from collections.abc import Sequence
from math import exp
from typing import Final, NamedTuple

from tidegauge.checker._base.observer import Forecast

EARLY: Final = 0.45
"""With a larger share than that in the last level, nothing useful can be said."""

SLOW: Final = 0.1
"""Levels that still grow with a smaller share than this do not fit the pattern, and may keep growing for long."""

FIRST_STATES: Final = 10_000
"""Until this search has found this many states, no forecast is made."""


class Disk(NamedTuple):
    """The free bytes on the disk that has the states, and the bytes that each state takes there."""

    free: int
    a_state: int


def expected_states(levels: Sequence[int]) -> tuple[int, int] | None:
    """The least and the most states that there will be, from the sizes of all whole levels; None if it is too early."""
    known = sum(levels)
    if known < FIRST_STATES:
        return None
    share = levels[-1] / known
    growing = levels[-1] > levels[-2]
    if share > EARLY or (growing and share < SLOW):
        return None
    # The coefficients are empirical: they are the fit that is described at the top of this file.
    least = known * exp(9 * share**2)
    most = known * exp(2 * share + 18 * share**2)
    return round(least), round(most)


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
    """Estimate the size and cost of the whole search, assuming that the remaining states are like those so far.

    Those took `memory` bytes and `seconds`, apart from the ones `kept` from a resumed search. `resident` is the memory
    in use now, and `limit` the most allowed, if any. With a `disk`, its free space counts instead of memory.
    """
    expected = expected_states(levels)
    if expected is None or states - kept < FIRST_STATES:
        return None
    # From here on, these two count the states that are still to come.
    least, most = (max(0, total - states) for total in expected)
    rate = (states - kept) / seconds
    times = least / rate, most / rate
    if disk is not None:
        size = expected[0] * disk.a_state, expected[1] * disk.a_state
        return Forecast(expected, times, size, fits=least * disk.a_state <= disk.free, on_disk=True)
    size = resident + least * memory // states, resident + most * memory // states
    return Forecast(expected, times, size, fits=limit is None or size[0] <= limit)
