"""Adapts the SAT circuit's order encoding to the interface of the bit-vector encoding in `smt.py`.

So `symmetry_obligations.py` can state its claims once, for both encodings. Here, a term is a literal of the circuit or
an integer, which is a list of the literals x >= 1, x >= 2 and so on. A state has one such integer for each cell (scalar
state variable). A method that returns a `Literal` builds a claim, and does not decide it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from tidegauge.checker.core.prove.circuit import Circuit, Integer, Literal, constant
from tidegauge.checker.core.prove.normal_form import sequence_places
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Permutation, Protocol, Step


class OrderTerms:
    """Makes the terms of one protocol. Encoding a number raises `TooWide` if it has too many values."""

    def __init__(self, protocol: Protocol, circuit: Circuit | None = None) -> None:
        self.protocol = protocol
        # The cells that are slots of sequences, each with its index and the cell that holds the sequence's length
        self.places = tuple(sequence_places(protocol))
        self.circuit = circuit or Circuit()

    def arbitrary(self) -> OrderState:
        """Return a state that stands for any within the domains."""
        return OrderState(self, arbitrary(self.protocol.cells, self.circuit))

    def renamed(self, permutation: Permutation, domain: Scalar, value: Integer) -> Integer:
        """Return what a value of `domain` becomes under the permutation. Values outside the domain stay as they are."""
        # A permutation renames the members of one scalarset, such as the replicas, and no values of other types.
        if domain.sort != permutation.scalarset:
            return value
        # A member is stored as an integer code, and `permutation.code` gives the code of its image.
        image = {code: permutation.code(domain, code) if code in domain.codes() else code for code in value.values}
        return self.circuit.renamed(value, image)

    def all_of(self, terms: Iterable[Literal]) -> Literal:
        return self.circuit.all_of(terms)

    def negated(self, term: Literal) -> Literal:
        return -term

    def same(self, left: Any, right: Any) -> Literal:
        """Return the claim that two integers, or two literals, are equal."""
        return self.circuit.equal(left, right) if isinstance(left, Integer) else self.circuit.iff(left, right)

    def implies(self, premise: Literal, conclusion: Literal) -> Literal:
        return self.circuit.implies(premise, conclusion)


class OrderState:
    """A state whose cells are integers of the circuit."""

    def __init__(self, terms: OrderTerms, symbolic: Symbolic) -> None:
        self.terms = terms
        # `Symbolic` does the encoding: `holds` gives the literal of a condition, and `value` the integer of an
        # expression.
        self.symbolic = symbolic
        self.cells = symbolic.values

    def holds(self, condition: Expr) -> Literal:
        return self.symbolic.holds(condition)

    def enabled(self, step: Step) -> Literal:
        return self.symbolic.holds(step.enabled)

    def updates(self, step: Step) -> dict[int, Integer]:
        """Return the new value of each cell that the step writes."""
        return {update.cell: self.symbolic.value(update.value) for update in step.updates}

    def with_cells(self, changed: Mapping[int, Integer]) -> OrderState:
        return OrderState(self.terms, self.symbolic.with_values(changed))

    def permuted(self, permutation: Permutation) -> OrderState:
        """Return the state with the members renamed: each value moves to its cell's image, and is renamed itself."""
        protocol = self.terms.protocol
        # If A and B are swapped, `leader_of[A] = B` becomes `leader_of[B] = A`. `moved_cells` has each cell's image.
        moves = zip(protocol.cells, self.cells, protocol.moved_cells(permutation), strict=True)
        return self.with_cells(
            {target: self.terms.renamed(permutation, cell.domain, value) for cell, value, target in moves}
        )

    def in_domains(self, changed: Collection[int] | None = None) -> Literal:
        """Return the claim that every cell, or every one among the `changed`, is within its domain."""
        cells = self.terms.protocol.cells
        if changed is not None:
            cells = tuple(cells[number] for number in changed)
        circuit = self.terms.circuit
        return circuit.all_of(
            circuit.within(self.cells[cell.number], cell.domain.low, cell.domain.high) for cell in cells
        )

    def in_normal_form(self, changed: Collection[int] | None = None) -> Literal:
        """Return the claim that each slot beyond a sequence's length holds the lowest value.

        With `changed`, it is only about the slots whose value or whose sequence's length is among those cells.
        """
        cells = self.terms.protocol.cells
        circuit = self.terms.circuit
        return circuit.all_of(
            circuit.implies(
                -self.cells[slot.length].at_least(slot.index + 1),  # the slot is unused
                circuit.equal(self.cells[slot.cell], constant(cells[slot.cell].domain.low)),
            )
            for slot in self.terms.places
            if changed is None or slot.cell in changed or slot.length in changed
        )
