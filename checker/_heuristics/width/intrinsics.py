"""Emits the LLVM IR of a small vector interpreter, which evaluates lemmas in 256 states at once.

The search loops in `kernels.py` are Python that is translated to LLVM IR. Where they call `execute_instruction`, the
translator passes an IR builder, and the code below emits a switch over the opcodes of `program.py`.

A register is a byte offset from the address `registers`. It holds one value for each state, or lane: a bit for a
Boolean, and 16 bits for a number.
"""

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

# These read and write an element of an array of signed 64-bit words, given its address and the index.
get, put = memory(64, "int")


@as_intrinsic()
def execute(builder: Any, instruction: Any, registers: Any) -> None:
    """Emit code that runs the instruction at an address. Its five fields are an opcode, a destination and three
    operands.
    """
    fields = builder.inttoptr(instruction, _HALF.as_pointer())
    opcode, destination, *operands = (
        builder.zext(builder.load(builder.gep(fields, [_WORD(index)])), _WORD) for index in range(5)
    )
    exit_block = builder.append_basic_block()
    switch = builder.switch(opcode, exit_block)
    for case_opcode in Code:
        block = builder.append_basic_block()
        switch.add_case(case_opcode.value, block)
        builder.position_at_end(block)
        result = _result(builder, case_opcode, registers, operands)
        builder.store(result, builder.inttoptr(builder.add(registers, destination), result.type.as_pointer()), align=8)
        builder.branch(exit_block)
    builder.position_at_end(exit_block)


def _result(builder: Any, opcode: Code, registers: Any, operands: list[Any]) -> Any:
    """Emit the computation for one opcode, and return the resulting vector."""

    def load(register: Any, kind: ir.Type = _NUMBERS) -> Any:
        return builder.load(builder.inttoptr(builder.add(registers, register), kind.as_pointer()), align=8)

    def broadcast(value: Any) -> Any:
        first_lane = builder.insert_element(_NUMBERS(None), builder.trunc(value, _NUMBER), _HALF(0))
        return builder.shuffle_vector(first_lane, first_lane, _PLACES(None))

    operand_a, operand_b, operand_c = operands
    match opcode:
        case Code.IF_TRUTH:
            condition, then, otherwise = (load(operand, _TRUTHS) for operand in operands)
            return builder.xor(otherwise, builder.and_(condition, builder.xor(then, otherwise)))
        case Code.IF_NUMBER:
            # LLVM would take a vector of bits apart one by one. So each lane gets a copy of the 16-bit piece that holds
            # its condition, and tests its own bit there.
            pieces = load(operand_a, ir.VectorType(_NUMBER, LANES // 16))
            piece_per_lane = builder.shuffle_vector(pieces, pieces, _PLACES([lane // 16 for lane in range(LANES)]))
            lane_bits = _NUMBERS([1 << lane % 16 for lane in range(LANES)])
            condition = builder.icmp_unsigned("==", builder.and_(piece_per_lane, lane_bits), lane_bits)
            return builder.select(condition, load(operand_b), load(operand_c))
        case Code.EQUAL | Code.LESS:
            comparison = builder.icmp_signed("==" if opcode is Code.EQUAL else "<", load(operand_a), load(operand_b))
            return builder.bitcast(comparison, _TRUTHS)
        case Code.ADD | Code.SUBTRACT | Code.MULTIPLY:
            operation = {Code.ADD: builder.add, Code.SUBTRACT: builder.sub, Code.MULTIPLY: builder.mul}[opcode]
            return operation(load(operand_a), load(operand_b))
        case Code.CONSTANT:
            return broadcast(operand_a)
        case Code.FIELD:
            # Extract a bit field, given a register, a shift and a mask. The field may continue in the next register,
            # which the multiplication moves left by 16 minus the shift.
            next_register = load(builder.add(operand_a, _WORD(NUMBERS)))
            high_bits = builder.mul(next_register, broadcast(builder.lshr(_WORD(2**16), operand_b)))
            low_bits = builder.lshr(load(operand_a), broadcast(operand_b))
            return builder.and_(builder.or_(low_bits, high_bits), broadcast(operand_c))
        case _:
            assert_never(opcode)
