"""Chooses which instances of the quantifiers `solver.py` gives z3 next (model-based quantifier instantiation).

To z3, `forall i: P(i)` is only a Boolean constant. z3 learns what it means one instance at a time, such as "if the
quantifier holds, so does P(end - 1)", and finds models until it has the right instances. Any choice of instances is
sound, and a good choice ends in `unsat`.

Say that a premise is `forall i: log[i].epoch <= e`, and the negated goal reads `log[k]`. An `InstanceChooser` looks at
one model, in two passes:

1. `collect_relevant` walks down the parts of the asserted formulas that determine their values. It collects the true
   quantifier, and k as a candidate index. Candidates are kept by bound, so that an offset is never tried as an epoch.
2. `choose_facts` tries the quantifier at each candidate. If the model has `log[k].epoch > e`, it returns that instance.

Instances can breed without end. A false quantifier gets a witness, a new unknown at which its body fails. So "for each
epoch there is a later one that …" gives a witness w1 at e, then w2 at w1, and so on. To put off such chains, the
cheapest instances are tried first. An instance's cost is mainly the sum of:

- the `depth` of its index, which counts lookups and witnesses: 0 for k, and 1 for `log[k].epoch`;
- the `distance` that the caller gave the formulas in which the index and the quantifier were found: 0 for the goal and
  the premises selected for it, and 1 or 2 for other assumptions.

So the instance above costs 0. The small penalties that are added below are heuristic.

In a formula, a `CELL` node reads an unknown, as in `log[k]`. The kinds from `ALL` on are binders, with the arguments
low, high and body. Within a body, the nodes that have `free` variables are those that depend on the index.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Container, Iterator, Mapping, Sequence
from functools import cache
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.counting import SizeComparison
from tidegauge.checker.core.prove.all_sizes.formulas import (
    ALL,
    AND,
    CELL,
    CONSTANT,
    EQUAL,
    IF,
    LESS,
    NOT,
    Cell,
    Formula,
    bound_name_of,
)
from tidegauge.checker.core.prove.all_sizes.trees import LENGTH
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND

# The binders that pick an index: the first with a property, or an index at which a number is largest.
_FOLDS: Final = (f.LEAST, f.BEST)


class Instance(NamedTuple):
    """A universal quantifier, and an index at which to assert its body."""

    quantifier: Formula
    index_term: Formula


#: A fact that is given to the solver. It is valid whatever its parts are, so no choice of facts is unsound.
ValidFact: TypeAlias = Instance | SizeComparison


class Axioms:
    """The facts that the solver is told about binders, which it sees as constants. All results are cached.

    Soundness depends only on the first five functions, which state the facts, and on `witness_for`, which must give
    each quantifier its own witness. The other functions only rate formulas.
    """

    def __init__(self) -> None:
        self.instance = cache(self._instance)
        self.witness_axiom = cache(self._witness_axiom)
        self.definition = cache(self._definition)
        self.nested_instance = cache(self._nested_instance)
        self.size_axiom = cache(SizeComparison.to_axiom)
        self.witness_for = cache(self._witness_for)
        self.generation: Callable[[Formula], int] = cache(self._generation)
        self.rank: Callable[[Formula], int] = cache(self._rank)
        self.depth: Callable[[Formula], int] = cache(self._depth)
        self.is_costly = cache(self._is_costly)
        self.special_indices = cache(_special_indices)

    def _instance(self, quantifier: Formula, index: Formula) -> Formula:
        """Return the instance at an index. It holds if the quantifier does."""
        return f.implies(f.within(index, *quantifier.args[:2]), f.body_at(quantifier, index))

    def _witness_axiom(self, quantifier: Formula) -> Formula:
        """Return the formula that the body is false at the witness. It may be assumed if the quantifier is false."""
        return f.negate(self.instance(quantifier, self.witness_for(quantifier)))

    def _definition(self, binder: Formula) -> Formula:
        """Return what is known about the value of a `COUNT`, `BEST` or `LEAST`.

        Such a value always exists, because the range is finite. It has a first index with a property if it has any,
        and an index at which a number is largest unless it is empty.
        """
        low, high, _ = binder.args
        if binder.kind is f.COUNT:  # 0 <= count <= high - low
            return f.and_(f.at_most(f.ZERO, binder), f.at_most(f.add(low, binder), high))
        in_range = f.within(binder, low, high)
        # A fold's value is the index that it picks, so the binder itself is substituted into its body.
        body_at_choice = f.body_at(binder, binder)
        bound_name = bound_name_of(binder)
        if binder.kind is f.BEST:
            is_best = f.for_all(bound_name, low, high, lambda i: f.at_most(f.body_at(binder, i), body_at_choice))
            return f.implies(f.less(low, high), f.and_(in_range, is_best))
        # `LEAST`: no index before it has the property, and it has the property itself unless it is low - 1.
        is_first = f.for_all(
            bound_name, low, high, lambda i: f.implies(f.body_at(binder, i), f.within(binder, low, f.add(i, f.ONE)))
        )
        is_none = f.equal(binder, f.add(low, f.MINUS_ONE))
        return f.and_(f.or_(is_none, f.and_(in_range, body_at_choice)), is_first)

    def _nested_instance(self, formula: Formula, indices: tuple[Formula, ...]) -> Formula:
        """Return an instance of quantifiers that stand directly inside each other, with an index for each."""
        if formula.kind is not ALL or not indices:
            return formula
        inner: Formula = self.nested_instance(f.body_at(formula, indices[0]), indices[1:])
        return f.implies(f.within(indices[0], *formula.args[:2]), inner)

    def _witness_for(self, quantifier: Formula) -> Formula:
        """Return the quantifier's witness: a Skolem constant for an index at which the body is false, if there is any.

        The constant's path contains the quantifier, so no other quantifier shares it.
        """
        bound_name = bound_name_of(quantifier)
        if bound_name == REPLICAS_BOUND:
            role = "found"
            # A replica witness of the first generation is as near to the goal as the goal's own replicas.
            distance = 2 * self.generation(quantifier)
        else:
            # An innermost quantifier over epochs is like "there is a later one" in the module's example. Its witness is
            # tagged, so that `_may_start_chain` can recognise it.
            role = "inner" if quantifier.binder_depth == 1 and bound_name == "epochs" else "outer"
            distance = self.depth(quantifier) + 1
        return f.unknown(Cell((role, quantifier), up_to=bound_name, distance=distance))

    def _generation(self, formula: Formula) -> int:
        """Count the replica witnesses that led to the formula: 1 for a first witness, 2 for one found from that."""
        if formula.kind is CELL:
            origin = formula.value.path[-1]  # `_witness_for` ends the path with the quantifier
            if isinstance(origin, Formula):  # the formula is the witness of that quantifier
                return (
                    self.generation(origin) + 1 if bound_name_of(origin) == REPLICAS_BOUND else self.generation(origin)
                )
        return max(map(self.generation, formula.args), default=0)

    def _rank(self, formula: Formula) -> int:
        """Count the levels of quantifiers that depend on each other: 2 for `forall i: forall j: P(i, j)`.

        This is no cost. A step rarely changes it, so a subclass uses it to recognise a quantifier after the step.
        """
        inner_rank = max((self.rank(arg) for arg in formula.args if arg.free), default=0)
        return inner_rank + 1 if formula.kind is ALL else inner_rank

    def _depth(self, formula: Formula) -> int:
        """Count the lookups and witnesses that lie between a formula and the goal."""
        argument_depth = max(map(self.depth, formula.args), default=0)
        if formula.kind is CELL:
            if not formula.args:
                return formula.value.distance or 0  # a variable of the state has no distance, and needs no lookup
            # To select a replica's variable is no lookup. Only a read at an offset, an epoch or the like is.
            is_lookup = not formula.free and any(
                bound_name != REPLICAS_BOUND for bound_name in formula.value.indexed_by
            )
            return argument_depth + 1 if is_lookup else argument_depth
        if formula.kind in _FOLDS and not formula.free:
            # A fold over epochs usually comes from the step itself, and one over the log from an instance of a lemma.
            return 0 if bound_name_of(formula) == "epochs" else argument_depth + 1
        return argument_depth

    def _is_costly(self, premise: Formula) -> bool:
        """Whether each instance of the premise brings in a new index, and so calls for another instance.

        That index is either a fold, or a value that was read, as in `forall i: start_of[log[i].epoch] <= i`.
        """
        parts = [node for node in f.walk([premise]) if node.free]
        if any(node.kind in _FOLDS for node in parts):
            return True
        indices = f.walk(index for node in parts if node.kind is CELL for index in node.args)
        return any(node.kind is CELL and node.free for node in indices)


def _special_indices(quantifier: Formula) -> list[Formula]:
    """Return the indices that the quantifier's body singles out, such as `end - 1` by `end == index + 1`."""
    indices = []
    for node in f.walk(quantifier.args[2:]):
        if node.kind is EQUAL and node.free:
            for side, other_side in (node.args, node.args[::-1]):
                base, shift = f.split_offset(side)
                is_shifted_index = shift and base is quantifier.value
                if is_shifted_index and not other_side.free:
                    indices.append(f.add(other_side, f.constant(-shift)))
    return indices


