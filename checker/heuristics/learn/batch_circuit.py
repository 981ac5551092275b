"""A Boolean circuit that can be evaluated in many states at once, by bit-parallel simulation.

The lemma learner encodes a protocol as such a circuit, and uses it both for SAT queries and for testing guesses on
samples. The native loops in `kernels.py` interpret the circuit, so no protocol has to be compiled. Their code consists
of rows `(n, c, t, e)`, each of which sets gate `n` to `t if c else e`. A literal is a gate's number, negative for its
negation.

A state is a Boolean for each input. Many states form a table of 64-bit words, in which bit `j` of row `i` is the value
of input `i` in state `j`. Such a bit position is called a lane, and tables are padded to whole blocks of 256 lanes.
"""

from __future__ import annotations

import ctypes
from array import array
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any, Final, TypeAlias

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.base.cache import Cache, code_hash
from tidegauge.checker.core.prove.circuit import FALSE, IF, TRUE, Circuit, Gate, Literal
from tidegauge.checker.core.search.compile.toolchain import kept_object, load_object, simplified

Array: TypeAlias = NDArray[Any]
BLOCK_WORDS: Final = 4
LANES: Final = 256
_KERNEL_NAMES: Final = ("below", "on_table", "on_state", "sweep", "scatter", "extend", "novel")
_MAX_GATES: Final = 1_500_000
#: Each gate stores a bit for each input, so it counts against the limit once for every so many inputs.
_INPUTS_PER_GATE_UNIT: Final = 1000
_CACHE_LINE_BYTES: Final = 64


class GaveUp(Exception):
    """More work is useless, or would take too much memory."""


def pack_states(states: Sequence[Array] | Array) -> Array:
    """Return a table of the states, which are repeated to fill the last block."""
    padded_count = len(states) + -len(states) % LANES
    padded_states = np.asarray(states)[np.arange(padded_count) % len(states)]
    return np.packbits(np.ascontiguousarray(padded_states.T), axis=1, bitorder="little").view(np.int64)


def true_lanes(row: Array) -> Array:
    """Return the indices of the bits that are set in a row."""
    return np.unpackbits(row.view(np.uint8), bitorder="little").view(bool).nonzero()[0]


def count_true(table: Array) -> Array:
    """Return the number of bits that are set in each row."""
    return np.asarray(np.bitwise_count(table.view(np.uint64)) @ np.ones(table.shape[1], np.int16))


def array_address(buffer: Array) -> int:
    """Return the address of an array's data, for a native loop. An array that is not contiguous is refused."""
    return ctypes.addressof(ctypes.c_char.from_buffer(buffer)) if buffer.size else 0  # type: ignore[arg-type]


@cache
def _load_kernels(disk_cache: Cache) -> tuple[dict[str, Any], object]:
    """Return the native loops by name, and the library that must outlive them. Compile them unless they are cached."""

    def source() -> str:
        from tidegauge.checker.heuristics.learn import kernels

        return simplified(kernels.kernels_as_llvm(_KERNEL_NAMES))

    cache_key = [code_hash("tidegauge.checker.heuristics.learn.kernels")]
    # `kept_object` returns the object file and whether it was cached. It calls `source` only on a miss.
    library = load_object(kept_object(disk_cache, "loop", cache_key, source)[0], _KERNEL_NAMES)
    signature = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_char_p)
    return {name: signature(entry_point) for name, entry_point in library.addresses.items()}, library


