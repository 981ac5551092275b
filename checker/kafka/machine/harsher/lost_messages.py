"""Works out what is left of a step if its request or its response is lost. In every other way, a step is atomic.

The caller asks at the first line that assigns a variable of its partner. Take these three lines of a follower:

    own.asked = True                      # is all that a lost request leaves
    source.positions[follower] = offset   # stays too if only the response is lost
    own.asked = False

docs/machine.md has the rule. `undoing.py` adds each cut to the machine as a fault. Verdicts rely on this file.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterator
from dataclasses import replace
from functools import cache, lru_cache
from itertools import groupby
from operator import attrgetter
from typing import NamedTuple

from tidegauge.checker.kafka.machine.comparison.assignment_order import Assignment
from tidegauge.checker.kafka.machine.comparison.cells import assignments_of
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.parties import Parties
from tidegauge.checker.kafka.machine.comparison.rewriting import with_values
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.originals.description import CONTROLLER
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Cell, Condition, Step


class Loss(enum.StrEnum):
    """How a step can end. Each value is what the action's name gains in a trace, and so never changes."""

    UNANSWERED = "__unanswered"  # before the first line that needs an answer
    REQUEST = "__lost_request"  # before the first line that assigns a variable of the partner
    RESPONSE = "__lost_response"  # there too, but the partner does all that it did
    UNDELIVERED = "__undelivered"  # the controller does all that it did, and its partner nothing


class Cut(NamedTuple):
    """What is left of a step."""

    condition: ex.Expr  # that the step gets as far as the lost message
    #: Each of the step's assignments in order, with the condition that it takes effect.
    assignments: list[tuple[Assignment, ex.Expr]]
    #: The cells that end as they do in the whole step.
    complete_cells: set[int]

    def compute_values(self) -> dict[Cell, ex.Expr]:
        """Return the new value of each other cell that is assigned."""
        values: dict[Cell, ex.Expr] = {}
        for (cell, value, *_), takes_effect in self.assignments:
            if cell.number not in self.complete_cells and takes_effect is not ex.FALSE:
                values[cell] = ex.choose(takes_effect, value, values.get(cell, cell.read()))
        return values


class LostMessages:
    """Cuts the steps of a copy."""

    def __init__(self, pair: MachinePair) -> None:
        self._pair = pair
        self.parties = Parties(pair)
        self.get_cuts = cache(self._find_cuts)

    def lose(self, loss: Loss, step: Step) -> Iterator[Step]:
        """Yield what is left of a variant's step, if it can end in this way. That step may assign further cells."""
        copy = self._pair.copy
        if cut := self.get_cuts(copy.steps[copy.step_numbers[step.action, step.arguments]]).get(loss):
            # The checker's own cells go with the positions and the commits of the party that answers.
            updates = (
                update
                for update in step.updates
                if update.cell in cut.complete_cells or (cut.complete_cells and update.cell >= len(copy.cells))
            )
            guard = (*step.guard, Condition(cut.condition, None))
            yield with_values(replace(step, guard=guard, updates=tuple(updates)), cut.compute_values())

    def _find_cuts(self, step: Step) -> dict[Loss, Cut]:
        """Return the ways to end whose effect is neither nothing, nor that of the whole step or of another way."""
        cuts = {}
        known_effects = [{}, assignments_of(step)]
        for loss, cut in self._list_cuts(step):
            effect = {cell.number: value for cell, value in cut.compute_values().items() if value is not cell.read()}
            effect |= {number: value for number, value in assignments_of(step).items() if number in cut.complete_cells}
            if effect in known_effects:
                continue
            changes = (ex.negate(ex.equal(value, self._pair.copy.cells[cell].read())) for cell, value in effect.items())
            if cut.complete_cells or is_possible(self._pair.copy, step.enabled, cut.condition, ex.disjunction(changes)):
                cuts[loss] = cut
                if cut.condition is ex.TRUE:
                    known_effects.append(effect)
        return cuts

    def _list_cuts(self, step: Step) -> Iterator[tuple[Loss, Cut]]:
        if not (ends := self.parties.find_ends(step)):
            return
        caller, partner = ends
        assignments = self.parties.get_assignments(step)
        authors = {cell.number: self.parties.find_author(step, ends, cell.number) for cell, *_ in assignments}
        uses = _PartnerUses(self.parties, partner)

        def complete(cut: Cut, without: str) -> Cut:
            """Let all parties but one do all that they did."""
            cells = {number for number, author in authors.items() if author != without}
            effects = [
                (change, change.condition if change.cell.number in cells else kept) for change, kept in cut.assignments
            ]
            return Cut(cut.condition, effects, cells)

        at_request = _end_before(assignments, uses.find_request)
        if at_request.condition is not ex.FALSE:
            yield Loss.REQUEST, at_request
            yield Loss.RESPONSE, complete(at_request, without=caller)
        unanswered = _end_before(assignments, uses.find_question)
        if (
            unanswered != at_request
            and unanswered.condition is not ex.FALSE
            and not self.parties.has_answer(step.action)
        ):
            yield Loss.UNANSWERED, unanswered
        if next(iter(self._pair.participants(step))) == CONTROLLER:
            nothing = Cut(ex.TRUE, [(assignment, ex.FALSE) for assignment in assignments], set())
            yield Loss.UNDELIVERED, complete(nothing, without=partner if caller == CONTROLLER else caller)


