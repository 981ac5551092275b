"""Prints Python code that the user can paste into a model, after `certify` or the proof of a reduction suggests it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker._base.text import BLANK, Line, line, wrapped
from tidegauge.checker._core.prove.reductions.certificate import ReductionResult
from tidegauge.checker._core.prove.suggestion import Suggestion


def suggestion_lines(suggestion: Suggestion, width: int) -> Iterator[Line]:
    """The declaration is printed as it must be pasted: not wrapped, and with no margin."""
    yield from wrapped(suggestion.text, width)
    if suggestion.declaration:
        yield BLANK
        yield from (line(source_line) for source_line in suggestion.declaration.splitlines())


def reduction_suggestions(results: Sequence[ReductionResult], width: int) -> Iterator[Line]:
    for reduction in results:
        if reduction.suggestion:
            yield from (BLANK, *suggestion_lines(reduction.suggestion, width))
