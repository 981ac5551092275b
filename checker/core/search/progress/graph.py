"""A directed graph in compressed sparse rows, on which the liveness checks of this package run.

The nodes are 0, 1, …, and the edges of node i lead to `targets[starts[i] : starts[i + 1]]`. An edge is known by its
index in `targets`. Graphs can have millions of nodes, so the breadth-first searches handle a whole level at a time with
numpy.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cached_property
from typing import TypeAlias

import numpy as np
from numpy.typing import NDArray

Nodes: TypeAlias = "NDArray[np.int32]"
#: A Boolean for each node, or for each edge.
Marks: TypeAlias = "NDArray[np.bool_]"


@dataclass(frozen=True)
class Graph:
    """A directed graph. `starts` has one entry more than there are nodes."""

    starts: NDArray[np.int64]
    targets: Nodes

    def __len__(self) -> int:
        return len(self.starts) - 1

    @cached_property
    def sources(self) -> Nodes:
        """The node that each edge starts from."""
        return np.repeat(np.arange(len(self), dtype=np.int32), np.diff(self.starts))

    def source_of(self, edge: int) -> int:
        """Return the node that an edge starts from."""
        return int(np.searchsorted(self.starts, edge, side="right")) - 1

    def keeping(self, wanted: Marks) -> Graph:
        """Return the graph with only the edges that `wanted` marks."""
        if wanted.all():
            return self
        # A node's edges now start at the number of kept edges before its old start.
        kept_before = np.zeros(len(wanted) + 1, np.int64)
        np.cumsum(wanted, out=kept_before[1:])
        return Graph(kept_before[self.starts], self.targets[wanted])

    def reversed(self) -> Graph:
        """Return the graph with every edge reversed."""
        order = np.argsort(self.targets, kind="stable")
        starts = np.zeros(len(self) + 1, np.int64)
        np.cumsum(np.bincount(self.targets, minlength=len(self)), out=starts[1:])
        return Graph(starts, self.sources[order])

    def edges_from(self, nodes: Nodes) -> NDArray[np.int64]:
        """Return the indices of all edges that start from these nodes, in the order of the nodes."""
        # With `starts` = [0, 2, 5, 6], the nodes [0, 2] have the edges [0, 1, 5]: 0, 1, 2 shifted by 0, 0, 3.
        counts = self.starts[nodes + 1] - self.starts[nodes]
        ends = np.cumsum(counts)
        # A node's edges begin at `ends - counts` in the result, and at `starts` in the graph.
        shifts = np.repeat(self.starts[nodes] - (ends - counts), counts)
        indices: NDArray[np.int64] = np.arange(len(shifts), dtype=np.int64) + shifts
        return indices

    def ahead(self, first: Nodes) -> Marks:
        """Mark the nodes that can be reached from `first`, themselves included."""
        is_reached = np.zeros(len(self), np.bool_)
        position_of = np.empty(len(self), np.int32)
        is_reached[first] = True
        level = first
        while len(level):
            new_nodes = self.targets[self.edges_from(level)]
            new_nodes = new_nodes[~is_reached[new_nodes]]
            is_reached[new_nodes] = True
            # Drop duplicates without sorting: only one write to each entry of `position_of` survives.
            positions = np.arange(len(new_nodes), dtype=np.int32)
            position_of[new_nodes] = positions
            level = new_nodes[position_of[new_nodes] == positions]
        return is_reached

    def way(self, start: int, goals: Marks) -> list[int] | None:
        """Return the edges of a shortest path from `start` to any of the goals, or None if there is no path.

        The path is empty if `start` is a goal.
        """
        incoming_edge = np.full(len(self), -1, np.int64)
        level = np.array([start], np.int32)
        is_visited = np.zeros(len(self), np.bool_)
        is_visited[start] = True
        while len(level) and not goals[level].any():
            edges = self.edges_from(level)
            edges = edges[~is_visited[self.targets[edges]]]
            new_nodes, first_indices = np.unique(self.targets[edges], return_index=True)
            incoming_edge[new_nodes] = edges[first_indices]
            is_visited[new_nodes] = True
            level = new_nodes
        if not len(level):
            return None
        return self._trace_back(int(level[goals[level]][0]), start, incoming_edge)

    def _trace_back(self, node: int, start: int, incoming_edge: NDArray[np.int64]) -> list[int]:
        """Return the path from `start` to the node, given the edge by which each node was reached."""
        path: list[int] = []
        while node != start:
            path.append(int(incoming_edge[node]))
            node = self.source_of(path[-1])
        return path[::-1]
