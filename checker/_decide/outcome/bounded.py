"""Makes the `Outcome` of a check at fixed bounds."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from tidegauge.checker._base.limits import LimitReached, reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker._core.results.account import Account
from tidegauge.checker._core.results.exercise import with_exercise, with_thresholds
from tidegauge.checker._core.results.outcome import Exercise, InvariantOutcome, Outcome, unfinished
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.known import known
from tidegauge.checker._decide.methods.actions import ActionCoverage
from tidegauge.checker._decide.outcome.thresholds import out_of_reach
from tidegauge.checker.options import QUICK
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.expr import FALSE, TRUE
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol


def outcome_of(check: BoundedCheck, method: str) -> Outcome:
    """Return the verdicts of a check whose plan has run, with its counts, witnesses and idle actions.

    Raises a model error that a search has met, unless there is a counterexample too."""
    thresholds = _thresholds(check)  # first, since it may set `check.limit`
    outcome = _extent(check)
    traces: dict[str, Trace | None] = {}
    has_sought_witnesses = outcome.explored.complete or (not check.limit and (check.searched or not check.refuted))
    if has_sought_witnesses:
        traces = {each.name: check.trace_to(each) for each in check.with_coverage_goals.witnesses}
    outcome = replace(
        outcome,
        invariants=tuple(map(check.verdict, check.properties)),
        witnesses=_lengths(traces),
        reached=tuple(filter(None, traces.values())),
        never_written=_never_written(check.protocol),
        cannot_fail=tuple(each.name for each in check.properties if _cannot_fail(each)),
        method=method,
        _account=_account(check),
    )
    if check.needs_shortest:
        outcome = _with_only_shortest(outcome)
    if not outcome.explored.complete:  # a complete search has listed the idle actions itself
        coverage = check.shared(ActionCoverage)
        outcome = replace(outcome, never_enabled=coverage.idle, _seen=coverage.seen, _unseen=coverage.unseen)
    outcome = with_exercise(outcome, check.protocol, check.with_coverage_goals)
    outcome = with_thresholds(outcome, thresholds)
    if check.scope.is_chosen:
        outcome = replace(outcome, _spec=check.spec)
    return outcome.or_fault()


def _lengths(traces: Mapping[str, Trace | None]) -> dict[str, int | None]:
    return {name: len(trace.steps) if trace else None for name, trace in traces.items()}


def _account(check: BoundedCheck) -> Account:
    """Return the check's account. A failed proof no longer matters after another proof, or after a counterexample."""
    if not check.provable or check.refuted or check.is_refuted_elsewhere:
        return replace(check.account, failure="", counterexample=None, ruled_out=None)
    return check.account


def _with_only_shortest(outcome: Outcome) -> Outcome:
    """Make each violation inconclusive whose counterexample may not be a shortest one."""
    # A trace that `quick` has found was sampled or replayed, and a shorter one may exist.
    not_shortest = [each.name for each in outcome.invariants if each.method == QUICK]
    if not not_shortest:
        return outcome
    unsure = partial(InvariantOutcome, verdict=Verdict.INCONCLUSIVE, remark="no shortest counterexample found")
    invariants = (unsure(each.name) if each.name in not_shortest else each for each in outcome.invariants)
    advice = f"`tidegauge check --method quick` finds a counterexample to {listed(not_shortest)}, but no shortest one."
    return replace(outcome, invariants=tuple(invariants), _advice=advice)


def _thresholds(check: BoundedCheck) -> dict[str, Exercise]:
    """Find the thresholds in custom code that are out of reach, if they would qualify a verdict of `holds`."""
    is_asked = check.has_code and check.command.tests_vacuity
    is_cut_short = check.limit or known().is_interrupted
    if check.spec is None or not is_asked or is_cut_short:
        return {}
    if any(check.verdict(each).verdict is Verdict.HOLDS for each in check.properties):
        try:
            with check.clock.phase("staging"):
                return out_of_reach(check.spec, check.limiting, check.announce)
        except KeyboardInterrupt as interruption:
            check.limit = interruption
    return {}


