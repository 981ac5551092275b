"""Ends a step where the order of its lines shows that a broker waits for another actor.

A wait and a default that the answer overrides can have the same text. Both count as a wait, so that no missing timeout
passes. The report tells the user how to write the default instead.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker._core.trace.stuck import conjuncts
from tidegauge.checker._kafka.machine.comparison.cells import cells_of, cells_read_by_any, reset_value, value_after
from tidegauge.checker._kafka.machine.comparison.in_flight import sends_isr_request
from tidegauge.checker._kafka.machine.comparison.pair import declared_name
from tidegauge.checker._kafka.machine.comparison.rewriting import with_values
from tidegauge.checker._kafka.machine.originals.description import CONTROLLER, ActionKind
from tidegauge.compat._guessing.assignment_order import Assignment
from tidegauge.compat._guessing.parties import Parties
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.step_invariants import substitute_cells
from tidegauge.model.language.protocol import Cell, Condition, Step

_RESET_VARIABLES: Final = ("replicas.positions", "replicas.proposal")


def cut_while_waiting(parties: Parties, step: Step, broker: str, requester: str | None) -> Iterator[Step]:
    """Yield the step up to each use of another actor at which a variable has a value that it does not keep.

    Such a value, as that of a flag for a request in flight, has a purpose only if the step can end there. A broker
    that answers a request does not wait to read the requester's variables, since those came with the request.
    """
    start = replace(step, updates=())
    others = parties.actors - {broker}
    log_restart = parties.find_log_restart(step, others)
    values: dict[Cell, ex.Expr] = {}
    flags: set[int] = set()
    was_waiting = ex.FALSE
    for assignment in parties.get_assignments(step):
        author = parties.find_author(step, assignment.cell)
        reads_answer = parties.is_owned_by(others - {requester}, assignment.cells_just_read)
        if author in others or assignment is log_restart or reads_answer:
            signs = flags | parties.length_cells if author in others else flags
            is_waiting = _build_wait_condition(parties, step, broker, values, signs)
            if is_waiting is not was_waiting and parties.is_possible(step.enabled, is_waiting):
                yield with_values(replace(start, guard=(*step.guard, Condition(is_waiting, None))), values)
            was_waiting = is_waiting
        if author == broker:
            values[parties.pair.copy.cells[assignment.cell]] = assignment.value
            is_new = assignment.cell in parties.new_cells
            if is_new and not _is_part_of_truncation(parties, step, assignment, log_restart):
                flags.add(assignment.cell)
        elif author:
            start = parties.leave_out(step, {broker})


def cut_before_asking(parties: Parties, step: Step, broker: str, other: str | None) -> Iterator[Step]:
    """Yield a new action's step up to where the broker, on any branch, has acted and first turns to the other."""
    log_restart = parties.find_log_restart(step, {other})
    # The guards of an ISR request stand for its refusal, and ask nothing.
    guards_ask = other != CONTROLLER or sends_isr_request(parties.pair, step) is ex.FALSE
    # A registration changes the original's variables of other brokers only to stand for a comparison of broker epochs.
    changes_ask = other == CONTROLLER or parties.pair.as_registration(step) is step
    values: dict[Cell, ex.Expr] = {}
    has_acted = has_asked = ex.FALSE
    for index, assignment in enumerate(parties.get_assignments(step)):
        number, value, condition, cells_read, cells_just_read, *_ = assignment
        author = parties.find_author(step, number)
        is_message = changes_ask or (author == other and number in parties.new_cells & parties.relevant_cells)
        is_comparison = not is_message and parties.owners.get(number) not in (broker, CONTROLLER)
        if is_comparison:
            # Nor does it ask for what it reads to make such a change, apart from stored data and new variables.
            cells_just_read = parties.list_inputs(assignment) - (
                cells_read - parties.stored_cells - parties.early_cells
            )
        has_answer = (author == other and is_message) or assignment is log_restart
        has_answer |= parties.is_owned_by({other}, cells_just_read & cells_read)
        if has_answer or (guards_ask and parties.is_owned_by({other}, cells_just_read)):
            # A test of the answer says nothing on whether the broker asks.
            asks = ex.conjunction(
                part for part in conjuncts(condition) if not parties.is_owned_by({other}, ex.cells_read(part))
            )
            is_first = ex.conjunction((asks, has_acted, ex.negate(has_asked)))
            if is_first is not ex.FALSE and parties.is_possible(step.enabled, is_first):
                start = replace(step, guard=(*step.guard, Condition(is_first, None)), updates=())
                yield with_values(start, values if changes_ask else add_resets(parties, step, broker, values, index))
            has_asked = ex.disjunction((has_asked, asks)) if has_answer else has_asked
        values[parties.pair.copy.cells[number]] = value
        if author == broker and number in parties.relevant_cells:
            has_acted = ex.disjunction((has_acted, condition))
        elif author and is_message and number in parties.relevant_cells:  # what follows is that actor's doing
            has_acted = ex.conjunction((has_acted, ex.negate(condition)))


