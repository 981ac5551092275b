"""What is known at one place in a formula: the conditions that lead there, and the domains of the variables."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache

from tidegauge.checker._commands.tla.helpers import CALL, TYPED, replaced
from tidegauge.model.language._symbolic import Op, Term, term_of
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language.domains import INT, Bool, Domain, Option, Scalar, Set


def negated(term: Term) -> Term:
    if term.op in (Op.LESS, Op.AT_MOST):
        return t.compare(Op.AT_MOST if term.op is Op.LESS else Op.LESS, *reversed(term.args))
    return t.negate(term)


def conjuncts(term: Term) -> tuple[Term, ...]:
    if term.op is Op.AND:
        return term.args
    return () if term is t.TRUE else (term,)


def within(domain: Scalar, item: Term) -> Term:
    if domain.sort == INT:
        return t.both(
            t.compare(Op.AT_MOST, term_of(domain.low), item), t.compare(Op.LESS, item, term_of(domain.high + 1))
        )
    return t.TRUE if isinstance(domain, Option | Bool) else t.negate(t.equal(item, t.constant(-1, domain)))


def needs(read: Term) -> tuple[Term, ...]:
    """The conditions under which TLA+ defines a read. Elsewhere the model reads the lowest value."""
    if read.op is Op.ENTRY:
        return conjuncts(within(read.args[0].domain.key, read.args[1]))
    if read.op is Op.ELEMENT:
        log, offset = read.args
        return conjuncts(t.both(t.compare(Op.AT_MOST, t.ZERO, offset), t.compare(Op.LESS, offset, t.length(log))))
    return ()


class Facts:
    """`lasting` leaves out the conditions of branches. `depth` is the number of binders around."""

    def __init__(self, variables: Mapping[str, Domain], true: frozenset[Term] = frozenset(), depth: int = 0) -> None:
        self.variables = variables
        self.true = true
        self.depth = depth
        self.lasting = self
        self._orders = [each for each in true if each.op in (Op.LESS, Op.AT_MOST)]
        self.given = cache(self._given)
        self._at_most = cache(self._is_at_most)

    def _given(self, condition: Term, lasts: bool = False, binders: int = 0) -> Facts:
        facts = Facts(self.variables, self.true.union(self._consequences(condition)), self.depth + binders)
        if not lasts:
            facts.lasting = self.lasting
        elif self.lasting is not self:
            facts.lasting = self.lasting.given(condition, True, binders)
        return facts

    def _consequences(self, term: Term) -> Iterator[Term]:
        yield term
        more = list(term.args if term.op is Op.AND else ())
        inner = term.args[0] if term.op is Op.NOT else term
        if term.op is CALL:
            values = dict(zip(term.value.parameters, term.args, strict=True))
            more = [replaced(each, values) for each in conjuncts(term.value.body) if not each.level]
        elif term.op is Op.HAS:
            members, item = term.args
            while members.op in (Op.FILTER, Op.MINUS, Op.INTERSECTION):
                members = members.args[0]
            domain = self.declared(members)
            if members.op is Op.RANGE or isinstance(domain, Set):
                more = [within(domain.element, item) if isinstance(domain, Set) else t.has(members, item)]
        elif inner.op is Op.EQUAL:
            pairs = [inner.args, inner.args[::-1]]
            flipped = t.equal(*pairs[1])
            yield flipped if inner is term else t.negate(flipped)
            order = Op.AT_MOST if inner is term else Op.LESS
            if inner.args[0].domain is t.INTEGER:
                more = [t.compare(order, *each) for each in pairs if inner is term or self.at_most(each[0], each[1])]
        elif term.op is Op.NOT and inner.op in (Op.OR, Op.LESS, Op.AT_MOST):
            more = [negated(each) for each in (inner.args if inner.op is Op.OR else [inner])]
        for each in more:
            yield from self._consequences(each)

    def declared(self, term: Term) -> Domain | None:
        """A domain that the value is in whenever TypeOK holds."""
        if term.op in (Op.STATE, Op.NEXT):
            return self.variables[term.value]
        if term.op is Op.EVERY or t.node(TYPED, t.BOOLEAN, term) in self.true:
            return term.domain  # type: ignore[no-any-return]  # a domain
        if term.op in (*t.READS, Op.FILTER, Op.MINUS, Op.TAKE, Op.DROP) and (whole := self.declared(term.args[0])):
            return t.part_domain(term, whole) if term.op in t.READS else whole
        if term.op is CALL and not term.value.body.level:
            return self.declared(replaced(term.value.body, dict(zip(term.value.parameters, term.args, strict=True))))
        if term.op is Op.UNION and term.domain.element.sort != INT:
            one, other = map(self.declared, term.args)
            return one if one == other else None
        return None

    def holds(self, condition: Term) -> bool:
        """False if it is not known."""
        op = condition.op
        args = condition.args
        if condition is t.TRUE or condition in self.true:
            return True
        if op in (Op.LESS, Op.AT_MOST):
            return self.at_most(args[0], args[1], slack=-(op is Op.LESS))
        if op is Op.NOT and args[0].op is Op.EQUAL:
            one, other = args[0].args
            if one.domain is t.INTEGER:
                return self.at_most(one, other, slack=-1) or self.at_most(other, one, slack=-1)
            is_none = other.op is Op.CONSTANT and other.value < 0
            return one is not other and is_none and (one.op is Op.CONSTANT or self._is_some(one))
        return op is Op.EQUAL and args[0] is args[1]

    def _is_some(self, member: Term) -> bool:
        return not isinstance(self.declared(member), Option | None)

    def at_most(self, left: Term, right: Term, slack: int = 0) -> bool:
        return self._at_most(left, right, slack, 4)

    def _is_at_most(self, left: Term, right: Term, slack: int, steps: int) -> bool:
        """Whether `left <= right + slack` follows by a short chain of inequalities."""
        a, i = t.split(left)
        b, j = t.split(right)
        slack += j - i
        if a is b or not steps:
            return a is b and slack >= 0
        for side, weaker, stronger in ((a, Op.MINIMUM, Op.MAXIMUM), (b, Op.MAXIMUM, Op.MINIMUM)):
            if side.op in (weaker, stronger, Op.IF):
                pairs = [(each, b) if side is a else (a, each) for each in side.args[-2:]]
                if (any if side.op is weaker else all)(self._at_most(*each, slack, steps - 1) for each in pairs):
                    return True
        return any(self._at_most(high, b, slack + gap, steps - 1) for high, gap in self._limits(a, 1)) or any(
            self._at_most(a, low, slack + gap, steps - 1) for low, gap in self._limits(b, 0)
        )

    def _limits(self, term: Term, side: int) -> Iterator[tuple[Term, int]]:
        """Lower (0) or upper (1) limits of a number, each with its least distance from it."""
        if term is t.ZERO:
            return
        for each in self._orders:
            own, offset = t.split(each.args[1 - side])
            if own is term:
                yield each.args[side], (each.op is Op.LESS) + (offset if side else -offset)
        if isinstance(domain := self.declared(term), Scalar):
            yield term_of(domain.high if side else domain.low), 0
        elif not side and term.op in (Op.BOUND, Op.LENGTH, Op.SIZE):
            yield t.constant(term.value.least if term.op is Op.BOUND else 0), 0
        elif term.op is Op.LENGTH and (log := self.declared(term.args[0])):
            yield term_of(log.capacity), 0  # type: ignore[union-attr]  # it is a sequence
