"""The default SVG, and what every picture says first: the logs, the cause and the outcome."""

import html
import json
import re
from functools import cache
from pathlib import Path
from xml.etree import ElementTree

import pytest
from command_line import tidegauge
from pictures import HOSTILE, climbing, hostile, hostile_lanes
from toy_traces import shortest

from tidegauge.checker.cli.explore import ModelChoice, _open_explorer
from tidegauge.checker.commands.export.formats import FORMATS, ExportOptions
from tidegauge.checker.commands.export.graph import dot
from tidegauge.checker.commands.export.labels import node_label
from tidegauge.checker.commands.export.page import intro, page_of
from tidegauge.checker.commands.export.picture.compact import compact
from tidegauge.checker.commands.export.state_graph import of_trace
from tidegauge.checker.commands.export.svg import svg, svg_of
from tidegauge.checker.commands.web.document import view_document
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.explain.diagram import diagram_of
from tidegauge.checker.explain.frames import timeline_of, timeline_of_stored
from tidegauge.checker.spec import Known
from tidegauge.model.kafka.truncation.policies import kip_101
from tidegauge.model.language import (
    Bool,
    Enum,
    Map,
    Messages,
    Range,
    Record,
    Scalarset,
    action,
    invariant,
    protocol,
    require,
)

KIP_101, FORGOTTEN = "strong-policy-kip-101-Durability", "losses-forgotten-expansion-NoAcknowledgedLoss"

MISPLACED = """(() => {
    const page = document.documentElement.getBoundingClientRect();
    const boxes = [...document.querySelectorAll("text")].map((e) => [e.textContent, e.getBoundingClientRect()]);
    const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && Math.abs(a.top - b.top) < 9;
    const outside = (a) => a.left < 0 || a.right > page.right || a.bottom > page.bottom;
    return boxes.filter(([, a]) => outside(a) || boxes.some(([, b]) => overlap(a, b))).map(([text]) => text);
})()"""


@cache
def stored(name):
    return load(trace_path(name))


def texts(picture):
    return ["".join(each.itertext()) for each in ElementTree.fromstring(picture).findall(".//{*}text")]


@pytest.mark.slow("losses-forgotten-expansion-NoAcknowledgedLoss")
@pytest.mark.parametrize("name", [KIP_101, FORGOTTEN])
def test_every_step_fits_a_slide_with_the_logs_twice_and_no_variable(name, browser, tmp_path):
    picture = svg(stored(name))
    root, shown = ElementTree.fromstring(picture), texts(picture)
    assert int(root.get("width")) <= 1200
    assert int(root.get("height")) <= 900
    assert [int(each) for each in shown if each.isdecimal()] == list(range(len(stored(name).trace.states)))
    assert len([each for each in shown if re.search(r"HW \d", each)]) == 2 * 3
    assert not re.search(r"\w\[|quorum\.", " ".join(shown))
    (path := tmp_path / "picture.svg").write_text(picture, encoding="utf-8")
    browser.open(path)
    assert browser.value(MISPLACED) == []


def test_logs_that_do_not_start_empty_are_also_shown_at_the_start():
    assert texts(svg(stored("kraft-never-back-in-sync-broken-TruncationEnds"))).count("m1 e1") == 2


def test_an_option_gives_every_panel():
    shown = texts(tidegauge("export", KIP_101, "--format", "svg", "--with", "panels", "-o", "-").out)
    assert len([each for each in shown if re.search(r"HW \d", each)]) == 13 * 3
    assert tidegauge("export", KIP_101, "--format", "dot", "--with", "panels", "-o", "-").code == 2


def test_markup_is_text():
    timeline = hostile()
    lanes = [each.lane for each in timeline.frames[0].lanes]
    picture = compact(timeline, diagram_of(climbing(2, hostile_lanes), lanes, (), needs_messages=False))
    assert HOSTILE in " ".join(texts(picture))
    assert "<script" not in picture


@pytest.mark.slow
@pytest.mark.parametrize("is_own", [False, True])
def test_every_picture_has_the_values_of_a_truncation_and_the_safe_outcome(is_own, tmp_path):
    path, known = trace_path(KIP_101), Known()
    if is_own:
        (policy := tmp_path / "mine.py").write_bytes(Path(kip_101.__file__).read_bytes())
        text = trace_path(KIP_101).read_text(encoding="utf-8").replace('"kip-101"', '"mine.py"')
        (path := tmp_path / "trace.json").write_text(text, encoding="utf-8")
        known = Known(policy=policy)
    found = load(path, known)
    assert found.spec.all_features()["truncation"].endswith("mine.py") == is_own
    pictures = {name: FORMATS[name].write(found, ExportOptions()) for name in ("html", "dot", "mermaid")}
    pictures |= {f"svg {panels}": " ".join(texts(svg(found, panels=panels))) for panels in (False, True)}
    pictures["explorer"] = json.dumps(view_document(*_open_explorer(str(path), ModelChoice({}, {}, ()), known)))
    for name, picture in pictures.items():
        text = " ".join(re.sub(r"\\l|<br/>", " ", html.unescape(picture)).split())
        for value in ("Epoch: epoch 1|where epoch 1 ends", "e0 from 0, e3 from 1", "offset 1, no epoch", "dropping m1"):
            assert re.search(value, text), name


