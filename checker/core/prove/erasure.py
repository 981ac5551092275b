"""Checks that a proof about a protocol with added history variables also holds for the base protocol without them.

History variables record the past, such as who led each epoch, so that lemmas can speak of it (Abadi and Lamport, "The
Existence of Refinement Mappings"). They must not restrict the protocol. So each base step needs a step of the extended
protocol with the same guard and the same effect on the base variables, and each base initial state needs an extension
too. Then every base run is an extended run with the history erased. That also needs the history to stay in its domain,
which the proof itself must have shown.

`induction.py` calls `require_erasable` at fixed bounds, and `all_sizes/attempt.py` calls `align_history_steps` with
unknown bounds. Neither needs a solver. The soundness of those proofs depends on these checks.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.model.errors import ModelError
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.protocol import Step as StagedStep

if TYPE_CHECKING:
    from tidegauge.checker.core.prove.all_sizes.system import Step, System


def _require(condition: bool, problem: str) -> None:
    """Raise `ModelError` unless the condition is true. `problem` says what the history does otherwise."""
    if not condition:
        raise ModelError(f"the history that the proof adds {problem}")


def require_erasable(base: Protocol, extended: Protocol) -> None:
    """Raise `ModelError` unless `extended` only adds cells (scalar variables), which no guard and no base cell
    reads.
    """
    base_cell_count = len(base.cells)
    _require(extended.cells[:base_cell_count] == base.cells, "changes a variable")
    _require({*base.initial} <= {state[:base_cell_count] for state in extended.initial}, "removes an initial state")
    _require(len(extended.steps) == len(base.steps), "changes the number of steps")

    def base_updates(step: StagedStep) -> list[object]:
        # `proved` says that the value is known to be in its domain, so that no search checks it.
        return [(update.cell, update.value, update.proved) for update in step.updates if update.cell < base_cell_count]

    # Equal expressions are one object. If the guards and updates are those of the base, they cannot read the history.
    for base_step, extended_step in zip(base.steps, extended.steps, strict=False):
        _require(extended_step.enabled is base_step.enabled, f"changes the guard of {base_step.action}")
        _require(base_updates(extended_step) == base_updates(base_step), f"changes the effect of {base_step.action}")


def align_history_steps(base: System, extended: System) -> None:
    """Check erasability with unknown bounds, and give each extended step its base step's conditions for model errors.

    The history itself needs no such conditions. Its formulas have a value in every state, and any value will do.
    """
    from tidegauge.checker.core.prove.all_sizes.outline import SystemDigests

    # `types` has a digest for each variable, and for each condition on its domain.
    _require(
        {*SystemDigests.from_system(base).types} <= {*SystemDigests.from_system(extended).types},
        "changes the type of a variable",
    )
    extended.initial_steps = _match_steps(base, base.initial_steps, extended.initial_steps)
    extended.steps = _match_steps(base, base.steps, extended.steps)
    extended.faults = _match_steps(base, base.faults, extended.faults)


def _match_steps(base: System, steps: Sequence[Step], extended_steps: Sequence[Step]) -> list[Step]:
    """Return the extended step that matches each base step."""
    # Two formulas have the same digest if they have the same structure.
    digest = base.proof_cache.digest_parts
    steps_by_name = {str(step): step for step in extended_steps}
    matched_steps = []
    for step in steps:
        _require(str(step) in steps_by_name, f"removes {step}")
        extended_step = steps_by_name[str(step)]
        # Each system has its own variables for arguments. Use the same variables in both steps, so that they compare.
        pairs = zip(step.arguments, extended_step.arguments, strict=True)
        base_step = step.with_arguments({old: new for old, new in pairs if not isinstance(old, int)})  # type: ignore[misc]  # both are variables
        # `before` and `after` are states, with the formulas of each variable under its name.
        base_variables_after = {name: extended_step.after[name] for name in base.before}
        _require(digest(extended_step.guard) == digest(base_step.guard), f"changes when {step} is enabled")
        _require(digest(base_variables_after) == digest(base_step.after), f"changes what {step} does")
        # Both fields rule out model errors, such as a read of a missing key.
        matched_steps.append(replace(extended_step, is_safe=base_step.is_safe, has_no_error=base_step.has_no_error))
    return matched_steps
