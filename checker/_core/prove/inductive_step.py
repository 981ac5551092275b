"""Which claims one step can break: asked in this process, or ahead of time in several others.

Each question starts from the same circuit and a new solver, so its answer is the same wherever it is asked.
"""

from __future__ import annotations

import pickle
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import Final, Self, TypeAlias

from tidegauge.checker._base.limits import Lookout, limited, resident_memory
from tidegauge.checker._base.processes import Team, processes_for
from tidegauge.checker._base.stopping import Stopping
from tidegauge.checker._core.prove.answers import Proved, Refuted
from tidegauge.checker._core.prove.circuit import Literal, TooWide
from tidegauge.checker._core.prove.sat import Hypothesis, SatSolver
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.language.expr import Expr, walk
from tidegauge.model.language.protocol import Cell, Predicate, State, Step

#: By the index of a claim, a state from which the step breaks it; none if the solver gave up.
Failures: TypeAlias = dict[int, State | None]
#: By step, the claims that are not yet known to be preserved; none if nothing is known.
Left: TypeAlias = Mapping[int, Sequence[int]] | None
#: The index of the claim that the step assigns nothing outside a domain.
DOMAINS: Final = -1

#: Gates times steps below which starting processes costs more than it saves.
WORTH_SHARING = 500_000

_Question: TypeAlias = tuple[int, tuple[int, ...]]  # a step's number, and the claims that are assumed and asked


@dataclass(frozen=True)
class Problem:
    """The part of a protocol that the questions need. Unlike a protocol, it can be sent to another process."""

    cells: tuple[Cell, ...]
    steps: Mapping[int, tuple[Expr, Mapping[int, Expr]]]
    known: Expr
    claims: tuple[Expr, ...]
    budget: int

    @classmethod
    def of(
        cls, cells: tuple[Cell, ...], steps: Sequence[Step], known: Expr, claims: Sequence[Predicate], budget: int
    ) -> Problem:
        plain = {step.number: (step.enabled, {each.cell: each.value for each in step.updates}) for step in steps}
        return cls(cells, plain, known, tuple(each.expr for each in claims), budget)

    def expressions(self) -> list[Expr]:
        roots = [expr for guard, updates in self.steps.values() for expr in (guard, *updates.values())]
        return [self.known, *self.claims, *roots]

    @cached_property
    def pickled(self) -> bytes:
        """Every node comes after its arguments, so that pickling does not recurse through deep expressions."""
        return pickle.dumps((list(walk(self.expressions())), self))


class _Checker:
    def __init__(self, problem: Problem, now: Symbolic | None = None) -> None:
        self.problem, self.now = problem, now or arbitrary(problem.cells)
        self._known = self.now.holds(problem.known)
        self._claims = [self.now.holds(claim) for claim in problem.claims]
        self._hypotheses: dict[tuple[int, ...], Hypothesis] = {}

    def check(self, step: int, kept: tuple[int, ...], left: Left) -> Failures:
        """Failures come from the whole question, so that their states do not depend on what was `left`."""
        return (
            {} if self._confirms(step, kept, left[step] if left else (DOMAINS, *kept)) else self._failures(step, kept)
        )

    def _assumed(self, kept: tuple[int, ...]) -> list[Literal]:
        return [self._known, *(self._claims[index] for index in kept)]

    def _confirms(self, step: int, kept: tuple[int, ...], goals: Sequence[int]) -> bool:
        now, (guard, updates) = self.now, self.problem.steps[step]
        if kept not in self._hypotheses:
            self._hypotheses = {kept: Hypothesis(now.circuit, self._assumed(kept))}
        with now.scratch():
            after, claims = now.after(updates), self.problem.claims
            wanted = (after.in_domains() if index == DOMAINS else after.holds(claims[index]) for index in goals)
            return self._hypotheses[kept].confirms(now.holds(guard), wanted, self.problem.budget)

    def _failures(self, step: int, kept: tuple[int, ...]) -> Failures:
        now, (guard, updates) = self.now, self.problem.steps[step]
        with now.scratch(), SatSolver(now, self.problem.budget) as solver:
            solver.assume(now.holds(guard), *self._assumed(kept))
            after = now.after(updates)
            answers = {DOMAINS: solver.prove_each(after.in_domains())}
            solver.assume(after.in_domains())
            for index in kept:
                answers[index] = solver.prove_each(after.holds(self.problem.claims[index]))
        failed = ((index, answer) for index, answer in answers.items() if answer != Proved())
        return {index: answer.state if isinstance(answer, Refuted) else None for index, answer in failed}


class StepPool:
    """Answers questions about one problem with up to `workers` processes, which end with the `with` block. `now`, if
    given, is an arbitrary state whose circuit has what is known and then the claims, as in the other processes."""

    def __init__(self, problem: Problem, workers: int, *, now: Symbolic | None = None) -> None:
        self._local = _Checker(problem, now)
        self._workers = processes_for(len(problem.steps), workers)
        self._team = Team(_check_in_worker, float("inf"))
        self._asked: dict[_Question, int] = {}
        self._answers: dict[int, Failures] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._team.kill()

    def check(self, steps: Sequence[int], kept: tuple[int, ...], left: Left = None) -> Failures:
        """What the first of the steps breaks. Idle workers start on the others, in case it breaks nothing."""
        is_large = len(self._local.now.circuit.gates) * len(steps) >= WORTH_SHARING
        while self._workers > 1 and (self._asked or (is_large and len(steps) > 1)):
            if (number := self._asked.get((steps[0], kept), -1)) in self._answers:
                return self._answers[number]
            self._hand_out(steps, kept, left)
            self._collect()
        return self._local.check(steps[0], kept, left)

    def _hand_out(self, steps: Sequence[int], kept: tuple[int, ...], left: Left) -> None:
        limit = Lookout.current.most_memory if Lookout.current else None
        share = None if limit is None else (limit - resident_memory()) // self._workers
        for step in steps:
            if len(self._team.busy) >= self._workers:
                return
            if (step, kept) not in self._asked:
                number = self._asked[step, kept] = len(self._asked)
                self._team.begin(number, (self._local.problem.pickled, step, kept, left, share))

    def _collect(self) -> None:
        """If a worker dies, fails or exceeds its share of memory, this process carries on alone."""
        for number, result in list(self._team.finished()):
            if result.value is None:
                self._workers = 1
                self._team.kill()
            else:
                self._answers[number] = result.value


@lru_cache(maxsize=1)
def _checker_for(pickled: bytes) -> _Checker:
    return _Checker(pickle.loads(pickled)[1])


def _check_in_worker(
    pickled: bytes, step: int, kept: tuple[int, ...], left: Left, most_memory: int | None
) -> Failures | None:
    try:
        with limited(Lookout(most_memory=most_memory, interrupted=Stopping.asked)):
            return _checker_for(pickled).check(step, kept, left)
    except TooWide:
        return None
