"""Lanes in the terminal: read as their readers will, at two widths, with colours and without."""

from __future__ import annotations

import pytest
from pictures import HOSTILE, climbing, hostile_lanes, truncated
from syrupy.assertion import SnapshotAssertion
from toy_traces import falling

from tidegauge.checker.base.text import Line, Style, text_of
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.explain.frames import followed, timeline_of, without_idle_marks
from tidegauge.checker.explain.lanes import Lanes
from tidegauge.checker.report import console as console_module
from tidegauge.model.language.drawing import Badge, CellText, Lane, Mark, Role


@pytest.fixture(scope="module")
def trace() -> Trace:
    return truncated()


def lanes_of(trace: Trace, width: int = 80) -> Lanes:
    return Lanes(without_idle_marks(timeline_of(trace, "")), width)


def lanes_only(trace: Trace, width: int = 80) -> list[Line]:
    """The lanes after the last step."""
    return list(lanes_of(trace, width).rows(len(trace.steps), "      "))


def test_a_story_in_colours(
    trace: Trace, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], snapshot: SnapshotAssertion
) -> None:
    for name, value in {"FORCE_COLOR": "1", "TERM": "xterm", "COLUMNS": "80"}.items():
        monkeypatch.setenv(name, value)
    monkeypatch.delenv("NO_COLOR", raising=False)
    monkeypatch.delenv("COLORTERM", raising=False)
    console_module.Console().show(lanes_only(trace))
    assert capsys.readouterr().out.replace("\x1b", "^") == snapshot


@pytest.mark.parametrize("width", [40, 60, 80, 120])
def test_nothing_is_wider_than_the_screen(trace: Trace, width: int) -> None:
    for number in range(1, len(trace.steps) + 1):
        assert all(len(each.text) <= width for each in lanes_of(trace, width).rows(number, "      "))


# The record


def test_the_lost_record_is_followed_from_its_write_to_its_loss(trace: Trace) -> None:
    assert followed(timeline_of(trace, "")) == {"m0 e0"}
    drawn = [text_of(lanes_of(trace).rows(number, "")) for number in range(1, len(trace.steps) + 1)]
    written = next(number for number, text in enumerate(drawn) if "[+m0 e0]" in text)
    assert "m0" not in "".join(drawn[:written])
    assert "[-m0 e0]" in drawn[-1]
    assert any(style is Style.FOLLOWED for each in lanes_only(trace) for _, style in each.pieces)


def test_nothing_is_followed_where_nothing_is_named() -> None:
    assert followed(timeline_of(falling(2), "")) == set()


# Other protocols


def long_lanes(state: object) -> tuple[Lane, ...]:
    height = getattr(state, "height", 0)
    cells = tuple(CellText(f"record{n}", n % 7, f"e{n % 7}") for n in range(height))
    marks = (Mark(height, "high watermark", "HW"), Mark(1, "flushed", "flushed"))
    badges = (Badge("down", Role.DOWN), Badge("stale leader", Role.STALE), Badge("ISR", Role.MEMBER))
    return (Lane("first", cells, marks, badges, dimmed=True), Lane("next", (CellText("x"),)), Lane("text"))


def test_long_logs_go_on_below(snapshot: SnapshotAssertion) -> None:
    assert text_of(lanes_only(climbing(9, draws=long_lanes), 80)) == snapshot


def test_what_is_down_is_dimmed() -> None:
    first = lanes_only(climbing(2, draws=long_lanes))[0]
    blocks = {style for text, style in first.pieces if "record" in text}
    assert blocks == {Style.FAINT}


def test_odd_names_stay_text() -> None:
    assert HOSTILE in text_of(lanes_only(climbing(1, draws=hostile_lanes), 400))
