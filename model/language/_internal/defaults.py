"""Turns the defaults of a typed state, such as `up: bool = True`, into the first assignments of `initial`.

`protocol` does so before either staging begins, so nothing else needs to know of defaults.
"""

from __future__ import annotations

from functools import wraps
from typing import Any

from tidegauge.model.language._internal.draft import drafts
from tidegauge.model.language.marks import Function


def with_defaults(variables: object, function: Function | None) -> Function | None:
    defaults = getattr(variables, "__field_defaults__", None)
    if not defaults:
        return function
    user_initial = function or initial

    @wraps(user_initial)
    def start(state: object, /, *arguments: Any, **rules: Any) -> Any:
        for name, value in defaults.items():
            if value is not None:  # an optional variable already starts as None
                setattr(state, name, value)
        drafts[-1].allow_overwriting()
        return user_initial(state, *arguments, **rules)

    return start


def initial(_state: object) -> None:
    """Every variable has its default, or else its lowest value."""
