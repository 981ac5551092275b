"""Carries a proof from a protocol with history to the *plain* protocol without it. This code is trusted.

The *history* is further variables that record the past, so that lemmas can speak of it. Here it is whatever the *rich*
protocol has and the plain one lacks.

If each plain step has a *twin* in the rich protocol, with the same guard and the same effect on the plain variables,
and each plain initial state has one too, then each plain run is a run with history. That also needs the history to stay
in its domain, which the proof itself must have shown.

`want_erasable` compares two protocols at given bounds, and `align` two with unknown bounds. Neither needs a solver.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.model.errors import ModelError
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.protocol import Step as StagedStep

if TYPE_CHECKING:
    from tidegauge.checker._core.prove.all_sizes.system import Step, System


def _want(is_so: bool, harm: str) -> None:
    """Raise `ModelError` unless the condition is true. `harm` says what the history does otherwise."""
    if not is_so:
        raise ModelError(f"the history that the proof adds {harm}")


def want_erasable(plain: Protocol, rich: Protocol) -> None:
    """Raise `ModelError` unless `rich` is `plain` with further cells, which no guard and no other cell reads."""
    count = len(plain.cells)
    _want(rich.cells[:count] == plain.cells, "changes a variable")
    _want({*plain.initial} <= {state[:count] for state in rich.initial}, "removes an initial state")
    _want(len(rich.steps) == len(plain.steps), "changes the number of steps")

    def effect(step: StagedStep) -> list[object]:
        return [(each.cell, each.value, each.proved) for each in step.updates if each.cell < count]

    for own, twin in zip(plain.steps, rich.steps, strict=False):
        _want(twin.enabled is own.enabled, f"changes the guard of {own.action}")
        _want(effect(twin) == effect(own), f"changes the effect of {own.action}")


def align(plain: System, rich: System) -> None:
    """Check the same of two symbolic forms, and give each step of `rich` its twin's conditions for model errors.

    The history itself needs no such conditions. Its formulas have a value in every state, and any value will do.
    """
    from tidegauge.checker._core.prove.all_sizes.outline import Outline

    _want({*Outline.of(plain).types} <= {*Outline.of(rich).types}, "changes the type of a variable")
    rich.starts = _twins(plain, plain.starts, rich.starts)
    rich.steps = _twins(plain, plain.steps, rich.steps)


def _twins(plain: System, steps: Sequence[Step], others: Sequence[Step]) -> list[Step]:
    """Return the twin of each plain step, from among the others."""
    digest = plain.stored.of
    named = {str(each): each for each in others}
    twins = []
    for step in steps:
        _want(str(step) in named, f"removes {step}")
        twin = named[str(step)]
        # Each system has its own variables for arguments. Put the twin's into the plain step, so that they compare.
        pairs = zip(step.arguments, twin.arguments, strict=True)
        own = step.given({one: other for one, other in pairs if not isinstance(one, int)})  # type: ignore[misc]  # both are variables
        kept = {name: twin.after[name] for name in plain.before}
        _want(digest(twin.guard) == digest(own.guard), f"changes when {step} is enabled")
        _want(digest(kept) == digest(own.after), f"changes what {step} does")
        twins.append(replace(twin, is_safe=own.is_safe, has_no_error=own.has_no_error))
    return twins
