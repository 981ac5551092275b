"""Proves the goals of one step for any number of replicas. Read `goals.py` and `naming.py` first.

A *claim* is a lemma or an invariant, and a *goal* is one part of what it says after the step.

Each claim is split into *cases* about named replicas. Say that a step is taken by replica 0, and a claim is about every
replica r. Then one case has r = 0, and another has r = 1, which stands for any other replica. Each case is a goal.
`named` is always the number of names that are in use, and goals with the same number share their solvers.

The *adviser* is a SAT solver for a small cluster, which picks the premises that z3 gets. The cluster may have more
replicas than the goal has names. A premise about such a further replica goes to z3 in its *general* form, in which that
replica is quantified again.

A formula's `height` is how deeply its quantifiers nest, so `not each.height` says that it has none.
"""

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
    """`Goals` for a crowd, in which the number of replicas is unknown."""

    def __init__(self, shared: Shared, claims: Mapping[str, Formula], situation: Situation) -> None:
        super().__init__(shared, claims, situation)
        self._numbers: dict[Formula, Numbers] = {}  # the numbers of the names that each goal was made with
        self._solvers = cache(self._solver_with)
        self._advisers = cache(self._adviser_with)

    def _named(self, goal: Formula) -> int:
        """Count the names that the step and the goal use together."""
        return max((self._situation.named, *(each + 1 for each in self._numbers[goal])))

    def _groups(self, claim: Formula, name: str, /) -> Iterator[list[Formula]]:
        """Yield the cases of the claim that need a proof, grouped by how many names they use."""
        cases_of = self._shared.split.goals
        named = self._situation.named
        # A case that is also a case of something assumed before the step needs no proof.
        default = self._shared.in_domains if self._claims else f.TRUE  # for what is no claim, such as the domains
        known = cases_of(self._claims.get(name, default), named)
        groups = defaultdict(list)
        for part in f.conjuncts(claim):
            if part in self._known:
                continue
            for goal, numbers in cases_of(part, named).items():
                if goal not in known:
                    self._numbers[goal] = numbers
                    groups[self._named(goal)].append(goal)
        yield from groups.values()

    def _own(self, goal: Formula, name: str, /) -> Formula:
        """Return what the claim of that name says before the step, about the names that the goal uses."""
        named = self._named(goal)
        return f.both(*self._shared.split.premises(self._claims.get(name, f.TRUE), named, named))

    def _before(self, goals: Sequence[Formula], name: str) -> list[Formula]:
        """Return the claim's cases before the step that have the same names as one of these goals."""
        cases = self._shared.split.goals(self._claims.get(name, f.TRUE), self._situation.named)
        wanted = {self._numbers[each] for each in goals}
        return [each for each, numbers in cases.items() if numbers in wanted]

    def _solver(self, goal: Formula, /) -> Solver:
        return self._solvers(self._named(goal))

    def _solver_with(self, named: int) -> Solver:
        """Return a z3 solver for so many names, which assumes the guard and each case without a quantifier."""
        plain = (each for each in self._shared.split.premises(self._given, named, named) if not each.height)
        return CrowdSolver(self._shared.context, f.both(self._condition, *plain), self._shared.in_domains, named)

    def _cases(self, named: int) -> dict[Formula, tuple[Formula, ...]]:
        """Return what the claims say in the cluster that gives advice.

        Each case maps to the premises that z3 gets for it. A case that has only the first `named` names maps to itself.
        """
        return self._shared.split.premises(self._given, named, _replicas_for(named))

    def _available(self, goal: Formula, /) -> Collection[Formula]:
        """Return the formulas that a recorded proof may name as premises. Each is assumed or proved."""
        general = (each for forms in self._cases(self._named(goal)).values() for each in forms)
        return dict.fromkeys((*f.conjuncts(self._given), *general, *self._proved))

    def _facts(self, goal: Formula, /) -> list[Formula]:
        """Return the possible premises. Those that are only about named replicas come first."""
        named = self._named(goal)
        cases = self._cases(named)
        facts = [each for each, general in cases.items() if not _is_plain(each, general)]
        facts.sort(key=lambda each: (cases[each] != (each,), each.height))
        lemmas = (each for each in self._lemmas if self._named(each) <= named)
        return [*facts, *lemmas]

    def _adviser_with(self, named: int) -> SatSolver:
        """Return the adviser for so many names. It assumes what z3 always does."""
        plain = (each for each, general in self._cases(named).items() if _is_plain(each, general))
        cluster = self._shared.cluster(_replicas_for(named))
        return self.enter_context(cluster.solver(self._condition, self._shared.in_domains, *plain))

    def _fewest(self, goal: Formula, candidates: Sequence[Formula], usual: set[Formula]) -> list[Formula] | None:
        """Return the general forms of the fewest candidates that imply the goal in the adviser's cluster.

        Those candidates are added to the `usual` ones, which later goals try first. Return None if all are not enough.
        """
        named = self._named(goal)
        cases = self._cases(named)
        cluster = self._shared.cluster(_replicas_for(named))
        needed = cluster.premises(self._advisers(named), candidates, goal)
        if needed is None:
            return None
        usual.update(needed)
        return [premise for each in needed for premise in cases.get(each, (each,))]

    def _premises(self, goal: Formula, usual: set[Formula]) -> list[Formula] | None:
        """Return the premises, or None if SAT refutes the goal.

        z3 takes long to give up. So SAT is also asked in a cluster above the numbers that the step uses.
        """
        premises = super()._premises(goal, usual)
        replicas = self._situation.most_members + 2  # above any number that the step compares with a count of replicas
        if premises is not None and _replicas_for(self._named(goal)) < replicas:
            assumed = self._given, self._condition, self._shared.in_domains
            if self._shared.cluster(replicas, is_tiny=True).least_quorum(assumed, goal):  # it fails with some min ISR
                premises = None
        self.is_refuted = premises is None
        return premises


def _is_plain(case: Formula, general: tuple[Formula, ...]) -> bool:
    """Whether a case has no binder and only the goal's names, so that z3 always assumes it."""
    return not case.height and general == (case,)


def _replicas_for(named: int) -> int:
    """Return the size of the cluster in which to select premises for a goal with so many names."""
    return max(named, min(_MOST, max(_FEWEST, named + 1)))
