"""The check of a spec, for every command."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker._base.cache import IN_USE
from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.notes import tell_decided
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind
from tidegauge.checker._core.restrictions.design import COMPARING
from tidegauge.checker._core.results.outcome import Outcome
from tidegauge.checker._decide.driver import run_groups
from tidegauge.checker._decide.known import KNOWN, Known
from tidegauge.checker._decide.methods.findings.unused_runs import with_unused_runs
from tidegauge.checker._decide.methods.last_counterexample import keep_counterexample
from tidegauge.checker._decide.plans import Command
from tidegauge.checker.options import Options
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.model._internal.seen import saved_meanwhile, snapshot
from tidegauge.model._internal.switches import switched

if TYPE_CHECKING:
    from tidegauge.checker.spec import Spec


@snapshot()
def decided(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    """Check a spec, and finish its outcome so that no report has to stage or solve. Raises what `run.check` raises.

    Wherever Ctrl-C or a limit ends the check, the outcome has what was known by then."""
    so_far = Known()
    with switched(IN_USE, options.kept()), switched(KNOWN, so_far):
        try:
            for outcome in _outcomes(spec, options, observer, command):
                so_far.outcome = outcome
                if so_far.is_interrupted or outcome.was_interrupted:
                    raise KeyboardInterrupt
        except KeyboardInterrupt as interruption:
            outcome = so_far.result(spec, reason_of(interruption))
        return unless_saved(spec, outcome)


def _outcomes(spec: Spec, options: Options, observer: Observer, command: Command) -> Iterator[Outcome]:
    """Yield the outcome of the properties, and then again after each further piece of work."""
    clock = options.clock(observer)
    outcome = run_groups(spec, options, clock, command)
    yield outcome
    if command.replays_last:
        keep_counterexample(spec, options, outcome)
    if command.tests_vacuity and traits_of(spec.protocol_source).edits():
        from tidegauge.checker._decide.methods.findings.world import with_world

        outcome = with_world(spec, outcome, options, clock)
        yield outcome
    if command.stalls:
        from tidegauge.checker._decide.methods.findings.stalls import with_look

        outcome = with_look(spec, outcome, options, clock, command.stalls)
        yield outcome
    if spec.code:  # to compare that with Kafka's may take longer than a stopped process is given
        tell_decided(observer, outcome)
    outcome = with_unused_runs(spec, outcome, options, clock)
    if command.tests_vacuity:
        if spec.code:
            observer.phase(COMPARING)
        outcome = replace(outcome, _found=outcome._about(spec))
    yield outcome
    if command.finds_threats:
        from tidegauge.checker._decide.analyses.threats import with_threats

        outcome = with_threats(spec, outcome, options, observer)
        yield outcome
    if command.finds_endings:
        from tidegauge.checker._decide.analyses.endings import with_endings

        yield with_endings(outcome, options, observer)


def unless_saved(spec: Spec, outcome: Outcome) -> Outcome:
    """Leave an outcome open if it is about a version of a file that is gone."""
    saved = saved_meanwhile(spec.files)
    reason = InconclusiveReason(ReasonKind.REQUEST, f"{saved}; check again.")
    return outcome.with_reason(reason) if saved and reason not in outcome.reservations else outcome
