"""Asks a SAT solver which claims (lemmas and invariants) one step can break, in this process or in several workers.

This is the inner question of the Houdini loop in `induction.py`, which drops each broken claim and asks again. A claim
goes by its index in `Problem.claims`. The claims that survive so far are assumed before the step, and must hold after
it. Workers check later steps ahead of time, in case the current step breaks nothing. Each question starts from the same
circuit and a new solver, so its answer is the same wherever it is asked.

Most steps break nothing. So MiniSat, which starts sooner but can only confirm (`Hypothesis`), is asked first. CaDiCaL
(`SatSolver`) then finds the counterexamples. Both read a `Symbolic` state, whose `holds` encodes a condition as a
literal.
"""

from __future__ import annotations

import pickle
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import Final, Self, TypeAlias

from tidegauge.checker.base.limits import Lookout, limited, resident_memory
from tidegauge.checker.base.processes import Team, processes_for
from tidegauge.checker.base.stopping import Stopping
from tidegauge.checker.core.prove.answers import Proved, Refuted
from tidegauge.checker.core.prove.circuit import Literal, TooWide
from tidegauge.checker.core.prove.inheritance import Theorems
from tidegauge.checker.core.prove.inherited_steps import BoundedInheritance
from tidegauge.checker.core.prove.sat import Hypothesis, SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.language.expr import Expr, walk
from tidegauge.model.language.protocol import Cell, Predicate, State, Step

#: For the index of each claim that fails, a state from which the step breaks it, or None if the solver gave up.
Failures: TypeAlias = dict[int, State | None]
#: For each step, the claims that are left to prove because the cache does not cover them. None means all claims.
Left: TypeAlias = Mapping[int, Sequence[int]] | None
#: The index of the claim that the step assigns nothing outside a domain.
DOMAINS: Final = -1

#: The least work, counted as gates times steps, for which starting processes saves more than it costs.
WORTH_SHARING = 500_000

_Question: TypeAlias = tuple[int, tuple[int, ...]]  # a step's number, and the claims that are assumed and asked


@dataclass(frozen=True)
class Problem:
    """The part of a protocol that the questions need. Unlike a protocol, it can be sent to another process.

    `cells` are the scalar state variables, and `steps` has the guard and the updates of each step, by its number.
    `known` is an invariant that is proved already, and is assumed. `budget` is in SAT conflicts for each question.
    `known_claims` are the claims that `known` implies, which the `theorems` may need as premises.
    """

    cells: tuple[Cell, ...]
    steps: Mapping[int, tuple[Expr, Mapping[int, Expr]]]
    known: Expr
    claims: tuple[Expr, ...]
    budget: int
    known_claims: tuple[Expr, ...] = ()
    theorems: Theorems | None = None

    @classmethod
    def of(
        cls, cells: tuple[Cell, ...], steps: Sequence[Step], known: Expr, claims: Sequence[Predicate], budget: int
    ) -> Problem:
        step_exprs = {}
        for step in steps:
            step_exprs[step.number] = step.enabled, {update.cell: update.value for update in step.updates}
        return cls(cells, step_exprs, known, tuple(claim.expr for claim in claims), budget)

    def expressions(self) -> list[Expr]:
        """Return every expression of the problem."""
        roots = [expr for guard, updates in self.steps.values() for expr in (guard, *updates.values())]
        return [self.known, *self.known_claims, *self.claims, *roots]

    @cached_property
    def pickled(self) -> bytes:
        """The problem as it is sent to a worker.

        All nodes are listed first, each after its arguments, so that pickling does not recurse through deep
        expressions.
        """
        return pickle.dumps((list(walk(self.expressions())), self))


