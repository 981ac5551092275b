"""The report of a stall names only the assignments that may make the false guard true."""

from pathlib import Path

import pytest

from tidegauge.checker.core.trace.enabling import find_enabling_updates
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

DESIGN = """
from typing import Annotated

from tidegauge.model.plain import Range, Struct, action, invariant, protocol, require

class State(Struct):
    flag: bool
    other: bool
    count: Annotated[int, Range(0, 3)]

@action
def wait(state: State) -> None:
    require({guard})

@action
def change(state: State) -> None:
    {line}

@invariant
def is_small(state: State) -> bool:
    return state.count < 3

design = protocol("design", variables=State, actions=[wait, change], invariants=[is_small])
"""


@pytest.mark.parametrize(
    ("guard", "line", "may_enable"),
    [
        ("state.flag", "state.flag = True", True),
        ("state.flag", "state.flag = False", False),
        ("state.flag", "state.flag = state.other", True),
        ("state.flag", "if state.other: state.flag = True", True),
        ("state.flag", "if state.other: state.flag = False", False),
        ("state.flag", "state.other = True", False),
        ("state.count == 3", "state.count += 1", True),
        ("state.count == 3", "state.count = 2", False),
        ("state.count == 3 or state.flag", "state.flag = False", False),
    ],
)
def test_a_line_that_can_only_keep_a_guard_false_does_not_enable_it(guard, line, may_enable):
    Path("design.py").write_text(DESIGN.format(guard=guard, line=line), encoding="utf-8")
    protocol = load_spec("design.py").full_protocol()
    waiting, changing = protocol.steps
    updates = find_enabling_updates(protocol, [changing], [waiting.enabled], protocol.initial[0])
    assert bool(updates) is may_enable
