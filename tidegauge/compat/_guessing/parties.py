"""Says which actor makes each assignment of a step, for the modules that end a step early, such as `waits.py`."""

from __future__ import annotations

from collections.abc import Container, Iterable
from dataclasses import replace
from functools import cache, cached_property, partial
from itertools import product
from typing import Final

from tidegauge.checker._kafka.machine.comparison.cells import cells_of, reset_value
from tidegauge.checker._kafka.machine.comparison.in_flight import list_slots
from tidegauge.checker._kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker._kafka.machine.comparison.relevance import find_relevant_cells, list_observed_cells
from tidegauge.checker._kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker._kafka.machine.originals.description import Role
from tidegauge.compat._guessing.assignment_order import Assignment, list_assignments
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import RECEIVER, SENDER
from tidegauge.model.language.protocol import Cell, Protocol, Step

_STORED_VARIABLES: Final = ("replicas.log", "replicas.log_start", "replicas.epoch_cache", "replicas.high_watermark")


class Parties:
    """The actors of a copy. A variant's steps may also use cells that the checker has added, which nobody owns."""

    def __init__(self, pair: MachinePair, variant: Protocol) -> None:
        self.pair = pair
        self.is_possible = partial(is_possible, variant)
        self._slots = {cell.number: slot for slot in list_slots(pair) for cell in slot.cells}
        self.owners = {
            cell.number: pair.base.find_owner(cell) for cell in pair.copy.cells if cell.number not in self._slots
        }
        self.actors: set[str | None] = {*self.owners.values()} - {None}
        self.relevant_cells = list_observed_cells(pair)
        self.new_cells = {cell.number for cell in pair.added_cells}
        #: What a broker may assign before it asks. The original's other variables take their values from a response.
        self.early_cells = self.new_cells | {cell.number for cell in pair.list_cells(Role.FLUSHED, Role.CHECKPOINT)}
        #: It may also change its log by itself, although no original does so before it asks.
        self.stored_cells = {cell.number for cell in pair.copy.cells if declared_name(cell) in _STORED_VARIABLES}
        self.log_cells = {cell.number for cell in pair.copy.cells if declared_name(cell) == "replicas.log"}
        self.length_cells = {cell.number for cell in pair.copy.cells if cell.path._variable == "replicas.log"}
        #: A follower may also end its truncation as it asks, although no original does.
        self.truncating_cells = {cell.number for cell in cells_of(pair.copy, "replicas.truncating")}
        self.get_assignments = cache(partial(list_assignments, pair.copy))

    @cached_property
    def cells_without_history(self) -> set[int]:
        return find_relevant_cells(self.pair)

    def find_author(self, step: Step, number: int) -> str | None:
        """Return the party whose half of the step changes this cell, or None if it is the model's bookkeeping."""
        slot = self._slots.get(number)
        if slot is None or self.pair.copy.cells[number].path._variable in slot.hidden_fields:
            return self.owners.get(number)
        # A participant has sent the message, or else one has consumed it.
        ends = product((SENDER, RECEIVER), self.pair.participants(step))
        return next((actor for end, actor in ends if slot.ends[end, actor] is not ex.FALSE), None)

    def list_own_cells(self, broker: str, variable: str) -> list[Cell]:
        return [cell for cell in cells_of(self.pair.copy, variable) if self.owners[cell.number] == broker]

    def list_inputs(self, assignment: Assignment) -> frozenset[int]:
        """Return the cells just read, apart from the assigned variable itself, which `add` or `+=` must read."""
        cell = self.pair.copy.cells[assignment.cell]
        parts = (part.number for part in cells_of(self.pair.copy, cell.path._variable))
        return assignment.cells_just_read - {
            number for number in parts if self.owners.get(number) == self.owners.get(cell.number)
        }

    def is_owned_by(self, actors: Container[str | None], cells: Iterable[int]) -> bool:
        """Whether one of these actors owns any of the cells."""
        return any(self.owners.get(number) in actors for number in cells)

    def leave_out(self, step: Step, actors: set[str]) -> Step:
        updates = (update for update in step.updates if self.find_author(step, update.cell) not in actors)
        return replace(step, updates=tuple(updates))

    def find_log_restart(self, step: Step, partners: set[str | None]) -> Assignment | None:
        """Return where the broker begins to rewrite its log, if it does so on an answer that it already has.

        A `require` on the partner's data counts as the answer only if the log is then emptied, as in `restart_log`.
        """
        assignments = self.get_assignments(step)
        start = next((index for index, change in enumerate(assignments) if change.cell in self.length_cells), None)
        if start is None:
            return None
        for assignment in assignments[start:]:
            if self.find_author(step, assignment.cell) in partners:  # a further request comes before the records
                return None
            if self.is_owned_by(partners, ex.cells_read(assignment.value)):
                break
        number, length, condition, *_ = assignments[start]
        keeps_record = ex.negate(ex.equal(length, reset_value(self.pair.copy.cells[number])))
        is_emptied = not self.is_possible(step.enabled, condition, keeps_record)
        has_answer = False
        for assignment in assignments[: start + 1]:
            cells_read = assignment.cells_just_read if is_emptied else assignment.cells_read
            has_answer |= self.is_owned_by(partners, cells_read & (self.stored_cells | self.early_cells))
            if has_answer and assignment.cell in self.stored_cells:
                return assignment
        return None
