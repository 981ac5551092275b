"""Evaluates a predicate at the end of a run, so that traces and the explorer can treat all kinds of predicate alike.

A state invariant is evaluated on the last state. A step invariant, such as "the high watermark never falls", is
evaluated on the last two states.
"""

from __future__ import annotations

from tidegauge.checker.spec.action_witness import ActionWitness
from tidegauge.model.language.evaluate import Memo, evaluate
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step
from tidegauge.model.language.staging.step_invariants import StepInvariant


def holds_on_arrival(predicate: Predicate, before: State | None, state: State, memo: Memo | None = None) -> bool:
    """Whether the predicate holds on arriving in `state` from `before`, which is None for an initial state.

    `memo` caches the values of subexpressions in `state`.
    """
    if isinstance(predicate, StepInvariant):
        # `pair` joins both states into the one that the relation reads. No step leads to the initial state.
        return before is None or bool(evaluate(predicate.relation.expr, predicate.pair(before, state)))
    # The goal that an action is taken. Its formula is the action's guard, so it is about the state before.
    if isinstance(predicate, ActionWitness):
        return before is not None and bool(evaluate(predicate.expr, before))
    return bool(evaluate(predicate.expr, state, memo))


def violating_step(protocol: Protocol, invariant: StepInvariant, state: State) -> Step | None:
    """The first step from the state that violates the invariant."""
    memo: Memo = {}
    # `violation(step)` is the condition on a state under which taking that step breaks the invariant.
    return next((step for step in protocol.steps if evaluate(invariant.violation(step), state, memo)), None)
