"""Builds helpful errors for operations that the modelling language does not have.

The classes of symbolic values define unsupported operators through `lacks`. For example, `votes / 2` then tells the
user, at their own line, to write `//`, where Python would only raise a `TypeError` about an internal class.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import Any, ClassVar, NoReturn

from tidegauge.model.errors import ModelError
from tidegauge.model.language.staging.source_location import here


def lacks(operator: str, instead: str) -> Callable[..., Any]:
    """Return a method that refuses an operator, and says what to write `instead`."""

    def refuse(*_values: object) -> NoReturn:
        raise ModelError(f"the language has no {operator}", where=here(), instead=instead)

    return refuse


class NoCondition:
    """The base of objects that are easily mistaken for a condition, such as an action. `instead` says what to write."""

    __slots__ = ()
    instead: ClassVar[str]


def no_condition(value: object) -> ModelError:
    """Return the error for a value that is used where a condition is needed."""
    if isinstance(value, NoCondition):
        return ModelError(f"{value!r} is not a condition", where=here(), instead=value.instead)
    if callable(value):
        problem = f"{_name_of(value)} is a function, not a condition"
        return ModelError(problem, where=here(), instead=f"Call it: {call_text(value)}")
    return ModelError(f"{value!r} is not a condition", where=here(), instead="Write a comparison such as x == y")


def call_text(function: Callable[..., Any]) -> str:
    """Return an example call of a function, such as `is_true_leader(state, replica)`."""
    try:
        parameters = inspect.signature(_strip_decorator(function)).parameters.values()
    except (TypeError, ValueError):  # some built-in functions have no signature
        return f"{_name_of(function)}(…)"
    return f"{_name_of(function)}({', '.join(parameter.name for parameter in parameters)})"


def _name_of(function: Callable[..., Any]) -> str:
    return str(getattr(_strip_decorator(function), "__name__", "this"))


def _strip_decorator(function: Callable[..., Any]) -> Callable[..., Any]:
    """Return the function underneath a decorator such as `@invariant`."""
    undecorated: Callable[..., Any] = getattr(function, "function", function)
    return undecorated


IN_PARENTHESES = "Put each comparison in parentheses: (x == 1) & (y != 2)"
