"""Splits a goal about any number of replicas into cases, by which of its replicas are equal. This code is trusted.

Each case is as simple as a goal about three replicas. It calls its replicas by *names*.
A step's replicas get the first names. Each replica that a claim is about is then one of those, one that the claim has
named before, or a new one. Names are unknown integers that differ from each other, and no more is assumed of them: not
their order, not that they are in the cluster, and no symmetry.

For example, a step is taken by the replica with name 0, and a claim is about every replica r. That gives two cases: r
is name 0, or r is the new name 1, which stands for any other. A quantifier is over replicas if it ranges up to `CROWD`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from itertools import product
from typing import NamedTuple

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import ALL, Formula
from tidegauge.model.language._symbolic.terms import CROWD

#: For each replica of a case, the number of its name. (0, 0, 1) says that only the first two are equal.
Numbers = tuple[int, ...]


class Part(NamedTuple):
    """A part of a claim, which says that `body` holds for all integer values of the `variables`.

    Each variable comes with its low and high limit, outside which the body is trivially true.
    """

    variables: tuple[tuple[Formula, Formula, Formula], ...]
    body: Formula


def namings(replicas: int, named: int) -> Iterator[Numbers]:
    """Yield each way to give so many replicas the numbers of names, when `named` names are in use already.

    Each replica gets a name that is in use, or the next new one. That covers every way in which they may be equal.

        >>> list(namings(2, 0))
        [(0, 0), (0, 1)]
    """
    if replicas == 0:
        yield ()
        return
    for number in range(named + 1):
        for rest in namings(replicas - 1, max(named, number + 1)):
            yield number, *rest


def _parts(claim: Formula, guard: Formula = f.TRUE) -> Iterator[Part]:
    """Yield parts that together say that the guard implies the claim.

    Quantifiers over replicas become the variables of a part, and so move out past the other quantifiers.
    """
    for each in f.conjuncts(claim):
        if each.kind is ALL:
            yield from _quantified_parts(each, guard)
            continue
        # In `x != y implies rest`, the inequality joins the guard, so that the quantifiers in `rest` are reached.
        cases = f.conjuncts(f.negate(each))
        unequal = [case for case in cases if _tells_apart(case)]
        if unequal:
            rest = f.negate(f.both(*(case for case in cases if case not in unequal)))
            yield from _parts(rest, f.both(guard, *unequal))
        else:
            yield Part((), f.implies(guard, each))


def _quantified_parts(quantifier: Formula, guard: Formula) -> Iterator[Part]:
    """Yield the parts of a quantifier. One over replicas gives each a variable, and any other stays in its body."""
    low, high, _ = quantifier.args
    index = f.fresh(f.sort_of(quantifier))
    body = f.body_at(quantifier, index)
    can_move_out = f.sort_of(quantifier) == CROWD and not (low.free or high.free)
    if can_move_out:
        for part in _parts(body, f.both(guard, f.within(index, low, high))):
            yield Part(((index, low, high), *part.variables), part.body)
    else:
        for part in _parts(body, guard):
            yield Part(part.variables, f.bind(ALL, index, low, high, part.body))


def _tells_apart(test: Formula) -> bool:
    """Whether the test is `x != y`, for two variables that range over replicas."""
    if test.kind is not f.NOT or test.args[0].kind is not f.EQUAL:
        return False
    return all(each.kind is f.VARIABLE and each.value[1] == CROWD for each in test.args[0].args)


def _case(part: Part, numbers: Sequence[int | None]) -> tuple[Formula, ...]:
    """Return the conjuncts of a part with these names for its variables. Those without a name stay quantified."""
    body = part.body
    assigned = [*zip(part.variables, numbers, strict=True)]
    for (variable, _, _), number in assigned:
        if number is not None:
            body = f.put(body, variable, f.name(number))
    for (variable, low, high), number in reversed(assigned):
        if number is None:
            body = f.bind(ALL, variable, low, high, body)
    return f.conjuncts(body)


class Split:
    """Splits claims into cases. It remembers its results, which all steps share."""

    def __init__(self) -> None:
        self._parts = cache(lambda conjunct: [*_parts(conjunct)])
        self._case = cache(_case)
        self.goals = cache(self._goals)
        self.premises = cache(self._premises)

    def _parts_of(self, claim: Formula) -> Iterator[Part]:
        for conjunct in f.conjuncts(claim):
            yield from self._parts(conjunct)

    def _goals(self, claim: Formula, named: int) -> dict[Formula, Numbers]:
        """Return the cases of a claim that is to be proved, each with the numbers of its names.

        They imply the claim, if they hold whatever the names after the first `named` are.
        """
        cases: dict[Formula, Numbers] = {}
        for part in self._parts_of(claim):
            for numbers in namings(len(part.variables), named):
                cases |= dict.fromkeys(self._case(part, numbers), numbers)
        return cases

    def _premises(self, claim: Formula, named: int, replicas: int) -> dict[Formula, tuple[Formula, ...]]:
        """Return what a claim that is assumed says of the names of so many `replicas`.

        A proof has only the first `named` names. So each consequence maps to its general form, in which the other names
        are quantified again.
        """
        cases: dict[Formula, tuple[Formula, ...]] = {}
        for part in self._parts_of(claim):
            for numbers in product(range(replicas), repeat=len(part.variables)):
                general = tuple(each if each < named else None for each in numbers)
                for each in self._case(part, numbers):
                    cases.setdefault(each, (each,) if general == numbers else self._case(part, general))
        return cases
