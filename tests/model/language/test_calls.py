"""An action with `await` does just what its coroutine does in CPython, under every order of its steps."""

import ast
import shutil
from pathlib import Path
from textwrap import dedent, indent

import pytest
from call_walks import compare_walks
from command_line import tidegauge
from source_tree import ROOT

from tidegauge import Run
from tidegauge.checker.core.trace import WALK
from tidegauge.checker.core.trace.compact import replayed
from tidegauge.checker.decide.analyses.scenario_steps import ScenarioStep
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError
from tidegauge.model.language.calls.design import Design
from tidegauge.model.language.calls.inlining import MOST_INLINED, Inliner
from tidegauge.model.language.calls.syntax import walk_statements
from tidegauge.model.language.evaluate import step_text, successors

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

async def is_any_ahead(state: State, node: Name, me: Name) -> bool:
    await pause()
    return any(state.nodes[node].a > state.nodes[me].a for node in Name)

async def subtract(first: Number, second: Number) -> Number:
    await pause()
    def lower(own: Number) -> Number:
        return (own - second) % 3
    return lower(own=first)

async def clear(state: State) -> None:
    await pause()
    state.store.value = 0

async def find_set(state: State) -> Number:
    await pause()
    for node in Name:
        if state.nodes[node].a == 2:
            return state.nodes[node].b
    return await add(state, 1)

