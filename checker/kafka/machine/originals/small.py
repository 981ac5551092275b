"""Describes `model/machines/small.py`."""

from __future__ import annotations

from collections.abc import Container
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
from tidegauge.checker.kafka.machine.originals.lemmas import SMALL_LEMMAS
from tidegauge.checker.kafka.machine.originals.rules import RULES, late_copies_stay_in_flight
from tidegauge.checker.kafka.machine.originals.sentences import SMALL_SENTENCES
from tidegauge.model.kafka.conditions import is_down, leader_is_down
from tidegauge.model.kafka.layout import Layout
from tidegauge.model.language import Truth, all_of

_BOUND: Final = "which counts towards a bound"
_LEADER: Final = "which decides whose log Durability reads"
_FAULT: Final = "which records a fault"

_VARIABLES: Final = {
    **dict.fromkeys(("quorum.leader", "quorum.leader_epoch"), Variable(CONTROLLER, Role.DISK, _LEADER)),
    **dict.fromkeys(("quorum.isr", "quorum.eligible"), Variable(CONTROLLER, Role.DISK)),
    "quorum.fenced": Variable(CONTROLLER, Role.DISK, _FAULT),
    "requests.leader": Variable(None, Role.MESSAGE, _LEADER),
    "requests.isr": Variable(None, Role.MESSAGE),
    **dict.fromkeys(("replicas.log", "replicas.high_watermark", "replicas.epoch_cache"), Variable(HOLDER, Role.DISK)),
    **dict.fromkeys(("replicas.leader", "replicas.leader_epoch"), Variable(HOLDER, Role.MEMORY, _LEADER)),
    "replicas.up": Variable(HOLDER, Role.MEMORY, _FAULT),
    **dict.fromkeys(
        ("replicas.registration", "replicas.truncating", "replicas.isr", "replicas.positions", "replicas.epoch_start"),
        Variable(HOLDER, Role.MEMORY),
    ),
    "replicas.proposal": Variable(HOLDER, Role.MESSAGE),
    "next_epoch": Variable(CONTROLLER, Role.BUDGET, _BOUND),
    "next_record": Variable(None, Role.BUDGET, _BOUND),
    **dict.fromkeys(("crashes_left", "losses_left"), Variable(None, Role.CRASH_BUDGET, _BOUND)),
    "acknowledged": Variable(None, Role.HISTORY),
    "recovering": Variable(None, Role.CRASH_HISTORY),
}

FETCHES: Final = ("fetch_diverging", "fetch_record", "fetch_nothing", "fetch_out_of_range")
#: The actions that never run under a policy whose followers do not ask their leader.
IDLE_WITHOUT_REQUESTS: Final = ("ask_and_truncate",)
PROPOSALS: Final = ("propose_shrink", "propose_expansion")
#: The actions that the machine with late messages has too, in the same roles.
SHARED_ACTIONS: Final = {
    "become_leader": ActionRole(ActionKind.TAKEOVER),
    "write": ActionRole(ActionKind.WRITE),
    **dict.fromkeys(FETCHES, ActionRole(ActionKind.FETCH, partner="leader")),
    **dict.fromkeys(
        (
            "advance_high_watermark",
            "follow",
            *PROPOSALS,
            "fence",
            "fence_leader",
            "fence_leader_and_elect",
            "elect_preferred",
        ),
        ActionRole(ActionKind.ORDINARY),
    ),
    "controller_alters_isr": ActionRole(ActionKind.ACCEPTANCE),
    **dict.fromkeys(("unfence", "unfence_and_elect"), ActionRole(ActionKind.ORDINARY, partner="replica")),
    "lose_power": ActionRole(ActionKind.CRASH),
    "register_uncleanly": ActionRole(ActionKind.REGISTRATION, partner=CONTROLLER),
}

MERGED_MESSAGES: Final = ("AlterPartition responses and metadata records", "fetch requests and their arrival")

