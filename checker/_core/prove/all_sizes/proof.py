"""The induction: every step preserves every claim, for all values of the bounds."""

from __future__ import annotations

import pickle
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import partial
from math import ceil
from typing import Final, NamedTuple

from tidegauge.checker._base.limits import Lookout, limited, resident_memory, room_for_depth
from tidegauge.checker._base.observer import Observer
from tidegauge.checker._base.processes import WorkResult, processes_for, side_by_side
from tidegauge.checker._base.stopping import Stopping
from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.finite import Circuits, Finite
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.instances import opened
from tidegauge.checker._core.prove.all_sizes.lowering import Lowering, Tree
from tidegauge.checker._core.prove.all_sizes.solver import Context, Solver, tuned
from tidegauge.checker._core.prove.all_sizes.symmetry import Symmetry
from tidegauge.checker._core.prove.all_sizes.system import Step
from tidegauge.checker._core.prove.induction import IN_DOMAINS
from tidegauge.model.language._symbolic import Predicate
from tidegauge.model.language.domains import Scalarset
from tidegauge.model.language.protocol import Cell

#: Rounds of instances for one attempt at a goal.
_ROUNDS: Final = 400
#: The same for any number of workers, since whether z3 succeeds can depend on earlier questions.
_BATCHES: Final = 4


@dataclass(frozen=True, slots=True)
class Failure:
    """A claim, or `IN_DOMAINS`, that a step is not shown to preserve."""

    name: str
    step: str


class _Setting(NamedTuple):
    """The hypothesis, and what `Circuits` needs. Workers get the audited formulas, and run no custom code."""

    claims: Mapping[str, Formula]
    in_domains: Formula
    scalarsets: Sequence[Scalarset]
    small: tuple[Tree, Sequence[Cell], Mapping[str, int]]
    seed: int


class _Task(NamedTuple):
    """One step or start. `after` has what must hold after it, by name."""

    step: str
    is_start: bool
    is_safe: Formula
    guard: Formula
    hints: Sequence[Formula]
    after: Sequence[tuple[str, Formula]]


def _can_send(cells: object) -> bool:
    """A worker cannot import a user's own class of domain."""
    try:
        pickle.dumps(cells)
    except (pickle.PicklingError, AttributeError, TypeError):
        return False
    return True


class _Goals:
    """Proves consequences of some claims and a condition. The hints are tried once a goal needs a costly premise."""

    def __init__(
        self, prover: _Prover, claims: Mapping[str, Formula], condition: Formula, hints: Iterable[Formula] = ()
    ) -> None:
        self._finite, self._claims, self._condition, self._hints = prover.finite, claims, condition, hints
        self._given, self._usual = f.both(*claims.values()), prover.premises
        self._symmetry, self._is_costly = prover.symmetry, prover.context.axioms.is_costly
        self._solver = Solver(prover.context, self._given, prover.in_domains)
        self._known = {*f.conjuncts(self._given), *f.conjuncts(prover.in_domains)} if claims else set()
        self._facts = sorted((each for each in f.conjuncts(self._given) if each.height), key=lambda each: each.height)
        plain = (each for each in f.conjuncts(self._given) if not each.height)
        self._adviser = self._finite.solver(condition, prover.in_domains, *plain)

    def __enter__(self) -> _Goals:
        return self

    def __exit__(self, *raised: object) -> None:
        self._adviser.__exit__(*raised)

    def follow(self, claim: Formula, name: str = "") -> bool:
        goals = [goal for goal in f.conjuncts(claim) if goal not in self._known]
        return all(self._follows(goal, name) for goal in self._symmetry.distinct(goals, self._condition))

    def _follows(self, goal: Formula, name: str) -> bool:
        own, question = self._claims.get(name, f.TRUE), f.both(self._condition, f.negate(opened(goal)))
        if name and self._solver.refutes(question, [own], f.TRUE, rounds=1):
            return True
        usual = self._usual.setdefault(name, {*f.conjuncts(own)})
        if (near := self._premises(goal, usual)) is None:
            return False
        usual.update(near)
        question = f.both(question, *near)  # each is given, or was proved under this condition
        attempts = (own, _ROUNDS, False), (self._given, _ROUNDS, True)
        if not any(self._solver.refutes(question, near, *each) for each in attempts):
            return False
        if any(map(self._is_costly, near)):
            self._facts.append(goal)  # which may spare later goals those premises
        return True

    def _premises(self, goal: Formula, usual: Collection[Formula]) -> list[Formula] | None:
        """From the first group that is enough: those that the claim has needed so far, the cheap ones, or all."""
        cheap = [each for each in self._facts if not self._is_costly(each)]
        for candidates in ([each for each in cheap if each in usual], cheap):
            if (near := self._finite.premises(self._adviser, candidates, goal)) is not None:
                return near
        hints, self._hints = list(self._hints), ()
        for hint in hints:
            self.follow(hint)
        return self._premises(goal, ()) if hints else self._finite.premises(self._adviser, self._facts, goal)


