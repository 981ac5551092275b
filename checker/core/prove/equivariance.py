"""Checks with z3 whether a permutation of the replicas is a symmetry of a protocol, in every type-correct state.

`prover.py` calls this for each permutation that it tries, and gets a result for each action and property. `Trial`
states what must be proved, and this module only chooses the encoding and the solver.

Small numbers go to z3's SAT core in the order encoding, which writes a number as the Booleans x >= 1, x >= 2 and so on.
Equal gates are shared there, so most claims compare a gate with itself. A protocol with wide numbers is encoded in
bit-vectors. So is a protocol that the SAT core leaves undecided, since that core cannot reorder a long sum.
"""

from __future__ import annotations

import time
from contextlib import suppress
from typing import Final

from tidegauge.checker.core.prove.answers import Answer
from tidegauge.checker.core.prove.certificate import Attempt, Finding, Obligation
from tidegauge.checker.core.prove.circuit import TooWide
from tidegauge.checker.core.prove.in_order import InOrderEncoding
from tidegauge.checker.core.prove.refutation import Renaming, Test, plainest
from tidegauge.checker.core.prove.smt import Term
from tidegauge.checker.core.prove.symmetry_obligations import Trial
from tidegauge.checker.core.prove.type_correct import TypeCorrect
from tidegauge.model.language.expr import Op, walk
from tidegauge.model.language.protocol import Permutation, Protocol, State

#: The most values of a number for which the order encoding is used. A sum in it grows with the square of its range.
_MAX_VALUES: Final = 64


class Equivariance:
    """Tries permutations of one protocol.

    `budget` is in z3's resource units, for each permutation in each encoding.
    """

    def __init__(self, protocol: Protocol, budget: int) -> None:
        self.protocol = protocol
        # Both classes stand for all type-correct states. `TypeCorrect` uses bit-vectors.
        encoding = InOrderEncoding if _is_narrow(protocol) else TypeCorrect
        self.states = encoding(protocol, budget)
        self._budget = budget

    def attempt(self, permutation: Permutation) -> Attempt:
        """Check the permutation against each part of the protocol.

        If the order encoding does not decide it, this attempt and all later ones use bit-vectors.
        """
        start = time.perf_counter()
        if isinstance(self.states, InOrderEncoding):
            with suppress(TooWide):  # a number may have more values than `_is_narrow` saw
                attempt = Attempt(permutation, self._check_obligations(permutation), time.perf_counter() - start)
                if attempt.finding is not Finding.UNKNOWN:
                    return attempt
            self.states = TypeCorrect(self.protocol, self._budget)
        return Attempt(permutation, self._check_obligations(permutation), time.perf_counter() - start)

    def _check_obligations(self, permutation: Permutation) -> tuple[Obligation, ...]:
        # `states.state` is a symbolic state, `terms` builds claims about it, and the solver assumes that it is
        # type-correct.
        terms = self.states.terms
        solver = self.states.solver(self._budget)

        def prove(claim: Term, *premises: Term) -> Answer:
            return solver.prove(terms.implies(terms.all_of(premises), claim))

        # `Renaming` applies the permutation to concrete states, so that `Trial` can confirm a refutation in Python.
        trial = Trial(Renaming(self.protocol, permutation), self.states.state, prove, self._simplify_counterexample)
        return tuple(trial.obligations())

    def _simplify_counterexample(self, refutes_symmetry: Test, state: State) -> State:
        """Bring a state that refutes the symmetry as close as possible to the initial state, so that it is easy to
        read.
        """
        # `plainest` resets one variable after another, as long as the state still refutes and is type-correct
        # (`admits`).
        return plainest(refutes_symmetry, self.states.admits, state, self.protocol.initial[0])


def _is_narrow(protocol: Protocol) -> bool:
    """Return whether all state variables and all results of arithmetic have few enough values for the order encoding.

    A choice between distant values, such as a sentinel, has a wide range but few values, so it does not count.
    """
    arithmetic = (Op.ADD, Op.SUBTRACT, Op.MULTIPLY)
    spans = [cell.domain.high - cell.domain.low for cell in protocol.cells]
    spans += [node.high - node.low for node in walk(protocol.expressions()) if node.op in arithmetic]
    return max(spans, default=0) < _MAX_VALUES
