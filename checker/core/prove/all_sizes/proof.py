"""Proves by induction that the claims (lemmas and invariants) hold for all bounds, such as any log length.

Take the claim "the high watermark is at most the log end" and the step `write(leader=A)`. The solver z3 must show that
if all claims and the step's guard hold in a state, the claim holds after the step. If it cannot, the result is a
`Failure` with the names of both. One more claim, `IN_DOMAINS`, says that the step has no model error, such as a read of
a missing key, and keeps each value in its declared range.

`attempt.py` makes an `Induction` and calls `failures`. If there are none, the claims hold in every reachable state.
That method skips cached steps, states a `_Task` for each other step, and cuts the tasks into batches for workers.
`goals.py` talks to z3. The other public methods answer follow-up questions, such as what the claims imply.

Whether z3 succeeds can depend on the questions that it was asked before, but the result must not depend on the number
of workers. Say that there are eight tasks in batches of two. Task 5 counts as proved if either of these proves it:

- the main prover, after it was asked tasks 0 to 4;
- a new prover for the batch, after task 4, with one retry of task 5 alone.

A single process tries them in that order, and workers try the batches first. Each attempt sees the same earlier
questions either way.

The `system` is the protocol as formulas about an arbitrary state `before`. `system.formula_of(claim)` is the claim in
that state, and `system.formula_of(claim, Lowering(step.after))` is the claim after a step. `step.cases()` puts unknown
constants (Skolem constants) in place of the step's arguments, with a case for each way in which its replicas may be
equal.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from math import ceil
from typing import Any, Final, NamedTuple

from tidegauge.checker.base.limits import Lookout, limited, resident_memory, room_for_depth
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.processes import WorkResult, processes_for, side_by_side
from tidegauge.checker.base.stopping import Stopping
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.goals import GoalProver, ProofSetup, SharedProofState, StepContext
from tidegauge.checker.core.prove.all_sizes.inherited_steps import AllSizesInheritance, find_variables
from tidegauge.checker.core.prove.all_sizes.lowering import Lowering
from tidegauge.checker.core.prove.all_sizes.parameterized_goals import ParameterizedGoalProver
from tidegauge.checker.core.prove.all_sizes.recorded import CONSEQUENCES, Records
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
from tidegauge.checker.core.prove.all_sizes.system import Step, System
from tidegauge.checker.core.prove.all_sizes.trees import Tree
from tidegauge.checker.core.prove.induction import IN_DOMAINS
from tidegauge.checker.core.prove.inheritance import choose_theorems
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.symbolic import Predicate

#: The number of batches. It is the same for any number of workers, so that the result is too.
_BATCH_COUNT: Final = 4


@dataclass(frozen=True, slots=True)
class Failure:
    """A claim, or `IN_DOMAINS`, that a step is not shown to preserve.

    It `is_certain` if SAT has shown that no other attempt could succeed.
    """

    name: str
    step: str
    is_certain: bool = field(default=False, compare=False)
    is_over_budget: bool = field(default=False, compare=False)


class ProofGuidance(NamedTuple):
    """What the proof of a similar protocol needed, by step, and the actions that are likeliest to fail."""

    # For each step, the instances of quantified formulas that z3 needed for a shipped model. They are tried first.
    records: Mapping[str, Records] = {}
    suspect_actions: Collection[str] = ()
    # Whether the protocol has variables that remember the past for the proof. Premises are then chosen in another
    # order.
    has_history: bool = False


_NO_GUIDANCE: Final = ProofGuidance()


class _Task(NamedTuple):
    """What must be proved of one step, which may be a step that makes an initial state.

    `is_safe` says that the step has no model error, such as a read of a missing key. The `inherited_claims` need no
    proof. If a claim has one of the `stronger_goals`, that is tried first.
    """

    step: str
    is_initial: bool
    is_safe: Formula
    step_context: StepContext
    claims_after: Sequence[tuple[str, Formula]]
    inherited_claims: Sequence[tuple[str, Formula]] = ()
    stronger_goals: Mapping[str, Formula] = {}


def _can_pickle(cells: object) -> bool:
    """Whether the cells can be sent to a worker, which cannot import a user's own class of domain."""
    try:
        pickle.dumps(cells)
    except (pickle.PicklingError, AttributeError, TypeError):
        return False
    return True


