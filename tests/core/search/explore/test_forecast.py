"""What the progress line expects of a search, compared with what searches came to."""

from __future__ import annotations

import json
from dataclasses import replace
from functools import partial
from pathlib import Path

import pytest
from small_systems import counters

from tidegauge.checker.base.observer import Forecast
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.breadth_first import Limits, Progress
from tidegauge.checker.core.search.explore.core.forecast import EARLY, Disk, expected_states, forecast
from tidegauge.checker.core.search.explore.disk.columns import Storage
from tidegauge.checker.report.console import ProgressLine

LEVELS: dict[str, list[int]] = json.loads((Path(__file__).parents[3] / "data/level-sizes.json").read_text("utf-8"))
"""The sizes of all levels of complete searches under symmetry; with bounds, if they are not the spec's own."""


def test_nearly_all_searches_come_to_what_was_expected() -> None:
    within = []
    for sizes in LEVELS.values():
        for level in range(1, len(sizes) + 1):
            expected = expected_states(sizes[:level])
            if expected is not None:
                within.append(expected[0] * 0.99 <= sum(sizes) <= expected[1] * 1.01)
    assert (len(within), within.count(False)) == (652, 1)


@pytest.mark.parametrize("name", ["published/kip-320 (3, 3, 3, 4)", "brokers/kip-966-four-epochs"])
def test_it_is_said_early_and_gets_narrow(name: str) -> None:
    sizes = LEVELS[name]
    ranges = [expected_states(sizes[:level]) for level in range(1, len(sizes))]
    first = next(level for level, expected in enumerate(ranges, start=1) if expected)
    assert sum(sizes[:first]) < 0.08 * sum(sizes)
    assert [most / least for least, most in filter(None, ranges)][-10] < 1.2


def test_nothing_is_said_of_what_grows_without_hurry() -> None:
    """The levels of three counters are as large as triangles until one of them is at its end, and nobody knows when."""
    assert expected_states([level * (level + 1) // 2 for level in range(1, 200)]) is None


def test_nothing_is_said_too_early() -> None:
    assert expected_states([]) is None
    assert expected_states([5_000, 4_000]) is None
    assert expected_states([100_000, round(100_000 * EARLY / (1 - EARLY)) + 100]) is None


def test_time_and_memory_follow_the_states() -> None:
    found = forecast([80_000, 20_000], 100_000, seconds=2.0, memory=4_000_000, resident=10_000_000, limit=10_000_000)
    assert found is not None
    for which, states in enumerate(found.states):
        assert found.seconds[which] == pytest.approx(2.0 * (states - 100_000) / 100_000)
        assert found.size[which] == pytest.approx(10_000_000 + 40 * (states - 100_000), abs=2)
    assert not found.fits


def test_what_an_earlier_search_has_kept_took_no_time_now() -> None:
    ahead = partial(forecast, [80_000, 20_000], 100_000, seconds=2.0, memory=4_000_000, resident=10_000_000, limit=None)
    found = ahead(kept=80_000)
    assert found is not None
    for which, states in enumerate(found.states):
        assert found.seconds[which] == pytest.approx(2.0 * (states - 100_000) / 20_000)
        assert found.size[which] == pytest.approx(10_000_000 + 40 * (states - 100_000), abs=2)
    assert ahead(kept=99_999) is None


def test_a_search_is_held_to_its_limit_unless_it_has_a_disk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    limits: list[int | None] = []
    monkeypatch.setattr(breadth_first, "PROGRESS_SECONDS", 0)
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 0)
    monkeypatch.setattr(breadth_first, "forecast", lambda *_, limit, **__: limits.append(limit))
    for folder in (None, tmp_path):
        heard: list[Progress] = []
        counters(2, 9).explored(limits=Limits(memory_limit=2**50), progress=heard.append, storage=Storage(folder))
        assert set(limits) == {2**50 if folder is None else None}
        limits.clear()


def test_with_a_disk_it_is_the_disk_that_may_be_too_small() -> None:
    ahead = partial(forecast, [80_000, 20_000], 100_000, seconds=2.0, memory=4_000_000, resident=10_000_000, limit=0)
    found = ahead(disk=Disk(free=2**40, a_state=22))
    assert found is not None
    assert found.size == (22 * found.states[0], 22 * found.states[1])
    more = found.size[0] - 22 * 100_000
    for free, fits in ((more, True), (more - 1, False)):
        assert ahead(disk=Disk(free, 22)) == replace(found, fits=fits, on_disk=True)


def test_it_is_known_what_a_state_takes_on_a_disk(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """One of three words: 24 bytes, and 6 for where it comes from."""
    monkeypatch.setattr(breadth_first, "PROGRESS_SECONDS", 0)
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 0)
    heard: list[Progress] = []
    counters(3, 40).explored(progress=heard.append, storage=Storage(tmp_path))
    found = [each.forecast for each in heard if each.forecast is not None]
    assert found
    assert all(each.on_disk and each.size == tuple(30 * states for states in each.states) for each in found)


def test_ranges_leave_out_no_part_of_a_time() -> None:
    expected = Forecast((60_000_000, 120_000_000), (125.0, 305.0), (2**30, 2**30), fits=True)
    shown = ProgressLine()
    shown.progress(Progress(7, 1_000_000, 4_000_000, 300_000, 987_654.0, 312 * 2**20, 1.5, expected))
    assert "2 min 5 s to 5 min 5 s more" in shown.parts[3]


def test_the_progress_line_says_what_to_do() -> None:
    shown = ProgressLine()
    expected = Forecast((60_000_000, 120_000_000), (30.0, 200.0), (2 * 2**30, 5 * 2**30), fits=False)
    far = Progress(7, 1_000_000, 4_000_000, 300_000, 987_654.0, 312 * 2**20, 1.5, expected)
    shown.progress(far)
    assert shown.parts[3:] == (
        "expected: 60 to 120 million in all, 30.0 s to 3 min 20 s more, 2.0 to 5.0 GiB",
        "this will not fit into memory: choose smaller bounds, or use --scratch DIR",
    )
    shown.progress(replace(far, forecast=replace(expected, on_disk=True)))
    assert shown.parts[3:] == (
        "expected: 60 to 120 million in all, 30.0 s to 3 min 20 s more, 2.0 to 5.0 GiB of disk",
        "this will not fit on the disk: choose smaller bounds or another disk",
    )
    shown.progress(far)
    assert shown.lines(80)[3:] == [
        "  expected: 60 to 120 million in all, 30.0 s to 3 min 20 s more, 2.0 to 5.0 GiB",
        "  this will not fit into memory: choose smaller bounds, or use --scratch DIR",
    ]
