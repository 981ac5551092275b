"""A declaration to try, for the reports of reductions and of `certify`."""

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
        yield from (line(each) for each in suggestion.declaration.splitlines())


def reduction_suggestions(results: Sequence[ReductionResult], width: int) -> Iterator[Line]:
    for each in results:
        if each.suggestion:
            yield from (BLANK, *suggestion_lines(each.suggestion, width))
