"""Finds the states from which a goal can no longer be reached. `findings.py` reports the nearest as a counterexample.

A plain backward search would need all edges, which a search does not store. So the states that can reach the goal are
marked in three stages, the cheapest first:

    1. Mark the ancestors of goal states in the search's tree of parents. This usually covers nearly every state.
    2. Compute the edges of the remaining states, and pass over them a few times to mark predecessors.
    3. If that has not converged, search backwards among the states that are still unmarked.

States are numbered in the order of the breadth-first search, and `graph.levels` says where each depth begins.
`graph.edges(states)` computes the edges from those states, and `Graph.ahead` marks all that some nodes can reach.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Final

import numpy as np

from tidegauge.checker.core.search.explore.core.edges import Edges, mark_sources
from tidegauge.checker.core.search.progress.graph import Graph
from tidegauge.checker.core.search.progress.stored import Marks, StateIndices, StoredGraph

PASSES: Final = 64
"""The most passes over all edges, each a few milliseconds per million. Longer paths are followed backwards instead."""


def lost_states(graph: StoredGraph, goal: Marks) -> StateIndices:
    """Return the states from which no path leads to a state that `goal` marks, in ascending order."""
    can_reach = goal.copy()
    _mark_ancestors(graph, can_reach)
    has_converged = _mark_predecessors(graph, can_reach)
    unmarked = _list_unmarked(can_reach)
    return unmarked if has_converged else unmarked[_search_backwards(graph, unmarked, can_reach)]


def trap_size(graph: StoredGraph, lost: StateIndices, state: int) -> int:
    """Count the states that can be reached from `state`, itself included. It is among the `lost` states, and so are
    they.
    """
    subgraph = _build_subgraph(graph.edges(lost), len(graph))
    start = np.searchsorted(lost, [state]).astype(np.int32)  # a state's node is its place in `lost`
    is_reachable = subgraph.ahead(start)
    return int(is_reachable.sum())


def _list_unmarked(can_reach: Marks) -> StateIndices:
    return np.flatnonzero(~can_reach).astype(np.uint32)


def _mark_predecessors(graph: StoredGraph, can_reach: Marks) -> bool:
    """Mark each state that has a step to a marked state, in passes of alternating direction.

    Return whether a pass found nothing new, which shows that every state that can reach the goal is marked.
    """
    edges = graph.edges(_list_unmarked(can_reach))
    for pass_number in range(PASSES):
        # This is one pass in machine code. A new mark counts for the rest of the pass, so it travels far in the pass's
        # direction. Edges lead both up and down in the numbering, hence the alternation.
        newly_marked = mark_sources(edges, can_reach, graph.loop, backwards=pass_number % 2 == 0)
        if newly_marked == 0:
            return True
    return False


def _mark_ancestors(graph: StoredGraph, can_reach: Marks) -> None:
    """Mark every state on the search's own path to a marked state."""
    parents = graph.store.parents
    # Deepest level first, so that marks travel all the way up. The first level has no parents.
    for start, end in reversed(list(pairwise(graph.levels))[1:]):
        # Mark the parents of this level's marked states.
        can_reach[parents[start:end][can_reach[start:end]]] = True


def _search_backwards(graph: StoredGraph, unmarked: StateIndices, can_reach: Marks) -> Marks:
    """Return a mask of those `unmarked` states that have no path to a marked state."""
    edges = graph.edges(unmarked)
    leads_to_marked = can_reach[edges.targets]  # for each edge
    subgraph = _build_subgraph(edges, len(graph))
    # Begin with the states that have an edge to a marked state, and follow the other edges backwards from there.
    has_marked_successor = np.zeros(len(unmarked), np.bool_)
    has_marked_successor[subgraph.sources[leads_to_marked]] = True
    reversed_graph = subgraph.keeping(~leads_to_marked).reversed()
    has_path = reversed_graph.ahead(np.flatnonzero(has_marked_successor).astype(np.int32))
    return ~has_path


def _build_subgraph(edges: Edges, state_count: int) -> Graph:
    """Return the graph of the edges' sources, renumbered from 0.

    An edge to any other state would wrongly lead to node 0. So a caller must have no such edge, or drop them.
    """
    node_of_state = np.zeros(state_count, np.int32)
    node_of_state[edges.sources] = np.arange(len(edges.sources), dtype=np.int32)
    return Graph(edges.starts, node_of_state[edges.targets])
