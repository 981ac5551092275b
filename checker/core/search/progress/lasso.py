"""Finds a counterexample to a liveness property, for `findings.py`. It is a lasso: a stem, and then a fair cycle
forever.

Take `leads_to(P, Q)`, with the premise P and the goal Q. The stem is a shortest path that passes through a state with
P, and has no Q from there on. The cycle must avoid Q too. If no step with fairness is enabled at the end of the stem,
the cycle is empty, since the system may simply stop there.

The search runs in a `Region`, whose graph `whole` has the states in which the goal may be pending. Its masks say where
the goal is false (`missed`), where the premise is true (`premised`), and where a fair run may stop (`resting`).
`awaited` has each edge's fairness condition. `OUTSIDE` is -1, and stands for "none" in every array.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Final

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.core.search.compile.packing import Words
from tidegauge.checker.core.search.progress.cycle import Part
from tidegauge.checker.core.search.progress.fair import fair_parts
from tidegauge.checker.core.search.progress.graph import Marks, Nodes
from tidegauge.checker.core.search.progress.region import OUTSIDE, Region, nodes_of
from tidegauge.checker.core.search.progress.stored import StoredGraph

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
    """Return a fair run that violates the property, or None. Of a run that stops and one that cycles, choose the
    shorter.
    """
    stems = _find_stems(graph, region)
    has_stem = stems.distances >= 0
    # A run that stops violates the property if the goal is false there.
    is_bad_stop = has_stem & region.resting & region.missed
    if not is_bad_stop.any():
        return _find_cycling_run(graph, region, stems)
    initial, stem = _build_stem(graph, region, stems, _pick_nearest_node(stems, is_bad_stop))
    stopping_run = Lasso(initial, stem, loop=len(stem), size=1)
    if len(stem) > SHORTEST_ROUND:  # otherwise no run with a cycle is shorter
        cycling_run = _find_cycling_run(graph, region, stems)
        if cycling_run and len(cycling_run.steps) < len(stem):
            return cycling_run
    return stopping_run


def _find_cycling_run(graph: StoredGraph, region: Region, stems: Stems) -> Lasso | None:
    """Return a fair run that ends in a cycle, or None if there is none."""
    # `fair_parts` labels the strongly connected components in which a fair run can stay, among nodes with a stem.
    component_labels = fair_parts(region, stems.distances >= 0)
    if component_labels is None:
        return None
    # The cycle starts where the goal is false, so that every turn of it misses the goal.
    start = _pick_nearest_node(stems, (component_labels != OUTSIDE) & region.missed)
    in_component = component_labels == component_labels[start]
    component, steps = _extract_component(region, in_component)
    initial, stem = _build_stem(graph, region, stems, start)
    # `cycle` returns the edges of a fair cycle, and `steps` has the step of each edge.
    cycle = map(int, steps[component.cycle(start)])
    return Lasso(initial, (*stem, *cycle), loop=len(stem), size=int(in_component.sum()))


def _pick_nearest_node(stems: Stems, is_candidate: Marks) -> int:
    """Return the first of the candidate nodes that have the shortest stem."""
    nodes = nodes_of(is_candidate)
    return int(nodes[stems.distances[nodes].argmin()])


def _find_stems(graph: StoredGraph, region: Region) -> Stems:
    """Find the stems by a breadth-first search in the region. A node with the premise joins it at its own depth."""
    # `region.states` has each node's index in the search, and `graph.levels` the index at which each depth begins.
    depths = (np.searchsorted(graph.levels, region.states, side="right") - 1).astype(np.int32)
    last_edges = np.full(len(depths), OUTSIDE, np.int64)
    # If the premise is true everywhere, the search's own paths are the shortest stems.
    if region.premised.all():
        return Stems(depths, last_edges)
    distances = np.full(len(depths), OUTSIDE, np.int32)
    distance = 0
    premise_nodes = nodes_of(region.premised)
    starts_by_depth = {
        int(depth): premise_nodes[depths[premise_nodes] == depth] for depth in np.unique(depths[premise_nodes])
    }
    level: Nodes = premise_nodes[:0]
    while starts_by_depth or len(level):
        # Add the nodes with the premise at this depth, unless they have a stem already. Then take one step.
        joining_nodes = starts_by_depth.pop(distance, premise_nodes[:0])
        joining_nodes = joining_nodes[distances[joining_nodes] == OUTSIDE]
        distances[joining_nodes] = distance
        out_edges = region.whole.edges_from(np.concatenate((level, joining_nodes)))
        # Keep the edges that stay in the region, and lead to a node without a stem.
        out_edges = out_edges[region.inside[out_edges]]
        out_edges = out_edges[distances[region.whole.targets[out_edges]] == OUTSIDE]
        level, first_indices = np.unique(region.whole.targets[out_edges], return_index=True)
        distance += 1
        distances[level] = distance
        last_edges[level] = out_edges[first_indices]
    return Stems(distances, last_edges)


def _build_stem(graph: StoredGraph, region: Region, stems: Stems, node: int) -> tuple[Words, tuple[int, ...]]:
    """Return the initial state and the steps from there to a node."""
    # Walk back within the region to a node with the premise. The path that the search stored leads to that one.
    final_steps: list[int] = []
    while (edge := int(stems.edges[node])) != OUTSIDE:
        final_steps.append(int(region.steps[edge]))
        node = region.whole.source_of(edge)
    path = graph.store.path(int(region.states[node]))
    # Each entry of the path is a state, and the step that led to it.
    return path[0][0], (*(step for _, step in path if step is not None), *reversed(final_steps))


def _extract_component(region: Region, nodes: Marks) -> tuple[Part, NDArray[np.uint16]]:
    """Return the strongly connected component with these nodes, and the step of each of its edges."""
    sources = region.whole.sources
    targets = region.whole.targets
    # `rounds` are the edges that a cycle may use.
    is_inner_edge = region.rounds & nodes[sources] & nodes[targets]
    # For each fairness condition, find the nodes in which it is enabled.
    fair_edges = np.flatnonzero((region.awaited != OUTSIDE) & nodes[sources])
    fair_sources = sources[fair_edges]
    conditions = region.awaited[fair_edges]
    enabled_nodes = {int(condition): fair_sources[conditions == condition] for condition in np.unique(conditions)}
    component = Part(
        region.whole.keeping(is_inner_edge), nodes, region.awaited[is_inner_edge], enabled_nodes, region.is_strong
    )
    return component, region.steps[is_inner_edge]
