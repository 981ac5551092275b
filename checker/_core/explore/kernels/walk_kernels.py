"""The inner loop of random walks (`core/random_walks.py`), which takes one randomly chosen enabled step after another.

A step is an action with concrete arguments. The action is chosen first, and then its arguments. Otherwise an action
with few steps, such as a crash, would hardly ever happen.

The random numbers depend only on the seed and the walk's number, and a choice does not depend on the order in which
compiled code tries steps. So a walk is the same on every host and thread, and can be repeated to see its steps.

`walks` has the settings, and `track` has one thread's current state and its counts. A state meets a predicate by
violating an invariant, or by satisfying a condition that is sought.

This code never runs as Python. The `@kernel` is translated to machine code, with each `@part` inlined. An array is an
address, so `read(a, i)` is `a[i]`. `EMPTY` and `ONE` are the unsigned 0 and 1.
"""

from __future__ import annotations

from typing import Any, Final

import numpy as np

from tidegauge.checker._core.compile.translator.functions import kernel, part, text_of
from tidegauge.checker._core.explore.core.arrays import AT_FAULT, BEFORE, ENDED, GONE, START, Track, Walks
from tidegauge.checker._core.explore.kernels.intrinsics import (
    call_expand,
    call_violated,
    lowest,
    read,
    read_16,
    write,
    write_16,
)
from tidegauge.checker._core.explore.kernels.kernels import EMPTY, HALF_BITS, LOW_HALF, ONE, copy_state, examples

# splitmix64 (Steele, Lea and Flood: Fast Splittable Pseudorandom Number Generators, 2014).
_INCREMENT: Final = np.uint64(0x9E3779B97F4A7C15)
_FIRST_FACTOR: Final = np.uint64(0xBF58476D1CE4E5B9)
_SECOND_FACTOR: Final = np.uint64(0x94D049BB133111EB)
_FIRST_SHIFT: Final = np.uint64(30)
_SECOND_SHIFT: Final = np.uint64(27)
_LAST_SHIFT: Final = np.uint64(31)

# Each draw has a salt of its own. That of step n is n + 1, at most 2**16. That of action n is (n + 2) * 2**16.
_ACTION_STRIDE: Final = np.uint64(2**16)
_ACTION_OFFSET: Final = np.uint64(2)
_ALL_ONES: Final = np.uint64(2**64 - 1)


@part
def _splitmix64(rng_state: Any) -> Any:
    mixed = rng_state + _INCREMENT
    mixed = (mixed ^ (mixed >> _FIRST_SHIFT)) * _FIRST_FACTOR
    mixed = (mixed ^ (mixed >> _SECOND_SHIFT)) * _SECOND_FACTOR
    return mixed ^ (mixed >> _LAST_SHIFT)


@part
def _choose_successor(walks: Any, track: Any, count: Any, rng_state: Any) -> Any:
    """Return the index of a randomly chosen successor, among `count`.

    Each action draws the high half of a random number, and each step the low half. The lowest number wins, so all
    enabled actions are equally likely, and so are the winner's enabled steps.
    """
    lowest_draw = _ALL_ONES
    chosen_index = EMPTY
    winning_step = _ALL_ONES
    for i in range(count):
        step = np.uint64(read_16(track.steps, i))
        action = np.uint64(read_16(walks.actions, step))
        high_half = _splitmix64(rng_state ^ ((action + _ACTION_OFFSET) * _ACTION_STRIDE)) & ~LOW_HALF
        low_half = _splitmix64(rng_state ^ (step + ONE)) >> HALF_BITS
        draw = high_half | low_half
        if draw < lowest_draw or (draw == lowest_draw and step < winning_step):
            lowest_draw = draw
            chosen_index = np.uint64(i)
            winning_step = step
    return chosen_index


@part
def _check_predicates(functions: Any, track: Any, walks: Any, walk_number: Any, depth: Any) -> Any:
    """Return the predicates that the current state meets. Record this walk for each that it meets in the fewest
    steps.
    """
    met_mask = call_violated(functions.violated, track.state, EMPTY) & walks.predicates
    remaining_mask = met_mask
    while remaining_mask != EMPTY:
        predicate = lowest(remaining_mask)
        if depth < read(track.shortest, predicate):
            write(track.shortest, predicate, depth)
            write(track.found, predicate, walk_number)
        remaining_mask &= remaining_mask - ONE  # clears the lowest bit
    return met_mask


@kernel
def walk(functions: Any, walks: Any, track: Any, first: Any, end: Any) -> Any:
    """Run the walks from `first` up to `end`, and return the number of the next one.

    It stops early at a walk with a model error, and after a walk that meets a predicate in the mask `stop`.

    The track's registers count the walks that were run (`GONE`), and those that ended with no step enabled (`ENDED`).
    `START` is the initial state of the last walk. After a model error, `AT_FAULT` is the faulty step plus one, and
    `BEFORE` the number of steps before it.
    """
    word_count = np.uint64(len(functions.width))
    max_depth = np.uint64(walks.most)
    for walk_number in range(first, end):
        number = np.uint64(walk_number)
        depth = EMPTY  # steps of this walk
        rng_state = _splitmix64(_splitmix64(np.uint64(walks.seed)) ^ number)
        # 32 random bits, scaled to the number of initial states.
        initial_index = ((rng_state >> HALF_BITS) * np.uint64(walks.starts)) >> HALF_BITS
        write(track.registers, START, initial_index)
        copy_state(walks.initial, initial_index * word_count, track.state, EMPTY, functions.width)
        met_mask = _check_predicates(functions, track, walks, number, depth)
        while depth < max_depth:
            # This writes all successors and their steps. It returns -(step + 1) if a step takes a value out of its
            # range.
            count = call_expand(functions.expand, track.state, track.successors, track.steps)
            if count < 0:
                write(track.registers, AT_FAULT, np.uint64(-count))
                write(track.registers, BEFORE, depth)
                return walk_number
            if count == 0:
                write(track.registers, ENDED, read(track.registers, ENDED) + ONE)
                break
            rng_state = _splitmix64(rng_state)
            chosen_index = _choose_successor(walks, track, count, rng_state)
            step = read_16(track.steps, chosen_index)
            copy_state(track.successors, chosen_index * word_count, track.state, EMPTY, functions.width)
            write_16(track.path, depth, step)
            write(track.taken, np.uint64(step), read(track.taken, np.uint64(step)) + ONE)
            depth += ONE
            met_mask |= _check_predicates(functions, track, walks, number, depth)
        write(track.registers, GONE, read(track.registers, GONE) + ONE)
        if (met_mask & walks.stop) != EMPTY:
            return walk_number + 1
    return end


def source(words: int) -> str:
    """Return the kernel's LLVM IR for states of this many words. The example arguments only give the types."""
    functions, *_ = examples(words)
    walks = Walks(0, 0, 0, 0, 0, EMPTY, EMPTY)
    return text_of({walk: (functions, walks, Track(*[0] * len(Track._fields)), 0, 0)})
