"""Proves by induction that every step preserves every claim, for all values of the bounds.

A *claim* is a lemma or an invariant. A *task* is what must be proved of one step. The tasks are cut into a few
consecutive *batches*, which workers can prove side by side. A task's *records* say what a similar proof has needed.

Whether z3 succeeds can depend on the questions that it was asked before. So a task that fails after all earlier tasks
is tried again in its batch, and then alone. A proof from any of these attempts counts.
"""

from __future__ import annotations

import pickle
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from math import ceil
from typing import Any, Final, NamedTuple

from tidegauge.checker._base.limits import Lookout, limited, resident_memory, room_for_depth
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.processes import WorkResult, processes_for, side_by_side
from tidegauge.checker._base.stopping import Stopping
from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.crowd_goals import CrowdGoals
from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.goals import Goals, Setting, Shared, Situation
from tidegauge.checker._core.prove.all_sizes.lowering import Lowering
from tidegauge.checker._core.prove.all_sizes.recorded import CONSEQUENCES, Records
from tidegauge.checker._core.prove.all_sizes.solver import Context, tuned
from tidegauge.checker._core.prove.all_sizes.system import Step
from tidegauge.checker._core.prove.all_sizes.trees import Tree
from tidegauge.checker._core.prove.induction import IN_DOMAINS
from tidegauge.model.language._symbolic import Predicate
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.marks import PredicateFunction

#: The number of batches. It is the same for any number of workers, so that the result is too.
_BATCHES: Final = 4


@dataclass(frozen=True, slots=True)
class Failure:
    """A claim, or `IN_DOMAINS`, that a step is not shown to preserve.

    It `is_certain` if SAT has shown that no other attempt could succeed.
    """

    name: str
    step: str
    is_certain: bool = field(default=False, compare=False)
    is_over_budget: bool = field(default=False, compare=False)


class Advice(NamedTuple):
    """What the proof of a similar protocol needed, by step, and the actions that are likeliest to fail."""

    records: Mapping[str, Records] = {}
    suspects: Collection[str] = ()
    has_history: bool = False  # then premises are chosen in another order


_NO_ADVICE: Final = Advice()


class _Task(NamedTuple):
    """What must be proved of one step, or of one that makes an initial state. `after` has its claims, by name."""

    step: str
    is_start: bool
    is_safe: Formula
    situation: Situation
    after: Sequence[tuple[str, Formula]]


def _can_send(cells: object) -> bool:
    """Whether the cells can be sent to a worker, which cannot import a user's own class of domain."""
    try:
        pickle.dumps(cells)
    except (pickle.PicklingError, AttributeError, TypeError):
        return False
    return True


class _Prover(Shared):
    """Proves one task after another, with the same z3 context."""

    def goals(self, claims: Mapping[str, Formula], situation: Situation) -> Goals:
        if self.setting.limits is None:
            return Goals(self, claims, situation)
        return CrowdGoals(self, claims, situation)

    def failures(self, task: _Task) -> Iterator[Failure]:
        """Yield each claim that the task's step is not shown to preserve."""
        assumed = {} if task.is_start else self.claims
        self.context.spent = 0
        if task.is_safe is not f.TRUE:
            # A model error can occur in the guard itself, so the guard is not assumed here.
            with self.goals(assumed, task.situation._replace(condition=f.TRUE, hints=())) as goals:
                if not goals.follow(task.is_safe, IN_DOMAINS):
                    yield Failure(IN_DOMAINS, task.step, is_over_budget=self.context.is_over_budget)
        with self.goals(assumed, task.situation) as goals:
            goals.recall_hints()
            for name, claim in task.after:
                if not goals.follow(claim, name):
                    yield Failure(name, task.step, goals.is_refuted, self.context.is_over_budget)


