"""Encodes formulas about a crowd as circuits, for one number of replicas and every min ISR.

A *crowd* has an unknown number of replicas, which SAT cannot handle. But the premises that imply a goal with three or
four replicas are a good guess at those that z3 needs for any number. This only gives such advice, and proves nothing.

`CROWD` is the bound on the number of replicas, and `QUORUM` is min.insync.replicas. Calling a `Cluster` with a formula
returns its circuit: a literal, or an integer with its possible `values` in ascending order.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import product
from typing import Any

from tidegauge.checker._core.prove import circuit as c
from tidegauge.checker._core.prove.all_sizes import formulas as f
from tidegauge.checker._core.prove.all_sizes.finite import Circuits
from tidegauge.checker._core.prove.all_sizes.formulas import Cell, Formula
from tidegauge.checker._core.prove.answers import Refuted
from tidegauge.model.language._symbolic.terms import CROWD, QUORUM


class Cluster(Circuits):
    """Circuits in which each name stands for the replica of its number, and min ISR (the `QUORUM`) is free.

    There is no ordinary staging to take cells from, so they are made from the `limits` of a `System`.
    """

    def __init__(self, limits: Mapping[Cell, tuple[Formula, Formula]], sizes: Mapping[str, int]) -> None:
        super().__init__({}, (), sizes)
        self._quorum = self._circuit.integer(1, sizes[CROWD])
        # Each unknown function gets a free integer for each tuple of indices, over the widest range that it can have.
        for cell, (low, high) in limits.items():
            least = self(low).values[0]
            most = self(high).values[-1] - 1  # `high` is exclusive
            # An index ranges up to its bound, or up to the largest one if it has none.
            keys = (range(sizes.get(up_to, max(sizes.values()))) for up_to in cell.indexed_by)
            self._cells[cell] = {key: self._circuit.integer(least, most) for key in product(*keys)}

    def _plain(self, formula: Formula, given: Mapping[Formula, int]) -> Any:
        """Encode a formula that is no quantifier, as `Circuits` does, except for min ISR and names."""
        if formula.kind is f.BOUND and formula.value.name == QUORUM:
            return self._quorum
        if f.is_name(formula):
            return c.constant(formula.value.path[1])  # the name's number
        return super()._plain(formula, given)

    def least_quorum(self, assumed: Iterable[Formula], goal: Formula) -> int | None:
        """Return the least min.insync.replicas with which the goal does not follow, if there is one."""
        with self.solver(*assumed) as solver:
            claim = self(goal)
            if not isinstance(solver.prove_each(claim), Refuted):
                return None
            for quorum in self._quorum.values:
                at_most = -self._quorum.at_least(quorum + 1)
                if isinstance(solver.prove_each(claim, [at_most]), Refuted):
                    return quorum
        return None
