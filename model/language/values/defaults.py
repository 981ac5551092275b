"""Turns the defaults of a typed state, such as `up: bool = True`, into the first assignments of `initial`.

`protocol` does so before either staging begins, so only `reset` needs to know of defaults.
"""

from __future__ import annotations

from functools import wraps
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.internal.switches import STATE_TYPE, switched
from tidegauge.model.language.domains import Record
from tidegauge.model.language.marks import Function
from tidegauge.model.language.staging.draft import drafts
from tidegauge.model.language.staging.source_location import here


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
        with switched(STATE_TYPE, variables):
            return user_initial(state, *arguments, **rules)

    return start


def refuse_reset_of_default(record: Record, name: str) -> None:
    """Refuse a `reset` that a reader would expect to restore the field's default, and that gives another value."""
    state_type = STATE_TYPE.get()
    defaults = getattr(state_type, "__field_defaults__", {})
    if name in defaults and record == state_type.__record__:
        domain = state_type.__record__.fields[name]
        if domain.code_of(defaults[name]) != domain.low:
            problem = f"reset would give `{name}` its lowest value, and not its default"
            raise ModelError(problem, where=here(), instead=f"Assign it, as in state.{name} = {defaults[name]!r}")


def initial(_state: object) -> None:
    """Every variable has its default, or else its lowest value."""
