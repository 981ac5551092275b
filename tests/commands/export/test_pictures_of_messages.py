"""What a reader sees of a design's own messages and calls, in pictures, pages and the explorer."""

import re
import zlib
from pathlib import Path

import pytest
from command_line import tidegauge
from party_edits import TINY, actor, load
from source_tree import ROOT
from typed_edits import after
from walks import serving, until

from tidegauge.checker.commands.export.ink import DARK, INK, PAPER
from tidegauge.checker.commands.export.page import page
from tidegauge.checker.commands.export.svg import svg
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.core.trace.trace_file import StoredTrace
from tidegauge.checker.explain.frames import timeline_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.sequence_diagram import Note

pytestmark = pytest.mark.usefixtures("elsewhere")

TICKET = """
@action(by=Client)
async def take(state: State) -> None:
    own = state.client
    require(own.a == 0)
    own.a = 1
    try:
        own.b = await issue(state)
    except TimeoutError:
        pass
    own.a = 0

@handler(by=Counter)
async def issue(state: State) -> Offset:
    state.counter.a = 1
    return state.counter.a

actions = [take,"""
START = "the start of take"
TIMEOUT = "the timeout of the issue request in take"
RETRY = START, TIMEOUT, "take after a timeout", START
#: For each arrow, the line and step at which it starts, the step in which it ends, and its tip.
ARROWS = """(() => {
    const texts = [...document.querySelectorAll("text")];
    const numbers = texts.filter((text) => /^\\d+$/.test(text.textContent));
    const row = (y) => Number(numbers.findLast((text) => text.getAttribute("y") - 16 <= y).textContent);
    const name = (x) => texts.find((text) => text.getAttribute("x") == Math.round(x)).textContent;
    return [...document.querySelectorAll("g > title")].map(({ parentNode: { children: [, line, tip] } }) => {
        const [start, end] = [0, line.getTotalLength()].map((length) => line.getPointAtLength(length));
        const fate = tip.tagName == "circle" ? "in flight" : tip.hasAttribute("transform") ? "arrives" : "lost";
        return [name(start.x), row(start.y), fate == "in flight" ? null : row(end.y), fate];
    });
})()"""
CROSSED_TEXTS = """(() => {
    const arrows = [...document.querySelectorAll("g > title")].map((title) => title.parentNode.getBoundingClientRect());
    const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const texts = [...document.querySelectorAll("text")];
    return texts.filter((text) => arrows.some((box) => meet(box, text.getBoundingClientRect()))).length;
})()"""


@pytest.fixture
def ticket():
    imports = after("    Struct,", "Actor,", "handler,")
    return load((*imports, *actor("Client"), *actor("Counter"), "\nactions = [", TICKET), TINY)


@pytest.fixture
def lock():
    assert tidegauge("new", "lock", "--protocol").code == 0
    design = Path("lock/design.py")
    design.write_text(design.read_text("utf-8").replace("Net().lossy()", "Net().lossy().duplicating()"), "utf-8")
    return load_spec("lock/design.toml")


@pytest.fixture
def commit():
    manual = (ROOT / "docs/protocols.md").read_text("utf-8")
    Path("commit.py").write_text(re.search(r"file commit.py -->\n```python\n(.*?)```", manual, re.DOTALL)[1], "utf-8")
    return load_spec("commit.py")


def take(spec, *names):
    protocol = spec.protocol()
    return replay(protocol, WALK, protocol.initial[0], [parse_step(protocol, name) for name in names])


def list_actors(trace):
    rows = timeline_of(trace, "")._space_time.rows[1:]
    return ["".join(name for note in row if isinstance(note, Note) for name in note.over) for row in rows]


