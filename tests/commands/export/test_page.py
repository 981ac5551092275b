"""The page of a counterexample: what is in the file, and what a reader with a browser gets from it."""

from __future__ import annotations

import json
import re
from html.parser import HTMLParser
from pathlib import Path
from typing import Any

import pytest
from browser import Browser
from pictures import HOSTILE, climbing, hostile, truncated

from tidegauge.checker.base.citations import address
from tidegauge.checker.commands.export.page import page, page_of
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.explain.frames import timeline_of
from tidegauge.model.language.show import show_state

LENGTHS = (0, 1, 39)  # steps; one state more
LARGEST = 150_000  # bytes
VOID = {"meta", "link", "input", "wbr"}


class Outline(HTMLParser):
    """The elements of a page, the contents of its scripts, and all other text."""

    def __init__(self, page: str) -> None:
        super().__init__()
        self.elements: list[tuple[str, dict[str, str | None]]] = []
        self.scripts: list[str] = []
        self.text = ""
        self.pieces: list[str] = []
        self.open: list[str] = []
        self.feed(page)
        self.close()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        self.elements.append((tag, dict(attrs)))
        if tag not in VOID:
            self.open.append(tag)

    def handle_endtag(self, tag: str) -> None:
        assert self.open.pop() == tag

    def handle_data(self, data: str) -> None:
        if self.open and self.open[-1] == "script":
            self.scripts.append(data)
        else:
            self.text += data
            self.pieces.append(data)


def of(trace: Trace) -> str:
    return page_of(timeline_of(trace, "some/spec"))


def data(page: str) -> Any:
    return json.loads(Outline(page).scripts[0])


# The file


@pytest.mark.parametrize("steps", LENGTHS)
def test_a_page_has_every_step(steps: int) -> None:
    page = of(climbing(steps))
    outline = Outline(page)
    assert outline.open == []
    assert [attributes["href"] for tag, attributes in outline.elements if tag == "a"] == [
        f"#{number}" for number in (steps, *range(steps + 1))
    ]
    assert len(data(page)["frames"]) == steps + 1
    assert len(page.encode()) < LARGEST


def test_a_page_is_reproducible_and_small() -> None:
    assert of(truncated()) == of(truncated())
    assert len(of(truncated()).encode()) < LARGEST


def test_a_page_fetches_nothing() -> None:
    page = of(truncated())
    elements = Outline(page).elements
    fetched = {attributes.get("src") or attributes.get("href") for tag, attributes in elements if tag != "a"}
    assert fetched - {None} == {"data:,"}
    assert "default-src 'none'" in page
    assert not re.search(r"@import|url\(", page)


def test_markup_in_names_is_text() -> None:
    page = page_of(hostile(), [HOSTILE])
    outline = Outline(page)
    assert outline.open == []
    assert sum(tag == "script" for tag, _ in outline.elements) == 2
    assert outline.text.count(HOSTILE) >= 4
    assert data(page)["frames"][1]["lanes"][0]["name"] == HOSTILE


def test_control_characters_are_escaped() -> None:
    page = page_of(
        timeline_of(climbing(1, describe=lambda *_: "a\x07b\x1b[31mc\u202ed"), "some\x08spec"), ["a\x85title"]
    )
    assert {char for char in page if not char.isprintable()} == {"\n"}
    assert data(page)["frames"][1]["sentence"] == r"a\u0007b\u001b[31mc\u202ed"
    text = Outline(page).text
    assert r"a\u0007b\u001b[31mc\u202ed" in text
    assert r"some\u0008spec" in text
    assert r"a\u0085title" in text


def test_a_page_describes_its_spec_and_links_to_the_sources() -> None:
    stored = load(trace_path("published-kip-279-WeakIsr"))
    whole = page(stored, "index.html")
    outline = Outline(whole)
    assert stored.spec.title in outline.text
    links = [attributes["href"] for tag, attributes in outline.elements if tag == "a"]
    assert links[0] == "index.html"
    assert {address("KIP-279"), address("Kip279.tla")} <= set(links)
    assert "All specs" not in Outline(page(stored)).text


