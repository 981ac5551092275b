"""Registers Kafka as the shipped model. Specs and the generic commands know it only in this form."""

from __future__ import annotations

from tidegauge.checker._kafka.policy import POLICIES, other_meaning, policy_spec
from tidegauge.checker._kafka.spec.missing_features import missing_features
from tidegauge.checker._kafka.spec.source import KafkaSource, kafka_source, kafka_source_of
from tidegauge.checker._kafka.spec.traits import CustomTraits, KafkaTraits
from tidegauge.checker.spec._internal.choice import ShippedModel, register
from tidegauge.checker.spec.protocol_source import ProtocolSource


def _traits(source: ProtocolSource) -> CustomTraits:
    return KafkaTraits(source) if isinstance(source, KafkaSource) else CustomTraits(source)


register(ShippedModel(kafka_source, kafka_source_of, _traits, missing_features, POLICIES, policy_spec, other_meaning))
