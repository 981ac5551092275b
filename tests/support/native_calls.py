"""Machine code called from Python, one state at a time, in terms of unpacked states."""

from __future__ import annotations

import ctypes
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any

from tidegauge.checker.base.cache import NO_CACHE
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.search.compile.native import NativeProtocol, compile_native, portable
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.tiers import optimiser_of
from tidegauge.model.language.protocol import Protocol, State

_EXPAND = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p, ctypes.c_void_p, ctypes.c_void_p)
_VIOLATED = ctypes.CFUNCTYPE(ctypes.c_uint64, ctypes.c_void_p)
_CANONICAL = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_void_p)
_GUARD = 0xA5A5_5A5A_C3C3_3C3C


@dataclass(frozen=True)
class Calls:
    """The functions of one protocol. Each call runs both the optimised and the unoptimised code, which must agree."""

    protocol: Protocol
    group: Group | None = None
    packing: Packing = field(init=False)

    def __post_init__(self) -> None:
        object.__setattr__(self, "packing", Packing(self.protocol))

    @cached_property
    def native(self) -> NativeProtocol:
        return portable(self.protocol, self.packing, self.group).compile(NO_CACHE)

    @cached_property
    def unoptimised(self) -> NativeProtocol:
        native = compile_native(self.protocol, self.packing, self.group, NO_CACHE)
        assert optimiser_of(native.loaded)
        return native

    def expand(self, state: State) -> list[tuple[int, State]] | int:
        """Step numbers with successors in the order given, or the number of the step that is at fault."""
        return self._both(self._expand, state)

    def violated(self, state: State) -> int:
        return self._both(self._violated, state)

    def canonical(self, state: State, in_place: bool = False) -> State:
        return self._both(self._canonical, state, in_place)

    def _both(self, call: Any, *arguments: Any) -> Any:
        result = call(self.native, *arguments)
        assert call(self.unoptimised, *arguments) == result
        return result

    def _expand(self, native: NativeProtocol, state: State) -> list[tuple[int, State]] | int:
        words, room = self.native.words, self.native.max_successors
        successors, steps = _words([0] * words * room + [_GUARD]), (ctypes.c_uint16 * (room + 1))()
        steps[room] = 0xBEEF
        before = self._packed(state)
        count = _EXPAND(native.expand)(before, successors, steps)
        assert (successors[words * room], steps[room], list(before)) == (_GUARD, 0xBEEF, list(self._packed(state)))
        if count < 0:
            return -int(count) - 1
        found = (successors[number * words : (number + 1) * words] for number in range(count))
        return [(steps[number], self.packing.unpack(each)) for number, each in enumerate(found)]

    def _violated(self, native: NativeProtocol, state: State) -> int:
        return int(_VIOLATED(native.violated)(self._packed(state)))

    def _canonical(self, native: NativeProtocol, state: State, in_place: bool) -> State:
        packed = self._packed(state)
        out = packed if in_place else _words([0] * self.native.words)
        _CANONICAL(native.canonical)(packed, out)
        return self.packing.unpack(list(out))

    def _packed(self, state: State) -> Any:
        return _words(list(self.packing.pack(state)))


def _words(values: list[int]) -> Any:
    return (ctypes.c_uint64 * len(values))(*values)
