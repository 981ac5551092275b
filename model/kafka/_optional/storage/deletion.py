"""What the invariants mean when records may be deleted on purpose, and what retention and compaction share.

A log keeps an entry for every offset, and the rule `is_stored` says which entries still hold a record. The rule
`_may_lack` says when a deletion on purpose excuses a replica that does not store a committed record.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka._extension.assembly import Model, structural
from tidegauge.model.kafka._extension.context import features
from tidegauge.model.kafka._extension.released import requesting
from tidegauge.model.kafka._optional.storage.released_formulas import REGROUPED
from tidegauge.model.kafka._protocol import invariants as core
from tidegauge.model.kafka._protocol import liveness
from tidegauge.model.kafka._protocol.logs import Logs, serves_reads
from tidegauge.model.kafka.core.state import Replica, ReplicaState, State
from tidegauge.model.language import Number, Set, Truth, all_of, any_of, implies, lemma, reachable, where
from tidegauge.model.language._internal.sizeless import listed
from tidegauge.model.language.marks import PredicateFunction

IsStored: TypeAlias = Callable[[State, Replica, Number | int], Truth]
_MayLack: TypeAlias = Callable[[State, Replica, Number | int, Number], Truth]

#: These mechanisms are judged by the ledger, and some apply a fetch response in the step that sends it.
WITH_LEDGER: Final = ("synchrony=position with acks=all", "synchrony=position with acks=1")
UNDELAYED: Final = ("fetch_answers=arrive", "fetch_answers=may-be-lost")


def is_in_log(state: State, replica: Replica, offset: Number | int) -> Truth:
    return state.replicas[replica].log.has(offset)


def note_deleted(state: State, own: ReplicaState, offset: int, is_allowed: Truth) -> None:
    deleted = state.deleted_records
    state.deleted_records = where(is_allowed & own.log.has(offset), deleted.including(own.log[offset].id), deleted)


def record_fetch(model: Model) -> Any:
    """The action with which a follower gets one record."""
    if model.features.fetch_answers == "may-be-late":
        return model.get("receive_record")
    return model.get("fetch_record_if_matching" if model.features.truncates == "on-fetch" else "fetch_record")


def _is_deleted(state: State, _replica: Replica, _offset: Number | int, record: Number) -> Truth:
    return all_of(state.deleted_records.has(record))


def is_deleted_at(state: State, own: ReplicaState, offset: Number | int) -> Truth:
    """What a log with a start offset had at an offset was deleted on purpose. Below its start, a follower may have
    kept the entry of a discarded record in place of the committed one."""
    entry = own.log[offset].id
    is_discarded = (offset < own.log_start) & state.acknowledged[entry].is_none
    return any_of(state.deleted_records.has(entry), is_discarded & state.deleted_records.has(state.visible[offset]))


def accounts_for(state: State, leader: Replica, offset: Number, written: Number, is_stored: IsStored) -> Truth:
    """The leader has the record that a consumer read at an offset, or it was deleted on purpose and not replaced."""
    own = state.replicas[leader]
    has_entry = own.log.has(offset) & (own.log[offset].id == written)
    if features.retention == "none":
        return has_entry & is_stored(state, leader, offset) if features.batches != "one-record" else has_entry
    is_deleted = state.deleted_records.has(written) & (has_entry | (offset < own.log_start))
    return any_of(has_entry & is_stored(state, leader, offset), is_deleted)


def skips_only_deleted(state: State, leader: Replica, position: Number) -> Truth:
    """Everything between a consumer's position and its leader's log start was deleted on purpose."""
    return all_of(
        implies((leader == each) & (position <= offset) & (offset < own.log_start), is_deleted_at(state, own, offset))
        for each, own in ((each, state.replicas[each]) for each in state.replicas)
        if features.retention != "none"
        for offset in own.log.offsets
    )


@dataclass(frozen=True)
class _WithDeletion(Logs):
    is_stored: IsStored
    may_lack: _MayLack
    deletes = True

    def cases(self, value: Number, values: Iterable[Number]) -> Iterable[tuple[Number, Truth]]:
        """One for each value, as the rules take constants."""
        return listed(lambda each: (each, value == each), values)

    def keeps(self, state: State, replica: Replica, offset: Number | int, record: Number) -> Truth:
        holds = self.is_stored(state, replica, offset) & (state.replicas[replica].log[offset].id == record)
        return any_of(self.may_lack(state, replica, offset, record), holds)

    def has_copy(self, state: State, one: Replica, other: Replica, offset: int) -> Truth:
        return self.keeps(state, other, offset, state.replicas[one].log[offset].id)

    def has_committed(self, state: State, leader: Replica, offset: int) -> Truth:
        log = state.replicas[leader].log
        is_acknowledged = log.has(offset) & (state.acknowledged[log[offset].id] == offset)
        return super().has_committed(state, leader, offset) & (self.is_stored(state, leader, offset) | is_acknowledged)

    def serves(self, state: State, replica: Replica, offset: Number, end: Number, _serves: object) -> Truth:
        return super().serves(state, replica, offset, end, serves_reads) & self.is_stored(state, replica, offset)

    def agree_at(self, state: State, one: Replica, other: Replica, offset: int) -> Truth:
        """A lagging replica may have fetched a gap and not yet its cause, so any deletion on purpose counts here."""
        left, right = state.replicas[one].log, state.replicas[other].log
        in_left, in_right = self.is_stored(state, one, offset), self.is_stored(state, other, offset)
        return all_of(
            implies(in_left & in_right, left[offset] == right[offset]),
            implies(in_left & ~in_right, state.deleted_records.has(left[offset].id)),
            implies(in_right & ~in_left, state.deleted_records.has(right[offset].id)),
        )

    def are_equal(self, state: State, one: Replica, other: Replica) -> Truth:
        left, right = state.replicas[one], state.replicas[other]
        same_ends = (left.log.length == right.log.length) & (left.high_watermark == right.high_watermark)
        return same_ends & all_of(
            implies(offset < left.log.length, self.agree_at(state, one, other, offset)) for offset in left.log.offsets
        )


def _with_deletion(stated: PredicateFunction) -> PredicateFunction:
    """The same invariant in these terms."""

    def restated(state: State, *, is_stored: IsStored, _may_lack: _MayLack = _is_deleted, **rules: Any) -> Any:
        return REGROUPED.get(stated.function.__name__, stated)(
            state, _logs=_WithDeletion(is_stored, _may_lack), **rules
        )

    function = requesting(stated.function, restated, "is_stored", "_may_lack")
    function.__doc__ = f"{inspect.getdoc(stated.function)} A record that was deleted on purpose is not missing."
    return replace(stated, function=function)


no_acknowledged_loss = _with_deletion(core.no_acknowledged_loss)
no_divergence_below_high_watermark = _with_deletion(core.no_divergence_below_high_watermark)
only_committed_is_read = _with_deletion(core.only_committed_is_read)
no_visible_rollback = _with_deletion(core.no_visible_rollback)
weak_isr = _with_deletion(core.weak_isr)
strong_isr = _with_deletion(core.strong_isr)
quiet_replicas_agree = _with_deletion(liveness.quiet_replicas_agree)


@lemma
def deleted_records_were_written(state: State) -> Truth:
    """Lets two writes exchange their record numbers."""
    return all_of(implies(state.deleted_records.has(each), each < state.next_record) for each in state.acknowledged)


@reachable
def record_deleted(state: State) -> Truth:
    """A committed record is deleted on purpose."""
    return all_of(~state.deleted_records.is_empty)


def allow_deletion(model: Model) -> None:
    """Called by each mechanism that removes records, before it wraps `is_stored`."""
    if "is_stored" in model.rules:
        return
    model.provide(is_stored=is_in_log, _may_lack=_is_deleted)
    model.variables(deleted_records=(Set(model.record), "History: the committed records that were deleted on purpose."))
    model.add(*structural(deleted_records_were_written), record_deleted)
    for parts in model._on_request.values():
        parts[0] = _with_deletion(parts[0])
    for each in list(model.parts):
        if isinstance(each, PredicateFunction) and "_logs" in inspect.signature(each.function).parameters:
            model.replace(each, _with_deletion(each))
