"""Compiled functions as Python functions of states: for inspecting single states, not for searching."""

from __future__ import annotations

import ctypes
from collections.abc import Callable

from tidegauge.checker._core.compile.native import NativeProtocol
from tidegauge.checker._core.compile.packing import Words

EXPAND = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p, ctypes.c_void_p, ctypes.c_void_p)
_VIOLATED = ctypes.CFUNCTYPE(ctypes.c_uint64, ctypes.c_void_p)
_CANONICAL = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_void_p)


def representative_of(native: NativeProtocol) -> Callable[[Words], Words]:
    """The function that turns a packed state into the one that the search stores for its orbit."""
    if not native.canonical:
        return lambda state: state
    canonical = _CANONICAL(native.canonical)
    words = ctypes.c_uint64 * native.words

    def representative(state: Words) -> Words:
        packed = words(*state)
        canonical(packed, packed)
        assert native.loaded is not None  # keeps the code alive as long as this function
        return tuple(packed)

    return representative


def successors_of(native: NativeProtocol) -> Callable[[Words], list[Words]]:
    """A function that returns a packed state's successors, one for each enabled step, without canonicalising them.

    It is meant for states that a search has already expanded: after a model error it returns nothing.
    """
    expand = EXPAND(native.expand)
    words = native.words
    room = native.max_successors
    packed = ctypes.c_uint64 * words
    after = (ctypes.c_uint64 * (words * room))()
    steps = (ctypes.c_uint16 * room)()

    def successors(state: Words) -> list[Words]:
        count = expand(packed(*state), after, steps)
        assert native.loaded is not None  # keeps the code alive as long as this function
        return [tuple(after[first : first + words]) for first in range(0, count * words, words)]

    return successors


def mask_of(native: NativeProtocol) -> Callable[[Words], int]:
    """The function that gives the predicates which a packed state meets, one bit each."""
    violated = _VIOLATED(native.violated)
    words = ctypes.c_uint64 * native.words

    def mask(state: Words) -> int:
        assert native.loaded is not None  # keeps the code alive as long as this function
        return int(violated(words(*state)))

    return mask
