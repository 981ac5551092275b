"""The modules that the Kafka protocol is assembled from. Each has `install(model)`, and may have `FEATURES`."""

from __future__ import annotations

from importlib import import_module
from typing import Final

from tidegauge.model.kafka.features import Feature
from tidegauge.model.kafka.order import FEATURE_ORDER, in_order

#: In order of installation: a module may wrap or replace what an earlier one added, and steps are numbered in this
#: order. A new mechanism goes last.
_NAMES: Final = (
    "controller",
    "mechanisms.elections",
    "mechanisms.kraft",
    "mechanisms.eligible",
    "synchrony",
    "mechanisms.epoch_caches",
    "mechanisms.positions",
    "leader",
    "mechanisms.alter_partition",
    "mechanisms.ledger",
    "follower",
    "mechanisms.on_fetch",
    "mechanisms.crashes",
    "mechanisms.restarts",
    "mechanisms.shutdown",
    "mechanisms.kraft_shutdown",
    "mechanisms.flush",
    "mechanisms.losses",
    "mechanisms.late_answers",
    "mechanisms.cache_cleaning",
    "mechanisms.reassignment",
    "mechanisms.custom_elections",
    "invariants",
    "quiet",
    "runs",
    "lemmas",
    "reductions",
    "mechanisms.reads",
    "mechanisms.log_start",
    "mechanisms.batches",
    "mechanisms.compaction",
    "mechanisms.tiered_storage",
    "mechanisms.consumers",
    "mechanisms.retries",
)
MODULES: Final = tuple(import_module(f"tidegauge.model.kafka.{name}") for name in _NAMES)

SHIPPED_FEATURES: Final[dict[str, Feature]] = in_order(
    {feature.name: feature for module in MODULES for feature in vars(module).get("FEATURES", ())}, FEATURE_ORDER
)
