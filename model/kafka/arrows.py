"""What each step is in a sequence diagram: requests, fetches and answers as arrows, everything else as a note.

A control request is drawn when it arrives, which may be long after the controller has sent it. States come as
snapshots, as in `stories`.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka import stories
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot

CONTROLLER: Final = "Controller"


# The controller decides


def controller_shrinks_isr(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    what = "gives up on leader" if before.quorum.leader == replica else "takes out of the ISR"
    return _decides(after, f"{what} {replica}")


def controller_elects(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return _decides(after, f"elects {replica}")


def controller_elects_unclean(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return _decides(after, f"elects {replica} uncleanly")


def controller_elects_eligible(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return _decides(after, f"elects {replica}, which is eligible")


def fence(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> tuple[Drawn, ...]:
    return _decides(after, f"fences {replica}")


def unfence(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> tuple[Drawn, ...]:
    return _decides(after, f"unfences {replica}")


def register(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> tuple[Drawn, ...]:
    return Message(replica, CONTROLLER, "registers"), *_decides(after, f"registers {replica}")


def remove_replica(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return _decides(after, f"takes {replica} out of the partition")


def assign_replica(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return _decides(after, f"assigns {replica} again")


def delete_log(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return Message(CONTROLLER, replica, "metadata log: replica removed"), Note((replica,), "deletes its log")


def _decides(after: Snapshot, what: str) -> tuple[Drawn, ...]:
    quorum = after.quorum
    return (Note((CONTROLLER,), f"{what}: {_terms(quorum.leader_epoch, quorum.leader, quorum.isr)}"),)


def _terms(epoch: int, leader: str | None, isr: list[str]) -> str:
    who = "no leader" if leader is None else f"leader {leader}"
    return f"epoch {epoch}, {who}, ISR {_set(isr)}"


def _set(members: list[str]) -> str:
    return "{" + ", ".join(members) + "}"


# Replicas hear of it


def become_leader(before: Snapshot, after: Snapshot, leader: str, epoch: int) -> tuple[Drawn, ...]:
    own = after.replicas[leader]
    text = f"leads epoch {epoch}: log end {len(own.log)}, high watermark {own.high_watermark}"
    return _request(after, leader, epoch), Note((leader,), text)


def follow(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int) -> tuple[Drawn, ...]:
    return _request(after, follower, epoch), *_cuts(before, after, follower)


def _request(after: Snapshot, replica: str, epoch: int) -> Message:
    request = after.requests[str(epoch)]
    if hasattr(after.quorum, "fenced"):  # KRaft, where the model keeps the ISR for the leader only
        isr = f", ISR {_set(after.replicas[replica].isr)}" if request.leader == replica else ""
        return Message(CONTROLLER, replica, f"metadata log: epoch {epoch}, leader {request.leader}{isr}")
    return Message(CONTROLLER, replica, f"LeaderAndIsr: {_terms(epoch, request.leader, request.isr)}")


def _cuts(before: Snapshot, after: Snapshot, follower: str) -> tuple[Drawn, ...]:
    """A note on what the follower loses, if it loses anything."""
    if len(before.replicas[follower].log) == len(after.replicas[follower].log):
        return ()
    return (Note((follower,), stories.cut(before, after, follower)),)


def truncate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return (Note((follower,), f"diverges from {leader}, {stories.cut(before, after, follower)}"),)


def ask_and_truncate(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    question = Message(follower, leader, "OffsetsForLeaderEpoch")
    answer = Message(leader, follower, "EpochEndOffset", is_answer=True)
    again = (Note((follower,), "must ask again"),) if after.replicas[follower].truncating else ()
    return question, answer, *_cuts(before, after, follower), *again


# Fetches


def fetch_record(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    record = after.replicas[follower].log[-1]
    return _fetch(before, follower, leader, f"{record.id} of epoch {record.epoch}, {_watermark(before, leader)}")


def fetch_nothing(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return _fetch(before, follower, leader, f"no record, {_watermark(before, leader)}")


def fetch_unanswered(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    question = f"fetch from offset {len(before.replicas[follower].log)}"
    return Message(follower, leader, question), Note((leader,), "the answer is lost")


def send_fetch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return (Message(follower, leader, f"fetch from offset {len(before.replicas[follower].log)}"),)


def receive_answer(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    answer = before.replicas[follower].answers[leader]
    if answer.diverges_at is not None:
        return Message(leader, follower, "diverging epoch", is_answer=True), *_cuts(before, after, follower)
    brought = "no record" if answer.record is None else f"{answer.record} of epoch {answer.epoch}"
    text = f"{brought}, high watermark {answer.high_watermark}"
    return (Message(leader, follower, text, is_answer=True),)


def fetch_out_of_range(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    answer = f"out of range: log end {len(before.replicas[leader].log)}"
    return *_fetch(before, follower, leader, answer), *_cuts(before, after, follower)


def fetch_diverging(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return *_fetch(before, follower, leader, "diverging epoch"), *_cuts(before, after, follower)


def _fetch(before: Snapshot, follower: str, leader: str, answer: str) -> tuple[Drawn, ...]:
    question = f"fetch from offset {len(before.replicas[follower].log)}"
    return Message(follower, leader, question), Message(leader, follower, answer, is_answer=True)


def _watermark(before: Snapshot, leader: str) -> str:
    """The leader answers with what it knew before the fetch."""
    return f"high watermark {before.replicas[leader].high_watermark}"


# Leaders


def write(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    log = after.replicas[leader].log
    return (Note((leader,), f"appends {log[-1].id} at offset {len(log) - 1} in epoch {log[-1].epoch}"),)


def advance_high_watermark(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    own = after.replicas[leader]
    committed = own.log[own.high_watermark - 1].id
    return (Note((leader,), f"advances its high watermark to {own.high_watermark}: {committed} is committed"),)


def acknowledge(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Note((leader,), "answers the producers that wait"),)


def leader_changes_isr(before: Snapshot, after: Snapshot, leader: str, follower: str) -> tuple[Drawn, ...]:
    verb = "add" if follower in after.quorum.isr else "remove"
    return (Message(leader, CONTROLLER, f"{verb} {follower}: ISR {_set(after.quorum.isr)}"),)


def propose_isr(before: Snapshot, after: Snapshot, leader: str, follower: str) -> tuple[Drawn, ...]:
    verb = "remove" if follower in before.replicas[leader].isr else "add"
    return (Message(leader, CONTROLLER, f"AlterPartition: {verb} {follower}"),)


def controller_alters_isr(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Note((CONTROLLER,), f"applies {leader}'s request: ISR {_set(after.quorum.isr)}"),)


def leader_learns_isr(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Message(CONTROLLER, leader, f"ISR {_set(after.quorum.isr)}", is_answer=True),)


# Brokers go and come


def crash(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return (Note((replica,), f"crashes (log end {len(after.replicas[replica].log)})"),)


def lose_power(before: Snapshot, after: Snapshot, replica: str, kept: int) -> tuple[Drawn, ...]:
    lost = before.replicas[replica].log[kept:]
    names = " and ".join(record.id for record in lost)
    what = f", and with it {names}{stories.why_it_matters(before, lost)}" if lost else ", but no record"
    return (Note((replica,), f"loses power{what}"),)


def restart(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    own = after.replicas[replica]
    return (Note((replica,), f"comes back: log end {len(own.log)}, high watermark {own.high_watermark}"),)


def begin_shutdown(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> tuple[Drawn, ...]:
    return Message(replica, CONTROLLER, "controlled shutdown"), Note((CONTROLLER,), f"ISR {_set(after.quorum.isr)}")


def stop(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return (Note((replica,), f"stops in good order (log end {len(after.replicas[replica].log)})"),)
