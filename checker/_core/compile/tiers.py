"""Machine code that starts unoptimised, and is optimised once it has done enough work to pay for that.

Optimising a Kafka protocol takes ten times as long as translating it, and longer than most searches. Callers hold the
addresses of stubs, each of which jumps through a pointer. Optimising changes the pointers, so no caller has to know.
Both levels compute the same functions.
"""

from __future__ import annotations

import ctypes
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Final, NamedTuple

from tidegauge.checker._base.cache import Cache
from tidegauge.checker._core.compile.toolchain import LoadedObject, kept_object, load_object, object_key

#: States from which code that looks at each state once, eight at a time, is worth optimising.
WORTH_OPTIMISING_A_SCAN: Final = 2**23

CANONICAL_MANY: Final = "canonical_many"
#: States that `canonical_many` takes at once. It may overwrite memory up to the next multiple.
#: Eight do not fit AVX2's registers.
VECTOR_LANES: Final = 4


class Signature(NamedTuple):
    """The types of a function, in LLVM IR."""

    result: str
    arguments: tuple[str, ...]


@dataclass(slots=True)
class Optimiser:
    """Counts the states that unoptimised code has produced, and replaces the code when there are `enough`.

    `compiled` makes the optimised code. `pointers` has the address of each stub's pointer, by the function's name.
    """

    enough: int
    compiled: Callable[[], LoadedObject]
    pointers: Mapping[str, int]
    optimised: LoadedObject | None = None
    _states: int = 0

    def count(self, states: int) -> None:
        """Add to the count, and optimise once it is high enough. Call this only while the code is not running."""
        self._states += states
        if self._states >= self.enough:
            self.optimise()

    def optimise(self) -> None:
        """Compile the optimised code, and point the stubs to it. If this is interrupted, the old code stays usable."""
        if self.optimised is None:
            self.optimised = self.compiled()
            for name, pointer in self.pointers.items():
                ctypes.c_void_p.from_address(pointer).value = self.optimised.addresses[name]


@dataclass(frozen=True, slots=True)
class _Stubs(LoadedObject):
    """Loaded code whose addresses are those of stubs, with what will optimise it."""

    optimiser: Optimiser = field(repr=False)


def optimiser_of(code: object) -> Optimiser | None:
    """The optimiser of this code, or None if it was optimised from the start."""
    return code.optimiser if isinstance(code, _Stubs) else None


def canonical_many_of(code: object, canonical: int) -> int:
    """The address of the `canonical_many` that belongs to the function at `canonical`, or 0 if there is none."""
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
    if (content := _kept_optimised(cache, kind, identity)) is not None:
        return load_object(content, functions), True
    stubs = "".join(_stub(name, signature) for name, signature in functions.items())
    content, cached = kept_object(cache, kind, identity, lambda: source(False) + stubs, speed_level=0)
    loaded = load_object(content, [f"{name}.stub" for name in functions])

    def compiled() -> LoadedObject:
        return load_object(kept_object(cache, kind, identity, lambda: source(True))[0], functions)

    pointers = {name: loaded.engine.get_global_value_address(f"{name}.pointer") for name in functions}
    addresses = {name: loaded.addresses[f"{name}.stub"] for name in functions}
    return _Stubs(addresses, loaded.engine, Optimiser(enough, compiled, pointers)), cached


def object_for_scan(cache: Cache, kind: str, identity: Sequence[str], text: str, states: int | None) -> bytes:
    """The object file for code that reads each state once. It is optimised unless the `states` are known to be few."""
    if states is None or states >= WORTH_OPTIMISING_A_SCAN:
        return kept_object(cache, kind, identity, lambda: text)[0]
    return _kept_optimised(cache, kind, identity) or kept_object(cache, kind, identity, lambda: text, speed_level=0)[0]


def _kept_optimised(cache: Cache, kind: str, identity: Sequence[str]) -> bytes | None:
    """The optimised object file, if the cache has it."""
    return cache.load(kind, object_key(identity, None))


def _stub(name: str, signature: Signature) -> str:
    """The IR of a function that jumps through a global pointer, which at first points to `name`."""
    result = signature.result
    arguments = ", ".join(f"{kind} %a{number}" for number, kind in enumerate(signature.arguments))
    call = f"musttail call {result} %target({arguments})"
    body = f"{call}\n  ret void" if result == "void" else f"%result = {call}\n  ret {result} %result"
    return f"""
@{name}.pointer = global ptr @{name}
define {result} @{name}.stub({arguments}) {{
  %target = load ptr, ptr @{name}.pointer
  {body}
}}
"""
