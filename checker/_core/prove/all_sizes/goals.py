"""Proves the goals of one step: by what was recorded if that still works, and else by a search for instances.

A *claim* is a lemma or an invariant, and a *goal* is one part of what a claim says after the step. SAT at small bounds
advises which premises a goal needs, but only z3's `unsat` proves it.

`Goals.follow` tries these for each goal, the cheapest first:

1. the premises and instances that the proof of a similar protocol has recorded (`recorded.py`);
2. what the same claim says before the step;
3. a search for instances (`solver.py`) of the premises that SAT has picked, which are called `near`;
4. the same search, with every claim as a further premise.

A *hint* is a small fact about one step, which is proved like a claim and may then serve as a premise. In a *crowd*, the
number of replicas is unknown too.

A formula's `height` is how deeply its quantifiers nest, so `not each.height` says that it has none.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import ExitStack
from functools import cache, cached_property, partial
from itertools import chain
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
#: Premises with more nested quantifiers than this are tried last.
_SHALLOW: Final = 2
#: Induction starts from any state, so these are enough to see whether a step fails in some cluster.
TINY: Final = {"log_size": 2, "records": 2, "epochs": 2}


class Setting(NamedTuple):
    """What all steps of a proof have in common. Workers get these audited formulas, and run no custom code.

    `claims` and `in_domains` are the induction hypothesis. `small` has the state as formulas, and its cells and bounds
    in ordinary staging, from which SAT gives its advice.
    """

    claims: Mapping[str, Formula]
    in_domains: Formula
    scalarsets: Sequence[Scalarset]
    small: tuple[Tree, Sequence[Cell], Mapping[str, int]]
    seed: int
    limits: Mapping[f.Cell, tuple[Formula, Formula]] | None = None  # only for a crowd
    budget: int | None = None


class Situation(NamedTuple):
    """What is known about one step beside the claims, and advice for its proof.

    `condition` is the step's guard, which mentions the first `named` names. `most_members` is the largest number that
    its action compares with a number of replicas.
    """

    condition: Formula = f.TRUE
    hints: Sequence[Formula] = ()
    records: Records | None = None
    named: int = 0
    most_members: int = 0
    has_history: bool = False


class Shared:
    """What consecutive questions share. `premises` are those that each claim has needed."""

    def __init__(self, setting: Setting, context: Context) -> None:
        self.setting = setting
        self.claims = setting.claims
        self.in_domains = setting.in_domains
        self.context = context
        self.symmetry = Symmetry(setting.scalarsets, [self.in_domains, *self.claims.values()])
        self.premises: dict[str, set[Formula]] = {}
        self.names = Names()
        self.split = Split()
        self.cluster = cache(self._cluster)

    @cached_property
    def finite(self) -> Circuits:
        """The circuits that give advice. The audit's are not reused, since their gates depend on what the cache had."""
        return Circuits(*self.setting.small)

    def _cluster(self, replicas: int, is_tiny: bool = False) -> Cluster:
        """Return circuits for so many replicas, at the small bounds or at the `TINY` ones."""
        sizes = {**self.setting.small[2]}
        if is_tiny:
            sizes |= TINY
        sizes[CROWD] = replicas
        return Cluster(self.setting.limits or {}, sizes)


