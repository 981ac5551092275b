"""Encodes the formulas of a parameterized proof as SAT circuits, for one number of replicas and every min ISR.

A parameterized proof leaves the number of replicas unknown, which SAT cannot handle. But the premises that imply a goal
with three or four replicas are a good guess at the premises that z3 needs for any number. The prover uses these
circuits for that guess, and to find the smallest cluster in which a goal fails. They prove nothing.
`differences/paths.py` also asks them which sizes reach a path condition.

The base class encodes a formula node by node in `_circuit`. It reads bounds from `sizes`, and state variables from the
table `_cells`. A Skolem constant is an unknown that stands for one replica, and differs from all other such constants.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import product
from typing import Any

from tidegauge.checker.core.prove import circuit as c
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.finite import CircuitEncoder
from tidegauge.checker.core.prove.all_sizes.formulas import Cell, Formula
from tidegauge.checker.core.prove.answers import Refuted
from tidegauge.model.language.symbolic.terms import MIN_ISR_BOUND, REPLICAS_BOUND


class ClusterEncoder(CircuitEncoder):
    """Encodes formulas with min ISR left free, and with Skolem constant number n standing for replica n.

    Calling the encoder with a formula returns a literal, or an integer whose possible `values` are in ascending order.
    The SAT variables are made from `limits`, which has the range of each state variable.
    """

    def __init__(self, limits: Mapping[Cell, tuple[Formula, Formula]], sizes: Mapping[str, int]) -> None:
        # The base class would fill `_cells` from a concrete protocol. There is none for this cluster, so it gets an
        # empty state and no cells, and the table is filled below.
        super().__init__({}, (), sizes)
        self._min_isr = self._circuit.integer(1, sizes[REPLICAS_BOUND])
        # Each unknown function gets a free integer for each tuple of indices, over the widest range that it can have.
        for cell, (low, high) in limits.items():
            lowest = self(low).values[0]
            highest = self(high).values[-1] - 1  # `high` is exclusive
            # An index ranges up to its bound, or up to the largest one if it has none.
            index_ranges = (range(sizes.get(bound_name, max(sizes.values()))) for bound_name in cell.indexed_by)
            self._cells[cell] = {key: self._circuit.integer(lowest, highest) for key in product(*index_ranges)}

    def _encode_operation(self, formula: Formula, bindings: Mapping[Formula, int]) -> Any:
        """Encode a formula that is no quantifier. Only min ISR and Skolem constants differ from the base class."""
        if formula.kind is f.BOUND and formula.value.name == MIN_ISR_BOUND:
            return self._min_isr
        if f.is_skolem_replica(formula):
            return c.constant(formula.value.path[1])  # the constant's number
        return super()._encode_operation(formula, bindings)

    def least_failing_min_isr(self, assumptions: Iterable[Formula], goal: Formula) -> int | None:
        """Return the least min.insync.replicas with which the goal does not follow, if there is one."""
        with self.make_solver(*assumptions) as solver:
            goal_literal = self(goal)
            # If the goal follows for every min ISR, this one question is enough.
            if not isinstance(solver.prove_each(goal_literal), Refuted):
                return None
            for min_isr in self._min_isr.values:
                # The minus negates the literal. Smaller values were not refuted, so a refutation is for this value.
                at_most = -self._min_isr.at_least(min_isr + 1)
                if isinstance(solver.prove_each(goal_literal, [at_most]), Refuted):
                    return min_isr
        return None
