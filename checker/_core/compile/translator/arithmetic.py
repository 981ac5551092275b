"""The numbers of kernels. Each operation gives Python's result, wrapped to 64 bits.

A result is unsigned if all operands are, except that a shift has the type of its left side. Python's own integers and
truth values are signed. Where Python raises, kernels follow numpy: division by zero gives 0, and a negative shift count
shifts every bit out.
"""

from __future__ import annotations

import ast
from dataclasses import dataclass
from typing import Any, Final

import numpy as np
from llvmlite import ir

from tidegauge.checker._core.compile.builder import Builder

WORD: Final = ir.IntType(64)
_BITWISE: Final = {ast.BitAnd: Builder.and_, ast.BitOr: Builder.or_, ast.BitXor: Builder.xor}
_WRAPPING: Final = {ast.Add: Builder.add, ast.Sub: Builder.sub, ast.Mult: Builder.mul, **_BITWISE}


@dataclass(frozen=True, slots=True)
class Value:
    """A word, a vector, or a pointer, which has the signedness of its items."""

    code: Any
    signed: bool = True


def literal(item: Any) -> Any:
    """Turn an integer into a `Value`. Anything else exists only during translation, and is returned as it is."""
    if not isinstance(item, int | np.integer):
        return item
    if not -(2**63) <= int(item) < 2**64:
        raise TypeError(f"{item} does not fit in 64 bits")
    return Value(WORD(int(item)), int(item) < 2**63 and not isinstance(item, np.unsignedinteger))


def word(value: Any) -> Any:
    """The IR of a 64-bit integer. Raises `TypeError` for any other value."""
    if not isinstance(value, Value) or value.code.type != WORD:
        raise TypeError("expected an integer")
    return value.code


def extended(builder: Builder, code: Any, signed: bool, kind: ir.Type = WORD) -> Value:
    """Widen an integer to `kind`, by its sign. Pointers and vectors stay as they are."""
    if isinstance(code.type, ir.IntType):
        code = builder.sext(code, kind) if signed else builder.zext(code, kind)
    return Value(code, signed)


def common_sign(left: Value, right: Value) -> bool:
    """Whether both operands are signed. Raises `TypeError` if only one is."""
    if left.signed != right.signed:
        raise TypeError("signed and unsigned operands; convert one with np.int64 or np.uint64")
    return left.signed


def compare(builder: Builder, relation: str, left: Value, right: Value) -> Any:
    """Emit a comparison. A signed and an unsigned operand are compared in 128 bits, so that the result is exact."""
    sides = [word(left), word(right)]
    if left.signed != right.signed:
        sides = [extended(builder, each.code, each.signed, ir.IntType(128)).code for each in (left, right)]
    return (builder.icmp_signed if left.signed or right.signed else builder.icmp_unsigned)(relation, *sides)


def binary(builder: Builder, operator: Any, left: Any, right: Any) -> Value:
    """Emit a binary operation, given the class of its operator in `ast`."""
    are_vectors = all(isinstance(each, Value) and isinstance(each.code.type, ir.VectorType) for each in (left, right))
    if are_vectors and operator in _BITWISE:
        first = left.code
        second = right.code
    else:
        first = word(left)
        second = word(right)
    if operator in _WRAPPING:
        return Value(_WRAPPING[operator](builder, first, second), left.signed or right.signed)
    if operator in (ast.FloorDiv, ast.Mod):
        quotient, remainder = _divmod(builder, first, second, common_sign(left, right))
        return Value(remainder if operator is ast.Mod else quotient, left.signed)
    if operator not in (ast.LShift, ast.RShift):
        raise TypeError(f"kernels have no operator {operator.__name__}")
    is_short = builder.icmp_unsigned("<", second, WORD(64))  # LLVM leaves longer shifts undefined
    if operator is ast.RShift and left.signed:
        return Value(builder.ashr(first, builder.select(is_short, second, WORD(63))))
    shifted = (builder.shl if operator is ast.LShift else builder.lshr)(first, second)
    return Value(builder.select(is_short, shifted, WORD(0)), left.signed)


def _divmod(builder: Builder, dividend: Any, divisor: Any, signed: bool) -> tuple[Any, Any]:
    """Emit Python's `divmod`."""
    # Dividing by 0 or -1 can trap. Multiplying by either gives the quotient.
    # Negated and read as unsigned, those two are 0 and 1. An unsigned divisor can only be the first.
    can_trap = builder.icmp_unsigned("<=", builder.neg(divisor), WORD(int(signed)))
    dividend = builder.select(can_trap, builder.mul(dividend, divisor), dividend)
    divisor = builder.select(can_trap, WORD(1), divisor)
    quotient = (builder.sdiv if signed else builder.udiv)(dividend, divisor)
    if signed:  # LLVM rounds towards zero, and Python down
        is_inexact = builder.icmp_signed("!=", builder.mul(quotient, divisor), dividend)
        is_negative = builder.icmp_signed("<", builder.xor(dividend, divisor), WORD(0))
        quotient = builder.sub(quotient, builder.zext(builder.and_(is_inexact, is_negative), WORD))
    return quotient, builder.sub(dividend, builder.mul(quotient, divisor))


def builtin(builder: Builder, function: Any, arguments: list[Any]) -> Any:
    """Emit a call of `len`, `abs`, `min`, `max` or one of numpy's integer types."""
    match arguments:
        case [tuple(items)] if function is len:
            return literal(len(items))
        case [value] if function is abs:
            is_negative = compare(builder, "<", value, literal(0))
            return Value(builder.select(is_negative, builder.neg(value.code), value.code), value.signed)
        case [left, right] if function in (min, max):
            is_left = compare(builder, "<" if function is min else ">", left, right)
            return Value(builder.select(is_left, left.code, right.code), common_sign(left, right))
        case [value] if isinstance(function, type) and issubclass(function, np.integer):
            limits = np.iinfo(function)
            return extended(builder, builder.trunc(word(value), ir.IntType(limits.bits)), limits.min < 0)
    raise TypeError("kernels cannot make this call; a function of your own needs @part")
