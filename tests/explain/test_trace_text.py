"""Traces with their variables, as `explain` prints them: at two widths, and with every option."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import replace
from typing import Any

import pytest
from pictures import climbing, hostile_lanes
from syrupy.assertion import SnapshotAssertion
from toy_traces import counter, falling, shortest

from tidegauge.checker.base.text import Line, Style, listed, text_of, wrap
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.explain.story import heading, same_story
from tidegauge.checker.explain.trace_text import trace_lines
from tidegauge.checker.explain.variable_rows import TraceView
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import (
    Member,
    Range,
    Record,
    Scalarset,
    Sequence,
    action,
    invariant,
    protocol,
    record,
    require,
)
from tidegauge.model.language.show import show_state

WITHIN = "2 replicas, log size 1, 1 record, 2 epochs"


@pytest.fixture(scope="module")
def truncated() -> Trace:
    """The oldest rule loses a committed record: two replicas and two epochs are enough."""
    model = kafka(NAMED_VARIANTS["published/truncate-to-high-watermark"], Bounds(2, 1, 1, 2))
    return shortest(model, next(each for each in model.invariants if each.name == "WeakIsr"))


def stable(lines: Iterable[Line]) -> str:
    """The text without the numbers of lines in somebody's source."""
    return re.sub(r"\.py:\d+", ".py:…", text_of(lines))


# Read these as a user would


@pytest.mark.parametrize("width", [40, 80])
def test_a_story(truncated: Trace, width: int, snapshot: SnapshotAssertion) -> None:
    assert stable(trace_lines([truncated], "published/truncate-to-high-watermark", width, scope=WITHIN)) == snapshot


def test_a_story_with_whole_states(truncated: Trace, snapshot: SnapshotAssertion) -> None:
    view = TraceView(full=True, steps=(7, 8), show=("replicas*",), hide=("*.isr",))
    assert stable(trace_lines([truncated], "published/truncate-to-high-watermark", 80, view)) == snapshot


@pytest.mark.parametrize("steps", [0, 1, 2])
def test_short_stories(steps: int, snapshot: SnapshotAssertion) -> None:
    assert stable(trace_lines([falling(steps)], "counter", 80)) == snapshot


def test_a_story_of_two_invariants(snapshot: SnapshotAssertion) -> None:
    one = falling(2)
    other = replace(one, predicate=one.protocol.invariants[1])
    assert stable(trace_lines([one, other], "counter", 80)) == snapshot


def test_a_story_that_reaches_something(snapshot: SnapshotAssertion) -> None:
    model = counter(5)
    assert stable(trace_lines([shortest(model, model.witnesses[0], wanted=True)], "counter", 80)) == snapshot


def test_values_too_wide_for_the_line_go_on_below(snapshot: SnapshotAssertion) -> None:
    entry = Record(owner=Scalarset("Node", 2), number=Range(1_000, 1_001))

    @action
    def append(state: Any, owner: Member) -> None:
        require(~state.journal_of_everything.is_full)
        state.journal_of_everything.append(record(owner=owner, number=1_001))

    @invariant
    def roomy(state: Any) -> Any:
        """There is room left."""
        return state.journal_of_everything.length < 3

    model = protocol(
        "journal",
        variables={"journal_of_everything": Sequence(entry, 3)},
        domains={"Member": Scalarset("Node", 2)},
        actions=[append],
        invariants=[roomy],
    )
    assert stable(trace_lines([shortest(model, model.invariants[0])], "journal", 80)) == snapshot


@pytest.mark.parametrize("width", [20, 60, 80, 100, 120, 200])
def test_nothing_is_wider_than_the_screen(truncated: Trace, width: int) -> None:
    widest = max(width, 50)  # a path or a file's name is not broken
    assert all(len(each.text) <= widest for each in trace_lines([truncated], "published/kip", width, scope=WITHIN))


# Parts of a story


def numbers(trace: Trace, view: TraceView) -> list[int]:
    firsts = [each.text.split()[0] for each in trace_lines([trace], "x", 80, view) if re.match(r" [1-9]  ", each.text)]
    return [int(number) for number in firsts]


@pytest.mark.parametrize(
    ("steps", "count"), [((1, 8), 8), ((3, 6), 4), ((8, 8), 1), ((1, 1), 1), ((7, 2_000_000_000), 2)]
)
def test_a_range_of_steps(truncated: Trace, steps: tuple[int, int], count: int) -> None:
    assert numbers(truncated, TraceView(steps=steps)) == list(range(steps[0], steps[0] + count))


def test_the_reason_is_printed_only_with_the_last_step(truncated: Trace) -> None:
    assert "WeakIsr fails" not in text_of(trace_lines([truncated], "x", 80, TraceView(steps=(1, 7))))
    assert "WeakIsr fails" in text_of(trace_lines([truncated], "x", 80, TraceView(steps=(8, 8))))