@pytest.mark.parametrize(
    ("steps", "arrows"),
    [
        ((START, TIMEOUT, "issue for take, unanswered"), [["Client", 1, 3, "arrives"]]),
        ((START, TIMEOUT, "the loss of the issue request in take, unanswered"), [["Client", 1, 3, "lost"]]),
        (
            (START, "issue for take", "the timeout of the issue response in take", "take after a timeout"),
            [["Client", 1, 2, "arrives"], ["Counter", 2, 3, "lost"]],
        ),
        (
            (*RETRY, "issue for take", "issue for take, unanswered"),
            [["Client", 1, 6, "arrives"], ["Client", 4, 5, "arrives"], ["Counter", 5, None, "in flight"]],
        ),
    ],
)
def test_a_call_that_times_out_has_one_arrow_for_each_message(ticket, browser, steps, arrows):
    trace = take(ticket, *steps)
    Path("ticket.svg").write_text(svg(StoredTrace(trace, ticket, "")), "utf-8")
    browser.look(1280)
    browser.open(Path("ticket.svg"))
    assert sorted(browser.value(ARROWS)) == arrows
    assert {*timeline_of(trace, "")._space_time.participants} == {"Client", "Counter"}


def test_the_explorer_tells_a_request_from_its_retry(ticket, browser):
    def show(names, site):
        browser.visit(site.address)
        until(lambda: browser.value("document.querySelectorAll('#steps li').length") > len(names), lambda: "no steps")
        read = "[...document.querySelectorAll('{}')].map((element) => element.innerText)".format
        return browser.value(read(".flying li")), browser.value(read(".choice > span:nth-of-type(2)"))

    shown = []
    for names in (RETRY[:2], RETRY):
        begin = Walk(0, tuple(step.number for step in take(ticket, *names).steps))
        with serving(Explorer(ticket, ticket.protocol(), ()), begin) as site:
            shown.append(show(names, site))
    (after_timeout, _), ((first, retry), buttons) = shown
    assert after_timeout == [first]  # the pending `except` is no message
    assert [re.findall(r"step (\d)", text) for text in (first, retry)] == [["1"], ["4"]]
    assert ["no longer waits" in text for text in (first, retry)] == [True, False]
    assert len({*buttons}) == len(buttons)
    assert len([text for text in buttons if "step 1" in text]) == 2  # it is handled, or lost


def test_a_step_of_the_lock_is_on_its_actors_line(lock):
    steps = "grant(client=A)", "duplicate_grant(m_receiver=A)", "take_grant(m_receiver=A)", "release(client=A)"
    assert list_actors(take(lock, *steps, "take_release(m_sender=A)")) == ["Server", "", "A", "A", "Server"]
    assert "tidegauge gate" in Path("lock/.github/workflows/lock.yml").read_text("utf-8")


def test_a_parameter_names_no_actor_and_no_arrow_crosses_a_text(commit, browser):
    trace = take(commit, "prepare(node=A)", "prepare(node=B)", "give_up(node=C)", "lose_vote(m_sender=A)")
    assert list_actors(trace) == ["A", "B", "", ""]
    Path("commit.svg").write_text(svg(StoredTrace(trace, commit, "")), "utf-8")
    browser.open(Path("commit.svg"))
    assert browser.value(CROSSED_TEXTS) == 0


def list_printed_colours(pdf):
    streams = re.findall(rb"/FlateDecode[^>]*>>\s*stream\n(.*?)\nendstream", pdf, re.DOTALL)
    fills = re.findall(rb"([\d.]+) ([\d.]+) ([\d.]+) rg", b"".join(map(zlib.decompress, streams)))
    return {"#" + "".join(f"{round(255 * float(part)):02x}" for part in fill) for fill in fills}


@pytest.mark.slow
def test_the_pages_of_a_protocol_can_be_read_on_a_phone_and_printed_from_the_dark_theme(commit, browser):
    assert tidegauge("gate", "commit.py", "--report", "report", "--workers", "1").code == 1
    browser.look(390, scheme="dark")
    browser.open(Path("report/commit.py.html"))
    assert browser.value("document.querySelector('svg text[font-size=\"11\"]').getBoundingClientRect().height") >= 11
    assert browser.value("document.documentElement.scrollWidth") <= 390
    assert "lose_vote" not in browser.text("body")
    number = Path("commit.py").read_text("utf-8").splitlines().index("class State(Struct):") + 1
    assert re.search(rf"\b{number} +class State", browser.text("pre.python"))
    Path("steps.html").write_text(page(StoredTrace(take(commit, "prepare(node=A)"), commit, "")), "utf-8")
    for path in ("report/commit.py.html", "steps.html"):
        browser.open(Path(path))
        colours = list_printed_colours(browser.printed())
        assert INK in colours
        assert not colours & {DARK[PAPER], DARK[INK]}
    browser.look(1280)
