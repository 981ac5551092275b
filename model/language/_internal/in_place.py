"""The warning for `local |= other` on a set of the state. Programs for 0.2.0 expect only the name to change."""

from __future__ import annotations

from functools import lru_cache
from types import CodeType
from typing import Final

IN_PLACE: Final = (
    "this changes a set of the state, through a local name for it. For a new set, write "
    "a = a | b, and likewise with & and -. To change the state, name its place: state.a |= b."
)


@lru_cache(maxsize=256)
def within_statement(code: CodeType, offset: int) -> frozenset[int]:
    """The offsets whose source lies in the augmented assignment at this offset."""
    spans = [((line or 0, column or 0), (last or 0, end or 0)) for line, last, column, end in code.co_positions()]
    start, stop = spans[offset // 2]
    return frozenset(2 * at for at, (first, last) in enumerate(spans) if start <= first and last <= stop)
