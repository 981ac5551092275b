"""Chooses the facts that the solver z3 needs to prove an invariant for any number of replicas.

z3 sees each "for all" as an opaque Boolean, and each size of a set (a count) as an unknown number. So it finds spurious
counterexamples, called models. In each round, a chooser looks at the model and picks facts that rule it out. These
facts are always true, so a bad choice cannot prove a false claim. The subclasses here add two heuristics to
`instances.py` and `solver.py`.

The first heuristic is for quantifiers. Suppose that a step must preserve "for all replicas r, P(r)". The model says
that this is true before the step, and false afterwards for some replica w, its witness. The fact that helps is nearly
always "then P(w) held before", which is the instance of the true quantifier at the index w. So a true quantifier is
first tried at the witnesses of false quantifiers that look similar.

If P itself quantifies over replicas, P(w) can bring in a witness w2, then P(w2) a witness w3, and so on. These are
generations 1, 2 and 3. To put off such a chain, later generations cost more, and the cheapest indices are tried first.

The second heuristic is for sizes. A model may give a set S size 3 and its superset T size 2. The fact against that is a
`SizeComparison`, which may leave out a few replicas E, its exceptions:

    if every replica in S is in T or in E, then |S - E| <= |T - E|

If a step removes replica x from the ISR, then E = {x} shows that the ISR shrinks by one at most. z3 can escape the
conclusion only by making "every replica" false, so each comparison brings in one more witness.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from itertools import combinations, islice, permutations, product
from typing import Any, Final

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.counting import CountedSet, SizeComparison
from tidegauge.checker.core.prove.all_sizes.formulas import ALL, Formula, bound_name_of
from tidegauge.checker.core.prove.all_sizes.instances import Instance, InstanceChooser, ValidFact, instances_at_goal
from tidegauge.checker.core.prove.all_sizes.solver import Solver, SolverContext
from tidegauge.checker.core.prove.all_sizes.trees import HOLE
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND

#: Two quantifiers are similar if both are over epochs or both over replicas (`bound_name_of`), and they have the same
#: rank: 1 for `forall r: P(r)`, and 2 for `forall r: forall i: P(r, i)`. A step rarely changes either feature.
_MATCHED_BOUNDS: Final = ("epochs", REPLICAS_BOUND)
#: Instances at the witnesses of similar quantifiers are added in advance for this many levels of nesting.
_EAGER_LEVELS: Final = 3


class ParameterizedChooser(InstanceChooser):
    """Picks the facts that rule out one model.

    The base class does the work in three stages, each of which calls a method here:

    1. It walks the asserted formulas. `_explaining_axioms` notes the witnesses and counts that it passes.
    2. It tries each true quantifier at its `_candidates_with_costs`, and picks instances that are false in the model.
    3. If none is false, it picks whatever `_add_size_comparisons` returns.

    `_evaluate` gives a formula's value in the model, or None if the model leaves that open.
    """

    def __init__(
        self,
        *base_arguments: Any,
        skolems: tuple[Formula, ...],
        asserted_facts: Collection[ValidFact],
        compares_complements: bool,
    ) -> None:
        super().__init__(*base_arguments)
        # The Skolem constants: names for the arbitrary, distinct replicas that the step and the goal are about.
        self._skolems = skolems
        self._asserted_facts = asserted_facts
        # The second, more thorough attempt at a goal also compares the replicas outside each set.
        self._compares_complements = compares_complements
        self._count_formulas: list[Formula] = []  # the counts that the model relies on
        # For each bound and rank, the witnesses of false quantifiers, by their values
        self._witnesses_by_shape: dict[tuple[str, int], dict[int, Formula]] = defaultdict(dict)

    def _has_false_instance(self, quantifier: Formula) -> bool:
        """Let `_evaluate` find a quantifier false although z3 has not seen it, by trying it at every known index.

        That takes too long for nested quantifiers, so their value stays open.
        """
        return self._axioms.rank(quantifier) == 1 and super()._has_false_instance(quantifier)

    def _explaining_axioms(self, binder: Formula) -> list[Formula]:
        """Note a count or a false quantifier (the `binder`), and return the formulas at which the walk continues."""
        if binder.kind is f.COUNT:
            self._count_formulas.append(binder)
            return []
        if binder.kind is ALL and bound_name_of(binder) in _MATCHED_BOUNDS:
            witness = self._axioms.witness_for(binder)
            if (value := self._evaluate(witness)) is not None:
                self._witnesses_by_shape[bound_name_of(binder), self._axioms.rank(binder)].setdefault(value, witness)
        return super()._explaining_axioms(binder)

    def _candidates_with_costs(
        self, quantifier: Formula, used_indices: Mapping[int, Formula]
    ) -> Iterator[tuple[int, Formula]]:
        """Yield the witnesses of similar quantifiers, and then the base class's candidates, each with its cost."""
        similar_witnesses = self._witnesses_by_shape[bound_name_of(quantifier), self._axioms.rank(quantifier)]
        for value, witness in similar_witnesses.items():
            if value not in used_indices:
                # Generations 1, 2 and 3 cost -1, 1 and 3. Other indices cost 0 or more, so generation 1 comes first.
                yield 2 * max(0, self._axioms.generation(witness) - 1) - 1, witness
        # The witnesses' values count as used, so that they are not offered twice.
        yield from super()._candidates_with_costs(quantifier, {**used_indices, **similar_witnesses})

    def _may_start_chain(self, quantifier: Formula, index: Formula) -> bool:
        """Return whether the instance is likely to start a chain of witnesses, so that it should cost more.

        The added case is a quantifier like "for each epoch, some replica …", tried at the epoch of a witness w. That
        gives a witness w2, whose epoch is yet another index to try.
        """
        is_nested = self._axioms.rank(quantifier) > 1 and bound_name_of(quantifier) != REPLICAS_BOUND
        return super()._may_start_chain(quantifier, index) or (is_nested and self._axioms.generation(index) > 0)

    def choose_facts(self) -> list[ValidFact]:
        """Return the next facts to assert, after extending stage 1 to the comparisons of earlier rounds."""
        for fact in self._asserted_facts:
            if isinstance(fact, SizeComparison):
                # Find the witness of its "every replica". `distance` adds to the cost, so the goal's indices go first.
                self.collect_relevant(self._axioms.size_axiom(fact), distance=1)
        return super().choose_facts()

    def _add_size_comparisons(self, instances: list[ValidFact]) -> list[ValidFact]:
        """Return the `instances`, which the model leaves open, and the size comparisons that may rule the model out.

        Each comparison brings in a witness, and so more work. Sets that read nothing in common are a last resort.
        """
        sets = [
            CountedSet(low=count.args[0], high=count.args[1], count_formula=count) for count in self._count_formulas
        ]
        if self._compares_complements:
            # This shows, for example, that two majorities overlap: otherwise one would fit in the other's complement.
            sets += [counted_set._replace(is_complement=True) for counted_set in sets]
        if sets:
            # A comparison with the empty or the full set bounds a size: a set that has a member has at least size 1.
            empty = CountedSet(sets[0].low, sets[0].high)
            sets += [empty, empty._replace(is_complement=True)]
        pairs = [*permutations(sets, 2)]
        related_pairs = [pair for pair in pairs if self._compares_complements or _share_a_variable(*pair)]
        facts = [*instances, *self._unsatisfied_comparisons(related_pairs)]
        return facts or [*self._unsatisfied_comparisons(pairs)]

    def _unsatisfied_comparisons(self, pairs: Iterable[tuple[CountedSet, CountedSet]]) -> Iterator[ValidFact]:
        """Yield for each pair a new comparison that the model does not yet satisfy, if there is any.

        The first exceptions to try are the Skolem constants, which include the replicas that the step adds or removes.
        Next, the replicas that are only in the superset are excepted too, which shows that it is strictly larger.
        """
        replicas_in_model = self._candidate_indices[REPLICAS_BOUND].values()
        other_replicas = [replica for _cost, replica in replicas_in_model if replica not in self._skolems]
        for subset, superset in pairs:
            only_in_superset = [
                replica
                for replica in other_replicas
                if self._evaluate(f.and_(superset.contains(replica), f.negate(subset.contains(replica))))
            ]
            comparisons = (
                SizeComparison(subset, superset, exceptions)
                for exceptions in (self._skolems, (*self._skolems, *only_in_superset))
            )
            # Take the first comparison whose formula is not already true in the model, since only that can rule it out.
            fact = next(
                (comparison for comparison in comparisons if not self._evaluate(self._axioms.size_axiom(comparison))),
                None,
            )
            if fact and fact not in self._asserted_facts:
                yield fact


