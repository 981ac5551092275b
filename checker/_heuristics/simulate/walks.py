"""Two helpers for random walks: removing the needless steps of a trace, and setting up the native walker.

`simulation.py` runs the walker. Other searches that find long traces also shorten them here. A trace's target is a
state that violates its invariant, or that satisfies its witness (a condition that some run should reach).
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from tidegauge.checker._core.search import Prepared
from tidegauge.checker._core.trace import Trace
from tidegauge.checker.options import Options
from tidegauge.model.errors import ModelFault
from tidegauge.model.language.evaluate import apply, enabled, evaluate
from tidegauge.model.language.protocol import Step

if TYPE_CHECKING:
    from tidegauge.checker._core.explore.core.random_walks import Ground


def without_idle(trace: Trace, steps: Sequence[Step]) -> Sequence[Step]:
    """Remove ever smaller chunks of steps, as in delta debugging, as long as the rest still reaches the trace's
    target.
    """
    chunk_size = max(1, len(steps) // 2)
    while True:
        chunk_start = 0
        length_before = len(steps)
        while chunk_start < len(steps):
            remaining_steps = _prefix_reaching_target(trace, [*steps[:chunk_start], *steps[chunk_start + chunk_size :]])
            if remaining_steps is None:
                chunk_start += chunk_size
            else:
                steps = remaining_steps
        if chunk_size == 1 and len(steps) == length_before:
            return steps
        chunk_size = max(1, chunk_size // 2)


def _prefix_reaching_target(trace: Trace, steps: Sequence[Step]) -> Sequence[Step] | None:
    """Return the steps up to the trace's target, or None if a step cannot be taken or the target is never reached."""
    state = trace.states[0]
    expr = trace.predicate.expr
    # A witness must become true, and an invariant false.
    target_value = trace.is_of_witness
    for position, step in enumerate(steps):
        if bool(evaluate(expr, state)) is target_value:
            return steps[:position]
        if not enabled(step, state):
            return None
        try:
            state = apply(trace.protocol, step, state)
        except ModelFault:
            # Without the removed steps, this step takes a value out of its domain.
            return None
    return steps if bool(evaluate(expr, state)) is target_value else None


def ground_of(prepared: Prepared, depth: int, seed: int, options: Options) -> Ground:
    """Return the object that runs walks of at most `depth` states on a compiled protocol."""
    from tidegauge.checker._core.explore.core.random_walks import Ground

    protocol = prepared.protocol
    action_numbers = {action.name: number for number, action in enumerate(protocol.actions)}
    # The walker gets the protocol's machine code, and the initial states packed into words. It counts its depth in
    # steps, which is one less than in states. `kept()` is the cache on disk.
    return Ground(
        prepared.functions,
        initial=[prepared.packing.pack(state) for state in protocol.initial],
        actions=[action_numbers[step.action] for step in protocol.steps],
        predicates=len(protocol.invariants) + len(protocol.witnesses),
        depth=depth - 1,
        seed=seed,
        cache=options.kept(),
    )
