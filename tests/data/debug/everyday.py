"""Uses a switch, `zip`, `sorted`, loops over messages, `Literal` and defaults."""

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
    reset,
)

fencing = parameter(False)
Small = Annotated[int, Range(0, 2)]
Role = Literal["idle", "busy", "away"]


class Node(Individual, count=2): ...


class Ping(Struct):
    role: Role
    number: Small


class Note(Struct):
    sender: Node
    receiver: Literal["Hub"]
    number: Small


class Net(Messages):
    ping: MessageSet[Ping]
    note: MessageSet[Note]


class State(Struct):
    up: bool = True
    fenced: bool = fencing
    count: Small = 1
    leader: Node | None = None
    role: Role = "busy"
    roles: FullDict[Node, Role]
    log: Annotated[BoundedList[Small], Range(0, 3)]
    short: Annotated[BoundedList[Small], Range(0, 2)]
    net: Net = Net().lossy().duplicating("ping").per_pair(2, "note")


def initial(state: State) -> None:
    state.count = 2


@action
def push(state: State, number: Small) -> None:
    if len(state.log) == 3:
        del state.log[number:]
    state.log.append(number)
    state.up = sorted(state.log[1:]) != state.log[1:]


@action
def compare(state: State, number: Small) -> None:
    reset(state, "leader")
    state.count = 0
    for old, new in zip(state.log, state.short, strict=False):
        state.count += old == new
    state.short = state.short[-1:]
    state.short.append(number)


@action
def send(state: State, node: Node, role: Role) -> None:
    require(not any(m.role == role for m in state.net.ping))
    state.role = next(other for other in Role if other != role)
    state.net.ping.send(role=role, number=state.count)
    state.net.note.send(sender=node, number=state.count)
    for owner, new_role in zip(Node, (role, state.role, "away"), strict=False):
        state.roles[owner] = new_role


@action
def look_up(state: State, number: Small) -> None:
    state.count = state.log.index(number) if number in state.log else state.short.count(number)


@invariant
def rises(state: State) -> bool:
    return all(a < b for a, b in zip(state.log, state.log[1:], strict=False))


@invariant
def is_sorted(state: State) -> bool:
    return list(state.log) == sorted(state.log)


@invariant
def notes_are_logged(state: State) -> bool:
    return all(state.log[m.number] > 0 for m in state.net.note if m.number < len(state.log))


@invariant
def some_pair_matches(state: State) -> bool:
    return any(state.roles[note.sender] == ping.role for note in state.net.note for ping in state.net.ping)


everyday = protocol(
    "everyday",
    variables=State,
    initial=initial,
    actions=[push, compare, send, look_up],
    invariants=[rises, is_sorted, notes_are_logged, some_pair_matches],
)
