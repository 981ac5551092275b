"""The full model's part of the names that `tidegauge.model.kafka` documents."""

from tidegauge.model.kafka.core.initial import Initial, InitialReplica
from tidegauge.model.kafka.core.rules import Positions, Producer
from tidegauge.model.kafka.extension.assembly import Model
from tidegauge.model.kafka.hooks import fire
from tidegauge.model.kafka.proofs.reductions import RecordId
from tidegauge.model.kafka.protocol import kafka
from tidegauge.model.kafka.roles.calls import send_alter_partition, withdraw_alter_partition, write_record
from tidegauge.model.kafka.variant import NAMED_VARIANTS, Variant

__all__ = [
    "NAMED_VARIANTS",
    "Initial",
    "InitialReplica",
    "Model",
    "Positions",
    "Producer",
    "RecordId",
    "Variant",
    "fire",
    "kafka",
    "send_alter_partition",
    "withdraw_alter_partition",
    "write_record",
]
