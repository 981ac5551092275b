"""Splits a spec's properties into groups, and runs the plan of each.

`Recoverability` is decided apart from the other properties, and after them. `end` is the `Conclusion`, which collects
the results: that of the other properties in `first`, and that of `Recoverability` in `on_recovery`. The plan `FINDINGS`
then adds what qualifies them.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._decide.choice import Sizes, needing_search, sizes_for
from tidegauge.checker._decide.groups.announcer import Announcer
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.groups.recovery import RecoveryCheck, with_chosen_bounds
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.methods.findings.lost_messages import with_losses
from tidegauge.checker._decide.methods.findings.stalls import NOT_CHECKED
from tidegauge.checker._decide.own_bounds import at_own_bounds
from tidegauge.checker._decide.plans.conclusion import FINDINGS, TURN_OF_RECOVERY
from tidegauge.checker.options import AUTO, QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.proof import SIZELESS, SIZES
from tidegauge.model.errors import UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY, Recovery


def run_groups(end: Conclusion) -> None:
    """Run every plan of a check. `end` has the question, and gets the results."""
    spec = end.spec
    is_hopeful = spec._is_hopeful and not end.options._needs_lengths
    if end.command.judges_idle and is_hopeful and traits_of(spec.protocol_source).edits():
        end.command = replace(end.command, may_stop_early=True)  # one counterexample fails a machine's gate
    if RECOVERABILITY in spec.invariants and isinstance(spec.vocabulary().predicates[RECOVERABILITY], Recovery):
        _with_recovery(end)
    else:
        _decide_others(end, spec, end.options)
    end.run_plan(FINDINGS)


def _with_recovery(end: Conclusion) -> None:
    """Decide the other properties, and then `Recoverability`, which a second worker may begin at once."""
    from tidegauge.checker._decide.background import background_worker, prove_recovery, teams_proof

    rest = _without_recovery(end)
    recovery = end.recovery = RecoveryCheck(end.spec, end.options, end.clock, end.command, is_announced=True)
    recovery.with_losses = with_losses(recovery)
    # If some messages always arrive without being declared reliable, the second worker takes them as lossy.
    # A proof of that covers the spec's own network too.
    hardest = recovery.with_losses or recovery
    with background_worker(prove_recovery, hardest.spec, end.options, helps=len(end.spec.invariants) > 1) as team:
        if team.busy:
            hardest.workers_proof = partial(teams_proof, hardest, team)
        _decide_others(end, *rest)
        end.run_plan(TURN_OF_RECOVERY)


def _without_recovery(end: Conclusion) -> tuple[Spec, Options]:
    """Return the spec and options for everything but `Recoverability`.

    If only witnesses and actions are left, the method is `auto`, since they need no complete search."""
    spec = end.spec
    if spec.unbounded:
        what = f"{RECOVERABILITY} is decided within bounds, not for unbounded {listed(spec.unbounded)}"
        raise UsageError(what, instead="Give a number, or check invariants alone with --invariant")
    others = tuple(name for name in spec.invariants if name != RECOVERABILITY)
    rest = replace(spec, invariants=others, expect={name: spec.expect[name] for name in others if name in spec.expect})
    if others or spec.queries or spec.counts or needing_search(end.options):
        return rest, end.options
    return with_chosen_bounds(rest, end.options, end.clock), replace(end.options, method=AUTO)


def _decide_others(end: Conclusion, spec: Spec, options: Options) -> None:
    """Decide the properties of this spec, at the sizes that it calls for."""
    recovery = end.recovery
    sizes = sizes_for(spec, options, end.command)
    if end.command.announces:
        known().announcer = Announcer(end.clock.observer, end.spec.invariants, sizes.is_sizeless)
    if sizes is Sizes.FIRST:
        outcome = at_own_bounds(replace(spec, method=QUICK), options, end.clock, end.command, recovery)
    elif sizes is Sizes.OWN:
        outcome = at_own_bounds(spec, options, end.clock, end.command, recovery)
    else:
        from tidegauge.checker._decide.chosen_bounds import at_chosen_bounds

        outcome = at_chosen_bounds(sizes, spec, options, end.clock, end.command, recovery)
    if recovery and recovery.is_refuted:  # by an early search
        end.first = replace(outcome, _account=recovery.own.account)
        end.on_recovery = recovery.result()
    elif recovery:
        end.first = outcome
        end.on_recovery = recovery.proof or NOT_CHECKED
    else:
        end.first = outcome
    end.is_sizeless = sizes.is_sizeless
    if sizes is Sizes.OWN and outcome.verdict is Verdict.HOLDS and _is_old_copy(spec):
        end.notes.append(Caveat(CaveatKind.SIZES, f'For all sizes, write method = "{SIZELESS}" in the spec.'))
    known().is_interrupted |= outcome.was_interrupted  # a search catches Ctrl-C itself


def _is_old_copy(spec: Spec) -> bool:
    """Whether it is a machine from 0.6.0 whose spec chooses neither method nor size. Such a copy has one size."""
    is_chosen = spec._is_own("method") or any(spec._is_own("bounds", name) for name in SIZES)
    return not is_chosen and traits_of(spec.protocol_source).edits() is not None
