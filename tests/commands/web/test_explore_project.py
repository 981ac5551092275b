"""`explore` on a user's project: saves of its files, its calls, and what the page keeps and downloads."""

from __future__ import annotations

import signal
import tomllib
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest
import typed_edits
from browser import Browser
from command_line import elsewhere, shared_cache, started, tidegauge
from walks import click, serving, until

from tidegauge.checker.cli.explore import _open_explorer
from tidegauge.checker.cli.options import ModelChoice
from tidegauge.checker.commands.export.project import last_counterexample
from tidegauge.checker.commands.web.explorer import Walk
from tidegauge.checker.commands.web.reloading import WatchedDesign
from tidegauge.checker.commands.web.terminal import Terminal, converse
from tidegauge.checker.spec import NOTHING_KNOWN, Known, load_spec
from tidegauge.model.internal.seen import snapshot

MACHINE = Path("mine/machine.py")
TINY = "bounds = { replicas = 3, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }"
RIGHT_COMMIT = "require(all(number(own.positions[each]) > offset"
EARLY_COMMIT = "require(any(number(own.positions[each]) > offset"
LEASE = (
    "from typing import Annotated\n",
    "from typing import Annotated\nfrom tidegauge.model.plain import handler\n",
    *typed_edits.field("Broker", "has_lease: bool"),
    "actions = [",
    """
@action(by=Broker)
async def renew(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    require(own.up, own.leader == leader, not own.has_lease)
    await grant(state, leader)
    own.has_lease = True

@handler(by=Controller)
async def grant(state: State, leader: Replica) -> None:
    require(state.quorum.leader == leader)

actions = [renew,""",
)
COUNTERS = """
from typing import Annotated
from tidegauge.model.plain import Range, Struct, action, invariant, protocol, require

class State(Struct):
    left: Annotated[int, Range(0, 3)]
    right: Annotated[int, Range(0, 3)]

@action
def add_left(state: State) -> None:
    require(state.left < 3)
    state.left += 1

@action
def add_right(state: State) -> None:
    require(state.right < 3)
    state.right += 1

@invariant
def is_small(state: State) -> bool:
    return state.left < 4

counters = protocol("counters", variables=State, actions=[add_left, add_right], invariants=[is_small])
"""
DESIGN = Path("counters.py")
NO_FLAGS = ModelChoice({}, {}, ())


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)


def save(file: Path, old: str, new: str) -> None:
    text = file.read_text(encoding="utf-8")
    assert old in text
    file.write_text(text.replace(old, new), encoding="utf-8")


@contextmanager
def exploring(browser: Browser, subject: str) -> Iterator[None]:
    """Run the command, and show its page."""
    with started("explore", subject, "--no-browser") as process:
        try:
            assert process.stdout is not None
            _, address = (process.stdout.readline().strip() for _ in range(2))
            browser.look(1280)
            browser.visit(address)
            wait_for(browser, "#choices", "1")
            yield
        finally:
            browser.call("Page.navigate", url="about:blank")  # or the page would complain that nobody answers
            process.send_signal(signal.SIGINT)


def list_texts(page: Browser, selector: str, field: str = "innerText") -> list[str]:
    """Unlike `Browser.text`, this does not mind a page that is loading."""
    texts: list[str] = page.value(f"[...document.querySelectorAll('{selector}')].map((each) => each.{field})")
    return texts


def wait_for(page: Browser, selector: str, text: str) -> None:
    until(lambda: text in " ".join(list_texts(page, selector)), lambda: f"no {text!r} in {list_texts(page, selector)}")


def write_early_commit() -> None:
    typed_edits.project("small", (RIGHT_COMMIT, EARLY_COMMIT), TINY)
    assert tidegauge("check", "mine", "--workers=1").code == 1


# In a browser


@pytest.mark.required
def test_the_page_follows_the_file(browser: Browser) -> None:
    write_early_commit()
    with exploring(browser, "mine"):
        wait_for(browser, "#broken", "Durability")
        steps = list_texts(browser, "#steps a > :last-child")
        cause = browser.text(".cause")

        # A save with an error changes nothing else, not even the quoted lines.
        save(MACHINE, EARLY_COMMIT, "require(<b>")
        wait_for(browser, "#unloaded", "machine.py:")
        browser.visit(browser.value("location.href"))
        wait_for(browser, "#unloaded", "machine.py:")
        wait_for(browser, "#broken", "Durability")
        assert (list_texts(browser, "#steps a > :last-child"), browser.text(".cause")) == (steps, cause)

        save(MACHINE, "require(<b>", RIGHT_COMMIT)
        wait_for(browser, "#reloaded", "advance_high_watermark(leader=A)")
        assert (browser.text("#broken"), browser.text("#unloaded"), list_texts(browser, ".cause")) == ("", "", [])
        kept = list_texts(browser, "#steps a > :last-child")
        assert len(kept) == len(steps) - 1
        assert kept[:3] == steps[:3]


