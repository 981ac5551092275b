"""Detects an invariant that holds vacuously, because the bounds are too small to put it to the test.

"No acknowledged record is lost" says nothing if no record is ever acknowledged. So an invariant may declare the
situations that it is about, and counts as exercised only if the search reaches them all.

Before a search, a check calls `with_situations`, which adds each situation as a witness (a condition that some run must
reach). Symmetry and reductions are then proved to preserve it, like any witness. Afterwards `with_exercise` takes those
witnesses out of the outcome, and gives the invariants an `Exercise` that says whether they were reached.
"""

from __future__ import annotations

from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from pathlib import Path

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.outcome import Exercise, InvariantOutcome, Outcome
from tidegauge.checker.core.trace import Trace
from tidegauge.model.language.expr import FALSE, TRUE, Expr
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Predicate, Protocol


def with_situations(protocol: Protocol, resume: Path | None = None) -> Protocol:
    """Add a witness for each situation, up to the limit on predicates. `resume` is a checkpoint to continue."""
    # Further witnesses would change the protocol's hash, and the checkpoint would no longer fit.
    if resume is not None and was_begun_as(protocol, resume):
        return protocol
    # A situation that is constant, or that a witness has already, needs no further one.
    covered_exprs = {TRUE, FALSE, *(witness.expr for witness in protocol.witnesses)}
    new_witnesses = []
    for invariant in protocol.invariants:
        for number, situation in enumerate(invariant.situations, start=1):
            if situation.expr not in covered_exprs:
                covered_exprs.add(situation.expr)
                name = f"situation {number} of {invariant.name}"
                new_witnesses.append(Predicate(name, situation.formula, situation.place, situation.summary))
    # A search has one bit of a machine word for each predicate. A situation that does not fit stays unknown.
    free_slots = max(0, PREDICATE_LIMIT - len(protocol.invariants) - len(protocol.witnesses))
    return (
        replace(protocol, witnesses=(*protocol.witnesses, *new_witnesses[:free_slots])) if new_witnesses else protocol
    )


def was_begun_as(protocol: Protocol, checkpoint: Path) -> bool:
    """Whether the checkpoint is of exactly this protocol. If so, it must resume without situations or reductions."""
    with suppress(OSError):
        # An `identity` file names what was searched. It is in the checkpoint's folder, or one level below.
        files = (*checkpoint.glob("identity"), *checkpoint.glob("*/identity"))
        return any(file.is_file() and protocol.content_hash.encode() in file.read_bytes() for file in files)
    return False


def with_exercise(outcome: Outcome, protocol: Protocol, searched: Protocol) -> Outcome:
    """Turn the outcome of `searched`, which `with_situations` made from `protocol`, into the outcome of `protocol`."""
    # `outcome.witnesses` has the number of steps to each witness, or None if it was not reached.
    is_met_by_expr = {witness.expr: outcome.witnesses.get(witness.name) is not None for witness in searched.witnesses}
    # An incomplete search does not show that a situation is unreachable.
    reachability = {expr: is_met for expr, is_met in is_met_by_expr.items() if is_met or outcome.explored.complete}
    reachability |= {TRUE: True, FALSE: False}
    exercises = {invariant.name: _judge_exercise(invariant, reachability) for invariant in protocol.invariants}

    def rebase_trace(trace: Trace) -> Trace:
        """Return the trace with the caller's `protocol` in place of the searched protocol."""
        return replace(trace, protocol=protocol)

    def attach_exercise(invariant: InvariantOutcome) -> InvariantOutcome:
        exercise = exercises.get(invariant.name) if invariant.verdict is Verdict.HOLDS else None
        return replace(invariant, exercise=exercise, trace=invariant.trace and rebase_trace(invariant.trace))

    requested_names = protocol.witness_names
    return replace(
        outcome,
        invariants=tuple(map(attach_exercise, outcome.invariants)),
        witnesses={name: steps for name, steps in outcome.witnesses.items() if name in requested_names},
        reached=tuple(rebase_trace(trace) for trace in outcome.reached if trace.predicate.name in requested_names),
    )


def with_thresholds(outcome: Outcome, missing: Mapping[str, Exercise]) -> Outcome:
    """Mark properties that hold as not exercised, because a number in a user's comparison is beyond the bounds.

    For example, `offset > 5` is never true in logs of two records. `missing` describes the number, by property name.
    """
    invariants = (
        replace(invariant, exercise=missing[invariant.name])
        if invariant.verdict is Verdict.HOLDS and invariant.name in missing
        else invariant
        for invariant in outcome.invariants
    )
    return replace(outcome, invariants=tuple(invariants))


def _judge_exercise(invariant: Predicate, reachability: Mapping[Expr, bool]) -> Exercise | None:
    """Whether all situations of the invariant were reached. None if that is unknown, or if it declares none."""
    for situation in invariant.situations:
        if reachability.get(situation.expr) is False:
            # The situation's `bound` names the bound that the user should raise to reach it.
            return Exercise(reached=False, situation=" ".join(situation.summary.split()), bound=situation.bound)
    is_known = invariant.situations and all(situation.expr in reachability for situation in invariant.situations)
    return Exercise(reached=True) if is_known else None
