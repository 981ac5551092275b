"""Explores what a protocol can do once faults stop, to find out whether it can recover from a state.

A recovery clause says that from every reachable state that `qualifies`, its fault-free (`benign`) steps can reach a
goal. The goal is a list of subgoals (`milestones`). `stuck_states.py` uses this module to recognise states that cannot
recover, and `ranking_search.py` to find plans, which are sequences of step numbers.

There are two methods: cheap random runs from 256 states at once, and a best-first search from one state. A state is an
array of Booleans. In a table of states, each state occupies one bit position (lane) of every row.
"""

from __future__ import annotations

from collections.abc import Container, Iterable
from copy import copy
from heapq import heappop, heappush
from typing import Final, NamedTuple

import numpy as np

from tidegauge.checker._core.prove.recovery import Plan
from tidegauge.checker._heuristics.learn.net import WORDS, Array, Cone
from tidegauge.checker._heuristics.learn.system import System, Transition
from tidegauge.checker._heuristics.learn.walks import Walker
from tidegauge.model.language._internal.recovery import Clause
from tidegauge.model.language.expr import Expr

#: A random run has this many rounds, each of which offers every step this many times.
_ROUNDS: Final = 16
_OFFERS: Final = 4
_STATES_PER_WORK_UNIT: Final = 100


class Searched(NamedTuple):
    """A plan, or else why none was found.

    `is_exhaustive` says that all reachable states were seen. `met_bound` says that a bound of the model, such as the
    highest epoch, may have disabled a step, so that a real system might still recover.
    """

    plan: Plan | None
    is_closed: bool = False
    met_bound: bool = False

    @property
    def is_stuck(self) -> bool:
        return self.is_closed and not self.met_bound


def column(table: Array, lane: int) -> Array:
    """Return one lane of a table of 64-bit words, as a Boolean for each row."""
    return np.asarray(table[:, lane // 64] >> lane % 64 & 1, bool)


class Benign(Walker):
    """Runs only the fault-free steps of one clause. It inherits from `Walker` how to prepare the native loop
    `sweep`.
    """

    def __init__(self, system: System, clause: Clause) -> None:
        self.clause = clause
        self._system = copy(system)
        self.moves = {
            step.number: self._where(system.transitions[step.number], condition) for step, condition in clause.benign
        }
        self._system.transitions = transitions = list(self.moves.values())
        self._assemble(set())
        self._guards = Cone(system.net, [transition.guard for transition in transitions])
        self._milestones = self.cone(*(subgoal.expr for subgoal in clause.milestones))
        self.goal, self.qualifies, self.at_bound = map(self.cone, (clause.goal, clause.qualifies, clause.at_bound))
        # The random choices are drawn once, so that a run depends only on its start. Each lane gets 3/4 of the offers.
        rng = np.random.default_rng(0)
        offers = np.tile(np.arange(len(transitions)), (_ROUNDS * _OFFERS, 1))
        self._orders = rng.permuted(offers, axis=1).reshape(_ROUNDS, _OFFERS * len(transitions))
        random_masks = np.asarray(rng.bit_generator.random_raw((2, *self._orders.shape, WORDS))).view(np.int64)
        self._willing = random_masks[0] | random_masks[1]
        self._took = list[Array]()

    def _where(self, transition: Transition, condition: Expr) -> Transition:
        circuit = self._system.net
        transition = copy(transition)
        transition.guard = circuit.both(transition.guard, self._system.now.holds(condition))
        transition.test = Cone(circuit, [transition.guard])
        return transition

    def cone(self, *conditions: Expr) -> Cone:
        return Cone(self._system.net, [self._system.now.holds(condition) for condition in conditions])

    def run(self, states: Array, stop_conditions: Cone) -> tuple[Array, Array]:
        """Run 256 states until each ends a round in a stop condition. Return the lanes that never do, and the last
        states.
        """
        circuit = self._system.net
        unfinished_lanes = ~np.bitwise_or.reduce(stop_conditions.on(states))
        self._took = []
        self._system.charge(1)
        for order, offered_lanes in zip(self._orders, self._willing, strict=True):
            if not unfinished_lanes.any():
                break
            circuit.values[: circuit.inputs] = states
            self._took.append(offered_lanes & unfinished_lanes)
            # The loop narrows the mask that was just appended to the lanes that took each step.
            circuit.call("sweep", *self._program, order, len(order), self._took[-1], offered_lanes, states.copy())
            states = circuit.values[: circuit.inputs].copy()
            unfinished_lanes &= ~np.bitwise_or.reduce(stop_conditions.on(states))
        return unfinished_lanes, states

    def taken_by(self, lane: int) -> list[int]:
        """Return the numbers of the steps that a lane took in the latest `run_randomly`."""
        step_numbers = list(self.moves)
        rounds = zip(self._orders, self._took, strict=False)
        return [step_numbers[index] for order, taking_lanes in rounds for index in order[column(taking_lanes, lane)]]

    def follow(self, state: Array, plan: Iterable[int]) -> Array:
        """Return the state after the plan, skipping each step that is disabled."""
        for transition in map(self.moves.__getitem__, plan):
            state = transition.applied(state) if transition.test.at(state)[0] else state
        return state

    def search(self, start: Array, target: Cone, most: int, without: Container[str] = ()) -> Searched:
        """Search best first for fault-free steps that lead from `start` to `target`.

        Novel states are expanded first: states in which a step has led to some value for the first time. If the target
        is the clause's goal, the number of subgoals met counts even more.
        """
        transitions = self._system.transitions
        visited = {start.tobytes()}
        seen_values = dict[object, tuple[int, int]]()
        met_bound = False
        queue: list[tuple[int, bool, int, int, Plan, Array]] = [(0, False, 0, 0, (), start)]
        if target.at(start)[0]:
            return Searched(())
        while queue and len(visited) < most:
            *_, plan, state = heappop(queue)
            subgoals_met = int(self._milestones.at(state).argmin()) if target is self.goal else 0
            met_bound = met_bound or bool(self.at_bound.at(state)[0])
            for transition in (transitions[index] for index in self._guards.at(state).nonzero()[0]):
                if transition.step.action in without:
                    continue
                successor = transition.applied(state)
                key = successor.tobytes()
                if key in visited:
                    continue
                if target.at(successor)[0]:
                    return Searched((*plan, transition.step.number))
                visited.add(key)
                self._system.charge(len(visited) % _STATES_PER_WORK_UNIT == 0)
                # Two masks record which bits have ever been 1, and which 0, after this step.
                bits = int.from_bytes(key)
                seen_before = seen_values.get((transition, subgoals_met), (0, 0))
                seen_now = seen_values[transition, subgoals_met] = seen_before[0] | bits, seen_before[1] | ~bits
                is_familiar = seen_now == seen_before
                heappush(
                    queue,
                    (-subgoals_met, is_familiar, len(plan), len(visited), (*plan, transition.step.number), successor),
                )
        return Searched(None, not queue, met_bound)
