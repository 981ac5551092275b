"""Turns a finished check at fixed bounds into an `Outcome`, from which reports, JSON and the exit code come.

The outcome warns of reasons why a pass may mean little: actions that never run, variables that are never written, and
properties that are trivially true. A check that may pass goes through `decide/outcome/bounded.py`, for its thresholds.

`build_replayed_outcome` is for a check that only replayed known counterexamples, and so has no statistics.
`interrupted_outcome` says only why the work stopped. `method` is the `--method` to report, where `QUICK` accepts a
counterexample that may not be a shortest one.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial

from tidegauge.checker.base.limits import LimitReached, reason_of
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.text import listed
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict, blame_stop
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.diagnostics import InductionFailed
from tidegauge.checker.core.result.account import Account
from tidegauge.checker.core.result.exercise import with_exercise, with_thresholds
from tidegauge.checker.core.result.outcome import Exercise, InvariantOutcome, Outcome, unfinished
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.methods.action_coverage import ActionCoverage
from tidegauge.checker.methods.undecided import describe_searches
from tidegauge.checker.options import QUICK
from tidegauge.model.language.expr import FALSE, TRUE
from tidegauge.model.language.protocol import LivenessProperty, Predicate, Protocol
from tidegauge.model.language.staging.step_invariants import StepInvariant


def summarise_check(check: BoundedCheck, method: str, thresholds: Mapping[str, Exercise]) -> Outcome:
    """Return the verdicts, search statistics and vacuity warnings, with these unreached thresholds by property.

    If a search has met a model error, such as a value out of range, raise it, unless there is a counterexample too.
    """
    outcome = _summarise_exploration(check)
    witness_traces = _collect_witness_traces(check, has_seen_all_states=outcome.explored.complete)
    outcome = replace(
        outcome,
        invariants=tuple(map(check.verdict, check.properties)),
        witnesses=_trace_lengths(witness_traces),
        reached=tuple(filter(None, witness_traces.values())),
        never_written=_find_unwritten_variables(check.protocol),
        cannot_fail=tuple(prop.name for prop in check.properties if _is_trivially_true(prop)),
        method=method,
        _account=_relevant_notes(check),
    )
    if not (check.violated_invariants or check.is_refuted_elsewhere or check.limit):
        outcome = replace(outcome, fault=check.model_error)
    if check.needs_shortest:
        outcome = _demote_non_shortest(outcome)
    if not outcome.explored.complete:  # a complete search has already listed the dead actions
        coverage = check.compute_once(ActionCoverage)
        # Dead actions are proved never to run, covered actions were seen to be enabled, and the rest are unknown.
        outcome = replace(outcome, never_enabled=coverage.dead, _seen=coverage.covered, _unseen=coverage.uncovered)
    # Add whether runs have reached the situations that each invariant is about.
    outcome = with_exercise(outcome, check.protocol, check.with_coverage_goals)
    outcome = with_thresholds(outcome, thresholds)
    # If the checker has chosen the bounds, the report must show those, and not the bounds in the user's file.
    if check.scope.is_chosen:
        outcome = replace(outcome, _spec=check.spec)
    return outcome._with_findings(*check.caveats).or_fault()


def _collect_witness_traces(check: BoundedCheck, has_seen_all_states: bool) -> dict[str, Trace | None]:
    """Return a trace, or None, for each witness.

    If a limit or an early violation ended the check before it looked for them, list none, rather than all as unreached.
    """
    if not has_seen_all_states and (check.limit or (not check.final_search and check.violated_invariants)):
        return {}
    return {witness.name: check.trace_to(witness) for witness in check.with_coverage_goals.witnesses}


def _trace_lengths(traces: Mapping[str, Trace | None]) -> dict[str, int | None]:
    return {name: len(trace.steps) if trace else None for name, trace in traces.items()}


def _relevant_notes(check: BoundedCheck) -> Account:
    """Return the notes for the report, without those on a failed proof if a later result has made them irrelevant."""
    # The failed proof is of no interest if nothing is left to prove, or if there is a real counterexample at these or
    # other bounds.
    if not check.invariants_to_prove or check.violated_invariants or check.is_refuted_elsewhere:
        # The `counterexample` of the notes is a counterexample to induction, which may be unreachable.
        return replace(check.notes, failure="", counterexample=None, ruled_out=None)
    has_failed_proof = check.has_model_error or check.latest(InductionFailed) is not None
    searched = describe_searches(check) if check.edits else ()
    return replace(check.notes, has_failed_proof=has_failed_proof, searched=searched)


def _demote_non_shortest(outcome: Outcome) -> Outcome:
    """Change `violated` to `inconclusive` wherever a shorter trace may exist, for commands that compare lengths."""
    # A trace that `quick` has found was sampled or replayed, and a shorter one may exist.
    not_shortest = [verdict.name for verdict in outcome.invariants if verdict.method == QUICK]
    if not not_shortest:
        return outcome
    inconclusive = partial(InvariantOutcome, verdict=Verdict.INCONCLUSIVE, remark="no shortest counterexample found")
    invariants = (
        inconclusive(verdict.name) if verdict.name in not_shortest else verdict for verdict in outcome.invariants
    )
    advice = f"`tidegauge check --method quick` finds a counterexample to {listed(not_shortest)}, but no shortest one."
    return replace(outcome, invariants=tuple(invariants), _advice=advice)


def _summarise_exploration(check: BoundedCheck) -> Outcome:
    """Return an outcome without verdicts, which says how many states were explored and how the check ended.

    A check begins with a `short_search` for shallow bugs, tries proofs, and leaves the rest to a `final_search`. It can
    end in the six ways below. Where there are no counts to show, `unfinished` makes an outcome with zero states.
    """
    phase_seconds = check.clock.seconds
    # 1. A limit came after the final search had seen every state, as during the test for thresholds.
    if check.limit and check.final_search and check.final_search.explored.complete:
        return _stop_after_search(check, replace(check.final_search, phases=phase_seconds), reason_of(check.limit))
    # 2. A limit came at any other time.
    if check.limit:
        return interrupted_outcome(property_names=(), interruption=check.limit, clock=check.clock)
    # 3. The final search ran, and has its own reason for stopping.
    if check.final_search:
        return replace(check.final_search, phases=phase_seconds)
    if not check.violated_invariants:
        # 4. A related check, such as one at larger bounds, found a violation, so this one was abandoned.
        if check.is_refuted_elsewhere and check.undecided_invariants:
            return unfinished(invariants=(), why=Stopped.REFUTED, phases=phase_seconds)
        # 5. Proofs left nothing to search for.
        return unfinished(invariants=(), why=Stopped.SETTLED, phases=phase_seconds)
    # 6. The first violation ended the check. Show the short search's states, without its counts for each action.
    # Those cover only the first few steps, and may be 0 for an action that the counterexample takes.
    statistics = check.short_search.statistics if check.short_search else unfinished((), Stopped.FIRST_FOUND)
    explored = replace(statistics.explored, stopped=Stopped.FIRST_FOUND, steps_taken={})
    return replace(statistics, explored=explored, phases=phase_seconds)


def _stop_after_search(check: BoundedCheck, searched: Outcome, stopped: Stopped) -> Outcome:
    """Keep the counts of a complete search, in an outcome that Ctrl-C or a limit has since made inconclusive.

    A plain `tidegauge check`, at bounds that the user gave, announces its verdicts early and calls the search complete.
    Elsewhere the search itself is marked as stopped, so that it is not taken for a final answer. The gate, for example,
    confirms that an action never runs on the strength of `explored.complete` alone.
    """
    has_queries = check.spec and check.spec.queries  # `--reach` or `--never`
    is_plain_check = check.command.replays_last and not (has_queries or check.scope.is_chosen)
    if not is_plain_check:
        return replace(searched, explored=replace(searched.explored, stopped=stopped))
    gap = "The search is complete, but the check did not finish"
    return searched.with_reason(blame_stop(ReasonKind.REQUEST, gap, stopped))


def interrupted_outcome(property_names: Sequence[str], interruption: KeyboardInterrupt, clock: Clock) -> Outcome:
    """Return the outcome in which a limit or Ctrl-C has left these properties open."""
    limit = interruption if isinstance(interruption, LimitReached) else LimitReached(Stopped.INTERRUPTED)
    outcome = unfinished(property_names, limit.stopped, clock.seconds)
    if not limit.circumstances:
        return outcome
    brief = f"It stopped{limit.circumstances}."
    return outcome.with_reason(InconclusiveReason(ReasonKind.SEARCH, limit.sentence, limit.stopped, brief))


def _is_trivially_true(predicate: Predicate) -> bool:
    """Return whether the property has simplified to a constant, so that it holds whatever the actions do."""
    if isinstance(predicate, StepInvariant):
        return predicate.relation.expr is TRUE
    if isinstance(predicate, LivenessProperty):
        if predicate.further:  # it is a conjunction of several properties
            return all(map(_is_trivially_true, predicate.conjuncts))
        # "P leads to Q" holds trivially if its premise P is never true.
        if predicate.premise is not None and predicate.premise.expr is FALSE:
            return True
    return predicate.expr is TRUE


def _find_unwritten_variables(protocol: Protocol) -> tuple[str, ...]:
    """Return the variables that could have another value, although no step and no initial state gives them one."""
    varying_cells = {update.cell for step in protocol.steps for update in step.updates}
    for cell in protocol.cells:
        if len({state[cell.number] for state in protocol.initial}) > 1:
            varying_cells.add(cell.number)
    # A variable is stored in scalar cells, whose paths begin with its name, as in `replicas[A].log[0]`.
    could_vary = {cell.path.names[0] for cell in protocol.cells if cell.domain.size > 1}
    do_vary = {protocol.cells[number].path.names[0] for number in varying_cells}
    return tuple(name for name in protocol.variables if name in could_vary - do_vary)


def build_replayed_outcome(check: BoundedCheck, method: str) -> Outcome:
    """Return the outcome of a check that was given a counterexample for each invariant, and has explored nothing."""
    protocol = check.protocol
    if check.limit:
        return interrupted_outcome(protocol.invariant_names, check.limit, check.clock)
    # A spec may declare that some actions are never enabled. Report which of them the traces took anyway, for the gate
    # to judge. Only `tidegauge overview` passes another method than `QUICK`, and it does not judge that list.
    declared_dead: Sequence[str] = ()
    if check.spec and method == QUICK:
        declared_dead = check.spec.never_enabled
    return replace(
        unfinished((), Stopped.SETTLED),
        invariants=tuple(map(check.verdict, protocol.invariants)),
        witnesses=_trace_lengths({witness.name: check.trace_to(witness) for witness in protocol.witnesses}),
        method=method,
        _seen=tuple(name for name in declared_dead if name in check.covered_actions),
        _unseen=tuple(name for name in declared_dead if name not in check.covered_actions),
        _account=check.notes,
    )
