"""Runs one pass of width search, which finds deep bugs by discarding every state that shows nothing new.

A state is kept (is novel) if its last step has never before led to one of its values. For example, the first time that
`write(A)` leads to a state in which B's high watermark is 1, that state is kept. A later result of `write(A)` that only
combines known values is dropped. Such a pair of a variable (cell) and a value is called an atom.

States compete only within a group (partition), in which the same helper invariants (lemmas) are false. So a state that
breaks a further lemma, and may be nearer to a bug, starts afresh. Each group and step has a row of bits for its atoms.

`run_batches` runs the pass with compiled loops (kernels), on the arrays of `_allocate_arrays`. `generate` appends a
batch of successors after the stored states, `classify` finds their groups, and `sift` stores the novel ones. These wait
in the frontier to be expanded. A pass ends when the frontier is empty or memory is full.

A caller may call `run_walks` instead, which fills the same arrays by random walks and keeps every state. Either way,
the caller then reads the results in the same manner, from `target_paths` and `list_shallowest`.
"""

from __future__ import annotations

import ctypes
import importlib
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache
from typing import Any, Final, TypeAlias

import numpy as np

from tidegauge.checker.base.cache import Cache, code_hash
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.toolchain import LoadedObject, kept_object, load_object
from tidegauge.checker.core.search.exhaustive import Prepared
from tidegauge.checker.heuristics.width.frontier import Frontier
from tidegauge.checker.heuristics.width.program import LANES, LemmaProgram
from tidegauge.checker.heuristics.width.tables import (
    DROPPED_COUNT,
    FALSE_COUNT_MASK,
    FIRST_ERROR_STATE,
    INDEX_BITS,
    ROW_COUNT,
    STEP_BITS,
    STEP_MASK,
    STORED_COUNT,
    UNMET_TARGETS,
    WALK_BATCH_STEPS,
    WEIGHTINGS,
    SharedTables,
)
from tidegauge.model.language.protocol import PREDICATE_LIMIT, State, Step

#: An initial state, and the steps from there.
Path: TypeAlias = tuple[State, list[Step]]

_KERNEL_MODULE: Final = "tidegauge.checker.heuristics.width.kernels"
_NATIVE_FUNCTION: Final = ctypes.CFUNCTYPE(ctypes.c_int64, ctypes.c_void_p)
#: The limit for the states and the rows of atoms together.
MAX_BYTES: Final = 400 * 2**20
_STATE_OVERHEAD_BYTES: Final = 64
#: With more partitions, the search gets far in none of them.
_MAX_PARTITIONS: Final = 1_000
_MAX_PARENTS_PER_BATCH: Final = 96
_MAX_ATOMS_PER_CELL: Final = 1024
_MAX_SUCCESSORS_PER_BATCH: Final = 2**16
_CACHE_LINE_BYTES: Final = 64
#: An entry of the frontier packs a depth, random bits that break ties, and the index of a state, in this order.
_TIE_BREAK_BITS: Final = 16
#: A step of a walk computes all successors, and so costs as much as evaluating about this many states.
_STATES_PER_WALK_STEP: Final = 4
_MAX_WALK_STEPS: Final = 100


@cache
def load_width_kernels(
    disk_cache: Cache, names: tuple[str, ...] = ("generate", "walk", "classify", "sift")
) -> LoadedObject:
    """Load these native loops, compiling them only if the cache lacks them."""
    cache_key = [code_hash(_KERNEL_MODULE), *names]
    # The lambda supplies the LLVM IR on a cache miss.
    object_code, _ = kept_object(
        disk_cache, "loop", cache_key, lambda: importlib.import_module(_KERNEL_MODULE).source(names), speed_level=1
    )
    return load_object(object_code, names)


@dataclass(frozen=True, slots=True)
class PassSettings:
    """What to search for: paths of at most `depth` of these `steps`, to the predicates whose bits are in `target_mask`.

    States that differ in one of the `split_bits` do not compete for novelty, so with all bits every state is kept.
    """

    lemma_program: LemmaProgram
    initial: Sequence[State]
    steps: Sequence[Step]
    depth: int
    target_mask: int
    split_bits: Sequence[int]
    seed: int
    # If set, only the number of false lemmas matters, which gives fewer partitions.
    partition_by_count: bool = False
    # The path to the only state in `initial`, if the pass continues from a state that another has reached.
    prefix: Path | None = None
    # The size of the rows' hash table: a power of two, and at least four times the successors of a batch.
    hash_slots: int = 2**22


