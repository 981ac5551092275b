"""Plans the steps that send, delay or receive a single message, for `tidegauge lab`.

A step of the model's trace becomes a list of `Driver` calls, which are later made on real brokers. `CannotForce` says
why a step has no such calls. `position` is the step within its trace: `given` has its arguments, `before` the model's
state, and `controls` the user's --control options.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from tidegauge.checker._operations.lab import fitting, metadata
from tidegauge.checker._operations.lab.driver import Driver
from tidegauge.checker._operations.lab.position import CannotForce, Operations, Position
from tidegauge.checker._operations.lab.predictions import ModelState
from tidegauge.checker._operations.lab.schedule import SHRINKS, leaving
from tidegauge.checker._operations.lab.settings import LATE_REQUESTS, broker_id

_SENDS: Final = ("send_fetch", "send_diverging_fetch")


def operations(at: Position) -> Operations | None:
    """Return the calls that force the step, or None if the step is not about a single message."""
    fetch_operations = _of_fetch(at)
    return _of_isr_change(at) if fetch_operations is None and metadata.has_messages(at.before) else fetch_operations


def preparations(at: Position) -> Iterator[partial[None]]:
    """What a leader must have heard before the step, which the model leaves out."""
    if not metadata.has_messages(at.before):
        return
    if at.action == "write":
        yield from _restart_lag_timers(at)
    if at.action in metadata.SERVED_FETCHES and list(at.later[:1]) == [("propose_expansion", dict(at.given))]:
        yield from _tell_of_follower(at)


def _tell_of_follower(at: Position) -> Iterator[partial[None]]:
    if metadata.is_current(at.before, at.given["leader"]) and at.given["follower"] in fitting.candidates(at.before):
        yield partial(Driver._send_metadata, broker=at.broker("leader"))


def _restart_lag_timers(at: Position) -> Iterator[partial[None]]:
    """A follower lags from its last fetch on, once the log grows. Those that are to stay repeat that fetch."""
    if not any(action in SHRINKS for action, _ in at.steps):
        return
    leader = at.given["leader"]
    replica = at.before["replicas"][leader]
    next_shrink = next((leaving(arguments) for action, arguments in at.later if action in SHRINKS), [])
    for name in replica["isr"]:
        follower = at.before["replicas"][name]
        is_idle = all(follower[key] == replica[key] for key in ("log", "leader_epoch")) and not _awaits_response(
            follower
        )
        if name not in (leader, *next_shrink) and is_idle and replica["positions"][name] == len(replica["log"]):
            yield partial(Driver.fetch, follower=broker_id(name), leader=broker_id(leader))


def _awaits_response(own: ModelState) -> bool:
    return any(response["fetched_from"] is not None for response in own.get("answers", {}).values())


def _of_fetch(at: Position) -> Operations | None:
    match at.action:
        case action if action in _SENDS:
            follower = at.broker("follower")
            leader = at.broker("leader")
            return [partial(Driver._serve_fetch, follower=follower, leader=leader, diverges=action != "send_fetch")]
        case "receive_record" | "receive_nothing" | "receive_divergence":
            _require_same_fetcher(at)
            return [partial(Driver._answer_fetch, follower=at.broker("follower"), leader=at.broker("leader"))]
        case "delay_fetch":
            replica = at.before["replicas"][at.given["follower"]]
            if _awaits_response(replica):
                raise CannotForce("a fetcher that waits for a response sends no request")
            return [partial(Driver._delay_fetch, follower=at.broker("follower"), leader=broker_id(replica["leader"]))]
        case "late_fetch_arrives":
            if LATE_REQUESTS in at.controls:  # the user has asked to drop late requests
                return []
            return [partial(Driver._deliver_late_fetch, follower=at.broker("follower"))]
    return None


def _require_same_fetcher(at: Position) -> None:
    send_indices = (
        number for number, (action, arguments) in enumerate(at.earlier) if action in _SENDS and arguments == at.given
    )
    states_since_send = at.states[max(send_indices) : at.number]
    if any(state["replicas"][at.given["follower"]]["leader"] != at.given["leader"] for state in states_since_send):
        raise CannotForce("with only one partition, a broker closes its fetcher when the leader changes")


def _of_isr_change(at: Position) -> Operations | None:
    match at.action:
        case "propose_expansion" if _follows_its_fetch(at):
            return [partial(Driver.await_isr_request, leader=at.broker("leader"))]
        case "controller_refuses_isr":
            return [partial(Driver._refuse_isr_request, leader=at.broker("leader"))]
        case "leader_learns_isr" | "leader_gives_up_request":
            return [partial(Driver._answer_isr_request, leader=at.broker("leader"))]
        case "retry_alter_partition":
            changed = _changed(at.before, at.given["leader"])
            return [partial(Driver._interrupt_isr_request, leader=at.broker("leader"), changed=changed)]
        case "controller_accepts_late_copy":
            return _late_copy(at)
        case "change_partition_otherwise":
            return [partial(Driver._reorder_replicas)]
        case "become_leader" | "leader_replays_partition" | "leader_replays_known_change":
            return _read_partition(at)
    return None


def _follows_its_fetch(at: Position) -> bool:
    return any(action in metadata.SERVED_FETCHES and arguments == at.given for action, arguments in at.earlier[-1:])


def _changed(state: ModelState, leader: str) -> frozenset[int]:
    """The followers that the leader's pending request adds or removes."""
    replica = state["replicas"][leader]
    proposed_isr = replica["proposal"]["isr"]
    if not proposed_isr:
        return frozenset()
    return frozenset(map(broker_id, set(proposed_isr) ^ set(replica["isr"])))


def _late_copy(at: Position) -> Operations:
    """Deliver an AlterPartition request that a leader gave up on in an earlier step."""
    changed = frozenset(map(broker_id, at.given["changed"]))
    abandoning_actions = ("retry_alter_partition", "leader_replays_known_change")
    earlier = zip(at.states, at.earlier, strict=False)
    if changed not in {
        _changed(state, arguments["leader"]) for state, (action, arguments) in earlier if action in abandoning_actions
    }:
        raise CannotForce("the model combines late requests here, and no leader has sent this one")
    if LATE_REQUESTS in at.controls:
        return []
    return [partial(Driver._deliver_late_isr_request, changed=changed)]


def _read_partition(at: Position) -> Operations:
    """Let the leader read a partition record.

    A leader sends one AlterPartition request at a time, so a request that the record makes invalid gets its refusal
    first.
    """
    delivery = metadata.delivery(at.states[: at.number + 1], at.steps[: at.number])
    assert delivery is not None
    leader = at.broker("leader")
    changed = _changed(at.before, at.given["leader"])
    read = partial(Driver.deliver_metadata, broker=leader, step=delivery[1])
    if at.action == "leader_replays_known_change":
        return [partial(Driver._keep_isr_request, leader=leader, changed=changed), read] if changed else [read]
    return [partial(Driver._clear_isr_request, leader=leader), read] if changed else [read]


def consequences(at: Position) -> Iterator[partial[None]]:
    """The metadata that a leader reads because of the step, other than records of the partition."""
    if not metadata.has_messages(at.before) or at.action.startswith(("become_leader", "leader_replays_")):
        return
    if delivery := metadata.delivery(at.states[: at.number + 1], at.steps[: at.number]):
        if not metadata.has_read_partition(at.before, delivery[0]):
            raise CannotForce("the leader would have to read the setting before an earlier record of the partition")
        yield partial(Driver._send_metadata, broker=broker_id(delivery[0]))
