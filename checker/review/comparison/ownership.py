"""Shows, for all sizes at once, that an edited step cannot break a modelling rule. Verdicts rely on the answer.

The rules themselves are in `locality.py` and `changed_assumptions.py`, which check them at fixed sizes. Many edits need
no such check. A leader that only sets a new flag of its own, from its own log, knows all that it uses, and touches no
variable that a rule on steps reads. Whatever is not settled here, such as any use of a message, is left to those files.

A step is one case of a symbolic `System`. Its brokers are fixed keys, or Skolem constants if the cluster is unknown.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from functools import cache
from typing import Any, Final

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.system import Step, System
from tidegauge.checker.core.prove.all_sizes.trees import LENGTH
from tidegauge.checker.core.result.finding_kinds import COMPARED_REQUIREMENTS, Requirement
from tidegauge.checker.kafka.differences.paths import make_index
from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import stage_assignment
from tidegauge.checker.kafka.machine.assumptions.fault_model import FaultModel
from tidegauge.checker.kafka.machine.comparison.actors import list_roles
from tidegauge.checker.kafka.machine.comparison.cells import cells_read_by_any
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair, declared_name
from tidegauge.checker.kafka.machine.comparison.relevance import find_checked_cells
from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    ActionKind,
    Role,
)

#: The original's variables that no rule on steps reads. A test compares this with the rules.
IGNORED_BY_RULES: Final = frozenset(
    f"replicas.{field}" for field in ("epoch_cache", "registration", "truncating", "isr", "positions", "epoch_start")
)


def _name_variable(path: tuple[Any, ...]) -> str:
    """Return the name of a symbolic cell's variable and fields, such as `replicas.log.id`."""
    return ".".join(part for part in path if isinstance(part, str) and part not in ("*", LENGTH))


class Ownership:
    """Who owns each variable of a copy's `system`. `is_impossible` asks a solver about all sizes."""

    def __init__(self, pair: MachinePair, system: System, is_impossible: Callable[[Formula], bool]) -> None:
        self._pair = pair
        self._system = system
        self._is_impossible = is_impossible
        self._crashes = {*FaultModel(pair).crash_actions(), *pair.base.stops}
        self._shared = {cell.path._variable for cell in pair.original.cells}
        #: The variables that a rule on steps reads.
        self._watched = self._shared - IGNORED_BY_RULES
        self._watched |= {pair.copy.cells[cell].path._variable for cell in cells_read_by_any(stage_assignment(pair))}
        # A new variable that is mere history at these sizes may have been computed from anything, so nobody owns it.
        cells = [pair.copy.cells[number] for number in find_checked_cells(pair)]
        self._owned = {
            cell.path._variable
            for cell in cells
            if pair.base.find_owner(cell) and declared_name(cell) not in pair.base.messages
        }

    def list_unsettled(
        self, step: Step, original_step: Step | None, original_values: Mapping[Any, Formula]
    ) -> Iterator[Requirement]:
        """Yield the requirements that the step may break. `original_values` has the changes of the original's step."""
        action = self._pair.copy.action_named.get(step.action.name)
        # Initial states and crashes have rules of their own.
        if not action or action.name in self._crashes:
            yield from COMPARED_REQUIREMENTS
            return
        if not action._is_new:  # the language has added it, to lose a message
            return
        before = self._system.unknown_at
        values = before | self._system.changes(step)
        inherited = {**before, **original_values}
        edited_paths = [path for path in values if values[path] is not inherited[path]]
        edited_names = {*map(_name_variable, edited_paths)}
        original_guard = f.conjuncts(original_step.guard if original_step else f.TRUE)
        added_guard = f.and_(*(part for part in f.conjuncts(step.guard) if part not in original_guard))
        # What the original does is an excuse only where the original runs.
        keeps_guard = {*original_guard} <= {*f.conjuncts(step.guard)}
        # With late messages, the fetches must also agree with each other.
        late_fetches = self._pair.base.list_actions(ActionKind.DELAY, ActionKind.LATE_FETCH)
        is_late_fetch = late_fetches and action.name in (*late_fetches, *self._pair.base.list_actions(ActionKind.FETCH))
        is_local = keeps_guard and not is_late_fetch and edited_names <= self._owned
        if is_local:
            effects = [(before[path], values[path], inherited[path]) for path in edited_paths]
            claims = self._state_locality(step, added_guard, effects, needs_up=not original_step)
            is_local = all(self._is_impossible(f.and_(step.guard, f.negate(claim))) for claim in claims)
        if not is_local:
            yield Requirement.KNOWLEDGE
        # A step that is not local may read history, or put an invented record in a message.
        formulas = [added_guard, *(values[path] for path in edited_paths)]
        if not is_local or edited_names & self._watched or self._may_read_padding(formulas):
            yield Requirement.RULES
        if original_step and edited_names & self._shared:  # it may have lost its effect
            yield Requirement.RESTRICTIONS

    def _may_read_padding(self, formulas: list[Formula]) -> bool:
        names = (_name_variable(node.value.path) for node in f.walk(formulas) if node.kind is f.CELL)
        has_padding = bool(self._pair.base.list_variables(Role.LOG_START))
        return has_padding and any(name.startswith("replicas.log.") for name in names)

    def _state_locality(
        self, step: Step, added_guard: Formula, effects: list[tuple[Formula, Formula, Formula]], needs_up: bool
    ) -> Iterator[Formula]:
        """Yield what makes a step local. Each effect has a variable's old value, its new one, and the original's.

        This is non-interference: the step must do the same in a second state that differs in all that its actors cannot
        see. A formula that reads only their variables is the same object in both states, and needs no solver.
        """
        roles = list_roles(self._pair.copy, self._pair.action_roles, step.action.name)
        arguments = zip(step.action.parameters, step.arguments, strict=True)
        brokers: list[Any] = [argument for parameter, argument in arguments if parameter.name in roles]

        def is_own(read: Formula) -> Formula:
            variable, *keys = read.value.path
            if variable != "replicas":
                return f.TRUE if CONTROLLER in roles else f.FALSE
            if self._system.is_parameterized:
                return f.or_(*(f.equal(read.args[0], broker) for broker in brokers))
            return f.TRUE if keys[0].code in brokers else f.FALSE

        @cache
        def in_other_state(node: Formula) -> Formula:
            operands = tuple(map(in_other_state, node.args))
            same = f.node(node.kind, node.sort, operands, node.value)
            if node.kind is not f.CELL or node.value not in self._system.limits:
                return same
            other = f.node(f.CELL, node.sort, operands, node.value._replace(path=("other", *node.value.path)))
            return f.if_else(is_own(same), same, other) if _name_variable(node.value.path) in self._owned else other

        def for_any_keys(claim: Formula) -> Formula:
            for number, key in enumerate(sorted(claim.free, key=lambda variable: variable.value)):
                claim = f.substitute(claim, key, make_index(number, ""))
            return claim

        yield from map(in_other_state, f.conjuncts(added_guard))
        for old, new, inherited in effects:
            read = next(node for node in f.walk([old]) if node.kind is f.CELL)
            yield for_any_keys(f.if_else(is_own(read), f.equal(new, in_other_state(new)), f.equal(new, inherited)))
        for path, is_up in self._system.unknown_at.items():
            if needs_up and _name_variable(path) == "replicas.up":
                yield for_any_keys(f.implies(is_own(is_up), is_up))
