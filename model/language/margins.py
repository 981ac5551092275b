"""Finds comparisons in a user's model that always come out the same, perhaps only because the bounds are too small.

If a log holds at most 2 records, `length > 4` is always false, so the code that it guards is never checked. The margin
of that comparison is 3, the amount by which the length would have to grow. `review/thresholds/` reports the
comparisons whose margin shrinks at larger bounds.

The checker runs the user's functions on placeholder numbers, whose operators build expressions (`Expr`). It wraps such
a run in `recorded`, and each comparison operator calls `compared`, which stores its two sides. Later, `measure_margin`
computes the margin from the lowest and highest value that each side can have.

Comparisons are grouped by site: a place in the code together with the user's calls that lead to it. So a comparison in
a helper counts once for each caller.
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
from tidegauge.model.language.domains import INT
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import Known, facts, span
from tidegauge.model.language.staging.source_location import LANGUAGE, is_client_file

_Call: TypeAlias = tuple[str, int, int]  # a file, a line, and a checksum that tells apart the calls on that line
_Guard: TypeAlias = tuple[Expr, ...]  # the conditions that an action has required so far
#: (operand, calls), with the innermost call first. `max(a, b, c)` compares twice, as operands 0 and 1.
Site: TypeAlias = tuple[int, tuple[_Call, ...]]
#: `min(a, b)` and `max(a, b)` are recorded as `<>`: both a < b and a > b should be possible. `a // b` and `a % b` are
#: recorded as `//`, and measured like a < b, since they are trivial unless a can reach b.
ComparisonKind: TypeAlias = Literal["<", "==", "<>", "//"]
#: An ordered set of (left, kind, right, guard), for the times that a site ran.
Uses: TypeAlias = dict[tuple[Expr, ComparisonKind, Expr, _Guard], None]
#: The recorded comparisons, from which `measure_margin` computes each site's margin.
Margins: TypeAlias = dict[Site, Uses]
#: Each property's comparisons are recorded under its name, and those of all actions under this name.
ACTIONS: Final = ""

# The path of the package that runs `in`, `min` and the like for models that are written in plain Python.
_PLAIN_PACKAGE: Final = f"{LANGUAGE}plain"
# For each open `recorded` block: where to collect, the frame of its `with` statement, and its `drafts`.
_recording: list[tuple[Margins, FrameType, Sequence[Any]]] = []
_is_outside_language = cache(is_client_file)
_is_user_file = cache(lambda file: is_client_file(file) and not SourceLocation(file, 0).is_ours)


@contextmanager
def recorded(margins: dict[str, Margins], name: str, drafts: Sequence[Any]) -> Iterator[None]:
    """Collect the comparisons that the block makes in `margins[name]`.

    `drafts` is a live stack with a record of each model function that is running. The `guard` of the top record lists
    the conditions that the function has required so far.
    """
    # Two frames up, past `contextmanager`, is the `with` statement, where the search for the user's calls stops.
    _recording.append((margins.setdefault(name, {}), sys._getframe(2), drafts))
    try:
        yield
    finally:
        _recording.pop()


def compared(left: Expr, how: ComparisonKind, right: Expr, operand: int = 0) -> tuple[Expr, Expr]:
    """Record a comparison of integers, and return its two sides unchanged."""
    if not _recording or left.sort != INT:
        return left, right
    margins, outermost_frame, drafts = _recording[-1]
    if calls := _list_user_calls(outermost_frame):
        # The guard serves to find constants that it puts out of reach: after `require(x < 2)`, `x > 2` is never true.
        # Two variables are judged by their full ranges.
        guard = tuple(
            conjunct.expr for draft in drafts[-1:] if left.is_constant or right.is_constant for conjunct in draft.guard
        )
        margins.setdefault((operand, calls), {})[left, how, right, guard] = None
    return left, right


def measure_margin(uses: Uses, option_ranges: Known) -> float:
    """Return how far a number must move for the comparison to go both ways, or 0 if it already can.

    An optional number stores none as the value just below its range, so "0..2 or none" is stored as -1..2.
    `option_ranges` maps each such variable to its real range, here (0, 2), so that none does not count as a number.
    """
    distance_to_true = distance_to_false = inf
    for lhs, kind, rhs, guard in uses:
        ranges = _narrow_ranges(option_ranges, guard)
        # `span` gives the lowest and highest value of an expression. A use with an empty range cannot happen.
        lhs_low, lhs_high = span(lhs, ranges)
        rhs_low, rhs_high = span(rhs, ranges)
        if lhs_low <= lhs_high and rhs_low <= rhs_high:
            to_true, to_false = _measure_distances(kind, lhs_low - rhs_high, lhs_high - rhs_low)
            distance_to_true = min(distance_to_true, to_true)
            distance_to_false = min(distance_to_false, to_false)
        # There is nothing to report once both results are possible, even in different uses, or if this tests for none.
        if (
            max(distance_to_true, distance_to_false) <= 0
            or _is_test_for_none(lhs, rhs, option_ranges)
            or _is_test_for_none(rhs, lhs, option_ranges)
        ):
            return 0
    return max(distance_to_true, distance_to_false)


def _narrow_ranges(option_ranges: Known, guard: _Guard) -> Known:
    """Return the ranges that the guard implies, without the code of none.

    For x in "0..2 or none", `facts` turns the guard `x < 2` into -1..1, which is cut to 0..1.
    """
    ranges = option_ranges | facts(guard)
    for variable, (lowest_number, _) in option_ranges.items():
        low, high = ranges[variable]
        if low < lowest_number <= high:
            ranges[variable] = lowest_number, high
    return ranges


def _measure_distances(kind: ComparisonKind, min_difference: int, max_difference: int) -> tuple[int, int]:
    """Return how far `left - right` must move to make the comparison true, and how far to make it false."""
    if kind == "==":
        is_always_equal = min_difference == max_difference == 0
        return max(min_difference, -max_difference), 1 if is_always_equal else 0
    # A difference of -1 makes it true. A tie makes `<` false, but `<>` needs the left side to be larger.
    difference_for_false = 1 if kind == "<>" else 0
    return min_difference + 1, difference_for_false - max_difference


def _is_test_for_none(option: Expr, other: Expr, option_ranges: Known) -> bool:
    """Return whether an optional number is compared with its lowest code, which stores none. Larger bounds do not
    affect that test. The number may be chosen among several, as in `log[i].value`."""
    if not other.is_constant:
        return False
    choices = _list_choices(option) - {other}  # a read outside a list gives none
    return bool(choices) and all(choice in option_ranges and choice.low == other.value for choice in choices)


def _list_choices(expr: Expr) -> set[Expr]:
    """Return the expressions among which nested conditionals choose."""
    seen = {expr}
    pending = [expr]
    while pending:
        if (node := pending.pop()).op is Op.IF:
            pending += [branch for branch in node.args[1:] if branch not in seen]
            seen.update(node.args[1:])
    return {node for node in seen if node.op is not Op.IF}


def _list_user_calls(outermost: FrameType) -> tuple[_Call, ...]:
    """List the user's frames that lead to the comparison, walking up the stack.

    The first frames are the language's own. There, a single `log[i]` of the user compares i with both 0 and the length,
    so the lines that do so go into the checksum, to give two sites. The first frame outside the language wrote the
    comparison. If that is tidegauge's shipped model, the result is empty.
    """
    calls = []
    runtime_lines = b""
    # Skip this function, `compared`, and the operation that called it.
    frame: FrameType | None = sys._getframe(3)
    while frame and frame is not outermost:
        if _is_user_file(file := frame.f_code.co_filename):
            # Two lambdas on one line can have the same instruction offset (`f_lasti`), so hash their position tables
            # too.
            calls.append((file, frame.f_lineno, crc32(frame.f_code.co_linetable + runtime_lines, frame.f_lasti)))
        elif not calls and file.startswith(_PLAIN_PACKAGE):
            runtime_lines += b"%d," % frame.f_lineno
        elif not calls and _is_outside_language(file):  # the shipped model
            break
        frame = frame.f_back
    return tuple(calls)
