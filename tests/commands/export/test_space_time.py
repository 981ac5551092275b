"""The space-time diagram: which step sends and receives each message, what the panels show, and the loss."""

import io
import json
import pickle
import random
from dataclasses import asdict, replace
from functools import cache
from types import SimpleNamespace
from urllib.parse import unquote
from xml.etree import ElementTree

import networkx
import pytest
from pictures import HOSTILE

from tidegauge.checker.commands.export.graph import dot, graphml
from tidegauge.checker.commands.export.page import intro, page
from tidegauge.checker.commands.export.state_graph import of_trace
from tidegauge.checker.commands.export.svg import svg, svg_of
from tidegauge.checker.commands.web.document import view_document
from tidegauge.checker.commands.web.explorer import Explorer
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.explain.diagram import follow
from tidegauge.checker.explain.frames import timeline_of
from tidegauge.model.kafka import Bounds, kafka
from tidegauge.model.language import Range, action, protocol
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.messages.network import InFlight
from tidegauge.model.language.sequence_diagram import Message, Note
from tidegauge.model.language.show import differences, snapshot, to_json

FORGOTTEN, OVERTAKEN, RE_ELECTION, PRE_CRASH = (
    f"losses-{name}-NoAcknowledgedLoss"
    for name in ("forgotten-expansion", "overtaken-request", "re-election", "pre-crash-fetch")
)


@cache
def stored(name):
    return load(trace_path(name))


def timeline(name):
    return timeline_of(stored(name).trace, name)


def diagram_of(timeline):
    return timeline._space_time


def texts(picture):
    return [each.text for each in ElementTree.fromstring(picture).findall(".//{*}text")]


def walked(model, actions):
    """The timeline of the first enabled step of each action."""
    state, steps = model.initial[0], []
    for name in actions.split():
        step, state = next(each for each in successors(model, state) if each[0].action == name)
        steps.append(step)
    return timeline_of(replay(model, WALK, model.initial[0], steps), "walk")


def course(flight):
    return flight.message.sender, flight.message.receiver, flight.sent, flight.ended, flight.fate


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "late", "loser"),
    [
        (FORGOTTEN, ("Controller", "A", 5, 12, "received"), "B"),
        (OVERTAKEN, ("A", "Controller", 7, 13, "received"), "C"),
        (RE_ELECTION, ("Controller", "A", 4, 9, "lost"), "B"),
        (PRE_CRASH, ("B", "A", 5, 11, "received"), "B"),
        ("losses-raised-min-isr-NoAcknowledgedLoss", ("Controller", "A", 4, 8, "lost"), "B"),
    ],
)
def test_one_message_is_late_and_one_log_lacks_the_record(name, late, loser):
    diagram = diagram_of(timeline(name))
    assert diagram.participants[:3] == ("Controller", "A", "B")
    assert [course(each) for each in diagram.flights if each.is_late] == [late]
    assert {who: "m0" in text for who, text in diagram.losses.items()} == {loser: True}


@pytest.mark.slow("strong-policy-none-Durability-records0")
@pytest.mark.parametrize(
    ("name", "records"),
    [
        ("strong-policy-none-Durability", {"A": "m1", "B": "m1", "C": "m1"}),
        ("strong-policy-none-Agreement", {"B": "m0", "C": "m1"}),
    ],
)
def test_a_violation_that_names_no_leader_is_marked(name, records):
    losses = diagram_of(timeline(name)).losses
    assert losses.keys() == records.keys()
    assert all(records[who] in text for who, text in losses.items())


@pytest.mark.slow
def test_current_kafka_names_a_deleted_record_in_words_and_hides_an_unused_checkpoint():
    drawn = timeline("current-kafka-Agreement")
    losses = diagram_of(drawn).losses
    assert "m0" in losses["A"]
    assert "deleted" in losses["B"]
    facts = {fact.name for frame in drawn.frames for each in frame.lanes for fact in each.lane.facts}
    assert "fetch offsets" in facts
    assert "checkpointed" not in facts


@pytest.mark.slow
def test_panels_show_beliefs_that_differ_and_no_idle_variable():
    frames = timeline(FORGOTTEN).frames
    facts = [{fact.name: fact.text for fact in frame.lanes[1].lane.facts} for frame in frames]
    assert facts[0] == {}
    assert (facts[11]["its ISR"], facts[11]["asks for ISR"]) == ("{A, C}", "{A, B, C}")
    assert facts[12].keys() == {"its ISR", "fetch offsets"}
    shown = " ".join(texts(svg_of(timeline(FORGOTTEN))))
    assert not [word for word in ("{isr: []}", "unread", "pending", "losses left") if word in shown]


