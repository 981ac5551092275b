"""Compiles a protocol to the machine code that searches call by address. This is the package's main entry point.

    expand(state, successors, step_ids) -> count, or -(step + 1) for a model error    expand.py
    violated(state) -> a bit for each false invariant, then for each true witness     predicates.py
    violated_by_any(states) -> the union of those masks for eight states              predicates.py
    canonical(state, out): the state's representative under symmetry                  canonical.py
    canonical_many(states, count): the same for many states, in place                 canonical.py

`exhaustive.py` calls `compile_native` for a search on this host, and `portable` for a search on a Ray cluster.

The functions take packed states (packing.py), follow the C calling convention and keep no state of their own, so any
number of threads may call them. They start unoptimised, and are optimised if a search turns out to be long (tiers.py).
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import partial

from llvmlite import ir

from tidegauge.checker.base.cache import Cache, code_hash
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.search.compile import canonical as native_canonical
from tidegauge.checker.core.search.compile import expand as native_expand
from tidegauge.checker.core.search.compile import predicates as native_predicates
from tidegauge.checker.core.search.compile.orbits import Orbits
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.tiers import CANONICAL_MANY, Signature, tiered
from tidegauge.checker.core.search.compile.toolchain import LoadedObject, kept_object, load_object
from tidegauge.model.language.protocol import Protocol

CACHE_KIND = "native"

#: Stored states, or steps of walks, after which unoptimised code has lost about as much time as optimising takes. Both
#: grow with the size of the protocol. The unreduced search before a reduced one stops just short of this.
_OPTIMISE_AFTER_STATES = 2**20


@dataclass(frozen=True, slots=True)
class NativeProtocol:
    """A compiled protocol. Its functions are callable as long as this object lives.

    `expand`, `violated`, `violated_by_any` and `canonical` are addresses, and `canonical` is 0 without symmetry. A
    state is `words` words of 64 bits, and has at most `max_successors` successors. `seconds` is the time that it took
    to compile the code, or to load it if it was `cached`.
    """

    words: int
    max_successors: int
    expand: int
    violated: int
    violated_by_any: int
    canonical: int
    seconds: float
    cached: bool
    loaded: LoadedObject = field(repr=False)


@dataclass(frozen=True, slots=True)
class PortableProtocol:
    """A protocol as LLVM IR, for another host whose processor may differ. `identity` is its key in the cache."""

    identity: tuple[str, ...]
    source: str
    words: int
    max_successors: int
    symmetric: bool  # whether it has `canonical`, for a symmetry or for rewrites

    def compile(self, cache: Cache) -> NativeProtocol:
        """Compile optimised machine code for this host."""
        start_time = time.perf_counter()
        object_file, was_cached = kept_object(cache, CACHE_KIND, self.identity, lambda: self.source)
        loaded = load_object(object_file, _list_signatures(self.symmetric))
        return _wrap_loaded_code(loaded, self.words, self.max_successors, was_cached, start_time)


def compile_native(protocol: Protocol, packing: Packing, group: Group | None, cache: Cache) -> NativeProtocol:
    """Compile a protocol, with symmetry reduction under a group of permutations if a group is given.

    This does not check that the permutations are symmetries. A search takes the group from a proof's certificate.
    """
    start_time = time.perf_counter()
    orbits = _plan_canonical_form(packing, group)
    identity = tuple(_iter_cache_key_parts(protocol, packing, orbits))
    signatures = _list_signatures(_needs_canonical(protocol, orbits))
    build_ir = partial(_build_ir, protocol, packing, orbits)
    # `tiered` returns addresses that stay valid when optimised code later replaces the unoptimised code.
    loaded, was_cached = tiered(cache, CACHE_KIND, identity, build_ir, signatures, _OPTIMISE_AFTER_STATES)
    return _wrap_loaded_code(loaded, packing.words, len(protocol.steps), was_cached, start_time)


def portable(protocol: Protocol, packing: Packing, group: Group | None) -> PortableProtocol:
    """Prepare the functions of `compile_native` to be compiled on another host."""
    orbits = _plan_canonical_form(packing, group)
    return PortableProtocol(
        identity=tuple(_iter_cache_key_parts(protocol, packing, orbits)),
        source=source(protocol, packing, orbits),
        words=packing.words,
        max_successors=len(protocol.steps),
        symmetric=_needs_canonical(protocol, orbits),
    )


def _needs_canonical(protocol: Protocol, orbits: Orbits | None) -> bool:
    """Return whether one stored state stands for several, through symmetry or a reduction's rewrites."""
    # A rewrite maps a state to an equivalent state, for example by resetting a value that nothing will read.
    return orbits is not None or bool(protocol.rewrites)


def _plan_canonical_form(packing: Packing, group: Group | None) -> Orbits | None:
    """Return the masks and shifts that `canonical` needs, or None if there is nothing to permute."""
    return None if group is None or group.is_trivial else Orbits(packing, group)


def _list_signatures(has_canonical: bool) -> dict[str, Signature]:
    signatures = {
        native_expand.NAME: Signature("i64", ("ptr", "ptr", "ptr")),
        native_predicates.NAME: Signature("i64", ("ptr",)),
        native_predicates.NAME_OF_MANY: Signature("i64", ("ptr",)),
    }
    if has_canonical:
        signatures[native_canonical.NAME] = Signature("void", ("ptr", "ptr"))
        signatures[CANONICAL_MANY] = Signature("void", ("ptr", "i64"))
    return signatures


def _wrap_loaded_code(
    loaded: LoadedObject, words: int, max_successors: int, was_cached: bool, start_time: float
) -> NativeProtocol:
    return NativeProtocol(
        words=words,
        max_successors=max_successors,
        expand=loaded.addresses[native_expand.NAME],
        violated=loaded.addresses[native_predicates.NAME],
        violated_by_any=loaded.addresses[native_predicates.NAME_OF_MANY],
        canonical=loaded.addresses.get(native_canonical.NAME, 0),
        seconds=time.perf_counter() - start_time,
        cached=was_cached,
        loaded=loaded,
    )


def source(protocol: Protocol, packing: Packing, orbits: Orbits | None) -> str:
    """Return the LLVM IR of the functions, in the form that is meant to be optimised."""
    return _build_ir(protocol, packing, orbits, to_optimise=True)


def _build_ir(protocol: Protocol, packing: Packing, orbits: Orbits | None, to_optimise: bool) -> str:
    """Return the functions' IR. Unoptimised code gets a scalar `canonical_many`, since vector code compiles slowly."""
    module = ir.Module("tidegauge")
    native_expand.emit_expand(module, protocol, packing, _to_optimise=to_optimise)
    native_predicates.emit_predicates(module, protocol, packing)
    if _needs_canonical(protocol, orbits):
        native_canonical.emit_representative(module, packing, orbits, protocol.rewrites)
        if to_optimise:
            native_canonical.emit_canonical_many_simd(module, packing, orbits, protocol.rewrites)
        else:
            native_canonical.emit_canonical_many_scalar(module, packing)
    return str(module)


def _iter_cache_key_parts(protocol: Protocol, packing: Packing, orbits: Orbits | None) -> Iterator[str]:
    """Yield everything that the machine code depends on, except the processor."""
    yield from (replace(protocol, initial=()).content_hash, code_hash(__name__), repr(packing.positions))
    # An update that is `proved` to stay in its domain gets no range check, which changes the code.
    yield str([(step.number, [update.proved for update in step.updates]) for step in protocol.steps])
    if orbits is not None:
        yield repr(orbits.sortings)
