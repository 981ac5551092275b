"""Finds a lasso: a stem to a state where a property's goal is pending, and a fair cycle that violates the property.

The stem is a shortest path to such a cycle. In a state where no fair step is enabled, the cycle is empty, since the
system may simply stop there.

The `Region` (`region.py`) has the states in which the goal is *pending*, as nodes. For `leads_to(P, Q)`, the stem must
pass through a state with the premise P, and have no Q from there on. `fair.py` finds the components in which a fair run
can stay, and `cycle.py` a cycle in one of them.

A step is *awaited* where it is enabled and fairness applies to it. `OUTSIDE` is -1, and stands for "none" in an array
of nodes, edges or distances.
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
    """A run from the packed state `initial`, as step numbers. The steps from index `loop` on repeat forever.

    `size` is the number of states in the component in which the run stays.
    """

    initial: Words
    steps: tuple[int, ...]
    loop: int
    size: int


@dataclass(frozen=True, slots=True)
class Stems:
    """For each node, a shortest path to it along which the goal has been pending since the premise was true.

    `distances` has its length, or -1 if there is no such path. `edges` has its last edge, or -1 if it is the path that
    the search stored.
    """

    distances: NDArray[np.int32]
    edges: NDArray[np.int64]


def find_lasso(graph: StoredGraph, region: Region) -> Lasso | None:
    """A fair run that violates the property, or None if there is none. Of a stop and a cycle, the shorter is chosen."""
    stems = _stems(graph, region)
    pending = stems.distances >= 0
    # A run may end where no step is awaited. That violates the property if the goal is false there.
    stops = pending & region.resting & region.missed
    if not stops.any():
        return _cycling_run(graph, region, stems)
    initial, stem = _stem(graph, region, stems, _nearest(stems, stops))
    stop = Lasso(initial, stem, loop=len(stem), size=1)
    if len(stem) > SHORTEST_ROUND:  # otherwise no run with a cycle is shorter
        cycle = _cycling_run(graph, region, stems)
        if cycle and len(cycle.steps) < len(stem):
            return cycle
    return stop


def _cycling_run(graph: StoredGraph, region: Region, stems: Stems) -> Lasso | None:
    """A fair run that ends in a cycle, or None if there is none."""
    parts = fair_parts(region, stems.distances >= 0)
    if parts is None:
        return None
    start = _nearest(stems, (parts != OUTSIDE) & region.missed)
    nodes = parts == parts[start]
    part, steps = _part(region, nodes)
    initial, stem = _stem(graph, region, stems, start)
    cycle = map(int, steps[part.cycle(start)])
    return Lasso(initial, (*stem, *cycle), loop=len(stem), size=int(nodes.sum()))


def _nearest(stems: Stems, wanted: Marks) -> int:
    """The first of the wanted nodes that have the shortest stem."""
    nodes = nodes_of(wanted)
    return int(nodes[stems.distances[nodes].argmin()])


def _stems(graph: StoredGraph, region: Region) -> Stems:
    """Find the stems by a breadth-first search in the region. A node with the premise joins it at its own depth."""
    depths = (np.searchsorted(graph.levels, region.states, side="right") - 1).astype(np.int32)
    edges = np.full(len(depths), OUTSIDE, np.int64)
    if region.premised.all():
        return Stems(depths, edges)
    distances = np.full(len(depths), OUTSIDE, np.int32)
    distance = 0
    starts = nodes_of(region.premised)
    starts_by_depth = {int(depth): starts[depths[starts] == depth] for depth in np.unique(depths[starts])}
    level: Nodes = starts[:0]
    while starts_by_depth or len(level):
        # Add the nodes with the premise at this depth, unless they have a stem already. Then take one step.
        joining = starts_by_depth.pop(distance, starts[:0])
        joining = joining[distances[joining] == OUTSIDE]
        distances[joining] = distance
        leaving = region.whole.edges_from(np.concatenate((level, joining)))
        leaving = leaving[region.inside[leaving]]
        leaving = leaving[distances[region.whole.targets[leaving]] == OUTSIDE]
        level, first = np.unique(region.whole.targets[leaving], return_index=True)
        distance += 1
        distances[level] = distance
        edges[level] = leaving[first]
    return Stems(distances, edges)


def _stem(graph: StoredGraph, region: Region, stems: Stems, node: int) -> tuple[Words, tuple[int, ...]]:
    """The initial state and the steps from there to a node."""
    # Walk back within the region to a node with the premise. The path that the search stored leads to that one.
    last: list[int] = []
    while (edge := int(stems.edges[node])) != OUTSIDE:
        last.append(int(region.steps[edge]))
        node = region.whole.source_of(edge)
    path = graph.store.path(int(region.states[node]))
    # Each entry of the path is a state, and the step that led to it.
    return path[0][0], (*(step for _, step in path if step is not None), *reversed(last))


def _part(region: Region, nodes: Marks) -> tuple[Part, NDArray[np.uint16]]:
    """A strongly connected part, and the step of each of its edges."""
    sources = region.whole.sources
    targets = region.whole.targets
    # `rounds` are the edges that a cycle may use.
    inner = region.rounds & nodes[sources] & nodes[targets]
    # For each fairness condition, by its number, the nodes at which it awaits a step.
    waiting = np.flatnonzero((region.awaited != OUTSIDE) & nodes[sources])
    places = sources[waiting]
    numbers = region.awaited[waiting]
    waits = {int(number): places[numbers == number] for number in np.unique(numbers)}
    part = Part(region.whole.keeping(inner), nodes, region.awaited[inner], waits, region.is_strong)
    return part, region.steps[inner]
