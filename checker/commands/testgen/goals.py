"""Defines the situations (goals) that generated tests should cover, and finds them in random runs (walks) of a model.

A test replays a run against real code. Each step, which is an action with its arguments such as `write(leader=A)`,
becomes a call. A test may also try a step that the model forbids, which the code must refuse by changing nothing.

Take a step that requires `offset < end` and assigns `high_watermark = offset`. It has up to four kinds of goal:

1. The comparison (an atom) is decisive: flipping its result alone would change the next state. Code that has `<=` is
   caught only by a refusal in which `offset == end` and nothing else blocks the step.
2. The assignment changes its variable. Code that never lowers the high watermark is caught only if the value falls.
3. The comparison is decisive in a context in which extra state of the real code, such as a session, may matter: the
   call is repeated, comes later than it could have, or comes after a fault such as a crash.
4. If the code must take the step by itself (it is eager), the step follows a certain action.

`StepGoals` tests one step in a matrix of states, with a column for each state and a row for each scalar (cell). `Goals`
numbers the goals of all steps, and scans the walks for them.
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator
from itertools import product
from typing import Final, NamedTuple

import numpy as np

from tidegauge.checker.commands.testgen.conditions import Signatures, find_roles, is_atom, locate_atoms
from tidegauge.checker.commands.testgen.design import Design
from tidegauge.checker.commands.testgen.vectors import Array, Values, are_all_true, evaluate_nodes
from tidegauge.checker.commands.testgen.walks import Walks
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT, Field, Key
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Step

CASES: Final = 4  # how many goals one atom or assignment has
# Runs that meet heavier goals come earlier in a suite. These are the weights:
SOURCE_WEIGHT: Final = 3.0  # of a condition that the design spells out; any other atom or assignment has 1
EDITED_WEIGHT: Final = 9.0  # of a condition on an edited line
TRIGGER_WEIGHT: Final = 9.0  # of an eager step after a certain action
CONTEXT_SHARE: Final = 0.2  # of a condition's weight, for each context

MOST_VALUES: Final = 2**26  # how many values are computed at once, which limits memory


class StepGoals:
    """The goals of one step, either where it is taken or where it is refused."""

    def __init__(self, design: Design, step: Step, is_taken: bool) -> None:
        self.step = step
        self.is_taken = is_taken
        self.is_eager = design.is_eager[step.number]
        # `design` is the model with its settings for tests. Ignore the variables that real code does not have.
        self.updates = [update for update in step.updates if update.cell in design.implemented_cells]
        self.targets = [design.protocol.cells[update.cell].read() for update in self.updates]
        # The source lines of each atom. Atoms that the language generates, as for indexing by a variable, have none.
        self.sources = locate_atoms(design.protocol, step)
        self.name_tests = list(_list_name_tests(design, step))
        # the conditions that must all hold for the step
        self._guard = design.conjuncts[step.number]
        guard_nodes = dict.fromkeys(ex.walk(self._guard))
        step_nodes = list(ex.walk([*self._guard, *(update.value for update in self.updates)]))
        # A refused step assigns nothing, so only the atoms of its guard are flipped.
        self._mutated_nodes = step_nodes if is_taken else guard_nodes
        self.atoms = list(filter(is_atom, self._mutated_nodes))
        self.nodes = list(ex.walk([*step_nodes, *self.targets, *self.name_tests]))
        self.cells = [node.value for node in self.nodes if node.op is Op.READ]
        # These indices in `atoms` get goals for contexts. A guard's atoms get them where the step is refused, since a
        # guard is trivially decisive where it is taken. The atoms in assignments get them where it is taken.
        self.context_rows = [
            row for row, atom in enumerate(self.atoms) if atom in self.sources and (atom in guard_nodes) != is_taken
        ]

    def evaluate(self, states: Array, columns: Array) -> tuple[Array, Array, Values]:
        """Return the goals that are met in these columns of `states`, and the value of each node there.

        The first mask is indexed by [atom, case, column], and the second by [assignment, case, column]. The cases are:

                 a decisive `a < b`    a decisive `a == b`    an assignment
            0    is false              is false               changes the value
            1    is true               is true                lowers it
            2    a == b                a < b                  lowers it by more than 1
            3    a + 1 == b            a > b                  raises it by more than 1

        The cases that speak of order apply only to numbers, and for `==` only if the design spells it out.
        """
        cells = {cell: states[cell].take(columns) for cell in self.cells}
        values = evaluate_nodes(self.nodes, cells)
        # Row i of each value here is the result with atom i flipped.
        mutant_values = evaluate_nodes(self._mutated_nodes, cells, self.atoms)

        assignments = np.zeros((len(self.updates), CASES, len(columns)), bool)
        has_other_effect = np.zeros((len(self.atoms), len(columns)), bool)
        for cases, update, target in zip(assignments, self.updates, self.targets, strict=True):
            old = values[target]
            new = values[update.value]
            cases[0] = new != old
            if self.is_taken:
                has_other_effect |= mutant_values[update.value] != new
                if target.sort == INT:
                    cases[1:] = new < old, new + 1 < old, new > old + 1
        has_effect = assignments[:, 0].any(axis=0)
        # A flipped atom shows if the mutant has another effect, or if it disables a step that has an effect.
        if self.is_taken:
            mutant_is_enabled = are_all_true(self._guard, mutant_values)
            is_decisive = np.where(mutant_is_enabled, has_other_effect, has_effect)
        else:
            # In a refusal, an atom is decisive if flipping it would allow a step that has an effect. The flip may
            # only help: the guard `p and (not p or q)` is false if p and q are, and flipping p everywhere would
            # just make the second conjunct false in place of the first. So true conjuncts stay true.
            relaxed_values = {conjunct: values[conjunct] | mutant_values[conjunct] for conjunct in self._guard}
            is_decisive = np.atleast_2d(are_all_true(self._guard, relaxed_values) & has_effect)
        decisions = self._classify_atoms(values, len(columns)) & is_decisive[:, None]
        return decisions, assignments if self.is_taken else assignments[:0], values

    def _classify_atoms(self, values: Values, column_count: int) -> Array:
        """Return which cases apply, by atom, case and column, whether or not the atom is decisive."""
        decisions = np.zeros((len(self.atoms), CASES, column_count), bool)
        for cases, atom in zip(decisions, self.atoms, strict=True):
            cases[:2] = values[atom] == 0, values[atom] == 1
            match [values[operand] for operand in atom.args]:
                case [left, right] if atom.op is Op.LESS:
                    cases[2:] = left == right, left + 1 == right
                case [left, right] if atom in self.sources and atom.args[0].sort == INT:
                    cases[2:] = left < right, left > right
        return decisions

    def split_columns(self, columns: Array) -> Iterator[Array]:
        """Yield the columns in pieces that are small enough for `evaluate`."""
        size = 1 + MOST_VALUES // (1 + len(self._mutated_nodes) * len(self.atoms))
        for start in range(0, len(columns), size):
            yield columns[start : start + size]


def _list_name_tests(design: Design, step: Step) -> Iterator[Expr]:
    """Yield conditions such as `replicas[follower].leader == leader`, which say that a variable names an argument.

    They serve as contexts, since code may wrongly test the leader's name in place of its epoch.
    """
    # For `write(leader=A)`, this has replica A, as a pair of its type (sort) and its integer code.
    arguments = find_roles(design.protocol, step)
    for cell, (sort, code) in product(design.protocol.cells, arguments):
        if cell.domain.sort == sort and cell.number in design.implemented_cells:
            # Keep only the variables whose every index is an argument of the step.
            indexes = [part for part in cell.path.parts if not isinstance(part, Field)]
            if all(isinstance(index, Key) and (index.domain.sort, index.code) in arguments for index in indexes):
                yield ex.equal(cell.read(), ex.constant(code, sort))


class Hits(NamedTuple):
    """`mask[i, j]` says that the step meets goal `goals[i]` at `levels[j]` of walk `walks[j]`. The levels ascend."""

    step: int
    is_taken: bool
    goals: Array
    levels: Array
    walks: Array
    mask: Array


class Goals:
    """All goals of a design, numbered from 0. `families` and `weights` have an entry for each goal.

    Steps that differ only in the replicas' names share their goals, so a test of `write(leader=A)` also covers
    `write(leader=B)`. Goals that differ only in integers, such as those of `0 < end` and `1 < end`, are the members of
    one family, and split its weight. `by_step` has the goal's number for each row of a step's mask in `find_hits`.
    """

    def __init__(self, design: Design) -> None:
        self.design = design
        self.by_step: dict[StepGoals, Array] = {}
        self.families: list[int] = []
        self.weights: list[float] = []
        signature_table: dict[Hashable, int] = {}
        family_numbers: dict[Hashable, int] = {}
        goal_numbers: dict[Hashable, int] = {}
        for step in design.protocol.steps:
            # Each maps a formula to an ID that ignores the replicas' names. `coarse` ignores integers too, so its ID
            # identifies a family, while that of `exact` identifies the member.
            coarse = Signatures(design.protocol, step, signature_table, keeps_numbers=False)
            exact = Signatures(design.protocol, step, signature_table, keeps_numbers=True)
            for is_taken in (True, False):
                step_goals = StepGoals(design, step, is_taken)
                numbers = []
                for family_key, member, weight in self._describe_goals(step_goals, coarse, exact):
                    family = family_numbers.setdefault((step.action, is_taken, family_key), len(family_numbers))
                    if (family, member) not in goal_numbers:
                        goal_numbers[family, member] = len(goal_numbers)
                        self.families.append(family)
                        self.weights.append(weight)
                    numbers.append(goal_numbers[family, member])
                self.by_step[step_goals] = np.array(numbers, int)

    def _describe_goals(
        self, goals: StepGoals, coarse: Signatures, exact: Signatures
    ) -> Iterator[tuple[Hashable, int, float]]:
        """Yield the family, the member and the weight of each row of the mask that `find_hits` builds.

        Both go through the four kinds of goal in the same order, and each `product` here follows the axes of its mask.
        """
        weights = dict.fromkeys(goals.atoms, 1.0)
        for atom, sources in goals.sources.items():
            is_edited = any(self.design.is_edited(source.place) for source in sources)
            weights[atom] = EDITED_WEIGHT if is_edited else SOURCE_WEIGHT
        for atom, case in product(goals.atoms, range(CASES)):
            yield ("decides", coarse[atom], case), exact[atom], weights[atom]
        if goals.is_taken:
            for target, case in product(goals.targets, range(CASES)):
                yield ("changes", coarse[target], case), exact[target], 1.0
        # The last two kinds of goal ignore integers altogether, so each family has the single member 0.
        contexts = ["repeated", "late", "after a fault", *(coarse[test] for test in goals.name_tests)]
        for row, result, context in product(goals.context_rows, (False, True), contexts):
            atom = goals.atoms[row]
            yield (coarse[atom], result, context), 0, CONTEXT_SHARE * weights[atom]
        if goals.is_taken and goals.is_eager:
            # Code must remember to take an eager step after every action that can enable it.
            for action in self.design.protocol.actions:
                yield ("follows", action.name), 0, TRIGGER_WEIGHT

    def find_hits(self, walks: Walks) -> Iterator[Hits]:
        """Yield the goals that the walks meet, and those that a refusal in any of their states would meet.

        A level is a position in a walk, and the state there is column `level * walks.count + walk` of `walks.states`.
        `walks.first_taken[step, walk]` and `walks.first_enabled[step, walk]` are levels, or the walk's end for never.
        """
        design = self.design
        steps = walks.steps.ravel()  # by column, the step that is taken from that state
        refusals = design.find_refusals(walks.states)  # by step and column, whether the code must refuse the step
        first_fault = walks.first_taken[design.is_fault].min(axis=0, initial=len(walks.steps))  # by walk
        # The columns are ordered by level, so the next state of a walk is `walks.count` columns further on.
        has_changed = walks.states[:, walks.count :] != walks.states[:, : -walks.count]

        for goals, numbers in self.by_step.items():
            step = goals.step.number
            if goals.is_taken:
                is_candidate = steps == step
            else:
                # To save time, a refusal is tried again in a walk only once a cell that the step uses has changed.
                is_candidate = refusals[step]
                is_candidate[walks.count :] &= has_changed[goals.cells].any(axis=0) | ~is_candidate[: -walks.count]
            # Several steps may be the same call of the real code. Find where each walk first takes any of them.
            first_call = walks.first_taken[design.call_steps[step]].min(axis=0)
            for columns in goals.split_columns(np.flatnonzero(is_candidate)):
                decisions, assignments, values = goals.evaluate(walks.states, columns)
                level, walk = np.divmod(columns, walks.count)
                is_repeated = first_call[walk] < level
                is_late = (walks.first_enabled[step, walk] < level) & ~is_repeated  # possible before, but not made
                contexts = [is_repeated, is_late, first_fault[walk] < level]
                contexts += [values[test] == 1 for test in goals.name_tests]
                # Combine cases 0 and 1 with every context: [atom, result, 1, column] & [context, column].
                in_context = decisions[goals.context_rows, :2, None] & np.broadcast_arrays(*contexts)
                masks = [decisions, assignments, in_context]
                if goals.is_taken and goals.is_eager:
                    # There is always a previous step, since walks start in a state in which no eager step is enabled.
                    previous_actions = design.action_numbers[steps[columns - walks.count]]
                    masks.append(previous_actions == np.arange(len(design.protocol.actions))[:, None])
                # Flatten to a row for each goal, in the order of `_describe_goals`.
                mask = np.concatenate([part.reshape(-1, len(columns)) for part in masks])
                is_met = mask.any(axis=1)
                yield Hits(step, goals.is_taken, numbers[is_met], level, walk, mask[is_met])
