"""Builds a short fair cycle in a strongly connected component, as the loop of a liveness counterexample (`lasso.py`).

Fairness conditions are numbered, and each covers one step, or several steps of which any will do. A condition is
enabled in a state if such a step is enabled and fairness applies to it there. As in TLA+, a cycle is unfair if it never
takes such a step, although the condition is enabled in all its states (weak fairness) or in some state (strong
fairness).

The shortest cycle is taken if it is fair. Otherwise the cycle is built in stages: a shortest path to where an
unsatisfied condition can be satisfied, and so on, and then a shortest path back. A path is a list of edges, by their
indices.

The graph has arrays of each edge's `sources` and `targets`. The edges from node i have the indices from `starts[i]` up
to `starts[i + 1]`.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.core.search.progress.graph import Graph, Marks, Nodes


@dataclass(frozen=True)
class Part:
    """A strongly connected component that is known to have a fair cycle.

    inner       the graph of the component's edges
    nodes       a Boolean mask of its nodes
    awaited     for each edge, the fairness condition that taking it satisfies, or -1
    waits       for each condition, the nodes in which it is enabled
    is_strong   for each condition, whether it is strong fairness
    """

    inner: Graph
    nodes: Marks
    awaited: NDArray[np.int32]
    waits: dict[int, Nodes]
    is_strong: Marks

    def cycle(self, start: int) -> list[int]:
        """Return the edges of a fair cycle from a node back to itself."""
        path = self._path_back(start, start)
        if self._list_unsatisfied(start, path, is_cycle=True):
            return self._build_cycle_in_stages(start)
        return path

    def _build_cycle_in_stages(self, start: int) -> list[int]:
        """Return a cycle that satisfies one fairness condition after another, and then returns to the start."""
        path: list[int] = []
        while unsatisfied := self._list_unsatisfied(start, path):
            path += self._shortest_path(self._last_node(start, path), self._mark_goals(unsatisfied))
            # If arriving here has satisfied nothing, a condition's step has to be taken.
            if self._list_unsatisfied(start, path) == unsatisfied:
                path.append(self._find_satisfying_edge(unsatisfied, self._last_node(start, path)))
        end = self._last_node(start, path)
        if path and end == start:
            return path
        # The way back cannot make the cycle unfair, since a condition that a path satisfies stays satisfied.
        return path + self._path_back(end, start)

    def _list_unsatisfied(self, start: int, path: list[int], is_cycle: bool = False) -> list[int]:
        """Return the conditions that this path does not satisfy.

        A finished cycle may ignore a strong condition that is never enabled on it. An unfinished path may not, since
        the condition may be enabled on the rest.
        """
        nodes = [start, *map(int, self.inner.targets[path])]
        taken_conditions = set(self.awaited[path].tolist())
        unsatisfied = []
        for condition, enabled_nodes in self.waits.items():
            if condition in taken_conditions:
                continue
            is_enabled = np.isin(nodes, enabled_nodes)
            if self.is_strong[condition]:
                if not is_cycle or is_enabled.any():
                    unsatisfied.append(condition)
            elif is_enabled.all():
                unsatisfied.append(condition)
        return unsatisfied

    def _mark_goals(self, unsatisfied: list[int]) -> Marks:
        """Mark the nodes that can satisfy any of these conditions, because its step can be taken or it is weak and
        disabled.
        """
        goals = np.zeros(len(self.nodes), np.bool_)
        goals[self.inner.sources[np.isin(self.awaited, unsatisfied)]] = True
        for condition in unsatisfied:
            if not self.is_strong[condition]:
                is_disabled = self.nodes.copy()
                is_disabled[self.waits[condition]] = False
                goals |= is_disabled
        return goals

    def _find_satisfying_edge(self, unsatisfied: list[int], node: int) -> int:
        """Return an edge from the node that takes a step of any of these conditions."""
        first = self.inner.starts[node]
        end = self.inner.starts[node + 1]
        return int(first + np.flatnonzero(np.isin(self.awaited[first:end], unsatisfied))[0])

    def _path_back(self, node: int, start: int) -> list[int]:
        """Return a shortest path back to the start that has at least one edge."""
        # A search for the start itself would be empty if it began there. So go to a predecessor, and add its edge.
        closing_edges = np.flatnonzero(self.inner.targets == start)
        precedes_start = np.zeros(len(self.nodes), np.bool_)
        precedes_start[self.inner.sources[closing_edges]] = True
        path = self._shortest_path(node, precedes_start)
        end = self._last_node(node, path)
        return [*path, int(closing_edges[self.inner.sources[closing_edges] == end][0])]

    def _shortest_path(self, node: int, goals: Marks) -> list[int]:
        path = self.inner.way(node, goals)
        assert path is not None, "in a strongly connected part there is a way to everywhere"
        return path

    def _last_node(self, start: int, path: list[int]) -> int:
        return int(self.inner.targets[path[-1]]) if path else start
