"""The base class of every check, with the loop that runs a plan.

A `Group` is a set of properties that are decided together, such as the invariants at fixed bounds. It collects what the
methods of its plan yield, so that later conditions can read that. For example, a row that learns lemmas is skipped if
an earlier row has proved every invariant.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Protocol, Self, TypeVar

from tidegauge.checker.base.limits import reason_of
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.checklist import Checklist
from tidegauge.checker.checks.command import Command
from tidegauge.checker.checks.diagnostics import Diagnostic, InductionFailed
from tidegauge.checker.checks.log import log_row
from tidegauge.checker.checks.partial_results import current_results
from tidegauge.checker.checks.rows import Block, EndOfStage, MethodResult, Plan, Round, Row, is_met
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.evidence.scope import Scope
from tidegauge.checker.core.result.evidence.verdict import Evidence, InductiveProof
from tidegauge.checker.core.result.finding_kinds import Finding
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec

_Kind = TypeVar("_Kind", bound=Diagnostic)


class RefutedElsewhere(Evidence):
    """A signal that another group has a counterexample, so that this group's properties may stay undecided."""


class RecoveryGroup(Protocol):
    """The part of `RecoveryCheck` that the plan of the invariants uses. That class documents the members."""

    spec: Spec
    options: Options
    command: Command

    @property
    def proof(self) -> InvariantOutcome | None: ...

    def adopt_invariants(self, proof: InductiveProof) -> None: ...

    def decide_once(self, plan: Plan) -> InvariantOutcome: ...

    def run_early(self, plan: Plan) -> Iterator[Evidence]: ...

    def announce(self) -> None: ...


