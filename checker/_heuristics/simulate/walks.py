"""Where random walks run, and how one is shortened."""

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
    """Leave out runs of steps, shorter and shorter ones, as long as the rest can still be taken and leads there."""
    size = max(1, len(steps) // 2)
    while True:
        first = 0
        before = len(steps)
        while first < len(steps):
            kept = _up_to_the_end(trace, [*steps[:first], *steps[first + size :]])
            if kept is None:
                first += size
            else:
                steps = kept
        if size == 1 and len(steps) == before:
            return steps
        size = max(1, size // 2)


def _up_to_the_end(trace: Trace, steps: Sequence[Step]) -> Sequence[Step] | None:
    """The steps up to where the predicate is met; none if one of them cannot be taken, or it is met nowhere."""
    state = trace.states[0]
    expr = trace.predicate.expr
    wanted = trace.is_of_witness
    for number, step in enumerate(steps):
        if bool(evaluate(expr, state)) is wanted:
            return steps[:number]
        if not enabled(step, state):
            return None
        try:
            state = apply(trace.protocol, step, state)
        except ModelFault:
            return None
    return steps if bool(evaluate(expr, state)) is wanted else None


def ground_of(prepared: Prepared, depth: int, seed: int, options: Options) -> Ground:
    from tidegauge.checker._core.explore.core.random_walks import Ground

    protocol = prepared.protocol
    numbers = {action.name: number for number, action in enumerate(protocol.actions)}
    return Ground(
        prepared.functions,
        initial=[prepared.packing.pack(state) for state in protocol.initial],
        actions=[numbers[step.action] for step in protocol.steps],
        predicates=len(protocol.invariants) + len(protocol.witnesses),
        depth=depth - 1,
        seed=seed,
        cache=options.kept(),
    )