def skolemise_goal(goal: Formula, level: int = 0) -> Formula:
    """Replace the goal's outer quantifiers by arbitrary indices. To prove the result is to prove the goal.

    Nested quantifiers get different indices. All goals use the same ones, and so share the instances that they need.
    """
    if goal.kind is AND:
        return f.and_(*(skolemise_goal(part, level) for part in goal.args))
    if goal.kind is not ALL:
        return goal
    index = _goal_index(goal, level)
    return f.implies(f.within(index, *goal.args[:2]), skolemise_goal(f.body_at(goal, index), level + 1))


def _goal_index(quantifier: Formula, level: int) -> Formula:
    """Return the unknown that `skolemise_goal` puts in place of a quantifier's variable, at this level of nesting."""
    return f.unknown(Cell(("any", level), up_to=bound_name_of(quantifier), distance=0))


def instances_at_goal(premise: Formula, unknowns: Collection[Formula], level: int = 0) -> Iterator[Instance]:
    """Yield the premise's instances at the indices of the skolemised goal. Most goals need no other instances."""
    for conjunct in f.conjuncts(premise):
        if conjunct.kind is not ALL:
            continue
        index = _goal_index(conjunct, level)
        if index in unknowns:  # the goal has such an index
            yield Instance(conjunct, index)
            yield from instances_at_goal(f.body_at(conjunct, index), unknowns, level + 1)


