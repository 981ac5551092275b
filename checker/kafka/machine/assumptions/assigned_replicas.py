"""Lets a design say which replicas are assigned, and keeps that from excusing a stall. Verdicts rely on this file.

`Recoverability` asks nothing of a replica that the term `assigned` leaves out. A design could therefore call only the
ISR assigned, and pass although no follower ever rejoins it.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import lru_cache, partial
from typing import Any, Final

from tidegauge.checker.kafka.machine.comparison.cells import assignments_of, cells_of, cells_read_by_any, value_after
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.originals.description import CONTROLLER, ActionKind
from tidegauge.checker.kafka.machine.originals.rules import Breach
from tidegauge.checker.spec.keys import FORBIDDEN
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.lemmas.restated import ASSIGNED, Terms
from tidegauge.model.language import Truth, all_of, count, invariant, protocol
from tidegauge.model.language import expr as ex
from tidegauge.model.language.marks import Function, PredicateFunction
from tidegauge.model.language.protocol import Step
from tidegauge.model.language.staging.source_location import definition
from tidegauge.model.language.staging.step_invariants import substitute_cells

ENOUGH_ASSIGNED: Final = "EnoughReplicasAssigned"


def list_assignment_invariants(terms: Mapping[str, Function]) -> list[PredicateFunction]:
    @invariant
    def enough_replicas_assigned(state: Any, *, min_insync: int) -> Truth:
        """At least min ISR replicas are assigned, and so is every member of the ISR."""
        is_assigned = partial(terms[ASSIGNED], state)
        are_enough = count(is_assigned(replica) for replica in state.replicas) >= min_insync
        return all_of(are_enough, state.quorum.isr.all(is_assigned))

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

    fences, joins = (
        ex.disjunction(_sets(step, flag.read()) for flag in cells_of(pair.copy, name))
        for name in ("quorum.fenced", "quorum.isr")
    )
    # The controller may swap replicas as it accepts an expansion. No proof of recovery takes it if nobody joins.
    may_change = ex.disjunction((joins, _accepts_expansion(pair, step)))
    is_forbidden = (
        ex.truth(pair.copy.action_named[step.action]._is_fault),
        fences,
        *(_sets(step, ex.negate(up.read())) for up in cells_of(pair.copy, "replicas.up")),
        ex.negate(may_change) if step.action in pair.action_roles else ex.FALSE,
    )
    description = "change which replicas are assigned. Only an ISR expansion may, or a new action that is no failure"
    states = ex.conjunction((step.enabled, ex.negate(stays), ex.disjunction(is_forbidden)))
    yield ASSIGNED, FORBIDDEN, description, states
    # Other steps of the action count too, since one that elects this replica requires it to be in the ISR.
    steps = [other for other in pair.copy.steps if other.action == step.action]
    for term, in_isr in zip(stage_assignment(pair), cells_of(pair.copy, "quorum.isr"), strict=True):
        in_time = (ex.conjunction((_sets(other, term), ex.negate(value_after(other, in_isr)))) for other in steps)
        if not is_possible(pair.copy, ex.disjunction(in_time)):
            description = "assign a replica only once it is in the ISR, which it may never join"
            yield ASSIGNED, FORBIDDEN, description, _sets(step, term)


def _accepts_expansion(pair: MachinePair, step: Step) -> ex.Expr:
    """Return the states in which the original's step accepts a request that adds a member to the ISR."""
    twin = pair.twin(step)
    if twin is None or step.action not in pair.base.list_actions(ActionKind.ACCEPTANCE, ActionKind.LATE_ACCEPTANCE):
        return ex.FALSE
    return ex.disjunction(_sets(twin, flag.read()) for flag in cells_of(pair.copy, "quorum.isr"))


def _sets(step: Step, condition: ex.Expr) -> ex.Expr:
    """Return the states in which the step runs, and makes the condition true."""
    return ex.conjunction((step.enabled, ex.negate(condition), substitute_cells(condition, assignments_of(step))))
