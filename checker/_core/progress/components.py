"""Strongly connected components, by scipy."""

from __future__ import annotations

import numpy as np

from tidegauge.checker._core.progress.graph import Graph, Nodes


def components(graph: Graph) -> Nodes:
    """The number of each node's component, from 0 on: two nodes have the same if each can be reached from the other.

    No two edges may have the same ends: scipy would go round for ever.
    """
    from scipy.sparse import csr_array
    from scipy.sparse.csgraph import connected_components

    size = len(graph)
    edges = len(graph.targets)
    weights = np.broadcast_to(
        np.float64(1), edges
    )  # of the type that scipy wants, or it would make a copy, and sort it
    starts = graph.starts.astype(np.int32) if edges < 2**31 else graph.starts
    matrix = csr_array((weights, graph.targets, starts), (size, size))
    _, labels = connected_components(matrix, directed=True, connection="strong")
    found: Nodes = labels
    return found
