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

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.model.language._symbolic.terms import CROWD


class Counted(NamedTuple):
    """A subset of `low <= i < high`: the indices that `count_formula` counts, or their complement.

    Without a `count_formula`, it is the empty set or the whole range.
    """

    low: Formula
    high: Formula
    tally: Formula | None = None
    is_complement: bool = False

    def has(self, index: Formula) -> Formula:
        """Return the formula that the set has this index, which must be within the limits."""
        is_counted = f.body_at(self.tally, index) if self.tally else f.FALSE
        return f.negate(is_counted) if self.is_complement else is_counted

    def size_without(self, exceptions: Sequence[Formula]) -> Formula:
        """Return the size of the set without the exceptions, which may repeat or lie outside the limits."""
        size = self.tally or f.ZERO
        if self.is_complement:  # high - low - size
            size = f.add(self.high, f.negative(f.add(self.low, size)))
        for position, exception in enumerate(exceptions):
            is_new = f.both(*(f.negate(f.equal(exception, earlier)) for earlier in exceptions[:position]))
            is_member = f.both(is_new, f.within(exception, self.low, self.high), self.has(exception))
            size = f.add(size, f.choose(is_member, f.MINUS_ONE, f.ZERO))
        return size


class Comparison(NamedTuple):
    """The fact that a subset is no larger than its superset, with some exceptions.

    If `subset` is part of `superset` apart from the `exceptions`, then it is no larger once they are taken from both
    sets.
    """

    one: Counted
    other: Counted
    listed: tuple[Formula, ...]

    def conclusion(self) -> Formula:
        return f.at_most(self.one.size_without(self.listed), self.other.size_without(self.listed))

    def fact(self) -> Formula:
        """Return the whole implication. It is valid for any sets and integers, so the solver may always assume it."""
        subset, superset, exceptions = self
        if (subset.low, subset.high) != (superset.low, superset.high):  # the rule is only about subsets of one range
            return f.TRUE

        def inclusion_holds_at(index: Formula) -> Formula:
            equals_exception = (f.equal(index, exception) for exception in exceptions)
            return f.either(f.negate(subset.has(index)), superset.has(index), *equals_exception)

        return f.implies(f.for_all(CROWD, subset.low, subset.high, inclusion_holds_at), self.conclusion())
