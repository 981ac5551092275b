"""Translates a recorded run of real Kafka code into the values that the model must have after each event.

`conform fuzz --against` tests whether the model can do all that Kafka did. Suppose that after some event, Kafka's
controller has broker 1 as the leader. `observations` then yields an `Observation` that includes `{("quorum", "leader"):
1}`, where `quorum` is the model's name for the controller. The caller searches for steps of the model that lead to
those values. A variable that is left out may have any value.

A recorded state is a dictionary with the "controller", the "brokers" and the "acknowledged" records. `_Reader`
translates it piece by piece. Before a run is recorded, `list_unmodelled_events` says which events to avoid, since the
spec's settings leave them out of the model.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from operator import itemgetter
from typing import Any, Final, TypeAlias

from tidegauge.checker.study.operations.conform.comparison import NOBODY
from tidegauge.checker.study.operations.conform.moves import Move, Moves, log_end, min_isr
from tidegauge.checker.study.operations.conform.run_files import BROKERS, Event, Replay

#: Values of the model's variables, by path. A path that the model lacks is ignored, unless it is in `CONSTANTS`.
Values: TypeAlias = "dict[tuple[str, ...], int]"

#: What a model without these variables assumes.
CONSTANTS: Final[Values] = {
    ("quorum", "min_insync"): 2,
    ("quorum", "elr_off"): False,
    **{("quorum", "removed", name): False for name in BROKERS},
    **{("replicas", name, "log_start"): 0 for name in BROKERS},
}

#: For each optional event or situation, this tests whether a spec's settings (`has`) include it in the model.
_IS_MODELLED: Final[dict[str, Callable[[Mapping[str, str]], bool]]] = {
    "delayed-fetch-request": lambda has: has["fetch_requests"] == "may-be-late",
    "delayed-fetch-response": lambda has: has["fetch_answers"] == "may-be-late",
    "multi-record-response": lambda has: has["fetch_answers"] != "may-be-late" or has["response_records"] != "one",
    "stale-checkpoint": lambda has: has["checkpoint"] != "exact",
    "dropped-directory": lambda has: has["failed_directory"] == "dropped",
    "fetch-disconnect": lambda has: has["fetch_answers"] != "arrive",
    "alter-disconnect": lambda has: has["isr_messages"] == "separate",
    "late-fetch": lambda has: has["fetch_requests"] == "may-be-late",
    "late-alter": lambda has: has["isr_messages"] == "separate",
    "begin-shutdown": lambda has: has["shutdown"] != "none",
    "crash": lambda has: has["crash"] != "none",
    "power-loss": lambda has: has["crash"] not in ("none", "process") and has["flush"] != "before-it-counts",
    "checkpoint": lambda has: has["crash"] != "none" and has["checkpoint"] != "lost",
    "reassign": lambda has: has["reassignment"] != "none",
    "cancel-reassignment": lambda has: has["reassignment"] != "none",
    "set-min-isr": lambda has: has["min_insync_change"] != "none",
    "fail-directory": lambda has: has["failed_directory"] != "none",
    "delete-records": lambda has: has["retention"] != "none",
    **dict.fromkeys(  # enabling ELR can raise min ISR
        ("start-without-elr", "disable-elr", "enable-elr"),
        lambda has: has["elr_switch"] == "any" and has["min_insync_change"] != "none",
    ),
    "set-cluster-min-isr": lambda has: has["min_insync_change"] != "none",
    **dict.fromkeys(("delay-directory", "late-directory"), lambda has: has["offline_replicas"] == "unfenced"),
}


def list_unmodelled_events(features: Mapping[str, str]) -> tuple[str, ...]:
    """The kinds of event and the cases that a spec with these features does not claim to have."""
    return tuple(name for name, is_modelled in _IS_MODELLED.items() if not is_modelled(features))


@dataclass(slots=True)
class Observation:
    """Kafka's state after `events`, the last of which is number `length` of the run.

    The model must have the values in `parts`. A part that an event leaves alone is the same object as before. `moves`
    are guessed steps to try before any search, and `last_moves` are tried once the values match.
    """

    events: tuple[Event, ...]
    length: int
    parts: Sequence[Values]
    moves: Sequence[Move]
    last_moves: Sequence[Move]

    @property
    def compared(self) -> Values:
        return {path: value for part in self.parts for path, value in part.items()}


def extra_epochs(replicas: int) -> int:
    """Return how far the model's leader epochs are above Kafka's.

    The recorded partition starts on three of four brokers, so that it can be reassigned. The model starts with all its
    `replicas` assigned. If it has four, it must first remove the last, which takes a leader epoch.
    """
    return replicas - 3


def observations(run: Replay, replicas: int, *, delays_responses: bool) -> Iterator[Observation]:
    """One for the start and one for each event; a fetch and its response count as one if the model cannot part them."""
    reader = _Reader(replicas)
    # `moves` guesses the model's steps for each event, which saves a search when the guess is right.
    moves = Moves(run, extra_epochs(replicas))
    start = Event("start")
    yield Observation((start,), 0, reader.read(run.initial, start), moves.at_start(), moves.after(0))
    events: list[Event] = []
    first_moves: list[Move] = []
    for length, step in enumerate(run.steps, start=1):
        events.append(step.event)
        first_moves += moves.before(length)
        # If the model fetches in one step, it has no state between a request and its response. So hold the request
        # back, and report it together with the response that follows.
        if not delays_responses and step.event.event == "fetch-request" and length < len(run.steps):
            next_event = run.steps[length].event
            if (next_event.event, next_event.broker) == ("fetch-response", step.event.broker):
                continue
        # For such a pair, take the closing guesses of both events.
        last_moves = moves.after(length) if len(events) == 1 else [*moves.after(length - 1), *moves.after(length)]
        yield Observation(tuple(events), length, reader.read(step.state, events[0]), first_moves, last_moves)
        events = []
        first_moves = []


# These are the fields of a recorded broker on which `_read_log` depends.
_LOG_OF: Final = itemgetter("log", "log_start", "status", "failed_directory")


def _is_running(broker: Mapping[str, Any]) -> bool:
    """For the model, a broker whose directory has failed is down."""
    return broker["status"] != "down" and not broker["failed_directory"]


class _Reader:
    """Reads the states of one run, in order.

    Most events change little. A piece of the state that is the very same object as before is not read again.
    """

    def __init__(self, replicas: int) -> None:
        self.names = BROKERS[:replicas]
        self.epoch_offset = extra_epochs(replicas)
        # This has the offset at which each record was first seen in a log.
        self.offsets: dict[int, int] = {}
        self.previous_state: Mapping[str, Any] = {"controller": None, "brokers": [{}] * replicas, "acknowledged": None}
        #: Part 0 is the controller. Each broker then has three parts: its log, its status, and its request to expand
        #: the ISR. The last part has the acknowledged records.
        self.parts: list[Values] = [{}] * (3 * replicas + 2)
        # Whether the last observation demanded a new ISR expansion. That demand must be gone from the next observation,
        # even if Kafka's state is the same.
        self.has_new_expansion = False

    def read(self, state: Mapping[str, Any], event: Event) -> list[Values]:
        if state is self.previous_state and not self.has_new_expansion:
            return self.parts
        parts = list(self.parts)
        previous_state = self.previous_state
        controller = state["controller"]
        has_controller_changed = controller is not previous_state["controller"]
        # A broker's status and request also depend on the controller, so they may change while the broker does not.
        must_reread_all = has_controller_changed or self.has_new_expansion
        self.has_new_expansion = False
        if has_controller_changed:
            parts[0] = self._read_controller(controller)
        for number, old_broker, broker in zip(
            range(len(self.names)), previous_state["brokers"], state["brokers"], strict=False
        ):
            if must_reread_all or broker is not old_broker:
                log_index = 3 * number + 1
                status_index = log_index + 1
                expansion_index = log_index + 2
                if not old_broker or _LOG_OF(broker) != _LOG_OF(old_broker):
                    parts[log_index] = self._read_log(number, broker)
                parts[status_index] = self._read_status(number, broker, controller)
                parts[expansion_index] = self._read_isr_expansion(number, state, event)
                self.has_new_expansion |= any(parts[expansion_index].values())
        if state["acknowledged"] != previous_state["acknowledged"]:
            parts[-1] = self._read_acknowledged(state["acknowledged"])
        self.parts = parts
        self.previous_state = state
        return parts

    def _read_acknowledged(self, records: Sequence[int]) -> Values:
        """Demand each record at its offset. The model may acknowledge more, since a write can time out in Kafka."""
        # A record that no running broker's log has shown has no known offset. Place it after all records seen so far.
        fallback_offset = len(self.offsets)
        return {("acknowledged", f"m{record}"): self.offsets.get(record, fallback_offset) for record in records}

    def _read_controller(self, controller: Mapping[str, Any]) -> Values:
        values: Values = {
            ("quorum", "leader"): controller["leader"],
            ("quorum", "leader_epoch"): controller["leader_epoch"] + self.epoch_offset,
            ("quorum", "last_leader"): next(iter(controller["last_known_elr"]), NOBODY),
            ("quorum", "min_insync"): min_isr(controller),
            ("quorum", "elr_off"): not controller.get("has_elr", True),
        }
        for number, name in enumerate(self.names):
            values["quorum", "isr", name] = number in controller["isr"]
            values["quorum", "eligible", name] = number in controller["elr"]
            values["quorum", "removed", name] = number not in controller["replicas"]
        return values

    def _read_log(self, number: int, broker: Mapping[str, Any]) -> Values:
        """Nobody reads the log of a broker that is down, so it may lose its tail at any time until it starts."""
        if not _is_running(broker):
            return {}
        name = self.names[number]
        values: Values = {
            ("replicas", name, "log_start"): broker["log_start"],
            ("replicas", name, "log", "length"): log_end(broker),
        }
        for offset, (record, epoch) in enumerate(broker["log"], start=broker["log_start"]):
            self.offsets.setdefault(record, offset)
            values["replicas", name, "log", str(offset), "id"] = record
            values["replicas", name, "log", str(offset), "epoch"] = epoch + self.epoch_offset
        return values

    def _read_status(self, number: int, broker: Mapping[str, Any], controller: Mapping[str, Any]) -> Values:
        name = self.names[number]
        values: Values = {("replicas", name, "up"): _is_running(broker)}
        if broker["status"] == "up":  # the model also fences a broker as it stops
            values["quorum", "fenced", name] = number in controller["fenced"]
            values["quorum", "shutting_down", name] = False
        # "replica" is the broker's view of the partition, if it has one.
        if _is_running(broker) and (replica := broker["replica"]):
            values["replicas", name, "high_watermark"] = replica["high_watermark"]
            if replica["leader"] != NOBODY:  # the model's brokers do not hear of an epoch without a leader
                values["replicas", name, "leader_epoch"] = replica["leader_epoch"] + self.epoch_offset
        return values

    def _read_isr_expansion(self, number: int, state: Mapping[str, Any], event: Event) -> Values:
        """Say for brokers outside the ISR whether this leader's pending AlterPartition request must add them.

        The model may omit requests that cannot succeed. So it must ask to add a broker only just after the fetch that
        makes Kafka send a valid request. It must never ask to add a broker that Kafka's leader is not asking for.
        """
        replica = state["brokers"][number]["replica"] or {}
        controller = state["controller"]
        # Only a leader's view has an ISR, and only a request at the current partition epoch can succeed.
        if "isr" not in replica or replica["partition_epoch"] != controller["partition_epoch"]:
            return {}
        old_replica = self.previous_state["brokers"][number].get("replica") or {}
        proposal = replica["proposal"] or ()
        values: Values = {}
        for other, name in enumerate(self.names):
            path = ("replicas", self.names[number], "proposal", "isr", name)
            if other in controller["isr"]:
                continue
            if other not in proposal:
                values[path] = False
            elif not old_replica.get("proposal") and (event.event, event.broker) == ("fetch-request", other):
                # This follower's fetch has just caused the request. It is valid if the follower is unfenced, running
                # and assigned to the partition.
                is_active = other not in controller["fenced"] and state["brokers"][other]["status"] == "up"
                if is_active and other in controller["replicas"]:
                    values[path] = True
        return values
