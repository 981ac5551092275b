"""Emits the functions that count coverage over stored states.

coverage(states, count, counters)    adds to the counters of `tidegauge.checker._core.results.coverage.coverage_of`
swap_0(states, count), swap_1, …     swap two members in each of the states, to go through their orbits

For each action, `coverage` counts where it is enabled, where each conjunct of its guard is false, and where that
conjunct alone blocks it. A *choice* is a call of `where` in the action, whose two outcomes are counted too.

Under symmetry, a stored state stands for its *orbit*: all its permutations. The caller visits those by swaps.

`coverage` takes eight states at a time, in the lanes of vectors, so the value of a condition is eight bits. Unused
lanes at the end are masked, but still read: the array must be padded to a multiple of eight.
"""

from __future__ import annotations

import time
from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import reduce
from itertools import chain
from math import factorial, prod
from typing import Final

from llvmlite import ir

from tidegauge.checker._base.cache import Cache, code_hash
from tidegauge.checker._core.compile.expressions import WORD, Emitter, load_words, number_type, store_words, word
from tidegauge.checker._core.compile.loops import loop, state_at
from tidegauge.checker._core.compile.orbits import Orbits, Swap
from tidegauge.checker._core.compile.packing import Packing
from tidegauge.checker._core.compile.predicates import LANES, words_of_many
from tidegauge.checker._core.compile.swaps import SwapWriter
from tidegauge.checker._core.compile.tiers import object_for_scan
from tidegauge.checker._core.compile.toolchain import LoadedObject, load_object
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.results.coverage import ActionGuards
from tidegauge.model.language.expr import Expr

CACHE_KIND: Final = "coverage"
NAME: Final = "coverage"

#: The type of a condition's value in all lanes: an integer with one bit for each state.
_LANE_MASK: Final = ir.IntType(LANES)


@dataclass(frozen=True, slots=True)
class NativeCoverage:
    """The addresses of the functions, which are callable as long as this object lives.

    `swaps` has, for each component of the group, the swaps of its consecutive members. `seconds` is the time that
    compiling or loading took.
    """

    words: int
    count: int
    swaps: tuple[tuple[int, ...], ...]
    seconds: float
    loaded: LoadedObject = field(repr=False)


def compile_coverage(
    packing: Packing, guards: Sequence[ActionGuards], group: Group, cache: Cache, stored: int | None = None
) -> NativeCoverage:
    """Compile the counting function and the group's swaps. The code is not optimised for few `stored` states."""
    start = time.perf_counter()
    # Each component of the group has its `own` list of swaps, which is one shorter than its list of members.
    swaps = [sorting.swaps for sorting in Orbits(packing, group).sortings]
    names = [[f"swap_{part}_{number}" for number in range(len(own))] for part, own in enumerate(swaps)]
    flat = list(chain(*names))
    text = _source(packing, guards, dict(zip(flat, chain(*swaps), strict=True)))
    # The code sees every permutation of each stored state.
    images = None if stored is None else stored * prod(factorial(len(own) + 1) for own in swaps)
    content = object_for_scan(cache, CACHE_KIND, (text, code_hash(__name__)), text, images)
    loaded = load_object(content, [NAME, *flat])
    addresses = tuple(tuple(loaded.addresses[name] for name in own) for own in names)
    return NativeCoverage(packing.words, loaded.addresses[NAME], addresses, time.perf_counter() - start, loaded)


def _source(packing: Packing, guards: Sequence[ActionGuards], swaps: dict[str, Swap]) -> str:
    module = ir.Module("coverage")
    _emit_count(module, packing, guards)
    for name, swap in swaps.items():
        _emit_swap(module, name, swap, packing.words)
    return str(module)


def _emit_swap(module: ir.Module, name: str, swap: Swap, words: int) -> None:
    function = ir.Function(module, ir.FunctionType(ir.VoidType(), [ir.PointerType(), WORD]), name)

    def body(builder: ir.IRBuilder, index: ir.Value) -> None:
        place = state_at(builder, function.args[0], index, words)
        store_words(builder, place, SwapWriter(builder).swapped(load_words(builder, place, words), swap))

    loop(function, 1, body)


