"""Exploring a model with liveness properties by hand: what is pending, and what may repeat for ever."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from browser import Browser
from command_line import elsewhere, shared_cache, tidegauge
from turn_taking import write_turns
from walks import click, said, scripted, serving, shows, until

from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.commands.web.terminal import Terminal
from tidegauge.checker.commands.web.view import view_of
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.spec import load_spec
from tidegauge.model.language import Range, action, always_reachable, protocol, require
from tidegauge.model.language.evaluate import step_text

ROUND = ("take(person=Ben)", "put_back()")


@pytest.fixture
def explorer(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Explorer:
    """Of two people who want the same tool. Its counterexamples are stored."""
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)
    write_turns()
    assert tidegauge("check", "turns.toml", "--quiet").code == 1
    spec = load_spec("turns.toml")
    return Explorer(spec, spec.protocol(), (Path("tidegauge-out"),))


def walk(explorer: Explorer, *steps: str) -> Walk:
    numbers = {step_text(explorer.protocol, step): step.number for step in explorer.protocol.steps}
    return Walk(0, tuple(numbers[step] for step in steps))


def test_a_pending_property_is_shown(explorer: Explorer) -> None:
    taken = ("take(person=Ada)", "put_back()", "take(person=Ben)")
    standings = [explorer.view(walk(explorer, *taken[:count])).progress for count in range(4)]
    assert [[each.since for each in some] for some in standings] == [[0, 0], [None, None], [2, 2], [2, 2]]
    assert [some[0].is_true for some in standings] == [False, True, False, False]


def test_a_walk_with_a_cycle_violates_liveness(explorer: Explorer) -> None:
    assert explorer.view(walk(explorer, *ROUND[:1])).endless == ()
    view = explorer.view(walk(explorer, *ROUND))
    assert [(each.predicate.name, each.loop) for each in view.endless] == [("AdaHasIt", 0)]
    assert view.seen_at == 0
    fair = explorer.view(walk(explorer, "take(person=Ada)", "put_back()"))
    assert (fair.endless, fair.seen_at) == ((), 0)


def test_the_trace_to_a_liveness_violation_is_stored(explorer: Explorer) -> None:
    assert explorer.ways() == {"AdaHasIt": walk(explorer, *ROUND)}


def test_it_is_a_counterexample_when_it_is_saved(explorer: Explorer, monkeypatch: pytest.MonkeyPatch) -> None:
    terminal = Terminal(explorer, Walk(), 80)
    output = " ".join(said(terminal, "jump AdaHasIt").split())
    assert all(part in output for part in ("AdaHasIt", "cycle of 2"))
    assert "pending" in said(terminal, "promises")
    assert "`tidegauge explain mine.json --spec turns.toml`" in " ".join(said(terminal, "save mine.json").split())
    stored = Path("tidegauge-out/turns-AdaHasIt.json").read_text(encoding="utf-8")
    assert json.loads(Path("mine.json").read_text(encoding="utf-8")) == json.loads(stored)
    ended = scripted(monkeypatch, "turns.toml", "jump AdaHasI")
    assert "'AdaHasIt'?" in ended.err


def test_a_state_that_was_there_before_is_recognised(explorer: Explorer) -> None:
    output = said(Terminal(explorer, walk(explorer, "take(person=Ada)"), 80), "1")
    assert "same as at the start." in output


def test_a_trap_state_violates_liveness() -> None:
    """That something can always be reached; elsewhere it takes a search to know."""

    @action
    def climb(state: Any) -> None:
        require(state.height < 2)
        state.height = state.height + 1

    @always_reachable
    def the_floor(state: Any) -> Any:
        return state.height == 0

    made = protocol("climb", variables={"height": Range(0, 2)}, actions=[climb], progress=[the_floor])
    views = [view_of(replay(made, WALK, made.initial[0], made.steps[:1] * steps)) for steps in range(3)]
    assert [[each.ending for each in view.endless] for view in views] == [
        [],
        [],
        ["TheFloor is unreachable from this state."],
    ]


@pytest.fixture
def page(browser: Browser, explorer: Explorer) -> Iterator[Browser]:
    browser.look(1280)
    with serving(explorer) as site:
        browser.visit(site.address)
        shows(browser, "Initially.")
        yield browser


@pytest.mark.slow
def test_the_page_shows_it_and_keeps_the_focus(page: Browser) -> None:
    assert "pending since the start" in page.text("#properties")
    page.value("document.querySelector('.jump').focus()")
    page.press("Enter")
    until(lambda: "cycle of 2 steps" in page.text("#broken"), lambda: page.text("#here"))
    assert page.value("document.activeElement.getAttribute('aria-current')") == "step"
    click(page, ".reason summary")
    assert "strong fairness would force it: take(person=Ada)" in page.text(".reason")
    click(page, "#trace")
    until(lambda: "--spec turns.toml" in page.text("#kept"), lambda: page.text("#kept"))
