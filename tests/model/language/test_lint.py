"""Slips that Python lets pass, each in a function of the language, and what looks like one and is none."""

from __future__ import annotations

import ast

import pytest

from tidegauge.model.errors import ModelError
from tidegauge.model.lint import want_no_slip

FILE = """
from tidegauge.model.language import *

@action(describe=None)
def act(state, client: Client, *, rule):
    {}

def lead(state, client, limit=None):
    {}

def helper(rule, acknowledged):
    {}

made = protocol(actions=[act])
"""


def checked(text: str) -> None:
    want_no_slip(ast.parse(text), "mine.py")


SLIPS = {
    "acknowledged = True": "acknowledged is a local variable that is never read",
    "acknowledged: bool = client": "acknowledged is a local variable",
    "state.holder == client": "the value of this expression is unused",
    "state.ready": "the value of this expression is unused",
    "state.members.including(client)": "the value of this expression is unused",
    "any_of(state.ready, state.done)": "the value of this expression is unused",
    "require(state.ready & state.done == state.open)": "so this compares state.ready & state.done",
    "require(state.open == state.ready | state.done)": "so this compares state.ready | state.done",
    "require(state.a == state.b & state.c == state.d)": "so this compares state.b & state.c",
}


@pytest.mark.parametrize("slip", SLIPS)
def test_a_slip_has_its_line(slip: str) -> None:
    for places, line in ((("{}", "pass", "pass"), 6), (("pass", "{}", "pass"), 9)):
        with pytest.raises(ModelError) as raised:
            checked(FILE.format(*places).format(slip))
        assert SLIPS[slip] in raised.value.what
        assert str(raised.value.where) == f"mine.py:{line}"
        assert raised.value.instead
    checked(FILE.format("pass", "pass", slip))  # in a function that never sees the state


@pytest.mark.parametrize(
    "fine",
    [
        '"""What it does."""',
        "...",
        "_ignored = state.ready",
        "ready = state.ready; require(ready)",
        "ready, done = state.pair, 1",
        "limits = 3; require(all_of(state.count[key] < limits for key in state.count))",
        "require((state.ready & state.done) == state.open)",
        "require(state.ready & (state.done == state.open))",
        "require((state.a == state.b) & (state.c == state.d))",
        "state.members.add(client)",
        "lead(state, client)",
        "require(True if limits is None else state.ready)",
    ],
)
def test_what_does_something_passes(fine: str) -> None:
    checked(FILE.format(fine, fine, fine))


MARKED = """
@{}
def alone(state):
    return state.ready
"""


@pytest.mark.parametrize("mark", ["action", "action(describe=None)", "invariant", "reachable", "language.invariant"])
def test_a_marked_function_that_nothing_uses(mark: str) -> None:
    file = FILE.format("pass", "pass", "pass")
    with pytest.raises(ModelError, match=r"mine\.py:17: alone is marked with @\w+ but never used"):
        checked(file + MARKED.format(mark))
    checked(file + MARKED.format(mark) + "\nprotocol(invariants=[alone])")
    checked(MARKED.format(mark))  # a file of invariants: all of them are used
