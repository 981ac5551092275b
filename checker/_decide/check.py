"""The check of a spec, for every command."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker._base.cache import IN_USE
from tidegauge.checker._base.notes import tell_decided
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._decide.driver import run_groups
from tidegauge.checker._decide.plans import Command
from tidegauge.checker._decide.unused_runs import with_unused_runs
from tidegauge.checker.options import Options
from tidegauge.model._internal.seen import saved_meanwhile, snapshot
from tidegauge.model._internal.switches import switched

if TYPE_CHECKING:
    from tidegauge.checker.spec import Spec


@snapshot()
def decided(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    """Check a spec, and finish its outcome so that no report has to stage or solve. Raises what `run.check` raises."""
    with switched(IN_USE, options.kept()):
        outcome = run_groups(spec, options, clock := options.clock(observer), command)
        if spec.code:  # to compare that with Kafka's may take longer than a stopped process is given
            tell_decided(observer, outcome)
        outcome = with_unused_runs(spec, outcome, options, clock)
        if command.tests_vacuity:
            outcome = replace(outcome, _found=outcome._about(spec))
        if command.finds_threats:
            from tidegauge.checker._decide.threats import with_threats

            outcome = with_threats(spec, outcome, options, observer)
        if command.finds_endings:
            from tidegauge.checker._decide.endings import with_endings

            outcome = with_endings(outcome, options, observer)
        return unless_saved(spec, outcome)


def unless_saved(spec: Spec, outcome: Outcome) -> Outcome:
    """Leave an outcome open if it is about a version of a file that is gone."""
    saved = saved_meanwhile(spec.files)
    reason = InconclusiveReason(ReasonKind.REQUEST, f"{saved}; check again.")
    return outcome.with_reason(reason) if saved and reason not in outcome.reservations else outcome
