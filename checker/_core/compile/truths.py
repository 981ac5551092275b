"""Emits `truths`, which evaluates many conditions on many states, and writes a bit for each pair.

    truths(states, count, bits, stride)

Byte i of a condition has states 8 * i to 8 * i + 7, the first in its lowest bit. Each condition's bytes begin `stride`
after those of the one before. The code takes eight states at a time, so the array must be padded to a multiple of
eight.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from llvmlite import ir

from tidegauge.checker._base.cache import Cache, code_hash
from tidegauge.checker._core.compile.expressions import WORD, Emitter, number_type, word
from tidegauge.checker._core.compile.loops import loop, state_at
from tidegauge.checker._core.compile.packing import Packing
from tidegauge.checker._core.compile.predicates import LANES, words_of_many
from tidegauge.checker._core.compile.tiers import object_for_scan
from tidegauge.checker._core.compile.toolchain import LoadedObject, load_object
from tidegauge.model.language.expr import Expr

CACHE_KIND: Final = "truths"
NAME: Final = "truths"

#: The type of a condition's value in all lanes: an integer with one bit for each state.
_LANE_MASK: Final = ir.IntType(LANES)


@dataclass(frozen=True, slots=True)
class NativeTruths:
    """The address of the function, callable as long as this object lives, and what a caller must know."""

    words: int
    conditions: int
    truths: int
    loaded: LoadedObject = field(repr=False)


def compile_truths(
    packing: Packing, conditions: Sequence[Expr], cache: Cache, stored: int | None = None
) -> NativeTruths:
    """Compile `truths` for these conditions. The code is not optimised for few `stored` states."""
    module = ir.Module(NAME)
    _emit(module, packing, conditions)
    text = str(module)
    content = object_for_scan(cache, CACHE_KIND, (text, code_hash(__name__)), text, stored)
    loaded = load_object(content, [NAME])
    return NativeTruths(packing.words, len(conditions), loaded.addresses[NAME], loaded)


def _emit(module: ir.Module, packing: Packing, conditions: Sequence[Expr]) -> None:
    arguments = [ir.PointerType(), WORD, ir.PointerType(), WORD]
    function = ir.Function(module, ir.FunctionType(ir.VoidType(), arguments), NAME)
    states, _, bits, stride = function.args

    def body(builder: ir.IRBuilder, index: ir.Value) -> None:
        words = words_of_many(builder, state_at(builder, states, index, packing.words), packing.words)
        emitter = Emitter(builder, packing, number_type(conditions), words)
        place = builder.udiv(index, word(LANES))
        for condition in conditions:
            truths = builder.bitcast(emitter.value(condition), _LANE_MASK)
            builder.store(truths, builder.gep(bits, [place], source_etype=_LANE_MASK))
            place = builder.add(place, stride)

    loop(function, LANES, body)
