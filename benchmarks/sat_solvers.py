"""CaDiCaL beside z3's SAT core: CPU time inside the solver, for the same clauses and questions of one proof.

python benchmarks/sat_solvers.py [LOG_SIZE EPOCHS]
"""

from __future__ import annotations

import sys
import time
from collections.abc import Sequence
from typing import Any
from unittest.mock import patch

import pysolvers
import z3

from tidegauge.checker._core.prove.induction import prove_inductive
from tidegauge.checker._core.prove.sat import Hypothesis
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka


class Shadow:
    """Stands between the checker and CaDiCaL, and asks z3 the same. Only the calls that solve are timed."""

    def __init__(self) -> None:
        self.seconds = {"CaDiCaL": 0.0, "z3": 0.0}
        self._add, self._solve = pysolvers.cadical195_add_cl, pysolvers.cadical195_solve_lim
        self._handle = self._z3 = None
        self._text: list[str] = []
        self._declared = 0

    def add(self, handle: Any, clause: Sequence[int]) -> Any:
        if handle is not self._handle:
            self._handle, self._z3, self._text, self._declared = handle, z3.SolverFor("QF_FD"), [], 0
        while self._declared < max(map(abs, clause)):
            self._declared += 1
            self._text.append(f"(declare-const x{self._declared} Bool)")
        literals = " ".join(f"x{each}" if each > 0 else f"(not x{-each})" for each in clause)
        self._text.append(f"(assert (or {literals}))")
        return self._add(handle, clause)

    def solve(self, handle: Any, question: Sequence[int], signals: int) -> int:
        started = time.process_time()
        status: int = self._solve(handle, question, signals)
        self.seconds["CaDiCaL"] += time.process_time() - started
        if status and self._z3 is not None:
            self._z3.from_string("".join(self._text))
            self._text = []
            assumed = [z3.Bool(f"x{each}") if each > 0 else z3.Not(z3.Bool(f"x{-each}")) for each in question]
            started = time.process_time()
            answer = self._z3.check(*assumed)
            self.seconds["z3"] += time.process_time() - started
            assert answer == (z3.sat if status > 0 else z3.unsat), "the solvers disagree"
        return status


def main(log_size: int = 4, epochs: int = 8) -> None:
    protocol = kafka(NAMED_VARIANTS["kraft/kip-966"], Bounds(3, log_size, log_size, epochs, epochs, 2, epochs))
    shadow = Shadow()
    with (
        patch.multiple(pysolvers, cadical195_add_cl=shadow.add, cadical195_solve_lim=shadow.solve),
        patch.object(Hypothesis, "confirms", return_value=False),  # or MiniSat would answer most questions
    ):
        certificate = prove_inductive(protocol, protocol.lemmas, symmetry=True)
    print(f"{len(certificate.proved)} of {len(protocol.lemmas)} lemmas proved; the solvers agree on every question")
    for name, seconds in shadow.seconds.items():
        print(f"{name:8} {seconds:6.1f} s")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
