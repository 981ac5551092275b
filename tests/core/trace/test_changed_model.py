"""`replay` after the model has changed: 0 still violated, 1 the trace is refuted, 3 it cannot tell."""

from pathlib import Path

import pytest
from command_line import tidegauge

PROTOCOL = """
from tidegauge.model.language import *

@action
def tick(state):
    require(state.clock < 3)
    state.clock = state.clock + 1

@invariant
def early(state):
    return state.clock < 2

def make():
    return protocol("timer", variables={"clock": Range(0, 3)}, actions=[tick], invariants=[early])
"""
INVARIANTS = """
from tidegauge.model.language import invariant

@invariant
def idle(state):
    return state.clock == 0
"""
SPEC = 'title = "t"\nprotocol = "p.py:make"\nown_invariants = "i.py"\ninvariants = ["Early", "Idle"]\n'

NEW_VARIABLE = ("variables={", 'variables={"unused": Range(0, 1), ')
RENAMED_VARIABLE = ("clock", "time")
FIXED = ("< 3", "< 1")


@pytest.fixture(autouse=True)
def checked(elsewhere):  # noqa: ARG001
    for name, text in {"p.py": PROTOCOL, "i.py": INVARIANTS, "s.toml": SPEC}.items():
        Path(name).write_text(text)
    assert tidegauge("check", "s.toml", "--output", ".").code == 1


@pytest.mark.parametrize(
    ("edits", "code"),
    [
        ([NEW_VARIABLE], 0),
        ([RENAMED_VARIABLE], 0),
        ([FIXED], 1),
        ([NEW_VARIABLE, FIXED], 1),
        ([RENAMED_VARIABLE, FIXED], 3),
        ([("tick", "advance")], 3),
        ([("early", "soon")], 3),
        ([("tick(state)", "tick(state, by: Range(1, 1))")], 3),
    ],
)
def test_replay_claims_only_what_it_knows(edits, code):
    for old, new in edits:
        for path in Path().glob("*.py"):
            path.write_text(path.read_text().replace(old, new))
    ended = tidegauge("replay", "s-Early.json", "--protocol", "p.py:make", "--invariants", "i.py")
    assert ended.code == code, ended
    assert ("no longer a counterexample" in ended.unwrapped) == (code == 1)


def test_code_is_named_without_a_spec():
    command = ("replay", "s-Idle.json", "--protocol", "p.py:make")
    assert tidegauge(*command).code == 2
    assert tidegauge(*command, "--invariants", "i.py").code == 0


@pytest.mark.parametrize(("flag", "value"), [("--protocol", "p.py:make"), ("--invariants", "i.py")])
def test_code_that_the_trace_does_not_use_is_refused(flag, value):
    ended = tidegauge("replay", "kip-279-WeakIsr", flag, value)
    assert (ended.code, flag in ended.err) == (2, True)
