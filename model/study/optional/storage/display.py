"""Describes retention, batches, compaction and tiered storage in a printed trace.

For example, the step `delete_records(A, 1)` is printed as "A, at high watermark 2, deletes m0: its log now starts at
1.", and A's row in the picture of the state then shows "del" at offset 0. There are three kinds of function:

    describe_*(before, after, …)   the sentence for a step, from the states around it and the action's arguments
    draw_*(before, after, …)       the step's arrows and notes in a sequence diagram
    draw_*(state, broker, lane)    a replica's row (lane) in the picture of a state, with a feature's details added

A `Snapshot` is a state with plain values, whose maps have text keys. Each section names the variables that it reads.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from itertools import pairwise
from typing import Final

from tidegauge.model.kafka.display.lanes import without_records
from tidegauge.model.kafka.display.phrases import fetch_arrows, watermark
from tidegauge.model.kafka.display.replication import describe_write
from tidegauge.model.language.drawing import Fact, Lane, Mark
from tidegauge.model.language.sequence_diagram import Drawn, Message
from tidegauge.model.language.show import Snapshot
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.optional.storage import EMPTY_BATCH, FIRST, GAP, SECOND


def redraw(model: Model, change: Callable[[Snapshot, Snapshot, Lane], Lane], *variables: str) -> None:
    """Pass each replica's lane through `change(state, replica, lane)`, which takes over drawing `variables`."""
    draw_base_lanes = model.rule("lanes")
    drawn = {name.replace("_", " ") for name in variables}

    def lanes(state: Snapshot) -> tuple[Lane, ...]:
        bare = (
            replace(lane, facts=tuple(fact for fact in lane.facts if fact.name not in drawn))
            for lane in draw_base_lanes(state)
        )
        return tuple(
            change(state, state.replicas[lane.name], lane) if lane.name in state.replicas else lane for lane in bare
        )

    model.override("lanes", lanes)


# Retention. Deleted records stay in a replica's `log`, below its `log_start`.


def describe_racing_fetch(before: Snapshot, after: Snapshot, follower: str, leader: str, offset: int) -> str:
    broker = after.replicas[follower]
    race = f"{leader} reads {broker.log[-1].id} for {follower}, deletes up to {offset}, and responds"
    return f"{race}; {follower} takes log start {broker.log_start} at high watermark {broker.high_watermark}."


# Batches. `batched_records` marks each record as alone (0), or as the FIRST or SECOND half of a batch.


def _last_two(after: Snapshot, replica: str) -> str:
    log = after.replicas[replica].log
    return f"the batch of {log[-2].id} and {log[-1].id} at offset {len(log) - 2}"


