"""Derives from a state of the model what a real cluster should show, so that `tidegauge lab` can compare the two.

In a state, `quorum` is the controller's view of the partition. The model's record 0 is the value "m0" in Kafka.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any, TypeAlias

from tidegauge.checker.study.operations.conform.epoch_caches import EpochCaches

#: A state as trace files have it.
ModelState: TypeAlias = Mapping[str, Any]
#: A response to OffsetsForLeaderEpoch: an epoch and its end offset, or the name of an error.
EpochAnswer: TypeAlias = tuple[int, int] | str


@dataclass(frozen=True, slots=True)
class View:
    """The partition at the controller, the records that producers had acknowledged, each replica's log, and the
    records before the position of the trace's consumer."""

    leader: str | None
    leader_epoch: int
    isr: tuple[str, ...]
    elr: tuple[str, ...]
    acknowledged: tuple[str, ...]
    logs: Mapping[str, tuple[str, ...]]
    consumed: tuple[str, ...] = ()


def values_in(state: ModelState, replica: str) -> tuple[str, ...]:
    """Return the values in the replica's log, from its log start offset on."""
    replica_state = state["replicas"][replica]
    return tuple(f"m{record['id']}" for record in replica_state["log"][replica_state.get("log_start", 0) :])


def deleted_in(state: ModelState) -> tuple[str, ...]:
    return tuple(f"m{record}" for record in state.get("deleted_records", ()))


def _consumed_in(state: ModelState) -> tuple[str, ...]:
    if "consumer" not in state:
        return ()
    read_records = state["consumer"]["position"]["read"].values()
    return tuple(f"m{record['id']}" for record in read_records if record["id"] is not None)


def view_of(state: ModelState) -> View:
    quorum = state["quorum"]
    return View(
        quorum["leader"],
        quorum["leader_epoch"],
        tuple(quorum["isr"]),
        tuple(quorum.get("eligible", ())),
        tuple(value for value, offset in state.get("acknowledged", {}).items() if offset is not None),
        {name: values_in(state, name) for name in state["replicas"]},
        _consumed_in(state),
    )


def differences(predicted: View, observed: View, unknown_elr: frozenset[str] = frozenset()) -> tuple[str, ...]:
    """The fields that differ. Kafka may acknowledge ahead of the model, which advances the high watermark in a step
    of its own, and its consumer may read ahead. Whether the replicas `unknown_elr` are in the ELR is not compared."""
    agrees = {
        "leader": predicted.leader == observed.leader,
        "leader_epoch": predicted.leader_epoch == observed.leader_epoch,
        "isr": predicted.isr == observed.isr,
        "elr": set(predicted.elr) ^ set(observed.elr) <= unknown_elr,
        "acknowledged": set(predicted.acknowledged) <= set(observed.acknowledged),
        "logs": predicted.logs == observed.logs,
        "consumed": predicted.consumed == observed.consumed[: len(predicted.consumed)],
    }
    return tuple(name for name, same in agrees.items() if not same)


def surviving_records(state: ModelState) -> tuple[str, ...] | None:
    """A running leader stays in office when the faults end, and commits its log. Without one there is no prediction."""
    leader = state["quorum"]["leader"]
    return values_in(state, leader) if leader and state["replicas"][leader].get("up", True) else None


def epoch_answers(state: ModelState) -> Iterator[tuple[str, int, int, EpochAnswer]]:
    """OffsetsForLeaderEpoch requests as (replica, current leader epoch, requested epoch, response), once all replicas
    have learned of the state's leader."""
    quorum = state["quorum"]
    leader = quorum["leader"]
    current_epoch = quorum["leader_epoch"]
    replica_state = state["replicas"][leader]
    log_end = len(replica_state["log"])
    # This runs the model's epoch cache functions. A leader that has yet to learn of its election first adds its epoch.
    model = EpochCaches(epochs=current_epoch + 2, log_size=log_end + 1)
    cache = [[int(epoch), start] for epoch, start in replica_state["epoch_cache"].items() if start is not None]
    if replica_state["leader_epoch"] != current_epoch:
        cache = model.answer({"cache": cache, "ask": "assign", "epoch": current_epoch, "offset": log_end})
    for epoch in range(current_epoch + 2):
        answer_epoch, offset = model.answer(
            {"cache": cache, "ask": "end_offset_for", "epoch": epoch, "offset": log_end}
        )
        yield leader, current_epoch, epoch, (answer_epoch, offset)
    # The model's guards refuse the remaining requests; KIP-320 names the errors.
    if current_epoch:
        yield leader, current_epoch - 1, current_epoch - 1, "FENCED_LEADER_EPOCH"
    yield leader, current_epoch + 1, current_epoch, "UNKNOWN_LEADER_EPOCH"
    for name in state["replicas"]:
        if name != leader and name not in quorum.get("removed", ()):
            yield name, current_epoch, current_epoch, "NOT_LEADER_OR_FOLLOWER"