@pytest.mark.required
def test_a_fix_that_gets_stuck_is_shown_beside_a_counterexample(browser: Browser) -> None:
    write_early_commit()
    with exploring(browser, "mine"):
        assert "Recoverability" in " ".join(list_texts(browser, "#properties section li"))
        save(MACHINE, EARLY_COMMIT, f"{RIGHT_COMMIT} + 1")
        wait_for(browser, "#reloaded", "advance_high_watermark(leader=A)")
        click(browser, "#steps li:nth-child(2) a")  # the write, which can never be committed
        wait_for(browser, "#broken", "Recoverability")


@pytest.mark.slow
def test_a_save_with_an_error_is_not_called_loaded(browser: Browser) -> None:
    DESIGN.write_text(COUNTERS, encoding="utf-8")
    with exploring(browser, str(DESIGN)):
        save(DESIGN, "state.left < 3", "state.left < 1")
        wait_for(browser, "#reloaded", "loaded")
        save(DESIGN, "state.left < 1", "state.left <")
        wait_for(browser, "#unloaded", "counters.py:")
        assert not browser.value("document.getElementById('reloaded').checkVisibility()")


@pytest.mark.slow
@pytest.mark.parametrize("is_watched", [False, True])
def test_a_restarted_server_is_reported_once(browser: Browser, is_watched: bool) -> None:
    DESIGN.write_text(COUNTERS, encoding="utf-8")
    with snapshot(), serving(_open_explorer(str(DESIGN), NO_FLAGS, NOTHING_KNOWN)[0]) as site:
        if not is_watched:
            site.design._contents.clear()
        browser.visit(site.address)
        wait_for(browser, "#choices", "1")
        site.token = "another"
        click(browser, ".choice")
        wait_for(browser, "[role=alert]", "restarted")
        browser.value("new Promise((resolve) => setTimeout(resolve, 1000))")  # the next poll
        assert len([*filter(None, list_texts(browser, "[role=alert]"))]) == 1
        browser.call("Page.navigate", url="about:blank")
    browser.complaints.clear()  # the browser logs each refusal


@pytest.mark.slow
def test_a_save_keeps_undone_steps_and_other_branches(browser: Browser) -> None:
    DESIGN.write_text(COUNTERS, encoding="utf-8")
    with exploring(browser, str(DESIGN)):
        browser.press("2", "Enter", "Home", "1", "Enter", "1", "Enter", "2", "Enter", "ArrowLeft")
        until(lambda: len(list_texts(browser, "#steps .undone")) == 1, lambda: browser.text("#steps"))
        wait_for(browser, "#position", "after 2 steps")
        save(DESIGN, "state.left < 3", "state.left < 1")
        wait_for(browser, "#reloaded", "Step 2, add_left()")
        assert browser.text("#position") == "after 1 step"
        assert ["add_right" in text for text in list_texts(browser, "#steps :is(.undone, .fork)")] == [True, True]


@pytest.mark.slow
def test_the_cause_stays_and_the_walk_becomes_a_scenario(browser: Browser, tmp_path: Path) -> None:
    write_early_commit()
    browser.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(tmp_path))
    with exploring(browser, "mine"):
        marked = list_texts(browser, "#steps .turning .number")
        cause = browser.text(".cause")
        click(browser, "#state summary", "Full state")
        click(browser, "#steps .turning a")
        wait_for(browser, "#position", f"after {marked[0]} step")
        assert (list_texts(browser, "#steps .turning .number"), browser.text(".cause")) == (marked, cause)
        assert "Full state" in list_texts(browser, "#state details[open] > summary")

        for button, name in (("#scenario", "mine-scenario.toml"), ("#trace", "mine-walk.json")):
            click(browser, button)
            until(Path(name).is_file, f"{name} was not saved".format)
    scenario = Path("mine-scenario.toml").read_text(encoding="utf-8")
    ((name, table),) = tomllib.loads(scenario)["scenarios"].items()
    assert len(table["steps"]) == int(marked[0])
    save(MACHINE.with_suffix(".toml"), TINY, f"{TINY}\n{scenario}")
    assert f"{name} passed" in tidegauge("check", "mine", "--workers=1").out


@contextmanager
def calling(browser: Browser) -> Iterator[None]:
    """Show a state with a request in flight, and every step of its action."""
    typed_edits.project("small", LEASE, TINY)
    with exploring(browser, "mine"):
        browser.press("2", "Enter")  # the step that only sends
        wait_for(browser, "#position", "after 1 step")
        click(browser, "#impossible > summary")
        wait_for(browser, "#impossible", "fetch_record")
        click(browser, "#impossible .others > summary")
        click(browser, "#impossible .others summary", "renew")
        wait_for(browser, "#impossible .others li", "renew(leader=B)")
        yield


