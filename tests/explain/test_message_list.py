"""A trace's list of messages has those that the design passes in CPython, and every format draws that list.

The oracle follows Python's own objects by identity: the waiting coroutines, and the messages in a `MessageSet`.
"""

import io
import random
import re
from collections import Counter
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path
from xml.etree import ElementTree

import networkx
import pytest
from async_designs import write_machine_edits, write_protocol
from call_walks import PythonRun
from party_edits import PARTIES, TINY, load
from typed_edits import after as insert_after

from tidegauge.checker.commands.debug.run import Run
from tidegauge.checker.commands.export.graph import dot, graphml
from tidegauge.checker.commands.export.mermaid import mermaid
from tidegauge.checker.commands.export.space_time import SpaceTime
from tidegauge.checker.commands.export.state_graph import of_trace
from tidegauge.checker.commands.web.view import view_of
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.explain.diagram import follow
from tidegauge.checker.explain.frames import timeline_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.flights import record_messages
from tidegauge.model.language.show import arguments_of
from tidegauge.model.runtime.coroutines import Wait

pytestmark = pytest.mark.usefixtures("elsewhere")

NETWORK = """
from typing import Literal
from tidegauge.model.plain import Individual, Messages, MessageSet, Struct, action, invariant, protocol

class Node(Individual, count=2): ...

class Ask(Struct):
    sender: Node
    receiver: Literal["Server"]
    urgent: bool

class Grant(Struct):
    sender: Literal["Server"]
    receiver: Node

class Net(Messages):
    ask: MessageSet[Ask]
    grant: MessageSet[Grant]

class State(Struct):
    net: Net = Net().per_pair(3, "ask").lossy("grant").duplicating("grant")

@action
def ask(state: State, node: Node, urgent: bool) -> None:
    state.net.ask.send(Ask(sender=node, receiver="Server", urgent=urgent))

@action
def answer(state: State, m: Ask) -> None:
    state.net.ask.discard(m)
    state.net.grant.send(Grant(sender="Server", receiver=m.sender))

@action(describe=lambda before, after, m: "A grant arrives.")
def take(state: State, m: Grant) -> None:
    state.net.grant.discard(m)

@invariant
def fine(state: State) -> bool:
    return state.net.grant.count() <= 2

design = protocol("design", variables=State, actions=[ask, answer, take], invariants=[fine])
"""
#: A broker makes one call that can time out, and one that cannot. A crash ends either.
BROKER_CALLS = """
@handler(by=Store)
async def swap(state: State, value: Offset) -> Offset:
    state.store.a = value
    return value

@action(by=Broker)
async def ask(state: State, me: Replica) -> None:
    own = state.replicas[me]
    require(own.up)
    try:
        own.a = await swap(state, 1)
    except TimeoutError:
        own.a = 0
    own.b = await swap(state, own.a)

actions = [ask,"""
CRASHES = TINY.replace("crashes = 1, losses = 1", "crashes = 3, losses = 3")


@dataclass
class Passed:
    sender: str
    receiver: str
    sent: int
    ended: int | None = None
    fate: str = "in flight"
    abandoned: int | None = None
    is_ended_by_stop: bool = False

    def as_row(self):
        return self.sender, self.receiver, self.sent, self.ended, self.fate, self.abandoned


def load_text(text):
    Path("design.py").write_text(text, "utf-8")
    return load_spec("design.py")


def walk(protocol, seed, length, favourite):
    """Take random steps that change the state, mostly of actions with this word."""
    generator = random.Random(seed)
    state, steps = protocol.initial[0], []
    for _ in range(length):
        options = [(step, after) for step, after in successors(protocol, state) if after != state]
        if not options:
            break
        counts = Counter(step.action for step, _ in options)
        weights = [(6 if re.search(favourite, step.action) else 1) / counts[step.action] for step, _ in options]
        ((step, state),) = generator.choices(options, weights)
        steps.append(step)
    return replay(protocol, WALK, protocol.initial[0], steps)


def list_waiting(run):
    """Return each request and response that Python holds, by its waiter, its await and its direction."""
    held = {}
    for (_, site, stage, caller, callee), waiters in run.waiting._queues.items():
        for waiter in (waiter for waiter in waiters if waiter.wait.handler):
            ends = [str(caller or waiter.action.function.by.__name__), str(callee or waiter.wait.handler.by.__name__)]
            is_response = stage == "response"
            queue = site, stage, caller, callee, waiter.choice
            held[waiter, site, is_response] = ends[::-1] if is_response else ends, stage, queue
    return held


