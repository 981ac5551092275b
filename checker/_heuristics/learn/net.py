"""A circuit that is evaluated on many states at once, so that no protocol has to be compiled.

A state has a Boolean for each input. A *table* has a row of words for each input or literal, and in it one bit, or
*lane*, for each state. Its width is a multiple of a *block* of 256 lanes. A row `(n, c, t, e)` of code sets gate `n` to
`t if c else e`.
"""

from __future__ import annotations

import ctypes
from array import array
from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any, Final, TypeAlias

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._base.cache import Cache, code_hash
from tidegauge.checker._core.compile.toolchain import kept_object, load_object, simplified
from tidegauge.checker._core.prove.circuit import FALSE, IF, TRUE, Circuit, Gate, Literal

Array: TypeAlias = NDArray[Any]
WORDS: Final = 4
LANES: Final = 256
_KERNELS: Final = ("below", "on_table", "on_state", "sweep", "scatter", "extend", "novel")
_MOST_GATES: Final = 1_500_000
#: Each gate stores a bit for each input, so it counts against the limit once for every so many inputs.
_INPUTS_PER_GATE_UNIT: Final = 1000
_CACHE_LINE_BYTES: Final = 64


class GaveUp(Exception):
    """More work is useless, or would take too much memory."""


def packed(states: Sequence[Array] | Array) -> Array:
    """A table of the states, which repeat to fill the last block."""
    padded_count = len(states) + -len(states) % LANES
    filled = np.asarray(states)[np.arange(padded_count) % len(states)]
    return np.packbits(np.ascontiguousarray(filled.T), axis=1, bitorder="little").view(np.int64)


def lanes(row: Array) -> Array:
    return np.unpackbits(row.view(np.uint8), bitorder="little").view(bool).nonzero()[0]


def counts(table: Array) -> Array:
    """The number of lanes that are set in each row."""
    return np.asarray(np.bitwise_count(table.view(np.uint64)) @ np.ones(table.shape[1], np.int16))


def address(items: Array) -> int:
    """Refuses an array that is not contiguous."""
    return ctypes.addressof(ctypes.c_char.from_buffer(items)) if items.size else 0  # type: ignore[arg-type]


@cache
def _kernels(kept: Cache) -> tuple[dict[str, Any], object]:
    def source() -> str:
        from tidegauge.checker._heuristics.learn import kernels

        return simplified(kernels.source(_KERNELS))

    identity = [code_hash("tidegauge.checker._heuristics.learn.kernels")]
    loaded = load_object(kept_object(kept, "loop", identity, source)[0], _KERNELS)
    entry = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_char_p)
    return {name: entry(at) for name, at in loaded.addresses.items()}, loaded


class Net(Circuit):
    """All inputs must be made before any gate. `reads` has for each gate a bit for each input below it."""

    def __init__(self, kept: Cache) -> None:
        super().__init__()
        self._kernels = _kernels(kept)[0]
        self.inputs = 2
        self.reads = [0, 0]
        self._code = array("q", [0] * 4 + [TRUE] * 4)
        self._first_rows = array("q", [0, 1, 2])
        # Pages are taken only when they are used. The values begin at a cache line.
        room = np.zeros(WORDS * _MOST_GATES + 8, np.int64)
        padding_words = -address(room) % _CACHE_LINE_BYTES // 8
        self.values = room[padding_words:][: WORDS * _MOST_GATES].reshape(-1, WORDS)
        self._seen = np.zeros(_MOST_GATES, bool)
        self.masks = np.zeros(_MOST_GATES, np.int64)

    def call(self, kernel: str, *arguments: Any) -> int:
        words = [address(each) if type(each) is np.ndarray else each for each in arguments]
        return int(self._kernels[kernel](array("q", words).tobytes()))

    def variable(self, implying: Literal = TRUE) -> Literal:
        self.reads.append(1 << self.inputs)
        self._code.extend([self.inputs] * 4)
        self.inputs += 1
        self._first_rows.append(self.inputs)
        return super().variable(implying)

    def _gate(self, gate: Gate) -> Literal:
        reads = self.reads
        number = self._numbers.setdefault(gate, len(self.gates))
        if number == len(reads):
            if number * max(1, self.inputs // _INPUTS_PER_GATE_UNIT) >= _MOST_GATES:
                raise GaveUp
            self.gates.append(gate)
            self._code.extend((number, gate[1], gate[2], gate[3] if gate[0] == IF else FALSE))
            read = reads[abs(gate[1])] | reads[abs(gate[2])]
            for arg in gate[3:]:
                read |= reads[abs(arg)]
                if gate[0] != IF:  # Each further argument of an AND takes one more row.
                    self._code.extend((number, number, arg, FALSE))
            reads.append(read)
            self._first_rows.append(len(self._code) // 4)
        return number

    def code_below(self, roots: Array) -> Array:
        """In the order of evaluation. Each input that is read has a row too."""
        code = np.frombuffer(self._code, np.int64).reshape(-1, 4)
        found = np.empty(len(code), np.int64)
        size = self.call("below", code, self._first_rows.buffer_info()[0], roots, len(roots), self._seen, found)
        return code.take(np.sort(found[:size].astype(np.int32)), axis=0)


class Cone:
    """Evaluates some literals."""

    def __init__(self, net: Net, roots: Sequence[Literal]) -> None:
        self._net = net
        self.roots = np.array(roots, np.int64)
        self._rows = net.code_below(self.roots)
        inputs = int(self._rows[: net.inputs, 0].searchsorted(net.inputs))
        self.inputs = self._rows[:inputs, 0]
        self.code = self._rows[inputs:]
        self.arguments = (net.values, address(self._rows), inputs, len(self._rows), address(self.roots), len(roots))

    def on(self, table: Array) -> Array:
        out = np.empty((len(self.roots), table.shape[1]), np.int64)
        self._net.call("on_table", *self.arguments, table, table.shape[1] // WORDS, out)
        return out

    def at(self, state: Array) -> Array:
        out = np.empty(len(self.roots), bool)
        self._net.call("on_state", *self.arguments, state, out)
        return out


class Substitution:
    """Literals with some inputs replaced."""

    def __init__(self, net: Net, replaced: Mapping[Literal, Literal]) -> None:
        self._net = net
        self._known = dict(replaced)
        self._changed = sum(1 << each for each in replaced)

    def of(self, literal: Literal) -> Literal:
        net = self._net
        number = abs(literal)
        if not net.reads[number] & self._changed:
            return literal
        if (new := self._known.get(number)) is None:
            gate = net.gates[number]
            if len(gate) == 3:
                new = net.both(self.of(gate[1]), self.of(gate[2]))
            else:
                args = [self.of(arg) for arg in gate[1:]]
                new = net.where(*args) if gate[0] == IF else net.all_of(args)
            self._known[number] = new
        return new if literal > 0 else -new
