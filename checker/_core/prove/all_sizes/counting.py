"""The one rule by which the prover compares the sizes of sets of replicas. This code is trusted.

The solver sees the size of a set as an unknown number. The rule relates two such numbers: a subset is no larger than
its superset, also if a few listed members are left out of both. For example, if the ISR before a step is within the ISR
after it, except perhaps for replica x, then

    |old ISR - {x}| <= |new ISR - {x}|

So the ISR has shrunk by one at most. The sets are of integers in a range, since that is what a crowd's replicas are.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.model.language._symbolic.terms import CROWD


class Counted(NamedTuple):
    """A subset of `low <= i < high`: what the `COUNT` formula `tally` counts, or its complement.

    Without a `tally`, it is the empty set or the whole range.
    """

    low: Formula
    high: Formula
    tally: Formula | None = None
    is_complement: bool = False

    def has(self, index: Formula) -> Formula:
        """Return the formula that the set has this index, which must be within the limits."""
        is_counted = f.body_at(self.tally, index) if self.tally else f.FALSE
        return f.negate(is_counted) if self.is_complement else is_counted

    def size_without(self, listed: Sequence[Formula]) -> Formula:
        """Return the size of the set without the listed integers. These may repeat, or lie outside the limits."""
        size = self.tally or f.ZERO
        if self.is_complement:  # high - low - size
            size = f.add(self.high, f.negative(f.add(self.low, size)))
        for at, each in enumerate(listed):
            is_new = f.both(*(f.negate(f.equal(each, earlier)) for earlier in listed[:at]))
            is_member = f.both(is_new, f.within(each, self.low, self.high), self.has(each))
            size = f.add(size, f.choose(is_member, f.MINUS_ONE, f.ZERO))
        return size


class Comparison(NamedTuple):
    """The fact that a subset is no larger than its superset, with some exceptions.

    If `one` is part of `other` except for the `listed` integers, then it is no larger once those are taken from both.
    """

    one: Counted
    other: Counted
    listed: tuple[Formula, ...]

    def conclusion(self) -> Formula:
        return f.at_most(self.one.size_without(self.listed), self.other.size_without(self.listed))

    def fact(self) -> Formula:
        """Return the whole implication. It is valid for any sets and integers, so the solver may always assume it."""
        one, other, listed = self
        if (one.low, one.high) != (other.low, other.high):  # the rule is only about subsets of one range
            return f.TRUE

        def is_shared(index: Formula) -> Formula:
            exceptions = (f.equal(index, each) for each in listed)
            return f.either(f.negate(one.has(index)), other.has(index), *exceptions)

        return f.implies(f.for_all(CROWD, one.low, one.high, is_shared), self.conclusion())
