"""Represents containers as trees of dictionaries, with formulas for leaves.

Fields, and keys of which there is a fixed number, have an entry each. Keys that range up to a bound share the entry
`HOLE`, in which a variable, the *hole*, stands for the key. So a log of unknown length is `{LENGTH: n, HOLE: record}`,
where `record` is a tree that mentions the hole.

The members of a crowd are such keys too, and a set of them also has a `LENGTH`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.model.language.domains import INT

#: A `Formula`, or a dictionary of trees.
Tree: TypeAlias = Any
HOLE: Final = f.node(f.VARIABLE, INT, (), (0, "the innermost key"))
LENGTH: Final = "#"


class Key(NamedTuple):
    """One of a fixed number of keys, such as a member of an enumeration."""

    sort: str
    code: int

    @property
    def formula(self) -> Formula:
        return f.constant(self.code, self.sort)


def hole_above(part: Tree) -> Formula:
    """Return the variable that stands for the key in `{HOLE: part}`.

    The innermost is `HOLE` itself. Each level above has its own, so that nested containers keep their keys apart.
    """
    if levels := _levels(part):
        return f.node(f.VARIABLE, INT, (), (0, f"a key {levels} above"))
    return HOLE


def _levels(tree: Tree) -> int:
    """Count the holes that are nested in the tree."""
    if isinstance(tree, Formula):
        return 0
    depths = (_levels(part) + 1 if key is HOLE else _levels(part) for key, part in tree.items())
    return max(depths, default=0)


def mapped(function: Callable[..., Formula], *trees: Tree) -> Tree:
    """Apply a function to the corresponding leaves of trees that have the same shape."""
    if isinstance(trees[0], Formula):
        return function(*trees)
    return {key: mapped(function, *(each[key] for each in trees)) for key in trees[0]}


def leaves(tree: Tree, path: tuple[Any, ...] = ()) -> Iterator[tuple[tuple[Any, ...], Formula]]:
    """Yield each leaf, with the keys that lead to it."""
    if isinstance(tree, Formula):
        yield path, tree
    else:
        for key, part in tree.items():
            yield from leaves(part, (*path, key))


def choose(test: Formula, then: Tree, otherwise: Tree) -> Tree:
    """Return `then if test else otherwise`, leaf by leaf."""
    if test.kind is f.CONSTANT or then is otherwise:
        return otherwise if test is f.FALSE else then
    return mapped(lambda a, b: f.choose(test, a, b), then, otherwise)


def put(tree: Tree, variable: Formula, value: Formula) -> Tree:
    """Substitute a value for a variable in each leaf."""
    return mapped(lambda leaf: f.put(leaf, variable, value), tree)


def entry(whole: Tree, key: Formula) -> Tree:
    """Return the entry for this key, of a container whose keys share a hole."""
    return put(whole[HOLE], hole_above(whole[HOLE]), key)
