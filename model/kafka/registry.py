"""The modules that the Kafka protocol is assembled from. Each has `install(model)`, and may have `FEATURES`."""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka._extension.features import Feature
from tidegauge.model.kafka._extension.order import FEATURE_ORDER, in_order
from tidegauge.model.kafka._proofs import assumption, lemmas, reductions
from tidegauge.model.kafka.core import controller, fetch, follower, invariants, leader, quiet, runs, synchrony
from tidegauge.model.kafka.mechanisms.clients import _batched, consumers, ledger, reads, retries
from tidegauge.model.kafka.mechanisms.controller import (
    _cancellation,
    _completion,
    _min_insync,
    alter_partition,
    custom_elections,
    elections,
    eligible,
    kraft,
    reassignment,
)
from tidegauge.model.kafka.mechanisms.failures import (
    _checkpoints,
    _clean_stops,
    _directories,
    _offline,
    _page_cache,
    crashes,
    flush,
    kraft_shutdown,
    losses,
    restarts,
    shutdown,
)
from tidegauge.model.kafka.mechanisms.replication import (
    _late_requests,
    _leftovers,
    _long_responses,
    _messages,
    cache_cleaning,
    epoch_caches,
    late_answers,
    positions,
)
from tidegauge.model.kafka.mechanisms.storage import (
    _delayed,
    _fetch_range,
    batches,
    compaction,
    log_start,
    tiered_storage,
)

#: In order of installation: a module may wrap or replace what an earlier one added, and steps are numbered in this
#: order. A new mechanism goes last.
MODULES: Final = (
    controller,
    elections,
    kraft,
    eligible,
    synchrony,
    epoch_caches,
    positions,
    leader,
    alter_partition,
    ledger,
    follower,
    fetch,
    crashes,
    restarts,
    shutdown,
    kraft_shutdown,
    flush,
    losses,
    late_answers,
    cache_cleaning,
    reassignment,
    custom_elections,
    invariants,
    quiet,
    runs,
    lemmas,
    reductions,
    reads,
    log_start,
    batches,
    compaction,
    tiered_storage,
    consumers,
    retries,
    _delayed,
    _batched,
    _messages,
    _late_requests,
    _min_insync,
    _cancellation,
    _clean_stops,
    _directories,
    _page_cache,
    _completion,
    _offline,
    _checkpoints,
    _long_responses,
    _leftovers,
    _fetch_range,
    assumption,
)

SHIPPED_FEATURES: Final[dict[str, Feature]] = in_order(
    {feature.name: feature for module in MODULES for feature in vars(module).get("FEATURES", ())}, FEATURE_ORDER
)

#: Features that are newer than custom mechanisms. A mechanism's own feature of the same name hides one of these.
_HIDEABLE: Final = frozenset(
    feature.name for module in MODULES[MODULES.index(_messages) :] for feature in vars(module).get("FEATURES", ())
)
