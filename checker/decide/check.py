"""The entry point that checks a spec, for `tidegauge check`, `tidegauge gate`, the pytest plugin and the Python API.

`decided` runs the searches and proofs (`driver.py`), and returns an `Outcome` with a verdict for each property: holds,
violated or inconclusive. The `Command` says what else the caller needs, such as shortest counterexamples. Under
`@snapshot()` each of the user's files is read only once, so the whole check sees one version of the file.
"""

from __future__ import annotations

from contextlib import ExitStack
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker.base.cache import IN_USE
from tidegauge.checker.base.garbage import collect_rarely
from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.notes import tell_plan
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind
from tidegauge.checker.checks.checklist import CAVEATS_TITLE
from tidegauge.checker.checks.command import EXACT, Command
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.partial_results import PARTIAL_RESULTS, PartialResults, current_results
from tidegauge.checker.core.result.outcome import Outcome
from tidegauge.checker.decide.driver import allow_workers, decide_properties, find_caveats, prepare_conclusion
from tidegauge.checker.decide.policy import check_policy, is_policy_spec
from tidegauge.checker.methods.last_counterexample import save_counterexample
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.review.comparison.design import collect_findings
from tidegauge.model.internal.seen import saved_meanwhile, snapshot
from tidegauge.model.internal.switches import switched

if TYPE_CHECKING:
    from tidegauge.checker.spec import Spec


@collect_rarely()
@snapshot()
def decided(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    """Check a spec, and return an outcome that a report can print without further solving. Raises as `run.check` does.

    If Ctrl-C or a resource limit ends the check, the outcome has the verdicts that were known by then.
    """
    if is_policy_spec(spec):
        with switched(IN_USE, options.kept()):
            return unless_saved(spec, check_policy(spec, options, observer, command, _run_phases))
    return _run_phases(spec, options, observer, command)


def decide_exactly(spec: Spec, options: Options = DEFAULTS, observer: Observer = SILENT) -> Outcome:
    """Find shortest counterexamples at the spec's own bounds, for a command that asks a question and gives no pass."""
    return decided(spec, options, observer, EXACT)


def _run_phases(spec: Spec, options: Options, observer: Observer, command: Command) -> Outcome:
    # This exists before any slow work, so that there is always an outcome to report.
    conclusion = Conclusion(spec, options, options.clock(observer), command, is_announced=True)
    # Set two context variables for the duration of the check: its cache, and a fresh record of partial results.
    with switched(IN_USE, options.kept()), switched(PARTIAL_RESULTS, PartialResults()):
        try:
            with ExitStack() as workers:
                conclusion = prepare_conclusion(conclusion)
                allow_workers(conclusion, workers)
                decide_properties(conclusion)
                tell_plan(observer, f"… {CAVEATS_TITLE}")
                find_caveats(conclusion)
            tell_plan(observer, "")
            # The next check replays this counterexample first, to see whether an edit has fixed it.
            if command.replays_last:
                save_counterexample(spec, options, conclusion.build_outcome())
            # A phase catches Ctrl-C to keep its evidence. Raise it again here, so that no optional analysis starts.
            if current_results().is_interrupted:
                raise KeyboardInterrupt
            outcome = _add_missing_findings(conclusion, _run_optional_analyses(conclusion))
        except KeyboardInterrupt as interruption:  # a resource limit is raised as a subclass of this
            conclusion.limit = interruption
            outcome = _add_missing_findings(conclusion, conclusion.build_outcome())
        return unless_saved(spec, outcome)


def _add_missing_findings(conclusion: Conclusion, outcome: Outcome) -> Outcome:
    """The report needs the findings about the code even if a limit has ended the check before it collected them."""
    if conclusion.limit is None or outcome._code_findings:
        return outcome
    findings = collect_findings(outcome._spec or conclusion.spec, reason_of(conclusion.limit))
    return replace(outcome, _code_findings=findings)


def _run_optional_analyses(conclusion: Conclusion) -> Outcome:
    """Return the outcome, with the results of `--threats` and `--all` if the command asks for them."""
    outcome = conclusion.build_outcome()
    if conclusion.command.finds_threats:
        from tidegauge.checker.decide.analyses.threats import with_threats

        outcome = with_threats(conclusion.spec, outcome, conclusion.options, conclusion.clock.observer)
    if conclusion.command.finds_endings and not outcome.was_interrupted:
        from tidegauge.checker.decide.analyses.endings import with_endings

        outcome = with_endings(outcome, conclusion.options, conclusion.clock.observer)
    return outcome


def unless_saved(spec: Spec, outcome: Outcome) -> Outcome:
    """Return the outcome, made inconclusive if one of the spec's files was saved during the check."""
    change_message = saved_meanwhile(spec.files)
    reason = InconclusiveReason(ReasonKind.REQUEST, f"{change_message}; check again.")
    return outcome.with_reason(reason) if change_message and reason not in outcome.reservations else outcome
