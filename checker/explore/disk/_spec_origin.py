"""The origin of a search, from its spec. Apart from `_origin.py`, so that the engines do not import specs."""

from __future__ import annotations

import json
from collections.abc import Collection, Mapping
from contextlib import suppress
from dataclasses import asdict, replace
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.cache import key_of, version_of
from tidegauge.checker.explore.disk._corrections import CORRECTIONS
from tidegauge.checker.explore.disk._subject import Subject
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._messages import fallback_of
from tidegauge.checker.spec.kafka_size import estimate
from tidegauge.checker.spec.kafka_source import KafkaSource
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.kafka import Variant
from tidegauge.model.kafka._custom_code import MERGED
from tidegauge.model.language.protocol import Protocol

_FORMER_MOST_BITS: Final = 512
_KEPT: Final = "This began with an earlier tidegauge, and keeps its ISR messages, which bypass the custom code."


def origin_of(spec: Spec | None, protocol: Protocol, watched: Protocol) -> dict[str, Any]:
    """`watched` is the protocol with its situations, before any reduction."""
    return {
        "release": version_of("tidegauge"),
        "corrections": [each.name for each in CORRECTIONS],
        "spec": spec.name if spec else protocol.name,
        "subject": asdict(_subject_of(spec, protocol)),
        "steps": len(protocol.steps),
        # Hashed again, because an identity that contains the hash itself is taken for that of an unreduced search.
        "unreduced": key_of(watched.content_hash),
    }


def as_begun(spec: Spec, checkpoint: Path | None) -> Spec:
    """The spec with the rules that its search began with. A checkpoint without an origin is older than the messages."""
    if checkpoint is not None:
        with suppress(OSError, ValueError, TypeError, LookupError, RecursionError):  # resuming reports the damage
            files = (*checkpoint.glob("identity"), *checkpoint.glob("*/identity"))
            identities = [json.loads(file.read_bytes()) for file in files if file.is_file()]
            if any("origin" not in each for each in identities):
                return spec._before_messages()
            origin = identities[0]["origin"]
            features = origin["subject"]["features"]
            spec = spec if "custom-proposals" in origin["corrections"] else _with_isr_messages(spec, features)
            return _as_narrowed(spec, features)
    return spec


def _with_isr_messages(spec: Spec, features: Mapping[str, str]) -> Spec:
    """0.3.0 kept them for custom code that assigns a leader's ISR or proposal."""
    source, name = spec.protocol_source, "isr_messages"
    if name not in dict(fallback_of(source)):
        return spec
    if isinstance(source, UserSource) and name not in dict(fallback_of(older := replace(source, _as_in_0_3=True))):
        return replace(spec, protocol_source=older, notes=_KEPT, expect={}, counts=None)
    return replace(spec.changed(features={name: features[name]}), notes=_KEPT) if name in features else spec


def _as_narrowed(spec: Spec, features: Collection[str]) -> Spec:
    """Without the messages that 0.3.0 left out to fit its limit. `features` are those that the checkpoint set."""
    source = spec.protocol_source
    if not isinstance(source, KafkaSource):
        return spec
    absent = MERGED.keys() - {*features, *source._stated}
    merged = {name: rule for name, rule in MERGED.items() if name in absent and getattr(source.rules, name) != rule}
    if merged and estimate(source.variant, source.size, source.mechanisms).bits > _FORMER_MOST_BITS:
        return spec.changed(features=merged)
    return spec


def _subject_of(spec: Spec | None, protocol: Protocol) -> Subject:
    """`protocol` is that of the spec, if there is a spec."""
    properties = [each.name for each in (*protocol.invariants, *protocol.progress)]
    if spec is None:
        return Subject(properties, list(protocol.witness_names), protocol.name)
    is_kafka, defaults = isinstance(spec.protocol_source, KafkaSource), asdict(Variant())
    document = json.loads(json.dumps(spec.model_document()))
    return Subject(
        properties,
        list(protocol.witness_names),
        protocol="" if is_kafka else protocol.name,
        features={name: rule for name, rule in spec.all_features().items() if rule != defaults.get(name)},
        bounds=spec.stated_bounds(),
        initial=document.get("initial"),
        mechanisms=len(document.get("mechanisms", ())),
        queries=[query.name for query in spec.queries],
        code=[key_of(path.read_bytes().hex()) for path in spec.code] if is_kafka or spec.code else None,
    )
