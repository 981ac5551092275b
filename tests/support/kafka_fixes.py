"""Proposed fixes for Kafka's known bugs, as edits to its sources from Maven.

    python tests/support/kafka_fixes.py DIR [FIX…]

compiles them, all by default, into DIR/classes for `--classes`.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable
from pathlib import Path

from kafka_sources import compile_scala, compile_with, replaced, source

PARTITION = ("kafka_2.13", "kafka.cluster.Partition")
REPLICA = ("kafka-server", "org.apache.kafka.server.replica.Replica")
BUILDER = ("kafka-metadata", "org.apache.kafka.controller.PartitionChangeBuilder")
REPLICATION = ("kafka-metadata", "org.apache.kafka.controller.ReplicationControlManager")

# Each edit is a class, a text that it contains once, and the replacement, in which … stands for that text.
FIXES = {
    # Every new leader epoch forgets the followers' offsets.
    "re-election": [(PARTITION, "isNewLeader,\n", "true,\n")],
    # Metadata of the partition epoch that the leader already has leaves a pending change alone.
    "forgotten-expansion": [
        (PARTITION, "val isNewLeader = !isLeader\n", "…val old = partitionState\n"),
        (
            PARTITION,
            "val leaderLog = localLogOrException\n",
            "…if (old.isInflight && partitionRegistration.partitionEpoch == partitionEpoch) partitionState = old\n",
        ),
    ],
    # The refusal that lets a leader give up a request also starts a new partition epoch, which invalidates its copies.
    "overtaken-request": [
        (
            REPLICATION,
            "if (validationError != Errors.NONE) {",
            """… if (validationError == INELIGIBLE_REPLICA) records.add(new ApiMessageAndVersion(
                new PartitionChangeRecord().setTopicId(topicId).setPartitionId(partitionId),
                featureControl.metadataVersionOrThrow().partitionChangeRecordVersion()));""",
        )
    ],
    # The metadata cache has no epoch for a fenced broker, so the last recorded fetch supplies it.
    "pre-crash-fetch": [
        (REPLICA, "metadataCache.getAliveBrokerEpoch(brokerId)", "….or(currentReplicaState::brokerEpoch)")
    ],
    # Only assigned replicas are eligible. This also fixes the cancelled reassignment.
    "replaced-replica": [(BUILDER, "targetElr = candidateSet.stream()", "….filter(targetReplicas::contains)")],
}


def fixed_classes(folder: Path, fixes: Iterable[str] = FIXES) -> Path:
    """A folder with the classes that these fixes change."""
    texts: dict[tuple[str, str], str] = {}
    for fix in fixes:
        for of, old, new in FIXES[fix]:
            texts[of] = replaced(texts.get(of) or source(*of), old, new.replace("…", old))
    paths = {of: folder / f"{of[1].rpartition('.')[2]}.{'scala' if of == PARTITION else 'java'}" for of in texts}
    folder.mkdir(parents=True, exist_ok=True)
    for of, path in paths.items():
        path.write_text(texts[of], encoding="utf-8")
    if scala := paths.pop(PARTITION, None):
        compile_scala(folder / "classes", [scala])
    if paths:
        compile_with(["javac", "-proc:none", "-nowarn"], folder / "classes", list(paths.values()))
    return folder / "classes"


if __name__ == "__main__":
    if not sys.argv[1:] or not FIXES.keys() >= set(sys.argv[2:]):
        sys.exit(f"usage: kafka_fixes.py DIR [{' '.join(FIXES)}]")
    fixed_classes(Path(sys.argv[1]), sys.argv[2:] or FIXES)
