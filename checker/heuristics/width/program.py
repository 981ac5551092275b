"""Translates lemmas into a straight-line program for an interpreter that evaluates them in 256 states at once.

The heuristic search in `search.py` is steered by which lemmas are false in a state. Compiling the lemmas to machine
code would take longer than most searches, so `intrinsics.py` interprets this program instead.

A register holds a value for each of the states (lanes): one bit for a Boolean, and 16 bits for a number. Larger numbers
wrap around, which does no harm, because the lemmas only steer the search.
"""

from __future__ import annotations

import enum
from collections.abc import Sequence
from functools import reduce
from typing import Final, assert_never

import numpy as np

from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.model.language.domains import BOOL
from tidegauge.model.language.expr import Expr, Op, walk

LANES: Final = 256
BOOL_REGISTER_BYTES: Final = LANES // 8
NUMBER_REGISTER_BYTES: Final = LANES * 2


class Opcode(enum.IntEnum):
    """An instruction is an opcode, a destination register and three operands. The first three opcodes give Booleans."""

    # If-then-else on Booleans, which also expresses not, and, or.
    IF_TRUTH = enum.auto()
    EQUAL = enum.auto()
    LESS = enum.auto()
    IF_NUMBER = enum.auto()
    ADD = enum.auto()
    SUBTRACT = enum.auto()
    MULTIPLY = enum.auto()
    CONSTANT = enum.auto()  # The operand is the value itself, and not a register.
    FIELD = enum.auto()  # Extracts bits from a register and the next, given a shift and a mask.


class LemmaProgram:
    """The instructions (`code`) that compute some conditions, and the register of each condition (`results`).

    A register is an offset into a buffer of `size` bytes. The first registers hold the packed states, 16 bits in each.
    """

    def __init__(self, packing: Packing, conditions: Sequence[Expr]) -> None:
        # `packing` says where each variable lies in a state's 64-bit words. Each word fills four registers.
        self.size = 4 * packing.words * NUMBER_REGISTER_BYTES
        self._packing = packing
        self._register_by_instruction: dict[tuple[int, ...], int] = {}
        self._depths: dict[int, int] = {}
        self._false = self._constant(0)
        self._true = self._constant(-1)
        register_of: dict[Expr, int] = {}
        # `walk` yields every subexpression once, after its arguments.
        for node in walk(conditions):
            register_of[node] = self._emit_node(node, [register_of[arg] for arg in node.args])
        self.results = np.array([register_of[condition] for condition in conditions], np.int64)
        # Sort by depth in the expression graph, so that operands come first, and then by opcode, since the processor
        # predicts the interpreter's branch best if equal opcodes follow each other.
        ordered = sorted(self._register_by_instruction.items(), key=lambda entry: (self._depths[entry[1]], entry[0][0]))
        self.code = np.array(
            [(opcode, destination, *operands) for (opcode, *operands), destination in ordered], np.int32
        )

    def _emit(self, opcode: Opcode, operand_a: int, operand_b: int = 0, operand_c: int = 0) -> int:
        """Return the register with an instruction's result. Equal instructions are emitted only once."""
        if (instruction := (opcode, operand_a, operand_b, operand_c)) not in self._register_by_instruction:
            self._register_by_instruction[instruction] = self.size
            self._depths[self.size] = 1 + max(self._depths.get(operand, 0) for operand in instruction[1:])
            self.size += BOOL_REGISTER_BYTES if opcode <= Opcode.LESS else NUMBER_REGISTER_BYTES
        return self._register_by_instruction[instruction]

    def _constant(self, value: int) -> int:
        return self._emit(Opcode.CONSTANT, value & 0xFFFF)

    def _not(self, register: int) -> int:
        return self._emit(Opcode.IF_TRUTH, register, self._false, self._true)

    def _emit_node(self, node: Expr, args: list[int]) -> int:
        """Emit one node of an expression, given the registers of its arguments, and return its register."""
        match node.op:
            case Op.CONSTANT:
                # True becomes -1, which sets the bit of every lane.
                return self._constant(-node.value if node.sort == BOOL else node.value)
            case Op.READ:
                return self._emit_read(node)
            case Op.NOT:
                return self._not(*args)
            case Op.AND:
                return reduce(lambda lhs, rhs: self._emit(Opcode.IF_TRUTH, lhs, rhs, self._false), args)
            case Op.OR:
                return reduce(lambda lhs, rhs: self._emit(Opcode.IF_TRUTH, lhs, self._true, rhs), args)
            case Op.IF:
                return self._emit(Opcode.IF_TRUTH if node.sort == BOOL else Opcode.IF_NUMBER, *args)
            case Op.EQUAL if node.args[0].sort == BOOL:
                return self._emit(Opcode.IF_TRUTH, args[0], args[1], self._not(args[1]))
            case Op.EQUAL | Op.LESS | Op.ADD | Op.SUBTRACT | Op.MULTIPLY:
                return self._emit(Opcode[node.op.name], *args)
            case _:
                assert_never(node.op)

    def _emit_read(self, node: Expr) -> int:
        """Emit the read of a state variable, which is packed as its distance from the lowest value of its domain."""
        position = self._packing.positions[node.value]
        low = self._packing.protocol.cells[node.value].domain.low
        # For example, a field that starts at bit 37 of the state is in register 2, with a shift of 5.
        register, shift = divmod(64 * position.word + position.shift, 16)
        stored_value = self._emit(
            Opcode.FIELD, register * NUMBER_REGISTER_BYTES, shift, position.mask >> position.shift & 0xFFFF
        )
        if node.sort == BOOL:
            return self._emit(Opcode.EQUAL, stored_value, self._constant(1))
        return self._emit(Opcode.ADD, stored_value, self._constant(low)) if low else stored_value
