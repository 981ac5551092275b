"""Warns of mistakes in a user's extension of the Kafka model that raise no error, but change what is checked.

There are three kinds:

    A handler is written `(state, leader, follower)`, but is passed the follower first.   `Wiring.check_order`
    A handler waits for an event (a hook) that never occurs in this model.                `Wiring.handlers`
    The code tests `features.crash == "nnoe"`, which is always false.                     `Choice`

The model keeps one `Wiring` while it is built. It calls `check_order` as each handler or rule is registered, and hands
out the values of its features (the spec's switches) as `Choice` strings. `is_custom` says that a function is the
user's.
"""

from __future__ import annotations

import dis
import inspect
import sys
from collections.abc import Sequence
from typing import Any

from tidegauge.model.errors import SourceLocation, nearest
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.truncation.loading import is_custom
from tidegauge.model.language.staging.source_location import LANGUAGE
from tidegauge.model.user_code import definition


class Wiring:
    """Collects the findings for one model."""

    def __init__(self) -> None:
        # the warning for each suspect line
        self.slips: dict[SourceLocation, str] = {}
        # the handlers of each event
        self.hooks: dict[str, list[Any]] = {}
        # the events that the model's actions have fired
        self.reached: set[str] = set()

    def handlers(self) -> dict[tuple[str, SourceLocation], bool]:
        """Return whether the event of each user's handler ever fires, by the event's name and the handler's line."""
        has_fired = {}
        for hook, handlers in self.hooks.items():
            for handler in filter(is_custom, handlers):
                if place := definition(handler):
                    has_fired[hook, place] = hook in self.reached
        return has_fired

    def check_order(self, function: Any, caller: str, passed: Sequence[str]) -> None:
        """Warn if a user's function names its parameters in another order than `passed`, in which `caller` passes
        them.
        """
        if not is_custom(function) or not (code := getattr(inspect.unwrap(function), "__code__", None)):
            return
        # An unused parameter does no harm, so find those that the function or its closures read.
        read_names = set(code.co_cellvars)
        passed = [name.lstrip("_") for name in passed]
        for instruction in (
            instruction for instruction in dis.get_instructions(code) if "LOAD_FAST" in instruction.opname
        ):
            # Newer versions of Python can load two locals in one instruction, which then has a tuple of names.
            read_names.update(instruction.argval if isinstance(instruction.argval, tuple) else [instruction.argval])
        for name, passed_name in zip(code.co_varnames[: code.co_argcount], passed, strict=False):
            # A name of the user's own is fine. Only the name of a different argument suggests a mix-up.
            if name != passed_name and name in passed and name in read_names:
                text = f"The parameter {name} of {function.__name__} receives {passed_name} from {caller}."
                place = SourceLocation(code.co_filename, code.co_firstlineno)
                self.slips.setdefault(place, f"{text} Write the parameters in this order: {', '.join(passed)}.")


class Choice(str):
    """The value of a feature, which notes a comparison that none of the choices could satisfy."""

    __slots__ = ("_feature", "_wiring")
    __hash__ = str.__hash__

    def watched(self, feature: Feature, wiring: Wiring) -> Choice:
        """Set the feature that this is a value of, and where its warnings go."""
        self._feature = feature
        self._wiring = wiring
        return self

    def __eq__(self, other: object) -> bool:
        self._note(other)
        return super().__eq__(other)

    def __ne__(self, other: object) -> bool:
        self._note(other)
        return super().__ne__(other)

    def __reduce__(self) -> tuple[Any, ...]:
        """Pickle and copy as an ordinary string."""
        return str, (str(self),)

    def _note(self, other: object) -> None:
        """Record a warning if a user's line compares this value with a plain value that the feature can never have."""
        feature = self._feature
        # Two frames up, past `__eq__` or `__ne__`, is the code that compares. Only users' lines get a warning.
        caller = sys._getframe(2)
        if type(other) not in (str, bool, int, float, list, tuple, set, type(None)) or other in feature.choices:
            return
        # In a file written as plain Python, the language's helpers compare on the user's behalf, so skip their frames.
        while caller.f_code.co_filename.startswith(f"{LANGUAGE}plain") and caller.f_back:  # plain Python compares there
            caller = caller.f_back
        place = SourceLocation(caller.f_code.co_filename, caller.f_lineno)
        # Excuse tidegauge's own files, and a value that names a user's rule, which is valid although it is not listed.
        if not place.is_ours and not feature._is_custom(str(other)):
            text = f"The feature {feature.name} is compared with {other!r}, which is none of its choices."
            self._wiring.slips.setdefault(place, f"{text} {nearest(str(other), feature.choices)}")
