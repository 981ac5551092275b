"""Lists the messages that are in flight in a state of the Kafka model, so that pictures of a trace can show them.

The model keeps no queue of messages, so `in_flight` infers them from its variables. For example, if leader A has the
in-sync replicas (ISR) {A} and a `proposal` of {A, B}, an AlterPartition request to add B is on its way to the
controller. Each `_list_…` function covers one family of messages.

`state.quorum` is the controller's view, and `state.requests[epoch]` says whom it elected for an epoch. Many variables
exist only in some configurations of the model, hence `hasattr` and `getattr`.

`InFlight(message, arrives, replaces)` has two tests of the next step: whether it delivers the message, and optionally
whether it loses the message by sending an equal one. A test gets the action's name, its arguments and the next state.
A message `is_uncertain` if the state alone does not show whether it is under way. It then counts as sent only by a step
whose own picture has an arrow between the same two nodes.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from tidegauge.model.kafka.display.messages import change_text
from tidegauge.model.kafka.display.phrases import CONTROLLER, set_text
from tidegauge.model.kafka.display.replication import answer_text
from tidegauge.model.kafka.display.shipped import shipped
from tidegauge.model.language.messages.network import InFlight, StepTest
from tidegauge.model.language.sequence_diagram import Message
from tidegauge.model.language.show import Snapshot

#: The variables that are shown as messages, and not as values.
VARIABLES: Final = "unread late_copies isr_response known_record late_fetch further_fetches stalled_fetches fetched_log"
# The actions in which the controller grants an ISR request.
_APPLYING: Final = ("controller_alters_isr", "controller_expands_isr", "controller_shrinks_isr_in_new_epoch")


def in_flight(state: Snapshot, custom: Collection[str] = ()) -> Iterator[InFlight]:
    """Yield all messages in flight. A user's variables, whose paths are in `custom`, are hidden first."""
    state = shipped(state, custom)
    yield from _list_late_copies(state)
    for name, replica in state.replicas.items():
        if hasattr(replica, "proposal"):
            yield from (_list_separate_isr_messages if hasattr(replica, "isr_response") else _list_merged_isr_messages)(
                state, name
            )
        yield from _list_epoch_messages(state, name)
        yield from _list_fetch_messages(state, name)
        if name in getattr(state.quorum, "deleting", ()):
            yield _metadata(name, "replica removed", _match_step("delete_log", replica=name))
        # The controller has raised min.insync.replicas, and the leader has yet to hear of it.
        if _is_current_leader(state, name) and getattr(replica, "min_insync", 0) < getattr(
            state.quorum, "min_insync", 0
        ):
            reads = _match_step("leader_reads_min_insync", leader=name)
            yield _metadata(name, f"min.insync.replicas={state.quorum.min_insync}", reads)


def _match_step(*prefixes: str, **expected: object) -> StepTest:
    """Return a test for a step whose action's name has one of the prefixes, and which has the expected arguments."""
    return lambda action, arguments, _: (
        action.startswith(prefixes) and all(arguments.get(key) == value for key, value in expected.items())
    )


def _is_current_leader(state: Snapshot, name: str) -> bool:
    replica = state.replicas[name]
    quorum = state.quorum
    return bool(replica.leader == name == quorum.leader and replica.leader_epoch == quorum.leader_epoch)


def _metadata(name: str, text: str, arrives: StepTest) -> InFlight:
    return InFlight(Message(CONTROLLER, name, f"metadata log: {text}"), arrives)


def _list_epoch_messages(state: Snapshot, name: str) -> Iterator[InFlight]:
    """Yield a message for each leader epoch that a replica may still adopt.

    A replica that is down has forgotten its epoch, so the state cannot tell which messages it has already had.

    A follower often goes straight from epoch 1 to 3. Its message for epoch 2 `may_be_skipped`, so that the picture does
    not present it as delayed. For a leader the delay matters, since it goes on leading after it was deposed.
    """
    replica = state.replicas[name]
    # Only the KRaft controller has `fenced`. A broker accepts no epoch from before its `registration`.
    kind = "metadata log" if hasattr(state.quorum, "fenced") else "LeaderAndIsr"
    first_epoch = max(
        0 if replica.leader_epoch is None else replica.leader_epoch + 1, getattr(replica, "registration", None) or 0
    )

    def adopts(epoch: int) -> StepTest:
        return lambda _action, _arguments, after: after.replicas[name].leader_epoch == epoch

    for epoch, request in state.requests.items():
        if request.leader is not None and int(epoch) >= first_epoch:
            message = Message(CONTROLLER, name, f"{kind}: epoch {epoch}, leader {request.leader}")
            is_down = not getattr(replica, "up", True)
            yield InFlight(message, adopts(int(epoch)), is_uncertain=is_down, may_be_skipped=replica.leader != name)


def _request(name: str, change: str) -> Message:
    return Message(name, CONTROLLER, f"AlterPartition: {change}")


