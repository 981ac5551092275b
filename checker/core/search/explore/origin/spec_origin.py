"""Builds a checkpoint's record of its release, that release's corrections, and the choices in the user's spec.

A later release reads the record to resume the search on the model that it began with. This module is apart from
`origin.py`, so that the search engines do not import specs.
"""

from __future__ import annotations

import json
from dataclasses import asdict
from typing import Any

from tidegauge.checker.base.cache import digest_file, key_of, version_of
from tidegauge.checker.core.search.explore.origin.corrections import CORRECTIONS
from tidegauge.checker.core.search.explore.origin.model_choices import ModelChoices
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.query import PLAIN_FIRST
from tidegauge.model.language.protocol import Protocol


def origin_of(spec: Spec | None, protocol: Protocol, watched: Protocol) -> dict[str, Any]:
    """Return what a checkpoint records of where its search came from.

    `protocol` is what the user asked to check. `watched` is what the search gets, before any reduction: the same
    protocol with further conditions to look for, such as "a record is acknowledged".
    """
    return {
        "release": version_of("tidegauge"),
        "corrections": [correction.name for correction in CORRECTIONS],
        "spec": spec.name if spec else protocol.name,
        "subject": asdict(_collect_model_choices(spec, protocol)),
        PLAIN_FIRST: spec is None or not any(query._is_explicit_first for query in spec.queries),
        "steps": len(protocol.steps),
        # With this, a refused resume can say "same model, other reductions". It is hashed again because `was_begun_as`
        # looks for the plain hash anywhere in the file, and would conclude that the search used no reductions.
        "unreduced": key_of(watched.content_hash),
    }


def _collect_model_choices(spec: Spec | None, protocol: Protocol) -> ModelChoices:
    """Return what the user chose about the model. `protocol` is that of the spec, if there is a spec."""
    properties = [checked_property.name for checked_property in (*protocol.invariants, *protocol.progress)]
    if spec is None:
        return ModelChoices(properties, list(protocol.witness_names), protocol.name)
    traits = traits_of(spec.protocol_source)
    is_shipped = traits.is_shipped
    defaults = traits.earlier.default_features()
    document = json.loads(json.dumps(spec.model_document()))  # so that it equals what is read back from a checkpoint
    return ModelChoices(
        properties,
        list(protocol.witness_names),
        protocol="" if is_shipped else protocol.name,
        features={name: rule for name, rule in spec.all_features().items() if rule != defaults.get(name)},
        bounds=spec.stated_bounds(),
        initial=document.get("initial"),
        mechanisms=len(document.get("mechanisms", ())),
        queries=[query.name for query in spec.queries],
        code=[digest_file(path) for path in spec.code] if is_shipped or spec.code else None,
    )
