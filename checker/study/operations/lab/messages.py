"""Makes real brokers send, delay or receive a single message, when `tidegauge lab` replays a trace of the model.

The brokers talk through a relay that holds their messages, and a `Driver` releases them one at a time. This module only
plans the driver's calls, as `partial` objects that run later. For example, the step `send_fetch(follower=B, leader=A)`
becomes `_serve_fetch`, which lets A handle B's request. The response stays held until a later `receive_record` becomes
`_answer_fetch`. `CannotForce` says why real brokers cannot take a step.

For each step, `plan.py` joins the calls of `plan_before_step`, `operations` and `plan_after_step`. The first and last
add traffic that real Kafka needs. They apply only if `has_isr_messages`, which means that the model has separate steps
for an ISR change's request (AlterPartition), response and metadata record.

A `Position` is one step within its trace. `given` has its arguments, and `before` the model's state as nested
dictionaries. `earlier` and `later` are the other steps, as pairs of an action and its arguments.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from tidegauge.checker.study.operations.lab import fitting, metadata
from tidegauge.checker.study.operations.lab.driver import Driver
from tidegauge.checker.study.operations.lab.position import CannotForce, Operations, Position
from tidegauge.checker.study.operations.lab.predictions import ModelState
from tidegauge.checker.study.operations.lab.schedule import SHRINKS, leaving
from tidegauge.checker.study.operations.lab.settings import LATE_REQUESTS, broker_id

_SENDS: Final = ("send_fetch", "send_diverging_fetch")


def operations(position: Position) -> Operations | None:
    """Return the calls that force the step, or None if the step is not about a single message."""
    fetch_operations = _plan_fetch(position)
    # Some models have separate steps for AlterPartition requests and responses. Only those are planned here.
    return (
        _plan_isr_change(position)
        if fetch_operations is None and metadata.has_isr_messages(position.before)
        else fetch_operations
    )


def plan_before_step(position: Position) -> Iterator[partial[None]]:
    """What a leader must have heard before the step, which the model leaves out."""
    if not metadata.has_isr_messages(position.before):
        return
    if position.action == "write":
        yield from _restart_lag_timers(position)
    # Kafka asks to add a follower to the ISR while it serves a fetch. So if that request is the next step, the leader
    # must be ready for it before this fetch.
    if position.action in metadata.SERVED_FETCHES and list(position.later[:1]) == [
        ("propose_expansion", dict(position.given))
    ]:
        yield from _tell_of_follower(position)


def _tell_of_follower(position: Position) -> Iterator[partial[None]]:
    """Let the leader read that the follower is unfenced, or it would not ask to add it to the ISR.

    That is done only if the leader `is_current`, so that it learns nothing that the model's leader has yet to read.
    """
    if metadata.is_current(position.before, position.given["leader"]) and position.given[
        "follower"
    ] in fitting.find_active_replicas(position.before):
        yield partial(Driver._send_metadata, broker=position.broker("leader"))


def _restart_lag_timers(position: Position) -> Iterator[partial[None]]:
    """Before a write, let the caught-up followers fetch again, so that the wrong one is not dropped from the ISR.

    Once the log grows, Kafka counts a follower's lag from its last fetch. That matters only if a leader shrinks the ISR
    somewhere in the trace. The followers that it removes next are left to lag.
    """
    if not any(action in SHRINKS for action, _ in position.steps):
        return
    leader = position.given["leader"]
    leader_state = position.before["replicas"][leader]
    next_removed = next((leaving(arguments) for action, arguments in position.later if action in SHRINKS), [])
    for name in leader_state["isr"]:
        follower = position.before["replicas"][name]
        is_idle = all(follower[key] == leader_state[key] for key in ("log", "leader_epoch")) and not _awaits_response(
            follower
        )
        # The extra fetch must tell the leader nothing new, so the offset that it last saw (`positions`) must be its log
        # end already.
        if (
            name not in (leader, *next_removed)
            and is_idle
            and leader_state["positions"][name] == len(leader_state["log"])
        ):
            yield partial(Driver.fetch, follower=broker_id(name), leader=broker_id(leader))


def _awaits_response(replica: ModelState) -> bool:
    """Whether a fetch response is on its way to this follower. `answers` has a slot for each sender."""
    return any(response["fetched_from"] is not None for response in replica.get("answers", {}).values())


def _plan_fetch(position: Position) -> Operations | None:
    match position.action:
        case action if action in _SENDS:
            follower = position.broker("follower")
            leader = position.broker("leader")
            return [partial(Driver._serve_fetch, follower=follower, leader=leader, diverges=action != "send_fetch")]
        case "receive_record" | "receive_nothing" | "receive_divergence":
            _require_same_fetcher(position)
            return [
                partial(Driver._answer_fetch, follower=position.broker("follower"), leader=position.broker("leader"))
            ]
        case "delay_fetch":
            replica = position.before["replicas"][position.given["follower"]]
            if _awaits_response(replica):
                raise CannotForce("a fetcher that waits for a response sends no request")
            return [
                partial(Driver._delay_fetch, follower=position.broker("follower"), leader=broker_id(replica["leader"]))
            ]
        case "late_fetch_arrives":
            if LATE_REQUESTS in position.controls:  # the user has asked to drop late requests
                return []
            return [partial(Driver._deliver_late_fetch, follower=position.broker("follower"))]
    return None


def _require_same_fetcher(position: Position) -> None:
    """Raise `CannotForce` if the follower has had another leader since it sent the fetch that is now answered."""
    send_indices = (
        number
        for number, (action, arguments) in enumerate(position.earlier)
        if action in _SENDS and arguments == position.given
    )
    states_since_send = position.states[max(send_indices) : position.number]
    if any(
        state["replicas"][position.given["follower"]]["leader"] != position.given["leader"]
        for state in states_since_send
    ):
        raise CannotForce("with only one partition, a broker closes its fetcher when the leader changes")


def _plan_isr_change(position: Position) -> Operations | None:
    match position.action:
        case "propose_expansion" if _follows_its_fetch(position):
            return [partial(Driver.await_isr_request, leader=position.broker("leader"))]
        case "controller_refuses_isr":
            return [partial(Driver._refuse_isr_request, leader=position.broker("leader"))]
        case "leader_learns_isr" | "leader_gives_up_request":
            return [partial(Driver._answer_isr_request, leader=position.broker("leader"))]
        case "retry_alter_partition":
            changed = _find_changed_followers(position.before, position.given["leader"])
            return [partial(Driver._interrupt_isr_request, leader=position.broker("leader"), changed=changed)]
        case "controller_accepts_late_copy":
            return _plan_late_isr_request(position)
        case "change_partition_otherwise":
            # Another order of the replicas changes the partition, but neither its leader nor its ISR.
            return [partial(Driver._reorder_replicas)]
        case "become_leader" | "leader_replays_partition" | "leader_replays_known_change":
            return _plan_metadata_read(position)
    return None


def _follows_its_fetch(position: Position) -> bool:
    """Whether the previous step was this follower's fetch, which makes a real leader ask to add it unprompted."""
    return any(
        action in metadata.SERVED_FETCHES and arguments == position.given for action, arguments in position.earlier[-1:]
    )


