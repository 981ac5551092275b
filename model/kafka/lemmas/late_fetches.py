"""Helper invariants (lemmas) for proving that Kafka keeps committed records even if fetch requests are delayed.

Suppose that B follows A in epoch 2, and has records 0 to 4, the last of them written in epoch 1. B's fetch then has
`epoch` 2, `offset` 5 and `last_epoch` 1. A `can_serve` it if A's own record 4 is from epoch 1 too. A then believes that
B has all five records, and may commit them. But if the fetch was delayed, B may have moved to epoch 3 and truncated.

A proof by induction starts from any state that the lemmas allow, so they must rule out messages that nobody could have
sent. The first four lemmas do that by tying the messages in flight to the logs.

The last three cover an "early" fetch, which B sends before A has learned of its election (A `may_start` epoch 2). A's
log may still change, but it can only serve the fetch with records that some log has today. So the lemmas try each
broker's log (`source`) in its place.

Each function builds a formula about one state, in which `ahead` is the leader and `behind` the follower. A broker's
`floor` is the oldest epoch in which it may still act. Its `log` has an entry for every possible offset, which `exists`
if a record is there or on its way. `stored` has only the records that a leader may count as replicated. The keys of
`state.requests` are all epochs. `listed` and `numbered` are `map` and `enumerate` for unknown sizes.
"""

from __future__ import annotations

from tidegauge.model.kafka.layout import layout
from tidegauge.model.kafka.lemmas.commits import committing_view, keepers_of
from tidegauge.model.kafka.lemmas.terms import (
    Broker,
    LateFetch,
    Rules,
    View,
    each_broker,
    is_empty_epoch,
    pairs,
)
from tidegauge.model.kafka.state import Epoch, Offset, Replica, State
from tidegauge.model.language import Truth, all_of, any_of, implies, lemma, where
from tidegauge.model.language.values.sizeless import is_symbolic, listed, numbered


@lemma
def late_fetches_trail_their_broker(state: State, *, rules: Rules) -> Truth:
    """A delayed fetch is of an epoch that its follower has reached, and names a last epoch unless the log was empty."""
    # A slot without an epoch holds no request. The last two conditions each have an exception: an empty log may name an
    # epoch that has no records, and a log whose records retention has deleted may name none.
    return all_of(
        implies(
            fetch.epoch.is_some,
            all_of(
                fetch.epoch <= broker.floor,
                fetch.last_epoch <= fetch.epoch,
                rules.keeps_empty_epochs or implies(fetch.last_epoch.is_some, fetch.offset > 0),
                layout.has_retention or fetch.last_epoch.is_some | (fetch.offset == 0),
            ),
        )
        for replica, broker in each_broker(state, rules)
        for fetch in broker.late_fetches
    )


@lemma
def late_fetches_name_written_records(state: State, *, rules: Rules) -> Truth:
    """The last record before a delayed fetch is in each log that gets as far in that epoch, and at its leader."""
    # Take a fetch from offset 5 with last epoch 1. Record 4 was then written in epoch 1. So the leader of epoch 1 has
    # it, as does any log with a record of epoch 1 at 4 or beyond. And that leader cannot still be waiting to start.
    everyone = each_broker(state, rules)
    return all_of(
        implies(
            fetch.epoch.is_some & fetch.last_epoch.is_some,
            implies(_reaches(other, fetch.last_epoch, fetch.offset), other.can_serve(fetch))
            & ~other.may_start(fetch.last_epoch),
        )
        for follower, behind in everyone
        for fetch in behind.late_fetches
        for replica, other in everyone
    )


def _reaches(broker: Broker, epoch: Epoch, end: Offset) -> Truth:
    """It leads the epoch, or has records of it up to this end offset or beyond."""
    has = any_of(entry.exists & (entry.epoch == epoch) & (end <= index + 1) for index, entry in numbered(broker.log))
    return has | broker.leads & (broker.epoch == epoch)


@lemma
def responses_come_from_leaders(state: State, *, rules: Rules) -> Truth:
    """A diverging epoch in flight is from a leader that has started the epoch, and lacks the follower's last record."""
    # This rules out a response that tells B to truncate (`diverges_at` >= 0) for no reason, and so takes away records
    # that B's delayed fetch vouches for. Either B has a record that A lacks, or B may have named as its last epoch one
    # in which it has no record (`has_leftover`).
    return all_of(
        implies(
            response.diverges_at >= 0,
            ~ahead.may_start(behind.epoch)
            & implies(
                ahead.leads & (ahead.epoch == behind.epoch),
                any_of(entry.exists & ~entry.matches(ahead.log[index]) for index, entry in numbered(behind.log))
                | any_of(behind.has_leftover(epoch) for epoch in state.requests),
            ),
        )
        for leader, ahead, follower, behind in pairs(state, rules)
        for response in behind.responses
    )


def _still_holds(behind: Broker, fetch: LateFetch) -> Truth:
    """The fetch can still be accepted, and its sender has neither left that epoch nor lost records (is `intact`)."""
    # A fetch from before the sender's restart matters only if the sender could lead a later epoch (`may_succeed`).
    is_relevant = ~fetch.restarted | behind.may_succeed(fetch.epoch)
    return all_of(behind.may_arrive(fetch), behind.floor == fetch.epoch, behind.intact, is_relevant)