@pytest.mark.slow
def test_history_is_hidden():
    trace = stored("strong-release-loses-Durability").trace
    state = SimpleNamespace(**{**vars(snapshot(trace.protocol, trace.states[0])), "recovering": ["B"]})
    assert "recovering" in trace.protocol.variables
    assert [fact.name for fact in trace.protocol.draws_state(state)[0].facts] == ["ISR"]


def test_a_response_that_has_arrived_is_not_pending_but_is_stored_as_before():
    trace = stored(FORGOTTEN).trace
    changes = {each.path: each.after for each in differences(trace.protocol, *trace.states[5:7])}
    assert changes["replicas[A].isr_response"] == "none"
    assert to_json(trace.protocol, trace.states[6])["replicas"]["A"]["isr_response"] == "pending"
    assert "{isr: []}" not in svg(stored(FORGOTTEN))


def test_a_timeline_is_plain_data():
    made = timeline(FORGOTTEN)
    assert svg_of(pickle.loads(pickle.dumps(made))) == svg_of(made)
    assert len(json.loads(json.dumps(asdict(made), default=str))["frames"]) == 14
    assert "LATE," not in svg_of(replace(made, frames=made.frames[:3]))


def test_a_loss_is_not_headed_0_losses():
    assert "0 losses" not in intro(stored(FORGOTTEN).spec, "")[0]


@pytest.mark.slow
def test_graphs_have_an_edge_for_each_message():
    graph, flights = of_trace(stored(OVERTAKEN).trace, "", messages=True), diagram_of(timeline(OVERTAKEN)).flights
    edges = list(networkx.read_graphml(io.BytesIO(graphml(graph).encode())).edges(data=True))
    messages = {(source, target): data for source, target, data in edges if data["kind"] == "message"}
    assert len(edges) == dot(graph).count(" -> ") == 15 + len(flights)
    assert [messages["s7", "s13"][key] for key in ("sender", "receiver", "fate")] == ["A", "Controller", "received"]


def test_in_random_walks_only_the_steps_that_are_atomic_draw_a_message_within_a_step():
    model, chooser = stored(PRE_CRASH).trace.protocol, random.Random(1)
    for _ in range(4):
        state, steps = model.initial[0], []
        for _ in range(20):
            possible = list(successors(model, state))
            name = chooser.choice(sorted({step.action for step, _ in possible}))
            step, state = chooser.choice([each for each in possible if each[0].action == name])
            steps.append(step)
        flights, _ = follow(replay(model, WALK, model.initial[0], steps))
        atomic = {steps[each.sent - 1].action for each in flights if each.sent == each.ended}
        assert all(name.startswith(("fetch_", "register", "begin_shutdown")) for name in atomic)
        receipts = {each.ended for each in flights if each.fate == "received"}
        receiving = ("controller_alters", "controller_refuses", "controller_accepts", "leader_", "follow", "late_")
        assert {n for n, step in enumerate(steps, 1) if step.action.startswith(receiving)} <= receipts


def test_the_records_of_one_response_are_sent_together_and_none_is_late():
    model = kafka(
        replace(stored(PRE_CRASH).spec.variant, fetch_answers="may-be-late", response_records="several"),
        Bounds(2, 2, 2, 2),
    )
    flights = diagram_of(walked(model, "write write send_fetch receive_one_of_several receive_record")).flights
    assert [(each.sent, each.ended, each.is_late) for each in flights[1:]] == [(3, 4, False), (3, 5, False)]


# A protocol that only says what is in flight


def posted(actions, listing=None):
    @action
    def send(state):
        state.count = state.count + 1

    @action
    def receive(state):
        state.count = state.count - 1

    @action
    def lose(state):
        state.count = state.count - 1

    @action
    def receive_and_keep(state):
        state.count = state.count

    def in_flight(state):
        letter = Message(HOSTILE, "reader", HOSTILE)
        for place in range(state.count):
            yield InFlight(letter, lambda name, *_, place=place: name.startswith("receive") and place == 0)

    model = protocol("post", variables={"count": Range(0, 3)}, actions=[send, receive, lose, receive_and_keep])
    model = replace(model, _presentation=replace(model._presentation, in_flight=listing or in_flight))
    steps = {step.action: step for step in model.steps}
    return timeline_of(replay(model, WALK, model.initial[0], [steps[name] for name in actions.split()]), "post")


