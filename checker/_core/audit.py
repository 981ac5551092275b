"""A search under symmetry compared with one without: `--symmetry=audit`.

An *orbit* is the states that differ only in the names of replicas. The `reduced` search must store one state of each,
and the `full` search stores them all.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.search import Search, searched
from tidegauge.checker.options import Options
from tidegauge.model.errors import InternalError

if TYPE_CHECKING:
    from tidegauge.checker._core.compile.packing import Words
    from tidegauge.checker._core.explore.breadth_first import Exploration


def audit(reduced: Search, group: Group, options: Options, clock: Clock) -> str | InconclusiveReason:
    """Search again without symmetry, and compare the two searches.

    Returns a sentence on the result, or the reason why the audit is incomplete. Raises `InternalError` if they differ.
    """
    if not reduced.exploration.complete:
        return InconclusiveReason(ReasonKind.REQUEST, "The audit was skipped because the search is not complete.")
    try:
        full = searched(reduced.protocol, None, replace(options, checkpoint=None, resume=None), clock)
        stopped = full.exploration.stopped
        if stopped is None:
            with clock.phase("auditing"):
                _compare(reduced, full, group)
    except KeyboardInterrupt as interruption:
        stopped = reason_of(interruption)
    if stopped is not None:
        return InconclusiveReason(ReasonKind.REQUEST, f"The audit is not complete: {stopped.text}.", stopped)
    counts = f"{reduced.exploration.distinct:,} states up to symmetry cover all {full.exploration.distinct:,} states"
    return f"Audited: {counts}; same depths."


def _compare(reduced: Search, full: Search, group: Group) -> None:
    """Check that the search under symmetry stored exactly one state of every orbit.

    Orbits are enumerated in plain Python, because the compiled canonical form is what is being audited.
    """
    from tidegauge.checker._core.explore.reference import orbit_under

    stored = set(_packed_states(reduced))
    orbit_of = orbit_under(reduced.protocol, group)
    pack = reduced.packing.pack
    total = 0
    least_of_orbits = set()
    for state in stored:
        orbit = orbit_of(reduced.packing.unpack(state))
        total += len(orbit)
        least_of_orbits.add(pack(min(orbit)))
    if sum(state in stored for state in _packed_states(full)) != len(stored):
        raise InternalError("under symmetry the search stores a state that cannot be reached")
    if len(least_of_orbits) != len(stored):
        raise InternalError("under symmetry the search stores two states of one orbit")
    if total != full.exploration.distinct:
        raise InternalError(f"the orbits found have {total:,} states, and there are {full.exploration.distinct:,}")
    if set(map(reduced.packed_representative, _packed_states(full))) != stored:
        raise InternalError("there is a state whose orbit was not found under symmetry")
    if _depths(reduced.exploration) != _depths(full.exploration):
        raise InternalError("with and without symmetry the predicates are met at different depths")


def _packed_states(search: Search) -> Iterator[Words]:
    return (tuple(state) for block in search.exploration.store.blocks() for state in block.tolist())


def _depths(exploration: Exploration) -> tuple[int | None, ...]:
    """The depth of the whole search, then that of each predicate."""
    return (exploration.depth, *(seen.depth if seen else None for seen in exploration.first))
