"""Where fair runs can stay for ever: the strongly connected components of a region that are fair to every step.

A run that stays in a part for ever, and goes everywhere in it, is fair to a step if it takes the step in there, or if
the step is not waited for everywhere in it (weak fairness), or nowhere (strong fairness). If it is not fair, then
neither is any smaller part with a state in which the step is waited for: those states are taken out, and what is left
is asked again. So Emerson and Lei, 1987.
"""

from __future__ import annotations

from typing import Final

import numpy as np
from numpy.typing import NDArray

from tidegauge.checker._core.progress.components import components
from tidegauge.checker._core.progress.graph import Marks, Nodes
from tidegauge.checker._core.progress.region import OUTSIDE, Region

MOST_COUNTED: Final = 2**26
"""Numbers up to here are counted by an array with a place for each."""


def fair_parts(region: Region, allowed: Marks) -> Nodes | None:
    """Strongly connected parts of the allowed nodes, of two nodes at least, in which fair runs can stay for ever and
    miss the goal again and again: for each node the number of its part, -1 for none. None if there is no such part."""
    alive = allowed.copy()
    while True:
        labels = components(region.bonds(alive))
        alive &= _is_of_some(labels, alive, region.missed)
        if not alive.any():
            return None
        unjust = _unjust(region, labels, alive)
        spoilt = np.zeros(len(labels), np.bool_)
        spoilt[labels[unjust]] = True
        fair = alive & ~spoilt[labels]
        if fair.any():
            return np.where(fair, labels, OUTSIDE)
        alive[unjust] = False


def _is_of_some(labels: Nodes, alive: Marks, missed: Marks) -> Marks:
    """Whether a node's component has others, and one without the goal."""
    sizes = np.bincount(labels[alive], minlength=len(labels))
    found = np.zeros(len(labels), np.bool_)
    found[labels[alive & missed]] = True
    return (sizes[labels] > 1) & found[labels]


def _unjust(region: Region, labels: Nodes, alive: Marks) -> Nodes:
    """The nodes in which a step waits in vain: no run that stays in the node's component is fair to it."""
    sources = region.whole.sources
    targets = region.whole.targets
    waiting = np.flatnonzero((region.awaited != OUTSIDE) & alive[sources])
    nodes = sources[waiting]
    steps = region.awaited[waiting]
    ahead = targets[waiting]
    parts, sizes = _parts(labels, alive)
    keys = parts[nodes] * len(region.is_strong) + steps
    is_taken = (ahead != OUTSIDE) & alive[ahead] & (labels[ahead] == labels[nodes])
    is_everywhere = _counted(keys, _first_of_each(nodes, keys) if region.any_will_do else None) == sizes[parts[nodes]]
    found: Nodes = nodes[(_counted(keys, is_taken) == 0) & (region.is_strong[steps] | is_everywhere)]
    return found


def _first_of_each(nodes: Nodes, keys: NDArray[np.int64]) -> Marks:
    """Of edges with the same source and the same key, one."""
    order = np.lexsort((keys, nodes))
    is_first = np.ones(len(nodes), np.bool_)
    is_first[order[1:]] = (np.diff(nodes[order]) != 0) | (np.diff(keys[order]) != 0)
    return is_first


def _parts(labels: Nodes, alive: Marks) -> tuple[NDArray[np.int64], NDArray[np.int64]]:
    """For each node the number of its component among those that are alive, and the sizes of these."""
    sizes = np.bincount(labels[alive], minlength=len(labels))
    numbers = np.cumsum(sizes > 0) - 1
    return numbers[labels], sizes[sizes > 0]


def _counted(keys: NDArray[np.int64], which: Marks | None = None) -> NDArray[np.int64]:
    """For each key how often it occurs, or how often it is one of those `which` are marked."""
    if len(keys) and keys.max() > MOST_COUNTED:
        _, keys = np.unique(keys, return_inverse=True)
    limit = int(keys.max()) + 1 if len(keys) else 0
    return np.bincount(keys if which is None else keys[which], minlength=limit)[keys]
