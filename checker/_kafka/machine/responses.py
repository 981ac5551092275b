"""Works out what is left of a step that merges a broker's request with its response, if the response is lost.

The partner, which is the leader or the controller, does all that it did. The broker does only what it did before it
asked: it may have flushed its log, for example. That is what it assigns to its storage and its new variables before the
partner assigns anything, and before it uses the response. `undoing.py` adds the result to the machine as a fault.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator
from dataclasses import replace
from functools import cache, partial
from itertools import product
from typing import Final

from tidegauge.checker._kafka.machine.assignment_order import Assignment, list_assignments
from tidegauge.checker._kafka.machine.cells import assignments_of, cells_of, cells_read_by_any, reset_value, value_after
from tidegauge.checker._kafka.machine.exchanges import find_exchanges
from tidegauge.checker._kafka.machine.in_flight import list_slots, sends_isr_request
from tidegauge.checker._kafka.machine.original import MachinePair, declared_name
from tidegauge.checker._kafka.machine.originals.description import (
    CONTROLLER,
    ActionKind,
    Role,
)
from tidegauge.checker._kafka.machine.relevance import find_cone_of_influence, find_relevant_cells, list_observed_cells
from tidegauge.checker._kafka.machine.rewriting import with_values
from tidegauge.checker._kafka.machine.simple_invariants import is_possible
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.messages import RECEIVER, SENDER
from tidegauge.model.language._internal.step_invariants import substitute_cells
from tidegauge.model.language.protocol import Cell, Condition, Protocol, Step

_STORED_VARIABLES: Final = ("replicas.log", "replicas.log_start", "replicas.epoch_cache", "replicas.high_watermark")


class MergedRequests:
    """Splits the steps of a copy's variant. They may also use cells that the checker has added, which nobody owns."""

    def __init__(self, pair: MachinePair, variant: Protocol) -> None:
        self._pair = pair
        self._is_possible = partial(is_possible, variant)
        self._slots = {cell.number: slot for slot in list_slots(pair) for cell in slot.cells}
        self._owners = {
            cell.number: pair.base.find_owner(cell) for cell in pair.copy.cells if cell.number not in self._slots
        }
        self._actors: set[str | None] = {*self._owners.values()} - {None}
        self._relevant_cells = list_observed_cells(pair)
        self._new_cells = {cell.number for cell in pair.added_cells}
        #: What a broker may assign before it asks. The original's other variables take their values from a response.
        self._early_cells = self._new_cells | {cell.number for cell in pair.list_cells(Role.FLUSHED, Role.CHECKPOINT)}
        #: It may also change its log by itself, although no original does so before it asks.
        self._stored_cells = {cell.number for cell in pair.copy.cells if declared_name(cell) in _STORED_VARIABLES}
        self._log_cells = {cell.number for cell in pair.copy.cells if declared_name(cell) == "replicas.log"}
        self._length_cells = {cell.number for cell in pair.copy.cells if cell.path._variable == "replicas.log"}
        #: A follower may also end its truncation as it asks, although no original does.
        self._truncating_cells = {cell.number for cell in cells_of(pair.copy, "replicas.truncating")}
        self._get_assignments = cache(partial(list_assignments, pair.copy))
        self._get_cells_without_history = cache(partial(find_relevant_cells, pair))
        self._exchanges = [*find_exchanges(pair, self._owners)]

    def lose_response(self, step: Step) -> Iterator[Step]:
        """Yield the step without its response, if it is a merged request that changes both parties."""
        request = self._split_request(step)
        if request and self._list_acting_partners(step, request[0]):
            broker, early_values = request
            half = with_values(self._leave_out(step, {broker}), early_values)
            yield from [*self._stop_without_response(half, broker)] or [half]

    def _stop_without_response(self, half: Step, broker: str) -> Iterator[Step]:
        """If this is half of a stop, let the broker time out, and stop in each way that needs no controller."""
        stops = self._pair.base.list_actions(ActionKind.STOP)
        if half.action not in stops:
            return
        then = partial(substitute_cells, values=assignments_of(half))
        for other in self._pair.copy.steps:
            if other.action in stops and [*self._pair.participants(other)] == [broker]:
                guard = (
                    Condition(then(part.expr), None)
                    for part in other.guard
                    if CONTROLLER not in map(self._owners.get, ex.cells_read(part.expr))
                )
                values = {self._pair.copy.cells[update.cell]: then(update.value) for update in other.updates}
                yield with_values(replace(half, guard=(*half.guard, *guard)), values)

    def lose_messages(self, step: Step) -> list[Step]:
        """Return what is left of the step if its merged request is lost, or any one message of another exchange."""
        if self._pair.copy.action_named[step.action]._is_fault:
            return []
        request = self._split_request(step)
        halves = [*self._cut_request(step, *request)] if request else self._cut_exchange(step)
        if self._pair.is_custom(step) or (request and self._new_cells):
            effects = [*map(assignments_of, halves)]
            for broker in sorted(self._pair.participants(step).keys() - {CONTROLLER}):
                cuts = [*self._cut_while_waiting(step, broker, request[0] if request else None)]
                if step.action not in self._pair.original.action_named:
                    for other in sorted(self._actors - {broker}, key=str):
                        cuts += self._cut_before_asking(step, broker, other)
                halves += (half for half in cuts if assignments_of(half) not in effects)
        return halves

    def _cut_request(self, step: Step, broker: str, early_values: dict[Cell, ex.Expr]) -> Iterator[Step]:
        if not self._relevant_cells.isdisjoint(cell.number for cell in early_values):
            yield with_values(replace(step, updates=()), early_values)
        yield from self._cut_later_messages(step, broker)

    def _cut_while_waiting(self, step: Step, broker: str, requester: str | None) -> Iterator[Step]:
        """Yield the step up to each use of another actor at which a variable has a value that it does not keep.

        Such a value, as that of a flag for a request in flight, has a purpose only if the step can end there. A broker
        that answers a request does not wait to read the requester's variables, since those came with the request.
        """
        start = replace(step, updates=())
        others = self._actors - {broker}
        log_restart = self._find_log_restart(step, others)
        values: dict[Cell, ex.Expr] = {}
        flags: set[int] = set()
        was_waiting = ex.FALSE
        for assignment in self._get_assignments(step):
            author = self._find_author(step, assignment.cell)
            reads_answer = self._is_owned_by(others - {requester}, assignment.cells_just_read)
            if author in others or assignment is log_restart or reads_answer:
                signs = flags | self._length_cells if author in others else flags
                is_waiting = self._build_wait_condition(step, broker, values, signs)
                if is_waiting is not was_waiting and self._is_possible(step.enabled, is_waiting):
                    yield with_values(replace(start, guard=(*step.guard, Condition(is_waiting, None))), values)
                was_waiting = is_waiting
            if author == broker:
                values[self._pair.copy.cells[assignment.cell]] = assignment.value
                if assignment.cell in self._new_cells and not self._is_part_of_truncation(
                    step, assignment, log_restart
                ):
                    flags.add(assignment.cell)
            elif author:
                start = self._leave_out(step, {broker})

    def _cut_before_asking(self, step: Step, broker: str, other: str | None) -> Iterator[Step]:
        """Yield a new action's step up to where the broker, on any branch, has acted and first turns to the other."""
        log_restart = self._find_log_restart(step, {other})
        # The guards of an ISR request stand for its refusal, and ask nothing.
        guards_ask = other != CONTROLLER or sends_isr_request(self._pair, step) is ex.FALSE
        values: dict[Cell, ex.Expr] = {}
        has_acted = has_asked = ex.FALSE
        for assignment in self._get_assignments(step):
            number, value, condition, cells_read, cells_just_read, *_ = assignment
            author = self._find_author(step, number)
            has_answer = author == other or assignment is log_restart
            has_answer |= self._is_owned_by({other}, cells_just_read & cells_read)
            if has_answer or (guards_ask and self._is_owned_by({other}, cells_just_read)):
                # A branch that depends on the answer says nothing on whether the broker asks.
                asks = ex.TRUE if self._is_owned_by({other}, ex.cells_read(condition)) else condition
                is_first = ex.conjunction((asks, has_acted, ex.negate(has_asked)))
                if is_first is not ex.FALSE and self._is_possible(step.enabled, is_first):
                    yield with_values(replace(step, guard=(*step.guard, Condition(is_first, None)), updates=()), values)
                has_asked = ex.disjunction((has_asked, asks)) if has_answer else has_asked
            values[self._pair.copy.cells[number]] = value
            if author == broker and number in self._relevant_cells:
                has_acted = ex.disjunction((has_acted, condition))

    def _is_part_of_truncation(self, step: Step, assignment: Assignment, log_restart: Assignment | None) -> bool:
        """Whether the assignment is made within the helper that empties the log, which another action uses too."""
        if not log_restart or log_restart.functions[0] not in assignment.functions:
            return False
        other_steps = (other for other in self._pair.copy.steps if other.action != step.action)
        return any(update.place == log_restart.place for other in other_steps for update in other.updates)

    def _build_wait_condition(self, step: Step, broker: str, values: dict[Cell, ex.Expr], cells: set[int]) -> ex.Expr:
        """Return when one of these cells has a value that the step does not keep."""
        is_replay = step.action in self._pair.base.list_actions(ActionKind.REPLAY)
        signs = []
        for cell, value in values.items():
            if cell.number not in cells & self._relevant_cells or value is value_after(step, cell):
                continue
            sign = ex.negate(ex.equal(value, value_after(step, cell)))
            if is_replay and self._is_default(step, broker, cell, value):
                can_repeat = substitute_cells(step.enabled, {each.number: values[each] for each in values})
                sign = ex.conjunction((sign, ex.negate(can_repeat)))
            signs.append(sign)
        return ex.disjunction(signs)

    def _is_default(self, step: Step, broker: str, cell: Cell, value: ex.Expr) -> bool:
        """Whether the step recomputes this variable from another actor's, and the value is empty or may remain."""
        parts = (value_after(step, part) for part in cells_of(self._pair.copy, cell.path._variable))
        if not {*map(self._owners.get, cells_read_by_any(parts))} - {broker, None}:
            return False
        may_remain = ex.equal(value, value_after(step, cell))
        return value is reset_value(cell) or self._is_possible(step.enabled, may_remain)

    def _cut_later_messages(self, step: Step, broker: str) -> Iterator[Step]:
        """Yield the step up to each point where the partner acts again, after the broker has set a new variable.

        If the broker then sets a new variable once more, the step may end before that too.
        """
        pair = self._pair
        partners = pair.participants(pair.as_registration(step)).keys() - {broker}
        marks = {number for number in self._list_assigned_cells(step) if self._find_author(step, number) == broker}
        marks &= self._early_cells & self._relevant_cells
        if not marks:
            return
        is_brokers_action = broker == next(iter(pair.participants(step)))
        values: dict[Cell, ex.Expr] = {}
        has_responded = ex.truth(not is_brokers_action)
        is_brokers_turn = is_partners_turn = ex.FALSE
        values_at_response: dict[Cell, ex.Expr] = {}
        for number, value, condition, *_ in self._get_assignments(step):
            is_partners = self._find_author(step, number) in partners
            if is_partners or self._is_owned_by(partners, ex.cells_read(value)):
                has_responded = ex.disjunction((has_responded, condition))
            # The controller goes on with its own action, as with an election, unless it needs to hear more.
            needs_message = is_brokers_action or marks & cells_read_by_any([condition, value])
            sends = ex.FALSE
            if number in marks:
                sends = ex.conjunction((is_partners_turn, condition))
                is_partners_turn = ex.conjunction((is_partners_turn, ex.negate(condition)))
                is_brokers_turn = ex.disjunction((is_brokers_turn, ex.conjunction((has_responded, condition))))
            elif is_partners and needs_message and number in self._relevant_cells:
                sends = ex.conjunction((is_brokers_turn, condition))
                is_brokers_turn = ex.conjunction((is_brokers_turn, ex.negate(condition)))
                is_partners_turn = ex.disjunction((is_partners_turn, sends))
            if sends is not ex.FALSE and self._is_possible(step.enabled, sends):
                start = replace(step, guard=(*step.guard, Condition(sends, None)), updates=())
                yield with_values(start, values_at_response if number in marks else values)
            values[pair.copy.cells[number]] = value
            if is_partners:
                values_at_response = dict(values)

    def _split_request(self, step: Step) -> tuple[str, dict[Cell, ex.Expr]] | None:
        """Return the broker that asks, and what it has assigned by then."""
        pair = self._pair
        registration = pair.as_registration(step)
        participants = [*pair.participants(registration)]
        broker = next((actor for actor in participants if actor != CONTROLLER), None)
        # A leader may answer without noting anything, as when it is asked where an epoch ends.
        partners = self._list_acting_partners(step, broker) or self._list_other_brokers(step, broker)
        if not (broker and partners and self._is_request(registration, broker)):
            return None
        if not any(self._find_author(step, number) == broker for number in self._list_assigned_cells(step)):
            return None
        early_values = self._find_early_values(step, broker, partners)
        is_split = broker == participants[0] or self._surrounds_request(step, broker, early_values)
        return broker, early_values if is_split else {}

    def _surrounds_request(self, step: Step, broker: str, early_values: dict[Cell, ex.Expr]) -> bool:
        """Whether the broker sets new variables both before and after the controller's part of a controller's action.

        Otherwise that action begins when the request has arrived.
        """
        cells = [cell for cell in self._pair.added_cells if self._owners.get(cell.number) == broker]
        is_set_later = (value_after(step, cell) is not early_values.get(cell, cell.read()) for cell in cells)
        return any(cell in early_values for cell in cells) and any(is_set_later)

    def _find_early_values(self, step: Step, broker: str, partners: set[str | None]) -> dict[Cell, ex.Expr]:
        """Return the values that the broker's cells have when it sends its request."""
        copy = self._pair.copy
        only_answers = not self._list_acting_partners(step, broker)
        early_cells = self._early_cells | self._truncating_cells if only_answers else self._early_cells
        stored_cells = self._stored_cells if self._pair.is_custom(step) else set()
        early_values: dict[Cell, ex.Expr] = {}
        if (early_cells | stored_cells).isdisjoint(self._list_assigned_cells(step)):
            return early_values
        assignments = self._get_assignments(step)
        partner_acts = ex.disjunction(
            assignment.condition for assignment in assignments if self._find_author(step, assignment.cell) in partners
        )
        log_restart = self._find_log_restart(step, partners)
        has_asked = ex.FALSE
        for assignment in assignments:
            number, value, condition, cells_read, *_ = assignment
            author = self._find_author(step, number)
            cell = copy.cells[number]
            reads_partner = self._is_owned_by(partners, ex.cells_read(value))
            has_read_answer = assignment is log_restart or (only_answers and self._is_owned_by(partners, cells_read))
            if author in partners or has_read_answer:
                has_asked = ex.disjunction((has_asked, condition))
            elif author != broker:
                continue
            elif number not in early_cells and (reads_partner or number not in stored_cells):
                if reads_partner or only_answers or number in self._log_cells:
                    has_asked = ex.disjunction((has_asked, condition))
            elif reads_partner:
                has_asked = ex.disjunction((has_asked, ex.conjunction((condition, ex.negate(partner_acts)))))
            elif has_asked is not ex.TRUE:
                early_value = ex.choose(has_asked, early_values.get(cell, cell.read()), value)
                if not self._is_owned_by(partners, ex.cells_read(early_value)):
                    early_values[cell] = early_value
        return early_values

    def _find_log_restart(self, step: Step, partners: set[str | None]) -> Assignment | None:
        """Return where the broker begins to rewrite its log, if it does so on an answer that it already has.

        A `require` on the partner's data counts as the answer only if the log is then emptied, as in `restart_log`.
        """
        assignments = self._get_assignments(step)
        start = next((index for index, each in enumerate(assignments) if each.cell in self._length_cells), None)
        if start is None:
            return None
        for assignment in assignments[start:]:
            if self._find_author(step, assignment.cell) in partners:  # a further request comes before the records
                return None
            if self._is_owned_by(partners, ex.cells_read(assignment.value)):
                break
        number, length, condition, *_ = assignments[start]
        keeps_record = ex.negate(ex.equal(length, reset_value(self._pair.copy.cells[number])))
        is_emptied = not self._is_possible(step.enabled, condition, keeps_record)
        has_answer = False
        for assignment in assignments[: start + 1]:
            cells_read = assignment.cells_just_read if is_emptied else assignment.cells_read
            has_answer |= self._is_owned_by(partners, cells_read & (self._stored_cells | self._early_cells))
            if has_answer and assignment.cell in self._stored_cells:
                return assignment
        return None

    def _is_owned_by(self, actors: Container[str | None], cells: Iterable[int]) -> bool:
        """Whether one of these actors owns any of the cells."""
        return any(self._owners.get(number) in actors for number in cells)

    def _list_assigned_cells(self, step: Step) -> set[int]:
        """Return the cells that the step changes, and new ones that it changes and then restores, such as a counter."""
        assignments = self._get_assignments(step) if self._pair.added_cells else ()
        early_cells = self._early_cells.intersection(assignment.cell for assignment in assignments)
        return early_cells.union(assignments_of(step))

    def _list_other_brokers(self, step: Step, broker: str | None) -> set[str | None]:
        return {*map(self._owners.get, ex.cells_read(step.enabled))} - {broker, CONTROLLER, None}

    def _list_acting_partners(self, step: Step, broker: str | None) -> set[str | None]:
        cells = assignments_of(step).keys() & self._relevant_cells
        return {self._find_author(step, number) for number in cells} - {broker, None}

    def _cut_exchange(self, step: Step) -> list[Step]:
        """If an edit lets the step change several actors, return its assignments up to each change of actor."""
        pair = self._pair
        if not pair.is_custom(step):
            return []
        assigned_cells = self._list_assigned_cells(step) & self._relevant_cells
        if step.action in pair.action_roles:  # it may record history about any actor
            assigned_cells &= self._get_cells_without_history()
        actors = {number: owner for number, owner in self._owners.items() if owner and number in assigned_cells}
        if len({*actors.values()}) < 2:
            return []
        halves = []
        if [*pair.participants(step)][:1] == [CONTROLLER] and CONTROLLER in actors.values():
            halves.append(self._leave_out(step, {*actors.values()} - {CONTROLLER}))  # whichever is assigned first
            if step.action in pair.action_roles:  # it begins when the request has arrived
                return halves
        values: dict[Cell, ex.Expr] = {}
        last_actor = None
        for number, value, *_ in self._get_assignments(step):
            actor = actors.get(number, last_actor)
            if last_actor not in (actor, None):
                halves.append(with_values(replace(step, updates=()), values))
            last_actor = actor
            values[pair.copy.cells[number]] = value
        return halves

    def _leave_out(self, step: Step, actors: set[str]) -> Step:
        updates = (update for update in step.updates if self._find_author(step, update.cell) not in actors)
        return replace(step, updates=tuple(updates))

    def list_unclear_invariants(self, halves: Iterable[Step]) -> list[str]:
        """Return the invariants that depend on a new variable of neither party, which a half may assign wrongly."""
        copy = self._pair.copy
        cells = {
            number
            for step in halves
            for number in assignments_of(step).keys() & self._owners.keys()
            if self._owners[number] not in self._pair.participants(step)
        }
        cells.difference_update(self._pair.shared_cells)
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
            exchange.actor == broker and not self._is_possible(step.enabled, ex.negate(exchange.is_connected))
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
