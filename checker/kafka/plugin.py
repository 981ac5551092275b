"""Registers Kafka with the generic checker, which imports this module the first time that it needs the shipped model.

The checker knows nothing of Kafka, and reaches it only through the functions in `ShippedModel`. The code for machines
(users' edited copies of the one-file Kafka state machine) is imported late, so that other checks need not load it.
"""

from __future__ import annotations

from pathlib import Path

from tidegauge.checker.kafka.spec.missing_features import missing_features
from tidegauge.checker.kafka.spec.source import KafkaSource, kafka_source, kafka_source_of
from tidegauge.checker.kafka.spec.traits import CustomTraits, KafkaTraits
from tidegauge.checker.spec.internal.choice import ShippedModel, register
from tidegauge.checker.spec.internal.traits import Traits
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.user_protocol import UserSource


def _make_traits(source: ProtocolSource) -> Traits:
    """Return the object that answers the checker's model-specific questions, such as which bounds to try.

    A source is the recipe for a protocol: Kafka's configurable model, a machine, or else a user's own protocol.
    """
    if isinstance(source, KafkaSource):
        return KafkaTraits(source)
    if isinstance(source, UserSource) and source._is_machine:
        from tidegauge.checker.kafka.machine.traits import MachineTraits

        return MachineTraits(source)
    return CustomTraits(source)


def _load_machine(name: str, path: Path) -> UserSource:
    from tidegauge.checker.kafka.machine.loading.source import load_machine_source

    return load_machine_source(name, path)


def _warm_up(text: str) -> None:
    """Do the slow work that checks of a machine's file with this text share, without running the file."""
    from tidegauge.checker.kafka.machine import traits  # noqa: F401  # so that no check has to load them
    from tidegauge.checker.kafka.machine.comparison.pair import prestage_original
    from tidegauge.checker.kafka.machine.loading.source import DEFAULT_MACHINE_BOUNDS

    # A copy is compared with the shipped machine that it began as, so build and cache that machine now.
    prestage_original(text, DEFAULT_MACHINE_BOUNDS)


register(
    ShippedModel(
        # reads the model from a spec
        kafka_source,
        # reads the model from a stored trace
        kafka_source_of,
        _make_traits,
        # suggests settings that make a refused request valid
        missing_features,
        _load_machine,
        _warm_up,
    )
)
