"""The picture of a counterexample: well-formed, complete, escaped, and drawn by somebody else's program."""

from __future__ import annotations

import re
from pathlib import Path
from xml.etree import ElementTree

import pytest
from browser import Browser
from pictures import HOSTILE, climbing, hostile, truncated

from tidegauge.checker.base.citations import address
from tidegauge.checker.commands.export.ink import DARK, OUTLINE
from tidegauge.checker.commands.export.svg import columns_for, svg, svg_of
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.explain.frames import timeline_of

LENGTHS = (0, 1, 39)  # steps; one state more


def of(trace: Trace) -> str:
    return svg_of(timeline_of(trace, "some/spec"))


def texts(picture: str) -> list[str]:
    return [element.text or "" for element in ElementTree.fromstring(picture).iter("{http://www.w3.org/2000/svg}text")]


@pytest.mark.parametrize("steps", LENGTHS)
def test_a_picture_has_every_state(steps: int) -> None:
    shown = texts(of(climbing(steps)))
    assert [text for text in shown if text.isdecimal()] == [
        number for step in range(steps + 1) for number in (str(step), str(step))
    ]  # the number of the frame, and the height that is its only variable


def test_a_picture_describes_the_steps() -> None:
    shown = texts(of(truncated()))
    assert all(part in shown[0] for part in ("WeakIsr", "some/spec", "8 steps"))
    assert {"m0 e0", "HW 1", "stale leader", "ISR", "Why WeakIsr fails here"} <= set(shown)
    assert "replicas[A].high_watermark = 1" in " ".join(shown)
    assert "False condition: replicas[B].log.length > 0, which would be 0 > 0." in shown
    legend = "HW: high watermark; orange: new in this step; dashed and struck out: removed in this step; "
    assert f"{legend}time runs down" in " ".join(shown)


def test_a_picture_is_reproducible() -> None:
    assert of(truncated()) == of(truncated())


def test_markup_in_names_is_text() -> None:
    picture = svg_of(hostile())
    assert HOSTILE in texts(picture)
    assert "<script" not in picture


def test_control_characters_leave_the_picture_well_formed() -> None:
    picture = of(climbing(1, describe=lambda *_: "a\x07b\x1b[31mc"))
    assert r"a\u0007b\u001b[31mc" in texts(picture)


@pytest.mark.parametrize(("frames", "columns"), [(1, 1), (2, 1), (3, 2), (8, 2), (9, 3), (40, 3)])
def test_columns(frames: int, columns: int) -> None:
    assert columns_for(frames) == columns


@pytest.mark.parametrize("steps", [*LENGTHS, None])
def test_a_browser_draws_it_inside_its_edges(browser: Browser, tmp_path: Path, steps: int | None) -> None:
    path = tmp_path / "picture.svg"
    path.write_text(of(truncated() if steps is None else climbing(steps)), encoding="utf-8")
    browser.open(path)
    outside = """
        [...document.querySelectorAll("text")].filter((text) => {
            const box = text.getBBox(), page = document.documentElement.viewBox.baseVal;
            return box.x < 0 || box.y < 0 || box.x + box.width > page.width || box.y + box.height > page.height;
        }).map((text) => text.textContent)
    """
    assert browser.value(outside) == []
    browser.look(800)
    assert browser.screenshot(tmp_path / "picture.png")[0] >= 380
    assert (tmp_path / "picture.png").stat().st_size > 2_000, "so small a picture shows nothing"


def test_only_plain_attributes() -> None:
    """But for the colours in the dark, which drawing programs need not understand."""
    picture = of(truncated())
    assert not re.search(r" style=|class=|<script", picture)
    (style,) = re.findall(r"<style>(.*)</style>", picture)
    assert style.startswith("@media screen and (prefers-color-scheme: dark) {")


def test_every_colour_has_another_in_the_dark() -> None:
    body = of(truncated()).partition("</style>")[2]
    used = set(re.findall(r"(?:fill|stroke)=\"(#\w+)\"", body))
    assert used - {OUTLINE} <= set(DARK)


@pytest.mark.slow
def test_the_dark_picture_is_dark(browser: Browser, tmp_path: Path) -> None:
    path = tmp_path / "picture.svg"
    path.write_text(of(truncated()), encoding="utf-8")
    for scheme, paper in (("light", "rgb(255, 255, 255)"), ("dark", "rgb(20, 24, 28)")):
        browser.look(800, scheme=scheme)
        browser.open(path)
        assert browser.value("getComputedStyle(document.querySelector('rect')).fill") == paper


@pytest.mark.slow
def test_a_picture_of_a_stored_trace_shows_what_is_known_of_it() -> None:
    picture = svg(load(trace_path("kip-101-scenario-2-broken-NoDivergenceBelowHighWatermark")), panels=True)
    text = " ".join("".join(element.itertext()) for element in ElementTree.fromstring(picture))
    assert "KIP-101 scenario 2" in text
    assert "Source: KIP-101, scenario 2; KAFKA-3919" in text
    assert "acknowledged in step 3" in text
    assert f'<a xlink:href="{address("KAFKA-3919")}">KAFKA-3919</a>' in picture
    assert picture.count("<title>fetch from offset 0</title>") == 1
