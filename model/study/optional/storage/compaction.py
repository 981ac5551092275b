"""Adds log compaction to the Kafka model: each replica removes superseded records and, later, tombstones.

Suppose that a log has a value for a key at offset 0, and its tombstone at offset 1. One round of `clean` removes the
value, and a later round may remove the tombstone. A lagging follower that has only the value then never learns of the
deletion. The invariant `replay_matches_commits` detects that.

Offsets do not change, so the model leaves every entry in the log. A replica's `compacted[offset]` says what is really
there: the record (`INTACT`), a batch without records that is still fetched (`EMPTY_BATCH`), or nothing (`GAP`). A log
entry has only a record's number, and `state.keyed_records` has its key and whether it is a tombstone.
`state.visible[offset]` is the record first committed at an offset, and `own` is the state of one replica.

`install` connects all this to the model. It also supplies the keyword-only parameters of the actions, such as
`tombstone_removal`, which a spec chooses from the functions under "Rules". `@takes` keeps users' older calls
working: it accepts the named keywords, and makes them override those rules during the call.

An action is built once for each value of its parameters, so a plain `if` can test `end` or `offset`. Whatever reads the
state is a formula, and needs `where`, `&` or `all_of`. With one argument, `all_of` only converts it to a formula.

Source (4.3.1, read): LogCleanerManager.cleanableOffsets; Cleaner.shouldRetainRecord and checkBatchRetention.
"""

from __future__ import annotations

from typing import Any, Final, TypeAlias

from tidegauge.model.kafka.deletion import IsStored
from tidegauge.model.kafka.feature import Feature
from tidegauge.model.kafka.state import Offset, Replica, ReplicaState, State
from tidegauge.model.language import (
    Bool,
    Map,
    Number,
    Range,
    Record,
    Set,
    Truth,
    action,
    all_of,
    any_of,
    first,
    implies,
    invariant,
    late,
    lemma,
    minimum,
    none,
    reachable,
    record,
    require,
    where,
)
from tidegauge.model.language.marks import Function
from tidegauge.model.study.core.rules import always
from tidegauge.model.study.extension.assembly import Model, name_of, structural
from tidegauge.model.study.extension.context import features, rules
from tidegauge.model.study.extension.features import rule_feature
from tidegauge.model.study.extension.handlers import Unfinished, as_step_of, run_handler
from tidegauge.model.study.extension.loader import OFFSET, RuleKind
from tidegauge.model.study.optional.storage import EMPTY_BATCH, GAP, INTACT
from tidegauge.model.study.optional.storage import display as text
from tidegauge.model.study.optional.storage.deletion import (
    UNDELAYED,
    WITH_LEDGER,
    allow_deletion,
    note_deleted,
    record_fetch,
)
from tidegauge.model.study.optional.storage.log_start import LIMITS, OffsetRule
from tidegauge.model.study.proofs.reductions import follows_old_epoch, is_behind, leads_old_epoch
from tidegauge.model.study.roles.fetch import apply, fetch_unanswered, fetches, read, serve

Key: TypeAlias = Number
YesNo: TypeAlias = Truth


# Actions


@action(describe=text.describe_write_keyed)
def write_keyed(state: State, leader: Replica, key: Key, tombstone: YesNo, *, write_one: Function) -> None:
    """The leader appends a tombstone, or a value for another key."""
    # A value for key 0 is left to the ordinary `write`.
    require(tombstone | (key > 0))
    written = state.next_record
    # Run the ordinary write, but hold back users' callbacks until `finish`, when the record has its key.
    with Unfinished() as writing:
        run_handler(write_one, state, leader)
    state.keyed_records[written] = record(key=key, tombstone=tombstone)
    writing.finish()


