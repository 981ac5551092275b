"""Specs from before the presets had Kafka's messages: their custom code, their traces and their checkpoints."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Final, TypeAlias

from tidegauge.checker.spec.kafka_size import estimate
from tidegauge.checker.spec.kafka_source import KafkaSource, differences
from tidegauge.checker.spec.protocol_source import ProtocolSource, prints_aside, sized_for_proofs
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
    conflict = ""
    for rules in alternatives(whole.rules, whole._stated):
        candidate = replace(whole, rules=rules, _left_out=tuple(differences(whole.rules, rules).items()), _fitted=None)
        try:
            changed = change(candidate)
            assert isinstance(changed, KafkaSource)
            if not _has_conflict(changed):
                return replace(changed, _fitted=changed, _conflict=conflict)
            conflict = conflict or (changed.protocol()._conflict if changed.code else "")
        except (ModelError, UsageError) as error:  # such as a name that the messages use too
            failed.append((error, candidate))
            conflict = conflict or (str(error) if error.where else "")
    # Changing or staging it reports what is wrong. An error with a line is the user's, and no conflict with messages.
    fallback = failed[0][1] if failed and source.code else replace(whole, _left_out=())
    return change(next((each for error, each in failed if error.where), fallback))


def _has_conflict(source: KafkaSource) -> bool:
    if not source.code:
        return bool(estimate(source.variant, source.size).problems)
    return bool(source.protocol()._replaced)


def _replaced(source: ProtocolSource) -> tuple[dict[str, str], str]:
    """What `kafka()` changed in a custom protocol, and the error that made it. Its file may have changed since."""
    with suppress(TidegaugeError), sized_for_proofs(), prints_aside():
        staged = source.protocol()
        return dict(staged._replaced), staged._conflict
    return {}, ""


def conflict_of(source: ProtocolSource) -> str:
    """The error that custom code has with the messages that were switched off; it may be a bug of that code."""
    return source._as_staged()._conflict if isinstance(source, KafkaSource) else _replaced(source)[1]


def lacks_messages(source: ProtocolSource, written: ProtocolSource | None) -> bool:
    """Whether messages are switched off that its variant has, or its spec as `written`."""
    if not isinstance(source, KafkaSource):
        return bool(_replaced(source)[0])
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
        yield from (steps for name, steps in _STEPS.items() if name in _replaced(source)[0])
    elif (rules := source._as_staged().rules).controller == "kraft":
        yield from (steps for name, steps in _STEPS.items() if getattr(rules, name) == MERGED[name])
        if rules.shutdown == "controlled" and rules.clean_stops != "any":
            yield "a leader's clean stop and its handover"
