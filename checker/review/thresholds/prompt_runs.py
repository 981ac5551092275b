"""Searches the prompt runs of a design with timers, also with lost messages, lowered numbers and longer logs."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.diagnostics import PromptRunsSearched
from tidegauge.checker.checks.recovery_check import RECOVERY_ERRORS, RecoveryCheck
from tidegauge.checker.checks.rows import Plan, Row
from tidegauge.checker.core.result.finding_kinds import Finding, Requirement, leave_open
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.methods.plans.conditions import unless
from tidegauge.checker.methods.plans.recovery_plans import PROMPT_SEARCH
from tidegauge.checker.methods.prompt_search import LONGEST_TIMER, has_short_timers, has_slow_steps
from tidegauge.checker.review.conditions import (
    has_open_bounds,
    recovery_holds,
    recovery_holds_within_bounds,
)
from tidegauge.checker.review.lowered_runs import report_lowered_run
from tidegauge.checker.review.scopes import spec_above_edited_constants
from tidegauge.checker.spec.lowered_bounds import describe_readings
from tidegauge.model.language.recovery import RECOVERABILITY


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
        problem = f"Prompt runs are not searched, since a timer can count more than {LONGEST_TIMER} ticks."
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


def has_prompt_runs(conclusion: Conclusion) -> bool:
    return conclusion.recovery is not None and has_slow_steps(conclusion.recovery)


PROMPT_VERSIONS: Final = Row("prompt versions", search_each_version, when=[has_prompt_runs], plan=PROMPT_SEARCH)
# A proof for all sizes does not cover the prompt runs of longer logs.
LONGER_PROMPT_RUNS: Final = Row(
    "longer prompt runs",
    search_longer_logs,
    when=[recovery_holds, unless(recovery_holds_within_bounds), has_prompt_runs, has_open_bounds],
    plan=PROMPT_SEARCH,
)
