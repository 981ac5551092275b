"""Supports the warning for `members |= other`, where `members` is a local name for a set of the state.

As in Python, that changes the state, but programs written for release 0.2.0 expect only the local name to change.
`state.members |= other` needs no warning. That form is recognised because it stores the set back into the state within
the same statement.
"""

from __future__ import annotations

from collections.abc import Container, Iterable
from functools import lru_cache
from types import CodeType
from typing import Final

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.internal.source_location import here, instruction

IN_PLACE: Final = (
    "this changes a set of the state, through a local name for it. For a new set, write "
    "a = a | b, and likewise with & and -. To change the state, name its place: state.a |= b."
)


class InPlaceWarnings:
    """The uses of `|=`, `&=` and `-=` on sets of the state in one draft."""

    def __init__(self) -> None:
        self.lines: list[SourceLocation | None] = []  # the lines to warn of
        self._statement_offsets: Container[int] = ()  # the bytecode of the latest such statement
        self._augmented_cells: set[int] = set()  # the cells that were changed in no other way

    def note_operator(self, augmented_cells: set[int], statement_offsets: Container[int]) -> None:
        """Warn of the current line. `augmented_cells` has all cells that only such operators have changed so far."""
        self.lines.append(here())
        self._statement_offsets = statement_offsets
        self._augmented_cells = augmented_cells

    def note_assignment(self, cell: int) -> None:
        self._augmented_cells.discard(cell)

    def note_stored_back(self) -> None:
        """Withdraw the latest warning if its own statement assigns the set back, as `state.a |= b` does."""
        self._augmented_cells.clear()
        _, bytecode_offset = instruction()
        if bytecode_offset in self._statement_offsets:
            self.lines.pop()
        self._statement_offsets = ()

    def find_explicit_assignments(self, assigned_cells: Iterable[int]) -> set[int]:
        """Leave out the cells that only an operator on a local name has changed.

        A property must not assign, but may compute with `s = state.a; s |= b`, since its draft is thrown away.
        """
        return set(assigned_cells) - self._augmented_cells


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
