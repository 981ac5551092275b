"""Ends a step at a call of an object store, such as tiered storage, since any such call can fail.

A store is a new field of `State`, or a new variable of the controller that a broker assigns by itself. One that only
properties read looks just like history, which never fails to be recorded. So the user has to say that it is history.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import cached_property

from tidegauge.checker._kafka.machine.comparison.cells import assignments_of
from tidegauge.checker._kafka.machine.comparison.rewriting import with_values
from tidegauge.checker._kafka.machine.originals.description import CONTROLLER
from tidegauge.compat._guessing.assignment_order import Assignment
from tidegauge.compat._guessing.parties import Parties
from tidegauge.compat._guessing.waits import add_resets
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Cell, Condition, Step


class ObjectStores:
    def __init__(self, parties: Parties) -> None:
        self._parties = parties
        pair = parties.pair
        original_fields = {cell.path.names[0] for cell in pair.original.cells}
        # A message has no entry in `owners`.
        cells = [cell for cell in pair.added_cells if cell.number in parties.owners]
        #: Both of these give the name of each cell's store.
        self._in_state = {
            cell.number: cell.path.names[0] for cell in cells if cell.path.names[0] not in original_fields
        }
        self._in_controller = {
            cell.number: ".".join(cell.path.names[:2]) for cell in cells if parties.owners[cell.number] == CONTROLLER
        }
        self._edited_steps = [*filter(pair.is_custom, pair.copy.steps)]
        self._cells = {*self._in_state}.union(*map(self._list_uploads, self._edited_steps))

    @cached_property
    def _history(self) -> set[int]:
        """The cells of the stores on no part of which a step depends."""
        names = self._in_state | self._in_controller
        real_stores = {*map(names.get, self._parties.cells_without_history)}
        return {number for number in self._cells if names[number] not in real_stores}

    def cut_at_calls(self, step: Step) -> Iterator[Step]:
        """Once the step has changed anything, yield it up to each download, and up to each end of an upload."""
        parties = self._parties
        actor = next(iter(parties.pair.participants(step)), None)
        if not (actor and self._cells):
            return
        uploads = self._list_uploads(step)
        effects = parties.relevant_cells - self._history
        assignments = [*parties.get_assignments(step)]
        while assignments and assignments[-1].cell not in effects:
            assignments.pop()
        values: dict[Cell, ex.Expr] = {}
        # When each upload, by the number of its operation, is the latest change. None stands for any other change.
        is_latest: dict[int | None, ex.Expr] = {}
        for index, assignment in enumerate(assignments):
            number, value, condition, *_ = assignment
            upload = assignment.operation if number in uploads else None
            waits = ex.FALSE
            if self._is_download(actor, assignment, assignments[index + 1 :]):
                waits = ex.disjunction(is_latest.values())
            elif number in effects:
                follows_other = ex.disjunction(is_latest[other] for other in is_latest if other != upload)
                waits = ex.conjunction((condition, follows_other))
            if waits is not ex.FALSE and parties.is_possible(step.enabled, waits):
                start = replace(step, guard=(*step.guard, Condition(waits, None)), updates=())
                yield with_values(start, add_resets(parties, step, actor, values, index))
            if number in effects:
                was_latest = is_latest.get(upload, ex.FALSE)
                is_latest = {other: ex.conjunction((is_latest[other], ex.negate(condition))) for other in is_latest}
                is_latest[upload] = ex.disjunction((was_latest, condition))
            values[parties.pair.copy.cells[number]] = value

    def find_apparent_history(self) -> Iterator[tuple[Step, int]]:
        """Yield each cell of a store on which only properties depend, with a step that uploads to it."""
        observed_cells = self._history & self._parties.relevant_cells
        for step in self._edited_steps:
            if not self._parties.pair.copy.action_named[step.action]._is_fault:
                cells = observed_cells.intersection(assignments_of(step), self._list_uploads(step))
                yield from ((step, number) for number in sorted(cells))

    def _list_uploads(self, step: Step) -> set[int]:
        """Return the cells that the step may upload to. What the controller does is atomic."""
        parties = self._parties
        changes = assignments_of(step).keys()
        participants = parties.pair.participants(parties.pair.as_registration(step))
        if CONTROLLER in participants or parties.is_owned_by({CONTROLLER}, changes - parties.new_cells):
            return {*self._in_state}
        stores = {*map(self._in_controller.get, changes)}
        return {*self._in_state, *(number for number, store in self._in_controller.items() if store in stores)}

    def _is_download(self, actor: str, assignment: Assignment, later_assignments: list[Assignment]) -> bool:
        """Whether a store was just read, other than to compute history from history.

        A variable is no history if the step goes on to read it. The formulas need not show that, since a comparison of
        a copy with its source is simplified away.
        """
        parties = self._parties
        cells = parties.list_inputs(assignment) & self._cells
        if CONTROLLER in (actor, parties.owners.get(assignment.cell)):
            cells = cells.intersection(self._in_state)
        if not cells:
            return False
        is_history = assignment.cell in parties.new_cells
        is_history &= parties.cells_without_history.isdisjoint({assignment.cell, *cells})
        readers = (later for later in later_assignments if later.cell in parties.cells_without_history)
        return not is_history or any(assignment.cell in later.cells_read for later in readers)
