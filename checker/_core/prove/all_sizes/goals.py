"""Proves the goals of one step: by what was recorded if that still works, and else by a search for instances."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import ExitStack
from functools import cache, cached_property, partial
from typing import Final, NamedTuple

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.cluster import Cluster
from tidegauge.checker._core.prove.all_sizes.finite import Circuits
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.instances import opened
from tidegauge.checker._core.prove.all_sizes.naming import Split
from tidegauge.checker._core.prove.all_sizes.recorded import Names, Record, Records
from tidegauge.checker._core.prove.all_sizes.solver import Context, Solver
from tidegauge.checker._core.prove.all_sizes.symmetry import Symmetry
from tidegauge.checker._core.prove.all_sizes.trees import Tree
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.model.language._symbolic.terms import CROWD
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.protocol import Cell

#: Rounds of instances for one attempt at a goal.
ROUNDS: Final = 400
#: Induction starts from any state, so these are enough to see whether a step fails in some cluster.
TINY: Final = {"log_size": 2, "records": 2, "epochs": 2}


class Setting(NamedTuple):
    """The hypothesis, and what `Circuits` needs. Workers get the audited formulas, and run no custom code."""

    claims: Mapping[str, Formula]
    in_domains: Formula
    scalarsets: Sequence[Scalarset]
    small: tuple[Tree, Sequence[Cell], Mapping[str, int]]
    seed: int
    limits: Mapping[f.Cell, tuple[Formula, Formula]] | None = None  # only for a crowd


class Situation(NamedTuple):
    """What is known beside the claims, and advice. The condition mentions so many names as are `named`."""

    condition: Formula = f.TRUE
    hints: Sequence[Formula] = ()
    records: Records | None = None
    named: int = 0
    most_members: int = 0


class Shared:
    """What consecutive questions share. `premises` are those that each claim has needed."""

    def __init__(self, setting: Setting, context: Context) -> None:
        self.setting, self.claims, self.in_domains, self.context = setting, setting.claims, setting.in_domains, context
        self.symmetry = Symmetry(setting.scalarsets, [self.in_domains, *self.claims.values()])
        self.premises: dict[str, set[Formula]] = {}
        self.names, self.split, self.cluster = Names(), Split(), cache(self._cluster)

    @cached_property
    def finite(self) -> Circuits:
        return Circuits(*self.setting.small)  # the audit's would depend on what the cache had

    def _cluster(self, replicas: int, is_tiny: bool = False) -> Cluster:
        sizes = {**self.setting.small[2], **(TINY if is_tiny else {}), CROWD: replicas}
        return Cluster(self.setting.limits or {}, sizes)


class Goals(ExitStack):
    """Proves consequences of some claims and a condition. The hints are tried once a goal needs a costly premise."""

    #: Whether SAT has shown that the latest goal does not follow, so that no other attempt could prove it.
    is_refuted = False

    def __init__(self, shared: Shared, claims: Mapping[str, Formula], situation: Situation) -> None:
        super().__init__()
        self._shared, self._claims, self._situation = shared, claims, situation
        self._condition, self._hints, self._records = situation.condition, situation.hints, situation.records
        self._given, self._is_costly = f.both(*claims.values()), shared.context.axioms.is_costly
        self._known = {*f.conjuncts(self._given), *f.conjuncts(shared.in_domains)} if claims else set()
        self._proved: list[Formula] = []
        self._lemmas: list[Formula] = []  # those of them that may spare later goals a costly premise

    def follow(self, claim: Formula, name: str = "") -> bool:
        for goals in self._groups(claim, name):
            if not self._recalled(goals, name):
                for goal in goals:
                    if not ((len(goals) > 1 and self._recalled([goal], name)) or self._follows(goal, name)):
                        return False
                    self._proved.append(goal)
        return True

    def recall_hints(self) -> None:
        for hint in self._hints if self._records else ():
            for goal in (goal for goals in self._groups(hint, "") for goal in goals):
                if (name := self._shared.names.name(goal)) in (self._records or ()) and self._recalled([goal], name):
                    self._lemmas.append(goal)

    def _recalled(self, goals: Sequence[Formula], name: str) -> bool:
        """Asks z3 once. A claim without a record has needed nothing but its own instances at the goals."""
        if self._records is None or not name:
            return False
        record, names, own = self._records.get(name, Record()), self._shared.names, self._before(goals, name)
        available = self._available(goals[0]) if record.premises else ()
        premises = [each for each in available if names.name(each) in record.premises]
        question = f.both(self._condition, f.negate(opened(f.both(*goals))), *own, *premises)
        if is_proved := self._solver(goals[0]).refutes_by(question, own, partial(names.moves, record)):
            self._proved += goals
        return is_proved

    def _follows(self, goal: Formula, name: str) -> bool:
        self.is_refuted = False
        solver, question = self._solver(goal), f.both(self._condition, f.negate(opened(goal)))
        before = self._before([goal], name)
        if name and solver.refutes(f.both(question, *before), before, f.TRUE, rounds=1):
            return True
        own = self._own(goal, name)
        usual = self._shared.premises.setdefault(name, set())
        usual.update(f.conjuncts(own))
        if (near := self._premises(goal, usual)) is None:
            return False
        question = f.both(question, *near)  # each follows from the claims, or was proved under this condition
        attempts = (own, ROUNDS, False), (self._given, ROUNDS, True)
        if not any(solver.refutes(question, near, *each) for each in attempts):
            return False
        if any(map(self._is_costly, near)):
            self._lemmas.append(goal)
        return True

    def _premises(self, goal: Formula, usual: set[Formula]) -> list[Formula] | None:
        """From the first group that is enough: those that the claim has needed so far, the cheap ones, or all."""
        cheap = [each for each in self._facts(goal) if not self._is_costly(each)]
        for candidates in ([each for each in cheap if each in usual], cheap):
            if (near := self._fewest(goal, candidates, usual)) is not None:
                return near
        hints, self._hints = self._hints, ()
        for hint in hints:
            self.follow(hint)
        return self._premises(goal, usual) if hints else self._fewest(goal, self._facts(goal), usual)

    # For a known number of replicas

    def _groups(self, claim: Formula, _name: str, /) -> Iterator[list[Formula]]:
        """The goals that imply a claim. Those of one group can be asked together."""
        goals = [goal for goal in f.conjuncts(claim) if goal not in self._known]
        if distinct := [*self._shared.symmetry.distinct(goals, self._condition)]:
            yield distinct

    def _own(self, _goal: Formula, name: str, /) -> Formula:
        """What the claim of that name says before the step."""
        return self._claims.get(name, f.TRUE)

    def _before(self, goals: Sequence[Formula], name: str) -> list[Formula]:
        """The part of that which is most like these goals."""
        return [self._own(goals[0], name)]

    def _solver(self, _goal: Formula, /) -> Solver:
        return self._only_solver

    @cached_property
    def _only_solver(self) -> Solver:
        return Solver(self._shared.context, self._given, self._shared.in_domains)

    def _available(self, _goal: Formula, /) -> Collection[Formula]:
        """What a record may name as a premise."""
        return self._proved

    def _facts(self, _goal: Formula, /) -> list[Formula]:
        """What a search may take as a premise, the simplest first."""
        return [*sorted((e for e in f.conjuncts(self._given) if e.height), key=lambda e: e.height), *self._lemmas]

    @cached_property
    def _adviser(self) -> SatSolver:
        plain = (each for each in f.conjuncts(self._given) if not each.height)
        return self.enter_context(self._shared.finite.solver(self._condition, self._shared.in_domains, *plain))

    def _fewest(self, goal: Formula, candidates: Sequence[Formula], usual: set[Formula]) -> list[Formula] | None:
        """The premises that are enough at small bounds. They become `usual`."""
        near = self._shared.finite.premises(self._adviser, candidates, goal)
        usual.update(near or ())
        return near
