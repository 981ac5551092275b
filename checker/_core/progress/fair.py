"""Finds the strongly connected components in which a fair run can stay forever (Emerson and Lei, 1987).

A step is *awaited* in a state if it is enabled there and fairness applies to it. Consider a run that visits all of a
component forever. It is fair to each step that it takes. It neglects any other step that is awaited in every state of
the component (weak fairness), or in some state (strong fairness).

No fair run can keep returning to a state in which a neglected step is awaited. So those states are removed, and the
rest is split into components again.

A `Region` is the graph to search (`region.py`). All work is on whole numpy arrays. `Marks` has a Boolean for each node
or edge, and `labels` has each node's component. So `flags[labels]` gives each node the flag of its component.
"""

from __future__ import annotations

from typing import Final

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.progress.components import components
from tidegauge.checker._core.progress.graph import Marks, Nodes
from tidegauge.checker._core.progress.region import OUTSIDE, Region

MOST_COUNTED: Final = 2**26
"""Keys up to this size are counted in an array with one entry for each. Larger ones are renumbered first."""


def fair_parts(region: Region, allowed: Marks) -> Nodes | None:
    """Find components of the allowed nodes in which a fair run can stay forever, and miss the goal infinitely often.

    Returns the number of each node's component, with -1 for the other nodes, or None if there is no such component.
    Each has at least two nodes.
    """
    alive = allowed.copy()
    while True:
        labels = components(region.bonds(alive))  # of the graph on the nodes that have not been removed
        alive &= _in_candidate_component(labels, alive, region.missed)
        if not alive.any():
            return None
        unfair = _unfair_nodes(region, labels, alive)
        has_unfair_node = np.zeros(len(labels), np.bool_)
        has_unfair_node[labels[unfair]] = True
        fair = alive & ~has_unfair_node[labels]
        if fair.any():
            return np.where(fair, labels, OUTSIDE)
        alive[unfair] = False


def _in_candidate_component(labels: Nodes, alive: Marks, missed: Marks) -> Marks:
    """For each node, whether its component has at least two nodes, and a node at which the goal is false."""
    sizes = np.bincount(labels[alive], minlength=len(labels))
    misses_goal = np.zeros(len(labels), np.bool_)
    misses_goal[labels[alive & missed]] = True
    return (sizes[labels] > 1) & misses_goal[labels]


def _unfair_nodes(region: Region, labels: Nodes, alive: Marks) -> Nodes:
    """The nodes in which a step is awaited that every run within the node's component neglects."""
    sources = region.whole.sources
    targets = region.whole.targets
    # From here on, the arrays have an entry for each awaited edge that starts at a node that is alive.
    waiting = np.flatnonzero((region.awaited != OUTSIDE) & alive[sources])
    nodes = sources[waiting]
    steps = region.awaited[waiting]  # each as the number of its fairness condition
    successors = targets[waiting]
    parts, sizes = _renumbered(labels, alive)
    keys = parts[nodes] * len(region.is_strong) + steps  # one for each pair of a component and a step
    is_taken = (successors != OUTSIDE) & alive[successors] & (labels[successors] == labels[nodes])
    # Steps that share a fairness condition share a key, and their node must count only once.
    counted_edges = _first_of_each(nodes, keys) if region.any_will_do else None
    is_everywhere = _counted(keys, counted_edges) == sizes[parts[nodes]]
    is_never_taken = _counted(keys, is_taken) == 0
    unfair: Nodes = nodes[is_never_taken & (region.is_strong[steps] | is_everywhere)]
    return unfair


def _first_of_each(nodes: Nodes, keys: NDArray[np.int64]) -> Marks:
    """Mark one of each set of edges that have the same source and key."""
    order = np.lexsort((keys, nodes))
    is_first = np.ones(len(nodes), np.bool_)
    is_first[order[1:]] = (np.diff(nodes[order]) != 0) | (np.diff(keys[order]) != 0)
    return is_first


def _renumbered(labels: Nodes, alive: Marks) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """Renumber the components that are alive. Returns each node's new number, and each component's size."""
    sizes = np.bincount(labels[alive], minlength=len(labels))
    numbers = np.cumsum(sizes > 0) - 1
    return numbers[labels], sizes[sizes > 0]


def _counted(keys: NDArray[np.int64], which: Marks | None = None) -> NDArray[np.int64]:
    """For each entry of `keys`, how often its value occurs: among all entries, or among those that `which` marks."""
    if len(keys) and keys.max() > MOST_COUNTED:
        _, keys = np.unique(keys, return_inverse=True)
    limit = int(keys.max()) + 1 if len(keys) else 0
    return np.bincount(keys if which is None else keys[which], minlength=limit)[keys]
