"""Checks a harsher version of a design, for a loss and for a stuck state.

A design may pass only because its model is kind: it has three replicas, one message in flight, or no lost response. A
version is the design's spec at other bounds, some of which stand for undone shortcuts. Its runs name those bounds, so
they can be stored, explained and exported like any other. Callers choose the versions, and say what a run means.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Final, NamedTuple

from tidegauge.checker.base.observer import Clock
from tidegauge.checker.checks.bounded import BoundedCheck, Faulty, has_storable_states
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.recovery_check import RECOVERY_ERRORS
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.checks.spec_variants import for_search_only
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.core.trace.compact import replayed, run_of
from tidegauge.checker.methods.walks import Walks
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ModelFault, TraceError

#: Enough crashes to fill small counters that multiply, such as three strikes of three restarts each.
MANY_CRASHES: Final = 12


class VersionResult(NamedTuple):
    """What became of one version. With neither a violation nor a gap, each search has spent its budget in vain."""

    violation: BoundedCheck | None = None  # a check with a counterexample
    gap: str = ""  # why the version was not checked, as a sentence
    is_proved: bool = False  # induction has proved its invariants

    @property
    def trace(self) -> Trace:
        assert self.violation is not None
        return next(filter(None, map(self.violation.trace_to, self.violation.properties)))


def _start_check(version: Spec, options: Options, clock: Clock) -> BoundedCheck:
    check = BoundedCheck.from_spec(
        replace(version, reachable=()), replace(options, method=QUICK), clock, Command(tests_vacuity=False)
    )
    return replace(check, has_chosen_bounds=True)


def check_version(
    version: Spec, plan: Plan, options: Options, clock: Clock, proof_notes: Account | None = None
) -> VersionResult:
    """Run the plan on the version's properties. Pass the notes of the design's proof if its lemmas may still hold."""
    try:
        check = replace(_start_check(version, options, clock), earlier_notes=proof_notes)
        looks_for_loss = bool(check.protocol.invariants)  # the search for a stuck state stores no states
        if looks_for_loss and not has_storable_states(check.protocol):
            return VersionResult(gap="Its states are too large to search.")
        check.run_plan(plan)
    except RECOVERY_ERRORS as error:
        return VersionResult(gap=f"It cannot be searched: {str(error).rstrip('.')}.")
    if any(map(check.trace_to, check.properties)):
        return VersionResult(check)
    check.raise_if_stopped()
    if check.model_error:
        return VersionResult(gap=_describe_model_error(version.rephrase(check.model_error)))
    return VersionResult(is_proved=bool(check.protocol.invariants) and not check.unproved_invariants)


def _describe_model_error(error: ModelFault) -> str:
    place = f" at {error.where.portable}" if error.where else ""
    run = error.why and f" {error.why.rstrip('.')}."
    return f"The search met a model error{place}: {error.what.rstrip('.')}.{run}"


def replay_at(result: VersionResult, changes: Iterable[Mapping[str, int]]) -> VersionResult:
    """Make each change of bounds under which the counterexample still replays, one after another."""
    trace = result.trace
    run = {"start": trace.protocol.initial.index(trace.states[0]), "steps": [*run_of(trace)]}
    check = result.violation
    for bounds in changes:
        assert check is not None
        assert check.spec is not None
        with suppress(TraceError, *RECOVERY_ERRORS):
            resized = _start_check(check.spec._resized(bounds), check.options, check.clock)
            (goal,) = (goal for goal in resized.properties if goal.name == trace.predicate.name)
            resized.add_evidence(resized.confirm_trace(replayed(run, resized.protocol, goal), QUICK))
            check = resized
    return VersionResult(check)


def search_for_stuck_state(check: BoundedCheck, batches: int | None = None) -> Iterator[Evidence]:
    """Sample for a stuck state, unless that has found nothing before. A state that only lacks an epoch is not stuck."""
    from tidegauge.checker.heuristics.recovery.engine import RecoveryEngine

    key = check.make_cache_key(__name__, batches)
    if not recall(check.cache, key, bool):
        trace = RecoveryEngine(check.protocol, check.options, check.clock).find_stuck_state(batches)
        remember(check.cache, key, trace is None)
        if trace:
            yield check.confirm_trace(trace, QUICK)


#: Half of a budget, but at most so many states, goes to a search for shallow bugs. The rest goes to random walks.
_MAX_SAMPLED_STATES: Final = 3_000_000


def search_for_loss(check: MachineCheck, spec: Spec, max_states: int, plan: Plan) -> VersionResult:
    """Look for a violation at the bounds of `spec`, first by `plan` and then by random walks."""
    plan = [*plan, Row("walks", partial(_walk, check.base_check, max_states))]
    result = check_version(for_search_only(spec), plan, check.options, check.clock)
    if not result.violation:
        return result
    used_bounds = check.bounds_table.measure_run(result.trace.protocol, result.trace.states)
    return replay_at(result, [{name: used_bounds[name] for name in check.symbolic_bounds}])


def _walk(base_check: BoundedCheck, max_states: int, check: BoundedCheck) -> Iterator[Evidence]:
    """Walk on a version that is staged only for a search. The base check knows which actions are disturbances."""
    walks = Walks(base_check, sampled_states=min(max_states // 2, _MAX_SAMPLED_STATES))
    walks.staged = check
    walks.advance(max_states)
    if walks.trace:
        yield check.confirm_trace(walks.trace, QUICK)
    elif walks.model_error:
        yield Faulty(check.scope, goals=(), error=walks.model_error)
