"""Multi-Paxos over one register. Messages stay for ever, so each may arrive late, twice or never.

Commands are numbered. The first `writes` of them write their own number to the register, and the others read it.
Without `guarded`, the action `learn` has a bug that takes three ballots to show.
"""

from itertools import combinations, permutations
from typing import Annotated

from tidegauge.model.language import terminal
from tidegauge.model.plain import (
    BoundedList,
    Enum,
    FullDict,
    Individual,
    Messages,
    MessageSet,
    Range,
    Struct,
    action,
    invariant,
    parameter,
    protocol,
    require,
)

replicas = parameter(3)
writes = parameter(1)
reads = parameter(1)
ballots = parameter(2)
guarded = parameter(False)  # a replica learns a command only if a quorum has accepted the ballot of its own vote

COMMANDS = writes + reads  # the log has a slot for each
QUORUM = replicas // 2 + 1

Ballot = Annotated[int, Range(1, ballots)]
BallotOrZero = Annotated[int, Range(0, ballots)]  # 0 before the first ballot
Command = Annotated[int, Range(0, COMMANDS - 1)]
Slot = Annotated[int, Range(0, COMMANDS - 1)]
Phase = Annotated[str, Enum("Phase", ("empty", "preparing", "accepting", "committed"))]


class Node(Individual, count=replicas):
    """The name of a node: A, B, C and so on."""


class Entry(Struct, written="{command} {phase}"):
    """A slot of a node's log."""

    phase: Phase
    command: Command | None


class Vote(Struct, written="{command}@{ballot}"):
    """The command that a node has accepted for a slot, and the ballot in which it did."""

    ballot: BallotOrZero
    command: Command | None


class Replica(Struct):
    """What a node knows."""

    leader: Node | None
    ballot: BallotOrZero  # the highest that the node has seen
    prepared: BallotOrZero  # the ballot in which the node has taken over as leader
    log: FullDict[Slot, Entry]
    votes: FullDict[Slot, Vote]  # the node's last vote in each slot
    applied: Annotated[int, Range(0, COMMANDS)]  # how many slots the node has executed
    value: Command | None  # of the register


class Prepare(Struct, payload=["sender"]):
    """Phase 1a: a node asks to lead a ballot. The sender is payload, since a ballot has only one leader."""

    ballot: Ballot
    sender: Node


class Promise(Struct):
    """Phase 1b: a node follows that leader, and reports its votes."""

    ballot: Ballot
    sender: Node
    votes: FullDict[Slot, Vote]


class Accept(Struct, payload=["sender", "command"]):
    """Phase 2a: the leader proposes a command for a slot."""

    ballot: Ballot
    slot: Slot
    sender: Node
    command: Command


class Accepted(Struct):
    """Phase 2b: a node has voted for that command."""

    ballot: Ballot
    slot: Slot
    sender: Node


class Chosen(Struct):
    """The leader has committed a slot."""

    slot: Slot


class Net(Messages):
    """Every message that has been sent."""

    prepare: MessageSet[Prepare]
    promise: MessageSet[Promise]
    accept: MessageSet[Accept]
    accepted: MessageSet[Accepted]
    chosen: MessageSet[Chosen]


class Event(Struct):
    """A client calls a command, or the command returns the value that the register had before it."""

    returns: bool
    command: Command
    value: Command | None


class State(Struct):
    """The nodes, the network, and what the register's clients have seen."""

    nodes: FullDict[Node, Replica]
    net: Net
    history: Annotated[BoundedList[Event], Range(0, 2 * COMMANDS)]  # full once every command has returned
    halted: set[Node]


def running(state: State, me: Node) -> Replica:
    """Return the node's variables. Nodes run only while some command has yet to return."""
    require(not state.history.is_full)
    return state.nodes[me]


def record_event(state: State, returns: bool, command: Command, value: Command | None) -> None:
    """A later leader may propose or commit a command again, so add the event only if it is new."""
    if not any((event.returns, event.command, event.value) == (returns, command, value) for event in state.history):
        state.history.append(Event(returns=returns, command=command, value=value))


# Phase 1: a node becomes the leader of a ballot


def follow(state: State, me: Node, leader: Node, ballot: Ballot) -> None:
    """Promise to ignore older ballots, and report the node's votes."""
    replica = running(state, me)
    require(ballot > replica.ballot)
    replica.leader = leader
    replica.ballot = ballot
    if leader == me:
        replica.prepared = 0
    for entry in replica.log.values():
        if entry.phase == "accepting":
            entry.phase = "preparing"
    state.net.promise.send(Promise(ballot=ballot, sender=me, votes=replica.votes))


@action
def phase_1a(state: State, me: Node, ballot: Ballot) -> None:
    require(state.nodes[me].leader != me, not state.net.prepare.any(ballot=ballot))
    follow(state, me, me, ballot)
    state.net.prepare.send(Prepare(ballot=ballot, sender=me))


@action
def phase_1b(state: State, me: Node, m: Prepare) -> None:
    follow(state, me, m.sender, m.ballot)


def is_reported(state: State, ballot: Ballot, slot: Slot, vote: Vote) -> bool:
    """Return whether some promise for the ballot has this vote in the slot."""
    return state.net.promise.any(
        lambda m: m.votes[slot].ballot == vote.ballot and m.votes[slot].command == vote.command, ballot=ballot
    )


