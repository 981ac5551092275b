"""Plans how to reproduce a model's trace on real Kafka brokers, or names the steps that cannot be forced.

A `Driver` runs the brokers behind a proxy (the relay), and so decides when their messages arrive. Each step becomes a
list of calls to make on it later. For example, `fence(B)` becomes `Driver.fence`, which withholds B's heartbeats.
Nothing is started here, so `tidegauge lab run` can refuse a trace at once.

`plan_for` adapts the trace to the chosen Kafka release. `_plan_setup` then builds its initial state, and `_plan_step`
passes each step to the function for its kind of actor. The user may add --control options, which are protective
measures that should prevent the violation.

A broker learns only the metadata that the plan gives it. `Driver._send_metadata(broker, step=3)` lets it read what the
controller had written by step 3, or everything if no step is given. `Driver.deliver_metadata` does the same, and also
releases any held response to the broker's request for an ISR change.

The model's states are JSON, with the controller's view under "quorum" and each broker's under "replicas". A `Position`
points at one step: `given` has its arguments, and `before` the state in which it starts.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import partial
from typing import Any, Final, TypeAlias

from tidegauge.checker.core.trace.trace_file import StoredTrace, parameters_of
from tidegauge.checker.study.operations.lab import fitting, maintenance, messages, metadata
from tidegauge.checker.study.operations.lab.driver import Driver
from tidegauge.checker.study.operations.lab.position import CannotForce, Position
from tidegauge.checker.study.operations.lab.predictions import ModelState, values_in, view_of
from tidegauge.checker.study.operations.lab.schedule import SHRINKS, leaving, rescheduled
from tidegauge.checker.study.operations.lab.settings import (
    FAILED_DIRECTORY,
    FLUSH,
    LATE_REQUESTS,
    METADATA,
    MIN_ISR,
    NAMES,
    UNCLEAN,
    Settings,
    broker_id,
    elects_in_own_step,
    settings_for,
)
from tidegauge.checker.study.spec.source import KafkaSource
from tidegauge.model.errors import UsageError
from tidegauge.model.language.show import to_json
from tidegauge.model.study.releases import release

#: A call to make on the `Driver`. Other modules also plan calls on a `Pauser`, which uses signals and no relay.
Operation: TypeAlias = Callable[[Any], None]

_NO_OPERATION: Final = "the lab has no operation for this action"
_SKIPPED_EPOCH: Final = "The predictions leave out a leaderless epoch that only the model has."
_MAX_REFUSALS_SHOWN: Final = 5
#: The controls that replace a step, and the actions that they apply to.
_ACTIONS_BY_CONTROL: Final = {
    LATE_REQUESTS: ("controller_accepts_late_copy", "late_fetch_arrives"),
    FAILED_DIRECTORY: ("drop_directory",),
}


@dataclass(frozen=True, slots=True)
class Move:
    """A step of the trace, the operations that force it, and the model's state after it."""

    action: str
    text: str
    operations: tuple[Operation, ...]
    state: ModelState


@dataclass(frozen=True, slots=True)
class Plan:
    """All calls of one run. `setup` starts the cluster and brings it to the state `start`, and the `moves` follow."""

    name: str
    settings: Settings
    start: ModelState
    setup: tuple[Operation, ...]
    moves: tuple[Move, ...]
    _violates: str | None = field(default=None, kw_only=True)  # the property, if the trace is a counterexample
    _notes: tuple[str, ...] = field(default=(), kw_only=True)  # where the predictions are not literally the trace's
    # A scenario is a script without a trace. Its states are empty, except that `start` names the replicas.
    _is_scenario: bool = field(default=False, kw_only=True)

    @property
    def brokers(self) -> list[int]:
        return [broker_id(name) for name in self.start["replicas"]]


