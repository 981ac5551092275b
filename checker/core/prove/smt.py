"""Encodes a protocol's expressions as z3 formulas over bit-vectors, and proves claims about them.

The proof of symmetry uses this where numbers are too wide for a SAT circuit, or SAT leaves it undecided. Every cell
(scalar state variable) is one z3 variable: a Bool, or a signed bit-vector. All bit-vectors of a protocol have one
width, wide enough for the range of every expression, so that nothing wraps. Domains become side conditions.

A question is about every type-correct state: each cell is within its domain and, if the caller asks, sequences are in
normal form (slots beyond the length hold the lowest value). These states include the reachable states, so a proof
covers those too. A refuting state, on the other hand, need not be reachable.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any, TypeAlias, assert_never

import z3

from tidegauge.checker.base.limits import seconds_left, want_time
from tidegauge.checker.core.prove.answers import BUDGET_SPENT, Answer, Proved, Refuted, Unknown
from tidegauge.checker.core.prove.normal_form import SequencePlace, sequence_places
from tidegauge.model.errors import InternalError
from tidegauge.model.language.domains import BOOL, INT, Scalar
from tidegauge.model.language.expr import Expr, Op, walk
from tidegauge.model.language.protocol import Permutation, Protocol, State, Step

#: A z3 term. z3 ships no types; terms are made and combined in this file only, and passed around by others.
Term: TypeAlias = Any


_NO_TIMEOUT = 2**32 - 1  # milliseconds


class Terms:
    """Makes the z3 terms of one protocol. `further` are expressions outside the protocol that the width must also
    fit.
    """

    def __init__(self, protocol: Protocol, further: Iterable[Expr] = ()) -> None:
        self.protocol = protocol
        # The cells that are slots of sequences
        self.places = tuple(sequence_places(protocol))
        # With its own context, z3 is not influenced by what was asked elsewhere in the process.
        self.context = z3.Context()
        self.width = bit_width(protocol, further)
        self.true = z3.BoolVal(True, self.context)
        self.false = z3.BoolVal(False, self.context)

    def constant(self, value: int, sort: str) -> Term:
        if sort == BOOL:
            return self.true if value else self.false
        return z3.BitVecVal(value, self.width, self.context)

    def variable(self, name: str, domain: Scalar) -> Term:
        if domain.low == domain.high:
            return self.constant(domain.low, domain.sort)
        if domain.sort == BOOL:
            return z3.Bool(name, self.context)
        return z3.BitVec(name, self.width, self.context)

    def arbitrary(self) -> SymbolicState:
        """Return a state whose cells are unconstrained variables."""
        cells = self.protocol.cells
        return SymbolicState(self, tuple(self.variable(f"{cell.number}:{cell.path}", cell.domain) for cell in cells))

    def concrete(self, state: State) -> SymbolicState:
        """Return a state whose cells are these constants."""
        cells = zip(self.protocol.cells, state, strict=True)
        return SymbolicState(self, tuple(self.constant(value, cell.domain.sort) for cell, value in cells))

    def within(self, domain: Scalar, value: Term) -> Term:
        """Return the claim that a value lies in a domain."""
        if domain.sort == BOOL:
            return self.true
        return self.all_of((self.constant(domain.low, INT) <= value, value <= self.constant(domain.high, INT)))

    def renamed(self, permutation: Permutation, domain: Scalar, value: Term) -> Term:
        """Return what a value of `domain` becomes under the permutation. Values outside the domain stay as they are."""
        # Only values of the permuted type, such as replicas, change. Another range may be too large to go through.
        if domain.sort != permutation.scalarset:
            return value
        renamed_value = value
        for code in domain.codes():
            image = permutation.code(domain, code)
            if image != code:
                has_code = value == self.constant(code, domain.sort)
                renamed_value = z3.If(has_code, self.constant(image, domain.sort), renamed_value)
        return renamed_value

    def all_of(self, terms: Iterable[Term]) -> Term:
        return self._join_terms(z3.Z3_mk_and, terms, self.true)

    def any_of(self, terms: Iterable[Term]) -> Term:
        return self._join_terms(z3.Z3_mk_or, terms, self.false)

    def _join_terms(self, connective: Any, terms: Iterable[Term], neutral: Term) -> Term:
        """Join terms with z3's AND or OR. `neutral` is the constant that changes nothing, and is left out."""
        parts = [term for term in terms if not _are_identical(term, neutral)]
        if len(parts) > 1:
            return self._apply_connective(connective, parts)
        return parts[0] if parts else neutral

    def _apply_connective(self, connective: Any, parts: Sequence[Term]) -> Term:
        """Do what `z3.And` or `z3.Or` does, without their slow check whether a part needs converting."""
        asts = (z3.Ast * len(parts))(*(part.as_ast() for part in parts))
        return z3.BoolRef(connective(self.context.ref(), len(parts), asts), self.context)

    def negated(self, term: Term) -> Term:
        return z3.Not(term)

    def same(self, left: Term, right: Term) -> Term:
        return self.true if _are_identical(left, right) else left == right

    def implies(self, premise: Term, conclusion: Term) -> Term:
        return self.true if _are_identical(conclusion, self.true) else z3.Implies(premise, conclusion)

    def lowered(self, expr: Expr, cells: tuple[Term, ...], memo: dict[Expr, Term]) -> Term:
        """Return the term for `expr` in a state whose cells have the given values."""
        term = memo.get(expr)
        if term is None:
            term = memo[expr] = self._encode_operation(expr, cells, memo)
        return term

    def _encode_operation(self, expr: Expr, cells: tuple[Term, ...], memo: dict[Expr, Term]) -> Term:
        if expr.sort != BOOL and not self._fits_width(expr):
            raise InternalError(f"{expr} needs more than {self.width} bits", instead="Name it when making the terms")
        args = [self.lowered(arg, cells, memo) for arg in expr.args]
        match expr.op:
            case Op.CONSTANT:
                return self.constant(expr.value, expr.sort)
            case Op.READ:
                # The `value` of a read is the number of its cell.
                return cells[expr.value]
            case Op.NOT:
                return z3.Not(args[0])
            case Op.AND:
                return self._apply_connective(z3.Z3_mk_and, args)
            case Op.OR:
                return self._apply_connective(z3.Z3_mk_or, args)
            case Op.EQUAL:
                return args[0] == args[1]
            case Op.LESS:
                return args[0] < args[1]
            case Op.ADD:
                return args[0] + args[1]
            case Op.SUBTRACT:
                return args[0] - args[1]
            case Op.MULTIPLY:
                return args[0] * args[1]
            case Op.IF:
                return z3.If(args[0], args[1], args[2])
            case _:
                assert_never(expr.op)

    def _fits_width(self, expr: Expr) -> bool:
        """Whether every value of the expression fits the signed bit-vectors, so that nothing wraps."""
        half = 1 << (self.width - 1)
        return -half <= expr.low and expr.high < half


