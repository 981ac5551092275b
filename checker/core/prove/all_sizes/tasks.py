"""Proves the tasks of an induction for all sizes, one for each step, in this process or in workers.

`proof.py` states the tasks, and `goals.py` talks to z3.

Whether z3 succeeds can depend on the questions that it was asked before, but the result must not depend on the number
of workers. Say that there are eight tasks in batches of two. Task 5 counts as proved if either of these proves it:

- the main prover, after it was asked tasks 0 to 4;
- a new prover for the batch, after task 4, with one retry of task 5 alone.

A single process tries them in that order, and workers try the batches first. Each attempt sees the same earlier
questions either way.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from math import ceil
from typing import Final, NamedTuple

from tidegauge.checker.base.limits import Lookout, limited, resident_memory, room_for_depth
from tidegauge.checker.base.observer import Observer
from tidegauge.checker.base.processes import WorkResult, processes_for, side_by_side
from tidegauge.checker.base.stopping import Stopping
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.goals import GoalProver, ProofSetup, SharedProofState, StepContext
from tidegauge.checker.core.prove.all_sizes.parameterized_goals import ParameterizedGoalProver
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
from tidegauge.checker.core.prove.induction import IN_DOMAINS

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


class Task(NamedTuple):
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


class TaskProver(SharedProofState):
    """Proves one task after another, with the same z3 context."""

    def make_goal_prover(self, claims: Mapping[str, Formula], step_context: StepContext) -> GoalProver:
        # `limits` is set only if the number of replicas is unknown.
        if self.setup.limits is None:
            return GoalProver(self, claims, step_context)
        return ParameterizedGoalProver(self, claims, step_context)

    def failures(self, task: Task) -> Iterator[Failure]:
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


def _count_proved(setup: ProofSetup, batch: Sequence[Task], on_refuted: Callable[[str], None] | None = None) -> int:
    """Prove a batch with a new prover, and return how many of its tasks are proved before the first that fails.

    A task that fails after other tasks, or with recorded instantiations, is tried again alone and without the records.
    That is not done if the task has used up its budget.
    """
    prover = TaskProver(setup, SolverContext(setup.seed, on_refuted, setup.budget))
    for proved_count, task in enumerate(batch):
        if any(prover.failures(task)):
            # The first task of a batch, if it has no records, has just been tried alone already.
            had_prior_context = proved_count > 0 or task.step_context.records is not None
            retry_may_help = had_prior_context and not prover.context.is_over_budget
            isolated_task = task._replace(step_context=task.step_context._replace(records=None))
            if not (retry_may_help and _count_proved(setup, [isolated_task], on_refuted)):
                return proved_count
    return len(batch)


def _count_proved_in_worker(setup: ProofSetup, batch: Sequence[Task], most_memory: int | None) -> int:
    # A worker must set up for itself z3's options, a deep stack, and the watch on its memory and on requests to stop.
    with solver_tuning(), room_for_depth(), limited(Lookout(most_memory=most_memory, interrupted=Stopping.asked)):
        return _count_proved(setup, batch)


def _prove_in_workers(
    setup: ProofSetup, batches: Sequence[Sequence[Task]], observer: Observer, workers: int
) -> dict[int, int]:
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
        return observer.interrupted() or any(count < len(batches[number]) for number, count in proved_counts.items())

    worker_arguments = [(setup, batch, memory_share) for batch in batches]
    with room_for_depth():  # pickling recurses through formulas
        side_by_side(_count_proved_in_worker, worker_arguments, should_stop, record_result, limit=workers)
    return proved_counts


def find_failures(prover: TaskProver, tasks: Sequence[Task], observer: Observer, workers: int) -> Iterator[Failure]:
    """Yield the failures of the tasks that neither `prover` nor a new prover for their batch can prove."""
    setup = prover.setup
    on_refuted = prover.context.on_refuted
    batch_size = ceil(len(tasks) / _BATCH_COUNT)
    batches = [tasks[index : index + batch_size] for index in range(0, len(tasks), batch_size)]
    _, cells, _ = setup.small_model
    can_use_workers = not on_refuted and _can_pickle(cells)
    # A proof that only replays records is done before workers would have started.
    is_recorded = all(task.step_context.records is not None for task in tasks)
    proved_counts = {}  # for each batch that has been tried, how many of its tasks are proved
    if can_use_workers and not is_recorded and processes_for(len(batches), workers) > 1:
        proved_counts = _prove_in_workers(setup, batches, observer, workers)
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
                proved_counts[batch_number] = _count_proved(setup, batches[batch_number], on_refuted)
            if position < proved_counts.get(batch_number, 0):  # its batch has proved it
                break
            yield failure