def _find_changed_followers(state: ModelState, leader: str) -> frozenset[int]:
    """The followers that the leader's pending request adds or removes."""
    replica = state["replicas"][leader]
    proposed_isr = replica["proposal"]["isr"]
    if not proposed_isr:
        return frozenset()
    return frozenset(map(broker_id, set(proposed_isr) ^ set(replica["isr"])))


def _plan_late_isr_request(position: Position) -> Operations:
    """Deliver an AlterPartition request that a leader gave up on in an earlier step."""
    changed = frozenset(map(broker_id, position.given["changed"]))
    # The driver keeps such requests by the followers that they add or remove. One of them must match exactly.
    abandoning_actions = ("retry_alter_partition", "leader_replays_known_change")
    earlier = zip(position.states, position.earlier, strict=False)
    if changed not in {
        _find_changed_followers(state, arguments["leader"])
        for state, (action, arguments) in earlier
        if action in abandoning_actions
    }:
        raise CannotForce("the model combines late requests here, and no leader has sent this one")
    if LATE_REQUESTS in position.controls:
        return []
    return [partial(Driver._deliver_late_isr_request, changed=changed)]


def _plan_metadata_read(position: Position) -> Operations:
    """Let the leader read a partition record.

    A leader sends one AlterPartition request at a time, so a request that the record makes invalid gets its refusal
    first.
    """
    # The pair has the leader's name, and the step up to which it reads the metadata log.
    delivery = metadata.find_metadata_read(position.states[: position.number + 1], position.steps[: position.number])
    assert delivery is not None
    leader = position.broker("leader")
    changed = _find_changed_followers(position.before, position.given["leader"])
    read = partial(Driver.deliver_metadata, broker=leader, step=delivery[1])
    # In this step the leader forgets its pending request, if it has one. The driver keeps it, since it may still arrive
    # late.
    if position.action == "leader_replays_known_change":
        return [partial(Driver._keep_isr_request, leader=leader, changed=changed), read] if changed else [read]
    return [partial(Driver._clear_isr_request, leader=leader), read] if changed else [read]


def plan_after_step(position: Position) -> Iterator[partial[None]]:
    """The metadata that a leader reads because of the step, other than records of the partition."""
    # `_plan_metadata_read` has already covered the actions that are named here.
    if not metadata.has_isr_messages(position.before) or position.action.startswith(
        ("become_leader", "leader_replays_")
    ):
        return
    if delivery := metadata.find_metadata_read(
        position.states[: position.number + 1], position.steps[: position.number]
    ):
        # `delivery[0]` is the leader. It reads the metadata log in order, and cannot skip a record of the partition.
        if not metadata.has_read_partition(position.before, delivery[0]):
            raise CannotForce("the leader would have to read the setting before an earlier record of the partition")
        yield partial(Driver._send_metadata, broker=broker_id(delivery[0]))
