"""Containers as trees of dictionaries, with formulas for leaves.

Fields, and keys of which there is a fixed number, have an entry each. Keys that range up to a bound share the entry
`HOLE`, in which a variable stands for the key. The members of a crowd are such keys, and a set of them also has a
`LENGTH`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.model.language.domains import INT

Tree: TypeAlias = Any
HOLE: Final = f.node(f.VARIABLE, INT, (), (0, "the innermost key"))
LENGTH: Final = "#"


class Key(NamedTuple):
    sort: str
    code: int

    @property
    def formula(self) -> Formula:
        return f.constant(self.code, self.sort)


def hole_above(part: Tree) -> Formula:
    """The variable for the key in `{HOLE: part}`. The innermost is `HOLE` itself, and each level has another."""
    levels = _levels(part)
    return f.node(f.VARIABLE, INT, (), (0, f"a key {levels} above")) if levels else HOLE


def _levels(tree: Tree) -> int:
    if isinstance(tree, Formula):
        return 0
    return max((_levels(part) + 1 if key is HOLE else _levels(part) for key, part in tree.items()), default=0)


def mapped(function: Callable[..., Formula], *trees: Tree) -> Tree:
    if isinstance(trees[0], Formula):
        return function(*trees)
    return {key: mapped(function, *(each[key] for each in trees)) for key in trees[0]}


def leaves(tree: Tree, path: tuple[Any, ...] = ()) -> Iterator[tuple[tuple[Any, ...], Formula]]:
    if isinstance(tree, Formula):
        yield path, tree
    else:
        for key, part in tree.items():
            yield from leaves(part, (*path, key))


def choose(test: Formula, then: Tree, otherwise: Tree) -> Tree:
    if test.kind is f.CONSTANT or then is otherwise:
        return otherwise if test is f.FALSE else then
    return mapped(lambda a, b: f.choose(test, a, b), then, otherwise)


def put(tree: Tree, variable: Formula, value: Formula) -> Tree:
    return mapped(lambda leaf: f.put(leaf, variable, value), tree)


def entry(whole: Tree, key: Formula) -> Tree:
    return put(whole[HOLE], hole_above(whole[HOLE]), key)
