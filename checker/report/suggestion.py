"""Shows Python code that the user can paste into a model, after `certify` or the proof of a reduction suggests it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker.core.prove.reductions.certificate import ReductionResult
from tidegauge.checker.core.prove.suggestion import Suggestion
from tidegauge.checker.report.blocks import GAP, Block, Code, Paragraph


def show_suggestion(suggestion: Suggestion | None) -> Iterator[Block]:
    if suggestion:
        yield from (GAP, Paragraph(suggestion.text), GAP, Code(suggestion.declaration, "python"))


def suggest_reductions(results: Sequence[ReductionResult]) -> Iterator[Block]:
    for reduction in results:
        yield from show_suggestion(reduction.suggestion)
