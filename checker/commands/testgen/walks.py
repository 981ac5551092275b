"""Takes many random runs (walks) through a model at once, from which tests for an implementation are chosen.

A walk first follows a script of step numbers, and then goes on at random. With the script (4, 9) and depth 5, it takes
step 4, step 9 and three random steps. The caller varies scripts that were useful before, and so reaches states that a
purely random walk rarely does. A step that the implementation takes by itself as soon as it can is called eager, and
always goes first.

`Design` has the model, and arrays that give each step's action and whether it is eager. All walks advance together, one
step (level) at a time, in numpy arrays with a row for each walk. States stay packed in 64-bit words for the compiled
model, and are unpacked at the end.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace
from typing import Final, TypeAlias

import numpy as np

from tidegauge.checker.base.observer import Observer
from tidegauge.checker.commands.testgen.design import Design
from tidegauge.checker.commands.testgen.vectors import Array
from tidegauge.checker.core.search.compile.python_calls import EXPAND
from tidegauge.checker.core.search.exhaustive import prepare
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import STEP_LIMIT

Script: TypeAlias = tuple[int, ...]

#: In a script, this asks for a random step. In a finished walk, it says that no step was enabled.
NO_STEP: Final = -1


@dataclass(frozen=True)
class Walks:
    """`steps[level, walk]` is a step's number. The state before it is column `level * count + walk` of `states`.

    `first_enabled[step, walk]` and `first_taken[step, walk]` are levels, or the walk's depth if that never happens.
    """

    steps: Array
    states: Array
    first_enabled: Array
    first_taken: Array
    count: int


class Walker:
    """Walks from the first initial state of a design. All random choices of a suite come from its `random`."""

    def __init__(self, design: Design, seed: int, options: Options, observer: Observer) -> None:
        self.design = design
        self.random = np.random.default_rng(seed)
        protocol = replace(design.protocol, invariants=(), witnesses=(), progress=())
        self._compiled = prepare(protocol, replace(options, symmetry="off"), observer)
        #: How many walks to take at once. Tiny protocols need few, and memory limits those with very many steps.
        self.batch_size = min(1024, 8 * len(protocol.steps), 2**20 // len(protocol.steps))

    def is_call(self, steps: Array) -> Array:
        """Return a mask of the steps that a driver has to call. The code takes eager steps by itself."""
        return (steps != NO_STEP) & ~self.design.is_eager[steps]

    def walk(self, scripts: Sequence[Script], depth: int) -> Walks:
        """Take a walk for each script. Eager steps go first, and a scripted step that is disabled is skipped."""
        count = len(scripts)
        walks = np.arange(count)
        script_table = np.full((count, depth + 1), NO_STEP)
        for row, script in zip(script_table, scripts, strict=True):
            row[: min(depth, len(script))] = script[:depth]
        # Each walk's position in its script. The table's extra column keeps a finished script at `NO_STEP`.
        cursors = np.zeros_like(walks)
        # Each walk favours other actions. Otherwise, most would use up the same bound first.
        action_weights = (self.random.random((count, len(self.design.protocol.actions))) + 0.1) ** 3

        states = np.tile(np.array(self._compiled.packing.pack(self.design.start), np.uint64), (count, 1))
        next_states = np.zeros((count, len(self.design.is_eager), states.shape[1]), np.uint64)
        state_levels = []
        step_levels = []
        first_enabled = np.full((len(self.design.is_eager) + 1, count), depth)  # `NO_STEP` indexes the spare row
        first_taken = first_enabled.copy()
        for level in range(depth):
            enabled_steps = self._expand(states, next_states)
            is_enabled = enabled_steps != NO_STEP
            is_eager = is_enabled & self.design.is_eager[enabled_steps]
            follows_script = ~is_eager.any(axis=1)
            # Move each walk's cursor past the scripted steps that are disabled.
            while True:
                wanted_steps = script_table[walks, cursors]
                is_wanted = enabled_steps == wanted_steps[:, None]
                must_skip = follows_script & (wanted_steps != NO_STEP) & ~is_wanted.any(axis=1)
                if not must_skip.any():
                    break
                cursors += must_skip
            cursors = np.minimum(cursors + follows_script, depth)

            # The lowest rank wins: the first eager step, else the scripted step, else a weighted random one.
            weights = action_weights[walks[:, None], self.design.action_numbers[enabled_steps]]
            # The least of these exponential draws falls on each step with a probability in proportion to its weight.
            ranks = self.random.exponential(size=enabled_steps.shape) / weights
            ranks[is_wanted] = -1
            # Step numbers are below `STEP_LIMIT`, so these ranks are below -1 and keep the steps' order.
            ranks[is_eager] = enabled_steps[is_eager] - STEP_LIMIT - 1
            ranks[~is_enabled] = np.inf
            choices = ranks.argmin(axis=1)
            state_levels.append(states)
            # Note the earliest level at which each walk could take each step, and at which it did.
            np.minimum.at(first_enabled, (enabled_steps.T, walks), level)
            np.minimum.at(first_taken, (enabled_steps[walks, choices], walks), level)
            step_levels.append(enabled_steps[walks, choices])
            # A walk without an enabled step stays in its state.
            states = np.where(is_enabled[:, :1], next_states[walks, choices], states)
        return Walks(
            np.array(step_levels), self._unpack(np.concatenate(state_levels)), first_enabled, first_taken[:-1], count
        )

    def _expand(self, states: Array, next_states: Array) -> Array:
        """Fill in each packed state's successors, and return their steps, padded with `NO_STEP`."""
        steps = np.zeros(next_states.shape[:2], np.uint16)
        addresses = map(_list_row_addresses, (states, next_states, steps))
        # `EXPAND` makes the compiled function callable. It writes one state's successors and steps, and returns their
        # number.
        counts = np.array(list(map(EXPAND(self._compiled.native.expand), *addresses)))
        if counts.min() < 0:  # a step has a model error, which the evaluator raises with its line
            state = self._compiled.packing.unpack(states[counts.argmin()].tolist())
            list(successors(self.design.protocol, state))
            raise InternalError("the evaluator does not confirm a model error in a walk")
        width = max(1, counts.max())
        return np.where(np.arange(width) < counts[:, None], steps[:, :width].astype(int), NO_STEP)

    def _unpack(self, packed_states: Array) -> Array:
        """Return a matrix with a row for each cell and a column for each state."""
        cells = self.design.protocol.cells
        words = packed_states.T.copy()
        states = np.empty((len(cells), len(packed_states)), self.design.cell_type)
        for cell, position in zip(cells, self._compiled.packing.positions, strict=True):
            # A cell, one scalar of the state, is packed as its distance from its domain's lowest value.
            states[cell.number] = (words[position.word] & position.mask) >> position.shift
            states[cell.number] += cell.domain.low
        return states


def _list_row_addresses(array: Array) -> range:
    return range(array.ctypes.data, array.ctypes.data + array.nbytes, array[0].nbytes)
