"""Says which work each requirement of a machine's pass needs, and records those whose work is done.

A requirement is open until `record_finished` has closed it. That does not ask the plans what they meant to run, so a
row that a plan lacks or skips by mistake keeps the design from passing. This code is trusted.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.rows import Condition, Plan, Row
from tidegauge.checker.core.result.finding_kinds import COMPARED_REQUIREMENTS, Finding, FindingKind, Requirement
from tidegauge.checker.core.result.meaning import is_for_all_sizes, is_for_any_cluster
from tidegauge.checker.methods.plans.conditions import unless
from tidegauge.checker.review.clusters import stuck_states
from tidegauge.checker.review.comparison import fixed_bounds
from tidegauge.checker.review.conditions import (
    has_good_verdict,
    has_open_bounds,
    is_machine,
    needs_harsher_versions,
    recovery_holds,
    recovery_holds_within_bounds,
)
from tidegauge.checker.review.disk import blocked_crash
from tidegauge.checker.review.network import lost_messages, waiting_calls
from tidegauge.checker.review.properties import bounded_verdicts, unstable
from tidegauge.checker.review.shortcuts import erasure_checks, undone
from tidegauge.checker.review.thresholds import longer_logs, prompt_runs, recovery_thresholds

#: Methods of the last two phases, each with the requirements that need it, and the conditions under which they do.
_WORK: Final[Sequence[tuple[object, Sequence[Requirement], Sequence[Condition]]]] = (
    (fixed_bounds.compare_with_original, COMPARED_REQUIREMENTS, []),
    (fixed_bounds.compare_at_larger_bounds, COMPARED_REQUIREMENTS, [fixed_bounds.holds_beyond_shown_bounds]),
    (erasure_checks.check_shortcuts, [Requirement.SHORTCUTS], []),
    (blocked_crash.search_for_blocked_crash, [Requirement.DISK], [blocked_crash.crash_reads_new_variable]),
    (
        lost_messages.check_at_base_bounds,
        [Requirement.NETWORK],
        [recovery_holds, lost_messages.assumes_reliable_messages],
    ),
    (
        lost_messages.search_longer_logs,
        [Requirement.NETWORK],
        [
            recovery_holds,
            lost_messages.assumes_reliable_messages,
            has_open_bounds,
            unless(lost_messages.is_settled_with_lost_messages),
        ],
    ),
    (undone.check_without_shortcuts, [Requirement.NETWORK], [needs_harsher_versions, undone.limits_messages]),
    (undone.check_without_shortcuts, [Requirement.SHORTCUTS], [needs_harsher_versions]),
    (unstable.find_disturbing_steps, [Requirement.PROPERTIES], [needs_harsher_versions, recovery_holds]),
    (
        stuck_states.search_other_clusters,
        [Requirement.CLUSTERS],
        [needs_harsher_versions, recovery_holds, stuck_states.asks_for_any_cluster],
    ),
    (longer_logs.search_longer_logs, [Requirement.THRESHOLDS], [recovery_holds_within_bounds, has_open_bounds]),
    (prompt_runs.search_each_version, [Requirement.THRESHOLDS], [recovery_holds, prompt_runs.has_prompt_runs]),
    (
        prompt_runs.search_longer_logs,
        [Requirement.THRESHOLDS],
        [recovery_holds, unless(recovery_holds_within_bounds), prompt_runs.has_prompt_runs, has_open_bounds],
    ),
    (recovery_thresholds.check_thresholds, [Requirement.THRESHOLDS], [recovery_holds]),
    (bounded_verdicts.mark_bounded_verdicts, [Requirement.PROPERTIES], [bounded_verdicts.needs_accepted_bounds]),
    (waiting_calls.search_with_more_calls, [Requirement.NETWORK], [waiting_calls.needs_more_calls]),
)


def record_finished(conclusion: Conclusion) -> Iterator[Finding]:
    """Yield a mark for each requirement whose work is done. The findings of that work may still leave it open."""
    outcome = conclusion.build_outcome()
    scopes = [prop._bounds for prop in outcome.invariants if not prop.is_about_runs]
    # The first phase has done its part for a requirement if it has said how.
    unfinished = {*COMPARED_REQUIREMENTS} if any(map(is_for_all_sizes, scopes)) else set()
    if not (scopes and all(map(is_for_any_cluster, scopes))):
        if stuck_states.asks_for_any_cluster(conclusion):
            unfinished.add(Requirement.CLUSTERS)
        else:
            yield _note_not_asked(Requirement.CLUSTERS, "The question is about one cluster.")
    assert conclusion.main_outcome is not None
    unfinished -= {
        finding.name for finding in conclusion.main_outcome._search_findings if finding.kind is FindingKind.CHECKED
    }
    if undone.limits_messages(conclusion) and not needs_harsher_versions(conclusion):
        yield _note_not_asked(Requirement.NETWORK, "The question is about this limit on messages.")
    for method, requirements, conditions in _WORK:
        if not conclusion.has_run(method) and all(condition(conclusion) for condition in conditions):
            unfinished.update(requirements)
    # A requirement that the list forgets must not count as done.
    finished = {name for _, requirements, _ in _WORK for name in requirements} - unfinished
    yield from (Finding(FindingKind.FINISHED, "", name) for name in Requirement if name in finished)


def _note_not_asked(requirement: Requirement, text: str) -> Finding:
    return Finding(FindingKind.NOT_ASKED, text, requirement, requirements=(requirement,))


REQUIREMENTS: Final[Plan] = [Row("requirements", record_finished, when=[is_machine, has_good_verdict])]
