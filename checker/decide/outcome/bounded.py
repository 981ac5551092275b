"""Gives the outcome of a check at fixed bounds that may pass.

Suppose that a user's model keeps `Durability`, but its new branch `if offset > 4000` cannot run with logs of two
records. The outcome says `holds`, and warns of that threshold.
"""

from __future__ import annotations

from collections.abc import Callable, Collection

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.core.result.outcome import Exercise, Outcome
from tidegauge.checker.methods.bounded_outcome import summarise_check
from tidegauge.checker.review.thresholds.comparisons import out_of_reach


def build_bounded_outcome(
    check: BoundedCheck, method: str, limiting_bounds: Collection[str] | None = None, *, always_announces: bool = False
) -> Outcome:
    """Return what `summarise_check` does, after a test of the thresholds in the user's code.

    A verdict is "not exercised" if one of the `limiting_bounds` keeps a comparison such as `offset > 5` from being
    true. None means all bounds. That test can be slow, so an announced check shows its verdicts first. With
    `always_announces`, so does a check that was silent during its plan.
    """
    announce = check.show_new_verdicts if always_announces else check.announce
    thresholds = _find_unreached_thresholds(check, limiting_bounds, announce)  # first, since it may set `check.limit`
    return summarise_check(check, method, thresholds)


def _find_unreached_thresholds(
    check: BoundedCheck, limiting_bounds: Collection[str] | None, announce: Callable[[], None]
) -> dict[str, Exercise]:
    """If some property holds, return for each a threshold in the user's code that the bounds do not reach."""
    # Only a user's own code is tested, and only for commands that warn of a meaningless pass.
    is_requested = check.has_user_code and check.command.tests_vacuity
    was_interrupted = check.limit or current_results().is_interrupted
    if check.spec is None or not is_requested or was_interrupted:
        return {}
    if any(check.verdict(prop).verdict is Verdict.HOLDS for prop in check.properties):
        try:
            with check.clock.phase("testing thresholds"):
                return out_of_reach(check.spec, limiting_bounds, announce)
        except KeyboardInterrupt as interruption:
            check.limit = interruption
    return {}
