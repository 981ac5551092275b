"""Runs the three phases of a check in order, for `check.decided`.

1. Decide the invariants and temporal properties.
2. Decide `Recoverability`, if the spec selects it: once faults stop, the partition can always recover.
3. Look for findings that qualify the verdicts, such as an assumption that the spec does not declare.

Each phase runs a plan, which is a list of searches and proofs, and leaves its results in the `Conclusion`. A machine is
a user's edited copy of a shipped state machine.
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
    """Run every plan of a check. The conclusion supplies the spec and options, and receives the results."""
    spec = end.spec
    expects_pass = spec._is_hopeful and not end.options._needs_lengths
    if end.command.judges_idle and expects_pass and traits_of(spec.protocol_source).edits():
        end.command = replace(end.command, may_stop_early=True)  # one counterexample fails a machine's gate
    if RECOVERABILITY in spec.invariants and isinstance(spec.vocabulary().predicates[RECOVERABILITY], Recovery):
        _with_recovery(end)
    else:
        _decide_others(end, spec, end.options)
    end.run_plan(FINDINGS)


def _with_recovery(end: Conclusion) -> None:
    """Decide the other properties, and then `Recoverability`, which a second worker may begin at once."""
    from tidegauge.checker._decide.background import background_worker, prove_recovery, teams_proof

    spec_and_options = _without_recovery(end)
    recovery = end.recovery = RecoveryCheck(end.spec, end.options, end.clock, end.command, is_announced=True)
    recovery.with_losses = with_losses(recovery)
    # If some messages always arrive without being declared reliable, the second worker assumes that they can be lost. A
    # proof under that assumption covers the spec's own network too.
    strongest_check = recovery.with_losses or recovery
    with background_worker(
        prove_recovery, strongest_check.spec, end.options, helps=len(end.spec.invariants) > 1
    ) as team:
        if team.busy:
            strongest_check.workers_proof = partial(teams_proof, strongest_check, team)
        _decide_others(end, *spec_and_options)
        end.run_plan(TURN_OF_RECOVERY)


def _without_recovery(end: Conclusion) -> tuple[Spec, Options]:
    """Return the spec and options for everything but `Recoverability`.

    If only reachability goals and action coverage are left, the method is `auto`, since they need no complete search.
    """
    spec = end.spec
    if spec.unbounded:
        message = f"{RECOVERABILITY} is decided within bounds, not for unbounded {listed(spec.unbounded)}"
        raise UsageError(message, instead="Give a number, or check invariants alone with --invariant")
    other_names = tuple(name for name in spec.invariants if name != RECOVERABILITY)
    remaining_spec = replace(
        spec, invariants=other_names, expect={name: spec.expect[name] for name in other_names if name in spec.expect}
    )
    if other_names or spec.queries or spec.counts or needing_search(end.options):
        return remaining_spec, end.options
    return with_chosen_bounds(remaining_spec, end.options, end.clock), replace(end.options, method=AUTO)


def _decide_others(end: Conclusion, spec: Spec, options: Options) -> None:
    """Decide every property but `Recoverability`, at the sizes that the spec calls for."""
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
    if recovery and recovery.is_refuted:  # an early search has found a stuck state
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
    """Return whether this is a machine whose spec, as in 0.6.0, states no method or size. It is checked at one size."""
    states_method_or_size = spec._is_own("method") or any(spec._is_own("bounds", name) for name in SIZES)
    return not states_method_or_size and traits_of(spec.protocol_source).edits() is not None
