"""Detects users' extensions that run without an error but do not do what they appear to.

It finds parameters in the wrong order, handlers whose hook (an event such as `commit`) never occurs, and comparisons of
a feature with a misspelt choice. In each case the verdict would be about a protocol that the user did not mean.
"""

from __future__ import annotations

import dis
import inspect
import sys
from collections.abc import Sequence
from typing import Any

from tidegauge.model.errors import SourceLocation, nearest
from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._extension.loader import is_custom
from tidegauge.model.language._internal.source_location import LANGUAGE
from tidegauge.model.user_code import definition


class Wiring:
    """Collects the findings. `slips` maps lines to warnings, and `reached` has the hooks that the model has fired."""

    def __init__(self) -> None:
        self.slips: dict[SourceLocation, str] = {}
        self.hooks: dict[str, list[Any]] = {}
        self.reached: set[str] = set()

    def handlers(self) -> dict[tuple[str, SourceLocation], bool]:
        """By hook and line, whether a custom handler has its event."""
        custom = (
            (hook, handler) for hook, handlers in self.hooks.items() for handler in handlers if is_custom(handler)
        )
        return {(hook, place): hook in self.reached for hook, handler in custom if (place := definition(handler))}

    def check_order(self, function: Any, caller: str, passed: Sequence[str]) -> None:
        """Arguments go by position, so a parameter that is named after another one gets the wrong value."""
        if not is_custom(function) or not (code := getattr(inspect.unwrap(function), "__code__", None)):
            return
        # An unused parameter does no harm, so find those that the function or its closures read.
        read_names = set(code.co_cellvars)
        passed = [name.lstrip("_") for name in passed]
        for instruction in (
            instruction for instruction in dis.get_instructions(code) if "LOAD_FAST" in instruction.opname
        ):
            read_names.update(instruction.argval if isinstance(instruction.argval, tuple) else [instruction.argval])
        for name, passed_name in zip(code.co_varnames[: code.co_argcount], passed, strict=False):
            if name != passed_name and name in passed and name in read_names:
                text = f"The parameter {name} of {function.__name__} receives {passed_name} from {caller}."
                place = SourceLocation(code.co_filename, code.co_firstlineno)
                self.slips.setdefault(place, f"{text} Write the parameters in this order: {', '.join(passed)}.")


class Choice(str):
    """The value of a feature, which notes a comparison that none of the choices could satisfy."""

    __slots__ = ("_feature", "_wiring")
    __hash__ = str.__hash__

    def watched(self, feature: Feature, wiring: Wiring) -> Choice:
        self._feature, self._wiring = feature, wiring
        return self

    def __eq__(self, other: object) -> bool:
        self._note(other)
        return super().__eq__(other)

    def __ne__(self, other: object) -> bool:
        self._note(other)
        return super().__ne__(other)

    def __reduce__(self) -> tuple[Any, ...]:
        return str, (str(self),)

    def _note(self, other: object) -> None:
        feature = self._feature
        # Two frames up, past `__eq__` or `__ne__`, is the code that compares. Only users' lines get a warning.
        caller = sys._getframe(2)
        if type(other) not in (str, bool, int, float, list, tuple, set, type(None)) or other in feature.choices:
            return
        while (
            caller.f_code.co_filename.startswith(f"{LANGUAGE}_plain") and caller.f_back
        ):  # plain Python compares there
            caller = caller.f_back
        place = SourceLocation(caller.f_code.co_filename, caller.f_lineno)
        if not place.is_ours and not feature._is_custom(str(other)):
            text = f"The feature {feature.name} is compared with {other!r}, which is none of its choices."
            self._wiring.slips.setdefault(place, f"{text} {nearest(str(other), feature.choices)}")
