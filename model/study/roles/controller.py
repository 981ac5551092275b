"""Kafka's controller: it stores the in-sync replicas (ISR), fences brokers whose heartbeats stop, and elects leaders.

Suppose that A leads with ISR {A, B}, min ISR is 2, and A's session expires. Under KRaft the single step
`fence_leader_and_elect(A, B)` fences A, shrinks the ISR to {B}, and begins a leader epoch with B as leader. If the spec
has eligible leader replicas (ELR), A becomes one. Each other outcome, such as that nobody can succeed A, has an action
of its own. The actions share `store_isr`, `elect` and `enter_epoch`. ZooKeeper's are at the end.

`state.quorum` is the controller's state, and `state.requests[epoch]` is what it tells brokers about a leader epoch.
`require` says when a step is possible, and `where(c, a, b)` is `a if c else b` for a condition on the state.

Kafka numbers all changes with a partition epoch, and refuses a leader's ISR request (AlterPartition) that names an old
number. The model stores only the results of such comparisons. With `isr_messages=separate`, where retries, responses
and metadata records are separate steps, these are:

    proposal.stands      a leader's pending request names the current partition epoch
    quorum.late_copies   the followers that delayed requests, which name it too, would add or remove
    state.unread         the metadata records that a leader has yet to apply; without any, it is up to date

Where the spec has an ELR (`has_eligible_replicas`), the ISR may become empty. If the ELR does too, the controller can
fall back on the last known leader. Two flags differ from that one only for users' code: `has_elr` is also true if an
extension has added the variable, and `keeps_elr` is false if the user's rule elects only from the ISR.

With `has_elr_switch`, an operator can set `quorum.elr_off`. Then nobody joins the ELR, the ISR keeps its last member,
and the last known leader is neither set nor cleared. But the ELR's old members can still be elected.

Source: ReplicationControlManager and PartitionChangeBuilder, Kafka 3.9 to 4.x; TopicDelta.localChanges (4.3.1, read);
KIP-631, KIP-841, KIP-966. For ZooKeeper, `ControllerShrinkIsr` and `ControllerElectLeader` in KafkaReplication.tla.
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import zip_longest
from typing import Any, Final, TypeAlias

from tidegauge.model.kafka.conditions import is_active, is_down, is_enough, leader_is_down, records_of
from tidegauge.model.kafka.display import controller as text
from tidegauge.model.kafka.epoch_cache import UNDEFINED
from tidegauge.model.kafka.state import LogRecord, Replica, State
from tidegauge.model.language import (
    SequenceValue,
    SetValue,
    Truth,
    action,
    all_of,
    any_of,
    copy_of,
    none,
    record,
    require,
    where,
)
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.values.sizeless import in_turn
from tidegauge.model.study.display.variants import (
    describe_controller_elects,
    describe_controller_elects_eligible,
    describe_controller_elects_unclean,
    describe_controller_shrinks_isr,
    describe_elect_by_hand,
    draw_controller_elects_eligible,
    draw_controller_elects_unclean,
    draw_controller_shrinks_isr,
)
from tidegauge.model.study.extension.context import bounds, chosen, features, rule, rules
from tidegauge.model.study.extension.handlers import announce, event, hook
from tidegauge.model.study.roles import assumption
from tidegauge.model.study.roles.assumption import keeps_stale_elr

#: A replica, or none.
Successor: TypeAlias = Replica

# Brokers. `features` has the spec's choice of Kafka's behaviours, and users can replace a function marked `@rule`.


@rule("brokers.works")
def is_up(state: State, replica: Replica) -> Truth | bool:
    return state.replicas[replica].up if features.crash != "none" else True


def nobody_leads(state: State, replica: Replica) -> Truth:
    return state.quorum.leader == none


# The partition


# Set the ISR, update the ELR to match, and invalidate pending ISR requests. Elections also call this with the ISR
# unchanged, for those other effects. `chosen.min_insync` is the spec's min ISR.
@rule("membership.store")
def store_isr(state: State, isr: SetValue) -> None:
    quorum = state.quorum
    before = copy_of(state.quorum.isr)
    if features.keeps_elr:
        # KIP-966: below min ISR the high watermark is frozen, so a replica that leaves has every committed record.
        kept = quorum.eligible.union(before.minus(isr)).minus(isr)
        if features.has_elr_switch:
            is_full = is_enough(state, isr, chosen.min_insync)
            # Reaching min ISR empties the ELR. But if min ISR fell while the ELR was off, the ELR lasts until the ISR
            # really changes.
            is_emptied = is_full & (isr != before) if keeps_stale_elr() else is_full
            # While the ELR is off, nobody joins it, and the last member stays in the ISR.
            quorum.eligible = where(quorum.elr_off, quorum.eligible.minus(isr), where(is_emptied, set(), kept))
            quorum.isr = where(quorum.elr_off, where(isr.is_empty, before, isr), isr)
        else:
            quorum.eligible = where(is_enough(state, isr, chosen.min_insync), set(), kept)
            quorum.isr = isr
    elif features.controller == "kraft":
        quorum.isr = where(isr.is_empty, before, isr)  # the last member stays
    else:
        quorum.isr = isr  # under ZooKeeper
    if features.isr_messages == "separate":
        new_partition_epoch(state, when=quorum.isr != before)
    elif features.isr_change == "in-flight":
        for leader in in_turn(state.replicas):  # KIP-497: their partition epoch is now stale
            state.replicas[leader].proposal.stands = False


def enter_epoch(state: State, leader: Any, isr: Any) -> None:
    """A leader epoch begins. A broker that reads of it gets this leader and ISR."""
    quorum = state.quorum
    epoch = state.next_epoch
    require(epoch < bounds.epochs)
    state.requests[epoch] = record(leader=leader, isr=isr)
    state.quorum.leader_epoch = epoch
    state.quorum.leader = leader
    state.next_epoch = epoch + 1
    if features.isr_messages == "separate":
        _outdate_requests(state)
    # If an operator can change min ISR, begin to track its lowest value since the start of this epoch.
    if features.min_insync_change == "any":
        state.first_min_insync[epoch] = state.quorum.min_insync
    if features.has_elr_switch:
        # Forget the last known leader once an epoch begins with a leader and with the ELR switched on.
        quorum.last_leader = where(quorum.elr_off | quorum.leader.is_none, quorum.last_leader, none)


# One slot for each replica is enough for any number of unread records. Within a leader epoch, only a request of an
# up-to-date leader adds to the ISR, so each further record has a smaller ISR or the same. Repetitions are merged, which
# lets a leader be up to date sooner than Kafka's.
def new_partition_epoch(state: State, when: Truth | bool = True) -> None:
    """Earlier requests become invalid. Unless the leader has lost its place, it gets a record with the current ISR."""
    _outdate_requests(state, when)
    quorum = state.quorum
    slots = records_of(state, quorum.leader_epoch)
    # Put the record in the first free slot, or merge it with the newest record if that has the same ISR. `is_due` stays
    # true until the record has found its slot.
    is_due = when & quorum.isr.has(quorum.leader)
    for slot, later in zip_longest(slots, slots[1:]):
        if features.min_insync_change == "any":
            slot.min_insync = where(is_due & slot.isr.is_empty, quorum.min_insync, slot.min_insync)
        # Only a custom action can find every slot taken. Its record replaces the last, as if both came in one batch.
        is_here = (
            is_due if later is None else is_due & (slot.isr.is_empty | (slot.isr == quorum.isr) & later.isr.is_empty)
        )
        slot.isr = where(is_here, quorum.isr, slot.isr)
        is_due = is_due & ~is_here


def _outdate_requests(state: State, when: Truth | bool = True) -> None:
    """Every copy of an earlier AlterPartition request will be refused."""
    state.quorum.late_copies = where(when, set(), state.quorum.late_copies)
    for leader in in_turn(state.replicas):
        proposal = state.replicas[leader].proposal
        proposal.stands = where(when, False, proposal.stands)


# Fencing. A `fair` action must eventually run if it stays enabled, but only in states where `fair_where` holds.


@action(describe=text.describe_fence, draws=text.draw_fence, fair="weak", fair_where=is_down)
def fence(state: State, replica: Replica) -> None:
    """The session of a follower expires, whether the broker is down or only slow."""
    require(state.quorum.leader != replica)
    _fence(state, replica)


@action(describe=text.describe_fence, draws=text.draw_fence, fair="weak", fair_where=is_down)
def fence_outsider(state: State, replica: Replica) -> None:
    """As `fence`, for a broker outside the ISR."""
    require(~state.quorum.isr.has(replica))
    fence(state, replica)


@action(describe=text.describe_fence, draws=text.draw_fence, fair="weak", fair_where=is_down)
def fence_member(state: State, replica: Replica) -> None:
    """Before metadata version 3.6 the same leader begins a new epoch whenever the ISR shrinks (KAFKA-15021)."""
    require(state.quorum.isr.has(replica))
    fence(state, replica)
    enter_epoch(state, state.quorum.leader, state.quorum.isr)


@action(describe=text.describe_fence, draws=text.draw_fence, fair="weak", fair_where=is_down)
def fence_leader(state: State, replica: Replica) -> None:
    """The leader's session expires, and no replica can succeed it."""
    require(state.quorum.leader == replica)
    _fence(state, replica)
    leave_leaderless(state, replica)


