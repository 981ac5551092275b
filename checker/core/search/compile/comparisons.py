"""Turns comparisons into tests on whole words of a packed state, so that one instruction checks several variables.

A packed state holds many scalar variables, called cells, in each 64-bit word. Two kinds of conjunction can be tested
without extracting the cells:

    a == 1 and b == 0, both in one word          (word & mask) == bits                       `Bits`
    a == c and b == d, both equally far apart    ((word >> distance) ^ word) & mask == 0     `Copies`

Anything else stays an expression. `expressions.py` emits the tests, and handles a disjunction by De Morgan's law.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import TypeAlias, TypeVar

from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.model.language.expr import Expr, Op, negate


@dataclass(frozen=True, slots=True)
class Bits:
    """The test that the bits of `mask` in word number `word` equal `bits`."""

    word: int
    mask: int
    bits: int

    def fits(self, other: Bits) -> bool:
        """Return whether the tests can be merged, because they read the same word and do not contradict each other."""
        shared_mask = self.mask & other.mask
        return self.word == other.word and self.bits & shared_mask == other.bits & shared_mask

    def __or__(self, other: Bits) -> Bits:
        return Bits(self.word, self.mask | other.mask, self.bits | other.bits)


@dataclass(frozen=True, slots=True)
class Copies:
    """The test that word `word` agrees, under `mask`, with word `source` shifted left by `distance`.

    A negative distance shifts right.
    """

    word: int
    source: int
    distance: int
    mask: int

    def fits(self, other: Copies) -> bool:
        return (self.word, self.source, self.distance) == (other.word, other.source, other.distance)

    def __or__(self, other: Copies) -> Copies:
        return Copies(self.word, self.source, self.distance, self.mask | other.mask)


_Mergeable = TypeVar("_Mergeable", Bits, Copies)

Test: TypeAlias = "Bits | Copies | Expr"


@dataclass(slots=True)
class Conjunction:
    """The tests that a conjunction amounts to."""

    bits: list[Bits] = field(default_factory=list)
    copies: list[Copies] = field(default_factory=list)
    others: list[Expr] = field(default_factory=list)

    def add(self, test: Test) -> None:
        match test:
            case Bits():
                _merge_or_append(self.bits, test)
            case Copies():
                _merge_or_append(self.copies, test)
            case Expr():
                self.others.append(test)


def _merge_or_append(tests: list[_Mergeable], new_test: _Mergeable) -> None:
    """Merge the new test into the first test that it fits, or else append it."""
    for index, old_test in enumerate(tests):
        if old_test.fits(new_test):
            tests[index] = old_test | new_test
            return
    tests.append(new_test)


def conjunction_of(conjuncts: Iterable[Expr], packing: Packing) -> Conjunction:
    """Sort the conjuncts by how they are best tested."""
    tests = Conjunction()
    for conjunct in conjuncts:
        for part in conjuncts_of(conjunct):
            tests.add(test_of(part, packing))
    return tests


def conjuncts_of(expr: Expr) -> Iterator[Expr]:
    """Yield the parts that must all hold. `not (a or b)` counts as `not a and not b`."""
    if expr.op is Op.AND:
        for arg in expr.args:
            yield from conjuncts_of(arg)
    elif expr.op is Op.NOT and expr.args[0].op is Op.OR:
        for arg in expr.args[0].args:
            yield from conjuncts_of(negate(arg))
    else:
        yield expr


def test_of(expr: Expr, packing: Packing) -> Test:
    """Return the expression as a test on words, or unchanged if it has no such form."""
    match expr.op:
        case Op.READ:  # a Boolean cell, which is true if its bit is set
            # The `value` of a READ is the cell's number, and its position says which bits of which word hold it.
            position = packing.positions[expr.value]
            return Bits(position.word, position.mask, position.mask)
        case Op.NOT:
            return _negate_bit_test(test_of(expr.args[0], packing), expr)
        case Op.EQUAL if expr.args[0].op is Op.READ:
            return _convert_equality(expr, packing)
        case _:
            return expr


def _negate_bit_test(test: Test, fallback: Expr) -> Test:
    """Return the negation of a test of a single bit. For any other test, return the fallback."""
    if isinstance(test, Bits) and test.mask.bit_count() == 1:
        return Bits(test.word, test.mask, test.mask ^ test.bits)
    return fallback


def _convert_equality(expr: Expr, packing: Packing) -> Test:
    """Return the test that a cell equals a constant, or a cell with the same encoding. Otherwise return `expr`."""
    left, right = expr.args
    position = packing.positions[left.value]
    low = packing.protocol.cells[left.value].domain.low
    if right.op is Op.CONSTANT:
        # A cell stores its value minus the lowest of its domain. A code that does not fit would spill into other cells.
        code = right.value - low
        if 0 <= code < 1 << position.bits:
            return Bits(position.word, position.mask, code << position.shift)
    if right.op is Op.READ and same_coding(left.value, right.value, packing):
        return copy_of(right.value, left.value, packing)
    return expr


def same_coding(one: int, other: int, packing: Packing) -> bool:
    """Return whether two cells encode every value alike and take the same number of bits."""
    domains = [packing.protocol.cells[cell].domain for cell in (one, other)]
    return domains[0].low == domains[1].low and domains[0].bits == domains[1].bits


def copy_of(source: int, target: int, packing: Packing) -> Copies:
    """Return the test that cell `target` equals cell `source`. Its shift and mask also serve to copy the source."""
    source_position = packing.positions[source]
    target_position = packing.positions[target]
    return Copies(
        target_position.word, source_position.word, target_position.shift - source_position.shift, target_position.mask
    )
