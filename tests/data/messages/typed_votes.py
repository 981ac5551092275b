"""A design with two kinds of message, which a type checker accepts without a cast."""

from typing import Annotated, Literal

from tidegauge.model.plain import Individual, Messages, MessageSet, NotNone, Range, Struct, action, protocol, require

Term = Annotated[int, Range(0, 1)]


class Node(Individual, count=2): ...


class Ask(Struct):
    sender: Node
    receiver: NotNone[Node]
    term: NotNone[Term]


class Vote(Struct):
    sender: Node
    receiver: Literal["Controller"]
    term: Term


class Net(Messages):
    ask: MessageSet[Ask]
    vote: MessageSet[Vote]


class State(Struct):
    net: Net = Net().per_pair(2, "ask")
    leader: Node | None
    term: Term | None


@action
def elect(state: State, me: Node, term: Term) -> None:
    require(state.net.vote.all(lambda m: m.term < term), state.net.ask.count(sender=me) == 0)
    state.leader = me
    state.term = term


@action
def ask(state: State, me: Node) -> None:
    require(state.leader is not None, state.term is not None)
    state.net.ask.send(Ask(sender=me, receiver=state.leader, term=state.term))


@action
def vote(state: State, m: Ask) -> None:
    state.net.ask.discard(m)
    state.net.vote.send(Vote(sender=m.receiver, receiver="Controller", term=m.term))


votes = protocol("votes", variables=State, actions=[elect, ask, vote])
