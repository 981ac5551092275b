"""The outcome of a check that has chosen its own bounds.

Such a group has run several checks at fixed bounds, and perhaps a proof for all sizes. Its verdicts come from all their
evidence. But a report also shows counts, witnesses and idle actions, and those come from one of the checks.

A machine has three cases. It is proved for all sizes, or refuted. Or it is proved only within bounds: at its first ones
(`own`), or at `wider` ones that are above every number in the edit. A note then says why there is no more.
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
    """Give the outcome of the temporal properties alone."""
    live = check.live
    if live.outcome and (live.is_over or not live.limit):  # a search at only some of its bounds is no answer
        return live.outcome
    stopped = reason_of(check.limit) if check.limit else Stopped.REFUTED
    nothing = (InvariantOutcome(name, Verdict.INCONCLUSIVE, is_about_runs=True) for name in live.names)
    return replace(unfinished((), stopped), invariants=tuple(nothing))


def all_sizes_outcome(check: AllSizesCheck) -> Outcome:
    """Give the group's verdicts, with the counts, witnesses and idle actions of one of its checks."""
    spec = check.spec
    live = liveness_outcome(check)
    safety = check.verdicts
    known().note((*safety, *live.invariants))
    verdicts = {each.verdict for each in (*safety, *live.invariants)}
    # `extent` is the outcome whose counts are shown. After a proof, it is that of the small bounds.
    shown_check = check.last if check.is_refuted or check.is_open else check.small
    extent = live if live.verdict is Verdict.VIOLATED or not shown_check else outcome_of(shown_check, AUTO)
    # Whether the bounds have exercised each invariant. That says nothing while the verdict is open.
    exercises = {each.name: each.exercise for each in extent.invariants if not check.is_open}
    stopped = extent.explored.stopped if verdicts == {Verdict.HOLDS} else _why_stopped(check, verdicts)
    advice = ""
    if stopped is Stopped.SOME_SIZES:  # neither a proof for all sizes nor a counterexample
        advice = _advice(check)
        extent = replace(unfinished((), stopped), _account=extent._account)
    shown_spec = (
        extent._spec if extent._spec and Verdict.VIOLATED in verdicts else replace(spec, unbounded=check.lifted)
    )
    return replace(
        extent,
        explored=replace(extent.explored, stopped=reason_of(check.limit) if check.limit else stopped),
        invariants=(*(replace(each, exercise=exercises.get(each.name)) for each in safety), *live.invariants),
        phases=check.clock.seconds,
        method=SIZELESS,
        _spec=replace(shown_spec, invariants=spec.invariants, expect=spec.expect),
        _advice=advice,
    )


def _why_stopped(check: AllSizesCheck, verdicts: set[Verdict]) -> Stopped:
    """Say why a check has ended in which not everything holds."""
    if Verdict.INCONCLUSIVE not in verdicts:
        return Stopped.SETTLED
    return Stopped.REFUTED if check.is_refuted_elsewhere or Verdict.VIOLATED in verdicts else Stopped.SOME_SIZES


def _advice(check: AllSizesCheck) -> str:
    """Say what is known within bounds, and why no more is. The report names a limit itself."""
    if check.limit and reason_of(check.limit) in LIMITS:
        return check.covered()
    why = check.obstacle if check.is_open else f"A limit stopped the check of {listed(check.live.names)}."
    return f"{check.covered()} {why}".strip()


# A machine


def machine_outcome(check: MachineCheck) -> Outcome:
    """Give the outcome of a machine, in whichever of the three cases it is."""
    known().note(check.verdicts)
    if check.is_refuted and check.last is not check.own:  # at other bounds than the first
        return all_sizes_outcome(check)
    if check.is_refuted or check.is_open:
        return _bounded_outcome(check)
    # It is proved for all sizes. Only a fixed bound can now keep a threshold out of reach.
    is_general = all(is_for_any_cluster(each._bounds) for each in check.verdicts)
    leaves_clusters_open = not (is_general or check.has_own_cluster)
    # The number of replicas does not count either, since other clusters were tried. But learned lemmas often fit only
    # one cluster, and so say nothing of where to look in the others.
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
    """Say so if an action has a constant that is too large for the audit. Otherwise empty."""
    from tidegauge.checker._core.prove.all_sizes.audit import LARGEST_CONSTANT

    if check.limit or check.constant is None:  # after a limit, nothing more is staged
        return ""
    number, place = check.constant
    where = f" at {place.portable}" if place else ""
    return f"The audit of this proof does not reach the number {number}{where}." if number > LARGEST_CONSTANT else ""


