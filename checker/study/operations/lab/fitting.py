"""Adapts a model's trace to what a real cluster can be configured to do, before `tidegauge lab` plans its steps.

A trace that cannot be adapted is refused, and never run under other settings. There are two adaptations.

`without_elr` replays a trace in the model without eligible leader replicas (ELR), for a release that lacks them.

`automatic_elections` deals with unclean.leader.election.enable=true. The model with ELR represents that setting by a
separate step, `elect_by_hand`, whereas Kafka elects as soon as it can. So the controller's view (`quorum`) differs:

    after step                the model                 Kafka
    1  fence_leader(A)        no leader in epoch 1      B leads epoch 1
    2  elect_by_hand(B)       B leads epoch 2           B leads epoch 1

The states are rewritten to match Kafka's. Steps count from 1, and `states[n]` is the state after step n.
"""

from __future__ import annotations

import copy
from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker.core.trace import replay
from tidegauge.checker.core.trace.trace_file import StoredTrace
from tidegauge.checker.study.operations.lab.predictions import ModelState
from tidegauge.checker.study.operations.lab.settings import ELR, UNCLEAN, elects_in_own_step
from tidegauge.model.errors import StaleTraceError, UsageError
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Protocol, State
from tidegauge.model.language.show import to_json
from tidegauge.model.study.variant import Variant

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
    choices = {name: getattr(rules, name) for name in _CONFIGURABLE}
    if unsupported := [f"{name}={choice}" for name, choice in choices.items() if choice not in _CONFIGURABLE[name]]:
        why = f"It has {', '.join(unsupported)}, for which lab cannot configure its topic or clients"
        raise UsageError("this trace cannot be forced on a cluster", why=why)


def without_elr(stored: StoredTrace, rules: Variant, version: str) -> StoredTrace:
    """Replay the steps in the model without ELR. Raise `UsageError` unless they lead to the same result there."""
    trace = stored.trace
    refusal = UsageError(
        f"this trace needs eligible leader replicas, which Kafka {version} does not have",
        instead="Use --kafka 4.0 or later, or a trace of releases/kafka-3.9",
    )
    # Without ELR, `elect_by_hand` would mean an operator's command, and no longer the setting for unclean elections.
    if elects_in_own_step(rules):
        raise refusal
    try:
        # The spec may select invariants that exist only with ELR, so select one that every model has.
        spec = stored.spec.changed(features={ELR: "0"}, invariants=["LeaderInIsr"])
        protocol = spec.full_protocol()
        steps = {step_text(protocol, step): step for step in protocol.steps}
        predicates = {condition.name: condition for condition in (*protocol.properties, *protocol.witnesses)}
        start_by_leader = {_read_leader(protocol, state): state for state in protocol.initial}
        leader = _read_leader(trace.protocol, trace.states[0])
        # A walk is a run that leads to no particular property, so there is none to look up.
        predicate = trace.predicate if trace.is_walk else predicates[trace.predicate.name]
        replayed_trace = replay(
            protocol, predicate, start_by_leader[leader], [steps[step_text(trace.protocol, s)] for s in trace.steps]
        )
    except (KeyError, StaleTraceError, UsageError) as error:
        raise refusal from error
    if replayed_trace.is_counterexample != trace.is_counterexample:
        raise refusal
    return StoredTrace(replayed_trace, spec, stored.warning)


def _read_leader(protocol: Protocol, state: State) -> str | None:
    state_json: ModelState = to_json(protocol, state)
    leader: str | None = state_json["quorum"]["leader"]
    return leader


class Elections(NamedTuple):
    """A trace as Kafka runs it. `early` has the new leader by the step that elects it: {1: "B"} in the example."""

    states: Sequence[ModelState]
    steps: Sequence[Step]
    early: Mapping[int, str]


def find_active_replicas(state: ModelState) -> set[str]:
    """Return the replicas that are assigned, unfenced and not shutting down."""
    quorum = state["quorum"]
    return set(state["replicas"]) - {*quorum["fenced"], *quorum.get("removed", ()), *quorum.get("shutting_down", ())}


def automatic_elections(states: Sequence[ModelState], steps: Sequence[Step], is_enabled: bool) -> Elections:
    """Move each unclean election up to the step that makes it possible, and renumber the leader epochs.

    Raise `UsageError` if the setting `is_enabled` and the trace postpones an election that the setting would cause.
    A user may turn the setting off with --control. The states then still predict what would happen with it on.
    """
    fitted_states: list[Any] = copy.deepcopy(list(states))
    early = {}
    skipped_epochs = set()
    for number in range(1, len(states)):
        quorum = fitted_states[number]["quorum"]  # has a leader if the election has moved to an earlier step
        if quorum["leader"] is not None or not find_active_replicas(states[number]):
            continue
        next_change = next((later for later in range(number, len(states)) if states[later]["quorum"] != quorum), None)
        if next_change is None or steps[next_change - 1][0] != "elect_by_hand":
            if is_enabled:
                why = f"With {UNCLEAN}=true, Kafka elects a leader in step {number}, and the trace does not"
                raise UsageError("this trace cannot be forced on a cluster", why=why)
            continue
        # Kafka goes straight from the old leader to the new one, without the model's leaderless epoch.
        if states[number - 1]["quorum"]["leader"] is not None:
            skipped_epochs.add(quorum["leader_epoch"])
        early[number] = steps[next_change - 1][1]["replica"]
        for state in fitted_states[number:next_change]:
            state["quorum"] = dict(states[next_change]["quorum"])
    fitted_steps = _renumber_epochs(fitted_states, steps, skipped_epochs)
    return Elections(fitted_states, fitted_steps, early)


def _renumber_epochs(states: Sequence[Any], steps: Sequence[Step], skipped_epochs: set[int]) -> list[Step]:
    """Close the gaps that the skipped epochs leave. Change the states in place, and return new steps."""

    def to_kafka_epoch(epoch: int | None) -> int | None:
        return None if epoch is None else epoch - sum(skipped_epoch < epoch for skipped_epoch in skipped_epochs)

    for state in states:
        for part in (state["quorum"], *state["replicas"].values()):
            part["leader_epoch"] = to_kafka_epoch(part["leader_epoch"])
        # `unread` has, by leader epoch, the metadata records that the leader has yet to read.
        if "unread" in state:
            remaining_records = {
                epoch: records for epoch, records in state["unread"].items() if int(epoch) not in skipped_epochs
            }
            state["unread"] = {str(to_kafka_epoch(int(epoch))): records for epoch, records in remaining_records.items()}
        for replica in state["replicas"].values():
            cache = replica["epoch_cache"]
            replica["epoch_cache"] = {
                str(to_kafka_epoch(int(epoch))): start for epoch, start in cache.items() if start is not None
            }
    return [
        (name, {**arguments, "epoch": to_kafka_epoch(arguments["epoch"])} if "epoch" in arguments else arguments)
        for name, arguments in steps
    ]
