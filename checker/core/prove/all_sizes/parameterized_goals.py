"""Proves that one step preserves the lemmas and invariants (the claims), for any number of replicas.

Say that a leader writes, and the claim is `forall r: P(r)`, "r's high watermark is within its log". The replicas cannot
be listed, so the proof names a few: 0 is the leader, and 1 stands for any other. These distinct placeholders are Skolem
constants. The base class `GoalProver` drives the proof, and calls the methods here in this order:

1. `_split_into_goals` splits the claim after the step into its `goal_cases`, P(0) and P(1). The write leaves P(1) as it
   was, so only P(0) is a goal for the solver z3.
2. If a proof is stored from an earlier run, z3 tries it, with premises from `_recordable_premises`.
3. Otherwise z3 tries the `_matching_premises`: here P(0) before the step.
4. If that fails, other claims are needed, but z3 should get only a few. `_select_premises` finds out which, by having a
   SAT solver prove the goal in a small cluster. It calls `_candidate_premises`, and then `_minimise_premises`.

For the goal P(0), the cluster has replica 0 and two extra replicas, which neither the step nor this goal names. Another
claim `forall r: Q(r)` gives three candidates, its `premise_cases` Q(0), Q(1) and Q(2). If SAT needs Q(0), z3 gets that.
If SAT needs Q of an extra replica, z3 has no name for that replica, and gets the general form `forall r: Q(r)`.

SAT only chooses among facts that are assumed or proved. A bad choice can lose a proof, but cannot prove a false claim.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from functools import cache
from typing import Final

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.goals import GoalProver, SharedProofState, StepContext
from tidegauge.checker.core.prove.all_sizes.naming import SkolemNumbers
from tidegauge.checker.core.prove.all_sizes.parameterized_solver import ParameterizedSolver
from tidegauge.checker.core.prove.all_sizes.solver import Solver
from tidegauge.checker.core.prove.sat import SatSolver

#: Premises are selected with one replica more than a goal mentions, within these limits.
_MIN_REPLICAS: Final = 3
_MAX_REPLICAS: Final = 4


class ParameterizedGoalProver(GoalProver):
    """Proves goals from the step's guard (`_condition`) and all claims before the step (`_hypothesis`)."""

    def __init__(self, shared: SharedProofState, claims: Mapping[str, Formula], step_context: StepContext) -> None:
        super().__init__(shared, claims, step_context)
        self._skolem_numbers: dict[Formula, SkolemNumbers] = {}  # the constants that each goal was made with
        # A solver assumes facts about each named replica, so only goals with equally many constants can share it.
        self._z3_solver_for = cache(self._make_z3_solver)
        self._sat_solver_for = cache(self._make_sat_solver)
        self.callback(self._drop_solvers)

    def _drop_solvers(self) -> None:
        """End the `with` block. The caches refer back to this prover, and that cycle would keep z3's context."""
        del self._z3_solver_for, self._sat_solver_for

    def _count_skolems(self, goal: Formula) -> int:
        """Count the Skolem constants that the step and the goal use together."""
        return max((self._step_context.skolem_count, *(number + 1 for number in self._skolem_numbers[goal])))

    def _split_into_goals(self, claim: Formula, name: str, /) -> Iterator[list[Formula]]:
        """Yield the cases that need a proof, in groups that share a solver. `claim` is the formula after the step."""
        cases_of = self._shared.case_splitter.goal_cases
        skolem_count = self._step_context.skolem_count
        # `_claims[name]` is the same claim before the step, so its cases need no proof. One claim is stored apart, in
        # `in_domains`: that all variables are in range. For the initial state, `_claims` is empty and nothing is given.
        assumed_ranges = self._shared.in_domains if self._claims else f.TRUE
        assumed_cases = cases_of(self._claims.get(name, assumed_ranges), skolem_count)
        groups = defaultdict(list)
        for conjunct in f.conjuncts(claim):
            # This part reads the same after the step as before, where it is assumed.
            if conjunct in self._assumed_conjuncts:
                continue
            # `numbers` are the constants that were put in for the claim's replicas, such as 1 for P(1).
            for goal, numbers in cases_of(conjunct, skolem_count).items():
                if goal not in assumed_cases:
                    self._skolem_numbers[goal] = numbers
                    groups[self._count_skolems(goal)].append(goal)
        yield from groups.values()

    def _claim_before_step(self, goal: Formula, name: str, /) -> Formula:
        """Return the claim before the step, for the goal's replicas. In stage 4, z3 gets it beside SAT's choice."""
        skolem_count = self._count_skolems(goal)
        cluster_size = skolem_count  # no extra replicas
        claim = self._claims.get(name, f.TRUE)
        return f.and_(*self._shared.case_splitter.premise_cases(claim, skolem_count, cluster_size))

    def _matching_premises(self, goals: Sequence[Formula], name: str) -> list[Formula]:
        """Return the claim's cases before the step that have the same Skolem constants as one of these goals."""
        cases = self._shared.case_splitter.goal_cases(self._claims.get(name, f.TRUE), self._step_context.skolem_count)
        goal_numbers = {self._skolem_numbers[goal] for goal in goals}
        return [case for case, numbers in cases.items() if numbers in goal_numbers]

    def _solver_for(self, goal: Formula, /) -> Solver:
        return self._z3_solver_for(self._count_skolems(goal))

    def _make_z3_solver(self, skolem_count: int) -> Solver:
        """Return a z3 solver that assumes the step's guard, and each case without a quantifier."""
        ground_cases = (
            case
            for case in self._shared.case_splitter.premise_cases(self._hypothesis, skolem_count, skolem_count)
            if not case.binder_depth
        )
        return ParameterizedSolver(
            self._shared.context, f.and_(self._condition, *ground_cases), self._shared.in_domains, skolem_count
        )

    def _premise_cases(self, skolem_count: int) -> dict[Formula, tuple[Formula, ...]]:
        """Return what the claims say in the small cluster in which SAT selects premises.

        Each case maps to the premises that z3 gets for it. A case that mentions no extra replica maps to itself.
        """
        return self._shared.case_splitter.premise_cases(
            self._hypothesis, skolem_count, _selection_cluster_size(skolem_count)
        )

    def _recordable_premises(self, goal: Formula, /) -> Collection[Formula]:
        """Return the formulas that a recorded proof may name as premises. Each is assumed or proved."""
        general_forms = (form for forms in self._premise_cases(self._count_skolems(goal)).values() for form in forms)
        return dict.fromkeys((*f.conjuncts(self._hypothesis), *general_forms, *self._proved_goals))

    def _candidate_premises(self, goal: Formula, /) -> list[Formula]:
        """Return the possible premises, starting with the premises that mention no extra replica."""
        skolem_count = self._count_skolems(goal)
        cases = self._premise_cases(skolem_count)
        premises = [case for case, general_forms in cases.items() if not _is_always_assumed(case, general_forms)]
        # Within each of the two groups, fewer nested quantifiers (`binder_depth`) come first.
        premises.sort(key=lambda case: (cases[case] != (case,), case.binder_depth))
        # Also offer this step's earlier goals that were hard to prove, which the base class keeps in `_lemmas`. Skip a
        # goal with more constants, since it is about a replica that this goal's solvers do not have.
        earlier_goals = (proved for proved in self._lemmas if self._count_skolems(proved) <= skolem_count)
        return [*premises, *earlier_goals]

    def _make_sat_solver(self, skolem_count: int) -> SatSolver:
        """Return the SAT solver that selects premises. It assumes what z3 always assumes."""
        ground_cases = (
            case
            for case, general_forms in self._premise_cases(skolem_count).items()
            if _is_always_assumed(case, general_forms)
        )
        cluster = self._shared.cluster_encoder(_selection_cluster_size(skolem_count))
        return self.enter_context(cluster.make_solver(self._condition, self._shared.in_domains, *ground_cases))

    def _minimise_premises(
        self, goal: Formula, candidates: Sequence[Formula], preferred_premises: set[Formula]
    ) -> list[Formula] | None:
        """Return the general forms of a minimal set of candidates that implies the goal in the small cluster.

        That set joins the preferred premises, which later goals try first. Return None if no set is enough.
        """
        skolem_count = self._count_skolems(goal)
        cases = self._premise_cases(skolem_count)
        cluster = self._shared.cluster_encoder(_selection_cluster_size(skolem_count))
        needed_cases = cluster.select_premises(self._sat_solver_for(skolem_count), candidates, goal)
        if needed_cases is None:
            return None
        preferred_premises.update(needed_cases)
        # An earlier goal is not among the cases, and goes to z3 as it is.
        return [premise for case in needed_cases for premise in cases.get(case, (case,))]

    def _select_premises(self, goal: Formula, preferred_premises: set[Formula]) -> list[Formula] | None:
        """Return the premises for z3, or None if SAT refutes the goal.

        A step that tests `len(isr) > 4` may be right in the small cluster and wrong in a larger one. z3 takes long to
        give up on a false goal, so SAT first tries to refute it in a cluster that is large enough.
        """
        premises = super()._select_premises(goal, preferred_premises)
        # This cluster is above any number that the step compares with a count of replicas.
        replicas = self._step_context.max_replica_constant + 2
        if premises is not None and _selection_cluster_size(self._count_skolems(goal)) < replicas:
            assumptions = self._hypothesis, self._condition, self._shared.in_domains
            # `is_tiny` keeps this quick, with two records and epochs. A failure with any min ISR refutes the goal.
            if self._shared.cluster_encoder(replicas, is_tiny=True).least_failing_min_isr(assumptions, goal):
                premises = None
        # This tells the caller that a retry would be wasted.
        self.is_refuted = premises is None
        return premises


def _is_always_assumed(case: Formula, general_forms: tuple[Formula, ...]) -> bool:
    """Return whether a case has no quantifier and no extra replica, so that z3 always assumes it."""
    return not case.binder_depth and general_forms == (case,)


def _selection_cluster_size(skolem_count: int) -> int:
    """Return the number of replicas with which to select the premises of a goal."""
    return max(skolem_count, min(_MAX_REPLICAS, max(_MIN_REPLICAS, skolem_count + 1)))
