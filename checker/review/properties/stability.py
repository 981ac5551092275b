"""States, as an invariant, that a recovered partition stays recovered while there is no fault and no write.

`Recoverability` asks only that some run reaches the goal. A leader that also evicts followers which have caught up
meets that, although it then shrinks and expands its ISR for ever.

Even the original may evict a follower that has yet to report its log end, or whose old fetch arrives late. So the claim
begins once every follower has reported, and no message is in flight. The protocol's last step marks such a state, and
any fault or write removes the mark. So does a step from a state in which the original can withdraw a report, as when
the leader has deleted the follower's last record.
"""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Any, Final

from tidegauge.checker.kafka.machine.comparison.cells import (
    assignments_of,
    cells_of,
    value_after,
)
from tidegauge.checker.kafka.machine.comparison.in_flight import list_slots
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.rewriting import add_fault, add_variable, with_values
from tidegauge.checker.kafka.machine.comparison.simple_invariants import is_possible
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
)
from tidegauge.model.language import Truth, all_of, implies, invariant, protocol
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Bool
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.messages.messages import SENDER
from tidegauge.model.language.protocol import Action, Condition, Predicate, Protocol, Step
from tidegauge.model.language.recovery import recovery_of
from tidegauge.model.language.staging.step_invariants import substitute_cells

_MARK: Final = "partition__recovered"


def watch_stability(pair: MachinePair, variant: Protocol, excused_actions: Collection[str]) -> Protocol | None:
    """Return the variant with that invariant alone, or None if no edited step can break it from any state."""
    clause = recovery_of(variant).clauses[0]  # the one in which every broker runs
    next_record = cells_of(variant, "next_record")[0]
    is_benign = {
        step.number: ex.conjunction((counts, ex.equal(value_after(step, next_record), next_record.read())))
        for step, counts in clause.benign
    }
    reports = protocol("reports", variables=pair.copy.variables, actions=[], invariants=[invariant(all_have_reported)])
    is_reported = reports.invariants[0].expr
    is_recovered = ex.conjunction((clause.goal, is_reported))

    def disturbs(step: Step | None) -> ex.Expr:
        stays_recovered = substitute_cells(is_recovered, assignments_of(step))
        return ex.conjunction((step.enabled, ex.negate(stays_recovered))) if step else ex.FALSE

    suspects = (step for step in variant.steps if step.number in is_benign and pair.is_custom(step))
    if not any(
        is_possible(variant, is_recovered, is_benign[step.number], disturbs(step), ex.negate(disturbs(pair.twin(step))))
        for step in suspects
        if step.action not in excused_actions
    ):
        return None

    # Each search excuses one more action. They share their machine code, since they differ only in initial values.
    for action in dict.fromkeys(step.action for step in variant.steps if step.number in is_benign):
        variant = add_variable(variant, f"{action}__excused", Bool())
        variant = replace(
            variant, initial=tuple((*state[:-1], int(action in excused_actions)) for state in variant.initial)
        )
        for step in (step for step in variant.steps if step.action == action and step.number in is_benign):
            is_benign[step.number] = ex.conjunction((is_benign[step.number], ex.negate(variant.cells[-1].read())))

    withdrawals = (
        ex.conjunction(
            (is_benign[step.number], twin.enabled, ex.negate(substitute_cells(is_reported, assignments_of(twin))))
        )
        for step in variant.steps
        if step.number in is_benign and (twin := pair.twin(step))
    )
    # The machine code of every step repeats this condition, so the cases that no state meets are left out.
    can_withdraw = ex.disjunction(states for states in withdrawals if is_possible(variant, is_reported, states))
    keeps_mark = ex.negate(ex.conjunction((is_reported, can_withdraw)))
    variant = add_variable(variant, _MARK, Bool())
    mark = variant.cells[-1]
    steps = (
        with_values(step, {mark: ex.conjunction((mark.read(), keeps_mark, is_benign.get(step.number, ex.FALSE)))})
        for step in variant.steps
    )
    # What the controller has announced or logged stays for ever, and the goal says that it has been read.
    messages = (
        slot.is_occupied
        for slot in list_slots(pair)
        if not slot.shipped_cells or slot.ends[SENDER, CONTROLLER] is ex.FALSE
    )
    guard = Condition(ex.conjunction((is_recovered, *map(ex.negate, messages))), None)
    marking = with_values(Step(0, _MARK, (), (guard,), ()), {mark: ex.TRUE})
    goal = Predicate("Stability", Formula(Shape.ATOM, ex.disjunction((ex.negate(mark.read()), clause.goal))), None, "")
    variant = replace(variant, steps=tuple(steps), invariants=(goal,), witnesses=(), progress=())
    return add_fault(variant, Action(_MARK, (), True, None, ""), [marking])


def all_have_reported(state: Any) -> Truth:
    return all_of(
        implies(state.quorum.leader == name, leader.positions[follower] >= leader.log.length)
        for name, leader in state.replicas.items()
        for follower in state.replicas
        if follower != name
    )
