"""Runs the plan of a spec that leaves its bounds to the checker, and makes its `Outcome`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker._base.limits import LimitReached, reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.results.outcome import InvariantOutcome, Outcome, unfinished
from tidegauge.checker._decide import plans
from tidegauge.checker._decide.background import background_worker, warm_cache
from tidegauge.checker._decide.choice import Sizes, with_method
from tidegauge.checker._decide.groups.all_sizes import AllSizesCheck
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.checklist import Checklist
from tidegauge.checker._decide.groups.group import Command, Plan
from tidegauge.checker._decide.groups.liveness import LIMITS
from tidegauge.checker._decide.groups.machine import MachineCheck
from tidegauge.checker._decide.groups.recovery import RecoveryCheck
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.outcome.bounded import cut_short, outcome_of
from tidegauge.checker._decide.own_bounds import STAGES, at_own_bounds
from tidegauge.checker.options import AUTO, QUICK, SEARCH, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind
from tidegauge.checker.spec._internal.keys import DURABLE, RELIABLE
from tidegauge.checker.spec._internal.meaning import is_for_any_cluster
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.errors import ModelFault
from tidegauge.model.language._internal.recovery import RECOVERABILITY


def at_chosen_bounds(
    sizes: Sizes, spec: Spec, options: Options, clock: Clock, command: Command, recovery: RecoveryCheck | None
) -> Outcome:
    safety = [name for name in spec.invariants if name not in spec.vocabulary().progress]
    if sizes is Sizes.MACHINE and len(safety) < len(spec.invariants):
        return _with_own_liveness(spec, safety, options, clock, command, recovery)
    if sizes is Sizes.MACHINE:
        return _of_a_machine(spec, options, clock, command, recovery)
    check = AllSizesCheck(spec, safety, options, clock, command)
    if sizes is Sizes.LIVENESS:
        return _live_alone(check)
    if sizes is Sizes.ALL:
        return _for_all_sizes(check, recovery)
    if sizes is Sizes.LONGER_LOGS and (check.run_plan(plans.longer_logs(check)).is_refuted or check.limit):
        return _outcome(check)
    return _bounded(check, recovery, looks_first=sizes is Sizes.FEWER_REPLICAS)


def _for_all_sizes(check: AllSizesCheck, recovery: RecoveryCheck | None) -> Outcome:
    options, live = check.options, [f"{listed(check.live.names)} at small bounds"] if check.live.names else []
    proofs = "Proof at small bounds", "Proof for all sizes, or a deep counterexample"
    last = [RECOVERABILITY] if recovery else []
    check.stages = Checklist(check.clock.observer, "Check of short runs", *live, *proofs, *last)
    helps = options.cache and options.workers > (2 if recovery else 1)  # recovery has a worker already
    with background_worker(warm_cache, replace(check.spec, invariants=tuple(check.safety)), options, helps):
        return _outcome(check.run_plan(plans.all_sizes(check, recovery)))


def _of_a_machine(spec: Spec, options: Options, clock: Clock, command: Command, later: RecoveryCheck | None) -> Outcome:
    try:
        own = BoundedCheck.of(spec, with_method(replace(spec, method=QUICK), options, command), clock, command)
        own.stages = Checklist(clock.observer, *STAGES, "Larger sizes", *([RECOVERABILITY] if later else []))
        check = MachineCheck(spec, spec.invariants, options, clock, command, own=own)
        known().note(check.run_plan(plans.machine_sizes(check, later)).verdicts)
        if check.last is not own and check.is_refuted:
            return _outcome(check)
        if check.is_refuted or check.is_open:
            return check.bounded_outcome()
    except LimitReached as limit:
        return cut_short(spec.invariants, limit, clock)
    except ModelFault as fault:
        raise spec.rephrase(fault) from fault
    from tidegauge.checker._core.prove.all_sizes.audit import LARGEST_CONSTANT

    own.limiting = {*spec.all_bounds()} - {*check.lifted, "replicas"}  # other clusters were tried
    number, place = (not check.limit and check.constant) or (0, None)
    unaudited = f"The audit of this proof does not reach the number {number}{f' at {place.portable}' if place else ''}."
    outcome = _outcome(check)
    is_silent = (
        check.has_own_cluster or check.warnings or all(is_for_any_cluster(e._bounds) for e in outcome.invariants)
    )
    notes = [unaudited] if number > LARGEST_CONSTANT else []
    if check.one_cluster and not is_silent:
        notes.append(check.one_cluster)
    return check.noted(outcome, " ".join(notes))


def _with_own_liveness(
    spec: Spec, safety: Sequence[str], options: Options, clock: Clock, command: Command, later: RecoveryCheck | None
) -> Outcome:
    """Decides all of a machine's properties at its first bounds, and then the invariants at larger ones."""
    first = at_own_bounds(replace(spec, method=QUICK), options, clock, command, later)
    if any(each.verdict is not Verdict.HOLDS for each in first.invariants if each.name in safety):
        return first
    if first.verdict is Verdict.VIOLATED and command.may_stop_early:
        return first
    is_stored = spec.document.data.keys().isdisjoint((DURABLE, RELIABLE))  # an earlier release has passed it
    try:
        sized = _of_a_machine(replace(spec, invariants=tuple(safety)), options, clock, command, later)
    except ModelFault as fault:
        if not is_stored:
            raise
        return first._noting(Caveat(CaveatKind.SIZES, f"Larger sizes are not decided: {fault.what}"))
    is_weaker = sized.verdict is Verdict.INCONCLUSIVE or any(each.unexercised for each in sized.invariants)
    is_cut_short = any(each.stopped in LIMITS for each in sized.reasons)  # a pass must not depend on a limit
    if is_stored and is_weaker and not is_cut_short and sized.verdict is not Verdict.VIOLATED:
        return first._noting(*sized._noted, Caveat(CaveatKind.SIZES, "Larger sizes are not decided."))
    live = (
        replace(each, _bounds=(*spec.used_bounds().items(),)) for each in first.invariants if each.name not in safety
    )
    invariants = (*sized.invariants, *live)
    if sized.verdict is Verdict.VIOLATED:
        return replace(sized, invariants=invariants)
    return replace(
        first, invariants=invariants, reservations=(*first.reservations, *sized.reasons), _noted=sized._noted
    )