def plan_for(stored: StoredTrace, version: str, controls: Mapping[str, str]) -> Plan:
    """Adapt the trace to the release, and plan its setup and steps. Raise `UsageError` if it cannot be run."""
    notes = []
    rules = _kraft_source(stored).rules
    if rules.has_eligible_replicas and not release(version).supports_elr:
        stored = fitting.without_elr(stored, rules, version)
        notes.append("This Kafka has no ELR. The model without it has the same trace, and gives the predictions.")
    trace = stored.trace
    source = _kraft_source(stored)
    violated_property = trace.predicate.name if trace.is_counterexample and not trace.is_of_witness else None
    if violated_property and source.rules.isr_messages == "separate":
        # Reorder the steps so that none postpones what Kafka does at once. This needs a counterexample, since a new
        # order is accepted only if it violates the same property.
        trace, note = rescheduled(trace)
        if note:
            notes.append(note)
    states: Sequence[ModelState] = [to_json(trace.protocol, state) for state in trace.states]
    steps: Sequence[fitting.Step] = [(step.action, parameters_of(trace.protocol, step)) for step in trace.steps]
    texts = [f"{action}({', '.join(map(_format_argument, arguments.values()))})" for action, arguments in steps]
    shrinks = any(action in SHRINKS for action, _ in steps)
    settings = settings_for(source.rules, source.size.min_insync, version, controls, shrinks)
    settings = maintenance.add_broker_requirements(settings, states, steps)
    _require_effect(controls, steps)
    if not settings._announces_stops:
        notes.append("The brokers have controlled.shutdown.enable=false, because an unfenced one stops unannounced.")
    early_elections = None
    # The model may take a separate step for an election that Kafka holds at once, so align the trace with Kafka.
    if elects_in_own_step(source.rules):
        states, steps, early_elections = fitting.automatic_elections(states, steps, settings.values[UNCLEAN] == "true")
    if early_elections:
        notes.append(f"elect_by_hand stands for {UNCLEAN}=true, with which Kafka elects at once. {_SKIPPED_EPOCH}")
    replaced = _find_replaced_replica(states[0], steps)
    setup = tuple(_plan_setup(states[0], replaced, source.size.min_insync))
    flushes = source.rules.flush == "before-it-counts"
    moves = _plan_moves(
        _Trace(
            states, steps, texts, replaced, early_elections, _find_producer_retries(states, steps), flushes, settings
        )
    )
    return Plan(stored.spec.name, settings, states[0], setup, moves, _violates=violated_property, _notes=tuple(notes))


def _require_effect(controls: Mapping[str, str], steps: Sequence[fitting.Step]) -> None:
    """Refuse a --control option that this trace would never use, or would overwrite."""
    for name, actions in _ACTIONS_BY_CONTROL.items():
        if name in controls and not any(action in actions for action, _ in steps):
            what = f"--control {name}={controls[name]} would change nothing"
            raise UsageError(what, why=f"The trace has no step {' or '.join(actions)}")
    if MIN_ISR in controls and any(action == "set_min_insync" for action, _ in steps):
        what = f"--control {MIN_ISR}={controls[MIN_ISR]} would not last"
        raise UsageError(what, why="The trace changes that setting itself", instead="Use another control")


def _format_argument(value: object) -> str:
    return f"{{{', '.join(map(str, value))}}}" if isinstance(value, list) else str(value)


@dataclass(frozen=True, slots=True)
class _Trace:
    """A trace with the facts that planning needs.

    Steps count from 1, and `states[n]` is the state after step n.
    """

    states: Sequence[ModelState]
    steps: Sequence[fitting.Step]
    texts: Sequence[str]
    replaced: str | None  # the replica that the first step replaces
    # The new leader for each step in which Kafka elects ahead of the model. None if an operator forces such elections.
    early_elections: Mapping[int, str] | None
    retries: Mapping[str, int]  # the step at which the producer sends a record again
    flushes: bool  # flush.messages=1
    settings: Settings


