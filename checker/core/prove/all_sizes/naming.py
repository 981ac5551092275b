"""Splits a lemma or invariant about any number of replicas into cases, by which of its replicas are equal.

A solver does better with a few named replicas than with "for every replica". So numbered unknowns, Skolem constants,
replace the quantified replicas. They differ from each other, and no more is assumed of them: not their order, not that
they are in the cluster, and no symmetry.

Suppose that replica 0 takes a step, and the claim is `forall r: P(r)`. `parameterized_goals.py` uses it in two ways:

- After the step, it must be proved. `goal_cases` gives P(0) and P(1), where the new constant 1 stands for any other
  replica. Soundness depends on these cases covering the whole claim.
- Before the step, it may be assumed. To find the assumptions that matter, a SAT solver first proves the goal P(1) in a
  small cluster, say of replicas 0, 1 and 2. `premise_cases` offers it P(0), P(1) and P(2). The real proof, by z3, has
  no constant 2. So if SAT needs P(2), z3 is given `forall r: P(r)` instead.

Formulas have no node for an implication: `a implies b` is stored as `not (a and not b)`.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cache
from itertools import product
from typing import NamedTuple

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import ALL, Formula
from tidegauge.model.language.symbolic.terms import REPLICAS_BOUND

#: For each replica of a case, the number of its constant. (0, 0, 1) says that only the first two are equal.
SkolemNumbers = tuple[int, ...]


class PrenexPart(NamedTuple):
    """A part of a claim, which says that `body` holds for all integer values of the `variables`.

    Each variable comes with its low and high limit, outside which the body is trivially true.
    """

    variables: tuple[tuple[Formula, Formula, Formula], ...]
    body: Formula


def equality_patterns(replicas: int, skolem_count: int) -> Iterator[SkolemNumbers]:
    """Yield each way to give this many replicas Skolem constants, when `skolem_count` constants are in use already.

    Each replica gets a constant that is in use, or the next new constant. That covers every way in which replicas may
    be equal.

        >>> list(equality_patterns(2, 0))
        [(0, 0), (0, 1)]
    """
    if replicas == 0:
        yield ()
        return
    for number in range(skolem_count + 1):
        for rest in equality_patterns(replicas - 1, max(skolem_count, number + 1)):
            yield number, *rest


def _to_prenex_parts(claim: Formula, guard: Formula = f.TRUE) -> Iterator[PrenexPart]:
    """Yield parts that together say that the guard implies the claim.

    Quantifiers over replicas become the variables of a part, and so move out past the other quantifiers.
    """
    for conjunct in f.conjuncts(claim):
        if conjunct.kind is ALL:
            yield from _quantified_parts(conjunct, guard)
            continue
        # In `x != y implies rest`, the inequality joins the guard, so that the quantifiers in `rest` are reached.
        cases = f.conjuncts(f.negate(conjunct))
        inequalities = [case for case in cases if _is_replica_inequality(case)]
        if inequalities:
            rest = f.negate(f.and_(*(case for case in cases if case not in inequalities)))
            yield from _to_prenex_parts(rest, f.and_(guard, *inequalities))
        else:
            yield PrenexPart((), f.implies(guard, conjunct))


def _quantified_parts(quantifier: Formula, guard: Formula) -> Iterator[PrenexPart]:
    """Yield a quantifier's parts. If it is over replicas it becomes their variable, and else it stays in the body."""
    low, high, _ = quantifier.args
    index = f.fresh_variable(f.bound_name_of(quantifier))
    body = f.body_at(quantifier, index)
    # A quantifier whose limits depend on an outer variable must stay inside that variable's quantifier.
    can_move_out = f.bound_name_of(quantifier) == REPLICAS_BOUND and not (low.free or high.free)
    if can_move_out:
        for part in _to_prenex_parts(body, f.and_(guard, f.within(index, low, high))):
            yield PrenexPart(((index, low, high), *part.variables), part.body)
    else:
        for part in _to_prenex_parts(body, guard):
            yield PrenexPart(part.variables, f.bind(ALL, index, low, high, part.body))


def _is_replica_inequality(test: Formula) -> bool:
    """Whether the test is `x != y`, for two variables that range over replicas."""
    if test.kind is not f.NOT or test.args[0].kind is not f.EQUAL:
        return False
    # A variable's `value` is its number and the name of the bound that it ranges up to.
    return all(operand.kind is f.VARIABLE and operand.value[1] == REPLICAS_BOUND for operand in test.args[0].args)


def _instantiate_part(part: PrenexPart, numbers: Sequence[int | None]) -> tuple[Formula, ...]:
    """Return a part's conjuncts with these Skolem constants for its variables. None leaves a variable quantified."""
    body = part.body
    assignments = [*zip(part.variables, numbers, strict=True)]
    for (variable, _, _), number in assignments:
        if number is not None:
            body = f.substitute(body, variable, f.skolem_replica(number))
    # Quantify the innermost variable first, which restores the original nesting.
    for (variable, low, high), number in reversed(assignments):
        if number is None:
            body = f.bind(ALL, variable, low, high, body)
    return f.conjuncts(body)


class CaseSplitter:
    """Splits claims into cases. It remembers its results, which all steps share."""

    def __init__(self) -> None:
        self._parts = cache(lambda conjunct: [*_to_prenex_parts(conjunct)])
        self._instantiate = cache(_instantiate_part)
        self.goal_cases = cache(self._goal_cases)
        self.premise_cases = cache(self._premise_cases)

    def _parts_of(self, claim: Formula) -> Iterator[PrenexPart]:
        for conjunct in f.conjuncts(claim):
            yield from self._parts(conjunct)

    def _goal_cases(self, claim: Formula, skolem_count: int) -> dict[Formula, SkolemNumbers]:
        """Return the cases of a claim that is to be proved, each with the numbers of its Skolem constants.

        The cases imply the claim, if they hold for all values of the constants after the first `skolem_count`.
        """
        cases: dict[Formula, SkolemNumbers] = {}
        for part in self._parts_of(claim):
            for numbers in equality_patterns(len(part.variables), skolem_count):
                cases |= dict.fromkeys(self._instantiate(part, numbers), numbers)
        return cases

    def _premise_cases(self, claim: Formula, skolem_count: int, replicas: int) -> dict[Formula, tuple[Formula, ...]]:
        """Map each premise that SAT may choose to the formulas that z3 then gets.

        SAT's cluster has this many `replicas`, of which z3 knows only the first `skolem_count`.
        """
        cases: dict[Formula, tuple[Formula, ...]] = {}
        for part in self._parts_of(claim):
            # Unlike a goal, a premise may be needed for any replicas, so every combination is listed.
            for numbers in product(range(replicas), repeat=len(part.variables)):
                known_numbers = tuple(number if number < skolem_count else None for number in numbers)
                for case in self._instantiate(part, numbers):
                    for_z3 = (case,) if known_numbers == numbers else self._instantiate(part, known_numbers)
                    # Two combinations may give the same case. Either mapping is sound, as both follow from the claim.
                    cases.setdefault(case, for_z3)
        return cases
