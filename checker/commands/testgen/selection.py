"""Chooses the runs of a generated test suite, which a test driver replays against a user's implementation.

A run is a list of calls. The code must either take a call's step, or refuse it and change nothing. A goal is something
to test, such as "this comparison alone decides a step", and has a weight. The input is scripts: lists of steps that
lead to goals. A `Walker` follows a script on the model and walks on from there.

`select_runs` cuts runs from those walks by greedy set cover. It always takes the run that gains the most weight of
uncovered goals per call, so a suite that is cut short keeps its most useful runs. For example, if a walk gains 6 in its
first two calls and 1 in the next ten, it is cut after two calls. The longer run may still be chosen later. `draw_walks`
supplies the long random runs that follow in the suite.

Steps and goals are numbers, and a level is a position in a walk.
"""

from __future__ import annotations

import heapq
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final, NamedTuple

import numpy as np

from tidegauge.checker.commands.testgen.goals import Goals
from tidegauge.checker.commands.testgen.search import DEPTH
from tidegauge.checker.commands.testgen.vectors import Array
from tidegauge.checker.commands.testgen.walks import NO_STEP, Script, Walker

WALK_DEPTH: Final = 80
WALKS_AT_ONCE: Final = 16


class Call(NamedTuple):
    """A step that the driver calls, and that the code must either take or refuse."""

    step: int
    is_taken: bool


@dataclass(frozen=True)
class _Candidate:
    """A walk from which runs can be cut. Its events are its steps and its useful refusals, in order.

    The first three arrays have an entry for each event. Goal `goals[i]` is first met by event `goal_events[i]`.
    """

    # The number of each event's step.
    steps: Array
    # False for a refusal.
    is_taken: Array
    # False for a step that the code takes by itself, without a call from the driver.
    is_call: Array
    goals: Array
    goal_events: Array

    def choose_events(self, weights: Array) -> tuple[float, Array]:
        """Return the best gain per step, and a mask of the events of the run that has it."""
        # Sum, for each event, the weights of the goals that it is the first to meet.
        gains = np.bincount(self.goal_events, weights[self.goals], len(self.steps))
        rate = 0.0
        for _ in range(2):  # the second pass leaves out the refusals that gain far less than the average step
            # Only a refused call may be left out, since later events depend on the steps taken. Steps that the code
            # takes by itself are no calls, and cost nothing.
            is_chosen = self.is_taken | ~self.is_call | (gains > rate / 3)
            # Rate every prefix of the walk: its gain, divided by its calls plus one.
            rates = np.where(is_chosen, gains, 0).cumsum() / (1 + (is_chosen & self.is_call).cumsum())
            rate = rates.max()
        # End the run after the best prefix.
        is_chosen[rates.argmax() + 1 :] = False
        return rate, is_chosen


def select_runs(walker: Walker, goals: Goals, scripts: Sequence[Script]) -> Iterator[list[Call]]:
    """Yield runs until they cover every goal that the scripts lead to."""
    candidates: list[_Candidate] = []
    batch_size = 1 + min(walker.batch_size, 2**24 // (1 + len(goals.weights)))  # which limits memory
    for start in range(0, len(scripts), batch_size):
        candidates += _build_candidates(walker, goals, scripts[start : start + batch_size])
    is_met = np.zeros(len(goals.weights), bool)
    for candidate in candidates:
        is_met[candidate.goals] = True
    # Goals that differ only in numbers form a family. Those that can be met share its weight.
    family_sizes = np.bincount(goals.families, is_met)[goals.families]
    weights = goals.weights / np.maximum(family_sizes, 1)

    # Rates fall as goals get covered, so only the candidate that was best before needs to be rated again.
    queue = [(-np.inf, index) for index in range(len(candidates))]
    while queue:
        _, index = heapq.heappop(queue)
        candidate = candidates[index]
        rate, is_chosen = candidate.choose_events(weights)
        if rate == 0:
            continue
        # If it still beats the others' last known rates, take its run, and make the goals that it covers worthless.
        if not queue or rate >= -queue[0][0]:
            weights[candidate.goals[is_chosen[candidate.goal_events]]] = 0
            is_chosen &= candidate.is_call
            yield list(map(Call, candidate.steps[is_chosen], candidate.is_taken[is_chosen]))
        # Requeue it either way, since another cut of the same walk may cover more goals.
        heapq.heappush(queue, (-rate, index))


def _build_candidates(walker: Walker, goals: Goals, scripts: Sequence[Script]) -> Iterator[_Candidate]:
    """Take a walk for each script, and find the event at which the walk first meets each goal."""
    walks = walker.walk(scripts, DEPTH)
    # An event is coded as an index into this shape: its level, whether it is taken, and its step. So sorting the codes
    # puts the refusals in a state before the step that leaves it.
    shape = DEPTH, 2, len(walker.design.protocol.steps)
    never = np.prod(shape)
    first_events = np.full((walks.count, len(goals.weights)), never, np.int32)
    # Each `hits` is about one step. Its mask has a row for each goal, and a column for each place in a walk. Keep the
    # lowest code, which is the earliest event, for each walk and goal.
    for hits in goals.find_hits(walks):
        codes: Array = np.ravel_multi_index((hits.levels, hits.is_taken, hits.step), shape).astype(np.int32)
        rows, columns = hits.mask.nonzero()
        np.minimum.at(first_events, (hits.walks[columns], hits.goals[rows]), codes[columns])

    for walk_steps, goal_codes in zip(walks.steps.T, first_events, strict=True):
        met_goals = np.flatnonzero(goal_codes != never)
        levels = np.flatnonzero(walk_steps != NO_STEP)
        # Merge the events that meet a goal with all steps taken, in order. `NO_STEP` pads a walk that has ended.
        codes = np.union1d(goal_codes[met_goals], np.ravel_multi_index((levels, 1, walk_steps[levels]), shape))
        _, is_taken, steps = np.unravel_index(codes, shape)
        goal_events = codes.searchsorted(goal_codes[met_goals])
        yield _Candidate(steps, is_taken == 1, walker.is_call(steps), met_goals, goal_events)


def draw_walks(walker: Walker, scripts: Sequence[Script]) -> Iterator[list[Call]]:
    """Yield long walks forever, with a refusal before each step. Half of them begin with one of the scripts."""
    random = walker.random
    action_numbers = walker.design.action_numbers
    while True:
        beginnings: list[Script] = [()] * WALKS_AT_ONCE
        if scripts:
            beginnings[::2] = [scripts[index] for index in random.integers(len(scripts), size=WALKS_AT_ONCE // 2)]
        walks = walker.walk(beginnings, WALK_DEPTH)
        # For each state, mark the steps that must be refused. Eager steps are those that the code takes by itself, so
        # they cannot be called. The walks' states are interleaved, hence the stride below.
        refusals = walker.design.find_refusals(walks.states).T & ~walker.design.is_eager
        for walk in range(walks.count):
            run = []
            for step, is_refused in zip(walks.steps[:, walk], refusals[walk :: walks.count], strict=True):
                if is_refused.any():
                    # The action is drawn first, so that actions with many parameters do not crowd out the others.
                    action = random.choice(np.unique(action_numbers[is_refused]))
                    refused_steps = np.flatnonzero(is_refused & (action_numbers == action))
                    run.append(Call(random.choice(refused_steps), is_taken=False))
                if step == NO_STEP:
                    break
                if walker.is_call(step):
                    run.append(Call(step, is_taken=True))
            yield run
