"""An action with `await` does just what its coroutine does in CPython, under every order of its steps."""

import shutil
from pathlib import Path
from textwrap import dedent, indent

import pytest
from call_walks import compare_walks
from command_line import tidegauge
from source_tree import ROOT

from tidegauge import Run
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

HEAD = """
from typing import Annotated

from tidegauge.model.plain import BoundedList, FullDict, Individual, Range, Struct, action, copy_of, handler, invariant
from tidegauge.model.plain import pause, protocol, require

Number = Annotated[int, Range(0, 2)]
Numbers = Annotated[BoundedList[Number], Range(0, 2)]

class Name(Individual, count=2): ...

class Pair(Struct):
    low: Number
    high: Number

class Node(Struct):
    a: Number
    b: Number
    items: Numbers

class Store(Struct):
    value: Number
    items: Numbers

class State(Struct):
    nodes: FullDict[Name, Node]
    store: Store

@handler(by=Store)
async def add(state: State, amount: Number) -> Number:
    require(amount != state.store.value or amount == 0)
    state.store.value = (state.store.value + amount + 1) % 3
    return state.store.value

@handler(by=Node)
async def peek(state: State, node: Name) -> Pair:
    own = state.nodes[node]
    return Pair(low=min(own.a, own.b), high=max(own.a, own.b))

@handler(by=Store)
async def swap(state: State, items: Numbers) -> Numbers:
    old = copy_of(state.store.items)
    state.store.items = items
    return old

async def add_unless_set(state: State, me: Name, amount: Number) -> Number:
    if state.nodes[me].a != 1:
        return 2
    total = await add(state, amount)
    return total

@action(by=Node)
def turn(state: State, me: Name) -> None:
    own = state.nodes[me]
    own.a = (own.a + 1) % 3
    if len(own.items) == 2:
        own.items = []
    own.items.append(own.a)

@invariant
def fine(state: State) -> bool:
    return {claim}

@action(by=Node)
async def ask(state: State, me: Name, other: Name) -> None:
    own = state.nodes[me]
    require(own.b <= 2)
"""
TAIL = '\ndesign = protocol("design", variables=State, actions=[turn, ask], invariants=[fine])\n'


def write(body, claim="state.store.value <= 2"):
    Path("design.py").write_text(HEAD.format(claim=claim) + indent(dedent(body), "    ") + TAIL, encoding="utf-8")
    return Path("design.py")


def load(body):
    write(body)
    Path("design.toml").write_text('protocol = "design.py:design"\n', encoding="utf-8")
    return load_spec(Path("design.toml"))


BODIES = {
    "keeps-a-local": """
        old: Number = own.a
        result = await add(state, own.b)
        require(own.a == old)
        own.b = result
    """,
    "assigns-the-result": "own.b = await add(state, own.a)",
    "result-replaces-its-argument": """
        amount = own.a
        amount = await add(state, amount)
        own.b = amount
    """,
    "one-way": "own.b = own.a\nawait add(state, amount=own.a)",
    "two-calls-of-one-handler": """
        first = await add(state, 0)
        own.a = first
        second = await add(state, own.b)
        own.b = (first + second) % 3
    """,
    "branches": """
        if own.a == 0:
            own.b = await add(state, 1)
        elif own.a == 1:
            await pause()
            return
        own.a = own.b
    """,
    "match": """
        match own.a:
            case 1:
                await add(state, 1)
            case 2:
                await pause()
        own.b = own.a
    """,
    "helper-that-returns-early": """
        total: Number = own.a
        result = await add_unless_set(state, me, own.a)
        own.b = (result + total) % 3
    """,
    "struct-of-another-node": """
        pair = await peek(state, other)
        await pause()
        own.a, own.b = pair.high, pair.low
    """,
    "lists": "own.items = await swap(state, own.items)",
    "false-require-after-a-pause": """
        own.b = 1
        await pause()
        own.b = 2
        require(own.a == 1)
    """,
}


@pytest.mark.slow
@pytest.mark.parametrize("name", BODIES)
def test_the_derived_steps_are_those_of_the_coroutine(name):
    spec = load(BODIES[name])
    taken = compare_walks(spec, seed=0, walks=4, length=30)
    assert {action for action in spec.protocol().action_named if not action.endswith("_end")} <= taken


