"""Proves a few invariants of an edited copy at fixed sizes, so that impossible states give no finding."""

from __future__ import annotations

from collections.abc import Iterable
from itertools import combinations

from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.kafka.machine.comparison.cells import assignments_of, cells_read_by_any, has_no_error
from tidegauge.checker.kafka.machine.comparison.in_flight import new_slots_by_kind
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.protocol import Protocol


def is_possible(copy: Protocol, *conditions: ex.Expr) -> bool:
    """Whether some state, reachable or not, may meet all the conditions."""
    state = arbitrary(copy.cells)
    with SatSolver(state) as solver:
        return solver.prove(-state.holds(ex.conjunction(conditions))) != Proved()


def select_inductive(copy: Protocol, claims: Iterable[ex.Expr]) -> list[ex.Expr]:
    """Drop claims until the rest are inductive (the Houdini algorithm)."""
    lemmas = [lemma for lemma in claims if all(evaluate(lemma, state) for state in copy.initial)]
    cells_by_lemma = {lemma: cells_read_by_any([lemma]) for lemma in lemmas}
    state = arbitrary(copy.cells)
    previous_lemmas: list[ex.Expr] = []
    with SatSolver(state) as solver:
        while lemmas != previous_lemmas:
            previous_lemmas = lemmas
            for step in copy.steps:
                assigned_cells = assignments_of(step)
                if affected := [lemma for lemma in lemmas if not cells_by_lemma[lemma].isdisjoint(assigned_cells)]:
                    holds_after = state.after(step.updates).holds
                    premises = [*map(state.holds, (*lemmas, step.enabled, has_no_error(step)))]
                    broken = {lemma for lemma in affected if solver.prove(holds_after(lemma), premises) != Proved()}
                    lemmas = [lemma for lemma in lemmas if lemma not in broken]
    return lemmas


def exclude_unsent_messages(pair: MachinePair) -> ex.Expr:
    """Return the invariant that no message is in flight which no step sends, such as one from a broker to itself.

    Only brokers' names are considered. Whether an offset or an epoch is ever sent may depend on the sizes.
    """
    claims = []
    for slots in new_slots_by_kind(pair).values():
        for first, second in combinations(slots[0].broker_fields, 2):
            repeats = (
                ex.conjunction((slot.is_occupied, ex.equal(slot.broker_fields[first], slot.broker_fields[second])))
                for slot in slots
            )
            claims.append(ex.negate(ex.disjunction(repeats)))
    return ex.conjunction(select_inductive(pair.copy, claims))
