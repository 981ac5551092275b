"""Finds a counterexample to induction without a whole proof. It guides searches and reports, and proves nothing."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker._core.prove.induction import IN_DOMAINS, Dropped, Reason
from tidegauge.checker._core.prove.inductive_step import DOMAINS, Problem, StepPool
from tidegauge.checker._core.prove.normal_form import normal_form
from tidegauge.checker._core.prove.sat import BUDGET
from tidegauge.model.language.expr import conjunction
from tidegauge.model.language.protocol import Predicate, Protocol, Step


def first_failure(
    protocol: Protocol, claims: Sequence[Predicate], steps: Sequence[Step], assumed: Sequence[Predicate] = ()
) -> Dropped | None:
    """Return the first of the `failures`, if there is one."""
    return next(failures(protocol, claims, steps, assumed), None)


def failures(
    protocol: Protocol, claims: Sequence[Predicate], steps: Sequence[Step], assumed: Sequence[Predicate] = ()
) -> Iterator[Dropped]:
    """Yield each claim that one of the steps may break, from a state in which the claims and the `assumed` hold.

    No claim is dropped on the way, so no failure is a consequence of another.
    """
    known = conjunction((normal_form(protocol.cells), *(each.expr for each in assumed)))
    problem = Problem.of(protocol.cells, steps, known, claims, BUDGET)
    with StepPool(problem, 1) as pool:
        for step in steps:
            broken = pool.check([step.number], kept=tuple(range(len(claims))))
            for index, state in broken.items():
                name = IN_DOMAINS if index == DOMAINS else claims[index].name
                reason = Reason.UNKNOWN if state is None else Reason.NOT_INDUCTIVE
                yield Dropped(name, reason, state, step.number, (problem.known, *problem.claims))