@handler(by=Store)
async def put(state: State, value: Number, /) -> None:
    state.store.value = value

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
    "locals-that-hold-fields": """
        old, theirs = own.a, state.nodes[other].b
        items = copy_of(own.items)
        await pause()
        own.a, own.b, own.items = theirs, old, items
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
    "comprehension-reuses-a-parameter": "is_behind = await is_any_ahead(state, me, me)\nown.b = int(is_behind)",
    "argument-assigns-an-earlier-one": "old = own.a\nown.b = await subtract(old, old := (old + 1) % 3)",
    "return-in-a-loop": "own.b = await find_set(state)",
    "state-by-keyword": "own.b = await add(state=state, amount=own.a)",
    "positional-only": "await put(state, own.a)",
    "two-awaits-on-a-line": "await pause(); own.b = own.a; await pause(); own.a = 0",
    "ellipsis-after-the-last-call": "await add(state, own.a)\n...",
    "lists": "own.items = await swap(state, own.items)",
    "a-copy-under-a-new-name": """
        items = own.items
        kept: Numbers = copy_of(items)
        await pause()
        own.items = kept
    """,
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


@pytest.mark.slow
def test_an_except_takes_no_type_from_a_call_that_has_not_run():
    file = write("""
        old = state.store.unset
        try:
            await add(state, 0)
            if old is not None:
                await add(state, old)
        except TimeoutError:
            own.b = 2 if old is None else old
    """)
    file.write_text(file.read_text().replace("    value: Number\n", "    value: Number\n    unset: Number | None\n"))
    Path("design.toml").write_text('protocol = "design.py:design"\n', encoding="utf-8")
    assert "ask__await1_timeout_request" in compare_walks(load_spec(Path("design.toml")), seed=0, walks=2, length=30)


REFUSED = {
    "loop": ("for node in Name:\n    await peek(state, node)", "in a loop", 2),
    "expression": ("own.a = 1 - await add(state, 1)", "whole statement", 1),
    "forgotten": ("add(state, 1)", "never awaited", 1),
    "no-type": ("old = own.a + 0\nawait pause()\nown.b = old", "has no type", 2),
    "fields-of-two-types": ("old = own.items\nold = own.a\nawait pause()\nown.b = old", "has no type", 3),
    "field-and-a-sum": ("old = own.a\nold += 1\nawait pause()\nown.b = old", "has no type", 3),
    "result-after-a-timeout": (
        "try:\n    x: Number = await add(state, 1)\nexcept TimeoutError:\n    pass\nown.a = x",
        "before the `try`",
        2,
    ),
    "actor-after-a-timeout": (
        "try:\n    await add(state, 1)\n    mine = state.nodes[me]\nexcept TimeoutError:\n    mine.a = 1",
        "before the `try`",
        4,
    ),
    "actor-after-the-try": (
        "try:\n    await add(state, 1)\n    mine = state.nodes[me]\nexcept TimeoutError:\n    pass\nmine.a = 1",
        "before the `try`",
        4,
    ),
    "actor-under-an-if": (
        "if me == other: mine = state.nodes[me]\ntry:\n    await add(state, 1)\nexcept TimeoutError:\n    mine.a = 1",
        "outside any `if`",
        4,
    ),
    "list-of-the-state": ("items = own.items\nawait pause()\nown.items = items", "copy_of", 2),
    "while": ("while own.a == 0:\n    own.a = await add(state, 1)", "in a loop", 2),
    "with": ("async with own:\n    await add(state, 1)", "except TimeoutError", 1),
    "gather": ("await asyncio.gather(add(state, 1), add(state, 2))", "asyncio.gather", 1),
    "wait-for": ("await asyncio.wait_for(add(state, 1), 2)", "except TimeoutError", 1),
    "imported-gather": ("from asyncio import gather", "quorum", 1),
    "other-error": ("try:\n    await add(state, 1)\nexcept KeyError:\n    pass", "except TimeoutError", 1),
    "finally": ("try:\n    await add(state, 1)\nfinally:\n    own.a = 0", "without `finally`", 1),
    "raise": ("try:\n    await add(state, 1)\nexcept TimeoutError:\n    raise", "`return`", 4),
    "try-without-a-call": ("try:\n    await pause()\nexcept TimeoutError:\n    pass", "can time out", 1),
    "part-of-the-state": ("items: Numbers = own.items\nawait pause()\nown.items = items", "copy_of", 2),
    "copied-under-its-own-name": (
        "items: Numbers = own.items\nitems = copy_of(items)\nawait pause()\nown.items = items",
        "new name",
        3,
    ),
    "another-name": ("mine: Node = own\nawait pause()\nown.b = mine.a", "copy_of", 2),
    "key-that-a-loop-assigns": (
        "for n in Name:\n    key: Name = n\n    if n == me: mine = state.nodes[key]\nawait pause()\nmine.a = 1",
        "look it up again",
        4,
    ),
    "replaced-struct": (
        "nodes = state.nodes\nnodes[other] = nodes[me]\nawait pause()\nown.b = own.a",
        "replaces a struct",
        2,
    ),
    "assert-with-an-effect": ("assert own.items.pop() == 0\nawait pause()", "assigns or requires", 1),
    "type-of-a-later-call": ("old = own.a + 0\nawait pause()\nawait add(state, old)", "has no type", 2),
    "local-m": ("m = await add(state, 1)\nown.b = m", "Rename", -2),
    "argument-with-an-effect": ("await add(state, own.items.pop())", "assigns or requires", 1),
    "ordinary-function": ("await len(own.items)", "cannot be awaited", 1),
    "missing-argument": ("await add(state)", "one argument for each", 1),
    "reads-the-calls": ("require(not state.calls.ask_pause.any())\nawait pause()", "Rename", 1),
    "argument-assigns-a-local": ("await add(state, amount := own.a)\nown.b = amount", "assigns a local", 1),
    "alias-of-a-helper": ("helper = add_unless_set\nown.b = helper(state, me, 1)", "is not awaited", 1),
    "in-a-handler": ("pass", "handler cannot await", None),
}


@pytest.mark.parametrize("name", REFUSED)
def test_what_has_no_meaning_is_refused_at_its_line(name):
    body, words, line = REFUSED[name]
    file = write(body)
    if not line:
        file.write_text(file.read_text("utf-8").replace("    return old", "    await pause()\n    return old"), "utf-8")
    checked = tidegauge("check", "design.py", "--workers=1", "--max-states=1000")
    assert checked.code == 2
    assert words in " ".join(checked.err.split())
    assert not line or f"design.py:{HEAD.count(chr(10)) + line}:" in checked.err


@pytest.mark.parametrize(
    "listed", ["action(clear)", "action(ask)", "action(ask.function)", "action(by=Node)(alias.function)"]
)
def test_no_other_way_to_make_an_action_drops_its_awaits(listed):
    file = write("await pause()\nown.b = 1")
    text = file.read_text("utf-8").replace("[turn, ask]", f"[turn, {listed}]")
    file.write_text(text.replace("\ndesign =", "\nalias = ask\ndesign ="), "utf-8")
    checked = tidegauge("check", "design.py", "--workers=1")
    assert checked.code == 2
    assert "design.py:" in checked.err


CAUGHT = "try:\n    await add(state, 1)\nexcept TimeoutError:\n    own.b = 1"


def test_an_except_may_name_an_actor_itself():
    spec = load(CAUGHT.replace("own.b", "mine = state.nodes[me]\n    await pause()\n    mine.b"))
    assert "ask__await3_resume" in spec.protocol().action_named


@pytest.mark.parametrize(
    "line",
    [
        "TimeoutError = KeyError",
        "class TimeoutError(Exception): ...",
        "from typing import Any as TimeoutError",
        "from errors import TimeoutError",
        "from errors import *",
        "def wait(TimeoutError: bool) -> None: ...",
    ],
    ids=["assignment", "class", "renamed-import", "import", "star", "parameter"],
)
def test_a_rebound_timeout_is_refused_at_its_line(line):
    text = "from tidegauge.model.plain import Struct\n\nclass TimeoutError(Struct):\n    late: bool\n"
    Path("errors.py").write_text(text, encoding="utf-8")
    file = write(CAUGHT)
    file.write_text(line + file.read_text("utf-8"), "utf-8")
    checked = tidegauge("check", "design.py", "--workers=1", "--max-states=1000")
    assert checked.code == 2
    assert "design.py:1:" in checked.err
    assert "TimeoutError" in checked.err


def test_early_returns_repeat_no_statement():
    def count_statements(awaits):
        design = Design(ast.parse(write("await add_unless_set(state, me, 1)\n" * awaits).read_text("utf-8")), "")
        return len([*walk_statements(Inliner(design, design.functions["ask"]).body)])

    assert count_statements(12) - count_statements(11) == count_statements(2) - count_statements(1)


def test_too_many_inlined_statements_are_refused_at_a_line():
    with pytest.raises(ModelError, match=f"more than {MOST_INLINED}") as error:
        load("await subtract(1, 1)\n" * (MOST_INLINED // 3 + 1)).protocol()
    assert error.value.where.line == HEAD.count("\n") + 1


def list_enabled(protocol, *texts):
    state = replayed({"steps": [*texts]}, protocol, WALK).states[-1]
    return {step_text(protocol, step) for step, _ in successors(protocol, state)}


def test_a_pause_waits_for_room_in_the_queue_of_its_own_arguments():
    protocol = load("await pause()\nown.b = 1\nawait pause()\nown.b = 2")._resized({"waiting_calls": 1}).protocol()
    start = "ask__await0_start(me=A, other=A)"
    first, second = (f"ask__await{n}_resume(me=A, other=A, m_sender=A, m_receiver=A, m_other=A)" for n in (1, 2))
    assert start not in list_enabled(protocol, start)
    assert "ask__await0_start(me=A, other=B)" in list_enabled(protocol, start)
    assert {text for text in list_enabled(protocol, start, first, start) if "m_sender" in text} == {second}
    assert first in list_enabled(protocol, start, first, start, second)


def test_a_one_way_call_replaces_only_its_own_like():
    protocol = load("await add(state, 1)")._resized({"waiting_calls": 1}).protocol()
    starts = [f"ask__await0_start(me=A, other={other})" for other in "ABB"]
    assert sum("handle" in text for text in list_enabled(protocol, *starts)) == 2


def test_a_handler_may_fail_for_an_argument_that_no_caller_sends():
    file = write("require(step < 2)\nawait put(state, step)")
    text = file.read_text("utf-8").replace("other: Name", "step: Number").replace("value = value", "value = value + 1")
    file.write_text(text, "utf-8")
    Path("design.toml").write_text('protocol = "design.py:design"\n', encoding="utf-8")
    assert "ask__await1_handle_abandoned" in load_spec(Path("design.toml")).protocol().action_named


def test_a_scenario_may_leave_out_the_arguments_of_the_waiting_action():
    protocol = load("own.b = await add(state, 1)").protocol()
    state = replayed({"steps": ["ask__await0_start(me=A, other=B)"]}, protocol, WALK).states[-1]
    for text in ("m_sender=A", "m_sender=A, m_amount=1", "m_sender=A, m_other=B"):
        step = ScenarioStep(protocol, f"ask__await1_handle({text})").find_step(state)
        assert step_text(protocol, step) == "ask__await1_handle(m_sender=A, m_other=B)"


def test_a_star_import_gives_the_same_design():
    named = load("await pause()\nown.a = await add(state, 1)")
    lines = Path("design.py").read_text("utf-8").splitlines()
    star = "from tidegauge.model.plain import *"
    text = "\n".join(star if line.startswith("from tidegauge") else line for line in lines)
    Path("star.py").write_text(text, "utf-8")
    Path("star.toml").write_text('protocol = "star.py:design"\n', encoding="utf-8")
    assert load_spec(Path("star.toml")).protocol().content_hash == named.protocol().content_hash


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
    ("claim", "is_error"), [("state.store.value == result", True), ("result <= 2", False)], ids=["false", "true"]
)
def test_an_assert_after_an_await_must_hold_when_the_response_arrives(claim, is_error):
    write(f"result = await add(state, 1)\nassert {claim}\nown.b = result")
    assert (tidegauge("check", "design.py", "--workers=1", "--set=waiting_calls=1").code == 2) is is_error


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
