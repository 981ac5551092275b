"""The machine with storage, edited so that an empty follower starts at the tiered offset, as KIP-1023 proposes.

A leader uploads committed records, and deletes only what it has uploaded. An empty follower asks it for the first
offset that is not yet in tiered storage, and skips all below. The edits are the lines with `tiered` or `remote`. The
file has no lemma, since tidegauge guesses what the calls carry.
"""

from itertools import permutations
from typing import Annotated

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.truncation.policy import FetchCheck, Policy
from tidegauge.model.plain import (
    Actor,
    BoundedList,
    FullDict,
    Individual,
    Range,
    Struct,
    action,
    handler,
    invariant,
    parameter,
    protocol,
    reachable,
    require,
    reset,
)

__original__ = "storage 1"  # the machine that your edits are compared with

policy: Policy = parameter()  # the truncation of KIP-279
fencing = parameter(True)  # a leader serves only requests of its own epoch (KIP-320)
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
    log_start: Offset  # the entries below it are deleted: they only pad the list, and no step may use them
    flushed: Offset  # the log below it is really on disk, whatever the broker believes
    high_watermark: Offset
    checkpointed: Offset  # the high watermark on disk
    clean: bool  # the file that marks a clean shutdown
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
    tiered: Offset  # it knows that tiered storage has the records below this offset


class Controller(Struct):
    """What the controller knows."""

    leader: Replica | None
    leader_epoch: Epoch | None
    isr: set[Replica]
    eligible: set[Replica]  # outside the ISR, but known to have every committed record
    fenced: set[Replica]  # brokers whose session has expired
    shutting_down: set[Replica]  # brokers that have asked to stop


Log = Annotated[BoundedList[Entry], Range(0, log_size)]


class Remote(Actor):
    """Tiered storage, with its metadata."""

    log: Log


class Request(Struct):
    """The controller's announcement of a leader epoch."""

    leader: Replica | None
    isr: set[Replica]


class State(Struct):
    """The actors, their messages, the counts towards the bounds, and history that only the properties need."""

    quorum: Controller
    remote: Remote
    requests: FullDict[Epoch, Request]  # brokers read them late, or never
    replicas: FullDict[Replica, Broker]
    next_epoch: Annotated[int, Range(0, epochs)]
    next_record: Annotated[int, Range(0, records)]
    crashes_left: Annotated[int, Range(0, crashes)]
    losses_left: Annotated[int, Range(0, losses)]
    acknowledged: dict[RecordId, Annotated[int, Range(0, log_size - 1)]]  # history: the offset given to the producer
    deleted_records: set[RecordId]  # history: committed, and then deleted on purpose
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
    """No acks=all loss: some replica accounts for every acknowledged record, and so does the current leader."""
    return all(
        any(holds(state, replica, id_) for replica in Replica)
        and all(holds(state, replica, id_) for replica in Replica if is_current_leader(state, replica))
        for id_ in state.acknowledged
    )


@invariant
def agreement(state: State) -> bool:
    """No divergence: any two replicas hold the same records below both high watermarks."""
    return all(
        agree_at(state, state.replicas[one], state.replicas[other], offset)
        for one, other in permutations(Replica, 2)
        for offset in range(log_size)
    )


@invariant
def log_start_in_range(state: State) -> bool:
    """No broker has deleted beyond its high watermark, which is within its log."""
    return all(own.log_start <= own.high_watermark <= len(own.log) for own in state.replicas.values())


@invariant
def flushed_is_in_log(state: State) -> bool:
    """A flushed offset beyond the log's end would protect records that were never flushed."""
    return all(own.flushed <= len(own.log) for own in state.replicas.values())


@reachable
def record_acknowledged(state: State) -> bool:
    """Some record is acknowledged. If this were unreachable, the invariants would be vacuous."""
    return bool(state.acknowledged)


def holds(state: State, replica: Replica, id_: RecordId) -> bool:
    """The replica has the record, or its own log starts after it and the record was deleted on purpose."""
    own, offset = state.replicas[replica], state.acknowledged[id_]
    if offset < own.log_start:
        return id_ in state.deleted_records
    return offset < len(own.log) and own.log[offset].id == id_


def agree_at(state: State, a: Broker, b: Broker, offset: int) -> bool:
    if offset >= min(a.high_watermark, b.high_watermark) or not is_stored(a, offset):
        return True
    return a.log[offset] == b.log[offset] if is_stored(b, offset) else a.log[offset].id in state.deleted_records


