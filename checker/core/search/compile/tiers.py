"""Tiered compilation: machine code starts unoptimised, and is optimised once it has done enough work to pay for that.

Optimising a Kafka protocol takes ten times as long as compiling it without optimisation, and longer than most searches.
`native.py` therefore loads its functions through `tiered`, and gets the addresses of stubs, each of which jumps through
a pointer. A search reports its progress to the `Optimiser`, which at some point compiles again and changes the
pointers. Both tiers compute the same functions, so no caller notices.
"""

from __future__ import annotations

import ctypes
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.core.search.compile.toolchain import LoadedObject, kept_object, load_object, make_object_key

#: Code that reads each stored state only once, eight at a time, is worth optimising from this many states on.
MIN_STATES_TO_OPTIMISE_SCAN: Final = 2**23

CANONICAL_MANY: Final = "canonical_many"  # the name of the function that applies symmetry to many states
#: How many states `canonical_many` takes at once. It may overwrite memory up to the next multiple of this number. Eight
#: states do not fit AVX2's registers.
VECTOR_LANES: Final = 4


class Signature(NamedTuple):
    """The types of a function, in LLVM IR."""

    result: str
    arguments: tuple[str, ...]


@dataclass(slots=True)
class Optimiser:
    """Counts the states that unoptimised code has produced, and replaces the code once there are `enough`.

    `compiled` is the function that builds the optimised code. `pointers` has the address of each stub's pointer, by
    name.
    """

    enough: int
    compiled: Callable[[], LoadedObject]
    pointers: Mapping[str, int]
    optimised: LoadedObject | None = None
    _state_count: int = 0

    def count(self, states: int) -> None:
        """Add to the count, and optimise once it is high enough. Call this only while the code is not running."""
        self._state_count += states
        if self._state_count >= self.enough:
            self.optimise()

    def optimise(self) -> None:
        """Compile the optimised code, and point the stubs to it. If this is interrupted, the old code stays usable."""
        if self.optimised is None:
            self.optimised = self.compiled()
            for name, pointer in self.pointers.items():
                ctypes.c_void_p.from_address(pointer).value = self.optimised.addresses[name]


@dataclass(frozen=True, slots=True)
class _TieredObject(LoadedObject):
    """Loaded code whose addresses are those of stubs, together with its optimiser."""

    optimiser: Optimiser = field(repr=False)


def optimiser_of(code: object) -> Optimiser | None:
    """Return the optimiser of this code, or None if the code was optimised from the start."""
    return code.optimiser if isinstance(code, _TieredObject) else None


def canonical_many_of(code: object, canonical: int) -> int:
    """Return the address of the batch version of the function at the address `canonical`, or 0 if there is none."""
    addresses = code.addresses if isinstance(code, LoadedObject) else {}
    return addresses.get(CANONICAL_MANY, 0) if addresses.get("canonical") == canonical else 0


def tiered(
    cache: Cache,
    kind: str,
    identity: Sequence[str],
    source: Callable[[bool], str],
    functions: Mapping[str, Signature],
    enough: int,
) -> tuple[LoadedObject, bool]:
    """Load the functions, and say whether the cache had them.

    They are optimised at once if the cache has that version, and otherwise after `enough` states. `source` returns
    their IR, given whether it is to be optimised.
    """
    if (object_file := _load_cached_optimised(cache, kind, identity)) is not None:
        return load_object(object_file, functions), True
    stubs = "".join(_build_stub_ir(name, signature) for name, signature in functions.items())
    # `kept_object` compiles the IR unless the cache has it under `identity`, and returns the object file with whether
    # it was cached. Speed level 0 optimises nothing.
    object_file, was_cached = kept_object(cache, kind, identity, lambda: source(False) + stubs, speed_level=0)
    loaded = load_object(object_file, [f"{name}.stub" for name in functions])

    def compile_optimised() -> LoadedObject:
        return load_object(kept_object(cache, kind, identity, lambda: source(True))[0], functions)

    pointers = {name: loaded.engine.get_global_value_address(f"{name}.pointer") for name in functions}
    addresses = {name: loaded.addresses[f"{name}.stub"] for name in functions}
    return _TieredObject(addresses, loaded.engine, Optimiser(enough, compile_optimised, pointers)), was_cached


def object_for_scan(cache: Cache, kind: str, identity: Sequence[str], text: str, states: int | None) -> bytes:
    """Return the object file for code that reads each state once. Optimise it unless `states` is known to be small."""
    if states is None or states >= MIN_STATES_TO_OPTIMISE_SCAN:
        return kept_object(cache, kind, identity, lambda: text)[0]
    return (
        _load_cached_optimised(cache, kind, identity)
        or kept_object(cache, kind, identity, lambda: text, speed_level=0)[0]
    )


def _load_cached_optimised(cache: Cache, kind: str, identity: Sequence[str]) -> bytes | None:
    # None is the default speed level, with which the optimised code was stored.
    return cache.load(kind, make_object_key(identity, None))


def _build_stub_ir(name: str, signature: Signature) -> str:
    """Return the IR of a function that jumps through a global pointer, which at first points to `name`."""
    result_type = signature.result
    arguments = ", ".join(f"{ir_type} %a{number}" for number, ir_type in enumerate(signature.arguments))
    call = f"musttail call {result_type} %target({arguments})"
    body = f"{call}\n  ret void" if result_type == "void" else f"%result = {call}\n  ret {result_type} %result"
    return f"""
@{name}.pointer = global ptr @{name}
define {result_type} @{name}.stub({arguments}) {{
  %target = load ptr, ptr @{name}.pointer
  {body}
}}
"""
