"""Emits the functions that test all predicates. Each has a bit, which is set for a false invariant or a true witness.

violated(state) -> mask
violated_by_any(states) -> the union of the masks of eight consecutive states

A search checks every new state, and nearly always no bit is set. Eight states at once, in the lanes of vectors, take
about as long as one.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from llvmlite import ir

from tidegauge.checker._core.compile.builder import Builder
from tidegauge.checker._core.compile.expressions import WORD, Emitter, load_words, number_type, store_words, word
from tidegauge.checker._core.compile.lanes import load_lanes
from tidegauge.checker._core.compile.packing import Packing
from tidegauge.model.language.expr import Expr, negate
from tidegauge.model.language.protocol import Protocol

NAME: Final = "violated"
NAME_OF_MANY: Final = "violated_by_any"

LANES: Final = 8
"""How many states are evaluated at once."""


def emit_predicates(module: ir.Module, protocol: Protocol, packing: Packing) -> None:
    """Add both functions to the module."""
    kind = ir.FunctionType(WORD, [ir.PointerType()])
    many = ir.Function(module, kind, NAME_OF_MANY)
    one = ir.Function(module, kind, NAME)
    _emit_many(many, protocol, packing)
    _emit_one(one, many, packing.words)


def _emit_many(function: ir.Function, protocol: Protocol, packing: Packing) -> None:
    """Emit `violated_by_any`."""
    builder = Builder(function.append_basic_block("entry"))
    conditions = list(_conditions(protocol))
    lanes = ir.IntType(LANES)
    mask = word(0)
    words = words_of_many(builder, function.args[0], packing.words)
    emitter = Emitter(builder, packing, number_type(conditions), words)
    for bit, condition in enumerate(conditions):
        in_any_lane = builder.icmp_unsigned("!=", builder.bitcast(emitter.value(condition), lanes), lanes(0))
        mask = builder.or_(mask, builder.shl(builder.zext(in_any_lane, WORD), word(bit)))
    builder.ret(mask)


def words_of_many(builder: ir.IRBuilder, states: ir.Value, count: int) -> list[ir.Value]:
    """Load eight consecutive states, as a vector for each word with a lane for each state."""
    return load_lanes(builder, states, count, LANES)


def _emit_one(function: ir.Function, many: ir.Function, count: int) -> None:
    """Emit `violated`, which passes eight copies of the state to `violated_by_any`."""
    builder = Builder(function.append_basic_block("entry"))
    states = builder.alloca(WORD, LANES * count)
    words = load_words(builder, function.args[0], count)
    store_words(builder, states, words * LANES)
    builder.ret(builder.call(many, [states]))


def _conditions(protocol: Protocol) -> Iterator[Expr]:
    """Yield the condition for each bit: the invariants negated, and then the witnesses."""
    yield from (negate(invariant.expr) for invariant in protocol.invariants)
    yield from (witness.expr for witness in protocol.witnesses)