@action
def take_over(state: State, me: Node, ballot: Ballot) -> None:
    replica = running(state, me)
    require(replica.leader == me, replica.ballot == ballot, replica.prepared == 0)
    require(state.net.promise.count(ballot=ballot) >= QUORUM)
    replica.prepared = ballot
    # The command of a slot's latest vote may have been chosen, so the leader proposes that command again.
    for slot, entry in replica.log.items():
        entry.command = None
        for vote_ballot in range(1, ballots + 1):
            for command in reversed(range(COMMANDS)):
                if is_reported(state, ballot, slot, Vote(ballot=vote_ballot, command=command)):
                    entry.command = command
        if entry.command is not None and entry.phase != "committed":
            entry.phase = "accepting"
            state.net.accept.send(Accept(ballot=ballot, slot=slot, sender=me, command=entry.command))


# Phase 2: the leader has a command chosen for each slot


def cast_vote(state: State, me: Node, ballot: Ballot, slot: Slot, command: Command) -> None:
    state.nodes[me].log[slot] = Entry(phase="accepting", command=command)
    state.nodes[me].votes[slot] = Vote(ballot=ballot, command=command)
    state.net.accepted.send(Accepted(ballot=ballot, slot=slot, sender=me))


def is_taken(state: State, replica: Replica, command: Command) -> bool:
    """Return whether the command has returned, or is in the replica's log."""
    has_returned = any(event.returns and event.command == command for event in state.history)
    return has_returned or any(entry.command == command for entry in replica.log.values())


@action
def phase_2a(state: State, me: Node, ballot: Ballot, slot: Slot, command: Command) -> None:
    replica = running(state, me)
    require(replica.leader == me, replica.ballot == ballot, replica.prepared == ballot)
    # The leader proposes the next command, in the next slot.
    require(replica.log[slot].phase == "empty")
    for earlier_command in range(command):
        require(is_taken(state, replica, earlier_command))
    require(not is_taken(state, replica, command))
    for earlier_slot in range(slot):
        require(replica.log[earlier_slot].phase != "empty")
    record_event(state, returns=False, command=command, value=None)
    cast_vote(state, me, ballot, slot, command)
    state.net.accept.send(Accept(ballot=ballot, slot=slot, sender=me, command=command))


@action
def phase_2b(state: State, me: Node, m: Accept) -> None:
    replica = running(state, me)
    require(m.ballot >= replica.ballot, m.ballot > replica.votes[m.slot].ballot)
    replica.leader = m.sender
    replica.ballot = m.ballot
    cast_vote(state, me, m.ballot, m.slot, m.command)


def execute(replica: Replica, slot: Slot) -> None:
    entry = replica.log[slot]
    require(replica.applied == slot, entry.phase == "accepting")
    entry.phase = "committed"
    replica.applied = slot + 1
    command = -1 if entry.command is None else entry.command  # an accepted entry has one, but its type allows None
    if command < writes:
        replica.value = entry.command


@action
def commit(state: State, me: Node, ballot: Ballot, slot: Slot, command: Command) -> None:
    replica = running(state, me)
    require(replica.leader == me, replica.ballot == ballot, replica.prepared == ballot)
    require(replica.log[slot].command == command, state.net.accepted.count(ballot=ballot, slot=slot) >= QUORUM)
    record_event(state, returns=True, command=command, value=replica.value)
    execute(replica, slot)
    state.net.chosen.send(Chosen(slot=slot))


@action
def learn(state: State, me: Node, m: Chosen) -> None:
    require(state.nodes[me].leader != me)
    if guarded:  # `Chosen` names no ballot, and this replica's vote may be for another command in an older ballot
        require(state.net.accepted.count(ballot=state.nodes[me].votes[m.slot].ballot, slot=m.slot) >= QUORUM)
    execute(running(state, me), m.slot)


# The end of a run, and what the clients have seen by then


@action
def halt(state: State, me: Node) -> None:
    require(state.history.is_full, me not in state.halted)
    state.halted.add(me)


@terminal
def halted(state: State) -> bool:
    return all(node in state.halted for node in Node)


def find_event(state: State, command: Command, returns: bool) -> int:
    """Return the position of the command's call or return in a full history."""
    events = [(position, state.history[position]) for position in range(2 * COMMANDS)]
    return next((position for position, event in events if event.returns == returns and event.command == command), 0)


def has_results(order: tuple[Command, ...], results: list[Command | None]) -> bool:
    """Return whether a single register gives these results, if it executes the commands in this order."""
    value = None
    for command in order:
        if results[command] != value:
            return False
        if command < writes:
            value = command
    return True


@invariant
def linearizable(state: State) -> bool:
    if not state.history.is_full:
        return True
    called_at = [find_event(state, command, returns=False) for command in range(COMMANDS)]
    returned_at = [find_event(state, command, returns=True) for command in range(COMMANDS)]
    results = [state.history[position].value for position in returned_at]
    # Some order of the commands explains their results, and respects real time.
    return any(
        has_results(order, results)
        and all(called_at[earlier] < returned_at[later] for earlier, later in combinations(order, 2))
        for order in permutations(range(COMMANDS))
    )


multi_paxos = protocol(
    "multi_paxos",
    variables=State,
    actions=[phase_1a, phase_1b, take_over, phase_2a, phase_2b, commit, learn, halt],
    invariants=[linearizable],
    witnesses=[halted],
    terminal=[halted],
)
