"""Traces of release fe1738d7, in which the calls of two actors shared a queue, open and lead to the same variables."""

import json
import shutil
from pathlib import Path

import pytest
from command_line import tidegauge
from party_edits import PARTIES, TINY
from party_edits import load as load_machine
from source_tree import ROOT
from typed_edits import action, after

from tidegauge.checker.core.trace import WALK
from tidegauge.checker.core.trace.compact import replayed
from tidegauge.checker.core.trace.trace_file import load
from tidegauge.checker.spec import Known, load_spec
from tidegauge.model.language.show import to_json

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.required]

DATA = ROOT / "tests/data/calls/fe1738d7"
WALKS = sorted(path.stem for path in DATA.glob("*-*.json"))


def open_trace(name, spec):
    """Assert that the trace has the stored actions, and the stored variables apart from the calls."""
    path = DATA / f"{name}.json"
    document = json.loads(path.read_text("utf-8"))
    trace = load(path, Known(spec=spec)).trace
    assert [step.action for step in trace.steps] == [step["action"] for step in document["steps"]]
    for state, stored_state in zip(trace.states, document["states"], strict=True):
        assert to_json(trace.protocol, state) | {"calls": None} == stored_state | {"calls": None}


def load_design():
    for name in ("design.py", "design.toml"):
        shutil.copy(DATA / name, ".")
    return load_spec(Path("design.toml"))


@pytest.mark.parametrize("name", WALKS)
def test_a_walk_opens_and_python_follows_it(name):
    open_trace(name, load_design())
    assert tidegauge("replay", "--python", str(DATA / f"{name}.json"), "--spec", "design.toml").code == 0


def test_a_machines_walk_with_a_pause_that_was_pushed_out_opens():
    old, new = action(
        "ask(me: Replica, other: Replica)", "require(own.up)", "await pause()", "own.a = int(me == other)"
    )
    edits = *PARTIES, *after("    action,", "pause,"), old, new.replace("def ask", "async def ask")
    open_trace("machine", load_machine(edits, TINY))


def test_listed_steps_keep_their_meaning():
    protocol = load_design().full_protocol()
    steps = [f"trade__await0_start(me=A, target={target})" for target in "CB"]
    trace = replayed({"steps": [*steps, "trade__await1_handle(m_sender=A, m_overtakes=1)"]}, protocol, WALK)
    assert protocol.arguments(trace.steps[-1]) == {"m_sender": "A", "m_target": "B"}