def cut_before_download(parties: Parties, step: Step, broker: str) -> Iterator[Step]:
    """If the broker replaces records of its log, yield the step up to each download that follows the discard.

    A download is a read of another's variables before the log is refilled, or of a new one, such as a snapshot, at any
    time. An earlier answer is no excuse, since it need not have held that data. Records from a new variable of the
    controller need no discard: their download can fail after anything that the broker does.
    """
    (length,) = parties.list_own_cells(broker, "replicas.log")
    final_length = value_after(step, length)
    needs_records = ex.TRUE
    if step.action in parties.pair.original.action_named:  # `restart_log` only pads the log up to its start
        log_starts = parties.list_own_cells(broker, "replicas.log_start")
        needs_records = ex.conjunction(ex.less(value_after(step, log_start), final_length) for log_start in log_starts)
    values: dict[Cell, ex.Expr] = {}
    is_replaced = has_acted = ex.FALSE
    for index, assignment in enumerate(parties.get_assignments(step)):
        number, value, condition, *_ = assignment
        current_length = values.get(length, length.read())
        if foreign_cells := {
            cell for cell in parties.list_inputs(assignment) if parties.owners.get(cell, broker) != broker
        }:
            waits = is_replaced
            lacks_records = ex.conjunction((needs_records, ex.less(current_length, final_length)))
            if foreign_cells.isdisjoint(parties.new_cells):
                waits = ex.conjunction((waits, lacks_records))
            elif parties.is_owned_by({CONTROLLER}, foreign_cells & parties.new_cells):
                waits = ex.disjunction((waits, ex.conjunction((has_acted, lacks_records))))
            if waits is not ex.FALSE and parties.is_possible(step.enabled, waits):
                start = replace(step, guard=(*step.guard, Condition(waits, None)), updates=())
                yield with_values(start, add_resets(parties, step, broker, values, index))
        if number == length.number:
            discards = ex.conjunction((ex.less(value, current_length), ex.less(value, final_length)))
            is_replaced = ex.disjunction((is_replaced, discards))
        if parties.owners.get(number) == broker and number in parties.relevant_cells:
            has_acted = ex.disjunction((has_acted, condition))
        values[parties.pair.copy.cells[number]] = value


def add_resets(parties: Parties, step: Step, broker: str, values: dict[Cell, ex.Expr], end: int) -> dict[Cell, ex.Expr]:
    """Add to the values at this index the later resets, in states in which the broker has a new epoch by then.

    A reset does not count if it may depend on the lost message. Its formula need not show that, since a comparison of
    a copy with its source is simplified away. So none counts once the step has read a variable that the message sets.
    """
    if broker == CONTROLLER:
        return values
    (up,) = parties.list_own_cells(broker, "replicas.up")
    is_up = values.get(up, ex.FALSE)
    if is_up is ex.FALSE or parties.is_possible(step.enabled, up.read()):
        return values
    resets: dict[Cell, ex.Expr] = {}
    lost_cells: set[int] = set()
    for assignment in parties.get_assignments(step)[end:]:
        if lost_cells & parties.list_inputs(assignment):
            break
        uses_answer = _depends_on_answer(parties, broker, assignment.value)
        if not uses_answer and _compares_broker_epochs(parties, step, assignment):
            cell = parties.pair.copy.cells[assignment.cell]
            resets[cell] = ex.choose(is_up, assignment.value, values.get(cell, cell.read()))
        elif uses_answer or assignment.cell not in parties.stored_cells:  # a discard is no sign of an answer
            lost_cells.add(assignment.cell)
    return values | resets


def _depends_on_answer(parties: Parties, broker: str, value: ex.Expr) -> bool:
    """Whether the value needs a variable that the broker does not own, apart from those that registrations use."""
    cells = (parties.pair.copy.cells[number] for number in ex.cells_read(value))
    numbers = {cell.number for cell in cells if not declared_name(cell).startswith(_RESET_VARIABLES)}
    reads_new_variable = any(parties.owners.get(number) != broker for number in numbers & parties.new_cells)
    return reads_new_variable or parties.is_owned_by(parties.actors - {broker, CONTROLLER}, numbers)


def _compares_broker_epochs(parties: Parties, step: Step, assignment: Assignment) -> bool:
    """Whether the assignment only resets what a registration of the original resets, which needs no message."""
    cell = parties.pair.copy.cells[assignment.cell]
    if cell.path._variable not in ("replicas.positions", "replicas.proposal.stands"):
        return False
    differences = (ex.negate(ex.equal(assignment.value, value)) for value in (cell.read(), reset_value(cell)))
    return not parties.is_possible(step.enabled, *differences)


def _is_part_of_truncation(
    parties: Parties, step: Step, assignment: Assignment, log_restart: Assignment | None
) -> bool:
    """Whether the assignment is made within the helper that empties the log, which another action uses too."""
    if not log_restart or log_restart.functions[0] not in assignment.functions:
        return False
    other_steps = (other for other in parties.pair.copy.steps if other.action != step.action)
    return any(update.place == log_restart.place for other in other_steps for update in other.updates)


def _build_wait_condition(
    parties: Parties, step: Step, broker: str, values: dict[Cell, ex.Expr], cells: set[int]
) -> ex.Expr:
    """Return when one of these cells has a value that the step does not keep."""
    is_replay = step.action in parties.pair.base.list_actions(ActionKind.REPLAY)
    values_by_number = {cell.number: value for cell, value in values.items()}
    signs = []
    for cell, value in values.items():
        if cell.number not in cells & parties.relevant_cells or value is value_after(step, cell):
            continue
        sign = ex.negate(ex.equal(value, value_after(step, cell)))
        if is_replay and _is_default(parties, step, broker, cell, value):
            can_repeat = substitute_cells(step.enabled, values_by_number)
            sign = ex.conjunction((sign, ex.negate(can_repeat)))
        signs.append(sign)
    return ex.disjunction(signs)


def _is_default(parties: Parties, step: Step, broker: str, cell: Cell, value: ex.Expr) -> bool:
    """Whether the step recomputes this variable from another actor's, and the value is empty or may remain."""
    parts = (value_after(step, part) for part in cells_of(parties.pair.copy, cell.path._variable))
    if not {*map(parties.owners.get, cells_read_by_any(parts))} - {broker, None}:
        return False
    may_remain = ex.equal(value, value_after(step, cell))
    return value is reset_value(cell) or parties.is_possible(step.enabled, may_remain)
