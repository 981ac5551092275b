"""Reduces an invariant of a step, such as `after.epoch >= before.epoch`, to an invariant of one state.

Searches and provers know only conditions on one state. So `staging` gives them the lookahead "no step from this state
violates the invariant". It is built by substituting each step's updates for the cells (the scalars) of `after`.
Whatever preserves the verdict of a state invariant then preserves this verdict too. A counterexample is a trace to a
state where the lookahead is false, followed by the violating step.

The functions for substitution at the end are also used by the checker.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from functools import cache
from typing import assert_never

from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL, INT
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.parts import Cell, Predicate, State, Step


@dataclass(frozen=True, slots=True)
class StepInvariant(Predicate):
    """An invariant of two consecutive states. The inherited `formula` is its lookahead.

    `relation` is the invariant as written. With n `cells`, it reads the state before as cells 0 to n - 1, and the state
    after as cells n to 2n - 1.
    """

    relation: Formula
    cells: tuple[Cell, ...] = field(compare=False, repr=False)

    def over(self, steps: tuple[Step, ...]) -> StepInvariant:
        """Return a copy whose lookahead covers these steps."""
        no_step_violates = ex.conjunction(map(ex.negate, map(self.violations(), steps)))
        # `Shape.STEPS` tells reports not to list the cells that the formula reads, which are nearly all.
        return replace(self, formula=Formula(Shape.STEPS, no_step_violates, place=self.place))

    def violation(self, step: Step) -> Expr:
        """Return the condition that the step violates the invariant. Leaving a domain is a model error instead."""
        return self.violations()(step)

    def violations(self) -> Callable[[Step], Expr]:
        """Return a cached form of `violation`. Steps that update the relation's cells alike share the substitution."""
        cell_count = len(self.cells)
        read_after = [cell for cell in ex.cells_read(self.relation.expr) if cell >= cell_count]
        unchanged = {cell: self.cells[cell - cell_count].read() for cell in read_after}

        @cache
        def holds(*values: Expr) -> Expr:
            return substitute_cells(self.relation.expr, dict(zip(read_after, values, strict=True)))

        def violation(step: Step) -> Expr:
            after = unchanged | {cell_count + update.cell: update.value for update in step.updates}
            is_broken = ex.negate(holds(*(after[cell] for cell in read_after)))
            return ex.conjunction((is_broken, step.enabled, *self._list_range_conditions(step)))

        return violation

    def pair(self, before: State, after: State) -> State:
        """Join two states as `relation` reads them. Cells that were added later, such as a mutant's, are left out."""
        return (*before[: len(self.cells)], *after[: len(self.cells)])

    def _list_range_conditions(self, step: Step) -> Iterator[Expr]:
        """Yield the conditions under which all of the step's new values lie in their domains."""
        for update in step.updates:
            # Interval analysis has already shown that a `proved` value is in its domain. Later cells are the checker's.
            if update.proved or update.cell >= len(self.cells):
                continue
            value = update.value
            domain = self.cells[update.cell].domain
            if value.sort == INT:
                yield from (ex.at_most(ex.constant(domain.low), value), ex.at_most(value, ex.constant(domain.high)))
            elif value.sort != BOOL:
                # Named members have no order, so each invalid code is excluded by itself.
                invalid_codes = (code for code in range(value.low, value.high + 1) if code not in domain.codes())
                yield from (ex.negate(ex.equal(value, ex.constant(code, value.sort))) for code in invalid_codes)


def over_steps(invariants: tuple[Predicate, ...], steps: tuple[Step, ...]) -> tuple[Predicate, ...]:
    """Recompute the lookaheads for a protocol whose steps have been replaced."""
    return tuple(
        invariant.over(steps) if isinstance(invariant, StepInvariant) else invariant for invariant in invariants
    )


def substitute_cells(root: Expr, values: Mapping[int, Expr]) -> Expr:
    return substitute_in_all([root], values)[root]


def substitute_in_all(roots: Iterable[Expr], values: Mapping[int, Expr], is_tight: bool = False) -> dict[Expr, Expr]:
    """Replace reads of cells by `values`, and map every node below the roots to its rewritten form.

    With `is_tight`, a minimum or maximum keeps its narrow range. That is not the default, as it would change content
    hashes.
    """
    rewritten: dict[Expr, Expr] = {}
    for node in ex.walk(roots):
        args = tuple(rewritten[arg] for arg in node.args)
        if node.op is Op.READ:
            rewritten[node] = values.get(node.value, node)
        elif args == node.args:
            rewritten[node] = node
        elif is_tight and node.op is Op.IF and node.sort == INT:
            # A minimum or maximum of a and b is stored as IF(test, b, a). Equal expressions are the same object, so
            # building it again from its branches tells whether the node is one.
            constructors = [
                construct
                for construct in (ex.minimum_of, ex.maximum_of)
                if construct(node.args[2], node.args[1]) is node
            ]
            rewritten[node] = constructors[0](args[2], args[1]) if constructors else rebuild_node(node, args)
        else:
            rewritten[node] = rebuild_node(node, args)
    return rewritten


def rebuild_node(node: Expr, args: tuple[Expr, ...]) -> Expr:
    """Apply a node's operation to new operands, through the constructors that simplify."""
    match node.op:
        case Op.CONSTANT | Op.READ:
            return node
        case Op.NOT:
            return ex.negate(*args)
        case Op.AND:
            return ex.conjunction(args)
        case Op.OR:
            return ex.disjunction(args)
        case Op.EQUAL:
            return ex.equal(*args)
        case Op.LESS:
            return ex.less(*args)
        case Op.ADD:
            return ex.add(*args)
        case Op.SUBTRACT:
            return ex.subtract(*args)
        case Op.MULTIPLY:
            return ex.multiply(*args)
        case Op.IF:
            return ex.choose(*args)
        case _:
            assert_never(node.op)