def test_what_is_left_out_is_said(truncated: Trace) -> None:
    text = text_of(trace_lines([truncated], "x", 80, TraceView(steps=(3, 7))))
    assert "(steps 1 to 2 are left out)" in text
    assert "(step 8 is left out)" in text


@pytest.mark.parametrize("steps", [(9, 9), (0, 3), (5, 4)])
def test_steps_that_do_not_exist(truncated: Trace, steps: tuple[int, int]) -> None:
    with pytest.raises(UsageError, match="it has 8"):
        text_of(trace_lines([truncated], "x", 80, TraceView(steps=steps)))


def paths(trace: Trace, **options: Any) -> set[str]:
    words = {
        word
        for each in trace_lines([trace], "x", 80, TraceView(full=True, steps=(1, 7), **options))
        for word in each.text.split()
    }
    return {path for path, _ in show_state(trace.protocol, trace.states[0]) if path in words}


def test_globs_take_brackets_as_they_stand(truncated: Trace) -> None:
    assert {path.partition("]")[0] for path in paths(truncated, show=("replicas[A].*",))} == {"replicas[A"}


def test_a_variable_stands_for_its_parts(truncated: Trace) -> None:
    assert paths(truncated, show=("replicas[B]",)) == paths(truncated, show=("replicas[B].*",))
    assert paths(truncated, hide=("replicas", "requests")) == paths(truncated, show=("quorum", "next_*"))


def test_a_variable_does_not_stand_for_one_with_a_longer_name(truncated: Trace) -> None:
    assert "replicas[A].leader_epoch" not in paths(truncated, show=("replicas[A].leader",))


def test_hidden_changes_are_counted(truncated: Trace) -> None:
    text = text_of(trace_lines([truncated], "x", 80, TraceView(hide=("quorum",), steps=(1, 1))))
    assert "quorum" not in text
    assert "(2 more not shown)" in text


def test_a_glob_that_fits_nothing_is_an_error(truncated: Trace) -> None:
    with pytest.raises(UsageError, match=r"no variable matches 'replica'.*Did you mean 'replicas'"):
        text_of(trace_lines([truncated], "x", 80, TraceView(hide=("replica",))))


def test_the_logs_can_be_left_out(truncated: Trace) -> None:
    assert "m0/e0" in text_of(trace_lines([truncated], "x", 80))
    assert "m0/e0" not in text_of(trace_lines([truncated], "x", 80, TraceView(has_logs=False)))


def test_no_line_ends_in_blanks(truncated: Trace) -> None:
    assert all(each.text == each.text.rstrip() for each in trace_lines([truncated], "x", 80, TraceView(full=True)))


@pytest.mark.parametrize("width", [40, 400])
def test_control_characters_in_a_drawing_stay_text(width: int) -> None:
    text = text_of(trace_lines([climbing(1, draws=hostile_lanes)], "\x1b[31m", width))
    assert text.replace("\n", "").isprintable()


def test_a_step_without_a_change_says_so() -> None:
    model = counter(3)
    count, wait = model.steps
    trace = replay(model, model.invariants[0], model.initial[0], [count, wait, count, count])
    assert "(nothing changes)" in text_of(trace_lines([trace], "counter", 80))


# Pieces


def test_changes_and_faint_parts_are_marked(truncated: Trace) -> None:
    styles = {style for each in trace_lines([truncated], "x", 80) for _, style in each.pieces}
    assert styles == {Style.HEADING, Style.FAINT, Style.PLAIN, Style.CHANGED}


def test_same_story_looks_at_the_steps_and_not_at_the_invariant() -> None:
    one = falling(2)
    assert same_story(one, replace(one, predicate=one.protocol.invariants[1]))
    assert not same_story(one, falling(1))


def test_headings() -> None:
    one = falling(2)
    other = replace(one, predicate=one.protocol.invariants[1])
    assert heading([one], "counter") == "Small is violated in counter, in 2 steps."
    assert heading([one, other], "counter") == "Small and AlsoSmall are violated in counter, by the same 2 steps."
    assert heading([falling(0)], "counter") == "Small is violated in the initial state of counter."


@pytest.mark.parametrize(
    ("names", "text"), [([], ""), (["a"], "a"), (["a", "b"], "a and b"), (["a", "b", "c"], "a, b and c")]
)
def test_lists(names: list[str], text: str) -> None:
    assert listed(names) == text


def test_sets_and_sequences_are_not_broken() -> None:
    assert wrap("the ISR is now {A, B, C}.", 20, "  ") == ["  the ISR is now", "  {A, B, C}."]
    assert wrap("log [m0(e0), m1(e1)] of A", 12) == ["log", "[m0(e0), m1(e1)]", "of A"]
