"""Describes the controller's steps in a printed trace, and the brokers' part in ISR changes and reassignments.

Each function gets the states before and after a step, and the action's arguments. `describe_*` returns a sentence, and
`draw_*` the arrows and notes of a sequence diagram. A state's `quorum` is the controller's view of the partition.

`decision_note` is a note at the controller that ends with the resulting epoch, leader and ISR. `election_text` says who
now leads and by which rule, and `why_it_matters` adds that a replica had counted the lost records as committed.
"""

from __future__ import annotations

from tidegauge.model.kafka.display.phrases import (
    CONTROLLER,
    decision_note,
    election_text,
    isr_text,
    set_text,
)
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot


def draw_controller_elects(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return decision_note(after, f"elects {replica}")


def describe_propose_isr(before: Snapshot, after: Snapshot, leader: str, follower: str) -> str:
    verb = "remove {} from" if follower in before.replicas[leader].isr else "add {} to"
    return f"{leader} asks the controller to {verb.format(follower)} the ISR."


def draw_propose_isr(before: Snapshot, after: Snapshot, leader: str, follower: str) -> tuple[Drawn, ...]:
    verb = "remove" if follower in before.replicas[leader].isr else "add"
    return (Message(leader, CONTROLLER, f"AlterPartition: {verb} {follower}"),)


def describe_controller_alters_isr(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"The controller applies {leader}'s request: the ISR is now {isr_text(after)}. The response is in flight."


def draw_controller_alters_isr(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Note((CONTROLLER,), f"applies {leader}'s request: ISR {set_text(after.quorum.isr)}"),)


def describe_leader_learns_isr(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"{leader} learns that the ISR is now {isr_text(after)}."


def draw_leader_learns_isr(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Message(CONTROLLER, leader, f"ISR {set_text(after.quorum.isr)}", is_answer=True),)


def describe_elect_preferred(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"Preferred leader election: {replica} leads epoch {after.quorum.leader_epoch} with ISR {isr_text(after)}."


def describe_fence(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> str:
    """`successor` is who is elected in the same change."""
    text = f"{replica}'s heartbeats stop, and the controller fences it"
    if before.quorum.leader_epoch != after.quorum.leader_epoch:
        return f"{text}; {election_text(before, after)}."
    return f"{text}; the ISR is now {isr_text(after)}." if replica in before.quorum.isr else f"{text}."


def draw_fence(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> tuple[Drawn, ...]:
    return decision_note(after, f"fences {replica}")


def describe_unfence(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> str:
    text = f"{replica}'s heartbeats resume, and the controller unfences it"
    is_same_epoch = before.quorum.leader_epoch == after.quorum.leader_epoch
    return f"{text}." if is_same_epoch else f"{text}; {election_text(before, after)}."


def draw_unfence(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> tuple[Drawn, ...]:
    return decision_note(after, f"unfences {replica}")
