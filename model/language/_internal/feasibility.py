"""Whether some state satisfies a condition, by splitting the ranges of its cells. The model has no solver."""

from __future__ import annotations

from typing import Final, assert_never

from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import Interval, Known

_MOST_EVALUATIONS: Final = 300_000


def may_be_satisfied(condition: Expr) -> bool:
    """False only if no state does. The last conjunct is decided first."""
    nodes = list(ex.walk([condition]))
    boxes: list[Known] = [{}]
    for _ in range(_MOST_EVALUATIONS // len(nodes)):
        if not boxes:
            break
        box = boxes.pop()
        spans = Known()
        for node in nodes:
            spans[node] = box.get(node) or _span(node, [spans[each] for each in node.args])
        if spans[condition] == (1, 1):
            return True
        if spans[condition] == (0, 1):
            cell = _open_cell(condition, spans)
            low, high = spans[cell]
            boxes += [box | {cell: (low + 1, high)}, box | {cell: (low, low)}]
    return bool(boxes)


def _open_cell(node: Expr, spans: Known) -> Expr:
    while node.args:
        if node.op is Op.IF:
            test, then, otherwise = node.args
            parts = [test, then if spans[test][0] else otherwise]
        else:
            parts = list(reversed(node.args))
        node = next(each for each in parts if spans[each][0] < spans[each][1])
    return node


def _span(node: Expr, parts: list[Interval]) -> Interval:
    lows = [low for low, _ in parts]
    highs = [high for _, high in parts]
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
            return min(lows) == max(highs), max(lows) <= min(highs)
        case Op.LESS:
            return highs[0] < lows[1], lows[0] < highs[1]
        case Op.ADD:
            return sum(lows), sum(highs)
        case Op.SUBTRACT:
            return lows[0] - highs[1], highs[0] - lows[1]
        case Op.MULTIPLY:
            corners = [one * other for one in parts[0] for other in parts[1]]
            return min(corners), max(corners)
        case Op.IF:
            if lows[0] == highs[0]:  # the test is decided
                return parts[1] if lows[0] else parts[2]
            return min(lows[1:]), max(highs[1:])
        case _:
            assert_never(node.op)
