"""Finds the conditions of the source that a suite leaves untested.

A condition is tested if it decides a step both ways: while true and while false, its opposite would change the outcome.
This is measured on the runs as they were confirmed and written, so it also holds for a suite that `--steps` cut short.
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
    """Collects the states in which a suite takes or refuses each step, and those that a driver compares."""

    def __init__(self, goals: Goals) -> None:
        self._goals = goals
        self.states_by_call: dict[Call, set[State]] = defaultdict(set)
        self.compared_states: set[State] = set()

    def find_gaps(self) -> list[Gap]:
        """Return the lines that are not fully tested, the edited ones first."""
        design = self._goals.design
        results: dict[SourceCondition, Array] = defaultdict(bool)
        examples: dict[SourceCondition, Expr] = {}
        for goals in self._goals.by_step:
            for atom, is_decisive in zip(goals.atoms, self._measure_step(goals), strict=True):
                for source in goals.sources.get(atom, ()):
                    examples.setdefault(source, atom)
                    results[source] |= is_decisive

        remarks: dict[SourceLocation, set[str]] = defaultdict(set)
        for source, is_decisive in results.items():
            if remark := _REMARKS.get(tuple(is_decisive)):
                remarks[source.place].add(f"{remark}: {show_expr(design.protocol, examples[source])}")
        gaps = [Gap(place, design.is_edited(place), remarks[place]) for place in remarks]
        return sorted(gaps, key=lambda gap: (not gap.is_edited, gap.place.file, gap.place.line))

    def _measure_step(self, goals: StepGoals) -> Array:
        """Return for each atom (a comparison or flag) of a step whether it decided while false, and while true."""
        states = self.states_by_call[Call(goals.step.number, goals.is_taken)]
        if goals.is_eager and not goals.is_taken:
            # Every comparison of states tests that the code has not taken a disabled eager step.
            states = self.compared_states
        matrix = np.array(list(states), self._goals.design.cell_type).T
        is_decisive = np.zeros((len(goals.atoms), 2), bool)
        for columns in goals.split_columns(np.arange(len(states))):
            decisions, _, _ = goals.evaluate(matrix, columns)
            # `decisions` is indexed by atom, case and state. The first two cases are "decides while false" and "decides
            # while true".
            is_decisive |= decisions[:, :2].any(axis=2)
        return is_decisive
