"""Whether values get stuck in KRaft's quorum (ValuesNotStuck of KRaft.tla): verdicts as TLC has them.

The model is written in plain Python and walked here; what tidegauge gets is its graph, with states put together that
nobody can tell apart by what may come of them. Fair is no single action, but that something happens (WF(Next)).
"""

from __future__ import annotations

from typing import Any, TypeAlias

import pytest
from kraft_quorum import Quorum, World
from unjudged import check_protocol

from tidegauge.checker.base.verdict import Verdict
from tidegauge.model.language import (
    Bool,
    Protocol,
    Range,
    action,
    always_eventually,
    progress,
    protocol,
    require,
    where,
)

Rows: TypeAlias = list[list[int]]  # for each state the numbers of those that follow


def walked(quorum: Quorum) -> tuple[list[World], Rows]:
    """Everything that can be reached."""
    numbers, worlds, rows = {quorum.initial: 0}, [quorum.initial], []
    for world in worlds:
        after = [each for each in quorum.successors(world) if each != world]
        new = [each for each in dict.fromkeys(after) if each not in numbers]
        numbers.update({each: len(worlds) + place for place, each in enumerate(new)})
        worlds += new
        rows.append(sorted({numbers[each] for each in after}))
    return worlds, rows


@pytest.mark.parametrize(
    ("bounds", "states"),
    [((2, 1, 1, 0), 55), ((2, 1, 2, 0), 1_230), ((2, 2, 1, 0), 259), ((2, 1, 1, 1), 271), ((2, 1, 1, 2), 598)],
)
def test_the_model_is_that_of_tlc(bounds: tuple[int, int, int, int], states: int) -> None:
    assert len(walked(Quorum(*bounds))[0]) == states


def alike(rows: Rows, marks: list[Any]) -> list[int]:
    """For each state the number of its class: those of one have the same mark, and lead to the same classes."""
    classes, count = marks, 0
    while len(set(classes)) > count:
        count = len(set(classes))
        seen = [(own, frozenset(classes[each] for each in row)) for own, row in zip(classes, rows, strict=True)]
        numbers = {each: number for number, each in enumerate(dict.fromkeys(seen))}
        classes = [numbers[each] for each in seen]
    return classes


def looked_up(place: Any, values: list[int], first: int = 0) -> Any:
    """The value at a place that depends on the state."""
    if len(set(values)) == 1:
        return values[0]
    half = len(values) // 2
    return where(
        place < first + half, looked_up(place, values[:half], first), looked_up(place, values[half:], first + half)
    )


def as_protocol(quorum: Quorum, value: int) -> Protocol:
    """The graph of the model. A beat makes every step a change, within a class too."""
    worlds, rows = walked(quorum)
    stuck = [quorum.is_stuck(world, value) for world in worlds]
    classes = alike(rows, stuck)
    ways = {own: sorted({classes[each] for each in row}) for own, row in zip(classes, rows, strict=True)}
    is_stuck = dict(zip(classes, stuck, strict=True))
    places, way = range(len(ways)), Range(0, max(map(len, ways.values())) - 1)

    @action
    def go(state: Any, number: way) -> None:  # type: ignore[valid-type]
        chosen = int(number)
        require(looked_up(state.at, [len(ways[each]) for each in places]) > chosen)
        state.at = looked_up(state.at, [(*ways[each], *[each] * way.size)[chosen] for each in places])
        state.beat = ~state.beat

    @progress
    def value_is_not_stuck(state: Any) -> Any:
        return always_eventually(looked_up(state.at, [int(is_stuck[each]) for each in places]) == 0)

    return protocol(
        "quorum",
        variables={"at": Range(0, len(ways) - 1), "beat": Bool()},
        actions=[go],
        progress=[value_is_not_stuck],
        domains={"way": way},
        goes_on=True,
    )


@pytest.mark.slow("bounds2-Verdict.VIOLATED")
@pytest.mark.parametrize(
    ("bounds", "verdict"),
    [
        ((2, 1, 2, 0), Verdict.HOLDS),
        ((2, 2, 1, 0), Verdict.HOLDS),
        ((2, 1, 2, 1), Verdict.VIOLATED),
    ],
)
def test_values_get_stuck_after_a_restart_only(bounds: tuple[int, int, int, int], verdict: Verdict) -> None:
    """TLC, too, finds that everything stops (it says stuttering): a server restarts as a follower of nobody."""
    for value in range(bounds[1]):
        (found,) = check_protocol(as_protocol(Quorum(*bounds), value)).invariants
        assert found.verdict is verdict
        assert found.trace is None or found.trace.loop == len(found.trace.steps)