class _StepChecker:
    """Checks one step at a time, from an arbitrary state in which the `surviving` claims hold."""

    def __init__(self, problem: Problem, state: Symbolic | None = None) -> None:
        self.problem = problem
        self.state = state or arbitrary(problem.cells)
        self._proved_invariant = self.state.holds(problem.known)
        self._claims = [self.state.holds(claim) for claim in problem.claims]
        self._hypotheses: dict[tuple[int, ...], Hypothesis] = {}
        self._inheritance = problem.theorems and BoundedInheritance(problem.theorems, problem.cells)

    def check(self, step: int, surviving: tuple[int, ...], uncached: Left) -> Failures:
        """Return what the step breaks.

        The quick check asks only about the `uncached` claims. If it fails, everything is asked, so that the states in
        the failures do not depend on the cache.
        """
        goals = uncached[step] if uncached else (DOMAINS, *surviving)
        if self._is_quickly_proved(step, surviving, goals):
            return {}
        return self._find_failures(step, surviving)

    def _hypothesis_literals(self, surviving: tuple[int, ...]) -> list[Literal]:
        return [self._proved_invariant, *(self._claims[index] for index in surviving)]

    def _is_quickly_proved(self, step: int, surviving: tuple[int, ...], goals: Sequence[int]) -> bool:
        """Whether MiniSat quickly shows that the goals hold after the step."""
        state = self.state
        guard, _ = self.problem.steps[step]
        if surviving not in self._hypotheses:  # only the latest is worth keeping, since claims are never added
            self._hypotheses = {surviving: Hypothesis(state.circuit, self._hypothesis_literals(surviving))}
        # `scratch` discards this step's gates afterwards, so that the next question starts from the same circuit.
        with state.scratch():
            goal_literals = self._encode_goals(step, surviving, goals)
            return self._hypotheses[surviving].confirms(state.holds(guard), goal_literals, self.problem.budget)

    def _encode_goals(self, step: int, surviving: tuple[int, ...], goals: Sequence[int]) -> Iterator[Literal]:
        """Yield literals that imply the goals after the step, as far as no theorem has settled them."""
        problem = self.problem
        guard, updates = problem.steps[step]
        after = self.state.after(updates)
        if DOMAINS in goals:
            yield after.in_domains()
        claims = [problem.claims[index] for index in goals if index != DOMAINS]
        if self._inheritance is None:
            yield from map(after.holds, claims)
            return
        hypothesis = problem.known, *problem.known_claims, *(problem.claims[index] for index in surviving)
        transition = self._inheritance.describe_step(guard, updates, hypothesis)
        with_arguments = self.state.after(self._inheritance.select_new_updates(updates))
        for claim in claims:
            if not self._inheritance.is_inherited(claim, transition):
                yield self._inheritance.encode_goal(claim, transition, after, with_arguments)

    def _find_failures(self, step: int, surviving: tuple[int, ...]) -> Failures:
        """Ask CaDiCaL about the domains and each claim, and return those that are not proved."""
        state = self.state
        guard, updates = self.problem.steps[step]
        with state.scratch(), SatSolver(state, self.problem.budget) as solver:
            solver.assume(state.holds(guard), *self._hypothesis_literals(surviving))
            after = state.after(updates)
            answers = {DOMAINS: solver.prove_each(after.in_domains())}
            solver.assume(after.in_domains())  # a step that leaves a domain has no successor
            for index in surviving:
                answers[index] = solver.prove_each(after.holds(self.problem.claims[index]))
        return {
            index: answer.state if isinstance(answer, Refuted) else None
            for index, answer in answers.items()
            if answer != Proved()
        }


class StepPool:
    """Answers questions about one problem with up to `workers` processes, which end with the `with` block.

    `now` is an encoding of an arbitrary state to reuse. Its circuit must have encoded `problem.known` and then the
    claims, in the same order as a worker does.
    """

    def __init__(self, problem: Problem, workers: int, *, now: Symbolic | None = None) -> None:
        self._local_checker = _StepChecker(problem, now)
        self._workers = processes_for(len(problem.steps), workers)
        # A `Team` runs the function in worker processes: `begin` hands out numbered arguments, and `finished` has
        # results.
        self._processes = Team(_check_in_worker, float("inf"))  # no time limit
        self._question_numbers: dict[_Question, int] = {}  # the number under which each question went to a worker
        self._answers: dict[int, Failures] = {}  # by that number

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._processes.kill()

    def check(self, steps: Sequence[int], kept: tuple[int, ...], left: Left = None) -> Failures:
        """Return which of the surviving claims (`kept`) the first step breaks. Idle workers check the others."""
        work = len(self._local_checker.state.circuit.gates) * len(steps)
        is_worth_sharing = work >= WORTH_SHARING and len(steps) > 1
        # Workers that have started stay in use. If a worker fails, `_workers` becomes 1, which ends the loop.
        while self._workers > 1 and (self._question_numbers or is_worth_sharing):
            number = self._question_numbers.get((steps[0], kept), -1)  # -1 until the question is handed out
            if number in self._answers:
                return self._answers[number]
            self._assign_questions(steps, kept, left)
            self._collect_answers()
        return self._local_checker.check(steps[0], kept, left)

    def _assign_questions(self, steps: Sequence[int], surviving: tuple[int, ...], uncached: Left) -> None:
        """Give each idle worker the next question that has not been asked, and an equal share of the free memory."""
        # `Lookout.current` has the limits of the running check.
        limit = Lookout.current.most_memory if Lookout.current else None
        memory_share = None if limit is None else (limit - resident_memory()) // self._workers
        for step in steps:
            if len(self._processes.busy) >= self._workers:
                return
            if (step, surviving) not in self._question_numbers:
                number = self._question_numbers[step, surviving] = len(self._question_numbers)
                self._processes.begin(
                    number, (self._local_checker.problem.pickled, step, surviving, uncached, memory_share)
                )

    def _collect_answers(self) -> None:
        """Take the workers' answers. If one dies, fails or exceeds its memory, this process carries on alone."""
        for number, result in list(self._processes.finished()):
            if result.value is None:
                self._workers = 1
                self._processes.kill()
            else:
                self._answers[number] = result.value


@lru_cache(maxsize=1)
def _checker_for(pickled: bytes) -> _StepChecker:
    """Unpickle the problem, once for all the questions that a worker gets."""
    _nodes, problem = pickle.loads(pickled)
    return _StepChecker(problem)


def _check_in_worker(
    pickled: bytes, step: int, surviving: tuple[int, ...], uncached: Left, most_memory: int | None
) -> Failures | None:
    """Answer one question in a worker. Return None if a number is too wide, which the parent then finds for itself."""
    try:
        # The work is interrupted if it exceeds its memory, or if the parent asks it to stop.
        with limited(Lookout(most_memory=most_memory, interrupted=Stopping.asked)):
            return _checker_for(pickled).check(step, surviving, uncached)
    except TooWide:
        return None
