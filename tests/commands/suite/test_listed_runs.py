"""`violated_by`: a spec lists its counterexample, which is replayed in place of a search."""

import json
from pathlib import Path

import pytest
from command_line import tidegauge
from schedule import instead_of

from tidegauge.checker import run
from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.methods.known_runs import replay_listed_runs
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

COUNTER = """
from tidegauge.model.language import Range, action, invariant, protocol, reachable, require

@action
def step(state):
    require(state.n < 4)
    state.n = state.n + 1

@action
def jump(state):
    require(state.n == 0)
    state.n = 3

@invariant
def low(state):
    return state.n < 3

@reachable
def top(state):
    return state.n == 4

def begin(state):
    state.n = 0

def counter():
    return protocol(
        "counter", variables={"n": Range(0, 4)}, initial=begin, actions=[step, jump], invariants=[low], witnesses=[top]
    )
"""


def spec(steps, more=""):
    Path("counter.py").write_text(COUNTER)
    head = f'title = "Counter"\nprotocol = "counter.py:counter"\ninvariants = ["Low"]\n{more}'
    Path("counter.toml").write_text(f"{head}\n[expect]\nLow = {{ violated_by = {json.dumps(steps)} }}\n")
    return "counter.toml"


def found(*options):
    assert tidegauge("check", spec(["step()"] * 3), "--json", "out.json", *options).code == 1
    return json.loads(Path("out.json").read_text())["invariants"]["Low"]


def test_the_listed_run_is_reported_but_not_as_a_shortest_one():
    assert found().items() >= {"steps": 3, "shortest": False}.items()


@pytest.mark.parametrize("option", ["--method=search", "--all"])
def test_a_search_can_still_be_asked_for(option):
    assert found(option)["steps"] == 1


@pytest.mark.slow
def test_the_gate_fails_once_the_run_is_no_counterexample():
    codes = [tidegauge("gate", spec(["step()"] * count), "--workers=1").code for count in (3, 2, 5)]
    assert codes == [0, 2, 2]


def test_a_witness_off_the_run_is_left_open():
    assert tidegauge("gate", spec(["jump()"], 'reachable = ["Top"]'), "--workers=1").code == 3


@pytest.mark.parametrize("steps", [[], "step()", [1], ["stop()"]])
def test_a_mistake_in_the_list_is_reported_with_its_line(steps):
    ended = tidegauge("check", spec(steps))
    assert (ended.code, "counter.toml:6" in ended.err) == (2, True)


def test_the_spec_can_ask_for_a_search():
    tidegauge("check", spec(["step()"] * 3, 'method = "search"'), "--json", "out.json")
    assert json.loads(Path("out.json").read_text())["invariants"]["Low"]["steps"] == 1


@pytest.mark.parametrize("command", ["check", "compare"])
def test_a_replay_is_marked(command):
    assert "replay" in tidegauge(command, spec(["step()"] * 3), "--workers=1").out


def test_shrink_writes_the_shortest_length():
    assert "violated = 1" in tidegauge("shrink", spec(["step()"] * 3), "-o", "-", "--workers=1").out


@pytest.mark.slow
def test_the_gate_names_an_action_that_is_declared_idle_but_not_judged():
    assert "jump" not in tidegauge("gate", spec(["step()"] * 3), "--workers=1").out
    assert "jump" in tidegauge("gate", spec(["step()"] * 3, 'never_enabled = ["jump"]'), "--workers=1").out


def test_a_gate_fails_if_the_run_takes_an_action_that_is_declared_idle():
    assert tidegauge("gate", spec(["jump()"], 'never_enabled = ["jump"]'), "--workers=1").code == 1


def test_a_child_replaces_the_listed_run():
    Path("child.toml").write_text(f'title = "Child"\nextends = "{spec(["jump()"])}"\n[expect]\nLow.violated = 2\n')
    assert load_spec("child.toml").expect["Low"].steps == 2


def test_an_interruption_is_reported_once(monkeypatch):
    def interrupt(*_):
        raise LimitReached(Stopped.INTERRUPTED)

    instead_of(monkeypatch, replay_listed_runs, interrupt)
    outcome = run.check(load_spec(spec(["jump()"])))
    assert [reason.stopped for reason in outcome.reasons] == [Stopped.INTERRUPTED]


def test_an_invariant_without_a_list_is_still_checked():
    outcome = run.check(load_spec(spec(["jump()"], "deadlock = true")))
    assert [each.steps for each in outcome.invariants] == [1, 2]


def warnings(command, steps, more="", *options):
    path = spec(steps, more)
    Path(path).write_text(Path(path).read_text() + "NoDeadlock = { violated = 2 }\n" * ("deadlock" in more))
    ended = tidegauge(command, path, "--workers=1", "--json", "out.json", *options)
    document = json.loads(Path("out.json").read_text())
    found = (document["specs"][0]["result"] if command == "gate" else document)["warnings"]
    assert ("violated_by" in ended.out) is bool(found)
    return ended.code, found


@pytest.mark.slow("steps1-deadlock = true-stop()-gate-0")
@pytest.mark.parametrize(("command", "code"), [("check", 1), ("gate", 0)])
@pytest.mark.parametrize(
    ("steps", "more", "reason"),
    [
        (["step()"] * 3, "deadlock = true", "NoDeadlock"),
        (["stop()"], "deadlock = true", "stop()"),
        (["step()"] * 3, 'method = "search"', "search"),
    ],
)
def test_a_list_that_is_not_used_gets_a_warning_and_keeps_the_exit_code(command, code, steps, more, reason):
    found, (warning,) = warnings(command, steps, more)
    assert (found, reason in warning) == (code, True)


@pytest.mark.slow
def test_a_list_that_is_used_gets_no_warning():
    assert warnings("gate", ["step()"] * 3) == (0, [])


def test_a_list_that_an_option_overrides_gets_a_warning():
    assert len(warnings("check", ["step()"] * 3, "", "--method=quick", "--depth=2")[1]) == 1
