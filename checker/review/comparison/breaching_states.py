"""Gives the states in which a reported restriction occurs, for `dismissals.py` to rule out. This code is trusted."""

from __future__ import annotations

from tidegauge.checker.kafka.machine.comparison.cells import cells_of
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.edits import MachineEdits
from tidegauge.checker.kafka.machine.originals.description import Original
from tidegauge.checker.kafka.machine.originals.rules import DROPS_REQUEST
from tidegauge.checker.review.rules.changed_assumptions import PROTECTED
from tidegauge.checker.review.unrealistic_steps import list_changed_assumptions
from tidegauge.checker.spec.keys import (
    ELECTION,
)
from tidegauge.model.language import expr as ex
from tidegauge.model.language import invariant
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.marks import PredicateFunction


def find_blocking_states(pair: MachinePair, action: str, needs_effect: bool, elects: bool) -> Expr:
    """Return the states in which the copy lacks one of the original's steps of this action, or its effect.

    If the action `elects`, the states without a spare epoch are left out.
    """
    twins = (twin for twin in pair.twins() if twin.action == action)
    is_blocked = ex.disjunction(pair.find_blocking_states(twin, needs_effect) for twin in twins)
    (next_epoch,) = cells_of(pair.copy, "next_epoch")
    has_spare_epoch = ex.less(next_epoch.read(), ex.constant(next_epoch.domain.high))
    return ex.conjunction((is_blocked, has_spare_epoch if elects else ex.TRUE))


def find_breaching_states(edits: MachineEdits, action: str, rule: str, variable: str) -> Expr:
    """Return the states of every `ChangedAssumption` with this action, rule and variable."""
    return ex.disjunction(
        finding.states
        for finding in list_changed_assumptions(edits)
        if (finding.action, finding.rule, finding.variable) == (action, rule, variable)
    )


def is_dismissible(base: Original, action: str, rule: str, is_provisional: bool) -> bool:
    """Return whether lemmas may dismiss a `ChangedAssumption`: it is about one state, and can be proved away."""
    if rule in (PROTECTED, ELECTION):  # a crash is compared where the original's guard is false too
        return action not in base.crashes
    if rule == DROPS_REQUEST:  # `list_shortcuts` has the last word on this
        return is_provisional
    return get_step_rule(base, rule) is not None


def get_step_rule(base: Original, rule: str) -> PredicateFunction | None:
    """Return a dismissible rule as an invariant of steps, or None if it asks for the original's effect."""
    return next((invariant(function) for function in base.rules if function.__name__ == rule), None)
