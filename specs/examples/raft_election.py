"""Raft's leader election, over channels that lose and reorder messages. There are no logs."""

from typing import Annotated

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
)

nodes = parameter(3)
terms = parameter(2)
in_flight = parameter(2)  # how many messages the network can hold
durable_vote = parameter(True)  # a node's vote survives its restart

MAJORITY = nodes // 2 + 1

Term = Annotated[int, Range(0, terms)]
Index = Annotated[int, Range(0, in_flight - 1)]  # of a message in the network
Role = Annotated[str, Enum("Role", ("follower", "candidate", "leader"))]
Kind = Annotated[str, Enum("Kind", ("request", "vote"))]


class Node(Individual, count=nodes):
    """The name of a node: A, B, C and so on."""


class Server(Struct):
    """What a node knows."""

    term: Term
    role: Role
    voted: bool  # in this term
    votes: set[Node]  # that the node has received as a candidate


class Message(Struct):
    """A request for a vote, or a vote."""

    kind: Kind
    term: Term
    source: Node
    target: Node


class State(Struct):
    """The nodes, and the messages in flight."""

    nodes: FullDict[Node, Server]
    network: Annotated[BoundedList[Message], Range(0, in_flight)]


@action
def time_out(state: State, node: Node) -> None:
    """A node starts an election in the next term and votes for itself."""
    server = state.nodes[node]
    require(server.role != "leader", server.term < terms)
    state.nodes[node] = Server(term=server.term + 1, role="candidate", voted=True, votes={node})


@action
def request_vote(state: State, node: Node, peer: Node) -> None:
    """A candidate asks a peer. It may ask again, so requests can be duplicated."""
    server = state.nodes[node]
    require(node != peer, server.role == "candidate", peer not in server.votes, not state.network.is_full)
    state.network.append(Message(kind="request", term=server.term, source=node, target=peer))


def receive(state: State, node: Node, index: Index, kind: Kind) -> Message:
    """Take any message in flight, not only the oldest. A newer term makes the receiver a follower."""
    require(index < len(state.network))
    message = state.network.pop(index)
    server = state.nodes[node]
    require(message.target == node, message.kind == kind, message.term >= server.term)
    require(message.source is not None)  # a proof also meets unreachable states, in which a list's names may be None
    if message.term > server.term:
        state.nodes[node] = Server(term=message.term, role="follower", voted=False, votes=set())
    return message


@action
def grant_vote(state: State, node: Node, index: Index) -> None:
    request = receive(state, node, index, "request")
    server = state.nodes[node]
    require(not server.voted)
    server.voted = True
    state.network.append(Message(kind="vote", term=server.term, source=node, target=request.source))


@action
def count_vote(state: State, node: Node, index: Index) -> None:
    vote = receive(state, node, index, "vote")
    server = state.nodes[node]
    require(server.role == "candidate")
    server.votes.add(vote.source)
    if len(server.votes) >= MAJORITY:
        server.role = "leader"


@action
def lose(state: State, index: Index) -> None:
    """A message is lost, or its receiver ignores it."""
    require(index < len(state.network))
    state.network.pop(index)


@action
def restart(state: State, node: Node) -> None:
    """The term survives a restart. Raft needs the vote to survive too."""
    server = state.nodes[node]
    server.role = "follower"
    server.votes = set()
    if not durable_vote:
        server.voted = False


@invariant
def election_safety(state: State) -> bool:
    """No two nodes lead in the same term."""
    pairs = [(state.nodes[node], state.nodes[peer]) for node in Node for peer in Node if node != peer]
    return all(
        server.term != other.term for server, other in pairs if server.role == "leader" and other.role == "leader"
    )


@reachable
def leader_elected(state: State) -> bool:
    """Some node wins an election."""
    return any(server.role == "leader" for server in state.nodes.values())


raft = protocol(
    "Raft election",
    variables=State,
    actions=[time_out, request_vote, grant_vote, count_vote, lose, restart],
    invariants=[election_safety],
    witnesses=[leader_elected],
)
