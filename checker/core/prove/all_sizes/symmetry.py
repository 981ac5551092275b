"""Finds steps that differ only in the names of replicas, so that a proof for all sizes need check only one of them.

For example, `fetch(follower=B, leader=A)` with B and C swapped has the formulas of `fetch(follower=C, leader=A)`, up to
the order of operands. If that swap also leaves every lemma and invariant as it is, only one of the two steps needs a
proof. The same goes for the members of any other scalarset (a set of interchangeable values).

`proof.py` uses this to skip steps, and `goals.py` to skip goals. Formulas are compared by their normal forms, so no
solver is needed. A symmetry that is missed only costs time.

A member is a `Key` of its scalarset's name and its number. It occurs in a formula as a constant, or in the path of a
state variable (`CELL`), as B does in `replicas[B].epoch`. The arguments of an `IF` are its condition and its two
branches.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import combinations
from typing import Any

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.system import Step
from tidegauge.checker.core.prove.all_sizes.trees import Key, leaves
from tidegauge.model.language.domains import Scalarset


class _Renaming:
    """Renames the scalarset members in a formula, and returns a number for the normal form of the result.

    Two formulas get the same number only if they differ at most in the order of operands, and of cases that exclude
    each other. Renamings whose numbers are compared must share the table `numbers`.
    """

    def __init__(self, image: Mapping[Key, Key], numbers: dict[object, int]) -> None:
        self._image = image
        self._numbers = numbers
        self._memo: dict[Formula, int] = {}

    def _rename_path(self, path: Iterable[Any]) -> tuple[Any, ...]:
        return tuple(self._image.get(key, key) for key in path)

    def __call__(self, formula: Formula) -> int:
        if formula not in self._memo:
            key = (formula.kind, formula.sort, self._normalise_operands(formula))
            self._memo[formula] = self._numbers.setdefault(key, len(self._numbers))
        return self._memo[formula]

    def _normalise_operands(self, formula: Formula) -> object:
        """Return what identifies a formula beside its kind and sort, with a number for each operand."""
        kind = formula.kind
        args = formula.args
        if kind is f.CONSTANT:
            return self._rename_path([Key(formula.sort, formula.value)])
        if kind is f.CELL:
            return self._rename_path(formula.value.path), *map(self, args)
        if kind in (f.AND, f.EQUAL, f.ADD):  # the order of operands does not matter
            operands = _summands(formula) if kind is f.ADD else args
            return tuple(sorted(map(self, operands)))
        # A maximum over all replicas, or a read of `replicas[leader]`, is a chain of `IF` nodes in the order A, B, C. A
        # swap changes that order, so the normal form must ignore it.
        if min_or_max := _extremum_kind(formula):
            return min_or_max, frozenset(map(self, _extremum_operands(formula, min_or_max)))
        if kind is f.IF:
            compared_term = _term_compared_with_constant(args[0])
            if compared_term is not None:
                return self._normalise_cases(formula, compared_term)
        return formula.value, *map(self, args)

    def _normalise_cases(self, formula: Formula, compared_term: Formula) -> object:
        """Return the cases and the default of an if-else chain that compares one term with constants.

        Cases for different constants exclude each other, so their order does not matter.
        """
        cases: dict[int, int] = {}
        while formula.kind is f.IF and _term_compared_with_constant(formula.args[0]) is compared_term:
            condition, value, formula = formula.args
            cases.setdefault(self(condition), self(value))  # if a test repeats, the first one wins
        default = self(formula)
        # A case that gives the default anyway may have been simplified away, so it must not count.
        return frozenset((test, then) for test, then in cases.items() if then != default), default

    def normalise_step(self, step: Step) -> object:
        """Return the normal form of the renamed step: its guard, its model errors and its effect."""
        after = frozenset((self._rename_path(path), self(leaf)) for path, leaf in leaves(step.after))
        return self(step.guard), self(step.is_safe), after


def _term_compared_with_constant(test: Formula) -> Formula | None:
    """Return `x` if the test is `x == constant`."""
    if test.kind is f.EQUAL and test.args[1].kind is f.CONSTANT:
        return test.args[0]
    return None


def _extremum_kind(formula: Formula) -> str:
    """Return "min" or "max" if the formula is the minimum or maximum of two numbers, and else an empty string."""
    if formula.kind is not f.IF or formula.args[0].kind is not f.LESS:
        return ""
    # `a if a < b else b` is the minimum, and `b if a < b else a` the maximum.
    compared = formula.args[0].args
    chosen = formula.args[1:]
    if chosen == compared:
        return "min"
    if chosen == compared[::-1]:
        return "max"
    return ""


def _extremum_operands(formula: Formula, min_or_max: str) -> Iterator[Formula]:
    """Yield the operands of nested minima, or of nested maxima."""
    for arg in formula.args[1:]:
        if _extremum_kind(arg) == min_or_max:
            yield from _extremum_operands(arg, min_or_max)
        else:
            yield arg


def _summands(formula: Formula) -> Iterator[Formula]:
    """Yield the operands of nested sums."""
    for arg in formula.args:
        if arg.kind is f.ADD:
            yield from _summands(arg)
        else:
            yield arg


class Symmetry:
    """The swaps of two scalarset members that leave every claim (lemma or invariant) as it is.

    If a step preserves the claims, so does its image under such a swap.
    """

    def __init__(self, scalarsets: Iterable[Scalarset], claims: Sequence[Formula]) -> None:
        numbers: dict[object, int] = {}
        self._identity = _Renaming({}, numbers)  # renames nothing, and so gives a formula's own normal form
        self._swaps = []
        for scalarset in scalarsets:
            members = [Key(scalarset.name, code) for code in scalarset.codes()]
            for a, b in combinations(members, 2):
                swap = _Renaming({a: b, b: a}, numbers)
                if all(swap(claim) == self._identity(claim) for claim in claims):
                    self._swaps.append(swap)

    def representatives(self, steps: Sequence[Step]) -> list[Step]:
        """Return the first step of each class of steps that the swaps turn into each other."""
        by_form = {self._identity.normalise_step(step): step for step in steps}
        first_steps = []
        covered_steps = set()
        for step in steps:
            if step in covered_steps:
                continue
            first_steps.append(step)
            stack = [step]  # cover every step that swaps lead to from this one
            while stack:
                if (equivalent_step := stack.pop()) not in covered_steps:
                    covered_steps.add(equivalent_step)
                    images = (by_form.get(swap.normalise_step(equivalent_step)) for swap in self._swaps)
                    stack += filter(None, images)
        return first_steps

    def distinct_goals(self, goals: Sequence[Formula], condition: Formula) -> Iterator[Formula]:
        """Yield the goals, without those that are the image of an earlier one under a swap that keeps the condition.

        Such a swap keeps all the premises, so it turns a proof of one goal into a proof of the other.
        """
        swaps = [swap for swap in self._swaps if swap(condition) == self._identity(condition)]
        covered_forms: set[int] = set()
        for goal in goals:
            # Without swaps, no normal form need be computed.
            if not swaps or self._identity(goal) not in covered_forms:
                yield goal
            covered_forms.update(swap(goal) for swap in swaps)
