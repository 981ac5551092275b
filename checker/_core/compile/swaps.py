"""Emits the code that swaps two members of a scalarset in a packed state, as `orbits.py` has planned it.

To swap replicas A and B takes two things. Their blocks of bits change places (`_exchange`). And each *field*, which is
a cell that names a replica, such as a leader, turns from A to B or from B to A (`_renamed`). All fields of one word are
handled at once: a word with just the lowest bit of some fields set stands for the set of those fields.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce

from llvmlite import ir

from tidegauge.checker._core.compile.expressions import constant, joined, move
from tidegauge.checker._core.compile.orbits import Exchange, Fields, Sorting, Swap


def differing(builder: ir.IRBuilder, value: ir.Value, fields: Fields, member: int) -> ir.Value:
    """A word in which the lowest bit of each field is set if that field does not name the member."""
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
        result = list(words)
        for last in range(len(keys) - 1, 0, -1):
            for place in range(last):
                result = self._sort_two(result, sorting.swaps[place], keys, place)
        return result

    def _sort_two(self, words: Sequence[ir.Value], swap: Swap, keys: list[ir.Value], place: int) -> list[ir.Value]:
        """Swap the members at `place` and the next place, and their keys, if they are out of order."""
        build = self.builder
        before = build.block
        one, other = keys[place : place + 2]
        greater = build.icmp_unsigned(">", one, other)
        if isinstance(one.type, ir.VectorType):
            keys[place : place + 2] = build.select(greater, other, one), build.select(greater, one, other)
            return [build.select(greater, *pair) for pair in zip(self.swapped(words, swap), words, strict=True)]
        wrong, right = (build.append_basic_block(name) for name in ("wrong", "right"))
        build.cbranch(greater, wrong, right)
        build.position_at_end(wrong)
        swapped = self.swapped(words, swap)
        build.branch(right)
        build.position_at_end(right)
        keys[place : place + 2] = [
            joined(build, {before: one, wrong: other}),
            joined(build, {before: other, wrong: one}),
        ]
        pairs = zip(words, swapped, strict=True)
        return [joined(build, {before: old, wrong: new}) for old, new in pairs]

    def changes_any(self, words: Sequence[ir.Value], swaps: Sequence[Swap], ties: Sequence[ir.Value]) -> ir.Value:
        """Whether the swap of some tied neighbours changes the state. `ties` has a bit for each swap."""
        build = self.builder
        changes = []
        for swap, tie in zip(swaps, ties, strict=True):
            difference = reduce(build.or_, map(build.xor, words, self.swapped(words, swap)))
            changes.append(build.and_(tie, build.icmp_unsigned("!=", difference, constant(difference.type, 0))))
        return reduce(build.or_, changes)

    def swapped(self, words: Sequence[ir.Value], swap: Swap) -> list[ir.Value]:
        """The words of the state after the swap."""
        result = list(words)
        for exchange in swap.exchanges:
            self._exchange(result, exchange)
        for fields in swap.names:
            result[fields.word] = self._renamed(result[fields.word], fields, swap)
        return result

    def _exchange(self, words: list[ir.Value], exchange: Exchange) -> None:
        """Exchange two runs of bits in place, by XOR with their difference."""
        build = self.builder
        distance = exchange.distance
        moved = move(build, words[exchange.lower], distance)
        difference = build.and_(build.xor(moved, words[exchange.upper]), constant(moved.type, exchange.mask))
        words[exchange.upper] = build.xor(words[exchange.upper], difference)
        words[exchange.lower] = build.xor(words[exchange.lower], move(build, difference, -distance))

    def _renamed(self, value: ir.Value, fields: Fields, swap: Swap) -> ir.Value:
        """The word in which each field that named one of the two members names the other."""
        build = self.builder
        neither = reduce(build.and_, (differing(build, value, fields, member) for member in (swap.one, swap.other)))
        either = build.xor(neither, constant(value.type, fields.lowest))
        # Flipping the bits in which the two codes differ turns each into the other.
        change = (swap.one - fields.low) ^ (swap.other - fields.low)
        flips = (move(build, either, bit) for bit in range(fields.bits) if (change >> bit) & 1)
        return reduce(build.xor, flips, value)