def _extent(check: BoundedCheck) -> Outcome:
    """Return an outcome without verdicts, which says how much was explored, and why no more."""
    phases = check.clock.seconds
    if check.limit and check.searched and check.searched.explored.complete:
        return _stop_after_search(check, replace(check.searched, phases=phases), reason_of(check.limit))
    if check.limit:
        return cut_short((), check.limit, check.clock)
    if check.searched:
        return replace(check.searched, phases=phases)
    if not check.refuted:  # a proof has spared the search, or another group's counterexample has
        stopped = Stopped.REFUTED if check.is_refuted_elsewhere and check.undecided else Stopped.SETTLED
        return unfinished((), stopped, phases=phases)
    counts = check.short_search.counts if check.short_search else unfinished((), Stopped.FIRST_FOUND)
    explored = replace(counts.explored, stopped=Stopped.FIRST_FOUND, steps_taken={})
    return replace(counts, explored=explored, phases=phases)


def _stop_after_search(check: BoundedCheck, searched: Outcome, stopped: Stopped) -> Outcome:
    """Keep the counts of a complete search, in an outcome that Ctrl-C or a limit has since made inconclusive."""
    has_queries = check.spec and check.spec.queries
    if has_queries or check.scope.is_chosen or not check.command.announces:
        # Queries, gates and further plans would draw conclusions from a search that is marked as complete.
        explored = replace(searched.explored, stopped=stopped)
        return replace(searched, explored=explored)
    why = f"The search is complete, but the check did not finish: {stopped.text}."
    return searched.with_reason(InconclusiveReason(ReasonKind.REQUEST, why, stopped))


def replayed_outcome(check: BoundedCheck, method: str) -> Outcome:
    """Return the outcome of a check that was given a counterexample for each invariant, and has explored nothing."""
    protocol = check.protocol
    if check.limit:
        return cut_short(protocol.invariant_names, check.limit, check.clock)
    declared: Sequence[str] = ()
    if check.spec and method == QUICK:
        declared = check.spec.never_enabled
    return replace(
        unfinished((), Stopped.SETTLED),
        invariants=tuple(map(check.verdict, protocol.invariants)),
        witnesses=_lengths({each.name: check.trace_to(each) for each in protocol.witnesses}),
        method=method,
        _seen=tuple(name for name in declared if name in check.taken),
        _unseen=tuple(name for name in declared if name not in check.taken),
        _account=check.account,
    )


def cut_short(names: Sequence[str], interruption: KeyboardInterrupt, clock: Clock) -> Outcome:
    """Return the outcome in which a limit or Ctrl-C has left these properties open."""
    limit = interruption if isinstance(interruption, LimitReached) else LimitReached(Stopped.INTERRUPTED)
    sentence = limit.sentence if limit.doing or limit.where else ""
    return unfinished(names, limit.stopped, sentence, clock.seconds)


def _cannot_fail(predicate: Predicate) -> bool:
    """Whether the property is trivially true, whatever the actions do."""
    if isinstance(predicate, StepInvariant):
        return predicate.relation.expr is TRUE
    if isinstance(predicate, LivenessProperty):
        if predicate.further:  # it is a conjunction of several properties
            return all(map(_cannot_fail, predicate.conjuncts))
        if predicate.premise is not None and predicate.premise.expr is FALSE:
            return True
    return predicate.expr is TRUE


def _never_written(protocol: Protocol) -> tuple[str, ...]:
    """Return the variables that could have another value, although no step and no initial state gives them one."""
    written = {update.cell for step in protocol.steps for update in step.updates}
    for cell in protocol.cells:
        if len({state[cell.number] for state in protocol.initial}) > 1:
            written.add(cell.number)
    # A cell's path begins with the name of its variable.
    could_change = {cell.path.names[0] for cell in protocol.cells if cell.domain.size > 1}
    changing = {protocol.cells[number].path.names[0] for number in written}
    return tuple(name for name in protocol.variables if name in could_change - changing)