def test_the_failing_part_is_readable_without_scripts() -> None:
    text = Outline(of(truncated())).text
    assert "Why WeakIsr fails here" in text
    assert "replicas[A].high_watermark" in text


def test_signs_are_explained_where_they_occur() -> None:
    legend = {"e0", "HW: high watermark", "new in this step", "removed in this step"}
    assert legend <= set(Outline(of(truncated())).pieces)
    assert not legend & set(Outline(of(climbing(0))).pieces)


def test_a_long_name_can_be_broken_between_its_words() -> None:
    assert "<h1>Weak<wbr>Isr is violated" in of(truncated())


# The reader


@pytest.fixture
def story(browser: Browser, tmp_path: Path) -> Path:
    browser.look(1280)
    path = tmp_path / "story.html"
    path.write_text(of(truncated()), encoding="utf-8")
    return path


def shown(browser: Browser) -> str:
    return browser.text("#sentence")


def shown_lanes(browser: Browser) -> list[str]:
    """What a screen reader says of the tracks in the frame that is shown."""
    said: list[str] = browser.value(
        "[...document.querySelectorAll('.frame')].filter((frame) => frame.offsetParent)"
        ".flatMap((frame) => [...frame.querySelectorAll('[role=img]')].map((track) => track.ariaLabel))"
    )
    return said


def test_keys_lead_to_the_last_step(browser: Browser, story: Path) -> None:
    sentences = truncated().sentences()
    browser.open(story)
    assert shown(browser) == "Initially."
    assert not browser.value("document.querySelector('#reason').offsetParent")
    for sentence in sentences:
        browser.press("ArrowRight")
        assert shown(browser) == sentence
    assert browser.value("location.hash") == f"#{len(sentences)}"
    assert "Why WeakIsr fails here" in browser.text("#reason")
    assert browser.text("#timeline [aria-current]").endswith(sentences[-1])
    browser.press("ArrowRight", "ArrowLeft")
    assert shown(browser) == sentences[-2]
    browser.press("Home")
    assert shown(browser) == "Initially."
    browser.press("End")
    assert shown(browser) == sentences[-1]


@pytest.mark.parametrize(("fragment", "number"), [("#3", 3), ("#0", 0), ("#999", -1), ("#nonsense", 0), ("", 0)])
def test_an_address_leads_to_a_state(browser: Browser, story: Path, fragment: str, number: int) -> None:
    browser.open(story, fragment)
    assert shown(browser) == ("Initially.", *truncated().sentences())[number]


def test_the_slider_the_list_and_the_buttons_lead_there_too(browser: Browser, story: Path) -> None:
    sentences = ("Initially.", *truncated().sentences())
    browser.open(story)
    browser.value("document.querySelector('#slider').focus()")
    browser.press("ArrowRight", "ArrowRight")
    assert shown(browser) == sentences[2]
    assert browser.value("document.querySelector('#slider').value") == "2"
    browser.value("document.querySelector('#next').click()")
    assert shown(browser) == sentences[3]
    browser.value("new Promise((done) => { addEventListener('hashchange', done); links = document.links[6].click() })")
    assert shown(browser) == sentences[5]


@pytest.fixture
def known(browser: Browser, tmp_path: Path) -> Path:
    """A page with whatever is known of its trace."""
    browser.look(1280)
    path = tmp_path / "known.html"
    path.write_text(page(load(trace_path("kip-101-scenario-2-broken-NoDivergenceBelowHighWatermark"))), "utf-8")
    return path


def test_the_cause_is_shown_at_its_step(browser: Browser, known: Path) -> None:
    browser.open(known, "#8")
    assert not browser.value("document.querySelector('#cause').offsetParent")
    browser.press("ArrowRight")
    assert "step 9" in browser.text("#cause h2")
    assert "step 3" in browser.text("#turning")
    assert browser.text("#timeline .turning").startswith("9")


def test_the_messages_of_a_step_are_also_text(browser: Browser, known: Path) -> None:
    browser.open(known, "#4")
    assert browser.text(".frame.current .messages").splitlines() == [
        "B → A: fetch from offset 0",
        "A → B: m0 of epoch 0, high watermark 1",
    ]


