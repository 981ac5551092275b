"""The kernel of the released `search_loop.beam_loop`: one level of a beam search. The checker no longer uses it."""

from __future__ import annotations

from typing import Any, NamedTuple

import numpy as np

from tidegauge.checker._core.compile.translator.functions import kernel, part, text_of
from tidegauge.checker._core.explore.kernels.intrinsics import call_expand, call_violated, lowest, read, read_16, write
from tidegauge.checker._core.explore.kernels.kernels import EMPTY, ONE

_TWO, _WORD_BITS = np.uint64(2), np.uint64(64)


class Level(NamedTuple):
    """What the kernel takes: two functions, the width of a state, a mask of the invariants, and addresses."""

    expand: int
    violated: int
    words: int
    invariants: Any
    allowed: int
    seen: int
    successors: int
    steps: int
    rows: int
    parents: int


@part
def _is_novel(level: Any, parent: Any, successor: Any) -> Any:
    """For each bit and value, `seen` has the bits that were 1 beside it, then those that were 0. Only the bits that the
    step changes are looked up."""
    words, new = np.uint64(level.words), EMPTY
    for word in range(words):
        own = read(level.successors, successor + np.uint64(word))
        changed = own ^ read(level.parents, parent + np.uint64(word))
        while changed != EMPTY:
            bit = lowest(changed)
            ones = ((np.uint64(word) * _WORD_BITS + bit) * _TWO + (own >> bit & ONE)) * _TWO * words
            for each in range(words):
                other = np.uint64(each)
                bits = read(level.successors, successor + other)
                were_one, were_zero = read(level.seen, ones + other), read(level.seen, ones + words + other)
                new |= bits & ~were_one | ~bits & ~were_zero
                write(level.seen, ones + other, were_one | bits)
                write(level.seen, ones + words + other, were_zero | ~bits)
            changed &= changed - ONE
    return new != EMPTY


@kernel
def advance(level: Any, count: Any, room: Any) -> Any:
    """Expand this many parents. Returns the number of rows kept, negated if the last one violates an invariant. A row
    is a state, its parent and the step. A state in which a step leaves its domain has no successors here."""
    words, kept = np.uint64(level.words), 0
    for parent in range(count):
        address = level.parents + 8 * level.words * parent
        for each in range(call_expand(level.expand, address, level.successors, level.steps)):
            step, successor = np.uint64(read_16(level.steps, np.uint64(each))), np.uint64(each) * words
            if read(level.allowed, step) == EMPTY:
                continue
            is_violated = call_violated(level.violated, level.successors, successor) & level.invariants != EMPTY
            if is_violated or (kept < room and _is_novel(level, np.uint64(parent) * words, successor)):
                row = np.uint64(kept) * (words + _TWO)
                for word in range(words):
                    write(level.rows, row + np.uint64(word), read(level.successors, successor + np.uint64(word)))
                write(level.rows, row + words, np.uint64(parent))
                write(level.rows, row + words + ONE, step)
                kept += 1
                if is_violated:
                    return -kept
    return kept


def source(_words: int) -> str:
    """The kernel in LLVM IR. It serves states of any width, and so is compiled only once."""
    return text_of({advance: (Level(0, 0, 0, EMPTY, 0, 0, 0, 0, 0, 0), 0, 0)})
