"""A report quotes the line after which a user's invariant stays false."""

from pathlib import Path
from textwrap import indent

import pytest
from command_line import tidegauge

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("elsewhere")]

PROGRAM = """
from tidegauge.model.plain import *

def raise_low(state):
    state.low = 2

@action
def act(state):
{body}

@invariant
def ordered(state):
    return state.low <= state.high

pair = protocol("pair", variables=dict(low=Range(0, 3), high=Range(0, 3)), actions=[act], invariants=[ordered])
"""


@pytest.mark.parametrize(
    ("body", "culprit"),
    [
        ("state.low = 3\nstate.high = 1", "state.low = 3"),
        ("state.low = 3\nstate.high = 3\nstate.high -= 1", "state.high -= 1"),
        ("if state.high == 1:\n    state.low = 3\nelse:\n    state.low = 1", "state.low = 1"),
        ("state.low = 1\nif state.high == 1:\n    state.high = 3", "state.low = 1"),
        ("state.high = 1\nraise_low(state)", "state.low = 2"),
    ],
)
def test_check_and_explain_quote_the_line(body, culprit):
    Path("pair.py").write_text(PROGRAM.format(body=indent(body, "    ")))
    Path("pair.toml").write_text('title = "Pair"\nprotocol = "pair.py:pair"\ninvariants = ["Ordered"]')
    assert f"`{culprit}`" in tidegauge("check", "pair.toml", "--workers", "1").unwrapped
    assert f"`{culprit}`" in tidegauge("explain", ".").unwrapped