@action(describe=text.describe_clean)
def clean(
    state: State,
    replica: Replica,
    end: Offset,
    expiring: YesNo,
    *,
    is_stored: IsStored,
    cleaning_limit: OffsetRule,
    tombstone_removal: Function,
    last_batch: Function,
) -> None:
    """One round of the cleaner over the log below `end`. With `expiring`, delete.retention.ms has passed."""
    broker = state.replicas[replica]
    require(broker.leader_epoch.is_some)
    require(end > 0, broker.cleaned <= end, end <= broker.log.length)
    require(end <= cleaning_limit(state, replica))
    stored = {offset: is_stored(state, replica, offset) for offset in broker.log.offsets if offset < end}
    content = {offset: state.keyed_records[broker.log[offset].id] for offset in stored}
    expired = {
        offset: all_of(expiring, content[offset].tombstone, tombstone_removal(state, replica, offset))
        for offset in stored
    }
    for offset, is_there in stored.items():
        # A record goes because of itself, if it is an expired tombstone, or because of a later one.
        causes = {offset: expired[offset]} | {
            later: stored[later] & (content[later].key == content[offset].key) for later in stored if later > offset
        }
        # The invariants excuse the removal only if its cause is committed.
        note_deleted(
            state,
            broker,
            offset,
            is_there & any_of(cause & (by < broker.high_watermark) for by, cause in causes.items()),
        )
        # A removed record, or an empty batch from an earlier round, becomes a gap. Only the round's last batch may stay
        # as an empty batch, if the setting `last_batch` keeps it.
        is_emptied = (is_there & any_of(*causes.values())) | (broker.compacted[offset] == EMPTY_BATCH)
        remnant = where(all_of(end == offset + 1, last_batch(state, replica)), EMPTY_BATCH, GAP)
        broker.compacted[offset] = where(is_emptied, remnant, broker.compacted[offset])
    broker.cleaned = end


@action(describe=text.describe_fetch_compacted, draws=text.draw_fetch_compacted, fair="weak")
def fetch_compacted(
    state: State,
    follower: Replica,
    leader: Replica,
    start: Offset,
    offset: Offset,
    *,
    serve_fetch: Function,
    _record_fetch: str,
) -> None:
    """A follower fetches from `start`, where the leader has no record, and gets the next batch, at `offset`."""
    broker = state.replicas[follower]
    source = state.replicas[leader]
    require(start <= offset, offset < broker.log.capacity)
    require(broker.log.length == start, source.log.has(offset), source.compacted[start] != INTACT)
    # Users' handlers of the ordinary fetch run for this step too.
    with as_step_of(_record_fetch, state, follower, leader):
        run_handler(serve_fetch, state, follower, leader)
        # Everything before `offset` must be a gap on the leader. The follower copies those gaps and the batch.
        offsets = [index for index in state.visible if start <= index <= offset]
        for index in offsets:
            require((source.compacted[index] == GAP) == (index < offset))
            broker.compacted[index] = source.compacted[index]
        apply(state, follower, leader, read(source, *offsets))


# The leader's side of `fetch_compacted` has two versions. In this one, the follower must have finished truncating.
def serve_after_asking(state: State, follower: Replica, leader: Replica) -> None:
    fetches(state, follower, leader)
    require(~state.replicas[follower].truncating)
    serve(state, follower, leader)


# This version is for followers that learn from the fetch itself whether to truncate.
def serve_if_matching(state: State, follower: Replica, leader: Replica) -> None:
    # A fetch whose response is lost is exactly the leader's side: it compares the logs and records the offset.
    run_handler(fetch_unanswered.function, state, follower, leader)
    state.replicas[follower].truncating = False


# What the core actions do with a compacted log


def fetches_intact(state: State, follower: Replica, leader: Replica) -> None:
    # The ordinary fetch may copy only a real record. Gaps and empty batches are left to `fetch_compacted`.
    require(state.replicas[leader].compacted.get(state.replicas[follower].log.length, INTACT) == INTACT)


def truncate_gaps(own: ReplicaState) -> None:
    # When a log gets shorter, forget what the cleaner did beyond its new end.
    own.compacted = own.compacted.mapped(lambda offset, status: where(offset < own.log.length, status, INTACT))
    own.cleaned = minimum(own.cleaned, own.log.length)


def keep_cleaned(state: State, replica: Replica, kept: Offset) -> None:
    """A gap is lost together with the batch after it."""
    broker = state.replicas[replica]
    # A power loss keeps the first `kept` entries. Cleaned segments are flushed, so they always survive.
    require(kept >= broker.cleaned, (kept == broker.log.length) | (broker.compacted.get(kept - 1, INTACT) != GAP))


def unless_compacted(usual: IsStored) -> IsStored:
    # Narrow the model's test of whether a replica stores a record, so that it fails for compacted entries.
    def is_uncompacted(state: State, replica: Replica, offset: Number | int) -> Truth:
        is_intact: Truth = state.replicas[replica].compacted.get(offset, INTACT) == INTACT
        return usual(state, replica, offset) & is_intact

    return is_uncompacted


# Properties and reductions


def _has_expired(state: State, written: Number) -> Truth:
    # Test whether retention has removed the record numbered `written`. An empty `any_of()` is false.
    return state.expired_records.has(written) if features.has_expired_records else any_of()