class _Prover:
    """What consecutive questions share. `premises` are those that each claim has needed."""

    def __init__(self, setting: _Setting, context: Context) -> None:
        self.claims, self.in_domains, self.context = setting.claims, setting.in_domains, context
        self.finite = Circuits(*setting.small)  # the audit's would depend on what the cache had
        self.symmetry = Symmetry(setting.scalarsets, [self.in_domains, *self.claims.values()])
        self.premises: dict[str, set[Formula]] = {}

    def failures(self, task: _Task) -> Iterator[Failure]:
        assumed = {} if task.is_start else self.claims
        if task.is_safe is not f.TRUE:
            with _Goals(self, assumed, f.TRUE) as goals:
                if not goals.follow(task.is_safe, IN_DOMAINS):
                    yield Failure(IN_DOMAINS, task.step)
        with _Goals(self, assumed, task.guard, task.hints) as goals:
            yield from (Failure(name, task.step) for name, claim in task.after if not goals.follow(claim, name))


def _leading(setting: _Setting, batch: Sequence[_Task], on_refuted: Callable[[str], None] | None = None) -> int:
    """How many tasks a new prover proves, from the first on. One that fails after others is tried again alone."""
    prover = _Prover(setting, Context(setting.seed, on_refuted))
    for done, task in enumerate(batch):
        if any(prover.failures(task)) and not (done and _leading(setting, [task], on_refuted)):
            return done
    return len(batch)


def _leading_in_worker(setting: _Setting, batch: Sequence[_Task], most_memory: int | None) -> int:
    with tuned(), room_for_depth(), limited(Lookout(most_memory=most_memory, interrupted=Stopping.asked)):
        return _leading(setting, batch)


class Induction:
    """The claims are assumed together, with every value in its domain."""

    def __init__(self, finite: Finite, context: Context, claims: Sequence[Predicate], symmetry: bool) -> None:
        system, protocol = finite.system, finite.protocol
        self._system, self._predicates, self._on_refuted = system, claims, context.on_refuted
        self._claims = {each.name: system.holds(each) for each in claims}
        small, scalarsets = (system.before, protocol.cells, finite.sizes), protocol.scalarsets if symmetry else ()
        self._setting = _Setting(self._claims, system.in_domains(system.before), scalarsets, small, context.seed)
        self._prover = _Prover(self._setting, context)
        self.steps = self._prover.symmetry.representatives([each.closed() for each in system.steps])

    def implies(self, goal: Predicate) -> bool:
        with _Goals(self._prover, self._claims, f.TRUE) as goals:
            return goals.follow(self._system.holds(goal))

    def defines(self, *predicates: Predicate) -> bool:
        """Whether the claims rule out that these read a missing key, or an offset that cannot exist."""
        with _Goals(self._prover, self._claims, f.TRUE) as goals:
            return all(goals.follow(self._system.holds(replace(p, term=p.is_defined)), IN_DOMAINS) for p in predicates)

    def failures(self, observer: Observer, first: str = "", workers: int = 1) -> Iterator[Failure]:
        """Nothing if the claims hold initially and every step preserves them. The step of that name comes `first`.

        Stored steps are skipped only if all others are proved, so failures are those of a run without a cache."""
        starts = self._prover.symmetry.representatives([each.closed() for each in self._system.starts])
        steps = sorted([*starts, *self.steps], key=lambda each: str(each) != first)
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
        is_shared = can_share and processes_for(len(batches), workers) > 1
        leading = self._from_workers(batches, observer, workers) if is_shared else {}
        left = [at for at in range(len(tasks)) if at % size >= leading.get(at // size, 0)]
        for done, task in enumerate(tasks[: max(left, default=-1) + 1]):
            observer.done(done, len(tasks), "steps")
            if observer.interrupted():
                raise KeyboardInterrupt
            number, place = divmod(done, size)
            for failure in prover.failures(task):
                if number not in leading:
                    leading[number] = _leading(self._setting, batches[number], self._on_refuted)
                if place < leading[number]:
                    break
                yield failure

    def _task(self, step: Step, is_start: bool) -> _Task:
        system, after = self._system, Lowering(step.after)
        claims = [(each.name, system.holds(each, after)) for each in self._predicates]
        goals = [(IN_DOMAINS, system.in_domains(step.after)), *claims]
        return _Task(str(step), is_start, step.is_safe, step.guard, list(system.hints(step)), goals)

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