def is_stored(own: Broker, offset: int) -> bool:
    return own.log_start <= offset < len(own.log)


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
    """A follower learns of a new epoch. With an empty epoch cache, it truncates to its high watermark at once."""
    own = state.replicas[follower]
    require(follower != leader)
    enter_epoch(state, own, leader, epoch)
    reset(own, "isr", "epoch_start")
    own.truncating = not policy.is_silent(own)
    truncate(own, len(own.log) if own.truncating else policy.without_answer(own).offset)


@action(by=Broker)
def fetch_diverging(state: State, follower: Replica, leader: Replica) -> None:
    """The leader finds from the last fetched epoch that the logs diverge (KIP-595)."""
    own, source = connect(state, follower, leader)
    require(len(own.log) >= source.log_start, compare_epochs(own, source).diverging)
    truncate(own, policy.round(own, source).offset)


@action(by=Broker)
def fetch_record(state: State, follower: Replica, leader: Replica) -> None:
    """The leader learns that the follower has this record only from the next fetch."""
    own, source = serve_fetch(state, follower, leader)
    offset = len(own.log)
    require(offset < len(source.log), accepts_response(own, source))
    append(own, source.log[offset].id, source.log[offset].epoch)
    apply_response(own, source)


@action(by=Broker)
def fetch_nothing(state: State, follower: Replica, leader: Replica) -> None:
    own, source = serve_fetch(state, follower, leader)
    require(len(own.log) == len(source.log), accepts_response(own, source))
    apply_response(own, source)


@action(by=Broker)
def fetch_out_of_range(state: State, follower: Replica, leader: Replica) -> None:
    own, source = connect(state, follower, leader)
    require(not own.truncating, len(own.log) > len(source.log))
    truncate(own, len(source.log))


@action(by=Broker)
def fetch_unanswered(state: State, follower: Replica, leader: Replica) -> None:
    """The leader serves a fetch, but its response is lost."""
    own, source = serve_fetch(state, follower, leader)
    require(len(own.log) <= len(source.log))


@action(by=Broker)
def restart_log(state: State, follower: Replica, leader: Replica) -> None:
    """The leader has deleted all that the follower has, so the follower starts again at the leader's log start."""
    own, source = connect(state, follower, leader)
    require(len(own.log) < source.log_start or is_unverifiable(own, source))
    truncate(own, 0)
    own.log = source.log
    own.log.truncate(source.log_start)  # what remains is only padding
    own.log_start, own.high_watermark = source.log_start, source.log_start


def connect(state: State, follower: Replica, leader: Replica) -> tuple[Broker, Broker]:
    own, source = state.replicas[follower], state.replicas[leader]
    require(follower != leader, own.leader == leader, source.leader == leader)
    if fencing:
        require(own.leader_epoch == source.leader_epoch)
    return own, source


def serve_fetch(state: State, follower: Replica, leader: Replica) -> tuple[Broker, Broker]:
    own, source = connect(state, follower, leader)
    require(len(own.log) >= source.log_start, compare_epochs(own, source).served)
    source.positions[follower] = None if is_unverifiable(own, source) else len(own.log)
    return own, source


def is_unverifiable(own: Broker, source: Broker) -> bool:
    """The leader has deleted the offset of the follower's last record. This test is the fix for `trimmed-epoch`."""
    return own.log_start < len(own.log) == source.log_start


def accepts_response(own: Broker, source: Broker) -> bool:
    """A follower whose log may have diverged unnoticed drops the response, and takes `restart_log` instead."""
    return not (own.truncating and is_unverifiable(own, source))


def apply_response(own: Broker, source: Broker) -> None:
    own.truncating = False
    set_high_watermark(own, source.high_watermark)
    raise_log_start(own, source.log_start)


def set_high_watermark(own: Broker, offset: Offset) -> None:
    own.high_watermark = min(max(offset, own.log_start), len(own.log))


def compare_epochs(own: Broker, source: Broker) -> FetchCheck:
    return policy.fetch_check(source.epoch_cache, len(source.log), policy.epoch_asked_by(own), len(own.log))


def truncate(own: Broker, offset: Offset) -> None:
    own.log.truncate(offset)
    own.high_watermark = min(own.high_watermark, offset)
    own.epoch_cache = epoch_cache.truncated(own.epoch_cache, len(own.log))
    own.flushed, own.log_start = min(own.flushed, len(own.log)), min(own.log_start, len(own.log))


# Each broker flushes, writes its checkpoint and deletes old records at any time.


