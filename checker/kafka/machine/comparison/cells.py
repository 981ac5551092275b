"""Helpers with which this package inspects the state and the steps of a Kafka state machine. Verdicts rely on them.

A state is a tuple of small integers, called cells: `replicas[A].up` is one cell, and a log is several. A step has a
guard and updates, which are expressions over the cells of the state before it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator

from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Cell, Protocol, Step, Update


def cells_of(protocol: Protocol, variable: str) -> list[Cell]:
    """Return the cells of a variable. For `replicas.up`, that is one for each broker."""
    # `_variable` is the cell's path without its keys and indices.
    return [cell for cell in protocol.cells if cell.path._variable == variable]


def cells_read_by_any(roots: Iterable[ex.Expr]) -> set[int]:
    """Return the numbers of the cells that any of these expressions reads."""
    return {node.value for node in ex.walk(roots) if node.op is ex.Op.READ}


def reset_value(cell: Cell) -> ex.Expr:
    """Return the value that a cell has after a reset: None, 0 or False."""
    return ex.constant(cell.domain.low, cell.domain.sort)


def is_any_set(cells: Collection[Cell]) -> ex.Expr:
    """Return the condition that one of the cells is above its lowest value."""
    return ex.disjunction(ex.negate(ex.equal(cell.read(), reset_value(cell))) for cell in cells)


def assignments_of(step: Step | None) -> dict[int, ex.Expr]:
    """Return the new value of each cell that the step assigns, by the cell's number. None assigns nothing."""
    return {update.cell: update.value for update in step.updates} if step else {}


def list_assigning_updates(protocol: Protocol, step: Step) -> Iterator[Update]:
    """Yield the updates that can change a cell. A failed `assert` gives other cells a value outside their domain."""
    for update in step.updates:
        cell = protocol.cells[update.cell]
        _, signal, rest = update.value.args if update.value.op is ex.Op.IF else (None, update.value, cell.read())
        if not (update.errors and rest is cell.read() and signal.is_constant and signal.value < cell.domain.low):
            yield update


def value_after(step: Step | None, cell: Cell) -> ex.Expr:
    """Return a cell's value after the step, in terms of the state before it."""
    return assignments_of(step).get(cell.number, cell.read())


def has_no_error(step: Step) -> ex.Expr:
    """Return the condition that the step raises no model error. Callers may assume so, since a check reports one."""
    # Each update lists its possible errors, as pairs that begin with the condition under which the error occurs.
    return ex.conjunction(ex.negate(error) for update in step.updates for error, _ in update.errors)
