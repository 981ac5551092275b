"""Ends a step at a call of an object store, such as tiered storage, since any such call can fail.

A store is a new field of `State`, or a new variable of the controller that a broker assigns by itself. What the
controller assigns in a row changes together, so `responses.py` covers an upload to the second kind.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker._kafka.machine.assignment_order import Assignment
from tidegauge.checker._kafka.machine.cells import assignments_of
from tidegauge.checker._kafka.machine.originals.description import CONTROLLER
from tidegauge.checker._kafka.machine.parties import Parties
from tidegauge.checker._kafka.machine.rewriting import with_values
from tidegauge.checker._kafka.machine.waits import add_resets
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Cell, Condition, Step


class ObjectStores:
    def __init__(self, parties: Parties) -> None:
        self._parties = parties
        pair = parties.pair
        original_fields = {cell.path.names[0] for cell in pair.original.cells}
        #: The new field of `State` that each of these cells is part of. A message has no entry in `owners`.
        self._fields = {
            cell.number: cell.path.names[0]
            for cell in pair.added_cells
            if cell.number in parties.owners and cell.path.names[0] not in original_fields
        }
        self._controller_cells = {
            number
            for step in filter(pair.is_custom, pair.copy.steps)
            for number in assignments_of(step).keys() & parties.new_cells
            if parties.owners.get(number) == CONTROLLER
            and CONTROLLER not in pair.participants(pair.as_registration(step))
        }

    def cut_at_calls(self, step: Step, actor: str) -> Iterator[Step]:
        """Once the step has changed anything, yield it up to each download, and up to each end of an upload."""
        parties = self._parties
        if not (self._fields or self._controller_cells):
            return
        effects = self._list_effects(step)
        assignments = parties.get_assignments(step)
        end = max((index + 1 for index, change in enumerate(assignments) if change.cell in effects), default=0)
        values: dict[Cell, ex.Expr] = {}
        was_last: dict[str | None, ex.Expr] = {}  # when each store, or else an actor, has made the latest change
        for index, assignment in enumerate(assignments[:end]):
            number, value, condition, *_ = assignment
            store = self._fields.get(number)
            waits = ex.FALSE
            if self._is_download(assignment, actor, effects):
                waits = ex.disjunction(was_last.values())
            elif number in effects:
                follows_other = ex.disjunction(was_last[other] for other in was_last if other != store)
                waits = ex.conjunction((condition, follows_other))
            if waits is not ex.FALSE and parties.is_possible(step.enabled, waits):
                start = replace(step, guard=(*step.guard, Condition(waits, None)), updates=())
                yield with_values(start, add_resets(parties, step, actor, values, index))
            if number in effects:
                is_last = ex.disjunction((was_last.get(store, ex.FALSE), condition))
                was_last = {other: ex.conjunction((was_last[other], ex.negate(condition))) for other in was_last}
                was_last[store] = is_last
            values[parties.pair.copy.cells[number]] = value

    def _list_effects(self, step: Step) -> set[int]:
        """Return the cells that are not history. A new action may upload what only an invariant reads."""
        parties = self._parties
        if step.action not in parties.pair.action_roles:
            return parties.relevant_cells
        return parties.relevant_cells - (self._fields.keys() - parties.cells_without_history)

    def _is_download(self, assignment: Assignment, actor: str, effects: set[int]) -> bool:
        """Whether a store was just read. The formulas need not show that, as when it is compared with its copy."""
        inputs = self._parties.list_inputs(assignment)
        owner = self._parties.owners.get(assignment.cell)
        cells = inputs & self._fields.keys()
        if CONTROLLER not in (actor, owner):
            cells |= inputs & self._controller_cells
        records_history = owner != actor and effects.isdisjoint({assignment.cell, *cells})
        return bool(cells) and not records_history
