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

from tidegauge.checker.commands.tla.helpers import CALL, TYPED, replace_terms
from tidegauge.model.language.domains import INT, Bool, Domain, Option, Scalar, Set
from tidegauge.model.language.symbolic import Op, Term, term_of
from tidegauge.model.language.symbolic import terms as t


def negate_condition(term: Term) -> Term:
    """Negate a condition, but keep an inequality an inequality: `a < b` becomes `b <= a`."""
    if term.op in (Op.LESS, Op.AT_MOST):
        return t.compare(Op.AT_MOST if term.op is Op.LESS else Op.LESS, *reversed(term.args))
    return t.negate(term)


def split_conjuncts(term: Term) -> tuple[Term, ...]:
    if term.op is Op.AND:
        return term.args
    if term is t.TRUE:
        return ()
    return (term,)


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


def _can_substitute_into(term: Term) -> bool:
    """Return whether a term has no quantifier or other binder, whose variable could clash with one in an argument."""
    return term.level == 0


class Facts:
    """The conditions that are `true` at one place. `variables` has the domain of each state variable.

    `depth` counts the quantifiers around the place. `rewriting.py` uses it to give each one's variable its own number.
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
            facts.unconditional = self.unconditional.assuming(condition, is_unconditional=True, binders=binders)
        return facts

    def _derive_consequences(self, term: Term) -> Iterator[Term]:
        """Yield a true condition and what plainly follows from it, such as the conjuncts of a called helper's body."""
        yield term
        implied: list[Term] = []
        inner = term.args[0] if term.op is Op.NOT else term
        if term.op is Op.AND:
            implied = list(term.args)
        elif term.op is CALL:
            # The conjuncts of the helper's body are true of the arguments.
            values = dict(zip(term.value.parameters, term.args, strict=True))
            conjuncts = filter(_can_substitute_into, split_conjuncts(term.value.body))
            implied = [replace_terms(conjunct, values) for conjunct in conjuncts]
        elif term.op is Op.HAS:
            # The term is `item in members`. A member of a part of a set is in the whole set too, and so is within that
            # set's range or type.
            members, item = term.args
            while members.op in (Op.FILTER, Op.MINUS, Op.INTERSECTION):
                members = members.args[0]
            domain = self.infer_domain(members)
            if members.op is Op.RANGE or isinstance(domain, Set):
                implied = [build_domain_test(domain.element, item) if isinstance(domain, Set) else t.has(members, item)]
        elif term.op is Op.EQUAL:
            a, b = term.args
            yield t.equal(b, a)
            if a.domain is t.INTEGER:
                implied = [t.compare(Op.AT_MOST, a, b), t.compare(Op.AT_MOST, b, a)]
        elif term.op is Op.NOT and inner.op is Op.EQUAL:
            a, b = inner.args
            yield t.negate(t.equal(b, a))
            if a.domain is t.INTEGER:  # a != b sharpens a known a <= b to a < b
                implied = [t.compare(Op.LESS, low, high) for low, high in ((a, b), (b, a)) if self.at_most(low, high)]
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
        if term.op is CALL and _can_substitute_into(term.value.body):
            return self.infer_domain(
                replace_terms(term.value.body, dict(zip(term.value.parameters, term.args, strict=True)))
            )
        # Two domains of numbers cannot be compared, since their limits may be unknown bounds, such as the log size.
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
            return self.at_most(args[0], args[1], slack=-1 if op is Op.LESS else 0)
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
        # min(x, y) <= z needs only one of x and y to be at most z, whereas max(x, y) and IF c THEN x ELSE y need both.
        if lhs_base.op in (Op.MINIMUM, Op.MAXIMUM, Op.IF):
            *_, x, y = lhs_base.args
            combine = any if lhs_base.op is Op.MINIMUM else all
            if combine(self._at_most(value, rhs_base, slack, steps - 1) for value in (x, y)):
                return True
        # On the right, it is z <= max(x, y) that needs only one.
        if rhs_base.op in (Op.MINIMUM, Op.MAXIMUM, Op.IF):
            *_, x, y = rhs_base.args
            combine = any if rhs_base.op is Op.MAXIMUM else all
            if combine(self._at_most(lhs_base, value, slack, steps - 1) for value in (x, y)):
                return True
        # Replace the left side by an upper limit, or the right side by a lower limit, and try again.
        if any(self._at_most(high, rhs_base, slack + gap, steps - 1) for high, gap in self._upper_limits(lhs_base)):
            return True
        return any(self._at_most(lhs_base, low, slack + gap, steps - 1) for low, gap in self._lower_limits(rhs_base))

    def _upper_limits(self, term: Term) -> Iterator[tuple[Term, int]]:
        """Yield each (limit, gap) with `term + gap <= limit`. For x, the fact `x + 1 < y` gives (y, 2)."""
        if term is t.ZERO:
            return
        for inequality in self._inequalities:
            smaller, larger = inequality.args
            base, offset = t.split_offset(smaller)
            if base is term:
                yield larger, offset + 1 if inequality.op is Op.LESS else offset
        if isinstance(domain := self.infer_domain(term), Scalar):
            yield term_of(domain.high), 0
        elif term.op is Op.LENGTH and (log := self.infer_domain(term.args[0])):
            yield term_of(log.capacity), 0  # type: ignore[union-attr]  # it is a sequence

    def _lower_limits(self, term: Term) -> Iterator[tuple[Term, int]]:
        """Yield each (limit, gap) with `limit + gap <= term`. For x, the fact `y < x + 1` gives (y, 0)."""
        if term is t.ZERO:
            return
        for inequality in self._inequalities:
            smaller, larger = inequality.args
            base, offset = t.split_offset(larger)
            if base is term:
                yield smaller, 1 - offset if inequality.op is Op.LESS else -offset
        if isinstance(domain := self.infer_domain(term), Scalar):
            yield term_of(domain.low), 0
        elif term.op is Op.BOUND:  # a bound of the model, such as the log size
            yield t.constant(term.value.least), 0
        elif term.op in (Op.LENGTH, Op.SIZE):
            yield t.ZERO, 0
