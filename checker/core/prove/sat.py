"""Incremental SAT solvers over a circuit, which the proofs at fixed bounds ask their questions.

To prove a claim is to show that its negation is unsatisfiable together with the assumptions. The solvers, CaDiCaL and
MiniSat, come from python-sat. A `Literal` is a signed gate number of the circuit. CaDiCaL has its own numbers for them,
which are typed as plain `int`.

`pysolvers` is python-sat's C module, which is called directly for speed and to keep control of Ctrl-C. `want_time`
raises after Ctrl-C, or at a limit of the check.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from itertools import chain
from typing import Final, Self

import pysolvers
from pysat.solvers import Cadical195, Minisat22

from tidegauge.checker.base.limits import want_time
from tidegauge.checker.core.prove.answers import BUDGET_SPENT, Answer, Proved, Refuted, Unknown
from tidegauge.checker.core.prove.circuit import TRUE, Circuit, Literal
from tidegauge.checker.core.prove.clauses import Clauses, implied
from tidegauge.checker.core.prove.symbolic import Symbolic
from tidegauge.model.language.protocol import State

#: Conflicts for one question. Unlike seconds, they are the same on every computer.
BUDGET: Final = 1_000_000

#: Conflicts between two chances for Python to notice Ctrl-C or the time limit.
_CONFLICTS_PER_SLICE: Final = 4_000

#: Conflicts after which a question is too hard for MiniSat.
_MAX_MINISAT_CONFLICTS: Final = 20_000


class Hypothesis:
    """Literals that many questions assume, translated to clauses once.

    It can only confirm claims, and never gives a counterexample. It uses MiniSat, which loads and answers easy
    questions sooner than CaDiCaL.
    """

    def __init__(self, circuit: Circuit, literals: Iterable[Literal]) -> None:
        self._circuit = circuit
        self._translated_literals: set[Literal] = set()  # their clauses are in `_base_clauses`
        self._facts = dict.fromkeys(self._split_conjuncts(literals))
        units = [(literal,) for literal in self._facts]
        # `implied` returns the clauses that say what these literals imply.
        self._base_clauses = [*units, *implied(circuit, self._facts, self._translated_literals)]

    def _split_conjuncts(self, literals: Iterable[Literal]) -> Iterator[Literal]:
        return chain.from_iterable(map(self._circuit.conjuncts, literals))

    def confirms(self, condition: Literal, claims: Iterable[Literal], budget: int) -> bool:
        """Return True if the claims hold wherever the hypothesis and the condition do. False may mean undecided.

        Each conjunct of a claim is asked as a separate goal. `budget` is in conflicts for each goal.
        """
        # Each call has a new solver, so it works on copies and leaves the hypothesis as it was.
        translated_literals = {*self._translated_literals}
        facts = {TRUE, *self._facts}
        add_clause = pysolvers.minisat22_add_cl
        # Clauses wait until a goal needs the solver. Often all goals are among the facts.
        pending_clauses = [(condition,), *self._base_clauses, *implied(self._circuit, [condition], translated_literals)]
        with Minisat22() as solver:
            handle = solver.minisat
            for goal in self._split_conjuncts(claims):
                if goal in facts:
                    continue
                for clause in (*pending_clauses, *implied(self._circuit, [-goal], translated_literals)):
                    add_clause(handle, clause)
                want_time()
                solver.conf_budget(min(_MAX_MINISAT_CONFLICTS, budget))
                if budget < 1:  # MiniSat would read that as no limit
                    return False
                # The zeros keep python-sat from handling SIGINT, and from expecting an interrupt.
                is_satisfiable = pysolvers.minisat22_solve_lim(handle, [-goal], 0, 0)
                if is_satisfiable is not False:  # it is None if MiniSat has given up
                    return False
                facts.add(goal)
                pending_clauses = [(goal,)]  # later goals may use this one
        return True


class SatSolver:
    """Proves literals for every value of `state`, which `symbolic.arbitrary` has made.

    Only the gates below what is assumed or asked become clauses. Use it in a `with` block, which frees the solver's
    memory.
    """

    def __init__(self, state: Symbolic, budget: int = BUDGET) -> None:
        self._state = state
        self._circuit = state.circuit
        self._budget = budget
        self._solver = Cadical195()
        self._clauses = Clauses(state.circuit)
        self._true_literals = {TRUE}  # the literals that are assumed, or proved without premises

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._solver.delete()

    def assume(self, *literals: Literal) -> None:
        """Assume these literals from now on. This is faster than `assuming` them in each question."""
        for literal in literals:
            for conjunct in self._circuit.conjuncts(literal):
                if conjunct not in self._true_literals:
                    self._true_literals.add(conjunct)
                    self._solver.add_clause([self._load_literal(conjunct)])

    def prove(self, claim: Literal, assuming: Iterable[Literal] = ()) -> Answer:
        """Decide whether the claim holds wherever the assumptions do. A proof is remembered for later questions."""
        premises = [literal for literal in assuming if literal not in self._true_literals]
        if claim in self._true_literals or claim in premises:
            return Proved()
        question = [self._load_literal(literal) for literal in (*premises, -claim)]
        is_refuted = self._is_satisfiable(question)
        if is_refuted is None:
            return Unknown(BUDGET_SPENT)
        if is_refuted:
            return Refuted(self._read_model())
        self._solver.add_clause([-literal for literal in question])  # the premises imply the claim
        if not premises:
            self._true_literals.add(claim)
        return Proved()

    def prove_each(self, claim: Literal, assuming: Iterable[Literal] = ()) -> Answer:
        """Prove one conjunct at a time, each with the whole budget. That is much faster for a large conjunction."""
        premises = tuple(assuming)
        for conjunct in self._circuit.conjuncts(claim):
            answer = self.prove(conjunct, premises)
            if not isinstance(answer, Proved):
                return answer
        return Proved()

    def _minimal_premises(self, claim: Literal, candidates: list[Literal]) -> list[Literal] | None:
        """Return a minimal set of the candidates that implies the claim, preferring earlier ones.

        Return None if all of them together are not shown to imply it. Other modules choose premises with this. It has
        an underscore because the class's public names are released.
        """
        by_solver_literal = {self._load_literal(literal): literal for literal in candidates}
        required = [self._load_literal(-claim)]
        untested = list(by_solver_literal)
        if self._is_satisfiable(required + untested) is not False:
            return None
        # Try to do without each candidate, from the last on. A candidate outside the unsat core needs no test.
        core = self._unsat_core(required + untested)
        while untested := [literal for literal in untested if literal in core]:
            candidate = untested.pop()
            if self._is_satisfiable(required + untested) is False:
                core = self._unsat_core(required + untested)
            else:
                required.append(candidate)
        # The first required literal is the negated claim.
        return [by_solver_literal[literal] for literal in required[1:]]

    def _unsat_core(self, question: list[int]) -> set[int]:
        """Return the unsat core of the question that was just found unsatisfiable."""
        return set(pysolvers.cadical195_core(self._solver.cadical, question) or ())

    def _is_satisfiable(self, question: list[int]) -> bool | None:
        """Whether these literals of the solver can all be true. Return None if the budget runs out."""
        for spent in range(0, self._budget, _CONFLICTS_PER_SLICE):
            want_time()
            self._solver.conf_budget(min(_CONFLICTS_PER_SLICE, self._budget - spent))
            # Not solve_limited: that takes over SIGINT, and jumps out of the solver's C++ code on Ctrl-C.
            # The 0 leaves the signal to Python.
            status = pysolvers.cadical195_solve_lim(self._solver.cadical, question, 0)
            if status:  # positive if satisfiable, negative if not, and 0 if undecided
                return bool(status > 0)
        return None

    def _read_model(self) -> State:
        true_literals = set(pysolvers.cadical195_model(self._solver.cadical) or ())
        return self._clauses.state(self._state.values, true_literals)

    def _load_literal(self, root: Literal) -> int:
        """Give the solver the clauses of all gates below a literal, and return the solver's name for it."""
        add_clause = pysolvers.cadical195_add_cl
        solver = self._solver.cadical
        for clause in self._clauses.below(root):
            add_clause(solver, clause)
        return self._clauses.names[root]
