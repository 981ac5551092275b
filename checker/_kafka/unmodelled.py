"""The losses of a Kafka release that the model does not have, for the reports that say `holds` about that release."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from tidegauge.model.kafka.releases import KnownBug, Release


def evidence_text(bug: KnownBug, release: Release) -> str:
    """`cluster (4.3.1, 4.4.0); inferred for 4.1`."""
    is_inferred = bug.evidence_for(release.version) == "inferred"
    return bug.evidence.text + (f"; inferred for {release.version}" if is_inferred else "")


def unmodelled_document(release: Release, bugs: Iterable[KnownBug]) -> dict[str, Any]:
    """The field `unmodelled_losses` of `docs/result.schema.json`."""
    return {
        bug.name: {
            "summary": bug.summary,
            "failures": bug.failures,
            "mitigation": bug.mitigation or None,
            "needs_elr": bug.needs_elr,
            "source": bug.source,
            "evidence": {
                "level": bug.evidence.level,
                "run": list(bug.evidence.run),
                "read": list(bug.evidence.read),
                "this_release": bug.evidence_for(release.version),
            },
        }
        for bug in bugs
    }
