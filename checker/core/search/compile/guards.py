"""Arranges the guards of all steps in a decision tree, so that one failed test rules out many steps.

A step is an action with concrete arguments, and its guard is a conjunction. Steps that share a conjunct, such as "A is
the leader", go below a single test of it. The rest of a guard is tested at its step, cheap conjuncts first. `expand.py`
emits the code for the tree.

Conjuncts have no side effects, so any order is correct. The order rests on estimates of a conjunct's cost and of how
often it is true, and a wrong estimate only costs time. The tree depends on the protocol alone, and therefore so does
the order of successors.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from math import prod
from typing import TypeAlias

from tidegauge.checker.core.search.compile.comparisons import conjuncts_of
from tidegauge.model.language.domains import BOOL
from tidegauge.model.language.expr import Expr, Op, walk
from tidegauge.model.language.protocol import Step

#: A conjunct of more operations than this is tested behind a branch of its own.
CHEAP = 12


@dataclass(frozen=True, slots=True)
class Leaf:
    """A step, with the conjuncts of its guard that no enclosing branch has tested."""

    step: Step
    conditions: tuple[Expr, ...]


@dataclass(frozen=True, slots=True)
class Branch:
    """Steps that all need these conditions."""

    conditions: tuple[Expr, ...]
    inside: tuple[Node, ...]


Node: TypeAlias = "Leaf | Branch"


def plan(steps: Iterable[Step]) -> tuple[Node, ...]:
    """Return the top-level nodes of the decision tree for these steps."""
    leaves = [Leaf(step, _list_guard_conjuncts(step)) for step in steps]
    conjuncts = {condition for leaf in leaves for condition in leaf.conditions}
    probabilities = likelihoods(conjuncts)
    worth = {conjunct: (1 - probabilities[conjunct]) / cost(conjunct) for conjunct in conjuncts}
    return _Planner(worth).build_tree(leaves)


def _list_guard_conjuncts(step: Step) -> tuple[Expr, ...]:
    parts = (part for condition in step.guard for part in conjuncts_of(condition.expr))
    return tuple(dict.fromkeys(parts))


def cost(expr: Expr) -> int:
    """Count the operations in the expression."""
    return max(1, sum(1 for node in walk([expr]) if not node.is_constant))


def likelihoods(roots: Iterable[Expr]) -> dict[Expr, float]:
    """Estimate, from 0 to 1, how often each Boolean node at or below the roots is true."""
    probabilities: dict[Expr, float] = {}
    for node in walk(roots):
        if node.sort == BOOL:
            probabilities[node] = _estimate_probability(node, probabilities)
    return probabilities


def _estimate_probability(expr: Expr, probabilities: Mapping[Expr, float]) -> float:
    """Estimate how often the expression is true, as if all values were equally frequent and independent."""
    args = expr.args
    match expr.op:
        case Op.CONSTANT:
            return float(expr.value)
        case Op.NOT:
            return 1 - probabilities[args[0]]
        case Op.AND:
            return prod(probabilities[arg] for arg in args)
        case Op.OR:
            return 1 - prod(1 - probabilities[arg] for arg in args)
        case Op.EQUAL:
            # `low` and `high` bound an expression's values. Two sides with up to n values are equal once in n times.
            return 1 / max(arg.high - arg.low + 1 for arg in args)
        case _:
            return 0.5


class _Planner:
    """Arranges steps in a tree of tests. A conjunct's `worth` is its chance of being false, divided by its cost."""

    def __init__(self, worth: dict[Expr, float]) -> None:
        self.worth = worth

    def build_tree(self, leaves: Sequence[Leaf]) -> tuple[Node, ...]:
        """Group the steps under the most useful shared conjunct, and repeat with the others."""
        nodes: list[Node] = []
        while leaves:
            shared_conjunct = self._choose_shared_conjunct(leaves)
            if shared_conjunct is None:
                return (*nodes, *map(_test_cheap_first, leaves))
            nodes.append(
                self._build_branch(shared_conjunct, [leaf for leaf in leaves if shared_conjunct in leaf.conditions])
            )
            leaves = [leaf for leaf in leaves if shared_conjunct not in leaf.conditions]
        return tuple(nodes)

    def _choose_shared_conjunct(self, leaves: Sequence[Leaf]) -> Expr | None:
        """Return the shared conjunct that saves the most work (the first among equals), or None if none is shared."""
        counts = Counter(condition for leaf in leaves for condition in leaf.conditions)
        shared_conjuncts = [condition for condition, count in counts.items() if count > 1]
        return max(shared_conjuncts, key=lambda condition: self.worth[condition] * counts[condition], default=None)

    def _build_branch(self, shared_conjunct: Expr, leaves: Sequence[Leaf]) -> Branch:
        """Return a branch that tests the shared conjunct, and any cheap conjuncts that all these steps have too."""
        common_tests = [test for test in leaves[0].conditions if all(test in leaf.conditions for leaf in leaves)]
        branch_tests = tuple(test for test in common_tests if test is shared_conjunct or cost(test) <= CHEAP)
        return Branch(branch_tests, self.build_tree([_remove_conditions(leaf, branch_tests) for leaf in leaves]))


def _remove_conditions(leaf: Leaf, already_tested: Sequence[Expr]) -> Leaf:
    return Leaf(leaf.step, tuple(condition for condition in leaf.conditions if condition not in already_tested))


def _test_cheap_first(leaf: Leaf) -> Node:
    """Put a step's expensive conditions behind a branch on its cheap ones."""
    cheap_conditions = tuple(condition for condition in leaf.conditions if cost(condition) <= CHEAP)
    expensive_leaf = _remove_conditions(leaf, cheap_conditions)
    return Branch(cheap_conditions, (expensive_leaf,)) if cheap_conditions and expensive_leaf.conditions else leaf
