"""Conditions on the state that say where a Kafka record is.

`model/kafka/display/whereabouts.py` builds them for each record. The report of a counterexample that loses a record
evaluates them along the trace, to tell when the record was stored, committed and lost.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from tidegauge.model.language.expr import Expr


@dataclass(frozen=True, slots=True)
class Whereabouts:
    """The conditions for one record. `stored` and `down` have a condition for each replica, by the replica's name."""

    acknowledged: Expr
    committed: Expr
    stored: Mapping[str, Expr]
    down: Mapping[str, Expr]
