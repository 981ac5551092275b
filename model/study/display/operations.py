"""Describes what operators do in a printed trace: settings, reassignments, shutdowns and disks.

Each function gets the states before and after a step, and the action's arguments. `describe_*` returns a sentence, and
`draw_*` the arrows and notes of a sequence diagram. A state's `quorum` is the controller's view of the partition.

`decision_note` is a note at the controller that ends with the resulting epoch, leader and ISR. `election_text` says who
now leads and by which rule, and `why_it_matters` adds that a replica had counted the lost records as committed.
"""

from __future__ import annotations

from tidegauge.model.kafka.display.phrases import CONTROLLER, decision_note, election_text, isr_text, why_it_matters
from tidegauge.model.language.sequence_diagram import Drawn, Message, Note
from tidegauge.model.language.show import Snapshot
from tidegauge.model.study.display.variants import describe_delete_log, draw_delete_log


def describe_set_min_insync(before: Snapshot, after: Snapshot, value: int) -> str:
    if value == before.quorum.min_insync:
        return f"An operator sets min.insync.replicas to {value} again."
    return f"An operator changes min.insync.replicas from {before.quorum.min_insync} to {value}."


def draw_set_min_insync(before: Snapshot, after: Snapshot, value: int) -> tuple[Drawn, ...]:
    return (Note((CONTROLLER,), f"min.insync.replicas={value}"),)


def describe_read_min_insync(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"{leader} reads in the metadata log that min.insync.replicas is {after.quorum.min_insync}."


def draw_read_min_insync(before: Snapshot, after: Snapshot, leader: str) -> tuple[Drawn, ...]:
    return (Message(CONTROLLER, leader, f"metadata log: min.insync.replicas={after.quorum.min_insync}"),)


def describe_cancel_reassignment(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"An operator cancels the reassignment: the ISR is now {isr_text(after)}, and {replica} must delete its log."


def draw_cancel_reassignment(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return decision_note(after, f"cancels the assignment of {replica}")


def describe_fail_directory(before: Snapshot, after: Snapshot, replica: str) -> str:
    lost = before.replicas[replica].log
    names = " and ".join(record.id for record in lost) + why_it_matters(before, lost, replica)
    return f"{replica}'s log directory fails" + (f", and with it {names}." if lost else "; its log was empty.")


def draw_fail_directory(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return (Note((replica,), "log directory fails"),)


def describe_drop_directory(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"An operator stops {replica} cleanly, and removes the failed directory from its log.dirs."


def draw_drop_directory(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return (Note((replica,), "stops cleanly; failed directory dropped"),)


def describe_complete_reassignment(
    before: Snapshot, after: Snapshot, added: str, replica: str, successor: object
) -> str:
    leader = election_text(before, after, added)
    return f"The controller adds {added} to the ISR and removes {replica} from the partition; {leader}."


def draw_complete_reassignment(
    before: Snapshot, after: Snapshot, added: str, replica: str, successor: object
) -> tuple[Drawn, ...]:
    return decision_note(after, f"replaces {replica} with {added}")


def describe_remove_and_elect(before: Snapshot, after: Snapshot, replica: str, successor: object) -> str:
    return f"{replica} is removed from the partition and must delete its log; {election_text(before, after)}."


def draw_remove_and_elect(before: Snapshot, after: Snapshot, replica: str, successor: object) -> tuple[Drawn, ...]:
    return decision_note(after, f"removes {replica} from the partition")


def describe_delete_log_late(before: Snapshot, after: Snapshot, replica: str, epoch: int) -> str:
    return f"Reading of its removal in epoch {epoch}, {describe_delete_log(before, after, replica)}"


def draw_delete_log_late(before: Snapshot, after: Snapshot, replica: str, epoch: int) -> tuple[Drawn, ...]:
    return draw_delete_log(before, after, replica)


def describe_remove_offline_follower(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} reports its failed log directory: the ISR is now {isr_text(after)}."


def describe_remove_offline_leader(before: Snapshot, after: Snapshot, replica: str, successor: object) -> str:
    return f"{replica} reports its failed log directory; {election_text(before, after)}."


def describe_depose_offline_leader(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"The controller finds that {replica}'s log directory is offline; {election_text(before, after)}."


def draw_remove_offline(before: Snapshot, after: Snapshot, replica: str, successor: object = None) -> tuple[Drawn, ...]:
    return decision_note(after, f"{replica}'s directory is offline")


def describe_repeat_election(before: Snapshot, after: Snapshot) -> str:
    return f"The controller repeats its change for a failed log directory; {election_text(before, after)}."


def draw_repeat_election(before: Snapshot, after: Snapshot) -> tuple[Drawn, ...]:
    return decision_note(after, "repeats its change")


def describe_unfence_offline(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"A heartbeat unfences {replica}, although its replica is offline."


def draw_unfence_offline(before: Snapshot, after: Snapshot, replica: str) -> tuple[Drawn, ...]:
    return (Note((CONTROLLER,), f"unfences {replica}"),)


def describe_trim_elr(before: Snapshot, after: Snapshot, kept: str) -> str:
    return f"The controller keeps only {kept} in the ELR of the offline partition."


def describe_replace_last_leader(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"The controller records {replica} as the last known leader."


def describe_switch_elr(before: Snapshot, after: Snapshot) -> str:
    return f"An operator switches ELR {'off' if after.quorum.elr_off else 'on'}."


def draw_switch_elr(before: Snapshot, after: Snapshot) -> tuple[Drawn, ...]:
    return (Note((CONTROLLER,), f"ELR is switched {'off' if after.quorum.elr_off else 'on'}"),)


def describe_drop_elr(before: Snapshot, after: Snapshot) -> str:
    return "The controller empties the ELR, which is switched off."


def describe_keep_offline_leader(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} reports its failed log directory as it is elected. It leaves the ISR, but stays the leader."


def describe_fence_kept_leader(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"The controller fences {replica}, which is outside the ISR and so stays the leader."


def describe_promote_future_log(before: Snapshot, after: Snapshot, replica: str, kept: int) -> str:
    lost = before.replicas[replica].log[kept:]
    names = " and ".join(record.id for record in lost) + why_it_matters(before, lost, replica)
    return f"{replica} replaces its log with an unfinished copy from another log directory, which lacks {names}."


def draw_promote_future_log(before: Snapshot, after: Snapshot, replica: str, kept: int) -> tuple[Drawn, ...]:
    return (Note((replica,), f"promotes a future log that ends at {kept}"),)