class _TaskProver(SharedProofState):
    """Proves one task after another, with the same z3 context."""

    def make_goal_prover(self, claims: Mapping[str, Formula], step_context: StepContext) -> GoalProver:
        # `limits` is set only if the number of replicas is unknown.
        if self.setup.limits is None:
            return GoalProver(self, claims, step_context)
        return ParameterizedGoalProver(self, claims, step_context)

    def failures(self, task: _Task) -> Iterator[Failure]:
        """Yield each claim that the task's step is not shown to preserve."""
        hypothesis = {} if task.is_initial else self.claims
        # Each task gets the whole budget.
        self.context.work_spent = 0
        if task.is_safe is not f.TRUE:
            # A model error can occur in the guard itself, so the guard is not assumed here.
            with self.make_goal_prover(
                hypothesis, task.step_context._replace(condition=f.TRUE, hints=())
            ) as goal_prover:
                if not goal_prover.prove_claim(task.is_safe, IN_DOMAINS):
                    yield Failure(IN_DOMAINS, task.step, is_over_budget=self.context.is_over_budget)
        with self.make_goal_prover(hypothesis, task.step_context) as goal_prover:
            # Hints are small facts about the step, which may serve as premises once they are proved.
            goal_prover.prove_recorded_hints()
            for name, claim in task.claims_after:
                if name in task.stronger_goals and goal_prover.prove_claim(task.stronger_goals[name], name):
                    continue
                if not goal_prover.prove_claim(claim, name):
                    yield Failure(name, task.step, goal_prover.is_refuted, self.context.is_over_budget)
                elif name == IN_DOMAINS:  # a theorem says nothing of a state outside the domains
                    for inherited_name, inherited_claim in task.inherited_claims:
                        goal_prover.accept_claim(inherited_claim, inherited_name)


def _count_proved(setup: ProofSetup, batch: Sequence[_Task], on_refuted: Callable[[str], None] | None = None) -> int:
    """Prove a batch with a new prover, and return how many of its tasks are proved before the first that fails.

    A task that fails after other tasks, or with recorded instantiations, is tried again alone and without the records.
    That is not done if the task has used up its budget.
    """
    prover = _TaskProver(setup, SolverContext(setup.seed, on_refuted, setup.budget))
    for proved_count, task in enumerate(batch):
        if any(prover.failures(task)):
            # The first task of a batch, if it has no records, has just been tried alone already.
            had_prior_context = proved_count > 0 or task.step_context.records is not None
            retry_may_help = had_prior_context and not prover.context.is_over_budget
            isolated_task = task._replace(step_context=task.step_context._replace(records=None))
            if not (retry_may_help and _count_proved(setup, [isolated_task], on_refuted)):
                return proved_count
    return len(batch)


