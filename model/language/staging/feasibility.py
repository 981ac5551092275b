"""Decides whether some state satisfies a condition, by branch and bound with interval arithmetic.

`Draft` uses this to refuse a property that could raise an exception in some state. The model package imports only the
standard library, so it cannot ask a solver.

A box gives an interval to some cells (the scalars of the state), and the others keep their full range. Evaluating the
condition on a box yields (1, 1) for true, (0, 0) for false, or (0, 1) for undecided. An undecided box is split: x in
0..3 becomes x = 0 and x in 1..3.
"""

from __future__ import annotations

from typing import Final, assert_never

from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import Interval, Known

_MAX_EVALUATIONS: Final = 300_000


def may_be_satisfied(condition: Expr) -> bool:
    """Return False only if no state satisfies the condition. If the budget runs out, the answer is True."""
    # `walk` lists operands before the nodes that use them, so one pass evaluates the condition.
    nodes = list(ex.walk([condition]))
    boxes: list[Known] = [{}]
    for _ in range(_MAX_EVALUATIONS // len(nodes)):
        if not boxes:
            break
        box = boxes.pop()
        intervals = Known()
        for node in nodes:
            intervals[node] = box.get(node) or _evaluate_interval(node, [intervals[operand] for operand in node.args])
        if intervals[condition] == (1, 1):
            return True
        if intervals[condition] == (0, 1):
            cell = _pick_cell_to_split(condition, intervals)
            low, high = intervals[cell]
            boxes += [box | {cell: (low + 1, high)}, box | {cell: (low, low)}]
    return bool(boxes)


def _pick_cell_to_split(node: Expr, intervals: Known) -> Expr:
    """Follow undecided operands down to a cell. An `if` offers its test first, and other nodes their last operand."""
    while node.args:
        if node.op is Op.IF:
            test, then, otherwise = node.args
            candidates = [test, then if intervals[test][0] else otherwise]
        else:
            candidates = list(reversed(node.args))
        node = next(operand for operand in candidates if intervals[operand][0] < intervals[operand][1])
    return node


def _evaluate_interval(node: Expr, operands: list[Interval]) -> Interval:
    """Return a node's interval, given those of its operands. For a condition, it is (must hold, may hold)."""
    lows = [low for low, _ in operands]
    highs = [high for _, high in operands]
    match node.op:
        case Op.CONSTANT | Op.READ:
            return node.low, node.high
        case Op.NOT:
            return 1 - highs[0], 1 - lows[0]
        case Op.AND:
            return min(lows), min(highs)
        case Op.OR:
            return max(lows), max(highs)
        case Op.EQUAL:
            # The sides must be equal if both are the same single value, and may be equal if they overlap.
            return min(lows) == max(highs), max(lows) <= min(highs)
        case Op.LESS:
            return highs[0] < lows[1], lows[0] < highs[1]
        case Op.ADD:
            return sum(lows), sum(highs)
        case Op.SUBTRACT:
            return lows[0] - highs[1], highs[0] - lows[1]
        case Op.MULTIPLY:
            corners = [factor * other_factor for factor in operands[0] for other_factor in operands[1]]
            return min(corners), max(corners)
        case Op.IF:
            if lows[0] == highs[0]:  # the test is decided
                return operands[1] if lows[0] else operands[2]
            return min(lows[1:]), max(highs[1:])
        case _:
            assert_never(node.op)
