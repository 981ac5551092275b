"""Which rules and known bugs each Kafka release has, in KRaft mode.

Read in the sources of 3.9.2, 4.0.2, 4.1.2, 4.2.1 and 4.3.1: EligibleLeaderReplicasVersion, PartitionChangeBuilder,
PartitionReassignmentReplicas, Partition, Replica and AbstractFetcherThread. The row of 4.4 rests on `conform` and on a
cluster of 4.4.0. Earlier patch releases may have more bugs.

    >>> release("4.3.1").variant().election, release("4.0").variant().election
    ('last-known', 'clean')
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final

from tidegauge.model.errors import UsageError
from tidegauge.model.kafka.variant import Variant, named_variant


@dataclass(frozen=True, slots=True)
class KnownBug:
    """`features` switch the bug on in the model and `fix` switches it off; `spec` is the shipped spec that shows it.
    All three are empty for a bug that the model does not have."""

    name: str
    summary: str
    source: str
    spec: str = ""
    features: Mapping[str, str] = field(default_factory=dict, compare=False)
    fix: Mapping[str, str] = field(default_factory=dict, compare=False)
    needs_elr: bool = False
    needs_reassignment: bool = False


RE_ELECTION: Final = KnownBug(
    "re-election",
    "A re-elected leader advances the high watermark using stale follower offsets",
    "Partition.makeLeader, Replica.resetReplicaState",
    "kraft/elected-again-broken",
    features={"positions": "kept"},
    fix={"positions": "reset"},
)
#: Before KAFKA-19975 (4.3) a reassignment completes only with every target replica in the ISR, which clears the ELR.
REPLACED_REPLICA: Final = KnownBug(
    "replaced-replica",
    "A replica removed by a reassignment stays in the ELR and can be elected with an empty log",
    "PartitionChangeBuilder.maybePopulateTargetElr, PartitionReassignmentReplicas.maybeCompleteReassignment",
    "kraft/replaced-replica-leads-broken",
    features={"removal": "leaves-isr"},
    fix={"removal": "leaves-isr-and-elr"},
    needs_elr=True,
    needs_reassignment=True,
)
FENCED_LEADER: Final = KnownBug(
    "fenced-leader",
    "The last known leader is elected while it is fenced (KAFKA-19522)",
    "PartitionChangeBuilder.canElectLastKnownLeader",
    needs_elr=True,
)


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

    def variant_name(self, elr: bool | None = None) -> str:
        """The named variant with its rules; `elr` overrides the default."""
        if elr and not self.supports_elr:
            raise UsageError(f"Kafka {self.version} has no eligible leader replicas", instead="They need 4.0 or later")
        return "kraft/kafka-4" if (self.elr_by_default if elr is None else elr) else "kraft/kafka-3"

    def variant(self, *, fixed: bool = False, elr: bool | None = None) -> Variant:
        """Its rules for a partition that is not reassigned: as released, or with the known bugs `fixed`."""
        rules = named_variant(self.variant_name(elr))
        for bug in self.bugs:
            if not bug.needs_reassignment:
                rules = rules.changed(dict(bug.fix if fixed else bug.features))
        return rules


RELEASES: Final[Mapping[str, Release]] = {
    each.version: each
    for each in (
        Release("3.9", "3.9.2", supports_elr=False, elr_by_default=False, bugs=(RE_ELECTION,)),
        Release("4.0", "4.0.2", supports_elr=True, elr_by_default=False, bugs=(RE_ELECTION, FENCED_LEADER)),
        Release("4.1", "4.1.2", supports_elr=True, elr_by_default=True, bugs=(RE_ELECTION,)),
        Release("4.2", "4.2.1", supports_elr=True, elr_by_default=True, bugs=(RE_ELECTION,)),
        Release("4.3", "4.3.1", supports_elr=True, elr_by_default=True, bugs=(RE_ELECTION, REPLACED_REPLICA)),
        Release("4.4", "4.4.0", supports_elr=True, elr_by_default=True, bugs=(RE_ELECTION, REPLACED_REPLICA)),
    )
}
CURRENT: Final = RELEASES["4.4"]


def release(version: str) -> Release:
    """The release `4.3` or `4.3.1`. Raises `UsageError` for one that is not in the table."""
    found = re.fullmatch(r"([0-9]+\.[0-9]+)(\.[0-9]{1,3})?", version.strip())
    if found is None or found[1] not in RELEASES:
        raise UsageError(f"Kafka {version!r} is not a known release", instead=f"Known releases: {', '.join(RELEASES)}")
    return RELEASES[found[1]]
