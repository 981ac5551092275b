"""Sentences and arrows for the steps of replication that only some variants of the full model have."""

from __future__ import annotations

from tidegauge.model.kafka.display.messages import change_text, draw_replay_record
from tidegauge.model.kafka.display.phrases import (
    CONTROLLER,
    cut,
    decision_note,
    election_rule,
    election_text,
    isr_text,
    set_text,
    truncation_note,
    watermark,
    why_it_matters,
)
from tidegauge.model.kafka.display.replication import answer_text
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot


def describe_replay_known(before: Snapshot, after: Snapshot, leader: str) -> str:
    broker = before.replicas[leader]
    text = f"{leader} reads in the metadata log that the ISR is {set_text(broker.isr)}, as it knew"
    return f"{text}, and forgets its request to {change_text(broker)}." if broker.proposal.isr else f"{text}."


def draw_replay_known(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    broker = before.replicas[leader]
    drawing = draw_replay_record(before, after, leader)
    if broker.proposal.isr:
        return *drawing, Note((leader,), f"forgets its request to {change_text(broker)}")
    return drawing


def describe_stall_fetch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    offset = len(before.replicas[follower].log)
    return f"{leader} checks the epoch of {follower}'s fetch from offset {offset}, and the request thread stalls."


def draw_stall_fetch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return (Message(follower, leader, f"fetch from offset {len(before.replicas[follower].log)}, thread stalls"),)


def describe_record_stalled(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    offset = after.replicas[leader].positions[follower]
    return f"{leader}'s request thread resumes, and records offset {offset} for {follower}."


def draw_record_stalled(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return (Note((leader,), f"records offset {after.replicas[leader].positions[follower]} for {follower}"),)


def draw_restart(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    broker = after.replicas[replica]
    return (Note((replica,), f"restarts: log end {len(broker.log)}, high watermark {broker.high_watermark}"),)


def describe_become_follower(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> str:
    return f"{follower} becomes follower of {leader} in epoch {epoch} and {cut(before, after, follower)}."


def describe_adopt_leader(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> str:
    return f"{follower} becomes follower of {leader} in epoch {epoch} and keeps its log."


def describe_truncate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{follower}, whose log diverges from {leader}'s, {cut(before, after, follower)}."


def draw_truncate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return (Note((follower,), f"diverges from {leader}, {cut(before, after, follower)}"),)


def describe_replicate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    replica = after.replicas[follower]
    record = replica.log[-1]
    offset = len(replica.log) - 1
    watermark = replica.high_watermark
    return f"{follower} fetches {record.id} at offset {offset} from {leader}; its high watermark is {watermark}."


def describe_leader_shrinks_isr(before: Snapshot, after: Snapshot, leader: str, follower: str) -> str:
    return f"{leader} has not seen {follower} catch up, and removes it from the ISR, which is now {isr_text(after)}."


def draw_leader_changes_isr(before: Snapshot, after: Snapshot, leader: str, follower: str) -> tuple[Drawn, ...]:
    verb = "add" if follower in after.quorum.isr else "remove"
    return (Message(leader, CONTROLLER, f"{verb} {follower}: ISR {set_text(after.quorum.isr)}"),)


def describe_leader_expands_isr(before: Snapshot, after: Snapshot, leader: str, follower: str) -> str:
    reached = after.replicas[leader].high_watermark
    return (
        f"{leader} has seen {follower} reach high watermark {reached}, and adds it to the ISR, now {isr_text(after)}."
    )


def describe_receive_record(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    log = after.replicas[follower].log
    text = f"{leader}'s response reaches {follower}, which appends {log[-1].id} at offset {len(log) - 1}"
    return f"{text}; {watermark(before, after, follower)}."


def draw_receive_answer(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    answer = before.replicas[follower].answers[leader]
    return Message(leader, follower, answer_text(answer), is_answer=True), *truncation_note(before, after, follower)


def describe_receive_nothing(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{leader}'s empty response reaches {follower}; {watermark(before, after, follower)}."


def describe_receive_divergence(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    response = answer_text(before.replicas[follower].answers[leader])
    return f"{leader}'s response ({response}) reaches {follower}, which {cut(before, after, follower)}."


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
