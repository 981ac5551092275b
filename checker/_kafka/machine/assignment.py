"""Lets a design say which replicas are assigned, and keeps that from excusing a stall. Verdicts rely on this file.

`Recoverability` asks nothing of a replica that the term `assigned` leaves out. A design could therefore call only the
ISR assigned, and pass although no follower ever rejoins it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache
from typing import Any, Final

from tidegauge.checker._kafka.machine.cells import assignments_of, cells_of, cells_read_by_any, value_after
from tidegauge.checker._kafka.machine.original import MachinePair, declared_name
from tidegauge.checker._kafka.machine.originals.description import CONTROLLER
from tidegauge.checker._kafka.machine.rules import Breach
from tidegauge.checker._kafka.machine.simple_invariants import is_possible
from tidegauge.checker.spec._internal.keys import FORBIDDEN
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka._proofs.lemmas.restated import ASSIGNED, Terms
from tidegauge.model.language import Truth, all_of, count, invariant, protocol
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.source_location import definition
from tidegauge.model.language._internal.step_invariants import substitute_cells
from tidegauge.model.language.marks import Function, PredicateFunction
from tidegauge.model.language.protocol import Step

ENOUGH_ASSIGNED: Final = "EnoughReplicasAssigned"


def list_assignment_invariants(terms: Mapping[str, Function]) -> list[PredicateFunction]:
    @invariant
    def enough_replicas_assigned(state: Any, *, min_insync: int) -> Truth:
        """At least min ISR replicas are assigned."""
        return all_of(count(terms[ASSIGNED](state, replica) for replica in state.replicas) >= min_insync)

    return [enough_replicas_assigned] if ASSIGNED in terms else []


@lru_cache(maxsize=8)
def stage_assignment(pair: MachinePair) -> list[ex.Expr]:
    """Return for each broker the condition that it is assigned, or nothing if the copy does not restate that."""
    terms = pair.copy._terms
    conditions: list[ex.Expr] = []

    def collect(state: Any) -> Truth:
        conditions[:] = [Terms(terms).value(ASSIGNED, all_of(), state, replica).expr for replica in state.replicas]
        return all_of()

    if ASSIGNED in terms:  # the language gives a symbolic state only to a property
        protocol("assignment", variables=pair.copy.variables, actions=[], invariants=[invariant(collect)])
    for cell in (pair.copy.cells[number] for number in sorted(cells_read_by_any(conditions))):
        if cell not in pair.added_cells or pair.base.find_owner(cell) != CONTROLLER:
            raise ModelError(
                f"the term {ASSIGNED} reads {declared_name(cell)}",
                where=definition(terms[ASSIGNED]),
                why="Recovery asks nothing of a replica that is not assigned, so this could excuse a stall",
                instead="Read only fields that you have added to Controller",
            )
    return conditions


def check_assignment(pair: MachinePair, step: Step) -> Iterator[Breach]:
    """Yield where a fault or a fencing changes the assignment, or a step of the original that expands no ISR.

    A replica must also be assigned before it catches up, or nothing would ask that it ever does.
    """
    effect = assignments_of(step)
    stays = ex.conjunction(ex.equal(term, substitute_cells(term, effect)) for term in stage_assignment(pair))
    if stays is ex.TRUE:
        return

    def changes_to(variable: str, value: ex.Expr) -> ex.Expr:
        return ex.disjunction(
            ex.conjunction((ex.negate(ex.equal(flag.read(), value)), ex.equal(value_after(step, flag), value)))
            for flag in cells_of(pair.copy, variable)
        )

    is_forbidden = (
        ex.truth(pair.copy.action_named[step.action]._is_fault),
        changes_to("quorum.fenced", ex.TRUE),
        changes_to("replicas.up", ex.FALSE),
        ex.negate(changes_to("quorum.isr", ex.TRUE)) if step.action in pair.action_roles else ex.FALSE,
    )
    description = "change which replicas are assigned. Only an ISR expansion may, or a new action that is no failure"
    states = ex.conjunction((step.enabled, ex.negate(stays), ex.disjunction(is_forbidden)))
    yield ASSIGNED, FORBIDDEN, description, states
    for term, in_isr in zip(stage_assignment(pair), cells_of(pair.copy, "quorum.isr"), strict=True):
        assigns = ex.conjunction((step.enabled, ex.negate(term), substitute_cells(term, effect)))
        if not is_possible(pair.copy, assigns, ex.negate(value_after(step, in_isr))):
            yield ASSIGNED, FORBIDDEN, "assign a replica only once it is in the ISR, which it may never join", assigns
