"""Options of ranges that do not begin with 0: none is stored as the number below the lowest, which must not show."""

from __future__ import annotations

from typing import Any, Final

import pytest
from playground import Function, stage, state_with

from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language import Option, Range, evaluate, first, implies, none, require, successors, where
from tidegauge.model.language.show import to_json

EXTRA: Final = {"slot": Option(Range(1, 3)), "low": Option(Range(2, 5))}


def changed(act: Function, **values: Any) -> Any:
    made = stage(act, extra=EXTRA)
    [(_, after)] = successors(made, state_with(made, **values))
    return to_json(made, after)["slot"]


def holds(condition: Function, **values: Any) -> bool:
    made = stage(invariants=(condition,), extra=EXTRA)
    return bool(evaluate(made.invariants[0].expr, state_with(made, **values)))


def test_a_number_is_never_equal_to_none() -> None:
    assert not holds(lambda state: state.slot == 0)
    assert not holds(lambda state: state.slot == state.number)
    assert not holds(lambda state: state.number == state.slot)
    assert holds(lambda state: state.slot != state.number)
    assert holds(lambda state: state.slot == none)
    assert holds(lambda state: state.slot == state.number, slot=2, number=2)


@pytest.mark.parametrize(
    ("value", "outside"),
    [(lambda _: 0, "is 0"), (lambda _: 4, "is 4")],
)
def test_a_number_does_not_become_none(value: Function, outside: str) -> None:
    def act(state: Any) -> None:
        state.slot = value(state)

    with pytest.raises(ModelError) as raised:
        stage(act, extra=EXTRA)
    assert outside in str(raised.value)


def test_a_number_that_may_not_fit_is_checked_when_it_is_assigned() -> None:
    def act(state: Any) -> None:
        state.slot = state.number

    assert changed(act, number=2) == 2
    with pytest.raises(ModelFault, match="assigns 0 to slot"):
        changed(act, number=0)


def test_a_guard_may_show_that_it_does_not() -> None:
    def act(state: Any) -> None:
        require(state.number > 0)
        state.slot = state.number

    assert changed(act, number=2) == 2


@pytest.mark.parametrize(
    ("value", "late", "early"),
    [
        (lambda state: where(state.number == 0, none, 2), 2, None),
        (lambda state: where(state.number == 0, none, state.number), 3, None),
        (lambda state: first([(state.number == 0, none), (state.number == 3, 1)], otherwise=2), 1, None),
        (lambda state: where(state.number == 0, state.slot, none), None, 1),
    ],
)
def test_none_or_a_number_fits_whatever_the_range_begins_with(value: Function, late: int, early: int) -> None:
    def act(state: Any) -> None:
        state.slot = value(state)

    assert (changed(act, number=3, slot=1), changed(act, number=0, slot=1)) == (late, early)
    assert holds(lambda state: implies(state.number == 0, where(state.number == 0, none, 2) != state.slot), slot=1)


def test_options_of_two_ranges_are_still_not_mixed() -> None:
    with pytest.raises(ModelError, match="Let both ranges begin with the same number"):
        stage(invariants=(lambda state: state.slot == state.low,), extra=EXTRA)
