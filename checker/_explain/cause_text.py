"""Prints a trace with its cause: a mark at the step that is to blame, and an explanation below the last step.

`lanes.py` calls `tell_with_cause` for the full report in the terminal. Shorter reports share the helpers for
paragraphs.
"""

from __future__ import annotations

import re
import textwrap
from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker._base.text import BLANK, Line, Style, faint, grid, line, plain, wrapped
from tidegauge.checker._core.trace.trace import Trace
from tidegauge.checker._explain.cause import Cause
from tidegauge.checker._explain.story import Aside, Telling, nothing_else, tell

RECOVERY_ATTEMPT_HEADING: Final = "Faults stop. An attempt to recover:"


def tell_with_cause(
    traces: Sequence[Trace], about: str, within: str, telling: Telling, cause: Cause | None, drawn: Aside = nothing_else
) -> Iterator[Line]:
    """Yield the steps, the failed attempt to recover if the trace is stuck, and the cause.

    `about` names the spec and `within` its bounds. `telling` has the print options, and `drawn` gives extra lines for a
    step.
    """

    def aside(number: int, margin: str) -> Iterator[Line]:
        if cause and number in cause._marked_steps:
            yield from wrapped(f"◆ {cause.mark}", telling.width, Style.WARNING, margin)
        yield from drawn(number, margin)

    yield from tell(traces, about, within, telling, aside)
    # The traces share their steps, so the first stands for all. If it ends stuck, `_with_recovery_attempt` appends
    # fault-free steps that try to recover.
    recovery_steps = [*enumerate(traces[0]._with_recovery_attempt.sentences(), start=1)][len(traces[0].steps) :]
    if recovery_steps:
        yield from (BLANK, line(RECOVERY_ATTEMPT_HEADING, Style.HEADING))
    for number, text in recovery_steps:
        yield from _wrap_with_hanging_indent(f"{number:2}  ", text, telling.width, Style.PLAIN)
    if cause:
        # A cause beyond the trace's last step has not been marked above, so its heading gets the mark.
        yield from (BLANK, *_format_cause(cause, telling.width, "◆ " if cause.step > len(traces[0].steps) else ""))


def is_diff_line(text: str) -> bool:
    return text.startswith(("- ", "+ ", "  "))


def wrap_cause_paragraph(text: str, width: int) -> list[Line]:
    """Wrap a sentence of a cause. A line of a diff keeps its indentation, and is coloured by its sign."""
    if is_diff_line(text):
        # The head is the sign or mark with the code's indentation, so that a continued line starts below the code.
        code = re.sub(r"^\s*((ran|lost|part) +\d+: )?", "", text[2:])
        return _wrap_with_hanging_indent(
            f"    {text.removesuffix(code)}",
            code,
            width,
            {"-": Style.BAD, "+": Style.GOOD}.get(text[0], Style.PLAIN),
        )
    return wrapped(text, width, margin="  ")


def _wrap_with_hanging_indent(head: str, text: str, width: int, style: Style) -> list[Line]:
    lines = textwrap.wrap(text, width, initial_indent=head, subsequent_indent=" " * len(head), break_on_hyphens=False)
    return [line(line_text, style) for line_text in lines]


def _format_cause(cause: Cause, width: int, mark: str) -> Iterator[Line]:
    yield from wrapped(mark + cause.heading, width, Style.HEADING)
    for text in cause.sentences:
        yield from wrap_cause_paragraph(text, width)
    rows = [[plain(value.path), plain(value.value), faint(value.since)] for value in cause.values]
    for value, row in zip(cause.values, grid(rows, "    "), strict=True):
        yield from [row] if len(row.text) <= width else wrapped(value.text, width, margin="    ")
