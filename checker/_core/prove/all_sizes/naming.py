"""The split by names, which makes goals about a crowd as simple as those about three replicas. This code is trusted.

A step's replicas get the first names. Each replica that a claim is about is then one of those, one that the claim has
named before, or a new one. Names are unknown integers that differ from each other, and no more is assumed of them: not
their order, not that they are in the cluster, and no symmetry.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from itertools import product
from typing import NamedTuple

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.formulas import ALL, Formula
from tidegauge.model.language._symbolic.terms import CROWD

Numbers = tuple[int, ...]


class Part(NamedTuple):
    """It says that `body` holds for all integers. Each variable has limits outside which that is trivial."""

    variables: tuple[tuple[Formula, Formula, Formula], ...]
    body: Formula


def namings(replicas: int, named: int) -> Iterator[Numbers]:
    """The numbers of names for so many replicas, in every way in which they may be equal, once some are in use."""
    if replicas == 0:
        yield ()
        return
    for number in range(named + 1):
        for rest in namings(replicas - 1, max(named, number + 1)):
            yield number, *rest


def _parts(claim: Formula, guard: Formula = f.TRUE) -> Iterator[Part]:
    """Together they say that the guard implies the claim. Quantifiers over replicas move out past the others."""
    for each in f.conjuncts(claim):
        if each.kind is ALL:
            low, high, _ = each.args
            index = f.fresh(f.sort_of(each))
            if f.sort_of(each) == CROWD and not (low.free or high.free):
                for part in _parts(f.body_at(each, index), f.both(guard, f.within(index, low, high))):
                    yield Part(((index, low, high), *part.variables), part.body)
            else:
                for part in _parts(f.body_at(each, index), guard):
                    yield Part(part.variables, f.bind(ALL, index, low, high, part.body))
        elif unequal := [*filter(_tells_apart, cases := f.conjuncts(f.negate(each)))]:  # `x != y implies …`
            rest = f.both(*(case for case in cases if case not in unequal))
            yield from _parts(f.negate(rest), f.both(guard, *unequal))
        else:
            yield Part((), f.implies(guard, each))


def _tells_apart(test: Formula) -> bool:
    sides = test.args[0].args if test.kind is f.NOT and test.args[0].kind is f.EQUAL else ()
    return bool(sides) and all(each.kind is f.VARIABLE and each.value[1] == CROWD for each in sides)


def _case(part: Part, numbers: Sequence[int | None]) -> tuple[Formula, ...]:
    """The conjuncts of a part with these names for its variables. Those without a name stay quantified."""
    body, given = part.body, [*zip(part.variables, numbers, strict=True)]
    for (variable, _, _), number in given:
        if number is not None:
            body = f.put(body, variable, f.name(number))
    for (variable, low, high), number in reversed(given):
        if number is None:
            body = f.bind(ALL, variable, low, high, body)
    return f.conjuncts(body)


class Split:
    """It remembers its results, which all steps share."""

    def __init__(self) -> None:
        self._parts, self._case = cache(lambda conjunct: [*_parts(conjunct)]), cache(_case)
        self.goals, self.premises = cache(self._goals), cache(self._premises)

    def _goals(self, claim: Formula, named: int) -> dict[Formula, Numbers]:
        """They imply the claim, if they hold whatever the names after the first `named` are."""
        found: dict[Formula, Numbers] = {}
        for part in (part for conjunct in f.conjuncts(claim) for part in self._parts(conjunct)):
            for numbers in namings(len(part.variables), named):
                found |= dict.fromkeys(self._case(part, numbers), numbers)
        return found

    def _premises(self, claim: Formula, named: int, replicas: int) -> dict[Formula, tuple[Formula, ...]]:
        """What the claim says of so many names. Each consequence comes with its form for a proof that has only the
        first `named`, in which the others are any replicas."""
        found: dict[Formula, tuple[Formula, ...]] = {}
        for part in (part for conjunct in f.conjuncts(claim) for part in self._parts(conjunct)):
            for numbers in product(range(replicas), repeat=len(part.variables)):
                general = tuple(each if each < named else None for each in numbers)
                for each in self._case(part, numbers):
                    found.setdefault(each, (each,) if general == numbers else self._case(part, general))
        return found
