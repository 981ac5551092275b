"""How far a leader has read the metadata log, in a trace with separate ISR messages.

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


def has_messages(state: ModelState) -> bool:
    return "unread" in state


def has_read_partition(state: ModelState, leader: str | None) -> bool:
    """It leads, and the rest of the metadata log has no record of the partition."""
    if leader is None or leader != state["quorum"]["leader"]:
        return False
    own = state["replicas"][leader]
    if own["leader_epoch"] != state["quorum"]["leader_epoch"] or own.get("known_record") or not own.get("up", True):
        return False
    return not state["unread"][str(own["leader_epoch"])]["0"]["isr"]


def is_current(state: ModelState, leader: str | None) -> bool:
    """Reading the rest of the metadata log would change nothing that the model has."""
    value = state["quorum"].get("min_insync")
    return has_read_partition(state, leader) and state["replicas"][leader].get("min_insync") == value


def steps_in(epoch: int, states: Sequence[ModelState]) -> list[int]:
    return [number for number, state in enumerate(states) if state["quorum"]["leader_epoch"] == epoch]


def delivery(states: Sequence[ModelState], steps: Sequence[Step]) -> tuple[str, int] | None:
    """The leader that reads metadata in the last of these steps, and the step up to which it reads."""
    action, given = steps[-1]
    now = len(steps)
    leader = given.get("leader", states[now]["quorum"]["leader"])
    match action:
        case "become_leader":
            return leader, steps_in(given["epoch"], states)[0]
        case "leader_replays_partition":
            return leader, _last_record(states, steps, leader)
        case "leader_replays_known_change":
            learned = _last(steps, "leader_learns_isr", leader)
            return leader, _last(steps[:learned], "controller_alters_isr", leader)
        case "leader_reads_min_insync":
            return leader, now
        case "set_min_insync" if leader:
            before, after = (state["replicas"][leader]["min_insync"] for state in states[-2:])
            return (leader, now) if after < before else None
        case "fence" | "begin_shutdown" if is_current(states[now], leader):
            return leader, now
    return None


def _last(steps: Sequence[Step], action: str, leader: str) -> int:
    return max(number for number, step in enumerate(steps, start=1) if step == (action, {"leader": leader}))


def _last_record(states: Sequence[ModelState], steps: Sequence[Step], leader: str) -> int:
    """The step that wrote the ISR that the leader has in the last state. The model merges repetitions."""
    own = states[-1]["replicas"][leader]
    first, *later = steps_in(own["leader_epoch"], states)
    isrs = [state["quorum"]["isr"] for state in states]
    written = (each for each in later if isrs[each] != isrs[each - 1] or steps[each - 1][0] in _SAME_ISR_RECORDS)
    return max((each for each in written if isrs[each] == own["isr"]), default=first)
