"""A check at the spec's own bounds: which plan the spec, the options and the command call for."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed
from tidegauge.checker._core.explore.origin.spec_origin import as_begun
from tidegauge.checker._core.reduced.advice import advised
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._decide.choice import fitting_method, needing_search, with_method
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.checklist import Checklist
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.outcome.bounded import cut_short, outcome_of, replayed_outcome
from tidegauge.checker._decide.plans.bounded import AFTER_A_STALL, BOUNDED, LISTED_RUNS
from tidegauge.checker.options import QUICK, SEARCH, Options
from tidegauge.model.errors import ModelFault, UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY, Recovery
from tidegauge.model.language.protocol import Protocol

if TYPE_CHECKING:
    from tidegauge.checker._decide.groups.group import LaterGroup
    from tidegauge.checker.spec import Spec

STAGES = (
    "Check of short runs",
    "Proof within bounds, or a deep counterexample",
    "Search for whatever is still open",
)


def at_own_bounds(
    spec: Spec, options: Options, clock: Clock, command: Command, recovery: LaterGroup | None = None
) -> Outcome:
    if (begun := as_begun(spec, options.resume)) is not spec:
        return replace(at_own_bounds(begun, options, clock, command, recovery), _spec=begun)
    try:
        check = BoundedCheck.of(spec, with_method(spec, options, command), clock, command)
        if _has_runs(spec, check.protocol) and not (options.method or needing_search(options)):
            return replayed_outcome(check.run_plan(LISTED_RUNS), QUICK)
        outcome = advised(spec, run_bounded_plan(check, recovery))
    except LimitReached as limit:
        return cut_short(spec.invariants, limit, clock)
    except ModelFault as fault:
        raise spec.rephrase(fault) from fault
    return outcome if outcome.fault is None else replace(outcome, fault=spec.rephrase(outcome.fault))


def checklist(clock: Clock, recovery: LaterGroup | None, *titles: str) -> Checklist:
    """Show these stages, and then that of recovery if it is selected."""
    return Checklist(clock.observer, *titles, RECOVERABILITY) if recovery else Checklist(clock.observer, *titles)


def _has_runs(spec: Spec, protocol: Protocol) -> bool:
    """The spec lists a counterexample for everything that is asked of it, and does not ask for a search."""
    if not spec.invariants:
        return False
    listed = all(name in spec.expect and spec.expect[name]._run for name in spec.invariants)
    return listed and not (spec.queries or protocol.progress or spec.document.data.get("method") == SEARCH)


def run_bounded_plan(check: BoundedCheck, recovery: LaterGroup | None = None) -> Outcome:
    """Runs it under the method that fits. Raises `UsageError` for options that do not go together."""
    method = fitting_method(check)
    check = replace(
        check, options=replace(_for_progress(check.protocol, check.options), method=method), recovery=recovery
    )
    if method != SEARCH:
        check.stages = checklist(check.clock, recovery, *STAGES)
    check.run_plan(BOUNDED).run_plan(AFTER_A_STALL, to_the_end=True)
    known().note(map(check.verdict, (*check.protocol.invariants, *check.protocol.progress)))
    return outcome_of(check, method)


def _for_progress(protocol: Protocol, options: Options) -> Options:
    """Steps are found again by looking states up in one table, in memory. Raises `UsageError` if they are wanted
    elsewhere."""
    if not protocol.progress:
        return options
    for each in (each for each in protocol.progress if isinstance(each, Recovery)):
        raise UsageError(f"{each.name} needs spare epochs, which a staged protocol lacks", instead="Check a spec")
    elsewhere = {name: getattr(options, name) for name in ("scratch", "checkpoint", "resume", "cluster")}
    for option in (name for name, place in elsewhere.items() if place is not None):
        names = listed([each.name for each in protocol.progress])
        what = f"liveness checking ({names}) needs all states in memory"
        raise UsageError(what, instead=f"Leave out --{option}, or check invariants alone with --invariant")
    if protocol.wants_fairness and options.symmetry == "audit":
        what = "liveness is checked without symmetry, so there is nothing to audit"
        raise UsageError(what, instead="Leave out --symmetry, or check invariants alone with --invariant")
    return replace(options, workers=1)
