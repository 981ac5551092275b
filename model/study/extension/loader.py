"""Loads the code with which a user replaces a part of the Kafka model, and reports mistakes at the user's line.

A rule replaces one decision. Given `mine.py:may_join`, `load_rule` runs that file, checks the function's parameters,
and returns it in a wrapper. If the function forgets its `return`, the user reads "may_join returns nothing". Some
features take a bundle instead, which is a dataclass of related rules. Rules are called while the model's Python is
turned into formulas (staging), and `Usage` refuses a rule that was never called then.
"""

from __future__ import annotations

import dataclasses
import functools
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from tidegauge.model.errors import ModelError, SourceLocation, nearest
from tidegauge.model.kafka.layout import PASSED
from tidegauge.model.kafka.truncation.loading import is_custom, want_signature
from tidegauge.model.language import Number, SetValue, Truth
from tidegauge.model.language.marks import ActionFunction, Function
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.language.staging.draft import current_draft
from tidegauge.model.study.core.rules import BUNDLES
from tidegauge.model.user_code import definition, parsed, run, written_in_language

#: The kinds of result that a rule may have: the accepted types, and their description in error messages.
CONDITION: Final = ((Truth, bool), "a condition")
MEMBERS: Final = ((SetValue, set), "a set of replicas")
OFFSET: Final = ((Number, int), "an offset")
NOTHING: Final = ((type(None),), "nothing: it assigns to the state")
ACTION: Final = ((ActionFunction,), "an @action")


@dataclass(frozen=True, slots=True)
class RuleKind:
    """Describes the rules that a feature accepts.

    `rules` has the shipped rules by name, and `example` names the rule that `tidegauge new --rule` starts from. `takes`
    are a rule's parameters and `gives` its result. With `bundle`, a rule is an instance of that class, whose fields are
    `takes`.
    """

    rules: Mapping[str, Any]
    example: str
    takes: tuple[str, ...]
    gives: tuple[tuple[type, ...], str] = CONDITION
    bundle: type | None = None


# A `Kind` tells `parsed` and `run` what a user's file may import, and what errors call the file.
_KIND: Final = written_in_language("rule", "A rule is one function of the model's state")


def load_rule(mechanism: RuleKind, choice: str) -> Any:
    """The rule that `file.py:name` names. Raises `ModelError`, with the line."""
    file, _, name = choice.rpartition(":")
    path = Path(file)
    namespace = run(path, _KIND, parsed(path, _KIND))
    if name not in namespace:
        public_names = [defined_name for defined_name in namespace if not defined_name.startswith("_")]
        raise ModelError(
            f"there is no {name!r} in this file",
            where=SourceLocation(str(path), 0),
            instead=nearest(name, public_names),
        )
    rule = namespace[name]
    if mechanism.bundle is not None or mechanism.gives is ACTION:
        return _require_bundle_or_action(rule, mechanism, name, path)
    want_signature(rule, name, mechanism.takes, SourceLocation(str(path), 0))
    return _add_result_check(rule, mechanism)


def _require_bundle_or_action(rule: Any, mechanism: RuleKind, name: str, path: Path) -> Any:
    expected_type = mechanism.bundle or ActionFunction
    if not isinstance(rule, expected_type):
        instead = f"Write {name} = {expected_type.__name__}({', '.join(f'{part}=…' for part in mechanism.takes)})"
        what = mechanism.gives[1] if mechanism.bundle is None else f"one of {expected_type.__name__}"
        raise ModelError(
            f"{name} is not {what}",
            where=(definition(rule) if callable(rule) else None) or SourceLocation(str(path), 0),
            instead=instead if mechanism.bundle else "Write @action above it",
        )
    return rule


def _add_result_check(rule: Callable[..., Any], mechanism: RuleKind) -> Callable[..., Any]:
    """Wrap the rule so that a result of the wrong type is reported at the rule's definition."""
    result_types, description = mechanism.gives

    @functools.wraps(rule)
    def called(*arguments: Any) -> Any:
        returned_value = rule(*arguments)
        if not isinstance(returned_value, result_types):
            shown = "nothing" if returned_value is None else repr(returned_value)
            raise ModelError(
                f"{rule.__name__} returns {shown}", where=definition(rule), instead=f"Return {description}"
            )
        return as_truth(returned_value) if mechanism.gives is CONDITION else returned_value

    return called


@contextmanager
def _apart_from_caller() -> Iterator[None]:
    """Run a user's rule with the model's own rules in force, and without the overrides of the action that calls it."""
    # The draft records the action that is being staged, and its `mechanisms` are the rules in force. A rule that only
    # draws a state runs without a draft.
    draft = current_draft()
    if draft is None:  # the rule `lanes`
        yield
        return
    outer_rules = draft.mechanisms
    draft.mechanisms = {**outer_rules, PASSED: {}}
    try:
        yield
    finally:
        draft.mechanisms = outer_rules
    # Overwriting a value that was never read is normally an error, but the action may overwrite what the rule assigned.
    draft.allow_overwriting()


class Usage:
    """Finds custom functions that staging never calls: a verdict would say nothing about them."""

    def __init__(self) -> None:
        self._uncalled: dict[Function, str] = {}

    def watched(self, rule: Any, name: str) -> Any:
        """Wrap a user's function, or each one in a bundle, so that calling it takes it off the list of uncalled
        functions.
        """
        if isinstance(rule, BUNDLES):
            parts = {part.name: self.watched(getattr(rule, part.name), name) for part in dataclasses.fields(rule)}
            return dataclasses.replace(rule, **parts)
        if not is_custom(rule):
            return rule

        @functools.wraps(rule)
        def called(*arguments: Any, **rules: Any) -> Any:
            self._uncalled.pop(called, None)
            with _apart_from_caller():
                return rule(*arguments, **rules)

        self._uncalled[called] = name
        return called

    def check(self, excused: tuple[str, ...]) -> None:
        """Raise `ModelError` for the first function that was not called, unless its rule is `excused`."""
        for function, name in self._uncalled.items():
            if name in excused:
                continue
            why = f"No action or property of this variant calls it as the rule {name}"
            what = f"{function.__name__} would have no effect"
            instead = "Remove it, or choose features that use it"
            raise ModelError(what, where=definition(function), why=why, instead=instead)
