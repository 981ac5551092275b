"""Chooses instances and comparisons of sets where the number of replicas is unknown. Any choice is sound.

z3 sees a quantifier as a constant. In each *round*, it finds a model and is then given *moves* that rule the model out:
instances of quantifiers, or comparisons of sets. The *witness* of a false quantifier is an index at which its body is
false. This file adds two heuristics for choosing moves to those of `instances.py` and `solver.py`.

*Twins.* To show that a step preserves `forall r: P(r)`, the solver assumes it before the step, and assumes that it is
false after the step at some witness w. The instance that helps is nearly always P(w). So a true quantifier is first
tried at the witnesses of its twins, which are the false quantifiers that look like it.

*Sizes.* The solver sees the size of a set as an unknown number, and may give a subset a larger one than its superset.
`_with_counts` then adds a `Comparison` that the model does not yet satisfy (`counting.py`).

A witness's *generation* counts the replicas that had to be found, one after the other, to state it. Later generations
cost more, since such a chain need never end.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import combinations, islice, permutations, product
from typing import Any, Final

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.counting import Comparison, Counted
from tidegauge.checker._core.prove.all_sizes.formulas import ALL, Formula, sort_of
from tidegauge.checker._core.prove.all_sizes.instances import Instance, Move, Round, at_goal
from tidegauge.checker._core.prove.all_sizes.solver import Context, Solver
from tidegauge.checker._core.prove.all_sizes.trees import HOLE
from tidegauge.model.language._symbolic.terms import CROWD

#: The bounds whose quantifiers have twins. Two quantifiers look alike if they have the same *sort*, which is the bound
#: that they range up to, and the same *rank*, which is how many levels of quantifiers depend on each other in them.
_TWINNED: Final = ("epochs", CROWD)
#: Instances at twins are added in advance for this many levels of quantifiers.
_NESTING: Final = 3


class CrowdRound(Round):
    """A `Round` that also tries twins, and compares the sizes of sets.

    With `is_deep`, it also compares their complements. The moves that have been `made` are not wanted again.
    """

    def __init__(self, *usual: Any, names: tuple[Formula, ...], made: Collection[Move], is_deep: bool) -> None:
        super().__init__(*usual)
        self._names = names
        self._made = made
        self._is_deep = is_deep
        self._tallies: list[Formula] = []  # the counts that the model relies on
        # For each sort and rank, the witnesses of false quantifiers, by their values
        self._twins: dict[tuple[str, int], dict[int, Formula]] = defaultdict(dict)

    def _has_exception(self, quantifier: Formula) -> bool:
        """Whether the model makes the quantifier false at a known index. Only those of rank 1 are tried."""
        return self._axioms.rank(quantifier) == 1 and super()._has_exception(quantifier)  # others take too long

    def _behind(self, binder: Formula) -> list[Formula]:
        """Return the axioms that explain a binder's value, and note each count and each witness on the way."""
        if binder.kind is f.COUNT:
            self._tallies.append(binder)
            return []
        if binder.kind is ALL and sort_of(binder) in _TWINNED:
            witness = self._axioms.unknown_for(binder)
            if (value := self._value(witness)) is not None:
                self._twins[sort_of(binder), self._axioms.rank(binder)].setdefault(value, witness)
        return super()._behind(binder)

    def _priced(self, quantifier: Formula, done: Mapping[int, Formula]) -> Iterator[tuple[int, Formula]]:
        """Yield the witnesses of the quantifier's twins, and then the usual candidates, each with its cost."""
        twins = self._twins[sort_of(quantifier), self._axioms.rank(quantifier)]
        for value, witness in twins.items():
            if value not in done:
                # A twin of the first generation costs -1, and so comes before every other index.
                yield 2 * max(0, self._axioms.generation(witness) - 1) - 1, witness
        yield from super()._priced(quantifier, {**done, **twins})

    def _breeds(self, quantifier: Formula, index: Formula) -> bool:
        """Whether the instance is likely to start a chain of witnesses.

        Beside the cases in `Round`, that is so for a nested quantifier that is not over replicas, at an index that
        depends on a replica which was found as a witness.
        """
        is_nested = self._axioms.rank(quantifier) > 1 and sort_of(quantifier) != CROWD
        return super()._breeds(quantifier, index) or (is_nested and self._axioms.generation(index) > 0)

    def wanted(self) -> list[Move]:
        """Return the next moves, after looking at the comparisons that were made earlier too."""
        for move in self._made:  # each comparison has a quantifier of its own
            if isinstance(move, Comparison):
                self.justify(self._axioms.counted(move), 1)
        return super().wanted()

    def _with_counts(self, instances: list[Move]) -> list[Move]:
        """Add the comparisons of sets that this model needs.

        Each comparison brings in a further replica. So sets that read nothing in common are compared only as a last
        resort.
        """
        sets = [Counted(each.args[0], each.args[1], each) for each in self._tallies]
        if self._is_deep:
            sets += [each._replace(is_complement=True) for each in sets]
        if sets:
            empty = Counted(sets[0].low, sets[0].high)
            sets += [empty, empty._replace(is_complement=True)]
        pairs = [*permutations(sets, 2)]
        related = [each for each in pairs if self._is_deep or _are_related(*each)]
        moves = [*instances, *self._comparisons(related)]
        return moves or [*self._comparisons(pairs)]

    def _comparisons(self, pairs: Iterable[tuple[Counted, Counted]]) -> Iterator[Move]:
        """Yield for each pair a comparison that the model does not yet satisfy, if there is a new one.

        Its exceptions are the named replicas, and if that does not help, also those found to be only in the second set.
        """
        found = [index for _, index in self._indices[CROWD].values() if index not in self._names]
        for one, other in pairs:
            gained = [each for each in found if self._value(f.both(other.has(each), f.negate(one.has(each))))]
            tried = (Comparison(one, other, listed) for listed in (self._names, (*self._names, *gained)))
            move = next((each for each in tried if not self._value(self._axioms.counted(each))), None)
            if move and move not in self._made:
                yield move


