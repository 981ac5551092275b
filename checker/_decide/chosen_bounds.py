"""Runs the plan of a spec that leaves its bounds to the checker, and makes its `Outcome`.

`choice.sizes_for` has said which `Sizes` to check. The functions here build the group for each of those cases, run its
plan, and join the outcomes if there are several. `safety` is the names of the invariants, as opposed to the temporal
properties. `recovery` is the group of `Recoverability`, in which a plan may look for a stall early.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker._base.limits import LimitReached, reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.outcome import Outcome, unfinished
from tidegauge.checker._decide.background import background_worker, warm_cache
from tidegauge.checker._decide.choice import Sizes, with_method
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import LIMITS, BoundedCheck
from tidegauge.checker._decide.groups.group import LaterGroup
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.outcome.bounded import cut_short, outcome_of
from tidegauge.checker._decide.outcome.sizes import all_sizes_outcome, liveness_outcome, machine_outcome
from tidegauge.checker._decide.own_bounds import STAGES, at_own_bounds, checklist
from tidegauge.checker._decide.plans.bounded import AFTER_A_STALL
from tidegauge.checker._decide.plans.machine import MACHINE
from tidegauge.checker._decide.plans.policy import FEWER_REPLICAS, LIVENESS, LONGER_LOGS, POLICY
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.keys import DURABLE, RELIABLE
from tidegauge.model.errors import ModelFault


def at_chosen_bounds(
    sizes: Sizes, spec: Spec, options: Options, clock: Clock, command: Command, recovery: LaterGroup | None
) -> Outcome:
    """Decide a spec at the sizes that `sizes_for` has chosen."""
    safety = [name for name in spec.invariants if name not in spec.vocabulary().progress]
    if sizes is Sizes.MACHINE and len(safety) < len(spec.invariants):
        return _with_own_liveness(spec, safety, options, clock, command, recovery)
    if sizes is Sizes.MACHINE:
        return _of_a_machine(spec, options, clock, command, recovery)
    check = AllSizesCheck(spec, safety, options, clock, command, recovery=recovery, is_announced=True)
    if sizes is Sizes.LIVENESS:
        return liveness_outcome(check.run_plan([LIVENESS]))
    if sizes is Sizes.ALL:
        return _for_all_sizes(check)
    if sizes is Sizes.LONGER_LOGS:
        check.run_plan(LONGER_LOGS)
        if check.is_refuted or check.limit:
            return all_sizes_outcome(check)
    return _at_given_bounds(check, looks_first=sizes is Sizes.FEWER_REPLICAS)


def _for_all_sizes(check: AllSizesCheck) -> Outcome:
    """Decide a policy for all sizes. A second worker fills the cache meanwhile."""
    options = check.options
    titles = ["Check of short runs", "Proof at small bounds", "Proof for all sizes, or a deep counterexample"]
    if check.live.names:
        titles.insert(1, f"{listed(check.live.names)} at small bounds")
    check.stages = checklist(check.clock, check.recovery, *titles)
    busy_workers = 2 if check.recovery else 1  # this process, and the one that proves recovery
    helps = options.cache and options.workers > busy_workers
    with background_worker(warm_cache, replace(check.spec, invariants=tuple(check.safety)), options, helps):
        return all_sizes_outcome(check.run_plan(POLICY))


def _of_a_machine(spec: Spec, options: Options, clock: Clock, command: Command, recovery: LaterGroup | None) -> Outcome:
    """Decide a machine's invariants at its first bounds, and then at larger ones."""
    try:
        own = BoundedCheck.of(spec, with_method(replace(spec, method=QUICK), options, command), clock, command)
        own.stages = checklist(clock, recovery, *STAGES, "Larger sizes")
        check = MachineCheck(
            spec, spec.invariants, options, clock, command, own=own, recovery=recovery, is_announced=True
        )
        check.run_plan(MACHINE)
        if not check.is_refuted:
            own.run_plan(AFTER_A_STALL, to_the_end=True)
        return machine_outcome(check)
    except LimitReached as limit:
        return cut_short(spec.invariants, limit, clock)
    except ModelFault as fault:
        raise spec.rephrase(fault) from fault


