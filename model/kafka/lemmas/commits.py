"""The last part of Kafka's safety proof: whatever a leader commits is on every replica that may lead later.

Suppose that A leads epoch 0, and the controller elects B for epoch 1 without A's knowledge. A may still commit a
record. That is safe because A waits for B: either B fetched the record before it moved on, or the commit never happens.
The helper invariants (lemmas) here spell this out, first for records that are already committed, then for those that a
leader can still commit (`committable`), and last for leaders that have yet to hear of their election (`could_commit`).

Having a record is not enough, since a leader without it could make B truncate. The lemmas therefore claim that B keeps
the record, which means that both of these are true for some epoch, here 1:

1. B has the record, and will never again follow a leader from before that epoch (`has_commit`). That is, B's `floor`,
   the oldest epoch in which it may still act, is at least 1.
2. The same is true of every broker that may lead that epoch or a later one (`leaders_have_commit`).

`state.visible[offset]` is the record first committed at an offset, and the keys of `state.requests` are all epochs.
`everyone` pairs each replica's name with a `Broker`, whose `log` includes records that are on their way to it, whereas
`stored` has only those that a leader may count. Of two brokers, `ahead` is the leader and `behind` the other.

The lemmas are also proved for unknown numbers of replicas and offsets. So they use `for_each` and `listed` in place of
`map`, and `numbered` in place of `enumerate`.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from tidegauge.model.kafka.conditions import is_true_leader
from tidegauge.model.kafka.lemmas.terms import Broker, Rules, View, each_broker, first_view, some_may_start
from tidegauge.model.kafka.state import Epoch, Offset, Replica, State
from tidegauge.model.language import Truth, all_of, any_of, implies, lemma, where
from tidegauge.model.language.values.sizeless import for_each, is_symbolic, listed, numbered, other_replicas_rows


@lemma
def acknowledged_means_committed(state: State) -> Truth:
    """An acknowledged record is the one that was committed at its offset."""
    return all_of(
        implies(state.acknowledged[record] == offset, state.visible[offset] == record)
        for record in state.acknowledged
        for offset in state.visible
    )


@lemma
def committed_records_were_produced(state: State) -> Truth:
    """Every committed record has been produced, so the next record is neither committed nor acknowledged."""
    return all_of(state.visible[offset] < state.next_record for offset in state.visible)


@lemma
def high_watermarks_cover_commits(state: State, *, rules: Rules) -> Truth:
    """Every record below a high watermark is committed, also if that is in a fetch response or a checkpoint file."""
    return all_of(
        implies(entry.exists & (offset < mark), entry.id == state.visible[offset])
        for replica, broker in each_broker(state, rules)
        for mark in broker.high_watermarks
        for offset, entry in numbered(broker.log)
    )


@lemma
def candidates_keep_commits(state: State, *, rules: Rules) -> Truth:
    """Every replica that can be elected has each committed record, unless it is down after an unclean stop, and so
    has every leader that could still make that replica truncate."""
    everyone = each_broker(state, rules)
    # A broker is `intact` if no crash or reassignment may have taken records that a leader counted.
    return all_of(
        implies(broker.intact & broker.is_candidate, keeps)
        for offset in state.visible
        for replica, broker, keeps in _with_keeping(state, everyone, offset)
    )


def _with_keeping(
    state: State, everyone: list[tuple[Replica, Broker]], offset: Offset | int
) -> list[tuple[Replica, Broker, Truth]]:
    """Return each broker with the condition that it keeps the record committed at this offset."""
    # `everyone` is a real list only if the number of replicas is known. `keepers_of` then builds the condition for all
    # brokers at once, so that they share its second half.
    if isinstance(everyone, list):
        return [(*pair, keeps) for pair, keeps in zip(everyone, keepers_of(state, everyone, offset), strict=True)]

    # Otherwise write out the module's definition for one arbitrary broker.
    def keeps(broker: Broker) -> Truth:
        return state.visible[offset].is_none | any_of(
            has_commit(state, broker, offset, epoch) & leaders_have_commit(state, everyone, offset, epoch)
            for epoch in state.requests
        )

    return for_each(lambda pair: (*pair, keeps(pair[1])), everyone)


def keepers_of(state: State, everyone: list[tuple[Replica, Broker]], offset: Offset | int) -> list[Truth]:
    """Return, for each broker, that it keeps the record committed at this offset, or that there is no such record."""
    committed = state.visible[offset]
    # An epoch that works can be raised to the lowest floor of the brokers concerned, which only leaves fewer leaders to
    # test. So with unknown bounds, try only the floors, which spares z3 a quantifier. With fixed bounds, the SAT solver
    # is faster if it tries every epoch as a constant.
    epochs: Iterable[Epoch] = [broker.floor for _, broker in everyone] if is_symbolic(committed) else state.requests
    # Each epoch gives one way to keep the record: `has[broker]` is the definition's half 1, and `leaders_are` half 2.
    ways = [settled_commits(state, everyone, offset, epoch) for epoch in epochs]
    return [
        any_of(committed.is_none, *(has[broker] & leaders_are for has, leaders_are in ways)) for _, broker in everyone
    ]


def settled_commits(
    state: State, everyone: list[tuple[Replica, Broker]], offset: Offset | int, epoch: Epoch
) -> tuple[dict[Broker, Truth], Truth]:
    """Return both halves of keeping, for one epoch: which brokers have the record, and whether all leaders do."""
    has = {broker: has_commit(state, broker, offset, epoch) for _, broker in everyone}
    # With a known number of replicas, a proof may add variables that remember the logs of deposed leaders, whose
    # messages can still arrive. Those leaders must have had the record too. The answer is the same from any broker.
    _, anyone = everyone[0]
    return has, _leaders_have(has.__getitem__, everyone, epoch) & anyone.past_leaders_had(epoch, offset)


def has_commit(state: State, broker: Broker, offset: Offset | int, epoch: Epoch) -> Truth:
    """The broker stores the record committed at this offset, and can no longer act in an epoch before this one."""
    has_record = broker.stored[offset].is_record(state.visible[offset]) | broker.may_lack(offset)
    return has_record & (broker.floor >= epoch)


def leaders_have_commit(
    state: State, everyone: list[tuple[Replica, Broker]], offset: Offset | int, epoch: Epoch
) -> Truth:
    """`has_commit` is true of every broker that may lead this epoch or a later one."""
    return _leaders_have(lambda broker: has_commit(state, broker, offset, epoch), everyone, epoch)


def _leaders_have(has: Callable[[Broker], Truth], everyone: list[tuple[Replica, Broker]], epoch: Epoch) -> Truth:
    # `keepers_of` may pass a floor of -1, from a broker that knows no epoch yet. That must not count as an epoch.
    return all_of(epoch >= 0, (implies(broker._may_lead_after(epoch - 1), has(broker)) for _, broker in everyone))


@lemma
def joining_takes_every_commit(state: State, *, rules: Rules) -> Truth:
    """A follower must reach the leader's high watermark and epoch start offset to join the ISR, and every committed
    record is below one of the two."""
    return all_of(
        implies(
            is_true_leader(state, replica) & state.visible[offset].is_some,
            (offset < broker.own.high_watermark) | (offset < broker.own.epoch_start),
        )
        for replica, broker in each_broker(state, rules)
        for offset in state.visible
    )


def committable(everyone: list[tuple[Replica, Broker]], ahead: Broker) -> Iterable[tuple[int, Truth]]:
    """For each offset, that every follower the leader waits for has fetched past it or still can."""

    def at(offset: int) -> Truth:
        def can_fetch(named: tuple[Replica, Broker]) -> Truth:
            follower, behind = named
            # The leader waits for its `maximal_isr`. It must have a fetch offset beyond this record from each member
            # (`may_count`), or still be able to get such a fetch in its epoch (`may_fetch`).
            return implies(
                ahead.maximal_isr.has(follower),
                ahead.may_count(follower, offset) | behind.may_fetch(ahead.epoch, ahead, offset),
            )

        # The broker must lead with an ISR that is large enough to commit, and all other replicas must pass the test.
        return ahead.has_enough & all_of(for_each(can_fetch, other_replicas_rows(everyone, ahead._name)))

    return numbered(listed(at, ahead.own.log.offsets))


@lemma
def commits_never_conflict(state: State, *, rules: Rules) -> Truth:
    """No leader can commit a record at an offset where a different record is already committed."""
    everyone = each_broker(state, rules)
    # Here and below, `possible` is the condition that the leader can still commit its record at this offset.
    return all_of(
        implies(possible & state.visible[offset].is_some, ahead.log[offset].is_record(state.visible[offset]))
        for leader, ahead in everyone
        for offset, possible in committable(everyone, ahead)
    )


@lemma
def counted_followers_keep_records(state: State, *, rules: Rules) -> Truth:
    """While a leader can still commit a record, each follower whose fetch offset it counts for that record still has
    it, unless a crash took it."""
    everyone = each_broker(state, rules)
    # `relies_on` exempts a fetch offset from before the follower's restart, unless that follower could lead later.
    return all_of(
        implies(
            possible & behind.intact & ahead.may_count(follower, offset) & ahead.relies_on(behind),
            behind.stored[offset].matches(ahead.log[offset]) | behind.may_lack(offset),
        )
        for leader, ahead in everyone
        for offset, possible in committable(everyone, ahead)
        for follower, behind in other_replicas_rows(everyone, leader)
    )


@lemma
def successors_get_every_commit(state: State, *, rules: Rules) -> Truth:
    """Before a leader commits a record, it waits for every replica that could be elected after it, unless that replica
    has taken the record into a later epoch."""
    everyone = each_broker(state, rules)
    # Take a replica that could lead a later epoch (`may_succeed`). If it can still act in the leader's epoch, the
    # leader must wait for it. Otherwise it must have the record already.
    return all_of(
        implies(
            possible & behind.may_succeed(ahead.epoch),
            where(
                behind.floor <= ahead.epoch,
                ahead.maximal_isr.has(successor),
                behind.stored[offset].matches(ahead.log[offset]) | behind.may_lack(offset),
            ),
        )
        for leader, ahead in everyone
        for offset, possible in committable(everyone, ahead)
        for successor, behind in other_replicas_rows(everyone, leader)
    )


def could_commit(state: State, everyone: list[tuple[Replica, Broker]], epoch: Epoch, rules: Rules) -> Truth:
    """The ISR that the epoch's leader is sent is large enough, and none of its members has moved on."""
    is_enough, isr = committing_view(state, epoch, rules)
    return is_enough & all_of(for_each(lambda pair: implies(isr.has(pair[0]), pair[1].floor <= epoch), everyone))


