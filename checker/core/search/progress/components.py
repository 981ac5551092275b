"""Finds the strongly connected components of a graph with scipy, for the search for fair cycles in `fair.py`.

A `Graph` is already in scipy's compressed sparse rows: the edges of node i lead to
`targets[starts[i] : starts[i + 1]]`.
"""

from __future__ import annotations

import numpy as np

from tidegauge.checker.core.search.progress.graph import Graph, Nodes


def components(graph: Graph) -> Nodes:
    """Label each node with the number of its strongly connected component, counting from 0.

    The graph must have no parallel edges, on which scipy does not terminate.
    """
    # scipy is slow to import, so that waits until it is needed.
    from scipy.sparse import csr_array
    from scipy.sparse.csgraph import connected_components

    node_count = len(graph)
    edge_count = len(graph.targets)
    # With weights of any other type, scipy would copy the matrix and sort it.
    weights = np.broadcast_to(np.float64(1), edge_count)
    # scipy wants one type for both index arrays, and `targets` has 32 bits.
    starts = graph.starts.astype(np.int32) if edge_count < 2**31 else graph.starts
    matrix = csr_array((weights, graph.targets, starts), (node_count, node_count))
    _, labels = connected_components(matrix, directed=True, connection="strong")
    typed_labels: Nodes = labels
    return typed_labels
