"""Compiles the functions that count, over a search's stored states, how often actions are enabled and what blocks them.

    coverage(states, count, counters)    adds to the counters that `results.coverage.coverage_of` reads
    swap_0_0(states, count), …           each swaps two interchangeable members, such as replicas, in every state

For each action, `coverage` counts the states in which it is enabled, in which each conjunct of its guard is false, and
in which that conjunct alone blocks it. It also counts both outcomes of each choice, which is a conditional value
(`where`) in the action.

Under symmetry, a stored state stands for all its permutations. `explore/core/coverage_counts.py`, which runs the code,
uses the swaps to visit them.

`coverage` takes eight states at a time in SIMD lanes, so the value of a condition is eight bits. Unused lanes at the
end are masked, but still read, so the array must be padded to a multiple of eight states.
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

from tidegauge.checker.base.cache import Cache, code_hash
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.result.coverage import ActionGuards
from tidegauge.checker.core.search.compile.expressions import WORD, Emitter, load_words, number_type, store_words, word
from tidegauge.checker.core.search.compile.loops import loop, state_at
from tidegauge.checker.core.search.compile.orbits import Orbits, Swap
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.predicates import LANES, words_of_many
from tidegauge.checker.core.search.compile.swaps import SwapWriter
from tidegauge.checker.core.search.compile.tiers import object_for_scan
from tidegauge.checker.core.search.compile.toolchain import LoadedObject, load_object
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
    start_time = time.perf_counter()
    # A component of the group is a set of interchangeable members. With n members it has n - 1 swaps.
    swaps = [sorting.swaps for sorting in Orbits(packing, group).sortings]
    names = [
        [f"swap_{component}_{number}" for number in range(len(component_swaps))]
        for component, component_swaps in enumerate(swaps)
    ]
    all_names = list(chain(*names))
    ir_text = _build_ir(packing, guards, dict(zip(all_names, chain(*swaps), strict=True)))
    # The code sees every permutation of each stored state.
    permuted_states = (
        None if stored is None else stored * prod(factorial(len(component_swaps) + 1) for component_swaps in swaps)
    )
    object_file = object_for_scan(cache, CACHE_KIND, (ir_text, code_hash(__name__)), ir_text, permuted_states)
    loaded = load_object(object_file, [NAME, *all_names])
    addresses = tuple(tuple(loaded.addresses[name] for name in component_names) for component_names in names)
    return NativeCoverage(packing.words, loaded.addresses[NAME], addresses, time.perf_counter() - start_time, loaded)


def _build_ir(packing: Packing, guards: Sequence[ActionGuards], swaps: dict[str, Swap]) -> str:
    module = ir.Module("coverage")
    _emit_coverage_function(module, packing, guards)
    for name, swap in swaps.items():
        _emit_swap(module, name, swap, packing.words)
    return str(module)


def _emit_swap(module: ir.Module, name: str, swap: Swap, words: int) -> None:
    function = ir.Function(module, ir.FunctionType(ir.VoidType(), [ir.PointerType(), WORD]), name)

    def body(builder: ir.IRBuilder, index: ir.Value) -> None:
        address = state_at(builder, function.args[0], index, words)
        store_words(builder, address, SwapWriter(builder).swapped(load_words(builder, address, words), swap))

    loop(function, 1, body)


def _emit_coverage_function(module: ir.Module, packing: Packing, guards: Sequence[ActionGuards]) -> None:
    arguments = [ir.PointerType(), WORD, ir.PointerType()]
    function = ir.Function(module, ir.FunctionType(ir.VoidType(), arguments), NAME)
    states, count, counters = function.args

    def body(builder: ir.IRBuilder, index: ir.Value) -> None:
        words = words_of_many(builder, state_at(builder, states, index, packing.words), packing.words)
        # The `Emitter` turns expressions into IR. It needs an integer type that is wide enough for all conditions.
        roots = [expr for action in guards for step in action.steps for expr in step.values()]
        roots += [expr for action in guards for step in action.chosen for exprs in step.values() for expr in exprs]
        emitter = Emitter(builder, packing, number_type(roots), words)
        _CounterWriter(builder, emitter, _lanes_in_use(builder, index, count), counters).emit(guards)

    loop(function, LANES, body)


def _lanes_in_use(builder: ir.IRBuilder, index: ir.Value, count: ir.Value) -> ir.Value:
    """Return a mask with a bit for each of the eight states from `index` on that is below `count`."""
    remaining_states = builder.sub(count, index)
    low_bits = builder.sub(builder.shl(word(1), remaining_states), word(1))
    is_full_vector = builder.icmp_unsigned(">=", remaining_states, word(LANES))
    return builder.trunc(builder.select(is_full_vector, word((1 << LANES) - 1), low_bits), _LANE_MASK)


class _CounterWriter:
    """Emits the code that adds the counts of eight states to the counters."""

    def __init__(self, builder: ir.IRBuilder, emitter: Emitter, lanes: ir.Value, counters: ir.Value) -> None:
        self.builder = builder
        self.emitter = emitter
        self.used_lanes = lanes
        self.counters = counters
        self.next_counter = 0

    def emit(self, guards: Sequence[ActionGuards]) -> None:
        for action_guards in guards:
            self._count_action(action_guards)

    def _count_action(self, guards: ActionGuards) -> None:
        """Emit the counts of one action, in the order in which `coverage_of` reads them."""
        builder = self.builder
        enabled_masks: list[ir.Value] = []
        # For each conjunct, a mask for each step: the states in which it is false, and in which no other one is.
        false_masks: list[list[ir.Value]] = [[] for _ in guards.conjuncts]
        sole_blocker_masks: list[list[ir.Value]] = [[] for _ in guards.conjuncts]
        # A step is the action with concrete arguments. It maps the number of each conjunct to its expression.
        for step in guards.steps:
            truths = {number: self._emit_lane_mask(expr) for number, expr in step.items()}
            all_true, one_false = self._all_and_all_but_one(list(truths.values()))
            enabled_masks.append(all_true)
            for number, is_true in truths.items():
                is_false = builder.not_(is_true)
                false_masks[number].append(builder.and_(self.used_lanes, is_false))
                sole_blocker_masks[number].append(builder.and_(one_false, is_false))
        # The first counter has the states in which any step is enabled, and the second has all enabled steps.
        in_any_step = []
        if enabled_masks:
            in_any_step.append(reduce(builder.or_, enabled_masks))
        self._add_to_next_counter(in_any_step)
        self._add_to_next_counter(enabled_masks)
        self._add_pairs(false_masks, sole_blocker_masks)
        self._count_choices(guards, enabled_masks)

    def _count_choices(self, guards: ActionGuards, enabled_masks: Sequence[ir.Value]) -> None:
        """Count how often each choice is true, and how often false, where its step is enabled."""
        true_masks: list[list[ir.Value]] = [[] for _ in guards.choices]
        false_masks: list[list[ir.Value]] = [[] for _ in guards.choices]
        # `chosen` has each step's conditions by the number of their choice. A choice within a loop has several.
        for is_enabled, step_choices in zip(enabled_masks, guards.chosen, strict=True):
            for number, exprs in step_choices.items():
                truths = [self._emit_lane_mask(expr) for expr in exprs]
                true_masks[number] += [self.builder.and_(is_enabled, truth) for truth in truths]
                false_masks[number] += [self.builder.and_(is_enabled, self.builder.not_(truth)) for truth in truths]
        self._add_pairs(true_masks, false_masks)

    def _emit_lane_mask(self, expr: Expr) -> ir.Value:
        """Emit the value of a condition, as a bit for each state."""
        return self.builder.bitcast(self.emitter.value(expr), _LANE_MASK)

    def _all_and_all_but_one(self, truths: Sequence[ir.Value]) -> tuple[ir.Value, ir.Value]:
        """Return the mask of the states in which all conditions are true, and the mask in which exactly one is
        false.
        """
        builder = self.builder
        all_true = self.used_lanes
        one_false = _LANE_MASK(0)
        for is_true in truths:
            first_false = builder.and_(all_true, builder.not_(is_true))
            one_false = builder.or_(builder.and_(one_false, is_true), first_false)
            all_true = builder.and_(all_true, is_true)
        return all_true, one_false

    def _add_pairs(self, firsts: list[list[ir.Value]], seconds: list[list[ir.Value]]) -> None:
        """Emit two counters for each conjunct or choice: one for its entry in each list."""
        for first, second in zip(firsts, seconds, strict=True):
            self._add_to_next_counter(first)
            self._add_to_next_counter(second)

    def _add_to_next_counter(self, masks: Sequence[ir.Value]) -> None:
        """Add the number of set bits in these masks to the next counter."""
        counts = (self.builder.zext(self.builder.ctpop(mask), WORD) for mask in masks)
        total = reduce(self.builder.add, counts, word(0))
        address = self.builder.gep(self.counters, [word(self.next_counter)], source_etype=WORD)
        self.builder.store(self.builder.add(self.builder.load(address, typ=WORD), total), address)
        self.next_counter += 1
