"""The Kafka replication protocol: one definition, assembled from a variant (which rules) and bounds (how large).

`roles/` has it by role, and `tidegauge show SPEC` prints what one spec assembles. Custom code extends it through a
`Model` and the calls exported here (model/kafka/docs/mechanisms.md).
"""

from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.core.initial import Initial, InitialReplica
from tidegauge.model.kafka.core.rules import EpochCache, Positions, Producer
from tidegauge.model.kafka.core.state import Epoch, Offset, Replica
from tidegauge.model.kafka.epoch_cache import UNDEFINED, EpochEnd, end_offset_for, latest
from tidegauge.model.kafka.extension.assembly import Model
from tidegauge.model.kafka.extension.features import Feature
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.proofs.reductions import RecordId
from tidegauge.model.kafka.protocol import kafka
from tidegauge.model.kafka.roles.calls import send_alter_partition, withdraw_alter_partition, write_record
from tidegauge.model.kafka.staging.any_protocol import truncate_log
from tidegauge.model.kafka.truncation.policy import Cut, either_cut
from tidegauge.model.kafka.variant import NAMED_VARIANTS, Variant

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
