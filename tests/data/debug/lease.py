"""A lock service leases a store to one client at a time. Grants and writes can be late."""

from typing import Annotated, Literal

from tidegauge.model.plain import (
    BoundedList,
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

clients = parameter(2)
tokens = parameter(3)
ticks = parameter(4)
fencing = parameter(0)
DURATION = 2

Token = Annotated[int, Range(0, tokens)]
Time = Annotated[int, Range(0, ticks + DURATION)]


class Client(Individual, count=clients): ...


class Grant(Struct):
    sender: Literal["Lock"]
    receiver: Client
    token: Token
    until: Time


class Write(Struct):
    sender: Client
    receiver: Literal["Store"]
    token: Token


class Net(Messages):
    grant: MessageSet[Grant]
    write: MessageSet[Write]


class State(Struct):
    now: Time
    issued: Token
    expires: Time
    token: FullDict[Client, Token]
    until: FullDict[Client, Time]
    log: Annotated[BoundedList[Token], Range(0, 3)]
    net: Net


@action
def tick(state: State) -> None:
    require(state.now < ticks)
    state.now += 1


@action
def grant(state: State, client: Client) -> None:
    require(state.now >= state.expires, state.issued < tokens)
    state.issued += 1
    state.expires = state.now + DURATION
    state.net.grant.send(Grant(sender="Lock", receiver=client, token=state.issued, until=state.expires))


@action
def take_grant(state: State, m: Grant) -> None:
    state.net.grant.discard(m)
    state.token[m.receiver], state.until[m.receiver] = m.token, m.until


@action
def write(state: State, client: Client) -> None:
    require(state.now < state.until[client])
    state.net.write.send(Write(sender=client, receiver="Store", token=state.token[client]))


@action
def store(state: State, m: Write) -> None:
    require(len(state.log) < 3)
    state.net.write.discard(m)
    if not fencing or all(m.token >= each for each in state.log):
        state.log.append(m.token)


@invariant
def in_order(state: State) -> bool:
    """No write of an old lease follows a write of a newer one."""
    return all(state.log[i] <= state.log[i + 1] for i in range(len(state.log) - 1))


lease = protocol("lease", variables=State, actions=[tick, grant, take_grant, write, store], invariants=[in_order])
