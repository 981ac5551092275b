"""What the kernels need and Python lacks: signed words at an address, and the instructions of `program.py`."""

from __future__ import annotations

from typing import Any, Final, assert_never

from llvmlite import ir

from tidegauge.checker._core.compile.translator.functions import as_intrinsic
from tidegauge.checker._core.explore.kernels.intrinsics import memory
from tidegauge.checker._heuristics.width.program import LANES, NUMBERS, Code

_WORD = ir.IntType(64)
_HALF = ir.IntType(32)
_NUMBER = ir.IntType(16)
_NUMBERS: Final = ir.VectorType(_NUMBER, LANES)
_TRUTHS: Final = ir.VectorType(_WORD, LANES // 64)
_PLACES: Final = ir.VectorType(_HALF, LANES)

get, put = memory(64, "int")


@as_intrinsic()
def execute(builder: Any, instruction: Any, registers: Any) -> None:
    """Run the instruction at an address."""
    fields = builder.inttoptr(instruction, _HALF.as_pointer())
    code, to, *operands = (builder.zext(builder.load(builder.gep(fields, [_WORD(at)])), _WORD) for at in range(5))
    after = builder.append_basic_block()
    switch = builder.switch(code, after)
    for each in Code:
        block = builder.append_basic_block()
        switch.add_case(each.value, block)
        builder.position_at_end(block)
        result = _result(builder, each, registers, operands)
        builder.store(result, builder.inttoptr(builder.add(registers, to), result.type.as_pointer()), align=8)
        builder.branch(after)
    builder.position_at_end(after)


def _result(builder: Any, code: Code, registers: Any, operands: list[Any]) -> Any:
    def load(register: Any, kind: ir.Type = _NUMBERS) -> Any:
        return builder.load(builder.inttoptr(builder.add(registers, register), kind.as_pointer()), align=8)

    def spread(value: Any) -> Any:
        one = builder.insert_element(_NUMBERS(None), builder.trunc(value, _NUMBER), _HALF(0))
        return builder.shuffle_vector(one, one, _PLACES(None))

    first, second, third = operands
    match code:
        case Code.IF_TRUTH:
            condition, then, otherwise = (load(each, _TRUTHS) for each in operands)
            return builder.xor(otherwise, builder.and_(condition, builder.xor(then, otherwise)))
        case Code.IF_NUMBER:
            # LLVM would take a vector of bits apart one by one. So each lane gets a copy of the 16-bit piece that holds
            # its condition, and tests its own bit there.
            pieces = load(first, ir.VectorType(_NUMBER, LANES // 16))
            own = builder.shuffle_vector(pieces, pieces, _PLACES([lane // 16 for lane in range(LANES)]))
            bits = _NUMBERS([1 << lane % 16 for lane in range(LANES)])
            condition = builder.icmp_unsigned("==", builder.and_(own, bits), bits)
            return builder.select(condition, load(second), load(third))
        case Code.EQUAL | Code.LESS:
            holds = builder.icmp_signed("==" if code is Code.EQUAL else "<", load(first), load(second))
            return builder.bitcast(holds, _TRUTHS)
        case Code.ADD | Code.SUBTRACT | Code.MULTIPLY:
            operation = {Code.ADD: builder.add, Code.SUBTRACT: builder.sub, Code.MULTIPLY: builder.mul}[code]
            return operation(load(first), load(second))
        case Code.CONSTANT:
            return spread(first)
        case Code.FIELD:
            # Extract a bit field, given a register, a shift and a mask. The field may continue in the next register,
            # which the multiplication moves left by 16 minus the shift.
            next_register = load(builder.add(first, _WORD(NUMBERS)))
            high = builder.mul(next_register, spread(builder.lshr(_WORD(2**16), second)))
            low_bits = builder.lshr(load(first), spread(second))
            return builder.and_(builder.or_(low_bits, high), spread(third))
        case _:
            assert_never(code)
