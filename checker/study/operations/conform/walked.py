"""The graph that `brokers.Replication` has explored: where each move led, and which moves are untried.

A move is a command for Kafka's brokers or a step of the model's controller. Real brokers cannot jump to a saved state,
so they reach a node only by repeating moves. This graph supplies short paths for that.
"""

from __future__ import annotations

import json
from collections import deque
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Final

from tidegauge.checker.study.operations.conform.commands import Move
from tidegauge.checker.study.operations.conform.comparison import Question
from tidegauge.checker.study.operations.conform.likeness import Brokers
from tidegauge.model.language.protocol import State

#: How many nodes are searched for an untried move before the brokers are reset.
NEAR_BY: Final = 200


@dataclass(frozen=True, slots=True)
class Node:
    """A state of the model, and the matching state of Kafka's brokers as JSON."""

    state: State
    brokers: str

    @property
    def real(self) -> Brokers:
        """The brokers as the Java program has described them."""
        brokers: Brokers = json.loads(self.brokers)
        return brokers


@dataclass(frozen=True, slots=True)
class Edge:
    """A move: its name, the command for Kafka's brokers if any, and the states that the model went through."""

    name: str
    command: Question | None
    path: tuple[State, ...]
    end: Node


class Walked:
    """A graph that grows, from `starts` on."""

    def __init__(self, starts: Iterable[Node]) -> None:
        self.edges: dict[Node, list[Edge]] = {}
        self.untried: dict[Node, dict[str, Move]] = {}
        self.moves = 0
        self._predecessors: dict[Node, tuple[Node, Edge] | None] = dict.fromkeys(starts)
        self._distance = dict.fromkeys(self._predecessors, 0)
        self._waiting: deque[Node] = deque()

    def add(self, node: Node, moves: dict[str, Move]) -> None:
        """Add a node whose moves are new."""
        self.edges[node] = []
        self.untried[node] = moves
        self._waiting.append(node)

    def connect(self, node: Node, edge: Edge) -> None:
        """Add an edge from the node, which may shorten the path to its end."""
        self.edges[node].append(edge)
        self.moves += 1
        distance = self._distance[node] + 1
        if distance < self._distance.get(edge.end, distance + 1):
            self._distance[edge.end] = distance
            self._predecessors[edge.end] = (node, edge)

    def next_untried(self) -> Node | None:
        """The first node found that has an untried move."""
        while self._waiting and not self.untried[self._waiting[0]]:
            self._waiting.popleft()
        return self._waiting[0] if self._waiting else None

    @property
    def waiting(self) -> int:
        """How many nodes may have an untried move."""
        return len(self._waiting)

    def distance(self, node: Node) -> int:
        """The length of a short path to the node."""
        return self._distance[node]

    def way_to(self, node: Node) -> list[tuple[Node, Edge]]:
        """The moves of a short path from a start, each with its source node."""
        return _trace_back(node, self._predecessors)

    def way_onwards(self, start: Node) -> list[Edge] | None:
        """A path from there to a nearby node with an untried move, if there is one."""
        predecessors: dict[Node, tuple[Node, Edge] | None] = {start: None}
        waiting = deque([start])
        while waiting and len(predecessors) < NEAR_BY:
            node = waiting.popleft()
            if self.untried[node]:
                return [edge for _, edge in _trace_back(node, predecessors)]
            for edge in self.edges[node]:
                if edge.end not in predecessors:
                    predecessors[edge.end] = node, edge
                    waiting.append(edge.end)
        return None


def _trace_back(node: Node, predecessors: Mapping[Node, tuple[Node, Edge] | None]) -> list[tuple[Node, Edge]]:
    path = []
    while predecessor := predecessors[node]:
        path.append(predecessor)
        node = predecessor[0]
    return path[::-1]
