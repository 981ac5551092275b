"""Computes the condition under which a term is well defined, meaning that it does not depend on a missing entry.

For example, `nodes[leader].up` is defined where `leader` is a key of `nodes`. `leader != none and nodes[leader].up` is
also defined where there is no leader, since its first part then decides the result.

With known bounds, a model that may depend on such a read is refused. That says nothing about other bounds, so `staging`
attaches this condition to each action and property, as an obligation for the proof for all sizes.

The language is more lenient with sequences. A read beyond the end gives a default value, and is refused only if the
offset is out of range in every state. The offset in `log[log.length - 3]` has the limits -3 and `capacity - 3`, so that
read is defined if the capacity is at least 3. `_compute_limit` finds such limits.

A `Term` has an operator `op` and operands `args`. A binder, such as `all(body for x in range)`, has its range as the
first operand, and its variable x in `value`. `t.both` builds an "and", and `t.choose` an "if".
"""

from __future__ import annotations

from functools import cache, partial

from tidegauge.model.language.domains import Record
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.loops import enumerate_range
from tidegauge.model.language.symbolic.scalars import every, term_of
from tidegauge.model.language.symbolic.terms import Op, Term


class Definedness:
    """Offers `is_defined(term)`, with a cache, for terms over these state variables."""

    def __init__(self, variables: Record) -> None:
        self._variables = variables
        self.is_defined = cache(self._is_defined)
        self._limit = cache(self._compute_limit)

    def _is_defined(self, term: Term) -> Term:
        args = term.args
        defined = [self.is_defined(operand) for operand in term.args]
        if term.op is Op.ENTRY:  # `table[key]`
            return t.both(*defined, _has_key(*args))
        if term.op is Op.ELEMENT:  # `sequence[offset]`
            sequence, offset = args
            # The offset's lower limit must be below the capacity, and its upper limit must not be negative.
            may_fit = t.compare(Op.LESS, self._limit(offset, is_upper=False), term_of(sequence.domain.capacity))
            return t.both(*defined, may_fit, t.compare(Op.AT_MOST, t.ZERO, self._limit(args[1], True)))
        if all(condition is t.TRUE for condition in defined):
            return t.TRUE
        match term.op:
            case Op.AND | Op.OR | Op.IMPLIES:
                # Either all operands are defined, or one that is defined decides the result, wherever it stands.
                decides = _list_deciding_conditions(term)
                return t.junction(Op.OR, (t.both(*defined), *map(t.both, defined, decides)))
            case Op.IF:
                test, _, _ = args
                test_defined, then_defined, else_defined = defined
                return t.both(test_defined, t.choose(test, then_defined, else_defined))
            case Op.PUT:  # `table[key] = value`, where staging the assignment has already checked the key
                table, key, _ = args
                table_defined, key_defined, value_defined = defined
                return t.both(table_defined, key_defined, t.implies(_has_key(table, key), value_defined))
            # FIRST and FOLD need no condition for their range. A range reads the state only if it is a `range(...)` in
            # plain Python, and there staging adds a separate obligation for each read.
            case Op.FIRST:  # `next((value for x in range if test), default)`
                _, test, _, _ = args
                _, test_defined, value_defined, default_defined = defined
                return t.both(_for_all(term, t.both(test_defined, t.implies(test, value_defined))), default_defined)
            case Op.FOLD:  # `result = start`, and then `for x in range: result = step`
                _, step_defined, start_defined = defined
                return t.both(start_defined, _in_every_iteration(term, step_defined))
        if term.op in t.BINDERS:  # such as `all(body for x in range)`
            range_defined, body_defined = defined
            return t.both(range_defined, _for_all(term, body_defined))
        return t.both(*defined)

    def _compute_limit(self, number: Term, is_upper: bool) -> Term:
        """Estimate a number's upper or lower limit, as a formula of the bounds.

        This imitates the interval analysis by which the language judges an offset if the bounds are known. There each
        value of a parameter or loop variable is checked by itself, so such a variable is its own limit here. Unlike
        that analysis, this assumes that a test of the state alone may go either way at every size. Where that is wrong,
        it is wrong at the least sizes too, at which the audit stages the model.

        Limits that are too narrow are safe: they make the obligation stricter, and can only cost a proof.
        """
        limit = partial(self._limit, is_upper=is_upper)
        if domain := t.find_declared_domain(number, self._variables):
            return term_of(domain.high if is_upper else domain.low)
        match number.op, number.args:
            case Op.LENGTH, (sequence,):
                return term_of(sequence.domain.capacity) if is_upper else t.ZERO
            case Op.ADD | Op.MINIMUM | Op.MAXIMUM, operands:
                return t.arithmetic(number.op, *map(limit, operands))
            case Op.SUBTRACT, (lhs, rhs):
                return t.arithmetic(number.op, limit(lhs), self._limit(rhs, not is_upper))
            case Op.IF, (test, then, otherwise) if _may_go_either_way(test):
                return t.arithmetic(Op.MAXIMUM if is_upper else Op.MINIMUM, limit(then), limit(otherwise))
            case Op.LARGEST | Op.SMALLEST, (_, value) if is_upper == (number.op is Op.LARGEST):
                # A maximum may be as large as any one of its values, but not as small. For a minimum it is the reverse.
                return limit(_pick_end_value(number, value, is_upper))
            case Op.LARGEST | Op.SMALLEST, (over, value):  # the other limit depends on all the values
                return t.node(number.op, number.domain, over, limit(value), value=number.value)
            case Op.FIRST, (_, test, value, _) if _reads_state(test):  # `next(...)`, which may stop at any iteration
                return limit(_pick_end_value(number, value, is_upper))
        # Anything else, such as a constant, a bound or a parameter, gets the narrowest limits: its own value.
        return number


