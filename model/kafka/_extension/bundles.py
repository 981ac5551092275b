"""Passes an action's events on to the bundles of functions in `core.rules`, so that it announces each only once.

An action that is not marked with `notifies`, such as a released replacement for a core action, calls them itself.
"""

from __future__ import annotations

import functools
import inspect
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any, Final

from tidegauge.model.kafka._extension.handlers import _with_rules, announce
from tidegauge.model.language._internal.conditional import as_they_were, snapshot
from tidegauge.model.language._internal.draft import draft_of
from tidegauge.model.language.marks import Function

#: The rule that has the bundles of the action being staged, and the cells that it began with.
_NOTIFIED: Final = "_notified"


def _requesting(function: Function, wrapper: Function, *rules: str) -> Function:
    """Make `wrapper` stand for `function`, and request these rules too."""
    signature = inspect.signature(function)
    more = {name: inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY) for name in rules}
    parameters = {**signature.parameters, **more, **signature.parameters}
    vars(wrapper)["__signature__"] = signature.replace(parameters=list(parameters.values()))
    return functools.update_wrapper(wrapper, function, updated=())


def notifies(*bundles: str) -> Callable[[Function], Function]:
    """The function's events also go to these rules. A caller may pass others in their place, by name."""

    def mark(function: Function) -> Function:
        own = list(inspect.signature(function).parameters)

        def step(*arguments: Any, **rules: Any) -> None:
            draft = draft_of(function.__name__)
            outer: Any = draft.mechanisms.get(_NOTIFIED) or [{}]
            known = {**draft.mechanisms, **outer[0], **dict(zip(own, arguments, strict=False)), **rules}
            with _with_rules(**{_NOTIFIED: ({name: known[name] for name in bundles}, snapshot())}):
                function(*arguments, **{name: rules[name] for name in rules if name in own or name not in bundles})

        return _requesting(function, step, *bundles)

    return mark


def _calls(hook: str, state: Any, replica: Any, *more: Any, **details: Any) -> Iterator[tuple[Any, ...]]:
    """A function, the variables that it sees as they were before the action, and its arguments."""
    own = state.replicas[replica]
    match hook:
        case "become_leader":
            yield "brokers.adopted", "leader_epoch leader isr", own
            yield "brokers.led", "", state.requests[details["_epoch"]]
            yield "epoch_cache.elected", "", own, details["_epoch"]
            yield "positions.start_epoch", "", own
        case "become_follower":
            yield from (("brokers.adopted", "", own), ("deposed", "", own))
        case "produce":
            yield "epoch_cache.appended", "next_record", own, own.leader_epoch, more[1]
            yield "producer.appended", "next_record", state, *more
        case "append" if details:
            yield "epoch_cache.appended", "high_watermark answers", own, details["_epoch"], more[0]
        case "commit":
            yield "producer.committed", "high_watermark", state, own.log[more[0]].id, more[0], details["_enough"]
        case "fetch":
            yield "positions.fetched", "", state, more[0], replica
        case "restart":
            yield "brokers.registered", "", state, replica


@contextmanager
def passed_on(hook: str, *arguments: Any, **details: Any) -> Iterator[None]:
    """Call the bundles' functions for an event. Neither they nor the handlers inside notify a bundle in turn."""
    draft = draft_of(hook)
    notified: Any = draft.mechanisms.get(_NOTIFIED)
    with _with_rules(**{_NOTIFIED: None}):
        for name, earlier, *given in _calls(hook, *arguments, **details) if notified and arguments[1:] else ():
            (bundles, before), (bundle, _, part) = notified, name.partition(".")
            if bundle in bundles:
                with as_they_were(before, arguments[0], earlier.split()):
                    (getattr(bundles[bundle], part) if part else bundles[bundle])(*given)
        for offset in details.get("_gaps", ()):
            announce(hook, *arguments[:2], offset)
        yield
