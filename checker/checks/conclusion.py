"""Collects the results of all phases of a check, and merges them into the `Outcome` that the user sees.

Suppose that a user has edited a model, and selects the invariant `Durability` and the property `Recoverability`. The
latter needs another kind of proof, so there are three phases:

1. The first checks a copy of the spec without `Recoverability`. It proves `Durability`, for `finish_main_phase`.
2. The second decides `Recoverability`, for `record_recovery`.
3. The third yields caveats, such as that the edit blocks an election.

`build_outcome` works at any point. After Ctrl-C in the second phase, the report still says that `Durability` holds,
but the check as a whole is inconclusive.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Final

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Verdict, blame_stop
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.diagnostics import (
    CodeCompared,
    PromptRunsSearched,
    RecoveryModelError,
    UnreachedThresholds,
)
from tidegauge.checker.checks.group import Group
from tidegauge.checker.checks.lowered_verdicts import judge_lowered_runs
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.core.result.exercise import with_thresholds
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.outcome import SKIPPED, InvariantOutcome, Outcome
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import InternalError
from tidegauge.model.language.recovery import RECOVERABILITY

NOT_CHECKED: Final = InvariantOutcome(RECOVERABILITY, Verdict.INCONCLUSIVE, is_about_runs=True, remark=SKIPPED)


@dataclass
class Conclusion(Group):
    """The parts of an outcome, and the check on which the plans of the last two phases run."""

    spec: Spec
    options: Options
    clock: Clock
    command: Command
    #: The running check of `Recoverability`, which the phases share. None unless the spec selects that property.
    recovery: RecoveryCheck | None = field(default=None, kw_only=True)
    #: The outcome of every property but `Recoverability`. None until the first phase has ended.
    main_outcome: Outcome | None = field(default=None, init=False)
    #: Whether the check aimed at a proof for all sizes, however far it got.
    tried_all_sizes: bool = field(default=False, init=False)
    _recovery_verdict: InvariantOutcome | None = field(default=None, init=False)
    _inconclusive_reasons: list[InconclusiveReason] = field(default_factory=list, init=False)

    def finish_main_phase(self, outcome: Outcome, tried_all_sizes: bool) -> None:
        """Take the outcome of the first phase, and whatever that phase has shown of `Recoverability` on the way."""
        self.main_outcome = outcome
        self.tried_all_sizes = tried_all_sizes
        recovery = self.recovery
        if recovery and recovery.is_refuted:
            # Report the recovery check's notes, which say how the stuck state was found.
            self.main_outcome = replace(outcome, _account=recovery.base_check.notes)
            self.record_recovery(recovery.verdict_or_raise())
        elif recovery:
            self.record_recovery(recovery.proof or NOT_CHECKED)

    def overturn_invariants(self, violation: Outcome) -> None:
        """Report a later search's counterexample. The properties that this search left out keep their verdicts."""
        assert self.main_outcome is not None
        searched_names = {verdict.name for verdict in violation.invariants}
        other_verdicts = (verdict for verdict in self.main_outcome.invariants if verdict.name not in searched_names)
        self.main_outcome = replace(violation, invariants=(*violation.invariants, *other_verdicts))

    def record_recovery(self, verdict: InvariantOutcome, *inconclusive_reasons: InconclusiveReason) -> None:
        """Replace the verdict on `Recoverability`. Raises `InternalError` if that would lose a violation.

        A stuck state in longer logs overturns a proof for short logs, but no proof undoes a stuck state. Nor may an
        inconclusive verdict, since a pass could then replace that.
        """
        was_violated = self._recovery_verdict and self._recovery_verdict.verdict is Verdict.VIOLATED
        if was_violated and verdict.verdict is not Verdict.VIOLATED:
            raise InternalError(f"a later verdict would hide a violation of {RECOVERABILITY}")
        self._recovery_verdict = verdict
        self._inconclusive_reasons += inconclusive_reasons

    @cached_property
    def machine_check(self) -> MachineCheck:
        """A machine's check on which no plan runs. It only supplies the sizes that the edit needs."""
        spec = self.spec.window()
        settings = self.options, self.clock, self.command
        return MachineCheck(spec, spec.invariants, *settings, base_check=BoundedCheck.from_spec(spec, *settings))

    @property
    def recovery_verdict(self) -> InvariantOutcome | None:
        return self._recovery_verdict

    @property
    def findings(self) -> Findings | None:
        """The result of the comparison with the shipped rules, or None before that comparison."""
        comparison = self.latest(CodeCompared)
        return comparison.findings if comparison else None

    @property
    def is_refuted(self) -> bool:
        return False  # so that the search for warnings runs after a counterexample too

    def get_interim_verdicts(self) -> tuple[InvariantOutcome, ...]:
        """Return the verdicts to print ahead of the report. The only one that later phases add is on recovery."""
        if self.recovery_verdict is None:
            return ()
        return self.build_outcome().invariants

    def build_outcome(self) -> Outcome:
        """Build the outcome of what is known now."""
        # If the check was interrupted before it had a main outcome, use the verdicts that were recorded on the way.
        main_outcome = self.main_outcome or current_results().build_outcome(
            self.spec, reason_of(self.limit or KeyboardInterrupt())
        )
        added_reasons = (*main_outcome.reservations, *self._inconclusive_reasons)
        caveats = (*main_outcome._search_findings, *self.caveats)
        if self.recovery:
            caveats += self.recovery.caveats
        model_error = self.latest(RecoveryModelError)
        outcome = replace(
            self._add_recovery_verdict(main_outcome),
            fault=model_error.error if model_error else main_outcome.fault,
            reservations=added_reasons,
            _search_findings=caveats,
            _code_findings=self.findings,
            _tried_all_sizes=self.tried_all_sizes,
        )
        if outcome._lowered_traces:
            outcome = judge_lowered_runs(outcome)
        return outcome if self.limit is None else self._mark_unfinished(outcome, self.limit)

    def _mark_unfinished(self, outcome: Outcome, limit: KeyboardInterrupt) -> Outcome:
        """Add the limit as a reason why the outcome cannot be `holds`, so that CI never reuses it as a pass."""
        stop_reason = reason_of(limit)
        if all(reason.stopped is not stop_reason for reason in outcome.reasons):
            gap = "The check did not finish"
            # `REQUEST` is the kind for unfinished work other than the main search.
            outcome = outcome.with_reason(blame_stop(ReasonKind.REQUEST, gap, stop_reason))
        return outcome

    def _add_recovery_verdict(self, main_outcome: Outcome) -> Outcome:
        """Add the verdict on `Recoverability` to the outcome of the other properties.

        A report describes a single spec. In a check for all sizes, the first phase picks that spec's bounds, say
        logs of 3 records. If only recovery fails, and with logs of 5, the report must show 5 to match its trace.
        """
        recovery_verdict = self.recovery_verdict
        if recovery_verdict is None:
            return main_outcome
        if recovery_verdict.verdict is Verdict.HOLDS and (searches := self.all_of(PromptRunsSearched)):
            recovery_verdict = replace(recovery_verdict, remark=_describe_prompt_searches(searches))
        shown_spec = main_outcome._spec  # None if the report shows the user's spec as it is
        # The first phase's copy lacks `Recoverability` and the verdict that the user expects of it, so put both back.
        if shown_spec:
            names = tuple(dict.fromkeys((*self.spec.invariants, recovery_verdict.name)))
            shown_spec = replace(shown_spec, invariants=names, expect=self.spec.expect)
        if shown_spec and recovery_verdict.trace and not any(invariant.trace for invariant in main_outcome.invariants):
            shown_spec = shown_spec._resized(dict(recovery_verdict.trace.bounds))
        merged_outcome = replace(
            main_outcome,
            invariants=(*main_outcome.invariants, recovery_verdict),
            phases=self.clock.seconds,  # the timings so far, which now include the time spent on recovery
            _spec=shown_spec,
        )
        if thresholds := self.latest(UnreachedThresholds):
            return with_thresholds(merged_outcome, thresholds.by_property)
        return merged_outcome


def _describe_prompt_searches(searches: Sequence[PromptRunsSearched]) -> str:
    """Say what is known of recovery in prompt runs, which is never proved."""
    if gap := next((search.gap for search in searches if search.gap), ""):
        return f"the search of prompt runs gave up, since {gap}"
    records = max((search.records for search in searches if not search.readings), default=0)
    extents = [f"up to {records} records"] if records else []
    extents += (f"with {search.readings}" for search in searches if search.readings)
    return f"prompt runs were only searched, {' and '.join(extents)}"