SHARED_SHORTCUTS: Final = (
    Simplification(
        "merged-response",
        Treatment.LOSE_MESSAGES,
        "A step that uses two parties is a request with its response, and either can be lost.",
        uses=(
            "(fetch_.*|ask_and_truncate) reads replicas.(epoch_cache|high_watermark|leader|leader_epoch|log.*)",
            "fetch_.* writes replicas.positions",
            "register_.* (reads|writes) (next_epoch|quorum.(eligible|fenced|isr|leader|leader_epoch|last_leader))",
            "leader_replays_partition reads quorum.(fenced|isr|leader|leader_epoch)",
            "unfence.* reads replicas.up",
        ),
    ),
    Simplification(
        "kept-high-watermark",
        Treatment.LOWER_HIGH_WATERMARK,
        "The machine's crash keeps the high watermark, but a real checkpoint lags.",
        promise="your brokers write each high watermark to disk before they use it",
    ),
    Simplification(
        "fixed-assignment",
        Treatment.IGNORE_UNASSIGNED,
        "The machine's limit on crashes counts every recovering broker, but nobody waits for one that was removed.",
    ),
    Simplification(
        "erased-position",
        Treatment.KEEP_POSITIONS,
        "The machine's restart erases that broker's position at its leader, but a real leader keeps it.",
        uses=("register_.* writes replicas.positions", "register_.* reads replicas.(isr|leader|leader_epoch)"),
        promise="your leaders reset a position at a new broker epoch",
        assumption="a restart erases a fetch position",
    ),
    Simplification(
        "unsent-request",
        Treatment.SEND_OUTDATED,
        "The machine never sends an ISR request from an outdated view, but a real leader does, and is refused.",
        uses=("propose_.* reads quorum.(fenced|isr|leader|leader_epoch)", "retry_.* reads replicas.proposal.stands"),
    ),
    Simplification(
        "outdated-request",
        Treatment.PROVED,
        "The controller marks the requests in flight as outdated, where Kafka compares partition and broker epochs.",
        uses=(
            "(.*fence.*|elect_.*|controller_.*|change_.*|register_.*|propose_.*) writes replicas.proposal.stands",
            "controller_.* reads replicas.proposal.stands",
            "controller_refuses_isr reads replicas.(isr|leader|leader_epoch)",
        ),
    ),
    Simplification(
        "forgotten-request",
        Treatment.PROVED,
        "A leader erases a request that no longer stands, although it is still in flight.",
        uses=("(leader_.*|become_leader|follow) (reads|writes) replicas.proposal.stands",),
    ),
    Simplification(
        "erased-announcement",
        Treatment.PROVED,
        "A new leader erases the ISR that was announced to it.",
        uses=("become_leader (reads|writes) requests.isr", ".*(elect.*|fence_leader) writes requests.isr"),
    ),
    Simplification(
        "bookkeeping",
        Treatment.PROVED,
        "Steps keep history, count towards bounds and number the records. No actor may decide anything by that.",
        uses=(
            "advance_high_watermark writes acknowledged",
            "write (reads|writes) next_record",
            "lose_power (reads|writes) (crashes_left|losses_left|recovering)",
            "(controller_a.*|.*elect.*) (writes recovering|reads replicas.up)",
        ),
    ),
    Simplification(
        "prompt-disk",
        Treatment.STATED_IN_VERDICT,
        "No crash comes within a step.",
    ),
    Simplification(
        "prompt-fetch",
        Treatment.STATED_IN_VERDICT,
        "No response to a fetch is late, and at most one request of each follower is.",
    ),
    Simplification(
        "one-actor",
        Treatment.HARMLESS,
        "An actor resets its unused variables, handles one record at a time, and fences and elects in one step.",
    ),
)
ERASED_REQUEST: Final = Simplification(
    "erased-request",
    Treatment.KEEP_REQUESTS,
    "The machine's crash erases that broker's ISR request, but a real one can still arrive.",
    uses=("lose_power writes replicas.proposal.stands",),
    promise="your controller handles no request of a broker that has crashed",
)
_SHORTCUTS: Final = (
    *SHARED_SHORTCUTS,
    ERASED_REQUEST,
    Simplification(
        "single-shrink",
        Treatment.SHRINK_FURTHER,
        "The machine's leader removes one follower at a time, but Kafka removes all that lag in one request.",
        promise="your leaders remove only one follower in each request",
        actions=("propose_shrink",),
    ),
    Simplification(
        "no-last-leader",
        Treatment.ELECT_LAST_LEADER,
        "With no ISR and no eligible replica, the machine elects nobody, but Kafka elects the last known leader.",
        promise="your controller never elects the last known leader",
        actions=("unfence_and_elect",),
    ),
)


