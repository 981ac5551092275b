"""Represents containers of unknown size as trees of dictionaries, with formulas for leaves.

A proof for all sizes needs this because a formula is only a number or a condition. `lowering.py` and `system.py` build
the trees. Fields, and keys of which there is a fixed number, have an entry each. Keys that range up to an unknown bound
share the entry `HOLE`, in which a placeholder variable stands for the key. So a log of unknown length is `{LENGTH: n,
HOLE: {"id": id(HOLE)}}`, and to read offset 3 is to substitute 3 for the placeholder.

If the number of replicas is unknown, replicas are such keys too, and a set of replicas also has a `LENGTH`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.model.language.domains import INT

#: A `Formula`, or a dictionary of trees.
Tree: TypeAlias = Any
# A variable is a number and a label. Quantified and fresh variables never have the number 0, so none can clash.
HOLE: Final = f.node(f.VARIABLE, INT, (), (0, "the innermost key"))
LENGTH: Final = "#"


class Key(NamedTuple):
    """One of a fixed number of keys, such as a member of an enumeration."""

    sort: str
    code: int

    @property
    def formula(self) -> Formula:
        return f.constant(self.code, self.sort)


def key_placeholder(part: Tree) -> Formula:
    """Return the variable that stands for the key in `{HOLE: part}`.

    The innermost is `HOLE` itself. Each level above has its own, so that nested containers keep their keys apart.
    """
    # In `logs[replica][offset]`, `HOLE` stands for the offset, and "a key 1 above" for the replica.
    if levels := _count_hole_levels(part):
        return f.node(f.VARIABLE, INT, (), (0, f"a key {levels} above"))
    return HOLE


def _count_hole_levels(tree: Tree) -> int:
    if isinstance(tree, Formula):
        return 0
    depths = (_count_hole_levels(part) + 1 if key is HOLE else _count_hole_levels(part) for key, part in tree.items())
    return max(depths, default=0)


def map_leaves(function: Callable[..., Formula], *trees: Tree) -> Tree:
    """Apply a function to the corresponding leaves of trees that have the same shape."""
    if isinstance(trees[0], Formula):
        return function(*trees)
    return {key: map_leaves(function, *(tree[key] for tree in trees)) for key in trees[0]}


def leaves(tree: Tree, path: tuple[Any, ...] = ()) -> Iterator[tuple[tuple[Any, ...], Formula]]:
    """Yield each leaf, with the keys that lead to it."""
    if isinstance(tree, Formula):
        yield path, tree
    else:
        for key, part in tree.items():
            yield from leaves(part, (*path, key))


def choose_tree(condition: Formula, then: Tree, otherwise: Tree) -> Tree:
    """Return `then if condition else otherwise`, leaf by leaf."""
    if condition.kind is f.CONSTANT or then is otherwise:
        return otherwise if condition is f.FALSE else then
    return map_leaves(lambda a, b: f.if_else(condition, a, b), then, otherwise)


def substitute_in_tree(tree: Tree, variable: Formula, value: Formula) -> Tree:
    """Substitute a value for a variable in each leaf."""
    return map_leaves(lambda leaf: f.substitute(leaf, variable, value), tree)


def entry_at(container: Tree, key: Formula) -> Tree:
    """Return the entry for this key, of a container whose keys share the entry `HOLE`."""
    return substitute_in_tree(container[HOLE], key_placeholder(container[HOLE]), key)
