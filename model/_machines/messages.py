"""One partition of Kafka 4.4, with four proposed fixes, as a state machine in which messages can be late.

Edit a copy from `tidegauge new NAME --machine --messages`, and `tidegauge check` it.

An action's `require` lines say when it is enabled, and its assignments, in order, what it does. Any enabled action may
happen next, with any parameters. Assigning a set or a record stores a copy. Variables start as None, 0, False or empty,
and `reset` restores that. Sets and dicts iterate in ascending order.

`by=Broker` says that the broker in the first parameter takes the step. An edit may use only that actor's variables and
messages. Where the original merges a request with its response, as in a fetch, it may use those of both parties.

You may change any action, and add variables, actions and invariants. Keep the variables that are here. A new variable
survives a crash unless `lose_power` resets it. Durability and Agreement are checked as tidegauge defines them.

Partition epochs and broker epochs are only ever compared for equality, so they are not stored. A request `stands` while
its epochs are current, and a fetch is `restarted` once its broker epoch is not. Each line marked "Shortcut" takes the
place of such a comparison. It uses what its actor cannot see, so do not copy it into your own rules.
"""

from itertools import permutations
from typing import Annotated

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.truncation.policy import FetchCheck, Policy
from tidegauge.model.plain import (
    BoundedList,
    Enum,
    FullDict,
    Individual,
    Range,
    Struct,
    action,
    invariant,
    parameter,
    protocol,
    reachable,
    require,
    reset,
)

__original__ = "messages 1"  # the machine that your edits are compared with

policy: Policy = parameter()  # the truncation of KIP-279
# To change a bound, give an option such as --epochs, or write it under [bounds] in the spec.
replicas = parameter(3)
log_size = parameter(3)
records = parameter(3)
epochs = parameter(4)
crashes = parameter(2)
losses = parameter(2)  # how many of the crashes may lose records
min_insync = parameter(2)

Epoch = Annotated[int, Range(0, epochs - 1)]
Offset = Annotated[int, Range(0, log_size)]
RecordId = Annotated[int, Range(0, records - 1), "m{}"]
Slot = Annotated[int, Range(0, replicas - 1)]


class Replica(Individual, count=replicas):
    """The name of a broker: A, B, C and so on."""


class Entry(Struct, written="{id}(e{epoch})"):
    """A record in a log."""

    id: RecordId
    epoch: Epoch


class Proposal(Struct):
    """A leader's AlterPartition request."""

    isr: set[Replica]
    stands: bool  # until the partition changes, which the leader cannot see


class Fetch(Struct):
    """A fetch request in flight."""

    epoch: Epoch | None
    offset: Offset
    last_epoch: Epoch | None
    restarted: bool  # its sender has registered again since, which the leader cannot see


class Broker(Struct):
    """What one broker knows."""

    log: Annotated[BoundedList[Entry], Range(0, log_size)]
    high_watermark: Offset
    epoch_cache: dict[Epoch, Offset]  # the offset at which each leader epoch starts
    leader: Replica | None  # as far as this broker knows
    leader_epoch: Epoch | None
    up: bool
    registration: Epoch | None  # the epoch in which it restarted; it accepts no older one
    truncating: bool  # a follower has not yet matched its log with the leader's
    # Only a leader uses these:
    isr: set[Replica]
    positions: FullDict[Replica, Offset | None]  # each follower's last fetch offset
    epoch_start: Offset  # its log end when it became leader
    # Its messages in flight:
    proposal: Proposal
    isr_response: Annotated[str, Enum("Response", ("pending", "accepted", "ineligible"))]
    late_fetch: Fetch


class Controller(Struct):
    """What the controller knows."""

    leader: Replica | None
    leader_epoch: Epoch | None
    isr: set[Replica]
    eligible: set[Replica]  # outside the ISR, but known to have every committed record
    fenced: set[Replica]  # brokers whose session has expired
    last_leader: Replica | None  # the last known leader, while there is none
    late_copies: set[Replica]  # in flight: those whom abandoned requests that still stand would add or remove


class Request(Struct):
    """The controller's announcement of a leader epoch."""

    leader: Replica | None
    isr: set[Replica]


class Change(Struct):
    """A later record of that epoch in the metadata log."""

    isr: set[Replica]


