"""The report of `tidegauge testgen`: what was written, and which lines of the design it leaves untested."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from tidegauge.checker._base.text import BLANK, Line, Style, cut, line, steps_text, wrapped
from tidegauge.checker._commands.testgen.suite import Summary


def report_suite(summary: Summary, folder: Path, width: int) -> Iterator[Line]:
    """Yield the counts, and then each line of the source that is not fully tested."""
    yield from wrapped(f"Wrote {steps_text(summary.steps.total())} to {folder}, from the first initial state.", width)
    for kind, steps in summary.steps.items():
        yield line(f"  {steps_text(steps)} in {kind}s")
    yield BLANK
    yield from wrapped(f"Lines with a condition that does not decide both ways: {len(summary.gaps)}", width)
    for gap in summary.gaps:
        label = f"{gap.place.portable} (edited)" if gap.is_edited else gap.place.portable
        yield line(cut(f"  {label}  {gap.place.source()}", width))
        for remark in sorted(gap.remarks):
            yield line(cut(f"      {remark}", width), Style.FAINT)