def _count_proved_in_worker(setup: ProofSetup, batch: Sequence[_Task], most_memory: int | None) -> int:
    # A worker must set up for itself z3's options, a deep stack, and the watch on its memory and on requests to stop.
    with solver_tuning(), room_for_depth(), limited(Lookout(most_memory=most_memory, interrupted=Stopping.asked)):
        return _count_proved(setup, batch)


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
        self._prover = _TaskProver(self._setup, context)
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

        find_failures = partial(self._find_failures, initial_steps=initial_steps, observer=observer, workers=workers)
        # Skipping cached steps changes what z3 was asked before, and so might cause a failure. The other steps are
        # therefore tried on a separate prover. If any fails, the main prover starts over as if there were no cache.
        must_prove_every_step = uncached_steps == steps
        if uncached_steps and not must_prove_every_step:
            must_prove_every_step = any(
                find_failures(_TaskProver(setup, SolverContext(setup.seed, budget=setup.budget)), uncached_steps)
            )
        failure = None
        if must_prove_every_step:
            for failure in find_failures(self._prover, steps):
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

    def _find_failures(
        self,
        prover: _TaskProver,
        steps: Sequence[Step],
        initial_steps: Sequence[Step],
        observer: Observer,
        workers: int,
    ) -> Iterator[Failure]:
        """Yield the failures of the steps that neither `prover` nor a new prover for their batch can prove."""
        tasks = [self._make_task(step, step in initial_steps) for step in steps]
        batch_size = ceil(len(steps) / _BATCH_COUNT)
        batches = [tasks[index : index + batch_size] for index in range(0, len(tasks), batch_size)]
        _, cells, _ = self._setup.small_model
        can_use_workers = not self._on_refuted and _can_pickle(cells)
        # A proof that only replays records is done before workers would have started.
        is_recorded = all(task.step_context.records is not None for task in tasks)
        proved_counts = {}  # for each batch that has been tried, how many of its tasks are proved
        if can_use_workers and not is_recorded and processes_for(len(batches), workers) > 1:
            proved_counts = self._prove_in_workers(batches, observer, workers)
        # A batch stops at its first failure, so its tasks from that position on are unproved. Without workers, all are.
        unproved_indices = [
            index for index in range(len(tasks)) if index % batch_size >= proved_counts.get(index // batch_size, 0)
        ]
        # `prover` repeats the earlier tasks that workers have proved, to get the same questions as without workers.
        tasks_to_ask = tasks[: max(unproved_indices, default=-1) + 1]
        for index, task in enumerate(tasks_to_ask):
            observer.done(index, len(tasks), "parts")
            if observer.interrupted():
                raise KeyboardInterrupt
            batch_number, position = divmod(index, batch_size)
            for failure in prover.failures(task):
                # Before reporting a failure, try its batch, unless that was done or the claim is known to fail.
                if batch_number not in proved_counts and not failure.is_certain:
                    proved_counts[batch_number] = _count_proved(self._setup, batches[batch_number], self._on_refuted)
                if position < proved_counts.get(batch_number, 0):  # its batch has proved it
                    break
                yield failure

    def _make_task(self, step: Step, is_initial: bool) -> _Task:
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
        return _Task(str(step), is_initial, step.is_safe, step_context, goals, inherited_claims, stronger_goals)

    def _apply_theorems(self, step: Step, names: Collection[str]) -> tuple[list[str], dict[str, Formula]]:
        """Return those of these claims that the step is known to preserve, and easier goals for some others."""
        inheritance = self._inheritance
        if inheritance is None:
            return [], {}
        transition = inheritance.describe_step(step, [self._setup.in_domains, *self._claims.values()])
        inherited_names = [name for name in names if inheritance.is_inherited(self._claims[name], transition)]
        open_claims = {name: self._claims[name] for name in names if name not in inherited_names}
        goals = inheritance.state_stronger_goals(open_claims, step, transition)
        return [*inherited_names, *(name for name, goal in goals.items() if goal is self._claims[name])], goals

    def _prove_in_workers(self, batches: Sequence[Sequence[_Task]], observer: Observer, workers: int) -> dict[int, int]:
        """Run `_count_proved` for each batch in a worker, and return the results by the batches' numbers.

        A batch has none if its worker died, exceeded its share of memory, or was stopped because another batch failed.
        """
        proved_counts: dict[int, int] = {}
        # `Lookout.current` has the limits of this check. The workers share the memory that this process has left.
        limit = Lookout.current.most_memory if Lookout.current else None
        memory_share = None if limit is None else (limit - resident_memory()) // min(workers, len(batches))

        def record_result(number: int, result: WorkResult) -> None:
            if result.value is not None:
                proved_counts[number] = result.value
            observer.done(len(proved_counts), len(batches), "parts")

        def should_stop() -> bool:
            return observer.interrupted() or any(
                count < len(batches[number]) for number, count in proved_counts.items()
            )

        worker_arguments = [(self._setup, batch, memory_share) for batch in batches]
        with room_for_depth():  # pickling recurses through formulas
            side_by_side(_count_proved_in_worker, worker_arguments, should_stop, record_result, limit=workers)
        return proved_counts
