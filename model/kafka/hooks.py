"""Hooks: named points in the core actions at which mechanisms add guards and updates to the same step."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Final

from tidegauge.model.kafka._extension.bundles import passed_on
from tidegauge.model.kafka._extension.handlers import handle, run_handler
from tidegauge.model.language._internal.draft import draft_of
from tidegauge.model.language.marks import Function

__all__ = ["HOOKS", "fire", "run_handler"]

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

#: The handlers of a hook in a custom protocol that borrows Kafka's actions. The compatibility code supplies them.
_without_model: Callable[[str, Any], list[Function]] = NotImplemented


def fire(hook: str, *arguments: Any, **rules: object) -> None:
    """Run the handlers that the protocol being staged has for a hook. They may also request the given `rules`."""
    installed: Any = draft_of(f"the hook {hook}").mechanisms.get("hooks")
    with passed_on(hook, *arguments, **rules):
        for handler in _without_model(hook, arguments[0]) if installed is None else installed[hook]:
            handle(hook, handler, *arguments, **rules)
