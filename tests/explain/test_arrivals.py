"""A message arrives only in a step of its receiver, a loss is always drawn, and an actor has one line."""

from pathlib import Path

import pytest

from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.explain.diagram import Diagram, Event, follow
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.flights import describe_steps
from tidegauge.model.language.sequence_diagram import Note

pytestmark = pytest.mark.usefixtures("elsewhere")

DESIGN = """
from typing import Literal
from tidegauge.model.plain import FullDict, Individual, Messages, MessageSet, Struct
from tidegauge.model.plain import action, invariant, protocol, require

class Node(Individual, count=2): ...

class Client(Struct):
    has_asked: bool

class ServerState(Struct):
    is_busy: bool

class Request(Struct):
    sender: Node
    receiver: Literal["Server"]

class Net(Messages):
    request: MessageSet[Request]

class State(Struct):
    clients: FullDict[Node, Client]
    server: ServerState
    net: Net = Net().lossy()

@action(by=Client)
def ask(state: State, me: Node) -> None:
    state.net.request.send(Request(sender=me, receiver="Server"))

@action(by=READER)
def peek(state: State, me: Node) -> None:
    require(state.net.request.any(sender=me))
    state.clients[me].has_asked = True

@action(by=HANDLER)
def serve(state: State, m: Request) -> None:
    state.net.request.discard(m)

@action(by=ServerState)
def work(state: State) -> None:
    state.server.is_busy = True

@invariant
def fine(state: State) -> bool:
    return True

design = protocol("design", variables=State, actions=[ask, peek, serve, work], invariants=[fine])
"""


def run(*steps, reader="Client", handler="ServerState", edits=()):
    text = DESIGN.replace("READER", reader).replace("HANDLER", handler)
    for old, new in edits:
        assert old in text
        text = text.replace(old, new)
    Path("design.py").write_text(text, "utf-8")
    protocol = load_spec("design.py").protocol()
    return replay(protocol, WALK, protocol.initial[0], [parse_step(protocol, step) for step in steps])


def draw(*steps, **options):
    """Return the messages, and the lines on which the steps stand."""
    flights, rows = follow(run(*steps, **options))
    lines = [event.over for row in rows for event in row if isinstance(event, Note)]
    return flights, lines


@pytest.mark.parametrize(
    ("reader", "line", "fates"),
    [
        ("Client", ("A",), [(3, "lost", (2,))]),
        ("None", (), [(3, "lost", (2,))]),
        ("ServerState", ("Server",), [(2, "received", ()), (3, "lost", ())]),
    ],
)
def test_a_tested_message_arrives_only_for_its_receiver_and_shows_its_loss(reader, line, fates):
    flights, lines = draw("ask(me=A)", "peek(me=A)", "lose_request(m_sender=A)", reader=reader)
    assert [(flight.ended, flight.fate, flight.reads) for flight in flights] == fates
    assert lines == [("A",), line, ()]


@pytest.mark.parametrize(("reader", "line", "ended", "reads"), [("Client", ("B",), 2, ()), ("None", (), None, (2,))])
def test_only_by_says_that_a_node_counts_its_messages(reader, line, ended, reads):
    edits = [
        ('receiver: Literal["Server"]', "receiver: Node"),
        ("def ask(state: State, me: Node)", "def ask(state: State, me: Node, peer: Node)"),
        ('receiver="Server"', "receiver=peer"),
        ("any(sender=me)", "count(receiver=me) > 0"),
    ]
    (flight,), lines = draw("ask(me=A, peer=B)", "peek(me=B)", reader=reader, edits=edits)
    assert lines == [("A",), line]
    assert flight.ended == ended
    assert flight.reads == reads
    assert "read" not in flight.describe_origin(1)


@pytest.mark.parametrize(("reader", "line"), [("Client", ("A",)), ("None", ())])
def test_a_message_that_its_sender_takes_back_is_removed_and_does_not_arrive(reader, line):
    edits = [("state.clients[me].has_asked = True", "state.net.request.discard(sender=me)")]
    (flight,), lines = draw("ask(me=A)", "peek(me=A)", reader=reader, edits=edits)
    assert lines == [("A",), line]
    assert flight.fate == "removed"
    assert Diagram((), (), (), {}, ("net",)).label_end(Event(flight)).startswith("removed")


@pytest.mark.parametrize(("handler", "name"), [("ServerState", "Server"), ("None", "ServerState")])
def test_an_actor_is_named_by_the_messages_that_it_handles_and_not_by_its_field(handler, name):
    _, lines = draw("ask(me=A)", "serve(m_sender=A)", "work()", handler=handler)
    assert lines == [("A",), ("Server",), (name,)]


GREETING = """
@action(by=ServerState)
def greet(state: State, client: Node) -> None:
    if state.server.is_busy:
        state.net.hello.send(Hello(sender="SENDER", receiver=client))

@invariant"""


@pytest.mark.parametrize(
    ("handler", "sender", "name"),
    [
        ("None", "Server", "Server"),
        ("ServerState", "Server", "Server"),
        ("ServerState", "Host", "ServerState"),
        ("Client", "Server", "ServerState"),
    ],
)
def test_an_actor_has_one_name_whether_or_not_its_step_sends(handler, sender, name):
    hello = f'class Hello(Struct):\n    sender: Literal["{sender}"]\n    receiver: Node\n\n'
    edits = [
        ("class Net(Messages):", f"{hello}class Net(Messages):\n    hello: MessageSet[Hello]"),
        ("\n@invariant", GREETING.replace("SENDER", sender)),
        ("actions=[", "actions=[greet, "),
    ]
    _, lines = draw("work()", "greet(client=A)", handler=handler, edits=edits)
    assert lines == [(name,), (name,)]


@pytest.mark.parametrize(
    ("sender", "receiver", "fate", "verb"),
    [("A", "B", "removed", "reads"), ("B", "B", "removed", "reads"), ("B", "A", "received", "receives")],
)
def test_a_parameter_does_not_arrive_if_by_names_another_node(sender, receiver, fate, verb):
    edits = [
        ('receiver: Literal["Server"]', "receiver: Node"),
        ("def ask(state: State, me: Node)", "def ask(state: State, me: Node, peer: Node)"),
        ('receiver="Server"', "receiver=peer"),
        ("def serve(state: State,", "def serve(state: State, me: Node,"),
    ]
    steps = f"ask(me={sender}, peer={receiver})", f"serve(me=A, m_sender={sender}, m_receiver={receiver})"
    trace = run(*steps, handler="Client", edits=edits)
    assert [flight.fate for flight in follow(trace)[0]] == [fate]
    assert [*describe_steps(trace.protocol, trace.steps, trace.states)][1].startswith(f"serve(me=A) {verb} request")


def test_an_actor_that_takes_back_its_message_is_not_named_after_the_receiver():
    edits = [
        ("sender: Node", 'sender: Literal["Primary"]'),
        ("@action(by=Client)\ndef ask", "@action(by=ServerState)\ndef ask"),
        ("Request(sender=me,", 'Request(sender="Primary",'),
        ("any(sender=me)", "any()"),
    ]
    (flight,), lines = draw("ask(me=A)", "serve()", edits=edits)
    assert lines == [("Primary",), ("Primary",)]
    assert flight.fate == "removed"


def test_a_message_that_arrives_twice_does_not_overtake_itself():
    edits = [("state.net.request.discard(m)", "state.server.is_busy = not state.server.is_busy")]
    flights, _ = draw("ask(me=A)", "serve(m_sender=A)", "serve(m_sender=A)", edits=edits)
    assert [(flight.ended, flight.is_late) for flight in flights] == [(2, False), (3, False)]
