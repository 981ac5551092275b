"""Computes the condition under which a term is well defined, meaning that it does not depend on a missing entry.

For example, `nodes[leader].up` is defined where `leader` is a key of `nodes`. `leader != none and nodes[leader].up` is
also defined where there is no leader, since its first part then decides the result.

With known bounds, a model that may depend on such a read is refused (see `language.gaps`). That says nothing about
other bounds, so `staging` attaches this condition to each action and property, as an obligation for the proof for all
sizes.
"""

from __future__ import annotations

from functools import cache, partial

from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.loops import enumerate_range
from tidegauge.model.language._symbolic.scalars import every, term_of
from tidegauge.model.language._symbolic.terms import Op, Term
from tidegauge.model.language.domains import Record


class Definedness:
    """Offers `is_defined(term)`, with a cache, for terms over these state variables."""

    def __init__(self, variables: Record) -> None:
        self._variables = variables
        self.is_defined = cache(self._is_defined)
        self._limit = cache(self._compute_limit)

    def _is_defined(self, term: Term) -> Term:
        args = term.args
        defined = [self.is_defined(operand) for operand in term.args]
        # `ENTRY` reads (map, key), and `ELEMENT` reads (sequence, offset). `t.both` is a conjunction.
        if term.op is Op.ENTRY:
            return t.both(*defined, _has_key(*args))
        if term.op is Op.ELEMENT:  # an unused slot may be read, but not an offset that can never exist
            # The offset's lower limit must be below the capacity, and its upper limit must not be negative.
            may_fit = t.compare(Op.LESS, self._limit(args[1], False), term_of(args[0].domain.capacity))
            return t.both(*defined, may_fit, t.compare(Op.AT_MOST, t.ZERO, self._limit(args[1], True)))
        if all(condition is t.TRUE for condition in defined):
            return t.TRUE
        match term.op:
            case Op.AND | Op.OR | Op.IMPLIES:  # one part that is defined may decide, wherever it stands
                decides = [t.negate(operand) if term.op is Op.AND else operand for operand in args]
                decides[0] = t.negate(args[0]) if term.op is Op.IMPLIES else decides[0]
                return t.junction(Op.OR, (t.both(*defined), *map(t.both, defined, decides)))
            case Op.IF:
                return t.both(defined[0], t.choose(args[0], *defined[1:]))
            case Op.PUT:  # the assignment has its own check of the key
                # The operands are (map, key, new value).
                return t.both(*defined[:2], t.implies(_has_key(*args[:2]), defined[2]))
            # The operands of FIRST are (range, condition, value, otherwise), and those of FOLD are (set, step, start).
            case Op.FIRST:
                return t.both(_for_all(term, t.both(defined[1], t.implies(args[1], defined[2]))), defined[3])
            case Op.FOLD:
                return t.both(defined[2], _in_every_iteration(term, defined[1]))
        # Any other binder, such as a quantifier, has the operands (set, body), and its variable as its `value`.
        return t.both(defined[0], _for_all(term, defined[1])) if term.op in t.BINDERS else t.both(*defined)

    def _compute_limit(self, number: Term, is_upper: bool) -> Term:
        """Return the upper or lower limit that interval analysis would infer for a number if the bounds were known.

        A parameter or a loop variable is a constant in that analysis, so it is its own limit.
        """
        limit = partial(self._limit, is_upper=is_upper)
        args = number.args
        if domain := t.find_declared_domain(number, self._variables):
            return term_of(domain.high if is_upper else domain.low)
        match number.op:
            case Op.LENGTH:
                return term_of(args[0].domain.capacity) if is_upper else t.ZERO
            case Op.ADD | Op.MINIMUM | Op.MAXIMUM:
                return t.arithmetic(number.op, *map(limit, args))
            case Op.SUBTRACT:
                return t.arithmetic(number.op, limit(args[0]), self._limit(args[1], not is_upper))
            case Op.IF if any(operand.op is Op.STATE for operand in t.walk(args[:1])):
                # A test of the state may go either way. Any other test is a constant in that analysis.
                return t.arithmetic(Op.MAXIMUM if is_upper else Op.MINIMUM, *map(limit, args[1:]))
            case Op.FIRST | Op.LARGEST | Op.SMALLEST:  # at one end of its range
                # A `RANGE` is (start, end), without the end. Put that end for the variable in the binder's value.
                end = t.lowest(number.value.domain) if args[0].op is not Op.RANGE else args[0].args[is_upper]
                end = t.arithmetic(Op.ADD, end, t.constant(-1)) if is_upper and args[0].op is Op.RANGE else end
                return limit(t.substitute(args[2 if number.op is Op.FIRST else 1], {number.value: end}))
        return number


def _has_key(table: Term, key: Term) -> Term:
    return t.has(every(table.domain.key), key)


def _for_all(binder: Term, holds: Term) -> Term:
    """Quantify a condition over the variable and the range of a binder, such as a quantifier or a fold."""
    return holds if holds is t.TRUE else t.node(Op.ALL, t.BOOLEAN, binder.args[0], holds, value=binder.value)


def _in_every_iteration(fold: Term, holds: Term) -> Term:
    """Return the condition that `holds` is true in every iteration of a fold.

    If it mentions the accumulator, the fold must be unrolled. For a range of unknown size, the safe answer is false.
    """
    key_range, step, value = fold.args
    key = fold.value
    conditions = []
    # `SO_FAR` is the accumulator, the result of the earlier iterations. Its operand says of which fold.
    accumulators = [term for term in t.walk([holds]) if term.op is Op.SO_FAR and term.args[0] is key]
    if not accumulators or (members := enumerate_range(key_range)) is None:
        return t.FALSE if accumulators else _for_all(fold, holds)
    for member in members:
        conditions.append(t.substitute(holds, {accumulators[0]: value, key: member}))
        value = t.substitute(step, {accumulators[0]: value, key: member})
    return t.both(*conditions)
