"""The order of the rows of the review. Each row is defined beside its method, and adds its results to a `Conclusion`.

This file is not trusted. A requirement whose row is missing here stays open, by the list in `requirements.py`.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker.checks.rows import Block, Plan
from tidegauge.checker.review.clusters.stuck_states import STUCK_CLUSTERS
from tidegauge.checker.review.code.unused_runs import UNUSED_RUNS
from tidegauge.checker.review.comparison.dismissals import DISMISSALS
from tidegauge.checker.review.comparison.examples import EXAMPLES
from tidegauge.checker.review.comparison.fixed_bounds import COMPARISON, COMPARISON_AT_VERDICT_BOUNDS
from tidegauge.checker.review.conditions import has_good_verdict, is_machine, needs_harsher_versions, tests_vacuity
from tidegauge.checker.review.disk.blocked_crash import BLOCKED_CRASH
from tidegauge.checker.review.network.lost_messages import AFTER_LOSSES, LONGER_LOGS_WITH_LOSSES
from tidegauge.checker.review.network.waiting_calls import MORE_CALLS
from tidegauge.checker.review.properties.bounded_verdicts import CHOSEN_BOUNDS
from tidegauge.checker.review.properties.unselected_recovery import UNASKED_STALL_SEARCH
from tidegauge.checker.review.properties.unstable import STABILITY
from tidegauge.checker.review.shortcuts.erasure_checks import SHORTCUTS
from tidegauge.checker.review.shortcuts.undone import WITHOUT_SHORTCUTS
from tidegauge.checker.review.thresholds.longer_logs import LONGER_LOGS
from tidegauge.checker.review.thresholds.prompt_runs import LONGER_PROMPT_RUNS
from tidegauge.checker.review.thresholds.recovery_thresholds import RECOVERY_THRESHOLDS

#: Ends the second phase. If `Recoverability` holds, is that due only to short logs or reliable messages?
AFTER_RECOVERY: Final[Plan] = [
    LONGER_LOGS,
    LONGER_PROMPT_RUNS,
    AFTER_LOSSES,
    LONGER_LOGS_WITH_LOSSES,
    RECOVERY_THRESHOLDS,
]

#: A worker may rehearse these rows, so `decide/ahead.py` lists all that they read of earlier results.
HARSHER_VERSIONS: Final = Block(
    [WITHOUT_SHORTCUTS, STUCK_CLUSTERS, STABILITY], when=[tests_vacuity, needs_harsher_versions]
)

#: The rows that can overturn a proof of the invariants, which `certify` runs too.
REFUTATIONS: Final[Plan] = [Block([WITHOUT_SHORTCUTS], when=[needs_harsher_versions]), MORE_CALLS]

#: The third phase.
FINDINGS: Final[Plan] = [
    HARSHER_VERSIONS,
    MORE_CALLS,
    Block([BLOCKED_CRASH, COMPARISON_AT_VERDICT_BOUNDS], when=[tests_vacuity, is_machine, has_good_verdict]),
    UNASKED_STALL_SEARCH,
    UNUSED_RUNS,
    COMPARISON,
    DISMISSALS,
    SHORTCUTS,
    CHOSEN_BOUNDS,
    EXAMPLES,
]
