"""Words the table of `tidegauge mutate` on a machine, for the terminal and for the gate's page."""

from __future__ import annotations

import shlex
from collections.abc import Iterator
from typing import Final

from tidegauge.checker.base.text import BLANK, Line, Style, count_text, line, wrapped
from tidegauge.checker.commands.analysis.mutant_results import MutationReport
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.wording import in_words

_COMPLETE_SEARCH_HINT: Final = (
    "For complete searches, which exit with 1 if a mutant survives, add --equivalents FILE. "
    "That file needs only the line `equivalent = []`."
)


def summarise_table(spec: Spec, report: MutationReport) -> str:
    return (
        f"{count_text(len(report.results), 'mutants')} of the edit, {len(report.killed)} with a counterexample. "
        "Each changes one condition or assignment that the edit adds, and gets a short search "
        f"({in_words(spec.used_bounds())}). Where none is found, the line may still be needed."
    )


def format_table(spec: Spec, report: MutationReport, width: int) -> Iterator[Line]:
    yield from wrapped(f"{spec_display_name(spec)}: {summarise_table(spec, report)}", width, Style.HEADING)
    yield from wrapped(_COMPLETE_SEARCH_HINT, width)
    for result in report.results:
        mutant = result.mutant
        yield BLANK
        yield from wrapped(f"{mutant.place.portable}, in {mutant.action}: {mutant.shown}", width)
        yield from wrapped(result.how, width, Style.GOOD if result.is_killed else Style.FAINT, margin="  ")
        if result._trace_file:
            command = ["tidegauge", "explain", str(result._trace_file), "--spec", str(result._spec_file)]
            yield line(f"  {shlex.join(command)}", Style.FAINT)