def _may_lack(state: State, replica: Replica, offset: Number | int, written: Number) -> Truth:
    """Compaction excuses a missing record only while the replica has its outcome: a later record of the key, or no
    value after a tombstone that was removed on purpose."""
    log = state.replicas[replica].log
    content = state.keyed_records
    stored = {index: rules.is_stored(state, replica, index) for index in log.offsets}
    same_key = {index: log.has(index) & (content[log[index].id].key == content[written].key) for index in log.offsets}
    # Find the later entries with the same key. The record is superseded if one of them is still stored.
    follows = {index: same_key[index] & (log[offset].id == written) for index in log.offsets if index > offset}
    is_superseded = any_of(follows[index] & stored[index] for index in follows)
    # The key was deleted if the record is itself a tombstone, or if a later tombstone was removed on purpose.
    is_erased = content[written].tombstone | any_of(
        follows[index] & content[log[index].id].tombstone & state.deleted_records.has(log[index].id)
        for index in follows
    )
    # That is an excuse only if the key's last stored record is not a value, which would bring the key back.
    last_is_value = (
        (same_key[index] & stored[index], ~content[log[index].id].tombstone) for index in reversed(log.offsets)
    )
    has_value = first(last_is_value, otherwise=False)
    is_compacted = state.deleted_records.has(written) & (is_superseded | (is_erased & ~has_value))
    return any_of(_has_expired(state, written), is_compacted)


@invariant
def replay_matches_commits(state: State, *, is_stored: IsStored, is_retained: IsStored, keys: int) -> Truth:
    """Replaying a replica that has caught up gives each key the same value as replaying every committed record,
    except those that have expired below that replica's log start."""

    def counts(replica: Replica, offset: int) -> Truth:
        # Below the log start, a committed record is still expected unless retention has removed it.
        is_there = is_retained(state, replica, offset)
        return is_there | ~_has_expired(state, state.visible[offset]) if features.has_expired_records else is_there

    def matches(replica: Replica, key: int) -> Truth:
        own = state.replicas[replica]
        local = [where(is_stored(state, replica, offset), own.log[offset].id, none) for offset in own.log.offsets]
        committed = [where(counts(replica, offset), state.visible[offset], none) for offset in own.log.offsets]
        has_caught_up = (own.high_watermark == own.log.length) & all_of(
            state.visible[at].is_some == own.log.has(at) for at in own.log.offsets
        )
        return implies(has_caught_up, _value(state, local, key) == _value(state, committed, key))

    return all_of(matches(replica, key) for replica in state.replicas for key in range(keys))


def _value(state: State, log: list[Number], key: int) -> Any:
    """The last record of a key, or -1 if there is none or it is a tombstone."""
    content = state.keyed_records
    cases = (
        ((entry == record_id) & (content[record_id].key == key), where(content[record_id].tombstone, -1, record_id))
        for entry in reversed(log)
        for record_id in content
    )
    return first(cases, otherwise=-1)


# To show that the order of two writes does not matter, the checker swaps their record numbers. For that, unused numbers
# must have nothing attached. So this lemma says that only a written record is a tombstone or has a key above 0.
@lemma
def keyed_records_were_written(state: State) -> Truth:
    """Lets two writes exchange their record numbers."""
    return all_of(
        implies(
            state.keyed_records[record_id].tombstone | (state.keyed_records[record_id].key > 0),
            record_id < state.next_record,
        )
        for record_id in state.keyed_records
    )


# For the same purpose: every expired record is among the deleted records, which are known to have been written.
@lemma
def _expired_records_are_deleted(state: State) -> Truth:
    """Lets two writes exchange their record numbers."""
    return all_of(state.expired_records.minus(state.deleted_records).is_empty)


@reachable
def tombstone_removed(state: State) -> Truth:
    """The cleaner removes a tombstone."""
    return any_of(
        state.deleted_records.has(record_id) & state.keyed_records[record_id].tombstone
        for record_id in state.keyed_records
    )


# `late` lets a search skip these steps in an old leader epoch, since they could have been taken before it ended.
writes_in_old_epoch: Final = late(write_keyed)(leads_old_epoch.function)
skips_gap_in_old_epoch: Final = late(fetch_compacted)(follows_old_epoch.function)


# Rules


def after_cleaning(state: State, replica: Replica, offset: int) -> Truth:
    """Kafka: a tombstone goes some time after its first cleaning, however far other replicas lag."""
    return all_of(offset < state.replicas[replica].cleaned)


