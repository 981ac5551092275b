"""The report of `tidegauge testgen`: what was written, and which lines of the design it leaves untested."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

from tidegauge.checker.base.text import BLANK, Line, Style, line, steps_text, wrapped
from tidegauge.checker.commands.testgen.suite import Summary


def report_suite(summary: Summary, folder: Path, width: int, language: str | None = None) -> Iterator[Line]:
    """Yield the counts, and then each line of the source that is not fully tested."""
    yield from wrapped(f"Wrote {steps_text(summary.steps.total())} to {folder}, from the first initial state.", width)
    for kind, steps in summary.steps.items():
        yield line(f"  {steps_text(steps)} in {kind}s")
    if summary.prompt_actions:
        text = f"Each call is answered at once, so no trace has a late or lost one: {', '.join(summary.prompt_actions)}"
        yield from wrapped(text, width)
    if language:
        yield from wrapped(f"Wrote the driver to {folder / language}.", width)
        for path in summary.driver_files:
            if path.stem.lower() == "driver":  # the user's class, which is written only once
                yield line(f"  Fill in {path.relative_to(folder / language)}.")
    yield BLANK
    if summary.untaken_actions:
        yield from wrapped(f"Actions that no trace takes: {', '.join(summary.untaken_actions)}", width)
    yield from wrapped(f"Lines with a condition that is not tested both ways: {len(summary.gaps)}", width)
    for gap in summary.gaps:
        label = f"{gap.place.portable} (edited)" if gap.is_edited else gap.place.portable
        yield line(f"  {label}", Style.FAINT)
        yield from wrapped(gap.place.source(), width, margin="    ")