@action(describe=text.describe_fence, draws=text.draw_fence, fair="weak", fair_where=leader_is_down)
def fence_leader_and_elect(state: State, replica: Replica, successor: Replica) -> None:
    """The leader's session expires, and the same change elects its successor."""
    require(replica != successor)
    require(state.quorum.leader == replica)
    _fence(state, replica)
    elect(state, successor)


def _fence(state: State, replica: Replica) -> None:
    require(~state.quorum.fenced.has(replica))
    state.quorum.fenced.add(replica)
    store_isr(state, state.quorum.isr.without(replica))


@action(describe=text.describe_unfence, draws=text.draw_unfence, fair="weak")
def unfence(state: State, replica: Replica) -> None:
    """A fenced broker's heartbeats resume."""
    _unfence(state, replica)
    # If an election is now possible, an action that also elects must take this step instead.
    require((state.quorum.leader != none) | ~has_successor(state))


@action(describe=text.describe_unfence, draws=text.draw_unfence, fair="weak")
def unfence_and_elect(state: State, replica: Replica) -> None:
    """A broker is unfenced, and becomes leader of the leaderless partition."""
    require(state.quorum.leader == none)
    _unfence(state, replica)
    store_isr(state, state.quorum.isr)
    elect(state, replica)


@action(describe=text.describe_unfence, draws=text.draw_unfence, fair="weak")
def unfence_and_elect_another(state: State, replica: Replica, successor: Replica) -> None:
    """A broker is unfenced, which lets the controller elect another one, such as that with the longest log."""
    require(replica != successor)
    require(state.quorum.leader == none)
    _unfence(state, replica)
    # `follows` says whether a replica may be elected. If this one may, `unfence_and_elect` takes the step.
    require(~rules.succession.follows(state, replica))
    store_isr(state, state.quorum.isr)
    elect(state, successor)