class InstanceChooser:
    """Chooses instances from one model. Call `collect_relevant` for each asserted formula, then `choose_facts`.

    `model` gives the value of each of the `unknowns`. `instantiated_at` has the indices that each quantifier has had
    already. The definitions of folds are looked into only with `expands_folds`.
    """

    def __init__(
        self,
        axioms: Axioms,
        unknowns: Collection[Formula],
        model: Callable[[Formula], Any],
        instantiated_at: Mapping[Formula, Sequence[Formula]],
        expands_folds: bool,
    ) -> None:
        self._axioms = axioms
        self._unknowns = unknowns
        self._model = model
        self._instantiated_at = instantiated_at
        self._expands_folds = expands_folds
        self._values: dict[Formula, Any] = {}
        # For each unknown function, the reads that the solver has seen, by the values of their arguments
        self._function_tables: dict[Cell, dict[tuple[int, ...], Formula]] = {}
        self._visited: set[Formula] = set()
        # For each true quantifier that the model relies on, its distance from the goal and its used indices by value
        self._true_quantifiers: dict[Formula, tuple[int, dict[int, Formula]]] = {}
        # For each bound and value, the cheapest formula that has this value, with its cost
        self._candidate_indices: dict[str, dict[int, tuple[int, Formula]]] = defaultdict(dict)

    @property
    def evaluation_count(self) -> int:
        return len(self._values)

    def _evaluate(self, formula: Formula) -> Any:
        """Evaluate a formula in the model. Return None if the model leaves its value open."""
        values = self._values
        if formula in values:
            return values[formula]
        kind = formula.kind
        args = formula.args
        value: Any = None
        if formula in self._unknowns:
            value = self._model(formula)
        elif kind is AND:  # false if any part is, and otherwise open if any part is
            value = True
            for arg in args:
                if (part := self._evaluate(arg)) is False:
                    value = False
                    break
                value = value and part  # None, once a part is open
        elif kind is CONSTANT:
            value = formula is f.TRUE if formula.sort == "bool" else formula.value
        elif kind is ALL:  # one that the solver has not seen can only be found false
            value = False if self._has_false_instance(formula) else None
        elif kind < ALL and args and (a := self._evaluate(args[0])) is not None:  # the others need their first argument
            if kind is NOT:
                value = not a
            elif kind is IF:
                value = self._evaluate(args[1] if a else args[2])
            elif kind is CELL:
                value = self._evaluate_read(formula.value, tuple(map(self._evaluate, args)))
            elif kind is f.NEGATIVE:
                value = -a
            elif (b := self._evaluate(args[1])) is None:
                value = None
            elif kind is LESS:
                value = a < b
            elif kind is EQUAL:
                value = a == b
            elif kind is f.QUOTIENT:
                value = a // b
            else:
                value = a + b
        values[formula] = value
        return value

    def _has_false_instance(self, quantifier: Formula) -> bool:
        """Return whether the model makes the quantifier false at one of the candidate indices."""
        instances = (self._axioms.instance(quantifier, index) for _, index in self._candidates_in_range(quantifier))
        return any(self._evaluate(instance) is False for instance in instances)

    def _evaluate_read(self, cell: Cell, index: tuple[int, ...]) -> Any:
        """Return an unknown function's value at an index, if the solver has seen a read at an equal index."""
        if cell not in self._function_tables:
            reads = (read for read in self._unknowns if read.value == cell)
            self._function_tables[cell] = {tuple(map(self._evaluate, read.args)): read for read in reads}
        read = self._function_tables[cell].get(index)
        return None if read is None else self._evaluate(read)

    def _add_candidate(self, bound_name: str, index: Formula, cost: int) -> None:
        """Add a candidate index for quantifiers up to this bound, unless a cheaper candidate has the same value."""
        by_value = self._candidate_indices[bound_name]
        value = self._evaluate(index)
        if value is None:
            return
        if value not in by_value or cost < by_value[value][0]:
            by_value[value] = cost, index

    def collect_relevant(self, formula: Formula, distance: int) -> None:
        """Collect the quantifiers and indices that the formula's value rests on. It is `distance` from the goal."""
        if formula in self._visited:
            return
        self._visited.add(formula)
        kind = formula.kind
        parts: Sequence[Formula] = formula.args
        if kind is AND and not self._evaluate(formula):  # one false part is reason enough, so take the simplest
            false_parts = (arg for arg in parts if not self._evaluate(arg))
            parts = [min(false_parts, key=lambda arg: arg.binder_depth)]
        elif kind is IF:
            test, then, otherwise = parts
            parts = test, (then if self._evaluate(test) else otherwise)
        elif kind is ALL and self._evaluate(formula):
            # Reversed, so that of two indices with the same value the earlier one is kept.
            used_indices = {self._evaluate(index): index for index in reversed(self._instantiated_at.get(formula, ()))}
            self._true_quantifiers[formula] = distance, used_indices
            # The instances that z3 has already may hold inner quantifiers, and further indices.
            parts = [self._axioms.instance(formula, index) for index in used_indices.values()]
            for index in self._axioms.special_indices(formula):
                self._add_candidate(bound_name_of(formula), index, distance + 1)
        elif kind >= ALL:
            parts = self._explaining_axioms(formula)
        elif kind is CELL:
            self._add_candidates_from(formula, distance)
        for part in parts:
            self.collect_relevant(part, distance)

    def _explaining_axioms(self, binder: Formula) -> list[Formula]:
        """Return the axioms that explain the value of a binder, other than a true quantifier."""
        if binder.kind is ALL:
            return [self._axioms.witness_axiom(binder)]
        if self._expands_folds:
            return [self._axioms.definition(binder)]
        return []

    def _add_candidates_from(self, read: Formula, distance: int) -> None:
        """Add as candidates the arguments of a read, its own value, and for a length the last offset."""
        cell = read.value
        depth = self._axioms.depth
        for bound_name, index in zip(cell.indexed_by, read.args, strict=True):
            self._add_candidate(bound_name, index, distance + depth(index))
        # `up_to` names the bound of the value itself, if it has one: `epochs` for `log[k].epoch`.
        if cell.distance is not None:  # a witness, a goal's index or a step's argument, which was given its depth
            self._add_candidate(cell.up_to, read, distance + cell.distance)
        elif cell.up_to:
            self._add_candidate(cell.up_to, read, distance + max(1, depth(read)))
        if cell.path[-1] == LENGTH:
            self._add_candidate(cell.up_to, f.add(read, f.MINUS_ONE), distance + 2)

    def _candidates_in_range(self, quantifier: Formula, used_indices: Container[int] = ()) -> list[tuple[int, Formula]]:
        """Return the unused candidate indices in the quantifier's range, with their costs."""
        low, high = map(self._evaluate, quantifier.args[:2])
        if low is None or high is None:
            return []
        by_value = self._candidate_indices[bound_name_of(quantifier)]
        return [candidate for value, candidate in by_value.items() if low <= value < high and value not in used_indices]

    def _candidates_with_costs(
        self, quantifier: Formula, used_indices: Mapping[int, Formula]
    ) -> Iterator[tuple[int, Formula]]:
        """Yield the candidates, each with the cost of instantiating this quantifier at it."""
        for cost, index in self._candidates_in_range(quantifier, used_indices):
            if self._may_start_chain(quantifier, index):
                cost += 2
            yield max(cost, self._minimum_cost(quantifier)), index

    def _may_start_chain(self, quantifier: Formula, index: Formula) -> bool:
        """Whether this puts an inner quantifier's witness into an outer quantifier, which gives yet another witness."""
        has_inner_binder = quantifier.binder_depth > 1
        return has_inner_binder and index.kind is CELL and index.value.path[0] == "inner"

    def _minimum_cost(self, quantifier: Formula) -> int:
        """Return the least cost of any instance. As in `_depth`, choosing a replica counts as no lookup."""
        return 0 if bound_name_of(quantifier) == REPLICAS_BOUND else self._axioms.depth(quantifier)

    def choose_facts(self) -> list[ValidFact]:
        """Return the instances nearest to the goal that are false in this model, or else those that are open in it."""
        by_cost = defaultdict(list)
        for quantifier, (distance, used_indices) in self._true_quantifiers.items():
            for index_cost, index in self._candidates_with_costs(quantifier, used_indices):
                by_cost[index_cost + distance].append((quantifier, index))
        violated: list[ValidFact] = []  # the instances that the model violates
        undecided: dict[int, list[ValidFact]] = {}  # by cost
        for cost, pairs in sorted(by_cost.items()):
            # Costs up to 1 are always tried. Beyond them, stop once one is false, or well past the first open one.
            has_enough = violated and cost > 1
            is_too_far = cost > min(undecided, default=cost) + 1
            if has_enough or is_too_far:
                break
            for quantifier, index in pairs:
                value = self._evaluate(self._axioms.instance(quantifier, index))
                if value is False:
                    violated.append(Instance(quantifier, index))
                elif value is None:
                    # If the body is another quantifier, the instance only leads to more. Replicas are exempt, since
                    # their solver instantiates such a body in the same round.
                    nests = quantifier.args[2].kind is ALL and bound_name_of(quantifier) != REPLICAS_BOUND
                    cost_with_penalty = cost + 2 if nests else cost
                    undecided.setdefault(max(0, cost_with_penalty), []).append(Instance(quantifier, index))
        # Open instances are a gamble, so beside violated instances only those without a cost are added.
        if violated:
            return violated + undecided.get(0, [])
        cheapest = min(undecided, default=0)
        return self._add_size_comparisons(undecided.get(cheapest, []))

    def _add_size_comparisons(self, instances: list[ValidFact]) -> list[ValidFact]:
        """Let the subclass for any number of replicas add facts about the sizes of sets."""
        return instances
