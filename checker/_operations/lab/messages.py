"""The operations for steps that send, delay or receive a single message."""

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
    """None for any other step."""
    found = _of_fetch(at)
    return _of_isr_change(at) if found is None and metadata.has_messages(at.before) else found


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
    own = at.before["replicas"][leader]
    next_shrink = next((leaving(given) for action, given in at.later if action in SHRINKS), [])
    for name in own["isr"]:
        other = at.before["replicas"][name]
        is_idle = all(other[key] == own[key] for key in ("log", "leader_epoch")) and not _awaits_response(other)
        if name not in (leader, *next_shrink) and is_idle and own["positions"][name] == len(own["log"]):
            yield partial(Driver.fetch, follower=broker_id(name), leader=broker_id(leader))


def _awaits_response(own: ModelState) -> bool:
    return any(each["fetched_from"] is not None for each in own.get("answers", {}).values())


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
            own = at.before["replicas"][at.given["follower"]]
            if _awaits_response(own):
                raise CannotForce("a fetcher that waits for a response sends no request")
            return [partial(Driver._delay_fetch, follower=at.broker("follower"), leader=broker_id(own["leader"]))]
        case "late_fetch_arrives":
            if LATE_REQUESTS in at.controls:  # the user has asked to drop late requests
                return []
            return [partial(Driver._deliver_late_fetch, follower=at.broker("follower"))]
    return None


def _require_same_fetcher(at: Position) -> None:
    sent = (number for number, (action, given) in enumerate(at.earlier) if action in _SENDS and given == at.given)
    since = at.states[max(sent) : at.number]
    if any(state["replicas"][at.given["follower"]]["leader"] != at.given["leader"] for state in since):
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
    return any(action in metadata.SERVED_FETCHES and given == at.given for action, given in at.earlier[-1:])


def _changed(state: ModelState, leader: str) -> frozenset[int]:
    """The followers that the leader's pending request adds or removes."""
    own = state["replicas"][leader]
    proposed_isr = own["proposal"]["isr"]
    if not proposed_isr:
        return frozenset()
    return frozenset(map(broker_id, set(proposed_isr) ^ set(own["isr"])))


def _late_copy(at: Position) -> Operations:
    changed = frozenset(map(broker_id, at.given["changed"]))
    leaves_copy = ("retry_alter_partition", "leader_replays_known_change")
    earlier = zip(at.states, at.earlier, strict=False)
    if changed not in {_changed(state, given["leader"]) for state, (action, given) in earlier if action in leaves_copy}:
        raise CannotForce("the model combines late requests here, and no leader has sent this one")
    if LATE_REQUESTS in at.controls:
        return []
    return [partial(Driver._deliver_late_isr_request, changed=changed)]


def _read_partition(at: Position) -> Operations:
    """A leader sends one request at a time. So one that the record makes invalid gets its refusal first."""
    found = metadata.delivery(at.states[: at.number + 1], at.steps[: at.number])
    assert found is not None
    leader = at.broker("leader")
    changed = _changed(at.before, at.given["leader"])
    read = partial(Driver.deliver_metadata, broker=leader, step=found[1])
    if at.action == "leader_replays_known_change":
        return [partial(Driver._keep_isr_request, leader=leader, changed=changed), read] if changed else [read]
    return [partial(Driver._clear_isr_request, leader=leader), read] if changed else [read]


def consequences(at: Position) -> Iterator[partial[None]]:
    """The metadata that a leader reads because of the step, other than records of the partition."""
    if not metadata.has_messages(at.before) or at.action.startswith(("become_leader", "leader_replays_")):
        return
    if found := metadata.delivery(at.states[: at.number + 1], at.steps[: at.number]):
        if not metadata.has_read_partition(at.before, found[0]):
            raise CannotForce("the leader would have to read the setting before an earlier record of the partition")
        yield partial(Driver._send_metadata, broker=broker_id(found[0]))