class State(Struct):
    """The actors, their messages, the counts towards the bounds, and history that only the properties need."""

    quorum: Controller
    requests: FullDict[Epoch, Request]  # brokers read them late, or never
    unread: FullDict[Epoch, FullDict[Slot, Change]]  # by its leader, oldest first; a free slot has no ISR
    replicas: FullDict[Replica, Broker]
    next_epoch: Annotated[int, Range(0, epochs)]
    next_record: Annotated[int, Range(0, records)]
    crashes_left: Annotated[int, Range(0, crashes)]
    losses_left: Annotated[int, Range(0, losses)]
    acknowledged: dict[RecordId, Annotated[int, Range(0, log_size - 1)]]  # history: the offset given to the producer
    recovering: set[Replica]  # history: crashed, and not yet back in the ISR


def number(value: int | None) -> int:
    return -1 if value is None else value  # as in Kafka, an unknown offset or epoch is below all others


def initial(state: State, leader: Replica) -> None:
    """All replicas are in sync with empty logs, and know the leader of epoch 0."""
    state.quorum.isr = set(Replica)
    announce_leader(state, leader)
    for own in state.replicas.values():
        own.up, own.leader, own.leader_epoch, own.isr = True, leader, 0, set(Replica)
    state.replicas[leader].epoch_cache[0] = 0
    state.crashes_left, state.losses_left = crashes, losses


# Invariants


@invariant
def durability(state: State) -> bool:
    """No acks=all loss: every acknowledged record is in some log, and in the current leader's."""
    return all(
        any(holds(state, each, id_) for each in Replica)
        and all(holds(state, each, id_) for each in Replica if is_current_leader(state, each))
        for id_ in state.acknowledged
    )


@invariant
def agreement(state: State) -> bool:
    """No divergence: any two replicas hold the same records below both high watermarks."""
    return all(
        agree_at(state.replicas[one], state.replicas[other], offset)
        for one, other in permutations(Replica, 2)
        for offset in range(log_size)
    )


@reachable
def record_acknowledged(state: State) -> bool:
    """Some record is acknowledged. If this were unreachable, both invariants would be vacuous."""
    return bool(state.acknowledged)


def holds(state: State, replica: Replica, id_: RecordId) -> bool:
    log, offset = state.replicas[replica].log, state.acknowledged[id_]
    return 0 <= offset < len(log) and log[offset].id == id_


def agree_at(a: Broker, b: Broker, offset: int) -> bool:
    is_committed = offset < a.high_watermark and offset < b.high_watermark
    return not is_committed or (offset < len(a.log) and offset < len(b.log) and a.log[offset] == b.log[offset])


def is_current_leader(state: State, replica: Replica) -> bool:
    own, quorum = state.replicas[replica], state.quorum
    return quorum.leader == replica and own.leader == replica and own.leader_epoch == quorum.leader_epoch


# A leader appends and commits. It may have been replaced without knowing it.


@action(by=Broker)
def become_leader(state: State, leader: Replica, epoch: Epoch) -> None:
    own = state.replicas[leader]
    enter_epoch(state, own, leader, epoch)
    own.isr, own.epoch_start, own.truncating = state.requests[epoch].isr, len(own.log), False
    reset(own, "positions")  # the fix for re-election: Kafka keeps those of the ISR
    own.epoch_cache = epoch_cache.assigned(own.epoch_cache, epoch, len(own.log))
    state.requests[epoch].isr = set()  # never read again, so clearing it saves states


