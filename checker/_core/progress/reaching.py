"""From which states a goal is still reachable, and from which it is not.

Nearly every state has a path to the goal, and nearly always the search has seen it: the tree of first steps that every
store keeps is part of the graph, so whatever leads to a state with such a path has one too. That is one pass over an
array. The edges of the rest are looked at in a few more passes, until nothing new is found.
"""

from __future__ import annotations

from itertools import pairwise
from typing import Final

import numpy as np

from tidegauge.checker._core.explore.core.edges import Edges, mark_sources
from tidegauge.checker._core.progress.graph import Graph
from tidegauge.checker._core.progress.stored import Marks, Some, StoredGraph

PASSES: Final = 64
"""The most passes over all edges, each a few milliseconds per million. Longer paths are followed backwards instead."""


def lost_states(graph: StoredGraph, goal: Marks) -> Some:
    """The states from which no path leads to one that meets the goal."""
    good = goal.copy()
    _note_ancestors(graph, good)
    is_known = _look_ahead(graph, good)
    left = _missing(good)
    return left if is_known else left[_without_way(graph, left, good)]


def trap_size(graph: StoredGraph, lost: Some, state: int) -> int:
    """How many states can be reached from a lost one, itself included: all of them are lost."""
    inner = _graph_of(graph.edges(lost), len(graph))
    return int(inner.ahead(np.searchsorted(lost, [state]).astype(np.int32)).sum())


def _missing(good: Marks) -> Some:
    return np.flatnonzero(~good).astype(np.uint32)


def _look_ahead(graph: StoredGraph, good: Marks) -> bool:
    """Whatever has a step that leads to a good state is good: up and down through all that are left. Returns whether
    that came to an end."""
    edges = graph.edges(_missing(good))
    return any(mark_sources(edges, good, graph.loop, backwards=number % 2 == 0) == 0 for number in range(PASSES))


def _note_ancestors(graph: StoredGraph, good: Marks) -> None:
    """Every state on the search's first path to a good state is good."""
    parents = graph.store.parents
    for start, end in reversed(list(pairwise(graph.levels))[1:]):
        good[parents[start:end][good[start:end]]] = True


def _without_way(graph: StoredGraph, left: Some, good: Marks) -> Marks:
    """Of the states that are left, those from which all edges lead only to one another."""
    edges = graph.edges(left)
    is_good = good[edges.targets]
    whole = _graph_of(edges, len(graph))
    is_leading = np.zeros(len(left), np.bool_)
    is_leading[whole.sources[is_good]] = True
    return ~whole.keeping(~is_good).reversed().ahead(np.flatnonzero(is_leading).astype(np.int32))


def _graph_of(edges: Edges, size: int) -> Graph:
    """Edges between their sources, numbered anew; `size` is how many states there are. An edge that leads elsewhere
    leads to node 0."""
    numbers = np.zeros(size, np.int32)
    numbers[edges.sources] = np.arange(len(edges.sources), dtype=np.int32)
    return Graph(edges.starts, numbers[edges.targets])
