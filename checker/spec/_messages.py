"""Specs from before the presets had Kafka's messages: their custom code, their traces and their checkpoints."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from dataclasses import replace
from typing import Final, TypeAlias

from tidegauge.checker.spec.kafka_size import estimate
from tidegauge.checker.spec.kafka_source import KafkaSource, differences
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model.errors import ModelError, TidegaugeError, UsageError
from tidegauge.model.kafka._custom_code import MERGED, alternatives
from tidegauge.model.kafka.registry import _HIDEABLE, SHIPPED_FEATURES
from tidegauge.model.kafka.variant import named_variant

_Change: TypeAlias = Callable[[ProtocolSource], ProtocolSource]

_SUFFIX: Final = "-messages"
_STEPS: Final = {
    "isr_messages": "AlterPartition responses and metadata records",
    "fetch_requests": "fetch requests and their arrival",
}


def fitted(source: ProtocolSource, stated: Collection[str] = (), change: _Change = lambda same: same) -> ProtocolSource:
    """After a change, and without the messages of its variant that would then bypass its custom code or make its states
    too large. Each call decides that anew, except for features that are `stated` now or were before."""
    if not isinstance(source, KafkaSource) or not source.name.endswith(_SUFFIX):
        return change(source)
    whole = replace(source, rules=source.rules.changed(dict(source._left_out)), _stated=source._stated.union(stated))
    failed: list[tuple[TidegaugeError, KafkaSource]] = []
    for rules in alternatives(whole.rules, whole._stated):
        candidate = replace(whole, rules=rules, _left_out=tuple(differences(whole.rules, rules).items()))
        try:
            if isinstance(changed := change(candidate), KafkaSource) and not _has_conflict(changed):
                return changed
        except (ModelError, UsageError) as error:  # such as a name that the messages use too
            failed.append((error, candidate))
    # Changing or staging it reports what is wrong. An error with a line is the user's, and no conflict with messages.
    fallback = failed[0][1] if failed and source.code else replace(whole, _left_out=())
    return change(next((each for error, each in failed if error.where), fallback))


def _has_conflict(source: KafkaSource) -> bool:
    if not source.code:
        return bool(estimate(source.variant, source.size).problems)
    return bool(source.protocol()._replaced)


def lacks_messages(source: ProtocolSource, written: ProtocolSource | None) -> bool:
    """Whether messages are switched off that its variant has, or its spec as `written`."""
    if not isinstance(source, KafkaSource):
        return bool(source.protocol()._replaced)
    source = source._as_staged()
    expected = [named_variant(source.name), *([written.rules] if isinstance(written, KafkaSource) else [])]
    merged = [(name, rule) for name, rule in MERGED.items() if getattr(source.rules, name) == rule]
    return any(getattr(rules, name) != rule for name, rule in merged for rules in expected)


def merged_name(variant: str) -> str:
    """The variant that the presets had in place of this one."""
    return variant.removesuffix(_SUFFIX)


def before_messages(source: KafkaSource) -> KafkaSource:
    """Without every feature that 0.2.0 lacks."""
    off = {name: SHIPPED_FEATURES[name].choices[0] for name in _HIDEABLE}
    return replace(source, name=merged_name(source.name), rules=source.rules.changed(off))


def merged_steps(source: ProtocolSource) -> Iterator[str]:
    """The steps of Kafka that rules with its controller merge, although that can hide a loss."""
    if not isinstance(source, KafkaSource):
        yield from (steps for name, steps in _STEPS.items() if name in dict(source.protocol()._replaced))
    elif (rules := source._as_staged().rules).controller == "kraft":
        yield from (steps for name, steps in _STEPS.items() if getattr(rules, name) == MERGED[name])
        if rules.shutdown == "controlled" and rules.clean_stops != "any":
            yield "a leader's clean stop and its handover"
