"""Chooses the finite numbers, called the window, that stand in for `unbounded` epochs or crashes of Kafka's model.

Only a proof covers any number. `Spec.changed` sets the bounds to the window, at which `decide/unbounded.py` looks for
counterexamples and witnesses.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model.errors import UsageError

UNBOUNDED: Final = "unbounded"
# The bounds that may be unbounded.
LIFTABLE: Final = ("epochs", "crashes")

#: This reachability condition is about the bound on epochs itself, so it is dropped if epochs are unbounded.
LAST_EPOCH: Final = "EpochsUsedUp"


def window(source: ProtocolSource, unbounded: Collection[str]) -> dict[str, int]:
    """Return the window's size for each of these bounds. Raise `UsageError` for a bound that cannot be unbounded."""
    for name in unbounded:
        if name not in LIFTABLE or not traits_of(source).is_shipped:
            problem = f"{name} cannot be unbounded: only the epochs and crashes of the Kafka model can"
            raise UsageError(problem, key=name, instead="Give a whole number")
    bounds = source.bounds()
    # There is an epoch for each record, one without records for each replica, and a few to spare.
    sizes = {"epochs": bounds["records"] + bounds["replicas"] + 3, "crashes": 2}
    return {name: max(sizes[name], bounds[name]) for name in unbounded}
