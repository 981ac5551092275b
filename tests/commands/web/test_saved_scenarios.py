"""A counterexample that the explorer saves as a scenario fails before a fix, and passes after it."""

import json
import tomllib
from pathlib import Path

import pytest
from command_line import tidegauge
from typed_edits import COMMITS, project

from tidegauge.checker.cli.explore import _open_explorer
from tidegauge.checker.cli.options import ModelChoice
from tidegauge.checker.commands.web.explorer import Walk
from tidegauge.checker.commands.web.scenario import format_scenario
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.decide.analyses.scenarios import run_scenarios
from tidegauge.checker.spec import NOTHING_KNOWN, load_spec
from tidegauge.model.errors import SpecError, UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")

DESIGN = """
from typing import Annotated
from tidegauge.model.plain import Range, Struct, action, invariant, parameter, protocol, require

limit = parameter(1)

class State(Struct):
    count: Annotated[int, Range(0, 3)]

@action
def add(state: State) -> None:
    require(state.count < 3)
    state.count += 1

@invariant
def is_small(state: State) -> bool:
    return state.count <= limit

counter = protocol("counter", variables=State, actions=[add], invariants=[is_small])
"""
TINY = "bounds = { log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }"


def write_counter(settings=""):
    Path("design.py").write_text(DESIGN, encoding="utf-8")
    Path("design.toml").write_text(f'title = "Counter"\nprotocol = "design.py"\n{settings}\n', encoding="utf-8")


def save_scenario(spec_file, *steps, bounds=None):
    explorer, _ = _open_explorer(spec_file, ModelChoice(bounds or {}, {}, ()), NOTHING_KNOWN)
    scenario = format_scenario(explorer, Walk(0, tuple(parse_step(explorer.protocol, step).number for step in steps)))
    with Path(spec_file).open("a", encoding="utf-8") as file:
        file.write(scenario)


def list_failures(spec_file):
    return [bool(scenario.failure) for scenario in run_scenarios(load_spec(spec_file))]


@pytest.mark.parametrize(
    ("old", "new", "code"),
    [
        ("state.count < 3", "state.count < 1", 0),  # the fix disables a step
        ("state.count += 1", "state.count = 1", 0),  # it changes the effect
        ("state.count < 3", "state.count < 2", 1),  # it is no fix
    ],
)
def test_a_counterexample_fails_until_it_is_fixed(old, new, code):
    write_counter()
    save_scenario("design.toml", "add()", "add()", "add()")
    assert list_failures("design.toml") == [True]
    Path("design.py").write_text(DESIGN.replace(old, new), encoding="utf-8")
    ended = tidegauge("check", "design.toml", "--workers=1")
    assert (ended.code, list_failures("design.toml")) == (code, [bool(code)])


@pytest.mark.slow
def test_a_stuck_state_fails_until_it_is_fixed():
    stuck = COMMITS.replace("> offset", "> offset + 1")
    machine = project("small", (COMMITS, stuck), TINY)
    save_scenario("mine/machine.toml", "write(leader=A)")
    ended = tidegauge("check", "mine", "--workers=1")
    assert (ended.code, "VIOLATED" in ended.out, "Recoverability" in ended.out) == (1, True, True)
    assert "Stuck at advance_high_watermark(leader=A)" in ended.out
    assert "Cause: the edit at machine.py:" in ended.out
    machine.write_text(machine.read_text(encoding="utf-8").replace(stuck, COMMITS), encoding="utf-8")
    assert list_failures("mine/machine.toml") == [False]


def test_several_scenarios_fit_in_one_spec_and_a_harmless_run_must_stay_possible():
    write_counter()
    save_scenario("design.toml", "add()")
    save_scenario("design.toml", "add()", "add()")
    assert list_failures("design.toml") == [False, True]
    Path("design.py").write_text(DESIGN.replace("state.count < 3", "state.count == 1"), encoding="utf-8")
    assert list_failures("design.toml") == [True, False]


