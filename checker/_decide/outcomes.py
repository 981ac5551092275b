"""An inquiry as an `Outcome`."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from tidegauge.checker._decide.actions import Survey
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker._decide.thresholds import out_of_reach
from tidegauge.checker.exercise import with_exercise, with_thresholds
from tidegauge.checker.limits import LimitReached
from tidegauge.checker.observer import Clock
from tidegauge.checker.options import QUICK
from tidegauge.checker.outcome import Exercise, InvariantOutcome, Outcome, unfinished
from tidegauge.checker.text import listed
from tidegauge.checker.verdict import Stopped, Verdict
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.expr import FALSE, TRUE
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol


def outcome_of(inquiry: Inquiry, method: str) -> Outcome:
    """Raises a model error that a search has met, unless there is a counterexample too."""
    thresholds = _thresholds(inquiry)
    protocol, survey, outcome = inquiry.protocol, inquiry.shared(Survey), _extent(inquiry)
    properties = (*protocol.invariants, *protocol.progress)
    has_looked = not inquiry.limit and (inquiry.searched or not inquiry.refuted)
    traces = {each.name: inquiry.trace_to(each) for each in inquiry.watched.witnesses if has_looked}
    outcome = replace(
        outcome,
        invariants=tuple(map(inquiry.verdict, properties)),
        witnesses={name: len(trace.steps) if trace else None for name, trace in traces.items()},
        reached=tuple(filter(None, traces.values())),
        never_written=_never_written(protocol),
        cannot_fail=tuple(each.name for each in properties if _cannot_fail(each)),
        method=method,
        _account=inquiry.account,
    )
    if inquiry.needs_shortest and (long := [each.name for each in outcome.invariants if each.method == QUICK]):
        unsure = InvariantOutcome("", Verdict.INCONCLUSIVE, remark="no shortest counterexample found")
        left = (replace(unsure, name=each.name) if each.name in long else each for each in outcome.invariants)
        advice = f"`tidegauge check --method quick` finds a counterexample to {listed(long)}, but no shortest one."
        outcome = replace(outcome, invariants=tuple(left), _advice=advice)
    if not inquiry.provable or inquiry.refuted:
        outcome = replace(outcome, _account=replace(inquiry.account, failure="", counterexample=None))
    if not outcome.explored.complete:  # a complete search knows better
        outcome = replace(outcome, never_enabled=survey.idle, _seen=survey.seen, _unseen=survey.unseen)
    outcome = with_thresholds(with_exercise(outcome, protocol, inquiry.watched), thresholds)
    return (replace(outcome, _spec=inquiry.spec) if inquiry.scope.is_chosen else outcome).or_fault()


def _thresholds(inquiry: Inquiry) -> dict[str, Exercise]:
    verdicts = (inquiry.verdict(each).verdict for each in (*inquiry.protocol.invariants, *inquiry.protocol.progress))
    if inquiry.spec and inquiry.spec.code and inquiry.tests_vacuity and not inquiry.limit and Verdict.HOLDS in verdicts:
        try:
            with inquiry.clock.phase("staging"):
                return out_of_reach(inquiry.spec, inquiry.limiting)
        except KeyboardInterrupt as interruption:
            inquiry.limit = interruption
    return {}


def _extent(inquiry: Inquiry) -> Outcome:
    """How much was explored, and why no more."""
    if inquiry.limit:
        return cut_short((), inquiry.limit, inquiry.clock)
    if inquiry.searched:
        return replace(inquiry.searched, phases=inquiry.clock.seconds)
    if not inquiry.refuted:
        return unfinished((), Stopped.SETTLED, phases=inquiry.clock.seconds)
    counts = inquiry.opening or unfinished((), Stopped.FIRST_FOUND)
    explored = replace(counts.explored, stopped=Stopped.FIRST_FOUND, steps_taken={})
    return replace(counts, explored=explored, phases=inquiry.clock.seconds)


def replayed_outcome(inquiry: Inquiry, method: str) -> Outcome:
    """Of an inquiry that was given a counterexample for each invariant, and has explored nothing else."""
    protocol, declared = inquiry.protocol, inquiry.spec.never_enabled if inquiry.spec and method == QUICK else ()
    if inquiry.limit:
        return cut_short(protocol.invariant_names, inquiry.limit, inquiry.clock)
    traces = {each.name: inquiry.trace_to(each) for each in protocol.witnesses}
    return replace(
        unfinished((), Stopped.SETTLED),
        invariants=tuple(map(inquiry.verdict, protocol.invariants)),
        witnesses={name: len(trace.steps) if trace else None for name, trace in traces.items()},
        method=method,
        _seen=tuple(name for name in declared if name in inquiry.taken),
        _unseen=tuple(name for name in declared if name not in inquiry.taken),
        _account=inquiry.account,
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
