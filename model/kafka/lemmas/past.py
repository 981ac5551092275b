"""Helper invariants (lemmas) that let Kafka's safety proof reason about leaders that are gone.

Suppose that A leads epoch 1, sends a record to B and then loses its log. No current log then shows that B's record is
right. So the proof adds a history, which the protocol itself never reads. The lemmas here tie it to the real state, as
in "B's log equals that of epoch 1's leader up to this record". None is about a particular design. The model with late
fetches would need further lemmas, and so has no history.

The history has two parts. `past_of(state, epoch)` has the `log` of the epoch's leader, the offset at which the epoch
started (`start`, none until then), and its highest high watermark (`committed`). `state.past_ends[replica][epoch]` is a
broker's last log end in that epoch.

`state.requests` is keyed by epoch, so a loop over it means "for every epoch". `each_broker` gives a view of each
broker, whose variables are in `own`. Conditions are formulas, with `&` for and, `~` for not, and `where(c, a, b)` for
if-then-else.
"""

from __future__ import annotations

from typing import Any, Final

from tidegauge.model.kafka.history import Past, had_record, leaders_had, past_of, was_led
from tidegauge.model.kafka.lemmas.commits import committable, could_commit
from tidegauge.model.kafka.lemmas.terms import Broker, Entry, Rules, each_broker, some_may_start
from tidegauge.model.language import Truth, all_of, implies, lemma, where


# Whether both logs have the same record, with the same epoch, at this offset.
def _agree_at(log: Any, other_log: Any, offset: Any) -> Truth:
    return all_of(
        log.has(offset),
        other_log.has(offset),
        log[offset].id == other_log[offset].id,
        log[offset].epoch == other_log[offset].epoch,
    )


def _id_of(entry: Entry) -> Any:
    # No record has the id -1, so no leader can have had an entry that does not exist.
    return where(entry.exists, entry.id, -1)


@lemma
def history_is_of_started_epochs(state: Any, *, rules: Rules) -> Truth:
    """An epoch has a history once its leader has started it. While that broker leads, the history is up to date."""

    def is_current(broker: Broker, past: Past) -> Truth:
        own = broker.own
        return all_of(~own.truncating, past.start == own.epoch_start, past.log.length == own.log.length)

    # If an epoch has a history, the controller (`quorum`) has reached it, and no broker that was elected for it has yet
    # to adopt it (`may_start`).
    return all_of(
        implies(was_led(state, epoch), (epoch <= state.quorum.leader_epoch) & ~broker.may_start(epoch))
        & implies(broker.leads & (broker.epoch == epoch), is_current(broker, past_of(state, epoch)))
        for replica, broker in each_broker(state, rules)
        for epoch in state.requests
    )


@lemma
def past_logs_split_at_their_start(state: Any) -> Truth:
    """A leader's records have its epoch from its epoch start on, and earlier epochs below. All have been produced."""

    def is_split(epoch: Any, past: Past) -> Truth:
        def is_in_place(offset: Any) -> Truth:
            entry = past.log[offset]
            is_of_epoch = where(past.start <= offset, entry.epoch == epoch, entry.epoch < epoch)
            return all_of(past.start.is_some, entry.id < state.next_record, is_of_epoch)

        entries = (implies(past.log.has(offset), is_in_place(offset)) for offset in past.log.offsets)
        return all_of(past.start <= past.log.length, past.committed <= past.log.length, entries)

    return all_of(is_split(epoch, past_of(state, epoch)) for epoch in state.requests)


# Whether the log, up to each of its records, equals the log of the leader that wrote that record.
def _comes_from_past_logs(state: Any, log: Any) -> Truth:
    return all_of(
        implies(log.has(at) & (log[at].epoch == epoch), _agree_at(log, past_of(state, epoch).log, earlier))
        for epoch in state.requests
        for at in log.offsets
        for earlier in log.offsets[: at + 1]
    )


@lemma
def records_come_from_past_logs(state: Any, *, rules: Rules) -> Truth:
    """A broker's log with a record of an epoch equals the log of that epoch's leader up to the record."""
    return all_of(_comes_from_past_logs(state, broker.own.log) for replica, broker in each_broker(state, rules))


