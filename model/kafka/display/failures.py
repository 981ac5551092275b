"""Describes crashes, restarts, shutdowns and flushes in a printed trace.

Each function gets the states before and after a step, and the action's arguments, of which `kept` is the length of the
surviving log. `describe_*` returns a sentence, and `draw_*` the arrows and notes of a sequence diagram.

`why_it_matters` adds that a replica had counted the lost records as committed. `election_text` says who now leads, and
`decision_note` is a note with the controller's resulting epoch, leader and ISR.
"""

from __future__ import annotations

from tidegauge.model.kafka.display.phrases import CONTROLLER, decision_note, election_text, isr_text, why_it_matters
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot


def describe_crash(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} crashes; its log is intact (log end {len(after.replicas[replica].log)})."


def draw_crash(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return (Note((replica,), f"crashes (log end {len(after.replicas[replica].log)})"),)


def describe_lose_power(before: Snapshot, after: Snapshot, replica: str, kept: int) -> str:
    lost_records = before.replicas[replica].log[kept:]
    who = replica if before.replicas[replica].up else f"{replica}, already down,"
    if not lost_records:
        return f"{who} loses power; its log is intact (log end {kept})."
    names = " and ".join(record.id for record in lost_records) + why_it_matters(before, lost_records, replica)
    return f"{who} loses power, and with it {names}: its log now ends at {kept}."


def draw_lose_power(before: Snapshot, after: Snapshot, replica: str, kept: int) -> tuple[Drawn, ...]:
    lost_records = before.replicas[replica].log[kept:]
    names = " and ".join(record.id for record in lost_records)
    what = f", and with it {names}{why_it_matters(before, lost_records)}" if lost_records else ", log intact"
    return (Note((replica,), f"loses power{what}"),)


def describe_flush(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} flushes its log up to {after.replicas[replica].flushed}."


def describe_restart(before: Snapshot, after: Snapshot, replica: str) -> str:
    broker = after.replicas[replica]
    isr = "still in the ISR" if replica in after.quorum.isr else "outside the ISR"
    if _is_eligible(after, replica):
        isr += " but still eligible"
    verb = "restarts after a clean shutdown" if getattr(before.replicas[replica], "clean", False) else "restarts"
    text = f"{replica} {verb}, {isr}, with log end {len(broker.log)} and high watermark {broker.high_watermark}"
    old_start, new_start = (getattr(state.replicas[replica], "log_start", 0) for state in (before, after))
    return f"{text}." if old_start == new_start else f"{text}; its log start moves from {old_start} to {new_start}."


def _is_eligible(state: Snapshot, replica: str) -> bool:
    return replica in getattr(state.quorum, "eligible", ())


def describe_register(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> str:
    text = describe_restart(before, after, replica)
    if before.quorum.leader_epoch == after.quorum.leader_epoch:
        return text
    return f"{text[:-1]}; {election_text(before, after)}."


def draw_register(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> tuple[Drawn, ...]:
    decision = f"registers {replica}, still eligible" if _is_eligible(after, replica) else f"registers {replica}"
    return Message(replica, CONTROLLER, "registers"), *decision_note(after, decision)


def describe_begin_shutdown(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> str:
    """`successor` is who is elected in the same change."""
    text = f"{replica} begins a controlled shutdown and leaves the ISR"
    return f"{text}; {election_text(before, after)}." if successor else f"{text}, which is now {isr_text(after)}."


def draw_begin_shutdown(before: Snapshot, after: Snapshot, replica: str, successor: str = "") -> tuple[Drawn, ...]:
    return Message(replica, CONTROLLER, "controlled shutdown"), *decision_note(after, f"removes {replica}")


def describe_stop(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} shuts down cleanly (log end {len(after.replicas[replica].log)})."


def draw_stop(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return (Note((replica,), f"shuts down cleanly (log end {len(after.replicas[replica].log)})"),)


def describe_last_leader_shutdown(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} begins a controlled shutdown without a successor; {election_text(before, after)}."


def describe_stop_unannounced(before: Snapshot, after: Snapshot, replica: str) -> str:
    end = len(after.replicas[replica].log)
    return f"{replica} shuts down cleanly (log end {end}), without waiting for the controller."


def describe_checkpoint(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} writes high watermark {after.replicas[replica].checkpointed} to its checkpoint file."
