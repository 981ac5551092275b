"""Pieces of step texts and sequence diagrams that several mechanisms share.

States come as snapshots (`tidegauge.model.language.show.snapshot`): `before.replicas["A"].log` is a list of records.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot

CONTROLLER: Final = "Controller"


def set_text(members: list[str]) -> str:
    return "{" + ", ".join(members) + "}"


def isr_text(state: Snapshot) -> str:
    return set_text(state.quorum.isr)


def epoch_starts(cache: dict[str, int | None]) -> str:
    return ", ".join(f"e{epoch} from {start}" for epoch, start in cache.items() if start is not None) or "empty"


def leader_text(after: Snapshot) -> str:
    quorum = after.quorum
    if quorum.leader is None:
        return f"epoch {quorum.leader_epoch} has no leader"
    return f"{quorum.leader} leads epoch {quorum.leader_epoch} with ISR {isr_text(after)}"


def election_text(before: Snapshot, after: Snapshot, added: str = "") -> str:
    """Who leads, and by which rule it was elected. `added` joins the ISR in the same change."""
    leader = after.quorum.leader
    if leader in (None, before.quorum.leader):
        return leader_text(after)
    rule = "from the ISR" if leader == added else election_rule(before, leader)
    return f"{leader}, elected {rule}, leads epoch {after.quorum.leader_epoch} with ISR {isr_text(after)}"


def election_rule(before: Snapshot, leader: str) -> str:
    old = before.quorum
    if leader in old.isr:
        return "from the ISR"
    if leader in getattr(old, "eligible", ()):
        return "from the ELR"
    if leader == getattr(old, "last_leader", None):
        return "as the last known leader"
    return "from outside the ISR and the ELR" if hasattr(old, "eligible") else "from outside the ISR"


def watermark(before: Snapshot, after: Snapshot, follower: str) -> str:
    """What the follower learns from the answer to its fetch."""
    old, new = (state.replicas[follower].high_watermark for state in (before, after))
    return f"{follower}'s high watermark stays {new}" if old == new else f"{follower} learns high watermark {new}"


def cut(before: Snapshot, after: Snapshot, follower: str) -> str:
    """Describe how the follower truncates its log in a step."""
    old = before.replicas[follower]
    new = after.replicas[follower]
    if len(old.log) == len(new.log):
        return f"truncates nothing (log end {len(new.log)})"
    dropped = old.log[len(new.log) :]
    names = " and ".join(record.id for record in dropped) + why_it_matters(before, dropped, follower)
    return f"truncates its log from {len(old.log)} to {len(new.log)}, dropping {names}"


def why_it_matters(before: Snapshot, dropped: list[Snapshot], own: str = "") -> str:
    """Return a clause such as ", which B counts as committed", or "" if no replica counts a dropped record so.

    `own` is the replica that drops the records. It is named only if no other replica counts them.
    """
    for name, replica in sorted(before.replicas.items(), key=lambda item: item[0] == own):
        committed = replica.log[: replica.high_watermark]
        lost_ids = [record.id for record in dropped if record in committed]
        who = f"{name} counts" if name != own else "it had counted"
        if lost_ids and len(lost_ids) == len(dropped):
            return f", which {who} as committed"
        if lost_ids:
            return f", of which {who} {' and '.join(lost_ids)} as committed"
    return ""


def decision_note(after: Snapshot, what: str) -> tuple[Drawn, ...]:
    quorum = after.quorum
    return (Note((CONTROLLER,), f"{what}: {_format_leadership(quorum.leader_epoch, quorum.leader, quorum.isr)}"),)


def _format_leadership(epoch: int, leader: str | None, isr: list[str]) -> str:
    who = "no leader" if leader is None else f"leader {leader}"
    return f"epoch {epoch}, {who}, ISR {set_text(isr)}"


def control_message(after: Snapshot, replica: str, epoch: int) -> Message:
    request = after.requests[str(epoch)]
    if hasattr(after.quorum, "fenced"):  # KRaft, where the model keeps the ISR for the leader only
        isr = f", ISR {set_text(after.replicas[replica].isr)}" if request.leader == replica else ""
        return Message(CONTROLLER, replica, f"metadata log: epoch {epoch}, leader {request.leader}{isr}")
    return Message(CONTROLLER, replica, f"LeaderAndIsr: {_format_leadership(epoch, request.leader, request.isr)}")


def truncation_note(before: Snapshot, after: Snapshot, follower: str) -> tuple[Drawn, ...]:
    """A note on what the follower loses, if it loses anything."""
    if len(before.replicas[follower].log) <= len(after.replicas[follower].log):
        return ()
    return (Note((follower,), cut(before, after, follower)),)


def fetch_arrows(before: Snapshot, follower: str, leader: str, answer: str) -> tuple[Drawn, ...]:
    question = f"fetch from offset {len(before.replicas[follower].log)}"
    return Message(follower, leader, question), Message(leader, follower, answer, is_answer=True)
