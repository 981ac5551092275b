"""Finds the assignments that may make a false guard true, for the report of a stall. No verdict depends on this.

If `require(not decided)` is false, then `decided = False` may enable the step, and `decided = True` never can.
"""

from __future__ import annotations

from collections.abc import Sequence

from tidegauge.checker.core.trace.reason import find_deciding_cells
from tidegauge.model.language.expr import FALSE, Expr, constant
from tidegauge.model.language.protocol import Cell, Protocol, State, Step, Update
from tidegauge.model.language.staging.step_invariants import substitute_cells


def find_enabling_updates(
    protocol: Protocol, steps: Sequence[Step], false_conditions: Sequence[Expr], state: State
) -> list[tuple[Step, Update]]:
    """Return the updates of these steps that may help to make one of the conditions true, each with its step."""
    cells_by_condition = {condition: find_deciding_cells(condition, state) for condition in false_conditions}
    return [
        (step, update)
        for step in steps
        for update in step.updates
        if any(
            update.cell in cells and _may_make_true(update, protocol.cells[update.cell], condition, state)
            for condition, cells in cells_by_condition.items()
        )
    ]


def _may_make_true(update: Update, cell: Cell, condition: Expr, state: State) -> bool:
    """Whether the update, perhaps repeated, can give its cell a new value with which the condition may hold.

    Other cells may have any value, since other steps can change them first.
    """
    value = constant(state[cell.number], cell.domain.sort)
    seen_values = set()
    while value.is_constant and value.value in cell.domain.codes() and value not in seen_values:
        seen_values.add(value)
        value = substitute_cells(update.value, {cell.number: value})
        if value not in seen_values and substitute_cells(condition, {cell.number: value}) is not FALSE:
            return True
    return False
