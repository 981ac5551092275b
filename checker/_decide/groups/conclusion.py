"""The last group of a check. It collects what follows the verdicts on the invariants, and builds the outcome."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import InconclusiveReason, ReasonKind
from tidegauge.checker._core.restrictions.design import Findings, findings_of
from tidegauge.checker._core.restrictions.difference import Difference
from tidegauge.checker._core.results.exercise import with_thresholds
from tidegauge.checker._core.results.outcome import Exercise, InvariantOutcome, Outcome
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.group import Group
from tidegauge.checker._decide.groups.recovery import RecoveryCheck
from tidegauge.checker._decide.known import known
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat
from tidegauge.model.errors import ModelFault


@dataclass
class Conclusion(Group):
    """The group that collects the parts of an outcome. Methods fill in its fields, and `outcome` joins them."""

    spec: Spec
    options: Options
    clock: Clock
    command: Command
    recovery: RecoveryCheck | None = field(default=None, init=False)
    #: The outcome of every property but `Recoverability`. None until their plans have ended.
    first: Outcome | None = field(default=None, init=False)
    #: Whether their plan was one for all sizes, however far it got.
    is_sizeless: bool = field(default=False, init=False)
    #: The verdict on `Recoverability`, if there is one.
    on_recovery: InvariantOutcome | None = field(default=None, init=False)
    #: The thresholds that the bounds of that verdict do not reach.
    thresholds: dict[str, Exercise] = field(default_factory=dict, init=False)
    fault: ModelFault | None = field(default=None, init=False)
    reasons: list[InconclusiveReason] = field(default_factory=list, init=False)
    notes: list[Caveat | Difference] = field(default_factory=list, init=False)
    #: The spec's own caveats, and how its code differs from the original.
    findings: Findings | None = field(default=None, init=False)

    @property
    def is_refuted(self) -> bool:
        return False  # so that the plan of the findings runs after a counterexample too

    def so_far(self) -> tuple[InvariantOutcome, ...]:
        """Give the verdicts once `Recoverability` has one. If it is not selected, the report follows them soon."""
        if self.on_recovery is None:
            return ()
        return self.outcome().invariants

    def outcome(self) -> Outcome:
        """Build the outcome of what is known now. After a limit it is never `holds`, so no gate reuses it."""
        first = self.first or known().outcome(self.spec, reason_of(self.limit or KeyboardInterrupt()))
        outcome = replace(
            self._with_recovery(first),
            fault=self.fault or first.fault,
            reservations=(*first.reservations, *self.reasons),
            _noted=(*first._noted, *self.notes),
            _found=self.findings,
            _is_sizeless=self.is_sizeless,
        )
        if self.limit is None:
            return outcome
        stopped = reason_of(self.limit)
        if all(each.stopped is not stopped for each in outcome.reasons):
            why = f"The check did not finish: {stopped.text}."
            outcome = outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, why, stopped))
        return replace(outcome, _found=self.findings or findings_of(outcome._spec or self.spec, stopped))

    def _with_recovery(self, first: Outcome) -> Outcome:
        """Add the verdict on `Recoverability` to the outcome of the other properties.

        If it has the only counterexample and the checker has chosen the bounds, the report shows that trace's bounds.
        """
        on_recovery = self.on_recovery
        if on_recovery is None:
            return first
        shown = first._spec  # the spec as the report shows it, if the checker has chosen its bounds
        if shown:
            names = tuple(dict.fromkeys((*self.spec.invariants, on_recovery.name)))
            shown = replace(shown, invariants=names, expect=self.spec.expect)
        if shown and on_recovery.trace and not any(each.trace for each in first.invariants):
            shown = shown._resized(dict(on_recovery.trace.bounds))
        joined = replace(first, invariants=(*first.invariants, on_recovery), phases=self.clock.seconds, _spec=shown)
        return with_thresholds(joined, self.thresholds)
