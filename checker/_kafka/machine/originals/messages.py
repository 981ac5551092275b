"""Describes `model/_machines/messages.py`, by what it adds to the small machine."""

from __future__ import annotations

from typing import Any, Final

from tidegauge.checker._kafka.machine.originals.description import (
    BROKERS,
    CONTROLLER,
    HOLDER,
    MACHINES_FOLDER,
    ActionKind,
    ActionRole,
    MessageLayout,
    Original,
    Role,
    Variable,
)
from tidegauge.checker._kafka.machine.originals.small import SHARED_ACTIONS, SMALL
from tidegauge.checker._kafka.machine.rules import RULES
from tidegauge.model.language import Truth, all_of, implies


def refused_isr_requests_are_outdated(state: Any) -> Truth:
    """A request that the controller has refused no longer stands, so its sender may give it up."""
    brokers = state.replicas.values()
    return all_of(implies(broker.isr_response == "ineligible", ~broker.proposal.stands) for broker in brokers)


MESSAGES: Final = Original(
    "messages 1",
    MACHINES_FOLDER / "messages.py",
    spec="strong/fixed-release",
    variables={
        **SMALL.variables,
        "quorum.last_leader": Variable(CONTROLLER, Role.DISK),
        "quorum.late_copies": Variable(CONTROLLER, Role.MESSAGE),
        "unread.isr": Variable(None, Role.MESSAGE),
        **dict.fromkeys(("replicas.isr_response", "replicas.late_fetch"), Variable(HOLDER, Role.MESSAGE)),
    },
    messages={
        **SMALL.messages,
        # A later change of the ISR, queued in the metadata log.
        "unread": MessageLayout(depth=3, sender=CONTROLLER, receiver=BROKERS),
        "replicas.isr_response": MessageLayout(depth=3, sender=CONTROLLER, receiver=HOLDER),
        # A follower's fetch that the network holds back.
        "replicas.late_fetch": MessageLayout(depth=3, sender=HOLDER, receiver=BROKERS),
        # An ISR request from a connection that has since closed.
        "quorum.late_copies": MessageLayout(depth=3, sender=BROKERS, receiver=CONTROLLER),
    },
    actions={
        **SHARED_ACTIONS,
        "fetch_unanswered": ActionRole(ActionKind.FETCH, partner="leader"),
        "delay_fetch": ActionRole(ActionKind.DELAY),
        "late_fetch_arrives": ActionRole(ActionKind.LATE_FETCH, actor="leader"),
        "controller_accepts_late_copy": ActionRole(ActionKind.LATE_ACCEPTANCE),
        "register_uncleanly_and_elect": ActionRole(ActionKind.REGISTRATION, partner=CONTROLLER),
        **dict.fromkeys(
            (
                "propose_shrink_of_several",
                "retry_alter_partition",
                "controller_refuses_isr",
                "change_partition_otherwise",
                "leader_learns_isr",
                "leader_gives_up_request",
                "leader_replays_partition",
            ),
            ActionRole(ActionKind.ORDINARY),
        ),
    },
    rules=[*RULES],
    forgets_requests={
        "leader_learns_isr": (),
        "leader_gives_up_request": [refused_isr_requests_are_outdated],
        "leader_replays_partition": (),
    },
    shortcut_lemmas=SMALL.shortcut_lemmas,
    merged_steps=(
        "a fetch and its response, which is lost or comes at once",
        "sending and refusing an AlterPartition with an old partition epoch",
        "the late fetches of one follower, of which only the last is kept",
    ),
    lagging_run=SMALL.lagging_run,
    driver_notes="messages",
)
