"""Proves by induction that the claims (lemmas and invariants) hold for all bounds, such as any log length.

Take the claim "the high watermark is at most the log end" and the step `write(leader=A)`. The solver z3 must show that
if all claims and the step's guard hold in a state, the claim holds after the step. If it cannot, the result is a
`Failure` with the names of both. One more claim, `IN_DOMAINS`, says that the step has no model error, such as a read of
a missing key, and keeps each value in its declared range.

`attempt.py` makes an `Induction` and calls `failures`. If there are none, the claims hold in every reachable state.
That method skips cached steps, and states a `Task` for each other step, which `tasks.py` proves. The other public
methods answer follow-up questions, such as what the claims imply.

The `system` is the protocol as formulas about an arbitrary state `before`. `system.formula_of(claim)` is the claim in
that state, and `system.formula_of(claim, Lowering(step.after))` is the claim after a step. `step.cases()` puts unknown
constants (Skolem constants) in place of the step's arguments, with a case for each way in which its replicas may be
equal.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import cache
from typing import Any, Final, NamedTuple

from tidegauge.checker.base.observer import Observer
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.goals import ProofSetup, StepContext
from tidegauge.checker.core.prove.all_sizes.inherited_steps import AllSizesInheritance, find_variables
from tidegauge.checker.core.prove.all_sizes.lowering import Lowering
from tidegauge.checker.core.prove.all_sizes.recorded import CONSEQUENCES, Records
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import Step, System
from tidegauge.checker.core.prove.all_sizes.tasks import Failure, Task, TaskProver, find_failures
from tidegauge.checker.core.prove.all_sizes.trees import Tree
from tidegauge.checker.core.prove.induction import IN_DOMAINS
from tidegauge.checker.core.prove.inheritance import choose_theorems
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.symbolic import Predicate


class ProofGuidance(NamedTuple):
    """What the proof of a similar protocol needed, by step, and the actions that are likeliest to fail."""

    # For each step, the instances of quantified formulas that z3 needed for a shipped model. They are tried first.
    records: Mapping[str, Records] = {}
    suspect_actions: Collection[str] = ()
    # Whether the protocol has variables that remember the past for the proof. Premises are then chosen in another
    # order.
    has_history: bool = False


_NO_GUIDANCE: Final = ProofGuidance()


def _paths_read(claim: Formula) -> set[tuple[Any, ...]]:
    """Return the paths of the state's unknowns that a claim reads."""
    return {node.value.path for node in f.walk([claim]) if node.kind is f.CELL}


def _select_new_faults(system: System) -> list[Step]:
    """Return the cases of the faults, without those that change nothing, or only do what another step can."""
    get_changes = cache(system.changes)
    steps = [case for step in system.steps for case in step.cases()]
    step_count = len(steps)
    for fault in (case for step in system.faults for case in step.cases()):
        conditions = {*f.conjuncts(fault.guard)}
        wider_steps = (step for step in steps if conditions.issuperset(f.conjuncts(step.guard)))
        is_repeated = not get_changes(fault) or get_changes(fault) in map(get_changes, wider_steps)
        if fault.is_safe is not f.TRUE or not is_repeated:
            steps.append(fault)
    return steps[step_count:]