def _are_related(one: Counted, other: Counted) -> bool:
    """Whether membership in the two sets depends on a common cell. The empty and the full set are related to all."""
    if one.tally is None or other.tally is None:
        return True
    return not _reads(one).isdisjoint(_reads(other))


def _reads(members: Counted) -> set[Formula]:
    """Return the reads of the state on which it depends whether a replica is in the set."""
    return {each for each in f.walk([members.has(HOLE)]) if each.kind is f.CELL and each.free}


class CrowdSolver(Solver):
    """A `Solver` for questions that mention the first `named` names."""

    def __init__(self, context: Context, given: Formula, in_domains: Formula, named: int) -> None:
        self._names = tuple(map(f.name, range(named)))
        # z3 must be told that names differ. `f.equal` knows it already, and would simplify this away.
        differ = (f.negate(f.node(f.EQUAL, f.TRUE.sort, pair)) for pair in combinations(self._names, 2))
        super().__init__(context, f.both(given, *differ), in_domains)

    def _prepare(self, far: Formula, rounds: int) -> None:
        """Assert the further premises `far`, and if there is only one round, also the instances at twins.

        Those are enough for a claim that the step hardly affects.
        """
        self._state(far)
        if rounds != 1:
            return
        rank = self._axioms.rank
        for _ in range(_NESTING):
            seen = islice(self._seen, self._sizes[0], None)  # what this question has brought in
            new = [(each, sign) for each, sign in seen if each.kind is ALL and sort_of(each) in _TWINNED]
            # The sign says whether a quantifier occurs as it is, or negated.
            true = [each for each, sign in new if sign]
            false = [each for each, sign in new if not sign]
            twins = (
                Instance(one, self._axioms.unknown_for(other))
                for one, other in product(true, false)
                if one is not other and (sort_of(one), rank(one)) == (sort_of(other), rank(other))
            )
            self._make([each for each in twins if each not in self.moves])

    def _round(self, unfolds: bool, is_deep: bool, /) -> Round:
        """Return a `CrowdRound` for z3's latest model."""
        usual = self._axioms, self._unknowns, self._model(), self._used, unfolds
        return CrowdRound(*usual, names=self._names, made=self.moves, is_deep=is_deep)

    def _make(self, moves: Iterable[Move]) -> None:
        """Assert the moves. An instance at a replica is followed by the instances of its body at the goal's indices."""
        for move in moves:
            super()._make([move])
            if isinstance(move, Instance) and sort_of(move.quantifier) == CROWD:
                self._make([*at_goal(f.body_at(*move), self._unknowns)])
