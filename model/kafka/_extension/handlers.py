"""When handlers run: in a step that is composed of others, in some states of a step only, and in the initial state.

A shipped handler is part of the event that it handles. A custom one runs once the event is finished.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka._extension.loader import is_custom
from tidegauge.model.language._internal.conditional import only_if, unless_it_needs_its_guard
from tidegauge.model.language._internal.draft import draft_of
from tidegauge.model.language._internal.sizeless import is_false
from tidegauge.model.language.marks import Function
from tidegauge.model.language.scalars import Truth, as_truth
from tidegauge.model.language.signature import mechanisms_for
from tidegauge.model.user_code import definition

BEFORE: Final = "before"
AFTER: Final = "after"
#: The rule that has the custom handlers of actions, by `BEFORE` or `AFTER`, action and number of arguments.
OF_ACTIONS: Final = "_action_handlers"
_HELD: Final = "_held"
_AHEAD_OF_EVENT: Final = (BEFORE, "fetch", "power_loss")


@contextmanager
def _with_rules(**rules: object) -> Iterator[None]:
    draft = draft_of("a handler")
    usual, draft.mechanisms = draft.mechanisms, {**draft.mechanisms, **rules} if rules else draft.mechanisms
    try:
        yield
    finally:
        draft.mechanisms = usual


def run_handler(handler: Function, *arguments: Any, **rules: object) -> None:
    """Run a function as part of the step being staged. It may overwrite what the step has assigned. The given `rules`
    apply to it and to the handlers that it reaches."""
    draft = draft_of(handler.__name__)
    draft.allow_overwriting()
    result, may_fail = None, draft.ignores_guards and is_custom(handler)
    with _with_rules(**rules), unless_it_needs_its_guard() if may_fail else nullcontext():
        result = handler(*arguments, **mechanisms_for(handler, draft.mechanisms))
    if result is not None:
        what, instead = f"the result of {handler.__name__} is ignored", "Write require(...) for a guard"
        raise ModelError(what, where=definition(handler), instead=instead)
    draft.allow_overwriting()


def handle(event: str, handler: Function, *arguments: Any, **rules: object) -> None:
    """Run the handler of a hook, or of `BEFORE` or `AFTER` an action, unless it has to wait."""
    held: Any = draft_of(handler.__name__).mechanisms.get(_HELD)
    if held is not None and is_custom(handler) and event not in _AHEAD_OF_EVENT:
        held.append((event, handler, arguments))
    else:
        run_handler(handler, *arguments, **rules)


class Unfinished:
    """The first part of an event. Custom handlers that are reached inside `with` wait for `finish`."""

    def __init__(self) -> None:
        self._held: list[tuple[str, Function, tuple[Any, ...]]] = []
        self._scope = _with_rules(**{_HELD: self._held})

    def __enter__(self) -> Unfinished:
        self._scope.__enter__()
        return self

    def __exit__(self, *raised: Any) -> None:
        self._scope.__exit__(*raised)

    def finish(self, hook: str | None = None) -> None:
        """Run the waiting handlers of one hook, or all."""
        due = [each for each in self._held if hook in (None, each[0])]
        self.cancel(hook)
        for event, handler, arguments in due:
            handle(event, handler, *arguments)

    def cancel(self, hook: str | None) -> None:
        """Forget the waiting handlers of a hook whose event has been undone."""
        self._held[:] = [each for each in self._held if hook not in (None, each[0])]


def announce(hook: str, *arguments: Any, when: Truth | bool = True) -> None:
    """Run the custom handlers of a hook, in the states where `when` holds. For an event whose effects on the variables
    of shipped mechanisms the caller has assigned itself."""
    installed: Any = draft_of(hook).mechanisms.get("hooks", {})
    condition = as_truth(when)
    for handler in filter(is_custom, installed.get(hook, ())):
        if not is_false(condition):
            with only_if(condition):
                run_handler(handler, *arguments)


def _has_handlers(action: str) -> bool:
    installed: Any = draft_of(action).mechanisms.get(OF_ACTIONS, {})
    return any(name == action for _, name, _ in installed)


@contextmanager
def as_step_of(action: str, *arguments: Any) -> Iterator[None]:
    """What is inside stands for a step of the action, and runs between its custom handlers."""
    installed: Any = draft_of(action).mechanisms.get(OF_ACTIONS, {})
    for handler, taken in reversed(installed.get((BEFORE, action, len(arguments)), ())):
        handle(BEFORE, handler, *arguments[:taken])
    yield
    for handler, taken in installed.get((AFTER, action, len(arguments)), ()):
        handle(AFTER, handler, *arguments[:taken])
