"""The condition under which a term does not depend on a read of something that is not there.

Ordinary staging refuses such a read at its own bounds (see `language.gaps`). For all bounds it is a proof obligation.
"""

from __future__ import annotations

from functools import cache, partial

from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.loops import listed
from tidegauge.model.language._symbolic.scalars import every, term_of
from tidegauge.model.language._symbolic.terms import Op, Term
from tidegauge.model.language.domains import Record


class Gaps:
    def __init__(self, variables: Record) -> None:
        self._variables = variables
        self.is_defined = cache(self._is_defined)
        self._limit = cache(self._limit_of)

    def _is_defined(self, term: Term) -> Term:
        args = term.args
        defined = [self.is_defined(each) for each in term.args]
        if term.op is Op.ENTRY:
            return t.both(*defined, _has_key(*args))
        if term.op is Op.ELEMENT:  # an unused slot may be read, but not an offset that can never exist
            below = t.compare(Op.LESS, self._limit(args[1], False), term_of(args[0].domain.capacity))
            return t.both(*defined, below, t.compare(Op.AT_MOST, t.ZERO, self._limit(args[1], True)))
        if all(each is t.TRUE for each in defined):
            return t.TRUE
        match term.op:
            case Op.AND | Op.OR | Op.IMPLIES:  # one part that is defined may decide, wherever it stands
                decides = [t.negate(each) if term.op is Op.AND else each for each in args]
                decides[0] = t.negate(args[0]) if term.op is Op.IMPLIES else decides[0]
                return t.junction(Op.OR, (t.both(*defined), *map(t.both, defined, decides)))
            case Op.IF:
                return t.both(defined[0], t.choose(args[0], *defined[1:]))
            case Op.PUT:  # the assignment has its own check of the key
                return t.both(*defined[:2], t.implies(_has_key(*args[:2]), defined[2]))
            case Op.FIRST:
                return t.both(_for_all(term, t.both(defined[1], t.implies(args[1], defined[2]))), defined[3])
            case Op.FOLD:
                return t.both(defined[2], _in_each_turn(term, defined[1]))
        return t.both(defined[0], _for_all(term, defined[1])) if term.op in t.BINDERS else t.both(*defined)

    def _limit_of(self, number: Term, is_upper: bool) -> Term:
        """A limit of the range that ordinary staging infers. A parameter or a loop's variable is a constant there."""
        limit = partial(self._limit, is_upper=is_upper)
        args = number.args
        if domain := t.declared(number, self._variables):
            return term_of(domain.high if is_upper else domain.low)
        match number.op:
            case Op.LENGTH:
                return term_of(args[0].domain.capacity) if is_upper else t.ZERO
            case Op.ADD | Op.MINIMUM | Op.MAXIMUM:
                return t.arithmetic(number.op, *map(limit, args))
            case Op.SUBTRACT:
                return t.arithmetic(number.op, limit(args[0]), self._limit(args[1], not is_upper))
            case Op.IF if any(each.op is Op.STATE for each in t.walk(args[:1])):
                return t.arithmetic(Op.MAXIMUM if is_upper else Op.MINIMUM, *map(limit, args[1:]))
            case Op.FIRST | Op.LARGEST | Op.SMALLEST:  # at one end of its range
                end = t.lowest(number.value.domain) if args[0].op is not Op.RANGE else args[0].args[is_upper]
                end = t.arithmetic(Op.ADD, end, t.constant(-1)) if is_upper and args[0].op is Op.RANGE else end
                return limit(t.substitute(args[2 if number.op is Op.FIRST else 1], {number.value: end}))
        return number


def _has_key(table: Term, key: Term) -> Term:
    return t.has(every(table.domain.key), key)


def _for_all(binder: Term, holds: Term) -> Term:
    return holds if holds is t.TRUE else t.node(Op.ALL, t.BOOLEAN, binder.args[0], holds, value=binder.value)


def _in_each_turn(fold: Term, holds: Term) -> Term:
    over, step, value = fold.args
    key = fold.value
    turns = []
    so_far = [each for each in t.walk([holds]) if each.op is Op.SO_FAR and each.args[0] is key]
    if not so_far or (members := listed(over)) is None:
        return t.FALSE if so_far else _for_all(fold, holds)
    for each in members:
        turns.append(t.substitute(holds, {so_far[0]: value, key: each}))
        value = t.substitute(step, {so_far[0]: value, key: each})
    return t.both(*turns)
