"""Clients add one to a stored counter under a lock that can expire. The storage refuses older tokens."""

from typing import Annotated

from tidegauge.model.plain import (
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
)

client_count = parameter(2)
tokens = parameter(3)
fixed = parameter(1)  # with 0, a read does not raise the fence

Count = Annotated[int, Range(0, tokens)]


class Name(Individual, count=client_count): ...


class Service(Struct):
    token: Count


class Storage(Struct):
    fence: Count
    value: Count


class Client(Struct):
    done: bool


class State(Struct):
    clients: FullDict[Name, Client]
    service: Service
    storage: Storage
    writes: Count  # history


@action(by=Client)
async def increment(state: State, client: Name) -> None:
    token = await acquire(state)
    value = await read(state, token)
    await write(state, token, value)
    state.clients[client].done = True


@handler(by=Service)
async def acquire(state: State) -> Count:
    require(state.service.token < tokens)
    state.service.token += 1
    return state.service.token


@handler(by=Storage)
async def read(state: State, token: Count) -> Count:
    require(token >= state.storage.fence)
    if fixed:
        state.storage.fence = token
    return state.storage.value


@handler(by=Storage)
async def write(state: State, token: Count, seen: Count) -> None:
    require(token >= state.storage.fence)
    state.storage.fence, state.storage.value = token, seen + 1
    state.writes += 1


@invariant
def no_lost_update(state: State) -> bool:
    return state.storage.value == state.writes


@reachable
def counts_to_two(state: State) -> bool:
    return state.storage.value == 2


actions = [increment]
counter = protocol("counter", variables=State, actions=actions, invariants=[no_lost_update], witnesses=[counts_to_two])
