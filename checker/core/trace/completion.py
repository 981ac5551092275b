"""Adds the last step to a trace whose goal is about a step.

Searches test only conditions on one state. For a step invariant such as "the high watermark never falls", they find a
state from which some step lowers it. They then call `completed`, so that the user sees that step too.
"""

from __future__ import annotations

from tidegauge.checker.core.trace.last_step import violating_step
from tidegauge.checker.core.trace.trace import Trace, replay
from tidegauge.checker.spec.action_witness import ActionWitness
from tidegauge.model.language.evaluate import enabled
from tidegauge.model.language.staging.step_invariants import StepInvariant


def completed(trace: Trace) -> Trace:
    """Add the step that violates a step invariant, or that takes the wanted action. Other traces stay as they are."""
    invariant = trace.predicate
    if isinstance(invariant, ActionWitness) and trace.is_counterexample:
        # The goal is that an action is taken. `is_counterexample` only says that the predicate is false at the end, so
        # here the goal is not met yet. Add the action's first enabled step.
        enabled_steps = [
            step for step in trace.protocol.steps if step.action == invariant.name and enabled(step, trace.states[-1])
        ]
        return replay(trace.protocol, invariant, trace.states[0], (*trace.steps, *enabled_steps[:1]))
    if not isinstance(invariant, StepInvariant) or trace.is_counterexample:
        return trace
    step = violating_step(trace.protocol, invariant, trace.states[-1])
    if step is None:
        return trace
    return replay(trace.protocol, invariant, trace.states[0], (*trace.steps, step))
