"""Finds which of a user's edits a counterexample needs, for `cause.py` to report. Nothing here changes a verdict.

The user has edited a copy of a shipped protocol, the original. A deviation is a difference between a step of the trace
and what the original would do. It is blamed if the original would refuse the step, or if the original's effect would
make the rest of the trace harmless. In a trace that ends stuck, a line that disables recovery is blamed as well.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Final, NamedTuple

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace.blockage import Obstacle
from tidegauge.checker._core.trace.kafka_comparison import quote_edited_lines
from tidegauge.checker._core.trace.reason import describe_deciding_values
from tidegauge.checker._core.trace.source_names import SourceNames
from tidegauge.checker._core.trace.trace import Trace
from tidegauge.checker._explain.departure import replay_remaining_steps
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Deviation, Edits
from tidegauge.model.errors import ModelFault, TidegaugeError, UndecidedTraceError
from tidegauge.model.language.evaluate import evaluate, step_text
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import State, Step

_MOST_VALUES: Final = 8


class BlamedEdit(NamedTuple):
    """A step with the lines by which it does harm. `steps` has its number, and then earlier ones with those lines.

    `verb` says what the lines do to the step. `texts` are a sentence and a diff, and `values` those of the guard.
    """

    lines: tuple[str, ...]
    steps: tuple[int, ...]
    texts: tuple[str, ...]
    values: tuple[str, ...] = ()
    verb: str = "allows"
    disables: str = ""  # an action that recovery needs


def find_blamed_edits(trace: Trace) -> list[BlamedEdit]:
    """Return the edits to blame, the last step first. In code that is no edited copy, blame only what blocks
    recovery.
    """
    edits_by_lines: dict[tuple[str, ...], BlamedEdit] = {}
    with suppress(TidegaugeError):  # the file may have changed since
        edits = traits_of(trace._spec._resized(dict(trace.bounds)).protocol_source).edits() if trace._spec else None
        # `_with_recovery_attempt` is the trace, followed by an attempt to recover if it ends stuck (`_stall`).
        for edit in _blame_steps(
            trace._with_recovery_attempt, trace._obstacle if trace._stall else Obstacle(""), edits
        ):
            latest_edit = edits_by_lines.setdefault(edit.lines, edit)
            edits_by_lines[edit.lines] = latest_edit._replace(
                steps=tuple(dict.fromkeys((*latest_edit.steps, *edit.steps)))
            )
    return [*edits_by_lines.values()]


def _blame_steps(trace: Trace, obstacle: Obstacle, edits: Edits | None) -> Iterator[BlamedEdit]:
    """Yield the line that disables recovery, if there is one, and then the edits of each blamed step."""
    if obstacle.place and obstacle.disabled:
        texts = [f"Stuck at {obstacle.text}"]
        values: tuple[str, ...] = ()
        if edits:
            step = obstacle.disabled
            unmet = [condition.expr for condition in step.guard if not evaluate(condition.expr, trace.states[-1])]
            # The step names its action, so the header of a new one would only lengthen the report.
            lines = (line for line in edits.diff(obstacle.place) if not line.startswith(f"+ def {step.action}("))
            texts = [f"Stuck at {step_text(trace.protocol, step)}.{obstacle.remarks}", *lines]
            values = (*_describe_guard_values(trace, step, trace.states[-1], unmet),)
        yield BlamedEdit(
            (obstacle.place.portable,), (len(trace.states),), (*texts,), values, disables=obstacle.disabled.action
        )
    if edits is None:
        return
    deviations = [*edits.find_deviations(trace.steps, trace.states)]
    needed = [
        deviation
        for deviation in deviations
        if trace.steps[deviation.number - 1] == obstacle.changed or _is_needed(trace, deviation)
    ]
    if (
        not (needed or obstacle.place)
        and trace._stall
        and (lacking := listed(edits.removed_actions_enabled_in(trace.states[-1])))
    ):
        text = f"The design lacks {lacking}, with which the original could go on."
        yield BlamedEdit(
            (edits.responsible_edit("actions", None).portable,), (len(trace.steps),), (text,), disables=lacking
        )
        return
    # If no single deviation or line explains the harm, report all deviations.
    blamed = needed if needed or obstacle.place else deviations
    for number in sorted({deviation.number for deviation in blamed}, reverse=True):
        yield _describe_step(trace, [deviation for deviation in blamed if deviation.number == number], edits)


def _describe_step(trace: Trace, deviations: list[Deviation], edits: Edits) -> BlamedEdit:
    """Describe the deviations of one step. What the step changes is left to its row in the trace."""
    number = deviations[0].number
    step = trace.steps[number - 1]
    sentences = (f"Step {number} is {step_text(trace.protocol, step)}.", *(deviation.text for deviation in deviations))
    details = [detail for deviation in deviations for detail in deviation.details if _is_needed(trace, detail)]
    lines, diff = quote_edited_lines(edits, deviations, details)
    guards = [guard for deviation in deviations for guard in deviation.guards]
    values = _describe_guard_values(trace, step, trace.states[number - 1], guards)
    texts = (" ".join(filter(None, dict.fromkeys(sentences))), *diff)
    return BlamedEdit((*lines,), (number,), texts, (*values,), "allows" if guards else "changes")


def _is_needed(trace: Trace, deviation: Deviation) -> bool:
    """Whether the other steps would do no harm if the original had taken this one, or refused it."""
    with suppress(ModelFault, UndecidedTraceError):
        return (
            deviation.original_successor is None
            or not replay_remaining_steps(trace, deviation.number, deviation.original_successor)[1]
        )
    return True


def _describe_guard_values(trace: Trace, step: Step, state: State, guards: Sequence[Expr]) -> Iterator[str]:
    """Yield a line with the values that decide these guards before the step, if there are any."""
    values = describe_deciding_values(trace.protocol, state, guards, SourceNames(trace.protocol, step, state, guards))
    if len(values) > _MOST_VALUES:
        values[_MOST_VALUES:] = [f"and {len(values) - _MOST_VALUES} more"]
    if values:
        yield f"where {', '.join(values)}"
