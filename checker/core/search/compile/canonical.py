"""Emits the LLVM IR of `canonical`, the function by which a search applies symmetry reduction.

States that differ only in the names of interchangeable members, such as the replicas, form an orbit. `canonical` maps
all states of an orbit to the same representative, so the search stores only that state. `native.py` asks for:

    canonical(state, out)            reads `state`, then writes `out`; they may be the same
    canonical_many(states, count)    the same for one or more consecutive states, in place

The representative is found in three steps:

    1. Give each member a key that does not depend on any member's name (planned in orbits.py).
    2. Sort the members by key, with swaps of neighbours.
    3. Where keys tie, try every order of the tied members and keep the smallest state (arrangements.py).
       This is skipped if no swap of tied neighbours changes the state, because then no order does.

Two states of one orbit have the same keys, in another order. After step 2 they differ at most in the order of tied
members, and after step 3 not at all. Keys that tie by chance only cost time.

The same Python emits scalar and SIMD code, depending on the types of the operands. SIMD code takes several states
through steps 1 and 2, one in each lane, and passes the few states that need step 3 to scalar code.

A reduced protocol also has rewrites, such as resetting a value that nothing will read. They are applied before step 1.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import reduce
from itertools import pairwise

from llvmlite import ir

from tidegauge.checker.core.search.compile.arrangements import Arrangements
from tidegauge.checker.core.search.compile.builder import Builder, constant
from tidegauge.checker.core.search.compile.expressions import WORD, joined, load_words, move, store_words
from tidegauge.checker.core.search.compile.lanes import each_lane, load_lanes, store_lanes
from tidegauge.checker.core.search.compile.loops import loop, state_at
from tidegauge.checker.core.search.compile.orbits import Counted, KeyWord, Naming, Orbits, Source, Swap
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.rewrites import emit_rewrites
from tidegauge.checker.core.search.compile.swaps import SwapWriter, differing
from tidegauge.checker.core.search.compile.tiers import CANONICAL_MANY, VECTOR_LANES
from tidegauge.model.language.protocol import Step

NAME = "canonical"

# Odd numbers without a pattern (fractional digits of the square roots of 2, 3, 5, 7 and 11). A key of several words is
# hashed by multiplying each word by a factor, and adding the products.
_HASH_FACTORS = (0x6A09E667F3BCC909, 0xBB67AE8584CAA73B, 0x3C6EF372FE94F82B, 0xA54FF53A5F1D36F1, 0x510E527FADE682D1)


def emit_representative(module: ir.Module, packing: Packing, orbits: Orbits | None, rewrites: Sequence[Step]) -> None:
    """Add `canonical` for a protocol that may be reduced: it applies the `rewrites` first, and may have no symmetry."""
    builder, state, out = _begin_function(module, NAME)
    words = emit_rewrites(builder, packing, load_words(builder, state, packing.words), rewrites)
    if orbits is None:
        store_words(builder, out, words)
        builder.ret_void()
    else:
        _emit_canonical_form(builder, orbits, words, out)


def emit_canonical_many_simd(
    module: ir.Module, packing: Packing, orbits: Orbits | None, rewrites: Sequence[Step]
) -> None:
    """Add `canonical_many` as vector code, after `emit_representative`."""
    function = _declare_canonical_many(module)
    word_count = packing.words
    # The scalar function that finishes a state whose order is still open.
    break_ties = module.get_global(NAME)
    if orbits is not None and rewrites:  # `canonical` would apply them a second time
        builder, state, out = _begin_function(module, "untie")
        _emit_canonical_form(builder, orbits, load_words(builder, state, word_count), out)
        break_ties = builder.function

    def emit_body(builder: ir.IRBuilder, index: ir.Value) -> None:
        # The function's arguments are the address of the states and their count.
        states = state_at(builder, function.args[0], index, word_count)
        words = emit_rewrites(builder, packing, load_lanes(builder, states, word_count, VECTOR_LANES), rewrites)
        if orbits is None:
            store_lanes(builder, states, words)
            return
        words, ties = _emit_sort_by_key(builder, orbits, words)
        store_lanes(builder, states, words)
        swaps = [swap for sorting in orbits.sortings for swap in sorting.swaps]
        with each_lane(builder, _emit_unresolved_lanes(builder, words, swaps, ties)) as lane:
            # The last vector may have lanes beyond the count.
            is_in_range = builder.icmp_unsigned("<", builder.add(index, lane), function.args[1])
            with builder.if_then(is_in_range):
                state = state_at(builder, states, lane, word_count)
                builder.call(break_ties, [state, state])

    loop(function, VECTOR_LANES, emit_body)


def _emit_unresolved_lanes(
    builder: ir.IRBuilder, words: Sequence[ir.Value], swaps: Sequence[Swap], ties: Sequence[ir.Value]
) -> ir.Value:
    """Return the lanes in which a swap of tied neighbours changes the state. Skip a swap that ties in no lane."""
    open_lanes = []
    lane_mask_type = ir.IntType(VECTOR_LANES)
    for swap, tie in zip(swaps, ties, strict=True):
        block_before = builder.block
        with builder.if_then(builder.icmp_unsigned("!=", builder.bitcast(tie, lane_mask_type), lane_mask_type(0))):
            changes_state = SwapWriter(builder).changes_any(words, [swap], [tie])
            block_inside = builder.block
        # Where the test was skipped, `tie` is false in every lane, and so is the result.
        open_lanes.append(joined(builder, {block_before: tie, block_inside: changes_state}))
    return reduce(builder.or_, open_lanes)


def emit_canonical_many_scalar(module: ir.Module, packing: Packing) -> None:
    """Add `canonical_many` as a loop over `canonical`, which takes no time to compile."""
    function = _declare_canonical_many(module)

    def emit_body(builder: ir.IRBuilder, index: ir.Value) -> None:
        state = state_at(builder, function.args[0], index, packing.words)
        builder.call(module.get_global(NAME), [state, state])

    loop(function, 1, emit_body)


def _declare_canonical_many(module: ir.Module) -> ir.Function:
    return ir.Function(module, ir.FunctionType(ir.VoidType(), [ir.PointerType(), WORD]), CANONICAL_MANY)


def _begin_function(module: ir.Module, name: str) -> tuple[ir.IRBuilder, ir.Value, ir.Value]:
    """Start a function that takes a state and an output address. Return its builder and these two arguments."""
    function = ir.Function(module, ir.FunctionType(ir.VoidType(), [ir.PointerType()] * 2), name)
    state, out = function.args
    return Builder(function.append_basic_block("entry")), state, out


def _emit_canonical_form(builder: ir.IRBuilder, orbits: Orbits, words: list[ir.Value], out: ir.Value) -> None:
    """Emit steps 1 to 3, and write the result to `out`."""
    words, ties = _emit_sort_by_key(builder, orbits, words)
    Arrangements(SwapWriter(builder), orbits.sortings, words).emit(ties, out)


def _emit_sort_by_key(
    builder: ir.IRBuilder, orbits: Orbits, words: list[ir.Value]
) -> tuple[list[ir.Value], list[ir.Value]]:
    """Emit steps 1 and 2. Return the words of the sorted state, and for each swap whether its members' keys tie."""
    ties: list[ir.Value] = []
    # All keys are computed before any swap, since they read the unsorted state.
    key_writer = KeyWriter(builder, orbits, words)
    # A sorting is the plan for one set of interchangeable members: each member's key, and the swaps of neighbours.
    keys_by_sorting = [(sorting, [key_writer.key(key) for key in sorting.keys]) for sorting in orbits.sortings]
    for sorting, key_values in keys_by_sorting:
        words = SwapWriter(builder).sort(words, sorting, key_values)
        # `sort` has also sorted `key_values` in place, so these are the keys of neighbours in the sorted state.
        ties += [builder.icmp_unsigned("==", *pair) for pair in pairwise(key_values)]
    return words, ties


