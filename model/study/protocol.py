"""The Kafka replication protocol of a variant, staged."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path

from tidegauge.model.errors import UsageError
from tidegauge.model.internal.switches import MAY_MERGE
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.language import Protocol
from tidegauge.model.language.domains import Domain
from tidegauge.model.study.core.initial import Initial
from tidegauge.model.study.staging.build import assemble, fitting
from tidegauge.model.study.staging.fallback import MERGED, first_fitting
from tidegauge.model.study.variant import Variant


def kafka(
    variant: Variant,
    bounds: Bounds,
    initial: Initial | None = None,
    mechanisms: Collection[Path | str] = (),
    settings: Mapping[str, str] | None = None,
    *,
    keep: Collection[str] = (),
) -> Protocol:
    """The protocol, from the given initial state or else the variant's own. `mechanisms` are files with custom
    mechanisms, and `settings` choose among their features. Raises `UsageError` for a combination that does not fit.

    Late fetches and ISR messages that would bypass custom code are such an error, unless `keep` names their feature,
    `fetch_requests` or `isr_messages`.

    Staging takes some tenths of a second for three replicas. Users' files are read each time, as they may change."""
    if unknown := sorted({*keep} - MERGED.keys()):
        raise UsageError(f"keep cannot have {unknown[0]!r}", instead=f"Give a list with {' or '.join(MERGED)}")
    build = partial(fitting, bounds=bounds, initial=initial, mechanisms=mechanisms, settings=settings, keep=keep)
    if not MAY_MERGE.get():
        return build(variant)
    staged, fallback = first_fitting(variant, keep, build)
    return replace(staged, _conflict=fallback) if fallback else staged


def variables(variant: Variant, bounds: Bounds) -> dict[str, Domain]:
    """The variables that a variant needs."""
    return assemble(variant, bounds).state()
