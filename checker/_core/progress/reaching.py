"""Finds the states from which a goal can no longer be reached. They are called *lost*, and the others *good*.

Nearly every state is good, and the search's tree of parents usually shows it, since the parent of a good state is good.
That takes one pass over an array. A few passes over the edges of the remaining states find the rest.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Final

import numpy as np

from tidegauge.checker._core.explore.core.edges import Edges, mark_sources
from tidegauge.checker._core.progress.graph import Graph
from tidegauge.checker._core.progress.stored import Marks, StateIndices, StoredGraph

PASSES: Final = 64
"""The most passes over all edges, each a few milliseconds per million. Longer paths are followed backwards instead."""


def lost_states(graph: StoredGraph, goal: Marks) -> StateIndices:
    """The states from which no path leads to one that meets the goal."""
    good = goal.copy()
    _mark_ancestors(graph, good)
    is_complete = _mark_predecessors(graph, good)
    unmarked = _unmarked(good)
    return unmarked if is_complete else unmarked[_without_path(graph, unmarked, good)]


def trap_size(graph: StoredGraph, lost: StateIndices, state: int) -> int:
    """How many states can be reached from a lost one, itself included: all of them are lost."""
    inner = _graph_of(graph.edges(lost), len(graph))
    start = np.searchsorted(lost, [state]).astype(np.int32)  # a state's node is its place in `lost`
    is_reachable = inner.ahead(start)
    return int(is_reachable.sum())


def _unmarked(good: Marks) -> StateIndices:
    return np.flatnonzero(~good).astype(np.uint32)


def _mark_predecessors(graph: StoredGraph, good: Marks) -> bool:
    """Mark each state that has a step to a good one, in passes of alternating direction.

    Returns whether a pass found nothing new, so that all good states are marked.
    """
    edges = graph.edges(_unmarked(good))
    for number in range(PASSES):
        newly_marked = mark_sources(edges, good, graph.loop, backwards=number % 2 == 0)
        if newly_marked == 0:
            return True
    return False


def _mark_ancestors(graph: StoredGraph, good: Marks) -> None:
    """Mark every state on the search's own path to a good state as good."""
    parents = graph.store.parents
    # Deepest level first, so that marks travel all the way up. The first level has no parents.
    for start, end in reversed(list(pairwise(graph.levels))[1:]):
        # Mark the parents of this level's good states.
        good[parents[start:end][good[start:end]]] = True


def _without_path(graph: StoredGraph, left: StateIndices, good: Marks) -> Marks:
    """Mark those of the states in `left` that have no path to a good one, by a backward search."""
    edges = graph.edges(left)
    leads_to_good = good[edges.targets]  # for each edge
    inner = _graph_of(edges, len(graph))
    # Begin with the states that have an edge to a good one, and follow the other edges backwards from those.
    has_good_successor = np.zeros(len(left), np.bool_)
    has_good_successor[inner.sources[leads_to_good]] = True
    backwards = inner.keeping(~leads_to_good).reversed()
    has_path = backwards.ahead(np.flatnonzero(has_good_successor).astype(np.int32))
    return ~has_path


def _graph_of(edges: Edges, size: int) -> Graph:
    """The graph of the edges' sources, renumbered from 0. `size` is the number of all states.

    An edge to any other state would wrongly lead to node 0. So a caller must have no such edge, or drop them.
    """
    numbers = np.zeros(size, np.int32)
    numbers[edges.sources] = np.arange(len(edges.sources), dtype=np.int32)
    return Graph(edges.starts, numbers[edges.targets])
