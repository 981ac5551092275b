"""The page of `explore` in a browser: hands, keys, forks, links and files; and a model whose every name is markup."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from browser import Browser
from pictures import HOSTILE, hostile_lanes
from walks import KIP_279, box, click, explorer_of, serving, shows, until

from tidegauge.checker.cli.explore import _open_explorer
from tidegauge.checker.cli.options import ModelChoice
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.commands.web.server import Site
from tidegauge.checker.core.trace.trace_file import load
from tidegauge.checker.spec import NOTHING_KNOWN, load_spec
from tidegauge.model.language import Enum, Range, action, invariant, protocol, reachable

BEGIN = "Initially."
ELECTED = "The controller elects A leader of epoch 0 with ISR {A, B, C}."
ELECTED_AGAIN = "The controller elects B leader of epoch 1 with ISR {A, B, C}."
WRITTEN = "A appends m0 at offset 0 in epoch 0."
TRUNCATED = (
    "C becomes follower of B in epoch 1 and truncates its log from 1 to 0, dropping m0, which A counts as committed."
)


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with serving(explorer_of(KIP_279)) as site:
        yield site


@pytest.fixture
def page(browser: Browser, site: Site) -> Browser:
    browser.look(1280)
    browser.visit(site.address)
    shows(browser, BEGIN)  # or the page would store its tree again
    browser.value("sessionStorage.clear()")
    browser.visit(site.address)
    shows(browser, BEGIN)
    return browser


def is_near_the_top(page: Browser, selector: str) -> bool:
    return -1 <= box(page, f"document.querySelector('{selector}')")[1] < 400


def steps(page: Browser) -> list[str]:
    """The walk as it is listed, other ways included."""
    texts = page.value("[...document.querySelectorAll('#steps li')].map((each) => each.innerText)")
    return [" ".join(text.split()) for text in texts]


def test_clicks_lead_on_back_and_another_way(page: Browser) -> None:
    click(page, ".choice", ELECTED)
    shows(page, ELECTED)
    click(page, ".choice", ELECTED_AGAIN)
    shows(page, ELECTED_AGAIN)
    click(page, "#undo")
    shows(page, ELECTED)
    assert steps(page) == [f"0 {BEGIN}", f"1 {ELECTED}", f"2 {ELECTED_AGAIN}"]
    click(page, ".choice", "C becomes follower of A")
    shows(page, "C becomes follower of A in epoch 0 and truncates nothing (log end 0).")
    assert steps(page)[3] == f"↳ {ELECTED_AGAIN}"
    click(page, ".fork a")
    shows(page, ELECTED_AGAIN)
    click(page, "#steps a", BEGIN)
    shows(page, BEGIN)


def test_a_double_click_takes_one_step(page: Browser) -> None:
    click(page, ".choice", ELECTED, times=2)
    shows(page, ELECTED)
    page.press("Home")  # it waits for both clicks
    shows(page, BEGIN)
    assert steps(page) == [f"0 {BEGIN}", f"1 {ELECTED}"]


def test_the_keyboard_is_enough(page: Browser) -> None:
    page.press("4", "Enter", "6", "Enter", "6", "Enter")
    shows(page, WRITTEN)
    page.press("Backspace", "ArrowLeft")
    shows(page, ELECTED)
    page.press("ArrowRight", "ArrowRight", "ArrowRight")
    shows(page, WRITTEN)
    page.press("Home")
    shows(page, BEGIN)
    page.press("End")
    shows(page, WRITTEN)
    page.press("Home")
    shows(page, BEGIN)
    page.press("ArrowDown", "ArrowDown", "ArrowDown", "ArrowDown", "ArrowUp", "Enter")
    shows(page, ELECTED)


def is_focus_in_view(page: Browser) -> bool:
    """Whether the middle of the focused element can be seen, and is not below the bar."""
    left, top, width, height = box(page, "document.activeElement")
    seen = f"document.elementFromPoint({left + width / 2}, {top + height / 2})"
    return page.value(f"document.activeElement !== document.body && document.activeElement.contains({seen})")


@pytest.mark.required
def test_a_number_of_two_digits_takes_one_step(browser: Browser) -> None:
    spec = load_spec(KIP_279).changed({"replicas": 6})
    explorer = Explorer(spec, spec.protocol())
    choices = explorer.view(Walk()).choices
    browser.look(1280)
    with serving(explorer) as site:
        browser.visit(site.address)
        shows(browser, BEGIN)
        browser.press("9", "9", "Enter", "1", "3", "Backspace", "2", "Enter")
        shows(browser, choices[11].sentence)
        browser.press("Home")
        shows(browser, BEGIN)
        assert steps(browser) == [f"0 {BEGIN}", f"1 {choices[11].sentence}"]


@pytest.mark.required
@pytest.mark.parametrize("width", [390, 1280])
def test_the_focus_stays_in_view(width: int, page: Browser) -> None:
    page.look(width, 400)
    for position in ("after 1 step", "after 2 steps"):
        for number in range(page.value("document.querySelectorAll('.choice').length")):
            page.press("ArrowDown")
            until(partial(is_focus_in_view, page), f"choice {number} is out of sight".format)
        page.press("4", "Enter")
        is_there = partial(page.value, f"document.getElementById('position').textContent === '{position}'")
        until(is_there, position.format)
        assert is_focus_in_view(page)


@pytest.mark.required
@pytest.mark.parametrize("width", [390, 1280])
def test_arrows_scroll_the_full_state(width: int, page: Browser) -> None:
    page.look(width, 400)
    summary = "document.querySelector('#state > details > summary')"
    page.value(f"{summary}.focus()")
    page.press("Enter")
    top = box(page, summary)[1]
    page.press("ArrowDown", "ArrowDown")
    until(lambda: box(page, summary)[1] < top, lambda: "the state has not scrolled")
    assert page.value(f"document.activeElement === {summary}")


def test_the_browser_s_own_way_back(page: Browser) -> None:
    page.press("4", "Enter", "4", "Enter")
    shows(page, ELECTED_AGAIN)
    page.value("history.back()")
    shows(page, ELECTED)


def test_a_link_restores_a_walk(page: Browser, site: Site) -> None:
    page.press("4", "Enter", "4", "Enter")
    shows(page, ELECTED_AGAIN)
    link = page.value("location.href")
    page.value("sessionStorage.clear()")
    page.visit(link)
    shows(page, ELECTED_AGAIN)
    assert steps(page) == [f"0 {BEGIN}", f"1 {ELECTED}", f"2 {ELECTED_AGAIN}"]
    for broken in ("#ffffffff.0.1", "#x", f"#{site.explorer.model}.0.1.1", f"#{site.explorer.model}.0.99999"):
        page.visit(site.address + broken)
        until(lambda: bool(page.text("#trouble")), lambda: "no word about a link that leads nowhere")
        assert ELECTED in page.text("#choices")
    assert all("422" in each for each in page.complaints)
    page.complaints.clear()  # expected


@pytest.mark.slow
def test_other_ways_survive_a_reload(page: Browser) -> None:
    page.press("4", "Enter", "4", "Enter", "ArrowLeft", "1", "Enter", "1", "Enter", "ArrowLeft")
    until(lambda: len(steps(page)) == 5 and page.text("#position") == "after 2 steps", lambda: str(steps(page)))
    before = steps(page)
    page.visit(page.value("location.href"))
    until(lambda: steps(page) == before, lambda: f"{steps(page)}, not {before}")


def test_a_stored_counterexample_is_a_click_away(page: Browser) -> None:
    click(page, ".jump", "violated in 10 steps")
    shows(page, TRUNCATED)
    assert page.text(".reason summary") == "WeakIsr and StrongIsr are violated here"
    assert "since step 10" in page.text("#properties")
    page.press("ArrowLeft")
    until(lambda: "violates WeakIsr" in page.text("#choices"), lambda: page.text("#choices"))


def test_the_conditions_that_disable_an_action_are_shown(page: Browser) -> None:
    click(page, "#impossible > summary")
    until(lambda: "write(leader=A)" in page.text("#impossible"), lambda: page.text("#impossible"))
    click(page, "#impossible summary", "write(")
    until(lambda: "write(leader=B)" in page.text("#impossible"), lambda: page.text("#impossible"))
    text = page.text("#impossible details[open]")
    assert "require(presumes_leadership(state, leader))" in text
    assert "replicas[A].leader = A, which would be none = A" in text


def test_a_walk_is_saved(page: Browser, tmp_path: Path) -> None:
    page.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(tmp_path))
    page.press("4", "Enter", "4", "Enter")
    shows(page, ELECTED_AGAIN)
    trace, story = tmp_path / "published-kip-279-walk.json", tmp_path / "published-kip-279-walk.html"
    for button, path in (("#trace", trace), ("#story", story)):
        click(page, button)
        until(path.is_file, f"{path} was not saved".format)
    assert load(trace).trace.sentences() == (ELECTED, ELECTED_AGAIN)
    assert ELECTED_AGAIN in story.read_text(encoding="utf-8")


@pytest.mark.slow("1000", "1280")
@pytest.mark.parametrize("width", [390, 1000, 1280])
def test_a_page_fits_its_window(width: int, page: Browser, tmp_path: Path) -> None:
    page.look(width, scheme="dark")
    click(page, ".jump", "violated in 10 steps")
    until(lambda: "violated here" in page.text("#broken"), lambda: page.text("#here"))
    assert page.screenshot(tmp_path / "page.png")[0] == width
    assert page.value("document.documentElement.scrollWidth") <= width


@pytest.mark.slow
def test_three_replicas_and_every_step_fit_a_laptop(browser: Browser, tmp_path: Path) -> None:
    spec = "stale-high-watermark-broken"
    explorer, walk = _open_explorer(f"{spec}-NoAcknowledgedLoss", ModelChoice({}, {}, ()), NOTHING_KNOWN)
    browser.look(1280, 900)
    with serving(explorer, walk) as site:
        browser.visit(site.address)
        shows(browser, explorer.trace_of(walk).sentences()[-1])
    browser.screenshot(tmp_path / "page.png")

    def each(selector: str, value: str) -> list[Any]:
        return browser.value(f"[...document.querySelectorAll('{selector}')].map((each) => each.{value})")

    assert len(each(".track", "id")) == 3
    assert each("#past, #here", "scrollTop") == [0, 0]
    assert max(each(".lane, #steps li", "getBoundingClientRect().bottom")) < 880
    assert len(explorer.view(walk).broken) > 1
    banner, cause = each("#broken summary, .cause summary", "innerText")
    assert f"step {each('#steps .turning .number', 'innerText')[0]} " in cause
    assert "lacks" in browser.text("#broken .lost")
    assert banner.startswith("NoAcknowledgedLoss")
    listed = each("#properties section li", "textContent")
    assert all(name in text for name, text in zip(load_spec(spec).invariants, listed, strict=True))


def test_on_a_phone_the_next_steps_are_a_tap_away(page: Browser) -> None:
    page.look(390, 844)
    page.press("4", "Enter", "4", "Enter")
    shows(page, ELECTED_AGAIN)
    click(page, "#onward")
    until(lambda: is_near_the_top(page, "#next"), lambda: "the choices are out of sight")
    click(page, ".choice", "A becomes leader of epoch 0")
    shows(page, "A becomes leader of epoch 0 with log end 0 and high watermark 0.")
    until(lambda: is_near_the_top(page, "#sentence"), lambda: "the new state is out of sight")


@pytest.mark.required
@pytest.mark.parametrize("width", [390, 800, 1100, 1280])
def test_the_state_stays_in_view(width: int, page: Browser) -> None:
    def is_state_in_view(position: str) -> bool:
        top = box(page, "document.querySelector('.lane')")[1]
        return page.value("document.getElementById('position').textContent") == position and 0 <= top < 600

    page.look(width, 800)
    for selector, text, position in (
        (".jump", "violated in 10 steps", "after 10 steps"),
        ("#undo", "", "after 9 steps"),
        ("#steps li:nth-child(4) a", "", "after 3 steps"),
        ("#choices .group:last-child .choice", "", "after 4 steps"),
    ):
        click(page, selector, text)
        until(partial(is_state_in_view, position), f"the state is out of sight {position}".format)


def test_a_page_whose_server_has_ended_says_so(browser: Browser) -> None:
    browser.look(1280)
    with serving(explorer_of(KIP_279)) as site:
        browser.visit(site.address)
        shows(browser, BEGIN)
    browser.press("1", "Enter")
    until(lambda: "not responding" in browser.text("#trouble"), lambda: "no word about it")
    assert browser.text("#sentence") == BEGIN
    browser.complaints.clear()  # the browser says so, too


# Names that would like to be markup


def hostile_site() -> Explorer:
    """Whatever people can name is a script, or would like to be."""
    hostile = Enum("Hostile", (HOSTILE, "<img src=x onerror=alert(1)>"))

    @action(describe=lambda *_: HOSTILE)
    def climb(state: Any) -> None:
        state.height = state.height + 1
        state.kind = "<img src=x onerror=alert(1)>"

    @invariant
    def low(state: Any) -> Any:
        return (state.height < 1) & (state.kind == HOSTILE)

    @reachable
    def high(state: Any) -> Any:
        return state.height > 0

    climb.function.__doc__ = low.function.__doc__ = high.function.__doc__ = HOSTILE
    made = protocol(
        "hostile",
        variables={"height": Range(0, 3), "kind": hostile},
        actions=[climb],
        invariants=[low],
        witnesses=[high],
        draws_state=hostile_lanes,
    )
    spec = replace(load_spec("two-phase-commit"), name=HOSTILE, title=HOSTILE, source=HOSTILE)
    return Explorer(spec, made)


@pytest.mark.slow
def test_a_hostile_model_runs_no_script(browser: Browser) -> None:
    browser.look(1280)
    with serving(hostile_site(), Walk(0, (0,))) as site:
        browser.visit(site.address)
        shows(browser, HOSTILE)
        assert browser.text("h1") == HOSTILE
        assert browser.text(".name") == HOSTILE
        browser.press("1", "Enter")
        until(lambda: "after 2 steps" in browser.text("#position"), lambda: browser.text("#position"))
        assert browser.value("document.querySelectorAll('img').length") == 0
        assert browser.value("document.scripts.length") == 2


@pytest.mark.slow
def test_the_page_would_let_no_script_run(browser: Browser, site: Site) -> None:
    """Even if markup got in, the browser would refuse it."""
    browser.visit(site.address)
    shows(browser, BEGIN)
    injected = "try { document.body.innerHTML = '<b>markup</b>'; 'taken' } catch (error) { error.name }"
    assert browser.value(injected) == "TypeError"
    with serving(site.explorer) as other:
        request = f"fetch('{other.address}', {{mode: 'no-cors'}})"
        assert browser.value(f"{request}.then(() => 'sent', () => 'refused')") == "refused"
    assert any("Content Security Policy" in each for each in browser.complaints)
    browser.complaints.clear()  # expected
