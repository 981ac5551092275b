"""Builds a short fair cycle in a strongly connected component.

A *condition* is the fairness of one step, or of several of which any will do, and is known by its number. It is
*awaited* in a state where such a step is enabled and fairness applies. A run *neglects* it if it never takes such a
step, although it is awaited in all the run's states (weak fairness) or in some (strong fairness).

The shortest cycle is taken if it is fair. Otherwise the cycle is built in stages: a shortest path to where a neglected
condition can be satisfied, and so on, and then a shortest path back. A path is a list of edges, by their indices.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.progress.graph import Graph, Marks, Nodes


@dataclass(frozen=True)
class Part:
    """A strongly connected component that has a fair cycle.

    inner       the component's edges
    nodes       marks its nodes
    awaited     for each edge, its step's condition if that is awaited, or else -1
    waits       for each condition, the nodes in which it is awaited
    is_strong   for each condition, whether it is strong fairness
    """

    inner: Graph
    nodes: Marks
    awaited: NDArray[np.int32]
    waits: dict[int, Nodes]
    is_strong: Marks

    def cycle(self, start: int) -> list[int]:
        """The edges of a fair cycle, from a node back to it."""
        path = self._path_back(start, start)
        if self._neglected(start, path, is_cycle=True):
            return self._tour(start)
        return path

    def _tour(self, start: int) -> list[int]:
        """A cycle that satisfies one neglected fairness condition after another, and then returns to the start."""
        path: list[int] = []
        while neglected := self._neglected(start, path):
            path += self._shortest_path(self._end(start, path), self._goals(neglected))
            if self._neglected(start, path) == neglected:  # being here is not enough: the step has to be taken
                path.append(self._edge_taking(neglected, self._end(start, path)))
        end = self._end(start, path)
        if path and end == start:
            return path
        return path + self._path_back(end, start)

    def _neglected(self, start: int, path: list[int], is_cycle: bool = False) -> list[int]:
        """The conditions that this path does not satisfy.

        A finished cycle may ignore a strong condition that is never awaited on it. An unfinished path may not, since it
        may be awaited on the rest.
        """
        nodes = [start, *map(int, self.inner.targets[path])]
        taken = set(self.awaited[path].tolist())
        neglected = []
        for condition, waiting in self.waits.items():
            if condition in taken:
                continue
            is_awaited = np.isin(nodes, waiting)
            if self.is_strong[condition]:
                if not is_cycle or is_awaited.any():
                    neglected.append(condition)
            elif is_awaited.all():
                neglected.append(condition)
        return neglected

    def _goals(self, neglected: list[int]) -> Marks:
        """The nodes that satisfy one of these conditions: its step can be taken, or it is weak and not awaited."""
        goals = np.zeros(len(self.nodes), np.bool_)
        goals[self.inner.sources[np.isin(self.awaited, neglected)]] = True
        for condition in neglected:
            if not self.is_strong[condition]:
                disabled = self.nodes.copy()
                disabled[self.waits[condition]] = False
                goals |= disabled
        return goals

    def _edge_taking(self, neglected: list[int], node: int) -> int:
        """An edge from a node that takes a step of one of these conditions."""
        first = self.inner.starts[node]
        end = self.inner.starts[node + 1]
        return int(first + np.flatnonzero(np.isin(self.awaited[first:end], neglected))[0])

    def _path_back(self, node: int, start: int) -> list[int]:
        """The shortest path back to the start, of one edge at least."""
        closing_edges = np.flatnonzero(self.inner.targets == start)
        before = np.zeros(len(self.nodes), np.bool_)
        before[self.inner.sources[closing_edges]] = True
        path = self._shortest_path(node, before)
        end = self._end(node, path)
        return [*path, int(closing_edges[self.inner.sources[closing_edges] == end][0])]

    def _shortest_path(self, node: int, goals: Marks) -> list[int]:
        path = self.inner.way(node, goals)
        assert path is not None, "in a strongly connected part there is a way to everywhere"
        return path

    def _end(self, start: int, path: list[int]) -> int:
        """The node at which a path from `start` ends."""
        return int(self.inner.targets[path[-1]]) if path else start