def _unfence(state: State, replica: Replica) -> None:
    require(state.quorum.fenced.has(replica))
    require(is_up(state, replica))
    state.quorum.fenced.remove(replica)


# Elections. `hook` and `announce` run the handlers that extensions have attached to an `@event`.


@action(describe=text.describe_elect_preferred, draws=text.draw_controller_elects)
def elect_preferred(state: State, replica: Replica) -> None:
    """A preferred leader election moves the leadership within the ISR."""
    require(state.quorum.leader != none)
    require(state.quorum.leader != replica)
    require(state.quorum.isr.has(replica))
    store_isr(state, state.quorum.isr)
    elect(state, replica)


@action(describe=describe_controller_elects, draws=text.draw_controller_elects, fair="weak")
def elect_when_possible(state: State, replica: Replica) -> None:
    """The partition has no leader, and the election rule has come to allow this replica."""
    require(state.quorum.leader == none)
    store_isr(state, state.quorum.isr)
    elect(state, replica)


@action(describe=describe_elect_by_hand, draws=draw_controller_elects_unclean)
def elect_by_hand(state: State, replica: Replica) -> None:
    """No replica can be elected, and an operator runs `kafka-leader-election --election-type UNCLEAN`. Starting only
    one broker decides which is elected."""
    require(state.quorum.leader == none)
    require(is_active(state, replica))
    require(~has_successor(state))
    alone = state.quorum.isr.just(replica)
    # Clear the ISR first, or `store_isr` would move its former members into the ELR.
    state.quorum.isr = set()
    if features.has_elr:
        state.quorum.eligible = set()
    store_isr(state, alone)
    enter_epoch(state, replica, state.quorum.isr)
    finish_election(state, replica)
    # This election breaks an assumption of the safety proof. A model that tracks those assumptions notes or forbids it.
    assumption.break_clause(state, "elr")


def elect(state: State, successor: Replica) -> None:
    """A leader from outside the ISR is alone in it."""
    quorum = state.quorum
    require(rules.succession.follows(state, successor))
    require(is_first_candidate(state, successor))
    quorum.isr = where(quorum.isr.has(successor), quorum.isr, quorum.isr.just(successor))
    enter_epoch(state, successor, quorum.isr)
    finish_election(state, successor)


# The new leader leaves the ELR, and the last known leader is forgotten. With an ELR switch, `enter_epoch` does the
# latter.
@event("elect")
def finish_election(state: State, successor: Replica) -> None:
    if features.has_eligible_replicas and features.controller == "kraft":
        state.quorum.eligible.remove(successor)
    if features.has_last_leader and not features.has_elr_switch:
        state.quorum.last_leader = none
    hook("elect", state, successor)


