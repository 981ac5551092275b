"""The full model's part of the names that `tidegauge.model.kafka` documents."""

from tidegauge.model.kafka.hooks import fire
from tidegauge.model.study.core.initial import Initial, InitialReplica
from tidegauge.model.study.core.rules import Positions, Producer
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.proofs.reductions import RecordId
from tidegauge.model.study.protocol import kafka
from tidegauge.model.study.roles.calls import send_alter_partition, withdraw_alter_partition, write_record
from tidegauge.model.study.variant import NAMED_VARIANTS, Variant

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
