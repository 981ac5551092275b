"""Decides claims about all type-correct states with z3's SAT core, for protocols whose numbers are small.

`equivariance.py` prefers this for the proof of symmetry. It uses the order encoding, which writes a number as the
Booleans x >= 1, x >= 2 and so on, in a circuit that shares equal gates. Both classes here replace only the encoding of
their base classes, which use bit-vectors, so the proof is written once for either.

`TypeCorrect` makes its `state` and its solvers through the two methods that are overridden here. `Solver` provides
`_check`, which runs z3's `_solver` within the budget, and `_to_answer`, which calls `_read_state` for a counterexample.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property
from typing import Any

import z3

from tidegauge.checker.core.prove.answers import BUDGET_SPENT, Answer, Proved, Unknown
from tidegauge.checker.core.prove.circuit import TRUE, Literal
from tidegauge.checker.core.prove.clauses import Clauses
from tidegauge.checker.core.prove.order_terms import OrderTerms
from tidegauge.checker.core.prove.smt import Solver, Term
from tidegauge.checker.core.prove.symbolic import Symbolic
from tidegauge.checker.core.prove.type_correct import TypeCorrect
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import State


class InOrderEncoding(TypeCorrect):
    """All type-correct states, in the order encoding. Raises `TooWide` if a number has too many values."""

    @cached_property
    def _context(self) -> Any:
        """The z3 context that all solvers share, since making a context takes as long as a small proof."""
        return z3.Context()

    def _make_arbitrary_state(self, _further: Iterable[Expr], /) -> Any:
        # Further expressions matter only for the width of bit-vectors, so they are ignored here.
        return OrderTerms(self.protocol).arbitrary()

    def _make_solver(self, assuming: Term, budget: int) -> Solver:
        return _ClauseSolver(self.state.symbolic, assuming, budget, self._context)


class _ClauseSolver(Solver):
    """A `Solver` for the literals of a circuit, which uses z3's SAT core.

    Each question is passed as one DIMACS text, which costs far less than building terms through z3's Python API.
    """

    def __init__(self, state: Symbolic, assuming: Literal, budget: int, context: Any) -> None:
        # The base constructor is not called, since it would make a solver for bit-vectors.
        self._symbolic_state = state
        self._assumption = assuming
        self._remaining_budget = budget  # z3's resource units, from which the inherited `_check` subtracts
        self._context = context

    def prove(self, claim: Literal) -> Answer:
        # Every question costs something, even if building the circuit has already reduced it to `TRUE`.
        self._remaining_budget -= 1
        if self._remaining_budget < 1:
            return Unknown(BUDGET_SPENT)
        if claim == TRUE:
            return Proved()
        # The claim is proved if its negation and the assumption are unsatisfiable together.
        self._clauses = Clauses(self._symbolic_state.circuit)
        lines = []
        for fact in (-claim, self._assumption):
            # The clauses that define the fact, and then the unit clause that asserts it.
            # In DIMACS, a clause is a line of its literals that ends in 0.
            lines += [("%d " * len(clause) + "0\n") % clause for clause in self._clauses.below(fact)]
            lines.append(f"{self._clauses.names[fact]} 0\n")
        # The logic of finite domains selects z3's SAT core.
        self._solver = z3.SolverFor("QF_FD", ctx=self._context)
        # The header counts variables and clauses. `names` has the solver's literal for both signs of each gate.
        self._solver.from_string(f"p cnf {len(self._clauses.names) // 2} {len(lines)}\n{''.join(lines)}")
        return self._to_answer(self._check())

    def _read_state(self, model: Any) -> State:
        """Read the state from a model. z3 names each variable of a DIMACS text by its number."""
        symbols = (
            z3.Z3_get_decl_name(self._context.ref(), variable.ast) for variable in model if z3.is_true(model[variable])
        )
        true_variables = {z3.Z3_get_symbol_int(self._context.ref(), symbol) for symbol in symbols}
        return self._clauses.state(self._symbolic_state.values, true_variables)
