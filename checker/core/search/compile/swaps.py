"""Emits the LLVM IR that swaps and sorts interchangeable members, such as replicas, in a packed state.

Symmetry reduction (`canonical.py`) uses this, with the masks and shifts that `orbits.py` has planned. Swapping replicas
A and B takes two things. Their blocks of bits change places. And each bit field that names a replica, such as the
leader, turns from A to B or from B to A.

All such fields of one word are handled at once. A set of fields is written as a word in which the lowest bit of each of
these fields is set.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce

from llvmlite import ir

from tidegauge.checker.core.search.compile.builder import constant
from tidegauge.checker.core.search.compile.expressions import joined, move
from tidegauge.checker.core.search.compile.orbits import Exchange, Fields, Sorting, Swap


def differing(builder: ir.IRBuilder, value: ir.Value, fields: Fields, member: int) -> ir.Value:
    """Return a word in which the lowest bit of each field is set if that field does not name the member."""
    # `filled` has the member's code in every field. `move` shifts left, or right for a negative distance.
    difference = builder.xor(value, constant(value.type, fields.filled(member)))
    # A field differs if any of its bits does, so OR them all into its lowest one.
    any_bit = difference
    for bit in range(1, fields.bits):
        any_bit = builder.or_(any_bit, move(builder, difference, -bit))
    return builder.and_(any_bit, constant(value.type, fields.lowest))


class SwapWriter:
    """Writes swaps of two members."""

    def __init__(self, builder: ir.IRBuilder) -> None:
        self.builder = builder

    def sort(self, words: Sequence[ir.Value], sorting: Sorting, keys: list[ir.Value]) -> list[ir.Value]:
        """Emit an unrolled bubble sort of the members, and return the sorted state. `keys` is sorted in place.

        In scalar code each swap is behind a branch. A search expands sorted states, and a step changes only one or two
        members, so the branches are predicted well. Masked swaps would always wait for one another, but vector code has
        no other way.
        """
        new_words = list(words)
        for last in range(len(keys) - 1, 0, -1):
            for index in range(last):
                new_words = self._compare_and_swap(new_words, sorting.swaps[index], keys, index)
        return new_words

    def _compare_and_swap(
        self, words: Sequence[ir.Value], swap: Swap, keys: list[ir.Value], index: int
    ) -> list[ir.Value]:
        """Swap the members at `index` and `index + 1`, and their keys, if they are out of order."""
        builder = self.builder
        block_before = builder.block
        left_key, right_key = keys[index : index + 2]
        is_out_of_order = builder.icmp_unsigned(">", left_key, right_key)
        if isinstance(left_key.type, ir.VectorType):
            keys[index : index + 2] = (
                builder.select(is_out_of_order, right_key, left_key),
                builder.select(is_out_of_order, left_key, right_key),
            )
            return [
                builder.select(is_out_of_order, *pair) for pair in zip(self.swapped(words, swap), words, strict=True)
            ]
        swap_block, block_after = (builder.append_basic_block(name) for name in ("wrong", "right"))
        builder.cbranch(is_out_of_order, swap_block, block_after)
        builder.position_at_end(swap_block)
        swapped_words = self.swapped(words, swap)
        builder.branch(block_after)
        builder.position_at_end(block_after)
        # `joined` is a phi node: it takes the value that belongs to the block from which control came.
        keys[index : index + 2] = [
            joined(builder, {block_before: left_key, swap_block: right_key}),
            joined(builder, {block_before: right_key, swap_block: left_key}),
        ]
        pairs = zip(words, swapped_words, strict=True)
        return [joined(builder, {block_before: old, swap_block: new}) for old, new in pairs]

    def changes_any(self, words: Sequence[ir.Value], swaps: Sequence[Swap], ties: Sequence[ir.Value]) -> ir.Value:
        """Emit whether swapping some neighbours with equal keys changes the state. `ties` has a bit for each swap."""
        builder = self.builder
        changes = []
        for swap, tie in zip(swaps, ties, strict=True):
            difference = reduce(builder.or_, map(builder.xor, words, self.swapped(words, swap)))
            changes.append(builder.and_(tie, builder.icmp_unsigned("!=", difference, constant(difference.type, 0))))
        return reduce(builder.or_, changes)

    def swapped(self, words: Sequence[ir.Value], swap: Swap) -> list[ir.Value]:
        """Return the words of the state after the swap."""
        new_words = list(words)
        for exchange in swap.exchanges:
            self._exchange_bits(new_words, exchange)
        for fields in swap.names:
            new_words[fields.word] = self._swap_names(new_words[fields.word], fields, swap)
        return new_words

    def _exchange_bits(self, words: list[ir.Value], exchange: Exchange) -> None:
        """Exchange two runs of bits in place, by XOR with their difference."""
        builder = self.builder
        distance = exchange.distance
        # Shift the `lower` word so that its run lines up with the run that `mask` selects in the `upper` word.
        shifted_word = move(builder, words[exchange.lower], distance)
        difference = builder.and_(
            builder.xor(shifted_word, words[exchange.upper]), constant(shifted_word.type, exchange.mask)
        )
        words[exchange.upper] = builder.xor(words[exchange.upper], difference)
        words[exchange.lower] = builder.xor(words[exchange.lower], move(builder, difference, -distance))

    def _swap_names(self, value: ir.Value, fields: Fields, swap: Swap) -> ir.Value:
        """Return the word in which each field that named one of the two members names the other member."""
        builder = self.builder
        names_neither = reduce(
            builder.and_, (differing(builder, value, fields, member) for member in (swap.one, swap.other))
        )
        names_either = builder.xor(names_neither, constant(value.type, fields.lowest))
        # A field stores a member's number minus `low`. Flipping the bits in which the two codes differ turns each code
        # into the other.
        code_difference = (swap.one - fields.low) ^ (swap.other - fields.low)
        flips = (move(builder, names_either, bit) for bit in range(fields.bits) if (code_difference >> bit) & 1)
        return reduce(builder.xor, flips, value)
