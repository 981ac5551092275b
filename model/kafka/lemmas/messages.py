"""Lemmas for a design in which a change of the ISR travels in separate, delayed messages.

To read them, follow leader A as it drops C from the ISR {A, B, C}:

    1. A asks for {A, B}, its `proposal`. The request is valid (`stands`) while its epochs are current.
    2. The controller, `state.quorum`, accepts. A's `isr_response` goes from "pending" to "accepted".
    3. The controller also logs a metadata record with {A, B}, which A has yet to read.

A's `unread` records, which are the `records_of` its epoch, are kept oldest first in slots. An unused slot has an empty
ISR. Until A has read them all, it `is_true_leader` but not `is_current`, and can make no valid request.

If A's connection breaks after step 1, the request may still arrive. `quorum.late_copies` then has C, the follower that
it would change.
"""

from __future__ import annotations

from itertools import pairwise

from tidegauge.model.kafka.conditions import is_current, is_true_leader, presumes_leadership, records_of, unread
from tidegauge.model.kafka.layout import layout
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import Epoch, Replica, State
from tidegauge.model.language import SetValue, Truth, all_of, any_of, implies, lemma


def is_within(part: SetValue, superset: SetValue) -> Truth:
    return part.minus(superset).is_empty


@lemma
def unread_isrs_shrink(state: State) -> Truth:
    """Each unread record of an epoch has its leader in the ISR, and a smaller ISR than the record before it."""

    # Only a leader's request adds a member, and it is valid only if nothing is unread. So the oldest record may have a
    # larger ISR than the leader's, but each later record comes from a removal.
    def shrinks(epoch: Epoch) -> Truth:
        isrs = [record.isr for record in records_of(state, epoch)]
        return all_of(
            *(isr.is_empty | isr.has(state.requests[epoch].leader) for isr in isrs),
            *(later.is_empty | is_within(later, earlier) & (later != earlier) for earlier, later in pairwise(isrs)),
        )

    # The lemma also says that some epoch has begun, which is always so under KRaft.
    return state.quorum.leader_epoch.is_some & all_of(shrinks(epoch) for epoch in state.requests)


@lemma
def last_record_has_the_isr(state: State) -> Truth:
    """The last unread record of the current epoch has the controller's ISR. With none, the leader has that ISR."""
    quorum = state.quorum
    isrs = [record.isr for record in records_of(state, quorum.leader_epoch)]
    has_read_all = isrs[0].is_empty
    return all_of(
        *(isr.is_empty | is_within(quorum.isr, isr) for isr in isrs),
        has_read_all | any_of(isr == quorum.isr for isr in isrs),
        *(
            implies(has_read_all & is_true_leader(state, leader), state.replicas[leader].isr == quorum.isr)
            for leader in state.replicas
        ),
    )


@lemma
def valid_requests_are_current(state: State, *, rules: Rules | None = None) -> Truth:
    """While a request or a late copy is valid, there is no unread record. The request changes the ISR, and keeps its
    leader."""
    quorum = state.quorum
    has_read_all = records_of(state, quorum.leader_epoch)[0].isr.is_empty

    def is_current_change(leader: Replica) -> Truth:
        asked = state.replicas[leader].proposal.isr
        is_valid = is_current(state, leader)
        if rules and rules._is_weakened:  # its sender may have resigned since
            sender = state.replicas[leader]
            is_in_office = all_of(quorum.leader == leader, sender.up, sender.leader_epoch == quorum.leader_epoch)
            is_valid = all_of(is_in_office, sender.isr == quorum.isr, has_read_all)
        return is_valid & asked.has(leader) & (asked != quorum.isr)

    return all_of(
        quorum.late_copies.is_empty | (has_read_all & quorum.leader.is_some & ~quorum.late_copies.has(quorum.leader)),
        *(implies(state.replicas[leader].proposal.stands, is_current_change(leader)) for leader in state.replicas),
    )


@lemma
def responses_answer_requests(state: State, *, rules: Rules | None = None) -> Truth:
    """A response is for a leader's pending request. If that was accepted, its record is the oldest unread one."""

    def is_awaited(leader: Replica) -> Truth:
        broker = state.replicas[leader]
        has_led = presumes_leadership(state, leader)
        if rules and rules._is_weakened:  # it may have resigned since
            has_led = broker.up & any_of(
                (broker.leader_epoch == epoch) & (state.requests[epoch].leader == leader) for epoch in state.requests
            )
        has_record = ~broker.proposal.stands & (unread(state, leader)[0].isr == broker.proposal.isr)
        # With "drops-request", `known_record` marks a change that the leader has from a response but has yet to read in
        # the metadata log.
        return all_of(
            implies(broker.isr_response != "pending", has_led & ~broker.proposal.isr.is_empty),
            implies(broker.isr_response == "accepted", has_record),
            implies(broker.known_record, presumes_leadership(state, leader)) if layout.drops_known_requests else True,
        )

    return all_of(is_awaited(leader) for leader in state.replicas)


@lemma
def unstarted_epochs_only_shrink(state: State, *, rules: Rules) -> Truth:
    """Until its leader starts an epoch, only the controller changes the ISR, and there is no request."""
    quorum = state.quorum

    def only_shrinks(epoch: Epoch) -> Truth:
        # `first` is the ISR with which the epoch was announced.
        first = state.requests[epoch].isr
        oldest = records_of(state, epoch)[0].isr
        is_unchanged = implies(oldest.is_empty, first == quorum.isr) & quorum.late_copies.is_empty
        return is_within(oldest, first) & implies(quorum.leader_epoch == epoch, is_unchanged)

    # A broker `may_start` an epoch for which it was elected, until it learns of that.
    return all_of(
        implies(broker.may_start(epoch), only_shrinks(epoch))
        for replica, broker in each_broker(state, rules)
        for epoch in state.requests
    )


@lemma
def leaders_expect_every_member(state: State, *, rules: Rules) -> Truth:
    """A leader's high watermark waits for every replica that the controller has added to the ISR, or may still add
    because an AlterPartition request is in flight."""

    def expects(leader: Replica, awaited: SetValue) -> Truth:
        own = state.replicas[leader]
        return all_of(
            is_within(unread(state, leader)[0].isr, awaited),
            implies(own.proposal.stands, is_within(own.proposal.isr, awaited)),
            implies(is_true_leader(state, leader), is_within(state.quorum.late_copies, awaited)),
        )

    # `awaited` is the leader's ISR, and whom it has asked to add unless a refusal is on its way.
    return all_of(
        implies(broker.leads, expects(replica, broker.awaited)) for replica, broker in each_broker(state, rules)
    )
