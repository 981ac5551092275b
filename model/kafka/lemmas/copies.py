"""Lets a lemma say of records outside a broker's log, as in a store or a call, what Kafka's lemmas say of that log.

Suppose that a follower downloads the first two records from a store, and sets its log, its high watermark and its log
start from them. Kafka's lemmas speak of all three, so a proof needs the same of what the follower downloads:

    the log             `are_committed`, or `is_committed` for one record
    the high watermark  `is_known_committed`
    the log start       `were_deleted`

Each fact stays true once it is, and none needs a history variable. A committed record is in some broker's log, if only
as padding, so a copy inherits from that log all that Kafka's lemmas say about epochs.
"""

from __future__ import annotations

from typing import Any

from tidegauge.model.kafka.lemmas.commits import leaders_have_commit
from tidegauge.model.kafka.lemmas.structure import records_have_one_offset
from tidegauge.model.kafka.lemmas.terms import each_broker, get_rules
from tidegauge.model.language import all_of, any_of, implies


def _is_committed_at(state: Any, at: Any, record: Any, epoch: Any) -> Any:
    logs = (state.replicas[name].log for name in state.replicas)
    has_epoch = (implies(log.has(at) & (log[at].id == record), log[at].epoch == epoch) for log in logs)
    return all_of(state.visible[at] == record, has_epoch)


def is_committed(state: Any, offset: Any, record: Any, epoch: Any) -> Any:
    """Whether the record with this id is committed at the offset, and has this epoch in every log."""
    get_rules("is_committed")
    # A scan of all keys also allows an offset that is out of range.
    is_in_range = any_of(at == offset for at in state.visible)
    fits = (implies(at == offset, _is_committed_at(state, at, record, epoch)) for at in state.visible)
    return all_of(is_in_range, fits)


def are_committed(state: Any, entries: Any, end: Any = None) -> Any:
    """Whether a list of entries, or its part below `end`, is a prefix of the committed records."""
    get_rules("are_committed")
    return all_of(
        implies(
            all_of(entries.has(at), end is None or at < end),
            _is_committed_at(state, at, entries[at].id, entries[at].epoch),
        )
        for at in state.visible
    )


def is_known_committed(state: Any, end: Any, epoch: Any) -> Any:
    """Whether a broker in this epoch may take `end` as its high watermark.

    The records below it are committed and of no later epoch, and whoever may lead from that epoch on has them.
    """
    everyone = each_broker(state, get_rules("is_known_committed"))

    def is_known(at: Any) -> Any:
        # As in `keepers_of`, an earlier epoch need be tried only if it is a floor. That spares z3 a quantifier.
        epochs = epoch, *(broker.floor for _, broker in everyone)
        is_kept = any_of((since <= epoch) & leaders_have_commit(state, everyone, at, since) for since in epochs)
        entries = (broker.log[at] for _, broker in everyone)
        is_old_enough = (implies(entry.is_record(state.visible[at]), entry.epoch <= epoch) for entry in entries)
        return all_of(state.visible[at].is_some, is_kept, is_old_enough)

    return all_of(implies(at < end, is_known(at)) for at in state.visible)


def were_deleted(state: Any, end: Any) -> Any:
    """Whether a broker may take `end` as its log start, since the records below it were deleted on purpose."""
    get_rules("were_deleted")
    return all_of(implies(at < end, state.deleted_records.has(state.visible[at])) for at in state.visible)


def commits_were_acknowledged(state: Any) -> Any:
    """Whether each committed record is in `acknowledged` at its offset. Kafka's lemmas say only the converse."""
    get_rules("commits_were_acknowledged")
    are_acknowledged = (
        implies(state.visible[at] == record, state.acknowledged[record] == at)
        for at in state.visible
        for record in state.acknowledged
    )
    return all_of(records_have_one_offset.function(state), are_acknowledged)


def leaders_keep_commits(before: Any, after: Any) -> Any:
    """A hint for the proof for all sizes. It spares each copy's `is_known_committed` its own proof about truncation."""
    old_brokers, new_brokers = (each_broker(state, get_rules("is_known_committed")) for state in (before, after))

    def keep_commits(epoch: Any) -> Any:
        return all_of(
            implies(
                before.visible[at].is_some & leaders_have_commit(before, old_brokers, at, epoch),
                leaders_have_commit(after, new_brokers, at, epoch),
            )
            for at in before.visible
        )

    # The floors are spelled out, since z3 is slow to find those instances.
    floors = [keep_commits(broker.floor) for _, broker in old_brokers]
    return all_of(*floors, (keep_commits(epoch) for epoch in before.requests))
