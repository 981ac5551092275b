"""Hides a user's variables from the functions that describe and draw Kafka's steps.

Those functions detect a feature by its variables. They would take a user's `quorum.fenced`, for example, as a sign of
the KRaft controller.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from functools import partial
from types import SimpleNamespace
from typing import Any

from tidegauge.model.language.parts import Action
from tidegauge.model.language.show import Snapshot


def shipped(state: Snapshot, custom: Collection[str]) -> Snapshot:
    """The state without the variables whose paths, such as `quorum.paused`, are in `custom`."""

    def part(record: Snapshot, prefix: str) -> Snapshot:
        return SimpleNamespace(**{name: value for name, value in vars(record).items() if prefix + name not in custom})

    state = part(state, "")
    state.quorum = part(state.quorum, "quorum.")
    state.replicas = {name: part(replica, "replicas.") for name, replica in state.replicas.items()}
    return state


def hide_custom_variables(custom: Collection[str], action: Action) -> Action:
    """Return the action with `describe` and `draws` functions that do not see the variables in `custom`."""
    if not custom:
        return action
    describe, draws = (
        function and partial(_call_on_shipped_state, function, custom) for function in (action.describe, action.draws)
    )
    return replace(action, describe=describe, draws=draws)


def _call_on_shipped_state(function: Any, custom: Collection[str], /, *states: Snapshot, **parameters: Any) -> Any:
    return function(*(shipped(state, custom) for state in states), **parameters)
