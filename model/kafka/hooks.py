"""Hooks: named points in the actions at which mechanisms add guards and updates to the same step."""

from __future__ import annotations

from functools import partial
from typing import Any

from tidegauge.model.study.extension import handlers
from tidegauge.model.study.extension.context import with_rules
from tidegauge.model.study.extension.handlers import HOOKS, run_handler

__all__ = ["HOOKS", "fire", "run_handler"]


def fire(hook: str, *arguments: Any, **rules: object) -> None:
    """For a custom action: do what the model does at a hook, and run its handlers. They may also request `rules`."""
    with with_rules(**rules):
        handlers.EVENTS.get(hook, partial(handlers.hook, hook))(*arguments)
