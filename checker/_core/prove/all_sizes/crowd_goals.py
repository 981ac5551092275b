"""The goals of one step for any number of replicas."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cache
from typing import Final

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.crowd_search import CrowdSolver
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.goals import Goals, Shared, Situation
from tidegauge.checker._core.prove.all_sizes.naming import Numbers
from tidegauge.checker._core.prove.all_sizes.solver import Solver
from tidegauge.checker._core.prove.sat import SatSolver

#: Premises are selected with one replica more than a goal names, within these limits.
_FEWEST: Final = 3
_MOST: Final = 4


class CrowdGoals(Goals):
    """`Goals` documents the methods."""

    def __init__(self, shared: Shared, claims: Mapping[str, Formula], situation: Situation) -> None:
        super().__init__(shared, claims, situation)
        self._numbers: dict[Formula, Numbers] = {}
        self._solvers, self._advisers = cache(self._solver_with), cache(self._adviser_with)

    def _named(self, goal: Formula) -> int:
        return max((self._situation.named, *(each + 1 for each in self._numbers[goal])))

    def _groups(self, claim: Formula, name: str, /) -> Iterator[list[Formula]]:
        goals, named = self._shared.split.goals, self._situation.named
        known = goals(self._claims.get(name, self._shared.in_domains if self._claims else f.TRUE), named)
        groups = defaultdict(list)
        for part in (each for each in f.conjuncts(claim) if each not in self._known):
            for goal, numbers in goals(part, named).items():
                if goal not in known:
                    self._numbers[goal] = numbers
                    groups[self._named(goal)].append(goal)
        yield from groups.values()

    def _own(self, goal: Formula, name: str, /) -> Formula:
        named = self._named(goal)
        return f.both(*self._shared.split.premises(self._claims.get(name, f.TRUE), named, named))

    def _before(self, goals: Sequence[Formula], name: str) -> list[Formula]:
        cases = self._shared.split.goals(self._claims.get(name, f.TRUE), self._situation.named)
        wanted = {self._numbers[each] for each in goals}
        return [each for each, numbers in cases.items() if numbers in wanted]

    def _solver(self, goal: Formula, /) -> Solver:
        return self._solvers(self._named(goal))

    def _solver_with(self, named: int) -> Solver:
        plain = (each for each in self._shared.split.premises(self._given, named, named) if not each.height)
        return CrowdSolver(self._shared.context, f.both(self._condition, *plain), self._shared.in_domains, named)

    def _cases(self, named: int) -> dict[Formula, tuple[Formula, ...]]:
        return self._shared.split.premises(self._given, named, _replicas_for(named))

    def _available(self, goal: Formula, /) -> Collection[Formula]:
        general = (each for some in self._cases(self._named(goal)).values() for each in some)
        return dict.fromkeys((*f.conjuncts(self._given), *general, *self._proved))

    def _facts(self, goal: Formula, /) -> list[Formula]:
        """Those about named replicas come first."""
        cases = self._cases(named := self._named(goal))
        facts = (each for each, general in cases.items() if each.height or general != (each,))
        lemmas = (each for each in self._lemmas if self._named(each) <= named)
        return [*sorted(facts, key=lambda each: (cases[each] != (each,), each.height)), *lemmas]

    def _adviser_with(self, named: int) -> SatSolver:
        plain = (each for each, general in self._cases(named).items() if not each.height and general == (each,))
        cluster = self._shared.cluster(_replicas_for(named))
        return self.enter_context(cluster.solver(self._condition, self._shared.in_domains, *plain))

    def _fewest(self, goal: Formula, candidates: Sequence[Formula], usual: set[Formula]) -> list[Formula] | None:
        cases = self._cases(named := self._named(goal))
        near = self._shared.cluster(_replicas_for(named)).premises(self._advisers(named), candidates, goal)
        if near is None:
            return None
        usual.update(near)
        return [premise for each in near for premise in cases.get(each, (each,))]

    def _premises(self, goal: Formula, usual: set[Formula]) -> list[Formula] | None:
        """z3 takes long to give up, so SAT is first asked in a cluster above the step's numbers."""
        near, replicas = super()._premises(goal, usual), self._situation.most_members + 2
        if near is not None and _replicas_for(self._named(goal)) < replicas:
            assumed = self._given, self._condition, self._shared.in_domains
            near = None if self._shared.cluster(replicas, True).least_quorum(assumed, goal) else near
        self.is_refuted = near is None
        return near


def _replicas_for(named: int) -> int:
    return max(named, min(_MOST, max(_FEWEST, named + 1)))
