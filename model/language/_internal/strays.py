"""Works out when a computed set has a stray member, which is one outside the set's domain.

For example, `isr.including(leader)` contains none in the states that have no leader. A symbolic set has a Boolean flag
only for each value of its domain. So `SetValue.including` calls `strays_of` to get further flags, and the set's size
and comparisons come out as they would in Python. Values are identified by their integer codes.
"""

from __future__ import annotations

from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.draft import drafts, known_so_far
from tidegauge.model.language._internal.step_errors import may_hold
from tidegauge.model.language.domains import INT, Option, Record, Scalar, Scalarset
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import span
from tidegauge.model.language.scalars import Member, Number
from tidegauge.model.language.shapes import leaves_of, slots_of


class Stray:
    """Marks a stray member that `all`, `any` or `filter` passes to a user's function.

    It may be tested for membership in another set, which is an error for an out-of-range constant that the user wrote.
    """

    __slots__ = ()


class _StrayNumber(Stray, Number):
    __slots__ = ()


class _StrayMember(Stray, Member):
    __slots__ = ()


def stray(element: Scalar, code: int) -> Number | Member:
    value = ex.constant(code, element.sort)
    # The only stray among named members is none, so its domain is an option.
    return _StrayNumber(value, element) if element.sort == INT else _StrayMember(value, Option(element))


def strays_of(item: Expr, element: Scalar) -> dict[int, Expr]:
    """Map each code outside the domain that the item may have, given the guard so far, to the condition that it
    does.
    """
    if element.covers(item.low, item.high):
        return {}
    # `drafts[-1]` records the action being run. `span` bounds the item by interval analysis under its guard.
    known_ranges = known_so_far()
    low, high = span(item, known_ranges)
    guard = [conjunct.expr for draft in drafts[-1:] for conjunct in draft.guard]
    flags = {code: _has_code(item, code) for code in range(low, high + 1) if code not in element.codes()}
    return {code: flag for code, flag in flags.items() if may_hold(ex.conjunction((*guard, flag)), known_ranges)}


def _has_code(item: Expr, code: int) -> Expr:
    """Return the condition that the item equals a code outside its domain.

    A sequence of scalarset members has none in its unused slots and nowhere else. Neither interval analysis nor the
    provers know that, so for an element of such a sequence the condition is stated in terms of the length.
    """
    direct_comparison = ex.equal(item, ex.constant(code, item.sort))
    # `_record` has the state's variables. It is None for an initial state, which reads none of them.
    variables = drafts[-1]._record if drafts else None
    if variables is None or item.sort == INT:
        return direct_comparison
    conditions: dict[Expr, Expr] = {}
    reads_a_sequence = False
    # Operands come first, so IF(test, a, b) can choose between the conditions of its two branches.
    for node in (subexpr for subexpr in ex.walk([item]) if subexpr.sort == item.sort):
        if node.op is Op.IF:
            conditions[node] = ex.choose(node.args[0], conditions[node.args[1]], conditions[node.args[2]])
        elif (is_unused := _is_beyond_end(node, variables)) is not None:
            conditions[node] = is_unused
            reads_a_sequence = True
        else:
            conditions[node] = ex.equal(node, ex.constant(code, item.sort))
    return conditions[item] if reads_a_sequence else direct_comparison


def _is_beyond_end(node: Expr, variables: Record) -> Expr | None:
    """If the node reads a scalarset member in a sequence, return the condition that its slot is unused, else None."""
    # A read's `value` numbers a scalar (leaf) of the state. A negative number stands for a missing entry.
    if node.op is not Op.READ or node.value < 0:
        return None
    leaves = leaves_of(variables)
    leaf = node.value % len(leaves)  # a step invariant has a second state
    # For a leaf in a sequence, this is (leaf of the length, index in the sequence, domain as declared).
    slot = slots_of(variables)[leaf]
    if slot is None or not isinstance(slot[2], Scalarset):
        return None
    length_leaf, index, _ = slot
    length_cell = node.value - leaf + length_leaf
    current_length = ex.read(length_cell, INT, 0, leaves[length_leaf].domain.high)
    return ex.at_most(current_length, ex.constant(index))