def _plan_moves(trace: _Trace) -> tuple[Move, ...]:
    moves = []
    refusals = []
    for number, ((action, _), text) in enumerate(zip(trace.steps, trace.texts, strict=True), start=1):
        try:
            moves.append(Move(action, text, tuple(_plan_step_in_context(trace, number)), trace.states[number]))
        except CannotForce as reason:
            refusals.append(f"Step {number}, {text}: {reason}")
    if refusals:
        more = f". {len(refusals) - _MAX_REFUSALS_SHOWN} more follow" if len(refusals) > _MAX_REFUSALS_SHOWN else ""
        raise UsageError(
            "this trace cannot be forced on a cluster", why=". ".join(refusals[:_MAX_REFUSALS_SHOWN]) + more
        )
    return tuple(moves)


def _plan_step_in_context(trace: _Trace, number: int) -> Iterator[Operation]:
    """The operations of a step, with what other steps require of it."""
    action, arguments = trace.steps[number - 1]
    history = trace.states[:number]
    if trace.flushes and action == "lose_power" and view_of(history[-1]).logs != view_of(trace.states[number]).logs:
        raise CannotForce(f"with {FLUSH}=1, lab cannot stop a broker between an append and its flush")
    # Kafka will elect during this step and has several candidates, so make it prefer the trace's winner.
    if (
        trace.early_elections
        and number in trace.early_elections
        and len(fitting.find_active_replicas(trace.states[number])) > 1
    ):
        yield partial(Driver.prefer, broker=broker_id(trace.early_elections[number]))
    position = Position(trace.states, trace.steps, number, trace.settings.controls)
    yield from messages.plan_before_step(position)
    is_automatic_election = action == "elect_by_hand" and trace.early_elections is not None
    # The first step may finish a reassignment that the setup began. A write that will be retried must be idempotent.
    if trace.replaced and number == 1:
        yield from _complete_replacement(history[0], trace.replaced)
    elif action == "write" and (value := _next_value(history[-1])) in trace.retries:
        yield partial(Driver._write_idempotently, leader=broker_id(arguments["leader"]), value=value)
    elif not is_automatic_election:
        yield from _plan_step(position, trace.settings)
    yield from messages.plan_after_step(position)
    # With the control metadata=on-time, no broker ever lags behind the controller.
    if METADATA in position.controls:
        yield partial(Driver._deliver_all_metadata)
    for value, step in trace.retries.items():
        if step == number:
            yield partial(Driver._retry, leader=broker_id(arguments["leader"]), value=value)


def _find_producer_retries(states: Sequence[ModelState], steps: Sequence[fitting.Step]) -> dict[str, int]:
    """Return, by record, the step at which the producer must send it again to get its acknowledgement.

    The model lets any leader that commits a record acknowledge it. Kafka responds only at the broker that has the
    request, and only while that broker leads.
    """
    # For each unacknowledged record, the broker that has its request, or None once that broker stops leading.
    waiting_at: dict[str, str | None] = {}
    retries = {}
    for number, (action, arguments) in enumerate(steps, start=1):
        state = states[number]
        if action == "write":
            waiting_at[_next_value(states[number - 1])] = arguments["leader"]
        for value, name in list(waiting_at.items()):
            if name and (state["replicas"][name]["leader"] != name or not state["replicas"][name].get("up", True)):
                waiting_at[value] = None
            if value in view_of(state).acknowledged:
                broker = waiting_at.pop(value)
                if "leader" in arguments and broker != arguments["leader"]:
                    retries[value] = number
    return retries


def _next_value(state: ModelState) -> str:
    return f"m{state['next_record']}"


def _kraft_source(stored: StoredTrace) -> KafkaSource:
    source = stored.spec.protocol_source
    if not isinstance(source, KafkaSource) or source.rules.controller != "kraft":
        what = f"{stored.spec.name} does not model a KRaft cluster"
        raise UsageError(what, instead="Use a trace of a spec under kraft/ or releases/, or one from assess")
    if source.size.replicas > len(NAMES):
        raise UsageError(f"the trace has {source.size.replicas} replicas, and lab starts at most {len(NAMES)} brokers")
    if stored.trace.is_about_runs:
        raise UsageError("a finite run cannot confirm a liveness violation", instead="Use a trace of an invariant")
    fitting.require_configurable(source.rules)
    return source


# The initial state


