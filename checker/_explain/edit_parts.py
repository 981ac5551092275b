"""The edits that take part in a counterexample, each with what it did there. Nothing here changes a verdict."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from typing import Final, NamedTuple

from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace.blockage import Obstacle
from tidegauge.checker._core.trace.own_lines import edit_behind
from tidegauge.checker._core.trace.own_names import OwnNames
from tidegauge.checker._core.trace.reason import values_behind
from tidegauge.checker._core.trace.trace import Trace
from tidegauge.checker._explain.departure import continued
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Deviation, Edits
from tidegauge.model.errors import ModelFault, TidegaugeError, UndecidedTraceError
from tidegauge.model.language.evaluate import evaluate, step_text
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import State, Step

_MOST_VALUES: Final = 8


class Part(NamedTuple):
    """A step with the lines by which it does harm. `steps` has its number, and then earlier ones with those lines.

    `verb` says what the lines do to the step. `texts` are a sentence and a diff, and `values` those of the guard.
    """

    lines: tuple[str, ...]
    steps: tuple[int, ...]
    texts: tuple[str, ...]
    values: tuple[str, ...] = ()
    verb: str = "allows"
    disables: str = ""  # an action that recovery needs


def parts_of(trace: Trace) -> list[Part]:
    """The last step first. Of code that is no edited copy, only a line that is in the way of recovery."""
    found: dict[tuple[str, ...], Part] = {}
    with suppress(TidegaugeError):  # the file may have changed since
        edits = traits_of(trace._spec._resized(dict(trace.bounds)).protocol_source).edits() if trace._spec else None
        for each in _parts(trace._attempted, trace._obstacle if trace._stall else Obstacle(""), edits):
            first = found.setdefault(each.lines, each)
            found[each.lines] = first._replace(steps=tuple(dict.fromkeys((*first.steps, *each.steps))))
    return [*found.values()]


def _parts(trace: Trace, stuck: Obstacle, edits: Edits | None) -> Iterator[Part]:
    if stuck.place and stuck.disabled:
        texts = [f"Stuck at {stuck.text}"]
        values: tuple[str, ...] = ()
        if edits:
            step = stuck.disabled
            unmet = [each.expr for each in step.guard if not evaluate(each.expr, trace.states[-1])]
            # The step names its action, so the header of a new one would only lengthen the report.
            lines = (each for each in edits.diff(stuck.place) if not each.startswith(f"+ def {step.action}("))
            texts = [f"Stuck at {step_text(trace.protocol, step)}.{stuck.remarks}", *lines]
            values = (*_values(trace, step, trace.states[-1], unmet),)
        yield Part((stuck.place.portable,), (len(trace.states),), (*texts,), values, disables=stuck.disabled.action)
    if edits is None:
        return
    found = [*edits.causes(trace.steps, trace.states)]
    needed = [each for each in found if trace.steps[each.number - 1] == stuck.changed or _is_needed(trace, each)]
    if not (needed or stuck.place) and trace._stall and (lacking := listed(edits.lacking(trace.states[-1]))):
        text = f"The design lacks {lacking}, with which the original could go on."
        yield Part((edits.line("actions", None).portable,), (len(trace.steps),), (text,), disables=lacking)
        return
    blamed = needed if needed or stuck.place else found
    for number in sorted({each.number for each in blamed}, reverse=True):
        yield _part(trace, [each for each in blamed if each.number == number], edits)


def _part(trace: Trace, found: list[Deviation], edits: Edits) -> Part:
    """Describe the deviations of one step. What the step changes is left to its row in the trace."""
    number = found[0].number
    step = trace.steps[number - 1]
    said = (f"Step {number} is {step_text(trace.protocol, step)}.", *(each.text for each in found))
    details = [one for each in found for one in each.details if _is_needed(trace, one)]
    lines, diff = edit_behind(edits, found, details)
    guards = [guard for each in found for guard in each.guards]
    values = _values(trace, step, trace.states[number - 1], guards)
    texts = (" ".join(filter(None, dict.fromkeys(said))), *diff)
    return Part((*lines,), (number,), texts, (*values,), "allows" if guards else "changes")


def _is_needed(trace: Trace, found: Deviation) -> bool:
    """Whether the other steps would do no harm if the original had taken this one, or refused it."""
    with suppress(ModelFault, UndecidedTraceError):
        return found.usual is None or not continued(trace, found.number, found.usual)[1]
    return True


def _values(trace: Trace, step: Step, state: State, guards: Sequence[Expr]) -> Iterator[str]:
    """Yield a line with the values that decide these guards before the step, if there are any."""
    values = values_behind(trace.protocol, state, guards, OwnNames(trace.protocol, step, state, guards))
    if len(values) > _MOST_VALUES:
        values[_MOST_VALUES:] = [f"and {len(values) - _MOST_VALUES} more"]
    if values:
        yield f"where {', '.join(values)}"
