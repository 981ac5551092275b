"""A trace as text, with its cause marked and explained."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker.text import BLANK, Line, Style, faint, grid, plain, wrapped
from tidegauge.checker.trace._internal.cause import Cause
from tidegauge.checker.trace.story import Aside, Telling, nothing_else, tell
from tidegauge.checker.trace.trace import Trace


def tell_with_cause(
    traces: Sequence[Trace], about: str, within: str, telling: Telling, cause: Cause | None, drawn: Aside = nothing_else
) -> Iterator[Line]:
    def aside(number: int, margin: str) -> Iterator[Line]:
        if cause and number == cause.step:
            yield from wrapped(f"◆ {cause.mark}", telling.width, Style.WARNING, margin)
        yield from drawn(number, margin)

    yield from tell(traces, about, within, telling, aside)
    if cause:
        yield from (BLANK, *_cause_lines(cause, telling.width))


def _cause_lines(cause: Cause, width: int) -> Iterator[Line]:
    yield from wrapped(cause.heading, width, Style.HEADING)
    for text in cause.sentences:
        yield from wrapped(text, width, margin="  ")
    rows = [[plain(each.path), plain(each.value), faint(each.since)] for each in cause.values]
    for each, row in zip(cause.values, grid(rows, "    "), strict=True):
        yield from [row] if len(row.text) <= width else wrapped(each.text, width, margin="    ")
