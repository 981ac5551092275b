"""Describes to z3 the states that the proof of symmetry ranges over: all type-correct states, reachable or not.

In such a state, each cell (scalar state variable) is within its domain. Every reachable state is like that, since an
assignment outside a domain is an error that ends the search.

Sequences should also be in normal form, with the lowest value in their unused slots. With a capacity of 3, the log [7]
is stored as length 1 and the slots 7, 0, 0. The normal form is proved by induction before it is assumed. If that fails,
because an action writes beyond a length, nothing is assumed of unused slots.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cached_property
from typing import Any

from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.smt import Solver, Term, Terms
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, State, Step


class TypeCorrect:
    """The type-correct states of a protocol: `state` stands for any one of them.

    `budget`, in z3's resource units, is for showing the normal form of sequences. `further` are expressions outside the
    protocol that claims will refer to.
    """

    def __init__(self, protocol: Protocol, budget: int, further: Iterable[Expr] = ()) -> None:
        self.protocol = protocol
        self.state = self._make_arbitrary_state(further)
        # `terms` combines z3 formulas. The methods of `state` only build such formulas, and a solver decides them.
        self.terms = self.state.terms
        self._budget = budget

    def _make_arbitrary_state(self, further: Iterable[Expr], /) -> Any:
        """Encode the state in bit-vectors. A subclass overrides this and `_make_solver` to use another encoding."""
        return Terms(self.protocol, further).arbitrary()

    def _make_solver(self, assuming: Term, budget: int) -> Solver:
        return Solver(self.state, assuming, budget)

    def solver(self, budget: int) -> Solver:
        """Return a solver whose claims are about all type-correct states."""
        return self._make_solver(self._assumptions, budget)

    def admits(self, state: State) -> bool:
        """Whether a concrete state is type-correct."""
        cells = zip(self.protocol.cells, state, strict=True)
        in_domains = all(cell.domain.low <= value <= cell.domain.high for cell, value in cells)
        return in_domains and (self._is_in_normal_form(state) or not self.normal_form)

    @cached_property
    def normal_form(self) -> bool:
        """Whether unused slots of sequences provably hold the lowest value in every reachable state."""
        if not all(self._is_in_normal_form(state) for state in self.protocol.initial):
            return False
        # `places` lists the slots of all sequences. Without any, there is nothing to prove.
        if not self.terms.places:
            return True
        # The inductive step: from a state in normal form, every step leads to another.
        claim = self.terms.all_of(map(self._preserves_normal_form, self.protocol.steps))
        return isinstance(self._make_solver(self._normal_form_claim, self._budget).prove(claim), Proved)

    @cached_property
    def _assumptions(self) -> Term:
        """What the solver may assume of `state`. That includes the normal form only if it is proved."""
        return self._normal_form_claim if self.normal_form else self.state.in_domains()

    @cached_property
    def _normal_form_claim(self) -> Term:
        """The claim that `state` is within its domains and in normal form."""
        return self.terms.all_of((self.state.in_domains(), self.state.in_normal_form()))

    def _preserves_normal_form(self, step: Step) -> Term:
        """Return the claim that the step, if taken without a model error, keeps the normal form."""
        updates = self.state.updates(step)
        after = self.state.with_cells(updates)
        # Only the updated cells need a test, since the solver assumes that the state before is well formed.
        is_taken = self.terms.all_of((self.state.enabled(step), after.in_domains(updates)))
        return self.terms.implies(is_taken, after.in_normal_form(updates))

    def _is_in_normal_form(self, state: State) -> bool:
        """Return whether a concrete state has the lowest value in each unused slot."""
        cells = self.protocol.cells
        # `slot.cell` and `slot.length` are the numbers of the cells that hold the slot's value and its sequence's
        # length.
        return all(
            slot.index < state[slot.length] or state[slot.cell] == cells[slot.cell].domain.low
            for slot in self.terms.places
        )