class SearchPass:
    """The state of one pass.

    `target_paths` has the first path to each target, by the predicate's number. `steps_taken` is nonzero for each step
    that was ever enabled. A state's link packs the index of its parent and the number of its step.
    """

    def __init__(self, compiled_protocol: Prepared, library: LoadedObject, settings: PassSettings) -> None:
        self._compiled = compiled_protocol
        self._settings = settings
        self._frontier = Frontier()
        self._kernels = {name: _NATIVE_FUNCTION(address) for name, address in library.addresses.items()}
        # Only `RandomState` gives the same numbers in every version of numpy. Its raw bits are quicker to draw.
        self._random = np.random.MT19937()
        np.random.RandomState(self._random).seed(settings.seed)
        self._arrays = arrays = _allocate_arrays(compiled_protocol, settings)
        self._counts = arrays["counts"]
        self._states = arrays["states"]
        self._links = arrays["links"]
        # The partition of each stored state. `_enqueue` copies it from `arrays["partitions"]`, which each batch reuses.
        self._partitions = np.empty_like(self._links)
        self._depths = arrays["depths"]
        self._depths[-1] = -1  # Initial states have the parent -1, and so get the depth 0.
        # Each loop takes one array of integers: three functions of the compiled protocol, six sizes, the addresses of
        # the arrays, and a last element that `_call_kernel` sets to a count or a seed.
        native = compiled_protocol.native
        addresses = {name: array.ctypes.data for name, array in arrays.items()}
        sizes = (
            native.words,
            len(arrays["atoms"]),
            len(settings.lemma_program.code),
            len(settings.lemma_program.results),
            len(arrays["seen"]),
            len(arrays["slots"]),
        )
        tables = SharedTables(native.expand, native.violated_by_any, native.violated, *sizes, **addresses)
        self._arguments = (ctypes.c_int64 * (len(tables) + 1))(*tables)
        self.target_paths: dict[int, Path] = {}
        self.steps_taken = arrays["taken"]
        self.expanded_count = 0
        self.saw_everything = False

    def path_to_model_error(self) -> Path | None:
        """Return the path to the first state in which a step had a model error, such as a value outside its domain."""
        # The kernel stores the index plus one, so that 0 means no error.
        index = int(self._counts[FIRST_ERROR_STATE]) - 1
        return self.path_to(index) if index >= 0 else None

    @property
    def has_too_many_partitions(self) -> bool:
        return self._frontier.partition_count > _MAX_PARTITIONS

    def run_batches(self) -> Iterator[int]:
        """Run the pass, and yield the number of states that each batch evaluated."""
        count = len(self._settings.initial)
        parents = self._arrays["parents"]
        self._store_initial_states(self._settings.initial)  # the first batch
        while True:
            may_meet_target = self._call_kernel("classify", count)  # such as the violation of an invariant
            if may_meet_target:
                self._record_targets(count)
            # The low bits of a partition count its false lemmas. Drop the others, which say which lemmas those are.
            if self._settings.partition_by_count:
                self._arrays["partitions"][:count] &= FALSE_COUNT_MASK
            self._enqueue(self._call_kernel("sift", count))
            yield count
            if self._is_full():
                return
            entries = self._frontier.take(len(parents))
            if not entries:
                # If all bits are split, the only states that were dropped are duplicates.
                self.saw_everything = (
                    not self._counts[DROPPED_COUNT] or len(self._settings.split_bits) == self._compiled.packing.bits
                )
                return
            parents[: len(entries)] = entries
            # Strip the depths and tie breakers, which leaves the states' indices.
            parents &= 2**INDEX_BITS - 1
            self.expanded_count += len(entries)
            count = self._call_kernel("generate", len(entries))

    def run_walks(self, rarities: Sequence[Any], ceilings: Mapping[int, int]) -> int:
        """Run a batch of random walks in place of the pass, and return its cost in evaluated states.

        The higher a step's rarity, the less often a walk takes it, but 0 means never. Each step has `WEIGHTINGS`
        rarities, which the walks use in turn, or a single rarity that never changes. `ceilings` has the highest value
        that a walk may give to some cells, by their numbers.
        """
        packing = self._compiled.packing
        self._arrays["rarities"][:-1] = rarities
        # Tell the kernel where each limited variable lies in the words of a packed state, and its highest value.
        for row, (cell, highest) in enumerate(ceilings.items()):
            position = packing.positions[cell]
            self._arrays["ceilings"][row] = position.shift, 2**position.bits - 1, position.word, highest
        self._store_initial_states(self._settings.initial[:1])
        count = self._call_walk(self._settings.seed, 1, _MAX_WALK_STEPS, WALK_BATCH_STEPS)
        if self._call_kernel("classify", count):
            self._record_targets(count)
        # This is the only batch and all of it is stored, so its partitions need no copying.
        self._partitions = self._arrays["partitions"]
        self._counts[STORED_COUNT] = count
        return _STATES_PER_WALK_STEP * WALK_BATCH_STEPS

    def average_false_lemmas(self) -> float:
        return float((self._partitions[: self._counts[STORED_COUNT]] & FALSE_COUNT_MASK).mean())

    def list_shallowest(self) -> Any:
        """Return (partition, index of its shallowest state) for each partition that has a false lemma.

        These states may be near a bug, so `walks.py` starts further passes from them.
        """
        indices = np.flatnonzero(self._partitions[: self._counts[STORED_COUNT]])
        indices = indices[np.argsort(self._depths[indices], kind="stable")]
        partitions, first_positions = np.unique(self._partitions[indices], return_index=True)
        return np.column_stack((partitions, indices[first_positions]))

    def _store_initial_states(self, states: Sequence[State]) -> None:
        self._states[: len(states)] = np.array([*map(self._compiled.packing.pack, states)], np.uint64)
        self._links[: len(states)] = -1  # no parent
        self._depths[: len(states)] = 0

    def _call_walk(
        self, seed: int, start_count: int, max_steps: int, max_expansions: int, plain_walks: int = 0, stop_mask: int = 0
    ) -> int:
        """Run a batch of walks, and return the number of states. `tables.py` explains these rules."""
        self._arrays["walk_rules"][:] = start_count, max_steps, max_expansions, plain_walks, stop_mask
        return self._call_kernel("walk", seed)

    def _call_kernel(self, kernel: str, count: int) -> int:
        self._arguments[-1] = count
        return int(self._kernels[kernel](self._arguments))

    def _is_full(self) -> bool:
        """Return whether memory is used up, the rows' hash table is half full, or there are too many partitions."""
        state_count = int(self._counts[STORED_COUNT])
        row_count = int(self._counts[ROW_COUNT])
        used_bytes = (
            state_count * (self._states.strides[0] + _STATE_OVERHEAD_BYTES) + row_count * self._arrays["atoms"].nbytes
        )
        return bool(
            used_bytes > MAX_BYTES or row_count > self._settings.hash_slots // 2 or self.has_too_many_partitions
        )

    def _enqueue(self, count: int) -> None:
        """Add the last `count` stored states to the frontier, unless they are at the depth limit."""
        end = int(self._counts[STORED_COUNT])
        start = end - count
        # Each state is one step deeper than its parent, whose index is in the upper bits of the link.
        depths = self._depths[start:end] = self._depths[self._links[start:end] >> STEP_BITS] + 1
        tie_breakers = self._random.random_raw(count).view(np.int64) & 2**_TIE_BREAK_BITS - 1
        # Pack each entry into one integer, so that entries sort by depth, and at random within a depth.
        entries = (depths << _TIE_BREAK_BITS | tie_breakers) << INDEX_BITS | np.arange(start, end)
        is_expandable = depths < self._settings.depth
        partitions = self._partitions[start:end] = self._arrays["partitions"][:count]
        self._frontier.add(partitions[is_expandable].tolist(), entries[is_expandable].tolist())

    def _record_targets(self, count: int) -> None:
        """Record a path to each target that a state of this batch is the first to meet."""
        # This compiled function returns a bit for each target that a state meets. The batch follows the stored states.
        targets_met_in = _NATIVE_FUNCTION(self._compiled.native.violated)
        first_address = self._states.ctypes.data
        state_bytes = self._states.strides[0]
        unmet_targets = int(self._counts[UNMET_TARGETS])
        for index in range(self._counts[STORED_COUNT], self._counts[STORED_COUNT] + count):
            if new_targets := targets_met_in(first_address + index * state_bytes) & unmet_targets:
                unmet_targets ^= new_targets
                self._counts[UNMET_TARGETS] = unmet_targets
                self.target_paths |= {bit: self.path_to(index) for bit in range(64) if new_targets >> bit & 1}

    def path_to(self, index: int) -> Path:
        """Return the path to a state, by following the links to its parents back to an initial state."""
        steps = []
        while (link := int(self._links[index])) >= 0:
            steps.append(self._compiled.protocol.steps[link & STEP_MASK])
            index = link >> STEP_BITS
        start, first_steps = self._settings.prefix or (self.unpack_state(index), [])
        return start, first_steps + steps[::-1]

    def unpack_state(self, index: int) -> State:
        return self._compiled.packing.unpack(self._states[index].tolist())