def test_an_expected_violation_must_stay_possible():
    write_counter("expect.IsSmall = { violated = 2 }")
    save_scenario("design.toml", "add()", "add()")
    (table,) = tomllib.loads(Path("design.toml").read_text(encoding="utf-8"))["scenarios"].values()
    assert ([*table], list_failures("design.toml")) == (["steps"], [False])


def test_a_counterexample_that_would_pass_at_the_spec_s_bounds_is_refused():
    write_counter()
    with pytest.raises(UsageError, match="IsSmall"):
        save_scenario("design.toml", "add()", bounds={"limit": 0})


@pytest.mark.parametrize("keys", ['counterexample = "IsLarge"', 'counterexample = "IsSmall", then = "False"'])
def test_a_counterexample_cannot_pass_by_a_key_that_is_ignored(keys):
    write_counter(f'scenarios.bug = {{ steps = ["add()"], {keys} }}')
    with pytest.raises(SpecError):
        list_failures("design.toml")


def test_a_walk_through_a_violation_is_cut_there():
    write_counter()
    design = DESIGN.replace("state.count <= limit", "state.count != 2")
    Path("design.py").write_text(design, encoding="utf-8")
    save_scenario("design.toml", "add()", "add()", "add()")
    text = Path("design.toml").read_text(encoding="utf-8")
    assert [*tomllib.loads(text)["scenarios"].values()] == [{"counterexample": "IsSmall", "steps": ["add()"] * 2}]
    assert "after 2 of the walk's 3 steps" in text
    assert list_failures("design.toml") == [True]
    Path("design.py").write_text(design.replace("state.count < 3", "state.count < 1"), encoding="utf-8")
    assert list_failures("design.toml") == [False]


@pytest.mark.parametrize("command", ["check", "gate"])
def test_a_counterexample_to_a_deselected_property_is_skipped(command):
    write_counter('scenarios.bug = { counterexample = "IsSmall", steps = ["add()", "add()"] }')
    other = "@invariant\ndef is_bounded(state: State) -> bool:\n    return state.count != 3\n\ncounter ="
    design = DESIGN.replace("counter =", other).replace("[is_small]", "[is_small, is_bounded]")
    Path("design.py").write_text(design.replace("state.count < 3", "state.count < 2"), encoding="utf-8")
    arguments = command, "design.toml", "--invariant=IsBounded", "--workers=1"
    ended = tidegauge(*arguments)
    assert (ended.code, "skipped: IsSmall is not selected" in " ".join(ended.out.split())) == (0, True)
    assert "scenario passed" not in ended.out + ended.err
    if command == "check":
        assert json.loads(tidegauge(*arguments, "--json=-").out)["scenarios"]["bug"]["skipped"]


def test_a_counterexample_fails_from_an_initial_state_that_takes_fewer_steps():
    write_counter('scenarios.bug = { counterexample = "IsSmall", steps = ["add()", "add()"] }')
    start = "def start(state: State, is_late: bool) -> None:\n    state.count = 2 if is_late else 0\n\ncounter ="
    design = DESIGN.replace("counter =", start).replace("actions=", "initial=start, actions=")
    Path("design.py").write_text(design.replace("parameter(1)", "parameter(2)"), encoding="utf-8")
    (result,) = run_scenarios(load_spec("design.toml"))
    assert (result.failure, len(result.trace.steps)) == ("It violates IsSmall.", 1)


def test_a_counterexample_that_passes_says_which_step_is_disabled():
    write_counter('scenarios.bug = { counterexample = "IsSmall", steps = ["add()", "add()"] }')
    Path("design.py").write_text(DESIGN.replace("state.count < 3", "state.count < 1"), encoding="utf-8")
    assert "bug passed: step 2 of 2 is disabled" in tidegauge("check", "design.toml", "--workers=1").out