@lru_cache(maxsize=4)  # a proof, a search and a report each ask about every step
def analyse_losses(pair: MachinePair) -> LostMessages:
    return LostMessages(pair)


class _PartnerUses:
    """Gives the conditions under which an assignment uses a variable of the partner."""

    def __init__(self, parties: Parties, partner: str) -> None:
        self._parties = parties
        self._partner = partner
        self._find_read = cache(self._compute_read)

    def find_request(self, assignment: Assignment) -> ex.Expr:
        """Return the condition that the line runs, and assigns the partner's variable."""
        cell, value, condition, *_ = assignment
        if self._partner not in self._parties.list_owners([cell.number]):
            return ex.FALSE
        # `state.replicas[own.leader].x = 1` gives each broker's `x` a choice between a new value and its old one.
        if value.op is ex.Op.IF and value.args[2] is cell.read() and self._find_read(value.args[0]) is ex.FALSE:
            return ex.conjunction((condition, value.args[0]))
        return condition

    def find_question(self, assignment: Assignment) -> ex.Expr:
        """Return the condition that the line, or a test on the way to it, uses the partner's variable."""
        if not self._parties.list_used_cells(assignment):
            return ex.FALSE
        is_partners = self._partner in self._parties.list_owners([assignment.cell.number])
        request = self.find_request(assignment._replace(condition=ex.TRUE))
        condition = request if is_partners else self._find_read(assignment.value)
        for test in reversed(assignment.tests):
            condition = ex.disjunction((self._find_read(test), ex.conjunction((test, condition))))
        return condition

    def _compute_read(self, value: ex.Expr) -> ex.Expr:
        """A variable that an earlier branch has assigned has that branch's value only if the branch was taken."""
        if value.op is ex.Op.IF:
            test, *branches = value.args
            return ex.disjunction((self._find_read(test), ex.choose(test, *map(self._find_read, branches))))
        if value.op is ex.Op.READ:
            return ex.truth(self._partner in self._parties.list_owners([value.value]))
        return ex.disjunction(map(self._find_read, value.args))


def _end_before(assignments: list[Assignment], find_end: Callable[[Assignment], ex.Expr]) -> Cut:
    """Return the step up to the first line with an assignment whose condition to end is true."""
    has_ended = ex.FALSE
    effects: list[tuple[Assignment, ex.Expr]] = []
    for _, group in groupby(assignments, attrgetter("line_run")):
        line = [*group]
        has_ended = ex.disjunction((has_ended, *map(find_end, line)))
        effects += ((change, ex.conjunction((change.condition, ex.negate(has_ended)))) for change in line)
    return Cut(has_ended, effects, set())
