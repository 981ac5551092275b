"""Finds the unproved lemmas that the user's invariants rest on, and the steps that break those lemmas.

When induction fails, many claims (lemmas and invariants) are dropped, and most of them do not matter. So this starts
from the goals, and asks SAT which claims they need. Then it asks which claims each step needs to preserve those, and so
on. A step that breaks a needed claim, even if all claims hold before it, is what the user has to look at.

`methods/` uses the result to explain a failed proof, and `heuristics/learn/` to select lemmas. It proves
nothing.

`_state` is a symbolic state that stands for any state, and its `holds` gives the SAT literal of a condition.
`solver.prove(claim, premises)` answers `Proved`, `Refuted` with a state, or neither if it gives up. A `Dropped` records
a claim's name with the state and the step that break it.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Self

from tidegauge.checker.core.prove.answers import Answer, Proved, Refuted
from tidegauge.checker.core.prove.circuit import TRUE, Literal
from tidegauge.checker.core.prove.induction import (
    IN_DOMAINS,
    Dropped,
    InductionCertificate,
    Reason,
    orbit_representatives,
)
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Predicate, Protocol, Step


def representative_steps(protocol: Protocol, certificate: InductionCertificate) -> list[Step]:
    """Return the steps, without those that a proved symmetry turns into an earlier one."""
    return list(orbit_representatives(protocol, certificate.group))


class SupportFinder:
    """Collects the `claims` that some goals need, preferring earlier claims. Use it in a `with` block.

    What the certificate proves is assumed throughout. `needed_claims` grows with each question, and the other claims
    are spare. `counterexamples` has at most one entry for each needed claim and action. Each starts from a state in
    which all claims hold, so that none is the consequence of another.
    """

    def __init__(self, protocol: Protocol, certificate: InductionCertificate, claims: Sequence[Predicate]) -> None:
        self._protocol = protocol
        self._certificate = certificate
        self._state = arbitrary(protocol.cells)
        self._solver = SatSolver(self._state)
        self._solver.assume(self._state.holds(certificate.invariant))
        self._spare_claims = {claim.name: claim for claim in claims}
        self._successors: dict[int, Symbolic] = {}
        self.needed_claims: list[Predicate] = []
        self.counterexamples: list[Dropped] = []

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._solver.__exit__()

    def mark_needed(self, claim: Predicate) -> None:
        """Mark a claim as needed, and assume it from now on."""
        if claim not in self.needed_claims:
            self._spare_claims.pop(claim.name, None)
            self.needed_claims.append(claim)
            self._solver.assume(self._state.holds(claim.expr))

    def is_implied(self, goal: Predicate) -> bool:
        """Return whether the claims imply the goal. The spare claims that this uses become needed."""
        # No step is involved, so the premise is simply true.
        return self._prove_and_mark(self._state.holds(goal.expr), TRUE) == Proved()

    def close_under_steps(self, steps: Sequence[Step]) -> None:
        """Add the claims that the steps need to preserve the needed ones, and to stay within the domains."""
        # Unless it is proved that values stay in their domains, that is one more claim, named `IN_DOMAINS`.
        if not self._certificate.in_domains:
            for step in steps:
                self._check_step(
                    IN_DOMAINS, step, self._state_after(step).in_domains(), self._state.holds(step.enabled)
                )
        for claim in self.needed_claims:  # the list grows during this loop
            for step in steps:
                self._check_step(claim.name, step, self._state_after(step).holds(claim.expr), self._is_taken(step))

    def find_missing_premises(self, failure: Dropped, candidates: Sequence[Predicate]) -> list[Predicate]:
        """Return a minimal set of candidates with which the failure's step would preserve its claim, if there is
        any.
        """
        claim = next((claim for claim in self.needed_claims if claim.name == failure.name), None)
        if claim is None or failure.step is None:
            return []
        step = self._protocol.steps[failure.step]
        circuit = self._state.circuit
        premises = circuit.all_of((self._is_taken(step), *self._encode_claims(self._spare_claims.values())))
        is_preserved = circuit.implies(premises, self._state_after(step).holds(claim.expr))
        return self._minimal_claims(is_preserved, candidates) or []

    def _encode_claims(self, claims: Iterable[Predicate]) -> list[Literal]:
        return [self._state.holds(claim.expr) for claim in claims]

    def _state_after(self, step: Step) -> Symbolic:
        if step.number not in self._successors:
            self._successors[step.number] = self._state.after(step.updates)
        return self._successors[step.number]

    def _is_taken(self, step: Step) -> Literal:
        """Return the literal that says that the step is enabled, and assigns nothing outside a domain."""
        return self._state.circuit.both(self._state.holds(step.enabled), self._state_after(step).in_domains())

    def _check_step(self, name: str, step: Step, goal: Literal, premise: Literal) -> None:
        """Record that the step breaks the claim of this name, unless the goal follows from the premise."""
        steps = self._protocol.steps
        failed_steps = (
            failure.step for failure in self.counterexamples if failure.name == name and failure.step is not None
        )
        if any(steps[number].action == step.action for number in failed_steps):
            return  # one counterexample for each claim and action is enough
        answer = self._prove_and_mark(goal, premise)
        if answer != Proved():
            state = answer.state if isinstance(answer, Refuted) else None
            reason = Reason.UNKNOWN if state is None else Reason.NOT_INDUCTIVE
            self.counterexamples.append(Dropped(name, reason, state, step.number, self._hypothesis()))

    def _hypothesis(self) -> tuple[Expr, ...]:
        """Return what every counterexample's state satisfies: the certificate's invariant, and all claims."""
        return (
            self._certificate.invariant,
            *(claim.expr for claim in (*self.needed_claims, *self._spare_claims.values())),
        )

    def _prove_and_mark(self, goal: Literal, premise: Literal) -> Answer:
        """Ask whether the goal follows from the premise and all claims. The spare ones that it uses become needed."""
        circuit = self._state.circuit
        for conjunct in circuit.conjuncts(goal):
            # The solver assumes the needed claims already, so first try without any spare claim.
            if self._solver.prove(conjunct, [premise]) == Proved():
                continue
            spare_claims = [*self._spare_claims.values()]
            answer = self._solver.prove(conjunct, [premise, *self._encode_claims(spare_claims)])
            if answer != Proved():
                return answer
            # If the solver cannot narrow them down within its budget, all of them count as needed.
            for claim in self._minimal_claims(circuit.implies(premise, conjunct), spare_claims) or spare_claims:
                self.mark_needed(claim)
        return Proved()

    def _minimal_claims(self, goal: Literal, claims: Sequence[Predicate]) -> list[Predicate] | None:
        """Return a minimal set of the claims that implies the goal, or None if there is none."""
        # Reversed, so that of two claims with the same literal the earlier one is kept.
        by_literal = {self._state.holds(claim.expr): claim for claim in reversed(claims)}
        needed_literals = self._solver._minimal_premises(goal, [*reversed(by_literal)])
        return None if needed_literals is None else [by_literal[literal] for literal in needed_literals]