def describe_write_batch(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"{leader} appends {_last_two(after, leader)} in epoch {after.replicas[leader].leader_epoch}."


def describe_commit_batch(before: Snapshot, after: Snapshot, leader: str) -> str:
    return f"{leader} commits a batch of two records: its high watermark is {after.replicas[leader].high_watermark}."


def describe_fetch_batch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{follower} fetches {_last_two(after, follower)} from {leader}; {watermark(before, after, follower)}."


def describe_restart_at_batch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{follower} fetches into the middle of {_last_two(after, follower)}, and restarts its log with that batch."


def describe_append_overlap(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    end = len(before.replicas[follower].log)
    return f"{follower} fetches from offset {end}, and appends a batch of {leader}'s that begins at {end - 1}."


def draw_fetch_batch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return fetch_arrows(before, follower, leader, f"a batch up to {after.replicas[follower].log[-1].id}")


def _received_batch(before: Snapshot, follower: str, leader: str) -> str:
    # The response in flight has the `record` at the fetch offset, which may be either half, and the batch's
    # `other_record`. Sorting by their marks puts the first half first.
    answer = before.replicas[follower].answers[leader]
    return " and ".join(sorted((answer.record, answer.other_record), key=before.batched_records.get))


def describe_receive_batch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    text = f"{leader}'s response reaches {follower}, which appends {_last_two(after, follower)}"
    return f"{text}; {watermark(before, after, follower)}."


def describe_restart_at_received_batch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    return f"{leader}'s response reaches {follower}, which restarts its log with {_last_two(after, follower)}."


def describe_reject_batch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> str:
    batch = f"the batch of {_received_batch(before, follower, leader)}"
    return f"{leader}'s response reaches {follower}, which rejects {batch}: it begins below the log end."


def draw_receive_batch(before: Snapshot, after: Snapshot, follower: str, leader: str) -> tuple[Drawn, ...]:
    return (Message(leader, follower, f"a batch of {_received_batch(before, follower, leader)}", is_answer=True),)


def draw_batches(state: Snapshot, broker: Snapshot, lane: Lane) -> Lane:
    halves = [state.batched_records[record.id] for record in broker.log]
    # These are indexed by the mark, so that a batch is drawn in parentheses.
    forms = ("{}", "({}", "{})")
    cells = (
        replace(cell, text=forms[half].format(cell.text)) for cell, half in zip(lane.cells or (), halves, strict=True)
    )
    # A truncation inside a batch removes both records in Kafka. The model keeps the first half, to stand for the gap.
    torn = [
        offset
        for offset, (half, following) in enumerate(pairwise([*halves, 0]))
        if half == FIRST and following != SECOND
    ]
    return without_records(replace(lane, cells=tuple(cells)), torn, "gap")


# Compaction. `keyed_records` has each record's key and whether it is a tombstone. At each offset, a replica's
# `compacted` is 0 if the record is intact, and otherwise EMPTY_BATCH or GAP.


def describe_write_keyed(before: Snapshot, after: Snapshot, leader: str, key: int, tombstone: bool) -> str:
    return f"{describe_write(before, after, leader)} It is a {'tombstone' if tombstone else 'value'} for key {key}."


def describe_clean(before: Snapshot, after: Snapshot, replica: str, end: int, expiring: bool) -> str:
    old = before.replicas[replica]
    new = after.replicas[replica]
    gone = [
        record.id
        for offset, record in enumerate(old.log)
        if new.compacted[str(offset)] and not old.compacted[str(offset)]
    ]
    names = " and ".join(f"the tombstone {name}" if before.keyed_records[name].tombstone else name for name in gone)
    who = f"{replica}, at high watermark {old.high_watermark},"
    return f"{who} compacts below offset {end} and removes {names or 'no record'}."


def describe_fetch_compacted(
    before: Snapshot, after: Snapshot, follower: str, leader: str, start: int, offset: int
) -> str:
    broker = after.replicas[follower]
    payload = "an empty batch" if broker.compacted[str(offset)] else broker.log[-1].id
    request = f"{follower} fetches from {leader} at offset {start}"
    return f"{request}, which is compacted, and gets {payload} at offset {offset}."


def draw_fetch_compacted(
    before: Snapshot, after: Snapshot, follower: str, leader: str, start: int, offset: int
) -> tuple[Drawn, ...]:
    return fetch_arrows(before, follower, leader, f"compacted log up to offset {offset}")


def draw_compaction(state: Snapshot, broker: Snapshot, lane: Lane) -> Lane:
    contents = [state.keyed_records[record.id] for record in broker.log]
    # Add the key to each record's note, as in "e0 k1=null". A cell without a note already shows "del" or the like.
    cells = []
    for cell, content in zip(lane.cells or (), contents, strict=True):
        value_text = "=null" if content.tombstone else ""
        cells.append(replace(cell, note=f"{cell.note} k{content.key}{value_text}") if cell.note else cell)
    lane = replace(lane, cells=tuple(cells))
    for status, text in ((EMPTY_BATCH, "empty"), (GAP, "gap")):
        lane = without_records(
            lane, [int(offset) for offset, entry_status in broker.compacted.items() if entry_status == status], text
        )
    return lane


# Tiered storage. `remote_epochs[epoch]` has the `log` that the epoch's leader copied, and `ends`, which maps each
# segment's first offset to its end. A replica has the records below its `local_start` only remotely.

REMOTE: Final = "Remote"


def _named(state: Snapshot, epoch: int, first: int) -> str:
    """Return the text for a remote segment, such as "[m0, m1] at offset 0"."""
    copied = state.remote_epochs[str(epoch)]
    return f"[{', '.join(record.id for record in copied.log[first : copied.ends[str(first)]])}] at offset {first}"


def describe_copy_segment(before: Snapshot, after: Snapshot, leader: str, epoch: int, first: int, end: int) -> str:
    return f"{leader} copies the segment {_named(after, epoch, first)} to remote storage."


def draw_copy_segment(
    before: Snapshot, after: Snapshot, leader: str, epoch: int, first: int, end: int
) -> tuple[Drawn, ...]:
    return (Message(leader, REMOTE, f"copy {_named(after, epoch, first)}"),)


def describe_delete_local(before: Snapshot, after: Snapshot, replica: str, offset: int) -> str:
    return f"{replica} considers its log below offset {offset} copied, and deletes it locally."


def describe_expire_segment(before: Snapshot, after: Snapshot, leader: str, epoch: int, first: int) -> str:
    # Two actions share this sentence. If the segment still has an end, it exists, and only the log start has moved.
    verb = "expires" if after.remote_epochs[str(epoch)].ends[str(first)] else "deletes"
    start = after.replicas[leader].log_start
    return f"{leader} {verb} the remote segment {_named(before, epoch, first)}; its log starts at {start}."


def describe_rebuild(before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int, first: int) -> str:
    return f"Redirected by {leader}, {follower} restarts its log after the remote {_named(before, epoch, first)}."


def draw_rebuild(
    before: Snapshot, after: Snapshot, follower: str, leader: str, epoch: int, first: int
) -> tuple[Drawn, ...]:
    return *fetch_arrows(before, follower, leader, "offset moved to tiered storage"), Message(
        REMOTE, follower, f"epochs of {_named(before, epoch, first)}"
    )


def draw_tiers(state: Snapshot, broker: Snapshot, lane: Lane) -> Lane:
    if broker.local_start > broker.log_start:
        lane = replace(lane, marks=(*lane.marks, Mark(broker.local_start, "local log start", "local")))
    return without_records(lane, range(broker.log_start, broker.local_start), "tier")


def remote_lane(state: Snapshot) -> Lane:
    facts = []
    for epoch, copied in state.remote_epochs.items():
        segment_names = [_named(state, epoch, int(first)) for first, end in copied.ends.items() if end]
        if text := " and ".join(segment_names):
            facts.append(Fact(f"copied in epoch {epoch}", text))
    return Lane("remote", facts=tuple(facts) or (Fact("segments", "none"),))


# Storage faults


def describe_hole(before: Snapshot, after: Snapshot, replica: str, offset: int) -> str:
    lost, hole = (state.replicas[replica].log[offset].id for state in (before, after))
    return f"{replica} loses power after a segment roll. It loses {lost} but keeps its log end; {hole} marks the hole."


def describe_lagging_file(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica} crashes before it has written its epoch file, which still has a truncated epoch."


def describe_write_back(before: Snapshot, after: Snapshot, replica: str) -> str:
    return f"{replica}'s log reaches the disk."


def describe_undone_truncation(before: Snapshot, after: Snapshot, replica: str) -> str:
    records = " and ".join(record.id for record in after.replicas[replica].log)
    return f"{replica} loses power, which undoes a truncation: its log has {records} again, under the new epoch file."
