"""Undoes the shortcuts in a machine's crashes, for `undoing.py`: what a crash keeps, and when one may happen."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any, Final

from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import stage_assignment
from tidegauge.checker.kafka.machine.comparison.cells import assignments_of, cells_of, is_any_set, value_after
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.rewriting import add_fault, add_variable, with_values
from tidegauge.checker.kafka.machine.originals.description import Role
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Map
from tidegauge.model.language.internal.step_invariants import substitute_cells
from tidegauge.model.language.protocol import Action, Cell, Condition, Parameter, Protocol, Step

_FLOOR: Final = "log_start__on_disk"


def lower_high_watermark(_pair: MachinePair, variant: Protocol) -> Protocol:
    """Let a crashed broker restart with any lower high watermark."""
    watermarks = cells_of(variant, "replicas.high_watermark")
    return _add_lowering(variant, watermarks, [is_any_set([cell]) for cell in watermarks], lambda _: {})


def lower_log_start(pair: MachinePair, variant: Protocol) -> Protocol:
    """Let a crash bring deleted records back, with their epochs. Padding never returns, since it was never stored."""
    starts = pair.list_cells(Role.LOG_START)
    brokers = cells_of(variant, "replicas.leader")[0].domain.without_none
    variant = add_variable(variant, _FLOOR, Map(brokers, starts[0].domain))
    floors, lengths, ups, marks = (
        cells_of(variant, name) for name in (_FLOOR, "replicas.log", "replicas.up", "replicas.clean")
    )
    steps = [*variant.steps]
    for start, floor, length, up, clean in zip(starts, floors, lengths, ups, marks, strict=True):
        for number, step in enumerate(steps):
            if assignments_of(step).keys().isdisjoint((start.number, up.number, clean.number)):
                continue
            new_start = value_after(step, start)
            is_emptied = ex.conjunction(
                (ex.less(start.read(), new_start), ex.equal(value_after(step, length), new_start))
            )
            is_written = (
                ex.less(length.read(), new_start),
                is_emptied if length.number in assignments_of(step) else ex.FALSE,
                value_after(step, clean),
                ex.conjunction((ex.negate(up.read()), value_after(step, up))),
                ex.less(new_start, floor.read()),
            )
            steps[number] = with_values(step, {floor: ex.choose(ex.disjunction(is_written), new_start, floor.read())})
    guards = [ex.less(floor.read(), start.read()) for floor, start in zip(floors, starts, strict=True)]
    return _add_lowering(replace(variant, steps=tuple(steps)), starts, guards, partial(_restore_epoch, variant))


def _restore_epoch(variant: Protocol, start: Cell) -> dict[Cell, ex.Expr]:
    """Return the epoch cache that also covers the record just below this log start."""
    epochs, cache = (
        [cell for cell in cells_of(variant, name) if cell.path.names[1] == start.path.names[1]]
        for name in ("replicas.log.epoch", "replicas.epoch_cache")
    )
    values = {}
    for epoch, entry in enumerate(cache):
        is_trimmed = ex.disjunction((ex.negate(is_any_set([entry])), ex.at_most(start.read(), entry.read())))
        values[entry] = entry.read()
        for offset, cell in enumerate(epochs):
            returns = (ex.equal(start.read(), ex.constant(offset + 1)), ex.equal(cell.read(), ex.constant(epoch)))
            values[entry] = ex.choose(ex.conjunction((*returns, is_trimmed)), ex.constant(offset), values[entry])
    return values


def _add_lowering(
    variant: Protocol, cells: Sequence[Cell], guards: Sequence[ex.Expr], adapt: Callable[[Cell], dict[Cell, ex.Expr]]
) -> Protocol:
    """Add a step that lowers a crashed broker's offset by one. `adapt` gives the step's other assignments."""
    field = cells[0].path.names[2]
    name = f"crash__lower_{field}"
    variables = (cells_of(variant, variable) for variable in ("replicas.up", "recovering"))
    steps = []
    for broker, (cell, is_possible, up, recovering) in enumerate(zip(cells, guards, *variables, strict=True)):
        guard = ex.conjunction((recovering.read(), ex.negate(up.read()), is_possible))
        step = Step(0, name, (broker,), (Condition(guard, None),), ())
        steps.append(with_values(step, {cell: ex.add(cell.read(), ex.constant(-1)), **adapt(cell)}))
    parameter = Parameter("replica", cells_of(variant, "replicas.leader")[0].domain.without_none)
    return add_fault(variant, Action(name, (parameter,), True, None, "", partial(_describe_lowering, field)), steps)


def _describe_lowering(field: str, _before: Any, after: Any, replica: Any) -> str:
    return f"{replica}'s checkpoint has only {field.replace('_', ' ')} {getattr(after.replicas[replica], field)}."


def ignore_unassigned(pair: MachinePair, variant: Protocol) -> Protocol:
    """Let the limit on crashes count only the recovering brokers that are assigned."""
    flags = zip(cells_of(variant, "recovering"), stage_assignment(pair), strict=False)
    counted = {flag.number: ex.conjunction((flag.read(), is_assigned)) for flag, is_assigned in flags}
    steps = (
        replace(step, guard=tuple(Condition(substitute_cells(part.expr, counted), part.place) for part in step.guard))
        for step in variant.steps
    )
    return replace(variant, steps=tuple(steps))