def _are_identical(first: Term, second: Term) -> bool:
    """Whether two terms of one context are the same: z3 has each term once, so they have the same address."""
    return bool(first.ast.value == second.ast.value)


class SymbolicState:
    """A state whose cells are terms."""

    def __init__(self, terms: Terms, cells: tuple[Term, ...]) -> None:
        self.terms = terms
        self.cells = cells
        self._memo: dict[Expr, Term] = {}

    def value(self, expr: Expr) -> Term:
        return self.terms.lowered(expr, self.cells, self._memo)

    def holds(self, condition: Expr) -> Term:
        return self.value(condition)

    def enabled(self, step: Step) -> Term:
        return self.terms.all_of(self.value(condition.expr) for condition in step.guard)

    def updates(self, step: Step) -> dict[int, Term]:
        """Return the new values of the cells that the step writes, if it is enabled."""
        return {update.cell: self.value(update.value) for update in step.updates}

    def with_cells(self, changed: Mapping[int, Term]) -> SymbolicState:
        """Return the state in which some cells have new values."""
        return SymbolicState(self.terms, tuple(changed.get(number, old) for number, old in enumerate(self.cells)))

    def permuted(self, permutation: Permutation) -> SymbolicState:
        """Return the state with the members of a scalarset renamed, as `Protocol.permuted` does for concrete states."""
        protocol = self.terms.protocol
        image = list(self.cells)
        # If A and B are swapped, `leader_of[A] = B` becomes `leader_of[B] = A`. `moved_cells` has each cell's image.
        for cell, target in zip(protocol.cells, protocol.moved_cells(permutation), strict=True):
            image[target] = self.terms.renamed(permutation, cell.domain, self.cells[cell.number])
        return SymbolicState(self.terms, tuple(image))

    def in_domains(self, changed: Collection[int] | None = None) -> Term:
        """Return the claim that every cell is within its domain, or only every cell among the `changed`."""
        cells = zip(self.terms.protocol.cells, self.cells, strict=True)
        checked_values = ((cell.domain, value) for cell, value in cells if changed is None or cell.number in changed)
        return self.terms.all_of(self.terms.within(domain, value) for domain, value in checked_values)

    def in_normal_form(self, changed: Collection[int] | None = None) -> Term:
        """Return the claim that every slot of a sequence beyond its length holds the lowest value.

        With `changed`, it is only about the slots whose value or whose sequence's length is among those cells.
        """
        return self.terms.all_of(
            self._in_use_or_lowest(slot)
            for slot in self.terms.places
            if changed is None or slot.cell in changed or slot.length in changed
        )

    def _in_use_or_lowest(self, slot: SequencePlace) -> Term:
        terms = self.terms
        domain = terms.protocol.cells[slot.cell].domain
        # `slot.length` is the number of the cell that holds the sequence's length.
        in_use = terms.constant(slot.index, INT) < self.cells[slot.length]
        return terms.any_of((in_use, terms.same(self.cells[slot.cell], terms.constant(domain.low, domain.sort))))


