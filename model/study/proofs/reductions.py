"""Declares shortcuts (reductions) by which a search of the Kafka model visits fewer states and misses no violation.

Suppose that the controller elects B, and the old leader A, which has not heard of that, then appends a record. A could
as well have appended it before the election, so the search need only try that order. A `@late` function names actions,
and gives the condition under which they are skipped for this reason. If the two orders give slightly different states,
as when two records exchange their numbers, a `@renaming` declares that difference harmless.

A `@normaliser` clears values that no longer matter (dead values) wherever its `require` holds, so that states which
differ only in those values become one. For example, a follower never reads its copy of the ISR. `late_steps` says
whether the normaliser is for a search that skips late steps, or for one that takes them.

`install` adds the candidates that `reductions` selects. The checker proves each for the spec at hand, or drops it.

`state.quorum` is the controller's state, and `state.requests[epoch]` has the leader and ISR that it announced for an
epoch. A leader's `positions` are its followers' fetch offsets, and its `proposal` is its pending AlterPartition
request.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from inspect import signature
from typing import Final, TypeAlias

from tidegauge.model.kafka.conditions import presumes_leadership
from tidegauge.model.kafka.state import Epoch, Offset, Replica, ReplicaState, State
from tidegauge.model.language import (
    Number,
    Record,
    Truth,
    all_of,
    any_of,
    late,
    none,
    normaliser,
    renaming,
    require,
    reset,
    where,
)
from tidegauge.model.language.domains import Field, Leaf, leaves
from tidegauge.model.language.marks import ActionFunction, PredicateFunction
from tidegauge.model.language.reductions import Reduction
from tidegauge.model.language.rewriting import Numbers
from tidegauge.model.language.values.sizeless import is_symbolic
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.proofs.lemmas.structure import lemmas_for

RecordId: TypeAlias = Number

#: Name patterns of the variables whose values or keys are record ids, and so must be renumbered. `install`
#: adds the variables that are declared with that domain.
RECORDS: Final = Numbers(values=("id", "*_id", "record", "visible"), keys=("acknowledged", "waiting", "*records"))


def is_behind(state: State, replica: Replica) -> Truth:
    """The broker has not adopted the controller's current leader epoch."""
    return state.replicas[replica].leader_epoch < state.quorum.leader_epoch


def _forget(own: ReplicaState, *fields: str) -> None:
    """Reset these variables of a replica, skipping any that this configuration of the model lacks."""
    reset(own, *(name for name in fields if name in own._domain.fields))


# Late steps. Fenced brokers interact only within a leader epoch, so a step in an epoch that the controller has left
# could have been taken before it left. These conditions call no helper, because the checker prints them for custom
# actions.


@late("become_leader", "follow", "become_follower", "adopt_leader")
def adopts_old_epoch(state: State, epoch: Epoch) -> Truth:
    return epoch < state.quorum.leader_epoch


@late("write", "advance_high_watermark", "acknowledge_by_offset", "propose_shrink", "propose_expansion")
def leads_old_epoch(state: State, leader: Replica) -> Truth:
    return state.replicas[leader].leader_epoch < state.quorum.leader_epoch


@late(
    *("replicate", "truncate", "ask_and_truncate", "fetch_record", "fetch_nothing", "fetch_out_of_range"),
    *("fetch_record_if_matching", "fetch_nothing_if_matching", "fetch_diverging", "fetch_unanswered"),
    *("send_fetch", "send_diverging_fetch", "receive_record", "receive_nothing", "receive_divergence"),
)
def follows_old_epoch(state: State, follower: Replica) -> Truth:
    return state.replicas[follower].leader_epoch < state.quorum.leader_epoch


@renaming
def record_order(state: State, record: RecordId, *, _records: Numbers = RECORDS) -> None:
    """Records are numbered as they are written, so two writes in the other order exchange numbers."""
    require(record + 1 < state.next_record)
    _records.renumber(
        state,
        lambda record_id: where(record_id == record, record + 1, where(record_id == record + 1, record, record_id)),
    )


@renaming
def first_commit(state: State, offset: Offset, record: RecordId) -> None:
    """If two leaders commit different records at one offset, the ledger keeps whichever came first."""
    # The ledger is `state.visible`. Swapping two commits can change which record it has, so any record is allowed here.
    # A renaming is never applied in a search. It only says how the results of the two orders may differ.
    require(offset < len(list(state.visible)))
    require(state.visible[offset].is_some)
    state.visible[offset] = record


# Dead once late steps are skipped


