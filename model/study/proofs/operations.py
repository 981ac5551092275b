"""Makes searches smaller for specs with delayed fetch responses, writes to disk or reassignment.

Suppose that the controller (`state.quorum`) is in leader epoch 3, and B is still in epoch 2: B `is_behind`. B could as
well have applied a fetch response before the election, so the search may skip that step now. Such a step is declared
`late`. The response is then never read, so a `@normaliser` clears it, and states that differed only in it become one. A
normaliser applies where its `require` holds, and `late_steps` says whether it is for a search that skips late steps or
takes them.

The checker proves each of these reductions before it uses it, and each `@lemma` here is a fact that those proofs may
need. `install` adds the ones that fit the spec's `features`.

A follower's `answers[leader]` is the fetch response on its way from that leader. Its `fetched_from` is the fetch
offset, or none without a response. `state.visible[offset]` is the record first committed at an offset. A broker adopts
an epoch when it applies the controller's announcement, `state.requests[epoch]`.
"""

from __future__ import annotations

from collections.abc import Iterator
from inspect import signature
from itertools import combinations
from typing import Any

from tidegauge.model.kafka.conditions import presumes_leadership, records_of
from tidegauge.model.kafka.state import Answer, Epoch, Replica, State
from tidegauge.model.language import Truth, all_of, any_of, implies, late, lemma, minimum, normaliser, require, reset
from tidegauge.model.language.marks import ActionFunction, PredicateFunction
from tidegauge.model.language.reductions import Late, Normaliser
from tidegauge.model.language.revision import Revision
from tidegauge.model.language.values.sizeless import is_symbolic
from tidegauge.model.study.extension.assembly import Model, name_of, structural
from tidegauge.model.study.extension.context import features
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.proofs.lemmas.features import removed_replicas_are_no_candidates
from tidegauge.model.study.proofs.reductions import follows_old_epoch, forget_old_view, is_behind, may_adopt
from tidegauge.model.study.roles.state import forget_answers

# Delayed responses


def _copies(state: State) -> Iterator[tuple[Truth, Any, Any]]:
    """Each place that can hold a record: whether it does, the record's number, and its offset."""
    for replica in state.replicas:
        broker = state.replicas[replica]
        logs = [broker.log]
        # A response with several records keeps them in `fetched_log`, a copy of the leader's log.
        if features.response_records == "several":
            logs.append(broker.fetched_log)
        for log in logs:
            yield from ((log.has(offset), log[offset].id, offset) for offset in log.offsets)
        for answer in (broker.answers[leader] for leader in broker.answers if leader != replica):
            yield answer.record.is_some, answer.record, answer.fetched_from


@lemma
def sent_records_have_one_offset(state: State) -> Truth:
    """Every record in a response has been written, and is for the offset at which logs and other responses have it."""
    copies = list(_copies(state))
    return all_of(
        (implies(exists, record < state.next_record) for exists, record, _ in copies),
        (
            implies(exists & other_exists & (record == other), offset == other_offset)
            for (exists, record, offset), (other_exists, other, other_offset) in combinations(copies, 2)
        ),
    )


def _responses(state: State) -> list[Answer]:
    return [state.replicas[replica].answers[leader] for replica in state.replicas for leader in state.replicas]


@lemma
def responses_can_be_applied(state: State, *, log_size: int) -> Truth:
    """No broker answers itself. A record has an epoch and fits into the log. The log start is at most the high
    watermark and the fetch offset."""

    def claims() -> Iterator[Truth]:
        for response in (state.replicas[replica].answers[replica] for replica in state.replicas):
            yield response.fetched_from.is_none & response.record.is_none
        for response in _responses(state):
            yield implies(response.record.is_some, response.epoch.is_some & (response.fetched_from < log_size))
            if features.retention != "none":
                yield response.fetched_from.is_none | (
                    response.log_start <= minimum(response.high_watermark, response.fetched_from)
                )

    return all_of(claims())


@lemma
def sent_offsets_were_visible(state: State) -> Truth:
    """Some record has been visible at every offset below the high watermark in a response."""
    return all_of(_was_visible(state, response.high_watermark) for response in _responses(state))


def _was_visible(state: State, high_watermark: Any) -> Truth:
    """Whether a record was committed at each offset below this one. A model that does not track commits claims
    nothing.
    """
    if features.acks == "unobserved":
        return all_of()
    return all_of(implies(offset < high_watermark, state.visible[offset].is_some) for offset in state.visible)


@normaliser(late_steps="skipped")
def old_fetch_responses(state: State, replica: Replica) -> None:
    """A broker that is behind drops its fetch responses before it acts again."""
    require(is_behind(state, replica))
    forget_answers(state.replicas[replica])
    if features.response_records == "several":
        reset(state.replicas[replica], "fetched_log")


# Saves: a broker flushes its log, or checkpoints its high watermark


@lemma
def checkpoints_were_visible(state: State) -> Truth:
    """Some record has been visible at every offset below a checkpointed high watermark."""
    return all_of(_was_visible(state, state.replicas[replica].checkpointed) for replica in state.replicas)


@lemma
def only_followers_truncate(state: State) -> Truth:
    """A broker without a leader epoch has no truncation pending."""
    replicas = (state.replicas[replica] for replica in state.replicas)
    return all_of(implies(broker.truncating, broker.leader_epoch.is_some) for broker in replicas)


