"""A group of goals, and the one loop that runs a plan on it."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Protocol, Self

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.checklist import Checklist
from tidegauge.checker._decide.groups.log import logged
from tidegauge.checker._decide.groups.rows import Block, EndOfStage, Plan, Row
from tidegauge.checker._decide.known import known
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec


class RefutedElsewhere(Evidence):
    """Evidence that another group has a counterexample, so that this one's goals may stay open."""


class LaterGroup(Protocol):
    """The part of `RecoveryCheck` that the plan of the invariants uses. That class documents the members."""

    spec: Spec
    options: Options
    command: Command

    @property
    def proof(self) -> InvariantOutcome | None: ...

    def settled(self, plan: Plan) -> InvariantOutcome: ...

    def early(self, plan: Plan) -> Iterator[Evidence]: ...

    def announce(self) -> None: ...


@dataclass
class Group:
    """Goals that share a scope and a plan. Methods yield evidence, and the conditions of later rows read it."""

    #: The group of `Recoverability`, in which this one's plan may look for a stall early.
    recovery: LaterGroup | None = field(default=None, kw_only=True)
    #: Whether its verdicts are the user's. Those of a side check, such as one in another cluster, are not.
    is_announced: bool = field(default=False, kw_only=True)
    evidence: list[Evidence] = field(default_factory=list, init=False)
    #: What has ended its plan: a limit, or Ctrl-C.
    limit: KeyboardInterrupt | None = field(default=None, init=False)
    stages: Checklist = field(default_factory=Checklist, init=False)
    #: The rows that have been started.
    started: list[Row] = field(default_factory=list, init=False)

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
        return any(isinstance(each, RefutedElsewhere) for each in self.evidence)

    def has_run(self, method: object) -> bool:
        return any(row.method is method for row in self.started)

    def add(self, found: Evidence) -> None:
        self.evidence.append(found)

    def so_far(self) -> Sequence[InvariantOutcome]:
        """Give the verdicts that may be announced now."""
        raise NotImplementedError

    def announce(self) -> None:
        """Tell a waiting user what is new in those verdicts."""
        if self.is_announced and (announcer := known().announcer):
            announcer.tell(self.so_far())

    def run_plan(self, plan: Plan, to_the_end: bool = False) -> Self:
        """Run the rows in turn, until the group is over, or with `to_the_end` even then.

        A limit or Ctrl-C ends that, and leaves the evidence. `LimitReached` is a kind of `KeyboardInterrupt`."""
        rows = self._due(plan)
        try:
            while not self.limit and (to_the_end or not (self.is_refuted_elsewhere or self.is_over)):
                if (row := next(rows, None)) is None:
                    break
                if known().is_interrupted:
                    raise KeyboardInterrupt
                for each in self._run(row):
                    self.add(each)
                    self.announce()  # before the method goes on, perhaps to shorten a trace
                self.announce()
        except KeyboardInterrupt as interruption:
            self.limit = interruption
            known().is_interrupted |= reason_of(interruption) is Stopped.INTERRUPTED
        return self

    def evidence_of(self, plan: Plan) -> Iterator[Evidence]:
        """Run a whole plan as a part of one of this group's methods."""
        for row in self._due(plan):
            yield from self._run(row)

    def meanwhile(self, plan: Plan) -> Iterator[Evidence]:
        """Run a plan on this group, as one method in the plan of another group.

        A limit or a counterexample here ends the other plan too."""
        if limit := self.run_plan(plan).limit:
            raise limit
        if self.is_refuted:
            yield RefutedElsewhere(Scope(None, (), None), ())  # a mere signal, about no protocol and no goal

    def _due(self, plan: Plan) -> Iterator[Row]:
        """Give the rows whose conditions hold. Each is tested only after the rows above it have run."""
        for entry in plan:
            if isinstance(entry, EndOfStage):
                self.stages.next(entry.has_passed(self))
            elif not all(condition(self) for condition in entry.when):
                continue
            elif isinstance(entry, Block):
                yield from self._due(entry.plan)
            else:
                yield entry

    def _run(self, row: Row) -> Iterator[Evidence]:
        """Run one row, log it, and yield its evidence."""
        self.started.append(row)
        budget = row.budget(self) if row.budget else None
        arguments: list[object] = []
        if row.budget:
            arguments.append(budget)
        if row.plan:
            arguments.append(row.plan)
        found: list[Evidence] = []
        with logged(row.name, self.bounds, budget, found):
            for each in self._calls(row, arguments):
                found.append(each)
                yield each

    def _calls(self, row: Row, arguments: list[object]) -> Iterator[Evidence]:
        """Call the row's method once, or once for each spec that `row.at` gives, until the group is over.

        A method that has no evidence to give returns None."""
        if row.at is None:
            yield from row.method(self, *arguments) or ()
            return
        for spec in row.at(self):
            yield from row.method(self, spec, *arguments) or ()
            if self.is_over:
                return