@normaliser(late_steps="skipped")
def old_requests(state: State, epoch: Epoch) -> None:
    """Only the current epoch is ever adopted."""
    require(epoch < state.quorum.leader_epoch)
    reset(state.requests[epoch], "leader", "isr")


@normaliser(late_steps="skipped")
def registrations(state: State, replica: Replica) -> None:
    """The current epoch is never older than a registration."""
    # `registration` is the leader epoch in which the broker restarted. It serves to refuse older epochs, and this
    # search adopts none of those anyway.
    _forget(state.replicas[replica], "registration")


@normaliser(late_steps="skipped")
def old_leadership(state: State, replica: Replica) -> None:
    """A broker that is behind gets a new ISR and epoch start before it acts again."""
    require(is_behind(state, replica))
    _forget(state.replicas[replica], "isr", "proposal", "epoch_start")


@normaliser(late_steps="skipped")
def old_positions(state: State, replica: Replica) -> None:
    """A leader starts each epoch without its followers' offsets."""
    require(is_behind(state, replica))
    _forget(state.replicas[replica], "positions")


@normaliser(late_steps="skipped")
def old_views(state: State, replica: Replica) -> None:
    """Which old epoch a broker is in makes no difference. StrongIsr still asks whether it leads."""
    forget_old_view(state, replica)
    _forget(state.replicas[replica], "truncating")


def forget_old_view(state: State, replica: Replica) -> None:
    broker = state.replicas[replica]
    require(is_behind(state, replica))
    # The invariant StrongIsr reads who claims to lead, but only where something is committed.
    broker.leader = where(presumes_leadership(state, replica) & (broker.high_watermark > 0), broker.leader, none)
    reset(broker, "leader_epoch")


# Dead while late steps are taken


@normaliser(late_steps="taken")
def obsolete_requests(state: State, epoch: Epoch) -> None:
    """An old epoch that no broker can adopt any more."""
    require(epoch < state.quorum.leader_epoch)
    require(all_of(~may_adopt(state.replicas[replica], epoch) for replica in state.replicas))
    reset(state.requests[epoch], "leader", "isr")


@normaliser(late_steps="taken")
def deposed_leaders(state: State, replica: Replica, *, min_insync: int) -> None:
    """A deposed leader can no longer change its ISR: all that matters is whom it waits for, if it can commit at all."""
    broker = state.replicas[replica]
    require(presumes_leadership(state, replica), is_behind(state, replica))
    # Merge the requested ISR into the ISR, since the leader waits for both. All ISRs too small to commit become empty.
    broker.isr = where(broker.isr.size >= min_insync, broker.isr.union(broker.proposal.isr), set())
    _forget(broker, "proposal", "epoch_start")


@normaliser(late_steps="taken")
def deposed_positions(state: State, leader: Replica, follower: Replica) -> None:
    """A deposed leader reads a follower's offset only to advance the high watermark."""
    broker = state.replicas[leader]
    require(leader != follower, is_behind(state, leader))
    waits = broker.isr.has(follower) | (features.isr_change == "in-flight" and broker.proposal.isr.has(follower))
    # The offset is useless if the leader does not wait for this follower, or has already committed that far.
    require(~waits | (broker.positions[follower] <= broker.high_watermark))
    broker.positions[follower] = none


@normaliser(late_steps="taken")
def stopped_registrations(state: State, replica: Replica) -> None:
    """A restart overwrites the registration."""
    require(~state.replicas[replica].up)
    _forget(state.replicas[replica], "registration")


# Dead either way


@normaliser
def followers_isr(state: State, replica: Replica) -> None:
    """Only a leader reads its copy of the ISR."""
    require(~presumes_leadership(state, replica))
    reset(state.replicas[replica], "isr")


@normaliser
def unread_isr(state: State, epoch: Epoch) -> None:
    """The ISR in a request matters only while its leader can still adopt it."""
    request = state.requests[epoch]
    require(
        ~any_of(
            (request.leader == candidate) & may_adopt(state.replicas[candidate], epoch) for candidate in state.replicas
        )
    )
    reset(request, "isr")


def may_adopt(own: ReplicaState, epoch: Epoch) -> Truth:
    # A broker can move to the epoch if it is in an older one, is running, and did not register in a later one.
    return all_of(
        own.leader_epoch < epoch,
        own.up if features.crash != "none" else True,
        own.registration <= epoch if features.has_broker_epochs else True,
    )


@normaliser
def passed_epoch_start(state: State, leader: Replica) -> None:
    """Once the high watermark has reached the epoch start, it is the stricter condition."""
    # `epoch_start` is the leader's log end at its election. To join the ISR, a follower must reach both that and the
    # high watermark, so the lower of the two has no effect.
    broker = state.replicas[leader]
    require(broker.epoch_start <= broker.high_watermark)
    reset(broker, "epoch_start")


