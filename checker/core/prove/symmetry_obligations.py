"""States the proof obligations that make a permutation of the replicas a symmetry, for any encoding and solver.

Take an arbitrary state and its permuted copy, say with A and B swapped. Then `elect(A)` must do in the state what
`elect(B)` does in the copy, and each invariant and witness (a condition that some run must reach) must have the same
truth in both. Each action and each such predicate is one question to the solver. A refuting state is evaluated again in
plain Python, by the `harms_…` methods of `Renaming`, before it is believed.

`equivariance.py` runs these obligations with z3, and `sat_equivariance.py` with CaDiCaL.

A symbolic state turns conditions, guards and updates into terms of the solver, and its `terms` combines them. Neither
decides anything. An `Obligation` records a part's kind and name, how many states or steps it has, and the result.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import cached_property, partial
from typing import Any, TypeAlias

from tidegauge.checker.core.prove.answers import Answer, Proved, Refuted, Unknown
from tidegauge.checker.core.prove.certificate import Finding, Kind, Obligation
from tidegauge.checker.core.prove.refutation import Renaming, Test
from tidegauge.model.errors import InternalError
from tidegauge.model.language.protocol import Predicate, State, Step

#: A term, or a state made of terms, of `smt` or `order_terms`.
Encoded: TypeAlias = Any


class Trial:
    """Checks one permutation, in every state that the symbolic state `here` stands for.

    `prove` takes a claim, then any premises. `simplified` takes a test for counterexamples and a state that passes it,
    and returns the state to report.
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
        self._state = here
        self._terms = here.terms
        self._prove = prove
        self._simplify = simplified
        # For each cell (scalar state variable), the cell whose value the permutation moves there
        self._source_cells = {target: cell for cell, target in enumerate(renaming.moved)}

    @cached_property
    def _permuted_state(self) -> Encoded:
        return self._state.permuted(self._renaming.permutation)

    def obligations(self) -> Iterator[Obligation]:
        """Yield the result of each obligation.

        The initial states need no solver, so they come first. If they refute the permutation, nothing else is tried.
        """
        initial = self._check_initial_states()
        yield initial
        if initial.finding is Finding.REFUTED:
            return
        for action in self._protocol.actions:
            yield self._check_action(
                action.name, tuple(step for step in self._protocol.steps if step.action == action.name)
            )
        # Liveness properties (`progress`) are recorded as invariants.
        properties = (*self._protocol.invariants, *self._protocol.progress)
        for kind, predicates in ((Kind.INVARIANT, properties), (Kind.WITNESS, self._protocol.witnesses)):
            for predicate in predicates:
                yield self._check_predicate(kind, predicate)

    def _check_initial_states(self) -> Obligation:
        """Check that the permutation maps the set of initial states to itself, by enumeration.

        A permutation is one to one, so if no state leaves this finite set, none is missing from its image.
        """
        initial = self._protocol.initial
        members = set(initial)
        escaping_state = next((state for state in initial if self._renaming.state(state) not in members), None)
        finding = Finding.PROVED if escaping_state is None else Finding.REFUTED
        return Obligation(Kind.INITIAL, "", len(initial), finding, escaping_state)

    def _check_action(self, name: str, steps: tuple[Step, ...]) -> Obligation:
        """Check that each step of an action behaves like the step with permuted arguments."""
        match self._prove(self._terms.all_of(map(self._step_equivalence, steps))):
            case Proved():
                return Obligation(Kind.ACTION, name, len(steps), Finding.PROVED)
            case Unknown(reason):
                return Obligation(Kind.ACTION, name, len(steps), Finding.UNKNOWN, reason=reason)
            case Refuted(state):
                # If no step confirms the refutation, the first step makes `_confirm_refutation` raise.
                step = next((step for step in steps if self._renaming.harms_step(step, state)), steps[0])
                counterexample = self._confirm_refutation(name, partial(self._renaming.harms_step, step), state)
                return Obligation(Kind.ACTION, name, len(steps), Finding.REFUTED, counterexample, step.number)

    def _check_predicate(self, kind: Kind, predicate: Predicate) -> Obligation:
        """Check that the predicate holds in the permuted state if it holds in the state.

        The converse follows, because some power of a permutation is its inverse.
        """
        match self._prove(self._permuted_state.holds(predicate.expr), self._state.holds(predicate.expr)):
            case Proved():
                return Obligation(kind, predicate.name, 1, Finding.PROVED)
            case Unknown(reason):
                return Obligation(kind, predicate.name, 1, Finding.UNKNOWN, reason=reason)
            case Refuted(state):
                counterexample = self._confirm_refutation(
                    predicate.name, partial(self._renaming.harms_predicate, predicate), state
                )
                return Obligation(kind, predicate.name, 1, Finding.REFUTED, counterexample)

    def _confirm_refutation(self, name: str, is_counterexample: Test, state: State) -> State:
        """Return the state to report, once evaluation agrees with the solver that it breaks the symmetry."""
        if not is_counterexample(state):
            raise InternalError(f"the solver refutes {name} with the state {state}, and the evaluator does not agree")
        return self._simplify(is_counterexample, state)

    def _step_equivalence(self, step: Step) -> Encoded:
        """Return the claim that the step and its permuted step, each in its own state, have the same guard and
        effect.
        """
        permuted_step = self._renaming.twin(step)
        enabled = self._state.enabled(step)
        if permuted_step is None:  # The permuted step was left out of the protocol, because it is never enabled.
            return self._terms.negated(enabled)
        claims = [self._terms.same(enabled, self._permuted_state.enabled(permuted_step))]
        claims += [self._terms.implies(enabled, equality) for equality in self._cell_equalities(step, permuted_step)]
        return self._terms.all_of(claims)

    def _cell_equalities(self, step: Step, permuted_step: Step) -> Iterator[Encoded]:
        """Yield, cell by cell, the claim that the renamed successor of the step is the successor of the permuted step.

        Only cells that either step writes are compared, since the permuted state has the renamed value of every other
        cell. Values outside a domain are compared too, so that a model error is an error in every renamed state.
        """
        # `moved` gives the cell to which the permutation moves a value: that of `epoch[A]` goes to `epoch[B]`.
        expected = {self._renaming.moved[cell]: value for cell, value in self._state.updates(step).items()}
        actual = self._permuted_state.updates(permuted_step)
        for cell in sorted({*expected, *actual}):
            value = self._rename_value(cell, expected[cell]) if cell in expected else self._permuted_state.cells[cell]
            yield self._terms.same(value, actual.get(cell, self._permuted_state.cells[cell]))

    def _rename_value(self, target: int, value: Encoded) -> Encoded:
        """Rename a value that the permutation moves to the cell `target`."""
        domain = self._protocol.cells[self._source_cells[target]].domain
        return self._terms.renamed(self._renaming.permutation, domain, value)
