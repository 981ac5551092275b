"""The audit at bounds above the constants of each function. Below them, a condition such as `length >= 4` never holds,
and hides what it guards."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from functools import cache
from typing import Final

from tidegauge.checker._core.prove.all_sizes.finite import Finite
from tidegauge.checker._core.prove.all_sizes.system import System
from tidegauge.model.errors import ModelError
from tidegauge.model.language._symbolic import Action, Predicate
from tidegauge.model.language.protocol import Protocol

#: The time of an audit grows with the cube of the bounds.
LARGEST_CONSTANT: Final = 30


class Audit:
    """`staged` gives the ordinary staging, and its bounds, with each unknown bound at least as large as asked. Sizes up
    to `done` have been audited. Raises `ModelError` where the stagings differ, or a constant is too large, unless
    it `stops` before the actions that have one."""

    stops = False

    def __init__(self, system: System, staged: Callable[[int], tuple[Protocol, Mapping[str, int]]], done: int) -> None:
        self._system, self._done = system, done
        self._at = cache(lambda size: Finite(system, *staged(size)))

    def steps(self, without: Collection[str] = ()) -> None:
        without = {*without, *(e.name for e in self._system.actions if self.stops and e.largest[0] > LARGEST_CONSTANT)}
        sizes = {each.name: 0 if each.name in without else _size(each) for each in self._system.actions}
        for size in sorted({each for each in sizes.values() if each > self._done}):
            self._at(size).audit(without={name for name in sizes if sizes[name] != size})

    def claim(self, ours: Predicate) -> None:
        if (size := _size(ours)) > self._done:
            finite = self._at(size)
            found = [each for each in finite.protocol.invariants if each.name == ours.name]
            theirs = next(each for each in found or finite.protocol.lemmas if each.name == ours.name)
            finite.audit_claim(ours.name, ours.place, self._system.holds(ours), theirs.expr)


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
