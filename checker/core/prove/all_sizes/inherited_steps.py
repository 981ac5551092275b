"""Applies `prove/inheritance.py` to an induction for all sizes. This code is trusted."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Cell, Formula
from tidegauge.checker.core.prove.all_sizes.substitution import StateReader
from tidegauge.checker.core.prove.all_sizes.system import Step, System
from tidegauge.checker.core.prove.all_sizes.trees import map_leaves
from tidegauge.checker.core.prove.inheritance import Inheritance, Theorems, Transition, Variable


def find_variables(system: System) -> dict[Cell, Variable]:
    """Describe each unknown of the state. Its type has no range, since a theorem holds for arguments of any value."""
    reads = (node for node in f.walk(system.unknown_at.values()) if node.kind is f.CELL)
    return {read.value: Variable(repr(read.value.path), f"{read.sort} {len(read.args)}") for read in reads}


class AllSizesInheritance(Inheritance[Formula]):
    def __init__(self, theorems: Theorems, system: System) -> None:
        self._system = system
        self._variables = find_variables(system)
        super().__init__(theorems, [*self._variables.values()])

    def _find_variable(self, node: Formula) -> Variable | None:
        return self._variables.get(node.value) if node.kind is f.CELL else None

    def _label(self, node: Formula) -> str:
        value = node.value.value if node.kind >= f.ALL else node.value  # a binder's value is its variable
        return f"{node.kind.name} {node.sort} {value}"

    def _list_operands(self, node: Formula, is_positive: bool) -> Sequence[tuple[Formula, bool]]:
        if node.kind is f.NOT:
            return [(node.args[0], not is_positive)]
        return [(arg, is_positive) for arg in node.args] if node.kind is f.AND else ()

    def list_conjuncts(self, condition: Formula) -> Sequence[Formula]:
        return f.conjuncts(condition)

    def describe_step(self, step: Step, hypothesis: Iterable[Formula]) -> Transition:
        """The old value belongs to a change, since it says which key a placeholder in the new value stands for."""
        system = self._system
        changes = {}
        for path, value in system.changes(step).items():
            old_value = system.unknown_at[path]
            # The size of a set is a leaf too, but has no unknown of its own.
            for read in f.walk([old_value]):
                if (variable := self._find_variable(read)) and read.value.path == path:
                    changes[variable] = f"{self.digest(old_value)} {self.digest(value)} {step.skolem_count}"
        return Transition(self.digest_facts([step.guard, *hypothesis]), changes)

    def state_stronger_goals(
        self, claims: Mapping[str, Formula], step: Step, transition: Transition
    ) -> dict[str, Formula]:
        """Return a goal that implies the claim after the step, for each claim with a part that a theorem covers."""
        system = self._system
        if system.is_parameterized:  # a `StateReader` cannot read such claims
            return {}

        def update_new_variable(old: Formula, new: Formula) -> Formula:
            return new if self.has_arguments(old) else old

        with_arguments = map_leaves(update_new_variable, system.before, step.after)
        readers = StateReader(step.after), StateReader(with_arguments)

        def connect(node: Formula, operands: list[Formula]) -> Formula:
            return f.BUILDERS[node.kind](*operands)

        goals = {name: self.strengthen(claim, transition, *readers, connect) for name, claim in claims.items()}
        return {name: goal for name, goal in goals.items() if goal is not None}
