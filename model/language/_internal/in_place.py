"""Supports the warning for `members |= other`, where `members` is a local name for a set of the state.

As in Python, that changes the state, but programs written for release 0.2.0 expect only the local name to change.
`state.members |= other` needs no warning. `SetValue` and `Draft` recognise that form because it stores the set back
into the state within the same statement.
"""

from __future__ import annotations

from functools import lru_cache
from types import CodeType
from typing import Final

IN_PLACE: Final = (
    "this changes a set of the state, through a local name for it. For a new set, write "
    "a = a | b, and likewise with & and -. To change the state, name its place: state.a |= b."
)


@lru_cache(maxsize=256)
def find_statement_offsets(code: CodeType, offset: int) -> frozenset[int]:
    """Return the bytecode offsets whose source text lies within the augmented assignment at this offset."""
    spans = [
        ((line or 0, column or 0), (end_line or 0, end_column or 0))
        for line, end_line, column, end_column in code.co_positions()
    ]
    # There is one span for every two bytes of code.
    start, stop = spans[offset // 2]
    return frozenset(
        2 * index for index, (span_start, span_end) in enumerate(spans) if start <= span_start and span_end <= stop
    )
