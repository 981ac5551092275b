"""The report of `tidegauge testgen`: what was written, and which lines of the design it leaves untested."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from tidegauge.checker._base.text import BLANK, Line, Style, count_text, cut, line, steps_text, wrapped
from tidegauge.checker._commands.testgen.suite import WALKED, Summary

LONGEST_CONDITION = 60  # staging unrolls loops and helpers, so a condition can fill pages


def report_suite(summary: Summary, folder: Path, width: int) -> Iterator[Line]:
    """Yield the counts, and then each line of the source that is not fully tested."""
    refusals = count_text(summary.refusals, "refusals")
    yield from wrapped(f"Wrote {steps_text(summary.steps)} to {folder}, including {refusals}.", width)
    for kind, lengths in summary.lengths.items():
        yield line(f"  {count_text(len(lengths), kind + 's')} with {steps_text(sum(lengths))}")
    if not summary.lengths[WALKED]:
        yield from wrapped("The searched runs took all the steps. Raise --steps to cover more.", width)
    if summary.initial_states > 1:
        yield from wrapped(f"Every run starts in the first of {summary.initial_states:,} initial states.", width)
    yield BLANK
    if not summary.gaps:
        yield from wrapped("Every condition decides a step both ways, and every assignment has an effect.", width)
        return
    yield from wrapped("On these lines, a condition does not decide both ways, or an assignment has no effect:", width)
    for gap in summary.gaps:
        label = f"{gap.place.portable} (edited)" if gap.is_edited else gap.place.portable
        yield line(cut(f"  {label}  {gap.place.source()}", width), Style.WARNING if gap.is_edited else Style.PLAIN)
        for remark, conditions in gap.remarks.items():
            texts = dict.fromkeys(cut(condition, LONGEST_CONDITION) for condition in conditions)
            yield from wrapped(f"{remark}: {', '.join(texts)}" if texts else remark, width, Style.FAINT, "      ")
