"""Finds the strongly connected components in which a fair run can stay forever (Emerson and Lei, 1987).

If a liveness property's goal is false in such a component, `lasso.py` turns the component into a counterexample.

Consider a run that visits all of a component forever. It is fair to each step that it takes. It is unfair to any other
step with fairness that is enabled in every state of the component (weak fairness), or in some state (strong fairness).
No fair run within the component can keep returning to a state in which such a step is enabled. So those states are
removed, and the rest is split into components again.

The graph is `region.whole`. `region.awaited` has each edge's fairness condition, or `OUTSIDE` (-1) for none, and
`region.missed` marks the nodes in which the goal is false. All work is on whole numpy arrays. `Marks` is a Boolean
mask, and `labels` has each node's component, so `flags[labels]` gives each node the flag of its component.
"""

from __future__ import annotations

from typing import Final

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker.core.search.progress.components import components
from tidegauge.checker.core.search.progress.graph import Marks, Nodes
from tidegauge.checker.core.search.progress.region import OUTSIDE, Region

MOST_COUNTED: Final = 2**26
"""Keys up to this size are counted in an array with one entry for each. Larger ones are renumbered first."""


def fair_parts(region: Region, allowed: Marks) -> Nodes | None:
    """Find components of the allowed nodes in which a fair run can stay forever, and miss the goal infinitely often.

    Return the number of each node's component, with -1 for the other nodes, or None if there is no such component.
    Each has at least two nodes.
    """
    is_remaining = allowed.copy()
    while True:
        labels = components(region.bonds(is_remaining))  # `bonds` is the subgraph on these nodes
        is_remaining &= _in_candidate_component(labels, is_remaining, region.missed)
        if not is_remaining.any():
            return None
        unfair_nodes = _find_unfair_nodes(region, labels, is_remaining)
        has_unfair_node = np.zeros(len(labels), np.bool_)
        has_unfair_node[labels[unfair_nodes]] = True
        # One fair component is enough for a counterexample, so the others need not be split further.
        is_fair = is_remaining & ~has_unfair_node[labels]
        if is_fair.any():
            return np.where(is_fair, labels, OUTSIDE)
        is_remaining[unfair_nodes] = False


def _in_candidate_component(labels: Nodes, is_remaining: Marks, is_goal_false: Marks) -> Marks:
    """For each node, whether its component has at least two nodes, and a node at which the goal is false."""
    sizes = np.bincount(labels[is_remaining], minlength=len(labels))
    misses_goal = np.zeros(len(labels), np.bool_)
    misses_goal[labels[is_remaining & is_goal_false]] = True
    # Stuttering is no step, so one node has no cycle. `lasso.py` deals with runs that stop.
    return (sizes[labels] > 1) & misses_goal[labels]


def _find_unfair_nodes(region: Region, labels: Nodes, is_remaining: Marks) -> Nodes:
    """Return the nodes that enable a step to which a run through all of the node's component would be unfair."""
    sources = region.whole.sources
    targets = region.whole.targets
    # From here on, the arrays have an entry for each edge with fairness that starts at a remaining node.
    fair_edges = np.flatnonzero((region.awaited != OUTSIDE) & is_remaining[sources])
    nodes = sources[fair_edges]
    conditions = region.awaited[fair_edges]
    successors = targets[fair_edges]
    component_of, sizes = _renumber_components(labels, is_remaining)
    keys = component_of[nodes] * len(region.is_strong) + conditions  # one for each component and condition
    # A run that stays in the component can take only edges within it. An edge out of the region has the target -1.
    is_taken = (successors != OUTSIDE) & is_remaining[successors] & (labels[successors] == labels[nodes])
    # With `any_will_do`, several steps share a fairness condition and so a key. Their node must count only once.
    counted_edges = _mark_distinct_edges(nodes, keys) if region.any_will_do else None
    # A condition is enabled everywhere if as many nodes have such an edge as the component has nodes.
    is_everywhere = _count_equal_keys(keys, counted_edges) == sizes[component_of[nodes]]
    is_never_taken = _count_equal_keys(keys, is_taken) == 0
    unfair_nodes: Nodes = nodes[is_never_taken & (region.is_strong[conditions] | is_everywhere)]
    return unfair_nodes


def _mark_distinct_edges(nodes: Nodes, keys: NDArray[np.int64]) -> Marks:
    """Mark one of each set of edges that have the same source and key."""
    order = np.lexsort((keys, nodes))
    is_first = np.ones(len(nodes), np.bool_)
    is_first[order[1:]] = (np.diff(nodes[order]) != 0) | (np.diff(keys[order]) != 0)
    return is_first


def _renumber_components(labels: Nodes, is_remaining: Marks) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Number the remaining components from 0. Return the new number of each node's component, and the components'
    sizes.
    """
    sizes = np.bincount(labels[is_remaining], minlength=len(labels))
    numbers = np.cumsum(sizes > 0) - 1
    return numbers[labels], sizes[sizes > 0]


def _count_equal_keys(keys: NDArray[np.int64], mask: Marks | None = None) -> NDArray[np.int64]:
    """For each entry of `keys`, count how often its value occurs among all entries, or among those that `mask`
    marks.
    """
    if len(keys) and keys.max() > MOST_COUNTED:
        _, keys = np.unique(keys, return_inverse=True)
    limit = int(keys.max()) + 1 if len(keys) else 0
    return np.bincount(keys if mask is None else keys[mask], minlength=limit)[keys]