def test_dot_nodes_add_the_logs_to_their_labels():
    graph = of_trace(stored(KIP_101).trace, "")
    lines = re.search(r's11 \[label="(.*?)", tooltip=', dot(graph))[1].split("\\l")
    assert [each.partition("HW")[0].split(maxsplit=1) for each in lines[2:4]] == [
        ["A", "[m0 e0✓]| "],
        ["B", "|[m1 e1]   "],
    ]
    assert [lines[0], *lines[6:-1]] == node_label(graph, 11)


def test_a_page_opens_with_what_went_wrong_and_hides_no_warning(browser, tmp_path):
    found = stored(KIP_101)
    (path := tmp_path / "page.html").write_text(
        page_of(timeline_of_stored(found), intro(found.spec, "Beware.")), encoding="utf-8"
    )
    browser.open(path)
    shown = browser.text("header")
    assert shown.index("lack m0") < shown.index(cause_of(found.trace).heading) < shown.index("Beware.")
    assert "3 replicas" not in shown
    assert browser.value("document.querySelector('#fault a').hash") == "#9"
    browser.value("document.querySelector('#settings summary').click()")
    assert "3 replicas" in browser.text("header")


def acknowledged(node, in_messages=None, ballots=None):
    """One node stores and tells the other, which counts the acknowledgement."""
    ends = node if in_messages is None else in_messages
    ballots = Range(5, 5) if ballots is None else ballots

    @action
    def store(state, me: node, primary: node):
        require(me != primary)
        state.stored[me] = True
        state.net.ack.send(sender=me, receiver=primary)

    @action
    def reply(state, ballot: ballots, me: node):
        require(state.net.ack.count(receiver=me) > 0, ballot >= 0)
        state.replied = True

    @invariant
    def never_replies(state):
        return ~state.replied

    net = Messages(ack=Record(sender=ends, receiver=ends))
    variables = {"net": net, "stored": Map(node, Bool()), "replied": Bool()}
    model = protocol("acks", variables=variables, actions=[store, reply], invariants=[never_replies])
    return timeline_of(shortest(model, model.invariants[0]), "acks")


@pytest.mark.slow("domains3-names3", "domains4-names4", "domains5-names5")
@pytest.mark.parametrize(
    ("domains", "names"),
    [
        ([Scalarset("Node", 2)], ("A", "B")),
        ([Range(1, 2)], ("1", "2")),
        ([Range(0, 1, label="n{}")], ("n0", "n1")),
        ([Enum("Node", ["east", "west"])], ("east", "west")),
        ([Range(0, 1), Range(0, 1)], ("0", "1")),
        ([Range(0, 1), None, Range(0, 1)], ("0", "1")),
    ],
)
def test_nodes_of_any_domain_are_participants_and_panels_show_only_changes(domains, names):
    timeline = acknowledged(*domains)
    diagram = timeline._space_time
    assert diagram.participants == names
    assert [(each.sent, each.ended, each.reads) for each in diagram.flights] == [(1, None, (2,))]
    assert diagram.rows[2][-1].over == ()
    shown = texts(svg_of(timeline))
    assert "read in step 2" in " ".join(shown)
    assert "in flight to" not in " ".join(shown)
    assert [shown.count(each) for each in ("in flight", "stored: no", "stored: yes", "net")] == [1, 2, 1, 0]


@pytest.mark.slow
def test_a_truncation_that_never_ends_shows_the_request_that_repeats(tmp_path):
    (policy := tmp_path / "stuck.py").write_text(
        "from tidegauge.model.kafka.truncation.policy import Cut\n"
        "def cut(own_cache, log_end, high_watermark, answer):\n"
        "    return Cut(log_end, finished=answer.end_offset != 0)\n",
        encoding="utf-8",
    )
    bounds = ("--replicas=2", "--log-size=1", "--records=1", "--epochs=2", "--crashes=0", "--losses=0")
    asked = (f"--set=truncation={policy}", "--invariant=TruncationEnds", f"--output={tmp_path}")
    report = tidegauge("check", "strong/policy-kip-101", *bounds, *asked).out
    found = load(next(tmp_path.glob("*TruncationEnds.json")), Known(policy=policy))
    for shown in (report, " ".join(texts(svg(found))), FORMATS["html"].write(found, ExportOptions())):
        assert re.search("where epoch 0 ends.*e1 from 0.*end offset 0", " ".join(shown.split()))
