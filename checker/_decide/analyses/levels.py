"""The stored states that lie on a shortest counterexample, found by walking a search's levels backwards."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import accumulate, pairwise
from typing import TYPE_CHECKING, Final

from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.search import Prepared, Search
from tidegauge.model.errors import UsageError

if TYPE_CHECKING:
    from tidegauge.checker._core.compile.packing import Words

#: The most states that the search may store. Walking back over so many takes half a minute.
MOST_STORED: Final = 2_000_000


def first_level(search: Search, invariant: str) -> int:
    """Return the first level on which the invariant is violated.

    Raises `UsageError` if the search has not finished such a level."""
    exploration = search.exploration
    if (fault := search.fault()) is not None:
        raise fault
    if exploration.stopped is Stopped.INTERRUPTED:
        raise KeyboardInterrupt
    if exploration.complete:
        raise UsageError(f"{invariant} holds, so it has no counterexample")
    if exploration.stopped is not Stopped.FAIL_FAST:
        raise UsageError(
            f"more than {exploration.distinct:,} states lie within the depth of the first violation of {invariant}",
            why="The backward search would have to visit all of them",
            instead="Find a counterexample at smaller bounds, or export one trace",
        )
    return exploration.depth


def kept_levels(prepared: Prepared, search: Search) -> list[set[Words]]:
    """Return, for each level, the stored states that lie on a shortest counterexample."""
    from tidegauge.checker._core.compile.python_calls import mask_of, successors_of

    violations = mask_of(prepared.native)  # a bit for each invariant, and there is only one
    following = successors_of(prepared.native)
    *earlier, last = _levels(search)
    kept = [{state for state in last if violations(state) & 1}]
    for level in reversed(earlier):
        ahead = kept[-1]
        kept.append({each for each in level if _leads_to(ahead, following(each), search.packed_representative)})
    return kept[::-1]


def _levels(search: Search) -> list[Iterator[Words]]:
    """Return the stored states of each level."""
    borders = accumulate(search.exploration.level_sizes, initial=0)
    return [map(search.exploration.store.state, range(start, end)) for start, end in pairwise(borders)]


def _leads_to(ahead: set[Words], after: list[Words], representative: Callable[[Words], Words]) -> bool:
    """Whether one of the successors `after` is in `ahead`, up to symmetry."""
    return any(representative(state) in ahead for state in after)
