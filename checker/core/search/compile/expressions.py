"""Compiles a protocol's expressions to LLVM instructions that read a packed state.

The other modules of this package use `Emitter` for guards, assigned values and invariants. A packed state is a few
64-bit words, in which each cell (a scalar variable) is a bit field. In the emitted code, a Boolean is one bit, and a
number is its decoded value.

A subexpression is computed where it is first needed, and reused in every block which that block dominates. So code that
opens a branch must call `Emitter.branch`, which forgets the values that are computed inside.

The flag `nsw` tells LLVM that a signed operation does not overflow, which `number_type` ensures.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import reduce
from typing import assert_never

from llvmlite import ir

from tidegauge.checker.core.search.compile.builder import constant
from tidegauge.checker.core.search.compile.comparisons import Bits, Conjunction, Copies, conjunction_of, test_of
from tidegauge.checker.core.search.compile.packing import WORD_BITS, Packing
from tidegauge.model.errors import ModelError
from tidegauge.model.language.domains import BOOL, Scalar
from tidegauge.model.language.expr import Expr, Op, negate, walk

WORD = ir.IntType(WORD_BITS)
BIT = ir.IntType(1)


def word(value: int) -> ir.Constant:
    return constant(WORD, value)


def number_type(roots: Iterable[Expr], assigned: Iterable[Scalar] = ()) -> ir.IntType:
    """Return the narrowest machine integer that holds every subexpression of the roots, and every assigned domain."""
    bounds = [(0, 0)]
    bounds += [(node.low, node.high) for node in walk(roots)]
    bounds += [(domain.low, domain.high) for domain in assigned]
    low = min(low for low, _ in bounds)
    high = max(high for _, high in bounds)
    for bits in (32, 64):
        if high - low < 1 << (bits - 1):
            return ir.IntType(bits)
    raise ModelError(f"numbers range over {low}..{high}, more than a machine integer holds")


def load_words(builder: ir.IRBuilder, state: ir.Value, count: int) -> list[ir.Value]:
    """Load the `count` words of the state at an address."""
    addresses = (builder.gep(state, [word(number)], source_etype=WORD) for number in range(count))
    return [builder.load(address, typ=WORD) for address in addresses]


def store_words(builder: ir.IRBuilder, target: ir.Value, words: Sequence[ir.Value]) -> None:
    """Write the words of a state to an address."""
    for number, value in enumerate(words):
        builder.store(value, builder.gep(target, [word(number)], source_etype=WORD))


class Emitter:
    """Emits instructions that compute expressions over one packed state, or over several at once.

    For several states, each word is a vector, and so is everything that is computed from it.
    """

    def __init__(self, builder: ir.IRBuilder, packing: Packing, number: ir.IntType, words: list[ir.Value]) -> None:
        self.builder = builder
        self.packing = packing
        self.words = words
        self.word = words[0].type
        self.bit = self._vectorise_type(BIT)
        self.number = self._vectorise_type(number)
        self._value_by_expr: dict[Expr, ir.Value] = {}

    def _vectorise_type(self, scalar_type: ir.IntType) -> ir.Type:
        """Return the type itself when emitting for one state, or a vector of it for several states."""
        return ir.VectorType(scalar_type, self.word.count) if isinstance(self.word, ir.VectorType) else scalar_type

    @contextmanager
    def branch(self) -> Iterator[None]:
        """Forget afterwards what is computed inside the `with` block."""
        size_before = len(self._value_by_expr)
        yield
        while len(self._value_by_expr) > size_before:
            self._value_by_expr.popitem()

    def value(self, expr: Expr) -> ir.Value:
        """Return the value of an expression, emitting its instructions unless they can be reused."""
        ir_value = self._value_by_expr.get(expr)
        if ir_value is None:
            ir_value = self._value_by_expr[expr] = self._emit_node(expr)
        return ir_value

    def all_of(self, conjuncts: Iterable[Expr]) -> ir.Value:
        """Return a bit that says whether every conjunct is true."""
        # `conjunction_of` merges the tests on one word: `Bits` compares cells with constants, and `Copies` compares
        # cells with other cells. The remaining conjuncts stay expressions, under `others`.
        return self._emit_and_or(conjunction_of(conjuncts, self.packing), "and")

    def shifted(self, source: int, distance: int) -> ir.Value:
        """Return the state's word number `source`, shifted left by `distance` bits, or right if that is negative."""
        return move(self.builder, self.words[source], distance)

    # One node

    def _emit_node(self, expr: Expr) -> ir.Value:
        builder = self.builder
        match expr.op:
            case Op.CONSTANT:
                return constant(self.bit if expr.sort == BOOL else self.number, expr.value)
            case Op.READ:
                return self._emit_cell_read(expr)
            case Op.NOT:
                return builder.not_(self.value(expr.args[0]))
            case Op.AND:
                return self.all_of([expr])
            case Op.OR:
                # By De Morgan's law, a disjunction is true if some part of its negation is false. So it merges too.
                return self._emit_and_or(conjunction_of([negate(expr)], self.packing), "or")
            case Op.EQUAL:
                return self._emit_equality(expr)
            case Op.LESS:
                return builder.icmp_signed("<", *map(self.value, expr.args))
            case Op.ADD:
                return builder.add(*map(self.value, expr.args), flags=["nsw"])
            case Op.SUBTRACT:
                return builder.sub(*map(self.value, expr.args), flags=["nsw"])
            case Op.MULTIPLY:
                return builder.mul(*map(self.value, expr.args), flags=["nsw"])
            case Op.IF:
                return builder.select(*map(self.value, expr.args))
            case _:
                assert_never(expr.op)

    def _emit_cell_read(self, expr: Expr) -> ir.Value:
        """Extract a cell from its word. It is stored as its value minus the lowest of its domain."""
        # The `value` of a READ is the number of its cell.
        position = self.packing.positions[expr.value]
        if expr.sort == BOOL:
            return self._emit_bits_test(Bits(position.word, position.mask, position.mask))
        low = self.packing.protocol.cells[expr.value].domain.low
        shifted_word = move(self.builder, self.words[position.word], -position.shift)
        if self.number != self.word:
            shifted_word = self.builder.trunc(shifted_word, self.number)
        code = self.builder.and_(shifted_word, constant(self.number, (1 << position.bits) - 1))
        if not low:
            return code
        return self.builder.add(code, constant(self.number, low), flags=["nsw"])

    def _emit_equality(self, expr: Expr) -> ir.Value:
        match test_of(expr, self.packing):
            case Bits() as bits:
                return self._emit_bits_test(bits)
            case _:
                return self.builder.icmp_signed("==", *map(self.value, expr.args))

    # Conjunctions and disjunctions

    def _emit_and_or(self, parts: Conjunction, operator: str) -> ir.Value:
        """Emit whether all parts are true (`and`), or whether some part is false (`or`, whose caller negates the
        parts).
        """
        is_and = operator == "and"
        relation = "==" if is_and else "!="
        test_bits = [self._emit_bits_test(bits, relation) for bits in parts.bits]
        test_bits += [self._emit_copies_test(copies, relation) for copies in parts.copies]
        test_bits += [self.value(part if is_and else negate(part)) for part in parts.others]
        if not test_bits:
            return constant(self.bit, is_and)
        return reduce(self.builder.and_ if is_and else self.builder.or_, test_bits)

    def _emit_bits_test(self, bits: Bits, relation: str = "==") -> ir.Value:
        """Compare the masked bits of a word with a constant, by `==` or `!=`."""
        masked = self.builder.and_(self.words[bits.word], constant(self.word, bits.mask))
        return self.builder.icmp_unsigned(relation, masked, constant(self.word, bits.bits))

    def _emit_copies_test(self, copies: Copies, relation: str = "==") -> ir.Value:
        """Compare the masked bits of a word with those of another, shifted word."""
        shifted_word = self.shifted(copies.source, copies.distance)
        difference = self.builder.xor(shifted_word, self.words[copies.word])
        masked = self.builder.and_(difference, constant(self.word, copies.mask))
        return self.builder.icmp_unsigned(relation, masked, constant(self.word, 0))


def move(builder: ir.IRBuilder, value: ir.Value, distance: int) -> ir.Value:
    """Shift a word left by `distance` bits, or right if that is negative."""
    if distance == 0:
        return value
    shift_count = constant(value.type, abs(distance))
    return builder.shl(value, shift_count) if distance > 0 else builder.lshr(value, shift_count)


def joined(builder: ir.IRBuilder, values: Mapping[ir.Block, ir.Value]) -> ir.Value:
    """Emit a phi node, which has the value of the block from which control comes."""
    phi = builder.phi(next(iter(values.values())).type)
    for block, value in values.items():
        phi.add_incoming(value, block)
    return phi
