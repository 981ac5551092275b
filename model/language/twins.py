"""Finds the steps that a user has edited, by matching a design against the original protocol that it was derived from.

A step is an action with fixed arguments, such as `fetch(follower=B)`. Its twin is the original's step with the same
action and arguments. A design may add variables, which renumbers the cells (the scalars of the state), so the
original's expressions are first translated to the design's cells. The checks of an edited Kafka machine and of
`Recoverability` use the result to tell the user's steps from Kafka's.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import replace

from tidegauge.model.language.expr import Expr, constant
from tidegauge.model.language.protocol import Condition, Protocol, Step
from tidegauge.model.language.staging.step_invariants import substitute_in_all


def translate_expressions(roots: Iterable[Expr], source: Protocol, target: Protocol) -> Callable[[Expr], Expr]:
    """Return a function that translates these expressions from the cells of `source` to those of `target`.

    A cell that `target` lacks is replaced by its initial value.
    """
    reads = {(cell.path, cell.domain): cell.read() for cell in target.cells}
    values = {
        cell.number: reads.get((cell.path, cell.domain), constant(initial, cell.domain.sort))
        for cell, initial in zip(source.cells, source.initial[0], strict=True)
    }
    # `is_tight` rebuilds a minimum or maximum as the model's own code would, so that unedited steps compare equal.
    return substitute_in_all(roots, values, is_tight=True).__getitem__


class Twins:
    """The original's twin for each step of a design.

    A step counts as edited (`is_custom`) if it has no twin or differs from its twin. The comparison is syntactic, so a
    step that does the same in another way counts as edited too.

    The steps of the actions in `_unedited` are taken to be their own twins, so the original need not have them.
    """

    def __init__(self, design: Protocol, original: Protocol, _unedited: Collection[str] = ()) -> None:
        self.original = original
        self.moved = translate_expressions(original.expressions(), original, design)
        design_cells = {(cell.path, cell.domain): cell.number for cell in design.cells}
        self._design_cell_numbers = [design_cells.get((cell.path, cell.domain)) for cell in original.cells]
        self._steps = {(step.action, step.arguments): self._translate_step(step) for step in original.steps}
        self._steps |= {(step.action, step.arguments): step for step in design.steps if step.action in _unedited}
        self._edited_steps = {
            (step.action, step.arguments)
            for step in design.steps
            if _guard_and_updates(step) != _guard_and_updates(self.twin(step))
        }

    def twin(self, step: Step) -> Step | None:
        """Return the original's step, translated to the design's cells. Parameters that the design adds are ignored."""
        action = self.original.action_named.get(step.action)
        return self._steps.get((step.action, step.arguments[: len(action.parameters)])) if action else None

    def twins(self) -> Iterable[Step]:
        return self._steps.values()

    def participants(self, _step: Step, /) -> Mapping[str, str]:
        """Return the participants of a step, by name. Subclasses override this for designs that declare them."""
        return {}

    def is_time(self, _step: Step, /) -> bool:
        """Whether the step is the passing of time, which needs no broker to be up."""
        return False

    def is_custom(self, step: Step) -> bool:
        return (step.action, step.arguments) in self._edited_steps

    def _translate_step(self, step: Step) -> Step:
        guard = tuple(Condition(self.moved(conjunct.expr), conjunct.place) for conjunct in step.guard)
        targets = ((self._design_cell_numbers[update.cell], update) for update in step.updates)
        updates = tuple(
            replace(update, cell=cell, value=self.moved(update.value)) for cell, update in targets if cell is not None
        )
        return replace(step, guard=guard, updates=updates)


def _guard_and_updates(step: Step | None) -> object:
    return step and (step.enabled, {update.cell: update.value for update in step.updates})