def _emit_count(module: ir.Module, packing: Packing, guards: Sequence[ActionGuards]) -> None:
    arguments = [ir.PointerType(), WORD, ir.PointerType()]
    function = ir.Function(module, ir.FunctionType(ir.VoidType(), arguments), NAME)
    states, count, counters = function.args

    def body(builder: ir.IRBuilder, index: ir.Value) -> None:
        words = words_of_many(builder, state_at(builder, states, index, packing.words), packing.words)
        roots = [expr for action in guards for step in action.steps for expr in step.values()]
        roots += [expr for action in guards for step in action.chosen for exprs in step.values() for expr in exprs]
        emitter = Emitter(builder, packing, number_type(roots), words)
        _Count(builder, emitter, _lanes_in_use(builder, index, count), counters).emit(guards)

    loop(function, LANES, body)


def _lanes_in_use(builder: ir.IRBuilder, index: ir.Value, count: ir.Value) -> ir.Value:
    """A bit for each of the eight states from `index` on that is below `count`."""
    left = builder.sub(count, index)
    low_bits = builder.sub(builder.shl(word(1), left), word(1))
    all_of_them = builder.icmp_unsigned(">=", left, word(LANES))
    return builder.trunc(builder.select(all_of_them, word((1 << LANES) - 1), low_bits), _LANE_MASK)


class _Count:
    """Adds the counts of eight states to the counters."""

    def __init__(self, builder: ir.IRBuilder, emitter: Emitter, lanes: ir.Value, counters: ir.Value) -> None:
        self.builder = builder
        self.emitter = emitter
        self.lanes = lanes
        self.counters = counters
        self.next = 0  # the index of the next counter

    def emit(self, guards: Sequence[ActionGuards]) -> None:
        for each in guards:
            self._action(each)

    def _action(self, guards: ActionGuards) -> None:
        """Emit the counts of one action, in the order in which `coverage_of` reads them."""
        build = self.builder
        enabled: list[ir.Value] = []
        # For each conjunct, a mask for each step: the states in which it is false, and in which no other one is.
        false: list[list[ir.Value]] = [[] for _ in guards.conjuncts]
        alone: list[list[ir.Value]] = [[] for _ in guards.conjuncts]
        for step in guards.steps:
            truths = {number: self._truth(expr) for number, expr in step.items()}
            all_true, one_false = self._all_and_all_but_one(list(truths.values()))
            enabled.append(all_true)
            for number, true in truths.items():
                untrue = build.not_(true)
                false[number].append(build.and_(self.lanes, untrue))
                alone[number].append(build.and_(one_false, untrue))
        in_any_step = []
        if enabled:
            in_any_step.append(reduce(build.or_, enabled))
        self._add(in_any_step)
        self._add(enabled)
        self._add_pairs(false, alone)
        self._choices(guards, enabled)

    def _choices(self, guards: ActionGuards, enabled: Sequence[ir.Value]) -> None:
        """Count how often each choice is true, and how often false, where its step is enabled."""
        true: list[list[ir.Value]] = [[] for _ in guards.choices]
        false: list[list[ir.Value]] = [[] for _ in guards.choices]
        for is_enabled, chosen in zip(enabled, guards.chosen, strict=True):
            for number, exprs in chosen.items():
                truths = [self._truth(expr) for expr in exprs]
                true[number] += [self.builder.and_(is_enabled, truth) for truth in truths]
                false[number] += [self.builder.and_(is_enabled, self.builder.not_(truth)) for truth in truths]
        self._add_pairs(true, false)

    def _truth(self, expr: Expr) -> ir.Value:
        """The value of a condition, as a bit for each state."""
        return self.builder.bitcast(self.emitter.value(expr), _LANE_MASK)

    def _all_and_all_but_one(self, truths: Sequence[ir.Value]) -> tuple[ir.Value, ir.Value]:
        """The states in which all conditions are true, and those in which exactly one is false."""
        build = self.builder
        all_true = self.lanes
        one_false = _LANE_MASK(0)
        for true in truths:
            newly = build.and_(all_true, build.not_(true))
            one_false = build.or_(build.and_(one_false, true), newly)
            all_true = build.and_(all_true, true)
        return all_true, one_false

    def _add_pairs(self, firsts: list[list[ir.Value]], seconds: list[list[ir.Value]]) -> None:
        """Emit two counters for each conjunct or choice: one for its entry in each list."""
        for first, second in zip(firsts, seconds, strict=True):
            self._add(first)
            self._add(second)

    def _add(self, bits: Sequence[ir.Value]) -> None:
        """Add the number of bits that are set in these values to the next counter."""
        counts = (self.builder.zext(self.builder.ctpop(each), WORD) for each in bits)
        number = reduce(self.builder.add, counts, word(0))
        place = self.builder.gep(self.counters, [word(self.next)], source_etype=WORD)
        self.builder.store(self.builder.add(self.builder.load(place, typ=WORD), number), place)
        self.next += 1
