"""Where a computed set has a member outside its domain, such as none in `isr.including(leader)`."""

from __future__ import annotations

from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.draft import drafts, known_so_far
from tidegauge.model.language._internal.faults import may_hold
from tidegauge.model.language.domains import INT, Option, Record, Scalar, Scalarset
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import span
from tidegauge.model.language.scalars import Member, Number
from tidegauge.model.language.shapes import leaves_of, slots_of


class Stray:
    """Such a member, as `all`, `any` and `filter` pass it on. Unlike a constant that the user wrote, it is no error to
    test it for membership in another set."""

    __slots__ = ()


class _StrayNumber(Stray, Number):
    __slots__ = ()


class _StrayMember(Stray, Member):
    __slots__ = ()


def stray(element: Scalar, code: int) -> Number | Member:
    value = ex.constant(code, element.sort)
    return _StrayNumber(value, element) if element.sort == INT else _StrayMember(value, Option(element))


def strays_of(item: Expr, element: Scalar) -> dict[int, Expr]:
    """The codes outside the domain that the guard so far lets the item have, each with its condition."""
    if element.covers(item.low, item.high):
        return {}
    known = known_so_far()
    low, high = span(item, known)
    guard = [each.expr for draft in drafts[-1:] for each in draft.guard]
    found = {code: _has_code(item, code) for code in range(low, high + 1) if code not in element.codes()}
    return {code: flag for code, flag in found.items() if may_hold(ex.conjunction((*guard, flag)), known)}


def _has_code(item: Expr, code: int) -> Expr:
    """A sequence of scalarset members has none in its unused places and nowhere else. Neither ranges nor the provers
    know that, so the condition is stated in terms of its length."""
    plain = ex.equal(item, ex.constant(code, item.sort))
    record = drafts[-1]._record if drafts else None
    if record is None or item.sort == INT:
        return plain
    made: dict[Expr, Expr] = {}
    reads_a_sequence = False
    for node in (each for each in ex.walk([item]) if each.sort == item.sort):
        if node.op is Op.IF:
            made[node] = ex.choose(node.args[0], made[node.args[1]], made[node.args[2]])
        elif (is_unused := _is_unused(node, record)) is not None:
            made[node] = is_unused
            reads_a_sequence = True
        else:
            made[node] = ex.equal(node, ex.constant(code, item.sort))
    return made[item] if reads_a_sequence else plain


def _is_unused(node: Expr, record: Record) -> Expr | None:
    """For a read of a scalarset member inside a sequence: that its place is beyond the end."""
    if node.op is not Op.READ or node.value < 0:
        return None
    leaves = leaves_of(record)
    leaf = node.value % len(leaves)  # a step invariant has a second state
    slot = slots_of(record)[leaf]
    if slot is None or not isinstance(slot[2], Scalarset):
        return None
    length, index, _ = slot
    length_cell = node.value - leaf + length
    current_length = ex.read(length_cell, INT, 0, leaves[length].domain.high)
    return ex.at_most(current_length, ex.constant(index))