@pytest.mark.required
def test_the_steps_of_a_call_are_grouped_under_its_action(browser: Browser) -> None:
    with calling(browser):
        assert [name for name in list_texts(browser, "#next h3", "textContent") if "renew" in name] == ["renew"] * 2
        assert list_texts(browser, "#choices h3")[0] == "renew"
        # The whole call, its start with and without a response, the handler, and the loss of the request
        assert len(list_texts(browser, "#choices .group:first-child .choice")) == 5

        # An enabled action is not among the disabled ones, and a reason has only the false argument of `require`.
        assert "renew" not in list_texts(browser, "#impossible > div > details > summary > h3")
        reason = list_texts(browser, "#impossible .others li")[0]
        assert "own.leader == leader" in reason
        assert "own.up" not in reason


@pytest.mark.required
def test_the_steps_of_a_call_have_distinct_labels_in_the_design_s_words(browser: Browser) -> None:
    with calling(browser):
        sentences = list_texts(browser, "#choices .choice > :nth-child(2)")
        names = [*list_texts(browser, "#choices .choice", "title"), *list_texts(browser, "#impossible .others .step")]
        shown = " ".join([*names, *list_texts(browser, "#here, #side, #past", "textContent")])
    assert len(set(sentences)) == len(sentences)
    assert len(set(names)) == len(names)
    assert [name for name in ("__await", "m_receiver", "m_sender", "calls.", "lose_renew") if name in shown] == []


# Without a browser


def watch(subject: str) -> WatchedDesign:
    with snapshot():
        explorer, _ = _open_explorer(subject, NO_FLAGS, NOTHING_KNOWN)
        return WatchedDesign(explorer)


@pytest.mark.parametrize(
    ("old", "new", "kept", "reason"),
    [
        ("state.left < 3", "state.left < 1", (0, 1), "state.left < 1"),
        ("add_left", "add_first", (1,), "no longer has"),
        ("state.left += 1", "state.left += 2", (0, 1), "assigns 4"),
    ],
)
def test_a_step_that_is_no_longer_possible_is_dropped(old: str, new: str, kept: tuple[int, ...], reason: str) -> None:
    DESIGN.write_text(COUNTERS, encoding="utf-8")
    design = watch(str(DESIGN))
    earlier = design.explorer
    assert not design.refresh()
    save(DESIGN, old, new)
    assert design.refresh()
    result = design.keep_walk(earlier, Walk(0, (0, 0, 1)))
    assert result.walk == Walk(0, kept)
    assert len(result.dropped) == 3 - len(kept)
    assert reason in result.dropped[-1]


def test_a_file_that_is_missing_for_a_while_is_still_watched() -> None:
    DESIGN.write_text(COUNTERS, encoding="utf-8")
    design = watch(str(DESIGN))
    DESIGN.unlink()
    assert design.refresh()
    assert design.error
    DESIGN.write_text(COUNTERS, encoding="utf-8")
    assert design.refresh()
    assert (design.error, design.revision) == ("", 1)


@pytest.mark.slow
def test_a_counterexample_s_design_follows_its_spec_and_keeps_its_start() -> None:
    write_early_commit()
    design = watch("mine")
    earlier = design.explorer
    save(MACHINE.with_suffix(".toml"), "log_size = 1", "log_size = 2")
    save(MACHINE, *typed_edits.field("Broker", "flag: bool"))
    assert design.refresh()
    assert design.explorer.spec.all_bounds()["log_size"] == 2
    assert design.keep_walk(earlier, Walk(2)).walk == Walk(2)


@pytest.mark.slow
def test_the_project_s_properties_are_checked_however_it_is_opened() -> None:
    write_early_commit()
    spec = load_spec("mine/machine.toml")
    subjects = dict.fromkeys(("mine", "mine/machine.toml", "mine/machine.py"), NOTHING_KNOWN)
    for subject, known in (subjects | {str(last_counterexample(spec)): Known(spec)}).items():
        explorer, _ = _open_explorer(subject, NO_FLAGS, known)
        assert explorer.reload is not None
        for version in (explorer, explorer.reload()):
            assert {predicate.name for predicate in version.protocol.properties} >= {*spec.invariants}


def test_the_terminal_follows_the_file() -> None:
    def type_lines() -> Iterator[str]:
        yield from ("1", "1", "2", "undo")
        save(DESIGN, "state.left < 3", "state.left <")
        yield ""
        assert "counters.py:" in output[-1]
        assert terminal.walk == Walk(0, (0, 0))
        save(DESIGN, "state.left <)", "state.left < 1)")
        yield "1"  # a number in the earlier list

    DESIGN.write_text(COUNTERS, encoding="utf-8")
    output: list[str] = []
    with snapshot():
        terminal = Terminal(*_open_explorer(str(DESIGN), NO_FLAGS, NOTHING_KNOWN), 500)
        converse(terminal, type_lines(), lambda lines: output.extend(each.text for each in lines), is_script=False)
    assert (terminal.walk, terminal.undone) == (Walk(0, (0,)), (1,))
    assert any("Step 2, add_left()" in text for text in output)
