"""What every design of Kafka's replication shares: the properties, the lemmas that prove them, and truncation.

    properties    Durability and Agreement, in the words of `conditions` and `deletion`
    recovery/     Recoverability
    lemmas/       the argument that proves the invariants; `argument` and `history` let a design adapt it
    truncation/   where a follower cuts its log, by its `epoch_cache`
    display/      the sentences and pictures of a trace

`rules`, `hooks` and some names here are for extending the full model, which they load on first use.
"""

from typing import TYPE_CHECKING

from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.epoch_cache import UNDEFINED, EpochCache, EpochEnd, end_offset_for, latest
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.state import Epoch, Offset, Replica
from tidegauge.model.kafka.truncation.any_protocol import truncate_log
from tidegauge.model.kafka.truncation.policy import Cut, either_cut

if TYPE_CHECKING:
    from tidegauge.model.study.exports import (
        NAMED_VARIANTS,
        Initial,
        InitialReplica,
        Model,
        Positions,
        Producer,
        RecordId,
        Variant,
        fire,
        kafka,
        send_alter_partition,
        withdraw_alter_partition,
        write_record,
    )
else:

    def __getattr__(name: str) -> object:
        if name not in __all__:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        from tidegauge.model.study import exports

        return getattr(exports, name)


__all__ = [
    "NAMED_VARIANTS",
    "UNDEFINED",
    "Bounds",
    "Cut",
    "Epoch",
    "EpochCache",
    "EpochEnd",
    "Feature",
    "Initial",
    "InitialReplica",
    "Model",
    "Offset",
    "Positions",
    "Producer",
    "RecordId",
    "Replica",
    "Variant",
    "either_cut",
    "end_offset_for",
    "fire",
    "kafka",
    "latest",
    "send_alter_partition",
    "truncate_log",
    "withdraw_alter_partition",
    "write_record",
]
