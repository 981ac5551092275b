"""A check as an `Outcome`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.results.exercise import with_exercise, with_thresholds
from tidegauge.checker._core.results.outcome import Exercise, InvariantOutcome, Outcome, unfinished
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker.options import QUICK
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.expr import FALSE, TRUE
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol


def outcome_of(check: BoundedCheck, method: str) -> Outcome:
    """Raises a model error that a search has met, unless there is a counterexample too."""
    thresholds = _thresholds(check)
    protocol, coverage, outcome = check.protocol, check.shared(ActionCoverage), _extent(check)
    properties = (*protocol.invariants, *protocol.progress)
    has_looked = not check.limit and (check.searched or not check.refuted)
    traces = {each.name: check.trace_to(each) for each in check.with_coverage_goals.witnesses if has_looked}
    outcome = replace(
        outcome,
        invariants=tuple(map(check.verdict, properties)),
        witnesses={name: len(trace.steps) if trace else None for name, trace in traces.items()},
        reached=tuple(filter(None, traces.values())),
        never_written=_never_written(protocol),
        cannot_fail=tuple(each.name for each in properties if _cannot_fail(each)),
        method=method,
        _account=check.account,
    )
    if check.needs_shortest and (long := [each.name for each in outcome.invariants if each.method == QUICK]):
        unsure = InvariantOutcome("", Verdict.INCONCLUSIVE, remark="no shortest counterexample found")
        left = (replace(unsure, name=each.name) if each.name in long else each for each in outcome.invariants)
        advice = f"`tidegauge check --method quick` finds a counterexample to {listed(long)}, but no shortest one."
        outcome = replace(outcome, invariants=tuple(left), _advice=advice)
    if not check.provable or check.refuted or check.is_refuted_elsewhere:
        outcome = replace(outcome, _account=replace(check.account, failure="", counterexample=None, ruled_out=None))
    if not outcome.explored.complete:  # a complete search knows better
        outcome = replace(outcome, never_enabled=coverage.idle, _seen=coverage.seen, _unseen=coverage.unseen)
    outcome = with_thresholds(with_exercise(outcome, protocol, check.with_coverage_goals), thresholds)
    return (replace(outcome, _spec=check.spec) if check.scope.is_chosen else outcome).or_fault()


def _thresholds(check: BoundedCheck) -> dict[str, Exercise]:
    verdicts = (check.verdict(each).verdict for each in (*check.protocol.invariants, *check.protocol.progress))
    is_over = check.limit or known().is_interrupted
    if check.spec and check.spec.code and check.command.tests_vacuity and not is_over and Verdict.HOLDS in verdicts:
        try:
            with check.clock.phase("staging"):
                return out_of_reach(check.spec, check.limiting)
        except KeyboardInterrupt as interruption:
            check.limit = interruption
    return {}


def _extent(check: BoundedCheck) -> Outcome:
    """How much was explored, and why no more."""
    if check.limit:
        return cut_short((), check.limit, check.clock)
    if check.searched:
        return replace(check.searched, phases=check.clock.seconds)
    if not check.refuted:
        stopped = Stopped.REFUTED if check.is_refuted_elsewhere and check.undecided else Stopped.SETTLED
        return unfinished((), stopped, phases=check.clock.seconds)
    counts = check.short_search.counts if check.short_search else unfinished((), Stopped.FIRST_FOUND)
    explored = replace(counts.explored, stopped=Stopped.FIRST_FOUND, steps_taken={})
    return replace(counts, explored=explored, phases=check.clock.seconds)


def replayed_outcome(check: BoundedCheck, method: str) -> Outcome:
    """Of a check that was given a counterexample for each invariant, and has explored nothing else."""
    protocol, declared = check.protocol, check.spec.never_enabled if check.spec and method == QUICK else ()
    if check.limit:
        return cut_short(protocol.invariant_names, check.limit, check.clock)
    traces = {each.name: check.trace_to(each) for each in protocol.witnesses}
    return replace(
        unfinished((), Stopped.SETTLED),
        invariants=tuple(map(check.verdict, protocol.invariants)),
        witnesses={name: len(trace.steps) if trace else None for name, trace in traces.items()},
        method=method,
        _seen=tuple(name for name in declared if name in check.taken),
        _unseen=tuple(name for name in declared if name not in check.taken),
        _account=check.account,
    )


def cut_short(names: Sequence[str], interruption: KeyboardInterrupt, clock: Clock) -> Outcome:
    limit = interruption if isinstance(interruption, LimitReached) else LimitReached(Stopped.INTERRUPTED)
    return unfinished(names, limit.stopped, limit.sentence if limit.doing or limit.where else "", clock.seconds)


def _cannot_fail(predicate: Predicate) -> bool:
    """Whether it would be kept by whatever could be written down."""
    if isinstance(predicate, LivenessProperty) and predicate.further:
        return all(map(_cannot_fail, predicate.conjuncts))
    if isinstance(predicate, StepInvariant):
        return predicate.relation.expr is TRUE
    premise = predicate.premise if isinstance(predicate, LivenessProperty) else None
    return predicate.expr is TRUE or (premise is not None and premise.expr is FALSE)


def _never_written(protocol: Protocol) -> tuple[str, ...]:
    """Variables that could have another value, which no step and no choice of the initial state gives them."""
    written = {update.cell for step in protocol.steps for update in step.updates}
    written |= {cell.number for cell in protocol.cells if len({state[cell.number] for state in protocol.initial}) > 1}
    could_change = {cell.path.names[0] for cell in protocol.cells if cell.domain.size > 1}
    changing = {protocol.cells[number].path.names[0] for number in written}
    return tuple(name for name in protocol.variables if name in could_change - changing)