def _with_own_liveness(
    spec: Spec, safety: Sequence[str], options: Options, clock: Clock, command: Command, recovery: LaterGroup | None
) -> Outcome:
    """Decide all of a machine's properties at its first bounds, and then the invariants at larger ones.

    Earlier releases checked a machine with temporal properties only at its first bounds. So a project that one of them
    has created (`is_stored`) still passes when larger sizes stay undecided."""
    first = at_own_bounds(replace(spec, method=QUICK), options, clock, command, recovery)
    if any(each.verdict is not Verdict.HOLDS for each in first.invariants if each.name in safety):
        return first
    if first.verdict is Verdict.VIOLATED and command.may_stop_early:
        return first
    is_stored = spec.document.data.keys().isdisjoint((DURABLE, RELIABLE))  # newer projects have these keys
    try:
        sized = _of_a_machine(replace(spec, invariants=tuple(safety)), options, clock, command, recovery)
    except ModelFault as fault:
        if not is_stored:
            raise
        return first._noting(Caveat(CaveatKind.SIZES, f"Larger sizes are not decided: {fault.what}"))
    # An older project keeps the verdict of its first bounds, if larger sizes would only make it weaker.
    is_weaker = sized.verdict is Verdict.INCONCLUSIVE or any(each.unexercised for each in sized.invariants)
    is_cut_short = any(each.stopped in LIMITS for each in sized.reasons)  # a pass must not depend on a limit
    if is_stored and is_weaker and not is_cut_short and sized.verdict is not Verdict.VIOLATED:
        return first._noting(*sized._noted, Caveat(CaveatKind.SIZES, "Larger sizes are not decided."))
    # Otherwise join the invariants of the larger sizes with the temporal properties of the first bounds.
    first_bounds = tuple(spec.used_bounds().items())
    temporal = (replace(each, _bounds=first_bounds) for each in first.invariants if each.name not in safety)
    invariants = (*sized.invariants, *temporal)
    if sized.verdict is Verdict.VIOLATED:
        return replace(sized, invariants=invariants)
    reasons = (*first.reservations, *sized.reasons)
    account = replace(first._account, safe_shortcuts=sized._account.safe_shortcuts)
    return replace(first, invariants=invariants, reservations=reasons, _noted=sized._noted, _account=account)


def _at_given_bounds(check: AllSizesCheck, looks_first: bool) -> Outcome:
    """Decide the invariants at the spec's bounds, and temporal properties at small ones of their own.

    With `looks_first`, a cheaper search with fewer replicas comes before that."""
    spec = replace(check.spec, invariants=tuple(check.safety), method=QUICK)
    with_fewer = replace(check, spec=spec)
    if looks_first:
        with_fewer.run_plan(FEWER_REPLICAS)
    if with_fewer.last and with_fewer.is_refuted:
        outcome = outcome_of(with_fewer.last, QUICK)
    elif with_fewer.limit:
        outcome = unfinished(spec.invariants, reason_of(with_fewer.limit))
    else:
        outcome = at_own_bounds(spec, check.options, check.clock, check.command, check.recovery)
    if not check.live.names:
        return outcome
    stopped = outcome.explored.stopped
    if stopped and stopped in LIMITS:
        live = unfinished(check.live.names, stopped)
    else:
        live = liveness_outcome(check.run_plan([LIVENESS]))
    reasons = (*outcome.reservations, *(each for each in live.reasons if each not in outcome.reasons))
    # The report shows the bounds of the first counterexample.
    shown = live if live.verdict is Verdict.VIOLATED and outcome.verdict is not Verdict.VIOLATED else outcome
    return replace(outcome, invariants=(*outcome.invariants, *live.invariants), reservations=reasons, _spec=shown._spec)
