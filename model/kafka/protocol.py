"""The Kafka replication protocol of a variant, staged."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from pathlib import Path

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.core.initial import Initial
from tidegauge.model.kafka.staging.build import assemble, fitting
from tidegauge.model.kafka.staging.fallback import MERGED, fallback_text
from tidegauge.model.kafka.variant import Variant
from tidegauge.model.language import Protocol
from tidegauge.model.language.domains import Domain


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

    The features `fetch_requests` and `isr_messages` fall back to merged steps if they would bypass custom code or
    conflict with it, unless `keep` names them. The logger `tidegauge` then gets a warning with the reason.

    Staging takes some tenths of a second for three replicas. Users' files are read each time, as they may change."""
    if unknown := sorted({*keep} - MERGED.keys()):
        raise UsageError(f"keep cannot have {unknown[0]!r}", instead=f"Give a list with {' or '.join(MERGED)}")
    staged = fitting(variant, bounds, initial, mechanisms, settings, keep)
    for name, reason in staged._conflict:
        import logging  # slow to import; unlike `warnings`, no filter turns it into an exception

        logging.getLogger("tidegauge").warning("kafka(): %s", fallback_text(name, reason))
    return staged


def variables(variant: Variant, bounds: Bounds) -> dict[str, Domain]:
    """The variables that a variant needs."""
    return assemble(variant, bounds).state()