def _find_replaced_replica(start: ModelState, steps: Sequence[tuple[str, Mapping[str, Any]]]) -> str | None:
    """The replica that the first step removes in favour of one that is being added."""
    quorum = start["quorum"]
    if len(quorum.get("adding", ())) != 1 or not steps or steps[0][0] != "remove_replica":
        return None
    old_replica: str = steps[0][1]["replica"]
    return (
        old_replica
        if old_replica not in quorum["adding"] and {old_replica, *quorum["adding"]} <= set(quorum["isr"])
        else None
    )


def _first_leader(start: ModelState, replaced: str | None) -> int:
    """Return the broker that leads at boot. If the trace's leader has yet to be added, the one it replaces leads."""
    quorum = start["quorum"]
    return broker_id(replaced if replaced and quorum["leader"] in quorum["adding"] else quorum["leader"])


def _is_constructible(start: ModelState, replaced: str | None, min_isr: int) -> bool:
    """Return whether `_plan_setup` can reach this state from a new cluster. Its error message lists the conditions."""
    quorum = start["quorum"]
    replicas = start["replicas"]
    if quorum["leader"] is None or quorum["leader_epoch"] or quorum.get("removed") or quorum.get("eligible"):
        return False
    log = values_in(start, quorum["leader"])
    return (
        bool(replaced or not quorum.get("adding"))
        and set(quorum["isr"]) == replicas.keys() - quorum["fenced"]
        and (not quorum["fenced"] or len(quorum["isr"]) >= min_isr)
        and all(values_in(start, name) == log and not replica.get("clean") for name, replica in replicas.items())
        and not any(replica.get("log_start") for replica in replicas.values())
        and all(start["acknowledged"][value] is not None for value in log)
    )


def _plan_setup(start: ModelState, replaced: str | None, min_isr: int) -> Iterator[Operation]:
    if not _is_constructible(start, replaced, min_isr):
        raise UsageError(
            "the initial state of this trace cannot be forced on a cluster",
            why="It needs a leader in epoch 0, equal committed logs, every unfenced replica in the ISR, an empty ELR, "
            "and no reassignment except a replacement that the first step completes",
        )
    quorum = start["quorum"]
    leader = _first_leader(start, replaced)
    log = values_in(start, quorum["leader"])
    assigned = [broker_id(name) for name in start["replicas"] if name not in quorum.get("adding", ())]
    followers = [broker for broker in assigned if broker != leader]

    def catch_up(follower: int) -> list[Operation]:
        # A fetch brings one record, and one more tells the leader of the follower's log end.
        return [partial(Driver.fetch, follower=follower, leader=leader)] * (len(log) + 1)

    yield partial(Driver.boot, replicas=[leader, *followers])
    yield from (partial(Driver.write, leader=leader, value=value) for value in log)
    if log:
        for follower in followers:
            yield from catch_up(follower)
    for name, replica in start["replicas"].items():
        if not replica.get("up", True):
            yield partial(Driver.crash, broker=broker_id(name))
    yield from (partial(Driver.fence, broker=broker_id(name)) for name in quorum["fenced"])
    if replaced:
        # Take the reassignment up to where the new replica has caught up. The trace's first step completes it.
        new_broker = broker_id(quorum["adding"][0])
        yield partial(Driver.reassign, add=new_broker, remove=broker_id(replaced))
        yield partial(Driver.prefer, broker=broker_id(quorum["leader"]))
        yield from (partial(Driver.deliver_metadata, broker=broker) for broker in (leader, new_broker))
        yield from catch_up(new_broker)
    if "consumer" in start:
        yield partial(Driver._start_consumer)


def _complete_replacement(start: ModelState, replaced: str) -> list[Operation]:
    """Kafka admits the new replica to the ISR and removes the old one in a single change."""
    return [partial(Driver.apply_isr_request, leader=_first_leader(start, replaced))]


# Steps. `history` has the states from the initial one to the one before the step.


