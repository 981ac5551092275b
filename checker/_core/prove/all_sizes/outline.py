"""Digests by which the symbolic forms of two protocols are compared. This code is trusted.

`sizes/reach.py` compares a user's machine with its original, to find the actions that need no audit of their own.
`erasure.py` compares the variables of a machine with and without history.
"""

from __future__ import annotations

from typing import NamedTuple

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.lowering import limits
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.checker._core.prove.all_sizes.trees import leaves
from tidegauge.model.language._symbolic import Action


class Outline(NamedTuple):
    """Digests of what a system says of its variables, and of each action. Equal digests mean equal formulas."""

    types: list[str]
    actions: dict[str, str]

    @classmethod
    def of(cls, system: System) -> Outline:
        """Return the outline of a system. `types` covers each unknown of its state, and the domain of each."""
        actions = {action.name: _digest(system, action) for action in system.actions}
        types = [leaf for _, leaf in leaves(system.before)]
        types += f.conjuncts(system.in_domains(system.before))
        return cls([system.stored.of(each) for each in types], actions)


def _digest(system: System, action: Action) -> str:
    """Return a digest of the action's parameters, its steps, and the numbers that set the size of its audit.

    The `starts` are the steps that make an initial state. A *case* is a step with an unknown for each argument.
    `has_no_error` rules out a model error in it, and `is_safe` also covers what the symbolic form presumes."""
    steps = (step for step in (*system.starts, *system.steps) if step.action is action)
    meanings = [
        [str(case), case.guard, case.is_safe, case.has_no_error, system.changes(case)]
        for step in steps
        for case in step.cases()
    ]
    parameters = [[each.domain.sort, *limits(each.domain)] for each in action.parameters]
    # The largest constants that it compares with an offset or an epoch, and with a number of replicas
    largest_number, _line = action.largest
    return system.stored.of(parameters, meanings, largest_number, action.most_members)
