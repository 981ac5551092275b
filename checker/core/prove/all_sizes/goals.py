"""Proves with the solver z3 that one step preserves the lemmas and invariants (the claims), for all sizes.

Take the claim "every record in A's log has been produced", and a step in which A fetches from B. The goal is that claim
after the step. z3 is asked whether the step can run and leave a bad record at some offset k. (`skolemise_goal` makes up
such a constant, a Skolem constant.) To refute that question, z3 needs the right assumptions (premises), here the claims
about both logs before the step. It also needs each "for all" spelled out at the right index (an instance), here at k.
The work is in choosing few enough of both.

`tasks.py` makes a `GoalProver` for each step. `prove_claim` splits a claim into its conjuncts, and tries these on each,
the cheapest first:

    1. the premises and instances stored from the proof of a similar protocol (`_prove_from_record`);
    2. what the same claim says before the step (`_search_for_proof`, as are the next two);
    3. the premises that a SAT solver needs for the same goal at small, fixed sizes (`_select_premises`);
    4. those premises, and then every other claim.

Some premises are costly. An instance of "for all i, start_of[log[i].epoch] <= i" brings in a new index, `log[k].epoch`,
which calls for further instances. So a model may offer hints, such as "truncation keeps what the leader has". A hint is
proved once from the costly premise, and the step's other goals then use the hint instead.

Nothing but z3's `unsat` proves a goal, so a bad choice of premises or instances cannot prove a false claim.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import ExitStack
from functools import cache, cached_property, partial
from itertools import chain
from typing import Final, NamedTuple

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.cluster import ClusterEncoder
from tidegauge.checker.core.prove.all_sizes.finite import CircuitEncoder
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.instances import skolemise_goal
from tidegauge.checker.core.prove.all_sizes.naming import CaseSplitter
from tidegauge.checker.core.prove.all_sizes.recorded import FormulaNames, ProofRecord, Records
from tidegauge.checker.core.prove.all_sizes.solver import Solver, SolverContext
from tidegauge.checker.core.prove.all_sizes.symmetry import Symmetry
from tidegauge.checker.core.prove.all_sizes.trees import Tree
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.protocol import Cell
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND

#: Rounds of instances for one attempt at a goal.
MAX_ROUNDS: Final = 400
#: Premises with more nested quantifiers than this are tried last.
_MAX_SHALLOW_DEPTH: Final = 2
#: The bounds at which SAT looks for a failing step among many replicas. They can be this small because that step may
#: start in any state, so no records or epochs are spent on getting there.
TINY_BOUNDS: Final = {"log_size": 2, "records": 2, "epochs": 2}


class ProofSetup(NamedTuple):
    """What all steps of a proof have in common. Worker processes get these formulas, and run no user's code.

    `claims` and `in_domains` are the induction hypothesis. `small_model` has the state as formulas, and the scalar
    variables and small bounds with which SAT selects premises.
    """

    claims: Mapping[str, Formula]
    # The condition that every variable is within its declared range.
    in_domains: Formula
    # The types whose values are interchangeable, such as the replicas.
    scalarsets: Sequence[Scalarset]
    small_model: tuple[Tree, Sequence[Cell], Mapping[str, int]]
    seed: int
    # The range of each state variable. It is set only if the number of replicas is unknown.
    limits: Mapping[f.Cell, tuple[Formula, Formula]] | None = None
    budget: int | None = None  # the most work that z3 may do for one step


class StepContext(NamedTuple):
    """What is known about one step beside the claims, and guidance for its proof."""

    condition: Formula = f.TRUE  # the step's guard
    hints: Sequence[Formula] = ()
    records: Records | None = None  # by claim, what the proof of a similar protocol needed
    # Only `ParameterizedGoalProver` reads these two: how many distinct replicas the step's arguments name, and the
    # largest number that the action compares with a count of replicas, as in `len(isr) > 4`.
    skolem_count: int = 0
    max_replica_constant: int = 0
    # Whether the proof has added variables that remember earlier epochs.
    has_history: bool = False


class SharedProofState:
    """The solver context and caches that consecutive steps share. `premises` has what each claim has needed so far."""

    def __init__(self, setup: ProofSetup, context: SolverContext) -> None:
        self.setup = setup
        self.claims = setup.claims
        self.in_domains = setup.in_domains
        self.context = context
        self.symmetry = Symmetry(setup.scalarsets, [self.in_domains, *self.claims.values()])
        self.premises: dict[str, set[Formula]] = {}
        # Records refer to formulas by the short digests that this gives them.
        self.names = FormulaNames()
        # These two serve only a proof for an unknown number of replicas.
        self.case_splitter = CaseSplitter()
        self.cluster_encoder = cache(partial(_make_cluster_encoder, setup))

    @cached_property
    def small_encoder(self) -> CircuitEncoder:
        """A new SAT encoder for selecting premises.

        The check that precedes the proof has an encoder too, but skips whatever the disk cache has. Reusing that
        encoder would let the cache influence which premises are selected.
        """
        return CircuitEncoder(*self.setup.small_model)


def _make_cluster_encoder(setup: ProofSetup, replicas: int, is_tiny: bool = False) -> ClusterEncoder:
    """Return a SAT encoder for this many replicas, at the small bounds or at `TINY_BOUNDS`."""
    _, _, small_bounds = setup.small_model
    sizes = {**small_bounds}
    if is_tiny:
        sizes |= TINY_BOUNDS
    sizes[REPLICAS_BOUND] = replicas
    return ClusterEncoder(setup.limits or {}, sizes)


class GoalProver(ExitStack):
    """Proves consequences of some claims and a step's guard. Use it in a `with` block, which frees its SAT solvers."""

    #: `ParameterizedGoalProver` sets this if it finds the latest goal false, so that `tasks.py` does not try again.
    is_refuted = False

    def __init__(self, shared: SharedProofState, claims: Mapping[str, Formula], step_context: StepContext) -> None:
        super().__init__()
        self._shared = shared
        self._claims = claims
        self._step_context = step_context
        self._condition = step_context.condition
        self._hints = step_context.hints
        self._records = step_context.records
        self._hypothesis = f.and_(*claims.values())
        self._is_costly = shared.context.axioms.is_costly
        # Goals that need no proof. Without claims, as for an initial step, there are none.
        self._assumed_conjuncts = {*f.conjuncts(self._hypothesis), *f.conjuncts(shared.in_domains)} if claims else set()
        self._proved_goals: list[Formula] = []
        self._lemmas: list[Formula] = []  # the proved hints and goals that stand in for costly premises

    def prove_claim(self, claim: Formula, name: str = "") -> bool:
        """Return whether every goal of the claim is proved. For a hint, `name` is empty."""
        for goals in self._split_into_goals(claim, name):
            if self._prove_from_record(goals, name):
                continue
            for goal in goals:
                is_replayed = len(goals) > 1 and self._prove_from_record([goal], name)  # the record may still fit some
                if not (is_replayed or self._search_for_proof(goal, name)):
                    return False
                self._proved_goals.append(goal)
        return True

    def accept_claim(self, claim: Formula, name: str) -> None:
        """Let later goals use a claim that a theorem has settled, as they would if it had been proved here."""
        self._proved_goals += chain.from_iterable(self._split_into_goals(claim, name))

    def prove_recorded_hints(self) -> None:
        """Prove the parts of the hints that have records, since other records may name them as premises."""
        if not self._records:
            return
        for hint in self._hints:
            for goal in chain.from_iterable(self._split_into_goals(hint, "")):
                name = self._shared.names.name(goal)
                if name in self._records and self._prove_from_record([goal], name):
                    self._lemmas.append(goal)

    def _prove_from_record(self, goals: Sequence[Formula], name: str) -> bool:
        """Whether z3 proves the goals in one question, with the premises and instances that were recorded.

        A claim without a record has needed nothing but its own instances at the goals.
        """
        if self._records is None or not name:
            return False
        record = self._records.get(name, ProofRecord())
        names = self._shared.names
        # Assume the claim before the step, and those known formulas whose hashes the record lists.
        claim_before = self._matching_premises(goals, name)
        premises = []
        if record.premises:
            premises = [
                premise for premise in self._recordable_premises(goals[0]) if names.name(premise) in record.premises
            ]
        # `resolve_facts` turns the record's digests back into instances, and skips those that an edit has changed.
        question = f.and_(self._condition, f.negate(skolemise_goal(f.and_(*goals))), *claim_before, *premises)
        is_proved = self._solver_for(goals[0]).refutes_with_facts(
            question, claim_before, partial(names.resolve_facts, record)
        )
        if is_proved:
            self._proved_goals += goals
        return is_proved

    def _search_for_proof(self, goal: Formula, name: str) -> bool:
        """Search for a proof of one goal, by refuting its negation."""
        self.is_refuted = False
        solver = self._solver_for(goal)
        question = f.and_(self._condition, f.negate(skolemise_goal(goal)))
        # Most goals follow at once from what the same claim says before the step.
        matching_premises = self._matching_premises([goal], name)
        if name and solver.refutes(f.and_(question, *matching_premises), matching_premises, f.TRUE, rounds=1):
            return True

        claim_before = self._claim_before_step(goal, name)
        # The premises that this claim has needed so far, also in other steps, are tried first.
        preferred_premises = self._shared.premises.setdefault(name, set())
        preferred_premises.update(f.conjuncts(claim_before))
        selected_premises = self._select_premises(goal, preferred_premises)
        if selected_premises is None:
            return False
        # It is sound to add these: each follows from the claims, or was proved under this condition.
        question = f.and_(question, *selected_premises)
        # `refutes` adds instances of the selected premises first, and then of its third argument. What is enough at
        # small bounds may not be for all sizes, so the second attempt passes every claim there.
        is_proved = solver.refutes(question, selected_premises, claim_before, MAX_ROUNDS)
        # It also looks into the definitions of values that loops compute, such as "the first offset with this epoch".
        if not (
            is_proved or solver.refutes(question, selected_premises, self._hypothesis, MAX_ROUNDS, expands_folds=True)
        ):
            return False
        # Later goals may use this goal in place of the costly premises that it needed.
        if any(map(self._is_costly, selected_premises)):
            self._lemmas.append(goal)
        return True

    def _select_premises(self, goal: Formula, preferred_premises: set[Formula]) -> list[Formula] | None:
        """Return premises that imply the goal at small bounds, or None if there are none.

        They come from the first set that is enough: those that this claim has needed before (`preferred_premises`), all
        that are not costly, or all.
        """
        cheap_premises = [premise for premise in self._candidate_premises(goal) if not self._is_costly(premise)]
        for candidates in ([premise for premise in cheap_premises if premise in preferred_premises], cheap_premises):
            selected_premises = self._minimise_premises(goal, candidates, preferred_premises)
            if selected_premises is not None:
                return selected_premises
        # Before taking costly premises, prove the hints and start again, since a hint may do instead.
        hints = self._hints
        if not hints:
            return self._select_costly_premises(goal, preferred_premises)
        self._hints = ()  # they are tried only once, and their own proofs come through here
        for hint in hints:
            self.prove_claim(hint)
        return self._select_premises(goal, preferred_premises)

    def _select_costly_premises(self, goal: Formula, preferred_premises: set[Formula]) -> list[Formula] | None:
        """Select among all premises, costly or not.

        What is already proved of this step is preferred to the claims. After a batch, "the log's epochs never decrease"
        saves reasoning about where the batch came from. Lemmas about the history of epochs nest quantifiers deeply. If
        the proof has such lemmas, shallow premises are preferred to deep premises.
        """
        # `binder_depth` counts nested quantifiers, and is 0 for a formula without any.
        proved_premises = [premise for premise in self._recordable_premises(goal) if premise.binder_depth]
        candidates = self._candidate_premises(goal)
        if self._step_context.has_history:
            candidates = [*dict.fromkeys((*proved_premises, *candidates))]
            first_choice = [premise for premise in candidates if premise.binder_depth <= _MAX_SHALLOW_DEPTH]
        else:
            first_choice = [*dict.fromkeys((*proved_premises, *filter(self._is_costly, candidates)))]
            candidates = [*dict.fromkeys((*first_choice, *candidates))]
        selected_premises = self._minimise_premises(goal, first_choice, preferred_premises)
        if selected_premises is None:
            return self._minimise_premises(goal, candidates, preferred_premises)
        return selected_premises

    # With a known number of replicas, all goals share one solver and one list of premises, so most methods below ignore
    # the goal. `ParameterizedGoalProver` overrides them to look at the replicas that it mentions.

    def _split_into_goals(self, claim: Formula, _name: str, /) -> Iterator[list[Formula]]:
        """Yield goals that imply the claim, in groups that can be asked together."""
        goals = [goal for goal in f.conjuncts(claim) if goal not in self._assumed_conjuncts]
        # Of goals that differ only by a symmetric swap of replicas, one is enough.
        distinct_goals = [*self._shared.symmetry.distinct_goals(goals, self._condition)]
        if distinct_goals:
            yield distinct_goals

    def _claim_before_step(self, _goal: Formula, name: str, /) -> Formula:
        """Return what the claim of that name says before the step."""
        return self._claims.get(name, f.TRUE)

    def _matching_premises(self, goals: Sequence[Formula], name: str) -> list[Formula]:
        """Return the parts of the claim before the step that are most like these goals."""
        return [self._claim_before_step(goals[0], name)]

    def _solver_for(self, _goal: Formula, /) -> Solver:
        return self._only_solver

    @cached_property
    def _only_solver(self) -> Solver:
        return Solver(self._shared.context, self._hypothesis, self._shared.in_domains)

    def _recordable_premises(self, _goal: Formula, /) -> Collection[Formula]:
        """Return the formulas that a record may name as premises. Each is assumed or proved."""
        return self._proved_goals

    def _candidate_premises(self, _goal: Formula, /) -> list[Formula]:
        """Return the formulas that a search may take as premises, the simplest first.

        Formulas without a quantifier are left out, since the solver always assumes them.
        """
        quantified = (premise for premise in f.conjuncts(self._hypothesis) if premise.binder_depth)
        return [*sorted(quantified, key=lambda premise: premise.binder_depth), *self._lemmas]

    @cached_property
    def _premise_selector(self) -> SatSolver:
        """The SAT solver that selects premises. It assumes what z3 has without any instance."""
        ground_premises = (premise for premise in f.conjuncts(self._hypothesis) if not premise.binder_depth)
        return self.enter_context(
            self._shared.small_encoder.make_solver(self._condition, self._shared.in_domains, *ground_premises)
        )

    def _minimise_premises(
        self, goal: Formula, candidates: Sequence[Formula], preferred_premises: set[Formula]
    ) -> list[Formula] | None:
        """Return a minimal set of candidates that implies the goal at small bounds, and prefer those from now on."""
        selected_premises = self._shared.small_encoder.select_premises(self._premise_selector, candidates, goal)
        preferred_premises.update(selected_premises or ())
        return selected_premises
