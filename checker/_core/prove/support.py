"""Which unproved claims the goals rest on, and which of those a step breaks. It explains, and proves nothing."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Self

from tidegauge.checker._core.prove.answers import Answer, Proved, Refuted
from tidegauge.checker._core.prove.circuit import TRUE, Literal
from tidegauge.checker._core.prove.induction import IN_DOMAINS, Dropped, InductionCertificate, Reason
from tidegauge.checker._core.prove.sat import SatSolver
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Predicate, Protocol, Step


def unlike_steps(protocol: Protocol, given: InductionCertificate) -> list[Step]:
    """Without those that a proved symmetry turns into an earlier one."""
    swaps = given.group.transpositions()
    return [
        e for e in protocol.steps if all((protocol.permuted_step(e, swap) or e).number >= e.number for swap in swaps)
    ]


class Support:
    """What is `given` is assumed throughout. Of the `claims`, earlier ones are preferred. Use it in a `with` block.

    `needed` grows with each question. `broken` has one counterexample for each needed claim and action, from a state in
    which all claims hold, so that none is the consequence of another."""

    def __init__(self, protocol: Protocol, given: InductionCertificate, claims: Sequence[Predicate]) -> None:
        self._protocol, self._given, self._now = protocol, given, arbitrary(protocol.cells)
        self._solver = SatSolver(self._now)
        self._solver.assume(self._now.holds(given.invariant))
        self._spare = {each.name: each for each in claims}
        self._after: dict[int, Symbolic] = {}
        self.needed: list[Predicate] = []
        self.broken: list[Dropped] = []

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._solver.__exit__()

    def need(self, claim: Predicate) -> None:
        if claim not in self.needed:
            self._spare.pop(claim.name, None)
            self.needed.append(claim)
            self._solver.assume(self._now.holds(claim.expr))

    def follows(self, goal: Predicate) -> bool:
        """Whether the claims imply it. Those that do are then needed."""
        return self._shown(self._now.holds(goal.expr), TRUE) == Proved()

    def close(self, steps: Sequence[Step]) -> None:
        """Adds what the steps need to preserve the needed claims, and to stay within the domains."""
        for step in () if self._given.in_domains else steps:
            self._ask(IN_DOMAINS, step, self._effect(step).in_domains(), self._now.holds(step.enabled))
        for claim in self.needed:  # which grows meanwhile
            for step in steps:
                self._ask(claim.name, step, self._effect(step).holds(claim.expr), self._is_taken(step))

    def excusing(self, failure: Dropped, others: Sequence[Predicate]) -> list[Predicate]:
        """The fewest of some further claims with which the step would preserve the broken one, if any do."""
        claim = next((each for each in self.needed if each.name == failure.name), None)
        if claim is None or failure.step is None:
            return []
        step, now = self._protocol.steps[failure.step], self._now
        premises = now.circuit.all_of((self._is_taken(step), *(now.holds(each.expr) for each in self._spare.values())))
        return self._fewest(now.circuit.implies(premises, self._effect(step).holds(claim.expr)), others) or []

    def _effect(self, step: Step) -> Symbolic:
        if step.number not in self._after:
            self._after[step.number] = self._now.after(step.updates)
        return self._after[step.number]

    def _is_taken(self, step: Step) -> Literal:
        return self._now.circuit.both(self._now.holds(step.enabled), self._effect(step).in_domains())

    def _ask(self, name: str, step: Step, goal: Literal, premise: Literal) -> None:
        steps = self._protocol.steps
        if any(each.name == name and steps[each.step or 0].action == step.action for each in self.broken):
            return
        if (answer := self._shown(goal, premise)) != Proved():
            state = answer.state if isinstance(answer, Refuted) else None
            reason = Reason.UNKNOWN if state is None else Reason.NOT_INDUCTIVE
            self.broken.append(Dropped(name, reason, state, step.number, self._assumed()))

    def _assumed(self) -> tuple[Expr, ...]:
        return (self._given.invariant, *(each.expr for each in (*self.needed, *self._spare.values())))

    def _shown(self, goal: Literal, premise: Literal) -> Answer:
        """The solver's answer with all claims assumed. After a proof, the needed ones suffice."""
        solver, circuit = self._solver, self._now.circuit
        for part in circuit.conjuncts(goal):
            if solver.prove(part, [premise]) == Proved():
                continue
            spare = [*self._spare.values()]
            if (answer := solver.prove(part, [premise, *(self._now.holds(each.expr) for each in spare)])) != Proved():
                return answer
            for each in self._fewest(circuit.implies(premise, part), spare) or spare:
                self.need(each)
        return Proved()

    def _fewest(self, goal: Literal, claims: Sequence[Predicate]) -> list[Predicate] | None:
        named = {self._now.holds(each.expr): each for each in reversed(claims)}
        found = self._solver._fewest(goal, [*reversed(named)])
        return None if found is None else [named[each] for each in found]
