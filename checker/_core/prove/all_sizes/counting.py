"""All that the prover knows of the sizes of sets of replicas. This code is trusted."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.model.language._symbolic.terms import CROWD


class Counted(NamedTuple):
    """A subset of `low <= i < high`: what a `COUNT` counts, the empty set, or the complement of either."""

    low: Formula
    high: Formula
    tally: Formula | None = None
    is_complement: bool = False

    def has(self, index: Formula) -> Formula:
        """For an index within the limits."""
        is_counted = f.body_at(self.tally, index) if self.tally else f.FALSE
        return f.negate(is_counted) if self.is_complement else is_counted

    def size_without(self, listed: Sequence[Formula]) -> Formula:
        """The listed integers may repeat, or lie outside the limits."""
        size = self.tally or f.ZERO
        if self.is_complement:
            size = f.add(self.high, f.negative(f.add(self.low, size)))
        for at, each in enumerate(listed):
            is_new = f.both(*(f.negate(f.equal(each, earlier)) for earlier in listed[:at]))
            is_member = f.both(is_new, f.within(each, self.low, self.high), self.has(each))
            size = f.add(size, f.choose(is_member, f.MINUS_ONE, f.ZERO))
        return size


class Comparison(NamedTuple):
    """If one set is part of the other except for the listed integers, then without those it is no larger."""

    one: Counted
    other: Counted
    listed: tuple[Formula, ...]

    def conclusion(self) -> Formula:
        return f.at_most(self.one.size_without(self.listed), self.other.size_without(self.listed))

    def fact(self) -> Formula:
        one, other, listed = self
        if (one.low, one.high) != (other.low, other.high):
            return f.TRUE

        def is_shared(index: Formula) -> Formula:
            return f.either(f.negate(one.has(index)), other.has(index), *(f.equal(index, each) for each in listed))

        return f.implies(f.for_all(CROWD, one.low, one.high, is_shared), self.conclusion())
