"""Emits the LLVM IR of a small vector interpreter, which evaluates lemmas in 256 states at once.

The search loops in `kernels.py` are Python that is translated to LLVM IR. Where they call `execute_instruction`, the
translator passes an IR builder, and the code below emits a switch over the opcodes of `program.py`.

A register is a byte offset from the address `registers`. It holds one value for each state, or lane: a bit for a
Boolean, and 16 bits for a number.
"""

from __future__ import annotations

from typing import Any, Final, assert_never

from llvmlite import ir

from tidegauge.checker.core.search.compile.translator.functions import as_intrinsic
from tidegauge.checker.core.search.explore.kernels.intrinsics import memory
from tidegauge.checker.heuristics.width.program import LANES, NUMBER_REGISTER_BYTES, Opcode

_INT64 = ir.IntType(64)
_INT32 = ir.IntType(32)
_INT16 = ir.IntType(16)
_NUMBER_VECTOR: Final = ir.VectorType(_INT16, LANES)
_BOOL_VECTOR: Final = ir.VectorType(_INT64, LANES // 64)
_SHUFFLE_MASK: Final = ir.VectorType(_INT32, LANES)

# These read and write an element of an array of signed 64-bit words, given its address and the index.
read_word, write_word = memory(64, "int")


@as_intrinsic()
def execute_instruction(builder: Any, instruction: Any, registers: Any) -> None:
    """Emit code that runs the instruction at an address. Its five fields are an opcode, a destination and three
    operands.
    """
    fields = builder.inttoptr(instruction, _INT32.as_pointer())
    opcode, destination, *operands = (
        builder.zext(builder.load(builder.gep(fields, [_INT64(index)])), _INT64) for index in range(5)
    )
    exit_block = builder.append_basic_block()
    switch = builder.switch(opcode, exit_block)
    for case_opcode in Opcode:
        block = builder.append_basic_block()
        switch.add_case(case_opcode.value, block)
        builder.position_at_end(block)
        result = _emit_operation(builder, case_opcode, registers, operands)
        builder.store(result, builder.inttoptr(builder.add(registers, destination), result.type.as_pointer()), align=8)
        builder.branch(exit_block)
    builder.position_at_end(exit_block)


def _emit_operation(builder: Any, opcode: Opcode, registers: Any, operands: list[Any]) -> Any:
    """Emit the computation for one opcode, and return the resulting vector."""

    def load(register: Any, vector_type: ir.Type = _NUMBER_VECTOR) -> Any:
        return builder.load(builder.inttoptr(builder.add(registers, register), vector_type.as_pointer()), align=8)

    def broadcast(value: Any) -> Any:
        # A vector made from None is all zeros, so this shuffle copies lane 0 to every lane.
        first_lane = builder.insert_element(_NUMBER_VECTOR(None), builder.trunc(value, _INT16), _INT32(0))
        return builder.shuffle_vector(first_lane, first_lane, _SHUFFLE_MASK(None))

    operand_a, operand_b, operand_c = operands
    match opcode:
        case Opcode.IF_TRUTH:
            condition, then, otherwise = (load(operand, _BOOL_VECTOR) for operand in operands)
            # This takes each bit from `then` where the condition's bit is set, and from `otherwise` elsewhere.
            return builder.xor(otherwise, builder.and_(condition, builder.xor(then, otherwise)))
        case Opcode.IF_NUMBER:
            # LLVM would take a vector of bits apart one by one. So each lane gets a copy of the 16-bit piece that holds
            # its condition, and tests its own bit there.
            pieces = load(operand_a, ir.VectorType(_INT16, LANES // 16))
            piece_per_lane = builder.shuffle_vector(
                pieces, pieces, _SHUFFLE_MASK([lane // 16 for lane in range(LANES)])
            )
            lane_bits = _NUMBER_VECTOR([1 << lane % 16 for lane in range(LANES)])
            condition = builder.icmp_unsigned("==", builder.and_(piece_per_lane, lane_bits), lane_bits)
            return builder.select(condition, load(operand_b), load(operand_c))
        case Opcode.EQUAL | Opcode.LESS:
            comparison = builder.icmp_signed("==" if opcode is Opcode.EQUAL else "<", load(operand_a), load(operand_b))
            return builder.bitcast(comparison, _BOOL_VECTOR)
        case Opcode.ADD | Opcode.SUBTRACT | Opcode.MULTIPLY:
            operation = {Opcode.ADD: builder.add, Opcode.SUBTRACT: builder.sub, Opcode.MULTIPLY: builder.mul}[opcode]
            return operation(load(operand_a), load(operand_b))
        case Opcode.CONSTANT:
            # Here the operand is the value itself, and not a register.
            return broadcast(operand_a)
        case Opcode.FIELD:
            # Extract a bit field, given a register, a shift and a mask. The field may continue in the next register,
            # which the multiplication moves left by 16 minus the shift.
            next_register = load(builder.add(operand_a, _INT64(NUMBER_REGISTER_BYTES)))
            high_bits = builder.mul(next_register, broadcast(builder.lshr(_INT64(2**16), operand_b)))
            low_bits = builder.lshr(load(operand_a), broadcast(operand_b))
            return builder.and_(builder.or_(low_bits, high_bits), broadcast(operand_c))
        case _:
            assert_never(opcode)
