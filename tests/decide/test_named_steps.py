"""Wherever a step is named, its arguments may come in any order."""

import io
import json
from pathlib import Path

import pytest
from command_line import tidegauge
from unjudged import check

from tidegauge.checker.core.trace.compact import parse_step, run_of
from tidegauge.checker.decide.analyses.scenarios import run_scenarios
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import UsageError
from tidegauge.model.language import step_text

pytestmark = pytest.mark.usefixtures("elsewhere")

RELAY = """
from tidegauge.model.plain import *

Node = Scalarset("Node", 3)

@action
def hand(state, to: Node, giver: Node):
    require(giver == state.holder, to != giver, state.moves < 2)
    state.holder = to
    state.moves += 1

@action
def tell(state, some: Set(Node), by: Node):
    require(by in some)
    state.holder = by

@invariant
def few(state):
    return state.moves < 2

def relay():
    return protocol("relay", variables={"holder": Node, "moves": Range(0, 2)}, actions=[hand, tell], invariants=[few])
"""
RUN = ["hand(giver=A, to=C)", "hand(giver=C, to=B)"]
PRINTED = ("hand(to=C, giver=A)", "hand(to=B, giver=C)")


def relay(text=""):
    Path("relay.py").write_text(RELAY, encoding="utf-8")
    head = 'title = "t"\nprotocol = "relay.py:relay"\ninvariants = ["Few"]\n'
    Path("relay.toml").write_text(head + text, encoding="utf-8")
    return "relay.toml"


@pytest.mark.parametrize(
    ("text", "printed"),
    [
        ("hand(giver=A, to=B)", "hand(to=B, giver=A)"),
        (" hand ( giver = A,to = B ) ", "hand(to=B, giver=A)"),
        ("tell(by=B, some={A, B})", "tell(some={A, B}, by=B)"),
    ],
)
def test_each_value_stays_with_its_name(text, printed):
    protocol = load_spec(relay()).protocol()
    assert step_text(protocol, parse_step(protocol, text)) == printed


@pytest.mark.parametrize(
    "text",
    ["hand(giver=A)", "hand(A, B)", "hand(to=B, giver=A, to=B)", "hand(giver=A, to=B, by=C)", "hand(giver=A, to=B"],
)
def test_a_missing_or_further_argument_is_an_error(text):
    with pytest.raises(UsageError):
        parse_step(load_spec(relay()).protocol(), text)


def test_a_suggestion_does_not_swap_the_values():
    with pytest.raises(UsageError) as raised:
        parse_step(load_spec(relay()).protocol(), "hand(giver=A, too=B)")
    assert "giver=A" in raised.value.instead


@pytest.mark.parametrize(("refused", "fails"), [("hand(giver=A, to=C)", False), ("hand(giver=C, to=A)", True)])
def test_a_scenario(refused, fails):
    (result,) = run_scenarios(load_spec(relay(f'[scenarios.s]\nsteps = ["{RUN[0]}"]\nrefused = ["{refused}"]')))
    assert bool(result.failure) is fails


@pytest.mark.parametrize("method", [None, "quick"], ids=["in-place-of-a-search", "as-a-hint"])
def test_a_listed_run(method):
    spec = load_spec(relay(f"expect.Few.violated_by = {json.dumps(RUN)}"))
    outcome = check(spec, Options(method=method, workers=1, cache=False))
    assert run_of(outcome.invariants[0].trace) == PRINTED


def test_a_listed_run_that_was_used_gets_no_warning():
    spec = relay(f"expect.Few.violated_by = {json.dumps(RUN)}")
    assert json.loads(tidegauge("check", spec, "--method=quick", "--workers=1", "--json=-").out)["warnings"] == []


def test_the_explorer(monkeypatch):
    monkeypatch.setattr("sys.stdin", io.StringIO(f"{RUN[0]}\nscenario s"))
    assert f'"{PRINTED[0]}"' in tidegauge("explore", relay(), "--terminal").out
