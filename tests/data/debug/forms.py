"""Uses the parts of the typed language that no shipped design does."""

# ruff: noqa: F403, F405, ARG001  # `import *` is one of those parts, and `quiet()` takes no state

from __future__ import annotations

from typing import Annotated, Literal

from tidegauge.model.language import enabled, implies, quiet
from tidegauge.model.plain import *
from tidegauge.model.plain import BoundedList, FullDict, Individual, Messages, MessageSet, Struct, parameter

nodes = parameter(2)
Small = Annotated[int, Range(0, 2)]
Large = Annotated[int, Range(7, 9)]
Phase = Annotated[str, Enum("Phase", ("working", "done", "aborted"))]


class Node(Individual, count=nodes): ...


class Ping(Struct):
    sender: Literal["Hub"]
    receiver: Node


class Vote(Struct, payload=["term"]):
    sender: Node
    term: Small
    seen: set[Node]


class Note(Struct):
    sender: Node
    receiver: Literal["Hub"]
    flag: bool


class Net(Messages):
    ping: MessageSet[Ping]
    vote: MessageSet[Vote]
    note: MessageSet[Note]


class State(Struct):
    count: Small
    total: Annotated[int, Range(0, 12)]
    phases: set[Phase]
    first: Phase | None
    numbers: set[Large]
    lowest: Large | None
    flags: dict[Node, bool]
    known: FullDict[Node, set[Node]]
    queue: Annotated[BoundedList[Small], Range(0, 2)]
    net: Net = Net().bag(2, "ping").duplicating("ping", "vote").lossy("vote").per_pair(3, "note")


@action
def ping(state: State, receivers: set[Node]) -> None:
    state.net.ping.broadcast(receivers)


@action
def vote(state: State, m: Ping) -> None:
    state.net.ping.discard(m)
    state.net.vote.send(sender=m.receiver, term=state.count, seen=state.known[m.receiver])


@action(fair="weak")
def take_vote(state: State, m: Vote) -> None:
    state.known[m.sender] ^= m.seen | state.flags.keys()
    state.net.vote.discard(term=m.term)


@action
def note(state: State, node: Node, flag: bool) -> None:
    state.flags[node] = flag
    state.net.note.send(Note(sender=node, receiver="Hub", flag=flag))


@action
def resend(state: State, m: Note) -> None:
    state.net.note.send(m)
    state.net.note.discard(m)


@action
def forget(state: State, node: Node) -> None:
    state.net.note.discard(flag=state.flags.pop(node))
    state.net.ping.discard(receiver=node)


@action
def tally(state: State) -> None:
    state.total = state.net.ping.count() + state.net.vote.count() + state.net.note.count(lambda m: m.flag)


@action
def toggle(state: State, phase: Phase, number: Large) -> None:
    state.phases ^= {phase}
    state.numbers ^= {number}
    state.first = next(iter(state.phases), None)
    state.lowest = next(iter({other for other in Large if other not in state.numbers}), None)


@action
def increment(state: State, *, step) -> None:
    state.count += step()


@action
def push(state: State) -> None:
    state.queue.append(state.count)


@action
def repeat(state: State, start: Small) -> None:
    state.queue.extend(state.queue[start:])


@action
def rotate(state: State) -> None:
    state.queue.append(state.count)
    state.count = state.queue.pop(0)


@action
def clear(state: State) -> None:
    old_queue = copy_of(state.queue)
    del state.queue[1:]
    state.phases.clear()
    reset(state, "count", "known")
    require(len(old_queue) == 2)


@invariant
def votes_are_current(state: State) -> bool:
    return state.net.vote.all(lambda m: m.term == state.count) or state.net.note.any(flag=True)


@invariant
def rests_with_a_full_queue(state: State) -> bool:
    return implies(quiet(), enabled(clear))


forms = protocol(
    "forms",
    variables=State,
    actions=[ping, vote, take_vote, note, resend, forget, tally, toggle, increment, push, repeat, rotate, clear],
    invariants=[votes_are_current, rests_with_a_full_queue],
    mechanisms={"step": lambda: 1},
)
