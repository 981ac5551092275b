"""The rules that each step of a Kafka state machine must keep, or else a verdict would mean less than it says.

An original's description lists those that apply to it, and `changed_assumptions.py` tests each edited step by them.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Final, TypeAlias

from tidegauge.checker.spec.keys import FORBIDDEN
from tidegauge.model.language import Truth, all_of, any_of, implies, where
from tidegauge.model.language.expr import Expr

#: The rule, the variable to declare, what the action does wrong, and the states from which it does so.
Breach: TypeAlias = tuple[str, str, str, Expr]

# The rules are invariants of a step, in the modelling language. They compare the `state` before it with that `after`.
# They write `&`, `|` and `~` for and, or and not, and `where(c, a, b)` for `a if c else b`. In a state, `quorum` is the
# controller, and `requests` has its announcement of each leader epoch.


def _commits_some(state: Any, after: Any, test: Callable[[Any, Any], Truth]) -> Truth:
    """Whether the step commits an offset that passes the test, which gets the broker afterwards and the offset.

    To commit is to move the high watermark past the offset, as the leader before or after the step.
    """

    def commits_at(replica: Any) -> Truth:
        old = state.replicas[replica]
        new = after.replicas[replica]
        leads = (old.leader == replica) | (new.leader == replica)
        return any_of(
            all_of(leads, old.high_watermark <= offset, offset < new.high_watermark, test(new, offset))
            for offset in new.log.offsets
        )

    return any_of(commits_at(replica) for replica in state.replicas)


def _has_at(own: Any, offset: Any, record: Any) -> Truth:
    return all_of(own.log.has(offset), own.log[offset].id == record)


def _acknowledges(state: Any, after: Any, record: Any) -> Truth:
    """Whether the step commits the record, and `acknowledged` then has it at that offset."""
    return _commits_some(state, after, lambda own, at: _has_at(own, at, record) & (after.acknowledged[record] == at))


def commits_are_acknowledged(state: Any, after: Any) -> Truth:
    """Each offset that the step commits has a record, which the step acknowledges.

    A leader that stops commits nothing, even if it restores a checkpoint.
    """

    def goes_on(own: Any) -> Truth:
        return any_of(own.up, own.leader.is_some)

    def commits(record: Any) -> Truth:
        return _commits_some(state, after, lambda own, offset: goes_on(own) & _has_at(own, offset, record))

    return all_of(
        ~_commits_some(state, after, lambda own, offset: goes_on(own) & ~own.log.has(offset)),
        (implies(commits(record), _acknowledges(state, after, record)) for record in state.acknowledged),
    )


def only_commits_are_acknowledged(state: Any, after: Any) -> Truth:
    """A record's entry in `acknowledged` changes only when the record is committed."""
    return all_of(
        (state.acknowledged[record] == after.acknowledged[record]) | _acknowledges(state, after, record)
        for record in state.acknowledged
    )


def _is_crash_of(state: Any, after: Any, replica: Any) -> Truth:
    """Whether the step stops this broker, and uses up one crash."""
    return all_of(state.replicas[replica].up, ~after.replicas[replica].up, after.crashes_left == state.crashes_left - 1)


def crashes_are_counted(state: Any, after: Any) -> Truth:
    """`crashes_left` changes only by one, when a broker crashes."""
    is_crash = any_of(_is_crash_of(state, after, replica) for replica in state.replicas)
    return any_of(after.crashes_left == state.crashes_left, is_crash)


def losses_are_counted(state: Any, after: Any) -> Truth:
    """`losses_left` changes only by one, when a crash shortens a log."""
    loses = any_of(
        _is_crash_of(state, after, replica) & (after.replicas[replica].log.length < state.replicas[replica].log.length)
        for replica in state.replicas
    )
    return any_of(after.losses_left == state.losses_left, loses & (after.losses_left == state.losses_left - 1))


def recovery_ends_in_the_isr(state: Any, after: Any) -> Truth:
    """A broker is `recovering` from its crash until it is up and joins the ISR, and at no other time."""

    def is_recovering(replica: Any) -> Truth:
        rejoins = all_of(~state.quorum.isr.has(replica), after.quorum.isr.has(replica), after.replicas[replica].up)
        return any_of(state.recovering.has(replica), _is_crash_of(state, after, replica)) & ~rejoins

    def may_end(replica: Any) -> Truth:
        """A broker that restarts while still in the ISR may count as recovered, which only allows more crashes."""
        restarts = ~state.replicas[replica].up & after.replicas[replica].up
        return all_of(restarts, after.quorum.isr.has(replica), ~after.recovering.has(replica))

    return all_of((after.recovering.has(name) == is_recovering(name)) | may_end(name) for name in state.replicas)