@lemma
def late_fetches_describe_followers(state: State, *, rules: Rules) -> Truth:
    """If a leader would accept a delayed fetch, the follower's log still matches the leader's up to that fetch
    offset."""
    # This rules out a fetch from 5 by a follower that stores only four records. The follower's whole log must match,
    # since whatever it has appended after sending the fetch came from this same leader.
    return all_of(
        implies(
            all_of(_still_holds(behind, fetch), ahead.leads, ahead.epoch == fetch.epoch, ahead.can_serve(fetch)),
            all_of(
                implies(entry.exists, entry.matches(ahead.log[offset]))
                & implies(fetch.offset > offset, behind.stored[offset].exists)
                for offset, entry in numbered(behind.log)
            ),
        )
        for leader, ahead, follower, behind in pairs(state, rules)
        for fetch in behind.late_fetches
    )


def _names_empty_epoch(state: State, fetch: LateFetch, rules: Rules) -> Truth:
    """The fetch's last epoch is one in which no log has a record, and nobody can write one any more."""
    everyone = each_broker(state, rules)
    return any_of((fetch.last_epoch == epoch) & is_empty_epoch(everyone, epoch) for epoch in state.requests)


@lemma
def early_fetches_describe_followers(state: State, *, rules: Rules) -> Truth:
    """Until the leader starts the epoch, a follower has just the log with which it sent its delayed fetch."""
    # Nobody can have answered B yet, so B still has records 0 to 4 and no more. Record 4 is from the fetch's last
    # epoch, which is to say that B could serve its own fetch. The exception is a last epoch without any records.
    return all_of(
        implies(
            _still_holds(behind, fetch) & ahead.may_start(fetch.epoch),
            (behind.can_serve(fetch) | (rules.keeps_empty_epochs and _names_empty_epoch(state, fetch, rules)))
            & all_of(
                where(fetch.offset > offset, behind.stored[offset].exists, ~entry.exists)
                for offset, entry in numbered(behind.log)
            ),
        )
        for leader, ahead, follower, behind in pairs(state, rules)
        for fetch in behind.late_fetches
    )


def _is_unstarted(everyone: list[tuple[Replica, Broker]], epoch: Epoch) -> Truth:
    return any_of([broker.may_start(epoch) for _, broker in everyone])


def _could_commit(
    everyone: list[tuple[Replica, Broker]], epoch: Epoch, view: View, source: Broker, offset: int
) -> Truth:
    """A leader that started the epoch with this view, and with the log that `source` has, could commit the offset."""
    # The `view` is the leader's set of in-sync replicas, which must be large enough. Each member must be able to report
    # the record (`may_fetch`): it can still act in this epoch, or has a delayed fetch from beyond the offset in flight.
    fetch = [implies(view.members.has(name), broker.may_fetch(epoch, source, offset)) for name, broker in everyone]
    return view.is_enough & all_of(fetch)


@lemma
def successors_get_early_commits(state: State, *, rules: Rules) -> Truth:
    """A leader that can commit a record once it starts will wait for each possible successor, or that has it."""
    # This rules out that A starts epoch 2 late and commits a record on early fetches, while B may lead epoch 3 without
    # that record. B is then a possible successor. `get_them` states the lemma for one epoch.
    everyone = each_broker(state, rules)

    def get_them(epoch: Epoch) -> Truth:
        # The view says whether the epoch's leader can commit once it starts, and which `members` it will wait for.
        view = committing_view(state, epoch, rules)
        is_unstarted = _is_unstarted(everyone, epoch)
        successors = [(name, broker, broker.may_succeed(epoch)) for name, broker in everyone]
        # The premise "the epoch has not started" means the same outside or inside the loop over offsets. It goes where
        # it is faster: outside for z3, which is used if the bounds are unknown (`is_symbolic`), and inside for SAT.
        outside, inside = (is_unstarted, True) if is_symbolic(is_unstarted) else (True, is_unstarted)
        # The leader must wait for a possible successor that can still fetch in this epoch. A successor that has moved
        # on must already have the record.
        offsets = all_of(
            implies(
                inside & _could_commit(everyone, epoch, view, source, offset),
                all_of(
                    implies(
                        may, where(broker.floor <= epoch, view.members.has(name), broker.stored[offset].matches(entry))
                    )
                    for name, broker, may in successors
                ),
            )
            for replica, source in everyone
            for offset, entry in numbered(source.log)
        )
        return implies(outside, offsets)

    return all_of(get_them(epoch) for epoch in state.requests)


@lemma
def early_commits_never_conflict(state: State, *, rules: Rules) -> Truth:
    """A leader that can commit at an offset once it starts will have the record already committed there, if any."""
    # This rules out that A starts its epoch late, and commits m1 on early fetches where m0 is already committed.
    everyone = each_broker(state, rules)
    views = listed(lambda epoch: (epoch, committing_view(state, epoch, rules)), state.requests)

    def agrees(offset: int) -> Truth:
        # `visible[offset]` is the record first committed here. A keeper has it and cannot be made to truncate it, so
        # only other leaders need the test. If nothing is committed here, every broker counts as a keeper.
        keepers = list(zip(everyone, keepers_of(state, everyone, offset), strict=True))
        return all_of(
            implies(
                any_of([ahead.may_start(epoch) & ~keeps for (_, ahead), keeps in keepers])
                & _could_commit(everyone, epoch, view, source, offset),
                source.log[offset].is_record(state.visible[offset]),
            )
            for epoch, view in views
            for replica, source in everyone
        )

    # All logs have the same range of offsets, so the first broker's will do.
    return all_of(agrees(offset) for offset in everyone[0][1].own.log.offsets)
