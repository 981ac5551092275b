"""Fits a trace to the settings that it stands for, or refuses it. A trace is never run under other settings."""

from __future__ import annotations

import copy
from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker._core.trace import replay
from tidegauge.checker._core.trace.trace_file import StoredTrace
from tidegauge.checker._operations.lab.predictions import ModelState
from tidegauge.checker._operations.lab.settings import ELR, UNCLEAN, elects_in_own_step
from tidegauge.model.errors import StaleTraceError, UsageError
from tidegauge.model.kafka.variant import Variant
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import to_json

#: An action and its parameters.
Step: TypeAlias = tuple[str, Mapping[str, Any]]

#: The features that stand for a configuration of the topic or a client, and the choices that lab can configure.
_CONFIGURABLE: Final = {
    "retries": ("none",),
    "batches": ("one-record",),
    "compaction": ("none",),
    "tiering": ("none",),
    "consumer_reset": ("earliest", "none"),
    "consumer_fencing": ("epoch",),
}


def require_configurable(rules: Variant) -> None:
    chosen = {name: getattr(rules, name) for name in _CONFIGURABLE}
    if others := [f"{name}={choice}" for name, choice in chosen.items() if choice not in _CONFIGURABLE[name]]:
        why = f"It has {', '.join(others)}, for which lab cannot configure its topic or clients"
        raise UsageError("this trace cannot be forced on a cluster", why=why)


def without_elr(stored: StoredTrace, rules: Variant, version: str) -> StoredTrace:
    """The same steps in the model without ELR. Raises `UsageError` unless they lead to the same result there."""
    trace = stored.trace
    refusal = UsageError(
        f"this trace needs eligible leader replicas, which Kafka {version} does not have",
        instead="Use --kafka 4.0 or later, or a trace of releases/kafka-3.9",
    )
    if elects_in_own_step(rules):  # without ELR, that step is an operator's
        raise refusal
    try:
        spec = stored.spec.changed(features={ELR: "0"}, invariants=["LeaderInIsr"])  # one that every model has
        protocol = spec.full_protocol()
        steps = {step_text(protocol, step): step for step in protocol.steps}
        predicates = {each.name: each for each in (*protocol.properties, *protocol.witnesses)}
        starts = {_leader(protocol, state): state for state in protocol.initial}
        leader = _leader(trace.protocol, trace.states[0])
        predicate = trace.predicate if trace.is_walk else predicates[trace.predicate.name]
        again = replay(protocol, predicate, starts[leader], [steps[step_text(trace.protocol, s)] for s in trace.steps])
    except (KeyError, StaleTraceError, UsageError) as error:
        raise refusal from error
    if again.is_counterexample != trace.is_counterexample:
        raise refusal
    return StoredTrace(again, spec, stored.warning)


def _leader(protocol: Protocol, state: State) -> str | None:
    shown: ModelState = to_json(protocol, state)
    leader: str | None = shown["quorum"]["leader"]
    return leader


class Elections(NamedTuple):
    """With ELR, the model has `unclean.leader.election.enable=true` as a step of its own, `elect_by_hand`. Kafka elects
    in the change that makes it possible. `states` and `steps` are the trace's as Kafka has them, without the leaderless
    epochs that it skips. `early` has the successor for each step in which Kafka elects ahead of the model."""

    states: Sequence[ModelState]
    steps: Sequence[Step]
    early: Mapping[int, str]


def candidates(state: ModelState) -> set[str]:
    quorum = state["quorum"]
    return set(state["replicas"]) - {*quorum["fenced"], *quorum.get("removed", ()), *quorum.get("shutting_down", ())}


def automatic_elections(states: Sequence[ModelState], steps: Sequence[Step], is_enabled: bool) -> Elections:
    """Raises `UsageError` if the setting `is_enabled` and the trace postpones an election that it would cause."""
    fitted: list[Any] = copy.deepcopy(list(states))
    early = {}
    skipped = set()
    for number in range(1, len(states)):
        quorum = fitted[number]["quorum"]
        if quorum["leader"] is not None or not candidates(states[number]):
            continue
        end = next((later for later in range(number, len(states)) if states[later]["quorum"] != quorum), None)
        if end is None or steps[end - 1][0] != "elect_by_hand":
            if is_enabled:
                why = f"With {UNCLEAN}=true, Kafka elects a leader in step {number}, and the trace does not"
                raise UsageError("this trace cannot be forced on a cluster", why=why)
            continue
        if states[number - 1]["quorum"]["leader"] is not None:
            skipped.add(quorum["leader_epoch"])
        early[number] = steps[end - 1][1]["replica"]
        for state in fitted[number:end]:
            state["quorum"] = dict(states[end]["quorum"])

    def real(epoch: int | None) -> int | None:
        return None if epoch is None else epoch - sum(each < epoch for each in skipped)

    for state in fitted:
        for part in (state["quorum"], *state["replicas"].values()):
            part["leader_epoch"] = real(part["leader_epoch"])
        if "unread" in state:
            kept = {epoch: records for epoch, records in state["unread"].items() if int(epoch) not in skipped}
            state["unread"] = {str(real(int(epoch))): records for epoch, records in kept.items()}
        for own in state["replicas"].values():
            cache = own["epoch_cache"]
            own["epoch_cache"] = {str(real(int(epoch))): at for epoch, at in cache.items() if at is not None}
    renumbered = [
        (name, {**given, "epoch": real(given["epoch"])} if "epoch" in given else given) for name, given in steps
    ]
    return Elections(fitted, renumbered, early)