def _plan_step(position: Position, settings: Settings) -> list[Operation]:
    action = position.action
    arguments = position.given
    history = position.states[: position.number]
    # Two other modules plan some of the actions, such as those of single messages, and return None for the rest.
    if (operations := messages.operations(position)) is not None:
        return operations
    if (operations := maintenance.operations(position, settings)) is not None:
        return operations
    # A leader shrinks its ISR on a timer. So keep the other followers caught up, and wait for its request.
    if action in SHRINKS:
        catch_up_fetches = _keep_in_sync(position.before, arguments["leader"], leaving(arguments))
        await_proposal = partial(Driver.await_isr_request, leader=position.broker("leader"))
        return [*catch_up_fetches, *_plan_metadata_refresh(position.before, arguments["leader"]), await_proposal]
    if action.startswith("consumer_"):
        return _plan_consumer_step(action, arguments)
    if "follower" in arguments and "leader" in arguments:
        return _plan_replication_step(action, arguments, history)
    if "leader" in arguments:
        return _plan_leader_step(action, arguments, history)
    if action in ("remove_replica", "assign_replica", "assign_replica_and_elect", "delete_log"):
        return _plan_reassignment_step(position)
    if "replica" in arguments:
        return _plan_broker_step(position)
    raise CannotForce(_NO_OPERATION)


def _plan_consumer_step(action: str, arguments: Mapping[str, Any]) -> list[Operation]:
    match action:
        case "consumer_refreshes":  # it gets that metadata from the broker that it contacts next
            return []
        case "consumer_fetches":
            return [partial(Driver._consume, broker=broker_id(arguments["replica"]), offset=arguments["offset"])]
        case "consumer_validates_position" | "consumer_out_of_range" | "consumer_resets":
            return [partial(Driver._consume, broker=broker_id(arguments["leader"]))]
    raise CannotForce(_NO_OPERATION)


def _plan_broker_step(position: Position) -> list[Operation]:
    action = position.action
    arguments = position.given
    state = position.before
    broker = position.broker("replica")
    match action:
        case "crash" | "lose_power":
            return [partial(Driver.crash, broker=broker, kept=arguments.get("kept"))]
        case "flush":  # it only limits what a later power loss removes
            return []
        case "fence" | "fence_leader" | "fence_leader_and_elect":
            return [*maintenance.plan_preferred_successor(position), partial(Driver.fence, broker=broker)]
        case "delete_records":
            if state["replicas"][arguments["replica"]]["leader"] != arguments["replica"]:
                raise CannotForce("only retention deletes at a follower, and lab sends DeleteRecords to leaders")
            return [partial(Driver._delete_records, leader=broker, offset=arguments["offset"])]
        case "unfence" | "unfence_and_elect":
            return [partial(Driver.unfence, broker=broker)]
        case "register" | "register_cleanly" | "register_uncleanly" | "register_uncleanly_and_elect":
            return [partial(Driver.restart, broker=broker)]
        case "elect_preferred" | "elect_by_hand":
            return [partial(Driver.prefer, broker=broker), partial(Driver.elect, unclean=action == "elect_by_hand")]
    raise CannotForce(_NO_OPERATION)


def _plan_leader_step(action: str, arguments: Mapping[str, Any], history: Sequence[ModelState]) -> list[Operation]:
    leader = broker_id(arguments["leader"])
    match action:
        case "write":
            return [partial(Driver.write, leader=leader, value=_next_value(history[-1]))]
        case "advance_high_watermark" | "acknowledge_by_offset":  # Kafka does so as soon as it can
            return []
        case "leader_reads_min_insync":  # `messages.plan_after_step` delivers the metadata
            return []
        case "become_leader":
            # The leader reads only up to its election, since the model has separate steps for its later records.
            step = metadata.list_steps_in_epoch(arguments["epoch"], history)[0]
            return [partial(Driver.deliver_metadata, broker=leader, step=step)]
        case "leader_replays_partition":
            return [partial(Driver.deliver_metadata, broker=leader)]
        case "controller_alters_isr":
            return [partial(Driver.apply_isr_request, leader=leader)]
    raise CannotForce(_NO_OPERATION)


