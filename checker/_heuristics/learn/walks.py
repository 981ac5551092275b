"""Random walks on the net, 256 at once. They keep no steps: a walk is repeated from its seed when a run is wanted."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple

import numpy as np

from tidegauge.checker._heuristics.learn.net import LANES, WORDS, Array, Cone, packed
from tidegauge.checker._heuristics.learn.system import Swap, System, Transition
from tidegauge.model.language.protocol import State, Step

#: The length of the trial walk that finds out which variables move only one way.
_TRIAL_SWEEPS = 64
_CODE_ROWS_PER_WORK_UNIT = 500_000
#: The chance in each sweep that an action gets a new set of lanes in which it is switched off.
_REDRAW_PROBABILITY = 0.25


class Sample(NamedTuple):
    """A reachable state. It comes from its `parent` by a move, or by a walk: its seed, its sweeps and a lane."""

    bits: Array
    parent: Sample | None = None
    way: Transition | Swap | tuple[int, int, int] | None = None

    def after(self, *moves: Transition | Swap) -> Sample:
        return Sample(moves[0].applied(self.bits), self, moves[0]).after(*moves[1:]) if moves else self


class Batch(NamedTuple):
    """A table of reachable states, and the sample in each lane."""

    table: Array
    sample: Callable[[int], Sample]

    @staticmethod
    def of(samples: Sequence[Sample]) -> Batch:
        return Batch(packed([each.bits for each in samples]), lambda lane: samples[lane % len(samples)])


class Walker:
    """A *sweep* offers each step once. Each lane does without some actions for a while, and half of the lanes are slow
    to spend a *budget*: a cell that a guard reads and that only moves one way, such as the number of crashes."""

    def __init__(self, system: System, initial: Sample) -> None:
        self._system = system
        self._actions = np.unique([each.step.action for each in system.transitions], return_inverse=True)[1]
        self._assemble(set())
        table = np.hstack([packed([initial.bits]), self.walk([initial], _TRIAL_SWEEPS).table])
        old = table[:, :-WORDS]
        new = table[:, WORDS:]
        rising, falling = (set(system.cell_of[moved.any(axis=1)]) for moved in (new & ~old, old & ~new))
        self._assemble(rising ^ falling)

    def _assemble(self, budgets: set[int]) -> None:
        net = self._system.net
        cell_of = self._system.cell_of
        steps = []
        code = [np.empty((0, 4), np.int64)]
        end = 0
        for each in self._system.transitions:
            read = budgets.intersection(cell_of[each.test.inputs])
            spends = net.any_of(net.where(bit, -new, new) for bit, new in each.writes.items() if cell_of[bit] in read)
            tests = Cone(net, [each.guard, spends]).code
            updates = each.update.code
            writes = np.array([(bit, 0, new, 0) for bit, new in each.writes.items()], np.int64).reshape(-1, 4)
            remaining_updates = updates[~np.isin(updates[:, 0], tests[:, 0])]  # Skip gates that the tests compute.
            code += tests, remaining_updates, writes
            boundaries = np.cumsum([end, len(tests), len(remaining_updates), len(writes)])
            steps.append((each.guard, spends, *boundaries))
            end = steps[-1][-1]
        self._program = net.values, np.vstack(code), np.array(steps, np.int64)

    def walk(self, starts: Sequence[Sample], sweeps: int, out: Array | None = None) -> Batch:
        """A block of states after each sweep."""
        seed = int(self._system.dice.integers(2**62))
        starts = starts[:LANES]
        table = np.empty((self._system.net.inputs, WORDS * sweeps), np.int64) if out is None else out
        self._sweeps(starts, seed, table)

        def sample(lane: int) -> Sample:
            bits = (table[:, lane // 64] >> lane % 64 & 1).astype(bool)
            return Sample(bits, starts[lane % LANES % len(starts)], (seed, sweeps, lane))

        return Batch(table, sample)

    def _sweeps(self, starts: Sequence[Sample], seed: int, table: Array) -> tuple[Array, Array]:
        """Fills the table. Returns for each sweep the order of the steps, and the lanes that took each."""
        net = self._system.net
        dice = np.random.default_rng(seed)
        sweeps = table.shape[1] // WORDS
        steps = self._actions
        self._system.charge(1 + sweeps * len(self._program[1]) // _CODE_ROWS_PER_WORK_UNIT)

        def coins(*shape: int) -> Array:
            return np.asarray(dice.bit_generator.random_raw((*shape, WORDS))).view(np.int64)

        actions = len(self._system.protocol.actions)
        careful = coins()
        off = coins(sweeps + 1, actions) & (coins() | coins() | coins(sweeps + 1, actions))
        redraw_counts = (dice.random((sweeps, actions)) < _REDRAW_PROBABILITY).cumsum(axis=0)
        off = off[redraw_counts, np.arange(actions)]
        orders = dice.permuted(np.tile(np.arange(len(steps)), (sweeps, 1)), axis=1)
        tosses = coins(4, *orders.shape)
        careful = np.tile(careful, (len(steps), 1))
        willing = tosses[0] | tosses[1] & careful
        lavish = tosses[2] & tosses[3] | ~careful
        net.values[: net.inputs] = spare = packed([each.bits for each in starts])
        for at, order in enumerate(orders):
            willing[at] &= ~off[at].take(steps[order], axis=0)
            net.call("sweep", *self._program, order, len(order), willing[at], lavish[at], spare)
            table[:, WORDS * at : WORDS * (at + 1)] = net.values[: net.inputs]
        return orders, willing

    def run_to(self, sample: Sample) -> tuple[State, list[Step]]:
        """An initial state, and the steps from there."""
        protocol = self._system.protocol
        ways = []
        steps = list[Step]()
        while sample.parent is not None:
            ways.append((sample.parent, sample.way))
            sample = sample.parent
        start = self._system.decoded(sample.bits)
        for parent, way in reversed(ways):
            if isinstance(way, Swap):
                start = protocol.permuted(start, way.permutation)
                steps = [protocol.permuted_step(each, way.permutation) or each for each in steps]
            elif isinstance(way, Transition):
                steps.append(way.step)
            elif way is not None:
                seed, sweeps, lane = way
                orders, took = self._sweeps([parent], seed, np.empty((len(parent.bits), WORDS * sweeps), np.int64))
                taken = took[: lane // LANES + 1, :, lane % LANES // 64] >> lane % 64 & 1
                steps += [protocol.steps[number] for number in orders[taken.nonzero()]]
        return start, steps