class Solver:
    """Proves claims about every state that `assuming` admits.

    `budget` is how much work all questions together may cost, in z3's resource units: the same on every machine, unlike
    seconds. It must be at least 1. When it is spent, every answer is `Unknown`.
    """

    def __init__(self, state: SymbolicState, assuming: Term, budget: int) -> None:
        self._state = state
        self._solver = z3.SolverFor("QF_BV", ctx=state.terms.context)
        self._solver.add(assuming)
        self._remaining_budget = budget

    def prove(self, claim: Term) -> Answer:
        """Whether the claim holds in every such state."""
        if self._remaining_budget < 1:
            return Unknown(BUDGET_SPENT)
        self._solver.push()
        self._solver.add(z3.Not(claim))
        try:
            return self._to_answer(self._check())
        finally:
            self._solver.pop()

    def _check(self) -> Any:
        """Run z3 within what is left of the budget and the time limit, and subtract what it has spent."""
        self._solver.set("rlimit", self._remaining_budget)
        self._solver.set("ctrl_c", False)  # z3 would swallow it. Python gets it after the call, which `rlimit` bounds
        remaining_seconds = seconds_left()
        self._solver.set(
            "timeout", _NO_TIMEOUT if remaining_seconds is None else max(1, round(remaining_seconds * 1000))
        )
        spent_before = self._units_spent()
        result = self._solver.check()
        self._remaining_budget -= self._units_spent() - spent_before
        return result

    def _to_answer(self, result: Any) -> Answer:
        """Turn z3's result into an answer. If the time limit has ended the question, raise instead."""
        if result == z3.unsat:
            return Proved()
        if result == z3.sat:
            return Refuted(self._read_state(self._solver.model()))
        want_time()  # raises at a limit of the check, or after Ctrl-C
        if self._remaining_budget < 1:  # z3's own words for this vary with the place where it notices
            return Unknown(BUDGET_SPENT)
        return Unknown(self._solver.reason_unknown())

    def _read_state(self, model: Any) -> State:
        values = (model.eval(cell, model_completion=True) for cell in self._state.cells)
        return tuple(value.as_signed_long() if z3.is_bv(value) else int(z3.is_true(value)) for value in values)

    def _units_spent(self) -> int:
        # z3 counts for the whole context; the figure is missing until something has been counted.
        statistics = self._solver.statistics()
        return next((int(value) for name, value in statistics if name == "rlimit count"), 0)


def bit_width(protocol: Protocol, further: Iterable[Expr] = ()) -> int:
    """Return how many bits a signed number needs to hold every value of every cell and expression."""
    ranges = [(cell.domain.low, cell.domain.high) for cell in protocol.cells]
    # Each expression knows the least and the greatest value that it can have.
    ranges += [(node.low, node.high) for node in walk((*protocol.expressions(), *further))]
    # In two's complement, a negative number needs as many bits as its complement. One more is for the sign.
    largest = max(~limit if limit < 0 else limit for limits in ranges for limit in limits)
    return largest.bit_length() + 1
