"""Lets the test generator recognise one condition of the user's source in the many formulas that are made from it.

An action becomes a step for each choice of arguments, with its loops unrolled (staging). So
`require(state.replicas[leader].up)` tests `replicas[A].up` in the step `write(leader=A)`, and `replicas[B].up` in
`write(leader=B)`. Such a Boolean variable, or a single comparison, is called an atom. `locate_atoms` traces both atoms
to their line, so that a report names it once. `Signatures` gives both the same number, so that one test covers them.

A formula is a tree of `Expr` nodes, each with an operator `op`, operands `args` and a type `sort`. A `READ` node reads
one value of the state (a cell). `ex.walk` yields operands before their parents, and skips the nodes in `_known`.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Hashable, Iterator
from functools import lru_cache
from typing import NamedTuple

from tidegauge.checker.core.result.mutants import numbered_parts
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL, INT, Key, Slot
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Protocol, Step


class SourceCondition(NamedTuple):
    """A condition as the user wrote it. `position` tells it from the others on its line."""

    place: SourceLocation
    position: Hashable


def is_atom(node: Expr) -> bool:
    return node.sort == BOOL and node.op in (Op.READ, Op.EQUAL, Op.LESS)


def locate_atoms(protocol: Protocol, step: Step) -> dict[Expr, list[SourceCondition]]:
    """Map each atom of the step to where the model's author wrote it. Leave out atoms that the language generated."""
    conditions: list[tuple[Expr, SourceLocation | None, Hashable]] = []
    # `numbered_parts` splits the guard into conditions, each with its line and position. `choices` has the conditions
    # of the step's branches.
    for _, parts in numbered_parts(step):
        conditions += parts
    conditions += [(choice.expr, choice.place, choice.site) for choice in step.choices]
    # Staging keeps no line for the comparison in `flag = a < b` or `x = min(a, b)`, so it gets that of the assignment.
    visited_nodes = dict.fromkeys(ex.walk(condition for condition, _, _ in conditions))
    for update in step.updates:
        for node in ex.walk([update.value], _known=visited_nodes):
            # Indexing by a variable is staged as comparisons of that variable with each constant, which the user never
            # wrote.
            is_index = node.op is Op.EQUAL and node.args[1].is_constant and update.value.sort != BOOL
            if node.op in (Op.EQUAL, Op.LESS) and not is_index:
                conditions.append((node, update.place, None))

    # The lines of tidegauge's helpers are not part of a user's design.
    action_place = protocol.action_named[step.action].place
    is_shipped_action = action_place and action_place.is_ours
    sources = defaultdict(list)
    for condition, place, position in conditions:
        if place is None or (place.is_ours and not is_shipped_action):
            continue
        # Tell the atoms of one condition apart by counting them, as in "the second `<`".
        occurrences: Counter[Op] = Counter()
        for atom in _list_outer_atoms(condition):
            occurrences[atom.op] += 1
            sources[atom].append(SourceCondition(place, (position, atom.op, occurrences[atom.op])))
    return sources


@lru_cache(maxsize=4096)
def _list_outer_atoms(condition: Expr) -> tuple[Expr, ...]:
    """Return the atoms that a condition combines, without those inside the operands of a comparison."""
    if is_atom(condition):
        return (condition,)
    return tuple(dict.fromkeys(atom for operand in condition.args for atom in _list_outer_atoms(operand)))


class Signatures:
    """Numbers the expressions of a step so that symmetric steps get the same numbers.

    A replica is described by the parameter that names it. So `replicas[A].up` in `write(leader=A)` has the signature of
    `replicas[B].up` in `write(leader=B)`. Without `keeps_numbers`, all offsets, epochs and other integers are alike
    too. `table` holds the signatures so far, and is shared by all steps.
    """

    def __init__(self, protocol: Protocol, step: Step, table: dict[Hashable, int], keeps_numbers: bool) -> None:
        self._cells = protocol.cells
        # A scalarset is a type whose values are interchangeable, such as the replicas.
        self._symmetric_sorts = {scalarset.name for scalarset in protocol.scalarsets}
        self._roles = find_roles(protocol, step)
        self._table = table
        self._keeps_numbers = keeps_numbers
        self._signatures: dict[Expr, int] = {}

    def __getitem__(self, expression: Expr) -> int:
        for node in ex.walk([expression], _known=self._signatures):
            # The order of the operands of AND and OR must not matter. Equal descriptions then get equal numbers.
            collect = frozenset if node.op in (Op.AND, Op.OR) else tuple
            description = node.op, collect(self._describe_node(node))
            self._signatures[node] = self._table.setdefault(description, len(self._table))
        return self._signatures[expression]

    def _describe_node(self, node: Expr) -> Iterator[Hashable]:
        """Yield what identifies a node besides its operator: its operands' numbers, its constant, or what it reads."""
        yield from (self._signatures[operand] for operand in node.args)
        if node.is_constant:
            yield self._describe_value(node.sort, node.value)
        elif node.op is Op.READ:
            # In the path `replicas[A].log[0]`, A is a `Key`, 0 is a `Slot`, and the rest are fields.
            for part in self._cells[node.value].path.parts:
                if isinstance(part, Key):
                    yield self._describe_value(part.domain.sort, part.code)
                elif self._keeps_numbers or not isinstance(part, Slot):
                    yield part

    def _describe_value(self, sort: str, code: int) -> Hashable:
        """Return what stands for a constant in a signature, or None if its value should make no difference."""
        # A negative code stands for None, which is the same under every renaming.
        if sort in self._symmetric_sorts and code >= 0:
            return self._roles.get((sort, code))
        return code if self._keeps_numbers or sort != INT else None


def find_roles(protocol: Protocol, step: Step) -> dict[tuple[str, int], str]:
    """Map each interchangeable argument, as its type and integer code, to its parameter's name.

    For `write(leader=A)`, replica A maps to "leader".
    """
    parameters = protocol.action_named[step.action].parameters
    return {
        (parameter.domain.sort, code): parameter.name
        for parameter, code in zip(parameters, step.arguments, strict=True)
        if parameter.domain.without_none in protocol.scalarsets
    }
