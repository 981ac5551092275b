"""Repeats the audit at bounds above the constants of each function.

The *audit* (`Finite`) proves by SAT that the staging with unknown bounds, `ours`, agrees with ordinary staging,
`theirs`, at given bounds. If those are small, a condition such as `length >= 4` never holds, and hides what it guards.

A function's `largest` is its largest constant, with the place of that. `CROWD` is the bound on the number of replicas,
and `QUORUM` is min.insync.replicas.
"""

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
#: The most replicas that a machine can be staged with.
MOST_REPLICAS: Final = 8

#: Gives the ordinary staging with some bounds changed, and all its bounds. It needs the steps of only some actions.
Stager: TypeAlias = Callable[[Mapping[str, int], Collection[str]], tuple[Protocol, Mapping[str, int]]]


class Audit:
    """Compares the two stagings at larger bounds. Raises `ModelError` where they differ, or if a constant is too large.

    `sizes` has the unknown bounds, other than the cluster's, with the values at which they have been audited already.
    """

    #: Whether an action with too large a constant is skipped, and is no error. The verdict must then say so.
    stops = False
    #: The actions that no edit reaches, which need no audit.
    unreached: Collection[str] = ()

    def __init__(self, system: System, staged: Stager, sizes: Mapping[str, int]) -> None:
        self._system = system
        self._staged = staged
        self._sizes = sizes
        self._done = min(sizes.values())  # a size up to this one needs no further audit
        self._at = cache(self._above)

    def _above(self, size: int, actions: tuple[str, ...] = ()) -> Finite:
        """Stage these actions with every unknown bound raised to at least `size`."""
        bounds = {name: max(own, size) for name, own in self._sizes.items()}
        return Finite(self._system, *self._staged(bounds, actions))

    def steps(self, without: Collection[str] = ()) -> None:
        """Audit each action, other than those `without`, at the size that its constants call for."""
        skipped = {*without, *self.unreached}
        if self.stops:
            skipped.update(each.name for each in self._system.actions if each.largest[0] > LARGEST_CONSTANT)
        # Actions that need the same size are staged and audited together. Size 0 needs no audit.
        sizes = {each.name: 0 if each.name in skipped else _size(each) for each in self._system.actions}
        for size in sorted({each for each in sizes.values() if each > self._done}):
            actions = tuple(name for name in sizes if sizes[name] == size)
            self._at(size, actions).audit(without=sizes.keys() - actions)

    def claim(self, ours: Predicate) -> None:
        """Audit an invariant or a lemma at the size that its constants call for."""
        size = _size(ours)
        if size > self._done:
            self._claim(self._at(size), ours)

    def _claim(self, finite: Finite, ours: Predicate) -> None:
        """Audit a claim against the invariant of its name, or else the lemma."""
        invariants = [each for each in finite.protocol.invariants if each.name == ours.name]
        theirs = next(each for each in invariants or finite.protocol.lemmas if each.name == ours.name)
        finite.audit_claim(ours.name, ours.place, self._system.holds(ours), theirs.expr)

    def clusters(self, claims: Sequence[Predicate]) -> None:
        """Audit the actions and these claims in the smallest cluster, and in a large one.

        The large one is audited with the least and the most min ISR. It has two replicas more than any number that the
        code compares with a number of replicas."""
        actions = [each for each in self._system.actions if each.name not in self.unreached]
        parts: list[Action | Predicate] = [*actions, *claims]
        if not parts:
            return
        largest = max(parts, key=lambda each: each.most_members)
        most = max(largest.most_members, 2) + 2
        if most > MOST_REPLICAS:
            what = f"{largest.name} compares a number of replicas with {largest.most_members}"
            raise ModelError(f"{what}, and the limit is {MOST_REPLICAS - 2}", where=largest.place)
        for replicas, quorum in ((1, 1), (most, 1), (most, most)):
            bounds = {**TINY, CROWD: replicas, QUORUM: quorum}
            finite = Finite(self._system, *self._staged(bounds, [each.name for each in actions]))
            finite.audit(without=self.unreached)
            for each in claims:
                self._claim(finite, each)


def _size(function: Action | Predicate) -> int:
    """Return the bound at which to audit a function. Raises `ModelError` if its largest constant is too large."""
    number, place = function.largest
    if number > LARGEST_CONSTANT:
        raise ModelError(
            f"{function.name} uses the number {number}, and the limit is {LARGEST_CONSTANT}",
            where=place or function.place,
            why="A proof for all sizes first checks custom code at bounds above its numbers",
            instead="Scale the number down, or use a search or a proof with bounds",
        )
    return number + 2  # `offset > 4` first holds in a log of 6
