"""Equivariance by z3: which parts of a protocol a permutation leaves unchanged, in every type-correct state.

This only chooses the encoding and the solver. `symmetry_obligations.Trial` states what must be proved. The *order
encoding* writes a number as the Booleans x >= 1, x >= 2 and so on, in a circuit that makes each gate only once.

Small numbers go to z3's SAT core in the order encoding, where most claims compare a gate with itself. A protocol with
wide numbers is encoded in bit-vectors. So is one that the SAT core leaves undecided: it cannot reorder a long sum.
"""

from __future__ import annotations

import time
from contextlib import suppress
from typing import Final

from tidegauge.checker._core.prove.answers import Answer
from tidegauge.checker._core.prove.certificate import Attempt, Finding, Obligation
from tidegauge.checker._core.prove.circuit import TooWide
from tidegauge.checker._core.prove.in_order import InOrderEncoding
from tidegauge.checker._core.prove.refutation import Renaming, Test, plainest
from tidegauge.checker._core.prove.smt import Term
from tidegauge.checker._core.prove.symmetry_obligations import Trial
from tidegauge.checker._core.prove.type_correct import TypeCorrect
from tidegauge.model.language.expr import Op, walk
from tidegauge.model.language.protocol import Permutation, Protocol, State

#: The most values of a number for which the order encoding is used. A sum in it grows with the square of its range.
_MOST_VALUES: Final = 64


class Equivariance:
    """Tries permutations of one protocol.

    `budget` is in z3's resource units, for each permutation in each encoding.
    """

    def __init__(self, protocol: Protocol, budget: int) -> None:
        self.protocol = protocol
        encoding = InOrderEncoding if _is_narrow(protocol) else TypeCorrect
        self.states = encoding(protocol, budget)
        self._budget = budget

    def attempt(self, permutation: Permutation) -> Attempt:
        """Check the permutation against each part of the protocol.

        If the order encoding does not decide it, this attempt and all later ones use bit-vectors.
        """
        start = time.perf_counter()
        if isinstance(self.states, InOrderEncoding):
            with suppress(TooWide):  # the circuit can give a number more values than staging does
                result = Attempt(permutation, self._obligations(permutation), time.perf_counter() - start)
                if result.finding is not Finding.UNKNOWN:
                    return result
            self.states = TypeCorrect(self.protocol, self._budget)
        return Attempt(permutation, self._obligations(permutation), time.perf_counter() - start)

    def _obligations(self, permutation: Permutation) -> tuple[Obligation, ...]:
        terms = self.states.terms
        solver = self.states.solver(self._budget)

        def prove(claim: Term, *premises: Term) -> Answer:
            return solver.prove(terms.implies(terms.all_of(premises), claim))

        trial = Trial(Renaming(self.protocol, permutation), self.states.state, prove, self._plainest)
        return tuple(trial.obligations())

    def _plainest(self, harms: Test, state: State) -> State:
        """Simplify a state that refutes the symmetry, for the report. `harms` tests whether a state does."""
        return plainest(harms, self.states.admits, state, self.protocol.initial[0])


def _is_narrow(protocol: Protocol) -> bool:
    """Whether all cells and all results of arithmetic have few enough values for the order encoding.

    A choice between distant values, such as a sentinel, has a wide range but few values, so it does not count.
    """
    arithmetic = (Op.ADD, Op.SUBTRACT, Op.MULTIPLY)
    spans = [cell.domain.high - cell.domain.low for cell in protocol.cells]
    spans += [node.high - node.low for node in walk(protocol.expressions()) if node.op in arithmetic]
    return max(spans, default=0) < _MOST_VALUES
