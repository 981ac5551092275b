"""The run to a model error is stored, and can be replayed."""

import json
from pathlib import Path
from types import SimpleNamespace

import pytest
from command_line import schema, tidegauge

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.checklist import show_final_stage
from tidegauge.checker.commands.export.project import last_counterexample
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

DESIGN = """
from typing import Annotated
from tidegauge.model.plain import Range, Struct, action, invariant, parameter, protocol, require
limit = parameter(2)
class State(Struct):
    count: Annotated[int, Range(0, limit)]
    is_on: bool
def start(state: State, is_on: bool):
    state.is_on = is_on
@action
def add(state: State):
    require(state.is_on, state.count < limit)
    print(f"count is {state.count}")
    state.count += 1
    LINE
@invariant
def is_idle_when_off(state: State):
    return state.is_on or state.count == 0
counter = protocol("counter", variables=State, initial=start, actions=[add], invariants=[is_idle_when_off])
"""


def write_design(line):
    Path("counter.py").write_text(DESIGN.replace("LINE", line), encoding="utf-8")


@pytest.mark.parametrize(
    ("command", "line", "exception"),
    [("check", "assert state.count < 3", "AssertionError"), ("simulate", "state.count += 1", "ValueError")],
)
def test_the_run_replays_until_the_error_is_fixed(command, line, exception):
    write_design(line)
    ended = tidegauge(command, "counter.py", "--set=limit=3", "--workers=1")
    path = "tidegauge-out/counter-model_error.json"
    assert ended.code == 2
    assert path in ended.err
    assert last_counterexample(load_spec("counter.py")) == Path(path)  # which `explore` opens
    schema("trace").validate(json.loads(Path(path).read_text(encoding="utf-8")))
    replayed = tidegauge("replay", "counter.py", "--python")
    assert replayed.code == 0
    assert "count is 2" in replayed.out
    assert exception in replayed.out
    assert tidegauge("explain", "counter.py").code == 0
    for fix in ("pass", "require(state.count < 2)"):
        write_design(fix)
        assert tidegauge("replay", "counter.py", "--python").code == 1


def test_progress_does_not_mark_an_open_property_as_violated():
    plans = []
    show_final_stage("Recovery", unfinished(["Safe"], Stopped.FAULT), SimpleNamespace(_planned=plans.append))
    assert plans == ["· Safe\n… Recovery"]
