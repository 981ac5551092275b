"""One search from some initial states, until no novel state is left or its memory is full."""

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
#: The most that states and rows take together, and what a state takes beside its words.
MOST_BYTES: Final = 400 * 2**20
_STATE_BYTES: Final = 64
#: With more, none of them gets far.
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
    identity = [code_hash(_KERNELS)]
    content, _ = kept_object(kept, "loop", identity, lambda: importlib.import_module(_KERNELS).source(), 1)
    return load_object(content, ("generate", "classify", "sift"))


@dataclass(frozen=True, slots=True)
class Plan:
    """What to search: paths of at most `depth` of these `steps`, to the predicates in the mask `wanted`. States that
    differ in the `split` bits do not compete for novelty, so with all bits every state is kept."""

    program: Program
    initial: Sequence[State]
    steps: Sequence[Step]
    depth: int
    wanted: int
    split: Sequence[int]
    seed: int
    by_count: bool = False  # whether a partition is only the number of false lemmas


class Attempt:
    """`met` has the first path to each predicate, by its number. `taken` is nonzero for each step that was enabled."""

    def __init__(self, prepared: Prepared, loaded: LoadedObject, plan: Plan) -> None:
        self._prepared = prepared
        self._plan = plan
        self._frontier = Frontier()
        self._kernels = {name: _FUNCTION(address) for name, address in loaded.addresses.items()}
        self._random = np.random.RandomState(plan.seed)  # the one generator that is the same in every numpy
        self._arrays = arrays = _arrays(prepared, plan)
        self._counts = arrays["counts"]
        self._states = arrays["states"]
        self._links = arrays["links"]
        self._depths = np.zeros(len(self._links), np.int64)
        self._depths[-1] = -1  # the parent of initial states
        native = prepared.native
        addresses = {name: each.ctypes.data for name, each in arrays.items()}
        sizes = native.words, len(arrays["atoms"]), len(plan.program.code), len(plan.program.results)
        tables = Tables(native.expand, native.violated_by_any, *sizes, **addresses)
        self._arguments = (ctypes.c_int64 * (len(tables) + 1))(*tables)
        self.met: dict[int, tuple[State, list[Step]]] = {}
        self.taken = arrays["taken"]
        self.expanded = 0
        self.saw_everything = False

    def path_to_fault(self) -> tuple[State, list[Step]] | None:
        """Give the path to the first state in which a step has failed."""
        index = int(self._counts[FAULTY]) - 1
        return self._path(index) if index >= 0 else None

    @property
    def is_scattered(self) -> bool:
        return self._frontier.partitions > _MOST_PARTITIONS

    def batches(self) -> Iterator[int]:
        """Does the work, and yields the number of states that each batch evaluated."""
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
        kept = int(self._counts[KEPT])
        rows = int(self._counts[ROWS])
        size = kept * (self._states.strides[0] + _STATE_BYTES) + rows * self._arrays["atoms"].nbytes
        return bool(size > MOST_BYTES or rows > INDEX // 2 or self.is_scattered)

    def _queue(self, count: int) -> None:
        new = np.arange(self._counts[KEPT] - count, self._counts[KEPT])
        depths = self._depths[new] = self._depths[self._links[new] >> STEP_BITS] + 1
        tie_breakers = self._random.randint(2**_TIE_BREAK_BITS, size=count)
        entries = (depths << _TIE_BREAK_BITS | tie_breakers) << _INDEX_BITS | new
        shallow = depths < self._plan.depth
        self._frontier.add(self._arrays["partitions"][:count][shallow].tolist(), entries[shallow].tolist())

    def _note_met(self, count: int) -> None:
        violated = _FUNCTION(self._prepared.native.violated)
        for index in range(self._counts[KEPT], self._counts[KEPT] + count):
            if met := violated(self._states[index].ctypes.data) & int(self._counts[UNMET]):
                self._counts[UNMET] ^= met
                self.met |= {bit: self._path(index) for bit in range(64) if met >> bit & 1}

    def _path(self, index: int) -> tuple[State, list[Step]]:
        steps = []
        while (link := int(self._links[index])) >= 0:
            steps.append(self._prepared.protocol.steps[link & STEP])
            index = link >> STEP_BITS
        return self._prepared.packing.unpack(self._states[index].tolist()), steps[::-1]


def _arrays(prepared: Prepared, plan: Plan) -> dict[str, Any]:
    """Those of `Tables`. The system provides their pages only when they are used."""
    words = prepared.packing.words
    steps = len(prepared.protocol.steps) + 1
    cells, atoms = _atoms(prepared.packing)
    parents = min(_PARENTS, _MAX_SUCCESSORS_PER_BATCH // steps)
    batch = max(parents * steps, len(plan.initial)) + LANES
    states = MOST_BYTES // (8 * words + _STATE_BYTES) + batch
    sizes = {"counts": 5, "parents": parents, "successors": steps * words, "links": states, "partitions": batch}
    sizes |= {"steps": steps, "allowed": steps, "taken": steps, "seen": SEEN, "slots": INDEX, "last": words}
    sizes |= {"rows": MOST_BYTES // 8 + batch * len(atoms), "registers": plan.program.size // 8 + 8}
    arrays: dict[str, Any] = {name: np.zeros(size, np.int64) for name, size in sizes.items()}
    padding_words = -arrays["registers"].ctypes.data % _CACHE_LINE_BYTES // 8
    arrays["registers"] = arrays["registers"][padding_words:]
    arrays["allowed"][[step.number for step in plan.steps]] = 1
    arrays["counts"].view(np.uint64)[UNMET] = plan.wanted
    arrays |= {"states": np.zeros((states, words), np.uint64), "split": _mask(plan.split, words)}
    return arrays | {"cells": cells, "atoms": atoms, "code": plan.program.code, "results": plan.program.results}


def _atoms(packing: Packing) -> tuple[Any, Any]:
    """`Tables.cells`, and the atoms of the state whose bits are all zero. One more atom is always true."""
    cells = np.zeros((packing.words, 64, 4), np.uint64)
    firsts = [0]
    for cell, at in zip(packing.protocol.cells, packing.positions, strict=True):
        cell_row = at.shift, at.mask, firsts[-1], min(2**at.bits, _MOST_VALUES) - 1
        cells[at.word, at.shift : at.shift + at.bits] = np.array(cell_row, np.uint64)
        firsts.append(firsts[-1] + min(cell.domain.high - cell.domain.low + 1, _MOST_VALUES))
    return cells, _mask(firsts, firsts[-1] // 64 + 1)


def _mask(bits: Sequence[int], words: int) -> Any:
    mask = sum(1 << bit for bit in bits)
    return np.array([mask >> 64 * word & 2**64 - 1 for word in range(words)], np.uint64)
