"""Works out when a model adds a value to a set whose type has no room for it. Such a value is called a stray.

A set of the replicas A, B and C is held as three Boolean formulas (flags), which say in which states each replica is a
member. Values are identified by integer codes, here 0, 1 and 2. But `isr.including(leader)` also contains none, with
code -1, in the states that have no leader. Dropping it would make the set's size and comparisons differ from Python's.

So `SetValue.including` calls `strays_of`, which here returns one further flag: `{-1: leader == none}`. When a user's
function is applied to each member, `stray` turns such a code back into a value.

A formula (`Expr`) has an operator `op`, operands `args`, a type `sort`, and a range of codes from `low` to `high`.
"""

from __future__ import annotations

from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT, Option, Record, Scalar, Scalarset
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.ranges import span
from tidegauge.model.language.scalars import Member, Number
from tidegauge.model.language.shapes import leaves_of, slots_of
from tidegauge.model.language.staging.draft import drafts, known_so_far
from tidegauge.model.language.staging.step_errors import may_hold


class Stray:
    """Marks a stray member that `all`, `any` or `filter` passes to a user's function.

    `voters.has(none)` is normally refused as a mistake, since none can never be a member. But the user who writes
    `isr.including(leader).all(lambda x: voters.has(x))` has made no mistake, so sets accept an x with this mark.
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
    """Map each code outside the type `element` that the item may have to the condition that the item has it."""
    if element.covers(item.low, item.high):
        return {}
    # Use what the running action (`drafts[-1]`) has required so far, its guard, to narrow the item's range. After
    # `require(leader != none)`, for example, there is no stray.
    known_ranges = known_so_far()
    low, high = span(item, known_ranges)
    guard = [conjunct.expr for draft in drafts[-1:] for conjunct in draft.guard]
    flags = {code: _has_code(item, code) for code in range(low, high + 1) if code not in element.codes()}
    # Drop the flags that are seen to contradict the guard.
    return {code: flag for code, flag in flags.items() if may_hold(ex.conjunction((*guard, flag)), known_ranges)}


def _has_code(item: Expr, code: int) -> Expr:
    """Return the condition that the item equals a code outside its type. Usually that is just `item == code`.

    A sequence of interchangeable names (a `Scalarset`, such as the replicas) has none in its unused slots and nowhere
    else. Neither the analysis of ranges nor the provers know that. So `queue[1] == none` is written as `queue.length <=
    1`, which they can rule out from a guard on the length.
    """
    direct_comparison = ex.equal(item, ex.constant(code, item.sort))
    # `_record` has the declarations of the state's variables. It is None while an initial state is built.
    variables = drafts[-1]._record if drafts else None
    if variables is None or item.sort == INT:
        return direct_comparison
    # The item is a name, and the only code outside a type of names is none. So from here on, `code` stands for none.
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
    # The state is a flat list of integers, and a read has an index into it. A negative index means a missing entry.
    if node.op is not Op.READ or node.value < 0:
        return None
    state_layout = leaves_of(variables)
    # An invariant about a step reads two states, laid end to end. The length must come from the element's own state.
    index_in_state = node.value % len(state_layout)
    state_start = node.value - index_in_state
    sequence_slot = slots_of(variables)[index_in_state]
    if sequence_slot is None:
        return None
    index_of_length, position_in_sequence, element_domain = sequence_slot
    if not isinstance(element_domain, Scalarset):
        return None
    capacity = state_layout[index_of_length].domain.high
    length = ex.read(state_start + index_of_length, INT, 0, capacity)
    return ex.at_most(length, ex.constant(position_in_sequence))
