"""Wraps a protocol's machine code in Python functions, for looking at single states, as when a trace is rebuilt.

Searches do not use these wrappers in their loops. A `NativeProtocol` has only the addresses of its functions, and their
machine code is freed with it. So each wrapper mentions `native` in an assertion, which makes the closure keep the
object alive.
"""

from __future__ import annotations

import ctypes
from collections.abc import Callable

from tidegauge.checker.core.search.compile.native import NativeProtocol
from tidegauge.checker.core.search.compile.packing import Words

# The C signatures, with the result first: expand(state, successors, step_ids), violated(state), canonical(state, out).
EXPAND = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p, ctypes.c_void_p, ctypes.c_void_p)
_VIOLATED = ctypes.CFUNCTYPE(ctypes.c_uint64, ctypes.c_void_p)
_CANONICAL = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_void_p)


def representative_of(native: NativeProtocol) -> Callable[[Words], Words]:
    """Return the function that maps a packed state to the representative that a search stores in its place."""
    if not native.canonical:
        return lambda state: state
    canonical = _CANONICAL(native.canonical)
    state_type = ctypes.c_uint64 * native.words  # the C type of a packed state

    def representative(state: Words) -> Words:
        state_buffer = state_type(*state)
        canonical(state_buffer, state_buffer)
        assert native.loaded is not None  # keeps the code alive as long as this function
        return tuple(state_buffer)

    return representative


def successors_of(native: NativeProtocol) -> Callable[[Words], list[Words]]:
    """Return a function that lists a packed state's successors, one for each enabled step, without symmetry reduction.

    It is meant for states that a search has already expanded. If a step assigns outside a domain, the list is empty.
    """
    expand = EXPAND(native.expand)
    word_count = native.words
    max_successors = native.max_successors
    state_type = ctypes.c_uint64 * word_count
    successor_buffer = (ctypes.c_uint64 * (word_count * max_successors))()
    step_buffer = (ctypes.c_uint16 * max_successors)()

    def successors(state: Words) -> list[Words]:
        count = expand(state_type(*state), successor_buffer, step_buffer)
        assert native.loaded is not None  # keeps the code alive as long as this function
        return [
            tuple(successor_buffer[start : start + word_count]) for start in range(0, count * word_count, word_count)
        ]

    return successors


def mask_of(native: NativeProtocol) -> Callable[[Words], int]:
    """Return the function that says which invariants a packed state violates, and which witnesses it satisfies.

    Its result is a mask with a bit for each invariant, lowest first, and then a bit for each witness.
    """
    violated = _VIOLATED(native.violated)  # makes the address callable
    state_type = ctypes.c_uint64 * native.words  # the C type of a packed state

    def mask(state: Words) -> int:
        assert native.loaded is not None  # keeps the code alive as long as this function
        return int(violated(state_type(*state)))

    return mask
