"""Compares each shipped step with the user's version of it, by SAT over all states, reachable or not.

The review calls this to warn when a user's code takes behaviour away. The design is the protocol with that code, and
the base is the same protocol without it. For each step of the base, the solver is asked for a state in which the design
cannot take that step, or takes it with another effect. Each possibility that the solver does not rule out is a
`Difference` of one of these kinds:

    REMOVES   The action is gone.
    BLOCKS    The step cannot always run where it could, as with an extra guard on an election.
    CHANGES   The step gives a variable another value. That alone gets no warning.
    WEAKENS   The step makes the check easier to pass, as by lowering `crashes_left` so that fewer crashes follow.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from operator import eq
from typing import Final

from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.circuit import FALSE, TRUE, Literal, constant
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker.core.result.difference import (
    BLOCKS,
    CHANGES,
    GUARD,
    LOST_EFFECT,
    REMOVES,
    WEAKENS,
    Difference,
)
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.protocol import Protocol, Step

_NEW_ACTIONS: Final = ""  # no action has this name


def compare_steps(
    design: Protocol, base: Protocol, bookkeeping: Mapping[str, str], without: Collection[str] = ()
) -> list[Difference]:
    """Compare the steps of all of the base's actions but those in `without`.

    `bookkeeping` names the fields that stand for bounds, history or messages, each with the change that would hide
    behaviour: `crashes_left` has "lowered". What the solver cannot decide counts as a difference. Raises `TooWide` if
    a number is too large for the solver.
    """
    steps = [step for step in base.steps if step.action not in without]
    state = arbitrary(design.cells)
    with SatSolver(state) as solver:
        comparison = _StepComparison(design, base, bookkeeping, state, solver)
        return list(dict.fromkeys(difference for step in steps for difference in comparison.compare_step(step)))


class _StepComparison:
    """Compares steps from one arbitrary state, which the two protocols read as `_in_design` and `_in_base`.

    A `step` is the base's, and its design steps have the same action and arguments. A state has a value for each cell
    (scalar variable). `holds` turns a condition into a SAT literal, and `-` negates a literal.
    """

    def __init__(
        self, design: Protocol, base: Protocol, bookkeeping: Mapping[str, str], state: Symbolic, solver: SatSolver
    ) -> None:
        self._design = design
        self._base = base
        self._bookkeeping = bookkeeping
        self._in_design = state
        self._circuit = state.circuit
        self._solver = solver
        numbers = {str(cell.path): cell.number for cell in design.cells}
        #: By the number of a cell of the base, its number in the design.
        self._design_cells = {cell.number: numbers[str(cell.path)] for cell in base.cells if str(cell.path) in numbers}
        # A cell that the design lacks has its initial value.
        values = (
            state.values[self._design_cells[number]] if number in self._design_cells else constant(initial)
            for number, initial in enumerate(base.initial[0])
        )
        self._in_base = Symbolic(state.circuit, base.cells, tuple(values))
        #: The design's steps by action. The steps of all new actions are under `_NEW_ACTIONS`.
        self._steps: dict[str, list[Step]] = defaultdict(list)
        for step in design.steps:
            self._steps[step.action if step.action in base.action_named else _NEW_ACTIONS].append(step)

    def compare_step(self, step: Step) -> Iterator[Difference]:
        """Yield the ways in which the design removes, blocks or changes a step of the base."""
        was_enabled = self._in_base.holds(step.enabled)
        if step.action not in self._design.action_named:
            # A renamed action is not removed, provided that some new step always does what the old step did.
            if self._is_possible(
                was_enabled, *(-self._replaces_step(new_step, step) for new_step in self._steps[_NEW_ACTIONS])
            ):
                yield Difference(step.action, REMOVES)
            return
        # A replacement may have more parameters, or fewer. `map` compares as many arguments as both have.
        design_steps = [
            design_step
            for design_step in self._steps[step.action]
            if all(map(eq, design_step.arguments, step.arguments))
        ]
        is_blocked = self._circuit.all_of(-self._in_design.holds(design_step.enabled) for design_step in design_steps)
        if self._is_possible(was_enabled, is_blocked):
            # Name each condition that can be false there.
            locations = [
                condition.place
                for design_step in design_steps
                for condition in design_step.guard
                if self._is_possible(was_enabled, is_blocked, -self._in_design.holds(condition.expr))
            ]
            yield from (Difference(step.action, BLOCKS, location, rule=GUARD) for location in locations or [None])
        effects = [effect for design_step in design_steps for effect in self._compare_effects(design_step, step)]
        if effects and self._can_become_no_op(step, design_steps):
            yield Difference(step.action, BLOCKS, has_lost_effect=True, rule=LOST_EFFECT)
        yield from effects

    def _can_become_no_op(self, step: Step, design_steps: list[Step]) -> bool:
        """Whether the design steps can run and do nothing where the step did something, and so in effect block it."""
        design = self._in_design
        base = self._in_base

        def has_effect(design_step: Step) -> Literal:
            """Return the literal that says that the design step runs, and changes one of the base's variables."""
            after = design.after(update for update in design_step.updates if update.cell in self._design_cells.values())
            return self._circuit.all_of((design.holds(design_step.enabled), -design.same_state(after)))

        is_taken = self._circuit.any_of(design.holds(design_step.enabled) for design_step in design_steps)
        used_to_act = base.holds(step.enabled), -base.same_state(base.after(step.updates))
        return self._is_possible(*used_to_act, is_taken, *(-has_effect(design_step) for design_step in design_steps))

    def _replaces_step(self, new_step: Step, step: Step) -> Literal:
        """Return the literal that says that a step of a new action runs, and does just what the removed one did."""
        base_values = self._in_base.after(step.updates).values
        design_values = self._in_design.after(new_step.updates).values
        equalities = (
            self._circuit.equal(base_values[a], design_values[b])
            for a, b in self._design_cells.items()
            if base_values[a] != design_values[b]
        )
        return self._circuit.all_of((self._in_design.holds(new_step.enabled), *equalities))

    def _compare_effects(self, design_step: Step, step: Step) -> Iterator[Difference]:
        """Yield `CHANGES` for each cell in which the two can differ, and `WEAKENS` too if that can hide behaviour."""
        circuit = self._circuit
        base_values = self._in_base.after(step.updates).values
        design_values = self._in_design.after(design_step.updates).values
        # Leave out states in which the design step has an error, since the check itself reports those.
        has_no_error = (-self._in_design.holds(error) for update in design_step.updates for error, _ in update.errors)
        both_run = circuit.all_of(
            (self._in_base.holds(step.enabled), self._in_design.holds(design_step.enabled), *has_no_error)
        )
        for base_cell, design_cell in self._design_cells.items():
            base_value = base_values[base_cell]
            design_value = design_values[design_cell]
            if base_value == design_value:  # by construction
                continue
            differs = -circuit.equal(base_value, design_value)
            if not self._is_possible(both_run, differs):
                continue
            cell = self._base.cells[base_cell]
            line = _find_user_assignment(design_step, design_cell)
            # For each word of `bookkeeping`, the condition that the change is of that sort.
            change_conditions = {
                "raised": circuit.at_most(base_value, design_value),
                "lowered": circuit.at_most(design_value, base_value),
                "cleared": circuit.equal(design_value, constant(cell.domain.low)),
                "assigned": TRUE if line else FALSE,
            }
            fields = re.sub(r"\[.*?\]", "", str(cell.path)).split(".")  # `replicas[A].up` gives `replicas`, `up`
            name = ".".join(fields[:2])  # all parts of a variable such as `replicas.log` are reported as one
            hides_behaviour = next(
                (change_conditions[self._bookkeeping[field]] for field in fields if field in self._bookkeeping), FALSE
            )
            if self._is_possible(both_run, differs, hides_behaviour):
                yield Difference(step.action, WEAKENS, place=line, variable=name)
            yield Difference(step.action, CHANGES, variable=name)

    def _is_possible(self, *literals: Literal) -> bool:
        """Whether all the literals may be true at once. They may, unless the solver proves that they cannot."""
        never = -self._circuit.all_of(literals)
        return never != TRUE and not isinstance(self._solver.prove(never), Proved)


def _find_user_assignment(step: Step, cell: int) -> SourceLocation | None:
    """Return the first of the user's lines that assigns the cell in this step, even if a later line overwrites that."""
    assignments = (*step._overwritten, *((update.cell, update.place) for update in step.updates))
    return next(
        (
            location
            for assigned_cell, location in assignments
            if assigned_cell == cell and location and not location.is_ours
        ),
        None,
    )