def _list_deciding_conditions(junction: Term) -> list[Term]:
    """For each operand of "and", "or" or "implies", return the condition under which it alone decides the result."""
    if junction.op is Op.IMPLIES:
        premise, conclusion = junction.args
        return [t.negate(premise), conclusion]
    return [t.negate(operand) if junction.op is Op.AND else operand for operand in junction.args]


def _reads_state(test: Term) -> bool:
    return any(part.op is Op.STATE for part in t.walk([test]))


def _may_go_either_way(test: Term) -> bool:
    """Whether the test reads the state and no bound, so that larger sizes can only add to its results."""
    return _reads_state(test) and all(part.op is not Op.BOUND for part in t.walk([test]))


def _pick_end_value(loop: Term, value: Term, is_upper: bool) -> Term:
    """Return the value in the last or first iteration. That is its limit if it grows with the loop's variable."""
    variable = loop.value
    return t.substitute(value, {variable: _pick_end(loop.args[0], variable, is_upper)})


def _pick_end(over: Term, variable: Term, is_upper: bool) -> Term:
    """Return the last or first number of a range. Names, such as replicas, have no order, so take the first."""
    if over.op is not Op.RANGE:
        return t.lowest(variable.domain)
    start, stop = over.args
    return t.arithmetic(Op.ADD, stop, t.constant(-1)) if is_upper else start


def _has_key(table: Term, key: Term) -> Term:
    return t.has(every(table.domain.key), key)


def _for_all(binder: Term, holds: Term) -> Term:
    """Quantify a condition over the variable and the range of a binder, such as a quantifier or a fold."""
    return holds if holds is t.TRUE else t.node(Op.ALL, t.BOOLEAN, binder.args[0], holds, value=binder.value)


def _in_every_iteration(fold: Term, holds: Term) -> Term:
    """Return the condition that `holds` is true in every iteration of a fold.

    If it mentions the accumulator, the fold must be unrolled. For a range of unknown size, the safe answer is false.
    """
    loop_range, step, result_so_far = fold.args
    variable = fold.value
    conditions = []
    # `SO_FAR` is the accumulator, the result of the earlier iterations. Its operand says of which fold.
    accumulators = [term for term in t.walk([holds]) if term.op is Op.SO_FAR and term.args[0] is variable]
    if not accumulators or (members := enumerate_range(loop_range)) is None:
        return t.FALSE if accumulators else _for_all(fold, holds)
    for member in members:
        conditions.append(t.substitute(holds, {accumulators[0]: result_so_far, variable: member}))
        result_so_far = t.substitute(step, {accumulators[0]: result_so_far, variable: member})
    return t.both(*conditions)
