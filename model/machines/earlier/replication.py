"""One Kafka partition as a state machine: replicas, logs, epoch caches and high watermarks, under a truncation policy.

Copies from 0.6.0 are compared with this file. Read `machines/small.py`, which is the same machine with types.
An action's `require` lines say when it is enabled, and its assignments, in order, what it does.
Any enabled action may happen next, with any parameters. Assigning a set or a record stores a copy. Variables start as
None, 0, False or empty, and `reset` restores that.

These are the rules of the specs `strong/policy-*`, which compare policies, not those of a Kafka release. A fetch and
its response are one step here; `kafka/` adds late messages, storage, operations and the known bugs. A test proves that
the two have the same initial states, steps and invariants. `tidegauge check examples/replication` runs this file.
"""

# The domains depend on the bounds, so they are local variables, and the whole specification is one function.
# mypy: disable-error-code="valid-type, operator, no-any-return"
# ruff: noqa: N806, F403, F405

from itertools import permutations
from typing import Any, TypeAlias

from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.truncation.policy import FetchCheck, Policy
from tidegauge.model.plain import *

State: TypeAlias = Any  # has the `variables` below as attributes
ReplicaState: TypeAlias = Any  # one `Broker`


def number(value: int | None) -> int:
    return -1 if value is None else value  # as in Kafka, an unknown offset or epoch is below all others


