"""What it takes for a permutation to be a symmetry, whatever the encoding and the solver.

Each action, invariant and witness is one question. The evaluator confirms each refutation.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cached_property, partial
from typing import Any, TypeAlias

from tidegauge.checker._core.prove.answers import Answer, Proved, Refuted, Unknown
from tidegauge.checker._core.prove.certificate import Finding, Kind, Obligation
from tidegauge.checker._core.prove.refutation import Renaming, Test
from tidegauge.model.errors import InternalError
from tidegauge.model.language.protocol import Predicate, State, Step

#: A term, or a state made of terms, of `smt` or `order_terms`.
Encoded: TypeAlias = Any


class Trial:
    """One permutation, in every state that `here` stands for.

    `prove` takes a claim, then any premises. `simplified` turns a state that passes a test into the one to report.
    """

    def __init__(
        self,
        renaming: Renaming,
        here: Encoded,
        prove: Callable[..., Answer],
        simplified: Callable[[Test, State], State] = lambda _, state: state,
    ) -> None:
        self._renaming = renaming
        self._protocol = renaming.protocol
        self._here = here
        self._terms = here.terms
        self._prove = prove
        self._simplified = simplified
        self._source = {target: cell for cell, target in enumerate(renaming.moved)}

    @cached_property
    def _there(self) -> Encoded:
        return self._here.permuted(self._renaming.permutation)

    def obligations(self) -> Iterator[Obligation]:
        """All of them, unless an initial state refutes the permutation already: that costs nothing to see."""
        initial = self._initial()
        yield initial
        if initial.finding is Finding.REFUTED:
            return
        for action in self._protocol.actions:
            yield self._action(action.name, tuple(s for s in self._protocol.steps if s.action == action.name))
        properties = (*self._protocol.invariants, *self._protocol.progress)
        for kind, predicates in ((Kind.INVARIANT, properties), (Kind.WITNESS, self._protocol.witnesses)):
            for predicate in predicates:
                yield self._predicate(kind, predicate)

    def _initial(self) -> Obligation:
        """Concrete, as there are few. A permutation is one to one: if no state leaves the set, none is missing."""
        initial = self._protocol.initial
        members = set(initial)
        leaving = next((each for each in initial if self._renaming.state(each) not in members), None)
        finding = Finding.PROVED if leaving is None else Finding.REFUTED
        return Obligation(Kind.INITIAL, "", len(initial), finding, leaving)

    def _action(self, name: str, steps: tuple[Step, ...]) -> Obligation:
        match self._prove(self._terms.all_of(map(self._same_step, steps))):
            case Proved():
                return Obligation(Kind.ACTION, name, len(steps), Finding.PROVED)
            case Unknown(reason):
                return Obligation(Kind.ACTION, name, len(steps), Finding.UNKNOWN, reason=reason)
            case Refuted(state):
                step = next((step for step in steps if self._renaming.harms_step(step, state)), steps[0])
                shown = self._confirmed(name, partial(self._renaming.harms_step, step), state)
                return Obligation(Kind.ACTION, name, len(steps), Finding.REFUTED, shown, step.number)

    def _predicate(self, kind: Kind, predicate: Predicate) -> Obligation:
        """One direction is enough, because some power of a permutation is its inverse."""
        match self._prove(self._there.holds(predicate.expr), self._here.holds(predicate.expr)):
            case Proved():
                return Obligation(kind, predicate.name, 1, Finding.PROVED)
            case Unknown(reason):
                return Obligation(kind, predicate.name, 1, Finding.UNKNOWN, reason=reason)
            case Refuted(state):
                shown = self._confirmed(predicate.name, partial(self._renaming.harms_predicate, predicate), state)
                return Obligation(kind, predicate.name, 1, Finding.REFUTED, shown)

    def _confirmed(self, name: str, harms: Test, state: State) -> State:
        if not harms(state):
            raise InternalError(f"the solver refutes {name} with the state {state}, and the evaluator does not agree")
        return self._simplified(harms, state)

    def _same_step(self, step: Step) -> Encoded:
        """That the step here and its twin there are enabled together and lead to the same state but for names."""
        twin, enabled = self._renaming.twin(step), self._here.enabled(step)
        if twin is None:
            return self._terms.negated(enabled)
        claims = [self._terms.same(enabled, self._there.enabled(twin))]
        claims += [self._terms.implies(enabled, same) for same in self._same_cells(step, twin)]
        return self._terms.all_of(claims)

    def _same_cells(self, step: Step, twin: Step) -> Iterator[Encoded]:
        """Only cells that one of the two writes are compared: of all others, both states hold the same but for names.

        Values outside a domain are compared too, so that a model error is an error in every renamed state.
        """
        expected = {self._renaming.moved[cell]: value for cell, value in self._here.updates(step).items()}
        actual = self._there.updates(twin)
        for cell in sorted({*expected, *actual}):
            value = self._renamed(cell, expected[cell]) if cell in expected else self._there.cells[cell]
            yield self._terms.same(value, actual.get(cell, self._there.cells[cell]))

    def _renamed(self, target: int, value: Encoded) -> Encoded:
        domain = self._protocol.cells[self._source[target]].domain
        return self._terms.renamed(self._renaming.permutation, domain, value)
