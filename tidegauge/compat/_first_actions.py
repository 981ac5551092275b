"""Kafka's actions for protocols of the first release, which provide fewer rules, some with other parameters."""

from __future__ import annotations

from dataclasses import replace
from functools import cache, update_wrapper, wraps
from inspect import signature
from types import FunctionType
from typing import Any

from tidegauge.compat import Alias, _kafka
from tidegauge.compat._first import KEEPS_LAST_MEMBER
from tidegauge.compat._first_classes import resolved
from tidegauge.compat._names import FIRST_RENAMED, FIRST_VIEWS
from tidegauge.model.kafka._extension.loader import PASSED
from tidegauge.model.kafka._optional.clients.reads import LATEST_OFFSET, READS
from tidegauge.model.kafka.core.rules import Commitment, always, nothing
from tidegauge.model.language._internal.draft import draft_of

_LATER = {"asks": always, "deposed": nothing, "diverging": nothing, "membership": KEEPS_LAST_MEMBER}


def _of_state(rule: Any, count: int = 2) -> Any:
    """A rule that takes a replica's variables, as one that takes the state and the replica."""
    try:
        signature(rule).bind(*range(count - 1))
    except TypeError:
        return rule
    return lambda state, replica, *more: rule(state.replicas[replica], *more)


@cache
def _first(today: Any, name: str) -> Any:
    own = signature(function := getattr(today, "function", today))

    @wraps(function)
    def call(*given: Any, synchrony: Any = None, **rules: Any) -> Any:
        known: Any = draft_of(name).mechanisms
        known = {**known, **known.get(PASSED, {}), **rules}
        usual = {**_LATER, "losses": known.get("crashes")}  # every crash could lose records
        rules |= {key: usual[key] for key in own.parameters if key in usual and key not in known}
        if synchrony := synchrony or ("caught_up" in own.parameters.keys() - known.keys() and known.get("synchrony")):
            rules["caught_up"] = synchrony.caught_up
        rules |= {key: _of_state(rules[key]) for key in ("recovery", "checkpoint") if key in rules}
        if rule := rules.get("commitment"):
            rules["commitment"] = Commitment(_of_state(rule.allowed, 3), _of_state(rule.waits_for))
        return function(*given, **rules)

    required = [each for key, each in own.parameters.items() if key not in (*_LATER, "losses", "caught_up")]
    vars(call)["__signature__"] = own.replace(parameters=required)
    call.__module__, call.__qualname__ = __name__, f"first_{name}"  # so that it can be pickled
    return call if today is function else replace(today, function=call)


def invariants_with_rules(variant: Any) -> tuple[Any, ...]:
    """Later invariants request rules that such a protocol lacks. The variant's are their defaults."""
    later = {"readable": READS.get(variant.reads), "lists_offsets": LATEST_OFFSET.get(variant.latest_offset)}

    def completed(marked: Any) -> Any:
        rules = {key: later[key] for key in signature(marked.function).parameters if later.get(key)}
        call = FunctionType(marked.function.__code__, marked.function.__globals__, closure=marked.function.__closure__)
        call.__kwdefaults__ = rules | (marked.function.__kwdefaults__ or {})
        return replace(marked, function=update_wrapper(call, marked.function)) if rules else marked

    return tuple(map(completed, _kafka.invariants(variant)))


def _all(today: Any) -> Any:
    if isinstance(today, dict):
        return {key: tuple(map(_all, each)) if isinstance(each, tuple) else _all(each) for key, each in today.items()}
    name = getattr(today, "function", today).__name__
    return _first(today, name) if f"first_{name}" in _NAMES else today


_NAMES = {
    new.split(":")[1]: old for old, new in FIRST_RENAMED.items() if new.startswith("compat._first_actions:first_")
}
globals().update({new: _all(resolved(old.replace(":", "."))) for new, old in _NAMES.items()})
globals().update({f"first_{each}": Alias(f"model.kafka.{each}") for each in FIRST_VIEWS.split()})