@action(by=Broker)
def write(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    require(own.leader == leader, len(own.isr) >= min_insync, not own.log.is_full, state.next_record < records)
    append(own, state.next_record, number(own.leader_epoch))
    state.next_record += 1


@action(by=Broker)
def advance_high_watermark(state: State, leader: Replica) -> None:
    """A record is acknowledged once the ISR has it, and so has any replica that the leader has asked to add."""
    own = state.replicas[leader]
    offset = own.high_watermark
    require(own.leader == leader, len(own.isr) >= min_insync, offset < len(own.log))
    require(all(number(own.positions[each]) > offset for each in (own.isr | own.proposal.isr) - {leader}))
    state.acknowledged[own.log[offset].id] = offset
    own.high_watermark = offset + 1


def enter_epoch(state: State, own: Broker, leader: Replica, epoch: Epoch) -> None:
    require(own.up, state.requests[epoch].leader == leader)
    require(number(own.leader_epoch) < epoch, number(own.registration) <= epoch)
    own.leader, own.leader_epoch = leader, epoch
    reset(own, "registration", "proposal", "isr_response")


def append(own: Broker, id_: RecordId, epoch: Epoch) -> None:
    own.epoch_cache = epoch_cache.assigned(own.epoch_cache, epoch, len(own.log))
    own.log.append(Entry(id=id_, epoch=epoch))


# A follower fetches. The response comes at once or is lost, and the request may also arrive much later.


@action(by=Broker)
def follow(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
    """A follower learns of a new epoch. If its epoch cache is empty, it truncates at once."""
    own = state.replicas[follower]
    require(follower != leader)
    enter_epoch(state, own, leader, epoch)
    reset(own, "isr", "positions", "epoch_start")
    own.truncating = not policy.is_silent(own)
    truncate(own, len(own.log) if own.truncating else policy.without_answer(own).offset)


@action(by=Broker)
def fetch_diverging(state: State, follower: Replica, leader: Replica) -> None:
    """The response names a diverging epoch (KIP-595), at which the follower truncates."""
    own, source = connect(state, follower, leader)
    require(compare_epochs(source, policy.epoch_asked_by(own), len(own.log)).diverging)
    truncate(own, policy.round(own, source).offset)


@action(by=Broker)
def fetch_record(state: State, follower: Replica, leader: Replica) -> None:
    """The leader learns that the follower has this record only from the next fetch."""
    own, source = serve_fetch(state, follower, leader)
    offset = len(own.log)
    require(offset < len(source.log))
    append(own, source.log[offset].id, source.log[offset].epoch)
    own.high_watermark, own.truncating = min(source.high_watermark, len(own.log)), False


@action(by=Broker)
def fetch_nothing(state: State, follower: Replica, leader: Replica) -> None:
    own, source = serve_fetch(state, follower, leader)
    require(len(own.log) == len(source.log))
    own.high_watermark, own.truncating = min(source.high_watermark, len(own.log)), False


@action(by=Broker)
def fetch_out_of_range(state: State, follower: Replica, leader: Replica) -> None:
    own, source = connect(state, follower, leader)
    require(not own.truncating, len(own.log) > len(source.log))
    truncate(own, len(source.log))


@action(by=Broker)
def fetch_unanswered(state: State, follower: Replica, leader: Replica) -> None:
    """The leader serves a fetch, and its response is lost."""
    serve_fetch(state, follower, leader)


@action(by=Broker)
def delay_fetch(state: State, follower: Replica) -> None:
    """A follower sends a fetch that the network holds back."""
    own = state.replicas[follower]
    require(own.leader is not None, own.leader != follower)
    last_epoch = policy.epoch_asked_by(own) if own.epoch_cache else None
    own.late_fetch = Fetch(epoch=own.leader_epoch, offset=len(own.log), last_epoch=last_epoch, restarted=False)


@action(by=Broker)
def late_fetch_arrives(state: State, follower: Replica, leader: Replica) -> None:
    """Here the actor is the leader. It notes the offset, whatever the follower has done since it sent the fetch."""
    fetch, source = state.replicas[follower].late_fetch, state.replicas[leader]
    require(follower != leader, source.leader == leader, source.leader_epoch == fetch.epoch)
    position = source.positions[follower]
    note_fetch(source, follower, number(fetch.last_epoch), fetch.offset)
    if fetch.restarted and not may_wait_for(state, source, follower):  # Shortcut: its broker epoch bars it from the ISR
        source.positions[follower] = position
    reset(state.replicas[follower], "late_fetch")


def connect(state: State, follower: Replica, leader: Replica) -> tuple[Broker, Broker]:
    own, source = state.replicas[follower], state.replicas[leader]
    require(follower != leader, own.leader == leader, source.leader == leader)
    require(own.leader_epoch == source.leader_epoch)  # KIP-320
    return own, source


def serve_fetch(state: State, follower: Replica, leader: Replica) -> tuple[Broker, Broker]:
    own, source = connect(state, follower, leader)
    note_fetch(source, follower, policy.epoch_asked_by(own), len(own.log))
    return own, source


def note_fetch(source: Broker, follower: Replica, last_epoch: int, offset: Offset) -> None:
    """What a leader does with any fetch, late or not."""
    require(compare_epochs(source, last_epoch, offset).served, offset <= len(source.log))
    source.positions[follower] = offset


def compare_epochs(source: Broker, last_epoch: int, offset: Offset) -> FetchCheck:
    return policy.fetch_check(source.epoch_cache, len(source.log), last_epoch, offset)


def truncate(own: Broker, offset: Offset) -> None:
    own.log.truncate(offset)
    own.high_watermark = min(own.high_watermark, offset)
    own.epoch_cache = epoch_cache.truncated(own.epoch_cache, len(own.log))


# A leader has one AlterPartition request at a time, and may send it again.


@action(by=Broker)
def propose_shrink(state: State, leader: Replica, follower: Replica) -> None:
    propose_without(state, leader, {follower})


@action(by=Broker)
def propose_shrink_of_several(state: State, leader: Replica, followers: set[Replica]) -> None:
    require(len(followers) > 1)
    propose_without(state, leader, followers)


@action(by=Broker)
def propose_expansion(state: State, leader: Replica, follower: Replica) -> None:
    """A new leader's high watermark may lag, so the follower must also reach the epoch's start (KAFKA-7128)."""
    own, fetch = state.replicas[leader], state.replicas[follower].late_fetch
    require(follower != leader, follower not in own.isr)
    require(number(own.positions[follower]) >= max(own.high_watermark, own.epoch_start))
    propose(state, leader, own.isr | {follower})
    # Shortcut: it knows the follower's new broker epoch, so it will refuse a fetch with the old one (KAFKA-15221).
    if fetch.restarted and fetch.epoch == own.leader_epoch:
        reset(state.replicas[follower], "late_fetch")  # the fix for pre-crash-fetch: also if the follower is fenced


@action(by=Broker)
def retry_alter_partition(state: State, leader: Replica) -> None:
    """The connection breaks. Either the first copy is still on its way, or its response is lost."""
    own = state.replicas[leader]
    require(own.proposal.stands)  # Shortcut: the controller would refuse any other
    abandon_request(state, own)
    own.isr_response = "pending"


def propose_without(state: State, leader: Replica, followers: set[Replica]) -> None:
    own = state.replicas[leader]
    require(leader not in followers)
    require(all(each in own.isr and number(own.positions[each]) < len(own.log) for each in followers))
    propose(state, leader, own.isr - followers)


def propose(state: State, leader: Replica, isr: set[Replica]) -> None:
    own = state.replicas[leader]
    require(not own.proposal.isr)
    require(has_partition_epoch(state, leader))  # Shortcut: the controller would refuse any other
    own.proposal = Proposal(isr=isr, stands=True)


def abandon_request(state: State, own: Broker) -> None:
    if own.proposal.stands and own.isr_response == "pending":
        state.quorum.late_copies |= (own.proposal.isr - own.isr) | (own.isr - own.proposal.isr)


def has_partition_epoch(state: State, leader: Replica) -> bool:
    own = state.replicas[leader]
    return is_current_leader(state, leader) and own.isr == state.quorum.isr and not unread(state, own)[0].isr


# The controller decides on requests, in any order.


@action(by=Controller)
def controller_alters_isr(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    require(own.isr_response == "pending", would_accept(state, own))
    change_isr(state, own.proposal.isr)
    own.isr_response = "accepted"


@action(by=Controller)
def controller_refuses_isr(state: State, leader: Replica) -> None:
    """INELIGIBLE_REPLICA: the request's partition epoch is current, but a member is fenced or has restarted."""
    own = state.replicas[leader]
    require(own.proposal.isr, own.isr_response == "pending")
    require(has_partition_epoch(state, leader), not would_accept(state, own))  # Shortcut
    own.isr_response = "ineligible"
    new_partition_epoch(state)  # the fix for overtaken-request


@action(by=Controller)
def controller_accepts_late_copy(state: State, changed: set[Replica]) -> None:
    """A request arrives from a closed connection. Any combination of the changes in flight stands for one."""
    quorum = state.quorum
    isr = (quorum.isr - changed) | (changed - quorum.isr)
    require(changed, not changed - quorum.late_copies, not isr & quorum.fenced)
    change_isr(state, isr)


@action(by=Controller)
def change_partition_otherwise(state: State) -> None:
    """Any other change, such as one of a log directory, takes a partition epoch too."""
    require(state.quorum.leader is not None)
    new_partition_epoch(state)


def would_accept(state: State, own: Broker) -> bool:
    return own.proposal.stands and not own.proposal.isr & state.quorum.fenced


def change_isr(state: State, isr: set[Replica]) -> None:
    """Nothing is committed below min ISR, so a replica that leaves then stays eligible to lead (KIP-966)."""
    quorum = state.quorum
    quorum.eligible = set() if len(isr) >= min_insync else (quorum.eligible | quorum.isr) - isr
    if isr != quorum.isr:
        store_isr(state, isr)
        new_partition_epoch(state)


def store_isr(state: State, isr: set[Replica]) -> None:
    recovered = {each for each in isr - state.quorum.isr if state.replicas[each].up}
    state.quorum.isr, state.recovering = isr, state.recovering - recovered


def new_partition_epoch(state: State) -> None:
    """The change joins the metadata log. It replaces the last record if that is equal, or if no slot is free."""
    quorum, queue = state.quorum, unread(state, state.quorum)
    outdate_requests(state)
    if quorum.leader in quorum.isr:
        for at in range(replicas):
            if at == replicas - 1 or not queue[at].isr or (queue[at].isr == quorum.isr and not queue[at + 1].isr):
                queue[at].isr = quorum.isr
                break


def outdate_requests(state: State) -> None:
    state.quorum.late_copies = set()  # Shortcut: every request in flight now has an old partition epoch
    for own in state.replicas.values():
        own.proposal.stands = False


# A leader learns of a change from the response or from the metadata log, whichever comes first.


@action(by=Broker)
def leader_learns_isr(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    require(own.isr_response == "accepted")
    adopt_isr(state, own, own.proposal.isr)  # the fix for forgotten-expansion: it will ignore the change's record


@action(by=Broker)
def leader_gives_up_request(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    require(own.isr_response == "ineligible")
    reset(own, "proposal", "isr_response")


@action(by=Broker)
def leader_replays_partition(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    require(own.leader == leader, unread(state, own)[0].isr)
    adopt_isr(state, own, unread(state, own)[0].isr)


def adopt_isr(state: State, own: Broker, isr: set[Replica]) -> None:
    """The leader moves past its oldest unread record. A follower that has left must fetch again before it joins."""
    for each in own.isr - isr:
        own.positions[each] = None
    own.isr, queue = isr, unread(state, own)
    for at in range(replicas):
        queue[at].isr = queue[at + 1].isr if at + 1 < replicas else set()
    reset(own, "proposal", "isr_response")


def unread(state: State, reader: Broker | Controller) -> FullDict[Slot, Change]:
    return state.unread[max(number(reader.leader_epoch), 0)]


def may_wait_for(state: State, own: Broker, follower: Replica) -> bool:
    return follower in own.isr or any(follower in unread(state, own)[at].isr for at in range(replicas))


# The controller may fence any broker, even a running one. It elects in the same step, if it needs to and can.


@action(by=Controller)
def fence(state: State, replica: Replica) -> None:
    require(state.quorum.leader != replica)
    expire_session(state, replica)


@action(by=Controller)
def fence_leader(state: State, replica: Replica) -> None:
    require(state.quorum.leader == replica)
    expire_session(state, replica)
    require(not candidates(state))
    announce_leader(state, None)
    state.quorum.last_leader = replica


@action(by=Controller)
def fence_leader_and_elect(state: State, replica: Replica, successor: Replica) -> None:
    require(replica != successor, state.quorum.leader == replica)
    expire_session(state, replica)
    elect(state, successor)


@action(by=Controller)
def unfence(state: State, replica: Replica) -> None:
    renew_session(state, replica)
    require(state.quorum.leader is not None or not candidates(state))


@action(by=Controller)
def unfence_and_elect(state: State, replica: Replica) -> None:
    require(state.quorum.leader is None)
    renew_session(state, replica)
    change_isr(state, state.quorum.isr)
    elect(state, replica)


@action(by=Controller)
def elect_preferred(state: State, replica: Replica) -> None:
    require(state.quorum.leader is not None, state.quorum.leader != replica, replica in state.quorum.isr)
    change_isr(state, state.quorum.isr)
    elect(state, replica)


def expire_session(state: State, replica: Replica) -> None:
    require(replica not in state.quorum.fenced)
    state.quorum.fenced.add(replica)
    change_isr(state, state.quorum.isr - {replica})


def renew_session(state: State, replica: Replica) -> None:
    require(replica in state.quorum.fenced, state.replicas[replica].up)
    state.quorum.fenced.remove(replica)


def candidates(state: State) -> set[Replica]:
    quorum = state.quorum
    last_known = {each for each in Replica if quorum.last_leader == each}
    return (quorum.isr or quorum.eligible or last_known) - quorum.fenced


def elect(state: State, replica: Replica) -> None:
    require(replica in candidates(state))
    store_isr(state, state.quorum.isr | {replica})
    state.quorum.eligible.discard(replica)
    state.quorum.last_leader = None
    announce_leader(state, replica)


def announce_leader(state: State, leader: Replica | None) -> None:
    epoch = state.next_epoch
    require(epoch < epochs)
    state.quorum.leader, state.quorum.leader_epoch, state.next_epoch = leader, epoch, epoch + 1
    state.requests[epoch] = Request(leader=leader, isr=state.quorum.isr)
    outdate_requests(state)


# Failures


@action(fault=True)
def lose_power(state: State, replica: Replica, kept: Offset) -> None:
    """Kafka acknowledges without flushing, so a crash may leave any prefix of the log."""
    own = state.replicas[replica]
    lossy = 1 if kept < len(own.log) else 0
    require(own.up, kept <= len(own.log), state.crashes_left > 0, state.losses_left >= lossy)
    state.crashes_left, state.losses_left = state.crashes_left - 1, state.losses_left - lossy
    state.recovering.add(replica)
    require(len(state.recovering) < min_insync)  # the assumption: more crashes at once could erase every copy
    truncate(own, kept)
    reset(own, "up", "leader", "leader_epoch", "truncating", "isr", "positions", "epoch_start")
    reset(own, "proposal", "isr_response")


@action(by=Broker)
def register_uncleanly(state: State, replica: Replica) -> None:
    register(state, replica)
    require(state.quorum.leader is not None or not candidates(state))


@action(by=Broker)
def register_uncleanly_and_elect(state: State, replica: Replica, successor: Replica) -> None:
    require(replica != successor, state.quorum.leader is None)
    register(state, replica)
    elect(state, successor)


def register(state: State, replica: Replica) -> None:
    """A crashed broker restarts. It may have lost records, so it is neither in sync nor eligible."""
    own = state.replicas[replica]
    require(not own.up, replica in state.quorum.fenced)
    change_isr(state, state.quorum.isr - {replica})
    state.quorum.eligible.discard(replica)
    own.up, own.registration = True, state.quorum.leader_epoch
    # Shortcut: with its new broker epoch, no earlier fetch or request can bring it into the ISR (KIP-903).
    own.late_fetch.restarted = own.late_fetch.epoch is not None
    state.quorum.late_copies.discard(replica)
    for leader, other in state.replicas.items():
        if is_current_leader(state, leader) and not may_wait_for(state, other, replica):
            other.positions[replica] = None
        if replica in other.proposal.isr:
            other.proposal.stands = False


actions = [
    *(become_leader, write, advance_high_watermark),
    *(follow, fetch_diverging, fetch_record, fetch_nothing, fetch_out_of_range),
    *(fetch_unanswered, delay_fetch, late_fetch_arrives),
    *(propose_shrink, propose_shrink_of_several, propose_expansion, retry_alter_partition),
    *(controller_alters_isr, controller_refuses_isr, controller_accepts_late_copy, change_partition_otherwise),
    *(leader_learns_isr, leader_gives_up_request, leader_replays_partition),
    *(fence, fence_leader, fence_leader_and_elect, unfence, unfence_and_elect, elect_preferred),
    *(lose_power, register_uncleanly, register_uncleanly_and_elect),
]
replication = protocol(
    "replication",
    variables=State,
    initial=initial,
    actions=actions,
    invariants=[durability, agreement],
    witnesses=[record_acknowledged],
)
