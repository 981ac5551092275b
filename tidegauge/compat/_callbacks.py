"""Lets a program call a command's `callback` with the parameters of any release."""

from __future__ import annotations

from functools import wraps
from inspect import signature
from pathlib import Path
from typing import Any, Final, cast

_RENAMED: Final = {"workers": "processes", "protocol": "protocol_file", "invariants": "invariants_file"}
_NEGATED: Final = {"no_cache": "cache", "no_reductions": "reductions"}
_INSERTED: Final = ("careful", "against")  # ahead of released parameters; the newest is first


def adapt(command: Any) -> None:
    today, taken = command.callback, {each.name: each for each in command.params if each.expose_value}

    @wraps(today)
    def callback(*given: Any, **named: Any) -> Any:
        if given and len(given) + len(named) < len(names := list(signature(today, follow_wrapped=False).parameters)):
            later = next((each for each in _INSERTED if each in names), None)
            released = [each for each in names if each != later]
            given, named = (), dict(**dict(zip(released, given, strict=False)), **named)
        for old, new in (_RENAMED | _NEGATED).items():
            if old in named and old not in taken and new in taken:
                named[new] = not named.pop(old) if old in _NEGATED else named.pop(old)
        for name, value in named.items():
            if isinstance(value, Path) and name in taken and taken[name].type.name == "text":
                named[name] = str(value)
            elif isinstance(value, str | None) and name in taken and taken[name].multiple:
                named[name] = (value,) if value else ()
        if not given and (missing := [name for name in taken.keys() - named.keys() if not taken[name].required]):
            defaults = command.make_context(command.name, [], resilient_parsing=True).params
            named |= {name: defaults[name] for name in missing}
        return today(*given, **named)

    for each in getattr(command, "commands", {}).values():
        adapt(each)
    if not hasattr(command, "commands") and today.__code__ is not cast(Any, callback).__code__:
        command.callback = callback
