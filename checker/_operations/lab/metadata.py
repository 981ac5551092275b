"""Works out how far a real leader must have read the metadata log at each step of a trace that `tidegauge lab` forces.

This matters if the model has separate messages for ISR changes. Its states then have the controller's view as `quorum`,
and the records that the leader has yet to read as `unread`.

The model has only the partition's records. A real leader also reads who is fenced, and neither asks to add such a
follower nor waits for it. So a leader reads of a fencing at once, and of its end only when the trace needs that.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tidegauge.checker._operations.lab.fitting import Step
from tidegauge.checker._operations.lab.predictions import ModelState

#: The actions in which a leader records a follower's offset.
SERVED_FETCHES: Final = (
    "fetch_record_if_matching",
    "fetch_nothing_if_matching",
    "fetch_unanswered",
    "send_fetch",
    "late_fetch_arrives",
)
_SAME_ISR_RECORDS: Final = ("change_partition_otherwise", "assign_replica")


def has_isr_messages(state: ModelState) -> bool:
    return "unread" in state


def has_read_partition(state: ModelState, leader: str | None) -> bool:
    """Return whether `leader` leads, and has no record of the partition left to read."""
    if leader is None or leader != state["quorum"]["leader"]:
        return False
    replica = state["replicas"][leader]
    # `known_record` is a record that the leader has not read, but knows from an AlterPartition response.
    if (
        replica["leader_epoch"] != state["quorum"]["leader_epoch"]
        or replica.get("known_record")
        or not replica.get("up", True)
    ):
        return False
    # The unread records form a queue, whose first entry has no ISR if it is empty.
    return not state["unread"][str(replica["leader_epoch"])]["0"]["isr"]


def is_current(state: ModelState, leader: str | None) -> bool:
    """Return whether reading the rest of the metadata log would change nothing that the model has."""
    min_isr = state["quorum"].get("min_insync")
    return has_read_partition(state, leader) and state["replicas"][leader].get("min_insync") == min_isr


def list_steps_in_epoch(epoch: int, states: Sequence[ModelState]) -> list[int]:
    return [number for number, state in enumerate(states) if state["quorum"]["leader_epoch"] == epoch]


def find_metadata_read(states: Sequence[ModelState], steps: Sequence[Step]) -> tuple[str, int] | None:
    """The leader that reads metadata in the last of these steps, and the step up to which it reads."""
    action, arguments = steps[-1]
    last_step = len(steps)
    leader = arguments.get("leader", states[last_step]["quorum"]["leader"])
    match action:
        case "become_leader":
            return leader, list_steps_in_epoch(arguments["epoch"], states)[0]
        case "leader_replays_partition":
            return leader, _find_isr_record_step(states, steps, leader)
        case "leader_replays_known_change":
            response_step = _find_last_step(steps, "leader_learns_isr", leader)
            return leader, _find_last_step(steps[:response_step], "controller_alters_isr", leader)
        case "leader_reads_min_insync":
            return leader, last_step
        # The model's leader may take a lower min ISR within this very step, and the real one must then read it too.
        case "set_min_insync" if leader:
            before, after = (state["replicas"][leader]["min_insync"] for state in states[-2:])
            return (leader, last_step) if after < before else None
        case "fence" | "begin_shutdown" if is_current(states[last_step], leader):
            return leader, last_step
    return None


def _find_last_step(steps: Sequence[Step], action: str, leader: str) -> int:
    return max(number for number, step in enumerate(steps, start=1) if step == (action, {"leader": leader}))


def _find_isr_record_step(states: Sequence[ModelState], steps: Sequence[Step], leader: str) -> int:
    """The step that wrote the ISR that the leader has in the last state. The model merges repetitions."""
    replica = states[-1]["replicas"][leader]
    election_step, *later_steps = list_steps_in_epoch(replica["leader_epoch"], states)
    isrs = [state["quorum"]["isr"] for state in states]
    writing_steps = (
        number
        for number in later_steps
        if isrs[number] != isrs[number - 1] or steps[number - 1][0] in _SAME_ISR_RECORDS
    )
    return max((number for number in writing_steps if isrs[number] == replica["isr"]), default=election_step)