def _count_proved(setting: Setting, batch: Sequence[_Task], on_refuted: Callable[[str], None] | None = None) -> int:
    """Prove a batch with a new prover, and return how many of its tasks are proved before the first that fails.

    A task that fails after others, or with its records, is tried again alone and without them. That is not done if it
    has used up its budget.
    """
    prover = _Prover(setting, Context(setting.seed, on_refuted, setting.budget))
    for done, task in enumerate(batch):
        if any(prover.failures(task)):
            has_company = done > 0 or task.situation.records is not None  # else it has just been tried alone
            may_differ = has_company and not prover.context.is_over_budget
            alone = task._replace(situation=task.situation._replace(records=None))
            if not (may_differ and _count_proved(setting, [alone], on_refuted)):
                return done
    return len(batch)


def _count_proved_in_worker(setting: Setting, batch: Sequence[_Task], most_memory: int | None) -> int:
    with tuned(), room_for_depth(), limited(Lookout(most_memory=most_memory, interrupted=Stopping.asked)):
        return _count_proved(setting, batch)


def _paths_read(claim: Formula) -> set[tuple[Any, ...]]:
    """Return the paths of the state's unknowns that a claim reads."""
    return {each.value.path for each in f.walk([claim]) if each.kind is f.CELL}


class Induction:
    """The inductive proof of some claims. They are assumed together, with every value in its domain."""

    def __init__(
        self, finite: Finite, context: Context, claims: Sequence[Predicate], symmetry: bool, advice: Advice = _NO_ADVICE
    ) -> None:
        system = finite.system
        self._system = system
        self._predicates = claims
        self._on_refuted = context.on_refuted
        self._advice = advice
        self._claims = {each.name: system.holds(each) for each in claims}
        self._read = cache(_paths_read)
        scalarsets: Sequence[Scalarset] = ()
        if symmetry and not system.has_crowd:  # in a crowd, names take the place of symmetry
            scalarsets = finite.protocol.scalarsets
        self._setting = Setting(
            claims=self._claims,
            in_domains=system.assumed(),
            scalarsets=scalarsets,
            small=(system.before, finite.protocol.cells, finite.sizes),
            seed=context.seed,
            limits=system.limits if system.has_crowd else None,
            budget=context.budget,
        )
        self._prover = _Prover(self._setting, context)
        self._starts = self._representatives(system.starts)
        self.steps = self._representatives(system.steps)

    def _representatives(self, steps: Sequence[Step]) -> list[Step]:
        """Return the cases of the steps, without those that symmetry turns into an earlier one."""
        return self._prover.symmetry.representatives([case for each in steps for case in each.cases()])

    def implies(self, goal: Predicate) -> bool:
        """Whether the claims are shown to imply the goal."""
        return self._follows(self._system.holds(goal), goal.name)

    def defines(self, *predicates: Predicate) -> bool:
        """Whether the claims rule out that these predicates read a missing key, or an offset that cannot exist."""
        conditions = (replace(each, term=each.is_defined) for each in predicates)
        return all(self._follows(self._system.holds(each), IN_DOMAINS) for each in conditions)

    def allows(self, step: Step, guard: Formula) -> bool:
        """Whether the guard is shown to hold wherever this case of a step is enabled, whatever the claims say."""
        self._prover.context.spent = 0
        with self._prover.goals({}, Situation(condition=step.guard, named=step.named)) as goals:
            return goals.follow(guard, str(step))

    def proves_rule(
        self, action: str, rule: PredicateFunction, exemption: PredicateFunction, lemma: PredicateFunction | None = None
    ) -> bool:
        """Whether the claims are shown to imply that each step of the action satisfies an invariant of steps.

        A step also passes if it satisfies the `exemption` whatever the claims say. The further `lemma` is assumed only
        if it is proved first.
        """
        system = self._system
        stage = system.form.predicate
        assumed = f.TRUE
        if lemma and self._is_inductive(stage(lemma)):
            assumed = system.holds(stage(lemma))
        steps = [step for step in system.steps if step.action.name == action]
        for case in (case for step in steps for case in step.cases()):
            both_states = Lowering(system.before, case.after)
            if self._follows_in_step(case, assumed, system.holds(stage(rule), both_states)):
                continue
            if not self.allows(case, system.holds(stage(exemption), both_states)):
                return False
        return True

    def _is_inductive(self, lemma: Predicate) -> bool:
        """Whether a further lemma is shown to hold initially, and to be preserved wherever the claims hold."""
        system = self._system
        for start in (case for step in system.starts for case in step.cases()):
            if not self.allows(start, system.holds(lemma, Lowering(start.after))):
                return False
        before = system.holds(lemma)
        for case in (case for step in system.steps for case in step.cases()):
            after = system.holds(lemma, Lowering(case.after))
            if after is not before and not self._follows_in_step(case, before, after):
                return False
        return True

    def _follows_in_step(self, case: Step, assumed: Formula, goal: Formula) -> bool:
        """Whether the goal is shown to follow from the claims, the guard of a step's case, and what is `assumed`."""
        self._prover.context.spent = 0
        situation = Situation(f.both(case.guard, assumed), named=case.named, most_members=case.action.most_members)
        with self._prover.goals(self._claims, situation) as goals:
            return goals.follow(goal, str(case))

    def _follows(self, claim: Formula, name: str) -> bool:
        """Whether the claims are shown to imply a formula about the same state."""
        self._prover.context.spent = 0
        with self._prover.goals(self._claims, Situation(records=self._advice.records.get(CONSEQUENCES))) as goals:
            return goals.follow(claim, name)

    def smallest_cluster(self, failure: Failure, most: int) -> tuple[int, int] | None:
        """Find the smallest cluster in which SAT confirms the failure, if there is one with up to `most` replicas.

        Return its number of replicas, and the least min.insync.replicas.
        """
        cases = [each for each in (*self._starts, *self.steps) if str(each) == failure.step]
        tasks = [self._task(each, each in self._starts) for each in cases]
        goals = [
            f.implies(task.situation.condition, claim)
            for task in tasks
            for name, claim in task.after
            if name == failure.name
        ]
        if failure.name == IN_DOMAINS:
            goals += [task.is_safe for task in tasks]
        goal = f.both(*goals)
        assumed = [self._setting.in_domains]
        if not tasks[0].is_start:
            assumed += self._claims.values()
        for replicas in range(1, most + 1):
            quorum = self._prover.cluster(replicas, is_tiny=True).least_quorum(assumed, goal)
            if quorum:
                return replicas, quorum
        return None

    def failures(self, observer: Observer, first: str = "", workers: int = 1) -> Iterator[Failure]:
        """Yield what is not proved: nothing, if the claims hold initially and every step preserves them.

        The step named `first` is tried first, and then those of the suspected actions.
        """
        starts = self._starts
        suspects = self._advice.suspects
        steps = sorted([*starts, *self.steps], key=lambda each: (str(each) != first, each.action.name not in suspects))
        stored = self._system.stored
        setting = self._setting
        # The cache has an entry for each step that an earlier run has proved from the same claims, in the same way.
        method = setting.seed, bool(setting.scalarsets)
        given = stored.key([*self._claims.values()], method)
        keys = {step: stored.key(given, step in starts, self._stated(step)) for step in steps}
        domains = {stored.of(each) for each in f.conjuncts(setting.in_domains)}
        # `on_refuted` exports z3's questions, and needs them all.
        new = [step for step in steps if self._on_refuted or not stored.covers(keys[step], domains)]

        attempt = partial(self._failures, starts=starts, observer=observer, workers=workers)
        failure = None
        # Stored steps are skipped only if a separate prover proves all the others. So the failures are always those of
        # a run without a cache.
        needs_all = new == steps
        if new and not needs_all:
            needs_all = any(attempt(_Prover(setting, Context(setting.seed, None, setting.budget)), new))
        if needs_all:
            for failure in attempt(self._prover, steps):
                yield failure
        if failure is None:
            for step in new:
                stored.add_from(keys[step], domains)

    def _stated(self, step: Step) -> list[Tree]:
        """Return all that a step's obligation says beside the claims and the assumed domains.

        That names only the cells that the step reads or writes. A claim after the step is the same claim with the
        `changes` put in, and a cell that does not change stays in its domain. A further variable adds only to the
        assumed domains, and a proof stays valid if more is assumed. So such a variable spares the other steps.
        """
        system = self._system
        assumed = {*f.conjuncts(self._setting.in_domains)}
        limits = [each for each in f.conjuncts(system.in_domains(step.after)) if each not in assumed]
        changes = system.changes(step)
        # A hole is named by how deeply the containers below it nest, which a new field can change. So only the old
        # value, which has a hole for each key, says which keys the holes of a new value stand for.
        replaced = [system.unknown_at[path] for path in changes]
        return [step.guard, step.is_safe, changes, replaced, limits]

    def _failures(
        self, prover: _Prover, steps: Sequence[Step], starts: Sequence[Step], observer: Observer, workers: int
    ) -> Iterator[Failure]:
        """Yield the failures of the steps that are proved neither after all earlier ones, nor in their batch.

        Several `workers` try the batches first, and a single one tries them last. So their number does not change the
        result.
        """
        tasks = [self._task(step, step in starts) for step in steps]
        size = ceil(len(steps) / _BATCHES)
        batches = [tasks[at : at + size] for at in range(0, len(tasks), size)]
        can_share = not self._on_refuted and _can_send(cells=self._setting.small[1])
        is_recorded = all(each.situation.records is not None for each in tasks)  # then it is done before workers start
        proved_in = {}  # for each batch that has been tried, how many of its tasks are proved
        if can_share and not is_recorded and processes_for(len(batches), workers) > 1:
            proved_in = self._from_workers(batches, observer, workers)
        # The task `at` is at the place `at % size` in the batch `at // size`.
        left = [at for at in range(len(tasks)) if at % size >= proved_in.get(at // size, 0)]
        # Every task up to the last one left is asked, even if it is proved, so that z3 has the same earlier questions.
        for done, task in enumerate(tasks[: max(left, default=-1) + 1]):
            observer.done(done, len(tasks), "steps")
            if observer.interrupted():
                raise KeyboardInterrupt
            number, place = divmod(done, size)
            for failure in prover.failures(task):
                if number not in proved_in and not failure.is_certain:
                    proved_in[number] = _count_proved(self._setting, batches[number], self._on_refuted)
                if place < proved_in.get(number, 0):  # its batch has proved it
                    break
                yield failure

    def _task(self, step: Step, is_start: bool) -> _Task:
        """State what must hold after the step. A claim that reads nothing which the step changes needs no proof."""
        system = self._system
        after = Lowering(step.after)
        changed = system.changes(step).keys()
        touched = (each for each in self._predicates if is_start or changed & self._read(self._claims[each.name]))
        claims = [(each.name, system.holds(each, after)) for each in touched]
        goals = [(IN_DOMAINS, system.in_domains(step.after)), *claims]
        situation = Situation(
            condition=step.guard,
            hints=list(system.hints(step)),
            records=self._advice.records.get(str(step)),
            named=step.named,
            most_members=step.action.most_members,
            has_history=self._advice.has_history,
        )
        return _Task(str(step), is_start, step.is_safe, situation, goals)

    def _from_workers(self, batches: Sequence[Sequence[_Task]], observer: Observer, workers: int) -> dict[int, int]:
        """Run `_count_proved` for each batch in a worker, and return the results by the batches' numbers.

        A batch has none if its worker died, exceeded its share of memory, or was stopped because another batch failed.
        """
        proved_in: dict[int, int] = {}
        limit = Lookout.current.most_memory if Lookout.current else None
        share = None if limit is None else (limit - resident_memory()) // min(workers, len(batches))

        def note(number: int, result: WorkResult) -> None:
            if result.value is not None:
                proved_in[number] = result.value
            observer.done(len(proved_in), len(batches), "batches of steps")

        def is_over() -> bool:
            return observer.interrupted() or any(count < len(batches[number]) for number, count in proved_in.items())

        pieces = [(self._setting, batch, share) for batch in batches]
        with room_for_depth():  # pickling recurses through formulas
            side_by_side(_count_proved_in_worker, pieces, is_over, note, limit=workers)
        return proved_in
