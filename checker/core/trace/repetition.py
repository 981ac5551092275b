"""Finds the steps that a prompt run repeats for ever in a stall, for the report. No verdict depends on this."""

from __future__ import annotations

from tidegauge.checker.core.trace.stuck import FaultFreeRuns
from tidegauge.model.language.protocol import State, Step


def find_repetition(runs: FaultFreeRuns, start: State) -> list[tuple[Step, State]]:
    """Return a cycle in which time passes, as steps with the state before each. It is empty if the clocks run down."""
    run: list[tuple[Step, State]] = []
    positions: dict[State, int] = {}
    state = start
    while state not in positions:
        positions[state] = len(run)
        path = _find_path_through_slow_step(runs, state)
        if not path:
            return []
        run += path
        state = runs.apply_step(*path[-1])
    return run[positions[state] :]


def _find_path_through_slow_step(runs: FaultFreeRuns, start: State) -> list[tuple[Step, State]]:
    paths: dict[State, list[tuple[Step, State]]] = {start: []}
    queue = [start]
    for state in queue:
        for step in runs.enabled_steps(state):
            successor = runs.apply_step(step, state)
            if step.number in runs.clause.slow_steps and successor != state:
                return [*paths[state], (step, state)]
            if successor not in paths:
                paths[successor] = [*paths[state], (step, state)]
                queue.append(successor)
    return []
