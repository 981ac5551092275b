"""The last step of a counterexample to a step invariant, or of a trace that is to end with an action."""

from __future__ import annotations

from tidegauge.checker._core.trace.last_step import violating_step
from tidegauge.checker._core.trace.trace import Trace, replay
from tidegauge.checker.spec._internal.taken import Taken
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.evaluate import enabled


def completed(trace: Trace) -> Trace:
    """A search finds the state from which a step invariant can be violated. This adds the step that does it."""
    invariant = trace.predicate
    if isinstance(invariant, Taken) and trace.is_counterexample:
        last = [e for e in trace.protocol.steps if e.action == invariant.name and enabled(e, trace.states[-1])]
        return replay(trace.protocol, invariant, trace.states[0], (*trace.steps, *last[:1]))
    if not isinstance(invariant, StepInvariant) or trace.is_counterexample:
        return trace
    step = violating_step(trace.protocol, invariant, trace.states[-1])
    return trace if step is None else replay(trace.protocol, invariant, trace.states[0], (*trace.steps, step))
