"""Finds out whether a model depends on a read of a missing value, such as `nodes[leader]` when there is no leader.

A model's function runs once for all states, to build expressions, so such a read cannot simply raise. Instead,
`staging` runs a function that has such reads a second time, in which each read gives a fresh unknown, called a gap. If
the result can depend on a gap, the protocol is refused. `(leader != none) & nodes[leader].up` is accepted, in either
order, because the read matters only where the other operand is true.

The test is by interval analysis. A `Known` maps expressions to the ranges that the surrounding conditions imply.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Iterator, Mapping
from typing import TypeAlias

from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import Known, assuming

# Whether the read with this gap's number is sure to find its value, given these ranges.
RuledOut: TypeAlias = Callable[[int, Known], bool]


def lowest(domain: Scalar) -> Expr:
    """Return a domain's lowest value, which a missing read gives in the first run."""
    return ex.constant(domain.low, domain.sort)


def gap(number: int, domain: Scalar) -> Expr:
    """Return gap number 1, 2, …, represented as a read at a negative position, which no state has."""
    return ex.read(-number, domain.sort, domain.low, domain.high)


def gap_below(roots: Iterable[Expr], known: Known, is_ruled_out: RuledOut) -> tuple[int, Known] | None:
    """Return the number of a gap on which some root may depend, with the ranges that hold there, or else None.

    Nodes are examined bottom-up, and a node that depends on no gap is not visited again. Expressions share so much that
    following every path would take too long.
    """
    roots = list(roots)
    gaps_by_node: dict[Expr, frozenset[int]] = {}
    for node in ex.walk(roots):
        is_gap = node.op is Op.READ and node.value < 0
        candidates = (
            frozenset((-node.value,))
            if is_gap
            else frozenset().union(*(gaps_by_node.get(arg, ()) for arg in node.args))
        )
        if candidates:
            # The search below enters only nodes that list the gap, so enter all candidates before filtering them.
            gaps_by_node[node] = candidates
            gaps_by_node[node] = frozenset(
                candidate
                for candidate in candidates
                if _find_path_to_gap(candidate, node, known, gaps_by_node, is_ruled_out) is not None
            )
    for root in roots:
        for number in sorted(gaps_by_node.get(root, ())):
            return number, _find_path_to_gap(number, root, known, gaps_by_node, is_ruled_out) or known
    return None


def _find_path_to_gap(
    number: int, root: Expr, ranges: Known, gaps: Mapping[Expr, frozenset[int]], is_ruled_out: RuledOut
) -> Known | None:
    """Return the ranges under which the root depends on this gap, or None if it never does."""
    pending = [(root, ranges)]
    while pending:
        node, ranges = pending.pop()
        if number in gaps.get(node, ()) and not is_ruled_out(number, ranges):
            if node.op is Op.READ:
                return ranges
            pending.extend(
                (part, part_ranges)
                for part, part_ranges in _list_deciding_operands(node, ranges, gaps)
                if part_ranges is not None
            )
    return None


def _list_deciding_operands(node: Expr, ranges: Known, gaps: Container[Expr]) -> Iterator[tuple[Expr, Known | None]]:
    """Yield each operand that has gaps, with the ranges under which it affects the node, or None if it never does."""
    for position, part in enumerate(node.args):
        if part not in gaps:
            continue
        others = [other for other in node.args if other is not part]
        match node.op:
            case Op.AND | Op.OR:
                # An operand decides an AND only where the others are true, and an OR only where they are false.
                yield part, assuming(ranges, [(other, node.op is Op.AND) for other in others])
            case Op.IF if position:
                # The operands are (test, then, else), and a branch matters only where the test selects it.
                yield part, assuming(ranges, [(node.args[0], position == 1)])
            case _:
                yield part, ranges
