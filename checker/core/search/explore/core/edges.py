"""Recomputes the edges of a finished search's state graph, which liveness checking (`progress/`) needs.

A search stores only each state's parent, so `edges_of` takes the steps of stored states again. Steps that do not change
the state are left out. The edges are in compressed sparse rows, in the order of the compiled code:

    targets[starts[i] : starts[i + 1]]      the states to which source i has an edge
    steps[starts[i] : starts[i + 1]]        the step of each of those edges

The work is done by compiled loops (`LinkLoop`), and this file only allocates their arrays.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.core.search.explore.core import arrays
from tidegauge.checker.core.search.explore.core.arrays import addresses
from tidegauge.checker.core.search.explore.core.search_loop import LinkLoop, link_loop
from tidegauge.checker.core.search.explore.core.visited import BATCH, VisitedStore, empty_batch

SLICE: Final = 2**17
"""Sources that are linked in one call: about ten milliseconds, so that a Ctrl-C is handled promptly."""


@dataclass(frozen=True, slots=True)
class Edges:
    """Edges of some `sources` (states, by their indices). `starts` has one entry more than there are sources."""

    sources: NDArray[np.uint32]
    starts: NDArray[np.int64]
    targets: NDArray[np.uint32]
    steps: NDArray[np.uint16]


def chosen(
    starts: NDArray[np.int64],
    targets: NDArray[np.int32],
    wanted: NDArray[np.bool_],
    nodes: NDArray[np.bool_],
    loop: LinkLoop,
) -> tuple[NDArray[np.int64], NDArray[np.int32]]:
    """Return the starts and targets of the subgraph with these `nodes` and the `wanted` edges, without parallel edges.

    Both arguments are Boolean masks. An edge that leads out of the graph must not be wanted.
    """
    # The kernel drops an edge if its target was last reached from the same source. `NO_PARENT` matches no source.
    last_source = np.full(len(nodes), arrays.NO_PARENT, np.uint32)  # seen with an edge to each node
    new_starts = np.empty(len(starts), np.int64)
    # One spare entry, since the kernel writes a parallel edge before it discards it.
    new_targets = np.empty(int(np.count_nonzero(wanted)) + 1, np.int32)
    kernel_arrays = arrays.Choice(starts, targets, wanted, nodes, last_source, new_starts, new_targets)
    return new_starts, new_targets[: loop.choose_edges(addresses(kernel_arrays), len(nodes))]


def mark_sources(edges: Edges, marked: NDArray[np.bool_], loop: LinkLoop, backwards: bool) -> int:
    """Mark each source that has an edge to a marked state, and return how many were marked.

    This is one pass, from the first source or `backwards`. A new mark counts for the rest of it.
    """
    count = len(edges.sources)
    kernel_arrays = addresses(arrays.Ways(edges.sources, edges.starts, edges.targets, marked))
    # The further arguments are the first source, the direction, and the number of sources.
    if backwards:
        return loop.mark_sources(kernel_arrays, count - 1, -1, count)
    return loop.mark_sources(kernel_arrays, 0, 1, count)


def edges_of(
    store: VisitedStore, sources: NDArray[np.uint32], each: int | None = None, cache: Cache = NO_CACHE
) -> Edges:
    """Return the edges from these distinct states of a complete search, at most `each` from any state if that is
    given.
    """
    each = store.native.max_successors if each is None else each
    # These are the model's compiled functions, the hash table, and the stored states.
    functions, table, rows = store.parts
    sources = np.ascontiguousarray(sources, np.uint32)
    # The search has counted the successors of each step, which bounds the number of edges.
    max_edges = min(sum(store.steps_taken), len(sources) * each)
    edge_counts = np.zeros(len(sources), np.uint32)
    targets = np.empty(max_edges, np.uint32)
    steps = np.empty(max_edges, np.uint16)
    # Successors are looked up in batches, and the last state of a batch may overfill it. The length of `width` is the
    # number of words in a state.
    batch_capacity = BATCH + store.native.max_successors
    loop = link_loop(len(functions.width), cache)
    batch = empty_batch(len(functions.width), batch_capacity)
    edges_written = 0
    for first in range(0, len(sources), SLICE):
        end = min(first + SLICE, len(sources))
        # Each call appends to `targets` and `steps`, and counts the edges of each source. Compiled code takes arrays by
        # their `addresses`.
        kernel_arrays = arrays.Links(sources, edge_counts, targets[edges_written:], steps[edges_written:])
        edges_written += loop.find_edges(
            functions,
            addresses(table),
            addresses(rows),
            addresses(batch),
            BATCH,
            addresses(kernel_arrays),
            first,
            end,
            each,
        )
    starts = np.zeros(len(sources) + 1, np.int64)
    np.cumsum(edge_counts, out=starts[1:])
    return Edges(sources, starts, targets[:edges_written], steps[:edges_written])
