"""Removes the needless steps of a trace, for the searches that find long ones.

A trace's target is a state that violates its invariant, or that satisfies its witness (a condition that some run should
reach).
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cache
from itertools import accumulate

from tidegauge.checker.core.trace import Trace
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import apply, enabled, evaluate
from tidegauge.model.language.protocol import State, Step


def without_idle(trace: Trace, steps: Sequence[Step]) -> Sequence[Step]:
    """Remove ever smaller chunks of steps, as in delta debugging, as long as the rest still reaches the trace's
    target.
    """

    # The attempts share most of their states, so each is evaluated once.
    @cache
    def is_target(state: State) -> bool:
        # A witness must become true, and an invariant false.
        return bool(evaluate(trace.predicate.expr, state)) is trace.is_of_witness

    @cache
    def take_step(state: State, step: Step) -> State | None:
        with suppress(ModelFault):  # without the removed steps, a value may leave its domain
            if enabled(step, state):
                return apply(trace.protocol, step, state)
        return None

    def cut_at_target(run: Sequence[Step]) -> Sequence[Step] | None:
        """Return the steps up to the target, or None if a step cannot be taken or the target is never reached."""
        states: Iterator[State | None] = accumulate(run, take_step, initial=trace.states[0])
        for position, state in enumerate(states):
            if state is None:
                break
            if is_target(state):
                return run[:position]
        return None

    chunk_size = max(1, len(steps) // 2)
    while True:
        chunk_start = 0
        length_before = len(steps)
        while chunk_start < len(steps):
            remaining_steps = cut_at_target([*steps[:chunk_start], *steps[chunk_start + chunk_size :]])
            if remaining_steps is None:
                chunk_start += chunk_size
            else:
                steps = remaining_steps
        if chunk_size == 1 and len(steps) == length_before:
            return steps
        chunk_size = max(1, chunk_size // 2)
