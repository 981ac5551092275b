"""The synchronous product of two protocols, which `diff.py` searches for a step that only one of them allows.

A step of the product takes the step with the same action and arguments in both protocols. A state is a tuple of cells,
each a scalar variable with an integer code. A cell is shared if both protocols have it under the same path, with codes
that mean the same. The product runs while all shared cells agree, and sets the flag `apart` once they differ. Steps are
deterministic, so these three invariants are violated at the first difference, and hold if there is none:

    same_effect      shared cells agree
    second_allows    whatever step the first can take, the second can take
    first_allows     and the other way round
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Final, TypeAlias

from tidegauge.model.errors import UsageError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL, Bool, Field, Record, Scalar
from tidegauge.model.language.evaluate import enabled
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Action, Cell, Condition, Predicate, Protocol, State, Step, Update

#: An action and its parameters as readers see them, by name.
Label: TypeAlias = "tuple[str, tuple[tuple[str, Any], ...]]"

APART: Final = "apart"


@dataclass(frozen=True, slots=True)
class Halves:
    """The states of the two protocols in one state of the pair."""

    first: State
    second: State


@dataclass(frozen=True)
class Product:
    """The product of two protocols. An argument `which` is 0 for the first protocol and 1 for the second."""

    first: Protocol
    second: Protocol

    @cached_property
    def steps(self) -> tuple[dict[Label, Step], dict[Label, Step]]:
        """The steps of each protocol by label."""
        return _index_steps_by_label(self.first), _index_steps_by_label(self.second)

    @cached_property
    def shared(self) -> dict[int, int]:
        """The cells to compare, from their numbers in the first protocol to those in the second. Fields that start
        with different values are left out, since they would never agree.
        """
        left_out = set(self.left_out)
        return {
            first_cell: second_cell
            for first_cell, second_cell in self._common_cells
            if _name_field(self.first.cells[first_cell]) not in left_out
        }

    @cached_property
    def left_out(self) -> tuple[str, ...]:
        """The fields in which the most similar initial states of the two differ."""
        differing_fields = (
            tuple(
                dict.fromkeys(
                    _name_field(self.first.cells[first_cell])
                    for first_cell, second_cell in self._common_cells
                    if first_state[first_cell] != second_state[second_cell]
                )
            )
            for first_state in self.first.initial
            for second_state in self.second.initial
        )
        return min(differing_fields, key=len)

    def unmatched(self, which: int) -> int:
        """How many initial states one of the two (0, 1) has and the other has not."""
        matched = {pair[which] for pair in self._pair_initial_states()}
        return len(set((self.first, self.second)[which].initial) - matched)

    @cached_property
    def _common_cells(self) -> tuple[tuple[int, int], ...]:
        second_cells = {str(cell.path): cell for cell in self.second.cells}
        return tuple(
            (cell.number, second_cells[str(cell.path)].number)
            for cell in self.first.cells
            if str(cell.path) in second_cells and _has_same_encoding(cell.domain, second_cells[str(cell.path)].domain)
        )

    @cached_property
    def protocol(self) -> Protocol:
        """The pair. Raises `UsageError` if initial states of the two cannot be distinguished by shared cells."""
        first, second = self.steps
        common_labels = [label for label in first if label in second]
        return Protocol(
            name=f"{self.first.name} beside {self.second.name}",
            variables={
                "first": Record(**self.first.variables),
                "second": Record(**self.second.variables),
                APART: Bool(),
            },
            # Each common step becomes an action without parameters, named by its number.
            actions=tuple(Action(str(number), (), True, None, "") for number in range(len(common_labels))),
            steps=tuple(
                self._combine_steps(number, first[label], second[label]) for number, label in enumerate(common_labels)
            ),
            invariants=(
                self._build_same_effect(),
                self._build_allows("second_allows", 0),
                self._build_allows("first_allows", 1),
            ),
            witnesses=(),
            initial=tuple(
                (*first_state, *second_state, 0) for first_state, second_state in self._pair_initial_states()
            ),
        )

    @property
    def labels(self) -> tuple[Label, ...]:
        """The label of each step of the product, by step number."""
        first, second = self.steps
        return tuple(label for label in first if label in second)

    def disagreements(self, state: State) -> Iterator[tuple[Cell, int, int]]:
        """The shared cells that have two values in a state of the pair, each with the first's code and the second's."""
        halves = self.halves(state)
        for first_cell, second_cell in self.shared.items():
            if halves.first[first_cell] != halves.second[second_cell]:
                yield self.first.cells[first_cell], halves.first[first_cell], halves.second[second_cell]

    def halves(self, state: State) -> Halves:
        size = len(self.first.cells)
        return Halves(state[:size], state[size:-1])

    def difference(self, state: State, which: int) -> Label | None:
        """The first step that one of the two can take in a state of the pair, and the other cannot."""
        halves = self.halves(state)
        allowing_state, other_state = ((halves.first, halves.second), (halves.second, halves.first))[which]
        allowed_steps = self.steps[which]
        other_steps = self.steps[1 - which]
        for label, step in allowed_steps.items():
            if enabled(step, allowing_state) and not (
                label in other_steps and enabled(other_steps[label], other_state)
            ):
                return label
        return None

    # Making the pair

    def _pair_initial_states(self) -> Iterator[tuple[State, State]]:
        """Pairs of initial states that agree. Raises `UsageError` if one agrees with several: it would have to go with
        all of them at once."""
        pairs = [
            (first_state, second_state)
            for first_state in self.first.initial
            for second_state in self.second.initial
            if self._has_equal_shared_cells(first_state, second_state)
        ]
        if any(len({pair[which] for pair in pairs}) < len(pairs) for which in (0, 1)):
            raise UsageError(
                "an initial state of one agrees with several of the other, as far as they have the same variables"
            )
        return iter(pairs)

    def _has_equal_shared_cells(self, first_state: State, second_state: State) -> bool:
        return all(
            first_state[first_cell] == second_state[second_cell] for first_cell, second_cell in self.shared.items()
        )

    @property
    def _apart_flag(self) -> Expr:
        """An expression that reads `apart`, the last cell, with the codes 0 to 1. Its `value` is the cell's number."""
        return ex.read(len(self.first.cells) + len(self.second.cells), BOOL, 0, 1)

    @cached_property
    def _shifted_expressions(self) -> Mapping[Expr, Expr]:
        """The second protocol's expressions, renumbered because its cells follow those of the first."""
        parts = (part for step in self.second.steps for part in step.expressions())
        reads = (cell.read() for cell in self.second.cells)
        return ex.shifted((*parts, *reads), len(self.first.cells))

    def _combine_steps(self, number: int, first_step: Step, second_step: Step) -> Step:
        """Return a step that needs both guards, makes both updates, and sets `apart` if their effects differ."""
        size = len(self.first.cells)
        second_guard = [
            Condition(self._shifted_expressions[condition.expr], condition.place) for condition in second_step.guard
        ]
        updates = [
            Update(update.cell + size, self._shifted_expressions[update.value], update.place, update.proved)
            for update in second_step.updates
        ]
        differs = self._build_disagreement(first_step, second_step)
        flag_updates = []
        if differs is not ex.FALSE:
            flag_updates.append(Update(self._apart_flag.value, differs, None, proved=True))
        not_apart = Condition(ex.negate(self._apart_flag), None)
        guard = (not_apart, *first_step.guard, *second_guard)
        return Step(number, str(number), (), guard, (*first_step.updates, *updates, *flag_updates))

    def _build_disagreement(self, first_step: Step, second_step: Step) -> Expr:
        """Whether the two steps leave a shared cell with two values."""
        first_updates = {update.cell: update.value for update in first_step.updates}
        second_updates = {update.cell: self._shifted_expressions[update.value] for update in second_step.updates}
        pairs = [
            (
                first_updates.get(first_cell, self.first.cells[first_cell].read()),
                second_updates.get(second_cell, self._shifted_expressions[self.second.cells[second_cell].read()]),
            )
            for first_cell, second_cell in self.shared.items()
            if first_cell in first_updates or second_cell in second_updates
        ]
        return ex.disjunction(ex.negate(ex.equal(first_value, second_value)) for first_value, second_value in pairs)

    def _build_same_effect(self) -> Predicate:
        return _make_predicate("same_effect", ex.negate(self._apart_flag))

    def _build_allows(self, name: str, which: int) -> Predicate:
        """Every step that one of the two (0, 1) can take can be taken by the other, as long as they are together."""
        allowed_steps = self.steps[which]
        other_steps = self.steps[1 - which]
        parts = []
        for label, step in allowed_steps.items():
            guard = self._build_guard(step, which)
            other_guard = self._build_guard(other_steps[label], 1 - which) if label in other_steps else ex.FALSE
            parts.append(ex.disjunction((self._apart_flag, ex.negate(guard), other_guard)))
        return _make_predicate(name, ex.conjunction(parts))

    def _build_guard(self, step: Step, which: int) -> Expr:
        parts = [condition.expr for condition in step.guard]
        return ex.conjunction(self._shifted_expressions[part] if which else part for part in parts)


def _index_steps_by_label(protocol: Protocol) -> dict[Label, Step]:
    return {label_of(protocol, step): step for step in protocol.steps}


def label_of(protocol: Protocol, step: Step) -> Label:
    parameters = protocol.action_named[step.action].parameters
    arguments = (
        (parameter.name, parameter.domain.to_json(code))
        for parameter, code in zip(parameters, step.arguments, strict=True)
    )
    return step.action, tuple((name, tuple(value) if isinstance(value, list) else value) for name, value in arguments)


def _name_field(cell: Cell) -> str:
    """Return a cell's path without its keys, so that the same field of all replicas has one name."""
    return ".".join(part.name if isinstance(part, Field) else type(part).__name__ for part in cell.path.parts)


def _has_same_encoding(first_domain: Scalar, second_domain: Scalar) -> bool:
    """Whether equal codes are equal values."""
    codes = set(first_domain.codes()) & set(second_domain.codes())
    return first_domain.sort == second_domain.sort and all(
        first_domain.to_json(code) == second_domain.to_json(code) for code in codes
    )


def _make_predicate(name: str, expr: Expr) -> Predicate:
    return Predicate(name, Formula(Shape.ATOM, expr), None, "")
