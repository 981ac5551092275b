"""Reduces a design with `await` to its prompt steps, for tests of an implementation that makes each call at once."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.model.language.calls.roles import CALLS
from tidegauge.model.language.protocol import Protocol


def keep_prompt_steps(protocol: Protocol) -> Protocol:
    """Return the protocol without derived actions, and without the variable `calls`, whose cells come last."""
    actions = {action.name: action for action in protocol.actions if not action._is_derived}
    if len(actions) == len(protocol.actions):
        return protocol
    size = sum(cell.path.names[0] != CALLS for cell in protocol.cells)
    steps = (
        replace(step, number=number, updates=tuple(update for update in step.updates if update.cell < size))
        for number, step in enumerate(step for step in protocol.steps if step.action in actions)
    )
    return replace(
        protocol,
        variables={name: domain for name, domain in protocol.variables.items() if name != CALLS},
        initial=tuple(state[:size] for state in protocol.initial),
        actions=tuple(actions.values()),
        steps=tuple(steps),
    )
