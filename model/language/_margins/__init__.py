"""Records the comparisons in a user's code, and measures how far the bounds are from letting each go either way.

With a length in 0..2, `length > 4` is always false, so the code that it guards is never checked. Its margin is 3, the
amount by which the length would have to grow. Symbolic numbers call `compared` while a model is staged (run to build
its expressions). `_decide/outcome/thresholds.py` reports the comparisons whose margin shrinks at larger bounds.

A site is one comparison together with the user's calls that lead to it, so a helper counts once for each caller.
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
from tidegauge.model.language._internal.source_location import LANGUAGE, is_client_file
from tidegauge.model.language.domains import INT
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.ranges import Known, facts, span

#: The operand of a minimum or maximum, and the file, line and instruction of each frame, the innermost first.
Site: TypeAlias = tuple[int, tuple[tuple[str, int, int], ...]]
#: `<>` picks one of two numbers, so a tie goes neither way. `//` asks whether a number reaches its divisor.
ComparisonKind: TypeAlias = Literal["<", "==", "<>", "//"]
#: Each time that a site was staged: its sides and, if one is a constant, what the action had required by then.
Uses: TypeAlias = dict[tuple[Expr, ComparisonKind, Expr, tuple[Expr, ...]], None]
Margins: TypeAlias = dict[Site, Uses]
#: Margins are kept by the name of a property, and under this one for all actions.
ACTIONS: Final = ""

_PLAIN_PACKAGE: Final = f"{LANGUAGE}_plain"
_recording: list[tuple[Margins, FrameType, Sequence[Any]]] = []
_is_outside_language = cache(is_client_file)
_is_user_file = cache(lambda file: is_client_file(file) and not SourceLocation(file, 0).is_ours)


@contextmanager
def recorded(margins: dict[str, Margins], name: str, drafts: Sequence[Any]) -> Iterator[None]:
    """Collect the comparisons that the block makes in `margins[name]`. The last of the `drafts` has the current
    guard.
    """
    # Two frames up, past `contextmanager`, is the `with` statement, where the search for the user's calls stops.
    _recording.append((margins.setdefault(name, {}), sys._getframe(2), drafts))
    try:
        yield
    finally:
        _recording.pop()


def compared(left: Expr, how: ComparisonKind, right: Expr, operand: int = 0) -> tuple[Expr, Expr]:
    """Record a comparison of integers, and return its two sides unchanged."""
    if _recording and left.sort == INT and (calls := _list_user_calls(_recording[-1][1])):
        margins, _, drafts = _recording[-1]
        guard = tuple(
            conjunct.expr for draft in drafts[-1:] if left.is_constant or right.is_constant for conjunct in draft.guard
        )
        margins.setdefault((operand, calls), {})[left, how, right, guard] = None
    return left, right


def measure_margin(uses: Uses, option_ranges: Known) -> float:
    """Return a site's distance from the result that it cannot have, or 0 if both results are within reach.

    `option_ranges` has the ranges of the state's optional numbers, without the code for none.
    """
    distance_to_true = distance_to_false = inf
    for lhs, kind, rhs, guard in uses:
        # `facts` gives the ranges that the guard implies. They may include an option's none, which is cut off again.
        ranges = option_ranges | facts(guard)
        ranges |= {
            read: (low, ranges[read][1])
            for read, (low, _) in option_ranges.items()
            if ranges[read][0] < low <= ranges[read][1]
        }
        lhs_low, lhs_high = span(lhs, ranges)
        rhs_low, rhs_high = span(rhs, ranges)
        if lhs_low <= lhs_high and rhs_low <= rhs_high:
            min_difference = lhs_low - rhs_high
            max_difference = lhs_high - rhs_low
            if kind == "==":
                distance_to_true = min(distance_to_true, max(min_difference, -max_difference))
                distance_to_false = min(distance_to_false, min_difference == max_difference == 0)
            else:
                # `lhs < rhs` needs a difference of -1 to be true, and of 0 to be false. For `<>`, that is -1 and 1.
                distance_to_true = min(distance_to_true, min_difference + 1)
                distance_to_false = min(distance_to_false, (kind == "<>") - max_difference)
        if (
            max(distance_to_true, distance_to_false) <= 0
            or _is_test_for_none(lhs, rhs, option_ranges)
            or _is_test_for_none(rhs, lhs, option_ranges)
        ):
            return 0
    return max(distance_to_true, distance_to_false)


def _is_test_for_none(option: Expr, other: Expr, option_ranges: Known) -> bool:
    # An option stores none as its lowest code. Larger bounds do not affect a test for that.
    return option in option_ranges and other.is_constant and other.value == option.low


def _list_user_calls(outermost: FrameType) -> tuple[tuple[str, int, int], ...]:
    """List the user's frames that lead to the comparison. The result is empty for a comparison in the shipped model."""
    calls = []
    runtime_lines = b""
    # Skip this function, `compared`, and the operation that called it.
    frame: FrameType | None = sys._getframe(3)
    while frame and frame is not outermost:
        if _is_user_file(file := frame.f_code.co_filename):
            # The table tells the lambdas of one line apart.
            calls.append((file, frame.f_lineno, crc32(frame.f_code.co_linetable + runtime_lines, frame.f_lasti)))
        elif not calls and file.startswith(_PLAIN_PACKAGE):  # one operation of plain Python may compare several times
            runtime_lines += b"%d," % frame.f_lineno
        elif not calls and _is_outside_language(file):
            break
        frame = frame.f_back
    return tuple(calls)
