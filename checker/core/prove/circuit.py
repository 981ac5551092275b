"""Boolean circuits with structural hashing, and bounded integers over them in the order encoding.

Every SAT proof builds its question here, and `clauses.py` then turns the gates into clauses. A literal is a signed gate
number, as in DIMACS: `-x` is the negation of `x`. Equal gates get the same number, so many claims are `TRUE` before any
solver sees them.

In the order encoding (Tamura et al., "Compiling finite linear CSP into SAT"), a number x in 0..3 is three threshold
literals: x >= 1, x >= 2 and x >= 3. To compare x with a constant then needs no gate, and to add a constant only
relabels the values.

    >>> circuit = Circuit()
    >>> x = circuit.integer(0, 3)
    >>> circuit.equal(circuit.add(x, constant(0)), x) == TRUE
    True
"""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from itertools import compress
from operator import ne, neg
from typing import Final, NamedTuple, TypeAlias

from tidegauge.model.errors import ModelError

Literal: TypeAlias = int
TRUE: Final = 1
FALSE: Final = -1

#: A gate is its kind followed by its arguments. An `INPUT` is free, except that it implies its one argument.
Gate: TypeAlias = tuple[int, ...]
INPUT: Final = 0
AND: Final = 1
IF: Final = 2

#: The encoding takes a literal for each value of a number, and a gate for each pair of values in a sum or product.
MOST_VALUES: Final = 4_096
MOST_PAIRS: Final = 250_000


class TooWide(ModelError):
    """A number has too many values for the order encoding."""


class Integer(NamedTuple):
    """A number in the order encoding.

    `values` are its possible values, ascending. For each, `thresholds` has the literal that says that the number is at
    least that value. So the first threshold is `TRUE`, and each implies the one before it.
    """

    values: tuple[int, ...]
    thresholds: tuple[Literal, ...]

    def at_least(self, value: int) -> Literal:
        index = bisect_left(self.values, value)
        return self.thresholds[index] if index < len(self.values) else FALSE

    def rungs(self) -> Iterator[tuple[int, Literal]]:
        """Yield each value with its threshold, from the lowest value up."""
        return zip(self.values, self.thresholds, strict=True)

    def negated(self) -> Integer:
        """Return minus the number. It is at least -v unless the number reaches the next value above v."""
        values = tuple(-value for value in reversed(self.values))
        # The slice has the thresholds from the highest down, without the first, which is always `TRUE`.
        return Integer(values, (TRUE, *map(neg, self.thresholds[:0:-1])))


def constant(value: int) -> Integer:
    return Integer((value,), (TRUE,))


def zero_or_one(literal: Literal) -> Integer:
    """Return the number that is 1 where the literal holds, and 0 elsewhere."""
    if abs(literal) == TRUE:
        return constant(int(literal == TRUE))
    return Integer((0, 1), (TRUE, literal))


def _make_integer(values: list[int], thresholds: list[Literal]) -> Integer:
    """Make a number without its impossible values. A value is impossible if the next value has the same threshold."""
    next_thresholds = [*thresholds[1:], FALSE]
    is_possible = [*map(ne, thresholds, next_thresholds)]
    return Integer(tuple(compress(values, is_possible)), tuple(compress(thresholds, is_possible)))


