"""Finds the cells of an edited machine that can affect its behaviour. The rules on edits spare the others."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from tidegauge.checker.kafka.machine.comparison.cells import (
    cells_read_by_any,
)
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.originals.description import (
    MAIN_WITNESS,
    Original,
    Role,
)
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Predicate, Protocol, Step


def find_cone_of_influence(steps: Sequence[Step], cells: Iterable[int]) -> set[int]:
    """Return these cells, and all that can affect them through a value or through the guard of an assignment."""
    cone = {*cells}
    while True:
        formulas = (
            formula
            for step in steps
            for update in step.updates
            if update.cell in cone
            for formula in (update.value, *(condition.expr for condition in step.guard))
        )
        sources = cells_read_by_any({*formulas})
        if sources <= cone:
            return cone
        cone |= sources


def find_relevant_cells(pair: MachinePair, roots: Iterable[int] = ()) -> set[int]:
    """Return the numbers of the cells that are not history, which any step may record.

    A new variable is history too, unless it can affect a guard or one of the original's, or one of the `roots`.
    """
    steps = pair.copy.steps
    read_by_guards = cells_read_by_any(step.enabled for step in steps)
    relevant = find_cone_of_influence(steps, {*pair.shared_cells, *read_by_guards, *roots})
    # No actor stores the model's bookkeeping. `changed_assumptions.py` has the rules for changing it.
    bookkeeping = [
        name for name, (owner, role, _) in pair.base.variables.items() if not owner and role is not Role.MESSAGE
    ]
    return {number for number in relevant if declared_name(pair.copy.cells[number]) not in bookkeeping}


def find_checked_cells(pair: MachinePair) -> set[int]:
    """Return the cells to which the rules on uses apply. No party's cell is history."""
    owned_cells = [cell.number for cell in pair.added_cells if pair.find_owner(cell)]
    return find_relevant_cells(pair, owned_cells)


def list_own_properties(copy: Protocol, base: Original) -> list[Predicate]:
    """Return the file's invariants, witnesses and goals, apart from those that Kafka's replace. Lemmas are none."""
    goals = (goal for liveness in copy.progress for goal in liveness.conjuncts)
    properties = (*copy.invariants, *copy.witnesses, *goals)
    return [predicate for predicate in properties if predicate.name not in (*base.invariants, MAIN_WITNESS)]


def list_formulas(predicate: Predicate) -> list[Expr]:
    """Return a property's condition, and the premise if it has one."""
    premise = getattr(predicate, "premise", None)
    return [predicate.expr, premise.expr] if premise else [predicate.expr]


def list_observed_cells(pair: MachinePair) -> set[int]:
    """Return the cells that can affect the original's variables, or one of the file's properties."""
    goals = (goal for liveness in pair.copy.progress for goal in liveness.conjuncts)
    read_cells = cells_read_by_any(predicate.expr for predicate in (*pair.copy.invariants, *goals))
    return find_cone_of_influence(pair.copy.steps, read_cells.union(pair.shared_cells))
