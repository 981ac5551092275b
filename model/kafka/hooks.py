"""Hooks: named points in the core actions at which mechanisms add guards and updates to the same step."""

from __future__ import annotations

from importlib import import_module
from typing import Any, Final

from tidegauge.model.errors import ModelError
from tidegauge.model.language.draft import draft_of
from tidegauge.model.language.marks import Function
from tidegauge.model.language.signature import mechanisms_for
from tidegauge.model.user_code import definition

#: What the handlers of each hook are called with. `own` is the state of one replica.
HOOKS: Final = {
    "start": ("state",),
    "produce": ("state", "leader", "record", "offset"),
    "append": ("state", "replica", "offset"),
    "commit": ("state", "leader", "offset"),
    "fetch": ("state", "follower", "leader"),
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


def fire(hook: str, *arguments: Any, **rules: object) -> None:
    """Run the handlers that the protocol being staged has for a hook. They may also request the given `rules`."""
    installed: Any = draft_of(f"the hook {hook}").mechanisms.get("hooks")
    if installed is None:  # a custom protocol that borrows Kafka's actions
        handlers = import_module("tidegauge.model.kafka.deprecated").handlers_for(hook, arguments[0])
    else:
        handlers = installed[hook]
    for handler in handlers:
        run_handler(handler, *arguments, **rules)


def run_handler(handler: Function, *arguments: Any, **rules: object) -> None:
    """Run a function as part of the step being staged. It may overwrite what the step has assigned."""
    draft = draft_of(handler.__name__)
    draft.allow_overwriting()
    if handler(*arguments, **mechanisms_for(handler, {**draft.mechanisms, **rules})) is not None:
        what, instead = f"the result of {handler.__name__} is ignored", "Write require(...) for a guard"
        raise ModelError(what, where=definition(handler), instead=instead)
    draft.allow_overwriting()
