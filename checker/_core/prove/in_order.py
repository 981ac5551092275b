"""The type-correct states in the order encoding, and z3's SAT core to decide claims about them."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property
from typing import Any

import z3

from tidegauge.checker._core.prove.answers import BUDGET_SPENT, Answer, Proved, Unknown
from tidegauge.checker._core.prove.circuit import TRUE, Literal
from tidegauge.checker._core.prove.clauses import Clauses
from tidegauge.checker._core.prove.order_terms import OrderTerms
from tidegauge.checker._core.prove.smt import Solver, Term
from tidegauge.checker._core.prove.symbolic import Symbolic
from tidegauge.checker._core.prove.type_correct import TypeCorrect
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import State


class InOrderEncoding(TypeCorrect):
    """The same states in the order encoding. Raises `TooWide`."""

    _context = cached_property(lambda _: z3.Context())  # making one takes as long as a small proof

    def _arbitrary(self, _further: Iterable[Expr], /) -> Any:
        return OrderTerms(self.protocol).arbitrary()

    def _solver(self, assuming: Term, budget: int) -> Solver:
        return _ClauseSolver(self.state.symbolic, assuming, budget, self._context)


class _ClauseSolver(Solver):
    """The same for literals of a circuit, by z3's SAT core. Each question is passed as one DIMACS text, which costs
    far less than building terms through z3's Python API."""

    def __init__(self, state: Symbolic, assuming: Literal, budget: int, context: Any) -> None:
        self._symbolic, self._assuming, self._left, self._context = state, assuming, budget, context

    def prove(self, claim: Literal) -> Answer:
        self._left -= 1  # no question is free, not even one that structural hashing has settled
        if self._left < 1:
            return Unknown(BUDGET_SPENT)
        if claim == TRUE:
            return Proved()
        self._clauses = Clauses(self._symbolic.circuit)
        lines = []
        for fact in (-claim, self._assuming):
            lines += [("%d " * len(clause) + "0\n") % clause for clause in self._clauses.below(fact)]
            lines.append(f"{self._clauses.names[fact]} 0\n")
        self._solver = z3.SolverFor("QF_FD", ctx=self._context)
        self._solver.from_string(f"p cnf {len(self._clauses.names) // 2} {len(lines)}\n{''.join(lines)}")
        return self._answer(self._check())

    def _read(self, model: Any) -> State:
        """z3 names each variable of a DIMACS text by its number."""
        symbols = (z3.Z3_get_decl_name(self._context.ref(), each.ast) for each in model if z3.is_true(model[each]))
        true = {z3.Z3_get_symbol_int(self._context.ref(), symbol) for symbol in symbols}
        return self._clauses.state(self._symbolic.values, true)
