"""A fair cycle through a strongly connected component, as short as breadth-first search makes it.

The shortest cycle is taken if it is fair. Otherwise the cycle is built in stages: the shortest path to where the
fairness condition of a neglected step can be satisfied, and so on, and then the shortest path back.
"""

from __future__ import annotations

from dataclasses import dataclass

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.progress.graph import Graph, Marks, Nodes


@dataclass(frozen=True)
class Part:
    """`inner` are the edges of the part, `nodes` marks its nodes. `awaited` has for each edge the number of the step
    that it takes, if it is waited for, else -1. `waits` has for each such step the nodes in which it is waited for, and
    `is_strong` says whether it needs strong fairness."""

    inner: Graph
    nodes: Marks
    awaited: NDArray[np.int32]
    waits: dict[int, Nodes]
    is_strong: Marks

    def cycle(self, start: int) -> list[int]:
        """The edges of a fair cycle, from a node back to it."""
        way = self._back(start, start)
        return self._tour(start) if self._left_out(start, way, is_round=True) else way

    def _tour(self, start: int) -> list[int]:
        way: list[int] = []
        while left_out := self._left_out(start, way):
            way += self._way(self._end(start, way), self._goals(left_out))
            if self._left_out(start, way) == left_out:  # being here is not enough: the step has to be taken
                way.append(self._taking(left_out, self._end(start, way)))
        end = self._end(start, way)
        return way if way and end == start else way + self._back(end, start)

    def _left_out(self, start: int, way: list[int], is_round: bool = False) -> list[int]:
        """The steps whose fairness condition a walk has not satisfied. A walk that `is_round` may ignore steps that it
        never finds enabled; for other walks it is not yet known which they will."""
        nodes = [start, *map(int, self.inner.targets[way])]
        taken = set(self.awaited[way].tolist())
        met = {step: np.isin(nodes, waiting) for step, waiting in self.waits.items() if step not in taken}
        return [
            step for step, each in met.items() if (not is_round or each.any() if self.is_strong[step] else each.all())
        ]

    def _goals(self, left_out: list[int]) -> Marks:
        """Where the fairness condition of one of these steps can be satisfied: it is enabled, or a weakly fair one is
        disabled."""
        goals = np.zeros(len(self.nodes), np.bool_)
        goals[self.inner.sources[np.isin(self.awaited, left_out)]] = True
        for step in left_out:
            if not self.is_strong[step]:
                free = self.nodes.copy()
                free[self.waits[step]] = False
                goals |= free
        return goals

    def _taking(self, left_out: list[int], node: int) -> int:
        """An edge from a node that takes one of these steps."""
        first = self.inner.starts[node]
        end = self.inner.starts[node + 1]
        return int(first + np.flatnonzero(np.isin(self.awaited[first:end], left_out))[0])

    def _back(self, node: int, start: int) -> list[int]:
        """The shortest path back to the start, of one edge at least."""
        last = np.flatnonzero(self.inner.targets == start)
        before = np.zeros(len(self.nodes), np.bool_)
        before[self.inner.sources[last]] = True
        way = self._way(node, before)
        end = self._end(node, way)
        return [*way, int(last[self.inner.sources[last] == end][0])]

    def _way(self, node: int, goals: Marks) -> list[int]:
        way = self.inner.way(node, goals)
        assert way is not None, "in a strongly connected part there is a way to everywhere"
        return way

    def _end(self, start: int, way: list[int]) -> int:
        return int(self.inner.targets[way[-1]]) if way else start
