"""Searches for a state from which no prompt run recovers. Such a state is stuck, whatever a proof of recovery says.

The proof asks only whether some run recovers, which may be one in which a timeout fails to fire when it is due.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker.base.cache import code_hash, key_of
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.core.result.evidence.verdict import Evidence
from tidegauge.checker.core.result.finding_kinds import Finding, Requirement, leave_open
from tidegauge.checker.core.trace import Trace
from tidegauge.checker.decide.checks.conclusion import Conclusion
from tidegauge.checker.decide.checks.diagnostics import PromptRunsSearched
from tidegauge.checker.decide.checks.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.decide.checks.rows import Plan
from tidegauge.checker.decide.methods.findings.stuck_states import spec_above_edited_constants
from tidegauge.checker.decide.methods.recovery import reproduce_within_bounds
from tidegauge.checker.decide.outcome.lowered_runs import report_lowered_run
from tidegauge.checker.decide.store import recall, remember
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.spec.lowered_bounds import describe_readings
from tidegauge.model.language.recovery import RECOVERABILITY, recovery_of

#: The random runs let time pass only a few times as often as this.
_LONGEST_TIMER: Final = 16


def has_slow_steps(check: RecoveryCheck) -> bool:
    """Time passes, or a call can time out."""
    return check.spec._is_machine and bool(recovery_of(check.base_check.protocol).prompt_clauses)


def has_short_timers(check: RecoveryCheck) -> bool:
    return _measure_longest_timer(check) <= _LONGEST_TIMER


def _measure_longest_timer(check: RecoveryCheck) -> int:
    """Return the most ticks that a variable can count which an action of `Time` assigns."""
    protocol = check.base_check.protocol
    slow_steps = (protocol.steps[number] for number in recovery_of(protocol).prompt_clauses[0].slow_steps)
    ticks = (step for step in slow_steps if not protocol.action_named[step.action]._is_derived)
    timers = (protocol.cells[update.cell] for step in ticks for update in step.updates)
    return max((len(timer.domain.codes()) - 1 for timer in timers), default=0)


def search_samples(check: RecoveryCheck) -> Iterator[Evidence | PromptRunsSearched]:
    """Search with an engine of its own, so that a later proof is the same whether or not this search is cached."""
    from tidegauge.checker.heuristics.recovery.engine import RecoveryEngine

    key = key_of(code_hash(__name__), check.protocol_key)
    search = recall(check.options.kept(), key, PromptRunsSearched)
    if search is None:
        try:
            result = RecoveryEngine(check.extended_protocol, check.options, check.clock).search_prompt_runs()
        except RecoveryNotProved as failure:
            search = PromptRunsSearched(str(failure))
        else:
            if isinstance(result, Trace):
                yield from reproduce_within_bounds(check, result)
                return
            search = PromptRunsSearched("" if result else "too many runs were slow to recover")
        remember(check.options.kept(), key, search)
    yield search


def search_each_version(conclusion: Conclusion, plan: Plan) -> Iterator[Finding | PromptRunsSearched]:
    """Search the design, also with lost messages, and its lowered copy. The later rows report a stuck state."""
    recovery = conclusion.recovery
    assert recovery is not None
    is_searchable = has_short_timers(recovery)
    if is_searchable:
        for check in filter(None, (recovery, recovery.lossy_check)):
            search = _run_search(check, plan)
            if check.is_refuted:
                return
            yield from _report_search(search)
            if search.gap:
                return
    spec = (recovery.lossy_check or recovery).spec
    bounds = get_edits(spec).choose_lowered_bounds()
    if is_searchable and not bounds:
        return
    lowered_spec = spec._resized(bounds)
    lowered = RecoveryCheck(
        spec_above_edited_constants(lowered_spec) or lowered_spec, conclusion.options, conclusion.clock
    )
    if bounds and has_short_timers(lowered):
        search = _run_search(lowered, plan)
        if lowered.is_refuted:
            trace = lowered.verdict_or_raise().trace
            assert trace is not None
            yield report_lowered_run(spec, trace, conclusion.clock.observer)
        else:
            yield from _report_search(replace(search, readings=describe_readings(bounds)))
    elif not is_searchable:
        problem = f"Prompt runs are not searched, since a timer can count more than {_LONGEST_TIMER} ticks."
        yield leave_open([Requirement.THRESHOLDS], RECOVERABILITY, problem, advice="Make its range smaller")
        yield PromptRunsSearched("a timer is too long")


def search_longer_logs(conclusion: Conclusion, plan: Plan) -> Iterator[Finding | PromptRunsSearched]:
    """Search logs that reach the edit's numbers, as far as a search can afford."""
    assert conclusion.recovery is not None
    spec = spec_above_edited_constants(conclusion.spec)
    if spec and has_short_timers(conclusion.recovery):
        check = RecoveryCheck(spec, conclusion.options, conclusion.clock)
        search = _run_search(check, plan)
        if check.is_refuted:
            conclusion.record_recovery(check.verdict_or_raise())
        else:
            yield from _report_search(search)


def _run_search(check: RecoveryCheck, plan: Plan) -> PromptRunsSearched:
    try:
        check.run_plan(plan).verdict_or_raise()
    except RECOVERY_ERRORS as error:
        return PromptRunsSearched(str(error).rstrip("."))
    search = check.latest(PromptRunsSearched) or PromptRunsSearched("a stuck state was not confirmed")
    return replace(search, records=check.spec.all_bounds()["records"])


def _report_search(search: PromptRunsSearched) -> Iterator[Finding | PromptRunsSearched]:
    yield search
    if search.gap:
        problem = f"The search of prompt runs gave up, since {search.gap}."
        advice = "See whether a timeout is shorter than the work that it waits for"
        yield leave_open([Requirement.THRESHOLDS], RECOVERABILITY, problem, advice=advice)
