"""The induction: every step preserves every claim, for all values of the bounds."""

from __future__ import annotations

import pickle
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cache, partial
from math import ceil
from typing import Final, NamedTuple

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
from tidegauge.checker._core.prove.induction import IN_DOMAINS
from tidegauge.model.language._symbolic import Predicate

#: The same for any number of workers, since whether z3 succeeds can depend on earlier questions.
_BATCHES: Final = 4


@dataclass(frozen=True, slots=True)
class Failure:
    """A claim, or `IN_DOMAINS`, that a step is not shown to preserve."""

    name: str
    step: str
    is_certain: bool = field(default=False, compare=False)


class Advice(NamedTuple):
    """By step, what the proof of a similar protocol needed; and the actions that are likeliest to fail."""

    records: Mapping[str, Records] = {}
    suspects: Collection[str] = ()


_NO_ADVICE: Final = Advice()


class _Task(NamedTuple):
    """One step or start. `after` has what must hold after it, by name."""

    step: str
    is_start: bool
    is_safe: Formula
    situation: Situation
    after: Sequence[tuple[str, Formula]]


def _can_send(cells: object) -> bool:
    """A worker cannot import a user's own class of domain."""
    try:
        pickle.dumps(cells)
    except (pickle.PicklingError, AttributeError, TypeError):
        return False
    return True


class _Prover(Shared):
    def goals(self, claims: Mapping[str, Formula], situation: Situation) -> Goals:
        return (Goals if self.setting.limits is None else CrowdGoals)(self, claims, situation)

    def failures(self, task: _Task) -> Iterator[Failure]:
        assumed = {} if task.is_start else self.claims
        if task.is_safe is not f.TRUE:
            with self.goals(assumed, task.situation._replace(condition=f.TRUE, hints=())) as goals:
                if not goals.follow(task.is_safe, IN_DOMAINS):
                    yield Failure(IN_DOMAINS, task.step)
        with self.goals(assumed, task.situation) as goals:
            goals.recall_hints()
            for name, claim in task.after:
                if not goals.follow(claim, name):
                    yield Failure(name, task.step, goals.is_refuted)


def _leading(setting: Setting, batch: Sequence[_Task], on_refuted: Callable[[str], None] | None = None) -> int:
    """How many tasks a new prover proves, from the first on. One that fails after others, or with its records, is tried
    again alone and without them."""
    prover = _Prover(setting, Context(setting.seed, on_refuted))
    for done, task in enumerate(batch):
        alone = task._replace(situation=task.situation._replace(records=None))
        may_differ = done > 0 or task.situation.records is not None
        if any(prover.failures(task)) and not (may_differ and _leading(setting, [alone], on_refuted)):
            return done
    return len(batch)


def _leading_in_worker(setting: Setting, batch: Sequence[_Task], most_memory: int | None) -> int:
    with tuned(), room_for_depth(), limited(Lookout(most_memory=most_memory, interrupted=Stopping.asked)):
        return _leading(setting, batch)


