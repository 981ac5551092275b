"""A custom rule, `isr_expansion = "my_rule.py:caught_up"`: loaded, checked against its kind, and never ignored."""

from __future__ import annotations

import dataclasses
import functools
import inspect
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Final

from tidegauge.model.errors import ModelError, SourceLocation, nearest
from tidegauge.model.kafka.mechanisms import BUNDLES
from tidegauge.model.language import Number, SetValue, Truth
from tidegauge.model.language.marks import ActionFunction, Function
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.user_code import definition, parsed, run, written_in_language

#: What a rule may return, by what the mechanism asks for, and how messages call it.
CONDITION: Final = ((Truth, bool), "a condition")
MEMBERS: Final = ((SetValue, set), "a set of replicas")
OFFSET: Final = ((Number, int), "an offset")
NOTHING: Final = ((type(None),), "nothing: it assigns to the state")
ACTION: Final = ((ActionFunction,), "an @action")


@dataclass(frozen=True, slots=True)
class RuleKind:
    """`rules` are the shipped ones by name. A rule is a function that `takes` these and `gives` that; with a `bundle`,
    it is one of these, and `takes` are its parts. `example` is the shipped rule that `tidegauge new --rule` starts
    from."""

    rules: Mapping[str, Any]
    example: str
    takes: tuple[str, ...]
    gives: tuple[tuple[type, ...], str] = CONDITION
    bundle: type | None = None


_KIND: Final = written_in_language("rule", "A rule is one function of the model's state")


def load_rule(mechanism: RuleKind, choice: str) -> Any:
    """The rule that `file.py:name` names. Raises `ModelError`, with the line."""
    file, _, name = choice.rpartition(":")
    path = Path(file)
    namespace = run(path, _KIND, parsed(path, _KIND))
    if name not in namespace:
        own = [known for known in namespace if not known.startswith("_")]
        raise ModelError(f"there is no {name!r} in this file", where=_top(path), instead=nearest(name, own))
    rule = namespace[name]
    if mechanism.bundle is not None or mechanism.gives is ACTION:
        return _of_kind(rule, mechanism, name, path)
    _want_signature(rule, mechanism, name, path)
    return _checked(rule, mechanism)


def _of_kind(rule: Any, mechanism: RuleKind, name: str, path: Path) -> Any:
    """A bundle or an action, as it is."""
    wanted = mechanism.bundle or ActionFunction
    if not isinstance(rule, wanted):
        instead = f"Write {name} = {wanted.__name__}({', '.join(f'{part}=…' for part in mechanism.takes)})"
        what = mechanism.gives[1] if mechanism.bundle is None else f"one of {wanted.__name__}"
        raise ModelError(
            f"{name} is not {what}",
            where=(definition(rule) if callable(rule) else None) or _top(path),
            instead=instead if mechanism.bundle else "Write @action above it",
        )
    return rule


def _want_signature(rule: Any, mechanism: RuleKind, name: str, path: Path) -> None:
    head = f"def {name}({', '.join(mechanism.takes)})"
    if not callable(rule):
        raise ModelError(f"{name} is {rule!r}, not a function", where=_top(path), instead=f"Write {head}")
    try:
        inspect.signature(rule).bind(*mechanism.takes)
    except TypeError as error:
        where = definition(rule) or _top(path)
        raise ModelError(
            f"{name} is called with {', '.join(mechanism.takes)}", where=where, instead=f"Write {head}"
        ) from error


def _checked(rule: Callable[..., Any], mechanism: RuleKind) -> Callable[..., Any]:
    """The rule, which is blamed for whatever else it returns."""
    kinds, words = mechanism.gives

    @functools.wraps(rule)
    def called(*given: Any) -> Any:
        found = rule(*given)
        if not isinstance(found, kinds):
            told = "nothing" if found is None else repr(found)
            raise ModelError(f"{rule.__name__} returns {told}", where=definition(rule), instead=f"Return {words}")
        return as_truth(found) if mechanism.gives is CONDITION else found

    return called


def _top(path: Path) -> SourceLocation:
    return SourceLocation(str(path), 0)


def is_custom(function: object) -> bool:
    """Whether it is a function from a user's file."""
    return inspect.isfunction(function) and not function.__module__.startswith("tidegauge.")


class Usage:
    """Finds custom functions that staging never calls: a verdict would say nothing about them."""

    def __init__(self) -> None:
        self._uncalled: dict[Function, str] = {}

    def watched(self, rule: Any, name: str) -> Any:
        """The function, or bundle of functions, which notes when it is called."""
        if isinstance(rule, BUNDLES):
            parts = {part.name: self.watched(getattr(rule, part.name), name) for part in dataclasses.fields(rule)}
            return dataclasses.replace(rule, **parts)
        if not is_custom(rule):
            return rule

        @functools.wraps(rule)
        def called(*arguments: Any, **rules: Any) -> Any:
            self._uncalled.pop(called, None)
            return rule(*arguments, **rules)

        self._uncalled[called] = name
        return called

    def check(self, excused: tuple[str, ...]) -> None:
        """Raise `ModelError` for the first function that was not called, unless its rule is `excused`."""
        for function, name in self._uncalled.items():
            if name in excused:
                continue
            why = f"No action or property of this variant calls it as the rule {name}"
            what, instead = f"{function.__name__} would have no effect", "Remove it, or choose features that use it"
            raise ModelError(what, where=definition(function), why=why, instead=instead)
