"""Works out what is already known at one place in a formula, so that the TLA+ export can leave out needless tests.

For example, after the guard `0 <= i and i < len(log)`, the read `log[i]` needs no range test. As `rewriting.py`
descends into a formula, it calls `facts.assuming(condition)` for each condition that it passes. At the read,
`list_read_conditions` gives the tests that TLA+ needs, and `facts.holds(test)` says which of them can go. The reasoning
is incomplete, but a missed fact only makes the export longer.

A formula is a tree of `Term` nodes, each with an operation `op` and operands `args`. Equal terms are one object, so
`is` compares them. A domain is a type with its limits, such as 0..3, and the value none is written -1. A `CALL` node
applies a named helper, whose parameters and body are in the node's `value`.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import cache

from tidegauge.checker._commands.tla.helpers import CALL, TYPED, replace_terms
from tidegauge.model.language._symbolic import Op, Term, term_of
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language.domains import INT, Bool, Domain, Option, Scalar, Set


def negate_condition(term: Term) -> Term:
    """Negate a condition, but keep an inequality an inequality: `a < b` becomes `b <= a`."""
    if term.op in (Op.LESS, Op.AT_MOST):
        return t.compare(Op.AT_MOST if term.op is Op.LESS else Op.LESS, *reversed(term.args))
    return t.negate(term)


def split_conjuncts(term: Term) -> tuple[Term, ...]:
    if term.op is Op.AND:
        return term.args
    return () if term is t.TRUE else (term,)


def build_domain_test(domain: Scalar, item: Term) -> Term:
    """Return the condition that `item` is in the domain: a number is in range, and a name such as a replica is not
    none, unless the domain allows none.
    """
    if domain.sort == INT:
        return t.both(
            t.compare(Op.AT_MOST, term_of(domain.low), item), t.compare(Op.LESS, item, term_of(domain.high + 1))
        )
    return t.TRUE if isinstance(domain, Option | Bool) else t.negate(t.equal(item, t.constant(-1, domain)))


def list_read_conditions(read: Term) -> tuple[Term, ...]:
    """Return the conditions under which TLA+ defines a read of a map (ENTRY) or of a sequence (ELEMENT).

    Where they fail, the model reads the domain's lowest value.
    """
    if read.op is Op.ENTRY:
        return split_conjuncts(build_domain_test(read.args[0].domain.key, read.args[1]))
    if read.op is Op.ELEMENT:
        log, offset = read.args
        return split_conjuncts(t.both(t.compare(Op.AT_MOST, t.ZERO, offset), t.compare(Op.LESS, offset, t.length(log))))
    return ()


class Facts:
    """The conditions that are `true` at one place, which is inside `depth` quantifiers or other constructs that
    bind a variable. `variables` has the domain of each state variable.
    """

    def __init__(self, variables: Mapping[str, Domain], true: frozenset[Term] = frozenset(), depth: int = 0) -> None:
        self.variables = variables
        self.true = true
        self.depth = depth
        # The same facts without the conditions of branches. A term that several branches share may use only these.
        self.unconditional = self
        self._inequalities = [fact for fact in true if fact.op in (Op.LESS, Op.AT_MOST)]
        self.assuming = cache(self._add_condition)
        self._at_most = cache(self._is_at_most)

    def _add_condition(self, condition: Term, is_unconditional: bool = False, binders: int = 0) -> Facts:
        """Return new facts that include the condition, for a place that is inside `binders` more quantifiers.

        A condition `is_unconditional` if it does not come from a branch, like `x in S` inside "for all x in S".
        """
        facts = Facts(self.variables, self.true.union(self._derive_consequences(condition)), self.depth + binders)
        if not is_unconditional:
            facts.unconditional = self.unconditional
        elif self.unconditional is not self:
            facts.unconditional = self.unconditional.assuming(condition, True, binders)
        return facts

    def _derive_consequences(self, term: Term) -> Iterator[Term]:
        """Yield a true condition and what plainly follows from it, such as the conjuncts of a called helper's body."""
        yield term
        implied = list(term.args if term.op is Op.AND else ())
        inner = term.args[0] if term.op is Op.NOT else term
        if term.op is CALL:
            # The conjuncts of the helper's body are true of the arguments. Skip those that bind a variable (`level`).
            values = dict(zip(term.value.parameters, term.args, strict=True))
            implied = [replace_terms(part, values) for part in split_conjuncts(term.value.body) if not part.level]
        elif term.op is Op.HAS:
            # The term is `item in members`. A member of a part of a set is in the whole set too, and so is within that
            # set's range or type.
            members, item = term.args
            while members.op in (Op.FILTER, Op.MINUS, Op.INTERSECTION):
                members = members.args[0]
            domain = self.infer_domain(members)
            if members.op is Op.RANGE or isinstance(domain, Set):
                implied = [build_domain_test(domain.element, item) if isinstance(domain, Set) else t.has(members, item)]
        elif inner.op is Op.EQUAL:
            pairs = [inner.args, inner.args[::-1]]
            flipped = t.equal(*pairs[1])
            yield flipped if inner is term else t.negate(flipped)
            # a = b gives a <= b and b <= a, whereas a != b sharpens a known a <= b to a < b.
            order = Op.AT_MOST if inner is term else Op.LESS
            if inner.args[0].domain is t.INTEGER:
                implied = [t.compare(order, *pair) for pair in pairs if inner is term or self.at_most(pair[0], pair[1])]
        elif term.op is Op.NOT and inner.op in (Op.OR, Op.LESS, Op.AT_MOST):
            # `not (a or b)` gives `not a` and `not b`, and `not (a < b)` gives `b <= a`.
            implied = [negate_condition(part) for part in (inner.args if inner.op is Op.OR else [inner])]
        for fact in implied:
            yield from self._derive_consequences(fact)

    def infer_domain(self, term: Term) -> Domain | None:
        """Return a domain that the term's value must be in, given that the state variables are in theirs, or None."""
        # A state variable, before or after the step, has its declared domain.
        if term.op in (Op.STATE, Op.NEXT):
            return self.variables[term.value]
        # EVERY is the set of all values of a domain. TYPED is the fact that a helper's argument lies in its domain.
        if term.op is Op.EVERY or t.node(TYPED, t.BOOLEAN, term) in self.true:
            return term.domain  # type: ignore[no-any-return]  # a domain
        # A field, entry or element has the domain that its container declares for it. A subset or a slice keeps the
        # domain of the whole.
        if term.op in (*t.READS, Op.FILTER, Op.MINUS, Op.TAKE, Op.DROP) and (outer := self.infer_domain(term.args[0])):
            return t.part_domain(term, outer) if term.op in t.READS else outer
        # Look into a helper's body, unless that binds a variable.
        if term.op is CALL and not term.value.body.level:
            return self.infer_domain(
                replace_terms(term.value.body, dict(zip(term.value.parameters, term.args, strict=True)))
            )
        if term.op is Op.UNION and term.domain.element.sort != INT:
            first_domain, second_domain = map(self.infer_domain, term.args)
            return first_domain if first_domain == second_domain else None
        return None

    def holds(self, condition: Term) -> bool:
        """Whether the condition provably holds. False means only that no proof was found."""
        op = condition.op
        args = condition.args
        if condition is t.TRUE or condition in self.true:
            return True
        if op in (Op.LESS, Op.AT_MOST):
            # Among integers, a < b means a <= b - 1.
            return self.at_most(args[0], args[1], slack=-(op is Op.LESS))
        if op is Op.NOT and args[0].op is Op.EQUAL:
            lhs, rhs = args[0].args
            if lhs.domain is t.INTEGER:
                return self.at_most(lhs, rhs, slack=-1) or self.at_most(rhs, lhs, slack=-1)
            # Apart from numbers, only `x != none` is proved: x is another constant, or its domain lacks none.
            is_none = rhs.op is Op.CONSTANT and rhs.value < 0
            return lhs is not rhs and is_none and (lhs.op is Op.CONSTANT or self._is_never_none(lhs))
        return op is Op.EQUAL and args[0] is args[1]

    def _is_never_none(self, member: Term) -> bool:
        return not isinstance(self.infer_domain(member), Option | None)

    def at_most(self, lhs: Term, rhs: Term, slack: int = 0) -> bool:
        return self._at_most(lhs, rhs, slack, 4)

    def _is_at_most(self, lhs: Term, rhs: Term, slack: int, steps: int) -> bool:
        """Whether `lhs <= rhs + slack` follows by a chain of at most `steps` inequalities."""
        # Move constants into the slack: x + 1 <= y becomes x <= y - 1. A plain number has the base ZERO.
        lhs_base, lhs_offset = t.split_offset(lhs)
        rhs_base, rhs_offset = t.split_offset(rhs)
        slack += rhs_offset - lhs_offset
        if lhs_base is rhs_base or not steps:
            return lhs_base is rhs_base and slack >= 0
        # min(x, y) <= z needs only one of x and y to be at most z, whereas max and IF need both.
        for side, weaker, stronger in ((lhs_base, Op.MINIMUM, Op.MAXIMUM), (rhs_base, Op.MAXIMUM, Op.MINIMUM)):
            if side.op in (weaker, stronger, Op.IF):
                pairs = [(arg, rhs_base) if side is lhs_base else (lhs_base, arg) for arg in side.args[-2:]]
                if (any if side.op is weaker else all)(self._at_most(*pair, slack, steps - 1) for pair in pairs):
                    return True
        # Replace the left side by an upper limit, or the right side by a lower limit, and try again.
        return any(
            self._at_most(high, rhs_base, slack + gap, steps - 1) for high, gap in self._find_limits(lhs_base, 1)
        ) or any(self._at_most(lhs_base, low, slack + gap, steps - 1) for low, gap in self._find_limits(rhs_base, 0))

    def _find_limits(self, term: Term, side: int) -> Iterator[tuple[Term, int]]:
        """Yield the lower (`side` 0) or upper (`side` 1) limits of a number, each with its least distance from the
        number.

        For example, the fact `x + 1 < y` gives x the upper limit y, at distance 2.
        """
        if term is t.ZERO:
            return
        for inequality in self._inequalities:
            base, offset = t.split_offset(inequality.args[1 - side])
            if base is term:
                yield inequality.args[side], (inequality.op is Op.LESS) + (offset if side else -offset)
        # Types give limits too: a declared range, the least value of a model's bound such as the log size, 0 below any
        # length or size, and a sequence's capacity above its length.
        if isinstance(domain := self.infer_domain(term), Scalar):
            yield term_of(domain.high if side else domain.low), 0
        elif not side and term.op in (Op.BOUND, Op.LENGTH, Op.SIZE):
            yield t.constant(term.value.least if term.op is Op.BOUND else 0), 0
        elif term.op is Op.LENGTH and (log := self.infer_domain(term.args[0])):
            yield term_of(log.capacity), 0  # type: ignore[union-attr]  # it is a sequence