def leave_leaderless(state: State, last_leader: Replica) -> None:
    require(~has_successor(state))
    enter_epoch(state, none, state.quorum.isr)
    note_last_leader(state, last_leader)


@event("leaderless")
def note_last_leader(state: State, replica: Replica) -> None:
    quorum = state.quorum
    if features.has_elr_switch:
        # Record nothing while the ELR is off, and do not overwrite a leader that is left from before it was off.
        quorum.last_leader = where(quorum.elr_off | quorum.last_leader.is_some, quorum.last_leader, replica)
    elif features.has_last_leader:
        state.quorum.last_leader = replica
    hook("leaderless", state, replica)


def hand_over(state: State, successor: Successor) -> None:
    """Begin a leader epoch under `successor`, after a reassignment or a failed log directory has changed the ISR.

    The successor must be the present leader, unless that has left the ISR or may be without its log directory.
    """
    quorum = state.quorum
    leader = state.quorum.leader
    # Who leads depends on the state, so both conditions try each replica's name. `must_stay` says that the leader is
    # still fit to lead, and `stays` that it is in the ISR and is the given successor.
    must_stay = any_of(
        (leader == name) & quorum.isr.has(name) & ~_may_be_offline(state, name) for name in state.replicas
    )
    stays = (leader == successor) & any_of((successor == name) & quorum.isr.has(name) for name in state.replicas)
    require(stays | ~must_stay)
    if successor == none:
        require(~has_successor(state))
        enter_epoch(state, none, quorum.isr)
        with only_if(leader.is_some):
            note_last_leader(state, leader)
        return
    with only_if(~stays):
        # The type of `successor` includes none. Pass the same broker as a value of the type `Replica`.
        elect(state, next(name for name in state.replicas if name == successor))
    with only_if(stays):
        enter_epoch(state, successor, quorum.isr)


# Whether the controller has to elect somebody. A candidate whose log directory has failed does not force an election.
def has_successor(state: State) -> Truth:
    if features.offline_replicas == "unfenced":
        return any_of(rules.succession.follows(state, name) & ~_may_be_offline(state, name) for name in state.replicas)
    return ~all_of(~rules.succession.follows(state, name) for name in state.replicas)


def _may_be_offline(state: State, replica: Replica) -> Truth:
    """Once a broker's log directory has failed, the controller may pass over it in any election."""
    return state.quorum.lost_directories.has(replica) if features.offline_replicas == "unfenced" else any_of()


@rule("succession.is_first")
def is_first_candidate(state: State, successor: Replica) -> Truth | bool:
    """Kafka takes the first in the assignment. By default any may be first, which covers every assignment."""
    if features.election_order == "assignment":
        replicas = list(state.replicas)
        return all_of(~rules.succession.follows(state, rival) for rival in replicas[: replicas.index(successor)])
    return True


# Who may be elected: `rules.succession.follows` (PartitionChangeBuilder.electLeader)


def from_last_known(state: State, replica: Replica) -> Truth:
    """Since Kafka 4.0: with the ISR and ELR empty, the last known leader, whatever it has lost."""
    is_last = _nobody_is_eligible(state) & (state.quorum.last_leader == replica)
    if features.has_elr_switch:
        # While the ELR is off, a failed last member stays in the ISR. The election ignores it, and tries the old ELR.
        is_left = state.quorum.eligible.has(replica) & ~state.quorum.isr.any(lambda member: is_active(state, member))
        is_last = where(state.quorum.elr_off, is_left, is_last)
    return from_eligible(state, replica) | (is_active(state, replica) & is_last)


def from_eligible(state: State, replica: Replica) -> Truth:
    """KIP-966: once the ISR is empty, an eligible leader replica."""
    quorum = state.quorum
    return is_active(state, replica) & (quorum.isr.has(replica) | (quorum.isr.is_empty & quorum.eligible.has(replica)))


def from_isr(state: State, replica: Replica) -> Truth:
    """Without eligible leader replicas the last member stays in the ISR, and no other replica may lead."""
    return is_active(state, replica) & state.quorum.isr.has(replica)


def from_anywhere(state: State, replica: Replica) -> Truth:
    """unclean.leader.election.enable: any active broker, if no ISR member is active."""
    isr = state.quorum.isr
    return is_active(state, replica) & (isr.has(replica) | ~isr.any(lambda member: is_active(state, member)))


def from_longest_log(state: State, replica: Replica) -> Truth:
    """KIP-966, not in Kafka yet (unclean.recovery.strategy=Proactive): once no replica is eligible, the controller
    asks each active broker for the end of its log, and the longest one leads."""
    return from_eligible(state, replica) | (_nobody_is_eligible(state) & _has_longest_log(state, replica))


