"""Works out what is left of a step that merges a broker's request with its response, if the response is lost.

The partner, which is the leader or the controller, does all that it did. The broker does only what it did before it
asked: it may have flushed its log, for example. That is what it assigns to its new variables before the partner assigns
anything, without using the partner's state. `undoing.py` adds the result to the machine as a fault.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import product, takewhile
from types import FrameType

from tidegauge.checker._core.trace.execution import stage_again
from tidegauge.checker._kafka.machine.cells import (
    assignments_of,
)
from tidegauge.checker._kafka.machine.exchanges import find_exchanges
from tidegauge.checker._kafka.machine.in_flight import (
    list_slots,
)
from tidegauge.checker._kafka.machine.original import MachinePair
from tidegauge.checker._kafka.machine.originals.description import (
    CONTROLLER,
)
from tidegauge.checker._kafka.machine.relevance import find_cone_of_influence, list_observed_cells
from tidegauge.checker._kafka.machine.simple_invariants import is_possible
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.draft import Draft
from tidegauge.model.language._internal.messages import RECEIVER, SENDER
from tidegauge.model.language.protocol import Protocol, Step


class MergedRequests:
    """Splits the steps of a copy. They may also assign cells that the checker has added, which no broker owns."""

    def __init__(self, pair: MachinePair) -> None:
        self._pair = pair
        self._slots = {cell.number: slot for slot in list_slots(pair) for cell in slot.cells}
        self._owners = {
            cell.number: pair.base.find_owner(cell) for cell in pair.copy.cells if cell.number not in self._slots
        }
        self._relevant_cells = list_observed_cells(pair)
        self._exchanges = [*find_exchanges(pair, self._owners)]

    def lose_response(self, step: Step) -> Iterator[Step]:
        """Yield the step without its response, if it is a merged request that changes both parties."""
        broker = next((actor for actor in self._pair.participants(step) if actor != CONTROLLER), None)
        values = assignments_of(step)
        authors = {number: self._find_author(step, number) for number in values}
        partners = {authors[number] for number in authors.keys() & self._relevant_cells} - {broker, None}
        lost_cells = {number for number in authors if authors[number] == broker}
        if not (broker and partners and lost_cells and self._is_request(step, broker)):
            return
        if new_cells := lost_cells.difference(self._pair.shared_cells):
            for number in _list_assigned_cells(self._pair.copy, step):
                if authors.get(number) in partners:
                    break
                if number in new_cells and partners.isdisjoint(map(self._owners.get, ex.cells_read(values[number]))):
                    lost_cells.remove(number)
        yield replace(step, updates=tuple(update for update in step.updates if update.cell not in lost_cells))

    def interrupt_exchange(self, step: Step) -> Iterator[Step]:
        """If any other new action changes two actors, yield its assignments up to the second actor's first."""
        pair = self._pair
        if step.action in pair.action_roles or pair.copy.action_named[step.action]._is_fault:
            return
        actors = {number: self._owners.get(number) for number in assignments_of(step).keys() & self._relevant_cells}
        if len({*actors.values()} - {None}) > 1 and not any(self.lose_response(step)):
            cells = _list_assigned_cells(pair.copy, step)
            first_actor = next(filter(None, map(actors.get, cells)))
            early_cells = {*takewhile(lambda number: actors.get(number) in (first_actor, None), cells)}
            yield replace(step, updates=tuple(update for update in step.updates if update.cell in early_cells))

    def list_unclear_invariants(self, halves: Iterable[Step]) -> list[str]:
        """Return the invariants that depend on a new variable of no actor, which these halves may assign wrongly."""
        copy = self._pair.copy
        cells = {number for step in halves for number in assignments_of(step)}.difference(self._pair.shared_cells)
        cells = {number for number in cells & self._owners.keys() if not self._owners[number]}
        cells -= find_cone_of_influence(copy.steps, self._pair.shared_cells)
        return [
            invariant.name
            for invariant in copy.invariants
            if cells and cells & find_cone_of_influence(copy.steps, ex.cells_read(invariant.expr))
        ]

    def _is_request(self, step: Step, broker: str) -> bool:
        """Whether the step merges a request of this broker. A new action shows who asks only if it is like a fetch."""
        pair = self._pair
        if step.action in pair.action_roles:
            return bool(pair.action_roles[step.action].partner)
        return not pair.copy.action_named[step.action]._is_fault and any(
            exchange.actor == broker and not is_possible(pair.copy, step.enabled, ex.negate(exchange.is_connected))
            for exchange in self._exchanges
        )

    def _find_author(self, step: Step, number: int) -> str | None:
        """Return the party whose half of the step changes this cell, or None if it is the model's bookkeeping."""
        slot = self._slots.get(number)
        if slot is None or self._pair.copy.cells[number].path._variable in slot.hidden_fields:
            return self._owners.get(number)
        # A participant has sent the message, or else one has consumed it.
        ends = product((SENDER, RECEIVER), self._pair.participants(step))
        return next((actor for end, actor in ends if slot.ends[end, actor] is not ex.FALSE), None)


def _list_assigned_cells(copy: Protocol, step: Step) -> list[int]:
    """Return the cells that a step assigns, in the order of their last assignments. Its formulas do not show that."""
    cells: list[int] = []

    def observe(frame: FrameType, event: str, _result: object) -> None:
        if event == "call" and frame.f_code is Draft.store.__code__:
            cells.append(frame.f_locals["leaf"])

    stage_again(copy, step, observe)
    return [*dict.fromkeys(reversed(cells))][::-1]
