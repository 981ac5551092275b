"""Compiles `truths`, which evaluates many conditions on many packed states, and writes a bit for each pair.

    truths(states, count, bits, stride)

Liveness checking (`progress/stored.py`) uses it to find, for example, all stored states that satisfy a goal.

`bits` has a row of `stride` bytes for each condition. Byte i of a row covers the states 8 * i to 8 * i + 7, the first
in its lowest bit. The code takes eight states at a time in SIMD lanes, so the array of states must be padded to a
multiple of eight.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from llvmlite import ir

from tidegauge.checker.base.cache import Cache, code_hash
from tidegauge.checker.core.search.compile.expressions import WORD, Emitter, number_type, word
from tidegauge.checker.core.search.compile.loops import loop, state_at
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.predicates import LANES, words_of_many
from tidegauge.checker.core.search.compile.tiers import object_for_scan
from tidegauge.checker.core.search.compile.toolchain import LoadedObject, load_object
from tidegauge.model.language.expr import Expr

CACHE_KIND: Final = "truths"
NAME: Final = "truths"

#: The type of a condition's value in all lanes: an integer with one bit for each state.
_LANE_MASK: Final = ir.IntType(LANES)


@dataclass(frozen=True, slots=True)
class NativeTruths:
    """The address `truths`, which is callable while this object lives, with the counts of a state's words and
    conditions.
    """

    words: int
    conditions: int
    truths: int
    loaded: LoadedObject = field(repr=False)


def compile_truths(
    packing: Packing, conditions: Sequence[Expr], cache: Cache, stored: int | None = None
) -> NativeTruths:
    """Compile `truths` for these conditions. If the number of `stored` states is small, skip optimisation."""
    module = ir.Module(NAME)
    _emit_truths(module, packing, conditions)
    ir_text = str(module)
    # The machine code is cached under the IR and the hash of the compiler's own source.
    object_file = object_for_scan(cache, CACHE_KIND, (ir_text, code_hash(__name__)), ir_text, stored)
    loaded = load_object(object_file, [NAME])
    return NativeTruths(packing.words, len(conditions), loaded.addresses[NAME], loaded)


def _emit_truths(module: ir.Module, packing: Packing, conditions: Sequence[Expr]) -> None:
    argument_types = [ir.PointerType(), WORD, ir.PointerType(), WORD]
    function = ir.Function(module, ir.FunctionType(ir.VoidType(), argument_types), NAME)
    states, _, bits, stride = function.args

    def emit_body(builder: ir.IRBuilder, index: ir.Value) -> None:
        words = words_of_many(builder, state_at(builder, states, index, packing.words), packing.words)
        # The emitter unpacks variables from the words as `packing` lays them out, and gives a bit for each lane.
        emitter = Emitter(builder, packing, number_type(conditions), words)
        byte_offset = builder.udiv(index, word(LANES))
        for condition in conditions:
            truths = builder.bitcast(emitter.value(condition), _LANE_MASK)
            builder.store(truths, builder.gep(bits, [byte_offset], source_etype=_LANE_MASK))
            byte_offset = builder.add(byte_offset, stride)

    # `loop` repeats the body for the indices 0, 8, 16 and so on, up to the argument `count`.
    loop(function, LANES, emit_body)
