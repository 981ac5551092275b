"""Formats why a proof by induction has failed, for `check`, `certify` and `lemmas`.

A counterexample to induction is a state, possibly unreachable, with a step from it that breaks a claim or causes a
model error (`fault`). The user reads it to find the missing lemma. `induction_lines` prints it, with the replicas' logs
before and after the step (drawn by `Lanes`), and `induction_document` gives it as JSON.

The checker may also have worked out which lemmas to fix or add. `review_lines` prints that advice.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from tidegauge.checker._base.text import (
    BLANK,
    Line,
    Style,
    faint,
    grid,
    labelled,
    line,
    plain,
    wrap,
    wrapped,
)
from tidegauge.checker._core.prove.places import custom_place
from tidegauge.checker._core.results.certify.result import InductionCounterexample
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._core.trace.trace_file import parameters_of
from tidegauge.checker._explain.frames import without_diagram, without_idle_marks
from tidegauge.checker._explain.lanes import Lanes
from tidegauge.model.language._calls.wording import name_step
from tidegauge.model.language.show import differences, to_json


def induction_lines(found: InductionCounterexample, width: int) -> Iterator[Line]:
    protocol = found.protocol
    margin = "    "
    yield from (BLANK, line("Counterexample to induction (possibly unreachable)", Style.HEADING))
    place = custom_place(protocol, found.step.action)  # as "mine.py:9", or "" if the action runs no user's code
    step = name_step(protocol, found.step) + (f" at {place}" if place else "")
    failure = f"{step} does not preserve {found.predicate.name}" if found.predicate else found.fault
    yield from (*wrapped(f"{failure}.", width), BLANK)
    non_initial_values = [
        [faint(change.path), plain(change.after)] for change in differences(protocol, protocol.initial[0], found.before)
    ]
    before = line("  Before (variables not listed have their initial values)")
    # A step with a model error has no next state to draw.
    if found.predicate is None or found.after is None:
        yield from (before, *fitted(non_initial_values, width, margin))
        return
    # For drawing only: it starts in no initial state, so it is never stored or handed out as a trace.
    one_step_trace = Trace(protocol, found.predicate, (found.step,), (found.before, found.after))
    lanes = Lanes(without_idle_marks(without_diagram(one_step_trace, "")), width)
    reason = one_step_trace.reason()
    yield from (*lanes.legend(), before, *lanes.rows(0, margin), *fitted(non_initial_values, width, margin), BLANK)
    yield from wrapped(f"After: {one_step_trace.sentences()[0]}", width, margin="  ")
    changes = [
        [faint(change.path), plain(f"{change.before} -> {change.after}")]
        for change in differences(protocol, *one_step_trace.states)
    ]
    yield from (*lanes.rows(1, margin), *fitted(changes, width, margin), BLANK)
    yield from labelled("claim", " ".join(found.predicate.summary.split()), width)
    yield from labelled("fails for", reason.bindings_text, width)
    yield from labelled("fails at", reason.where, width)


def review_lines(texts: Sequence[str], width: int) -> Iterator[Line]:
    """Wrap the advice on lemmas, with hanging indents. Its unindented texts are headings, and the others their details.

    For example: ["False: NoGaps (yours).", "  Refuted by write(leader=A)."].
    """
    for text in texts:
        margin = text[: len(text) - len(text.lstrip())]
        first, *rest = wrap(text.strip(), width - 2, margin)
        yield line(first.strip(), Style.PLAIN if margin else Style.HEADING, margin)
        yield from wrapped(" ".join(part.strip() for part in rest), width, margin=f"{margin}  ")


def fitted(rows: Sequence[Sequence[tuple[str, Style]]], width: int, margin: str) -> Iterator[Line]:
    """Print names and values in two columns. If a row is too wide, its value goes below its name."""
    for (name_cell, value_cell), aligned_row in zip(rows, grid(rows, margin), strict=True):
        name, name_style = name_cell
        value, value_style = value_cell
        if len(aligned_row.text) <= width:
            yield aligned_row
        else:
            yield line(name, name_style, margin)
            yield from wrapped(value, width, value_style, f"{margin}  ")


def induction_document(found: InductionCounterexample) -> dict[str, Any]:
    return {
        "claim": found.predicate.name if found.predicate else None,
        "fault": found.fault or None,
        "action": found.step.action,
        "parameters": parameters_of(found.protocol, found.step),
        "before": to_json(found.protocol, found.before),
        "after": None if found.after is None else to_json(found.protocol, found.after),
    }
