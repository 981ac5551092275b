"""Bounds that may be `unbounded`, and the finite window that a search uses in their place."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model.errors import UsageError

UNBOUNDED: Final = "unbounded"
LIFTABLE: Final = ("epochs", "crashes")

#: This witness is about the bound on epochs itself.
LAST_EPOCH: Final = "EpochsUsedUp"

#: A stored state has room for the next election or crash, and so has the state after it.
_SPARE: Final = 2


def window(source: ProtocolSource, unbounded: Collection[str]) -> dict[str, int]:
    """The numbers that stand for the unbounded bounds. Raises `UsageError` for one that cannot be unbounded."""
    for name in unbounded:
        if name not in LIFTABLE or not traits_of(source).is_shipped:
            what = f"{name} cannot be unbounded: only the epochs and crashes of the Kafka model can"
            raise UsageError(what, key=name, instead="Give a whole number")
    bounds = source.bounds()
    # The live epochs: one for each record, one without records in each epoch cache, and the current one.
    sizes = {"epochs": bounds["records"] + bounds["replicas"] + 1 + _SPARE, "crashes": _SPARE}
    if traits_of(source).has_initial():  # it names epochs by number
        sizes["epochs"] = max(sizes["epochs"], bounds["epochs"])
    return {name: sizes[name] for name in unbounded}


def proof_window(source: ProtocolSource) -> dict[str, int]:
    """The window with the epochs that normalisers reset."""
    bounds = source.bounds()
    return {"epochs": bounds["epochs"] + bounds["replicas"] * traits_of(source).epochs_per_broker()}