class KeyWriter:
    """Emits the code that computes the members' sort keys from the packed `words` of a state.

    The key of replica A must stay the same if B and C exchange names. So it may be made of:

        the bits of A's own log                 copied from a word of the state
        whether the leader is A                 copied from a mask of the fields that name A (a `Naming`)
        how many others are in A's ISR          counted in a word of the state, since which ones depends on names
        how many others take A for the leader   counted in such a mask

    A `KeyWord` is the plan for 64 bits of the key. It lists the parts to copy (`gathered`) and those to count
    (`counted`). Each part is moved to its own bits of the key, a copy by its `distance` and a count by its `shift`.
    """

    def __init__(self, builder: ir.IRBuilder, orbits: Orbits, words: Sequence[ir.Value]) -> None:
        self.builder = builder
        self.orbits = orbits
        self.words = words
        self._namings: dict[Naming, ir.Value] = {}

    def key(self, parts: Sequence[KeyWord]) -> ir.Value:
        """Emit one member's key. A key of several words is hashed to a single word."""
        values = [self._emit_key_word(part) for part in parts]
        if not values:
            return self._word_constant(0)
        if len(values) == 1:
            return values[0]
        products = []
        for i, value in enumerate(values):
            factor = _HASH_FACTORS[i % len(_HASH_FACTORS)] + 2 * i  # odd, and different for each word
            products.append(self.builder.mul(value, self._word_constant(factor)))
        return reduce(self.builder.add, products)

    def _word_constant(self, value: int) -> ir.Value:
        return constant(self.words[0].type, value)

    def _emit_key_word(self, part: KeyWord) -> ir.Value:
        """Emit one word of a key, from bits that are copied from the state and from counts of set bits."""
        builder = self.builder
        copied_bits = [
            builder.and_(
                move(builder, self._get_source_word(bit_field.source), bit_field.distance),
                self._word_constant(bit_field.mask),
            )
            for bit_field in part.gathered
        ]
        counted = [move(builder, self._emit_bit_count(counted), counted.shift) for counted in part.counted]
        return reduce(builder.or_, [*copied_bits, *counted])

    def _emit_bit_count(self, counted: Counted) -> ir.Value:
        builder = self.builder
        bit_counts = (
            builder.ctpop(builder.and_(self._get_source_word(source), self._word_constant(mask)))
            for source, mask in counted.sources
        )
        return reduce(builder.add, bit_counts)

    def _get_source_word(self, source: Source) -> ir.Value:
        """Return the word that a part of a key reads: a word of the state, or a mask from `_emit_naming_mask`."""
        if not isinstance(source, Naming):
            return self.words[source]
        if source not in self._namings:
            self._namings[source] = self._emit_naming_mask(source)
        return self._namings[source]

    def _emit_naming_mask(self, naming: Naming) -> ir.Value:
        """Emit a word in which each field's lowest bit says whether it names the member, as in `leader == A`."""
        # Keep the fields that can have this value. The member -1 means none, and a field's smallest value, `low`, is
        # -1 only if it can be none.
        fields = [
            field
            for field in self.orbits.fields[naming.scalarset]
            if field.word == naming.word and field.low <= naming.member
        ]
        state_word = self.words[naming.word]
        # `differing` sets the lowest bit of each field that names anything else, so invert those bits.
        differing_masks = [differing(self.builder, state_word, field, naming.member) for field in fields]
        lowest_bit_of_each_field = sum(field.lowest for field in fields)
        return self.builder.xor(
            reduce(self.builder.or_, differing_masks), self._word_constant(lowest_bit_of_each_field)
        )
