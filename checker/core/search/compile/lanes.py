"""Emits SIMD loads and stores of consecutive states, so that compiled code can work on several states at once.

Memory has the states one after the other, but SIMD code needs a vector for each word, with a lane for each state. For
states a, b, … of two words:

    in memory    a0 a1 b0 b1 …
    vectors      <a0 b0 …> and <a1 b1 …>

`predicates.py` uses this to test invariants, and `canonical.py` to apply symmetry reduction.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from typing import Final

from llvmlite import ir

from tidegauge.checker.core.search.compile.expressions import BIT, WORD, word

_ALIGNMENT: Final = 8  # bytes


def load_lanes(builder: ir.IRBuilder, states: ir.Value, count: int, lanes: int) -> list[ir.Value]:
    """Load `lanes` states of `count` words each, and return a vector for each word."""
    all_words = builder.load(states, typ=ir.VectorType(WORD, lanes * count), align=_ALIGNMENT)
    return [
        _shuffle_lanes(builder, all_words, all_words, range(word_index, lanes * count, count))
        for word_index in range(count)
    ]


def store_lanes(builder: ir.IRBuilder, states: ir.Value, words: Sequence[ir.Value]) -> None:
    """Store a vector for each word as consecutive states. This is the inverse of `load_lanes`."""
    lanes = words[0].type.count
    vectors = list(words)
    while len(vectors) > 1:  # a shuffle takes only two vectors, so they are joined in pairs
        # An odd vector out is paired with itself. The extra lanes are never picked below.
        if len(vectors) % 2:
            vectors.append(vectors[-1])
        pairs = zip(vectors[::2], vectors[1::2], strict=True)
        vectors = [
            _shuffle_lanes(builder, first_vector, second_vector, range(2 * first_vector.type.count))
            for first_vector, second_vector in pairs
        ]
    # `vectors[0]` now has all vectors end to end. Pick its lanes state by state.
    order = (word_index * lanes + lane for lane in range(lanes) for word_index in range(len(words)))
    builder.store(_shuffle_lanes(builder, vectors[0], vectors[0], order), states, align=_ALIGNMENT)


def _shuffle_lanes(
    builder: ir.IRBuilder, first_vector: ir.Value, second_vector: ir.Value, order: Iterable[int]
) -> ir.Value:
    """Return a vector of the lanes in `order`. The lanes of the second vector are numbered after those of the first."""
    indices = list(order)
    return builder.shuffle_vector(
        first_vector, second_vector, ir.Constant(ir.VectorType(ir.IntType(32), len(indices)), indices)
    )


@contextmanager
def each_lane(builder: ir.IRBuilder, condition: ir.Value) -> Iterator[ir.Value]:
    """Emit a loop over the lanes in which the condition is true. The `with` block emits its body, given the lane."""
    lane_mask = builder.zext(builder.bitcast(condition, ir.IntType(condition.type.count)), WORD)
    block_before = builder.block
    test_block, body_block, block_after = (builder.append_basic_block() for _ in range(3))
    builder.branch(test_block)
    builder.position_at_end(test_block)
    remaining_lanes = builder.phi(WORD)
    remaining_lanes.add_incoming(lane_mask, block_before)
    builder.cbranch(builder.icmp_unsigned("!=", remaining_lanes, word(0)), body_block, block_after)
    builder.position_at_end(body_block)
    # Take the lowest bit that is set, and clear it after the body.
    yield builder.cttz(remaining_lanes, BIT(1))  # counts trailing zeros; the flag promises that the word is not 0
    remaining_lanes.add_incoming(builder.and_(remaining_lanes, builder.sub(remaining_lanes, word(1))), builder.block)
    builder.branch(test_block)
    builder.position_at_end(block_after)
