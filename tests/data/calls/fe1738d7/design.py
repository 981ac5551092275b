"""Nodes copy a number from each other and report it to a store. The traces beside this file are of release fe1738d7."""

from typing import Annotated

from tidegauge.model.plain import FullDict, Individual, Range, Struct, action, handler, invariant, pause, protocol

Number = Annotated[int, Range(0, 3)]


class Name(Individual, count=3): ...


class Node(Struct):
    number: Number


class Store(Struct):
    number: Number


class State(Struct):
    nodes: FullDict[Name, Node]
    store: Store


@handler(by=Store)
async def swap(state: State, number: Number) -> Number:
    old = state.store.number
    state.store.number = number
    return old


@action(by=Node)
def count(state: State, me: Name) -> None:
    state.nodes[me].number = (state.nodes[me].number + 1) % 4


@action
async def copy(state: State, source: Name, target: Name) -> None:
    number: Number = state.nodes[source].number
    await pause()
    state.nodes[target].number = number


@action(by=Node)
async def trade(state: State, me: Name, target: Name) -> None:
    old = await swap(state, state.nodes[me].number)
    state.nodes[target].number = old


@action
async def report(state: State, source: Name) -> None:
    await swap(state, state.nodes[source].number)


@invariant
def fine(state: State) -> bool:
    return state.store.number <= 3


design = protocol("design", variables=State, actions=[count, copy, trade, report], invariants=[fine])