def test_the_whole_state_is_there_on_demand(browser: Browser, known: Path) -> None:
    trace = load(trace_path("kip-101-scenario-2-broken-NoDivergenceBelowHighWatermark")).trace
    browser.open(known, "#5")
    whole = "[...document.querySelectorAll('.current details')].pop()"
    browser.value(f"new Promise((done) => {{ {whole}.addEventListener('toggle', done); {whole}.open = true }})")
    texts = browser.value(f"[...{whole}.querySelectorAll('dt, dd')].map((each) => each.innerText)")
    assert texts == [text for pair in show_state(trace.protocol, trace.states[5]) for text in pair]


def test_play_and_pause(browser: Browser, story: Path) -> None:
    browser.open(story)
    browser.press(" ")
    assert browser.text("#play") == "❚❚ Pause"
    browser.value("new Promise((done) => setTimeout(done, 2500))")
    browser.press(" ")
    assert browser.text("#play") == "▶ Play"
    assert shown(browser) != "Initially."


def test_lanes_have_text_for_screen_readers(browser: Browser, story: Path) -> None:
    browser.open(story, "#999")
    lanes = shown_lanes(browser)
    assert len(lanes) == 2
    assert any("offset 0 holds m0 e0; high watermark 1" in lane for lane in lanes)
    unnamed = "[...document.querySelectorAll('button, input')].filter((control) => !control.ariaLabel).length"
    assert browser.value(unnamed) == 0


@pytest.mark.parametrize("width", [1280, 768, 390])
@pytest.mark.parametrize("scheme", ["light", "dark"])
def test_every_width_in_light_and_dark(browser: Browser, story: Path, tmp_path: Path, width: int, scheme: str) -> None:
    browser.look(width, scheme=scheme)
    browser.open(story, "#999")
    assert browser.screenshot(tmp_path / "page.png")[0] == width
    assert (tmp_path / "page.png").stat().st_size > 10_000, "so small a picture shows nothing"
    assert browser.value("document.documentElement.scrollWidth") <= width
    paper = [int(part) for part in re.findall(r"\d+", browser.value("getComputedStyle(document.body).backgroundColor"))]
    assert (sum(paper) > 3 * 128) is (scheme == "light")


def test_print_lists_every_step(browser: Browser, story: Path) -> None:
    browser.open(story, "#2")
    browser.call("Emulation.setEmulatedMedia", media="print")
    try:
        visible = "[...document.querySelectorAll('.frame')].filter((frame) => frame.offsetParent).length"
        assert browser.value(visible) == len(truncated().states)
        assert browser.printed().startswith(b"%PDF")
    finally:
        browser.call("Emulation.setEmulatedMedia", media="")


def test_hostile_names_are_shown_and_not_run(browser: Browser, tmp_path: Path) -> None:
    path = tmp_path / "hostile.html"
    path.write_text(page_of(hostile(), [HOSTILE]), encoding="utf-8")
    browser.open(path, "#2")
    assert HOSTILE in browser.text("h1")
    assert shown(browser) == HOSTILE
    assert HOSTILE in browser.text(".frame.current .name")
    assert browser.value("document.scripts.length") == 2


@pytest.mark.slow("1", "39")
@pytest.mark.parametrize("steps", LENGTHS)
def test_traces_of_any_length_can_be_walked(browser: Browser, tmp_path: Path, steps: int) -> None:
    path = tmp_path / "climbing.html"
    path.write_text(of(climbing(steps)), encoding="utf-8")
    browser.open(path)
    browser.press(*["ArrowRight"] * (steps + 1))
    assert browser.text("#position") == f"{steps} of {steps}"
    assert browser.text(".frame.current .facts") == str(steps)


@pytest.mark.slow
def test_nothing_but_the_file_is_asked_for(browser: Browser, story: Path) -> None:
    browser.requests.clear()
    browser.open(story)
    asked = {request.partition("#")[0] for request in browser.requests if not request.startswith("data:")}
    assert asked <= {story.resolve().as_uri()}
