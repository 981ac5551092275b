"""A faster replacement for llvmlite's `IRBuilder`, with which this package emits LLVM IR.

llvmlite's instructions can be edited and renamed, and building them takes longer than a short search does. So `Builder`
overrides the methods that are called most. Each override formats its instruction as text at once, such as `%v3 = add
i64 %v1, %v2`, and reuses an identical instruction from the same block.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import cache, lru_cache
from typing import Final

from llvmlite import ir

_BIT: Final = ir.IntType(1)
#: LLVM's name for each relation. The braces are for `s` (signed) or `u` (unsigned).
_RELATIONS: Final = {"==": "eq", "!=": "ne", "<": "{}lt", "<=": "{}le", ">": "{}gt", ">=": "{}ge"}


def constant(kind: ir.Type, value: int) -> ir.Constant:
    """Return an integer constant. For a vector type, every lane has the value."""
    if isinstance(kind, ir.VectorType):
        return _make_constant(kind.element.width, kind.count, value)
    return _make_constant(kind.width, 0, value)


@lru_cache(maxsize=2**12)
def _make_constant(bits: int, lanes: int, value: int) -> ir.Constant:
    """Return an integer that is `bits` wide, or a vector of equal integers if `lanes` is not 0."""
    ir_type = ir.IntType(bits)
    if not lanes:
        return ir.Constant(ir_type, int(value))
    vector = ir.FormattedConstant(ir_type, f"splat ({ir_type} {int(value)})")
    vector.type = ir.VectorType(ir_type, lanes)  # the constructor would spell out every lane
    return vector


class _Instruction:
    """As much of an instruction as llvmlite needs to print it and to use it as an operand."""

    __slots__ = ("_reference", "_text", "type")

    def __init__(self, ir_type: ir.Type, reference: str, text: str) -> None:
        self.type = ir_type
        self._reference = reference
        self._text = text

    def get_reference(self) -> str:
        return self._reference

    def __str__(self) -> str:
        return f"{self._reference} = {self._text}"


def _make_binary_method(operation: str) -> Callable[..., ir.Value]:
    """Make the method for an operation on two values of one type, such as `add`."""

    def write(self: Builder, left: ir.Value, right: ir.Value, flags: Sequence[str] = ()) -> ir.Value:
        operands = f"{left.type} {left.get_reference()}, {right.get_reference()}"
        return self._append_pure(left.type, " ".join((operation, *flags, operands)))

    return write


def _make_comparison_method(sign: str) -> Callable[..., ir.Value]:
    """Make the method that compares signed (`s`) or unsigned (`u`) numbers."""
    llvm_names = {relation: name.format(sign) for relation, name in _RELATIONS.items()}

    def write(self: Builder, relation: str, left: ir.Value, right: ir.Value) -> ir.Value:
        ir_type = _bit_vector_type(left.type.count) if isinstance(left.type, ir.VectorType) else _BIT
        return self._append_pure(
            ir_type, f"icmp {llvm_names[relation]} {left.type} {left.get_reference()}, {right.get_reference()}"
        )

    return write


def _make_conversion_method(operation: str) -> Callable[..., ir.Value]:
    """Make the method that narrows (`trunc`) or widens (`zext`) a number."""

    def write(self: Builder, value: ir.Value, ir_type: ir.Type) -> ir.Value:
        if value.type == ir_type:
            return value
        return self._append_pure(ir_type, f"{operation} {value.type} {value.get_reference()} to {ir_type}")

    return write


@cache
def _bit_vector_type(lanes: int) -> ir.VectorType:
    """Return the result type of a comparison of two vectors, which has a bit for each lane."""
    return ir.VectorType(_BIT, lanes)


class Builder(ir.IRBuilder):  # type: ignore[misc]  # llvmlite has no annotations
    """The builder of one function. It only appends, except for `alloca`. LLVM checks types when it parses the text."""

    def __init__(self, block: ir.Block) -> None:
        super().__init__(block)
        self._pure_instructions: dict[tuple[ir.Block, str], _Instruction] = {}

    add = _make_binary_method("add")
    sub = _make_binary_method("sub")
    mul = _make_binary_method("mul")
    and_ = _make_binary_method("and")
    or_ = _make_binary_method("or")
    xor = _make_binary_method("xor")
    shl = _make_binary_method("shl")
    lshr = _make_binary_method("lshr")
    icmp_signed = _make_comparison_method("s")
    icmp_unsigned = _make_comparison_method("u")
    trunc = _make_conversion_method("trunc")
    zext = _make_conversion_method("zext")

    def not_(self, value: ir.Value) -> ir.Value:
        return self.xor(value, constant(value.type, -1))

    def neg(self, value: ir.Value) -> ir.Value:
        return self.sub(constant(value.type, 0), value)

    def ctpop(self, value: ir.Value) -> ir.Value:
        """Count the bits that are set."""
        ir_type = value.type
        suffix = f"v{ir_type.count}{ir_type.element}" if isinstance(ir_type, ir.VectorType) else str(ir_type)
        intrinsic = self.module.declare_intrinsic(f"llvm.ctpop.{suffix}", (), ir.FunctionType(ir_type, [ir_type]))
        return self.call(intrinsic, [value])

    def select(self, condition: ir.Value, then: ir.Value, otherwise: ir.Value) -> ir.Value:
        ir_type = then.type
        operands = f"{ir_type} {then.get_reference()}, {ir_type} {otherwise.get_reference()}"
        return self._append_pure(ir_type, f"select {condition.type} {condition.get_reference()}, {operands}")

    def _append_pure(self, ir_type: ir.Type, text: str) -> ir.Value:
        """Append an instruction without side effects, unless this block already has the same one."""
        # `_block` and `_insert` are llvmlite's current block and its way to append there. The block is part of the key,
        # because a value from another block may not have been computed on the path to this block.
        key = self._block, text
        instruction = self._pure_instructions.get(key)
        if instruction is None:
            instruction = self._pure_instructions[key] = _Instruction(
                ir_type, f"%v{len(self._pure_instructions)}", text
            )
            self._insert(instruction)
        return instruction


class QuickBuilder(Builder):
    """A builder for code that will not be optimised. It writes `select` and `==` on single bits with AND and XOR.

    LLVM has two translators from IR to machine instructions. The fast one lacks those two operations on single bits,
    and would leave a whole block that has one to the slow translator.
    """

    def select(self, condition: ir.Value, then: ir.Value, otherwise: ir.Value) -> ir.Value:
        if then.type == _BIT:
            # The result is `otherwise`, flipped if the condition holds and `then` differs from it.
            differ = self.xor(then, otherwise)
            must_flip = self.and_(condition, differ)
            return self.xor(otherwise, must_flip)
        return super().select(condition, then, otherwise)

    def icmp_signed(self, relation: str, left: ir.Value, right: ir.Value) -> ir.Value:
        if relation == "==" and left.type == _BIT:
            return self.not_(self.xor(left, right))  # two bits are equal unless exactly one is set
        return super().icmp_signed(relation, left, right)