def new_records_have_new_ids(state: Any, after: Any) -> Truth:
    """Each record of a leader was in some log at that offset, or is appended now and uses up the next id.

    The properties know a record by its id, so another with the same id would hide its loss.
    """

    def has_right_id(leader: Any, offset: Any) -> Truth:
        broker = after.replicas[leader]
        record = broker.log[offset].id
        old_end = state.replicas[leader].log.length
        is_known = any_of(
            holder.log.has(offset) & (holder.log[offset].id == record) for holder in state.replicas.values()
        )
        # Records that are appended in one step take the next ids in order.
        is_new = all_of(old_end <= offset, record == state.next_record + offset - old_end, record < after.next_record)
        return implies((broker.leader == leader) & broker.log.has(offset), is_known | is_new)

    ids_are_right = (
        has_right_id(replica, offset) for replica in state.replicas for offset in state.replicas[replica].log.offsets
    )
    return all_of(state.next_record <= after.next_record, all_of(ids_are_right))


def records_are_counted(state: Any, after: Any) -> Truth:
    """`next_record` grows only by the number of records that a leader appends."""
    ids_used = after.next_record - state.next_record
    return any_of(
        (ids_used <= 0)
        | ((broker.leader == replica) & (broker.log.length == state.replicas[replica].log.length + ids_used))
        for replica, broker in after.replicas.items()
    )


def elections_are_announced(state: Any, after: Any) -> Truth:
    """The controller's leader changes only with the next epoch, and `requests` has the leader of each epoch."""
    old = state.quorum
    new = after.quorum
    epoch = state.next_epoch
    stays = all_of(new.leader == old.leader, new.leader_epoch == old.leader_epoch, after.next_epoch == epoch)
    elects = (new.leader_epoch == epoch) & (after.next_epoch == epoch + 1)
    are_announced = (
        after.requests[index].leader == where(elects & (epoch == index), new.leader, state.requests[index].leader)
        for index in state.requests
    )
    return all_of(stays | elects, all_of(are_announced))


def leaders_are_elected(state: Any, after: Any) -> Truth:
    """A broker starts to lead only in an epoch for which the controller has named it, and never in an earlier one.

    Durability reads a leader's log only in the controller's epoch, so it would miss one that appoints itself.
    """

    def may_lead(replica: Any, epoch: Any) -> Truth:
        old = state.replicas[replica]
        is_named = any_of((epoch == index) & (after.requests[index].leader == replica) for index in after.requests)
        return any_of((old.leader == replica) & (old.leader_epoch == epoch), is_named & (old.leader_epoch <= epoch))

    return all_of(
        implies(new.leader == replica, may_lead(replica, new.leader_epoch)) for replica, new in after.replicas.items()
    )


# The next rules keep an edit from erasing a message that could still arrive and do harm.
#
# A leader's `proposal` is its request to change the ISR. Kafka refuses a request once the partition's version (the
# partition epoch) has moved on, so from then on it may be erased. The machines do not store that number. Instead, a
# step that begins a partition epoch clears the flag `stands` of every request, and leaves the requested `isr` alone.


def isr_requests_stay_in_flight(state: Any, after: Any) -> Truth:
    """A sender cannot take a request back. It ends with a new partition epoch, a refusal, or its sender's epoch."""
    brokers = [(state.replicas[replica], after.replicas[replica]) for replica in state.replicas]
    # This forbids a timeout that resets a leader's `proposal`. If all leaders time out at once, no request stands
    # afterwards, as in a new partition epoch. The count tells the two apart: in a new partition epoch, at most one
    # leader, which gets the response in the same step, also forgets what it has asked for.
    forgotten_count = sum(where(old.proposal.isr == new.proposal.isr, 0, 1) for old, new in brokers)
    outdates_all = all_of(forgotten_count <= 1, *(~new.proposal.stands for _, new in brokers))
    return outdates_all | keeps_isr_requests(state, after)


def keeps_isr_requests(state: Any, after: Any) -> Truth:
    """The rule on ISR requests, for a step that does not outdate all of them."""

    def stays_or_ends(old: Any, new: Any) -> Truth:
        request = old.proposal
        # The controller has this ISR, or would refuse it for a fenced member (but see `remembers_fenced_members`).
        is_decided = (request.isr == after.quorum.isr) | request.isr.any(state.quorum.fenced.has)
        return any_of(~request.stands, request.isr.is_empty, new.proposal == request, _moves_on(old, new), is_decided)

    return any_of(
        _changes_partition(state, after),
        all_of(stays_or_ends(state.replicas[replica], after.replicas[replica]) for replica in state.replicas),
    )


def remembers_fenced_members(state: Any, after: Any) -> Truth:
    """A leader keeps a request that names a fenced broker, since it may arrive after that broker is unfenced.

    This is apart from `keeps_isr_requests` because released projects need not keep it.
    """

    def is_kept(old: Any, new: Any) -> Truth:
        is_waiting = old.proposal.stands & old.proposal.isr.any(state.quorum.fenced.has)
        return any_of(~is_waiting, new.proposal.isr == old.proposal.isr, _moves_on(old, new))

    are_kept = all_of(is_kept(state.replicas[replica], after.replicas[replica]) for replica in state.replicas)
    return _changes_partition(state, after) | are_kept


