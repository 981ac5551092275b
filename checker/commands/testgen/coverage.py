"""Tells the user which conditions of a model the tests from `tidegauge testgen` leave untested.

A condition decides a step if the opposite result would change what the step does. Tests should have it decide both
while true and while false. Take `require(epoch > own.epoch)`: if no test calls the action with an old epoch, an
implementation could omit that check and still pass. The line is then reported. A condition that no refusal could ever
test, such as a bound of the model, is left out.

`suite.py` fills a `Coverage` with the states of the tests that it really writes, so the result also holds for a suite
that `--steps` cut short. `find_gaps` then evaluates the conditions in those states.

A step is an action with its arguments. A `StepGoals` describes one step, either as taken or as refused. Its `atoms` are
the step's single comparisons and flags, and `sources` maps them to the conditions in the model's source.
"""

from __future__ import annotations

from collections import defaultdict
from typing import NamedTuple

import numpy as np

from tidegauge.checker.commands.testgen.conditions import SourceCondition
from tidegauge.checker.commands.testgen.design import Design
from tidegauge.checker.commands.testgen.goals import Goals, StepGoals
from tidegauge.checker.commands.testgen.selection import Call
from tidegauge.checker.commands.testgen.vectors import Array
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.circuit import TooWide
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.core.result.mutants import numbered_parts
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import State, Step


class Gap(NamedTuple):
    """A line of the source that is not fully tested."""

    place: SourceLocation
    is_edited: bool


class Coverage:
    """The states that a suite of tests visits."""

    def __init__(self, goals: Goals) -> None:
        self._goals = goals
        # The states in which the tests expect each step to be taken, or to be refused.
        self.states_by_call: dict[Call, set[State]] = defaultdict(set)
        # The states at which a test compares the implementation with the model.
        self.compared_states: set[State] = set()

    def list_untaken_actions(self) -> list[str]:
        protocol = self._goals.design.protocol
        taken_actions = {step.action for step in protocol.steps if self.states_by_call[Call(step.number, True)]}
        return [action for action in protocol.action_named if action not in taken_actions]

    def find_gaps(self) -> list[Gap]:
        """Return the lines of the taken actions that are not fully tested, the edited ones first."""
        design = self._goals.design
        untaken_actions = self.list_untaken_actions()
        # One written condition appears in many steps, such as one for each broker, and any of them may test it. So
        # merge their pairs of flags (decided while false, decided while true).
        decisive_by_condition: dict[SourceCondition, Array] = defaultdict(bool)
        uses = []
        for goals in self._goals.by_step:
            for atom, is_decisive in zip(goals.atoms, self._measure_step(goals), strict=True):
                for source in goals.sources.get(atom, ()):
                    decisive_by_condition[source] |= is_decisive
                    if goals.is_taken and goals.step.action not in untaken_actions:
                        uses.append((source, goals.step, atom))

        untested = [
            (source.place, _find_testing_states(design, step, atom, source.place))
            for source, step, atom in uses
            if not decisive_by_condition[source].all()
        ]
        gaps = [Gap(place, design.is_edited(place)) for place in _find_testable_lines(design, untested)]
        return sorted(gaps, key=lambda gap: (not gap.is_edited, gap.place.file, gap.place.line))

    def _measure_step(self, goals: StepGoals) -> Array:
        """Return for each atom (a comparison or flag) of a step whether it decided while false, and while true."""
        states = self.states_by_call[Call(goals.step.number, goals.is_taken)]
        if goals.is_eager and not goals.is_taken:
            # No test calls an eager step, since the implementation takes it by itself. But each comparison of states
            # would notice if it had been taken while disabled.
            states = self.compared_states
        # The matrix has a row for each variable and a column for each state. It is evaluated in pieces to limit memory.
        matrix = np.array(list(states), self._goals.design.cell_type).T
        is_decisive = np.zeros((len(goals.atoms), 2), bool)
        for columns in goals.split_columns(np.arange(len(states))):
            decisions, _, _ = goals.evaluate(matrix, columns)
            # `decisions` is indexed by atom, case and state. The first two cases are "decides while false" and "decides
            # while true".
            is_decisive |= decisions[:, :2].any(axis=2)
        return is_decisive


def _find_testable_lines(design: Design, lines: list[tuple[SourceLocation, Expr]]) -> set[SourceLocation]:
    """Return the lines that some state may test. Each line comes with a condition that such a state must meet."""
    try:
        state = arbitrary(design.protocol.cells)
        with SatSolver(state) as solver:
            return {place for place, tests in lines if not isinstance(solver.prove(-state.holds(tests)), Proved)}
    except TooWide:  # the solver only shortens the report, so its limits must not prevent a suite
        return {place for place, tests in lines if tests is not ex.FALSE}


def _find_testing_states(design: Design, step: Step, atom: Expr, place: SourceLocation) -> Expr:
    """Return a condition that a state must meet to test an atom on a line. An atom of a `require` needs a refusal.

    No state meets it for a condition that code does not check, that the others imply, or that only chooses among the
    actions of one call.
    """
    tested_conjuncts = set()
    for _, parts in numbered_parts(step):
        for conjunct, conjunct_place, _ in parts:
            if conjunct_place == place and atom in ex.walk([conjunct]):
                tested_conjuncts.add(conjunct)
    if not tested_conjuncts:
        return ex.TRUE
    if step.action in design.never_refused:
        return ex.FALSE
    other_conjuncts = [conjunct for conjunct in design.conjuncts[step.number] if conjunct not in tested_conjuncts]
    code_accepts = ex.disjunction(design.checked_guards[number] for number in design.call_steps[step.number])
    return ex.conjunction([*other_conjuncts, ex.negate(code_accepts)])
