"""How far the ranges are from letting each comparison in a user's code go either way.

A *site* is one comparison with the user's calls that lead to it, so a helper counts once for each caller. For
`length > 4` with a length in 0..2, the *margin* is 3.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from functools import cache
from math import inf
from types import FrameType
from typing import Any, Final, Literal, TypeAlias
from zlib import crc32

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language._internal.source_location import LANGUAGE, is_the_authors
from tidegauge.model.language.domains import INT
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.ranges import Known, facts, span

#: The operand of a minimum or maximum, and the file, line and instruction of each frame, the innermost first.
Site: TypeAlias = tuple[int, tuple[tuple[str, int, int], ...]]
#: `<>` picks one of two numbers, so a tie goes neither way. `//` asks whether a number reaches its divisor.
How: TypeAlias = Literal["<", "==", "<>", "//"]
#: Each time that a site was staged: its sides and, if one is a constant, what the action had required by then.
Uses: TypeAlias = dict[tuple[Expr, How, Expr, tuple[Expr, ...]], None]
Margins: TypeAlias = dict[Site, Uses]
#: Margins are kept by the name of a property, and under this one for all actions.
ACTIONS: Final = ""

_PLAIN: Final = f"{LANGUAGE}_plain"
_recording: list[tuple[Margins, FrameType, Sequence[Any]]] = []
_is_outside = cache(is_the_authors)
_is_users = cache(lambda file: is_the_authors(file) and not SourceLocation(file, 0).is_ours)


@contextmanager
def recorded(margins: dict[str, Margins], name: str, drafts: Sequence[Any]) -> Iterator[None]:
    _recording.append((margins.setdefault(name, {}), sys._getframe(2), drafts))
    try:
        yield
    finally:
        _recording.pop()


def compared(left: Expr, how: How, right: Expr, operand: int = 0) -> tuple[Expr, Expr]:
    """Notes a comparison, and returns its sides."""
    if _recording and left.sort == INT and (calls := _calls(_recording[-1][1])):
        margins, _, drafts = _recording[-1]
        guard = tuple(
            each.expr for draft in drafts[-1:] if left.is_constant or right.is_constant for each in draft.guard
        )
        margins.setdefault((operand, calls), {})[left, how, right, guard] = None
    return left, right


def margin(uses: Uses, numbers: Known) -> float:
    """0 if both results are in reach. `numbers` has the ranges of optional cells without their none."""
    to_true = to_false = inf
    for left, how, right, guard in uses:
        known = numbers | facts(guard)
        known |= {
            read: (low, known[read][1]) for read, (low, _) in numbers.items() if known[read][0] < low <= known[read][1]
        }
        a, b = span(left, known)
        c, d = span(right, known)
        if a <= b and c <= d:
            min_difference = a - d
            max_difference = b - c
            if how == "==":
                to_true = min(to_true, max(min_difference, -max_difference))
                to_false = min(to_false, min_difference == max_difference == 0)
            else:
                to_true = min(to_true, min_difference + 1)
                to_false = min(to_false, (how == "<>") - max_difference)
        if max(to_true, to_false) <= 0 or _meets_none(left, right, numbers) or _meets_none(right, left, numbers):
            return 0
    return max(to_true, to_false)


def _meets_none(one: Expr, other: Expr, numbers: Known) -> bool:
    return one in numbers and other.is_constant and other.value == one.low


def _calls(outermost: FrameType) -> tuple[tuple[str, int, int], ...]:
    """None if the comparison is in the shipped model."""
    calls = []
    within = b""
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
