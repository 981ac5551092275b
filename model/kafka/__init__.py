"""The Kafka replication protocol: one definition, assembled from a variant (which rules) and bounds (how large).

Read in this order: `state`; the core actions in `controller`, `leader` and `follower`; `invariants`; then any module of
`mechanisms`. `registry` lists the modules, and `assembly` and `hooks` are the interface that they are written against.
"""

from tidegauge.model.kafka.assembly import Model
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.features import Feature
from tidegauge.model.kafka.initial import Initial, InitialReplica
from tidegauge.model.kafka.protocol import kafka
from tidegauge.model.kafka.variant import NAMED_VARIANTS, Variant

__all__ = ["NAMED_VARIANTS", "Bounds", "Feature", "Initial", "InitialReplica", "Model", "Variant", "kafka"]
