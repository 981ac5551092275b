"""Strongly connected components, by scipy."""

from __future__ import annotations

import numpy as np

from tidegauge.checker._core.progress.graph import Graph, Nodes


def components(graph: Graph) -> Nodes:
    """Label each node with the number of its strongly connected component, counting from 0.

    The graph must have no parallel edges, on which scipy does not terminate.
    """
    from scipy.sparse import csr_array
    from scipy.sparse.csgraph import connected_components

    size = len(graph)
    edges = len(graph.targets)
    # With weights of any other type, scipy would copy the matrix and sort it.
    weights = np.broadcast_to(np.float64(1), edges)
    starts = graph.starts.astype(np.int32) if edges < 2**31 else graph.starts
    matrix = csr_array((weights, graph.targets, starts), (size, size))
    _, labels = connected_components(matrix, directed=True, connection="strong")
    found: Nodes = labels
    return found
