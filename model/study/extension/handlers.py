"""Calls the functions (handlers) that plugins attach to events and actions of the Kafka model.

Say that a user wants to count commits, and attaches a handler to the hook "commit". When the model reaches
`hook("commit", state, leader, offset)`, the handler is called with those arguments, and its assignments become part of
the same atomic step. This happens while actions are translated to formulas (staged), and not during the search.

`hook` finds the handlers of an event, and `as_step_of` those before and after an action. Both pass them to `handle`,
which decides when they run, and `run_handler` makes the call. A handler normally runs at once, but an action can make
users' (custom) handlers wait, so that they do not see a half-updated state:

    with Unfinished() as writing:
        ...             # append a record, which reaches the hook "append"
    ...                 # give that record its key
    writing.finish()    # only now do the users' handlers run

The step that is being staged is a draft, which `draft_of` returns; its argument is only for error messages. The draft's
dict `mechanisms` holds the handlers, and the model's settings and replaceable functions (rules).
"""

from __future__ import annotations

import functools
from collections.abc import Callable, Iterator
from contextlib import contextmanager, nullcontext
from typing import Any, Final, cast

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.layout import PASSED, SELECTED
from tidegauge.model.kafka.truncation.loading import is_custom
from tidegauge.model.language.marks import Function
from tidegauge.model.language.plain.files import name_branch_statements
from tidegauge.model.language.scalars import Truth, as_truth
from tidegauge.model.language.signature import mechanisms_for
from tidegauge.model.language.staging.conditional import only_if, unless_it_needs_its_guard
from tidegauge.model.language.staging.draft import draft_of
from tidegauge.model.language.values.sizeless import is_false
from tidegauge.model.study.extension.context import Shipped, with_rules
from tidegauge.model.user_code import definition

#: What the handlers of each hook are called with. `own` is the state of one replica.
HOOKS: Final = {
    "start": ("state",),
    "produce": ("state", "leader", "record", "offset"),
    "append": ("state", "replica", "offset"),
    "commit": ("state", "leader", "offset"),
    "fetch": ("state", "follower", "leader"),
    "fetch_offset": ("state", "follower", "leader", "offset"),
    "fetch_response": ("state", "follower", "leader", "has_record"),
    "truncate": ("own",),
    "become_leader": ("state", "replica"),
    "become_follower": ("state", "replica"),
    "elect": ("state", "replica"),
    "leaderless": ("state", "last_leader"),
    "power_loss": ("state", "replica", "kept"),
    "crash": ("state", "replica"),
    "stop": ("state", "replica"),
    "forget": ("own",),
    "restart": ("state", "replica"),
}

#: The function of each `@event`.
EVENTS: Final[dict[str, Function]] = {}


BEFORE: Final = "before"
AFTER: Final = "after"
#: The next two names are keys of `mechanisms`. This entry maps (`BEFORE` or `AFTER`, action, number of arguments) to
#: the users' handlers, each with the number of arguments that it takes.
OF_ACTIONS: Final = "_action_handlers"
#: Inside `with Unfinished()`, this entry has the queued calls.
_HELD: Final = "_held"

#: These handlers must see the state before their event, so they are never queued.
_AHEAD_OF_EVENT: Final = (BEFORE, "fetch", "power_loss")


def hook(name: str, *arguments: Any, **rules: object) -> None:
    """Run the handlers of a hook. They may also request the given `rules`."""
    draft = draft_of(f"the hook {name}")
    installed: Any = draft.mechanisms.get("hooks")
    note_reached(name)
    for handler in installed[name] if installed else ():
        handle(name, handler, *arguments, **rules)
    # The draft normally objects if a value is overwritten before it is read. Around handlers, that is intended.
    draft.allow_overwriting()


def note_reached(name: str) -> None:
    """Record that the event occurs in this model, so that handlers which never run can be pointed out."""
    # `SELECTED` is the key of the features that this variant of Kafka has.
    variant: Any = draft_of(name).mechanisms.get(SELECTED)
    if variant is not None:
        variant.wiring.reached.add(name)


def event(name: str) -> Callable[[Shipped], Shipped]:
    """Mark a function as the built-in behaviour of an event. The function must end by calling `hook(name, …)`."""

    def mark(function: Shipped) -> Shipped:
        @functools.wraps(function)
        def happen(*arguments: Any, **details: Any) -> None:
            draft_of(name).allow_overwriting()
            function(*arguments, **details)

        EVENTS[name] = happen
        return cast(Shipped, happen)

    return mark


