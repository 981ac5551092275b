"""Hides a user's variables from Kafka's pictures and sentences, which would take them for Kafka's of the same name."""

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
        return SimpleNamespace(**{name: each for name, each in vars(record).items() if prefix + name not in custom})

    state = part(state, "")
    state.quorum = part(state.quorum, "quorum.")
    state.replicas = {name: part(own, "replicas.") for name, own in state.replicas.items()}
    return state


def told_without(custom: Collection[str], action: Action) -> Action:
    """For an action that has Kafka's sentence and arrows."""
    if not custom:
        return action
    describe, draws = (each and partial(_told, each, custom) for each in (action.describe, action.draws))
    return replace(action, describe=describe, draws=draws)


def _told(function: Any, custom: Collection[str], /, *states: Snapshot, **parameters: Any) -> Any:
    return function(*(shipped(each, custom) for each in states), **parameters)
