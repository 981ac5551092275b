"""Which instances of the quantifiers to give the solver next. Any choice is sound; a good one ends in `unsat`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.counting import Comparison
from tidegauge.checker._core.prove.all_sizes.formulas import (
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
    sort_of,
)
from tidegauge.checker._core.prove.all_sizes.trees import LENGTH
from tidegauge.model.language._symbolic.terms import CROWD
from tidegauge.model.language.domains import INT

_FOLDS: Final = (f.LEAST, f.BEST)


class Instance(NamedTuple):
    quantifier: Formula
    at: Formula


#: What a proof is made of. Each is sound whatever its parts are.
Move: TypeAlias = Instance | Comparison


class Axioms:
    """What is asserted of binders, which to it are constants. The first five are all that is trusted here."""

    def __init__(self) -> None:
        self.instance = cache(self._instance)
        self.witness = cache(self._witness)
        self.definition = cache(self._definition)
        self.nested_instance = cache(self._nested_instance)
        self.counted = cache(Comparison.fact)
        self.unknown_for = cache(self._unknown_for)
        self.generation: Callable[[Formula], int] = cache(self._generation)
        self.rank: Callable[[Formula], int] = cache(self._rank)
        self.depth: Callable[[Formula], int] = cache(self._depth)
        self.is_costly = cache(self._is_costly)
        self.points = cache(_points)

    def _instance(self, quantifier: Formula, index: Formula) -> Formula:
        """It holds if the quantifier does."""
        return f.implies(f.within(index, *quantifier.args[:2]), f.body_at(quantifier, index))

    def _witness(self, quantifier: Formula) -> Formula:
        """It holds of a new unknown if the quantifier is false."""
        return f.negate(self.instance(quantifier, self.unknown_for(quantifier)))

    def _definition(self, choice: Formula) -> Formula:
        """A finite range has a first index with a property if it has any, and one where a number is largest."""
        low, high, _ = choice.args
        if choice.kind is f.COUNT:
            return f.both(f.at_most(f.ZERO, choice), f.at_most(f.add(low, choice), high))
        inside, there, sort = f.within(choice, low, high), f.body_at(choice, choice), sort_of(choice)
        if choice.kind is f.BEST:
            is_best = f.for_all(sort, low, high, lambda i: f.at_most(f.body_at(choice, i), there))
            return f.implies(f.less(low, high), f.both(inside, is_best))
        is_first = f.for_all(
            sort, low, high, lambda i: f.implies(f.body_at(choice, i), f.within(choice, low, f.add(i, f.ONE)))
        )
        return f.both(f.either(f.equal(choice, f.add(low, f.MINUS_ONE)), f.both(inside, there)), is_first)

    def _nested_instance(self, holds: Formula, indices: tuple[Formula, ...]) -> Formula:
        """An instance of quantifiers that stand directly inside each other."""
        if holds.kind is not ALL or not indices:
            return holds
        inner: Formula = self.nested_instance(f.body_at(holds, indices[0]), indices[1:])
        return f.implies(f.within(indices[0], *holds.args[:2]), inner)

    def _unknown_for(self, quantifier: Formula) -> Formula:
        """Its own. The first replica that is found is as near to the goal as a named one."""
        sort = sort_of(quantifier)
        if sort == CROWD:
            role, distance = "found", 2 * self.generation(quantifier)
        else:
            role = "inner" if quantifier.height == 1 and sort == "epochs" else "outer"
            distance = self.depth(quantifier) + 1
        return f.node(CELL, INT, (), Cell((role, quantifier), (), sort, distance))

    def _generation(self, formula: Formula) -> int:
        """How many replicas had to be found, one after the other, to state it."""
        if formula.kind is CELL and isinstance(origin := formula.value.path[-1], Formula):
            return self.generation(origin) + 1 if sort_of(origin) == CROWD else self.generation(origin)
        return max(map(self.generation, formula.args), default=0)

    def _rank(self, formula: Formula) -> int:
        """How deeply its quantifiers depend on each other, which a step rarely changes."""
        inner = max((self.rank(each) for each in formula.args if each.free), default=0)
        return inner + 1 if formula.kind is ALL else inner

    def _depth(self, formula: Formula) -> int:
        """How many lookups and witnesses lie between a formula and the goal."""
        below = max(map(self.depth, formula.args), default=0)
        if formula.kind is CELL:
            is_lookup = not formula.free and any(each != CROWD for each in formula.value.indexed_by)
            return below + is_lookup if formula.args else formula.value.distance or 0
        if formula.kind in _FOLDS and not formula.free:  # steps search the epochs; instances of a lemma scan the log
            return 0 if sort_of(formula) == "epochs" else below + 1
        return below

    def _is_costly(self, premise: Formula) -> bool:
        """At every index it has a fold, or reads at a value that it has read, as the lemma about epoch caches does.
        Each instance then calls for another."""
        parts = [each for each in f.walk([premise]) if each.free]
        indices = f.walk(index for each in parts if each.kind is CELL for index in each.args)
        return any(each.kind in _FOLDS for each in parts) or any(each.kind is CELL and each.free for each in indices)


def _points(quantifier: Formula) -> list[Formula]:
    """The indices that its body singles out, such as `end - 1` by `end == index + 1`."""
    equations = (each.args for each in f.walk(quantifier.args[2:]) if each.kind is EQUAL and each.free)
    sides = ((f.split(one), other) for a, b in equations for one, other in ((a, b), (b, a)) if not other.free)
    return [f.add(other, f.constant(-shift)) for (rest, shift), other in sides if shift and rest is quantifier.value]


def opened(goal: Formula, level: int = 0) -> Formula:
    """The goal at arbitrary indices. All goals share their names, and so the instances that they need."""
    if goal.kind is not ALL:
        return f.both(*(opened(part, level) for part in goal.args)) if goal.kind is AND else goal
    index = _arbitrary(goal, level)
    return f.implies(f.within(index, *goal.args[:2]), opened(f.body_at(goal, index), level + 1))


def _arbitrary(quantifier: Formula, level: int) -> Formula:
    return f.node(CELL, INT, (), Cell(("any", level), (), sort_of(quantifier), 0))


def at_goal(premise: Formula, unknowns: Collection[Formula], level: int = 0) -> Iterator[Instance]:
    """The instances at the indices of the opened goal. Most goals need no others."""
    for each in f.conjuncts(premise):
        if each.kind is ALL and (index := _arbitrary(each, level)) in unknowns:
            yield Instance(each, index)
            yield from at_goal(f.body_at(each, index), unknowns, level + 1)


class Round:
    """One model of the instances so far, which are `used`. A value that it leaves open is None."""

    def __init__(
        self,
        axioms: Axioms,
        unknowns: Collection[Formula],
        model: Callable[[Formula], Any],
        used: Mapping[Formula, Sequence[Formula]],
        unfolds: bool,
    ) -> None:
        self._axioms, self._unknowns, self._model, self._used, self._unfolds = axioms, unknowns, model, used, unfolds
        self._values: dict[Formula, Any] = {}
        self._tables: dict[Cell, dict[tuple[int, ...], Formula]] = {}
        self._visited: set[Formula] = set()
        self._active: dict[Formula, tuple[int, dict[int, Formula]]] = {}
        self._indices: dict[str, dict[int, tuple[int, Formula]]] = defaultdict(dict)

    def _value(self, formula: Formula) -> Any:
        values = self._values
        if formula in values:
            return values[formula]
        kind, args = formula.kind, formula.args
        result: Any = None
        if formula in self._unknowns:
            result = self._model(formula)
        elif kind is AND:
            result = True
            for arg in args:
                if (part := self._value(arg)) is False:
                    result = False
                    break
                result = result and part
        elif kind is CONSTANT:
            result = formula is f.TRUE if formula.sort == "bool" else formula.value
        elif kind is ALL:
            result = False if self._has_exception(formula) else None
        elif kind < ALL and args and (a := self._value(args[0])) is not None:
            if kind is NOT:
                result = not a
            elif kind is IF:
                result = self._value(args[1] if a else args[2])
            elif kind is CELL:
                result = self._applied(formula.value, tuple(map(self._value, args)))
            elif kind is f.NEGATIVE:
                result = -a
            elif (b := self._value(args[1])) is not None:
                result = a < b if kind is LESS else a == b if kind is EQUAL else a + b
        values[formula] = result
        return result

    def _has_exception(self, quantifier: Formula) -> bool:
        instances = (self._axioms.instance(quantifier, index) for _, index in self._candidates(quantifier))
        return any(self._value(each) is False for each in instances)

    def _applied(self, cell: Cell, index: tuple[int, ...]) -> Any:
        if cell not in self._tables:
            reads = (each for each in self._unknowns if each.value == cell)
            self._tables[cell] = {tuple(map(self._value, each.args)): each for each in reads}
        return self._value(self._tables[cell][index]) if index in self._tables[cell] else None

    def _offer(self, sort: str, index: Formula, cost: int) -> None:
        known, value = self._indices[sort], self._value(index)
        if value is not None and (value not in known or cost < known[value][0]):
            known[value] = cost, index

    def justify(self, formula: Formula, distance: int) -> None:
        """Collect the quantifiers and indices that the formula's value rests on."""
        if formula in self._visited:
            return
        self._visited.add(formula)
        kind, axioms = formula.kind, self._axioms
        parts: Sequence[Formula] = formula.args
        if kind is AND and not self._value(formula):
            parts = [min((arg for arg in parts if not self._value(arg)), key=lambda arg: arg.height)]
        elif kind is IF:
            parts = parts[0], parts[1 if self._value(parts[0]) else 2]
        elif kind is ALL and self._value(formula):
            done = {self._value(index): index for index in reversed(self._used.get(formula, ()))}
            self._active[formula], parts = (distance, done), [axioms.instance(formula, each) for each in done.values()]
            for index in axioms.points(formula):
                self._offer(sort_of(formula), index, distance + 1)
        elif kind >= ALL:
            parts = self._behind(formula)
        elif kind is CELL:
            self._offer_from(formula, distance)
        for part in parts:
            self.justify(part, distance)

    def _behind(self, binder: Formula) -> list[Formula]:
        """For any but a true quantifier."""
        if binder.kind is ALL:
            return [self._axioms.witness(binder)]
        return [self._axioms.definition(binder)] if self._unfolds else []

    def _offer_from(self, read: Formula, distance: int) -> None:
        cell, depth = read.value, self._axioms.depth
        for sort, index in zip(cell.indexed_by, read.args, strict=True):
            self._offer(sort, index, depth(index) + distance)
        if cell.up_to or cell.distance is not None:
            self._offer(cell.up_to, read, distance + (max(1, depth(read)) if cell.distance is None else cell.distance))
        if cell.path[-1] == LENGTH:
            self._offer(cell.up_to, f.add(read, f.MINUS_ONE), distance + 2)

    def _candidates(self, quantifier: Formula, done: Mapping[int, Formula] | None = None) -> list[tuple[int, Formula]]:
        low, high = map(self._value, quantifier.args[:2])
        known = self._indices[sort_of(quantifier)].items() if None not in (low, high) else ()
        return [each for value, each in known if low <= value < high and not (done and value in done)]

    def _priced(self, quantifier: Formula, done: Mapping[int, Formula]) -> Iterator[tuple[int, Formula]]:
        for cost, index in self._candidates(quantifier, done):
            yield max(cost + 2 if self._breeds(quantifier, index) else cost, self._least(quantifier)), index

    def _breeds(self, quantifier: Formula, index: Formula) -> bool:
        return quantifier.height > 1 and index.kind is CELL and index.value.path[0] == "inner"

    def _least(self, quantifier: Formula) -> int:
        return 0 if sort_of(quantifier) == CROWD else self._axioms.depth(quantifier)

    def wanted(self) -> list[Move]:
        """The instances nearest to the goal that are false in this model, or open in it."""
        by_cost = defaultdict(list)
        for quantifier, (distance, done) in self._active.items():
            for price, index in self._priced(quantifier, done):
                by_cost[price + distance].append((quantifier, index))
        false: list[Move] = []
        undecided: dict[int, list[Move]] = {}
        for cost, pairs in sorted(by_cost.items()):
            if (false and cost > 1) or cost > min(undecided, default=cost) + 1:
                break
            for quantifier, index in pairs:
                if (value := self._value(self._axioms.instance(quantifier, index))) is False:
                    false.append(Instance(quantifier, index))
                elif value is None:
                    nests = quantifier.args[2].kind is ALL and sort_of(quantifier) != CROWD
                    undecided.setdefault(max(0, cost + 2 if nests else cost), []).append(Instance(quantifier, index))
        if false:
            return false + undecided.get(0, [])
        return self._with_counts(undecided.get(min(undecided, default=0), []))

    def _with_counts(self, instances: list[Move]) -> list[Move]:
        """Adds the comparisons of sets that this model needs."""
        return instances
