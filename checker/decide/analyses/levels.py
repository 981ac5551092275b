"""Finds the states that lie on a shortest counterexample, for `check --all` and `commands/analysis/shortest.py`.

Level n of a breadth-first search has the states whose shortest path from an initial state has n steps. The search must
have a single invariant, and stop after the first level that violates it. The levels are then walked backwards from the
violating states: a state is kept if it has a successor that was kept on the next level.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import accumulate, pairwise
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.search.exhaustive import Prepared, Search
from tidegauge.model.errors import UsageError

if TYPE_CHECKING:
    from tidegauge.checker.core.search.compile.packing import Words

#: The most states that the search may store. Walking back over so many takes half a minute.
MOST_STORED: Final = 2_000_000


def first_level(search: Search, invariant: str) -> int:
    """Return the number of levels up to the first violation of the invariant, counting the level of the initial states.

    Raises `UsageError` if the search has not finished such a level.
    """
    exploration = search.exploration
    if (model_error := search.fault()) is not None:
        raise model_error
    if exploration.stopped is Stopped.INTERRUPTED:
        raise KeyboardInterrupt
    if exploration.complete:
        raise UsageError(f"{invariant} holds, so it has no counterexample")
    # `FAIL_FAST` means that the search stopped after a level with a violation. Any other reason is a limit.
    if exploration.stopped is not Stopped.FAIL_FAST:
        raise UsageError(
            f"more than {exploration.distinct:,} states lie within the depth of the first violation of {invariant}",
            why="The backward search would have to visit all of them",
            instead="Find a counterexample at smaller bounds, or export one trace",
        )
    return exploration.depth


def kept_levels(prepared: Prepared, search: Search) -> list[set[Words]]:
    """Return, for each level, the stored states that lie on a shortest counterexample."""
    from tidegauge.checker.core.search.compile.python_calls import mask_of, successors_of

    # These two call the protocol's machine code on one state, which is packed into `Words`.
    violation_mask = mask_of(prepared.native)  # a bit for each invariant, and there is only one
    successors = successors_of(prepared.native)
    *earlier_levels, last_level = _split_into_levels(search)
    relevant_states = [{state for state in last_level if violation_mask(state) & 1}]
    for level in reversed(earlier_levels):
        targets = relevant_states[-1]
        # The search stores one representative for all states that differ only in the names of replicas, so a successor
        # is mapped to its representative before it is looked up.
        relevant_states.append(
            {state for state in level if _includes_target(targets, successors(state), search.packed_representative)}
        )
    return relevant_states[::-1]


def _split_into_levels(search: Search) -> list[Iterator[Words]]:
    """Return the stored states of each level."""
    level_starts = accumulate(search.exploration.level_sizes, initial=0)
    return [map(search.exploration.store.state, range(start, end)) for start, end in pairwise(level_starts)]


def _includes_target(targets: set[Words], successors: list[Words], representative: Callable[[Words], Words]) -> bool:
    """Return whether one of the successors is among the targets, up to symmetry."""
    return any(representative(state) in targets for state in successors)