def pass_calls(spec, trace, monkeypatch):
    """Return the messages that have waited between steps, and how many requests each step has handled."""
    run = PythonRun(spec, {"leader": "A"} if spec._is_machine else {}, [])
    passed, taken, handled = {}, [], Counter()
    answer, take_waiter = Wait.answer, run.waiting._take_waiter

    def spy_on_answer(wait, state):
        handled[number] += bool(wait.handler)
        return answer(wait, state)

    def spy_on_taking(*arguments):
        taken.append(take_waiter(*arguments))
        return taken[-1]

    monkeypatch.setattr(Wait, "answer", spy_on_answer)
    run.waiting._take_waiter = spy_on_taking
    for number, step in enumerate(trace.steps, start=1):
        before = list_waiting(run)
        taken.clear()
        run.take(step.action, arguments_of(trace.protocol, step))
        after = list_waiting(run)
        joined_queues = [queue for key, (*_, queue) in after.items() if before.get(key) != after[key]]
        for key, (ends, stage, _) in after.items():
            message = passed.setdefault(key, Passed(*ends, number))
            if stage == "abandoned_request" and message.abandoned is None:
                message.abandoned = number
        for key in before.keys() - after.keys():
            message = passed[key]
            message.ended = number
            if key[0] not in taken:
                message.fate = "replaced" if before[key][2] in joined_queues else "lost"
                message.is_ended_by_stop = message.fate == "lost"
            elif "_timeout_" in step.action:
                message.fate, message.abandoned = "lost", number
            else:
                message.fate = "lost" if step.action.startswith("lose_") else "received"
    monkeypatch.setattr(Wait, "answer", answer)
    return [*passed.values()], +handled


def pass_messages(trace):
    run = Run("design.py")
    passed = {}  # by identity, with the object so that its address is not used again
    held = {}
    for number, step in enumerate(trace.steps, start=1):
        run.step(step.action, **arguments_of(trace.protocol, step))
        before, held = held, {id(message): message for message in (*run.state.net.ask, *run.state.net.grant)}
        for key in held.keys() - before.keys():
            message, sent = held[key], number
            if step.action == "duplicate_grant":
                sent = next(passed[old][1].sent for old in before if vars(before[old]) == vars(message))
            passed[key] = message, Passed(str(message.sender), str(message.receiver), sent)
        for key in before.keys() - held.keys():
            fate = {"ask": "replaced", "answer": "received", "take": "received"}.get(step.action, "lost")
            passed[key][1].ended, passed[key][1].fate = number, fate
    return [message for _, message in passed.values()]


def count_rows(flights):
    return Counter(
        (flight.message.sender, flight.message.receiver, flight.sent, flight.ended, flight.fate, flight.abandoned)
        for flight in flights
    )


def compare_calls(spec, seed, monkeypatch):
    """Return the messages of some walks, after comparing each walk's with Python's."""
    messages = []
    for index in range(3):
        trace = walk(spec.protocol(), f"{seed} {index}", 24, "_start|_timeout|_resume|lose_power|restart|register")
        passed, handled = pass_calls(spec, trace, monkeypatch)
        flights = record_messages(trace.protocol, trace.steps, trace.states).flights
        assert count_rows(flights) == Counter(map(Passed.as_row, passed))
        drawn, _ = follow(trace)
        requests = [flight for flight in drawn if flight.message.text.startswith(("swap", "peek"))]
        assert Counter(flight.ended for flight in requests if flight.fate == "received") == handled
        messages += passed
    if drawn:
        compare_formats(trace)
    return messages


@pytest.mark.slow
def test_the_calls_of_random_protocols_are_those_of_python(monkeypatch):
    messages = []
    for seed in range(1, 5):
        messages += compare_calls(load_text(write_protocol(seed, has_try=seed > 1)), seed, monkeypatch)
    assert {message.fate for message in messages} == {"received", "lost", "replaced", "in flight"}
    timed_out = [message for message in messages if message.abandoned not in (None, message.sent)]
    assert {message.fate for message in timed_out} >= {"received", "lost", "in flight"}


@pytest.mark.slow
def test_the_calls_of_a_random_machine_are_those_of_python(monkeypatch):
    assert compare_calls(load(write_machine_edits(1, has_try=True), CRASHES), 1, monkeypatch)


