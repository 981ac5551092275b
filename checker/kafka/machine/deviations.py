"""Finds the edits by which the steps of a counterexample depart from the original. No verdict depends on this file."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from tidegauge.checker.core.trace.execution import Execution
from tidegauge.checker.core.trace.reason import quote_expression
from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
)
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.checker.kafka.machine.harsher.undoing import find_written_step
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import State, Step


class Deviation(NamedTuple):
    """A step of a trace at which the copy behaves differently from the original.

    In the original, step `number` would lead to `original_successor`, which is the state before the step if the step is
    disabled there. `is_refused` says that the original's guard is false, or that the original lacks the action.
    """

    number: int
    place: SourceLocation
    original_successor: State | None  # None if the initial state differs
    text: str = ""  # for the report, such as "The original refuses this step."
    is_refused: bool = False
    #: The values that the original's false guard reads, by its line. The copy may no longer read them.
    original_values: Mapping[SourceLocation, list[tuple[str, str]]] = {}


def find_deviations(
    pair: MachinePair, source_diff: SourceDiff, steps: Sequence[Step], states: Sequence[State]
) -> Iterator[Deviation]:
    """Yield each edit by which a step of this trace departs from the original, with the state if it is undone.

    Steps are numbered from 1.
    """
    if steps and tuple(states[0][cell] for cell in pair.shared_cells) not in pair.original.initial:
        text = "The original does not start in the state before it."
        yield Deviation(number=1, place=source_diff.blame_line("initial", []), original_successor=None, text=text)
    for number, (taken_step, before, after) in enumerate(zip(steps, states, states[1:], strict=False), start=1):
        step = find_written_step(pair, taken_step)
        if step is None:  # it belongs to an undone shortcut
            continue
        # The state without the edit. The original has none of the new variables, so they stay as they were.
        original_after = pair.apply_original_step(step, before, after) or before
        unedited = [
            original_after[cell] if cell in pair.shared_cells else before[cell] for cell in range(len(pair.copy.cells))
        ]
        for cell, value in assignments_of(step).items():
            if value is not assignments_of(taken_step).get(cell):  # an undone shortcut is no edit
                unedited[cell] = after[cell]
        differing_cells = [cell for cell, value in enumerate(unedited) if value != after[cell]]
        # If the original has this step, report each of its guards that is false, and each edited line that changes
        # the result.
        if original_step := pair.twin(step):
            if evaluate(step.enabled, before):
                yield from _guard_deviations(pair, source_diff, number, step, original_step, before)
            lines = {cell: source_diff.blame_effect(step, original_step, [cell]) for cell in differing_cells}
            for place, reverted_state in _revert_each_line(lines, unedited, after):
                yield Deviation(number, place, reverted_state)
        elif differing_cells:  # a new step is one edit as a whole
            added_by_proofs = after[len(unedited) :]  # a trace's states end with variables such as `visible`
            reverted_state = (*unedited, *added_by_proofs)
            yield Deviation(number, source_diff.blame_line(step.action, []), reverted_state, is_refused=True)


def _guard_deviations(
    pair: MachinePair, source_diff: SourceDiff, number: int, step: Step, original_step: Step, before: State
) -> Iterator[Deviation]:
    """Yield a deviation for each condition of the original's guard that is false before the step."""
    for condition in original_step.guard:
        if evaluate(condition.expr, before):
            continue
        place = source_diff.blame_line(step.action, [condition.place])
        text = "The original refuses this step."
        # Quote the condition, unless the diff of the edit shows its line anyway.
        if condition.place and condition.place.source().partition("  #")[0] not in " ".join(source_diff.diff(place)):
            text = f"The original refuses this step by `{quote_expression(condition.place)}`."
        # Run the original's step, to show in the report which values its guard reads.
        original_state = tuple(before[cell] for cell in pair.shared_cells)
        values = Execution(pair.original, original_step, original_state).lines
        yield Deviation(number, place, before, text, is_refused=True, original_values=values)


def _revert_each_line(
    lines: Mapping[int, SourceLocation | None], old_values: Sequence[int], after: State
) -> Iterator[tuple[SourceLocation, State]]:
    """Yield each line, with the state `after` in which the cells that this line sets have their `old_values`.

    `lines` has the line that sets each cell, by the cell's number.
    """
    for place in filter(None, dict.fromkeys(lines.values())):
        yield place, tuple(old_values[cell] if lines.get(cell) == place else value for cell, value in enumerate(after))
