"""The known bugs of Kafka, with their evidence and precautions. `releases` says which release has which.

The ISR has a partition's in-sync replicas. The ELR has its eligible leader replicas, which have left the ISR but are
thought to have every committed record.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Final, Literal

from tidegauge.model.kafka.fixed_bugs import BUG_SUMMARIES


@dataclass(frozen=True, slots=True)
class Evidence:
    """How a bug was shown: on a `cluster` of real brokers or on Kafka's `classes`, of the patch releases `run`, or in a
    `model` only. `read` are further patch releases whose source was read."""

    level: Literal["cluster", "classes", "model"] = "model"
    run: tuple[str, ...] = ()
    read: tuple[str, ...] = ()

    @property
    def text(self) -> str:
        """`cluster (4.3.1, 4.4.0)`, `model only; source read (4.3.1)`."""
        where = {"cluster": "cluster", "classes": "Kafka's classes", "model": "model only"}[self.level]
        run = ", ".join(self.run)
        read = ", ".join(self.read)
        return where + (run and f" ({run})") + (read and f"; source read ({read})")


@dataclass(frozen=True, slots=True)
class KnownBug:
    """A bug, or another way to lose records that the settings do not suggest."""

    name: str
    summary: str
    source: str  # the methods of Kafka that are at fault
    spec: str = ""  # the shipped spec that shows the bug, if the model can
    # The choices that add the bug to the standard model of an affected release. Empty if that model omits the bug.
    features: Mapping[str, str] = field(default_factory=dict, compare=False)
    fix: Mapping[str, str] = field(default_factory=dict, compare=False)  # the choices that switch it off in `spec`
    needs_elr: bool = False
    needs_reassignment: bool = False
    failures: str = field(default="", compare=False)  # what must happen for a loss
    mitigation: str = field(default="", compare=False)  # the precaution that an operator can take, if there is one
    evidence: Evidence = field(default=Evidence(), compare=False)
    # Roughly how many failures, such as crashes, the loss needs. This only ranks the precautions, so it is not
    # filled in for a bug without a `mitigation`.
    _faults: int = field(default=0, compare=False, kw_only=True)

    def evidence_for(self, version: str) -> Literal["run", "read", "inferred"]:
        """Whether it was run on the minor release `version`, read in its source, or inferred from other releases."""
        if any(release.startswith(f"{version}.") for release in self.evidence.run):
            return "run"
        return "read" if any(release.startswith(f"{version}.") for release in self.evidence.read) else "inferred"


#: What an operator should look for in a broker's log. If the line "Follower … high watermark 5" is followed by the line
#: "Truncating to offset 3", with a lower offset, the broker has removed committed records.
LOG_SIGNS: Final = ("Follower", "high watermark", "Truncating to offset")

RE_ELECTION: Final = KnownBug(
    "re-election",
    BUG_SUMMARIES["re-election"],
    "Partition.makeLeader, Replica.resetReplicaState",
    "kraft/elected-again-broken",
    features={"positions": "kept"},
    fix={"positions": "reset"},
    failures="three elections, no crash",
    evidence=Evidence("cluster", ("3.9.2", "4.0.2", "4.1.2", "4.2.2", "4.3.1", "4.4.0")),
)
#: Before KAFKA-19975 (4.3) a reassignment completes only with every target replica in the ISR, which clears the ELR.
#: Earlier releases reach the same bug through a cancellation: `CANCELLED_REASSIGNMENT`.
REPLACED_REPLICA: Final = KnownBug(
    "replaced-replica",
    "A replica removed by a reassignment stays in the ELR and can be elected with an empty log",
    "PartitionChangeBuilder.maybePopulateTargetElr, PartitionReassignmentReplicas.maybeCompleteReassignment",
    "kraft/replaced-replica-leads-broken",
    features={"removal": "leaves-isr"},
    fix={"removal": "leaves-isr-and-elr"},
    needs_elr=True,
    needs_reassignment=True,
    failures="two reassignments while a replica is down, then the leader fails",
    mitigation="add a removed replica again only after the ISR has been back at min ISR",
    evidence=Evidence("cluster", ("4.3.1", "4.4.0")),
)
FENCED_LEADER: Final = KnownBug(
    "fenced-leader",
    "The last known leader is elected while it is fenced (KAFKA-19522)",
    "PartitionChangeBuilder.canElectLastKnownLeader",
    needs_elr=True,
    failures="only the election was shown, not a loss",
    evidence=Evidence("classes", ("4.0.2",)),
)
FORGOTTEN_EXPANSION: Final = KnownBug(
    "forgotten-expansion",
    BUG_SUMMARIES["forgotten-expansion"],
    "Partition.makeLeader, Partition.updateAssignmentAndIsr",
    "losses/forgotten-expansion",
    features={"known_metadata": "drops-request"},
    fix={"known_metadata": "keeps-request"},
    failures="delayed messages and one election, no crash",
    evidence=Evidence("cluster", ("3.9.2", "4.0.2", "4.2.2", "4.3.1", "4.4.0")),
)
DROPPED_DIRECTORY: Final = KnownBug(
    "dropped-directory",
    "A broker restarted without its failed log directory stays in the ELR and is elected with an empty log",
    "ReplicationControlManager.handleDirectoriesOffline, LogManager.readBrokerEpochFromCleanShutdownFiles",
    "losses/dropped-directory",
    fix={"failed_directory": "replaced"},
    needs_elr=True,
    failures="one failed disk, removed from log.dirs, and clean shutdowns",
    mitigation="replace a failed disk with a formatted one; do not drop it from log.dirs",
    evidence=Evidence("cluster", ("4.2.2", "4.3.1", "4.4.0")),
    _faults=1,
)
OVERTAKEN_REQUEST: Final = KnownBug(
    "overtaken-request",
    BUG_SUMMARIES["overtaken-request"],
    "NodeToControllerRequestThread, Partition.handleAlterPartitionError",
    "losses/overtaken-request",
    features={"isr_refusal": "same-partition-epoch"},
    fix={"isr_refusal": "new-partition-epoch"},
    failures="a request that arrives after its retry, a fenced follower and one election",
    mitigation="let no proxy deliver requests of a closed connection to a controller",
    evidence=Evidence("cluster", ("3.9.2", "4.0.2", "4.2.2", "4.3.1", "4.4.0")),
    _faults=2,
)
CANCELLED_REASSIGNMENT: Final = KnownBug(
    "cancelled-reassignment",
    "Cancelling a reassignment leaves the new replica in the ELR without its log, as in the replaced-replica bug",
    "PartitionChangeBuilder.maybePopulateTargetElr",
    "losses/cancelled-reassignment",
    fix={"removal": "leaves-isr-and-elr"},
    needs_elr=True,
    needs_reassignment=True,
    failures="a reassignment is cancelled and repeated, then the leader fails",
    mitigation="cancel a reassignment only if the original replicas alone satisfy min ISR",
    evidence=Evidence("cluster", ("4.0.2", "4.2.2", "4.3.1", "4.4.0")),
)
UNFLUSHED_RESTART: Final = KnownBug(
    "unflushed-restart",
    "Despite flush.messages=1, a broker killed between write and flush restarts with an unflushed record that counts",
    "UnifiedLog.append, LogLoader.recoverLog",
    "losses/unflushed-restart",
    fix={"page_cache": "lost-or-flushed"},
    failures="a process crash, then a power loss",
    mitigation="with flush.messages=1, run sync before you restart a killed broker",
    evidence=Evidence("model", read=("4.3.1",)),
    _faults=2,
)
RAISED_MIN_ISR: Final = KnownBug(
    "raised-min-isr",
    "A leader that has not heard of a higher min.insync.replicas commits alone while its follower enters the ELR",
    "PartitionChangeBuilder.maybePopulateTargetElr, Partition.maybeIncrementLeaderHW",
    "losses/raised-min-isr",
    fix={"min_insync_fencing": "partition-epoch"},
    needs_elr=True,
    failures="min.insync.replicas is raised from 1 to 2, one election, no crash",
    mitigation="set min ISR only while all replicas are in sync and no metadata lags",
    evidence=Evidence("cluster", ("4.0.2", "4.2.2", "4.3.1", "4.4.0")),
)
LATE_OFFSET: Final = KnownBug(
    "late-offset",
    "A fetch from an earlier leader epoch records its offset late, so resetting offsets does not fix re-election",
    "Partition.fetchRecords, Partition.updateFollowerFetchState",
    "losses/late-offset",
    fix={"fetch_recording": "with-check"},
    failures="a thread stalls across two elections, and a third follows",
    evidence=Evidence("model", read=("4.3.1",)),
)
TRIMMED_EPOCH: Final = KnownBug(
    "trimmed-epoch",
    BUG_SUMMARIES["trimmed-epoch"],
    "Partition.readRecords, LeaderEpochFileCache.endOffsetFor",
    "lifecycle/trimmed-epoch-loss",
    fix={"fetch_at_log_start": "out-of-range"},
    failures="deletion up to a diverged follower's log end, lost fetch responses and three elections, no crash",
    mitigation="delete records only while all replicas are in sync",
    evidence=Evidence("cluster", ("4.3.1", "4.4.0")),
    _faults=2,
)
PRE_CRASH_FETCH: Final = KnownBug(
    "pre-crash-fetch",
    BUG_SUMMARIES["pre-crash-fetch"],
    "Replica.updateFetchStateOrThrow, KRaftMetadataCache.getAliveBrokerEpoch",
    "losses/pre-crash-fetch",
    features={"stale_broker_epoch": "accepted-if-fenced"},
    fix={"stale_broker_epoch": "refused"},
    failures="a fetch that outlasts a power loss, a restart and a second fencing, then an election",
    evidence=Evidence("classes", ("4.3.1", "4.4.0")),
)
FUTURE_LOG: Final = KnownBug(
    "abandoned-future-log",
    "A broker restarted during a move between log directories replaces its log with the shorter copy",
    "LogManager.recoverAbandonedFutureLogs",
    failures="a move between log directories, late metadata and clean stops, no crash",
    mitigation="let a move between log directories finish before you stop that broker",
    evidence=Evidence("cluster", ("3.9.2", "4.3.1", "4.4.0")),
)
DISABLED_ELR: Final = KnownBug(
    "disabled-elr",
    "After ELR is switched off, a broker that restarts uncleanly stays in the ELR and is elected",
    "ReplicationControlManager.handleBrokerShutdown, PartitionChangeBuilder.isValidNewLeader",
    needs_elr=True,
    failures="one power loss and clean stops, then ELR is switched off",
    mitigation="switch ELR off only while every partition's ELR is empty",
    evidence=Evidence("cluster", ("4.3.1", "4.4.0")),
    _faults=1,
)
REMOVED_LAST_LEADER: Final = KnownBug(
    "removed-last-leader",
    "A leader removed by a reassignment becomes the last known leader, and is elected with an empty log or makes the "
    "controller throw",
    "PartitionChangeBuilder.canElectLastKnownLeader, LeaderAcceptor, PartitionRegistration.directory",
    needs_elr=True,
    needs_reassignment=True,
    failures="two replaced disks, two reassignments and two process crashes; one failed disk for the exception",
    evidence=Evidence("classes", ("4.3.1", "4.4.0")),
)


def by_evidence(bugs: Iterable[KnownBug]) -> tuple[KnownBug, ...]:
    """Sort the bugs so that those with the strongest evidence come first."""
    return tuple(sorted(bugs, key=lambda bug: ("cluster", "classes", "model").index(bug.evidence.level)))
