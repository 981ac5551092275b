"""Builds the `Outcome` of a check that has chosen its own bounds, for `chosen_bounds.py`.

Such a check has run several subchecks at fixed bounds, and perhaps a proof for all sizes. Its verdicts come from all
their evidence. But a report also shows state counts and vacuity results, and those come from a single subcheck.

A machine (a user's edited copy of a shipped state machine) may be proved for all sizes, refuted, or proved only within
bounds. Those are the base bounds in its spec, or the larger bounds of a fallback proof. A note then says why there is
no stronger result. A verdict is marked as not exercised if its bounds may be too small to test the edit, as logs of 3
records are for the threshold `offset > 5`. A cluster is a number of replicas with a min ISR.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker._core.results.exercise import with_thresholds
from tidegauge.checker._core.results.outcome import Exercise, InvariantOutcome, Outcome, unfinished
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import LIMITS
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.methods.sizes.clusters import ONE_CLUSTER
from tidegauge.checker._decide.outcome.bounded import outcome_of
from tidegauge.checker.options import AUTO, QUICK
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.meaning import is_for_any_cluster, scope_text
from tidegauge.checker.spec.proof import SIZELESS, SIZES
from tidegauge.model.language._symbolic.terms import CROWD

_LONG_ENOUGH: Final = "A run is long enough to test the edit."
_LONGER: Final = "A longer run may still fail."
_LEARNED: Final = "The proof needs learned lemmas, which hold for one size."


def liveness_outcome(check: AllSizesCheck) -> Outcome:
    """Return the outcome of the temporal properties alone."""
    liveness = check.live
    # A pass at only some of the bounds, before a limit ended the check, is no answer.
    if liveness.outcome and (liveness.is_over or not liveness.limit):
        return liveness.outcome
    stop_reason = reason_of(check.limit) if check.limit else Stopped.REFUTED
    inconclusive = (InvariantOutcome(name, Verdict.INCONCLUSIVE, is_about_runs=True) for name in liveness.names)
    return replace(unfinished((), stop_reason), invariants=tuple(inconclusive))


def all_sizes_outcome(check: AllSizesCheck) -> Outcome:
    """Return the check's verdicts, with the statistics and vacuity results of one of its subchecks."""
    spec = check.spec
    liveness = liveness_outcome(check)
    invariants = check.verdicts
    known().note((*invariants, *liveness.invariants))
    verdicts = {prop.verdict for prop in (*invariants, *liveness.invariants)}
    # After a proof, show the statistics of the small bounds. Otherwise show those of the last subcheck.
    shown_check = check.last if check.is_refuted or check.is_open else check.small
    statistics = liveness if liveness.verdict is Verdict.VIOLATED or not shown_check else outcome_of(shown_check, AUTO)
    # Whether the bounds have exercised each invariant. That says nothing while the verdict is open.
    exercises = {prop.name: prop.exercise for prop in statistics.invariants if not check.is_open}
    stop_reason = statistics.explored.stopped if verdicts == {Verdict.HOLDS} else _why_stopped(check, verdicts)
    advice = ""
    if stop_reason is Stopped.SOME_SIZES:  # neither a proof for all sizes nor a counterexample
        advice = _advice(check)
        statistics = replace(unfinished((), stop_reason), _account=statistics._account)
    shown_spec = (
        statistics._spec if statistics._spec and Verdict.VIOLATED in verdicts else replace(spec, unbounded=check.lifted)
    )
    return replace(
        statistics,
        explored=replace(statistics.explored, stopped=reason_of(check.limit) if check.limit else stop_reason),
        invariants=(*(replace(prop, exercise=exercises.get(prop.name)) for prop in invariants), *liveness.invariants),
        phases=check.clock.seconds,
        method=SIZELESS,
        _spec=replace(shown_spec, invariants=spec.invariants, expect=spec.expect),
        _advice=advice,
    )


def _why_stopped(check: AllSizesCheck, verdicts: set[Verdict]) -> Stopped:
    """Return the reason why the check has ended, given that not every property holds."""
    if Verdict.INCONCLUSIVE not in verdicts:
        return Stopped.SETTLED
    return Stopped.REFUTED if check.is_refuted_elsewhere or Verdict.VIOLATED in verdicts else Stopped.SOME_SIZES


def _advice(check: AllSizesCheck) -> str:
    """Say what is known within bounds, and why no more is. The report names a limit itself."""
    if check.limit and reason_of(check.limit) in LIMITS:
        return check.covered()
    reason = check.obstacle if check.is_open else f"A limit stopped the check of {listed(check.live.names)}."
    return f"{check.covered()} {reason}".strip()


# A machine


def machine_outcome(check: MachineCheck) -> Outcome:
    """Return the outcome of a machine, with notes on the sizes and clusters that its verdicts do not cover."""
    known().note(check.verdicts)
    if check.is_refuted and check.last is not check.own:  # refuted beyond the base bounds
        return all_sizes_outcome(check)
    if check.is_refuted or check.is_open:
        return _bounded_outcome(check)
    # The machine is proved for all sizes.
    holds_in_any_cluster = all(is_for_any_cluster(verdict._bounds) for verdict in check.verdicts)
    leaves_clusters_open = not (holds_in_any_cluster or check.has_own_cluster)
    # `limiting` has the bounds that may still keep a threshold out of reach, which are now only the fixed bounds. The
    # number of replicas is exempt, since other clusters were tried. It is not exempt after learned lemmas, which often
    # fit only one cluster, and so say nothing of where to look in the others.
    check.own.limiting = check.fixed - {CROWD}
    if leaves_clusters_open and check.own.account.suggestion:
        check.own.limiting = check.fixed
    notes = [_unaudited(check)]
    outcome = all_sizes_outcome(check)
    if leaves_clusters_open and not check.warnings:  # else there is nothing more to say of clusters
        notes.append(_one_cluster(check))
    if check.may_block:
        text = f"At some larger size, the edit may block or weaken {listed(check.may_block)}. That can hide a loss."
        outcome = outcome._noting(Caveat(CaveatKind.LARGER_BOUNDS, text))
    return _noted(check, outcome, " ".join(filter(None, notes)))