def saves_in_old_epoch(state: State, replica: Replica) -> Truth:
    """The broker is in an old epoch, or could adopt one. One that restarted in this epoch could not save earlier."""
    # A save is skipped only if it could have come before the election, so the broker must have been running then. A
    # broker without an epoch is behind too, but may have restarted since. Hence the test that it has an old epoch, or
    # `may_adopt` one: it is up, and has not registered with the controller in a later epoch.
    broker = state.replicas[replica]
    current_epoch = state.quorum.leader_epoch
    could_adopt = (
        state.requests[epoch].leader.is_some & (epoch < current_epoch) & may_adopt(broker, epoch)
        for epoch in state.requests
    )
    # `truncating` stands in for an old epoch that `old_views_and_saves` has erased.
    return is_behind(state, replica) & any_of(broker.leader_epoch.is_some, broker.truncating, *could_adopt)


# If B is behind, it makes no difference whether it is in epoch 1 or 2, so the usual normaliser, `old_views`, erases its
# epoch. But B could then look newly restarted to `saves_in_old_epoch`. So this version keeps that function's answer
# in `truncating`, a flag that nothing else reads in a broker that is behind.
@normaliser(late_steps="skipped")
def old_views_and_saves(state: State, replica: Replica) -> None:
    """As `old_views`, but `truncating`, which is dead otherwise, records that it is too late to save."""
    broker = state.replicas[replica]
    has_unsaved = any_of(
        broker.flushed < broker.log.length if features.flush != "never" else False,
        broker.checkpointed != broker.high_watermark if features.checkpoint == "periodic" else False,
    )
    is_too_late = has_unsaved & saves_in_old_epoch(state, replica)
    # This erases the epoch. It also requires `is_behind`, so the whole normaliser leaves other brokers alone.
    forget_old_view(state, replica)
    broker.truncating = is_too_late


# Reassignment. In some variants, a replica that is removed in epoch 2 can adopt epoch 2 only once epoch 3 has begun.
# That step cannot be moved earlier, so these searches take late steps.


@lemma
def removals_are_past(state: State) -> Truth:
    """No replica has been removed in an epoch that has yet to begin."""
    # For each leader epoch, this has the replicas that were removed in it.
    removals = state.removal_epochs
    return all_of(implies(state.quorum.leader_epoch < epoch, removals[epoch].is_empty) for epoch in removals)


# Clears the unread metadata records (ISR changes) of an old epoch. Only its leader would read them, so that is safe if
# no broker leads the epoch or may start to. The usual normaliser, `obsolete_records`, finds the leader in the
# announcement. This version also asks the brokers themselves, since another normaliser may have cleared that.
@normaliser(late_steps="taken")
def unreadable_records(state: State, epoch: Epoch) -> None:
    """An old epoch that nobody leads, or will. Unlike `obsolete_records`, this holds once its request is forgotten."""
    require(epoch < state.quorum.leader_epoch)
    for replica in state.replicas:
        broker = state.replicas[replica]
        require(~(presumes_leadership(state, replica) & (broker.leader_epoch == epoch)))
        require(~((state.requests[epoch].leader == replica) & may_adopt(broker, epoch)))
    for record in records_of(state, epoch):
        reset(record, *record._domain.fields)


def _saves(variant: Features) -> bool:
    """Whether the reductions for flushes and checkpoints apply to a model with these features."""
    return variant.uses_epoch_caches and (variant.checkpoint == "periodic" or variant.flush != "never")


def _lemmas(variant: Features) -> Iterator[PredicateFunction]:
    if variant.fetch_answers == "may-be-late":
        yield from (sent_records_have_one_offset, responses_can_be_applied, sent_offsets_were_visible)
    if variant.checkpoint == "periodic":
        yield checkpoints_were_visible
    if _saves(variant):
        yield only_followers_truncate
    if variant.reassignment != "none":
        yield removed_replicas_are_no_candidates
    if variant.log_deletion == "when-read":
        yield removals_are_past


def _late(model: Model, condition: Any, *names: str) -> Iterator[Late]:
    """Let a search skip the named actions wherever `condition(state, broker)` holds.

    A user's extension may have replaced an action. So this takes only those that the model has, and that have a
    parameter of the same name as the condition's second.
    """
    _, parameter = signature(condition).parameters
    actions = (part for part in model.parts if isinstance(part, ActionFunction) and name_of(part) in names)
    return (late(action)(condition) for action in actions if parameter in signature(action.function).parameters)


def install(model: Model) -> None:
    """Arrange for the reductions that fit the spec to be added, once all extensions are installed."""
    variant = model.features  # without the features that users' extensions add later

    def revise() -> None:
        # A follower that is behind skips applying one record of a longer response, as it skips its other fetch steps.
        added: list[Late | Normaliser] = [*_late(model, follows_old_epoch.function, "receive_one_of_several")]
        # This collects the names of other modules' normalisers, whose place is taken by those added here.
        replaced = []
        # Without this fencing, a follower could still apply an old response after it adopts the new epoch.
        if variant.fetch_answers == "may-be-late" and variant.answer_fencing == "leader-epoch":
            added.append(old_fetch_responses)
        if _saves(variant):
            added += [*_late(model, saves_in_old_epoch, "flush", "checkpoint_high_watermark"), old_views_and_saves]
            replaced.append("old_views")
        if variant.reassignment != "none" and variant.isr_messages == "separate":
            added.append(unreadable_records)
            replaced.append("obsolete_records")
        # Each case above has a lemma, so a spec without lemmas has nothing to add. `structural` marks the lemmas as
        # serving only the proofs of reductions.
        if lemmas := structural(*_lemmas(variant)):
            # A saved search must resume with the reductions that it began with. So the changes go into a `Revision`,
            # named after this function, which an older search can leave out.
            model.parts += [*lemmas, Revision(revise, tuple(added), tuple(replaced), tuple(map(name_of, lemmas)))]

    # Bounds are symbolic only in a proof for all sizes, which has no use for reductions.
    if not is_symbolic(model.bounds.epochs):
        model.deferred.append(revise)
