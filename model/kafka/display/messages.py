"""Describes AlterPartition messages, metadata records and delayed fetch requests in a printed trace.

Each function gets the states before and after a step, and the action's arguments. `describe_*` returns a sentence, and
`draw_*` the arrows and notes of a sequence diagram.

A leader's `proposal.isr` is the ISR that it has asked for, and is empty without a request. Its `isr_response` is
"pending" until the controller has answered, and its `positions` are the followers' last fetch offsets.
"""

from __future__ import annotations

from tidegauge.model.kafka.display.phrases import CONTROLLER, isr_text, set_text
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot


def change_text(broker: Snapshot) -> str:
    """What a leader's pending request asks for: `add C`."""
    added = [member for member in broker.proposal.isr if member not in broker.isr]
    removed = [member for member in broker.isr if member not in broker.proposal.isr]
    return f"add {' and '.join(added)}" if added else f"remove {' and '.join(removed)}"


def describe_propose_shrink_of_several(before: Snapshot, after: Snapshot, leader: str, followers: object) -> str:
    return f"{leader} asks the controller to {change_text(after.replicas[leader])} from the ISR."


def draw_propose_shrink_of_several(
    before: Snapshot, after: Snapshot, leader: str, followers: object
) -> tuple[Drawn, ...]:
    return (Message(leader, CONTROLLER, f"AlterPartition: {change_text(after.replicas[leader])}"),)


def describe_retry_request(before: Snapshot, after: Snapshot, leader: str) -> str:
    broker = before.replicas[leader]
    first_copy_text = (
        "the first copy is still on its way" if broker.isr_response == "pending" else "the response is lost"
    )
    return f"{leader}'s connection breaks, and it sends its request to {change_text(broker)} again; {first_copy_text}."


def draw_retry_request(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Message(leader, CONTROLLER, f"AlterPartition, retried: {change_text(before.replicas[leader])}"),)


def describe_controller_refuses_isr(before: Snapshot, after: Snapshot, leader: str) -> str:
    return (
        f"The controller refuses {leader}'s request to {change_text(before.replicas[leader])} with INELIGIBLE_REPLICA."
    )


def draw_controller_refuses_isr(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Note((CONTROLLER,), f"refuses {leader}'s request"),)


def describe_late_copy(before: Snapshot, after: Snapshot, changed: object) -> str:
    return f"An earlier request of {before.quorum.leader} arrives and is accepted: the ISR is now {isr_text(after)}."


def draw_late_copy(before: Snapshot, after: Snapshot, changed: object) -> tuple[Drawn, ...]:
    return (Note((CONTROLLER,), f"applies an earlier request: ISR {isr_text(after)}"),)


def describe_other_change(before: Snapshot, after: Snapshot) -> str:
    return "The controller changes the partition without changing its leader or ISR, which starts a partition epoch."


def draw_other_change(before: Snapshot, after: Snapshot) -> tuple[Drawn, ...]:
    return (Note((CONTROLLER,), "new partition epoch"),)


def describe_isr_response(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"{leader} gets the AlterPartition response: its ISR is now {set_text(after.replicas[leader].isr)}."


def draw_isr_response(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Message(CONTROLLER, leader, f"ISR {set_text(after.replicas[leader].isr)}", is_answer=True),)


def describe_isr_refusal(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"{leader} gets the refusal, and gives up its request to {change_text(before.replicas[leader])}."


def draw_isr_refusal(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Message(CONTROLLER, leader, "INELIGIBLE_REPLICA", is_answer=True),)


def describe_replay_record(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"{leader} reads in the metadata log that the ISR is {set_text(after.replicas[leader].isr)}."


def draw_replay_record(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Message(CONTROLLER, leader, f"metadata log: ISR {set_text(after.replicas[leader].isr)}"),)


def describe_delay_fetch(before: Snapshot, after: Snapshot, follower: str, slot: int = 0) -> str:
    broker = before.replicas[follower]
    offset = len(broker.log)
    return f"{follower} sends {broker.leader} a fetch from offset {offset} in epoch {broker.leader_epoch}, delayed."


def draw_delay_fetch(before: Snapshot, after: Snapshot, follower: str, slot: int = 0) -> tuple[Drawn, ...]:
    return (Note((follower,), f"sends a fetch from offset {len(before.replicas[follower].log)}"),)


def describe_late_fetch(before: Snapshot, after: Snapshot, follower: str, leader: str, slot: int = 0) -> str:
    offset = after.replicas[leader].positions[follower]
    return f"{follower}'s delayed fetch reaches {leader}, which records offset {offset}."


def draw_late_fetch(before: Snapshot, after: Snapshot, follower: str, leader: str, slot: int = 0) -> tuple[Drawn, ...]:
    return (Message(follower, leader, f"delayed fetch from offset {after.replicas[leader].positions[follower]}"),)