def _unaudited(check: MachineCheck) -> str:
    """Warn if a constant is too large for the audit, which compares the symbolic and bounded encodings. Else return
    "".
    """
    from tidegauge.checker._core.prove.all_sizes.audit import LARGEST_CONSTANT

    if check.limit or check.constant is None:  # after a limit, start no further work
        return ""
    constant, location = check.constant
    location_text = f" at {location.portable}" if location else ""
    return (
        f"The audit of this proof does not reach the number {constant}{location_text}."
        if constant > LARGEST_CONSTANT
        else ""
    )


def _one_cluster(check: MachineCheck) -> str:
    if check.edits.in_any_cluster() is None and check.is_in_a_cluster:
        return f"{ONE_CLUSTER}, as it always is for this machine."
    return check.one_cluster


def _bounded_outcome(check: MachineCheck) -> Outcome:
    """Return the verdicts at the largest bounds that were decided, with the vacuity results of the base bounds."""
    base_check = check.own
    outcome = outcome_of(base_check, QUICK)
    if base_check.undecided or base_check.refuted or check.is_refuted_elsewhere:
        return outcome
    if check.limit:  # a pass must not depend on a resource limit
        stop_reason = reason_of(check.limit)
        reason = check.obstacle if stop_reason is Stopped.SOME_SIZES else f"{stop_reason.text}."
        return outcome.with_reason(
            InconclusiveReason(ReasonKind.REQUEST, f"Larger sizes are open: {reason}", stop_reason)
        )
    if base_check.unproved:
        reason = "The written lemmas do not prove the invariants, so there is no proof for all sizes."
    elif base_check.account.learned and not base_check.account.guesses:
        reason = _LEARNED
    else:
        reason = check.obstacle
    if check.is_widened:
        sizes_note = f"{reason} These bounds are above the numbers found in the edit. {_LONGER}"
        return _noted(check, _widened(check, outcome), sizes_note)
    return _noted(check, _with_hidden_thresholds(check, outcome), f"{reason} {_why_not_wider(check)} {_LONGER}")


def _widened(check: MachineCheck, base_outcome: Outcome) -> Outcome:
    """Replace the verdicts at the base bounds with those of the fallback proof."""
    assert check.wider is not None
    # Keep what the base bounds say on whether each invariant was exercised, but drop a missed threshold, since the
    # fallback bounds reach it. If the proof for all sizes has failed at an action, keep the threshold too: it may hide
    # a bug even from the fallback bounds.
    base_exercises = {
        verdict.name: verdict.exercise
        for verdict in base_outcome.invariants
        if verdict.exercise and (check.failed_action or not verdict.exercise._threshold)
    }
    fallback_verdicts = outcome_of(check.wider, QUICK).invariants
    verdicts = (
        replace(verdict, exercise=verdict.unexercised or base_exercises.get(verdict.name))
        for verdict in fallback_verdicts
    )
    return replace(base_outcome, invariants=tuple(verdicts))


def _why_not_wider(check: MachineCheck) -> str:
    """Say why there is no proof at bounds above the constants in the edit."""
    if line := check.opaque_line:
        return f"No bounds are known to be enough, since {line.portable.removesuffix(':0')} may hide a number."
    if check.wider:
        return f"No proof was found {scope_text(check.wider.scope.bounds)}."
    return f"Bounds above every number in the edit, which has {check.number_of_edit}, are out of reach."


def _with_hidden_thresholds(check: MachineCheck, outcome: Outcome) -> Outcome:
    """Mark the verdicts at the base bounds as not exercised, if there is a sign that those bounds are too small."""
    smallest_bound = min(check.spec.all_bounds()[name] for name in SIZES)
    exceeds_bounds = check.number_of_edit >= smallest_bound  # as for `offset > 5` in a log of 3
    # The lemmas that suffice at the base bounds have failed in the fallback proof.
    fails_only_when_larger = check.wider is not None and check.is_written
    if not (exceeds_bounds or check.opaque_line or fails_only_when_larger):
        return outcome
    constant, location = check.constant or (0, None)
    not_exercised = Exercise(
        False, _LONG_ENOUGH, _threshold=location.portable if location and constant >= smallest_bound else ""
    )
    return with_thresholds(
        outcome, {verdict.name: verdict.unexercised or not_exercised for verdict in outcome.invariants}
    )


def _noted(check: MachineCheck, outcome: Outcome, sizes_note: str) -> Outcome:
    """Add the notes on sizes and clusters, and withdraw the warnings about actions that do run at larger bounds."""
    dead_actions = tuple(name for name in outcome.never_enabled if name not in check.run_later)
    uncovered_actions = tuple(name for name in outcome._unseen if name not in check.run_later)
    return replace(outcome, never_enabled=dead_actions, _unseen=uncovered_actions)._noting(
        Caveat(CaveatKind.SIZES, sizes_note), *check.warnings
    )
