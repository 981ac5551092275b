"""Lassos: a stem to a state where a property's goal is pending, and a fair cycle that never reaches the goal.

The stem is a shortest one to any state from which a run can stay; the cycle takes the shortest path from each step that
is waited for to the next. Where nothing is waited for, there is no cycle: the system may just stop.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.compile.packing import Words
from tidegauge.checker._core.progress.cycle import Part
from tidegauge.checker._core.progress.fair import fair_parts
from tidegauge.checker._core.progress.graph import Marks, Nodes
from tidegauge.checker._core.progress.region import OUTSIDE, Region, nodes_of
from tidegauge.checker._core.progress.stored import StoredGraph

SHORTEST_ROUND: Final = 2
"""The fewest steps in a cycle, since stuttering steps do not count."""


@dataclass(frozen=True, slots=True)
class Lasso:
    """The steps of a run by their numbers, from an initial state on, which is packed; those from `loop` on are repeated
    for ever. `size` is how many states the part has in which the run stays."""

    initial: Words
    steps: tuple[int, ...]
    loop: int
    size: int


@dataclass(frozen=True, slots=True)
class Stems:
    """For each node the steps from the start to it, having met the premise, and the edge by which it was reached; -1 if
    the search's own path to it will do. `distances` are -1 for nodes that are not reached so."""

    distances: NDArray[np.int32]
    edges: NDArray[np.int64]


def find_lasso(graph: StoredGraph, region: Region) -> Lasso | None:
    """A run that violates the property; none if every fair run satisfies it."""
    stems = _stems(graph, region)
    owed = stems.distances >= 0
    stops = owed & region.resting & region.missed
    if not stops.any():
        return _round(graph, region, stems)
    initial, stem = _stem(graph, region, stems, _nearest(stems, stops))
    stop = Lasso(initial, stem, len(stem), 1)
    way_round = _round(graph, region, stems) if len(stem) > SHORTEST_ROUND else None
    return way_round if way_round and len(way_round.steps) < len(stem) else stop


def _round(graph: StoredGraph, region: Region, stems: Stems) -> Lasso | None:
    """A run that goes round for ever."""
    parts = fair_parts(region, stems.distances >= 0)
    if parts is None:
        return None
    start = _nearest(stems, (parts != OUTSIDE) & region.missed)
    nodes = parts == parts[start]
    part, steps = _part(region, nodes)
    initial, stem = _stem(graph, region, stems, start)
    return Lasso(initial, (*stem, *map(int, steps[part.cycle(start)])), len(stem), int(nodes.sum()))


def _nearest(stems: Stems, wanted: Marks) -> int:
    """The first node of the shortest distance."""
    nodes = nodes_of(wanted)
    return int(nodes[stems.distances[nodes].argmin()])


# Stems


def _stems(graph: StoredGraph, region: Region) -> Stems:
    """The shortest paths to each node that pass through one with the premise and stay in the region from there on."""
    depths = (np.searchsorted(graph.levels, region.states, side="right") - 1).astype(np.int32)
    edges = np.full(len(depths), OUTSIDE, np.int64)
    if region.premised.all():
        return Stems(depths, edges)
    distances = np.full(len(depths), OUTSIDE, np.int32)
    distance = 0
    starts = nodes_of(region.premised)
    later = {int(depth): starts[depths[starts] == depth] for depth in np.unique(depths[starts])}
    level: Nodes = starts[:0]
    while later or len(level):
        fresh = later.pop(distance, starts[:0])
        fresh = fresh[distances[fresh] == OUTSIDE]
        distances[fresh] = distance
        ways = region.whole.edges_from(np.concatenate((level, fresh)))
        ways = ways[region.inside[ways]]
        ways = ways[distances[region.whole.targets[ways]] == OUTSIDE]
        level, first = np.unique(region.whole.targets[ways], return_index=True)
        distance += 1
        distances[level] = distance
        edges[level] = ways[first]
    return Stems(distances, edges)


def _stem(graph: StoredGraph, region: Region, stems: Stems, node: int) -> tuple[Words, tuple[int, ...]]:
    """The initial state and the steps from there to a node."""
    last: list[int] = []
    while (edge := int(stems.edges[node])) != OUTSIDE:
        last.append(int(region.steps[edge]))
        node = region.whole.source_of(edge)
    path = graph.store.path(int(region.states[node]))
    return path[0][0], (*(step for _, step in path if step is not None), *reversed(last))


def _part(region: Region, nodes: Marks) -> tuple[Part, NDArray[np.uint16]]:
    """A strongly connected part, and the step of each of its edges."""
    sources = region.whole.sources
    targets = region.whole.targets
    inner = region.rounds & nodes[sources] & nodes[targets]
    waiting = np.flatnonzero((region.awaited != OUTSIDE) & nodes[sources])
    places = sources[waiting]
    numbers = region.awaited[waiting]
    waits = {int(number): places[numbers == number] for number in np.unique(numbers)}
    part = Part(region.whole.keeping(inner), nodes, region.awaited[inner], waits, region.is_strong)
    return part, region.steps[inner]
