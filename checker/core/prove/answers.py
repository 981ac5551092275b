"""The three answers that a solver can give when it is asked to prove a claim about all states.

The SAT solver (`sat.py`) and z3 (`smt.py`) both return these, so that a proof can be written once for either. A caller
may rely on a claim only after `Proved`.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import TypeAlias

from tidegauge.model.language.protocol import State


@dataclass(frozen=True, slots=True)
class Proved:
    """The claim holds in every state asked about."""


@dataclass(frozen=True, slots=True)
class Refuted:
    """The solver finds the claim false in `state`. Trust that only after evaluating the claim there in plain Python."""

    state: State


@dataclass(frozen=True, slots=True)
class Unknown:
    """The solver has neither proved nor refuted the claim, for example because the budget ran out."""

    reason: str


class RecoveryNotProved(Exception):
    """There is no proof that the protocol can always recover from faults. The argument says why, as part of a
    sentence.
    """


#: The `reason` of an `Unknown` whose budget has run out.
BUDGET_SPENT = "the budget is spent"

Answer: TypeAlias = Proved | Refuted | Unknown
