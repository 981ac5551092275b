"""Steps that differ only in the names of individuals, found by comparing normal forms of their formulas."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Any

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import Formula
from tidegauge.checker._core.prove.all_sizes.system import Step
from tidegauge.checker._core.prove.all_sizes.trees import Key, leaves
from tidegauge.model.language.domains import Scalarset


class _Renaming:
    """Numbers formulas after renaming. Two get the same number only if they differ at most in the order of operands
    and of cases that exclude each other."""

    def __init__(self, image: Mapping[Key, Key], numbers: dict[object, int]) -> None:
        self._image = image
        self._numbers = numbers
        self._memo: dict[Formula, int] = {}

    def _moved(self, path: Iterable[Any]) -> tuple[Any, ...]:
        return tuple(self._image.get(each, each) for each in path)

    def __call__(self, formula: Formula) -> int:
        if formula not in self._memo:
            key = (formula.kind, formula.sort, self._parts(formula))
            self._memo[formula] = self._numbers.setdefault(key, len(self._numbers))
        return self._memo[formula]

    def _parts(self, formula: Formula) -> object:
        kind, args = formula.kind, formula.args
        if kind is f.CONSTANT:
            return self._moved([Key(formula.sort, formula.value)])
        if kind is f.CELL:
            return self._moved(formula.value.path), *map(self, args)
        if kind in (f.AND, f.EQUAL, f.ADD):
            return tuple(sorted(map(self, _summands(formula) if kind is f.ADD else args)))
        if pick := _extremum(formula):
            return pick, frozenset(map(self, _operands(formula, pick)))
        if kind is f.IF and (subject := _compared(args[0])):
            cases: dict[int, int] = {}
            while formula.kind is f.IF and _compared(formula.args[0]) is subject:
                cases.setdefault(self(formula.args[0]), self(formula.args[1]))
                formula = formula.args[2]
            rest = self(formula)
            return frozenset(each for each in cases.items() if each[1] != rest), rest
        return formula.value, *map(self, args)

    def of_step(self, step: Step) -> object:
        after = frozenset((self._moved(path), self(leaf)) for path, leaf in leaves(step.after))
        return self(step.guard), self(step.is_safe), after


def _compared(test: Formula) -> Formula | None:
    """What a condition compares with a constant."""
    return test.args[0] if test.kind is f.EQUAL and test.args[1].kind is f.CONSTANT else None


def _extremum(formula: Formula) -> str:
    """`max` or `min`, if it is that of two numbers."""
    if formula.kind is not f.IF or formula.args[0].kind is not f.LESS:
        return ""
    compared, chosen = formula.args[0].args, formula.args[1:]
    return "min" if chosen == compared else "max" if chosen == compared[::-1] else ""


def _operands(formula: Formula, pick: str) -> Iterator[Formula]:
    for arg in formula.args[1:]:
        yield from _operands(arg, pick) if _extremum(arg) == pick else (arg,)


def _summands(formula: Formula) -> Iterator[Formula]:
    for arg in formula.args:
        yield from _summands(arg) if arg.kind is f.ADD else (arg,)


class Symmetry:
    """The swaps of two individuals that leave every claim as it is."""

    def __init__(self, scalarsets: Iterable[Scalarset], claims: Sequence[Formula]) -> None:
        numbers: dict[object, int] = {}
        self._plain = _Renaming({}, numbers)
        members = ([Key(each.name, code) for code in each.codes()] for each in scalarsets)
        swaps = (_Renaming({a: b, b: a}, numbers) for each in members for a, b in combinations(each, 2))
        self._swaps = [swap for swap in swaps if all(swap(claim) == self._plain(claim) for claim in claims)]

    def representatives(self, steps: Sequence[Step]) -> list[Step]:
        """One step of each class."""
        by_form = {self._plain.of_step(step): step for step in steps}
        chosen, covered = [], set()
        for step in steps:
            stack = [] if step in covered else [step]
            chosen += stack
            while stack:
                if (each := stack.pop()) not in covered:
                    covered.add(each)
                    stack += filter(None, (by_form.get(swap.of_step(each)) for swap in self._swaps))
        return chosen

    def distinct(self, goals: Sequence[Formula], condition: Formula) -> Iterator[Formula]:
        """Without the goals that a swap which keeps the condition makes of an earlier one."""
        swaps = [swap for swap in self._swaps if swap(condition) == self._plain(condition)]
        seen: set[int] = set()
        for goal in goals:
            if not swaps or self._plain(goal) not in seen:
                yield goal
            seen.update(swap(goal) for swap in swaps)
