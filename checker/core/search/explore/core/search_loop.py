"""Compiles and loads the kernels, the search's inner loops that are translated from Python to machine code.

A caller asks for one group of kernels, as in `search_loop(words, cache).advance(…)`. Each group is compiled on first
use for a size of state, in 64-bit `words`, and its object file is stored in the disk cache, the parameter `kept`. The
kernels stay callable as long as the returned object lives.
"""

from __future__ import annotations

import ctypes
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import cache
from typing import TypeVar

from tidegauge.checker.base.cache import Cache, code_hash
from tidegauge.checker.core.search.compile.toolchain import (
    LoadedObject,
    compile_object,
    kept_object,
    load_object,
)
from tidegauge.checker.core.search.explore.core.arrays import leaves
from tidegauge.checker.core.search.explore.core.loop_ir import MODULES, loop_ir

CACHE_KIND = "loop"

#: The level of LLVM's standard pipeline. Level 3 compiles for longer, with no measurable gain.
SPEED_LEVEL = 2

#: A call through ctypes releases the GIL, so other threads run meanwhile.
_KERNEL_SIGNATURE = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p)


@dataclass(frozen=True, slots=True)
class SearchLoop:
    """The kernels of a single-threaded search. `advance` expands states, and `move` rehashes into a larger table."""

    advance: Callable[..., int]
    move: Callable[..., int]
    loaded: LoadedObject = field(repr=False)


@dataclass(frozen=True, slots=True)
class ShardLoop:
    """The kernels of a search whose visited set is divided into shards, for several threads or hosts.

    They `expand` states, `insert` successors into a shard, and `arrange` the new states in order. `share` schedules
    these tasks on a thread. `index` rebuilds a shard's hash table, and `move` rehashes into a larger table.
    """

    expand: Callable[..., int]
    insert: Callable[..., int]
    arrange: Callable[..., int]
    share: Callable[..., int]
    index: Callable[..., int]
    move: Callable[..., int]
    loaded: LoadedObject = field(repr=False)


@dataclass(frozen=True, slots=True)
class LinkLoop:
    """The kernels that recompute, filter and follow edges; see `edge_kernels.py`."""

    find_edges: Callable[..., int]
    choose_edges: Callable[..., int]
    mark_sources: Callable[..., int]
    loaded: LoadedObject = field(repr=False)


_Loop = TypeVar("_Loop")


@cache
def search_loop(words: int, kept: Cache) -> SearchLoop:
    """Return the loop for states of this many words, loaded once in a process."""
    return _load_kernels(SearchLoop, "kernels", words, kept)


@cache
def shard_loop(words: int, kept: Cache) -> ShardLoop:
    """Return the kernels for shards, loaded once in a process."""
    return _load_kernels(ShardLoop, "round_kernels", words, kept)


@cache
def link_loop(words: int, kept: Cache) -> LinkLoop:
    """Return the kernels for edges, loaded once in a process."""
    return _load_kernels(LinkLoop, "link_kernels", words, kept)


def _load_kernels(loop_class: Callable[..., _Loop], module: str, words: int, disk_cache: Cache) -> _Loop:
    """Compile a module of kernels, or take it from the cache. The fields of `loop_class` name its functions."""
    identity = code_hash(MODULES[module]), code_hash(__name__), module, str(words)
    # `kept_object` translates and compiles only if the cache has nothing under this identity.
    object_file, _ = kept_object(disk_cache, CACHE_KIND, identity, lambda: loop_ir(module, words), SPEED_LEVEL)
    names = [name for name in loop_class.__annotations__ if name != "loaded"]
    loaded = load_object(object_file, names)
    return loop_class(**{name: _wrap_kernel(loaded.addresses[name]) for name in names}, loaded=loaded)


def compiled(words: int, module: str = "kernels", written: str | None = None) -> bytes:
    """Compile a module's kernels to an object file, without the cache. `written` is their IR, if the caller has it."""
    return compile_object(written or loop_ir(module, words), speed_level=SPEED_LEVEL)


def _wrap_kernel(address: int) -> Callable[..., int]:
    """Wrap the kernel at an address as a Python function, which passes its arguments as one array of words."""
    entry = _KERNEL_SIGNATURE(address)

    def call(*arguments: object) -> int:
        # `leaves` flattens nested tuples into their integers and addresses.
        words = list(leaves(arguments))
        return int(entry((ctypes.c_uint64 * len(words))(*words)))

    return call