@normaliser
def passed_positions(state: State, leader: Replica, follower: Replica) -> None:
    """A follower's offset that is too low both to commit a record and to join the ISR."""
    broker = state.replicas[leader]
    position = broker.positions[follower]
    # A commit needs an offset above the high watermark. Joining needs at least that and the epoch start.
    require(leader != follower, position <= broker.high_watermark)
    require((position < broker.high_watermark) | (position < broker.epoch_start))
    broker.positions[follower] = none


@normaliser
def outdated_proposals(state: State, leader: Replica) -> None:
    """An AlterPartition request that can no longer be applied matters only for the replicas that it adds."""
    broker = state.replicas[leader]
    # The request exists, but its epochs are no longer current (`stands`). The leader still waits for the union of both
    # ISRs, so store that union in its place.
    require(~broker.proposal.stands, ~broker.proposal.isr.is_empty)
    adds_nobody = broker.proposal.isr.minus(broker.isr).is_empty
    # A pending request also keeps the leader from making another. So it is cleared only if the leader is out of date
    # anyway: it is in an old epoch, or its ISR has a member that the controller has removed.
    is_blocked_anyway = is_behind(state, leader) | ~broker.isr.minus(state.quorum.isr).is_empty
    broker.proposal.isr = where(adds_nobody & is_blocked_anyway, set(), broker.proposal.isr.union(broker.isr))


@normaliser
def unusable_losses(state: State) -> None:
    """Records are lost only in a crash."""
    require(state.crashes_left == 0)
    reset(state, "losses_left")


def reductions(variant: Features, actions: Iterable[ActionFunction]) -> Iterator[Reduction | PredicateFunction]:
    """Yield the reductions worth trying, and the lemmas for their proofs. Normalisers apply in this order."""
    present = {action.function.__name__: signature(action.function).parameters for action in actions}
    # Apply each condition only to the actions that exist and have the parameter that it reads, such as `leader`.
    for condition in (adopts_old_epoch, leads_old_epoch, follows_old_epoch):
        _, parameter = signature(condition.function).parameters  # a custom mechanism may have replaced an action
        yield replace(
            condition, actions=tuple(name for name in condition.actions if parameter in present.get(name, ()))
        )
    yield from lemmas_for(variant)
    crashes = variant.crash != "none"
    kraft = variant.controller == "kraft"
    # This says whether a leader tracks its followers' offsets, and starts each epoch without them.
    resets = variant.has_positions and variant.positions != "kept"
    # Each reduction is mapped to whether it is worth trying.
    tried: dict[Reduction, bool] = {
        record_order: True,
        first_commit: variant.acks != "unobserved",
        old_requests: True,
        registrations: crashes,
        old_leadership: True,
        old_positions: resets,
        old_views: True,
        obsolete_requests: True,
        deposed_leaders: kraft,
        deposed_positions: resets,
        stopped_registrations: crashes,
        followers_isr: True,
        unread_isr: True,
        passed_epoch_start: variant.has_positions,
        passed_positions: resets,
        outdated_proposals: kraft and variant.isr_messages == "merged",
        unusable_losses: variant.counts_losses,
    }
    yield from (reduction for reduction, applies in tried.items() if applies)


def _explained(model: Model) -> Iterator[Leaf]:
    """Yield the scalar parts of the variables that were declared with a description, which `_meanings` has.

    If such a variable has the type of a record, it is renumbered whatever its name. Doing that for an older
    extension would change its reductions, and its saved searches could not resume. Older extensions could give no
    description, so the description serves to tell them apart.
    """
    for leaf in leaves(Record(**model.state())):
        names = [part.name for part in leaf.path.parts if isinstance(part, Field)]
        if names[0] in model._meanings or ".".join(names[:2]) in model._meanings:
            yield leaf


def install(model: Model) -> None:
    features = model.features  # before those of custom mechanisms are added

    def add_first() -> None:
        # This runs after all extensions are installed, so that it sees their variables and actions too.
        cells = list(_explained(model))
        model.provide(_records=RECORDS._including_domain(model.record, cells))
        candidates = reductions(features, [part for part in model.parts if isinstance(part, ActionFunction)])
        # Leave out the lemmas, which `lemmas.install` has already added.
        model.parts[:0] = [part for part in candidates if isinstance(part, Reduction)]

    if not is_symbolic(model.bounds.epochs):  # reductions are for searches
        model.deferred.append(add_first)
