"""Registers Kafka as the shipped model. Specs and the generic commands know it only in this form."""

from __future__ import annotations

from pathlib import Path

from tidegauge.checker._kafka.policy import POLICIES, other_meaning, policy_spec
from tidegauge.checker._kafka.spec.missing_features import missing_features
from tidegauge.checker._kafka.spec.source import KafkaSource, kafka_source, kafka_source_of
from tidegauge.checker._kafka.spec.traits import CustomTraits, KafkaTraits
from tidegauge.checker.spec._internal.choice import ShippedModel, register
from tidegauge.checker.spec._internal.traits import Traits
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.user_protocol import UserSource


def _traits(source: ProtocolSource) -> Traits:
    if isinstance(source, KafkaSource):
        return KafkaTraits(source)
    if isinstance(source, UserSource) and source._is_machine:
        from tidegauge.checker._kafka.machine.traits import MachineTraits

        return MachineTraits(source)
    return CustomTraits(source)


def _machine(name: str, path: Path) -> UserSource:
    from tidegauge.checker._kafka.machine.source import machine_source

    return machine_source(name, path)


def _warm_up(text: str) -> None:
    from tidegauge.checker._kafka.machine import locality, traits  # noqa: F401  # so that no check has to load them
    from tidegauge.checker._kafka.machine.original import stage_ahead
    from tidegauge.checker._kafka.machine.source import BOUNDS

    stage_ahead(text, BOUNDS)


register(
    ShippedModel(
        kafka_source,
        kafka_source_of,
        _traits,
        missing_features,
        POLICIES,
        policy_spec,
        other_meaning,
        _machine,
        _warm_up,
    )
)
