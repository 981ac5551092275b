"""How far the ranges are from letting each comparison in a user's code go either way.

A *site* is one comparison with the user's calls that lead to it, so a helper counts once for each caller. For
`length > 4` with a length in 0..2, the *margins* are 3 to true and 0 to false.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from types import FrameType
from typing import Final, Literal, TypeAlias
from zlib import crc32

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.source_location import LANGUAGE, is_the_authors
from tidegauge.model.language.domains import INT
from tidegauge.model.language.expr import Expr

#: The operand of a minimum or maximum, and the file, line and instruction of each frame, the innermost first.
Site: TypeAlias = tuple[int, tuple[tuple[str, int, int], ...]]
Margins: TypeAlias = dict[Site, tuple[int, int]]
#: Margins are kept by the name of a property, and under this one for all actions.
ACTIONS: Final = ""

_PLAIN: Final = f"{LANGUAGE}_plain"
_recording: list[tuple[Margins, FrameType]] = []
_is_outside = cache(is_the_authors)
_is_users = cache(lambda file: is_the_authors(file) and not SourceLocation(file, 0).is_ours)


@contextmanager
def recorded(margins: dict[str, Margins], name: str) -> Iterator[None]:
    _recording.append((margins.setdefault(name, {}), sys._getframe(2)))
    try:
        yield
    finally:
        _recording.pop()


def compared(left: Expr, how: Literal["<", "==", "<>"], right: Expr, operand: int = 0) -> tuple[Expr, Expr]:
    """Notes a comparison, and returns its sides. `<>` picks one of the two, so a tie goes neither way."""
    if _recording and left.sort == INT and (calls := _calls(_recording[-1][1])):
        low, high = left.low - right.high, left.high - right.low
        new = (max(low, -high), int(low == high == 0)) if how == "==" else (low + 1, (how == "<>") - high)
        margins = _recording[-1][0]
        old = margins.get((operand, calls), new)
        margins[operand, calls] = max(0, min(old[0], new[0])), max(0, min(old[1], new[1]))
    return left, right


def _calls(outermost: FrameType) -> tuple[tuple[str, int, int], ...]:
    """None if the comparison is in the shipped model."""
    calls, within = [], b""
    frame: FrameType | None = sys._getframe(3)
    while frame and frame is not outermost:
        if _is_users(file := frame.f_code.co_filename):
            # The table tells the lambdas of one line apart.
            calls.append((file, frame.f_lineno, crc32(frame.f_code.co_linetable + within, frame.f_lasti)))
        elif not calls and file.startswith(_PLAIN):  # one operation of plain Python may compare several times
            within += b"%d," % frame.f_lineno
        elif not calls and _is_outside(file):
            break
        frame = frame.f_back
    return tuple(calls)
