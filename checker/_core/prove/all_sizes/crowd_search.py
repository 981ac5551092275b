"""Chooses the facts to give z3 when the number of replicas is unknown. Any choice is sound.

z3 sees a quantifier as an opaque Boolean. In each round it finds a model, and is then given valid facts that rule the
model out: instances of quantifiers, or comparisons of set sizes. `parameterized_goals.py` uses the subclasses here,
which add two heuristics to `instances.py` and `solver.py`.

1. To show that a step preserves `forall r: P(r)`, z3 assumes it before the step, and assumes that P is false after the
   step at some witness w. The instance that helps is nearly always P(w). So a true quantifier is first tried at the
   witnesses of false quantifiers that look similar.
2. z3 sees the size of a set as an unknown number, and may make a subset larger than its superset. A `SizeComparison`
   that the model does not yet satisfy is then added.

An instance at a witness can bring in a further witness, and such a chain need never end. So a witness costs more the
later its generation, which is the number of replica witnesses in the chain.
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

#: The bounds whose quantifiers are matched. Two quantifiers are similar if they range up to the same bound and have the
#: same rank, which is how many levels of quantifiers depend on each other in them.
_TWINNED: Final = ("epochs", CROWD)
#: Instances at the witnesses of similar quantifiers are added in advance for this many levels of nesting.
_NESTING: Final = 3


class CrowdRound(Round):
    """An `InstanceChooser` that also tries the witnesses of similar quantifiers, and compares the sizes of sets."""

    def __init__(self, *base_arguments: Any, names: tuple[Formula, ...], made: Collection[Move], is_deep: bool) -> None:
        super().__init__(*base_arguments)
        self._names = names
        self._made = made
        self._is_deep = is_deep
        self._tallies: list[Formula] = []  # the counts that the model relies on
        # For each bound and rank, the witnesses of false quantifiers, by their values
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
        """Yield the witnesses of similar quantifiers, and then the base class's candidates, each with its cost."""
        similar_witnesses = self._twins[sort_of(quantifier), self._axioms.rank(quantifier)]
        for value, witness in similar_witnesses.items():
            if value not in done:
                # A witness of the first generation costs -1, and so comes before every other index.
                yield 2 * max(0, self._axioms.generation(witness) - 1) - 1, witness
        yield from super()._priced(quantifier, {**done, **similar_witnesses})

    def _breeds(self, quantifier: Formula, index: Formula) -> bool:
        """Return whether the instance is likely to start a chain of witnesses.

        This adds one case to the base class: a nested quantifier that is not over replicas, at an index that depends on
        a replica witness.
        """
        is_nested = self._axioms.rank(quantifier) > 1 and sort_of(quantifier) != CROWD
        return super()._breeds(quantifier, index) or (is_nested and self._axioms.generation(index) > 0)

    def wanted(self) -> list[Move]:
        """Return the next facts to assert, taking the earlier size comparisons into account too."""
        for fact in self._made:  # each comparison has a quantifier of its own
            if isinstance(fact, Comparison):
                self.justify(self._axioms.counted(fact), 1)
        return super().wanted()

    def _with_counts(self, instances: list[Move]) -> list[Move]:
        """Add the comparisons of sets that this model needs.

        Each comparison brings in a further replica. So sets that read nothing in common are compared only as a last
        resort.
        """
        sets = [Counted(count.args[0], count.args[1], count) for count in self._tallies]
        if self._is_deep:
            sets += [counted_set._replace(is_complement=True) for counted_set in sets]
        if sets:
            empty = Counted(sets[0].low, sets[0].high)
            sets += [empty, empty._replace(is_complement=True)]
        pairs = [*permutations(sets, 2)]
        related_pairs = [pair for pair in pairs if self._is_deep or _are_related(*pair)]
        facts = [*instances, *self._comparisons(related_pairs)]
        return facts or [*self._comparisons(pairs)]

    def _comparisons(self, pairs: Iterable[tuple[Counted, Counted]]) -> Iterator[Move]:
        """Yield for each pair a new comparison that the model does not yet satisfy, if there is any.

        The comparison exempts the question's Skolem constants. If that does not help, it also exempts the other
        replicas that the model puts only in the second set.
        """
        other_replicas = [index for _, index in self._indices[CROWD].values() if index not in self._names]
        for subset, superset in pairs:
            only_in_superset = [
                replica
                for replica in other_replicas
                if self._value(f.both(superset.has(replica), f.negate(subset.has(replica))))
            ]
            comparisons = (
                Comparison(subset, superset, exceptions)
                for exceptions in (self._names, (*self._names, *only_in_superset))
            )
            fact = next(
                (comparison for comparison in comparisons if not self._value(self._axioms.counted(comparison))), None
            )
            if fact and fact not in self._made:
                yield fact


def _are_related(subset: Counted, other: Counted) -> bool:
    """Return whether both sets depend on a common state variable. This counts as true for the empty and the full
    set.
    """
    if subset.tally is None or other.tally is None:
        return True
    return not _reads(subset).isdisjoint(_reads(other))


def _reads(members: Counted) -> set[Formula]:
    """Return the reads of the state on which it depends whether a replica is in the set."""
    return {node for node in f.walk([members.has(HOLE)]) if node.kind is f.CELL and node.free}


class CrowdSolver(Solver):
    """A solver for questions in which the first `skolem_count` Skolem constants stand for distinct replicas."""

    def __init__(self, context: Context, given: Formula, in_domains: Formula, skolem_count: int) -> None:
        self._names = tuple(map(f.name, range(skolem_count)))
        # z3 must be told that the constants differ. `f.equal` knows that already, and would simplify this away.
        inequalities = (f.negate(f.node(f.EQUAL, f.TRUE.sort, pair)) for pair in combinations(self._names, 2))
        super().__init__(context, f.both(given, *inequalities), in_domains)

    def _prepare(self, far: Formula, rounds: int) -> None:
        """Assert the further premises. If there is only one round, also instantiate at the witnesses of similar
        quantifiers.

        These instances are enough for an invariant that the step hardly affects.
        """
        self._state(far)
        if rounds != 1:
            return
        rank = self._axioms.rank
        for _ in range(_NESTING):
            new_nodes = islice(self._seen, self._sizes[0], None)  # what this question has brought in
            new_quantifiers = [
                (node, is_positive) for node, is_positive in new_nodes if node.kind is ALL and sort_of(node) in _TWINNED
            ]
            positive_quantifiers = [node for node, is_positive in new_quantifiers if is_positive]
            negated_quantifiers = [node for node, is_positive in new_quantifiers if not is_positive]
            instances = (
                Instance(positive, self._axioms.unknown_for(negated))
                for positive, negated in product(positive_quantifiers, negated_quantifiers)
                if positive is not negated and (sort_of(positive), rank(positive)) == (sort_of(negated), rank(negated))
            )
            self._make([instance for instance in instances if instance not in self.moves])

    def _round(self, expands_folds: bool, compares_complements: bool, /) -> Round:
        """Return a chooser for z3's latest model."""
        base_arguments = self._axioms, self._unknowns, self._model(), self._used, expands_folds
        return CrowdRound(*base_arguments, names=self._names, made=self.moves, is_deep=compares_complements)

    def _make(self, moves: Iterable[Move]) -> None:
        """Assert the facts. An instance at a replica is followed by the instances of its body at the goal's indices."""
        for fact in moves:
            super()._make([fact])
            if isinstance(fact, Instance) and sort_of(fact.quantifier) == CROWD:
                self._make([*at_goal(f.body_at(*fact), self._unknowns)])