def _list_merged_isr_messages(state: Snapshot, name: str) -> Iterator[InFlight]:
    """Yield the ISR messages of a variant in which one message stands for the response and the metadata record."""
    replica = state.replicas[name]

    # Custom actions may have any names, so these also ask what the step did.
    def applies(action: str, arguments: Mapping[str, Any], after: Snapshot) -> bool:
        is_applied = state.quorum.isr != after.quorum.isr == replica.proposal.isr
        return name in arguments.values() and (is_applied or action in _APPLYING)

    def learns(_action: str, _arguments: object, after: Snapshot) -> bool:
        updated = after.replicas[name]
        return bool(
            (updated.leader, updated.leader_epoch, updated.isr) == (name, replica.leader_epoch, state.quorum.isr)
        )

    # A proposal shows that the leader wants a change, but not whether the controller has already had the request.
    if replica.proposal.isr:
        yield InFlight(_request(name, change_text(replica)), applies, is_uncertain=True)
    if _is_current_leader(state, name) and replica.isr != state.quorum.isr:
        response = Message(CONTROLLER, name, f"ISR {set_text(state.quorum.isr)}", is_answer=True)
        yield InFlight(response, learns)


def _list_separate_isr_messages(state: Snapshot, name: str) -> Iterator[InFlight]:
    """Yield the ISR messages of a model in which a leader hears of a change twice: by response and by metadata log."""
    replica = state.replicas[name]
    # "pending" means that no response is in flight. Then a request is, unless the proposal is empty too.
    if replica.isr_response != "pending":
        text = f"ISR {set_text(replica.proposal.isr)}" if replica.isr_response == "accepted" else "INELIGIBLE_REPLICA"
        response = Message(CONTROLLER, name, f"response: {text}", is_answer=True)
        yield InFlight(response, _match_step("leader_learns_isr", "leader_gives_up_request", leader=name))
    elif replica.proposal.isr:
        request = _request(name, change_text(replica))
        # The state holds only one earlier copy of a request, so a further retry replaces the request in flight.
        has_copy = request in [late_copy.message for late_copy in _list_late_copies(state)]
        # Without a prefix, the test matches no step.
        retries = _match_step("retry_alter_partition", leader=name) if has_copy else _match_step()
        yield InFlight(request, lambda _a, _g, after: after.replicas[name].isr_response != "pending", retries)
    # The leader knows the last change from the response, and has yet to read it in the metadata log.
    if getattr(replica, "known_record", False):
        yield _metadata(name, f"ISR {set_text(replica.isr)}", _match_step("leader_replays_", leader=name))
    # `unread` has each epoch's ISR changes that its leader has yet to apply, and only the oldest can arrive next.
    for epoch, records in state.unread.items():
        if state.requests[epoch].leader == name and int(epoch) >= (replica.leader_epoch or 0):
            for slot, record in enumerate(entry for entry in records.values() if entry.isr):
                is_next = slot == 0 and int(epoch) == replica.leader_epoch
                reads = _match_step("leader_replays_partition", leader=name) if is_next else _match_step()
                yield _metadata(name, f"ISR {set_text(record.isr)}", reads)


def _list_late_copies(state: Snapshot) -> Iterator[InFlight]:
    """Yield the earlier copies of retried AlterPartition requests. A request adds one follower, or removes some."""
    quorum = state.quorum
    # Only the affected followers are stored. One outside the ISR is to be added, and one inside it removed.
    changed_members = getattr(quorum, "late_copies", [])
    changes = [("add", [member]) for member in changed_members if member not in quorum.isr]
    for verb, names in (*changes, ("remove", [member for member in changed_members if member in quorum.isr])):
        if names and quorum.leader:
            request = _request(quorum.leader, f"{verb} {' and '.join(names)}")
            yield InFlight(request, _match_accepted_copy(names))


def _match_accepted_copy(names: list[str]) -> StepTest:
    """Match the step that accepts this copy. No follower is in two copies, so one changed follower identifies it."""
    return lambda action, arguments, _: action == "controller_accepts_late_copy" and arguments["changed"][0] in names


def _list_fetch_messages(state: Snapshot, name: str) -> Iterator[InFlight]:
    """Yield a replica's delayed fetch requests, those that it has stalled on as leader, and the responses to it."""
    replica = state.replicas[name]
    # Each delayed request has an `epoch` and an `offset`, and an epoch of None marks an empty slot. The first is in
    # `late_fetch`, and any others are in `further_fetches`, by slot number. The step that delivers the first has no
    # argument `slot`, which is what the key None matches.
    slots = {None: replica.late_fetch} if hasattr(replica, "late_fetch") else {}
    for slot, fetch in (
        slots | {int(index): delayed for index, delayed in getattr(replica, "further_fetches", {}).items()}
    ).items():
        # A fetch does not store its receiver. Take its epoch's leader or, if that is unknown, the follower's leader.
        if fetch.epoch is not None and (leader := state.requests[str(fetch.epoch)].leader or replica.leader):
            request = Message(name, leader, f"fetch from offset {fetch.offset}")
            yield InFlight(
                request, _match_step("late_fetch_arrives", "further_fetch_arrives", follower=name, slot=slot)
            )
    # The leader has validated these fetches, but not yet recorded their offsets.
    for follower, offset in getattr(replica, "stalled_fetches", {}).items():
        if offset is not None:
            request = Message(follower, name, f"stalled fetch from offset {offset}")
            yield InFlight(request, _match_step("record_stalled_fetch", follower=follower, leader=name))
    # `answers` has a response from each leader, which is absent if its `fetched_from` is None. The follower may receive
    # it piece by piece (`has_parts`), and loses it by sending another fetch.
    for leader, answer in getattr(replica, "answers", {}).items():
        if answer.fetched_from is not None:
            response = Message(leader, name, answer_text(answer), True)
            participants = {"follower": name, "leader": leader}
            yield InFlight(
                response, _match_step("receive_", **participants), _match_step("send_", **participants), has_parts=True
            )
