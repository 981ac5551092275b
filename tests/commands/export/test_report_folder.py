"""The folder of `compare --report`: a table that leads to every counterexample, whole or not there at all."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass, field, replace
from html import unescape
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote

import pytest
from browser import running_browser
from command_line import SMALL, tidegauge

from tidegauge.checker.commands.suite.compare import compare
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.report.compare_pages import report_pages
from tidegauge.checker.report.folder import SIGN, write_report
from tidegauge.checker.spec import Expectation, load_spec
from tidegauge.model.errors import OutputError

HOSTILE = '</style><script>alert("1")</script> & é'
NAMES = ("published/truncate-to-high-watermark", "published/kip-320")


pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.fixture(scope="module")
def rows() -> tuple[Result, ...]:
    bounds = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}
    return tuple(row for name in NAMES for row in compare([load_spec(name).changed(bounds=bounds)]).rows)


@dataclass
class Seen(HTMLParser):
    """What a browser would find in a page."""

    links: list[str] = field(default_factory=list)
    scripts: int = 0
    texts: list[str] = field(default_factory=list)

    def __post_init__(self) -> None:
        super().__init__()

    def handle_starttag(self, tag: str, attributes: list[tuple[str, str | None]]) -> None:
        self.scripts += tag == "script"
        self.links += [unquote(value or "") for name, value in attributes if name in ("href", "src")]

    def handle_data(self, data: str) -> None:
        self.texts.append(data)


def seen(page: str) -> Seen:
    found = Seen()
    found.feed(page)
    return found


# What is in it


def inside(page: str) -> set[str]:
    """The files of the folder that a page leads to, and not the sources of its specs."""
    return {link for link in seen(page).links if not link.startswith(("https://", "#", "data:"))}


def test_every_violation_links_to_its_page_and_back(rows: tuple[Result, ...]) -> None:
    pages = report_pages(rows)
    assert sorted({*inside(pages["index.html"]), "index.html"}) == sorted(pages)
    assert all(inside(page) == {"index.html"} for name, page in pages.items() if name != "index.html")
    assert len(pages) == 3
    assert "Weak<wbr>Isr is violated" in pages["published-truncate-to-high-watermark-WeakIsr.html"]


def test_the_table_says_what_the_terminal_says(rows: tuple[Result, ...]) -> None:
    texts = seen(report_pages(rows)["index.html"]).texts
    assert {*NAMES, "violated, 8 steps", "violated, 9 steps", "holds", "177"} <= set(texts)
    assert any("2 specs, 6 properties: 4 hold and 2 are violated." in text for text in texts)


def test_a_report_is_the_same_every_time(rows: tuple[Result, ...]) -> None:
    assert report_pages(rows) == report_pages(rows)


def test_markup_in_names_is_shown(rows: tuple[Result, ...]) -> None:
    odd = [replace(row, spec=replace(row.spec, name=f"{HOSTILE}-{row.spec.name}", title=HOSTILE)) for row in rows]
    pages = report_pages(odd)
    index = seen(pages["index.html"])
    assert index.scripts == 0
    assert HOSTILE in index.texts
    assert {*inside(pages["index.html"]), "index.html"} == set(pages)


def test_two_specs_never_share_a_page(rows: tuple[Result, ...]) -> None:
    row = rows[0]
    other = replace(row, spec=replace(row.spec, name=row.spec.name.replace("/", "-")))
    pages = report_pages([row, other])
    assert len(pages) == 5
    assert len(inside(pages["index.html"])) == 4


def test_nothing_is_fetched(rows: tuple[Result, ...]) -> None:
    for page in report_pages(rows).values():
        assert not re.search(r"(?:src|<link[^>]* href)=\"?https?:|@import|url\(", page)


@pytest.fixture(scope="module")
def surprising(rows: tuple[Result, ...]) -> Result:
    """Eight properties, with an expected violation, an unexpected one and a missing one."""
    falling = rows[0]
    bounds = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}
    expect = {
        "WeakIsr": Expectation(8),
        "StrongIsr": Expectation(),
        "LeaderInIsr": Expectation(3),
    }
    more = load_spec("brokers/kip-841-repaired")
    (eight,) = compare([more.changed(bounds={**bounds, "crashes": 0, "min_insync": 1})]).rows
    extra = tuple(found for found in eight.outcome.invariants if found.name not in expect)
    outcome = replace(falling.outcome, invariants=(*falling.outcome.invariants, *extra)[:8])
    return replace(falling, spec=replace(falling.spec, expect=expect), outcome=outcome)


def test_an_unexpected_result_is_reported_once_and_separately(surprising: Result) -> None:
    index = report_pages([surprising])["index.html"]
    assert index.count('surprise"') == 2
    assert index.count("expected: holds") == index.count("expected: violated in 3 steps") == 1
    assert "2 of these are not what the spec expects" in index


@pytest.mark.slow
def test_eight_properties_fit_a_laptop(surprising: Result, tmp_path: Path) -> None:
    assert len(surprising.outcome.invariants) == 8
    write_report(tmp_path / "report", report_pages([surprising]))
    with running_browser(tmp_path / "browser") as browser:
        for width in (1280, 390):
            browser.look(width)
            browser.open(tmp_path / "report" / "index.html")
            hidden = "[...document.querySelectorAll('.scroll')].some((each) => each.scrollWidth > each.clientWidth)"
            assert not browser.value(hidden), f"at {width} pixels something is out of sight"


@pytest.mark.slow
def test_it_opens_in_a_browser(rows: tuple[Result, ...], tmp_path: Path) -> None:
    write_report(tmp_path / "report", report_pages(rows))
    with running_browser(tmp_path / "browser") as browser:
        browser.open(tmp_path / "report" / "index.html")
        assert browser.value("document.querySelectorAll('td.bad a').length") == 2
        assert browser.complaints == []


# Where it goes


@pytest.mark.slow
def test_compare_writes_a_report() -> None:
    ended = tidegauge("compare", *NAMES, *SMALL, "--report", "shown/here")
    assert ended.code == 0
    assert ended.out.endswith("  shown/here/index.html\n")
    assert len(list(Path("shown/here").iterdir())) == 3


def test_quiet_writes_it_too() -> None:
    ended = tidegauge("compare", NAMES[1], *SMALL, "--report", "here", "--quiet")
    assert (ended.code, ended.out) == (0, "")
    assert unescape(Path("here/index.html").read_text(encoding="utf-8")).count(NAMES[1]) == 1


def test_a_newer_report_takes_the_place_of_an_older() -> None:
    write_report(Path("report"), {"index.html": f'{SIGN}<a href="old.html">', "old.html": SIGN})
    write_report(Path("report"), {"index.html": SIGN, "new.html": ""})
    assert sorted(path.name for path in Path("report").iterdir()) == ["index.html", "new.html"]
    assert [path.name for path in Path().iterdir()] == ["report"]


def _folder_of_somebodys() -> None:
    Path("report").mkdir()
    Path("report/index.html").write_text("mine", encoding="utf-8")


@pytest.mark.parametrize("there", [_folder_of_somebodys, lambda: Path("report").write_text("mine", encoding="utf-8")])
def test_what_is_no_report_is_left_alone(there: Callable[[], object]) -> None:
    there()
    ended = tidegauge("compare", NAMES[1], *SMALL, "--report", "report")
    assert (ended.code, ended.out) == (2, "")
    assert "report already exists" in ended.err
    assert not Path("tidegauge-out").exists()


def test_nothing_half_written_is_left() -> None:
    index = f'{SIGN}<a href="old.html">'
    write_report(Path("report"), {"index.html": index, "old.html": SIGN})
    with pytest.raises(OutputError, match="cannot be written"):
        write_report(Path("report"), {"index.html": SIGN, "missing/below": ""})
    assert {path.name: path.read_text() for path in Path("report").iterdir()} == {"index.html": index, "old.html": SIGN}
    assert [path.name for path in Path().iterdir()] == ["report"]
