"""Runs the plans of a spec's properties."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker._decide.bounded import at_own_bounds
from tidegauge.checker._decide.outcomes import cut_short
from tidegauge.checker._decide.plans import Command
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import Options
from tidegauge.checker.outcome import Outcome
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.language._internal.recovery import RECOVERABILITY, Recovery

if TYPE_CHECKING:
    from tidegauge.checker.spec import Spec


def run_groups(spec: Spec, options: Options, clock: Clock, command: Command) -> Outcome:
    is_hopeful = spec._is_hopeful and not options._needs_lengths
    if command.judges_idle and is_hopeful and traits_of(spec.protocol_source).edits():
        command = replace(command, may_stop_early=True)  # one counterexample fails a machine's gate
    if RECOVERABILITY not in spec.invariants or not isinstance(spec.vocabulary().predicates[RECOVERABILITY], Recovery):
        return _by_its_method(spec, options, clock, command)
    from tidegauge.checker._decide.with_recovery import meanwhile, proved_alone, with_recovery, without_recovery

    try:
        rest = without_recovery(spec, options, clock)
    except KeyboardInterrupt as interruption:
        return cut_short(spec.invariants, interruption, clock)
    with meanwhile(proved_alone, spec, options, helps=len(spec.invariants) > 1) as team:
        outcome = _by_its_method(*rest, clock, replace(command, later=(RECOVERABILITY,)))
        return with_recovery(spec, outcome, options, clock, command, team)


def _by_its_method(spec: Spec, options: Options, clock: Clock, command: Command) -> Outcome:
    if spec.document.data.get("method") != SIZELESS:
        return at_own_bounds(spec, options, clock, command)
    from tidegauge.checker._decide.sizes.answer import at_chosen_bounds

    return at_chosen_bounds(spec, options, clock, command)