def run_handler(handler: Function, *arguments: Any, **rules: object) -> None:
    """Run a function as part of the step being staged. It may overwrite what the step has assigned. The given `rules`
    apply to it and to the handlers that it reaches."""
    draft = draft_of(handler.__name__)
    draft.allow_overwriting()
    result = None
    # Handlers also hear of the events that led to the initial state, such as the first election. Those cannot be
    # refused, so `require` is ignored. If `require(n > 0); n -= 1` then goes out of range, the handler is undone.
    may_fail = draft.ignores_guards and is_custom(handler)
    # Add `rules` to `draft.mechanisms` for this call, and hide what the caller has overridden by `passing`. The handler
    # gets the entries that it names as keyword parameters.
    with with_rules(**rules, **{PASSED: {}}), unless_it_needs_its_guard() if may_fail else nullcontext():
        result = handler(*arguments, **mechanisms_for(handler, draft.mechanisms))
    if result is not None:
        what = f"the result of {handler.__name__} is ignored"
        branch = name_branch_statements(definition(handler))
        instead = f"Return nothing. To change the state in some cases only, write {branch}"
        raise ModelError(what, where=definition(handler), instead=instead)
    draft.allow_overwriting()


def handle(point: str, handler: Function, *arguments: Any, **rules: object) -> None:
    """Run the handler of a hook, or of `BEFORE` or `AFTER` an action, unless it has to wait."""
    waiting_calls: Any = draft_of(handler.__name__).mechanisms.get(_HELD)
    if waiting_calls is not None and is_custom(handler) and point not in _AHEAD_OF_EVENT:
        # The extra `rules` are not kept. The model passes only private ones, which are not meant for users' handlers.
        waiting_calls.append((point, handler, arguments))
    else:
        run_handler(handler, *arguments, **rules)


class Unfinished:
    """The first part of an event. Custom handlers that are reached inside `with` wait for `finish`."""

    def __init__(self) -> None:
        self._held: list[tuple[str, Function, tuple[Any, ...]]] = []
        self._scope = with_rules(**{_HELD: self._held})

    def __enter__(self) -> Unfinished:
        self._scope.__enter__()
        return self

    def __exit__(self, *raised: Any) -> None:
        self._scope.__exit__(*raised)

    def finish(self, name: str | None = None) -> None:
        """Run the waiting handlers of one hook, or all."""
        due_calls = [call for call in self._held if name in (None, call[0])]
        self.cancel(name)
        # Go through `handle`, so that an enclosing `Unfinished` can queue the calls again.
        for point, handler, arguments in due_calls:
            handle(point, handler, *arguments)

    def cancel(self, name: str | None) -> None:
        """Forget the waiting handlers of a hook whose event has been undone."""
        self._held[:] = [call for call in self._held if name not in (None, call[0])]


def announce(name: str, *arguments: Any, when: Truth | bool = True) -> None:
    """Tell only the users' handlers of an event, in the states where `when` holds.

    This replaces `hook` where the caller has already done the work of the built-in handlers, as when a whole log is
    replaced and each offset counts as an "append". The handlers run at once even inside `Unfinished`, whose queue
    cannot store a condition.
    """
    installed: Any = draft_of(name).mechanisms.get("hooks", {})
    condition = as_truth(when)
    for handler in filter(is_custom, installed.get(name, ())):
        if not is_false(condition):
            note_reached(name)
            with only_if(condition):
                run_handler(handler, *arguments)


def is_handled(name: str) -> bool:
    """Whether the hook has a handler."""
    installed: Any = draft_of(name).mechanisms.get("hooks", {})
    return bool(installed.get(name))


def has_handlers(action: str) -> bool:
    """Whether a user has attached a handler before or after this action."""
    installed: Any = draft_of(action).mechanisms.get(OF_ACTIONS, {})
    return any(name == action for _, name, _ in installed)


@contextmanager
def as_step_of(action: str, *arguments: Any) -> Iterator[None]:
    """Run the users' handlers of another action around the block, because the block does that action's job.

    For example, a request that removes several followers must trigger the handlers of `propose_shrink` too.
    """
    installed: Any = draft_of(action).mechanisms.get(OF_ACTIONS, {})
    # Keep the order of the action itself, where each handler wraps those that were attached before it.
    for handler, argument_count in reversed(installed.get((BEFORE, action, len(arguments)), ())):
        handle(BEFORE, handler, *arguments[:argument_count])
    yield
    for handler, argument_count in installed.get((AFTER, action, len(arguments)), ()):
        handle(AFTER, handler, *arguments[:argument_count])
