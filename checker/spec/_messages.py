"""Specs from before the presets had Kafka's messages: their custom code, their traces and their checkpoints."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Final

from tidegauge.checker.spec.kafka_size import estimate
from tidegauge.checker.spec.kafka_source import KafkaSource
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model.errors import ModelError, UsageError
from tidegauge.model.kafka._custom_code import misses_isr_messages, misses_late_fetches
from tidegauge.model.kafka.protocol import assemble
from tidegauge.model.kafka.registry import _HIDEABLE, SHIPPED_FEATURES

_SUFFIX: Final = "-messages"
_MERGED: Final = {"fetch_requests": "arrive", "isr_messages": "merged"}


def fitted(source: ProtocolSource, stated: Collection[str]) -> ProtocolSource:
    """Without the messages of its variant that would bypass its custom code or make its states too large. `stated`
    features stay."""
    if not isinstance(source, KafkaSource) or not source.name.endswith(_SUFFIX):
        return source
    optional = {name: rule for name, rule in _MERGED.items() if name not in stated}
    for off in ({}, *({name: rule} for name, rule in optional.items()), optional):
        candidate = replace(source, rules=source.rules.changed(off))
        if not _has_conflict(candidate, optional):
            return candidate
    return source  # staging reports what is wrong


def _has_conflict(source: KafkaSource, about: Collection[str]) -> bool:
    if not source.code:
        return bool(estimate(source.variant, source.size).problems)
    try:
        staged = source.protocol()
        model = assemble(source.variant, source.size, source.initial, source.mechanisms.paths, source.mechanisms.chosen)
    except (ModelError, UsageError):  # such as a name that the messages use too
        return True
    if "fetch_requests" in about and misses_late_fetches(model):
        return True
    return "isr_messages" in about and misses_isr_messages(model, staged)


def lacks_messages(source: ProtocolSource) -> bool:
    """Whether messages that its variant has are switched off."""
    if not isinstance(source, KafkaSource) or not source.name.endswith(_SUFFIX):
        return False
    return any(getattr(source.rules, name) == rule for name, rule in _MERGED.items())


def merged_name(variant: str) -> str:
    """The variant that the presets had in place of this one."""
    return variant.removesuffix(_SUFFIX)


def before_messages(source: KafkaSource) -> KafkaSource:
    """Without every feature that 0.2.0 lacks."""
    off = {name: SHIPPED_FEATURES[name].choices[0] for name in _HIDEABLE}
    return replace(source, name=merged_name(source.name), rules=source.rules.changed(off))


def merged_steps(source: ProtocolSource) -> Iterator[str]:
    """The steps of Kafka that rules with its controller merge, although that can hide a loss."""
    if isinstance(source, KafkaSource) and source.rules.controller == "kraft":
        if source.rules.isr_messages == "merged":
            yield "AlterPartition responses and metadata records"
        if source.rules.fetch_requests == "arrive":
            yield "fetch requests and their arrival"
        if source.rules.shutdown == "controlled" and source.rules.clean_stops != "any":
            yield "a leader's clean stop and its handover"
