"""The report of `tidegauge testgen`: what was written, and which lines of the design it leaves untested."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from tidegauge.checker._base.text import BLANK, Line, Style, cut, line, steps_text, wrapped
from tidegauge.checker._commands.testgen.suite import WALKED, Summary

LONGEST_CONDITION = 60  # staging unrolls loops and helpers, so a condition can fill pages


def report_suite(summary: Summary, folder: Path, width: int) -> Iterator[Line]:
    """Yield the counts, and then each line of the source that is not fully tested."""
    yield from wrapped(f"Wrote {steps_text(summary.steps.total())} to {folder}, from the first initial state.", width)
    for kind, steps in summary.steps.items():
        yield line(f"  {steps_text(steps)} in {kind}s")
    if not summary.steps[WALKED]:
        yield from wrapped("The searched runs took all the steps. Raise --steps to cover more.", width)
    yield BLANK
    yield from wrapped(f"Lines with a condition that does not decide both ways: {len(summary.gaps)}", width)
    for gap in summary.gaps:
        label = f"{gap.place.portable} (edited)" if gap.is_edited else gap.place.portable
        yield line(cut(f"  {label}  {gap.place.source()}", width))
        for remark, conditions in gap.remarks.items():
            texts = dict.fromkeys(cut(condition, LONGEST_CONDITION) for condition in conditions)
            yield from wrapped(f"{remark}: {', '.join(texts)}", width, Style.FAINT, "      ")
