"""Bounds that may be `unbounded`, and the finite window that a search uses in their place."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final

from tidegauge.checker.spec.kafka_source import KafkaSource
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
        if name not in LIFTABLE or not isinstance(source, KafkaSource):
            what = f"{name} cannot be unbounded: only the epochs and crashes of the Kafka model can"
            raise UsageError(what, key=name, instead="Give a whole number")
    bounds = source.bounds()
    # The live epochs: one for each record, one without records in each epoch cache, and the current one.
    sizes = {"epochs": bounds["records"] + bounds["replicas"] + 1 + _SPARE, "crashes": _SPARE}
    if isinstance(source, KafkaSource) and source.initial is not None:  # it names epochs by number
        sizes["epochs"] = max(sizes["epochs"], bounds["epochs"])
    return {name: sizes[name] for name in unbounded}


def proof_window(source: ProtocolSource) -> dict[str, int]:
    """The window with the epochs that normalisers reset: each broker's view and registration. Under KRaft a broker has
    only one of the two at a time."""
    is_kraft = isinstance(source, KafkaSource) and source.rules.controller == "kraft"
    bounds = source.bounds()
    return {"epochs": bounds["epochs"] + bounds["replicas"] * (1 if is_kraft else 2)}
