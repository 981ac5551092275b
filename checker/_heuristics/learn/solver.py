"""MiniSat over a net, for very many easy questions, with unsat cores and with models that resemble a given state."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Sequence
from typing import Final

import numpy as np
import pysolvers
from pysat.solvers import MinisatGH

from tidegauge.checker._core.prove.circuit import FALSE, IF, TRUE, Literal
from tidegauge.checker._heuristics.learn.net import Array, Cone, GaveUp, Net

#: A query runs in slices, so that it can be interrupted. The first slice counts as one unit of work.
_MAX_SLICES: Final = 200
_CONFLICTS_PER_SLICE: Final = 2_000
_WORK_PER_EXTRA_SLICE: Final = 100
_add: Final = pysolvers.minisatgh_add_cl


class Solver:
    """Translates gates when they are first used. `gates` has the gate of each of its variables."""

    def __init__(self, net: Net, charge: Callable[[int], None], facts: Iterable[Literal] = ()) -> None:
        self._net = net
        self._charge = charge
        self._owner = MinisatGH()
        self._sat = self._owner.minisat
        self.gates = list(range(net.inputs))
        self._names = {each: each for each in range(1 - net.inputs, net.inputs)}
        self._cone: Cone | None = None
        for each in self.gates[2:]:
            _add(self._sat, (-each, net.gates[each][1]))
        self.require((TRUE, *facts))

    def name(self, literal: Literal) -> int:
        names = self._names
        sat = self._sat
        if literal not in names:
            number = abs(literal)
            gate = self._net.gates[number]
            args = [names.get(arg) or self.name(arg) for arg in gate[1:]]
            out = len(self.gates)
            names[number] = out
            names[-number] = -out
            self.gates.append(number)
            if gate[0] == IF:
                for unless, value in (-args[0], args[1]), (args[0], args[2]):
                    _add(sat, (unless, -value, out))
                    _add(sat, (unless, value, -out))
            else:
                for arg in args:
                    _add(sat, (-out, arg))
                _add(sat, [out, *[-arg for arg in args]])
        return names[literal]

    def require(self, facts: Iterable[Literal]) -> None:
        for fact in facts:
            _add(self._sat, [self.name(fact)])

    def switch(self, cubes: Iterable[Sequence[Literal]]) -> int:
        """A new variable that excludes the cubes in questions that assume it."""
        switch = len(self.gates)
        self.gates.append(FALSE)
        pysolvers.minisatgh_setphases(self._sat, [-switch])
        for cube in cubes:
            _add(self._sat, [-switch, *[-self.name(each) for each in cube]])
        return switch

    def switch_off(self, switch: int) -> None:
        _add(self._sat, [-switch])

    def allows(self, target: Literal, switches: Iterable[int] = ()) -> bool:
        question = [self.name(target), *switches]
        for spent in range(_MAX_SLICES):
            self._charge(_WORK_PER_EXTRA_SLICE if spent else 1)
            pysolvers.minisatgh_cbudget(self._sat, _CONFLICTS_PER_SLICE)
            if (answer := pysolvers.minisatgh_solve_lim(self._sat, question, 0, 0)) is not None:
                return bool(answer)
        raise GaveUp

    def core(self) -> set[int]:
        return set(pysolvers.minisatgh_core(self._sat) or ())

    def model(self) -> Array:
        return np.array([0, *pysolvers.minisatgh_model(self._sat)[: self._net.inputs - 1]]) > 0

    def resemble(self, state: Array) -> None:
        if self._cone is None or len(self._cone.roots) != len(self.gates) - 1:
            self._cone = Cone(self._net, self.gates[1:])
        names = np.arange(1, len(self.gates))
        pysolvers.minisatgh_setphases(self._sat, np.where(self._cone.at(state), names, -names).tolist())
