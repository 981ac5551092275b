"""Raft's leader election, over channels that lose and reorder messages. There are no logs."""

# ruff: noqa: F821  # Node and Index depend on the bounds: protocol(domains=...) defines them
from tidegauge.model.language import Bool, Enum, Map, Range, Record, Scalarset, Sequence, Set, action, all_of, any_of
from tidegauge.model.language import implies, invariant, protocol, reachable, record, require, where

Role = Enum("Role", ("follower", "candidate", "leader"))
Kind = Enum("Kind", ("request", "vote"))


@action
def time_out(state, node: "Node", *, last_term):
    """A node starts an election in the next term and votes for itself."""
    me = state.nodes[node]
    require(me.role != "leader", me.term < last_term)
    me.term, me.role, me.voted, me.votes = me.term + 1, "candidate", True, me.votes.just(node)


@action
def request_vote(state, node: "Node", peer: "Node"):
    """A candidate asks a peer. It may ask again, so requests can be duplicated."""
    me = state.nodes[node]
    require(node != peer, me.role == "candidate", ~me.votes.has(peer), ~state.network.is_full)
    state.network.append(record(kind="request", term=me.term, source=node, target=peer))


def receive(state, node, index, kind):
    """Take any message in flight, not only the oldest. A newer term makes the receiver a follower."""
    require(state.network.has(index))
    message, me = state.network.pop(index), state.nodes[node]
    require(message.target == node, message.kind == kind, message.term >= me.term, message.source.is_some)
    follower = record(term=message.term, role="follower", voted=False, votes=set())
    state.nodes[node] = where(message.term > me.term, follower, me)
    return message, me


@action
def grant_vote(state, node: "Node", index: "Index"):
    message, me = receive(state, node, index, "request")
    require(~me.voted)
    me.voted = True
    state.network.append(record(kind="vote", term=me.term, source=node, target=message.source))


@action
def count_vote(state, node: "Node", index: "Index", *, majority):
    message, me = receive(state, node, index, "vote")
    require(me.role == "candidate")
    me.votes.add(message.source)
    me.role = where(me.votes.size >= majority, "leader", me.role)


@action
def lose(state, index: "Index"):
    """A message is lost, or its receiver ignores it."""
    require(state.network.has(index))
    state.network.pop(index)


@action
def restart(state, node: "Node", *, durable):
    """The term survives a restart. Raft needs the vote to survive too."""
    me = state.nodes[node]
    me.role, me.votes, me.voted = "follower", set(), me.voted & durable


@invariant
def election_safety(state):
    """No two nodes lead in the same term."""
    pairs = [(state.nodes[a], state.nodes[b]) for a in state.nodes for b in state.nodes if a != b]
    return all_of(implies((a.role == "leader") & (b.role == "leader"), a.term != b.term) for a, b in pairs)


@reachable
def leader_elected(state):
    """Some node wins an election."""
    return any_of(node.role == "leader" for node in state.nodes.values())


def raft(nodes=3, terms=2, in_flight=2, durable_vote=1):
    Node, Term = Scalarset("Node", nodes), Range(0, terms)
    return protocol(
        "Raft election",
        variables={
            "nodes": Map(Node, Record(term=Term, role=Role, voted=Bool(), votes=Set(Node))),
            "network": Sequence(Record(kind=Kind, term=Term, source=Node, target=Node), in_flight),
        },
        actions=[time_out, request_vote, grant_vote, count_vote, lose, restart],
        invariants=[election_safety],
        witnesses=[leader_elected],
        domains={"Node": Node, "Index": Range(0, in_flight - 1)},
        mechanisms={"last_term": terms, "majority": nodes // 2 + 1, "durable": bool(durable_vote)},
    )
