"""Says which party makes each assignment of a step, and to which party the step sends its one request.

A party is one broker, the controller, or an actor that the design declares. The step's caller is the party that asks,
and its partner the one that answers. Any further party is a third party. `lost_messages.py` cuts the step between the
caller and the partner, and `locality.py` reports the uses of the others. Verdicts rely on both.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from functools import cache, partial
from itertools import product

from tidegauge.checker.kafka.machine.comparison.actors import is_time
from tidegauge.checker.kafka.machine.comparison.assignment_order import Assignment, list_assignments
from tidegauge.checker.kafka.machine.comparison.cells import assignments_of, cells_read_by_any, is_any_set, reset_value
from tidegauge.checker.kafka.machine.comparison.in_flight import list_slots
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.originals.description import CONTROLLER, Role
from tidegauge.model.language import expr as ex
from tidegauge.model.language.messages.messages import RECEIVER, SENDER
from tidegauge.model.language.protocol import Cell, Step
from tidegauge.model.language.staging.step_invariants import substitute_cells


class Parties:
    """The parties of a copy's steps, as they are written."""

    def __init__(self, pair: MachinePair) -> None:
        self.pair = pair
        self._slots = {cell.number: slot for slot in list_slots(pair) for cell in slot.cells}
        self._owners = {
            cell.number: pair.find_owner(cell) for cell in pair.copy.cells if cell.number not in self._slots
        }
        self._history = {cell.number for cell in pair.list_cells(Role.HISTORY, Role.DELETIONS)}
        self.get_assignments = cache(partial(list_assignments, pair.copy))
        self._sends = cache(self._may_send)

    def can_lose_message(self, name: str) -> bool:
        """Whether the action's steps are cut. Those between an action's awaits are, and not those that repeat them."""
        action = self.pair.copy.action_named[name]
        return action._is_new and not (action._is_fault or is_time(action) or action._is_repetition)

    def has_answer(self, name: str) -> bool:
        """Whether the partner's answer is at hand before the action's first line."""
        role = self.pair.action_roles.get(name)
        return role is not None and role.has_answer

    def find_ends(self, step: Step) -> tuple[str, str] | None:
        """Return the step's caller and its partner, or None if no assignment involves a second party."""
        pair = self.pair
        if not self.can_lose_message(step.action):
            return None
        actor, *partners = pair.participants(pair.as_registration(step))
        if partners:
            # The original's `unfence` is an action of the controller, but begins with the broker's heartbeat.
            return (partners[0], actor) if actor == CONTROLLER else (actor, partners[0])
        partner = self._find_first_partner(step, actor) if pair.is_custom(step) else None
        return (actor, partner) if partner else None

    def _find_first_partner(self, step: Step, actor: str) -> str | None:
        named_parties = {actor, *self.pair.list_named_parties(step)}
        # A line that loops over all brokers is no request to the one that a parameter happens to name.
        shared_uses = {use for use, _ in self._list_uses(step, {*self.pair.parties} - named_parties)}
        uses = self._list_uses(step, named_parties - {actor})
        return next((party for use, party in uses if use not in shared_uses), None)

    def _list_uses(self, step: Step, parties: set[str]) -> Iterator[tuple[object, str]]:
        """Yield in order each use of one of these parties, as a line with a variable, and then that party."""
        for assignment in self.get_assignments(step):
            for cell in map(self.pair.copy.cells.__getitem__, sorted(self.list_used_cells(assignment))):
                party = self._owners.get(cell.number)
                if party and party in parties and self._may_depend_on(step, assignment, cell):
                    yield (assignment.lines, declared_name(cell)), party

    def _may_depend_on(self, step: Step, assignment: Assignment, cell: Cell) -> bool:
        """Whether a use can matter. `state.replicas[own.leader]` mentions every broker, but the guard may fix which."""
        effect = ex.choose(assignment.condition, assignment.value, assignment.cell.read())
        is_target = cell.number == assignment.cell.number
        without_use = cell.read() if is_target else substitute_cells(effect, {cell.number: reset_value(cell)})
        return is_possible(self.pair.copy, step.enabled, ex.negate(ex.equal(effect, without_use)))

    def list_assigned_uses(self, step: Step, party: str) -> set[str]:
        """Return the variables of this party that the step's assignments use."""
        numbers = {number for assignment in self.get_assignments(step) for number in self.list_used_cells(assignment)}
        return {declared_name(self.pair.copy.cells[number]) for number in numbers if self._owners.get(number) == party}

    def list_possible_partners(self, step: Step) -> list[str]:
        """Return the step's partner. If only its guard can have one, return the candidates in the guard's order."""
        if ends := self.find_ends(step):
            return [*ends[1:]]
        owners = (owner for condition in step.guard for owner in self.list_owners(cells_read_by_any([condition.expr])))
        named_parties = {*self.pair.list_named_parties(step)} - self.pair.participants(step).keys()
        return [owner for owner in dict.fromkeys(owners) if owner in named_parties]

    def list_owners(self, numbers: Iterable[int]) -> Iterator[str]:
        return filter(None, map(self._owners.get, sorted(numbers)))

    def list_used_cells(self, assignment: Assignment) -> set[int]:
        """Return the cells that the assignment changes or depends on, or none if it is to history or a budget."""
        number = assignment.cell.number
        if number not in self._slots and not self._owners[number]:
            return set()
        return {number, *cells_read_by_any([assignment.value, assignment.condition])}

    def find_author(self, step: Step, ends: tuple[str, str], number: int) -> str | None:
        """Return the party in whose part of the step this cell changes, or None if it is the model's bookkeeping."""
        pair = self.pair
        if number >= len(pair.copy.cells):  # the checker has added it
            return None
        cell = pair.copy.cells[number]
        if (slot := self._slots.get(number)) is None:
            # Only a broker acknowledges or deletes a record. If one answers, it may be the one that has done so.
            is_callers = number in self._history and ends[1] not in pair.brokers
            is_new_history = not self._owners[number] and number not in pair.shared_cells
            return next(iter(pair.participants(step))) if is_new_history or is_callers else self._owners[number]
        # A message changes as its sender sends or forgets it, and otherwise as its receiver consumes it.
        is_senders = slot.is_remembered and cell.path._variable not in slot.hidden_fields
        roles = (SENDER, RECEIVER) if is_senders or self._sends(step, declared_name(cell)) else (RECEIVER, SENDER)
        return next((party for role, party in product(roles, ends) if slot.ends[role, party] is not ex.FALSE), None)

    def _may_send(self, step: Step, variable: str) -> bool:
        """Whether the step can leave a message in this variable although there was none."""
        cells: list[Cell] = [cell for cell in self.pair.copy.cells if declared_name(cell) == variable]
        is_set_afterwards = substitute_cells(is_any_set(cells), assignments_of(step))
        return substitute_cells(is_set_afterwards, {cell.number: reset_value(cell) for cell in cells}) is not ex.FALSE