def _one_cluster(check: MachineCheck) -> str:
    """Say why the proof is for one cluster only."""
    if check.edits.in_any_cluster() is None and check.is_in_a_cluster:
        return f"{ONE_CLUSTER}, as it always is for this machine."
    return check.one_cluster


def _bounded_outcome(check: MachineCheck) -> Outcome:
    """Give the verdicts of the widest proof, with the witnesses and actions of the first bounds."""
    own = check.own
    outcome = outcome_of(own, QUICK)
    if own.undecided or own.refuted or check.is_refuted_elsewhere:
        return outcome
    if check.limit:  # the verdict must not depend on it
        stopped = reason_of(check.limit)
        why = check.obstacle if stopped is Stopped.SOME_SIZES else f"{stopped.text}."
        return outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, f"Larger sizes are open: {why}", stopped))
    if own.unproved:
        why = "The written lemmas do not prove the invariants, so there is no proof for all sizes."
    elif own.account.learned and not own.account.guesses:
        why = _LEARNED
    else:
        why = check.obstacle
    if check.is_widened:
        sizes = f"{why} These bounds are above the numbers found in the edit. {_LONGER}"
        return _noted(check, _widened(check, outcome), sizes)
    return _noted(check, _with_hidden_thresholds(check, outcome), f"{why} {_why_not_wider(check)} {_LONGER}")


def _widened(check: MachineCheck, first: Outcome) -> Outcome:
    """Replace the verdicts with those of the wider proof."""
    assert check.wider is not None
    # Keep what the first bounds say of each invariant's exercise, except a threshold that they miss: the wider ones
    # reach it. But if the proof for all sizes has failed at an action, it may hide a bug from those too.
    kept = {
        each.name: each.exercise
        for each in first.invariants
        if each.exercise and (check.failed_action or not each.exercise._threshold)
    }
    wider = outcome_of(check.wider, QUICK).invariants
    found = (replace(each, exercise=each.unexercised or kept.get(each.name)) for each in wider)
    return replace(first, invariants=tuple(found))


def _why_not_wider(check: MachineCheck) -> str:
    """Say why there is no proof at bounds above the numbers of the edit."""
    if line := check.opaque_line:
        return f"No bounds are known to be enough, since {line.portable.removesuffix(':0')} may hide a number."
    if check.wider:
        return f"No proof was found {scope_text(check.wider.scope.bounds)}."
    return f"Bounds above every number in the edit, which has {check.number_of_edit}, are out of reach."


def _with_hidden_thresholds(check: MachineCheck, outcome: Outcome) -> Outcome:
    """Mark the verdicts at the first bounds as not exercised, if there is a sign that those are too small."""
    least = min(check.spec.all_bounds()[name] for name in SIZES)
    is_beyond = check.number_of_edit >= least  # as for `offset > 5` in a log of 3
    fails_only_wider = check.wider is not None and check.is_written  # the same lemmas have failed at wider bounds
    if not (is_beyond or check.opaque_line or fails_only_wider):
        return outcome
    number, place = check.constant or (0, None)
    missing = Exercise(False, _LONG_ENOUGH, _threshold=place.portable if place and number >= least else "")
    return with_thresholds(outcome, {each.name: each.unexercised or missing for each in outcome.invariants})


def _noted(check: MachineCheck, outcome: Outcome, sizes: str) -> Outcome:
    """Add the sentences on sizes and clusters. An action that runs at larger bounds is not idle."""
    idle = tuple(name for name in outcome.never_enabled if name not in check.run_later)
    unseen = tuple(name for name in outcome._unseen if name not in check.run_later)
    return replace(outcome, never_enabled=idle, _unseen=unseen)._noting(
        Caveat(CaveatKind.SIZES, sizes), *check.warnings
    )
