"""The audit at bounds above the constants of each function. Below them, a condition such as `length >= 4` never holds,
and hides what it guards."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cache
from typing import Final, TypeAlias

from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.goals import TINY
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.model.errors import ModelError
from tidegauge.model.language._symbolic import Action, Predicate
from tidegauge.model.language._symbolic.terms import CROWD, QUORUM
from tidegauge.model.language.protocol import Protocol

#: The time of an audit grows with the cube of the bounds.
LARGEST_CONSTANT: Final = 30
#: As many as a machine can be staged with.
MOST_REPLICAS: Final = 8

#: Gives the ordinary staging with some bounds changed, and all its bounds. It needs the steps of only some actions.
Stager: TypeAlias = Callable[[Mapping[str, int], Collection[str]], tuple[Protocol, Mapping[str, int]]]


class Audit:
    """`sizes` are the unknown bounds, other than the cluster's, with the values at which they have been audited. Raises
    `ModelError` where the stagings differ, or a constant is too large, unless it `stops` before the actions that have
    one. The actions that are `unreached` need no audit."""

    stops = False
    unreached: Collection[str] = ()

    def __init__(self, system: System, staged: Stager, sizes: Mapping[str, int]) -> None:
        self._system, self._staged, self._sizes, self._done = system, staged, sizes, min(sizes.values())
        self._at = cache(self._above)

    def _above(self, size: int, actions: tuple[str, ...] = ()) -> Finite:
        return Finite(self._system, *self._staged({name: max(own, size) for name, own in self._sizes.items()}, actions))

    def steps(self, without: Collection[str] = ()) -> None:
        beyond = (each.name for each in self._system.actions if self.stops and each.largest[0] > LARGEST_CONSTANT)
        without = {*without, *self.unreached, *beyond}
        sizes = {each.name: 0 if each.name in without else _size(each) for each in self._system.actions}
        for size in sorted({each for each in sizes.values() if each > self._done}):
            actions = tuple(name for name in sizes if sizes[name] == size)
            self._at(size, actions).audit(without=sizes.keys() - actions)

    def claim(self, ours: Predicate) -> None:
        if (size := _size(ours)) > self._done:
            self._claim(self._at(size), ours)

    def _claim(self, finite: Finite, ours: Predicate) -> None:
        found = [each for each in finite.protocol.invariants if each.name == ours.name]
        theirs = next(each for each in found or finite.protocol.lemmas if each.name == ours.name)
        finite.audit_claim(ours.name, ours.place, self._system.holds(ours), theirs.expr)

    def clusters(self, claims: Sequence[Predicate]) -> None:
        """The smallest, and two above every number that meets a number of replicas."""
        actions = [each for each in self._system.actions if each.name not in self.unreached]
        parts: list[Action | Predicate] = [*actions, *claims]
        if not parts:
            return
        largest = max(parts, key=lambda each: each.most_members)
        if (most := max(largest.most_members, 2) + 2) > MOST_REPLICAS:
            what = f"{largest.name} compares a number of replicas with {largest.most_members}"
            raise ModelError(f"{what}, and the limit is {MOST_REPLICAS - 2}", where=largest.place)
        for replicas, quorum in ((1, 1), (most, 1), (most, most)):
            bounds = {**TINY, CROWD: replicas, QUORUM: quorum}
            finite = Finite(self._system, *self._staged(bounds, [each.name for each in actions]))
            finite.audit(without=self.unreached)
            for each in claims:
                self._claim(finite, each)


def _size(function: Action | Predicate) -> int:
    number, place = function.largest
    if number > LARGEST_CONSTANT:
        raise ModelError(
            f"{function.name} uses the number {number}, and the limit is {LARGEST_CONSTANT}",
            where=place or function.place,
            why="A proof for all sizes first checks custom code at bounds above its numbers",
            instead="Scale the number down, or use a search or a proof with bounds",
        )
    return number + 2  # `offset > 4` first holds in a log of 6