def _plan_replication_step(action: str, arguments: Mapping[str, Any], history: Sequence[ModelState]) -> list[Operation]:
    follower = broker_id(arguments["follower"])
    leader = broker_id(arguments["leader"])
    state = history[-1]
    match action:
        case "follow":
            # The follower reads all that has been written in this epoch so far, but must not learn of a later epoch.
            step = metadata.list_steps_in_epoch(arguments["epoch"], history)[-1]
            if arguments["follower"] in history[step]["quorum"].get("removed", ()):
                raise CannotForce("a broker that learns of this epoch also deletes its replica")
            return [partial(Driver.deliver_metadata, broker=follower, step=step)]
        case "fetch_record_if_matching" | "fetch_nothing_if_matching":
            return [partial(Driver.fetch, follower=follower, leader=leader)]
        case "fetch_diverging":
            return [partial(Driver._fetch_diverging, follower=follower, leader=leader)]
        case "restart_log":
            replicas = state["replicas"]
            if len(replicas[arguments["follower"]]["log"]) == replicas[arguments["leader"]]["log_start"]:
                raise CannotForce("Kafka serves a fetch at the log start offset; only a proposed fix refuses it")
            return [partial(Driver._restart_log, follower=follower, leader=leader)]
        case "fetch_unanswered":
            return [partial(Driver.fetch, follower=follower, leader=leader, answered=False)]
        case "propose_expansion":
            prompt = partial(Driver._prompt_expansion, follower=follower, leader=leader)
            return [
                *_plan_metadata_refresh(state, arguments["leader"]),
                prompt,
                partial(Driver.await_isr_request, leader=leader),
            ]
    raise CannotForce(_NO_OPERATION)


def _plan_reassignment_step(position: Position) -> list[Operation]:
    action = position.action
    name = position.given["replica"]
    state = position.before
    broker = broker_id(name)
    quorum = state["quorum"]
    if action == "delete_log":
        if name not in quorum["removed"]:
            raise CannotForce("the replica has been assigned again, and KRaft has no deletion request to delay")
        return [partial(Driver.deliver_metadata, broker=broker)]
    if action == "remove_replica":
        if state["replicas"].keys() - {name, *quorum["removed"], *quorum["isr"]}:
            raise CannotForce("Kafka completes a plain removal only when all remaining replicas are in sync")
        return [partial(Driver.reassign, remove=broker)]
    # Kafka completes a reassignment once the new replicas are in sync. If a later step is to cancel it, it must stay
    # open, so the long form also adds a spare broker that never catches up.
    assign = Driver._begin_long_reassignment if maintenance.is_cancelled(position) else Driver.reassign
    return [partial(assign, add=broker), *_plan_metadata_refresh(state, quorum["leader"])]


def _plan_metadata_refresh(state: ModelState, leader: str | None) -> list[Operation]:
    """Tell a leader with the current epoch and ISR who is assigned and who is fenced, as the model's leader knows."""
    if leader is None or any(state["replicas"][leader][key] != state["quorum"][key] for key in ("leader_epoch", "isr")):
        return []
    if not metadata.has_isr_messages(state):
        return [partial(Driver.deliver_metadata, broker=broker_id(leader))]
    # This model has separate steps for responses and for reading metadata, and neither may happen ahead of its step.
    if metadata.is_current(state, leader):
        return [partial(Driver._send_metadata, broker=broker_id(leader))]
    return []


def _keep_in_sync(state: ModelState, leader: str, removed: Sequence[str]) -> Iterator[Operation]:
    """A leader drops all lagging followers at once, so the others must be seen at its log end."""
    replica = state["replicas"][leader]
    for name in replica["isr"]:
        follower = state["replicas"][name]
        if name in (leader, *removed) or replica["positions"][name] == len(replica["log"]):
            continue
        if follower["log"] != replica["log"] or follower["leader_epoch"] != replica["leader_epoch"]:
            raise CannotForce(f"{name} lags too, and Kafka would remove both followers at once")
        yield partial(Driver.fetch, follower=broker_id(name), leader=broker_id(leader))
