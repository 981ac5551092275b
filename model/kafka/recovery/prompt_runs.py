"""Restricts a clause of `Recoverability` to prompt runs, in which fair steps and calls take no time.

Suppose that a leader waits one tick for a snapshot that takes two. Some run recovers, since nothing makes the timeout
fire when it is due. But a real leader gives up every time, and so does every prompt run.

Time passes, or a call times out, only if no call can be delivered and the fair steps have settled. The first is a
condition on each slow step. The second needs a search, which `checker/core/trace/settled.py` makes.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.roles import DELIVERIES, StepRole
from tidegauge.model.language.protocol import Protocol, Step
from tidegauge.model.language.recovery import Clause


def restrict_to_prompt_runs(
    protocol: Protocol, clause: Clause, is_time: Callable[[Step], bool], at_bound: Callable[[Step], ex.Expr]
) -> Clause | None:
    """Return None if no step is slow, since every run is then prompt."""
    actions = {step.number: protocol.action_named[step.action] for step, _ in clause.benign}
    slow_steps = frozenset(
        step.number for step, _ in clause.benign if is_time(step) or actions[step.number]._role is StepRole.TIMEOUT
    )
    if not slow_steps:
        return None
    prompt_steps = frozenset(number for number, action in actions.items() if action.fairness) - slow_steps
    # A call that starts again and again counts as settled, but must still be answered and not time out.
    can_deliver = ex.disjunction(
        ex.conjunction((step.enabled, counts))
        for step, counts in clause.benign
        if step.number in prompt_steps and actions[step.number]._role in DELIVERIES
    )
    # Nor may a bound help a recovery, as it would by disabling a timeout that starts a new epoch.
    is_held_back = ex.disjunction(
        ex.conjunction((at_bound(step), counts)) for step, counts in clause.benign if step.number in prompt_steps
    )
    can_wait = ex.conjunction((ex.negate(can_deliver), ex.negate(is_held_back)))
    benign = tuple(
        (step, ex.conjunction((counts, can_wait)) if step.number in slow_steps else counts)
        for step, counts in clause.benign
    )
    setting = f"{clause.setting} and every fair step is prompt"
    return replace(clause, benign=benign, setting=setting, prompt_steps=prompt_steps, slow_steps=slow_steps)