class Circuit:
    """Makes literals and integers. `gates[n]` defines the literal `n`."""

    def __init__(self) -> None:
        self.gates: list[Gate] = [(), (AND,)]  # 0 is no literal, and `TRUE` is the empty conjunction
        self._gate_numbers: dict[Gate, Literal] = {}
        self._comparisons: dict[tuple[Integer, Integer], Literal] = {}
        self._equalities: dict[tuple[Integer, Integer], Literal] = {}

    @contextmanager
    def scratch(self) -> Iterator[None]:
        """Discard, at the end of the `with` block, every gate that is made inside it."""
        gate_count = len(self.gates)
        saved_tables = dict(self._gate_numbers), dict(self._comparisons), dict(self._equalities)
        try:
            yield
        finally:
            del self.gates[gate_count:]
            self._gate_numbers, self._comparisons, self._equalities = saved_tables

    def variable(self, implying: Literal = TRUE) -> Literal:
        """Return a new free literal, which can be true only where `implying` is."""
        self.gates.append((INPUT, implying))
        return len(self.gates) - 1

    def _intern_gate(self, gate: Gate) -> Literal:
        """Return the literal of a gate, which is added unless the circuit has it already."""
        number = self._gate_numbers.get(gate)
        if number is None:
            number = self._gate_numbers[gate] = len(self.gates)
            self.gates.append(gate)
        return number

    def both(self, left: Literal, right: Literal) -> Literal:
        """Return the literal of `left AND right`."""
        if left in (TRUE, right):
            return right
        if right == TRUE:
            return left
        if left in (FALSE, -right) or right == FALSE:
            return FALSE
        return self._intern_gate((AND, left, right) if left < right else (AND, right, left))

    def all_of(self, literals: Iterable[Literal]) -> Literal:
        parts = {TRUE, *literals}
        if not parts.isdisjoint(map(neg, parts)):  # a literal and its negation, which includes `FALSE`
            return FALSE
        parts.remove(TRUE)
        if len(parts) < 2:
            return parts.pop() if parts else TRUE
        return self._intern_gate((AND, *sorted(parts)))

    def any_of(self, literals: Iterable[Literal]) -> Literal:
        return -self.all_of(map(neg, literals))

    def implies(self, premise: Literal, conclusion: Literal) -> Literal:
        return -self.both(premise, -conclusion)

    def iff(self, left: Literal, right: Literal) -> Literal:
        return self.both(self.implies(left, right), self.implies(right, left))

    def where(self, condition: Literal, then: Literal, otherwise: Literal) -> Literal:
        """Return the literal of an if-then-else.

        The gate's condition and first branch are made positive, so that equal choices share a gate. A choice with a
        branch that is constant, or is the condition, needs only an AND.
        """
        if condition < 0:
            condition = -condition
            then, otherwise = otherwise, then
        if condition == TRUE or then == otherwise:
            return then
        if then in (TRUE, condition):
            return -self.both(-condition, -otherwise)
        if then in (FALSE, -condition):
            return self.both(-condition, otherwise)
        if otherwise in (TRUE, -condition):
            return -self.both(condition, -then)
        if otherwise in (FALSE, condition):
            return self.both(condition, then)
        if then < 0:
            return -self._intern_gate((IF, condition, -then, -otherwise))
        return self._intern_gate((IF, condition, then, otherwise))

    def conjuncts(self, literal: Literal) -> list[Literal]:
        """Split a literal into its conjuncts, none of which is a conjunction itself."""
        parts = []
        seen = set()
        stack = [literal]
        while stack:
            part = stack.pop()
            if part not in seen:
                seen.add(part)
                if part > 0 and self.gates[part][0] == AND:
                    stack.extend(self.gates[part][1:])
                else:
                    parts.append(part)
        return sorted(parts, key=abs)

    # Integers

    def integer(self, low: int, high: int, name: str = "a number") -> Integer:
        """Return a new free number in `low..high`. Raises `TooWide`."""
        if high - low >= MOST_VALUES:
            message = f"{name} has {high - low + 1:,} values, and a proof can encode at most {MOST_VALUES:,}"
            raise TooWide(message, instead="Use a smaller range")
        thresholds = [TRUE]
        # Each threshold implies the one before it, so every assignment is a number.
        for _ in range(low, high):
            thresholds.append(self.variable(thresholds[-1]))
        return Integer(tuple(range(low, high + 1)), tuple(thresholds))

    def at_most(self, left: Integer, right: Integer) -> Literal:
        """Return the literal of `left <= right`: every value that `left` reaches, `right` reaches too."""
        if len(left.values) == 1:
            return right.at_least(left.values[0])
        if len(right.values) == 1:
            return -left.at_least(right.values[0] + 1)
        comparison = self._comparisons.get((left, right))
        if comparison is None:
            comparison = self.all_of(
                [-self.both(threshold, -right.at_least(value)) for value, threshold in left.rungs()]
            )
            self._comparisons[left, right] = comparison
        return comparison

    def equal(self, left: Integer, right: Integer) -> Literal:
        """Return the literal of `left == right`. If `renamed` has recorded a literal for this pair, reuse that."""
        return self._equalities.get((left, right)) or self.both(self.at_most(left, right), self.at_most(right, left))

    def within(self, number: Integer, low: int, high: int) -> Literal:
        """Return the literal of `low <= number <= high`."""
        return self.both(number.at_least(low), -number.at_least(high + 1))

    def choose(self, condition: Literal, then: Integer, otherwise: Integer) -> Integer:
        """Return the number that is `then` where the condition holds, and `otherwise` elsewhere."""
        if condition == TRUE or then == otherwise:
            return then
        if condition == FALSE:
            return otherwise
        values = sorted({*then.values, *otherwise.values})
        return _make_integer(values, [self.where(condition, then.at_least(v), otherwise.at_least(v)) for v in values])

    def maximum(self, left: Integer, right: Integer) -> Integer:
        """Return the larger of two numbers: it is below a value if both are.

        This needs no comparison. The conjunctions are flattened, so the maximum of several numbers has the same gates
        in whatever order they are taken.
        """
        lowest = max(left.values[0], right.values[0])
        values = sorted(value for value in {*left.values, *right.values} if value >= lowest)
        below_conditions = (
            self.conjuncts(-left.at_least(value)) + self.conjuncts(-right.at_least(value)) for value in values
        )
        return _make_integer(values, [-self.all_of(conditions) for conditions in below_conditions])

    def add(self, left: Integer, right: Integer) -> Integer:
        """Return the sum. Raises `TooWide`.

        It reaches a total if, for some value `a`, `left` reaches `a` and `right` reaches the rest.
        """
        # The gates go by the values of `left`, so make that the number with fewer values.
        if len(left.values) > len(right.values):
            left, right = right, left
        # Adding a constant only relabels the values.
        if len(left.values) == 1:
            return Integer(tuple(value + left.values[0] for value in right.values), right.thresholds)
        _require_few_pairs(len(left.values) * len(right.values))
        sums = sorted({a + b for a in left.values for b in right.values})
        _require_few_pairs(len(left.values) * len(sums))
        cases_by_total = (
            [self.both(threshold, right.at_least(total - a)) for a, threshold in left.rungs()] for total in sums
        )
        return _make_integer(sums, [self.any_of(cases) for cases in cases_by_total])

    def multiply(self, left: Integer, right: Integer) -> Integer:
        """Return the product, with a case for each pair of values. Raises `TooWide`."""
        _require_few_pairs(len(left.values) * len(right.values))
        cases_by_product: dict[int, list[Literal]] = {}
        for a in left.values:
            for b in right.values:
                cases_by_product.setdefault(a * b, []).append(
                    self.both(self.within(left, a, a), self.within(right, b, b))
                )
        return self._integer_from_cases({product: self.any_of(cases) for product, cases in cases_by_product.items()})

    def renamed(self, number: Integer, image: Mapping[int, int]) -> Integer:
        """Return the number after a one-to-one change of its values."""
        cases = {image[value]: self.equal(number, constant(value)) for value in number.values}
        renamed_number = self._integer_from_cases(cases)
        for value, case in cases.items():  # so that symmetric conditions become the same gates
            self._equalities.setdefault((renamed_number, constant(value)), case)
        return renamed_number

    def _integer_from_cases(self, cases: Mapping[int, Literal]) -> Integer:
        """Return the number that has each value where its case holds. Exactly one case must hold."""
        values = sorted(cases)
        # From the top down: the number reaches a value if it reaches the next, or has this one.
        descending_thresholds = [FALSE]
        for value in reversed(values[1:]):
            descending_thresholds.append(self.any_of((descending_thresholds[-1], cases[value])))
        return _make_integer(values, [TRUE, *reversed(descending_thresholds[1:])])


def _require_few_pairs(pairs: int) -> None:
    """Raise `TooWide` if an operation would need a gate for too many pairs of values."""
    if pairs > MOST_PAIRS:
        message = f"a sum or product has {pairs:,} cases, and a proof can encode at most {MOST_PAIRS:,}"
        raise TooWide(message, instead="Use smaller ranges")
