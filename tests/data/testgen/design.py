"""A design with every type of a driver, and with names and text that trouble each language."""

from typing import Annotated

from tidegauge.model.plain import (
    BoundedList,
    Individual,
    Messages,
    MessageSet,
    Range,
    Struct,
    action,
    invariant,
    protocol,
    require,
)

Number = Annotated[int, Range(0, 1)]


class Node(Individual, count=2):
    pass


class String(Struct):
    default: Number | None


class Note(Struct):
    sender: Node
    receiver: Node
    type: Number


class Option(Struct):
    sender: Node


class Net(Messages):
    note: MessageSet[Note]
    option: MessageSet[Option]


class State(Struct):
    class_: Node | None
    seen_by: set[Node]
    seenBy: dict[Node, bool]  # noqa: N815  # collides with seen_by in Java and Go
    log: Annotated[BoundedList[String], Range(0, 2)]
    net: Net = Net().per_pair(2, "note").bag(2, "option")
    hidden: bool


@action
def init(state: State, func: Node) -> None:
    r'''Text, not code: */ \u002a/ C:\users """ {{ 1 }} <b> é

    +build ignore
    @deprecated "'''
    require(state.class_ is None, not state.log.is_full)
    state.class_ = func
    state.log.append(String(default=None))
    state.net.option.send(Option(sender=func))


@action
def wait(state: State, from_: Node, new: Number) -> None:
    require(state.class_ is not None)
    state.net.note.send(Note(sender=from_, receiver=from_, type=new))
    state.seenBy[from_] = new == 1


@action
def set_up(state: State, range_: set[Node]) -> None:
    state.seen_by = range_
    state.class_ = None
    state.hidden = True


@invariant
def short(state: State) -> bool:
    return len(state.log) <= 2


design = protocol("design", variables=State, actions=[init, wait, set_up], invariants=[short])