@lemma
def past_logs_agree(state: Any) -> Truth:
    """A past leader's log with a record of an epoch equals the log of that epoch's leader up to the record."""
    return all_of(_comes_from_past_logs(state, past_of(state, epoch).log) for epoch in state.requests)


@lemma
def past_records_keep_their_epoch(state: Any) -> Truth:
    """A record has the same epoch in the logs of all past leaders."""

    def agree(log: Any, other: Any) -> Truth:
        return all_of(
            implies(log.has(at) & other.has(at) & (log[at].id == other[at].id), log[at].epoch == other[at].epoch)
            for at in log.offsets
        )

    return all_of(
        agree(past_of(state, one).log, past_of(state, other).log) for one in state.requests for other in state.requests
    )


@lemma
def truncated_brokers_follow_past_logs(state: Any, *, rules: Rules) -> Truth:
    """A broker that has truncated has a prefix of the log of its epoch's leader, even if that leader is gone."""

    def follows(own: Any, end: Any, past: Past) -> Truth:
        is_prefix = (implies(own.log.has(index), _agree_at(own.log, past.log, index)) for index in own.log.offsets)
        return all_of(end == own.log.length, own.high_watermark <= past.committed, is_prefix)

    return all_of(
        implies(
            broker.has_truncated_for(epoch), follows(broker.own, state.past_ends[replica][epoch], past_of(state, epoch))
        )
        for replica, broker in each_broker(state, rules)
        for epoch in state.requests
    )


@lemma
def reached_ends_are_in_past_logs(state: Any, *, rules: Rules) -> Truth:
    """A broker has reached an end only within the leader's log, and stays truncated while it is in that epoch."""
    # A broker's `floor` is the oldest epoch in which it may still act.
    return all_of(
        implies(
            state.past_ends[replica][epoch].is_some,
            all_of(
                state.past_ends[replica][epoch] <= past_of(state, epoch).log.length,
                epoch <= broker.floor,
                implies(broker.up & (broker.floor == epoch), broker.has_truncated_for(epoch)),
            ),
        )
        for replica, broker in each_broker(state, rules)
        for epoch in state.requests
    )


@lemma
def past_watermarks_cover_commits(state: Any) -> Truth:
    """Every record below a past high watermark is committed."""
    # `state.visible` has, for each offset, the record that was first committed there.
    return all_of(
        implies(at < past_of(state, epoch).committed, had_record(state, epoch, at, state.visible[at]))
        for epoch in state.requests
        for at in state.visible
    )


@lemma
def past_leaders_had_every_commit(state: Any, *, rules: Rules) -> Truth:
    """Whatever a leader can still commit, each leader of a later epoch has had."""
    everyone = each_broker(state, rules)
    # `ahead` is the broker in the role of leader. A commit of an offset is `possible` if all whom it waits for have
    # fetched past the offset, or still can. `leaders_had` covers the given epoch and all later ones.
    return all_of(
        implies(possible, leaders_had(state, ahead.epoch + 1, offset, _id_of(ahead.log[offset])))
        for leader, ahead in everyone
        for offset, possible in committable(everyone, ahead)
    )


@lemma
def late_leaders_have_no_past_successors(state: Any, *, rules: Rules) -> Truth:
    """If a broker that has yet to learn of its election could commit, nobody has started a later epoch."""
    everyone = each_broker(state, rules)
    # `could_commit` says that the epoch's in-sync replicas are enough, and that none has moved to a later epoch.
    return all_of(
        implies(
            some_may_start(everyone, epoch) & could_commit(state, everyone, epoch, rules),
            all_of(implies(later > epoch, ~was_led(state, later)) for later in state.requests),
        )
        for epoch in state.requests
    )


LEMMAS: Final = (
    history_is_of_started_epochs,
    past_logs_split_at_their_start,
    records_come_from_past_logs,
    past_logs_agree,
    past_records_keep_their_epoch,
    truncated_brokers_follow_past_logs,
    reached_ends_are_in_past_logs,
    past_watermarks_cover_commits,
    past_leaders_had_every_commit,
    late_leaders_have_no_past_successors,
)
