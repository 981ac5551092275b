"""Lists what to try next when `tidegauge conform` runs Kafka's real broker classes side by side with the model.

For example, if B follows a leader, `moves` has an entry "fetch B". It holds the command `{"do": "fetch", "broker": 1,
...}` for the real code, and the states that the model can reach by a fetch of B. `brokers.Replication` sends each
command, and checks that the real brokers then match the model. Commands and the model's steps are listed separately and
paired by such names, so a command is tried even where the model says that nothing can happen.

There is no real controller. The model's controller, whose variables are under `quorum`, makes the decisions, and a
"replay" command tells a real broker of a decision, as the metadata log would.

A state of the model is a flat tuple. `likeness.value(state, "replicas", "B", "leader")` reads the number
`replicas[B].leader` from it, and `likeness.members` reads a set of brokers. `real` has a dict for each real broker.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Any, Final

from tidegauge.checker.study.operations.conform.comparison import NAMES, NOBODY, Question
from tidegauge.checker.study.operations.conform.likeness import Brokers, Likeness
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
    """Return by name the controller's steps and every command for a broker.

    `steps` has each step that the model can take from `state`, with the state after it.
    """
    outcomes: dict[str, list[State]] = {}
    moves_by_name: dict[str, Move] = {}
    # Group the brokers' steps by command. A step of the controller changes only the model, and needs no command.
    for step, after in steps:
        if name := _name_command_for_step(step):
            outcomes.setdefault(name, []).append(after)
        elif step.action not in HIDDEN:
            moves_by_name[step_text(likeness.protocol, step)] = Move(None, (after,))
    # Every command also tells the real code which brokers the controller has fenced.
    fenced = likeness.members(state, "quorum", "fenced")
    for name, command in _list_commands(likeness, state, real, outcomes):
        # An AlterPartition response ("answer") is the same step of the model as a replay. If the model has no step for
        # a command, the only allowed result is the unchanged state.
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
    """Yield the name and the command for all that a broker can do in the role that it believes it has."""
    for broker in range(likeness.bounds.replicas):
        name = NAMES[broker]
        leader = likeness.value(state, "replicas", name, "leader")
        if leader == broker:
            yield from _list_leader_commands(likeness, state, broker, outcomes)
        elif leader != NOBODY:
            yield f"fetch {name}", {"do": "fetch", "broker": broker, "answered": True}
            # The leader handles this fetch, but the follower gets no response.
            yield f"fetch {name} in vain", {"do": "fetch", "broker": broker, "answered": False}
        # A broker may learn of any newer election. The model's `requests` has the leader and ISR of each epoch.
        for epoch in range(real[broker]["leader_epoch"] + 1, likeness.value(state, "next_epoch")):
            elected = likeness.value(state, "requests", str(epoch), "leader")
            isr = likeness.members(state, "requests", str(epoch), "isr")
            yield f"replay {name} {epoch}", _build_replay_command(broker, elected, epoch, isr)


def _list_leader_commands(
    likeness: Likeness, state: State, leader: int, outcomes: Collection[str]
) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield what a leader can do. `outcomes` has the names of the commands for which the model has a step."""
    name = NAMES[leader]
    bounds = likeness.bounds
    record = likeness.value(state, "next_record")
    # Write only while the finite model has a record id and a place in the log left.
    if record < bounds.records and likeness.value(state, "replicas", name, "log", "length") < bounds.log_size:
        yield f"write {name}", {"do": "write", "broker": leader, "record": record}
    yield f"shrink {name}", {"do": "shrink", "broker": leader}
    # The controller has made a change that this leader has yet to learn of.
    if f"replay {name}" in outcomes:
        epoch = likeness.value(state, "quorum", "leader_epoch")
        isr = likeness.members(state, "quorum", "isr")
        yield f"replay {name}", _build_replay_command(leader, leader, epoch, isr)
        # If the new ISR is what the leader asked for, the news may also come as the response to its request.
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
