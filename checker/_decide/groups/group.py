"""A group of goals, and the one loop that runs its plan."""

from __future__ import annotations

import enum
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Self, TypeAlias

from tidegauge.checker._base.limits import reason_of
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._decide.groups.checklist import Checklist
from tidegauge.checker._decide.known import known

#: Each item is the call of a method, which does its work only when it is iterated, and may raise `LimitReached`.
Plan: TypeAlias = Iterable[Iterable[Evidence]]


class Stalls(enum.Enum):
    """What a stuck state means in a spec that does not select `Recoverability`."""

    WARN = enum.auto()
    FAIL = enum.auto()


@dataclass(frozen=True)
class Command:
    """What a command asks beyond the verdicts."""

    may_stop_early: bool = False  # at the first counterexample; else a spec's `quick` means `auto`
    compares_lengths: bool = False  # then `auto` gives a shortest counterexample or none
    judges_idle: bool = False  # whether `never_enabled` is a claim, and not an excuse
    tests_vacuity: bool = True  # whether a proved invariant must be exercised, and actions be seen to run
    has_searched: bool = False  # whether the caller has looked for a counterexample already
    replays_last: bool = False  # whether to try the project's last counterexample first
    finds_threats: bool = False  # which invariants a mutant violates
    finds_endings: bool = False  # all shortest counterexamples
    stalls: Stalls | None = None  # without it, none is looked for unasked


class Moot(Evidence):
    """Another group has a counterexample, so this one's goals may stay open."""


@dataclass
class Group:
    """Goals that share a scope and a plan. Methods only yield evidence, and plans read it to choose the next."""

    evidence: list[Evidence] = field(default_factory=list, init=False)
    limit: KeyboardInterrupt | None = field(default=None, init=False)
    stages: Checklist = field(default_factory=Checklist, init=False)

    @property
    def is_refuted(self) -> bool:
        raise NotImplementedError

    @property
    def is_over(self) -> bool:
        return self.is_refuted

    @property
    def is_moot(self) -> bool:
        return any(isinstance(each, Moot) for each in self.evidence)

    def add(self, found: Evidence) -> None:
        self.evidence.append(found)

    def run_plan(self, plan: Plan) -> Self:
        """Runs the methods in turn, until the group is over. A limit or Ctrl-C ends that, and leaves the evidence."""
        methods = iter(plan)
        try:
            while not (self.limit or self.is_moot or self.is_over) and (method := next(methods, None)) is not None:
                if known().is_interrupted:
                    raise KeyboardInterrupt
                for each in method:
                    self.add(each)
        except KeyboardInterrupt as interruption:
            self.limit = interruption
            known().is_interrupted |= reason_of(interruption) is Stopped.INTERRUPTED
        return self

    def meanwhile(self, plan: Plan) -> Iterator[Evidence]:
        """Runs a plan as one method in the plan of another group, which ends at a limit or a counterexample too."""
        if limit := self.run_plan(plan).limit:
            raise limit
        if self.is_refuted:
            yield Moot(Scope(None, (), None), ())
