"""The one rule by which a proof for any number of replicas compares the sizes of sets. Soundness depends on this code.

z3 sees the size of a set as an unknown number. `solver.py` asserts this rule to relate two such numbers: a subset is no
larger than its superset, also if a few exceptions are left out of both. For example, if the ISR before a step is within
the ISR after it, except perhaps for replica x, then

    |old ISR - {x}| <= |new ISR - {x}|

So the ISR has shrunk by one at most. The sets hold integers in a range, since that is how replicas are represented.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND


class CountedSet(NamedTuple):
    """A subset of `low <= i < high`: the indices that `count_formula` counts, or their complement.

    Without a `count_formula`, it is the empty set or the whole range.
    """

    low: Formula
    high: Formula
    count_formula: Formula | None = None
    is_complement: bool = False

    def contains(self, index: Formula) -> Formula:
        """Return the formula that the set has this index, which must be within the limits."""
        # A count formula is "the number of i for which P(i)", and `body_at` gives P(index).
        is_counted = f.body_at(self.count_formula, index) if self.count_formula else f.FALSE
        return f.negate(is_counted) if self.is_complement else is_counted

    def size_without(self, exceptions: Sequence[Formula]) -> Formula:
        """Return the size of the set without the exceptions, which may repeat or lie outside the limits."""
        size = self.count_formula or f.ZERO
        if self.is_complement:  # high - low - size
            size = f.add(self.high, f.negative(f.add(self.low, size)))
        # Subtract 1 for each exception that is a member, unless an earlier exception is the same replica.
        for position, exception in enumerate(exceptions):
            is_new = f.and_(*(f.negate(f.equal(exception, earlier)) for earlier in exceptions[:position]))
            is_member = f.and_(is_new, f.within(exception, self.low, self.high), self.contains(exception))
            size = f.add(size, f.if_else(is_member, f.MINUS_ONE, f.ZERO))
        return size


class SizeComparison(NamedTuple):
    """The fact that a subset is no larger than its superset, with some exceptions.

    If `subset` is part of `superset` apart from the `exceptions`, then it is no larger once they are taken from both
    sets.
    """

    subset: CountedSet
    superset: CountedSet
    exceptions: tuple[Formula, ...]

    def conclusion(self) -> Formula:
        return f.at_most(self.subset.size_without(self.exceptions), self.superset.size_without(self.exceptions))

    def to_axiom(self) -> Formula:
        """Return the whole implication. It is valid for any sets and integers, so the solver may always assume it."""
        subset, superset, exceptions = self
        if (subset.low, subset.high) != (superset.low, superset.high):  # the rule is only about subsets of one range
            return f.TRUE

        def inclusion_holds_at(index: Formula) -> Formula:
            equals_exception = (f.equal(index, exception) for exception in exceptions)
            return f.or_(f.negate(subset.contains(index)), superset.contains(index), *equals_exception)

        # `REPLICAS_BOUND` only tells the solver to instantiate this quantifier with replicas.
        return f.implies(f.for_all(REPLICAS_BOUND, subset.low, subset.high, inclusion_holds_at), self.conclusion())
