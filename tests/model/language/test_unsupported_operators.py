"""Operators of Python that the language lacks, as people would write them."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from playground import error_of, stage
from syrupy.assertion import SnapshotAssertion

OPERATIONS: dict[str, Callable[[Any], object]] = {
    "remainder of a plain number": lambda state: 7 % state.number == 0,
    "true division": lambda state: state.number / 2 == 1,
    "not of a number": lambda state: ~state.number == 2,
    "number and condition": lambda state: state.number & (state.other == 2),
    "sum of conditions": lambda state: state.flag + (state.number > 1) == 1,
    "order of conditions": lambda state: state.flag <= (state.number > 1),
    "order of members": lambda state: state.phase < "done",
    "next member": lambda state: state.phase + 1 == "done",
    "not of a member": lambda state: ~state.holder == state.owner,
}


@pytest.mark.parametrize("operation", OPERATIONS)
def test_each_answers_with_advice(operation: str, snapshot: SnapshotAssertion) -> None:
    assert error_of(lambda: stage(invariants=(OPERATIONS[operation],))) == snapshot
