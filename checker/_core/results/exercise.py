"""Finds out whether an invariant that holds was *exercised*: whether the search reached states that could violate it.

An invariant may declare such *situations*, such as "a record is acknowledged". They join the search as ordinary
witnesses, so symmetry and reductions are proved to preserve them. Afterwards they are removed from the outcome.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import Exercise, InvariantOutcome, Outcome
from tidegauge.checker._core.trace import Trace
from tidegauge.model.language.expr import FALSE, TRUE, Expr
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Predicate, Protocol


def with_situations(protocol: Protocol, resume: Path | None = None) -> Protocol:
    """The protocol with a witness for each situation of its invariants, up to the limit on predicates."""
    if resume is not None and was_begun_as(protocol, resume):
        return protocol
    # A situation that is constant, or that a witness has already, needs no further one.
    known = {TRUE, FALSE, *(witness.expr for witness in protocol.witnesses)}
    added = []
    for invariant in protocol.invariants:
        for number, situation in enumerate(invariant.situations, start=1):
            if situation.expr not in known:
                known.add(situation.expr)
                name = f"situation {number} of {invariant.name}"
                added.append(Predicate(name, situation.formula, situation.place, situation.summary))
    room = max(0, PREDICATE_LIMIT - len(protocol.invariants) - len(protocol.witnesses))
    return replace(protocol, witnesses=(*protocol.witnesses, *added[:room])) if added else protocol


def was_begun_as(protocol: Protocol, checkpoint: Path) -> bool:
    """Whether the checkpoint is of exactly this protocol. If so, it must resume without situations or reductions."""
    with suppress(OSError):
        # An `identity` file names what was searched. It is in the checkpoint's folder, or one level below.
        files = (*checkpoint.glob("identity"), *checkpoint.glob("*/identity"))
        return any(file.is_file() and protocol.content_hash.encode() in file.read_bytes() for file in files)
    return False


def with_exercise(outcome: Outcome, protocol: Protocol, searched: Protocol) -> Outcome:
    """Turn the outcome of `searched`, which `with_situations` made from `protocol`, into the outcome of `protocol`."""
    met = {witness.expr: outcome.witnesses.get(witness.name) is not None for witness in searched.witnesses}
    # An incomplete search does not show that a situation is unreachable.
    reached = {expr: is_met for expr, is_met in met.items() if is_met or outcome.explored.complete}
    reached |= {TRUE: True, FALSE: False}
    exercises = {invariant.name: _exercise(invariant, reached) for invariant in protocol.invariants}

    def rebased(trace: Trace) -> Trace:
        """Return the same trace as one of `protocol`."""
        if trace.bounds and trace.protocol.steps != protocol.steps:
            return trace  # an unbounded search replayed it at other bounds
        return replace(trace, protocol=protocol)

    def restored(result: InvariantOutcome) -> InvariantOutcome:
        exercise = exercises.get(result.name) if result.verdict is Verdict.HOLDS else None
        return replace(result, exercise=exercise, trace=result.trace and rebased(result.trace))

    asked_for = protocol.witness_names
    return replace(
        outcome,
        invariants=tuple(map(restored, outcome.invariants)),
        witnesses={name: steps for name, steps in outcome.witnesses.items() if name in asked_for},
        reached=tuple(rebased(trace) for trace in outcome.reached if trace.predicate.name in asked_for),
    )


def with_thresholds(outcome: Outcome, missing: Mapping[str, Exercise]) -> Outcome:
    """Mark properties that hold as not exercised, because a number in a user's comparison is beyond the bounds.

    `missing` describes that number, by the property's name.
    """
    marked = (
        replace(each, exercise=missing[each.name]) if each.verdict is Verdict.HOLDS and each.name in missing else each
        for each in outcome.invariants
    )
    return replace(outcome, invariants=tuple(marked))


def _exercise(invariant: Predicate, reached: Mapping[Expr, bool]) -> Exercise | None:
    """Whether all situations of the invariant were reached. None if that is unknown, or if it declares none."""
    for situation in invariant.situations:
        if reached.get(situation.expr) is False:
            return Exercise(reached=False, situation=" ".join(situation.summary.split()), bound=situation.bound)
    is_known = invariant.situations and all(situation.expr in reached for situation in invariant.situations)
    return Exercise(reached=True) if is_known else None