REFUSED = {
    "loop": ("for node in Name:\n    await peek(state, node)", "in a loop", 2),
    "expression": ("own.a = 1 - await add(state, 1)", "whole statement", 1),
    "forgotten": ("add(state, 1)", "never awaited", 1),
    "no-type": ("old = own.a\nawait pause()\nown.b = old", "has no type", 2),
    "part-of-the-state": ("items: Numbers = own.items\nawait pause()\nown.items = items", "copy_of", 2),
    "another-name": ("mine: Node = own\nawait pause()\nown.b = mine.a", "copy_of", 2),
    "replaced-struct": (
        "nodes = state.nodes\nnodes[other] = nodes[me]\nawait pause()\nown.b = own.a",
        "replaces a struct",
        2,
    ),
    "assert-with-an-effect": ("assert own.items.pop() == 0\nawait pause()", "assigns or requires", 1),
    "type-of-a-later-call": ("old = own.a\nawait pause()\nawait add(state, old)", "has no type", 2),
    "local-m": ("m = await add(state, 1)\nown.b = m", "Rename", -2),
    "argument-with-an-effect": ("await add(state, own.items.pop())", "assigns or requires", 1),
    "ordinary-function": ("await len(own.items)", "cannot be awaited", 1),
    "missing-argument": ("await add(state)", "one argument for each", 1),
    "reads-the-calls": ("require(not state.calls.ask_pause.any())\nawait pause()", "Rename", 1),
    "in-a-handler": ("pass", "handler cannot await", None),
}


@pytest.mark.parametrize("name", REFUSED)
def test_what_has_no_meaning_is_refused_at_its_line(name):
    body, words, line = REFUSED[name]
    file = write(body)
    if not line:
        file.write_text(file.read_text("utf-8").replace("    return old", "    await pause()\n    return old"), "utf-8")
    checked = tidegauge("check", "design.py", "--workers=1")
    assert checked.code == 2
    assert words in " ".join(checked.err.split())
    assert not line or f"design.py:{HEAD.count(chr(10)) + line}:" in checked.err


def test_a_file_keeps_its_own_pause():
    text = write("own.b = 1").read_text("utf-8").replace("import pause, ", "import ")
    own_pause = "async def pause(own: Node) -> None:\n    own.a = 2\n\n@invariant"
    Path("design.py").write_text(
        text.replace("@invariant", own_pause).replace("own.b = 1", "await pause(own)"), "utf-8"
    )
    Path("design.toml").write_text('protocol = "design.py:design"\n', encoding="utf-8")
    assert [*load_spec(Path("design.toml")).protocol().action_named] == ["turn", "ask"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("claim", "code"), [("state.store.value == result", 2), ("result <= 2", 0)], ids=["false", "true"]
)
def test_an_assert_after_an_await_must_hold_when_the_response_arrives(claim, code):
    write(f"result = await add(state, 1)\nassert {claim}\nown.b = result")
    assert tidegauge("check", "design.py", "--workers=1", "--set=waiting_calls=1").code == code


@pytest.mark.required
@pytest.mark.parametrize(("fixed", "code"), [(0, 1), (1, 0)])
def test_a_counter_needs_a_read_that_raises_the_fence(fixed, code):
    shutil.copy(ROOT / "tests/data/calls/counter.py", ".")
    checked = tidegauge("check", "counter.py", f"--set=fixed={fixed}", "--workers=1")
    assert checked.code == code
    assert "2 waiting calls" in " ".join(checked.out.split())
    assert "__" not in checked.out + checked.err
    if code:
        (trace,) = Path("tidegauge-out").rglob("*NoLostUpdate.json")
        replayed = tidegauge("replay", "--python", str(trace), "--spec", "counter.py")
        assert replayed.code == 0
        assert "no_lost_update returns False" in replayed.out


def test_a_test_can_deliver_a_request_late():
    run = Run(write(BODIES["keeps-a-local"]))
    call = Run.Call(run, "ask", me="A", other="A")
    with pytest.raises(Run.Refused):
        call.resume()
    run.ask(me="B", other="A")
    assert (run.state.store.value, run.state.nodes["B"].b) == (1, 1)
    call.handle()
    assert (run.state.store.value, run.state.nodes["A"].b) == (2, 0)
    run.turn(me="A")
    with pytest.raises(Run.Refused, match="old"):
        call.resume()
    assert run.state.nodes["A"].b == 0