@action(by=Broker)
def flush(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(own.up, own.flushed < len(own.log))
    own.flushed = len(own.log)


@action(by=Broker)
def checkpoint_high_watermark(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(own.up, own.checkpointed != own.high_watermark)
    own.checkpointed = own.high_watermark


@action(by=Broker)
def delete_records(state: State, replica: Replica, offset: Offset) -> None:
    """Retention at any replica, or DeleteRecords at the leader, moves the log start."""
    own = state.replicas[replica]
    require(own.leader_epoch is not None, own.log_start < offset <= len(own.log), offset <= own.high_watermark)
    require(offset <= own.tiered)
    state.deleted_records |= {id_ for id_ in RecordId if is_committed_below(own, id_, offset)}  # type: ignore[attr-defined]
    raise_log_start(own, offset)


def is_committed_below(own: Broker, id_: RecordId, offset: Offset) -> bool:
    end = min(offset, own.high_watermark)
    return any(is_stored(own, at) and at < end and own.log[at].id == id_ for at in range(log_size))


def raise_log_start(own: Broker, offset: Offset) -> None:
    if offset > own.log_start:
        own.log_start, own.epoch_cache = offset, epoch_cache.trimmed(own.epoch_cache, offset)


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
    require(follower != leader, follower not in own.isr, follower not in inactive(state))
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
    return own.proposal.stands and not own.proposal.isr & inactive(state)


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
    return (state.quorum.isr or state.quorum.eligible) - inactive(state)


def inactive(state: State) -> set[Replica]:
    return state.quorum.fenced | state.quorum.shutting_down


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


# A clean shutdown: the controller moves the broker's roles away, and the broker then writes everything to disk.


@action(by=Controller)
def begin_shutdown(state: State, replica: Replica) -> None:
    require(state.quorum.leader != replica)
    note_shutdown(state, replica)


@action(by=Controller)
def begin_shutdown_and_elect(state: State, replica: Replica, successor: Replica) -> None:
    require(replica != successor, state.quorum.leader == replica)
    note_shutdown(state, replica)
    elect(state, successor)


@action(by=Controller)
def begin_shutdown_of_last_leader(state: State, replica: Replica) -> None:
    require(state.quorum.leader == replica)
    note_shutdown(state, replica)
    require(not candidates(state))
    announce_leader(state, None)


@action(by=Broker)
def stop(state: State, replica: Replica) -> None:
    """The controller fences the broker, and lets it stop."""
    require(replica in state.quorum.shutting_down)
    state.quorum.shutting_down.remove(replica)
    state.quorum.fenced.add(replica)
    stop_cleanly(state.replicas[replica])


@action(by=Broker)
def stop_unannounced(state: State, replica: Replica) -> None:
    """The controller has not heard of the shutdown, and the broker gives up waiting. It may still be the leader."""
    require(replica not in state.quorum.shutting_down)
    stop_cleanly(state.replicas[replica])


def note_shutdown(state: State, replica: Replica) -> None:
    require(state.replicas[replica].up, replica not in inactive(state))
    state.quorum.shutting_down.add(replica)
    change_isr(state, state.quorum.isr - {replica})


def stop_cleanly(own: Broker) -> None:
    require(own.up)
    own.flushed = len(own.log)
    own.checkpointed = own.high_watermark
    own.clean = True
    go_down(own)


def go_down(own: Broker) -> None:
    """Every stop, clean or not, loses what the broker has only in memory."""
    set_high_watermark(own, own.checkpointed)
    reset(own, "up", "leader", "leader_epoch", "truncating", "isr", "positions", "epoch_start", "proposal", "tiered")


# Crashes and restarts


@action(fault=True)
def crash(state: State, replica: Replica) -> None:
    """Only the process dies. Its unflushed records stay in the page cache."""
    own = state.replicas[replica]
    require(own.up)
    stop_uncleanly(state, replica, len(own.log))


@action(fault=True)
def lose_power(state: State, replica: Replica, kept: Offset) -> None:
    """Any suffix of the unflushed records is lost, even if the process has already stopped."""
    own = state.replicas[replica]
    lossy = 1 if kept < len(own.log) else 0
    require(state.losses_left >= lossy)
    require(own.flushed <= kept, own.log_start <= kept, kept <= len(own.log))
    state.losses_left -= lossy
    own.flushed = kept
    stop_uncleanly(state, replica, kept)


@action(by=Broker)
def register_cleanly(state: State, replica: Replica) -> None:
    """A broker that stopped cleanly has lost nothing, so it stays eligible."""
    require(state.replicas[replica].clean)
    come_up(state, replica)
    if replica in state.quorum.isr:  # only an edit can leave a fenced broker there
        state.recovering.discard(replica)


@action(by=Broker)
def register_uncleanly(state: State, replica: Replica) -> None:
    """A crashed broker restarts. It may have lost records, so it is neither in sync nor eligible."""
    require(not state.replicas[replica].clean)
    change_isr(state, state.quorum.isr - {replica})
    state.quorum.eligible.discard(replica)
    require(state.quorum.leader is not None or not candidates(state))
    come_up(state, replica)


def stop_uncleanly(state: State, replica: Replica, kept: Offset) -> None:
    own = state.replicas[replica]
    require(state.crashes_left > 0)
    state.crashes_left -= 1
    state.recovering.add(replica)
    require(len(state.recovering) < min_insync)  # the assumption: more crashes at once could erase every copy
    truncate(own, kept)
    own.epoch_cache = epoch_cache.trimmed(own.epoch_cache, own.log_start)
    go_down(own)


def come_up(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(not own.up, replica in state.quorum.fenced)
    state.quorum.shutting_down.discard(replica)
    own.up, own.clean, own.registration = True, False, state.quorum.leader_epoch
    for other in state.replicas.values():  # nothing from its earlier broker epoch takes it into the ISR (KIP-903)
        other.positions[replica] = None
        other.proposal.stands = other.proposal.stands and replica not in other.proposal.isr


# KIP-1023: an empty follower starts at the first offset that is not yet in tiered storage.


@action(by=Broker)
async def upload(state: State, leader: Replica) -> None:
    own = state.replicas[leader]
    offset = max(own.tiered, own.log_start)
    require(own.leader == leader, offset < own.high_watermark, offset < len(own.log))
    end = await put_segment(state, offset, own.log[offset])
    own.tiered = max(own.tiered, min(end, own.high_watermark))


@handler(by=Remote)
async def put_segment(state: State, offset: Offset, entry: Entry) -> Offset:
    if offset == len(state.remote.log):
        state.remote.log.append(entry)
    return len(state.remote.log)


@action(by=Broker)
async def start_at_tiered_offset(state: State, follower: Replica, leader: Replica) -> None:
    own = state.replicas[follower]
    require(own.up, own.leader == leader, follower != leader, len(own.log) == 0)
    epoch = number(own.leader_epoch)
    start = await earliest_pending_upload(state, leader, epoch)
    require(start > 0)
    prefix = await read_remote_prefix(state, start)
    require(own.leader_epoch == epoch, len(own.log) == 0)
    truncate(own, 0)
    own.log = prefix  # only padding
    own.log_start, own.high_watermark = start, start
    state.deleted_records |= {id_ for id_ in state.acknowledged if state.acknowledged[id_] < start}


@handler(by=Broker)
async def earliest_pending_upload(state: State, leader: Replica, epoch: Epoch) -> Offset:
    own = state.replicas[leader]
    require(own.up, own.leader == leader, own.leader_epoch == epoch)
    return own.tiered


@handler(by=Remote)
async def read_remote_prefix(state: State, end: Offset) -> Log:
    return state.remote.log[:end]


@invariant
def tier_has_deleted_records(state: State) -> bool:
    """Whatever a broker has dropped or skipped can be read from tiered storage."""
    remote = state.remote.log
    return all(own.log_start <= len(remote) for own in state.replicas.values()) and all(
        remote[offset].id == id_ for id_, offset in state.acknowledged.items() if offset < len(remote)
    )


actions = [
    *(upload, start_at_tiered_offset),
    *(become_leader, write, advance_high_watermark),
    *(follow, fetch_diverging, fetch_record, fetch_nothing, fetch_out_of_range, fetch_unanswered, restart_log),
    *(flush, checkpoint_high_watermark, delete_records),
    *(propose_shrink, propose_expansion, controller_alters_isr, leader_replays_partition),
    *(fence, fence_leader, fence_leader_and_elect, unfence, unfence_and_elect, elect_preferred),
    *(begin_shutdown, begin_shutdown_and_elect, begin_shutdown_of_last_leader, stop, stop_unannounced),
    *(crash, lose_power, register_cleanly, register_uncleanly),
]
replication = protocol(
    "replication",
    variables=State,
    initial=initial,
    actions=actions,
    invariants=[durability, agreement, log_start_in_range, flushed_is_in_log, tier_has_deleted_records],
    witnesses=[record_acknowledged],
)
