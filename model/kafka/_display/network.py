"""What is in flight. The model keeps no queue of messages, so they are read off the variables that stand for them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from tidegauge.model.kafka._display.messages import change_text
from tidegauge.model.kafka._display.phrases import CONTROLLER, set_text
from tidegauge.model.kafka._display.replication import answer_text
from tidegauge.model.kafka._display.shipped import shipped
from tidegauge.model.language._internal.network import InFlight, StepTest
from tidegauge.model.language.sequence_diagram import Message
from tidegauge.model.language.show import Snapshot

#: The variables that are shown as messages, and not as values.
VARIABLES: Final = "unread late_copies isr_response known_record late_fetch further_fetches stalled_fetches fetched_log"
_APPLYING: Final = ("controller_alters_isr", "controller_expands_isr", "controller_shrinks_isr_in_new_epoch")


def in_flight(state: Snapshot, custom: Collection[str] = ()) -> Iterator[InFlight]:
    """A user's variables, whose paths are in `custom`, stand for no message, whatever their names."""
    state = shipped(state, custom)
    yield from _late_copies(state)
    for name, own in state.replicas.items():
        if hasattr(own, "proposal"):
            yield from (_separate if hasattr(own, "isr_response") else _merged)(state, name)
        yield from _epochs(state, name)
        yield from _fetches(state, name)
        if name in getattr(state.quorum, "deleting", ()):
            yield _metadata(name, "replica removed", _by("delete_log", replica=name))
        if _leads(state, name) and getattr(own, "min_insync", 0) < getattr(state.quorum, "min_insync", 0):
            reads = _by("leader_reads_min_insync", leader=name)
            yield _metadata(name, f"min.insync.replicas={state.quorum.min_insync}", reads)


def _by(*prefixes: str, **who: object) -> StepTest:
    """A step whose action's name starts in one of these ways, and which has these arguments."""
    return lambda action, given, _: action.startswith(prefixes) and all(given.get(k) == v for k, v in who.items())


def _leads(state: Snapshot, name: str) -> bool:
    own = state.replicas[name]
    quorum = state.quorum
    return bool(own.leader == name == quorum.leader and own.leader_epoch == quorum.leader_epoch)


def _metadata(name: str, text: str, arrives: StepTest) -> InFlight:
    return InFlight(Message(CONTROLLER, name, f"metadata log: {text}"), arrives)


def _epochs(state: Snapshot, name: str) -> Iterator[InFlight]:
    """The leader epochs that a replica may still adopt. One that is down has forgotten which it had. Followers often
    skip an epoch, but a leader that does so has missed its own deposition."""
    own = state.replicas[name]
    kind = "metadata log" if hasattr(state.quorum, "fenced") else "LeaderAndIsr"
    first = max(0 if own.leader_epoch is None else own.leader_epoch + 1, getattr(own, "registration", None) or 0)

    def adopts(epoch: int) -> StepTest:
        return lambda _action, _given, after: after.replicas[name].leader_epoch == epoch

    for epoch, request in state.requests.items():
        if request.leader is not None and int(epoch) >= first:
            message = Message(CONTROLLER, name, f"{kind}: epoch {epoch}, leader {request.leader}")
            is_down = not getattr(own, "up", True)
            yield InFlight(message, adopts(int(epoch)), is_uncertain=is_down, may_be_skipped=own.leader != name)


def _request(name: str, change: str) -> Message:
    return Message(name, CONTROLLER, f"AlterPartition: {change}")


def _merged(state: Snapshot, name: str) -> Iterator[InFlight]:
    """One message stands for the response and the metadata record."""
    own = state.replicas[name]

    # Custom actions may have any names, so these also ask what the step did.
    def applies(action: str, given: Mapping[str, Any], after: Snapshot) -> bool:
        is_applied = state.quorum.isr != after.quorum.isr == own.proposal.isr
        return name in given.values() and (is_applied or action in _APPLYING)

    def learns(_action: str, _given: object, after: Snapshot) -> bool:
        now = after.replicas[name]
        return bool((now.leader, now.leader_epoch, now.isr) == (name, own.leader_epoch, state.quorum.isr))

    if own.proposal.isr:
        yield InFlight(_request(name, change_text(own)), applies, is_uncertain=True)
    if _leads(state, name) and own.isr != state.quorum.isr:
        news = Message(CONTROLLER, name, f"ISR {set_text(state.quorum.isr)}", is_answer=True)
        yield InFlight(news, learns)


def _separate(state: Snapshot, name: str) -> Iterator[InFlight]:
    own = state.replicas[name]
    if own.isr_response != "pending":
        text = f"ISR {set_text(own.proposal.isr)}" if own.isr_response == "accepted" else "INELIGIBLE_REPLICA"
        response = Message(CONTROLLER, name, f"response: {text}", is_answer=True)
        yield InFlight(response, _by("leader_learns_isr", "leader_gives_up_request", leader=name))
    elif own.proposal.isr:
        request = _request(name, change_text(own))
        has_copy = request in [each.message for each in _late_copies(state)]  # the state has room for one only
        retries = _by("retry_alter_partition", leader=name) if has_copy else _by()
        yield InFlight(request, lambda _a, _g, after: after.replicas[name].isr_response != "pending", retries)
    if getattr(own, "known_record", False):
        yield _metadata(name, f"ISR {set_text(own.isr)}", _by("leader_replays_", leader=name))
    for epoch, records in state.unread.items():
        if state.requests[epoch].leader == name and int(epoch) >= (own.leader_epoch or 0):
            for slot, record in enumerate(each for each in records.values() if each.isr):
                is_next = slot == 0 and int(epoch) == own.leader_epoch
                reads = _by("leader_replays_partition", leader=name) if is_next else _by()
                yield _metadata(name, f"ISR {set_text(record.isr)}", reads)


def _late_copies(state: Snapshot) -> Iterator[InFlight]:
    """A request adds one follower, or removes some."""
    quorum = state.quorum
    late = getattr(quorum, "late_copies", [])
    changes = [("add", [each]) for each in late if each not in quorum.isr]
    for verb, names in (*changes, ("remove", [each for each in late if each in quorum.isr])):
        if names and quorum.leader:
            request = _request(quorum.leader, f"{verb} {' and '.join(names)}")
            yield InFlight(request, _accepts(names))


def _accepts(names: list[str]) -> StepTest:
    return lambda action, given, _: action == "controller_accepts_late_copy" and given["changed"][0] in names


def _fetches(state: Snapshot, name: str) -> Iterator[InFlight]:
    own = state.replicas[name]
    slots = {None: own.late_fetch} if hasattr(own, "late_fetch") else {}
    for slot, fetch in (slots | {int(at): each for at, each in getattr(own, "further_fetches", {}).items()}).items():
        if fetch.epoch is not None and (leader := state.requests[str(fetch.epoch)].leader or own.leader):
            request = Message(name, leader, f"fetch from offset {fetch.offset}")
            yield InFlight(request, _by("late_fetch_arrives", "further_fetch_arrives", follower=name, slot=slot))
    for follower, offset in getattr(own, "stalled_fetches", {}).items():
        if offset is not None:
            request = Message(follower, name, f"stalled fetch from offset {offset}")
            yield InFlight(request, _by("record_stalled_fetch", follower=follower, leader=name))
    for leader, answer in getattr(own, "answers", {}).items():
        if answer.fetched_from is not None:
            response = Message(leader, name, answer_text(answer), True)
            who = {"follower": name, "leader": leader}
            yield InFlight(response, _by("receive_", **who), _by("send_", **who), has_parts=True)