def _live_alone(check: AllSizesCheck) -> Outcome:
    def plan() -> Plan:  # staging may reach a limit too
        yield check.live.meanwhile(plans.liveness(check.live, check.largest_number))

    return _live(check.run_plan(plan() if check.live.names else ()))


def _live(check: AllSizesCheck) -> Outcome:
    nothing = (InvariantOutcome(name, Verdict.INCONCLUSIVE, is_about_runs=True) for name in check.live.names)
    stopped = reason_of(check.limit) if check.limit else Stopped.REFUTED
    is_known = check.live.is_over or not check.live.limit  # a search at some of its bounds is no answer
    return (is_known and check.live.outcome) or replace(unfinished((), stopped), invariants=tuple(nothing))


def _bounded(check: AllSizesCheck, recovery: RecoveryCheck | None, looks_first: bool) -> Outcome:
    spec, look = replace(check.spec, invariants=tuple(check.safety), method=QUICK), replace(check)
    look.run_plan([look.from_fewest_replicas(spec, plans.first_look, SEARCH)] if looks_first else [])
    if look.last and look.is_refuted:
        outcome = outcome_of(look.last, QUICK)
    elif look.limit:
        outcome = unfinished(spec.invariants, reason_of(look.limit))
    else:
        outcome = at_own_bounds(spec, check.options, check.clock, check.command, recovery)
    if not check.live.names:
        return outcome
    stopped = outcome.explored.stopped
    live = unfinished(check.live.names, stopped) if stopped and stopped in LIMITS else _live_alone(check)
    reasons = (*outcome.reservations, *(each for each in live.reasons if each not in outcome.reasons))
    shown = live if live.verdict is Verdict.VIOLATED and outcome.verdict is not Verdict.VIOLATED else outcome
    return replace(outcome, invariants=(*outcome.invariants, *live.invariants), reservations=reasons, _spec=shown._spec)


def _outcome(check: AllSizesCheck) -> Outcome:
    """The verdicts are the group's. The counts, witnesses and idle actions are those of one check."""
    spec, live, safety = check.spec, _live(check), check.verdicts
    known().note((*safety, *live.invariants))
    verdicts = {each.verdict for each in (*safety, *live.invariants)}
    last = check.last if check.is_refuted or check.is_open else check.small
    extent = live if live.verdict is Verdict.VIOLATED or not last else outcome_of(last, AUTO)
    exercises = {each.name: each.exercise for each in extent.invariants if not check.is_open}
    stopped, advice = extent.explored.stopped, ""
    if verdicts != {Verdict.HOLDS}:
        early = Stopped.REFUTED if check.is_moot or Verdict.VIOLATED in verdicts else Stopped.SOME_SIZES
        stopped = early if Verdict.INCONCLUSIVE in verdicts else Stopped.SETTLED
    if stopped is Stopped.SOME_SIZES:
        why = check.obstacle if check.is_open else f"A limit stopped the check of {listed(check.live.names)}."
        advice = f"{check.covered()} {'' if check.limit and reason_of(check.limit) in LIMITS else why}".strip()
        extent = replace(unfinished((), stopped), _account=extent._account)
    shown = extent._spec if extent._spec and Verdict.VIOLATED in verdicts else replace(spec, unbounded=check.lifted)
    return replace(
        extent,
        explored=replace(extent.explored, stopped=reason_of(check.limit) if check.limit else stopped),
        invariants=(*(replace(each, exercise=exercises.get(each.name)) for each in safety), *live.invariants),
        phases=check.clock.seconds,
        method=SIZELESS,
        _spec=replace(shown, invariants=spec.invariants, expect=spec.expect),
        _advice=advice,
    )
