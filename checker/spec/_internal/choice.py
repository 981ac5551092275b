"""Which kind of source a spec has. The Kafka package builds on this one, so it is imported on first use."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING, Any

from tidegauge.checker.spec._internal.traits import Traits
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.table import Table

if TYPE_CHECKING:
    from tidegauge.checker._kafka.spec.source import KafkaSource


def shipped_source(top: Table) -> ProtocolSource:
    """That of a spec which names no custom protocol."""
    from tidegauge.checker._kafka.spec.source import kafka_source

    return kafka_source(top)


def shipped_source_of(document: Mapping[str, Any], code: Sequence[Path], policy: Path | None) -> ProtocolSource:
    """That of a trace which names no custom protocol."""
    from tidegauge.checker._kafka.spec.source import kafka_source_of

    return kafka_source_of(document, code, policy)


def as_kafka(source: ProtocolSource | None) -> KafkaSource | None:
    from tidegauge.checker._kafka.spec.source import KafkaSource

    return source if isinstance(source, KafkaSource) else None


def traits_of(source: ProtocolSource) -> Traits:
    from tidegauge.checker._kafka.spec.traits import CustomTraits, KafkaTraits

    return KafkaTraits(kafka) if (kafka := as_kafka(source)) else CustomTraits(source)
