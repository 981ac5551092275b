"""Searches for a short run to each goal, as a coverage-guided fuzzer does.

A goal is something to test, such as a comparison that decides a step. A script is a list of steps for a walk to follow.
Each round mutates the shortest known scripts, above all those of goals that were rarely met. The number of rounds is
fixed, so the result depends only on the seed. A goal that the search misses may still be reachable.
"""

from __future__ import annotations

from typing import Final

import numpy as np

from tidegauge.checker.base.observer import Observer
from tidegauge.checker.commands.testgen.goals import Goals
from tidegauge.checker.commands.testgen.walks import NO_STEP, Script, Walker

ROUNDS: Final = 20
DEPTH: Final = 48


def search_scripts(walker: Walker, goals: Goals, observer: Observer) -> dict[int, Script]:
    """Return the shortest script that was found for each goal, by the goal's number."""
    best_scripts: dict[int, Script] = {}
    best_levels = np.full(len(goals.weights), DEPTH)
    hit_counts = np.zeros(len(goals.weights))
    scripts: list[Script] = [()] * walker.batch_size
    for round_number in range(ROUNDS):
        observer.done(round_number, ROUNDS, "rounds")
        walks = walker.walk(scripts, DEPTH)
        for hits in goals.find_hits(walks):
            # The mask has a row for each goal and a column for each state. The columns ascend by level, the position in
            # a walk, so a row's first hit is also its shortest.
            hit_counts[hits.goals] += np.bitwise_count(np.packbits(hits.mask, axis=1)).sum(axis=1)
            first_hits = hits.mask.argmax(axis=1)
            levels = hits.levels[first_hits]
            for row in np.flatnonzero(levels < best_levels[hits.goals]):
                goal = hits.goals[row]
                # Include the step that meets the goal if it is taken, and not if it is refused.
                steps = walks.steps[: levels[row] + hits.is_taken, hits.walks[first_hits[row]]]
                best_levels[goal] = levels[row]
                best_scripts[goal] = tuple(steps[walker.is_call(steps)].tolist())
        if best_scripts:
            met_goals = list(best_scripts)
            rarity = 1 / hit_counts[met_goals]
            parents = walker.random.choice(met_goals, walker.batch_size, p=rarity / rarity.sum())
            scripts = [_mutate_script(best_scripts[goal], walker.random) for goal in parents]
    return best_scripts


def _mutate_script(script: Script, random: np.random.Generator) -> Script:
    """Make up to three changes, each of which drops a step, inserts random steps or repeats a part of the script."""
    steps = list(script)
    for _ in range(random.integers(4)):
        position, origin = random.integers(len(steps) + 1, size=2)
        length = random.integers(1, 4)
        match random.integers(4):
            case 0:
                steps[position:position] = [NO_STEP] * length
            case 1:
                steps[position:position] = steps[origin : origin + length]
            case _:
                del steps[position : position + 1]
    return tuple(steps)