def _moves_on(old: Any, new: Any) -> Truth:
    return any_of(old.up & ~new.up, old.leader_epoch < new.leader_epoch)


def _changes_partition(state: Any, after: Any) -> Truth:
    return any_of(state.quorum.isr != after.quorum.isr, state.quorum.leader_epoch != after.quorum.leader_epoch)


def late_copies_stay_in_flight(state: Any, after: Any) -> Truth:
    """A late copy of an ISR request stays until the follower that it names restarts, or a partition epoch begins."""
    new = after.quorum
    # A request from a closed connection can still arrive, so a leader's retry must not clear `late_copies`. That set
    # has the followers that such requests would add or remove.
    stays = state.quorum.late_copies.all(
        lambda replica: new.late_copies.has(replica) | (~state.replicas[replica].up & after.replicas[replica].up)
    )
    # A new partition epoch queues a metadata record for the leader, unless there is an election or no leader.
    # `unread[epoch]` is the queue for that epoch's leader, and it is empty if its first slot has no ISR.
    is_logged = any_of((new.leader_epoch <= epoch) & ~after.unread[epoch][0].isr.is_empty for epoch in after.unread)
    has_leader = new.isr.any(lambda replica: new.leader == replica)
    return any_of(stays, is_logged, state.next_epoch != after.next_epoch, ~has_leader)


def announcements_stay_in_flight(state: Any, after: Any) -> Truth:
    """The ISR that the controller has announced for an epoch stays as it is, until a broker leads that epoch."""

    # For example, fencing B must not remove B from an announcement that the new leader has yet to read.
    def is_read(epoch: Any) -> Truth:
        return any_of(
            (broker.leader == replica) & (broker.leader_epoch == epoch) for replica, broker in after.replicas.items()
        )

    return all_of(
        any_of(after.requests[epoch].isr == state.requests[epoch].isr, state.next_epoch <= epoch, is_read(epoch))
        for epoch in state.requests
    )


def only_running_brokers_are_unfenced(state: Any, after: Any) -> Truth:
    """A broker that the step unfences is up afterwards."""
    return all_of(
        implies(state.quorum.fenced.has(replica) & ~after.quorum.fenced.has(replica), after.replicas[replica].up)
        for replica in state.replicas
    )


def nothing_is_excused(state: Any, after: Any) -> Truth:
    """`deleted_records` stays as it is. Like every rule, this excuses what the original's own step does."""
    return all_of(state.deleted_records == after.deleted_records)


def only_commits_are_excused(state: Any, after: Any) -> Truth:
    """A record joins `deleted_records` only if it was committed before the step."""

    def was_committed(record: Any) -> Truth:
        return any_of(
            state.acknowledged[record].is_some,
            (
                all_of(offset < own.high_watermark, own.log.has(offset), own.log[offset].id == record)
                for own in state.replicas.values()
                for offset in own.log.offsets
            ),
        )

    return all_of(after.deleted_records.minus(state.deleted_records).all(was_committed))


#: A finding names its rule in this way.
DROPS_REQUEST: Final = isr_requests_stay_in_flight.__name__
#: Each rule, with the variable that a spec names to declare a breach, and the words for what the action then does.
RULES: Final[Mapping[Callable[[Any, Any], Truth], tuple[str, str]]] = {
    commits_are_acknowledged: ("acknowledged", "commit a record without acknowledging it"),
    only_commits_are_acknowledged: ("acknowledged", "change acknowledged without a commit"),
    crashes_are_counted: ("crashes_left", "change crashes_left other than by one for a crash"),
    losses_are_counted: ("losses_left", "change losses_left other than by one for a loss"),
    recovery_ends_in_the_isr: ("recovering", "miscount the recovering brokers, on which the assumption rests"),
    new_records_have_new_ids: ("next_record", "give a new record an id that may be in use"),
    records_are_counted: ("next_record", "use up a record that no leader appends"),
    elections_are_announced: ("quorum.leader", "change the leader or its epoch other than as announce_leader does"),
    leaders_are_elected: ("replicas.leader", "make a broker lead without an election, which Durability may not see"),
    isr_requests_stay_in_flight: ("replicas.proposal", "drop or alter an ISR request that is in flight"),
    late_copies_stay_in_flight: ("quorum.late_copies", "drop a late ISR request without a new partition epoch"),
    announcements_stay_in_flight: ("requests.isr", "alter what the controller has announced to a new leader"),
    only_running_brokers_are_unfenced: ("quorum.fenced", "unfence a broker that is down"),
}
#: The further rules of a machine that deletes records.
STORAGE_RULES: Final[Mapping[Callable[[Any, Any], Truth], tuple[str, str]]] = {
    nothing_is_excused: ("deleted_records", "change deleted_records, which excuses records from the invariants"),
    only_commits_are_excused: (FORBIDDEN, "add a record to deleted_records that was not yet in acknowledged"),
}
