"""Proves the goals of `ranking.py`. Many of those are false, since a heuristic proposes them, and many are alike."""

from __future__ import annotations

from functools import cached_property
from typing import Final

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.goals import GoalProver, SharedProofState, StepContext
from tidegauge.checker.core.prove.all_sizes.instances import ValidFact, skolemise_goal
from tidegauge.checker.core.prove.all_sizes.recorded import Records
from tidegauge.checker.core.prove.answers import Refuted
from tidegauge.checker.core.prove.sat import SatSolver

#: Conflicts after which SAT leaves a goal to z3.
_SCREENING_CONFLICTS: Final = 4_000


class RecoveryGoalProver(GoalProver):
    """Proves consequences of one hypothesis. Goals with the same name are expected to need the same instances."""

    def __init__(self, shared: SharedProofState, hypothesis: Formula, records: Records) -> None:
        super().__init__(shared, {"": hypothesis}, StepContext(records=records))
        self._has_failed = False
        self._found_facts: dict[str, list[ValidFact]] = {}

    def prove_claim(self, claim: Formula, name: str = "") -> bool:
        # While all goals succeed, as for a small edit, z3 only replays records, which is quicker than SAT.
        if self._has_failed and self._fails_at_small_bounds(claim):
            return False
        is_proved = super().prove_claim(claim, name)
        self._has_failed |= not is_proved
        return is_proved

    def _fails_at_small_bounds(self, goal: Formula) -> bool:
        """Whether SAT soon finds a state in which the hypothesis holds and the goal does not. z3 is slow at that."""
        return isinstance(self._screening_solver.prove(self._shared.small_encoder(goal)), Refuted)

    @cached_property
    def _screening_solver(self) -> SatSolver:
        encoder = self._shared.small_encoder
        solver = encoder.make_solver(self._shared.in_domains, self._hypothesis, budget=_SCREENING_CONFLICTS)
        return self.enter_context(solver)

    def _search_for_proof(self, goal: Formula, name: str) -> bool:
        """Begin with the instances of the last search, as the two clauses of recovery differ little."""
        solver = self._solver_for(goal)
        facts = self._found_facts.get(name)
        if facts and solver.refutes_with_facts(f.negate(skolemise_goal(goal)), [], lambda _: facts):
            return True
        is_proved = super()._search_for_proof(goal, name)
        if is_proved:
            self._found_facts[name] = [*solver.asserted_facts]
        return is_proved