def committing_view(state: State, epoch: Epoch, rules: Rules) -> View:
    # Return a pair: whether the epoch's leader can commit once it starts, and the `members` that it will wait for.
    return first_view(state, epoch, lambda isr: isr.size >= rules.smallest_isr, rules)


@lemma
def late_leaders_wait_for_successors(state: State, *, rules: Rules) -> Truth:
    """A broker that has yet to learn of its election, and could commit in that epoch, will wait for every replica that
    could be elected after it."""
    everyone = each_broker(state, rules)
    # `some_may_start` says that a broker was elected for the epoch and may still lead it, but does not know yet.
    return all_of(
        implies(
            some_may_start(everyone, epoch) & could_commit(state, everyone, epoch, rules),
            all_of(
                implies(broker.may_succeed(epoch), committing_view(state, epoch, rules).members.has(successor))
                for successor, broker in everyone
            ),
        )
        for epoch in state.requests
    )


@lemma
def late_leaders_keep_commits(state: State, *, rules: Rules) -> Truth:
    """A broker that has yet to learn of its election, and could commit in that epoch, keeps every committed record."""
    everyone = each_broker(state, rules)
    could = listed(lambda epoch: (epoch, could_commit(state, everyone, epoch, rules)), state.requests)

    def is_late(broker: Broker) -> Truth:
        return any_of(broker.may_start(epoch) & commits for epoch, commits in could)

    return all_of(
        implies(is_late(broker), keeps)
        for offset in state.visible
        for leader, broker, keeps in _with_keeping(state, everyone, offset)
    )
