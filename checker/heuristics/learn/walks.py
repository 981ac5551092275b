"""Samples reachable states for the lemma learner and the recovery search, by 256 random walks at once.

The walks run on the protocol's Boolean circuit. A table of states has a row of 64-bit words for each circuit input, and
each state occupies one bit position, or lane. Walks advance in sweeps: a sweep offers each step once, in random order,
and adds a block of 256 lanes (four words) to the table. So lane 515 = 2 * 256 + 3 has walk 3 after sweep 2.

The steps taken are not stored. When a trace to a sample is needed, its walk is repeated from the same seed.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import NamedTuple

import numpy as np

from tidegauge.checker.heuristics.learn.batch_circuit import BLOCK_WORDS, LANES, Array, CircuitEvaluator, pack_states
from tidegauge.checker.heuristics.learn.transition_system import Swap, Transition, TransitionSystem
from tidegauge.model.language.protocol import State, Step

#: The length of the trial walk that finds out which variables move only one way.
_TRIAL_SWEEPS = 64
_CODE_ROWS_PER_WORK_UNIT = 500_000
#: The chance in each sweep that an action gets a new set of lanes in which it is switched off.
_REDRAW_PROBABILITY = 0.25


class _Program(NamedTuple):
    """The first arguments of the machine-code loop `sweep`, which advances the 256 states in `gate_values` in place."""

    gate_values: Array
    code: Array
    steps: Array


class Sample(NamedTuple):
    """A reachable state.

    Its `derivation` from the `parent` is a step, a swap of replicas, or a walk's (seed, number of sweeps, lane).
    """

    bits: Array
    parent: Sample | None = None
    derivation: Transition | Swap | tuple[int, int, int] | None = None

    def after(self, *moves: Transition | Swap) -> Sample:
        return Sample(moves[0].apply(self.bits), self, moves[0]).after(*moves[1:]) if moves else self


class SampleBatch(NamedTuple):
    """A table of reachable states, and a function that returns the sample in a lane."""

    table: Array
    sample: Callable[[int], Sample]

    @staticmethod
    def from_samples(samples: Sequence[Sample]) -> SampleBatch:
        return SampleBatch(pack_states([sample.bits for sample in samples]), lambda lane: samples[lane % len(samples)])


class Walker:
    """Runs random walks, with two biases that help them to reach unusual states.

    As in swarm testing, each lane does without some actions for a while. Also, half of the lanes are slow to spend a
    resource: a variable that a guard reads and that moves only one way, such as the number of crashes.
    """

    def __init__(self, system: TransitionSystem, initial: Sample) -> None:
        self._system = system
        self._action_of_step = np.unique(
            [transition.step.action for transition in system.transitions], return_inverse=True
        )[1]
        # Find the resources by a trial walk without any. An input means "this variable is at least n", so a bit that
        # turns on between two sweeps shows a rise, and a bit that turns off shows a fall.
        self._assemble_program(set())
        table = np.hstack([pack_states([initial.bits]), self.walk([initial], _TRIAL_SWEEPS).table])
        earlier = table[:, :-BLOCK_WORDS]
        later = table[:, BLOCK_WORDS:]
        rising, falling = (
            set(system.cell_of_input[flipped_bits.any(axis=1)]) for flipped_bits in (later & ~earlier, earlier & ~later)
        )
        self._assemble_program(rising ^ falling)

    def _assemble_program(self, resources: set[int]) -> None:
        """Lay out the steps for the native loop `sweep`. Each has code for its tests, its new values and its writes.

        A row of code `(gate, condition, then, otherwise)` computes one gate. A write uses only two of the four words,
        for the input and its new value. Each entry of `steps` has two tests and the limits of the three ranges.
        """
        circuit = self._system.circuit
        cell_of = self._system.cell_of_input
        steps = []
        code = [np.empty((0, 4), np.int64)]
        end = 0
        for transition in self._system.transitions:
            guarding_resources = resources.intersection(cell_of[transition.guard_evaluator.inputs])
            # The step spends if any bit of such a resource differs from its new value.
            spends_resource = circuit.any_of(
                circuit.where(bit, -new_bit, new_bit)
                for bit, new_bit in transition.writes.items()
                if cell_of[bit] in guarding_resources
            )
            tests = CircuitEvaluator(circuit, [transition.guard, spends_resource]).code
            updates = transition.update_evaluator.code
            writes = np.array([(bit, 0, new_bit, 0) for bit, new_bit in transition.writes.items()], np.int64).reshape(
                -1, 4
            )
            remaining_updates = updates[~np.isin(updates[:, 0], tests[:, 0])]  # Skip gates that the tests compute.
            code += tests, remaining_updates, writes
            boundaries = np.cumsum([end, len(tests), len(remaining_updates), len(writes)])
            steps.append((transition.guard, spends_resource, *boundaries))
            end = steps[-1][-1]
        self._program = _Program(circuit.values, np.vstack(code), np.array(steps, np.int64))

    def walk(self, starts: Sequence[Sample], sweeps: int, out: Array | None = None) -> SampleBatch:
        """Walk from the starts, which are repeated to fill the lanes, and return the states after each sweep."""
        seed = int(self._system.rng.integers(2**62))
        starts = starts[:LANES]
        table = np.empty((self._system.circuit.input_count, BLOCK_WORDS * sweeps), np.int64) if out is None else out
        self._run_sweeps(starts, seed, table)

        def sample(lane: int) -> Sample:
            word, bit = divmod(lane, 64)
            walk = lane % LANES
            bits = (table[:, word] >> bit & 1).astype(bool)
            return Sample(bits, parent=starts[walk % len(starts)], derivation=(seed, sweeps, lane))

        return SampleBatch(table, sample)

    def _run_sweeps(self, starts: Sequence[Sample], seed: int, table: Array) -> tuple[Array, Array]:
        """Fill the table. Return for each sweep the order of the steps, and the lanes that took each step."""
        circuit = self._system.circuit
        sweeps = table.shape[1] // BLOCK_WORDS
        self._system.charge_work(1 + sweeps * len(self._program.code) // _CODE_ROWS_PER_WORK_UNIT)
        orders, offered_lanes, spending_lanes = self._draw_schedule(seed, sweeps)
        # The loop needs a spare table of states, in which it collects a step's writes before it applies them.
        circuit.values[: circuit.input_count] = scratch = pack_states([sample.bits for sample in starts])
        for sweep, order in enumerate(orders):
            # A walk takes each offered step that is enabled, unless the step spends and the walk may not. The loop
            # overwrites the offered lanes with the lanes that took each step.
            circuit.call_kernel(
                "sweep", *self._program, order, len(order), offered_lanes[sweep], spending_lanes[sweep], scratch
            )
            table[:, BLOCK_WORDS * sweep : BLOCK_WORDS * (sweep + 1)] = circuit.values[: circuit.input_count]
        return orders, offered_lanes

    def _draw_schedule(self, seed: int, sweeps: int) -> tuple[Array, Array, Array]:
        """Return, by `[sweep, position]`, the step to offer, the walks that get the offer, and those that may spend.

        A set of walks is a mask of 256 bits. A random mask has half of them, the AND of two 1/4, and the OR of two 3/4.
        """
        rng = np.random.default_rng(seed)
        action_of_step = self._action_of_step

        def random_masks(*shape: int) -> Array:
            return np.asarray(rng.bit_generator.random_raw((*shape, BLOCK_WORDS))).view(np.int64)

        action_count = len(self._system.protocol.actions)
        thrifty_lanes = random_masks()
        # For variety, 3/4 of the walks do without half of the actions, and the others without only a quarter.
        half_of_actions = random_masks(sweeps + 1, action_count)
        restricted_lanes = random_masks() | random_masks()
        disabled_by_draw = half_of_actions & (restricted_lanes | random_masks(sweeps + 1, action_count))
        # In each sweep, an action keeps its draw or moves on to the next. The result is indexed by `[sweep, action]`.
        redraw_counts = (rng.random((sweeps, action_count)) < _REDRAW_PROBABILITY).cumsum(axis=0)
        disabled_lanes = disabled_by_draw[redraw_counts, np.arange(action_count)]
        orders = rng.permuted(np.tile(np.arange(len(action_of_step)), (sweeps, 1)), axis=1)
        tosses = random_masks(4, *orders.shape)
        thrifty_lanes = np.tile(thrifty_lanes, (len(action_of_step), 1))
        # A thrifty lane is offered 3/4 of the steps, and may spend at 1/4 of them. Any other lane is offered half of
        # the steps, and may always spend.
        offered_lanes = tosses[0] | (tosses[1] & thrifty_lanes)
        spending_lanes = (tosses[2] & tosses[3]) | ~thrifty_lanes
        for sweep, order in enumerate(orders):
            offered_lanes[sweep] &= ~disabled_lanes[sweep].take(action_of_step[order], axis=0)
        return orders, offered_lanes, spending_lanes

    def path_to(self, sample: Sample) -> tuple[State, list[Step]]:
        """Return an initial state, and the steps that lead from it to the sample."""
        protocol = self._system.protocol
        ancestry = []
        steps = list[Step]()
        while sample.parent is not None:
            ancestry.append((sample.parent, sample.derivation))
            sample = sample.parent
        start = self._system.decode_state(sample.bits)
        for parent, derivation in reversed(ancestry):
            if isinstance(derivation, Swap):
                # To reach a state with two replicas exchanged, exchange them in the whole path so far. A step stays as
                # it is if the protocol has no step with the exchanged arguments.
                start = protocol.permuted(start, derivation.permutation)
                steps = [protocol.permuted_step(step, derivation.permutation) or step for step in steps]
            elif isinstance(derivation, Transition):
                steps.append(derivation.step)
            elif derivation is not None:
                seed, sweeps, lane = derivation
                orders, taking_lanes = self._run_sweeps(
                    [parent], seed, np.empty((len(parent.bits), BLOCK_WORDS * sweeps), np.int64)
                )
                last_sweep, walk = divmod(lane, LANES)
                word, bit = divmod(walk, 64)
                was_taken = taking_lanes[: last_sweep + 1, :, word] >> bit & 1
                steps += [protocol.steps[number] for number in orders[was_taken.nonzero()]]
        return start, steps
