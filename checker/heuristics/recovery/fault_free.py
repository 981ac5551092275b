"""Looks for a way to recover from a given state, once faults have stopped.

For example, from a state in which all brokers are down, it may find: restart A, unfence A, elect A, and so on. Such a
list of step numbers is a plan. `ranking_search.py` collects plans for a proof of recovery, and `stuck_states.py` looks
for states that have none.

A `Clause` sets the task: from each state that `qualifies`, meet all subgoals (`milestones`) by fault-free (`benign`)
steps. There are two ways to look. `run_randomly` is cheap, and tries 256 states at once. `find_plan` searches from one
state, and can also show that no plan exists.

One state is an array of Booleans. A table of 256 states has a row for each of those Booleans, of `BLOCK_WORDS` = 4
words of 64 bits. State i has bit i of every row. That position is its lane, and a set of states is a mask of lanes.
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from copy import copy
from heapq import heappop, heappush
from typing import Final, NamedTuple

import numpy as np

from tidegauge.checker.core.prove.recovery_proof import Plan
from tidegauge.checker.heuristics.learn.batch_circuit import BLOCK_WORDS, LANES, Array, CircuitEvaluator
from tidegauge.checker.heuristics.learn.transition_system import Transition, TransitionSystem
from tidegauge.checker.heuristics.learn.walks import Walker
from tidegauge.model.language.domains import INT
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.recovery import Clause

#: A random run has this many rounds, each of which offers every step this many times. A state takes an offered step if
#: it is enabled.
_ROUNDS: Final = 16
_OFFERS_PER_ROUND: Final = 4
# Effort is reported to `charge_work` in units. One unit is a batch of random runs, or this many searched states.
_STATES_PER_WORK_UNIT: Final = 100


class PlanSearchResult(NamedTuple):
    """A plan, or else why none was found.

    `is_exhaustive` says that all reachable states were seen. `met_bound` says that a bound of the model, such as the
    highest epoch, may have disabled a step, so that a real system might still recover.
    """

    plan: Plan | None
    is_exhaustive: bool = False
    met_bound: bool = False

    @property
    def is_stuck(self) -> bool:
        return self.is_exhaustive and not self.met_bound


def extract_lane(table: Array, lane: int) -> Array:
    """Return one lane of a table of 64-bit words, as a Boolean for each row."""
    return np.asarray(table[:, lane // 64] >> lane % 64 & 1, bool)


def group_into_families(protocol: Protocol, steps: Sequence[Step]) -> dict[int, list[int]]:
    """Return for each step those that differ only in integer arguments, with the highest epoch or offset first."""
    members_by_key: dict[object, list[int]] = {}
    for step in reversed(steps):
        pairs = zip(protocol.action_named[step.action].parameters, step.arguments, strict=True)
        key = step.action, *(argument for parameter, argument in pairs if parameter.domain.sort != INT)
        members_by_key.setdefault(key, []).append(step.number)
    return {number: family for family in members_by_key.values() for number in family}


def shuffle_offers(rng: np.random.Generator, indices: Array, rounds: int, repeats: int) -> Array:
    """Return, for each round, these indices so many times over, each time in another order."""
    return rng.permuted(np.tile(indices, (rounds * repeats, 1)), axis=1).reshape(rounds, repeats * len(indices))


def draw_lanes(rng: np.random.Generator, orders: Array) -> Array:
    """Return, for each offer, a mask of the lanes that get it. Each lane gets 3/4 of the offers."""
    random_masks = np.asarray(rng.bit_generator.random_raw((2, *orders.shape, BLOCK_WORDS))).view(np.int64)
    return np.asarray(random_masks[0] | random_masks[1])


class FaultFreeExplorer(Walker):
    """Runs only the fault-free steps of one clause.

    It uses only `Walker._assemble_program`, which lays out the steps of `_system` as `_program`, for `_offer_steps`.
    `Walker.__init__` is skipped, because it prepares biases for sampling that are not wanted here.
    """

    #: A state looks stuck if so many of the random runs from it fail to recover.
    least_unrecovered_runs = LANES

    def __init__(self, system: TransitionSystem, clause: Clause) -> None:
        self.clause = clause
        # `system` is the protocol as a Boolean circuit. A shallow copy shares the circuit, but can have fewer steps.
        # Each step is restricted to the condition under which it counts as fault-free.
        self._system = copy(system)
        self.transitions = {
            step.number: self._restrict_guard(system.transitions[step.number], condition)
            for step, condition in clause.benign
        }
        self._system.transitions = transitions = list(self.transitions.values())
        self._assemble_program(resources=set())  # no step is held back to save a bounded resource, such as epochs
        self._guards = CircuitEvaluator(system.circuit, [transition.guard for transition in transitions])
        self._subgoals = self.evaluator_for(*(subgoal.expr for subgoal in clause.milestones))
        self.goal, self.qualifies, self.at_bound = map(
            self.evaluator_for, (clause.goal, clause.qualifies, clause.at_bound)
        )
        # The random choices are drawn once, so that a run depends only on its start.
        self._orders, self._offered_lanes = self._draw_offers(np.random.default_rng(0))
        # For each round of the latest run, this has the mask of the states that took each offer.
        self._taking_lanes = list[Array]()
        self.families = group_into_families(system.protocol, [step for step, _ in clause.benign])

    def _draw_offers(self, rng: np.random.Generator) -> tuple[Array, Array]:
        """Return, by `[round, offer]`, the index of the step to offer, and a mask of the lanes that get the offer."""
        orders = shuffle_offers(rng, np.arange(len(self.transitions)), _ROUNDS, _OFFERS_PER_ROUND)
        return orders, draw_lanes(rng, orders)

    def _list_enabled(self, state: Array) -> list[Transition]:
        return [self._system.transitions[index] for index in self._guards.evaluate_state(state).nonzero()[0]]

    def _restrict_guard(self, transition: Transition, condition: Expr) -> Transition:
        """Return a copy of the step that is enabled only where the condition holds too."""
        circuit = self._system.circuit
        transition = copy(transition)
        transition.guard = circuit.both(transition.guard, self._system.state.holds(condition))
        transition.guard_evaluator = CircuitEvaluator(circuit, [transition.guard])
        return transition

    def evaluator_for(self, *conditions: Expr) -> CircuitEvaluator:
        return CircuitEvaluator(self._system.circuit, [self._system.state.holds(condition) for condition in conditions])

    def run_randomly(self, states: Array, stop_conditions: CircuitEvaluator) -> tuple[Array, Array]:
        """Run 256 states until each ends a round in a stop condition. Return the other lanes, and the last states."""
        unfinished_lanes = ~np.bitwise_or.reduce(stop_conditions.evaluate_table(states))
        self._taking_lanes = []
        self._system.charge_work(1)
        for order, offered_lanes in zip(self._orders, self._offered_lanes, strict=True):
            if not unfinished_lanes.any():
                break
            states, taking_lanes = self._offer_steps(states, order, offered_lanes, unfinished_lanes)
            self._taking_lanes.append(taking_lanes)
            unfinished_lanes &= ~np.bitwise_or.reduce(stop_conditions.evaluate_table(states))
        return unfinished_lanes, states

    def _offer_steps(self, states: Array, order: Array, offered_lanes: Array, running: Array) -> tuple[Array, Array]:
        """Run one round in the `running` lanes. Return the new states, and for each offer the lanes that took it."""
        circuit = self._system.circuit
        # The machine-code loop works in place. It advances the states in the circuit's inputs, and removes from
        # `taking_lanes` the lanes in which a step is disabled.
        circuit.values[: circuit.input_count] = states
        taking_lanes = offered_lanes & running
        may_spend_resources = offered_lanes
        scratch = states.copy()
        circuit.call_kernel("sweep", *self._program, order, len(order), taking_lanes, may_spend_resources, scratch)
        return circuit.values[: circuit.input_count].copy(), taking_lanes

    def steps_taken_by(self, lane: int) -> list[int]:
        """Return the numbers of the steps that a lane took in the latest `run_randomly`."""
        step_numbers = list(self.transitions)
        rounds = zip(self._orders, self._taking_lanes, strict=False)
        return [
            step_numbers[index] for order, taking_lanes in rounds for index in order[extract_lane(taking_lanes, lane)]
        ]

    def follow_plan(self, state: Array, plan: Iterable[int]) -> Array:
        """Return the state after the plan, skipping each step that is disabled."""
        for transition in map(self.transitions.__getitem__, plan):
            state = transition.apply(state) if transition.guard_evaluator.evaluate_state(state)[0] else state
        return state

    def find_plan(
        self, start: Array, target: CircuitEvaluator, max_states: int, excluded_actions: Container[str] = ()
    ) -> PlanSearchResult:
        """Search best first for fault-free steps that lead from `start` to `target`.

        Novel states are expanded first: states in which a step has led to some value for the first time. If the target
        is the clause's goal, the number of subgoals met counts even more.
        """
        visited = {start.tobytes()}
        seen_values = dict[object, tuple[int, int]]()
        met_bound = False
        # An entry has four sort keys (subgoals met, familiarity, length, order of discovery), the plan and its state.
        queue: list[tuple[int, bool, int, int, Plan, Array]] = [(0, False, 0, 0, (), start)]
        if target.evaluate_state(start)[0]:
            return PlanSearchResult(plan=())
        while queue and len(visited) < max_states:
            *_, plan, state = heappop(queue)
            # The index of the first false subgoal is the number of subgoals that are met in order.
            subgoals_met = int(self._subgoals.evaluate_state(state).argmin()) if target is self.goal else 0
            met_bound = met_bound or bool(self.at_bound.evaluate_state(state)[0])
            for transition in self._list_enabled(state):
                if transition.step.action in excluded_actions:
                    continue
                successor = transition.apply(state)
                key = successor.tobytes()
                if key in visited:
                    continue
                if target.evaluate_state(successor)[0]:
                    return PlanSearchResult((*plan, transition.step.number))
                visited.add(key)
                self._system.charge_work(1 if len(visited) % _STATES_PER_WORK_UNIT == 0 else 0)
                # Two masks record which bits have ever been 1, and which 0, after this step. A successor that adds to
                # neither shows nothing new, and waits behind those that do.
                bits = int.from_bytes(key)
                ever_one, ever_zero = seen_before = seen_values.get((transition, subgoals_met), (0, 0))
                seen_now = seen_values[transition, subgoals_met] = ever_one | bits, ever_zero | ~bits
                is_familiar = seen_now == seen_before
                longer_plan = (*plan, transition.step.number)
                heappush(queue, (-subgoals_met, is_familiar, len(plan), len(visited), longer_plan, successor))
        return PlanSearchResult(plan=None, is_exhaustive=not queue, met_bound=met_bound)
