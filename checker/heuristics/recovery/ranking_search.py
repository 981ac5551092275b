"""Looks for a proof that a protocol can recover from every reachable state, once faults stop.

Recovery is split into milestones, say "there is a leader" and then "the followers have caught up". A state's rank is
the number of milestones that it meets in order. A plan is a list of fault-free steps, such as "restart A, elect A",
which takes some states from rank 0 to rank 1. If every reachable state below the top rank has a plan that raises its
rank, all can recover. `engine.py` runs this search, and the result is checked independently afterwards.

A `RankProver` keeps asking a SAT solver for a state of its rank that no plan helps yet, and has its `explorer` search
for a plan from there. If none is found, the solver has presumably made up an unreachable state. `RankingSearch` then
guesses a lemma, an invariant that excludes that state but no sample (a state that random runs have reached). The guess
becomes a candidate: it is assumed from then on, is dropped if a later sample violates it, and must itself be proved by
induction if the proof uses it.

That work is inherited from the learner for ordinary invariants, whose `graph` has the candidates and what is left to
prove of each. It calls a state to exclude a counterexample to induction (CTI). Its `prove_goals` runs this loop, whose
four methods this file overrides:

    for query in prover.violations_after_step(lemma):
        while prover.find_cti(lemma, query, …):
            search._block_cti(prover, lemma, query, …)    # guesses a lemma, from `_prepare_cube_search`

`system` is the protocol as a Boolean circuit. A `Literal` is a condition in that circuit, and `-` negates it.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Final

from tidegauge.checker.core.prove.circuit import TRUE, Literal
from tidegauge.checker.core.prove.guesses import LemmaTemplate, guesses_as_source
from tidegauge.checker.core.prove.recovery_proof import Plan, PlanEffects, rank_conditions
from tidegauge.checker.heuristics.learn.atoms import Atoms
from tidegauge.checker.heuristics.learn.batch_circuit import Array, CircuitEvaluator, pack_states, true_lanes
from tidegauge.checker.heuristics.learn.cubes import CTIS_PER_GUESS, CubeSearch, vary_ctis
from tidegauge.checker.heuristics.learn.proof_graph import LemmaSet, ProofGraph, StepProver
from tidegauge.checker.heuristics.learn.proof_search import ProofSearch
from tidegauge.checker.heuristics.learn.transition_system import Lemma, Transition, TransitionSystem
from tidegauge.checker.heuristics.learn.walks import Sample
from tidegauge.checker.heuristics.recovery.fault_free import FaultFreeExplorer, extract_lane
from tidegauge.checker.heuristics.recovery.template_lemmas import TemplateLemmas
from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.protocol import Condition, Step
from tidegauge.model.language.recovery import recovery_of

#: A state from the solver may be unreachable, so it gets a shorter search for a plan than a sampled state does.
_SHORT_SEARCH_STATES: Final = 3_000
_LONG_SEARCH_STATES: Final = 100_000
_SOLVER_STATES_PER_GUESS: Final = 3
#: Tells the learner that it may work on a prover right away. See `_block_cti`.
_NOT_POSTPONED: Final = 0


class NoPlan(Exception):
    """No plan was found from a reachable state. The arguments are the `RankProver` and the sample."""


class RankProver(StepProver):
    """Collects the plans for one rank.

    To reuse the lemma learner, it poses as a step that must never be enabled. That step's guard holds in the states of
    this rank that no plan takes higher. The base class asks SAT for such a state that satisfies all candidate lemmas.
    """

    def __init__(
        self,
        graph: ProofGraph,
        explorer: FaultFreeExplorer,
        effects: PlanEffects,
        rank: int,
        earlier_plans: Iterable[Plan],
    ) -> None:
        system = graph.system
        recovery = recovery_of(graph.system.protocol)
        scenario = explorer.clause  # has the milestones, and the fault-free (`benign`) steps
        has_this_rank, self._higher_rank = rank_conditions(recovery, scenario, rank)
        # Any step will do as a template, since its guard and updates are replaced.
        pseudo_step = replace(system.protocol.steps[0], guard=(Condition(has_this_rank, None),), updates=())
        super().__init__(graph, Transition(system.circuit, system.state, pseudo_step))
        self.explorer = explorer
        self.plans = list[Plan]()
        #: The guard's conjuncts. The pool of samples caches the values of each.
        self.conditions = [self.transition.guard]
        self.has_higher_rank = explorer.evaluator_for(self._higher_rank)
        self.failure_summary = scenario.milestones[rank].summary
        self._effects = effects
        # Known plans are tried before any search, provided that all their steps are available here.
        self._earlier_plans = [plan for plan in earlier_plans if explorer.transitions.keys() >= set(plan)]
        # The verdict must mention each user's action or action with a caveat that a plan uses, so plans avoid them.
        usable_actions = {step.action for step, _ in scenario.benign}
        self._avoided_actions = {*recovery.custom, *dict(recovery.caveats)} & usable_actions

    def violations_after_step(self, lemma: Lemma) -> Iterator[Literal]:  # noqa: ARG002  # there is one goal
        """Yield the one query to ask. It is TRUE, because every state that satisfies the guard is a failure."""
        yield TRUE

    def find_cti(
        self,
        lemma: Lemma,
        query: Literal,
        new_premises: set[Lemma],
        support: LemmaSet | None,
        near: Array | None = None,
    ) -> Array | None:
        """Add plans for the solver's states until none is left, or return a state for which no plan is found.

        The arguments are only passed on to the base class, which prefers a state like `near`. It collects in `support`
        the lemmas that its proof uses, and in `new_premises` the guesses that it assumes and no other proof needs yet.
        """
        while (state := super().find_cti(lemma, query, new_premises, support, near)) is not None:
            if not self.try_add_plan(state, _SHORT_SEARCH_STATES):
                # Keep the state for `_prepare_cube_search`, in case its own queries find no other.
                self.dead_end = state
                break
        return state

    def try_add_plan(self, state: Array, max_states: int) -> bool:
        """Look for a plan that raises the state's rank. If there is one, stop asking for the states that it helps."""
        plan = next(
            (earlier_plan for earlier_plan in self._earlier_plans if self._raises_rank(state, earlier_plan)), None
        ) or self._find_short_plan(state, max_states)
        if plan:
            # Run the plan on the symbolic state, so that it covers every state from which it works.
            plan_fails = -self._effects.after(plan).holds(self._higher_rank)
            self.plans.append(plan)
            self._narrow_guard(plan_fails)
        return bool(plan)

    def _narrow_guard(self, condition: Literal) -> None:
        """Ask only for states that satisfy the condition from now on.

        The base class discards a solver that old queries have grown beyond `_rebuild_size`, and builds the next from
        `_facts`. So the condition goes there too, and its gates must not count as such growth.
        """
        self._facts.append(condition)
        self.conditions.append(condition)
        self.transition.guard = self._graph.system.circuit.both(self.transition.guard, condition)
        if self.solver:
            size_before = len(self.solver.gates)
            self.solver.add_facts([condition])
            self._rebuild_size += len(self.solver.gates) - size_before

    def find_doubtful_step(self, state: Array, unrestricted: FaultFreeExplorer) -> Step | None:
        """Explain a missing plan by a step that would help, but that no proof may use.

        Such a step is `unclear`: a real system may be unable to take it. The `unrestricted` explorer allows these
        steps.
        """
        if not unrestricted.clause.unclear:
            return None
        plan = unrestricted.find_plan(state, self.has_higher_rank, _LONG_SEARCH_STATES).plan or ()
        # Follow that plan up to the first step that the ordinary explorer could not take.
        for number in plan:
            if not self.explorer.transitions[number].guard_evaluator.evaluate_state(state)[0]:
                return unrestricted.transitions[number].step
            state = unrestricted.follow_plan(state, [number])
        return None

    def _raises_rank(self, state: Array, plan: Plan) -> bool:
        return bool(self.has_higher_rank.evaluate_state(self.explorer.follow_plan(state, plan))[0])

    def _find_short_plan(self, state: Array, max_states: int) -> Plan:
        """Search for a plan and drop its needless steps. Return an empty plan if the search fails."""
        preferred_plan = (
            self._avoided_actions
            and self.explorer.find_plan(state, self.has_higher_rank, _SHORT_SEARCH_STATES, self._avoided_actions).plan
        )
        plan = preferred_plan or self.explorer.find_plan(state, self.has_higher_rank, max_states).plan or ()
        # Try leaving out each step but the last, from back to front.
        for position in reversed(range(len(plan) - 1)):
            shorter_plan = plan[:position] + plan[position + 1 :]
            if self._raises_rank(state, shorter_plan):
                plan = shorter_plan
        # Steps that are disabled are skipped. So a plan that offers each step in every epoch may serve in all of them.
        general_plan = tuple(number for step in plan for number in self.explorer.families[step])
        return general_plan if self._raises_rank(state, general_plan) else plan


