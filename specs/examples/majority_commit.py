"""The small machine, edited so that a majority commits a record, and the best log of a majority is elected.

A broker that may have lost its page cache is `dirty`, and does not report its log until it has caught up. The design is
safe for another reason than Kafka, so it ends with lemmas of its own. They suppose three replicas.
"""

from itertools import permutations
from typing import Annotated

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.truncation.policy import FetchCheck, Policy
from tidegauge.model.plain import (
    BoundedList,
    FullDict,
    Individual,
    Range,
    Struct,
    action,
    invariant,
    lemma,
    parameter,
    protocol,
    reachable,
    require,
    reset,
)

__original__ = "small 1"  # the machine that your edits are compared with

policy: Policy = parameter()  # the truncation of KIP-279
fencing = parameter(True)  # a leader serves only requests of its own epoch (KIP-320)
on_fetch = parameter(False)  # a fetch reveals divergence (KIP-595), in place of OffsetsForLeaderEpoch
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
    proposal: Proposal
    dirty: bool  # it may have lost its page cache
    synced: Epoch  # the last epoch whose start this log has reached


class Tail(Struct):
    """Where a broker has reported that its log ends."""

    given: bool
    epoch: Epoch
    end: Offset


class Controller(Struct):
    """What the controller knows."""

    leader: Replica | None
    leader_epoch: Epoch | None
    isr: set[Replica]
    eligible: set[Replica]  # outside the ISR, but known to have every committed record
    fenced: set[Replica]  # brokers whose session has expired
    tails: FullDict[Replica, Tail]


class Request(Struct):
    """The controller's announcement of a leader epoch."""

    leader: Replica | None
    isr: set[Replica]


class State(Struct):
    """The actors, their messages, the counts towards the bounds, and history that only the properties need."""

    quorum: Controller
    requests: FullDict[Epoch, Request]  # brokers read them late, or never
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
    own.epoch_cache = epoch_cache.assigned(own.epoch_cache, epoch, len(own.log))
    own.synced = epoch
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
    have = sum(number(own.positions[each]) >= max(offset + 1, own.epoch_start) for each in set(Replica) - {leader})
    require(2 * (have + 1) > replicas)
    state.acknowledged[own.log[offset].id] = offset
    own.high_watermark = offset + 1


def enter_epoch(state: State, own: Broker, leader: Replica, epoch: Epoch) -> None:
    require(own.up, state.requests[epoch].leader == leader)
    require(number(own.leader_epoch) < epoch, number(own.registration) <= epoch)
    own.leader, own.leader_epoch = leader, epoch
    reset(own, "registration", "positions", "proposal")


def append(own: Broker, id_: RecordId, epoch: Epoch) -> None:
    own.epoch_cache = epoch_cache.assigned(own.epoch_cache, epoch, len(own.log))
    own.log.append(Entry(id=id_, epoch=epoch))


# A follower truncates as the policy says, and then fetches.


