"""Works out how far a real leader must have read the metadata log, when `tidegauge lab` replays a trace on real Kafka.

A bug may need a leader that lags behind the controller. For example, the controller elects A in step 2 and shrinks the
ISR in step 3, and A becomes leader in step 4. The real A must then see the election but not the new ISR. So for these
four steps, `find_metadata_read` returns ("A", 2): let A read what was written up to step 2.

A step is an action's name with its arguments. Steps count from 1, and `states[n]` is the model's state after step n, as
nested dictionaries. `quorum` is the controller's view. `unread` has, for each leader epoch, the ISR changes that its
leader has yet to read. It exists only if the model delivers those changes as separate messages.

The model has only the partition's records. A real leader also reads who is fenced, and neither asks to add such a
follower nor waits for it. So a leader reads of a fencing at once, and of its end only when the trace needs that.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from tidegauge.checker.study.operations.lab.fitting import Step
from tidegauge.checker.study.operations.lab.predictions import ModelState

#: The actions in which a leader records a follower's offset.
SERVED_FETCHES: Final = (
    "fetch_record_if_matching",
    "fetch_nothing_if_matching",
    "fetch_unanswered",
    "send_fetch",
    "late_fetch_arrives",
)
# These actions write a metadata record for the partition even though its ISR stays the same.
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
    """Return the leader that reads metadata in the last of these steps, and the step up to which it reads, or else
    None.
    """
    action, arguments = steps[-1]
    last_step = len(steps)
    leader = arguments.get("leader", states[last_step]["quorum"]["leader"])
    match action:
        # The leader reads up to its election, which is the first step of its epoch.
        case "become_leader":
            return leader, list_steps_in_epoch(arguments["epoch"], states)[0]
        # It reads up to the record with the ISR that it now has.
        case "leader_replays_partition":
            return leader, _find_isr_record_step(states, steps, leader)
        # It reads a change that it already knows from an AlterPartition response. The controller wrote that record when
        # it last accepted a request before the response.
        case "leader_replays_known_change":
            response_step = _find_last_step(steps, "leader_learns_isr", leader)
            return leader, _find_last_step(steps[:response_step], "controller_alters_isr", leader)
        case "leader_reads_min_insync":
            return leader, last_step
        # The model's leader may take a lower min ISR within this very step, and the real one must then read it too.
        case "set_min_insync" if leader:
            before, after = (state["replicas"][leader]["min_insync"] for state in states[-2:])
            return (leader, last_step) if after < before else None
        # It reads of a fencing or shutdown at once, unless it would also learn what the model's leader does not know
        # yet.
        case "fence" | "begin_shutdown" if is_current(states[last_step], leader):
            return leader, last_step
    return None


def _find_last_step(steps: Sequence[Step], action: str, leader: str) -> int:
    return max(number for number, step in enumerate(steps, start=1) if step == (action, {"leader": leader}))


def _find_isr_record_step(states: Sequence[ModelState], steps: Sequence[Step], leader: str) -> int:
    """Return the step that wrote the ISR which the leader has in the last state.

    The model merges repeated records, so take the latest such step in the leader's epoch, or else its election.
    """
    replica = states[-1]["replicas"][leader]
    election_step, *later_steps = list_steps_in_epoch(replica["leader_epoch"], states)
    isrs = [state["quorum"]["isr"] for state in states]
    writing_steps = (
        number
        for number in later_steps
        if isrs[number] != isrs[number - 1] or steps[number - 1][0] in _SAME_ISR_RECORDS
    )
    return max((number for number in writing_steps if isrs[number] == replica["isr"]), default=election_step)
