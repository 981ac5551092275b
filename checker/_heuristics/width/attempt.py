"""One pass of width search, an incomplete search that reaches deep states by keeping only novel states.

States are grouped into partitions by the lemmas that are false in them. An atom says that a cell (one scalar of the
state) has a certain value. A state is novel if it has an atom that its last step has never produced in its partition,
and a row of bits for each partition and step records those atoms.

This module owns the arrays, and calls three native loops on each batch: `generate` computes successors, `classify`
finds their partitions, and `sift` keeps the novel states. A pass ends when no state is left to expand or memory is
full. `search.py` reads the paths that it found, and may start another pass that keeps more.
"""

from __future__ import annotations

import ctypes
import importlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from typing import Any, Final

import numpy as np

from tidegauge.checker._base.cache import Cache, code_hash
from tidegauge.checker._core.compile.packing import Packing
from tidegauge.checker._core.compile.toolchain import LoadedObject, kept_object, load_object
from tidegauge.checker._core.search import Prepared
from tidegauge.checker._heuristics.width.frontier import Frontier
from tidegauge.checker._heuristics.width.program import LANES, Program
from tidegauge.checker._heuristics.width.tables import (
    DROPPED,
    FALSE_LEMMAS,
    FAULTY,
    INDEX,
    KEPT,
    ROWS,
    SEEN,
    STEP,
    STEP_BITS,
    UNMET,
    Tables,
)
from tidegauge.model.language.protocol import State, Step

_KERNELS: Final = "tidegauge.checker._heuristics.width.kernels"
_FUNCTION: Final = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p)
#: The limit for the states and the rows of atoms together.
MOST_BYTES: Final = 400 * 2**20
_STATE_BYTES: Final = 64
#: With more partitions, the search gets far in none of them.
_MOST_PARTITIONS: Final = 1_000
_PARENTS: Final = 96
_MOST_VALUES: Final = 1024
_MAX_SUCCESSORS_PER_BATCH: Final = 2**16
_CACHE_LINE_BYTES: Final = 64
#: An entry of the frontier packs a depth, random bits that break ties, and the index of a state, in this order.
_TIE_BREAK_BITS: Final = 16
_INDEX_BITS: Final = 24


@cache
def kernels(kept: Cache) -> LoadedObject:
    """Load the native loops, compiling them only if the cache lacks them."""
    cache_key = [code_hash(_KERNELS)]
    object_code, _ = kept_object(kept, "loop", cache_key, lambda: importlib.import_module(_KERNELS).source(), 1)
    return load_object(object_code, ("generate", "classify", "sift"))


@dataclass(frozen=True, slots=True)
class Plan:
    """What to search for: paths of at most `depth` of these `steps`, to the predicates whose bits are in `target_mask`.

    States that differ in one of the `split_bits` do not compete for novelty, so with all bits every state is kept.
    """

    program: Program
    initial: Sequence[State]
    steps: Sequence[Step]
    depth: int
    wanted: int
    split: Sequence[int]
    seed: int
    # If set, only the number of false lemmas matters, which gives fewer partitions.
    by_count: bool = False


