"""Specs from before the presets had Kafka's messages: their custom code, their traces and their checkpoints."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Final, TypeAlias

from tidegauge.checker.spec.kafka_source import KafkaSource, differences
from tidegauge.checker.spec.protocol_source import ProtocolSource, prints_aside, sized_for_proofs
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.kafka._custom_code import MERGED, Fallback, Misfit, first_fitting
from tidegauge.model.kafka.registry import _HIDEABLE, SHIPPED_FEATURES
from tidegauge.model.kafka.variant import Variant, named_variant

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
    left_out = dict(source._left_out)
    whole = replace(source, rules=source.rules.changed(left_out), _stated=source._stated.union(stated), _fitted=None)
    whole = replace(whole, _conflict=tuple(each for each in source._conflict if each[0] not in left_out))

    def changed(rules: Variant) -> KafkaSource:
        found = change(replace(whole, rules=rules, _left_out=tuple(differences(whole.rules, rules).items())))
        assert isinstance(found, KafkaSource)
        return found

    def attempt(rules: Variant) -> KafkaSource:
        found = changed(rules)
        found._require_size()
        for name, reason in found.protocol()._conflict if found.code else ():
            raise Misfit(f"{name} does not fit", why=reason)
        return replace(found, _fitted=found)

    found, fallback = first_fitting(whole.rules, whole._stated, attempt, otherwise=changed)  # staging reports the error
    return replace(found, _conflict=(*found._conflict, *fallback))


def fallback_of(source: ProtocolSource) -> Fallback:
    """The file of a custom protocol, which may call `kafka()`, may have changed since it was checked."""
    if isinstance(source, KafkaSource):
        return source._as_staged()._conflict
    with suppress(TidegaugeError), sized_for_proofs(), prints_aside():
        return source.protocol()._conflict
    return ()


def lacks_messages(source: ProtocolSource, written: ProtocolSource | None) -> bool:
    """Whether messages are switched off that its variant has, or its spec as `written`."""
    if (fallback := fallback_of(source)) or not isinstance(source, KafkaSource):
        return bool(fallback)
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
        yield from (steps for name, steps in _STEPS.items() if name in dict(fallback_of(source)))
    elif (rules := source._as_staged().rules).controller == "kraft":
        yield from (steps for name, steps in _STEPS.items() if getattr(rules, name) == MERGED[name])
        if rules.shutdown == "controlled" and rules.clean_stops != "any":
            yield "a leader's clean stop and its handover"
