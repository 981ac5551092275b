"""Registers Kafka with the generic checker, which imports this module the first time that it needs the shipped model.

The layers below reach Kafka only through the functions in `ShippedModel`. The code for machines and that of the full
model are imported late, so that a check of one does not load the other.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Any

from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import ShippedModel, register
from tidegauge.checker.spec.designs import is_unstamped_machine
from tidegauge.checker.spec.keys import POLICY_VARIANT, VARIANT
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.table import Table
from tidegauge.checker.spec.traits import Traits
from tidegauge.checker.spec.user_protocol import UserSource


def _make_traits(source: ProtocolSource) -> Traits:
    """Return the object that answers the checker's model-specific questions, such as which bounds to try."""
    if isinstance(source, UserSource) and source._is_machine:
        from tidegauge.checker.kafka.machine.policy_source import PolicySource, PolicyTraits
        from tidegauge.checker.kafka.machine.traits import MachineTraits
        from tidegauge.checker.migrations.unstamped.source import UnstampedSource

        if isinstance(source, UnstampedSource):
            from tidegauge.checker.migrations.unstamped.traits import UnstampedTraits

            return UnstampedTraits(source)
        return PolicyTraits(source) if isinstance(source, PolicySource) else MachineTraits(source)
    if isinstance(source, UserSource) and not source._may_use_full_model():
        return Traits(source)
    from tidegauge.checker.study.spec.source import KafkaSource
    from tidegauge.checker.study.spec.traits import CustomTraits, KafkaTraits

    return KafkaTraits(source) if isinstance(source, KafkaSource) else CustomTraits(source)


def _read_variant(table: Table) -> ProtocolSource:
    from tidegauge.checker.study.spec.source import kafka_source

    return kafka_source(table)


def _find_spec_of_trace(name: str, variant: object) -> Spec | None:
    if variant == POLICY_VARIANT:
        from tidegauge.checker.kafka.machine.policy_specs import find_spec_of_trace

        return find_spec_of_trace(name)
    return None


def _read_source_of_trace(document: Mapping[str, Any], code: Sequence[Path], policy: Path | None) -> ProtocolSource:
    if document.get(VARIANT) == POLICY_VARIANT:
        from tidegauge.checker.kafka.machine.policy_specs import read_source_of_trace

        return read_source_of_trace(document, policy)
    from tidegauge.checker.study.spec.source import kafka_source_of

    return kafka_source_of(document, code, policy)


def _list_missing_features(requests: Any) -> Iterable[dict[str, str]]:
    from tidegauge.checker.study.spec.missing_features import missing_features

    return missing_features(requests)


def _load_machine(name: str, path: Path) -> UserSource:
    if is_unstamped_machine(path):
        from tidegauge.checker.migrations.unstamped.source import load_unstamped_source

        return load_unstamped_source(name, path)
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
        source=_read_variant,
        spec_of_trace=_find_spec_of_trace,
        source_of_trace=_read_source_of_trace,
        traits=_make_traits,
        missing_features=_list_missing_features,
        machine=_load_machine,
        warm_up=_warm_up,
    )
)