def replication(
    policy: Policy,
    *,
    fencing: bool = True,  # a leader serves only requests of its own epoch (KIP-320)
    on_fetch: bool = False,  # a fetch reveals divergence (KIP-595), in place of OffsetsForLeaderEpoch
    replicas: int = 3,
    log_size: int = 2,
    records: int = 2,
    epochs: int = 4,
    crashes: int = 1,
    losses: int = 1,  # how many of the crashes may lose records
    min_insync: int = 2,
) -> Protocol:
    """The protocol within these bounds. `kafka/truncation/policies/` has the policies, each in a few lines."""
    Replica = Scalarset("Replica", replicas)
    Epoch = Range(0, epochs - 1)
    Offset = Range(0, log_size)
    RecordId = Range(0, records - 1, label="m{}")
    Broker = Record(
        log=Sequence(Record(id=RecordId, epoch=Epoch).written("{id}(e{epoch})"), log_size),
        high_watermark=Offset,
        epoch_cache=Dict(Epoch, Offset),  # the offset at which each leader epoch starts
        leader=Option(Replica),  # as far as this broker knows
        leader_epoch=Option(Epoch),
        up=Bool(),
        registration=Option(Epoch),  # the epoch in which it restarted; it accepts no older one
        truncating=Bool(),  # a follower has not yet matched its log with the leader's
        # Only a leader uses these:
        isr=Set(Replica),
        positions=Map(Replica, Option(Offset)),  # each follower's last fetch offset
        epoch_start=Offset,  # its log end when it became leader
        proposal=Record(isr=Set(Replica), stands=Bool()),  # AlterPartition; it stands until the partition changes
    )
    Controller = Record(
        leader=Option(Replica),
        leader_epoch=Option(Epoch),
        isr=Set(Replica),
        eligible=Set(Replica),  # outside the ISR, but known to have every committed record
        fenced=Set(Replica),  # brokers whose session has expired
    )
    variables: dict[str, Any] = {
        "quorum": Controller,
        "requests": Map(Epoch, Record(leader=Option(Replica), isr=Set(Replica))),  # brokers read them late, or never
        "replicas": Map(Replica, Broker),
        "next_epoch": Range(0, epochs),
        "next_record": Range(0, records),
        "crashes_left": Range(0, crashes),
        "losses_left": Range(0, losses),
        "acknowledged": Dict(RecordId, Range(0, log_size - 1)),  # history: the offset given to the producer
        "recovering": Set(Replica),  # history: crashed, and not yet back in the ISR
    }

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

    def agree_at(a: ReplicaState, b: ReplicaState, offset: int) -> bool:
        is_committed = offset < a.high_watermark and offset < b.high_watermark
        return not is_committed or (offset < len(a.log) and offset < len(b.log) and a.log[offset] == b.log[offset])

    def is_current_leader(state: State, replica: Replica) -> bool:
        own, quorum = state.replicas[replica], state.quorum
        return quorum.leader == replica and own.leader == replica and own.leader_epoch == quorum.leader_epoch

    # A leader appends and commits. It may have been replaced without knowing it.

    @action
    def become_leader(state: State, leader: Replica, epoch: Epoch) -> None:
        own = state.replicas[leader]
        enter_epoch(state, own, leader, epoch)
        own.isr, own.epoch_start, own.truncating = state.requests[epoch].isr, len(own.log), False
        own.epoch_cache = epoch_cache.assigned(own.epoch_cache, epoch, len(own.log))
        state.requests[epoch].isr = set()  # never read again, so clearing it saves states

    @action
    def write(state: State, leader: Replica) -> None:
        own = state.replicas[leader]
        require(own.leader == leader, len(own.isr) >= min_insync, not own.log.is_full, state.next_record < records)
        append(own, state.next_record, own.leader_epoch)
        state.next_record += 1

    @action
    def advance_high_watermark(state: State, leader: Replica) -> None:
        """A record is acknowledged once the ISR has it, and so has any replica that the leader has asked to add."""
        own = state.replicas[leader]
        offset = own.high_watermark
        require(own.leader == leader, len(own.isr) >= min_insync, offset < len(own.log))
        require(all(number(own.positions[each]) > offset for each in (own.isr | own.proposal.isr) - {leader}))
        state.acknowledged[own.log[offset].id] = offset
        own.high_watermark = offset + 1

    def enter_epoch(state: State, own: ReplicaState, leader: Replica, epoch: Epoch) -> None:
        require(own.up, state.requests[epoch].leader == leader)
        require(number(own.leader_epoch) < epoch, number(own.registration) <= epoch)
        own.leader, own.leader_epoch = leader, epoch
        reset(own, "registration", "positions", "proposal")

    def append(own: ReplicaState, id_: RecordId, epoch: Epoch) -> None:
        own.epoch_cache = epoch_cache.assigned(own.epoch_cache, epoch, len(own.log))
        own.log.append(record(id=id_, epoch=epoch))

    # A follower truncates as the policy says, and then fetches.

    @action
    def follow(state: State, follower: Replica, leader: Replica, epoch: Epoch) -> None:
        """A follower learns of a new epoch. If its policy asks the leader nothing, it truncates at once."""
        own = state.replicas[follower]
        require(follower != leader)
        enter_epoch(state, own, leader, epoch)
        reset(own, "isr", "epoch_start")
        own.truncating = not policy.is_silent(own)
        truncate(own, len(own.log) if own.truncating else policy.without_answer(own).offset)

    @action
    def ask_and_truncate(state: State, follower: Replica, leader: Replica) -> None:
        """OffsetsForLeaderEpoch: the follower asks where an epoch ends. The policy may need several rounds."""
        own, source = connect(state, follower, leader)
        require(own.truncating)
        cut = policy.cut_by(own, policy.answered_by(source, policy.epoch_asked_by(own)))
        truncate(own, cut.offset)
        own.truncating = not cut.finished

    @action
    def fetch_diverging(state: State, follower: Replica, leader: Replica) -> None:
        """With `on_fetch`, the same request and response are part of a fetch."""
        own, source = connect(state, follower, leader)
        require(compare_epochs(own, source).diverging)
        truncate(own, policy.round(own, source).offset)

    @action
    def fetch_record(state: State, follower: Replica, leader: Replica) -> None:
        """The leader learns that the follower has this record only from the next fetch."""
        own, source = serve_fetch(state, follower, leader)
        offset = len(own.log)
        require(offset < len(source.log))
        append(own, source.log[offset].id, source.log[offset].epoch)
        own.high_watermark = min(source.high_watermark, len(own.log))

    @action
    def fetch_nothing(state: State, follower: Replica, leader: Replica) -> None:
        own, source = serve_fetch(state, follower, leader)
        require(len(own.log) == len(source.log))
        own.high_watermark = min(source.high_watermark, len(own.log))

    @action
    def fetch_out_of_range(state: State, follower: Replica, leader: Replica) -> None:
        own, source = connect(state, follower, leader)
        require(not own.truncating, len(own.log) > len(source.log))
        truncate(own, len(source.log))

    def connect(state: State, follower: Replica, leader: Replica) -> tuple[ReplicaState, ReplicaState]:
        own, source = state.replicas[follower], state.replicas[leader]
        require(follower != leader, own.leader == leader, source.leader == leader)
        if fencing:
            require(own.leader_epoch == source.leader_epoch)
        return own, source

    def serve_fetch(state: State, follower: Replica, leader: Replica) -> tuple[ReplicaState, ReplicaState]:
        own, source = connect(state, follower, leader)
        require(compare_epochs(own, source).served if on_fetch else not own.truncating)
        own.truncating = False
        source.positions[follower] = len(own.log)
        return own, source

    def compare_epochs(own: ReplicaState, source: ReplicaState) -> FetchCheck:
        return policy.fetch_check(source.epoch_cache, len(source.log), policy.epoch_asked_by(own), len(own.log))

    def truncate(own: ReplicaState, offset: Offset) -> None:
        own.log.truncate(offset)
        own.high_watermark = min(own.high_watermark, offset)
        own.epoch_cache = epoch_cache.truncated(own.epoch_cache, len(own.log))

    # The ISR changes in three steps: the leader proposes, the controller decides, and the leader reads the result.

    @action
    def propose_shrink(state: State, leader: Replica, follower: Replica) -> None:
        own = state.replicas[leader]
        require(follower != leader, follower in own.isr, number(own.positions[follower]) < len(own.log))
        propose(state, leader, own.isr - {follower})

    @action
    def propose_expansion(state: State, leader: Replica, follower: Replica) -> None:
        """A new leader's high watermark may lag, so the follower must also reach the epoch's start (KAFKA-7128)."""
        own = state.replicas[leader]
        require(follower != leader, follower not in own.isr, follower not in state.quorum.fenced)
        require(number(own.positions[follower]) >= max(own.high_watermark, own.epoch_start))
        propose(state, leader, own.isr | {follower})

    @action
    def controller_alters_isr(state: State, leader: Replica) -> None:
        require(would_accept(state, state.replicas[leader]))
        change_isr(state, state.replicas[leader].proposal.isr)

    @action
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
        own.proposal = record(isr=isr, stands=True)

    def would_accept(state: State, own: ReplicaState) -> bool:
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

    @action
    def fence(state: State, replica: Replica) -> None:
        require(state.quorum.leader != replica)
        expire_session(state, replica)

    @action
    def fence_leader(state: State, replica: Replica) -> None:
        require(state.quorum.leader == replica)
        expire_session(state, replica)
        require(not candidates(state))
        announce_leader(state, None)

    @action
    def fence_leader_and_elect(state: State, replica: Replica, successor: Replica) -> None:
        require(replica != successor, state.quorum.leader == replica)
        expire_session(state, replica)
        elect(state, successor)

    @action
    def unfence(state: State, replica: Replica) -> None:
        renew_session(state, replica)
        require(state.quorum.leader is not None or not candidates(state))

    @action
    def unfence_and_elect(state: State, replica: Replica) -> None:
        require(state.quorum.leader is None)
        renew_session(state, replica)
        change_isr(state, state.quorum.isr)  # the same ISR, but pending proposals become outdated
        elect(state, replica)

    @action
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

    def announce_leader(state: State, leader: Replica) -> None:
        epoch = state.next_epoch
        require(epoch < epochs)
        state.quorum.leader, state.quorum.leader_epoch, state.next_epoch = leader, epoch, epoch + 1
        state.requests[epoch] = record(leader=leader, isr=state.quorum.isr)

    # Failures

    @action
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

    @action
    def register_uncleanly(state: State, replica: Replica) -> None:
        """A crashed broker restarts. It may have lost records, so it is neither in sync nor eligible."""
        own = state.replicas[replica]
        require(not own.up, replica in state.quorum.fenced)
        change_isr(state, state.quorum.isr - {replica})
        state.quorum.eligible.discard(replica)
        require(state.quorum.leader is not None or not candidates(state))
        own.up, own.registration = True, state.quorum.leader_epoch
        for other in state.replicas.values():
            other.positions[replica] = None  # fetches of its earlier broker epoch no longer count (KIP-903)

    actions = [
        *(become_leader, write, advance_high_watermark),
        *(follow, fetch_diverging if on_fetch else ask_and_truncate, fetch_record, fetch_nothing, fetch_out_of_range),
        *(propose_shrink, propose_expansion, controller_alters_isr, leader_replays_partition),
        *(fence, fence_leader, fence_leader_and_elect, unfence, unfence_and_elect, elect_preferred),
        *(lose_power, register_uncleanly),
    ]
    return protocol(
        "replication",
        variables=variables,
        initial=initial,
        actions=actions,
        invariants=[durability, agreement],
        witnesses=[record_acknowledged],
    )
