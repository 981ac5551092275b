"""Emits the LLVM IR of the functions with which a search tests each new state. `native.py` compiles them.

    violated(state) -> mask
    violated_by_any(states) -> the union of the masks of eight consecutive states

A mask has a bit for each invariant, which is set if the invariant is false. After these it has a bit for each witness
(a condition that some run should reach), which is set if the witness is true.

Nearly always no bit is set, and testing eight states in SIMD lanes takes about as long as testing one state. So a
search calls `violated_by_any` first.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from llvmlite import ir

from tidegauge.checker.core.search.compile.builder import Builder
from tidegauge.checker.core.search.compile.expressions import WORD, Emitter, load_words, number_type, store_words, word
from tidegauge.checker.core.search.compile.lanes import load_lanes
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.model.language.expr import Expr, negate
from tidegauge.model.language.protocol import Protocol

NAME: Final = "violated"
NAME_OF_MANY: Final = "violated_by_any"

LANES: Final = 8
"""How many states are evaluated at once."""


def emit_predicates(module: ir.Module, protocol: Protocol, packing: Packing) -> None:
    """Add both functions to the module."""
    function_type = ir.FunctionType(WORD, [ir.PointerType()])
    violated_by_any = ir.Function(module, function_type, NAME_OF_MANY)
    violated = ir.Function(module, function_type, NAME)
    _emit_violated_by_any(violated_by_any, protocol, packing)
    _emit_violated(violated, violated_by_any, packing.words)


def _emit_violated_by_any(function: ir.Function, protocol: Protocol, packing: Packing) -> None:
    builder = Builder(function.append_basic_block("entry"))
    conditions = list(_iter_bit_conditions(protocol))
    lane_mask_type = ir.IntType(LANES)
    mask = word(0)
    words = words_of_many(builder, function.args[0], packing.words)
    # The emitter evaluates a condition on all eight packed states, and gives a bit for each. Read as one integer, those
    # bits are not zero if the condition is true in any state.
    emitter = Emitter(builder, packing, number_type(conditions), words)
    for bit, condition in enumerate(conditions):
        in_any_lane = builder.icmp_unsigned(
            "!=", builder.bitcast(emitter.value(condition), lane_mask_type), lane_mask_type(0)
        )
        mask = builder.or_(mask, builder.shl(builder.zext(in_any_lane, WORD), word(bit)))
    builder.ret(mask)


def words_of_many(builder: ir.IRBuilder, states: ir.Value, count: int) -> list[ir.Value]:
    """Load eight consecutive states, as a vector for each word with a lane for each state."""
    return load_lanes(builder, states, count, LANES)


def _emit_violated(function: ir.Function, violated_by_any: ir.Function, word_count: int) -> None:
    """Emit `violated`, which passes eight copies of the state to `violated_by_any`."""
    builder = Builder(function.append_basic_block("entry"))
    states = builder.alloca(WORD, LANES * word_count)
    words = load_words(builder, function.args[0], word_count)
    store_words(builder, states, words * LANES)
    builder.ret(builder.call(violated_by_any, [states]))


def _iter_bit_conditions(protocol: Protocol) -> Iterator[Expr]:
    """Yield the condition for each bit: the invariants negated, and then the witnesses."""
    yield from (negate(invariant.expr) for invariant in protocol.invariants)
    yield from (witness.expr for witness in protocol.witnesses)
