"""Splits a spec's properties into groups, runs the plan of each, and joins the results."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING

from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._decide.choice import Sizes, sizes_for
from tidegauge.checker._decide.groups.group import Command
from tidegauge.checker._decide.own_bounds import at_own_bounds
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.proof import SIZELESS, SIZES
from tidegauge.model.language._internal.recovery import RECOVERABILITY, Recovery

if TYPE_CHECKING:
    from tidegauge.checker._decide.groups.recovery import RecoveryCheck
    from tidegauge.checker.spec import Spec


def run_groups(spec: Spec, options: Options, clock: Clock, command: Command) -> Outcome:
    is_hopeful = spec._is_hopeful and not options._needs_lengths
    if command.judges_idle and is_hopeful and traits_of(spec.protocol_source).edits():
        command = replace(command, may_stop_early=True)  # one counterexample fails a machine's gate
    recovers = RECOVERABILITY in spec.invariants and isinstance(spec.vocabulary().predicates[RECOVERABILITY], Recovery)
    return (_with_recovery if recovers else _others)(spec, options, clock, command)


def _with_recovery(spec: Spec, options: Options, clock: Clock, command: Command) -> Outcome:
    from tidegauge.checker._decide.background import background_worker, prove_recovery
    from tidegauge.checker._decide.groups.recovery import RecoveryCheck
    from tidegauge.checker._decide.methods.findings.lost_messages import with_losses
    from tidegauge.checker._decide.methods.findings.stalls import teams_proof, with_recovery, without_recovery

    rest = without_recovery(spec, options, clock)
    recovery = RecoveryCheck(spec, options, clock, command)
    recovery.with_losses = with_losses(recovery)
    first = recovery.with_losses or recovery
    with background_worker(prove_recovery, first.spec, options, helps=len(spec.invariants) > 1) as team:
        first.workers_proof = partial(teams_proof, first, team)
        return with_recovery(_others(*rest, clock, command, recovery), recovery)


def _others(
    spec: Spec, options: Options, clock: Clock, command: Command, recovery: RecoveryCheck | None = None
) -> Outcome:
    sizes = sizes_for(spec, options, command)
    if sizes is Sizes.FIRST:
        outcome = at_own_bounds(replace(spec, method=QUICK), options, clock, command, recovery)
    elif sizes is Sizes.OWN:
        outcome = _with_advice(spec, at_own_bounds(spec, options, clock, command, recovery))
    else:
        from tidegauge.checker._decide.chosen_bounds import at_chosen_bounds

        outcome = at_chosen_bounds(sizes, spec, options, clock, command, recovery)
    return replace(outcome, _is_sizeless=sizes.is_sizeless)


def _with_advice(spec: Spec, outcome: Outcome) -> Outcome:
    """For a copy from 0.6.0, which has one size unless it asks for more."""
    is_chosen = any(spec._is_own(*key) for key in (("method",), *(("bounds", name) for name in SIZES)))
    if is_chosen or outcome.verdict is not Verdict.HOLDS or not traits_of(spec.protocol_source).edits():
        return outcome
    return outcome._noting(Caveat(CaveatKind.SIZES, f'For all sizes, write method = "{SIZELESS}" in the spec.'))
