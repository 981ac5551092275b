"""A solver's results for a claim."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TypeAlias

from tidegauge.model.language.protocol import State


@dataclass(frozen=True, slots=True)
class Proved:
    """The claim holds in every state asked about."""


@dataclass(frozen=True, slots=True)
class Refuted:
    """The solver finds the claim false in `state`; trust that only once the evaluator confirms it."""

    state: State


@dataclass(frozen=True, slots=True)
class Unknown:
    """The solver has neither proved nor refuted the claim, for example because the budget ran out."""

    reason: str


class Unproved(Exception):
    """Recovery is not proved. The argument says why, as part of a sentence."""


#: The `reason` of an `Unknown` whose budget has run out.
BUDGET_SPENT = "the budget is spent"

Answer: TypeAlias = Proved | Refuted | Unknown
