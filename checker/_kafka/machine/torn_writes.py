"""Finds a step with two writes to disk. A real broker can crash between them, but the machine never does."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from tidegauge.checker._kafka.machine.assignment_order import list_assignments
from tidegauge.checker._kafka.machine.cells import assignments_of, cells_of
from tidegauge.checker._kafka.machine.fault_model import FaultModel
from tidegauge.checker._kafka.machine.original import MachinePair, declared_name
from tidegauge.checker._kafka.machine.originals.description import Role
from tidegauge.checker._kafka.machine.relevance import find_relevant_cells
from tidegauge.checker._kafka.machine.simple_invariants import is_possible
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Cell, Step

#: All that a step does to these counts as one write, as it does in the originals.
_LOG_VARIABLES: Final = ("replicas.log", "replicas.log_start", "replicas.epoch_cache")
#: Any broker can copy the second variable to the first in a step of its own, so the machine has that state anyway.
_COPIES: Final = {Role.FLUSHED: "replicas.log", Role.CHECKPOINT: "replicas.high_watermark"}


class _Write(NamedTuple):
    broker: str
    #: The variable and the statement that assigns it, or None for the log.
    target: tuple[str, SourceLocation | None] | None
    happens: ex.Expr


def find_writes_that_can_tear(pair: MachinePair) -> Iterator[tuple[Step, list[Cell]]]:
    """Yield each write to disk that follows another write of the same broker in its step."""
    disk_cells = _list_disk_cells(pair)
    cells_beside_log = {number for number in disk_cells if declared_name(pair.copy.cells[number]) not in _LOG_VARIABLES}
    flushes = pair.list_cells(Role.FLUSHED)
    sources = {
        cell: source
        for role, variable in _COPIES.items()
        for cell, source in zip(pair.list_cells(role), cells_of(pair.copy, variable), strict=False)
    }
    for step in pair.copy.steps:
        if cells_beside_log.isdisjoint(assignments_of(step)) or pair.copy.action_named[step.action]._is_fault:
            continue
        values: dict[Cell, ex.Expr] = {}
        writes: list[_Write] = []
        for assignment in list_assignments(pair.copy, step):
            cell, value = pair.copy.cells[assignment.cell], assignment.value
            if cell.number not in disk_cells:
                continue
            broker = cell.path.names[1]
            target = (declared_name(cell), assignment.place) if cell.number in cells_beside_log else None
            old_value = values.get(cell, cell.read())
            values[cell] = value
            # A truncation lowers the flushed offset, which is no further write.
            happens = ex.less(old_value, value) if cell in flushes else ex.negate(ex.equal(old_value, value))
            others = (write.happens for write in writes if write.broker == broker and write.target != target)
            has_written = ex.disjunction(others)
            if has_written is not ex.FALSE and is_possible(pair.copy, step.enabled, has_written, happens):
                yield step, [cell]
            is_copy = ex.equal(value, sources[cell].read()) if cell in sources else ex.FALSE
            writes.append(_Write(broker, target, ex.conjunction((happens, ex.negate(is_copy)))))


def _list_disk_cells(pair: MachinePair) -> set[int]:
    """Return what brokers keep on disk, apart from history and the high watermark, which the harsher crash lowers."""
    variables = {*_LOG_VARIABLES, *pair.base.list_variables(Role.FLUSHED, Role.CHECKPOINT, Role.DISK)}
    variables.update(FaultModel(pair).durable_variables())
    variables = {name for name in variables if name.startswith("replicas.")} - {"replicas.high_watermark"}
    return {number for number in find_relevant_cells(pair) if declared_name(pair.copy.cells[number]) in variables}
