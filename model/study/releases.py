"""Says which known bugs each Kafka release has in KRaft mode, and configures the model to behave like that release.

A `Variant` is a full set of the model's settings, such as how a leader is elected:

    >>> release("4.3.1").variant().election, release("4.0").variant().election
    ('last-known', 'clean')

Each `KnownBug` has a `summary`, the settings that switch it on (`features`, empty if the release's model leaves it
out), and those that switch it off (`fix`). A release also lists bugs that are only inferred for it;
`KnownBug.evidence_for` tells them from those that were reproduced. Earlier patch releases may have more bugs.

The table was read from the sources of 3.9.2, 4.0.2, 4.1.2, 4.2.1 and 4.3.1: EligibleLeaderReplicasVersion,
PartitionChangeBuilder, PartitionReassignmentReplicas, Partition, Replica and AbstractFetcherThread. The row of 4.4
rests on `tidegauge conform`, which compares the model with Kafka's classes, and on a cluster of 4.4.0.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Final

from tidegauge.model.errors import UsageError
from tidegauge.model.study import bugs
from tidegauge.model.study.assembly.features import HIDEABLE, MESSAGES, Inherited
from tidegauge.model.study.bugs import FENCED_LEADER, RE_ELECTION, REPLACED_REPLICA, KnownBug
from tidegauge.model.study.variant import Variant, named_variant

# Bugs of every release in the table.
_ALWAYS: Final = (
    *(bugs.FORGOTTEN_EXPANSION, bugs.OVERTAKEN_REQUEST, bugs.UNFLUSHED_RESTART),
    *(bugs.LATE_OFFSET, bugs.TRIMMED_EPOCH, bugs.PRE_CRASH_FETCH, bugs.FUTURE_LOG),
)
# Bugs of every release from 4.0 on, which introduced eligible leader replicas.
_SINCE_ELR: Final = (
    *_ALWAYS,
    bugs.DROPPED_DIRECTORY,
    bugs.CANCELLED_REASSIGNMENT,
    bugs.RAISED_MIN_ISR,
    bugs.DISABLED_ELR,
)
#: The further bugs need a reassignment that completes while a target replica is out of sync.
_SINCE_4_3: Final = (REPLACED_REPLICA, *_SINCE_ELR, bugs.REMOVED_LAST_LEADER)


@dataclass(frozen=True, slots=True)
class Release:
    """A minor release, as of the patch release `checked`. ELR stands for eligible leader replicas (KIP-966):
    `elr_by_default` is about new clusters, since an upgraded one keeps its feature levels."""

    version: str
    checked: str
    supports_elr: bool
    elr_by_default: bool
    bugs: tuple[KnownBug, ...]

    @property
    def preset(self) -> str:
        """The name of its shipped spec."""
        return f"releases/kafka-{self.version}"

    @property
    def unmodelled(self) -> tuple[KnownBug, ...]:
        """Its bugs that its preset leaves out, which no `holds` there rules out. A preset has no reassignments."""
        return tuple(bug for bug in self.bugs if not bug.features or bug.needs_reassignment)

    def variant_name(self, elr: bool | None = None) -> str:
        """The named variant with its rules; `elr` overrides the default."""
        if elr and not self.supports_elr:
            raise UsageError(f"Kafka {self.version} has no eligible leader replicas", instead="They need 4.0 or later")
        # There are two base variants: "kafka-4" with ELR, and "kafka-3" without.
        return f"kraft/kafka-{4 if (self.elr_by_default if elr is None else elr) else 3}-messages"

    def variant(self, *, fixed: bool = False, elr: bool | None = None) -> Variant:
        """Its rules for a partition that is not reassigned: as released, or with the modelled bugs `fixed`."""
        rules = named_variant(self.variant_name(elr))
        for bug in self.bugs:
            if bug.features and not bug.needs_reassignment:
                rules = rules.changed(dict(bug.fix if fixed else bug.features))
        # This changes no value. It tags the settings about messages that are newer than tidegauge 0.2.0 (`HIDEABLE`) as
        # `Inherited`, so that they give way to what a caller chooses with `dataclasses.replace`.
        return rules.changed({name: Inherited(getattr(rules, name)) for name in MESSAGES.keys() & HIDEABLE})


RELEASES: Final[Mapping[str, Release]] = {
    entry.version: entry
    for entry in (
        Release("3.9", "3.9.2", supports_elr=False, elr_by_default=False, bugs=(RE_ELECTION, *_ALWAYS)),
        Release(
            "4.0", "4.0.2", supports_elr=True, elr_by_default=False, bugs=(RE_ELECTION, FENCED_LEADER, *_SINCE_ELR)
        ),
        Release("4.1", "4.1.2", supports_elr=True, elr_by_default=True, bugs=(RE_ELECTION, *_SINCE_ELR)),
        Release("4.2", "4.2.1", supports_elr=True, elr_by_default=True, bugs=(RE_ELECTION, *_SINCE_ELR)),
        Release("4.3", "4.3.1", supports_elr=True, elr_by_default=True, bugs=(RE_ELECTION, *_SINCE_4_3)),
        Release("4.4", "4.4.0", supports_elr=True, elr_by_default=True, bugs=(RE_ELECTION, *_SINCE_4_3)),
    )
}
CURRENT: Final = RELEASES["4.4"]


def release(version: str) -> Release:
    """The release `4.3` or `4.3.1`. Raises `UsageError` for one that is not in the table."""
    match = re.fullmatch(r"([0-9]+\.[0-9]+)(\.[0-9]{1,3})?", version.strip())
    if match is None or match[1] not in RELEASES:
        raise UsageError(f"Kafka {version!r} is not a known release", instead=f"Known releases: {', '.join(RELEASES)}")
    return RELEASES[match[1]]
