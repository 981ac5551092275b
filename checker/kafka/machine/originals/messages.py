"""Describes `model/machines/messages.py`, by what it adds to the small machine."""

from __future__ import annotations

from typing import Any, Final

from tidegauge.checker.kafka.machine.originals.description import (
    BROKERS,
    CONTROLLER,
    HOLDER,
    MACHINES_FOLDER,
    ActionKind,
    ActionRole,
    MessageLayout,
    Original,
    Role,
    Simplification,
    Treatment,
    Variable,
)
from tidegauge.checker.kafka.machine.originals.lemmas import MESSAGES_LEMMAS
from tidegauge.checker.kafka.machine.originals.rules import RULES
from tidegauge.checker.kafka.machine.originals.sentences import MESSAGES_SENTENCES
from tidegauge.checker.kafka.machine.originals.small import ERASED_REQUEST, SHARED_ACTIONS, SHARED_SHORTCUTS, SMALL
from tidegauge.model.kafka.conditions import adds_active_follower
from tidegauge.model.kafka.layout import Layout
from tidegauge.model.language import Truth, all_of, implies


def refused_isr_requests_are_outdated(state: Any) -> Truth:
    """A request that the controller has refused no longer stands, so its sender may give it up."""
    brokers = state.replicas.values()
    return all_of(implies(broker.isr_response == "ineligible", ~broker.proposal.stands) for broker in brokers)


MESSAGES: Final = Original(
    "messages 1",
    MACHINES_FOLDER / "messages.py",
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
        "retry_alter_partition": ActionRole(ActionKind.RETRY),
        "controller_refuses_isr": ActionRole(ActionKind.REFUSAL),
        "delay_fetch": ActionRole(ActionKind.DELAY),
        "late_fetch_arrives": ActionRole(ActionKind.LATE_FETCH, actor="leader"),
        "controller_accepts_late_copy": ActionRole(ActionKind.LATE_ACCEPTANCE),
        "register_uncleanly_and_elect": ActionRole(ActionKind.REGISTRATION, partner=CONTROLLER),
        **dict.fromkeys(
            (
                "propose_shrink_of_several",
                "change_partition_otherwise",
                "leader_learns_isr",
                "leader_gives_up_request",
                "leader_replays_partition",
            ),
            ActionRole(ActionKind.ORDINARY),
        ),
    },
    layout=Layout(has_last_leader=True, has_isr_responses=True),
    lemmas=MESSAGES_LEMMAS,
    unfair_actions=(
        *SMALL.unfair_actions,
        "fetch_unanswered",
        "propose_shrink_of_several",
        "retry_alter_partition",
        "controller_accepts_late_copy",
        "change_partition_otherwise",
        "delay_fetch",
        "late_fetch_arrives",
    ),
    fair_where={**SMALL.fair_where, "propose_expansion": adds_active_follower},
    sentences=MESSAGES_SENTENCES,
    fixes=["forgotten-expansion", "overtaken-request", "pre-crash-fetch", "re-election"],
    idle_actions=["fetch_out_of_range", "register_uncleanly_and_elect"],
    rules=[*RULES],
    shortcuts=(
        *SHARED_SHORTCUTS,
        # A retry leaves a late copy, which outlives the crash. "merged-copies" says that the two act alike.
        ERASED_REQUEST._replace(treatment=Treatment.PROVED, promise=""),
        Simplification(
            "restarted-fetch",
            Treatment.PROVED,
            "A fetch from before a restart is marked. No edit may see the mark, which only erases a position.",
            uses=(
                "(delay_fetch|late_fetch_arrives|propose_expansion) (reads|writes) replicas.late_fetch.restarted",
                "register_.* writes replicas.late_fetch.restarted",
            ),
        ),
        Simplification(
            "merged-copies",
            Treatment.OPEN_IF_COPIES_DIFFER,
            "This line treats an ISR request unlike a late copy of it, but a real controller cannot tell them apart.",
            promise="a late copy can do no harm here",
        ),
        Simplification(
            "merged-metadata",
            Treatment.OPEN_IF_REPLAY_IS_EDITED,
            "The machine's metadata log merges and overwrites unread records, but a real leader would read each one.",
            promise="this line does no harm when more records arrive",
        ),
    ),
    fencing_lemmas=(),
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