def from_longest_log_of_all(state: State, replica: Replica) -> Truth:
    """KIP-966, not in Kafka yet (Balanced): as before, but the controller waits until all that are assigned have
    answered. The proposal waits for the last known eligible replicas, which may be fewer."""
    everybody = all_of(
        any_of(state.quorum.removed.has(name) if features.has_removals else False, _answers(state, name))
        for name in state.replicas
    )
    is_longest = _nobody_is_eligible(state) & everybody & _has_longest_log(state, replica)
    return from_eligible(state, replica) | is_longest


# The rule for each value of the feature `election`.
FOLLOWS: Final[dict[str, Callable[[State, Replica], Truth]]] = {
    "clean": from_isr,
    "unclean": from_anywhere,
    "eligible": from_eligible,
    "last-known": from_last_known,
    "longest-log": from_longest_log,
    "longest-log-of-all": from_longest_log_of_all,
}


def _nobody_is_eligible(state: State) -> Truth:
    return state.quorum.isr.is_empty & state.quorum.eligible.is_empty


# Whether the broker replies when the controller asks for the end of its log.
def _answers(state: State, replica: Replica) -> Truth:
    return is_active(state, replica) & is_up(state, replica)


def _has_longest_log(state: State, replica: Replica) -> Truth:
    """By the epoch of the last record, then by length, among those that answer."""
    own = state.replicas[replica].log
    return _answers(state, replica) & all_of(
        ~_answers(state, other) | ~_is_longer(state.replicas[other].log, own) for other in state.replicas
    )


def _is_longer(log: SequenceValue[LogRecord], than: SequenceValue[LogRecord]) -> Truth:
    epoch, other_epoch = (where(records.is_empty, UNDEFINED, records.last.epoch) for records in (log, than))
    longer: Truth = (epoch > other_epoch) | ((epoch == other_epoch) & (log.length > than.length))
    return longer


# Under ZooKeeper, each decision takes the next leader epoch


@action(
    describe=describe_controller_shrinks_isr,
    draws=draw_controller_shrinks_isr,
    fair="weak",
    fair_where=is_down,
)
def controller_shrinks_isr(state: State, replica: Replica) -> None:
    """The controller considers a replica failed. The last ISR member stays in the ISR, but loses leadership."""
    quorum = state.quorum
    leads = quorum.leader == replica
    require(leads | quorum.isr.has(replica))
    others = quorum.isr.without(replica)
    # `last_stays` is false with an ELR, where the ISR may become empty.
    stays = leads & quorum.isr.is_just(replica) & rules.membership.last_stays
    decide(state, where(leads, none, quorum.leader), where(stays, quorum.isr, others))
    announce("leaderless", state, replica, when=leads)


@action(describe=describe_controller_elects, draws=text.draw_controller_elects, fair="weak", fair_where=nobody_leads)
def elect_from_isr(state: State, replica: Replica) -> None:
    """A clean election of any ISR member other than the current leader."""
    require(state.quorum.isr.has(replica))
    require(state.quorum.leader != replica)
    _appoint(state, replica, state.quorum.isr)


@action(describe=describe_controller_elects_unclean, draws=draw_controller_elects_unclean, fair="weak")
def elect_any(state: State, replica: Replica) -> None:
    """An unclean election: with no ISR member up, any live replica becomes leader and the only ISR member."""
    require(state.quorum.leader == none)
    require(~state.quorum.isr.any(lambda member: is_up(state, member)))
    _appoint(state, replica, state.quorum.isr.just(replica))


@action(describe=describe_controller_elects_eligible, draws=draw_controller_elects_eligible, fair="weak")
def elect_eligible(state: State, replica: Replica) -> None:
    """KIP-966: with the ISR empty, an eligible leader replica holds everything that was committed."""
    require(state.quorum.isr.is_empty)
    require(state.quorum.eligible.has(replica))
    _appoint(state, replica, state.quorum.isr.just(replica))


def _appoint(state: State, replica: Replica, isr: SetValue) -> None:
    require(is_electable(state, replica))
    decide(state, replica, isr)
    finish_election(state, replica)


@rule("brokers.electable")
def is_electable(state: State, replica: Replica) -> Truth | bool:
    return state.replicas[replica].up & is_active(state, replica) if features.crash != "none" else True


def decide(state: State, leader: Any, isr: Any) -> None:
    """Store leader and ISR under the next epoch, and send them to everybody."""
    store_isr(state, isr)
    enter_epoch(state, leader, isr)