@dataclass
class Group:
    """Properties that are decided at the same bounds and by the same plan, with the evidence about them.

    The constructor's arguments are its settings, which never change. `dataclasses.replace` makes a check with other
    settings and no results.
    """

    #: The check of `Recoverability`, in which this group's plan may look for a stuck state early.
    recovery: RecoveryGroup | None = field(default=None, kw_only=True)
    #: Whether to show its verdicts to the user. False for a side check, such as one with other replicas.
    is_announced: bool = field(default=False, kw_only=True)
    evidence: list[Evidence] = field(default_factory=list, init=False)
    #: The caveats that its methods have yielded, in that order.
    caveats: tuple[Finding | Difference, ...] = field(default=(), init=False)
    _diagnostics: list[Diagnostic] = field(default_factory=list, init=False)
    #: The resource limit or Ctrl-C that has ended its plan, if any.
    limit: KeyboardInterrupt | None = field(default=None, init=False)
    # The list of stages that a waiting user sees. Each `EndOfStage` in a plan ticks off one line.
    stages: Checklist = field(default_factory=Checklist, kw_only=True)
    #: The rows that have been started.
    started_rows: list[Row] = field(default_factory=list, init=False)

    @property
    def bounds(self) -> dict[str, int]:
        """The spec's bounds, which the log shows."""
        spec = getattr(self, "spec", None)
        return spec.used_bounds() if spec else {}

    @property
    def is_refuted(self) -> bool:
        raise NotImplementedError

    @property
    def is_over(self) -> bool:
        """Whether no further method could change its result."""
        return self.is_refuted

    @property
    def is_refuted_elsewhere(self) -> bool:
        return any(isinstance(evidence, RefutedElsewhere) for evidence in self.evidence)

    def has_run(self, method: object) -> bool:
        return any(row.method is method for row in self.started_rows)

    def add_evidence(self, evidence: Evidence) -> None:
        self.evidence.append(evidence)

    def record(self, result: Diagnostic | Finding | Difference) -> None:
        """Keep a result apart from the evidence. A method yields its results, and does not call this."""
        if isinstance(result, Diagnostic):
            self._diagnostics.append(result)
        else:
            self.caveats += (result,)

    def all_of(self, kind: type[_Kind]) -> list[_Kind]:
        """Return the diagnostics of this class and its subclasses, the earliest first."""
        return [diagnostic for diagnostic in self._diagnostics if isinstance(diagnostic, kind)]

    def latest(self, kind: type[_Kind]) -> _Kind | None:
        return next(reversed(self.all_of(kind)), None)

    def get_interim_verdicts(self) -> Sequence[InvariantOutcome]:
        """Return the verdicts that may be announced now."""
        raise NotImplementedError

    def announce(self) -> None:
        """Tell a waiting user the verdicts that are new, if this group `is_announced`."""
        if self.is_announced:
            self.show_new_verdicts()

    def show_new_verdicts(self) -> None:
        if announcer := current_results().announcer:
            announcer.report_new_verdicts(self.get_interim_verdicts())

    def show_round(self, entry: Round) -> None:
        if self.latest(InductionFailed):  # or else the rounds have nothing to do
            self.stages.show_round(entry.number, entry.count)

    def run_plan(self, plan: Plan, to_the_end: bool = False) -> Self:
        """Run the rows in turn until the result is settled. With `to_the_end`, run the remaining rows even then.

        Ctrl-C or a resource limit (`LimitReached`, a kind of `KeyboardInterrupt`) is not raised. It ends the plan and
        is saved in `limit`, so that the caller can still use the evidence.
        """
        rows = self._select_rows(plan)
        try:
            while not self.limit and (to_the_end or not (self.is_refuted_elsewhere or self.is_over)):
                if (row := next(rows, None)) is None:
                    break
                # All groups of a check share this record, so a Ctrl-C that another group has caught stops this one too.
                if current_results().is_interrupted:
                    raise KeyboardInterrupt
                for evidence in self._run_row(row):
                    self.add_evidence(evidence)
                    self.announce()  # before the method goes on, perhaps to shorten a trace
                self.announce()
        except KeyboardInterrupt as interruption:
            self.limit = interruption
            current_results().is_interrupted |= reason_of(interruption) is Stopped.INTERRUPTED
        return self

    def run_nested_plan(self, plan: Plan) -> Iterator[Evidence]:
        """Run a nested plan from within one of this group's methods, and yield its evidence for the outer plan to
        add.
        """
        for row in self._select_rows(plan):
            yield from self._run_row(row)

    def run_within_other_plan(self, plan: Plan) -> Iterator[Evidence]:
        """Run a plan on this group, as one method in the plan of another group.

        A limit or a counterexample here ends the other plan too."""
        if limit := self.run_plan(plan).limit:
            raise limit
        if self.is_refuted:
            yield RefutedElsewhere(Scope(None, (), None), ())  # a mere signal, about no protocol and no goal

    def _select_rows(self, plan: Plan) -> Iterator[Row]:
        """Yield the rows whose conditions hold. A row is tested only after the rows above it have run."""
        for entry in plan:
            if isinstance(entry, EndOfStage):
                self.stages.finish_stage(is_met(entry.has_passed, self))
            elif isinstance(entry, Round):
                self.show_round(entry)
            elif not all(is_met(condition, self) for condition in entry.when):
                continue
            elif isinstance(entry, Block):
                yield from self._select_rows(entry.plan)
            elif not (entry.once and entry in self.started_rows):
                yield entry

    def _run_row(self, row: Row) -> Iterator[Evidence]:
        """Run one row, log it, and yield its evidence. Each other result is recorded before the method goes on."""
        self.started_rows.append(row)
        budget = row.budget(self) if row.budget else None
        row_evidence: list[Evidence] = []
        with log_row(row.name, self.bounds, budget, row_evidence):
            later_parts = current_results().later_parts
            rehearsed = later_parts and later_parts.take_results(self, row)
            for result in self.call_method(row) if rehearsed is None else rehearsed:
                if isinstance(result, Evidence):
                    row_evidence.append(result)
                    yield result
                else:
                    self.record(result)

    def call_method(self, row: Row) -> Iterator[MethodResult]:
        """Call the row's method with its budget and plan, and record nothing."""
        arguments: list[object] = []
        if row.budget:
            arguments.append(row.budget(self))
        if row.plan:
            arguments.append(row.plan)
        return self._call_method(row, arguments)

    def _call_method(self, row: Row, arguments: list[object]) -> Iterator[MethodResult]:
        """Call the row's method once, or once for each spec of `row.for_specs` until the result is settled.

        A method that has nothing to yield returns None.
        """
        if row.for_specs is None:
            yield from row.method(self, *arguments) or ()
            return
        for spec in row.for_specs(self):
            yield from row.method(self, spec, *arguments) or ()
            if self.is_over:
                return
