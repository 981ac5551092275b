"""What the model's fix for each known bug does, for the cause of a counterexample."""

from __future__ import annotations

from typing import Final

from tidegauge.model.study import bugs

_LEAVES: Final = "a replica that is removed from the partition also leaves the ELR"

#: The bug, its choice of the feature that the fix sets, an action that each of its traces has, and the fixed rule.
FIXES: Final = (
    (
        bugs.FORGOTTEN_EXPANSION,
        "drops-request",
        "leader_replays_known_change",
        "a leader keeps its pending AlterPartition request when it reads a change that it already knows",
    ),
    (
        bugs.OVERTAKEN_REQUEST,
        "same-partition-epoch",
        "controller_refuses_isr",
        "a refusal starts a new partition epoch, so that no earlier copy of the request can be accepted",
    ),
    (
        bugs.PRE_CRASH_FETCH,
        "accepted-if-fenced",
        "delay_fetch",
        "a leader refuses a fetch with an old broker epoch, also if the follower is fenced",
    ),
    (
        bugs.LATE_OFFSET,
        "after-check",
        "record_stalled_fetch",
        "a leader checks a fetch's leader epoch and records its offset in one step",
    ),
    (
        bugs.RAISED_MIN_ISR,
        "none",
        "set_min_insync",
        "a change of min.insync.replicas starts a new partition epoch, which invalidates pending ISR changes",
    ),
    (bugs.DROPPED_DIRECTORY, "dropped", "drop_directory", "a broker that has lost a log directory restarts as unclean"),
    (bugs.UNFLUSHED_RESTART, "survives", "crash", "a record that survives a crash counts only once it is flushed"),
    (bugs.CANCELLED_REASSIGNMENT, "leaves-isr", "cancel_reassignment", _LEAVES),
    (bugs.REPLACED_REPLICA, "leaves-isr", "", _LEAVES),
    (bugs.RE_ELECTION, "kept", "", "a leader forgets its followers' fetch offsets in every new leader epoch"),
    (
        bugs.TRIMMED_EPOCH,
        "served",
        "",
        "a leader that cannot check a follower's last epoch, because it has deleted it, answers OFFSET_OUT_OF_RANGE",
    ),
)

#: By the bug's name, what the step that is marked as the cause does wrong.
FAULTS: Final = {
    bugs.FORGOTTEN_EXPANSION.name: "forgets a pending ISR change that the controller may have applied",
    bugs.OVERTAKEN_REQUEST.name: "refuses a request of which an earlier copy can still be accepted",
    bugs.PRE_CRASH_FETCH.name: "counts a fetch that the follower sent before it crashed",
    bugs.LATE_OFFSET.name: "records a fetch offset that was checked in an earlier leader epoch",
    bugs.RAISED_MIN_ISR.name: "changes min.insync.replicas while the leader can still act on the old value",
    bugs.DROPPED_DIRECTORY.name: "loses a log, but still counts as a clean shutdown",
    bugs.UNFLUSHED_RESTART.name: "counts a record that survived a crash but was never flushed",
    bugs.CANCELLED_REASSIGNMENT.name: "leaves a removed replica in the ELR",
    bugs.REPLACED_REPLICA.name: "leaves a removed replica in the ELR",
    bugs.RE_ELECTION.name: "keeps fetch offsets from an earlier leader epoch",
    bugs.TRIMMED_EPOCH.name: "serves a fetch whose last epoch the leader can no longer check",
}
