"""Lets Kafka's invariants tell a record that was deleted on purpose from a record that was lost.

Suppose that the acknowledged record m0 is at offset 0, and retention moves a log's start to 1. That replica no longer
has m0, yet `NoAcknowledgedLoss` must still hold. The model leaves m0's entry in the log, so that offsets do not shift.
The replaceable function `is_stored` now says False for that entry, and m0 joins `state.deleted_records`, the set of
records that the invariants excuse.

Three features call `allow_deletion` to set this up. Retention and compaction delete on purpose, and call
`note_deleted`. The feature for batches needs only `is_stored`: a truncation inside a batch removes the whole batch but
leaves its first entry in the log, and that loss is not excused.

`own` is always the state of one replica, and `features` has the spec's settings. Two variables record history:
`state.acknowledged[record]` is the offset at which a record was acknowledged, or none, and `state.visible[offset]` is
the record that was first committed there.
"""

from __future__ import annotations

from typing import Any, Final

from tidegauge.model.kafka.deletion import IsStored, is_deleted_at, is_in_log
from tidegauge.model.kafka.state import Replica, ReplicaState, State
from tidegauge.model.kafka.truncation.loading import is_custom
from tidegauge.model.language import Number, Set, Truth, all_of, any_of, implies, lemma, reachable, where
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.study.extension.assembly import Model, structural
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.keywords import excusing_deleted
from tidegauge.model.study.optional.storage.released_formulas import REGROUPED

#: Prerequisites for these features, of which a spec needs one from the tuple. Under `WITH_LEDGER` the model keeps the
#: two history variables. `UNDELAYED` is for features that apply a fetch response in the step that sends it.
WITH_LEDGER: Final = ("synchrony=position with acks=all", "synchrony=position with acks=1")
UNDELAYED: Final = ("fetch_answers=arrive", "fetch_answers=may-be-lost")


def note_deleted(state: State, own: ReplicaState, offset: int, is_allowed: Truth) -> None:
    """Add the replica's record at this offset, if it has one, to the excused records, provided that `is_allowed`."""
    deleted = state.deleted_records
    state.deleted_records = where(is_allowed & own.log.has(offset), deleted.including(own.log[offset].id), deleted)


def record_fetch(model: Model) -> Any:
    """Return the action with which a follower gets one record. Which action that is depends on the spec."""
    if model.features.fetch_answers == "may-be-late":
        return model.get("receive_record")
    return model.get("fetch_record_if_matching" if model.features.truncates == "on-fetch" else "fetch_record")


# Whether a replica is excused for not having a committed record. This is the default of the rule `_may_lack`.
# Compaction replaces it by a test that also reads the replica's log. `all_of(x)` only converts `x` to a formula.
def _is_deleted(state: State, _replica: Replica, _offset: Number | int, record: Number) -> Truth:
    return all_of(state.deleted_records.has(record))


def accounts_for(state: State, leader: Replica, offset: Number, written: Number, is_stored: IsStored) -> Truth:
    """The leader has the record that a consumer read at an offset, or it was deleted on purpose and not replaced."""
    own = state.replicas[leader]
    has_entry = own.log.has(offset) & (own.log[offset].id == written)
    # `written` is the id of the record that was read. Consumers are not modelled together with compaction, so without
    # retention nothing is deleted on purpose. The entry then suffices, unless it is the remains of a truncated batch.
    if features.retention == "none":
        return has_entry & is_stored(state, leader, offset) if features.batches != "one-record" else has_entry
    # An entry of another record shows a replacement, unless it is below the log start, where entries do not count.
    is_deleted = state.deleted_records.has(written) & (has_entry | (offset < own.log_start))
    return any_of(has_entry & is_stored(state, leader, offset), is_deleted)


def skips_only_deleted(state: State, leader: Replica, position: Number) -> Truth:
    """Everything between a consumer's position and its leader's log start was deleted on purpose."""
    # Who leads depends on the state, so each replica is tried. Without retention there is nothing to test.
    return all_of(
        implies((leader == each) & (position <= offset) & (offset < own.log_start), is_deleted_at(state, own, offset))
        for each, own in ((replica, state.replicas[replica]) for replica in state.replicas)
        if features.retention != "none"
        for offset in own.log.offsets
    )


def _with_deletion(stated: PredicateFunction) -> PredicateFunction:
    """Return the invariant under the same name, in a form whose tests of logs ask `is_stored` and `_may_lack`."""
    # The second argument is the formula to use. It is normally the invariant's own. But a saved search resumes only if
    # its formulas are exactly the same, so `REGROUPED` has the older, equivalent form of some invariants. The third
    # argument serves as `_may_lack` if the caller supplies none.
    return excusing_deleted(stated, REGROUPED.get(stated.function.__name__, stated), _is_deleted)


# The properties that read logs, and so must know about deletion.
_READ_LOGS: Final = """NoAcknowledgedLoss NoDivergenceBelowHighWatermark OnlyCommittedIsRead NoVisibleRollback WeakIsr
    StrongIsr QuietReplicasAgree LossIsCertain"""


# Only records that have been written are deleted. To show that the order of two writes does not matter, the checker
# swaps their record numbers, and must know that no unused number is in the set.
@lemma
def deleted_records_were_written(state: State) -> Truth:
    """Lets two writes exchange their record numbers."""
    return all_of(
        implies(state.deleted_records.has(record_id), record_id < state.next_record) for record_id in state.acknowledged
    )


@reachable
def record_deleted(state: State) -> Truth:
    """A committed record is deleted on purpose."""
    return all_of(~state.deleted_records.is_empty)


def allow_deletion(model: Model) -> None:
    """Add `is_stored` and `deleted_records` to a model that is being built, and make its invariants excuse deletions.

    Each feature that removes records calls this before it narrows `is_stored`. Only the first call has an effect.
    """
    if "is_stored" in model.rules:
        return
    model.provide(is_stored=is_in_log, _may_lack=_is_deleted)
    model.variables(deleted_records=Set(model.record))
    # A `structural` lemma serves only to prove that a search may skip steps.
    model.add(*structural(deleted_records_were_written), record_deleted)
    # These invariants are added only if a spec selects them. Each list has the invariant first, and then its lemmas.
    for parts in model._on_request.values():
        parts[0] = _with_deletion(parts[0])
    # `parts` has the actions and properties that are already added. A user's own version of a property is left alone.
    for part in list(model.parts):
        if isinstance(part, PredicateFunction) and part.name in _READ_LOGS.split() and not is_custom(part.function):
            model.replace(part, _with_deletion(part))
