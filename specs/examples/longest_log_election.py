"""The small machine, edited to recover as KIP-966 proposes if both the ISR and the ELR are empty.

The controller asks each replica that was eligible until it restarted where its log ends, and elects the longest log.
Any number of brokers may crash at once, as long as fewer than min ISR of them lose records. The edits are the lines
with `last_known`, `answered`, `infos`, `broker_epoch` or `lossy`. docs/proofs.md explains the terms and the lemmas.
"""

from itertools import permutations
from typing import Annotated

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.argument import floor, in_kafka, may_lead, restates
from tidegauge.model.kafka.truncation.policy import FetchCheck, Policy
from tidegauge.model.plain import (
    BoundedList,
    FullDict,
    Individual,
    Range,
    Struct,
    action,
    handler,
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
BrokerEpoch = Annotated[int, Range(0, crashes)]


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
    broker_epoch: BrokerEpoch
    truncating: bool  # a follower has not yet matched its log with the leader's
    # Only a leader uses these:
    isr: set[Replica]
    positions: FullDict[Replica, Offset | None]  # each follower's last fetch offset
    epoch_start: Offset  # its log end when it became leader
    proposal: Proposal


class LogInfo(Struct):
    """A GetReplicaLogInfo response."""

    epoch: Epoch | None  # of the last record
    end: Offset
    broker_epoch: BrokerEpoch


class Controller(Struct):
    """What the controller knows."""

    leader: Replica | None
    leader_epoch: Epoch | None
    isr: set[Replica]
    eligible: set[Replica]  # outside the ISR, but known to have every committed record
    fenced: set[Replica]  # brokers whose session has expired
    last_known: set[Replica]  # LastKnownELR: was eligible, until it restarted uncleanly
    answered: set[Replica]
    infos: FullDict[Replica, LogInfo]
    broker_epochs: FullDict[Replica, BrokerEpoch]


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
    if len(isr) >= min_insync:
        quorum.last_known = set()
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
    change_isr(state, state.quorum.isr)  # the same ISR, but pending proposals become outdated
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
    return (state.quorum.isr or state.quorum.eligible) - state.quorum.fenced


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


# Failures


@action(fault=True)
def lose_power(state: State, replica: Replica, kept: Offset) -> None:
    """Kafka acknowledges without flushing, so a crash may leave any prefix of the log."""
    own = state.replicas[replica]
    lossy = 1 if kept < len(own.log) else 0
    require(own.up, kept <= len(own.log), state.crashes_left > 0, state.losses_left >= lossy)
    state.crashes_left, state.losses_left = state.crashes_left - 1, state.losses_left - lossy
    if lossy:  # KIP-966 tolerates any number of crashes that lose nothing
        state.recovering.add(replica)
    require(len(state.recovering) < min_insync)  # the assumption: more crashes at once could erase every copy
    truncate(own, kept)
    reset(own, "up", "leader", "leader_epoch", "truncating", "isr", "positions", "epoch_start", "proposal")
    own.broker_epoch += 1  # stands for the new id with which it will register


@action(by=Broker)
def register_uncleanly(state: State, replica: Replica) -> None:
    """A crashed broker restarts. It may have lost records, so it is neither in sync nor eligible."""
    own = state.replicas[replica]
    require(not own.up, replica in state.quorum.fenced)
    change_isr(state, state.quorum.isr - {replica})
    if replica in state.quorum.eligible:
        state.quorum.last_known.add(replica)
    state.quorum.eligible.discard(replica)
    state.quorum.answered.discard(replica)
    state.quorum.broker_epochs[replica] = own.broker_epoch
    require(state.quorum.leader is not None or not candidates(state))
    own.up, own.registration = True, state.quorum.leader_epoch
    for other in state.replicas.values():
        other.positions[replica] = None  # fetches of its earlier broker epoch no longer count (KIP-903)


# Unclean recovery (KIP-966): with no ISR and no ELR, the controller inspects the logs.


def needs_recovery(quorum: Controller) -> bool:
    return quorum.leader is None and not quorum.isr and not quorum.eligible


@action(by=Controller, fair="weak")
async def ask_log_info(state: State, replica: Replica) -> None:
    quorum = state.quorum
    require(needs_recovery(quorum), replica in quorum.last_known, replica not in quorum.answered)
    epoch: Epoch | None = quorum.leader_epoch
    info = await get_log_info(state, replica)
    require(quorum.leader_epoch == epoch)
    require(info.broker_epoch == quorum.broker_epochs[replica])
    quorum.infos[replica] = info
    quorum.answered.add(replica)


@handler(by=Broker)
async def get_log_info(state: State, replica: Replica) -> LogInfo:
    own = state.replicas[replica]
    require(own.up)
    return LogInfo(epoch=own.log[-1].epoch if own.log else None, end=len(own.log), broker_epoch=own.broker_epoch)


@action(by=Controller, fair="weak")
def elect_longest_log(state: State, replica: Replica) -> None:
    quorum = state.quorum
    require(needs_recovery(quorum), replica in quorum.answered, replica not in quorum.fenced)
    require(quorum.last_known <= quorum.answered)
    require(all(rank(quorum.infos[each]) <= rank(quorum.infos[replica]) for each in quorum.answered))
    store_isr(state, {replica})
    announce_leader(state, replica)
    reset(quorum, "answered", "infos")


def rank(info: LogInfo) -> tuple[int, int]:
    return number(info.epoch), info.end


@restates("electable")
def or_last_known(state: State, replica: Replica) -> bool:
    return in_kafka("electable", state, replica) or replica in state.quorum.last_known


@restates("may_lack")
def lost_its_tail(state: State, replica: Replica, offset: Offset) -> bool:
    own = state.replicas[replica]
    has_caught_up = own.up and in_kafka("electable", state, replica)
    return replica in state.recovering and offset >= len(own.log) and not has_caught_up


@lemma
def last_known_replicas_stand_in(state: State) -> bool:
    known, last_known = state.quorum.isr | state.quorum.eligible, state.quorum.last_known
    are_needed = not last_known or len(state.quorum.isr) < min_insync
    leads_only_if_known = all(
        leader in known or all(epoch < floor(state, each) for each in last_known)
        for leader in Replica
        for epoch in range(epochs)
        if may_lead(state, leader, epoch)
    )
    return len(known | last_known) >= min_insync and are_needed and leads_only_if_known


@lemma
def restarts_are_counted(state: State) -> bool:
    """The controller may know the new broker epoch of a broker that is still down, if its response was lost."""
    return all(
        state.quorum.broker_epochs[each] <= own.broker_epoch <= crashes - state.crashes_left
        and (state.quorum.broker_epochs[each] == own.broker_epoch or not own.up)
        for each, own in state.replicas.items()
    )


@lemma
def answers_are_current(state: State) -> bool:
    quorum, calls = state.quorum, state.calls

    def is_open(replica: Replica, epoch: Epoch | None) -> bool:
        is_asked = epoch == quorum.leader_epoch and needs_recovery(quorum) and replica in quorum.last_known
        return is_asked or number(epoch) < number(quorum.leader_epoch)

    def is_true(replica: Replica, epoch: Epoch | None, info: LogInfo, is_stored: bool) -> bool:
        own, latest = state.replicas[replica], quorum.broker_epochs[replica]
        is_stale = not is_stored and (epoch != quorum.leader_epoch or info.broker_epoch < latest)
        is_current = info.end == len(own.log) and info.epoch == (own.log[-1].epoch if own.log else None)
        is_right = is_stale or is_current or (replica in state.recovering and not own.up)
        is_earlier = info.broker_epoch <= latest and (own.up or info.broker_epoch < own.broker_epoch)
        return is_open(replica, epoch) and is_earlier and is_right

    return (
        all(is_true(each, quorum.leader_epoch, quorum.infos[each], True) for each in quorum.answered)
        and calls.ask_log_info_get_log_info_request.all(lambda m: is_open(m.receiver, m.epoch))
        and calls.ask_log_info_get_log_info_response.all(lambda m: is_true(m.sender, m.epoch, m.info, False))
    )


actions = [
    *(ask_log_info, elect_longest_log),
    *(become_leader, write, advance_high_watermark),
    *(follow, fetch_diverging if on_fetch else ask_and_truncate, fetch_record, fetch_nothing, fetch_out_of_range),
    *(propose_shrink, propose_expansion, controller_alters_isr, leader_replays_partition),
    *(fence, fence_leader, fence_leader_and_elect, unfence, unfence_and_elect, elect_preferred),
    *(lose_power, register_uncleanly),
]
replication = protocol(
    "replication",
    variables=State,
    initial=initial,
    actions=actions,
    invariants=[durability, agreement],
    witnesses=[record_acknowledged],
    lemmas=[or_last_known, lost_its_tail, last_known_replicas_stand_in, restarts_are_counted, answers_are_current],
)