class BatchCircuit(Circuit):
    """A circuit that also records its gates as code for the native loops. Create all inputs before any gate.

    `input_masks` has a bit mask for each gate, of the inputs on which the gate depends.

    The base class builds formulas (`both` and `all_of` for AND, `where` for IF), and passes each gate that it needs to
    `_intern_gate`. It lists the gates by number in `gates`, and `_gate_numbers` is the reverse lookup.
    """

    def __init__(self, disk_cache: Cache) -> None:
        super().__init__()
        self._kernels = _load_kernels(disk_cache)[0]
        # The first two inputs are reserved: number 0 is unused, and number 1 is the constant TRUE.
        self.input_count = 2
        self.input_masks = [0, 0]
        self._code = array("q", [0] * 4 + [TRUE] * 4)
        # The code of gate `n` runs from row `_first_rows[n]` up to the first row of the next gate.
        self._first_rows = array("q", [0, 1, 2])
        # The operating system allocates pages only when they are used. The values are aligned to a cache line.
        buffer = np.zeros(BLOCK_WORDS * _MAX_GATES + 8, np.int64)
        padding_words = -array_address(buffer) % _CACHE_LINE_BYTES // 8
        self.values = buffer[padding_words:][: BLOCK_WORDS * _MAX_GATES].reshape(-1, BLOCK_WORDS)
        self._visited = np.zeros(_MAX_GATES, bool)
        self.scratch_masks = np.zeros(_MAX_GATES, np.int64)

    def call_kernel(self, kernel: str, *arguments: Any) -> int:
        """Call the loop of this name in `kernels.py`, passing arrays by address."""
        words = [array_address(argument) if type(argument) is np.ndarray else argument for argument in arguments]
        return int(self._kernels[kernel](array("q", words).tobytes()))

    def variable(self, implying: Literal = TRUE) -> Literal:
        """Add an input that can be true only where `implying` is. Its row of code merely copies the input to itself."""
        self.input_masks.append(1 << self.input_count)
        self._code.extend([self.input_count] * 4)
        self.input_count += 1
        self._first_rows.append(self.input_count)
        return super().variable(implying)

    def _intern_gate(self, gate: Gate) -> Literal:
        """Return the number of a gate, which is a tuple of AND or IF and its arguments. Emit code if the gate is
        new.
        """
        input_masks = self.input_masks
        number = self._gate_numbers.setdefault(gate, len(self.gates))
        if number == len(input_masks):
            if number * max(1, self.input_count // _INPUTS_PER_GATE_UNIT) >= _MAX_GATES:
                raise GaveUp
            self.gates.append(gate)
            # `a and b` is written as `b if a else FALSE`, so that one kind of row serves both kinds of gate.
            self._code.extend((number, gate[1], gate[2], gate[3] if gate[0] == IF else FALSE))
            input_mask = input_masks[abs(gate[1])] | input_masks[abs(gate[2])]
            for arg in gate[3:]:
                input_mask |= input_masks[abs(arg)]
                if gate[0] != IF:  # Each further argument of an AND takes one more row.
                    self._code.extend((number, number, arg, FALSE))
            input_masks.append(input_mask)
            self._first_rows.append(len(self._code) // 4)
        return number

    def code_for(self, roots: Array) -> Array:
        """Return the rows of code on which the roots depend, in evaluation order. Each input read has a row too."""
        code = np.frombuffer(self._code, np.int64).reshape(-1, 4)
        row_indices = np.empty(len(code), np.int64)
        # The loop `below` walks down from the roots, and lists the rows that it meets in `row_indices`.
        row_count = self.call_kernel(
            "below", code, self._first_rows.buffer_info()[0], roots, len(roots), self._visited, row_indices
        )
        return code.take(np.sort(row_indices[:row_count].astype(np.int32)), axis=0)


class CircuitEvaluator:
    """Evaluates some literals, the `roots`, by running only the gates on which they depend."""

    def __init__(self, circuit: BatchCircuit, roots: Sequence[Literal]) -> None:
        self._circuit = circuit
        self.roots = np.array(roots, np.int64)
        self._rows = circuit.code_for(self.roots)
        # Inputs have the lowest numbers, so their rows come first.
        input_count = int(self._rows[: circuit.input_count, 0].searchsorted(circuit.input_count))
        self.inputs = self._rows[:input_count, 0]
        self.code = self._rows[input_count:]
        # Each loop that evaluates roots takes these as its first arguments.
        self.kernel_arguments = (
            circuit.values,
            array_address(self._rows),
            input_count,
            len(self._rows),
            array_address(self.roots),
            len(roots),
        )

    def evaluate_table(self, table: Array) -> Array:
        """Return a table with a row for each root and a lane for each state."""
        out = np.empty((len(self.roots), table.shape[1]), np.int64)
        self._circuit.call_kernel("on_table", *self.kernel_arguments, table, table.shape[1] // BLOCK_WORDS, out)
        return out

    def evaluate_state(self, state: Array) -> Array:
        out = np.empty(len(self.roots), bool)
        self._circuit.call_kernel("on_state", *self.kernel_arguments, state, out)
        return out


class Substitution:
    """Rebuilds literals with some inputs replaced, for example by their values after a step."""

    def __init__(self, circuit: BatchCircuit, replacements: Mapping[Literal, Literal]) -> None:
        self._circuit = circuit
        self._memo = dict(replacements)
        self._replaced_mask = sum(1 << input_number for input_number in replacements)

    def apply(self, literal: Literal) -> Literal:
        circuit = self._circuit
        number = abs(literal)
        if not circuit.input_masks[number] & self._replaced_mask:
            return literal
        if (rewritten := self._memo.get(number)) is None:
            gate = circuit.gates[number]
            if len(gate) == 3:
                # This is an AND of two arguments.
                rewritten = circuit.both(self.apply(gate[1]), self.apply(gate[2]))
            else:
                args = [self.apply(arg) for arg in gate[1:]]
                rewritten = circuit.where(*args) if gate[0] == IF else circuit.all_of(args)
            self._memo[number] = rewritten
        return rewritten if literal > 0 else -rewritten
