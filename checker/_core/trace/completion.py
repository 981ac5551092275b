"""The last step of a counterexample to a step invariant."""

from __future__ import annotations

from tidegauge.checker._core.trace.last_step import violating_step
from tidegauge.checker._core.trace.trace import Trace, replay
from tidegauge.model.language._internal.step_invariants import StepInvariant


def completed(trace: Trace) -> Trace:
    """A search finds the state from which a step invariant can be violated. This adds the step that does it."""
    invariant = trace.predicate
    if not isinstance(invariant, StepInvariant) or trace.is_counterexample:
        return trace
    step = violating_step(trace.protocol, invariant, trace.states[-1])
    return trace if step is None else replay(trace.protocol, invariant, trace.states[0], (*trace.steps, step))
