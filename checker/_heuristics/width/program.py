"""Lemmas as a program for an interpreter that evaluates them on 256 states at once.

Compiling them would take longer than most searches. A truth takes one bit for each state, and a number 16. Larger
numbers wrap around, which does no harm: lemmas only steer the search.
"""

from __future__ import annotations

import enum
from collections.abc import Sequence
from functools import reduce
from typing import Final, assert_never

import numpy as np

from tidegauge.checker._core.compile.packing import Packing
from tidegauge.model.language.domains import BOOL
from tidegauge.model.language.expr import Expr, Op, walk

LANES: Final = 256
#: The bytes of a register.
TRUTHS: Final = LANES // 8
NUMBERS: Final = LANES * 2


class Code(enum.IntEnum):
    """An instruction is a code, the register of its result, and three operands."""

    IF_TRUTH = enum.auto()
    EQUAL = enum.auto()
    LESS = enum.auto()
    IF_NUMBER = enum.auto()
    ADD = enum.auto()
    SUBTRACT = enum.auto()
    MULTIPLY = enum.auto()
    CONSTANT = enum.auto()  # the operand itself
    FIELD = enum.auto()  # of a register and the next, with a shift and a mask


class Program:
    """A register is an offset into `size` bytes. The first ones hold the packed states, 16 bits in each."""

    def __init__(self, packing: Packing, conditions: Sequence[Expr]) -> None:
        self.size = 4 * packing.words * NUMBERS
        self._packing = packing
        self._registers: dict[tuple[int, ...], int] = {}
        self._depths: dict[int, int] = {}
        self._false = self._constant(0)
        self._true = self._constant(-1)
        known: dict[Expr, int] = {}
        for node in walk(conditions):
            known[node] = self._lowered(node, [known[each] for each in node.args])
        self.results = np.array([known[each] for each in conditions], np.int64)
        # The processor predicts the next code best if equal ones follow each other.
        ordered = sorted(self._registers.items(), key=lambda each: (self._depths[each[1]], each[0][0]))
        self.code = np.array([(code, to, *rest) for (code, *rest), to in ordered], np.int32)

    def _emit(self, code: Code, first: int, second: int = 0, third: int = 0) -> int:
        if (key := (code, first, second, third)) not in self._registers:
            self._registers[key] = self.size
            self._depths[self.size] = 1 + max(self._depths.get(each, 0) for each in key[1:])
            self.size += TRUTHS if code <= Code.LESS else NUMBERS
        return self._registers[key]

    def _constant(self, value: int) -> int:
        return self._emit(Code.CONSTANT, value & 0xFFFF)

    def _not(self, truth: int) -> int:
        return self._emit(Code.IF_TRUTH, truth, self._false, self._true)

    def _lowered(self, node: Expr, args: list[int]) -> int:
        match node.op:
            case Op.CONSTANT:
                return self._constant(-node.value if node.sort == BOOL else node.value)
            case Op.READ:
                return self._read(node)
            case Op.NOT:
                return self._not(*args)
            case Op.AND:
                return reduce(lambda one, other: self._emit(Code.IF_TRUTH, one, other, self._false), args)
            case Op.OR:
                return reduce(lambda one, other: self._emit(Code.IF_TRUTH, one, self._true, other), args)
            case Op.IF:
                return self._emit(Code.IF_TRUTH if node.sort == BOOL else Code.IF_NUMBER, *args)
            case Op.EQUAL if node.args[0].sort == BOOL:
                return self._emit(Code.IF_TRUTH, args[0], args[1], self._not(args[1]))
            case Op.EQUAL | Op.LESS | Op.ADD | Op.SUBTRACT | Op.MULTIPLY:
                return self._emit(Code[node.op.name], *args)
            case _:
                assert_never(node.op)

    def _read(self, node: Expr) -> int:
        at = self._packing.positions[node.value]
        low = self._packing.protocol.cells[node.value].domain.low
        register, shift = divmod(64 * at.word + at.shift, 16)
        code = self._emit(Code.FIELD, register * NUMBERS, shift, at.mask >> at.shift & 0xFFFF)
        if node.sort == BOOL:
            return self._emit(Code.EQUAL, code, self._constant(1))
        return self._emit(Code.ADD, code, self._constant(low)) if low else code
