"""Undoes the shortcuts in a machine's crashes, for `undoing.py`: what a crash keeps, and when one may happen."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import stage_assignment
from tidegauge.checker.kafka.machine.comparison.cells import assignments_of, cells_of, value_after
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.rewriting import add_variable, with_values
from tidegauge.checker.kafka.machine.originals.description import Role
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Map
from tidegauge.model.language.protocol import Condition, Protocol
from tidegauge.model.language.staging.step_invariants import substitute_cells

_FLOOR: Final = "log_start__on_disk"
_LOWERING: Final = "crash__lower_log_start"


def limit_log_start(pair: MachinePair, variant: Protocol) -> Protocol:
    """Let a crash bring back only records that were deleted. Padding never returns, since it was never stored."""
    starts = pair.list_cells(Role.LOG_START)
    brokers = cells_of(variant, "replicas.leader")[0].domain.without_none
    variant = add_variable(variant, _FLOOR, Map(brokers, starts[0].domain))
    floors, lengths, ups, marks = (
        cells_of(variant, name) for name in (_FLOOR, "replicas.log", "replicas.up", "replicas.clean")
    )
    steps = [*variant.steps]
    for start, floor, length, up, clean in zip(starts, floors, lengths, ups, marks, strict=True):
        for number, step in enumerate(steps):
            if step.action == _LOWERING or assignments_of(step).keys().isdisjoint(
                (start.number, up.number, clean.number)
            ):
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
    # `added_faults.py` has the step that lowers the log start, which a proof takes without this limit.
    for number, step in enumerate(steps):
        if step.action == _LOWERING:
            (broker,) = step.arguments
            is_stored = ex.less(floors[broker].read(), starts[broker].read())
            steps[number] = replace(step, guard=(*step.guard, Condition(is_stored, None)))
    return replace(variant, steps=tuple(steps))


def ignore_unassigned(pair: MachinePair, variant: Protocol) -> Protocol:
    """Let the limit on crashes count only the recovering brokers that are assigned."""
    flags = zip(cells_of(variant, "recovering"), stage_assignment(pair), strict=False)
    counted = {flag.number: ex.conjunction((flag.read(), is_assigned)) for flag, is_assigned in flags}
    steps = (
        replace(step, guard=tuple(Condition(substitute_cells(part.expr, counted), part.place) for part in step.guard))
        for step in variant.steps
    )
    return replace(variant, steps=tuple(steps))
