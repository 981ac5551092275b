"""Which numbers raise the bounds of the audit: those that can meet a bound."""

import pytest
from sized_protocols import certified, staged

STATE = """
var x: Bool()
var timer: Range(0, 40)
var log: Sequence(Bool(), size)
var m: Map(Slot, Bool())
var members: Set(Node)
invariant safe: s.timer <= 40
"""


@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize(
    "step",
    [
        "s.timer < 40 -> s.timer += 1",
        "s.timer = minimum(s.timer + 1, 40)",
        "s.timer = where(s.log.is_empty, 40, 0)",
        "s.x = 20 * count(s.x, s.log.is_full) + 10 * s.members.size > 35",
    ],
)
def test_a_large_number_that_meets_no_bound_is_accepted(step):
    assert certified(f"{STATE}action tick: {step}").is_proved


@pytest.mark.parametrize(
    ("step", "number"),
    [
        ("s.x = s.log.length > s.timer", 40),
        ("s.timer = s.log.length + 6", 6),
        ("s.x = s.log[s.timer]", 40),
        ("s.log.truncate(where(s.x, 6, 0))", 6),
        ("s.x = s.log.take(6).is_full", 6),
        ("s.x = s.m.get(6, False)", 6),
        ("s.x = minimum(s.log.length, 6) == s.log.length", 6),
        ("s.x = s.log.length > 2 * s.members.size", 6),
    ],
)
def test_a_number_that_meets_a_bound_counts(step, number):
    (action,) = staged(f"{STATE}action tick: {step}").actions()
    assert action.largest[0] == number
