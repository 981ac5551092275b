"""Checks with the SAT solver CaDiCaL whether a permutation of the replicas is a symmetry of a protocol.

`Trial` states the proof obligations: that the permutation preserves the initial states, each action and each property.
This module supplies the encoding and the solver. Inductive proofs use it, through `prover.symmetry_by_sat`, in place of
z3: they load CaDiCaL anyway, and count their budget in conflicts.
"""

from __future__ import annotations

from tidegauge.checker.core.prove.answers import Answer, Proved
from tidegauge.checker.core.prove.certificate import Attempt, Finding
from tidegauge.checker.core.prove.circuit import Literal
from tidegauge.checker.core.prove.order_terms import OrderState, OrderTerms
from tidegauge.checker.core.prove.refutation import Renaming
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic
from tidegauge.checker.core.prove.symmetry_obligations import Trial
from tidegauge.model.language.protocol import Permutation, Protocol


class SatEquivariance:
    """Tries permutations of one protocol, over every state within the domains.

    `now` is an arbitrary state whose circuit is to be reused. `budget` is in conflicts for each question.
    """

    def __init__(self, protocol: Protocol, budget: int, now: Symbolic | None = None) -> None:
        self._protocol = protocol
        self._budget = budget
        # These two classes encode numbers as threshold bits (the order encoding), with the interface that `Trial`
        # needs.
        if now:
            self._arbitrary_state = OrderState(OrderTerms(protocol, now.circuit), now)
        else:
            self._arbitrary_state = OrderTerms(protocol).arbitrary()

    def attempt(self, permutation: Permutation) -> Attempt:
        """Check the obligations of a permutation, up to the first that is not proved."""
        results = []
        # `Trial` asks `_prove` about each part, and confirms a refutation on concrete states through `Renaming`. It
        # does so lazily, and one failure rules the permutation out, so the remaining questions are saved.
        for obligation in Trial(
            Renaming(self._protocol, permutation), self._arbitrary_state, self._prove
        ).obligations():
            results.append(obligation)
            if obligation.finding is not Finding.PROVED:
                break
        return Attempt(permutation, tuple(results))

    def _prove(self, claim: Literal, *premises: Literal) -> Answer:
        if claim in premises:  # equal gates share a literal, so no solver is needed
            return Proved()
        with SatSolver(self._arbitrary_state.symbolic, self._budget) as solver:
            solver.assume(*premises)
            # One conjunct at a time is much faster than the whole claim.
            return solver.prove_each(claim)