def requests_name_no_fenced_broker(state: Any) -> Truth:
    return all_of(
        ~(broker.proposal.stands & broker.proposal.isr.any(state.quorum.fenced.has))
        for broker in state.replicas.values()
    )


SMALL: Final = Original(
    "small 1",
    MACHINES_FOLDER / "small.py",
    variables=_VARIABLES,
    messages={
        # The announcement of a leader epoch, with its leader and its ISR.
        "requests": MessageLayout(depth=2, sender=CONTROLLER, receiver=BROKERS, is_remembered=True),
        # A leader's request to change the ISR.
        "replicas.proposal": MessageLayout(depth=3, sender=HOLDER, receiver=CONTROLLER, is_remembered=True),
    },
    actions={
        **SHARED_ACTIONS,
        "ask_and_truncate": ActionRole(ActionKind.FETCH, partner="leader"),
        # There is no metadata log, so the leader reads the controller's state itself.
        "leader_replays_partition": ActionRole(ActionKind.REPLAY, partner=CONTROLLER),
    },
    layout=Layout(),
    lemmas=SMALL_LEMMAS,
    unfair_actions=("elect_preferred", "write", "lose_power"),
    fair_where={"fence": is_down, "fence_leader": is_down, "fence_leader_and_elect": leader_is_down},
    sentences=SMALL_SENTENCES,
    fixes=["re-election"],
    idle_actions=["fetch_out_of_range"],
    rules=[rule for rule in RULES if rule is not late_copies_stay_in_flight],
    shortcuts=_SHORTCUTS,
    fencing_lemmas=[requests_name_no_fenced_broker],
    forgets_requests={"leader_replays_partition": ()},
    shortcut_lemmas=(
        "ValidProposalsAreCurrent",
        "ValidRequestsAreCurrent",
        "ResponsesAnswerRequests",
        "CurrentEpochIsTheLatest",
        "BrokersTrailTheController",
        "BrokersKnowTheirLeader",
        "EpochsEndWithTheProcess",
        "LeaderIsInItsIsr",
        "LeadersCountThemselves",
        "IsrIsActive",
        "LeaderlessIsrIsMinimal",
        "LeaderIsUnfenced",
        "LeadersRegisterFirst",
        "LastLeaderNeedsNoLeader",
        "ResponsesComeFromLeaders",
        "UnreadIsrsShrink",
        "LastRecordHasTheIsr",
        "UnstartedEpochsOnlyShrink",
    ),
    merged_steps=[*MERGED_MESSAGES, "a fetch and its response"],
    lagging_run=(
        "write(leader=A)",
        "fetch_record(follower=B, leader=A)",
        "fetch_nothing(follower=B, leader=A)",
        "advance_high_watermark(leader=A)",
        "elect_preferred(replica=C)",
        "become_leader(leader=C, epoch=1)",
    ),
    driver_notes="small",
    has_on_fetch=True,
    has_any_cluster_proof=True,
    has_epoch_history=True,
)


def truncates_on_fetch(actions: Container[str]) -> bool:
    """Whether a copy with these actions finds divergence by a fetch, in place of OffsetsForLeaderEpoch."""
    return "fetch_diverging" in actions and "ask_and_truncate" not in actions
