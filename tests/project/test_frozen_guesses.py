"""Up to strictness 4, the checker derives the same faults and open findings from a design as release 16069db5 did.

Stored traces name those faults, so a difference is a bug, and `make accept` leaves the record alone.
"""

import json

import pytest
from guessed_designs import DESIGNS, RECORD, describe_guesses

GUESSES = json.loads(RECORD.read_text(encoding="utf-8"))


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize("name", DESIGNS | GUESSES)
def test_the_guesses_are_the_released_ones(name):
    assert describe_guesses(DESIGNS[name]) == GUESSES[name]
