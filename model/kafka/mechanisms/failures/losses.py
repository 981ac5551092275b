"""The bound `losses`, on the crashes that lose records, and both it and `crashes` under a custom crash rule."""

from __future__ import annotations

import functools
from dataclasses import replace
from typing import Any

from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import is_user_rule
from tidegauge.model.kafka.core.state import Offset, Replica, State
from tidegauge.model.language import Range, Truth, any_of, require, where
from tidegauge.model.language._internal.sizeless import is_same
from tidegauge.model.language.marks import ActionFunction


def allow_losses(state: State, *, losses: int) -> None:
    state.losses_left = losses


def count_loss(state: State, replica: Replica, kept: Offset) -> None:
    is_lost = kept < state.replicas[replica].log.length
    _spend(state, is_lost)


def _spend(state: State, is_lost: Truth) -> None:
    require(~is_lost | (state.losses_left > 0))
    state.losses_left = where(is_lost, state.losses_left - 1, state.losses_left)


def _counting(crash: ActionFunction, *, limits_crashes: bool, limits_losses: bool) -> ActionFunction:
    """A custom crash counts as one unless it does the counting itself, and as a loss whenever it shortens a log."""

    @functools.wraps(crash.function)
    def counted(state: State, *parameters: Any, **rules: Any) -> Any:
        logs = [(state.replicas[replica].log, state.replicas[replica].log.length) for replica in state.replicas]
        crashes_left = state.crashes_left
        result = crash.function(state, *parameters, **rules)
        if limits_crashes and is_same(state.crashes_left, crashes_left):
            require(crashes_left > 0)
            state.crashes_left = crashes_left - 1
        if limits_losses:
            _spend(state, any_of(log.length < before for log, before in logs))
        return result

    return replace(crash, function=counted)


def install(model: Model) -> None:
    is_custom = is_user_rule(model.features.crash)
    # Released specs with a custom crash had to leave `losses` at 0, which therefore sets no limit on one.
    # A spec that states losses = 0 for a rule that loses records is refused.
    limits_losses = model.features.takes_losses and not (is_custom and model.bounds.losses == 0)
    if limits_losses:
        model.variables(losses_left=(Range(0, model.bounds.losses), "How many more crashes may lose records."))
        model.on("start", allow_losses)
    if is_custom:
        # Likewise, a rule that does not count its crashes needs no bound `crashes`, and a stated 0 is refused.
        counted = _counting(
            model.rule("crash"), limits_crashes=bool(model.bounds.crashes > 0), limits_losses=limits_losses
        )
        model.replace(model.rule("crash"), counted)
    elif limits_losses:
        model.on("power_loss", count_loss)
