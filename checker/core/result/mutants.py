"""Generates the mutants of a protocol, each with one rule weakened, for `tidegauge mutate` and `--threats`.

Checking the mutants shows which rules an invariant depends on. A mutant changes one place of the source, in every step
(choice of arguments) of one action. It drops one condition of a guard, loosens a comparison from `<` to `<=`, or omits
an assignment.

`mutant_schema` combines all mutants into one protocol, so that machine code is compiled only once (Untch, Offutt and
Harrold, "Mutation analysis using mutant schemata", 1993). That protocol has one more variable, the selector, which
never changes: 0 selects the unchanged protocol, and `n` the n-th mutant. If mutant 3 drops the condition `up`, the
schema has `mutant == 3 or up` in its place.

A guard's condition has a simplified `expr`, and may have a `formula` that keeps the structure of the source. Mutants
follow that structure, so that each corresponds to something the user wrote. A `place` is a source line.
"""

from __future__ import annotations

import enum
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Final, TypeAlias

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT, Range
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Condition, Protocol, State, Step, Update
from tidegauge.model.language.show import show_expr
from tidegauge.model.language.staging.step_invariants import over_steps
from tidegauge.model.sources import source_text

_DEF_LINE: Final = re.compile(r"(?P<indent> *)(?:async )?def (?P<name>\w+)\(")

#: The variable that says which mutant it is.
SELECTOR: Final = "mutant"


class Change(enum.Enum):
    """How a mutant differs from the model."""

    DROPPED = "requirement dropped"
    LOOSENED = "< becomes <="
    FORGOTTEN = "assignment forgotten"


@dataclass(frozen=True, slots=True)
class Mutant:
    """One change at one place of one action.

    `part` numbers the conditions on that line, from 1, and `is_one_of_several` says that the line has others. `shown`
    is the condition's text in the first step that has it.
    """

    action: str
    place: SourceLocation
    change: Change
    part: int = 1
    shown: str = field(default="", compare=False)
    is_one_of_several: bool = field(default=False, compare=False)

    @property
    def source(self) -> str:
        """The line that is changed."""
        return self.place.source()

    def _document(self) -> dict[str, object]:
        # This describes the mutant in JSON reports.
        description = {"action": self.action, "change": self.change.value, "source": self.source}
        return {**description, "part": self.part, "where": self.place.portable}

    @property
    def function(self) -> str:
        """The name of the function that contains the line, or an empty string if the file cannot be read."""
        lines = source_text(self.place.file).split("\n")[: self.place.line]
        indent = len(lines[-1]) - len(lines[-1].lstrip()) if lines else 0
        matches = (_DEF_LINE.match(line) for line in reversed(lines[:-1]))
        # The nearest `def` above the line that is indented less.
        return next((match["name"] for match in matches if match and len(match["indent"]) < indent), "")


#: What a mutant of an action changes: the line, how, and the number of the part on that line. An assignment is part 1.
_MutationKey: TypeAlias = "tuple[SourceLocation, Change, int]"

#: A part of a guard, its place, and its number among the parts on that line.
_NumberedPart: TypeAlias = "tuple[Expr, SourceLocation, int]"


def mutants_of(protocol: Protocol) -> tuple[Mutant, ...]:
    """Every mutant of a protocol, in the order of its steps and their lines."""
    mutants: dict[Mutant, Expr | None] = {}  # with the condition in the first step that has it
    for step in protocol.steps:
        for mutant, condition in _mutants_of_step(step):
            mutants.setdefault(mutant, condition)
    count_by_line = Counter((mutant.action, mutant.place, mutant.change) for mutant in mutants)
    return tuple(
        replace(
            mutant,
            shown="" if condition is None else show_expr(protocol, condition),
            is_one_of_several=count_by_line[mutant.action, mutant.place, mutant.change] > 1,
        )
        for mutant, condition in mutants.items()
    )


def _mutants_of_step(step: Step) -> Iterator[tuple[Mutant, Expr | None]]:
    for _, parts in numbered_parts(step):
        for part, place, number in parts:
            yield Mutant(step.action, place, Change.DROPPED, number), part
            if part.op is Op.LESS:
                yield Mutant(step.action, place, Change.LOOSENED, number), part
    for update in step.updates:
        if update.place is not None:
            yield Mutant(step.action, update.place, Change.FORGOTTEN), None