@pytest.mark.slow
def test_the_calls_of_brokers_that_crash_are_those_of_python(monkeypatch):
    spec = load((*PARTIES, *insert_after("    action,", "handler,"), "\nactions = [", BROKER_CALLS), CRASHES)
    messages = [message for seed in range(2) for message in compare_calls(spec, seed, monkeypatch)]
    assert any(message.is_ended_by_stop for message in messages)


def test_the_messages_of_a_network_are_those_of_python():
    protocol = load_text(NETWORK).protocol()
    fates = set()
    for seed in range(20):
        trace = walk(protocol, seed, 30, "^ask" if seed % 2 else "^ask|answer|duplicate")
        passed = pass_messages(trace)
        assert count_rows(timeline_of(trace, "")._space_time.flights) == Counter(map(Passed.as_row, passed))
        fates |= {message.fate for message in passed}
        if seed < 3:
            compare_formats(trace)
    assert fates == {"received", "lost", "replaced", "in flight"}


def compare_formats(trace):
    timeline = timeline_of(trace, "")
    diagram = timeline._space_time
    expected = Counter(
        (
            flight.message.sender,
            flight.message.receiver,
            flight.sent,
            flight.ended,
            "lost" if flight.is_lost else flight.fate,
        )
        for flight in diagram.flights
    )
    graph = of_trace(trace, "", messages=True)
    edges = [data for *_, data in networkx.read_graphml(io.BytesIO(graphml(graph).encode())).edges(data=True)]
    assert expected == Counter(
        (
            edge["sender"],
            edge["receiver"],
            int(edge["sent"]),
            int(edge["ended"]) if edge.get("ended") else None,
            edge["fate"],
        )
        for edge in edges
        if edge["kind"] == "message"
    )
    heads = {"received": "vee", "lost": "tee", "in flight": "odot"}
    assert Counter(re.findall(r'arrowhead="(vee|tee|odot)"', dot(graph))) == Counter(
        heads[row[-1]] for row in expected.elements()
    )
    assert Counter(read_mermaid(mermaid(trace, "T"))) == Counter(
        (sender, receiver, ended or sent, fate) for sender, receiver, sent, ended, fate in expected.elements()
    )
    assert Counter(read_svg(SpaceTime(diagram, timeline), diagram.participants)) == Counter(
        (sender, receiver if fate == "received" else None, sent, ended, fate)
        for sender, receiver, sent, ended, fate in expected.elements()
    )


def read_mermaid(text):
    number = 0
    for line in text.splitlines():
        if numbered := re.match(r"[^:]*: (\d+)\. ", line):
            number = int(numbered[1])
        if arrow := re.match(r"    (\w+)--?(>>|x|\))(\w+):", line):
            yield arrow[1], arrow[3], number, {">>": "received", "x": "lost", ")": "in flight"}[arrow[2]]


def read_svg(drawing, participants):
    """Yield each arrow as its pixels show it, after checking that it touches no dot on its way."""
    root = ElementTree.fromstring(f"<svg>{''.join(drawing.elements())}</svg>")
    names = {int(text.get("x")): text.text for text in root.findall("text") if text.text in participants}
    dots = [(int(circle.get("cx")), int(circle.get("cy"))) for circle in root.findall("circle")]

    def find_row(y):
        return sum(top <= y for top in drawing.tops) - 1

    for _title, line, tip in root.findall("g"):
        points = [(int(x), int(y)) for x, y in re.findall(r"(\d+) (\d+)", line.get("d"))]
        for (left, top), (right, bottom) in pairwise(points[1:]):
            assert not [
                x for x, y in dots if min(left, right) - 4 < x < max(left, right) + 4 and top - 4 < y < bottom + 4
            ]
        (start_x, start_y), (end_x, end_y) = points[0], points[-1]
        if tip.tag == "circle":
            yield names[start_x], None, find_row(start_y), None, "in flight"
        elif tip.get("transform"):
            yield names[start_x], names[end_x], find_row(start_y), find_row(end_y), "received"
        else:
            yield names[start_x], None, find_row(start_y), find_row(end_y), "lost"


@pytest.mark.parametrize("text", [NETWORK, *(write_protocol(seed, has_try=True) for seed in (2, 3))], ids=range(3))
def test_no_two_enabled_steps_have_one_text(text):
    protocol = load_text(text).protocol()
    trace = walk(protocol, 0, 24, "^ask$|_start|_timeout")
    for length in range(0, len(trace.steps), 2):
        choices = view_of(replay(protocol, WALK, protocol.initial[0], trace.steps[:length])).choices
        assert len({choice.sentence for choice in choices}) == len(choices)
