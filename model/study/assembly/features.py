"""Lists every shipped feature (a setting of the Kafka model, such as `crash=power`) and the modules that install them.

It also has the choices that the variants for real Kafka releases share.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.feature import Feature
from tidegauge.model.study.assembly import later_operations, operations, replication
from tidegauge.model.study.extension.order import FEATURE_ORDER, in_order
from tidegauge.model.study.optional.clients import batched, consumers, reads, retries
from tidegauge.model.study.optional.storage import (
    batches,
    compaction,
    delayed,
    exemptions,
    faults,
    fetch_range,
    log_start,
    tiered_storage,
)
from tidegauge.model.study.proofs import assumption

_OPTIONAL: Final = (reads, log_start, batches, compaction, tiered_storage, consumers, retries, delayed, batched)
_NEWER: Final = (operations, fetch_range, later_operations, assumption, faults, exemptions)

#: Each has `install(model)`, and may have `FEATURES`. Steps are numbered in this order, so a new module goes last.
MODULES: Final = (replication, *_OPTIONAL, *_NEWER)

SHIPPED_FEATURES: Final[dict[str, Feature]] = in_order(
    {feature.name: feature for module in MODULES for feature in vars(module).get("FEATURES", ())}, FEATURE_ORDER
)

#: Users' extensions may be older than these features, so a user's feature of the same name hides the shipped feature.
HIDEABLE: Final = frozenset(feature.name for module in _NEWER for feature in module.FEATURES)


class Inherited(str):
    """A choice that a release's variant has gained since 0.2.0. It yields to the choices of `dataclasses.replace`."""

    __slots__ = ()

    def __reduce__(self) -> tuple[type[str], tuple[str]]:
        return str, (str(self),)  # documents and pickles get plain text


#: No KIP describes this: a re-elected leader that never heard of the leader in between keeps its followers' offsets.
AS_RELEASED: Final = {"positions": "kept"}
#: The messages of the releases, with their bugs. A fetch response stays immediate or lost: a follower that waits for
#: one does nothing else to its log, and drops it in a new epoch, so a delay leads to no other log.
MESSAGES: Final = {
    **AS_RELEASED,
    "isr_messages": Inherited("separate"),
    "known_metadata": Inherited("drops-request"),
    "isr_refusal": Inherited("same-partition-epoch"),
    "fetch_requests": Inherited("may-be-late"),
    "stale_broker_epoch": Inherited("accepted-if-fenced"),
}