@action(by=Broker)
def follow(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
    """A follower learns of a new epoch. If its policy asks the leader nothing, it truncates at once."""
    own = state.replicas[follower]
    require(follower != leader)
    enter_epoch(state, own, leader, epoch)
    reset(own, "isr", "epoch_start")
    own.truncating = not policy.is_silent(own)
    truncate(own, len(own.log) if own.truncating else policy.without_answer(own).offset)


@action(by=Broker)
def ask_and_truncate(state: State, follower: Replica, leader: Replica) -> None:
    """OffsetsForLeaderEpoch: the follower asks where an epoch ends. The policy may need several rounds."""
    own, source = connect(state, follower, leader)
    require(own.truncating)
    cut = policy.cut_by(own, policy.answered_by(source, policy.epoch_asked_by(own)))
    truncate(own, cut.offset)
    own.truncating = not cut.finished


@action(by=Broker)
def fetch_diverging(state: State, follower: Replica, leader: Replica) -> None:
    """With `on_fetch`, the same request and response are part of a fetch."""
    own, source = connect(state, follower, leader)
    require(compare_epochs(own, source).diverging)
    truncate(own, policy.round(own, source).offset)


@action(by=Broker)
def fetch_record(state: State, follower: Replica, leader: Replica) -> None:
    """The leader learns that the follower has this record only from the next fetch."""
    own, source = serve_fetch(state, follower, leader)
    offset = len(own.log)
    require(offset < len(source.log))
    append(own, source.log[offset].id, source.log[offset].epoch)
    own.high_watermark = min(source.high_watermark, len(own.log))


@action(by=Broker)
def fetch_nothing(state: State, follower: Replica, leader: Replica) -> None:
    own, source = serve_fetch(state, follower, leader)
    require(len(own.log) == len(source.log))
    own.high_watermark = min(source.high_watermark, len(own.log))


@action(by=Broker)
def fetch_out_of_range(state: State, follower: Replica, leader: Replica) -> None:
    own, source = connect(state, follower, leader)
    require(not own.truncating, len(own.log) > len(source.log))
    truncate(own, len(source.log))


def connect(state: State, follower: Replica, leader: Replica) -> tuple[Broker, Broker]:
    own, source = state.replicas[follower], state.replicas[leader]
    require(follower != leader, own.leader == leader, source.leader == leader)
    if fencing:
        require(own.leader_epoch == source.leader_epoch)
    return own, source


def serve_fetch(state: State, follower: Replica, leader: Replica) -> tuple[Broker, Broker]:
    own, source = connect(state, follower, leader)
    require(compare_epochs(own, source).served if on_fetch else not own.truncating)
    own.truncating = False
    source.positions[follower] = len(own.log)
    if len(own.log) >= source.epoch_start:
        own.synced = own.leader_epoch
    if len(own.log) >= max(source.epoch_start, source.high_watermark):
        own.dirty = False
    return own, source


def compare_epochs(own: Broker, source: Broker) -> FetchCheck:
    return policy.fetch_check(source.epoch_cache, len(source.log), policy.epoch_asked_by(own), len(own.log))


def truncate(own: Broker, offset: Offset) -> None:
    own.log.truncate(offset)
    own.high_watermark = min(own.high_watermark, offset)
    own.epoch_cache = epoch_cache.truncated(own.epoch_cache, len(own.log))


# The ISR changes in three steps: the leader proposes, the controller decides, and the leader reads the result.


@action(by=Broker)
def propose_shrink(state: State, leader: Replica, follower: Replica) -> None:
    own = state.replicas[leader]
    require(follower != leader, follower in own.isr, number(own.positions[follower]) < len(own.log))
    propose(state, leader, own.isr - {follower})


@action(by=Broker)
def propose_expansion(state: State, leader: Replica, follower: Replica) -> None:
    """A new leader's high watermark may lag, so the follower must also reach the epoch's start (KAFKA-7128)."""
    own = state.replicas[leader]
    require(follower != leader, follower not in own.isr, follower not in state.quorum.fenced)
    require(number(own.positions[follower]) >= max(own.high_watermark, own.epoch_start))
    propose(state, leader, own.isr | {follower})


@action(by=Controller)
def controller_alters_isr(state: State, leader: Replica) -> None:
    require(would_accept(state, state.replicas[leader]))
    change_isr(state, state.replicas[leader].proposal.isr)


@action(by=Broker)
def leader_replays_partition(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    is_decided = own.proposal.isr and not would_accept(state, own)
    require(is_current_leader(state, leader), is_decided or own.isr != state.quorum.isr)
    own.isr = state.quorum.isr
    reset(own, "proposal")


def propose(state: State, leader: Replica, isr: set[Replica]) -> None:
    """The controller would reject a request that is based on an outdated partition, so none is sent."""
    own = state.replicas[leader]
    require(is_current_leader(state, leader), own.isr == state.quorum.isr, not own.proposal.isr)
    own.proposal = Proposal(isr=isr, stands=True)


def would_accept(state: State, own: Broker) -> bool:
    return own.proposal.stands and not own.proposal.isr & state.quorum.fenced


def change_isr(state: State, isr: set[Replica]) -> None:
    """Nothing is committed below min ISR, so a replica that leaves then stays eligible to lead (KIP-966)."""
    quorum = state.quorum
    quorum.eligible = set() if len(isr) >= min_insync else (quorum.eligible | quorum.isr) - isr
    store_isr(state, isr)
    for own in state.replicas.values():
        own.proposal.stands = False


def store_isr(state: State, isr: set[Replica]) -> None:
    recovered = {each for each in isr - state.quorum.isr if state.replicas[each].up}
    state.quorum.isr, state.recovering = isr, state.recovering - recovered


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


@action(by=Controller)
def unfence(state: State, replica: Replica) -> None:
    renew_session(state, replica)
    require(state.quorum.leader is not None or not candidates(state))


def expire_session(state: State, replica: Replica) -> None:
    require(replica not in state.quorum.fenced)
    state.quorum.fenced.add(replica)
    change_isr(state, state.quorum.isr - {replica})


def renew_session(state: State, replica: Replica) -> None:
    require(replica in state.quorum.fenced, state.replicas[replica].up)
    state.quorum.fenced.remove(replica)


def candidates(_state: State) -> set[Replica]:
    return set()  # only elect_best_tail elects


def elect(state: State, replica: Replica) -> None:
    require(replica in candidates(state))
    store_isr(state, state.quorum.isr | {replica})
    state.quorum.eligible.discard(replica)
    announce_leader(state, replica)


def announce_leader(state: State, leader: Replica | None) -> None:
    epoch = state.next_epoch
    require(epoch < epochs)
    state.quorum.leader, state.quorum.leader_epoch, state.next_epoch = leader, epoch, epoch + 1
    state.requests[epoch] = Request(leader=leader, isr=state.quorum.isr)
    reset(state.quorum, "tails")


@action(by=Broker)
def stop_and_report(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(state.quorum.leader is None, own.up, not own.dirty)
    own.registration = state.quorum.leader_epoch  # first, or a lost response would let it lead an old epoch
    reset(own, "leader", "leader_epoch", "truncating", "isr", "positions", "epoch_start", "proposal")
    state.quorum.tails[replica] = Tail(given=True, epoch=own.synced, end=len(own.log))


@action(by=Controller)
def elect_best_tail(state: State, replica: Replica) -> None:
    tails = state.quorum.tails
    voters = {each for each in Replica if tails[each].given}
    require(state.quorum.leader is None, 2 * len(voters) > replicas, replica in voters - state.quorum.fenced)
    require(all((tails[each].epoch, tails[each].end) <= (tails[replica].epoch, tails[replica].end) for each in voters))
    change_isr(state, {replica})
    announce_leader(state, replica)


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
    reset(own, "up", "leader", "leader_epoch", "truncating", "isr", "positions", "epoch_start", "proposal")
    own.dirty = True


@action(by=Broker)
def register_uncleanly(state: State, replica: Replica) -> None:
    """A crashed broker restarts. It may have lost records, so it is neither in sync nor eligible."""
    own = state.replicas[replica]
    require(not own.up, replica in state.quorum.fenced)
    change_isr(state, state.quorum.isr - {replica})
    state.quorum.eligible.discard(replica)
    require(state.quorum.leader is not None or not candidates(state))
    own.up, own.registration = True, state.quorum.leader_epoch
    state.quorum.tails[replica].given = False
    for other in state.replicas.values():
        other.positions[replica] = None  # fetches of its earlier broker epoch no longer count (KIP-903)


# The proof. A majority locks a record in some epoch, and every election asks a member of that majority.


def floor(state: State, replica: Replica) -> int:
    own = state.replicas[replica]
    return max(number(own.leader_epoch), number(own.registration)) if own.up else number(state.quorum.leader_epoch)


def has(own: Broker, id_: RecordId, at: int) -> bool:
    return at < len(own.log) and own.log[at].id == id_


def may_lead(state: State, replica: Replica, epoch: Epoch) -> bool:
    return state.requests[epoch].leader == replica and state.replicas[replica].up and floor(state, replica) <= epoch


def is_protected(state: State, id_: RecordId, at: int, since: int) -> bool:
    """Every log that ranks high enough has the record, and so has every leader from that epoch on."""
    return all(
        (
            has(own, id_, at)
            or not (
                (not own.dirty and (own.synced, len(own.log)) > (since, at))
                or any(may_lead(state, each, epoch) and epoch >= since for epoch in range(epochs))
            )
        )
        and (own.leader != each or number(own.leader_epoch) <= since or own.epoch_start > at)
        for each, own in state.replicas.items()
    )


def vouches(state: State, replica: Replica, id_: RecordId, at: int, since: int) -> bool:
    own, tail = state.replicas[replica], state.quorum.tails[replica]
    joins = any(other.proposal.stands and replica in other.proposal.isr for other in state.replicas.values())
    return (
        floor(state, replica) >= since
        and (own.dirty or (own.synced, len(own.log)) > (since, at))
        and (not tail.given or (tail.epoch, tail.end) > (since, at))
        and (
            has(own, id_, at)
            or (replica in state.recovering and not (own.up and joins and replica not in state.quorum.isr))
        )
    )


def is_counted(state: State, leader: Replica, follower: Replica, at: int) -> bool:
    own = state.replicas[leader]
    is_open = own.leader == leader and own.high_watermark <= at < len(own.log)
    return is_open and number(own.positions[follower]) >= max(at + 1, own.epoch_start)


@lemma
def commits_are_locked(state: State) -> bool:
    return all(
        id_ not in state.acknowledged
        or state.acknowledged[id_] != at
        or any(
            state.requests[since].leader is not None
            and is_protected(state, id_, at, since)
            and 2 * sum(vouches(state, each, id_, at, since) for each in Replica) > replicas
            and all(
                own.leader != each or own.leader_epoch != since or own.high_watermark > at
                for each, own in state.replicas.items()
            )
            for since in range(epochs)
        )
        for id_ in range(records)
        for at in range(log_size)
    )


@lemma
def counted_records_are_locked(state: State) -> bool:
    """With three replicas, a leader and one follower are a majority."""
    return all(
        not is_counted(state, leader, follower, at)
        or (
            is_protected(state, state.replicas[leader].log[at].id, at, state.replicas[leader].synced)
            and vouches(state, follower, state.replicas[leader].log[at].id, at, state.replicas[leader].synced)
            and not (state.replicas[follower].up and state.replicas[follower].dirty)
            and all(state.acknowledged[id_] != at or has(state.replicas[leader], id_, at) for id_ in state.acknowledged)
        )
        for leader, follower in permutations(Replica, 2)
        for at in range(log_size)
    )


@lemma
def elections_stop_a_majority(state: State) -> bool:
    return all(
        state.requests[epoch].leader is None
        or (
            state.requests[epoch - 1].leader is None
            and 2 * sum(floor(state, each) >= epoch - 1 for each in Replica) > replicas
        )
        for epoch in range(1, epochs)
    )


@lemma
def tails_are_frozen(state: State) -> bool:
    return all(
        not state.quorum.tails[each].given
        or (
            state.quorum.leader is None
            and floor(state, each) == state.quorum.leader_epoch
            and (not own.up or not own.dirty)
            and (
                not own.up
                or (state.quorum.tails[each].epoch, state.quorum.tails[each].end) == (own.synced, len(own.log))
            )
        )
        for each, own in state.replicas.items()
    )


@lemma
def synced_epochs_have_started(state: State) -> bool:
    return all(
        own.synced <= floor(state, each)
        and state.requests[own.synced].leader is not None
        and (own.up or own.dirty)
        and (own.leader != each or own.synced == own.leader_epoch)
        and not any(may_lead(state, each, epoch) and own.dirty for epoch in range(epochs))
        and all(
            not may_lead(state, other, own.synced) or state.replicas[other].leader_epoch == own.synced
            for other in Replica
        )
        for each, own in state.replicas.items()
    )


@lemma
def synced_logs_follow_the_last_leader(state: State) -> bool:
    return all(
        state.replicas[leader].leader != leader
        or state.replicas[follower].synced != state.replicas[leader].synced
        or any(
            state.requests[epoch].leader is not None and epoch > state.replicas[leader].synced
            for epoch in range(epochs)
        )
        or at >= len(state.replicas[follower].log)
        or has(state.replicas[leader], state.replicas[follower].log[at].id, at)
        for leader, follower in permutations(Replica, 2)
        for at in range(log_size)
    )


@lemma
def watermarks_cover_acknowledged_records(state: State) -> bool:
    return all(
        at >= own.high_watermark
        or any(has(own, id_, at) and state.acknowledged[id_] == at for id_ in state.acknowledged)
        for own in state.replicas.values()
        for at in range(log_size)
    )


@lemma
def records_and_offsets_are_paired(state: State) -> bool:
    known = state.acknowledged
    return (
        all(one == other or known[one] != known[other] for one in known for other in known)
        and all(id_ < state.next_record for id_ in known)
        and all(
            not has(own, id_, at)
            or (
                (id_ not in known or known[id_] == at)
                and not any(has(other, id_, low) for other in state.replicas.values() for low in range(at))
            )
            for own in state.replicas.values()
            for id_ in range(records)
            for at in range(log_size)
        )
    )


actions = [
    *(become_leader, write, advance_high_watermark),
    *(follow, fetch_diverging if on_fetch else ask_and_truncate, fetch_record, fetch_nothing, fetch_out_of_range),
    *(propose_shrink, propose_expansion, controller_alters_isr, leader_replays_partition),
    *(fence, fence_leader, unfence),
    *(lose_power, register_uncleanly),
    *(stop_and_report, elect_best_tail),
]
replication = protocol(
    "replication",
    variables=State,
    initial=initial,
    actions=actions,
    invariants=[durability, agreement],
    witnesses=[record_acknowledged],
    lemmas=[
        *(commits_are_locked, counted_records_are_locked, elections_stop_a_majority, tails_are_frozen),
        *(synced_epochs_have_started, synced_logs_follow_the_last_leader),
        *(watermarks_cover_acknowledged_records, records_and_offsets_are_paired),
    ],
)
