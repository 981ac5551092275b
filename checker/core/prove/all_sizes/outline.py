"""Digests by which two protocols with unknown bounds are compared, without a solver.

`decide/sizes/` compares a user's edited model with the shipped original. An action with the same digest is
unedited, so its translation to formulas need not be checked again. `erasure.py` checks that adding history variables
leaves the other variables as they were. A digest that missed a difference would make those steps unsound.

A `System` is such a protocol as formulas. `before` is an arbitrary state, with a leaf for each variable, and each step
has its guard and its `changes` in terms of that state. `digest_parts` hashes formulas by their structure.
"""

from __future__ import annotations

from typing import NamedTuple

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.lowering import domain_limits
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.all_sizes.trees import leaves
from tidegauge.model.language.symbolic import Action


class SystemDigests(NamedTuple):
    """Digests of what a system says of its variables, and of each action. Equal digests mean equal formulas."""

    types: list[str]
    actions: dict[str, str]

    @classmethod
    def from_system(cls, system: System) -> SystemDigests:
        """Digest a transition system. `types` covers each state variable and its domain."""
        actions = {action.name: _digest_action(system, action) for action in system.actions}
        types = [leaf for _, leaf in leaves(system.before)]
        # Each variable and each condition on a domain gets its own digest, so that a caller can test for a subset.
        types += f.conjuncts(system.in_domains(system.before))
        return cls([system.proof_cache.digest_parts(formula) for formula in types], actions)


def _digest_action(system: System, action: Action) -> str:
    """Return a digest of the action's parameters, its steps, and its largest constants.

    A step contributes its guard, its conditions for running without an error, and its updates. The constants matter
    because they set the bounds at which the action's translation is checked.
    """
    steps = (step for step in (*system.initial_steps, *system.steps) if step.action is action)
    # `cases` replaces the step's free variables by numbered constants, which are the same in both systems. `is_safe` is
    # `has_no_error` together with what the translation to unknown bounds has presumed.
    step_formulas = [
        [str(case), case.guard, case.is_safe, case.has_no_error, system.changes(case)]
        for step in steps
        for case in step.cases()
    ]
    parameters = [[parameter.domain.sort, *domain_limits(parameter.domain)] for parameter in action.parameters]
    # The largest constants that it compares with an offset or an epoch, and with a number of replicas
    largest_number, _line = action.largest
    return system.proof_cache.digest_parts(parameters, step_formulas, largest_number, action.most_members)