@pytest.mark.parametrize(
    ("actions", "courses"),
    [
        ("send send receive lose send", [(1, 3, "received"), (2, 4, "lost"), (5, None, "in flight")]),
        ("send receive_and_keep receive", [(1, 2, "received"), (1, 3, "received")]),
    ],
)
def test_messages_need_no_drawing_code(actions, courses):
    assert [course(each)[2:] for each in diagram_of(posted(actions)).flights] == courses


def test_an_error_in_the_listing_is_shown():
    assert "ZeroDivisionError" in "".join(texts(svg_of(posted("send", lambda _: [1 / 0]))))


def test_an_error_in_following_a_message_is_shown_and_does_not_lose_it():
    made = posted("send send", lambda _: [InFlight(Message("writer", "reader", "hello"), lambda *_: 1 / 0)])
    assert "ZeroDivisionError" in "".join(texts(svg_of(made)))
    assert [each.fate for each in diagram_of(made).flights] == ["in flight"]


def test_a_participant_may_have_an_empty_name():
    nameless = posted("send", lambda _: [InFlight(Message("", "reader", "hello"), lambda *_: False)])
    assert "reader" in texts(svg_of(nameless))


def test_names_are_text():
    root = ElementTree.fromstring(svg_of(posted("send receive")))
    assert HOSTILE in [each.text for each in root.findall(".//{*}title")]
    assert not root.findall(".//{*}script")


# Pages


@pytest.mark.slow
def test_the_page_and_the_explorer_show_the_same_drawing(browser, tmp_path):
    trace = stored(OVERTAKEN).trace
    explorer = Explorer(stored(OVERTAKEN).spec, trace.protocol, featured=(trace.predicate.name,))
    view = json.loads(json.dumps(view_document(explorer, explorer.walk_of(trace))))
    (tmp_path / "page.html").write_text(page(stored(OVERTAKEN)), encoding="utf-8")
    browser.look(1280)
    browser.open(tmp_path / "page.html", "#15")
    image = "document.querySelector('.sheet img')"
    assert browser.value(f"{image}.decode().then(() => {image}.naturalHeight)") == view["diagram"]["tops"][-1]
    assert unquote(browser.value(f"{image}.src")).partition(",")[2] == view["diagram"]["svg"]
    assert browser.text(".current .flying").splitlines() == [f"In flight: {each}" for each in view["in_flight"]]
    band, frame = (f"document.querySelector('{each}').getBoundingClientRect()" for each in (".band", ".view"))
    assert browser.value(f"{frame}.top < {band}.top && {band}.bottom <= {frame}.bottom + 1")


# Custom mechanisms

MECHANISM = """
from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Bool, action

@action
def controller_pings(state, leader: Replica):
    state.recovering = True
    state.replicas[leader].late_fetch = True

def install(model):
    model.variables(recovering=Bool())
    model.replica_variables(late_fetch=Bool())
    model.add(controller_pings)
"""


@pytest.mark.slow
def test_custom_variables_and_actions_are_not_taken_for_shipped_ones(tmp_path):
    (tmp_path / "pings.py").write_text(MECHANISM)
    variant = stored("brokers-kip-497-broken-NoAcknowledgedLoss").spec.variant
    model = kafka(variant, Bounds(3, 1, 1, 2), mechanisms=[tmp_path / "pings.py"])
    made = walked(model, "write propose_shrink controller_pings controller_alters_isr leader_learns_isr")
    assert [course(each)[2:] for each in diagram_of(made).flights] == [(2, 4, "received"), (4, 5, "received")]
    assert {"recovering", "late fetch"} <= {fact.name for each in made.frames[3].lanes for fact in each.lane.facts}


def test_a_step_of_no_participant_is_left_of_every_line():
    trace_timeline = timeline(RE_ELECTION)
    diagram = diagram_of(trace_timeline)
    rows = ((Note((), "time passes"),), *diagram.rows[1:])
    picture = svg_of(replace(trace_timeline, _diagram=replace(diagram, rows=rows)))
    labels = ElementTree.fromstring(picture).findall(".//{*}text")
    x_by_text = {label.text: float(label.get("x")) for label in reversed(labels)}
    assert x_by_text["time passes"] < min(x_by_text[name] for name in diagram.participants)