def _allocate_arrays(compiled_protocol: Prepared, settings: PassSettings) -> dict[str, Any]:
    """Allocate the arrays that the native loops use, by name. Their pages take memory only once they are touched."""
    words = compiled_protocol.packing.words
    step_slots = len(compiled_protocol.protocol.steps) + 1
    cells, atoms = _number_atoms(compiled_protocol.packing)
    max_parents = min(_MAX_PARENTS_PER_BATCH, _MAX_SUCCESSORS_PER_BATCH // step_slots)
    # At worst every step is enabled in every parent. `LANES` adds room for reading a whole SIMD vector of states.
    max_batch = max(max_parents * step_slots, len(settings.initial)) + LANES
    max_states = MAX_BYTES // (8 * words + _STATE_OVERHEAD_BYTES) + max_batch
    sizes = {
        "counts": 7,  # the counters, such as `STORED_COUNT`
        "parents": max_parents,  # the indices of the states that this batch expands
        "successors": step_slots * words,  # the successors of one state
        "partitions": max_batch + WALK_BATCH_STEPS,  # the partition of each state of this batch
        "lookups": max_batch,
        "steps": step_slots,  # the step that leads to each of the "successors"
        "allowed": step_slots,  # for each step, whether the pass may take it
        "taken": step_slots,  # for each step, whether it has run
        "action_keys": step_slots,  # for each step, what stands for its action in a plain walk
        "shallowest": PREDICATE_LIMIT,  # for each predicate, where plain walks have met it soonest
        "seen": settings.hash_slots // 4,  # the hashes of recent states, to skip duplicates
        "slots": settings.hash_slots,  # the hash table that finds the row for a partition and a step
        "last": words,  # the state that `sift` saw last, so that it need only look at the cells that differ
        "rows": MAX_BYTES // 8 + max_batch * len(atoms),  # the atoms seen so far
        "registers": settings.lemma_program.size // 8 + 8,  # the memory of the interpreter that evaluates the lemmas
    }
    arrays: dict[str, Any] = {name: np.zeros(size, np.int64) for name, size in sizes.items()}
    # Align the registers of the lemma interpreter with a cache line. Their eight spare words leave room for that.
    padding_words = -arrays["registers"].ctypes.data % _CACHE_LINE_BYTES // 8
    arrays["registers"] = arrays["registers"][padding_words:]
    arrays["allowed"][[step.number for step in settings.steps]] = 1
    arrays["counts"].view(np.uint64)[UNMET_TARGETS] = settings.target_mask
    return arrays | {
        "states": np.zeros((max_states, words), np.uint64),
        # Clearing these two would take as long as a short pass.
        "links": np.empty(max_states, np.int64),
        "depths": np.empty(max_states, np.int64),
        "rarities": np.empty((step_slots, WEIGHTINGS), np.int64),  # how rarely walks take each step; see `run_walks`
        # An entry for each cell that walks limit. The kernel reads up to an entry of zeros, so there is one extra.
        "ceilings": np.zeros((len(compiled_protocol.protocol.cells) + 1, 4), np.int64),
        "walk_rules": np.zeros(5, np.uint64),  # the settings of a batch of walks, such as `MAX_STEPS`
        "split": _words_with_bits(settings.split_bits, words),  # those bits as a mask over a state
        "cells": cells,  # for each bit of a state, the cell that owns it
        "atoms": atoms.copy(),  # the atoms of the state in "last"
        "code": settings.lemma_program.code,  # the interpreter's instructions
        "results": settings.lemma_program.results,  # for each lemma, the register that gets its value
    }


@lru_cache(maxsize=1)  # the walks start hundreds of short passes on one protocol
def _number_atoms(packing: Packing) -> tuple[Any, Any]:
    """Give each pair of a variable and a value its own bit in a row of atoms.

    Variables with 2 and 3 values get the bits 0 to 1 and 2 to 4. One extra atom, here 5, is always true, so that the
    first state of each row is novel. Return a table from each bit of a packed state to its variable, and the atoms of
    the all-zero state, here 0, 2 and 5.
    """
    cells = np.zeros((packing.words, 64, 4), np.uint64)
    first_atoms = [0]
    for cell, position in zip(packing.protocol.cells, packing.positions, strict=True):
        # The fields are the cell's shift and mask, its first atom, and a mask that makes very large values share atoms.
        cell_row = position.shift, position.mask, first_atoms[-1], min(2**position.bits, _MAX_ATOMS_PER_CELL) - 1
        cells[position.word, position.shift : position.shift + position.bits] = np.array(cell_row, np.uint64)
        first_atoms.append(first_atoms[-1] + min(cell.domain.high - cell.domain.low + 1, _MAX_ATOMS_PER_CELL))
    return cells, _words_with_bits(first_atoms, first_atoms[-1] // 64 + 1)


def _words_with_bits(bits: Sequence[int], words: int) -> Any:
    mask = sum(1 << bit for bit in bits)
    return np.array([mask >> 64 * word & 2**64 - 1 for word in range(words)], np.uint64)
