"""Chooses the bounds, states and steps at which the tests compare a machine with its formulas.

Each size gets a random walk from an initial state. Then each action is tried near a state in which it was enabled,
since hardly any random state meets all of an action's guards.
"""

import ast
from collections import Counter
from pathlib import Path
from random import Random

from tidegauge.model.runtime.design import Design
from tidegauge.model.runtime.loader import Loader
from translation.comparison import Mistranslation, Outcome, StateComparison
from translation.perturbation import perturb_value, shift_numbers

#: A size, and the number of replicas that goes with it if the formulas are for any cluster.
SIZES = ((1, 1), (1, 3), (2, 2), (3, 8), (4, 3), (7, 5), (16, 4), (40, 3))
#: The first half of a walk avoids the actions with these prefixes, or it would seldom commit a record.
_DISRUPTIONS = ("fence", "elect", "lose")
_ARGUMENT_DRAWS = 3
_STATES_PER_SUCCESSOR = 10


def compare_machine(text, formulas, *, actions=None, walk_length=25, successors=3, seed=0):
    """Raise `Mistranslation`, or count each pair of an action and an `Outcome`, or of an invariant and its value.

    At each size, each of the named `actions`, by default all, is tried in perturbed states until it has had that
    many `successors`, or its tries are spent.
    """
    random = Random(seed)
    counts = Counter()
    for size, replicas in SIZES:
        bounds = _draw_bounds(formulas.least_bounds, size, replicas, random)
        machine = Design(Loader(lambda _path: ast.parse(text), bounds), Path("machine.py"))
        sampler = _Sampler(machine, formulas, bounds, random, counts)
        sampler.compare_action_names()
        sampler.take_walk(walk_length)
        for action in sampler.machine.actions.values():
            if actions is None or action.name in actions:
                sampler.perturb_step(action, successors)
    return counts


def _draw_bounds(least_bounds, size, replicas, random):
    """Let the bounds differ, so that a formula with the wrong bound shows. Size 1 has the least bounds."""
    bounds = dict(least_bounds)
    if size > 1:
        bounds = {name: size + random.randint(-1, 2) for name in least_bounds}
        bounds["log_size"] = size
    if "replicas" in bounds:
        bounds["replicas"] = replicas
        bounds["min_insync"] = random.choice((min(2, replicas), random.randint(1, replicas)))
    return bounds


class _Sampler:
    def __init__(self, machine, formulas, bounds, random, counts):
        self.machine = machine
        self._formulas = formulas
        self._bounds = bounds
        self._random = random
        self._counts = counts
        self._reached_states = []
        #: For each action, the states and arguments with which it was enabled.
        self._enabled_steps = {action.name: [] for action in (machine.initial, *machine.actions.values())}

    def compare_action_names(self):
        if names := self._enabled_steps.keys() ^ self._formulas.steps.keys():
            raise Mistranslation(f"only one side has the actions {sorted(names)}")

    def take_walk(self, length):
        comparison = self._enter_state(self.machine.domain.make_default())
        actions = [self.machine.initial]
        for turn in range(length):
            successors = (self._try_action(comparison, action) for action in actions)
            state = next(filter(None, successors), None)
            if state is None:
                break
            self._reached_states.append(state)
            comparison = self._enter_state(state)
            self._counts.update(comparison.compare_invariants().items())
            actions = sorted(self.machine.actions.values(), key=self._draw_rank)
            if turn < length // 2:
                actions.sort(key=lambda action: action.name.startswith(_DISRUPTIONS))
        comparison.check_assumptions()

    def perturb_step(self, action, wanted_successors):
        target = len(self._enabled_steps[action.name]) + wanted_successors
        for _ in range(wanted_successors * _STATES_PER_SUCCESSOR):
            state, arguments = self._draw_starting_step(action)
            if self._random.random() < 0.4:
                state, arguments = self._shift_step(action, state, arguments)
            probability = self._random.choice((0.05, 0.2, 0.4))
            comparison = self._enter_state(perturb_value(self.machine.domain, state, probability, self._random))
            if not self._try_step(comparison, action, arguments):
                self._try_action(comparison, action)
            if len(self._enabled_steps[action.name]) == target:
                break
        self._counts.update(comparison.compare_invariants().items())

    def _shift_step(self, action, state, arguments):
        distance = self._random.randrange(self._bounds["log_size"])
        shifted = {name: shift_numbers(domain, arguments[name], distance) for name, domain in action.parameters.items()}
        return shift_numbers(self.machine.domain, state, distance), shifted

    def _enter_state(self, state):
        state = self.machine.domain.convert(state)
        return StateComparison(self.machine, self._formulas, self._bounds, state, self._random)

    def _draw_rank(self, action):
        """Tend to put rare actions first."""
        return self._random.random() * (1 + self._counts[action.name, Outcome.TAKEN])

    def _draw_starting_step(self, action):
        """If the action was never enabled, borrow from actions with the same parameters, which often share guards."""
        steps = self._enabled_steps[action.name]
        if not steps:
            similar_actions = [
                other for other in self.machine.actions.values() if other.parameters == action.parameters
            ]
            steps = [step for other in similar_actions for step in self._enabled_steps[other.name]]
        if steps:
            return self._random.choice(steps)
        state = self._random.choice(self._reached_states)
        return state, self._draw_arguments(action, state)

    def _draw_arguments(self, action, state):
        """Prefer the values that most guards of Kafka ask for."""
        likely_values = {"leader": state.quorum.leader, "epoch": state.quorum.leader_epoch, "kept": 0}
        arguments = {}
        for name, domain in action.parameters.items():
            if likely_values.get(name) is not None and self._random.random() < 0.6:
                arguments[name] = likely_values[name]
            else:
                arguments[name] = self._random.choice(domain.values)
        return arguments

    def _try_action(self, comparison, action):
        for _ in range(_ARGUMENT_DRAWS):
            if successor := self._try_step(comparison, action, self._draw_arguments(action, comparison.state)):
                return successor
        return None

    def _try_step(self, comparison, action, arguments):
        outcome, successor = comparison.compare_step(action, arguments)
        self._counts[action.name, outcome] += 1
        if outcome is Outcome.TAKEN:
            self._enabled_steps[action.name].append((comparison.state, arguments))
        return successor
