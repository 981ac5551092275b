"""Presents a complete search as a graph, for the liveness checks of this package.

A search stores only its packed states and their parents. `StoredGraph` computes the rest on request, with machine code:
which states satisfy a condition, and where their steps lead.
"""

from __future__ import annotations

import ctypes
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate
from typing import Final, TypeAlias

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.predicates import LANES
from tidegauge.checker.core.search.compile.truths import compile_truths
from tidegauge.checker.core.search.explore.breadth_first import Exploration
from tidegauge.checker.core.search.explore.core.edges import Edges, edges_of
from tidegauge.checker.core.search.explore.core.search_loop import LinkLoop, link_loop
from tidegauge.checker.core.search.explore.core.visited import VisitedStore
from tidegauge.model.language.expr import Expr

#: For each state of a search, by its index, whether something holds.
Marks: TypeAlias = "NDArray[np.bool_]"
#: Some states, by their indices, ascending.
StateIndices: TypeAlias = "NDArray[np.uint32]"

#: The signature of the compiled conditions: the states and their number, then the result and the bytes in each row.
_TRUTHS_SIGNATURE: Final = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_uint64, ctypes.c_void_p, ctypes.c_uint64)


@dataclass(frozen=True)
class StoredGraph:
    """The states that a complete search has stored, in the order in which it found them: nearer ones first."""

    packing: Packing
    exploration: Exploration
    cache: Cache

    @cached_property
    def store(self) -> VisitedStore:
        store = self.exploration.store
        # Edges lead to states by their indices, so the search must have kept all states in one table.
        assert isinstance(store, VisitedStore), "shards do not know the numbers of their states"
        return store

    def __len__(self) -> int:
        return len(self.store)

    @cached_property
    def loop(self) -> LinkLoop:
        """The compiled loops that work on edges."""
        # The loops are compiled for the number of machine words in a packed state.
        return link_loop(self.store.states.shape[1], self.cache)

    @cached_property
    def levels(self) -> tuple[int, ...]:
        """Where each level begins, and the end of the last."""
        return tuple(accumulate(self.exploration.level_sizes, initial=0))

    def marks(self, conditions: Sequence[Expr]) -> list[Marks]:
        """Return, for each condition, a Boolean mask of the states that satisfy it."""
        # `native.truths` is the address of a function that writes a row of bits for each condition. `LANES` is 8, so
        # one vector of states fills one byte of each row.
        native = compile_truths(self.packing, conditions, self.cache, len(self))
        state_count = len(self)
        states = self.store.states
        row_bytes = -(-state_count // LANES)  # a bit for each state, rounded up
        bits = np.zeros((len(conditions), row_bytes), np.uint8)
        in_full_vectors = state_count // LANES * LANES
        # The machine code reads `LANES` states at a time, so the remainder is padded and passed separately.
        for first, batch in (
            (0, states[:in_full_vectors]),
            (in_full_vectors, _pad_to_vector(states[in_full_vectors:])),
        ):
            if len(batch):
                address = bits[:, first // LANES :].ctypes.data
                _TRUTHS_SIGNATURE(native.truths)(batch.ctypes.data, len(batch), address, bits.shape[1])
        return [np.unpackbits(row, count=state_count, bitorder="little").view(np.bool_) for row in bits]

    def edges(self, sources: StateIndices, each: int | None = None) -> Edges:
        """Return the edges from these states, at most `each` from any state if that is given."""
        return edges_of(self.store, sources, each, self.cache)


def _pad_to_vector(states: NDArray[np.uint64]) -> NDArray[np.uint64]:
    """Return the last few states, padded with zeros to a whole vector of `LANES` states."""
    if not len(states):
        return states
    padded = np.zeros((LANES, states.shape[1]), np.uint64)
    padded[: len(states)] = states
    return padded
