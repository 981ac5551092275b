"""Derives the history variable `visible` as 0.6.0 did, since its traces and checkpoints have that variable.

Today a step's commits are read off the high watermarks. In that release, an offset without an entry gets the last
record that `acknowledged` has there. A proof for all sizes checks by SAT that the two functions here agree.
"""

from __future__ import annotations

from dataclasses import replace
from functools import wraps
from typing import Any

from tidegauge.checker.kafka.machine.comparison.cells import cells_of, reset_value, value_after
from tidegauge.checker.kafka.machine.proofs.visible import VISIBLE
from tidegauge.model.language import copy_of, maximum, where
from tidegauge.model.language import expr as ex
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import Protocol, Step, Update


def replace_visible_updates(machine: Protocol) -> Protocol:
    """Do so at fixed bounds."""
    offsets = {cell.number: offset for offset, cell in enumerate(cells_of(machine, VISIBLE))}
    acknowledged = cells_of(machine, "acknowledged")

    def replace_update(step: Step, update: Update) -> Update:
        if update.cell not in offsets:
            return update
        cell = machine.cells[update.cell]
        record = reset_value(cell)
        for number, acknowledgement in enumerate(acknowledged):
            is_at_offset = ex.equal(value_after(step, acknowledgement), ex.constant(offsets[update.cell]))
            record = ex.choose(is_at_offset, ex.constant(number), record)
        return replace(update, value=ex.choose(ex.equal(cell.read(), reset_value(cell)), record, cell.read()))

    def replace_step(step: Step) -> Step:
        return replace(step, updates=tuple(replace_update(step, update) for update in step.updates))

    return replace(machine, steps=tuple(map(replace_step, machine.steps))) if offsets else machine


def replace_symbolic_updates(action: ActionFunction) -> ActionFunction:
    """Do so with unknown bounds, for an action that updates `visible` in today's way."""

    @wraps(action.function)
    def step(state: Any, *arguments: Any, **rules: Any) -> None:
        visible = copy_of(state.visible)
        action.function(state, *arguments, **rules)
        offsets = state.acknowledged

        def entry(offset: Any, old: Any) -> Any:
            last_record = maximum(where(offsets[record] == offset, record, -1) for record in offsets)
            return where(old.is_none, last_record, old)

        if state.visible._term is not visible._term:
            state.visible = visible.mapped(entry)

    return replace(action, function=step)
