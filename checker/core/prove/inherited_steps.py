"""Applies `inheritance.py` to an induction at fixed bounds. This code is trusted."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence

from tidegauge.checker.core.prove.circuit import Literal
from tidegauge.checker.core.prove.inheritance import Inheritance, Theorems, Transition, Variable
from tidegauge.checker.core.prove.symbolic import Symbolic
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.protocol import Cell


def name_cells(cells: Sequence[Cell]) -> Iterator[tuple[str, int, int, int]]:
    """Yield a name for each cell: its path, a count, and the limits of its domain.

    Unlike a cell's number, its path survives a new variable. The count tells apart paths that print alike.
    """
    path_counts: Counter[str] = Counter()
    for cell in cells:
        path = str(cell.path)
        path_counts[path] += 1
        yield path, path_counts[path], cell.domain.low, cell.domain.high


def list_variables(cells: Sequence[Cell]) -> list[Variable]:
    return [
        Variable(f"{path} {count}", f"{cell.domain.sort} {low} {high}")
        for cell, (path, count, low, high) in zip(cells, name_cells(cells), strict=True)
    ]


class BoundedInheritance(Inheritance[Expr]):
    def __init__(self, theorems: Theorems, cells: Sequence[Cell]) -> None:
        self._variables = list_variables(cells)
        super().__init__(theorems, self._variables)

    def _find_variable(self, node: Expr) -> Variable | None:
        return self._variables[node.value] if node.op is Op.READ else None

    def _label(self, node: Expr) -> str:
        return f"{node.op.name} {node.sort} {node.value}"

    def _list_operands(self, node: Expr, is_positive: bool) -> Sequence[tuple[Expr, bool]]:
        if node.op is Op.NOT:
            return [(node.args[0], not is_positive)]
        return [(arg, is_positive) for arg in node.args] if node.op in (Op.AND, Op.OR) else ()

    def list_conjuncts(self, condition: Expr) -> Sequence[Expr]:
        return condition.args if condition.op is Op.AND else (condition,)

    def describe_step(self, guard: Expr, updates: Mapping[int, Expr], hypothesis: Iterable[Expr]) -> Transition:
        changes = {self._variables[cell]: self.digest(value) for cell, value in updates.items()}
        return Transition(self.digest_facts([guard, *hypothesis]), changes)

    def select_new_updates(self, updates: Mapping[int, Expr]) -> dict[int, Expr]:
        return {cell: value for cell, value in updates.items() if self.is_new(self._variables[cell])}

    def encode_goal(self, claim: Expr, transition: Transition, after: Symbolic, with_arguments: Symbolic) -> Literal:
        """Return a literal that implies the claim after the step, provided that the step stays within the domains.

        `with_arguments` is the state after only the step's updates of new variables.
        """
        circuit = after.circuit

        def connect(node: Expr, operands: list[Literal]) -> Literal:
            if node.op is Op.NOT:
                return -operands[0]
            return circuit.all_of(operands) if node.op is Op.AND else circuit.any_of(operands)

        stronger_goal = self.strengthen(claim, transition, after.holds, with_arguments.holds, connect)
        return stronger_goal or after.holds(claim)
