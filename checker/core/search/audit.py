"""Checks symmetry reduction by searching a protocol both with and without it, for `--symmetry=audit`.

States that differ only in the names of replicas form an orbit. The search with symmetry must store exactly one state of
each orbit, and the search without symmetry stores them all. `methods/search_statistics.py` calls this after
the first search. Any disagreement is a bug in the checker.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, blame_stop
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.search.exhaustive import Search, searched
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError

if TYPE_CHECKING:
    from tidegauge.checker.core.search.compile.packing import Words
    from tidegauge.checker.core.search.explore.breadth_first import Exploration


def audit(reduced: Search, group: Group, options: Options, clock: Clock) -> str | InconclusiveReason:
    """Search again without symmetry, and compare the two searches.

    Return a sentence on the result, or the reason why the audit is incomplete. Raise `InternalError` if they differ.
    """
    if not reduced.exploration.complete:
        return InconclusiveReason(ReasonKind.REQUEST, "The audit was skipped because the search is not complete.")
    try:
        # None stands for no proof of symmetry. The checkpoint belongs to the first search, and must stay untouched.
        full_search = searched(reduced.protocol, None, replace(options, checkpoint=None, resume=None), clock)
        stop_reason = full_search.exploration.stopped
        if stop_reason is None:
            with clock.phase("auditing"):
                _require_one_state_per_orbit(reduced, full_search, group)
    except KeyboardInterrupt as interruption:  # a resource limit is raised as a subclass of this
        stop_reason = reason_of(interruption)
    if stop_reason is not None:
        return blame_stop(ReasonKind.REQUEST, "The audit is not complete", stop_reason)
    counts_text = (
        f"{reduced.exploration.distinct:,} states up to symmetry cover all {full_search.exploration.distinct:,} states"
    )
    return f"Audited: {counts_text}; same depths."


def _require_one_state_per_orbit(reduced_search: Search, full_search: Search, group: Group) -> None:
    """Check that the search under symmetry stored exactly one state of every orbit.

    Orbits are enumerated in plain Python, because the compiled canonical form is what is being audited.
    """
    from tidegauge.checker.core.search.explore.reference import orbit_under

    # Searches store states packed into machine words, but `orbit_of` works on unpacked states. The least state of an
    # orbit identifies that orbit.
    stored_states = set(_iter_packed_states(reduced_search))
    orbit_of = orbit_under(reduced_search.protocol, group)
    pack = reduced_search.packing.pack
    states_in_orbits = 0
    least_of_orbits = set()
    for state in stored_states:
        orbit = orbit_of(reduced_search.packing.unpack(state))
        states_in_orbits += len(orbit)
        least_of_orbits.add(pack(min(orbit)))
    if sum(state in stored_states for state in _iter_packed_states(full_search)) != len(stored_states):
        raise InternalError("under symmetry the search stores a state that cannot be reached")
    if len(least_of_orbits) != len(stored_states):
        raise InternalError("under symmetry the search stores two states of one orbit")
    if states_in_orbits != full_search.exploration.distinct:
        raise InternalError(
            f"the orbits found have {states_in_orbits:,} states, and there are {full_search.exploration.distinct:,}"
        )
    if set(map(reduced_search.packed_representative, _iter_packed_states(full_search))) != stored_states:
        raise InternalError("there is a state whose orbit was not found under symmetry")
    if _list_depths(reduced_search.exploration) != _list_depths(full_search.exploration):
        raise InternalError("with and without symmetry the predicates are met at different depths")


def _iter_packed_states(search: Search) -> Iterator[Words]:
    return (tuple(state) for block in search.exploration.store.blocks() for state in block.tolist())


def _list_depths(exploration: Exploration) -> tuple[int | None, ...]:
    """Return the depth of the search, and then the depth at which it first met each invariant and witness."""
    return (exploration.depth, *(first_hit.depth if first_hit else None for first_hit in exploration.first))
