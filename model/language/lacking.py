"""Operations that the language lacks, mainly Python's operators: each raises an error that says what to write."""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import Any, ClassVar, NoReturn

from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.source_location import here


def lacks(operator: str, instead: str) -> Callable[..., Any]:
    """The method of an operator that does not exist."""

    def refuse(*_values: object) -> NoReturn:
        raise ModelError(f"the language has no {operator}", where=here(), instead=instead)

    return refuse


class NoCondition:
    """A value that is made of conditions but is not one itself. `instead` says what to write where a condition is
    needed."""

    __slots__ = ()
    instead: ClassVar[str]


def no_condition(value: object) -> ModelError:
    """The error for a value that stands where a condition should."""
    if isinstance(value, NoCondition):
        return ModelError(f"{value!r} is not a condition", where=here(), instead=value.instead)
    if callable(value):
        what = f"{_name_of(value)} is a function, not a condition"
        return ModelError(what, where=here(), instead=f"Call it: {call_text(value)}")
    return ModelError(f"{value!r} is not a condition", where=here(), instead="Write a comparison such as x == y")


def call_text(function: Callable[..., Any]) -> str:
    """How a function is called: `is_true_leader(state, replica)`."""
    try:
        declared = inspect.signature(_unmarked(function)).parameters.values()
    except (TypeError, ValueError):  # some of Python's own do not say
        return f"{_name_of(function)}(…)"
    return f"{_name_of(function)}({', '.join(each.name for each in declared)})"


def _name_of(function: Callable[..., Any]) -> str:
    return str(getattr(_unmarked(function), "__name__", "this"))


def _unmarked(function: Callable[..., Any]) -> Callable[..., Any]:
    """The function itself, under a mark such as `@invariant`."""
    found: Callable[..., Any] = getattr(function, "function", function)
    return found


IN_PARENTHESES = "Put each comparison in parentheses: (x == 1) & (y != 2)"
