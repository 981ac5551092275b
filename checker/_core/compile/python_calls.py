"""Compiled functions as Python functions of states: for inspecting single states, not for searching.

A `NativeProtocol` has only the addresses of its functions, and their machine code is freed with it. So each function
that is returned here mentions `native`, in an assertion. That makes its closure hold the object, and keeps the code.
"""

from __future__ import annotations

import ctypes
from collections.abc import Callable

from tidegauge.checker._core.compile.native import NativeProtocol
from tidegauge.checker._core.compile.packing import Words

# The C signatures, with the result first: expand(state, successors, step_ids), violated(state), canonical(state, out).
EXPAND = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p, ctypes.c_void_p, ctypes.c_void_p)
_VIOLATED = ctypes.CFUNCTYPE(ctypes.c_uint64, ctypes.c_void_p)
_CANONICAL = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_void_p)


def representative_of(native: NativeProtocol) -> Callable[[Words], Words]:
    """The function that turns a packed state into the one that the search stores for its orbit."""
    if not native.canonical:
        return lambda state: state
    canonical = _CANONICAL(native.canonical)
    state_array = ctypes.c_uint64 * native.words  # the C type of a packed state

    def representative(state: Words) -> Words:
        packed = state_array(*state)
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
    most_successors = native.max_successors
    state_array = ctypes.c_uint64 * words
    after = (ctypes.c_uint64 * (words * most_successors))()
    steps = (ctypes.c_uint16 * most_successors)()

    def successors(state: Words) -> list[Words]:
        count = expand(state_array(*state), after, steps)
        assert native.loaded is not None  # keeps the code alive as long as this function
        return [tuple(after[first : first + words]) for first in range(0, count * words, words)]

    return successors


def mask_of(native: NativeProtocol) -> Callable[[Words], int]:
    """The function that says which invariants a packed state violates, and which witnesses it reaches.

    Its result is a mask with a bit for each invariant, lowest first, and then one for each witness.
    """
    violated = _VIOLATED(native.violated)  # makes the address callable
    state_array = ctypes.c_uint64 * native.words  # the C type of a packed state

    def mask(state: Words) -> int:
        assert native.loaded is not None  # keeps the code alive as long as this function
        return int(violated(state_array(*state)))

    return mask
