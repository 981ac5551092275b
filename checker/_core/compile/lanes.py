"""Loads and stores consecutive states as vectors: one vector for each word, with a lane for each state.

Memory has the states one after the other. With two words to a state, it has `a0 a1 b0 b1 …`, and the vectors are `a0 b0
…` and `a1 b1 …`.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Final

from llvmlite import ir

from tidegauge.checker._core.compile.expressions import BIT, WORD, word

_ALIGNMENT: Final = 8  # bytes


def load_lanes(builder: ir.IRBuilder, states: ir.Value, count: int, lanes: int) -> list[ir.Value]:
    """Load `lanes` states of `count` words each, and return a vector for each word."""
    loaded = builder.load(states, typ=ir.VectorType(WORD, lanes * count), align=_ALIGNMENT)
    return [_picked(builder, loaded, loaded, range(number, lanes * count, count)) for number in range(count)]


def store_lanes(builder: ir.IRBuilder, states: ir.Value, words: Sequence[ir.Value]) -> None:
    """The inverse of `load_lanes`."""
    lanes = words[0].type.count
    parts = list(words)
    while len(parts) > 1:  # a shuffle takes only two vectors, so they are joined in pairs
        if len(parts) % 2:
            parts.append(parts[-1])
        pairs = zip(parts[::2], parts[1::2], strict=True)
        parts = [_picked(builder, one, other, range(2 * one.type.count)) for one, other in pairs]
    # `parts[0]` now has all vectors end to end. Pick its lanes state by state.
    order = (number * lanes + lane for lane in range(lanes) for number in range(len(words)))
    builder.store(_picked(builder, parts[0], parts[0], order), states, align=_ALIGNMENT)


def _picked(builder: ir.IRBuilder, one: ir.Value, other: ir.Value, order: Iterable[int]) -> ir.Value:
    """A vector of the lanes with these numbers, where those of `other` follow those of `one`."""
    places = list(order)
    return builder.shuffle_vector(one, other, ir.Constant(ir.VectorType(ir.IntType(32), len(places)), places))


@contextmanager
def each_lane(builder: ir.IRBuilder, condition: ir.Value) -> Iterator[ir.Value]:
    """Emit a loop over the lanes in which the condition is true. The `with` block emits its body, given the lane."""
    bits = builder.zext(builder.bitcast(condition, ir.IntType(condition.type.count)), WORD)
    before = builder.block
    test, inside, after = (builder.append_basic_block() for _ in range(3))
    builder.branch(test)
    builder.position_at_end(test)
    remaining = builder.phi(WORD)
    remaining.add_incoming(bits, before)
    builder.cbranch(builder.icmp_unsigned("!=", remaining, word(0)), inside, after)
    builder.position_at_end(inside)
    # Take the lowest bit that is set, and clear it after the body.
    yield builder.cttz(remaining, BIT(1))  # counts trailing zeros; the flag promises that the word is not 0
    remaining.add_incoming(builder.and_(remaining, builder.sub(remaining, word(1))), builder.block)
    builder.branch(test)
    builder.position_at_end(after)
