"""Finds the conditions and assignments of the source that a suite leaves untested.

This is measured on the runs as they were confirmed and written, so it also holds for a suite that `--steps` cut short.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from typing import Final, NamedTuple

import numpy as np

from tidegauge.checker._commands.testgen.conditions import SourceCondition, is_in_design
from tidegauge.checker._commands.testgen.goals import Goals, StepGoals
from tidegauge.checker._commands.testgen.selection import Call
from tidegauge.checker._commands.testgen.vectors import Array, choose_cell_type
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import State
from tidegauge.model.language.show import show_expr

#: What a report says of a condition, by whether it was decisive while false, and while true.
_REMARKS: Final = {(False, False): "never decides", (False, True): "only when true", (True, False): "only when false"}


class Gap(NamedTuple):
    """A line of the source that is not fully tested. Each remark has the conditions that it is about."""

    place: SourceLocation
    is_edited: bool
    remarks: dict[str, list[str]]


class Coverage:
    """Collects the states in which a suite takes or refuses each step, and those that a driver compares."""

    def __init__(self, goals: Goals) -> None:
        self._goals = goals
        self.states_by_call: dict[Call, set[State]] = defaultdict(set)
        self.compared_states: set[State] = set()

    def find_gaps(self) -> list[Gap]:
        """Return the lines that are not fully tested, the edited ones first."""
        design = self._goals.design
        results: dict[SourceCondition, Array] = defaultdict(lambda: np.zeros(2, bool))
        examples: dict[SourceCondition, Expr] = {}
        has_effect: dict[SourceLocation, bool] = defaultdict(bool)
        for goals, is_decisive, changes_cell in self._measure_steps():
            for atom, atom_results in zip(goals.atoms, is_decisive, strict=True):
                for source in goals.sources.get(atom, ()):
                    examples.setdefault(source, atom)
                    results[source] |= atom_results
            for update, is_change in zip(goals.updates, changes_cell, strict=True):
                if update.place and is_in_design(design.protocol, goals.step, update.place):
                    has_effect[update.place] |= is_change

        remarks: dict[SourceLocation, dict[str, list[str]]] = defaultdict(dict)
        for source, (while_false, while_true) in results.items():
            if remark := _REMARKS.get((while_false, while_true)):
                remarks[source.place].setdefault(remark, []).append(show_expr(design.protocol, examples[source]))
        for place, is_change in has_effect.items():
            if not is_change:
                remarks[place]["never changes a value"] = []
        gaps = [Gap(place, design.is_edited(place), remarks[place]) for place in remarks]
        return sorted(gaps, key=lambda gap: (not gap.is_edited, gap.place.file, gap.place.line))

    def _measure_steps(self) -> Iterator[tuple[StepGoals, Array, Array]]:
        """Yield for each step which atoms were decisive with which result, and which assignments changed a cell."""
        design = self._goals.design
        cell_type = choose_cell_type(design.protocol)
        compared_states = np.array(list(self.compared_states), cell_type).T.copy()
        refusals = design.find_refusals(compared_states)
        for goals in self._goals.by_step:
            step = goals.step.number
            if design.is_eager[step] and not goals.is_taken:
                # Every comparison of states tests that the code has not taken a disabled eager step.
                states = compared_states[:, refusals[step]]
            else:
                states = np.array(list(self.states_by_call[Call(step, goals.is_taken)]), cell_type).T
            is_decisive = np.zeros((len(goals.atoms), 2), bool)
            changes_cell = np.zeros(len(goals.updates), bool)
            for columns in goals.split_columns(np.arange(states.shape[-1])):
                decisions, assignments, _ = goals.evaluate(states, columns)
                is_decisive |= decisions[:, :2].any(axis=2)
                if goals.is_taken:
                    changes_cell |= assignments[:, 0].any(axis=1)
            yield goals, is_decisive, changes_cell
