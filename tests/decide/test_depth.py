"""`check --depth N`: whatever can be reached so far, and whether there is more."""

from __future__ import annotations

import pytest
from command_line import HOLDS, tidegauge
from hypothesis import given, settings
from hypothesis import strategies as st
from small_systems import System, counters
from spec_files import spec_of
from unjudged import check
from written_twice import Twice, conditions, written_twice

from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.core.search.explore.breadth_first import Limits
from tidegauge.checker.options import Options
from tidegauge.checker.spec.query import NEVER, Query

pytestmark = pytest.mark.usefixtures("elsewhere")


def agrees_with_plain_python(model: Twice, text: str, depth: int) -> None:
    levels, steps = model.levels(), model.steps_to(text)
    seen = steps is not None and steps < depth
    found = check(spec_of(model.protocol()).asking([Query(NEVER, text)]), Options(cache=False, depth=depth))
    assert found.explored.distinct == sum(map(len, levels[:depth]))
    assert found.explored.stopped is (Stopped.DEPTH if depth < len(levels) else None)
    assert found.invariants[0].steps == (steps if seen else None)
    unseen = Verdict.INCONCLUSIVE if depth < len(levels) or len(levels) == 1 else Verdict.HOLDS
    assert found.verdict is (Verdict.VIOLATED if seen else unseen)


@pytest.mark.slow
@given(written_twice(), conditions(), st.integers(1, 6))
@settings(max_examples=20)
def test_as_far_as_plain_python_sees(model: Twice, text: str, depth: int) -> None:
    agrees_with_plain_python(model, text, depth)


@pytest.mark.slow
@given(written_twice(), conditions(), st.integers(1, 8))
@settings(max_examples=1_000)
def test_as_far_as_plain_python_sees_a_thousand_times(model: Twice, text: str, depth: int) -> None:
    agrees_with_plain_python(model, text, depth)


@pytest.fixture(scope="module")
def cube() -> System:
    """Three counters from 0 to 9: 28 levels, and as many states on the first as on the last."""
    return counters(3, 9)


@pytest.mark.slow("27-2")
@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.parametrize("depth", [1, 2, 13, 27, 28, 29])
def test_counts_are_those_of_the_levels(
    cube: System, depth: int, workers: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(breadth_first, "WORTH_SHARING", 100)
    whole = cube.explored()
    found = cube.explored(limits=Limits(depth=depth), workers=workers)
    assert found.level_sizes == whole.level_sizes[:depth]
    assert found.complete is (depth >= 28)
    # Each state but those on the last level has been expanded, whatever was looked at beyond.
    if depth < 28:
        assert found.generated == cube.explored(limits=Limits(depth=depth + 1)).generated - _successors(depth)
    else:
        assert found.steps_taken == whole.steps_taken


def _successors(level: int) -> int:
    """Of all states on a level: one for each counter that is not at its end."""
    states = [(a, b, c) for a in range(10) for b in range(10) for c in range(10) if a + b + c == level - 1]
    return sum(count < 9 for state in states for count in state)


def test_a_search_that_sees_everything_holds() -> None:
    deep = tidegauge(*HOLDS, "--depth", "40")
    assert (deep.code, ": complete" in deep.out) == (0, True)
    shallow = tidegauge(*HOLDS, "--depth", "3")
    assert shallow.code == 3
    assert "the depth limit was reached" in shallow.unwrapped
    assert "depth 3: not complete" in shallow.out