class Induction:
    """The inductive proof of some claims. They are assumed together, with every value in its domain."""

    def __init__(
        self,
        encodings: EncodingPair,
        context: SolverContext,
        claims: Sequence[Predicate],
        symmetry: bool,
        guidance: ProofGuidance = _NO_GUIDANCE,
    ) -> None:
        system = encodings.system
        self._system = system
        self._predicates = claims
        # If set, this exports each question that z3 has answered with `unsat`, which means each part of the proof.
        self._on_refuted = context.on_refuted
        self._guidance = guidance
        self._claims = {claim.name: system.formula_of(claim) for claim in claims}
        self._paths_read_by = cache(_paths_read)
        scalarsets: Sequence[Scalarset] = ()
        # Scalarsets are sets of interchangeable names, such as the replicas. Steps that differ only in those names need
        # one proof. If the number of replicas is unknown (parameterized), a case already stands for any replicas.
        if symmetry and not system.is_parameterized:
            scalarsets = encodings.protocol.scalarsets
        # `small_model` is the protocol at small fixed bounds, on which SAT selects the premises to give to z3.
        self._setup = ProofSetup(
            claims=self._claims,
            in_domains=system.type_assumptions(),
            scalarsets=scalarsets,
            small_model=(system.before, encodings.protocol.cells, encodings.sizes),
            seed=context.seed,
            limits=system.limits if system.is_parameterized else None,
            budget=context.budget,
        )
        self._prover = TaskProver(self._setup, context)
        self._inheritance = None
        # An export must have the whole proof, and without a cache everything is proved from the start.
        if system.proof_cache.is_in_use and not self._on_refuted:
            files = encodings.protocol._further_lemmas.theorem_files
            theorems = choose_theorems(files, find_variables(system).values())
            self._inheritance = theorems and AllSizesInheritance(theorems, system)
        self._initial_steps = self._representatives(system.initial_steps)
        self.steps = self._representatives(system.steps)
        self.steps += self._prover.symmetry.representatives(_select_new_faults(system))

    def _representatives(self, steps: Sequence[Step]) -> list[Step]:
        """Return the cases of the steps, without those that symmetry turns into an earlier one."""
        return self._prover.symmetry.representatives([case for step in steps for case in step.cases()])

    def implies(self, goal: Predicate) -> bool:
        """Whether the claims are shown to imply the goal."""
        return self._implies_formula(self._system.formula_of(goal), goal.name)

    def are_well_defined(self, *predicates: Predicate) -> bool:
        """Whether the claims rule out that these predicates read a missing key, or an offset that cannot exist."""
        conditions = (replace(predicate, term=predicate.is_defined) for predicate in predicates)
        return all(self._implies_formula(self._system.formula_of(predicate), IN_DOMAINS) for predicate in conditions)

    def step_implies_guard(self, step: Step, guard: Formula) -> bool:
        """Whether the step's own guard is shown to imply `guard`, which may be any formula. No claim is assumed."""
        self._prover.context.work_spent = 0
        with self._prover.make_goal_prover(
            {}, StepContext(condition=step.guard, skolem_count=step.skolem_count)
        ) as goal_prover:
            return goal_prover.prove_claim(guard, str(step))

    def proves_rule(
        self,
        action: str,
        rule: PredicateFunction,
        exemption: PredicateFunction,
        lemmas: Sequence[PredicateFunction] = (),
    ) -> bool:
        """Whether the claims are shown to imply that each step of the action satisfies an invariant of steps.

        For example, the `rule` may be "the step takes back no ISR request". A step may break it if it always satisfies
        the `exemption`, here "the step makes those requests outdated". Further `lemmas` are assumed only once proved.
        """
        system = self._system
        # `stage` translates a Python function to a symbolic predicate.
        stage = system.form.predicate
        candidates = [*map(stage, lemmas)]
        while True:
            assumed = f.and_(*map(system.formula_of, candidates))
            preserved = [lemma for lemma in candidates if self._is_inductive(lemma, assumed)]
            if len(preserved) == len(candidates):
                break
            candidates = preserved
        steps = [step for step in system.steps if step.action.name == action]
        for case in (case for step in steps for case in step.cases()):
            # A rule about steps reads the state before the step, and the state after it.
            both_states = Lowering(system.before, case.after)
            if self.follows_in_step(case, assumed, system.formula_of(stage(rule), both_states)):
                continue
            if not self.step_implies_guard(case, system.formula_of(stage(exemption), both_states)):
                return False
        return True

    def _is_inductive(self, lemma: Predicate, assumed: Formula) -> bool:
        """Whether a lemma is shown to hold initially, and to be preserved wherever the claims and `assumed` hold."""
        system = self._system
        for start in (case for step in system.initial_steps for case in step.cases()):
            if not self.step_implies_guard(start, system.formula_of(lemma, Lowering(start.after))):
                return False
        before = system.formula_of(lemma)
        for case in (case for step in (*system.steps, *system.faults) for case in step.cases()):
            after = system.formula_of(lemma, Lowering(case.after))
            # Equal formulas are one object, so `is` detects a step that leaves the lemma alone.
            if after is not before and not self.follows_in_step(case, assumed, after):
                return False
        return True

    def follows_in_step(self, case: Step, assumed: Formula, goal: Formula) -> bool:
        """Whether the goal is shown to follow from the claims, the guard of a step's case, and what is `assumed`."""
        self._prover.context.work_spent = 0
        situation = StepContext(
            f.and_(case.guard, assumed),
            skolem_count=case.skolem_count,
            max_replica_constant=case.action.most_members,  # 4 if the action tests `len(isr) > 4`
        )
        with self._prover.make_goal_prover(self._claims, situation) as goals:
            return goals.prove_claim(goal, str(case))

    def _implies_formula(self, claim: Formula, name: str) -> bool:
        """Whether the claims are shown to imply a formula about the same state."""
        self._prover.context.work_spent = 0
        records = self._guidance.records.get(CONSEQUENCES)  # the key for proofs that belong to no step
        with self._prover.make_goal_prover(self._claims, StepContext(records=records)) as goal_prover:
            return goal_prover.prove_claim(claim, name)

    def smallest_failing_cluster(self, failure: Failure, max_replicas: int) -> tuple[int, int] | None:
        """Find the smallest cluster in which SAT confirms the failure, among those with up to `max_replicas` replicas.

        Return its number of replicas, and the least min.insync.replicas.
        """
        # Restate the failed claim as one goal, and then try to refute it with 1, 2, ... replicas.
        cases = [step for step in (*self._initial_steps, *self.steps) if str(step) == failure.step]
        tasks = [self._make_task(step, step in self._initial_steps) for step in cases]
        goals = [
            f.implies(task.step_context.condition, claim)
            for task in tasks
            for name, claim in task.claims_after
            if name == failure.name
        ]
        if failure.name == IN_DOMAINS:
            goals += [task.is_safe for task in tasks]
        goal = f.and_(*goals)
        assumptions = [self._setup.in_domains]
        if not tasks[0].is_initial:
            assumptions += self._claims.values()
        for replicas in range(1, max_replicas + 1):
            encoder = self._prover.cluster_encoder(replicas, is_tiny=True)  # with only two records and epochs
            min_isr = encoder.least_failing_min_isr(assumptions, goal)
            if min_isr:
                return replicas, min_isr
        return None

    def failures(self, observer: Observer, first_step: str = "", workers: int = 1) -> Iterator[Failure]:
        """Yield what is not proved: nothing, if the claims hold initially and every step preserves them.

        `first_step` is tried first, and then the steps of the suspect actions.
        """
        initial_steps = self._initial_steps
        suspects = self._guidance.suspect_actions
        steps = sorted(
            [*initial_steps, *self.steps], key=lambda step: (str(step) != first_step, step.action.name not in suspects)
        )
        proof_cache = self._system.proof_cache
        setup = self._setup
        # The cache has an entry for each step that an earlier run has proved from the same claims, in the same way.
        method = setup.seed, bool(setup.scalarsets)
        hypothesis_key = proof_cache.make_key([*self._claims.values()], method)
        keys = {
            step: proof_cache.make_key(hypothesis_key, step in initial_steps, self._cache_key_parts(step))
            for step in steps
        }
        # A cached proof also assumed the variables' ranges. Those are stored beside the key, so that the entry still
        # counts after the user adds a variable.
        domain_digests = {proof_cache.digest_parts(conjunct) for conjunct in f.conjuncts(setup.in_domains)}
        # An export must have the whole proof, so no step is skipped then.
        uncached_steps = [
            step for step in steps if self._on_refuted or not proof_cache.is_proved_from(keys[step], domain_digests)
        ]

        def prove_steps(prover: TaskProver, open_steps: Sequence[Step]) -> Iterator[Failure]:
            tasks = [self._make_task(step, step in initial_steps) for step in open_steps]
            return find_failures(prover, tasks, observer, workers)

        # Skipping cached steps changes what z3 was asked before, and so might cause a failure. The other steps are
        # therefore tried on a separate prover. If any fails, the main prover starts over as if there were no cache.
        must_prove_every_step = uncached_steps == steps
        if uncached_steps and not must_prove_every_step:
            separate_prover = TaskProver(setup, SolverContext(setup.seed, budget=setup.budget))
            must_prove_every_step = any(prove_steps(separate_prover, uncached_steps))
        failure = None
        if must_prove_every_step:
            for failure in prove_steps(self._prover, steps):
                yield failure
        if failure is None:  # nothing was yielded, so every step is proved
            for step in uncached_steps:
                proof_cache.add_proved_from(keys[step], domain_digests)

    def _cache_key_parts(self, step: Step) -> list[Tree]:
        """Return all that a step's obligation says beside the claims and the assumed domains.

        That names only the cells that the step reads or writes. A claim after the step is the same claim with the
        `changes` put in, and a cell that does not change stays in its domain. A further variable adds only to the
        assumed domains, and a proof stays valid if more is assumed. So such a variable spares the other steps.
        """
        system = self._system
        assumed_domains = {*f.conjuncts(self._setup.in_domains)}
        domain_goals = [
            conjunct for conjunct in f.conjuncts(system.in_domains(step.after)) if conjunct not in assumed_domains
        ]
        changes = system.changes(step)
        # A new value such as `k + 1` has a placeholder k for its key. Placeholders are named by depth
        # of nesting, so adding a field can change which key k means. The old value, such as `x(j, k)`, settles that.
        old_values = [system.unknown_at[path] for path in changes]
        return [step.guard, step.is_safe, changes, old_values, domain_goals]

    def _make_task(self, step: Step, is_initial: bool) -> Task:
        """State what must hold after the step. A claim that reads nothing which the step changes needs no proof."""
        system = self._system
        after = Lowering(step.after)
        changed_paths = system.changes(step).keys()
        affected_claims = {
            claim.name: claim
            for claim in self._predicates
            if is_initial or changed_paths & self._paths_read_by(self._claims[claim.name])
        }
        inherited_names, stronger_goals = ([], {}) if is_initial else self._apply_theorems(step, affected_claims)
        open_names = [name for name in affected_claims if name not in inherited_names]

        def state_after(names: Sequence[str]) -> list[tuple[str, Formula]]:
            return [(name, system.formula_of(affected_claims[name], after)) for name in names]

        goals = [(IN_DOMAINS, system.in_domains(step.after)), *state_after(open_names)]
        # Hints and inherited claims only serve as premises, and take time to state.
        needs_premises = bool(open_names) or not inherited_names
        step_context = StepContext(
            condition=step.guard,
            hints=list(system.hints(step)) if needs_premises else (),
            records=self._guidance.records.get(str(step)),
            skolem_count=step.skolem_count,
            max_replica_constant=step.action.most_members,
            has_history=self._guidance.has_history,
        )
        inherited_claims = state_after(inherited_names) if needs_premises else ()
        return Task(str(step), is_initial, step.is_safe, step_context, goals, inherited_claims, stronger_goals)

    def _apply_theorems(self, step: Step, names: Collection[str]) -> tuple[list[str], dict[str, Formula]]:
        """Return those of these claims that the step is known to preserve, and easier goals for some others."""
        inheritance = self._inheritance
        if inheritance is None:
            return [], {}
        transition = inheritance.describe_step(step, [self._setup.in_domains, *self._claims.values()])
        inherited_names = [name for name in names if inheritance.is_inherited(self._claims[name], transition)]
        open_claims = {name: self._claims[name] for name in names if name not in inherited_names}
        goals = inheritance.state_stronger_goals(open_claims, step, transition)
        inherited_names += [name for name, goal in goals.items() if goal is self._claims[name]]
        return inherited_names, goals
