"""Chooses the finite numbers with which a search covers `unbounded` epochs or crashes of Kafka's model.

Only a few epochs are in use in any state, so the search can renumber them and reuse the rest. Likewise it can give back
a crash that was counted. It then stays within a finite range, called the window. `Spec.changed` sets the bounds to that
window, and `_core/reduced/` does the search.

For example, a state that uses only the epochs 3, 7 and 8 behaves like one with 0, 1 and 2. A `source` is the recipe for
a protocol with its bounds. `traits_of` tells what kind it is, and `is_shipped` means Kafka's built-in model.
"""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model.errors import UsageError

UNBOUNDED: Final = "unbounded"
# The bounds that may be unbounded.
LIFTABLE: Final = ("epochs", "crashes")

#: This reachability condition is about the bound on epochs itself, so it is dropped if epochs are unbounded.
LAST_EPOCH: Final = "EpochsUsedUp"

#: A stored state needs room for the next election or crash, and so does its successor.
_HEADROOM: Final = 2


def window(source: ProtocolSource, unbounded: Collection[str]) -> dict[str, int]:
    """Return the window's size for each of these bounds. Raise `UsageError` for a bound that cannot be unbounded."""
    for name in unbounded:
        if name not in LIFTABLE or not traits_of(source).is_shipped:
            problem = f"{name} cannot be unbounded: only the epochs and crashes of the Kafka model can"
            raise UsageError(problem, key=name, instead="Give a whole number")
    bounds = source.bounds()
    # The epochs in use are one for each record, one without records in each replica's epoch cache, and the current
    # epoch.
    sizes = {"epochs": bounds["records"] + bounds["replicas"] + 1 + _HEADROOM, "crashes": _HEADROOM}
    # A spec's own initial state names epochs by number, and these must fit.
    if traits_of(source).has_initial():
        sizes["epochs"] = max(sizes["epochs"], bounds["epochs"])
    return {name: sizes[name] for name in unbounded}


def proof_window(source: ProtocolSource) -> dict[str, int]:
    """Return the larger window for proofs, with room for the stale epochs in brokers' variables that the search
    resets.
    """
    # The source already has the search's window as its bounds.
    bounds = source.bounds()
    return {"epochs": bounds["epochs"] + bounds["replicas"] * traits_of(source).epochs_per_broker()}
