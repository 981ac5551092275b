"""Runs an action with `await` as the coroutine that it is. Each await hands a `Wait` to whoever drives the action."""

from __future__ import annotations

import types
from collections.abc import Callable, Coroutine, Generator
from copy import deepcopy
from functools import wraps
from typing import Any, Final, NamedTuple

PAUSE: Final = "pause"
DISK: Final = "disk"


class Wait(NamedTuple):
    """A pause, a write to disk, or a request with copies of its arguments."""

    name: str
    handler: Any = None
    arguments: tuple[Any, ...] = ()
    keywords: Any = None

    def answer(self, state: Any) -> Any:
        """Run the handler, if there is one, and return a copy of its result."""
        if not self.handler:
            return None
        try:
            self.handler(state, *deepcopy(self.arguments), **deepcopy(self.keywords)).send(None)
        except StopIteration as end:
            return deepcopy(end.value)
        raise TypeError(f"the handler {self.name} awaits. Let an action of its actor make that call")


@types.coroutine
def _wait(wait: Wait) -> Generator[Wait, Any, Any]:
    return (yield wait)


def pause() -> Any:
    return _wait(Wait(PAUSE))


def disk() -> Any:
    return _wait(Wait(DISK))


def handler(*, by: Any) -> Callable[[Any], Any]:
    def mark(function: Any) -> Any:
        function.by = by
        state_name = function.__code__.co_varnames[0]

        @wraps(function)
        def call(*arguments: Any, **keywords: Any) -> Any:
            keywords.pop(state_name, None)
            return _wait(Wait(function.__name__, function, deepcopy(arguments[1:]), deepcopy(keywords)))

        return call

    return mark


def advance(coroutine: Coroutine[Wait, Any, Any], result: Any = None, last_disk: int = 0) -> Wait | None:
    """Run up to the next call or pause, or else to the `last_disk`-th write to disk. Return None at the end.

    The current await gives `result`, or raises it if it is a `TimeoutError`.
    """
    try:
        wait = coroutine.throw(result) if isinstance(result, TimeoutError) else coroutine.send(result)
        while wait.name == DISK and not wait.handler and (last_disk := last_disk - 1):
            wait = coroutine.send(None)
    except StopIteration:
        return None
    return wait


def finish(coroutine: Coroutine[Wait, Any, Any], state: Any) -> None:
    """Run to the end, and answer each call at once."""
    result = None
    while wait := advance(coroutine, result):
        result = wait.answer(state)