def after_max_lag(state: State, replica: Replica, offset: int) -> Truth:
    """Kafka, assuming that no replica lags for as long as delete.retention.ms."""
    return after_cleaning(state, replica, offset) & all_of(
        offset < state.replicas[holder].high_watermark for holder in state.replicas
    )


def after_all_cleaned(state: State, replica: Replica, offset: int) -> Truth:
    """Not in Kafka: a tombstone goes once every replica has cleaned past it."""
    return all_of(after_cleaning(state, holder, offset) for holder in state.replicas)


_REMOVALS: Final = {
    "after-cleaning": after_cleaning,
    "after-max-lag": after_max_lag,
    "after-all-cleaned": after_all_cleaned,
    "at-once": always,
}
# For each choice of the setting `compaction`, this has the number of keys. The settings in `_RULES` need one of them.
_KEYS: Final = {"one-key": 1, "two-keys": 2}
_NEEDS: Final = tuple(f"compaction={choice}" for choice in _KEYS)
# Each setting selects a function, by default the first, or a user's own function with the given parameters:
#     rule_feature(name, description, needs, functions, parameters, result if that is not a condition)
#     RuleKind(functions, the template for a user's function, parameters)
_RULES: Final = (
    rule_feature(
        "cleaning_limit", "how far the cleaner may compact (KAFKA-13194)", _NEEDS, LIMITS, "state replica", OFFSET
    ),
    Feature(
        "tombstone_removal",
        tuple(_REMOVALS),
        "when the cleaner may remove a tombstone (KAFKA-4529)",
        _NEEDS,
        custom=RuleKind(_REMOVALS, "after-all-cleaned", ("state", "replica", "offset")),
    ),
    rule_feature(
        "last_batch",
        "whether the last batch of a cleaning round stays when it is empty (KAFKA-17076)",
        _NEEDS,
        {"kept": always, "removed": lambda *_: False},
        "state replica",
    ),
)
# Compaction needs a model that records commits (`WITH_LEDGER`), with one record in each batch and no late fetch
# responses (`UNDELAYED`).
FEATURES: Final = (
    Feature(
        "compaction",
        ("none", *_KEYS),
        "whether the topic is compacted, and how many keys it has",
        WITH_LEDGER,
        dict.fromkeys(_KEYS, tuple(f"batches=one-record with {need}" for need in UNDELAYED)),
    ),
    *_RULES,
)


def install(model: Model) -> None:
    if model.features.compaction == "none":
        return
    allow_deletion(model)
    keys = _KEYS[model.features.compaction]
    model.domains |= {"Key": Range(0, keys - 1), "YesNo": Bool()}
    content = Record(key=model.domains["Key"], tombstone=Bool())
    slot = Range(0, model.bounds.log_size - 1)
    model.variables(keyed_records=(Map(model.record, content), "Each record's key, and whether it is a tombstone."))
    model.replica_variables(
        compacted=(Map(slot, Range(INTACT, GAP)), "At each offset: 0 a record, 1 an empty batch, 2 a gap."),
        cleaned=(model.offset, "The cleaner has compacted the log below this offset."),
    )
    # `is_retained` is `is_stored` before it is wrapped below, and so ignores compaction.
    model.provide(keys=keys, write_one=model._as_part("write"), is_retained=model.rule("is_stored"))
    model.provide(_record_fetch=name_of(record_fetch(model)))
    model.provide(serve_fetch=serve_if_matching if model.features.truncates == "on-fetch" else serve_after_asking)
    model.provide(**{feature.name: model.chosen(feature) for feature in _RULES})
    # Tell the invariants which records are gone, and when that is no loss.
    model.wrap("is_stored", unless_compacted)
    model.override("_may_lack", _may_lack)
    if model.features.retention != "none":
        model.variables(expired_records=(Set(model.record), "History: the deleted records that retention removed."))
        model.add(*structural(_expired_records_are_deleted))
    # Make the ordinary fetches, truncations and crashes respect gaps.
    model.before(record_fetch(model), fetches_intact)
    model.on("truncate", truncate_gaps)
    model.on("forget", truncate_gaps)
    model.on("power_loss", keep_cleaned)
    model.add(write_keyed, clean, fetch_compacted, replay_matches_commits, tombstone_removed)
    model.add(writes_in_old_epoch, skips_gap_in_old_epoch, late(clean)(is_behind))
    # A `structural` lemma serves only to prove that the search's shortcuts are sound.
    model.add(*structural(keyed_records_were_written))
    text.redraw(model, text.draw_compaction, "keyed_records", "compacted", "expired_records")
