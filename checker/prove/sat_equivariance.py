"""The obligations of a symmetry certificate in the SAT lowering, where structural hashing settles most of them."""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.checker.prove.answers import Proved, Refuted, Unknown
from tidegauge.checker.prove.certificate import Attempt, Finding, Kind, Obligation
from tidegauge.checker.prove.circuit import Integer, Literal
from tidegauge.checker.prove.sat import SatSolver
from tidegauge.checker.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.language.protocol import Permutation, Protocol, Step


class SatEquivariance:
    """Tries permutations of one protocol, over every state within the domains."""

    def __init__(self, protocol: Protocol, budget: int) -> None:
        self._protocol = protocol
        self._budget = budget
        self._here = arbitrary(protocol.cells)
        self._circuit = self._here.circuit

    def attempt(self, permutation: Permutation) -> Attempt:
        """The obligations up to the first that is not proved."""
        found = []
        for obligation in self._obligations(permutation):
            found.append(obligation)
            if obligation.finding is not Finding.PROVED:
                break
        return Attempt(permutation, tuple(found))

    def _obligations(self, permutation: Permutation) -> Iterator[Obligation]:
        protocol, here = self._protocol, self._here
        initial = set(protocol.initial)
        leaving = next((each for each in protocol.initial if protocol.permuted(each, permutation) not in initial), None)
        yield Obligation(
            Kind.INITIAL, "", len(initial), Finding.PROVED if leaving is None else Finding.REFUTED, leaving
        )
        moved = protocol.moved_cells(permutation)
        values = {target: self._renamed(permutation, cell, here.values[cell]) for cell, target in enumerate(moved)}
        there = here.with_values(values)
        for action in protocol.actions:
            steps = [step for step in protocol.steps if step.action == action.name]
            claims = [claim for step in steps for claim in self._same_step(step, permutation, moved, there)]
            yield self._decided(Kind.ACTION, action.name, len(steps), self._circuit.all_of(claims))
        properties = (*protocol.invariants, *protocol.progress)
        for kind, predicates in ((Kind.INVARIANT, properties), (Kind.WITNESS, protocol.witnesses)):
            for each in predicates:
                # One direction is enough, because some power of a permutation is its inverse.
                yield self._decided(kind, each.name, 1, there.holds(each.expr), here.holds(each.expr))

    def _same_step(
        self, step: Step, permutation: Permutation, moved: tuple[int, ...], there: Symbolic
    ) -> Iterator[Literal]:
        """The step and its twin are enabled together, and lead to the same state but for names."""
        twin, enabled = self._protocol.permuted_step(step, permutation), self._here.holds(step.enabled)
        if twin is None:
            yield -enabled
            return
        yield self._circuit.iff(enabled, there.holds(twin.enabled))
        expected = {moved[u.cell]: self._renamed(permutation, u.cell, self._here.value(u.value)) for u in step.updates}
        actual = {update.cell: there.value(update.value) for update in twin.updates}
        for cell in sorted({*expected, *actual}):
            old = there.values[cell]
            yield self._circuit.implies(enabled, self._circuit.equal(expected.get(cell, old), actual.get(cell, old)))

    def _renamed(self, permutation: Permutation, cell: int, value: Integer) -> Integer:
        domain = self._protocol.cells[cell].domain
        if domain.sort != permutation.scalarset:
            return value
        return self._circuit.renamed(value, {code: permutation.code(domain, code) for code in value.values})

    def _decided(self, kind: Kind, name: str, count: int, claim: Literal, *assumed: Literal) -> Obligation:
        if claim in assumed:
            return Obligation(kind, name, count, Finding.PROVED)
        with SatSolver(self._here, self._budget) as solver:
            solver.assume(*assumed)
            answer = solver.prove_each(claim)
        match answer:
            case Proved():
                return Obligation(kind, name, count, Finding.PROVED)
            case Refuted(state):
                return Obligation(kind, name, count, Finding.REFUTED, state)
            case Unknown(reason):
                return Obligation(kind, name, count, Finding.UNKNOWN, reason=reason)
