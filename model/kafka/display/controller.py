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
    election_rule,
    election_text,
    isr_text,
    set_text,
    why_it_matters,
)
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot


def describe_controller_shrinks_isr(before: Snapshot, after: Snapshot, replica: str) -> str:
    epoch = after.quorum.leader_epoch
    if before.quorum.leader == replica:
        is_last = replica in after.quorum.isr
        isr = f"{replica} stays the only ISR member" if is_last else f"the ISR is now {isr_text(after)}"
        return f"The controller considers leader {replica} failed and starts epoch {epoch} without a leader; {isr}."
    return f"The controller removes {replica} from the ISR, which is now {isr_text(after)}, and starts epoch {epoch}."


def draw_controller_shrinks_isr(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    what = "removes leader" if before.quorum.leader == replica else "removes ISR member"
    return decision_note(after, f"{what} {replica}")


def describe_controller_elects(before: Snapshot, after: Snapshot, replica: str) -> str:
    text = f"The controller elects {replica} leader of epoch {after.quorum.leader_epoch} with ISR {isr_text(after)}"
    return f"{text}." if replica in before.quorum.isr else f"{text}, {election_rule(before, replica)}."


def draw_controller_elects(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return decision_note(after, f"elects {replica}")


def describe_controller_elects_unclean(before: Snapshot, after: Snapshot, replica: str) -> str:
    epoch = after.quorum.leader_epoch
    text = f"the controller elects {replica}, which is outside it, leader of epoch {epoch}"
    return f"No member of the ISR is up, so {text} (unclean election)."


def draw_controller_elects_unclean(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return decision_note(after, f"elects {replica} uncleanly")


def describe_controller_elects_eligible(before: Snapshot, after: Snapshot, replica: str) -> str:
    epoch = after.quorum.leader_epoch
    return f"The ISR is empty, so the controller elects the eligible replica {replica} leader of epoch {epoch}."


def draw_controller_elects_eligible(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return decision_note(after, f"elects {replica}, which is eligible")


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


def describe_elect_by_hand(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"No replica can be elected, so an operator forces an unclean election: {election_text(before, after)}."


def describe_remove_replica(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} is removed from the partition, whose ISR is now {isr_text(after)}, and must delete its log."


def draw_remove_replica(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return decision_note(after, f"removes {replica} from the partition")


def describe_assign_replica(before: Snapshot, after: Snapshot, replica: str) -> str:
    late = ", and the request to delete its log is still in flight" if replica in after.quorum.deleting else ""
    elected = f"; {election_text(before, after)}" if before.quorum.leader_epoch != after.quorum.leader_epoch else ""
    return f"{replica} is assigned to the partition again{late}{elected}."


def draw_assign_replica(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return decision_note(after, f"assigns {replica} again")


def describe_delete_log(before: Snapshot, after: Snapshot, replica: str) -> str:
    dropped = before.replicas[replica].log
    names = " and ".join(record.id for record in dropped) + why_it_matters(before, dropped, replica)
    return (
        f"{replica} deletes its log, and with it {names}." if dropped else f"{replica} deletes its log, which is empty."
    )


def draw_delete_log(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return Message(CONTROLLER, replica, "metadata log: replica removed"), Note((replica,), "deletes its log")
