"""Emits the LLVM IR for integer arithmetic in kernels, the inner loops that `functions.py` translates from Python.

Each operation gives Python's result, wrapped to 64 bits. For example, `-7 // 2` is -4, although LLVM's division gives
-3. Where Python raises, kernels follow numpy: division by zero gives 0, and a negative shift count shifts every bit
out.

A result is unsigned if all operands are, except that a shift has the type of its left side. Python's own integers and
truth values are signed.
"""

from __future__ import annotations

import ast
from dataclasses import dataclass
from typing import Any, Final

import numpy as np
from llvmlite import ir

from tidegauge.checker.core.search.compile.builder import Builder

WORD: Final = ir.IntType(64)
_BITWISE: Final = {ast.BitAnd: Builder.and_, ast.BitOr: Builder.or_, ast.BitXor: Builder.xor}
_WRAPPING: Final = {ast.Add: Builder.add, ast.Sub: Builder.sub, ast.Mult: Builder.mul, **_BITWISE}


@dataclass(frozen=True, slots=True)
class Value:
    """A run-time integer, vector or pointer. `code` is its LLVM value. For a pointer, `signed` describes the items."""

    code: Any
    signed: bool = True


def wrap_literal(constant: Any) -> Any:
    """Turn an integer into a `Value`. Anything else exists only during translation, and is returned as it is."""
    if not isinstance(constant, int | np.integer):
        return constant
    if not -(2**63) <= int(constant) < 2**64:
        raise TypeError(f"{constant} does not fit in 64 bits")
    return Value(WORD(int(constant)), int(constant) < 2**63 and not isinstance(constant, np.unsignedinteger))


def require_word(value: Any) -> Any:
    """Return the LLVM value of a 64-bit integer. Raise `TypeError` for any other value."""
    if not isinstance(value, Value) or value.code.type != WORD:
        raise TypeError("expected an integer")
    return value.code


def widen_integer(builder: Builder, code: Any, signed: bool, target_type: ir.Type = WORD) -> Value:
    """Sign-extend or zero-extend an integer to the target type. Pointers and vectors stay as they are."""
    if isinstance(code.type, ir.IntType):
        code = builder.sext(code, target_type) if signed else builder.zext(code, target_type)
    return Value(code, signed)


def require_same_sign(left: Value, right: Value) -> bool:
    """Return whether both operands are signed. Raise `TypeError` if only one operand is."""
    if left.signed != right.signed:
        raise TypeError("signed and unsigned operands; convert one with np.int64 or np.uint64")
    return left.signed


def emit_comparison(builder: Builder, relation: str, left: Value, right: Value) -> Any:
    """Emit a comparison. A signed and an unsigned operand are compared in 128 bits, so that the result is exact."""
    operands = [require_word(left), require_word(right)]
    if left.signed != right.signed:
        operands = [
            widen_integer(builder, operand.code, operand.signed, ir.IntType(128)).code for operand in (left, right)
        ]
    return (builder.icmp_signed if left.signed or right.signed else builder.icmp_unsigned)(relation, *operands)


def emit_binary(builder: Builder, operator: Any, left: Any, right: Any) -> Value:
    """Emit a binary operation, given the class of its operator in `ast`."""
    are_vectors = all(
        isinstance(operand, Value) and isinstance(operand.code.type, ir.VectorType) for operand in (left, right)
    )
    if are_vectors and operator in _BITWISE:
        left_code = left.code
        right_code = right.code
    else:
        left_code = require_word(left)
        right_code = require_word(right)
    if operator in _WRAPPING:
        return Value(_WRAPPING[operator](builder, left_code, right_code), left.signed or right.signed)
    if operator in (ast.FloorDiv, ast.Mod):
        quotient, remainder = _emit_divmod(builder, left_code, right_code, require_same_sign(left, right))
        return Value(remainder if operator is ast.Mod else quotient, left.signed)
    if operator not in (ast.LShift, ast.RShift):
        raise TypeError(f"kernels have no operator {operator.__name__}")
    is_shift_defined = builder.icmp_unsigned("<", right_code, WORD(64))  # LLVM leaves longer shifts undefined
    if operator is ast.RShift and left.signed:
        return Value(builder.ashr(left_code, builder.select(is_shift_defined, right_code, WORD(63))))
    shifted = (builder.shl if operator is ast.LShift else builder.lshr)(left_code, right_code)
    return Value(builder.select(is_shift_defined, shifted, WORD(0)), left.signed)


def _emit_divmod(builder: Builder, dividend: Any, divisor: Any, signed: bool) -> tuple[Any, Any]:
    """Emit Python's `divmod`."""
    # Dividing by 0 or -1 can trap, but multiplying by either gives the quotient that is wanted. Negated and read as
    # unsigned, these two divisors are 0 and 1. An unsigned divisor can only trap if it is 0.
    can_trap = builder.icmp_unsigned("<=", builder.neg(divisor), WORD(int(signed)))
    dividend = builder.select(can_trap, builder.mul(dividend, divisor), dividend)
    divisor = builder.select(can_trap, WORD(1), divisor)
    quotient = (builder.sdiv if signed else builder.udiv)(dividend, divisor)
    if signed:  # LLVM rounds towards zero, and Python down
        is_inexact = builder.icmp_signed("!=", builder.mul(quotient, divisor), dividend)
        is_negative = builder.icmp_signed("<", builder.xor(dividend, divisor), WORD(0))
        quotient = builder.sub(quotient, builder.zext(builder.and_(is_inexact, is_negative), WORD))
    return quotient, builder.sub(dividend, builder.mul(quotient, divisor))


def emit_builtin_call(builder: Builder, function: Any, arguments: list[Any]) -> Any:
    """Emit a call of `len`, `abs`, `min`, `max` or one of numpy's integer types."""
    match arguments:
        case [tuple(items)] if function is len:
            return wrap_literal(len(items))
        case [value] if function is abs:
            is_negative = emit_comparison(builder, "<", value, wrap_literal(0))
            return Value(builder.select(is_negative, builder.neg(value.code), value.code), value.signed)
        case [left, right] if function in (min, max):
            is_left = emit_comparison(builder, "<" if function is min else ">", left, right)
            return Value(builder.select(is_left, left.code, right.code), require_same_sign(left, right))
        case [value] if isinstance(function, type) and issubclass(function, np.integer):
            limits = np.iinfo(function)
            return widen_integer(builder, builder.trunc(require_word(value), ir.IntType(limits.bits)), limits.min < 0)
    raise TypeError("kernels cannot make this call; a function of your own needs @part")
