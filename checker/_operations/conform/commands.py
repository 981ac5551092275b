"""Lists the commands that Kafka's brokers can be given next, each with the states to which it may lead in the model.

`brokers.Replication` tries them all. A command and a step of the model are paired by a name, such as "fetch B". To
replay is to apply a record of the controller, which the model calls `quorum`. `likeness` reads the model's variables,
and `real` is the state of Kafka's brokers.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.checker._operations.conform.comparison import NAMES, NOBODY, Question
from tidegauge.checker._operations.conform.likeness import Brokers, Likeness
from tidegauge.model.language import step_text
from tidegauge.model.language.protocol import State, Step

#: Steps that Kafka's brokers take by themselves, as a part of others.
HIDDEN: Final = ("advance_high_watermark", "propose_expansion")


@dataclass(frozen=True, slots=True)
class Move:
    """A command for Kafka's brokers (none if only the controller acts), and its possible results in the model."""

    command: Question | None
    outcomes: tuple[State, ...]


def moves(likeness: Likeness, state: State, real: Brokers, steps: Sequence[tuple[Step, State]]) -> dict[str, Move]:
    """By name, the controller's steps and every command for a broker. A command without a step of the model must change
    nothing. `steps` are the model's enabled steps."""
    outcomes: dict[str, list[State]] = {}
    moves_by_name: dict[str, Move] = {}
    for step, after in steps:
        if name := _name_command_for_step(step):
            outcomes.setdefault(name, []).append(after)
        elif step.action not in HIDDEN:
            moves_by_name[step_text(likeness.protocol, step)] = Move(None, (after,))
    fenced = likeness.members(state, "quorum", "fenced")
    for name, command in _list_commands(likeness, state, real, outcomes):
        # An AlterPartition response ("answer") corresponds to the same step as replaying the record.
        model_states = outcomes.get(name.replace("answer", "replay"), [state])
        moves_by_name[name] = Move({**command, "fenced": fenced}, tuple(model_states))
    return moves_by_name


def _name_command_for_step(step: Step) -> str:
    """The name of the command for a step of the model; none for the controller's steps and hidden ones."""
    broker = NAMES[step.arguments[0]]
    match step.action:
        case "write":
            return f"write {broker}"
        case "propose_shrink":
            return f"shrink {broker}"
        case "leader_replays_partition":
            return f"replay {broker}"
        # The last argument is the leader epoch.
        case "become_leader" | "follow":
            return f"replay {broker} {step.arguments[-1]}"
        case "fetch_unanswered":
            return f"fetch {broker} in vain"
        case action:
            return f"fetch {broker}" if action.startswith("fetch_") else ""


def _list_commands(
    likeness: Likeness, state: State, real: Brokers, outcomes: Collection[str]
) -> Iterator[tuple[str, dict[str, Any]]]:
    for broker in range(likeness.bounds.replicas):
        name = NAMES[broker]
        leader = likeness.value(state, "replicas", name, "leader")
        if leader == broker:
            yield from _list_leader_commands(likeness, state, broker, outcomes)
        elif leader != NOBODY:
            yield f"fetch {name}", {"do": "fetch", "broker": broker, "answered": True}
            yield f"fetch {name} in vain", {"do": "fetch", "broker": broker, "answered": False}
        # A broker may learn of any newer election. The model's `requests` has the leader and ISR of each epoch.
        for epoch in range(real[broker]["leader_epoch"] + 1, likeness.value(state, "next_epoch")):
            elected = likeness.value(state, "requests", str(epoch), "leader")
            isr = likeness.members(state, "requests", str(epoch), "isr")
            yield f"replay {name} {epoch}", _build_replay_command(broker, elected, epoch, isr)


def _list_leader_commands(
    likeness: Likeness, state: State, leader: int, outcomes: Collection[str]
) -> Iterator[tuple[str, dict[str, Any]]]:
    name = NAMES[leader]
    bounds = likeness.bounds
    record = likeness.value(state, "next_record")
    if record < bounds.records and likeness.value(state, "replicas", name, "log", "length") < bounds.log_size:
        yield f"write {name}", {"do": "write", "broker": leader, "record": record}
    yield f"shrink {name}", {"do": "shrink", "broker": leader}
    if f"replay {name}" in outcomes:
        epoch = likeness.value(state, "quorum", "leader_epoch")
        isr = likeness.members(state, "quorum", "isr")
        yield f"replay {name}", _build_replay_command(leader, leader, epoch, isr)
        if isr == likeness.members(state, "replicas", name, "proposal", "isr"):
            yield f"answer {name}", {"do": "answer", "broker": leader}


def _build_replay_command(broker: int, leader: int, epoch: int, isr: list[int]) -> dict[str, Any]:
    return {"do": "replay", "broker": broker, "leader": leader, "epoch": epoch, "isr": isr}


def start(replicas: int, min_insync: int, leader: int) -> list[Question]:
    """Return the commands that create new brokers and tell each broker of the first leader."""
    reset = {"do": "start", "replicas": replicas, "min_insync": min_insync}
    brokers = list(range(replicas))
    return [
        {**command, "fenced": ()}
        for command in (reset, *(_build_replay_command(broker, leader, 0, brokers) for broker in brokers))
    ]