class Attempt:
    """The state of one pass.

    `target_paths` has the first path to each target, by the predicate's number. `steps_taken` is nonzero for each step
    that was ever enabled. A state's link packs the index of its parent and the number of its step.
    """

    def __init__(self, prepared: Prepared, loaded: LoadedObject, plan: Plan) -> None:
        self._prepared = prepared
        self._plan = plan
        self._frontier = Frontier()
        self._kernels = {name: _FUNCTION(address) for name, address in loaded.addresses.items()}
        # Only this generator gives the same numbers in every version of numpy.
        self._random = np.random.RandomState(plan.seed)
        self._arrays = arrays = _arrays(prepared, plan)
        self._counts = arrays["counts"]
        self._states = arrays["states"]
        self._links = arrays["links"]
        self._depths = np.zeros(len(self._links), np.int64)
        self._depths[-1] = -1  # Initial states have the parent -1, and so get the depth 0.
        native = prepared.native
        addresses = {name: array.ctypes.data for name, array in arrays.items()}
        sizes = native.words, len(arrays["atoms"]), len(plan.program.code), len(plan.program.results)
        tables = Tables(native.expand, native.violated_by_any, *sizes, **addresses)
        self._arguments = (ctypes.c_int64 * (len(tables) + 1))(*tables)
        self.met: dict[int, tuple[State, list[Step]]] = {}
        self.taken = arrays["taken"]
        self.expanded = 0
        self.saw_everything = False

    def path_to_fault(self) -> tuple[State, list[Step]] | None:
        """Return the path to the first state in which a step had a model error, such as a value outside its domain."""
        index = int(self._counts[FAULTY]) - 1
        return self._path(index) if index >= 0 else None

    @property
    def is_scattered(self) -> bool:
        return self._frontier.partitions > _MOST_PARTITIONS

    def batches(self) -> Iterator[int]:
        """Run the pass, and yield the number of states that each batch evaluated."""
        count = len(self._plan.initial)
        parents = self._arrays["parents"]
        self._states[:count] = np.array([*map(self._prepared.packing.pack, self._plan.initial)], np.uint64)
        self._links[:count] = -1
        while True:
            if self._call("classify", count):
                self._note_met(count)
            if self._plan.by_count:
                self._arrays["partitions"][:count] &= FALSE_LEMMAS
            self._queue(self._call("sift", count))
            yield count
            if self._is_full():
                return
            entries = self._frontier.take(len(parents))
            if not entries:
                # If all bits are split, the only states that were dropped are duplicates.
                self.saw_everything = not self._counts[DROPPED] or len(self._plan.split) == self._prepared.packing.bits
                return
            parents[: len(entries)] = entries
            parents &= 2**_INDEX_BITS - 1
            self.expanded += len(entries)
            count = self._call("generate", len(entries))

    def _call(self, kernel: str, count: int) -> int:
        self._arguments[-1] = count
        return int(self._kernels[kernel](self._arguments))

    def _is_full(self) -> bool:
        state_count = int(self._counts[KEPT])
        row_count = int(self._counts[ROWS])
        used_bytes = state_count * (self._states.strides[0] + _STATE_BYTES) + row_count * self._arrays["atoms"].nbytes
        return bool(used_bytes > MOST_BYTES or row_count > INDEX // 2 or self.is_scattered)

    def _queue(self, count: int) -> None:
        """Add the last `count` stored states to the frontier, unless they are at the depth limit."""
        indices = np.arange(self._counts[KEPT] - count, self._counts[KEPT])
        depths = self._depths[indices] = self._depths[self._links[indices] >> STEP_BITS] + 1
        tie_breakers = self._random.randint(2**_TIE_BREAK_BITS, size=count)
        entries = (depths << _TIE_BREAK_BITS | tie_breakers) << _INDEX_BITS | indices
        is_expandable = depths < self._plan.depth
        self._frontier.add(self._arrays["partitions"][:count][is_expandable].tolist(), entries[is_expandable].tolist())

    def _note_met(self, count: int) -> None:
        """Record a path to each target that a state of this batch is the first to meet."""
        targets_met_in = _FUNCTION(self._prepared.native.violated)
        for index in range(self._counts[KEPT], self._counts[KEPT] + count):
            if new_targets := targets_met_in(self._states[index].ctypes.data) & int(self._counts[UNMET]):
                self._counts[UNMET] ^= new_targets
                self.met |= {bit: self._path(index) for bit in range(64) if new_targets >> bit & 1}

    def _path(self, index: int) -> tuple[State, list[Step]]:
        steps = []
        while (link := int(self._links[index])) >= 0:
            steps.append(self._prepared.protocol.steps[link & STEP])
            index = link >> STEP_BITS
        return self._prepared.packing.unpack(self._states[index].tolist()), steps[::-1]


def _arrays(prepared: Prepared, plan: Plan) -> dict[str, Any]:
    """Allocate the arrays that the native loops use, by name. Their pages take memory only once they are touched."""
    words = prepared.packing.words
    step_slots = len(prepared.protocol.steps) + 1
    cells, atoms = _atoms(prepared.packing)
    max_parents = min(_PARENTS, _MAX_SUCCESSORS_PER_BATCH // step_slots)
    max_batch = max(max_parents * step_slots, len(plan.initial)) + LANES
    max_states = MOST_BYTES // (8 * words + _STATE_BYTES) + max_batch
    sizes = {
        "counts": 5,
        "parents": max_parents,
        "successors": step_slots * words,
        "links": max_states,
        "partitions": max_batch,
    }
    sizes |= {
        "steps": step_slots,
        "allowed": step_slots,
        "taken": step_slots,
        "seen": SEEN,
        "slots": INDEX,
        "last": words,
    }
    sizes |= {"rows": MOST_BYTES // 8 + max_batch * len(atoms), "registers": plan.program.size // 8 + 8}
    arrays: dict[str, Any] = {name: np.zeros(size, np.int64) for name, size in sizes.items()}
    padding_words = -arrays["registers"].ctypes.data % _CACHE_LINE_BYTES // 8
    arrays["registers"] = arrays["registers"][padding_words:]
    arrays["allowed"][[step.number for step in plan.steps]] = 1
    arrays["counts"].view(np.uint64)[UNMET] = plan.wanted
    arrays |= {"states": np.zeros((max_states, words), np.uint64), "split": _mask(plan.split, words)}
    return arrays | {"cells": cells, "atoms": atoms, "code": plan.program.code, "results": plan.program.results}


def _atoms(packing: Packing) -> tuple[Any, Any]:
    """Return a description of the cell at each bit of a packed state, and the atoms of the state whose bits are all
    zero.

    One extra atom is always true, so that the first state of each row is novel.
    """
    cells = np.zeros((packing.words, 64, 4), np.uint64)
    first_atoms = [0]
    for cell, position in zip(packing.protocol.cells, packing.positions, strict=True):
        cell_row = position.shift, position.mask, first_atoms[-1], min(2**position.bits, _MOST_VALUES) - 1
        cells[position.word, position.shift : position.shift + position.bits] = np.array(cell_row, np.uint64)
        first_atoms.append(first_atoms[-1] + min(cell.domain.high - cell.domain.low + 1, _MOST_VALUES))
    return cells, _mask(first_atoms, first_atoms[-1] // 64 + 1)


def _mask(bits: Sequence[int], words: int) -> Any:
    mask = sum(1 << bit for bit in bits)
    return np.array([mask >> 64 * word & 2**64 - 1 for word in range(words)], np.uint64)
