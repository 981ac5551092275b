"""Reads a formula about one state in another state. The proof of recovery relies on this.

If `write` sets A's log end to n + 1, then "the high watermark is n" reads "the high watermark is n + 1" after it. So
steps can be put one after another without translating their terms again. In the same way, a lemma about any cluster can
be read in a state with three replicas.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import reduce
from typing import Any, Final

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import find_leaf
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.lowering import unsupported_error
from tidegauge.checker.core.prove.all_sizes.trees import HOLE, Tree, key_placeholder
from tidegauge.model.language.expr import Expr, Op, walk
from tidegauge.model.language.protocol import Cell
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND

_KINDS: Final = {Op.NOT: f.NOT, Op.AND: f.AND, Op.EQUAL: f.EQUAL, Op.LESS: f.LESS, Op.ADD: f.ADD, Op.IF: f.IF}
_OPERATIONS: Final = {op: f.BUILDERS[kind] for op, kind in _KINDS.items()} | {Op.OR: f.or_, Op.SUBTRACT: f.subtract}


class StateReader:
    """Replaces each unknown of a state by its value in `state`, and each bound in `sizes` by its number.

    Variables that `state` lacks stay as they are. Raises `ModelError` if a formula searches among the replicas.
    """

    def __init__(self, state: Tree, sizes: Mapping[str, int] | None = None) -> None:
        self._state = state
        self._sizes = sizes or {}
        self._memo: dict[Formula, Formula] = {}

    def __call__(self, formula: Formula) -> Formula:
        if formula not in self._memo:
            self._memo[formula] = self._read_binder(formula) if formula.kind >= f.ALL else self._read_operation(formula)
        return self._memo[formula]

    def _read_operation(self, formula: Formula) -> Formula:
        if formula.kind is f.BOUND and formula.value.name in self._sizes:
            return f.constant(self._sizes[formula.value.name])
        args = tuple(map(self, formula.args))
        if formula.kind is f.CELL and formula.value.path[0] in self._state:
            return _look_up(self._state, formula.value.path, args)
        if args != formula.args and formula.kind in f.BUILDERS:
            return f.BUILDERS[formula.kind](*args)
        return f.node(formula.kind, formula.sort, args, formula.value)

    def _read_binder(self, binder: Formula) -> Formula:
        low, high = map(self, binder.args[:2])
        if f.bound_name_of(binder) != REPLICAS_BOUND:
            index = f.fresh_variable(f.bound_name_of(binder))  # no binder in the state can capture this one
            return f.bind(binder.kind, index, low, high, self(f.body_at(binder, index)))
        if binder.kind not in (f.ALL, f.COUNT) or not low.kind is high.kind is f.CONSTANT:
            raise unsupported_error("a lemma that searches among the replicas")
        bodies = [self(f.body_at(binder, f.constant(code))) for code in range(low.value, high.value)]
        if binder.kind is f.ALL:
            return f.and_(*bodies)
        return reduce(f.add, (f.if_else(body, f.ONE, f.ZERO) for body in bodies), f.ZERO)


def _look_up(tree: Tree, path: Sequence[Any], indices: Sequence[Formula]) -> Formula:
    """Return the leaf at a path, with one of the indices for each "*"."""
    if not path:
        assert isinstance(tree, Formula)
        return tree
    if path[0] != "*":
        return _look_up(tree[path[0]], path[1:], indices)
    index, *inner_indices = indices
    if HOLE in tree:
        # An index may itself have a placeholder, so all placeholders go before any index comes in.
        variables = [f.fresh_variable() for _ in inner_indices]
        leaf = f.substitute(_look_up(tree[HOLE], path[1:], variables), key_placeholder(tree[HOLE]), index)
        for variable, inner_index in zip(variables, inner_indices, strict=True):
            leaf = f.substitute(leaf, variable, inner_index)
        return leaf
    # These keys have become few with the cluster. A formula tests its range before it uses what is there.
    entries = {key.code: _look_up(part, path[1:], inner_indices) for key, part in tree.items()}
    _, leaf = entries.popitem()
    for code, entry in entries.items():
        leaf = f.if_else(f.equal(index, f.constant(code)), entry, leaf)
    return leaf


def read_bounded(expr: Expr, cells: Sequence[Cell], state: Tree) -> Formula:
    """Read an expression of fixed bounds in a symbolic state. Whatever those bounds have simplified away stays lost."""
    formulas: dict[Expr, Formula] = {}
    for node in walk([expr]):
        if node.op is Op.CONSTANT:
            formulas[node] = f.constant(node.value, node.sort)
        elif node.op is Op.READ:
            formulas[node], indices, _ = find_leaf(state, cells[node.value])
            for placeholder, index in indices.items():
                formulas[node] = f.substitute(formulas[node], placeholder, f.constant(index))
        elif node.op in _OPERATIONS:
            formulas[node] = _OPERATIONS[node.op](*map(formulas.get, node.args))
        else:
            raise unsupported_error("a product")
    return formulas[expr]