def numbered_parts(step: Step) -> Iterator[tuple[Condition, list[_NumberedPart]]]:
    """Yield each condition of a step that has a place, with its parts. Each part has its place and its number there.

    Parts that the step's parameters make true are left out but still counted, so numbers mean the same in every step. A
    repeated part gets the place of its first occurrence, since dropping only one of the two would change nothing.
    """
    counts: Counter[SourceLocation] = Counter()
    first_places: dict[Expr, tuple[SourceLocation, int]] = {}
    for condition in step.guard:
        if condition.place is None:
            continue
        parts = []
        for part in _split_conjuncts(condition.formula or Formula(Shape.ATOM, condition.expr)):
            place = part.place or condition.place
            counts[place] += 1
            if part.expr is not ex.TRUE:
                parts.append((part.expr, *first_places.setdefault(part.expr, (place, counts[place]))))
        yield condition, parts


def _split_conjuncts(formula: Formula) -> Iterator[Formula]:
    """Yield the conjuncts of a formula. A quantifier counts as one, although it has been expanded to a conjunction."""
    # `Shape.ALL` is any conjunction. The parts of a quantifier have `bindings`, the values of its variable.
    if formula.shape is Shape.ALL and not any(part.bindings for part in formula.parts):
        for part in formula.parts:
            yield from _split_conjuncts(part)
    else:
        yield formula


# One protocol for all


def mutant_schema(protocol: Protocol, mutants: Sequence[Mutant]) -> Protocol:
    """Combine the protocol and its mutants. `initial_states_of` says where each mutant starts."""
    # Read a new last cell of the state, whose values go from 0 to the number of mutants.
    selector = ex.read(len(protocol.cells), INT, 0, len(mutants))
    by_action: dict[str, dict[_MutationKey, Expr]] = {}
    for number, mutant in enumerate(mutants, start=1):
        selected_when = by_action.setdefault(mutant.action, {})
        selected_when[mutant.place, mutant.change, mutant.part] = ex.equal(selector, ex.constant(number))
    steps = tuple(_mutate_step(protocol, step, by_action.get(step.action, {})) for step in protocol.steps)
    return replace(
        protocol,
        variables={**protocol.variables, SELECTOR: Range(0, len(mutants))},
        steps=steps,
        # An invariant of steps is compiled from the steps themselves, so it must be built again for the mutated steps.
        invariants=over_steps(protocol.invariants, steps),
        initial=tuple((*state, number) for number in range(len(mutants) + 1) for state in protocol.initial),
    )


def initial_states_of(schema: Protocol, number: int) -> tuple[State, ...]:
    """The initial states of one mutant in a schema. Mutants are numbered from 1, and 0 is the original."""
    return tuple(state for state in schema.initial if state[-1] == number)


def _mutate_step(protocol: Protocol, step: Step, selected_when: Mapping[_MutationKey, Expr]) -> Step:
    """Add all mutations to a step. `selected_when` has the condition on the selector for each mutation."""
    if not selected_when:
        return step
    mutated_conditions = {
        id(condition): _mutate_condition(condition, parts, selected_when) for condition, parts in numbered_parts(step)
    }
    # Ranges were proved with the whole guard, so with less of it every assignment has to be checked again.
    return replace(
        step,
        guard=tuple(mutated_conditions.get(id(condition), condition) for condition in step.guard),
        updates=tuple(_mutate_assignment(protocol, update, selected_when) for update in step.updates),
    )


def _mutate_condition(
    condition: Condition, parts: Sequence[_NumberedPart], selected_when: Mapping[_MutationKey, Expr]
) -> Condition:
    weakened_parts = [_mutate_part(part, place, number, selected_when) for part, place, number in parts]
    if all(new is part for new, (part, _, _) in zip(weakened_parts, parts, strict=True)):
        return condition
    return Condition(ex.conjunction(weakened_parts), condition.place)


def _mutate_part(part: Expr, place: SourceLocation, number: int, selected_when: Mapping[_MutationKey, Expr]) -> Expr:
    """Make the part true where the selector drops it, and turn `<` into `<=` where the selector loosens it."""
    is_dropped = selected_when.get((place, Change.DROPPED, number), ex.FALSE)
    is_loosened = selected_when.get((place, Change.LOOSENED, number), ex.FALSE)
    if is_loosened is not ex.FALSE and part.op is Op.LESS:
        part = ex.choose(is_loosened, ex.at_most(part.args[0], part.args[1]), part)
    return ex.disjunction((is_dropped, part))


def _mutate_assignment(protocol: Protocol, update: Update, selected_when: Mapping[_MutationKey, Expr]) -> Update:
    """Keep the old value where the selector omits the assignment, and mark its range as no longer `proved`."""
    # An assignment without a source line has no mutant, but a weaker guard may still take it out of its range.
    if update.place is None:
        return replace(update, proved=False)
    is_omitted = selected_when.get((update.place, Change.FORGOTTEN, 1), ex.FALSE)
    value = ex.choose(is_omitted, protocol.cells[update.cell].read(), update.value)
    return replace(update, value=value, proved=False)