class Goals(ExitStack):
    """Proves consequences of some claims and a condition. Use it in a `with` block, which frees its SAT solvers.

    A premise is *costly* if each of its instances calls for another. The hints are tried once a goal needs such a
    premise.
    """

    #: Whether SAT has shown that the latest goal does not follow, so that no other attempt could prove it.
    is_refuted = False

    def __init__(self, shared: Shared, claims: Mapping[str, Formula], situation: Situation) -> None:
        super().__init__()
        self._shared = shared
        self._claims = claims
        self._situation = situation
        self._condition = situation.condition
        self._hints = situation.hints
        self._records = situation.records
        self._given = f.both(*claims.values())
        self._is_costly = shared.context.axioms.is_costly
        # Goals that need no proof. Without claims, as for an initial step, there are none.
        self._known = {*f.conjuncts(self._given), *f.conjuncts(shared.in_domains)} if claims else set()
        self._proved: list[Formula] = []
        self._lemmas: list[Formula] = []  # those of them that may spare later goals a costly premise

    def follow(self, claim: Formula, name: str = "") -> bool:
        """Whether every goal of the claim is proved. A hint has no `name`."""
        for goals in self._groups(claim, name):
            if self._recalled(goals, name):
                continue
            for goal in goals:
                is_recalled = len(goals) > 1 and self._recalled([goal], name)  # the record may still fit some
                if not (is_recalled or self._follows(goal, name)):
                    return False
                self._proved.append(goal)
        return True

    def recall_hints(self) -> None:
        """Prove the parts of the hints that have records, since other records may name them as premises."""
        if not self._records:
            return
        for hint in self._hints:
            for goal in chain.from_iterable(self._groups(hint, "")):
                name = self._shared.names.name(goal)
                if name in self._records and self._recalled([goal], name):
                    self._lemmas.append(goal)

    def _recalled(self, goals: Sequence[Formula], name: str) -> bool:
        """Whether z3 proves the goals in one question, with the premises and instances that were recorded.

        A claim without a record has needed nothing but its own instances at the goals.
        """
        if self._records is None or not name:
            return False
        record = self._records.get(name, Record())
        names = self._shared.names
        own = self._before(goals, name)
        premises = []
        if record.premises:
            premises = [each for each in self._available(goals[0]) if names.name(each) in record.premises]
        question = f.both(self._condition, f.negate(opened(f.both(*goals))), *own, *premises)
        is_proved = self._solver(goals[0]).refutes_by(question, own, partial(names.moves, record))
        if is_proved:
            self._proved += goals
        return is_proved

    def _follows(self, goal: Formula, name: str) -> bool:
        """Search for a proof of one goal, by refuting its negation."""
        self.is_refuted = False
        solver = self._solver(goal)
        question = f.both(self._condition, f.negate(opened(goal)))
        # Most goals follow at once from what the same claim says before the step.
        before = self._before([goal], name)
        if name and solver.refutes(f.both(question, *before), before, f.TRUE, rounds=1):
            return True

        own = self._own(goal, name)
        # The premises that this claim has needed so far, also in other steps, are tried first.
        usual = self._shared.premises.setdefault(name, set())
        usual.update(f.conjuncts(own))
        near = self._premises(goal, usual)
        if near is None:
            return False
        question = f.both(question, *near)  # each follows from the claims, or was proved under this condition
        # What is enough at small bounds may not be for all sizes. So the second attempt may use every claim.
        is_proved = solver.refutes(question, near, own, ROUNDS)
        if not (is_proved or solver.refutes(question, near, self._given, ROUNDS, unfolds=True)):
            return False
        if any(map(self._is_costly, near)):
            self._lemmas.append(goal)
        return True

    def _premises(self, goal: Formula, usual: set[Formula]) -> list[Formula] | None:
        """Return premises that imply the goal at small bounds, or None if there are none.

        They come from the first group that is enough: the `usual` ones of this claim, all cheap ones, or all.
        """
        cheap = [each for each in self._facts(goal) if not self._is_costly(each)]
        for candidates in ([each for each in cheap if each in usual], cheap):
            near = self._fewest(goal, candidates, usual)
            if near is not None:
                return near
        hints = self._hints
        if not hints:
            return self._costly_premises(goal, usual)
        self._hints = ()  # they are tried only once, and their own proofs come through here
        for hint in hints:
            self.follow(hint)
        return self._premises(goal, usual)

    def _costly_premises(self, goal: Formula, usual: set[Formula]) -> list[Formula] | None:
        """Return premises from among all.

        Lemmas about the history of epochs nest quantifiers deeply. If the proof has those, what is already proved of
        this step is preferred to the claims, and shallow premises to deep ones.
        """
        if not self._situation.has_history:
            return self._fewest(goal, self._facts(goal), usual)
        proved = (each for each in self._available(goal) if each.height)
        facts = [*dict.fromkeys((*proved, *self._facts(goal)))]
        shallow = self._fewest(goal, [each for each in facts if each.height <= _SHALLOW], usual)
        return self._fewest(goal, facts, usual) if shallow is None else shallow

    # The methods below are for a known number of replicas. `CrowdGoals` overrides them.

    def _groups(self, claim: Formula, _name: str, /) -> Iterator[list[Formula]]:
        """Yield goals that imply the claim, in groups that can be asked together."""
        goals = [goal for goal in f.conjuncts(claim) if goal not in self._known]
        distinct = [*self._shared.symmetry.distinct(goals, self._condition)]
        if distinct:
            yield distinct

    def _own(self, _goal: Formula, name: str, /) -> Formula:
        """Return what the claim of that name says before the step."""
        return self._claims.get(name, f.TRUE)

    def _before(self, goals: Sequence[Formula], name: str) -> list[Formula]:
        """Return the parts of `_own` that are most like these goals."""
        return [self._own(goals[0], name)]

    def _solver(self, _goal: Formula, /) -> Solver:
        return self._only_solver

    @cached_property
    def _only_solver(self) -> Solver:
        return Solver(self._shared.context, self._given, self._shared.in_domains)

    def _available(self, _goal: Formula, /) -> Collection[Formula]:
        """Return the formulas that a record may name as premises. Each is assumed or proved."""
        return self._proved

    def _facts(self, _goal: Formula, /) -> list[Formula]:
        """Return the formulas that a search may take as premises, the simplest first.

        Those without a binder are left out, since the solver always has them.
        """
        quantified = (each for each in f.conjuncts(self._given) if each.height)
        return [*sorted(quantified, key=lambda each: each.height), *self._lemmas]

    @cached_property
    def _adviser(self) -> SatSolver:
        """The SAT solver that selects premises. It assumes what z3 has without any instance."""
        plain = (each for each in f.conjuncts(self._given) if not each.height)
        return self.enter_context(self._shared.finite.solver(self._condition, self._shared.in_domains, *plain))

    def _fewest(self, goal: Formula, candidates: Sequence[Formula], usual: set[Formula]) -> list[Formula] | None:
        """Return the fewest candidates that imply the goal at small bounds, and add them to the `usual` ones."""
        near = self._shared.finite.premises(self._adviser, candidates, goal)
        usual.update(near or ())
        return near
