"""Invariants of a step, which compare the states before and after it.

Searches and provers know only conditions on one state. So a step invariant reaches them as its *lookahead*: "no step
from this state violates it". Whatever preserves the verdict of a state invariant then preserves this one, and a
counterexample is a trace to a state where the lookahead is false, followed by the violating step.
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
    """`relation` reads the state before a step as its `cells`, and the state after it as the same number of further
    ones. `formula` is the lookahead."""

    relation: Formula
    cells: tuple[Cell, ...] = field(compare=False, repr=False)

    def over(self, steps: tuple[Step, ...]) -> StepInvariant:
        """With the lookahead of these steps."""
        kept = ex.conjunction(map(ex.negate, map(self.violations(), steps)))
        return replace(self, formula=Formula(Shape.STEPS, kept, place=self.place))

    def violation(self, step: Step) -> Expr:
        """The states from which the step violates it. A step that leaves a domain is a model error instead."""
        return self.violations()(step)

    def violations(self) -> Callable[[Step], Expr]:
        """Give `violation` as a function for many steps. Those that set alike what `relation` reads share the work."""
        count = len(self.cells)
        read_after = [at for at in ex.cells_read(self.relation.expr) if at >= count]
        unchanged = {at: self.cells[at - count].read() for at in read_after}

        @cache
        def holds(*values: Expr) -> Expr:
            return substituted(self.relation.expr, dict(zip(read_after, values, strict=True)))

        def violation(step: Step) -> Expr:
            after = unchanged | {count + update.cell: update.value for update in step.updates}
            is_broken = ex.negate(holds(*(after[at] for at in read_after)))
            return ex.conjunction((is_broken, step.enabled, *self._in_domains(step)))

        return violation

    def pair(self, before: State, after: State) -> State:
        """The two states as `relation` reads them. Cells that were added later, such as a mutant's, are left out."""
        return (*before[: len(self.cells)], *after[: len(self.cells)])

    def _in_domains(self, step: Step) -> Iterator[Expr]:
        for update in step.updates:
            if update.proved:
                continue
            value = update.value
            domain = self.cells[update.cell].domain
            if value.sort == INT:
                yield from (ex.at_most(ex.constant(domain.low), value), ex.at_most(value, ex.constant(domain.high)))
            elif value.sort != BOOL:
                outside = (code for code in range(value.low, value.high + 1) if code not in domain.codes())
                yield from (ex.negate(ex.equal(value, ex.constant(code, value.sort))) for code in outside)


def over_steps(invariants: tuple[Predicate, ...], steps: tuple[Step, ...]) -> tuple[Predicate, ...]:
    """The invariants for a protocol whose steps have been replaced."""
    return tuple(each.over(steps) if isinstance(each, StepInvariant) else each for each in invariants)


def substituted(root: Expr, values: Mapping[int, Expr]) -> Expr:
    return substitution([root], values)[root]


def substitution(roots: Iterable[Expr], values: Mapping[int, Expr], is_tight: bool = False) -> dict[Expr, Expr]:
    """With `is_tight`, a minimum or maximum keeps its tight range. As the default, that would change hashes."""
    made: dict[Expr, Expr] = {}
    for node in ex.walk(roots):
        args = tuple(made[arg] for arg in node.args)
        if node.op is Op.READ:
            made[node] = values.get(node.value, node)
        elif args == node.args:
            made[node] = node
        elif is_tight and node.op is Op.IF and node.sort == INT:
            same = [each for each in (ex.minimum_of, ex.maximum_of) if each(node.args[2], node.args[1]) is node]
            made[node] = same[0](args[2], args[1]) if same else rebuilt(node, args)
        else:
            made[node] = rebuilt(node, args)
    return made


def rebuilt(node: Expr, args: tuple[Expr, ...]) -> Expr:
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
