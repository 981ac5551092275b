"""Recovers, for a printed trace, which epoch a follower asked about and what the leader answered.

A truncation is a single step, so no variable stores these values. They are found by running the truncation policy (the
functions that decide the question and the answer) again on the state before the step.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from tidegauge.model.kafka.display.replication import WITH_LOOKUP
from tidegauge.model.kafka.layout import view_state
from tidegauge.model.language import Protocol
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.parts import Action
from tidegauge.model.language.show import Snapshot


def with_lookup(action: Action, protocol: Protocol, rules: Mapping[str, Any]) -> Action:
    """The action, with those values in its sentence and arrows if it exchanges them."""

    def bound(function: Any) -> Any:
        return partial(function, _lookup=partial(_lookup, protocol, rules)) if function in WITH_LOOKUP else function

    return replace(action, describe=bound(action.describe), draws=bound(action.draws))


def _lookup(protocol: Protocol, rules: Mapping[str, Any], before: Snapshot, follower: str, leader: str) -> list[int]:
    """Return the requested epoch, and the response's epoch and end offset.

    The policy is run on a symbolic state, and the resulting expressions are evaluated on the values in `before`.
    """
    policy = rules["truncation_policy"]
    with view_state(protocol, rules) as state:
        replicas = {repr(name): state.replicas[name] for name in state.replicas}
        asked_epoch = policy.epoch_asked_by(replicas[follower])
        end = policy.answered_by(replicas[leader], asked_epoch)
    inputs = {f"replicas[{leader}].log.length": len(before.replicas[leader].log)}  # all that a policy is given
    for name in (follower, leader):
        inputs |= {
            f"replicas[{name}].epoch_cache[{epoch}]": start
            for epoch, start in before.replicas[name].epoch_cache.items()
        }
    # The policy reads no other cell, so any value will do for those.
    codes = tuple(
        cell.domain.code_of(inputs[str(cell.path)]) if str(cell.path) in inputs else cell.domain.low
        for cell in protocol.cells
    )
    return [
        value if isinstance(value, int) else evaluate(value.expr, codes)
        for value in (asked_epoch, end.epoch, end.end_offset)
    ]
