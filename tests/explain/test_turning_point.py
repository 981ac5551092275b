"""Turning points, in protocols small enough to see where they must be."""

from __future__ import annotations

from typing import Any

import pytest
from pictures import climbing, truncated
from toy_traces import falling, shortest

from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.explain.frames import key_step, lost_records, timeline_of
from tidegauge.checker.explain.record_history import Copy, record_history
from tidegauge.checker.explain.turning_point import TurningPoint, turning_point
from tidegauge.model.language import Range, action, invariant, protocol, require
from tidegauge.model.language.drawing import CellText, Lane, Mark
from tidegauge.model.language.show import to_json


def slope(circles: bool = False, stays: bool = False) -> Trace:
    """From 0 one may go to 1 or, with that the way ends, to 9; from 1 down to 4 there is nothing but one's way, unless
    it is possible to go round in circles (1, 2, 1, …) or to stay."""

    @action
    def enter(state: Any) -> None:
        require(state.place == 0)
        state.place = 1

    @action
    def leave(state: Any) -> None:
        require(state.place == 0)
        state.place = 9

    @action
    def slide(state: Any) -> None:
        require((state.place >= 1) & (state.place < 4))
        state.place = state.place + 1

    @action
    def climb(state: Any) -> None:
        require(state.place == 2)
        state.place = 1

    @action
    def stay(state: Any) -> None:
        require(state.place == 2)
        state.place = 2

    @invariant
    def above(state: Any) -> Any:
        """Nobody comes to 4."""
        return state.place != 4

    extra = [each for each, wanted in ((climb, circles), (stay, stays)) if wanted]
    actions = [enter, leave, slide, *extra]
    model = protocol("slope", variables={"place": Range(0, 9)}, actions=actions, invariants=[above])
    return shortest(model, model.invariants[0])


def test_the_way_out_is_before_the_slope() -> None:
    assert turning_point(slope()) == TurningPoint(1, True)


def test_going_round_in_circles_is_a_way_out() -> None:
    assert turning_point(slope(circles=True)) == TurningPoint(3, True)


def test_staying_where_one_is_is_none() -> None:
    assert turning_point(slope(stays=True)) == TurningPoint(1, True)


def test_there_is_none_if_there_never_was_a_way_out() -> None:
    assert turning_point(climbing(3)) is None


def test_there_is_none_without_steps() -> None:
    assert turning_point(falling(0)) is None


@pytest.mark.parametrize("most_states", [0, 1, 2])
def test_what_is_not_computed_is_not_claimed(most_states: int) -> None:
    assert turning_point(slope(), most_states) == TurningPoint(4, False)


def test_a_fault_off_the_trace_is_no_answer() -> None:
    @action
    def rise(state: Any) -> None:
        require(state.level < 3)
        state.level = state.level + 1

    @action
    def leap(state: Any) -> None:
        state.level = state.level + 3

    @invariant
    def never_two(state: Any) -> Any:
        """It is never 2."""
        return state.level != 2

    model = protocol("levels", variables={"level": Range(0, 3)}, actions=[rise, leap], invariants=[never_two])
    rising = next(step for step in model.steps if step.action == "rise")
    trace = replay(model, model.invariants[0], model.initial[0], [rising, rising])
    assert turning_point(trace) == TurningPoint(2, False)


def test_a_real_one() -> None:
    assert turning_point(truncated()) == TurningPoint(8, True)


def test_a_turning_point_is_reported_unless_it_is_the_last_step() -> None:
    early, last = slope(), load(trace_path("brokers-kip-841-broken-IsrIsRunning")).trace
    assert key_step(early, timeline_of(early, ""))[0] == 1
    assert turning_point(last) == TurningPoint(len(last.steps), True)
    assert key_step(last, timeline_of(last, "")) == (None, "")


@pytest.mark.parametrize(
    "spec", ["kraft-last-known-leader-broken", "kraft-replaced-replica-leads-broken", "brokers-acks-1"]
)
def test_the_history_of_a_lost_record_agrees_with_the_states(spec: str) -> None:
    trace = load(trace_path(f"{spec}-NoAcknowledgedLoss")).trace
    (history,) = lost_records(timeline_of(trace, ""))
    assert (history.status, key_step(trace, timeline_of(trace, ""))[0]) == ("acknowledged", history.step)
    for step, state in enumerate(to_json(trace.protocol, each) for each in trace.states):
        assert (set(state["acknowledged"].values()) != {None}) == (step >= history.step)
        for name, replica in state["replicas"].items():
            held = any(step in range(copy.gained, copy.lost or len(trace.states)) for copy in history.copies[name])
            assert held == any(record["id"] == 0 for record in replica["log"])


def test_a_copy_can_be_lost_twice() -> None:
    empty, down, written = Lane("A", ()), Lane("A", (), dimmed=True), Lane("A", (CellText("m0"),))
    committed = Lane("A", written.cells, (Mark(1, "high watermark", "HW"),))
    history = record_history("m0", [[lane] for lane in (written, committed, down, written, empty)])
    assert history is not None
    assert (history.status, history.step) == ("committed", 1)
    assert history.copies == {"A": (Copy(0, 2, crashed=True), Copy(3, 4))}
    assert record_history("m0", [[written], [empty]]) is None
    assert record_history("m0", [[written], [committed]]) is None
