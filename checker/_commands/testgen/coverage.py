"""Tells the user which conditions of a model the tests from `tidegauge testgen` leave untested.

A condition decides a step if the opposite result would change what the step does. Tests should have it decide both
while true and while false. Take `require(epoch > own.epoch)`: if no test calls the action with an old epoch, an
implementation could omit that check and still pass. The line is then reported with the remark "only when true".

`suite.py` fills a `Coverage` with the states of the tests that it really writes, so the result also holds for a suite
that `--steps` cut short. `find_gaps` then evaluates the conditions in those states.

A step is an action with its arguments. A `StepGoals` describes one step, either as taken or as refused. Its `atoms` are
the step's single comparisons and flags, and `sources` maps them to the conditions in the model's source.
"""

from __future__ import annotations

from collections import defaultdict
from typing import Final, NamedTuple

import numpy as np

from tidegauge.checker._commands.testgen.conditions import SourceCondition
from tidegauge.checker._commands.testgen.goals import Goals, StepGoals
from tidegauge.checker._commands.testgen.selection import Call
from tidegauge.checker._commands.testgen.vectors import Array
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import State
from tidegauge.model.language.show import show_expr

#: What a report says of a condition, by whether it was decisive while false, and while true.
_REMARKS: Final = {(False, False): "never decides", (False, True): "only when true", (True, False): "only when false"}


class Gap(NamedTuple):
    """A line of the source that is not fully tested, with a remark on each condition that is not."""

    place: SourceLocation
    is_edited: bool
    remarks: set[str]


class Coverage:
    """The states that a suite of tests visits."""

    def __init__(self, goals: Goals) -> None:
        self._goals = goals
        # The states in which the tests expect each step to be taken, or to be refused.
        self.states_by_call: dict[Call, set[State]] = defaultdict(set)
        # The states at which a test compares the implementation with the model.
        self.compared_states: set[State] = set()

    def find_gaps(self) -> list[Gap]:
        """Return the lines that are not fully tested, the edited ones first."""
        design = self._goals.design
        # One written condition appears in many steps, such as one for each broker, and any of them may test it. So
        # merge their pairs of flags (decided while false, decided while true), and keep one atom to print.
        decisive_by_condition: dict[SourceCondition, Array] = defaultdict(bool)
        example_atoms: dict[SourceCondition, Expr] = {}
        for goals in self._goals.by_step:
            for atom, is_decisive in zip(goals.atoms, self._measure_step(goals), strict=True):
                for source in goals.sources.get(atom, ()):
                    example_atoms.setdefault(source, atom)
                    decisive_by_condition[source] |= is_decisive

        remarks: dict[SourceLocation, set[str]] = defaultdict(set)
        for source, is_decisive in decisive_by_condition.items():
            if remark := _REMARKS.get(tuple(is_decisive)):
                remarks[source.place].add(f"{remark}: {show_expr(design.protocol, example_atoms[source])}")
        gaps = [Gap(place, design.is_edited(place), remarks[place]) for place in remarks]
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
