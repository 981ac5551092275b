"""Which instances of the quantifiers to give the solver next. Any choice is sound; a good one ends in `unsat`."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from functools import cache
from itertools import count
from typing import Any

from tidegauge.checker._core.prove.all_sizes import formulas as f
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
)
from tidegauge.checker._core.prove.all_sizes.lowering import LENGTH
from tidegauge.model.language.domains import INT


def sort_of(binder: Formula) -> str:
    name: str = binder.value.value[1]
    return name


class Axioms:
    """What is asserted of binders, which to it are constants. These three are all that is trusted here."""

    def __init__(self) -> None:
        self._numbers = count()
        self.instance = cache(self._instance)
        self.witness = cache(self._witness)
        self.definition = cache(self._definition)
        self.depth: Callable[[Formula], int] = cache(self._depth)
        self.is_costly = cache(self._is_costly)
        self.points = cache(_points)

    def _instance(self, quantifier: Formula, index: Formula) -> Formula:
        """It holds if the quantifier does."""
        return f.implies(f.within(index, *quantifier.args[:2]), f.body_at(quantifier, index))

    def _witness(self, quantifier: Formula) -> Formula:
        """It holds of a new unknown if the quantifier is false."""
        name = "inner" if quantifier.height == 1 and sort_of(quantifier) == "epochs" else "outer"
        cell = Cell((name, next(self._numbers)), "", sort_of(quantifier), self.depth(quantifier) + 1)
        return f.negate(self.instance(quantifier, f.node(CELL, INT, (), cell)))

    def _definition(self, choice: Formula) -> Formula:
        """A finite range has a first index with a property if it has any, and one where a number is largest."""
        low, high, _ = choice.args
        inside, there, sort = f.within(choice, low, high), f.body_at(choice, choice), sort_of(choice)
        if choice.kind is f.BEST:
            is_best = f.for_all(sort, low, high, lambda i: f.at_most(f.body_at(choice, i), there))
            return f.implies(f.less(low, high), f.both(inside, is_best))
        is_first = f.for_all(
            sort, low, high, lambda i: f.implies(f.body_at(choice, i), f.within(choice, low, f.add(i, f.ONE)))
        )
        return f.both(f.either(f.equal(choice, f.add(low, f.MINUS_ONE)), f.both(inside, there)), is_first)

    def _depth(self, formula: Formula) -> int:
        """How many lookups and witnesses lie between a formula and the goal."""
        below = max(map(self.depth, formula.args), default=0)
        if formula.kind is CELL:
            return below + (not formula.free) if formula.args else formula.value.distance or 0
        if formula.kind > ALL and not formula.free:  # steps search the epochs; instances of a lemma scan the log
            return 0 if sort_of(formula) == "epochs" else below + 1
        return below

    def _is_costly(self, premise: Formula) -> bool:
        """At every index it has a fold, or reads at a value that it has read, as the lemma about epoch caches does.
        Each instance then calls for another."""
        parts = [each for each in f.walk([premise]) if each.free]
        indices = f.walk(each.args[0] for each in parts if each.kind is CELL)
        return any(each.kind > ALL for each in parts) or any(each.kind is CELL and each.free for each in indices)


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
    return f.node(CELL, INT, (), Cell(("any", level), "", sort_of(quantifier), 0))


def at_goal(premise: Formula, unknowns: Collection[Formula], level: int = 0) -> Iterator[tuple[Formula, Formula]]:
    """The instances at the indices of the opened goal. Most goals need no others."""
    for each in f.conjuncts(premise):
        if each.kind is ALL and (index := _arbitrary(each, level)) in unknowns:
            yield each, index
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
        self._tables: dict[Cell, dict[int, Formula]] = {}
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
            instances = (self._axioms.instance(formula, index) for _, index in self._candidates(formula))
            result = False if any(self._value(each) is False for each in instances) else None
        elif kind < ALL and args and (a := self._value(args[0])) is not None:
            if kind is NOT:
                result = not a
            elif kind is IF:
                result = self._value(args[1] if a else args[2])
            elif kind is CELL:
                result = self._applied(formula.value, a)
            elif kind is f.NEGATIVE:
                result = -a
            elif (b := self._value(args[1])) is not None:
                result = a < b if kind is LESS else a == b if kind is EQUAL else a + b
        values[formula] = result
        return result

    def _applied(self, cell: Cell, index: int) -> Any:
        if cell not in self._tables:
            reads = (each for each in self._unknowns if each.value == cell)
            self._tables[cell] = {self._value(each.args[0]): each for each in reads}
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
            parts = [axioms.witness(formula)] if kind is ALL else [axioms.definition(formula)] if self._unfolds else []
        elif kind is CELL:
            self._offer_from(formula, distance)
        for part in parts:
            self.justify(part, distance)

    def _offer_from(self, read: Formula, distance: int) -> None:
        cell, depth = read.value, self._axioms.depth
        if read.args:
            self._offer(cell.indexed_by, read.args[0], depth(read.args[0]) + distance)
        if cell.up_to or cell.distance is not None:
            self._offer(cell.up_to, read, distance + (max(1, depth(read)) if cell.distance is None else cell.distance))
        if cell.path[-1] == LENGTH:
            self._offer(cell.up_to, f.add(read, f.MINUS_ONE), distance + 2)

    def _candidates(self, quantifier: Formula, done: Mapping[int, Formula] | None = None) -> list[tuple[int, Formula]]:
        low, high = map(self._value, quantifier.args[:2])
        known = self._indices[sort_of(quantifier)].items() if None not in (low, high) else ()
        return [each for value, each in known if low <= value < high and not (done and value in done)]

    def wanted(self) -> list[tuple[Formula, Formula]]:
        """The instances nearest to the goal that are false in this model, or open in it."""
        by_cost = defaultdict(list)
        for quantifier, (distance, done) in self._active.items():
            for cost, index in self._candidates(quantifier, done):
                breeds = quantifier.height > 1 and index.kind is CELL and index.value.path[0] == "inner"
                price = cost + 2 if breeds else cost
                by_cost[max(price, self._axioms.depth(quantifier)) + distance].append((quantifier, index))
        false: list[tuple[Formula, Formula]] = []
        undecided: dict[int, list[tuple[Formula, Formula]]] = {}
        for cost, pairs in sorted(by_cost.items()):
            if (false and cost > 1) or cost > min(undecided, default=cost) + 1:
                break
            for quantifier, index in pairs:
                if (value := self._value(self._axioms.instance(quantifier, index))) is False:
                    false.append((quantifier, index))
                elif value is None:
                    price = cost + 2 if quantifier.args[2].kind is ALL else cost
                    undecided.setdefault(price, []).append((quantifier, index))
        return false + undecided.get(0 if false else min(undecided, default=0), [])
