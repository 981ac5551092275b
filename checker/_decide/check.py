"""The check of a spec, for every command."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tidegauge.checker._base.cache import IN_USE
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.driver import run_groups
from tidegauge.checker._decide.groups.conclusion import Conclusion
from tidegauge.checker._decide.known import KNOWN, Known, known
from tidegauge.checker._decide.methods.last_counterexample import keep_counterexample
from tidegauge.checker.options import Options
from tidegauge.model._internal.seen import saved_meanwhile, snapshot
from tidegauge.model._internal.switches import switched

if TYPE_CHECKING:
    from tidegauge.checker.spec import Spec


@snapshot()
def decided(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    """Check a spec, and finish its outcome so that no report has to stage or solve. Raises what `run.check` raises.

    Wherever Ctrl-C or a limit ends the check, the outcome has what was known by then."""
    conclusion = Conclusion(spec, options, options.clock(observer), command, is_announced=True)
    # For the time of the check, set the cache in use and a fresh record of the verdicts so far.
    with switched(IN_USE, options.kept()), switched(KNOWN, Known()):
        try:
            run_groups(conclusion)
            if command.replays_last:
                keep_counterexample(spec, options, conclusion.outcome())
            if known().is_interrupted:
                raise KeyboardInterrupt
            outcome = _with_analyses(conclusion)
        except KeyboardInterrupt as interruption:
            conclusion.limit = interruption
            outcome = conclusion.outcome()
        return unless_saved(spec, outcome)


def _with_analyses(conclusion: Conclusion) -> Outcome:
    """Give the outcome with the results of `--threats` and `--all`."""
    outcome = conclusion.outcome()
    if conclusion.command.finds_threats:
        from tidegauge.checker._decide.analyses.threats import with_threats

        outcome = with_threats(conclusion.spec, outcome, conclusion.options, conclusion.clock.observer)
    if conclusion.command.finds_endings and not outcome.was_interrupted:
        from tidegauge.checker._decide.analyses.endings import with_endings

        outcome = with_endings(outcome, conclusion.options, conclusion.clock.observer)
    return outcome


def unless_saved(spec: Spec, outcome: Outcome) -> Outcome:
    """Return the outcome, made inconclusive if one of the spec's files was saved during the check."""
    saved = saved_meanwhile(spec.files)
    reason = InconclusiveReason(ReasonKind.REQUEST, f"{saved}; check again.")
    return outcome.with_reason(reason) if saved and reason not in outcome.reservations else outcome