class RankingSearch(ProofSearch):
    """The lemma learner, with the additional goal that every state has a plan."""

    def __init__(
        self, system: TransitionSystem, atoms: Atoms, list_templates: Callable[[], list[LemmaTemplate]]
    ) -> None:
        super().__init__(system, atoms)
        self._list_templates = list_templates

    @cached_property
    def _templates(self) -> TemplateLemmas | None:
        """They are built on first use, since most proofs need no new lemma. Only a machine has any."""
        templates = self._list_templates()
        return TemplateLemmas(self, templates) if templates else None

    def write_guesses(self) -> str:
        """Return the Python source of the templates' clauses that the proof uses."""
        templates = vars(self).get("_templates")
        guesses = templates and [guess for lemma, guess in templates.lemmas.items() if lemma in self.graph.needed]
        return guesses_as_source(guesses) if guesses else ""

    def prove_ranks(self, rank_provers: Sequence[RankProver]) -> Iterator[None]:
        """Work until every rank has enough plans, and yield wherever the caller may pause the work.

        Raise `NoPlan`, or whatever `prove_goals` raises.
        """
        # The learner works until every lemma is proved for all steps on its to-do list. So give it a dummy lemma that
        # forbids nothing, and put the rank provers on that list.
        goal = Lemma(self.system, [FALSE], name="every rung is climbed")
        self.graph.add(goal)
        self.graph.goals[goal] = None  # the dict serves as an ordered set
        to_do_lists = self.graph.candidates
        to_do_lists[goal] = dict.fromkeys(rank_provers, _NOT_POSTPONED)
        yield from self.prove_goals()

    def _block_cti(self, prover: StepProver, lemma: Lemma, query: Literal, new_premises: set[Lemma]) -> int:
        """Deal with a state that stands in the way of the proof, by a new plan or else by a guessed lemma.

        No true lemma can exclude a reachable state, so any sample without a plan must get one first.

        Return `_NOT_POSTPONED`, unless even the best guess is too complex for now. Then return a measure of that, its
        price, and the learner does cheaper work first.
        """
        if isinstance(prover, RankProver) and (sample := self._find_sample_without_plan(prover)):
            if not prover.try_add_plan(sample.bits, _LONG_SEARCH_STATES):
                raise NoPlan(prover, sample)
            return _NOT_POSTPONED
        if self._block_by_template(prover, lemma, query, new_premises):
            return _NOT_POSTPONED
        return super()._block_cti(prover, lemma, query, new_premises)

    def _block_by_template(self, prover: StepProver, lemma: Lemma, query: Literal, new_premises: set[Lemma]) -> bool:
        """Add a template's clause, or give up one that has no proof. Return False to leave the state to the cubes."""
        templates = self._templates
        constraints = [prover.transition.guard, query]
        if templates and isinstance(prover, RankProver):
            variations = vary_ctis(self.system, [prover.dead_end], constraints)
            stuck_lanes, _ = prover.explorer.run_randomly(variations, prover.has_higher_rank)
            clause = templates.exclude(prover.dead_end, variations, stuck_lanes)
        elif templates and lemma in templates.lemmas:
            reference = self.pick_reference_samples(prover.transition.guard_evaluator)[0]
            cti = prover.find_cti(lemma, query, new_premises, {}, reference.bits)
            assert cti is not None
            clause = templates.exclude(cti, vary_ctis(self.system, [cti], constraints))
            if clause is None:
                templates.give_up_on(prover.transition.apply(cti))
                return True
        else:
            return False
        if clause:
            new_premises.add(clause)
        return clause is not None

    def _find_sample_without_plan(self, prover: RankProver) -> Sample | None:
        """Search the small permanent set of reachable samples (the corpus), and then the large pool."""
        unplanned = prover.conditions
        corpus_matches = self.samples.find_in_corpus(CircuitEvaluator(self.system.circuit, unplanned))
        return next(iter(corpus_matches), None) or self.samples.find_in_pool(unplanned)

    def _prepare_cube_search(
        self, prover: StepProver, lemma: Lemma, query: Literal, new_premises: set[Lemma]
    ) -> CubeSearch:
        """Collect examples of states without a plan, from which the learner guesses a lemma.

        The `CubeSearch` looks for a conjunction of simple tests (`_atoms`) that is true in many examples and in no
        reachable sample. Its negation is the lemma.
        """
        if not isinstance(prover, RankProver):
            return super()._prepare_cube_search(prover, lemma, query, new_premises)
        system = self.system
        graph = self.graph
        cti_sets = []
        # Ask for states that resemble different samples, so that they share little but the reason for being stuck.
        references = self.pick_reference_samples(prover.transition.guard_evaluator)[:_SOLVER_STATES_PER_GUESS]
        answers = (prover.find_cti(lemma, query, new_premises, {}, sample.bits) for sample in references)
        ctis = [cti for cti in answers if cti is not None] or [prover.dead_end]
        # Assume the lemmas that add no costly proof, and those that the solver has already had to assume.
        premises = [
            -violation
            for candidate in graph.candidates
            if graph.is_free_to_use(candidate) or candidate in new_premises
            for violation in candidate.violations
        ]
        # Multiply the examples by changing variables at random, once within those lemmas and once without them. The
        # first set has the states that block the proof. The second favours a guess that says why states are stuck.
        for constraints in [*system.proved_facts, *premises], []:
            variations = vary_ctis(system, ctis, [prover.transition.guard, *constraints])
            # Drop each variation from which a random run reaches a higher rank, since it needs a plan and not a lemma.
            # A lane is a variation's index. `vary_ctis` repeats the solver's states unchanged in the first
            # `CTIS_PER_GUESS` lanes, and `CubeSearch` expects them there, so those always stay.
            unfinished_lanes, _ = prover.explorer.run_randomly(variations, prover.has_higher_rank)
            stuck_lanes = {*range(CTIS_PER_GUESS), *true_lanes(unfinished_lanes).tolist()}
            cti_sets.append(pack_states([extract_lane(variations, lane) for lane in sorted(stuck_lanes)]))
        return CubeSearch(system, self._atoms, self.samples, cti_sets)