def _share_a_variable(subset: CountedSet, superset: CountedSet) -> bool:
    """Whether both sets depend on a common state variable. This counts as true for the empty and the full set."""
    if subset.count_formula is None or superset.count_formula is None:
        return True
    return not _membership_reads(subset).isdisjoint(_membership_reads(superset))


def _membership_reads(members: CountedSet) -> set[Formula]:
    """Return the reads of the state on which it depends whether a replica is in the set."""
    # `HOLE` is a variable for any replica, so the reads with a free variable are those that depend on the replica.
    return {node for node in f.walk([members.contains(HOLE)]) if node.kind is f.CELL and node.free}


class ParameterizedSolver(Solver):
    """A solver for questions in which the first `skolem_count` Skolem constants stand for distinct replicas.

    For each question, the base class calls `_prepare_search`. After each model, it calls `_make_chooser`, and passes
    the chosen facts to `_assert_facts`.
    """

    def __init__(self, context: SolverContext, hypothesis: Formula, in_domains: Formula, skolem_count: int) -> None:
        self._skolems = tuple(map(f.skolem_replica, range(skolem_count)))
        # z3 must be told that the constants differ. `f.equal` knows that already, and would simplify this away.
        inequalities = (f.negate(f.node(f.EQUAL, f.TRUE.sort, pair)) for pair in combinations(self._skolems, 2))
        super().__init__(context, f.and_(hypothesis, *inequalities), in_domains)

    def _prepare_search(self, further_premises: Formula, rounds: int) -> None:
        """Assert the further premises, and apply the first heuristic in advance if z3 is to be asked only once.

        No chooser runs in that case, and these instances are enough for an invariant that the step hardly affects.
        """
        self._assert(further_premises)
        if rounds != 1:
            return
        rank = self._axioms.rank
        nodes_before_question, _ = self._sizes_before_question
        for _ in range(_EAGER_LEVELS):
            # `_visited` lists the parts of all asserted formulas in order, each with whether it occurs unnegated.
            new_nodes = islice(self._visited, nodes_before_question, None)
            new_quantifiers = [
                (node, is_positive)
                for node, is_positive in new_nodes
                if node.kind is ALL and bound_name_of(node) in _MATCHED_BOUNDS
            ]
            positive_quantifiers = [node for node, is_positive in new_quantifiers if is_positive]
            negated_quantifiers = [node for node, is_positive in new_quantifiers if not is_positive]
            # Apply each assumed "for all" at the witness of each similar one that is negated.
            instances = (
                Instance(positive, self._axioms.witness_for(negated))
                for positive, negated in product(positive_quantifiers, negated_quantifiers)
                if positive is not negated
                and (bound_name_of(positive), rank(positive)) == (bound_name_of(negated), rank(negated))
            )
            self._assert_facts([instance for instance in instances if instance not in self.asserted_facts])

    def _make_chooser(self, expands_folds: bool, compares_complements: bool, /) -> InstanceChooser:
        """Return a chooser for z3's latest model."""
        return ParameterizedChooser(
            self._axioms,  # builds the witnesses and the facts' formulas
            self._unknowns,  # the terms to which z3 gives values
            self._model_evaluator(),
            self._instantiated_at,  # the indices that each quantifier has had already
            expands_folds,  # whether to look into definitions such as "the first offset at which …"
            skolems=self._skolems,
            asserted_facts=self.asserted_facts,
            compares_complements=compares_complements,
        )

    def _assert_facts(self, facts: Iterable[ValidFact]) -> None:
        """Assert the facts. An instance at a replica is followed by the instances of its body at the goal's indices."""
        for fact in facts:
            # "For all replicas, for all offsets …" would otherwise take a second round to reach the goal's offset.
            super()._assert_facts([fact])
            if isinstance(fact, Instance) and bound_name_of(fact.quantifier) == REPLICAS_BOUND:
                self._assert_facts([*instances_at_goal(f.body_at(*fact), self._unknowns)])