class Induction:
    """The claims are assumed together, with every value in its domain."""

    def __init__(
        self, finite: Finite, context: Context, claims: Sequence[Predicate], symmetry: bool, advice: Advice = _NO_ADVICE
    ) -> None:
        system, protocol = finite.system, finite.protocol
        self._system, self._predicates, self._on_refuted, self._advice = system, claims, context.on_refuted, advice
        self._claims = {each.name: system.holds(each) for each in claims}
        self._read = cache(lambda claim: {each.value.path for each in f.walk([claim]) if each.kind is f.CELL})
        small = system.before, protocol.cells, finite.sizes
        scalarsets = protocol.scalarsets if symmetry and not system.has_crowd else ()
        limits = system.limits if system.has_crowd else None
        self._setting = Setting(self._claims, system.assumed(), scalarsets, small, context.seed, limits)
        self._prover = _Prover(self._setting, context)
        self._starts, self.steps = (
            self._prover.symmetry.representatives([case for each in steps for case in each.cases()])
            for steps in (system.starts, system.steps)
        )

    def implies(self, goal: Predicate) -> bool:
        return self._follows(self._system.holds(goal), goal.name)

    def defines(self, *predicates: Predicate) -> bool:
        """Whether the claims rule out that these read a missing key, or an offset that cannot exist."""
        return all(self._follows(self._system.holds(replace(p, term=p.is_defined)), IN_DOMAINS) for p in predicates)

    def _follows(self, claim: Formula, name: str) -> bool:
        with self._prover.goals(self._claims, Situation(records=self._advice.records.get(CONSEQUENCES))) as goals:
            return goals.follow(claim, name)

    def smallest_cluster(self, failure: Failure, most: int) -> tuple[int, int] | None:
        """The fewest replicas, up to `most`, and then the least min.insync.replicas, with which it is seen to fail."""
        cases = [each for each in (*self._starts, *self.steps) if str(each) == failure.step]
        tasks = [self._task(each, each in self._starts) for each in cases]
        kept = [
            f.implies(e.situation.condition, claim) for e in tasks for name, claim in e.after if name == failure.name
        ]
        goal = f.both(*kept, *(each.is_safe for each in tasks if failure.name == IN_DOMAINS))
        assumed = self._setting.in_domains, *(() if tasks[0].is_start else self._claims.values())
        for replicas in range(1, most + 1):
            if quorum := self._prover.cluster(replicas, True).least_quorum(assumed, goal):
                return replicas, quorum
        return None

    def failures(self, observer: Observer, first: str = "", workers: int = 1) -> Iterator[Failure]:
        """Nothing if the claims hold initially and every step preserves them. The step of that name comes `first`.

        Stored steps are skipped only if all others are proved, so failures are those of a run without a cache."""
        starts, suspects = self._starts, self._advice.suspects
        steps = sorted([*starts, *self.steps], key=lambda each: (str(each) != first, each.action.name not in suspects))
        stored, setting = self._system.stored, self._setting
        method = setting.seed, bool(setting.scalarsets)
        given = stored.key(self._system.before, setting.in_domains, [*self._claims.values()], method)
        keys = {step: stored.key(given, step in starts, step.meaning) for step in steps}
        new = [step for step in steps if self._on_refuted or keys[step] not in stored]
        attempt, failure = partial(self._failures, starts=starts, observer=observer, workers=workers), None
        if new == steps or (new and any(attempt(_Prover(setting, Context(setting.seed)), new))):
            for failure in attempt(self._prover, steps):
                yield failure
        for step in () if failure else new:
            stored.add(keys[step])

    def _failures(
        self, prover: _Prover, steps: Sequence[Step], starts: Sequence[Step], observer: Observer, workers: int
    ) -> Iterator[Failure]:
        """A step is proved after all earlier ones, or in its batch. Several `workers` try the batches first and one
        tries them last, so their number does not change the result."""
        tasks, size = [self._task(step, step in starts) for step in steps], ceil(len(steps) / _BATCHES)
        batches = [tasks[at : at + size] for at in range(0, len(tasks), size)]
        can_share = not self._on_refuted and _can_send(self._setting.small[1])
        is_recorded = all(each.situation.records is not None for each in tasks)  # then workers take longer to start
        is_shared = can_share and not is_recorded and processes_for(len(batches), workers) > 1
        leading = self._from_workers(batches, observer, workers) if is_shared else {}
        left = [at for at in range(len(tasks)) if at % size >= leading.get(at // size, 0)]
        for done, task in enumerate(tasks[: max(left, default=-1) + 1]):
            observer.done(done, len(tasks), "steps")
            if observer.interrupted():
                raise KeyboardInterrupt
            number, place = divmod(done, size)
            for failure in prover.failures(task):
                if number not in leading and not failure.is_certain:
                    leading[number] = _leading(self._setting, batches[number], self._on_refuted)
                if place < leading.get(number, 0):
                    break
                yield failure

    def _task(self, step: Step, is_start: bool) -> _Task:
        system, after = self._system, Lowering(step.after)
        changed = system.changes(step).keys()
        touched = (each for each in self._predicates if is_start or changed & self._read(self._claims[each.name]))
        claims = [(each.name, system.holds(each, after)) for each in touched]
        goals = [(IN_DOMAINS, system.in_domains(step.after)), *claims]
        advice = list(system.hints(step)), self._advice.records.get(str(step))
        situation = Situation(step.guard, *advice, step.named, step.action.most_members)
        return _Task(str(step), is_start, step.is_safe, situation, goals)

    def _from_workers(self, batches: Sequence[Sequence[_Task]], observer: Observer, workers: int) -> dict[int, int]:
        """`_leading` by batch, unless its worker died, exceeded its share of memory, or was stopped by a failure."""
        leading: dict[int, int] = {}
        limit = Lookout.current.most_memory if Lookout.current else None
        share = None if limit is None else (limit - resident_memory()) // min(workers, len(batches))

        def note(number: int, result: WorkResult) -> None:
            if result.value is not None:
                leading[number] = result.value
            observer.done(len(leading), len(batches), "batches of steps")

        def is_over() -> bool:
            return observer.interrupted() or any(count < len(batches[number]) for number, count in leading.items())

        pieces = [(self._setting, batch, share) for batch in batches]
        with room_for_depth():  # pickling recurses through formulas
            side_by_side(_leading_in_worker, pieces, is_over, note, limit=workers)
        return leading
