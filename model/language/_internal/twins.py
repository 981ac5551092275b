"""Matches the steps of a design with those of the protocol that it was derived from."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace

from tidegauge.model.language._internal.step_invariants import substitution
from tidegauge.model.language.expr import Expr, constant
from tidegauge.model.language.protocol import Condition, Protocol, Step


def moved(roots: Iterable[Expr], source: Protocol, target: Protocol) -> Callable[[Expr], Expr]:
    """Rewrites these expressions of one protocol for the cells of another. A cell that it lacks stays as it began."""
    reads = {(cell.path, cell.domain): cell.read() for cell in target.cells}
    values = {
        cell.number: reads.get((cell.path, cell.domain), constant(initial, cell.domain.sort))
        for cell, initial in zip(source.cells, source.initial[0], strict=True)
    }
    return substitution(roots, values, is_tight=True).__getitem__


class Twins:
    """A step is *custom* if it has no twin or differs from it. Expressions are compared, so a step that only does the
    same in another way is custom too."""

    def __init__(self, design: Protocol, original: Protocol) -> None:
        self.original = original
        self.moved = moved(original.expressions(), original, design)
        numbers = {(cell.path, cell.domain): cell.number for cell in design.cells}
        self._numbers = [numbers.get((cell.path, cell.domain)) for cell in original.cells]
        self._steps = {(each.action, each.arguments): self._on_design(each) for each in original.steps}
        self._custom = {(e.action, e.arguments) for e in design.steps if _meaning(e) != _meaning(self.twin(e))}

    def twin(self, step: Step) -> Step | None:
        """The original's step, on the cells of the design, whose action may have further parameters."""
        action = self.original.action_named.get(step.action)
        return self._steps.get((step.action, step.arguments[: len(action.parameters)])) if action else None

    def twins(self) -> Iterable[Step]:
        return self._steps.values()

    def parties(self, _step: Step, /) -> Mapping[str, str]:
        """Who takes it, by name. Empty if the design does not say."""
        return {}

    def is_custom(self, step: Step) -> bool:
        return (step.action, step.arguments) in self._custom

    def _on_design(self, step: Step) -> Step:
        guard = tuple(Condition(self.moved(each.expr), each.place) for each in step.guard)
        cells = ((self._numbers[each.cell], each) for each in step.updates)
        updates = tuple(replace(e, cell=at, value=self.moved(e.value)) for at, e in cells if at is not None)
        return replace(step, guard=guard, updates=updates)


def _meaning(step: Step | None) -> object:
    return step and (step.enabled, {each.cell: each.value for each in step.updates})
