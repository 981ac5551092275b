"""Describes the known ways in which a Kafka release loses data, but which the checked model leaves out.

`overview` and `assess` list these bugs beside their verdicts, so that `holds` is not read as "this release is safe".
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from tidegauge.model.study.bugs import KnownBug
from tidegauge.model.study.releases import Release


def evidence_text(bug: KnownBug, release: Release) -> str:
    """Say how and in which versions the bug was confirmed, as in `cluster (4.3.1, 4.4.0); inferred for 4.1`."""
    # A bug is inferred for a release if it was neither run there nor read in its source, but only in other releases.
    is_inferred = bug.evidence_for(release.version) == "inferred"
    return bug.evidence.text + (f"; inferred for {release.version}" if is_inferred else "")


def unmodelled_document(release: Release, bugs: Iterable[KnownBug]) -> dict[str, Any]:
    """Return the bugs as the JSON field `unmodelled_losses`, which `docs/result.schema.json` specifies.

    `needs_elr` says that a bug needs eligible leader replicas (KIP-966). `run` lists the versions on which it was
    reproduced, and `read` those in whose source it was found.
    """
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
