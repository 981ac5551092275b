"""Describes `model/machines/storage.py`, by what it adds to the small machine."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from tidegauge.checker.kafka.machine.originals.description import (
    CONTROLLER,
    HOLDER,
    MACHINES_FOLDER,
    ActionKind,
    ActionRole,
    Role,
    Simplification,
    Treatment,
    Variable,
)
from tidegauge.checker.kafka.machine.originals.lemmas import STORAGE_LEMMAS
from tidegauge.checker.kafka.machine.originals.rules import STORAGE_RULES
from tidegauge.checker.kafka.machine.originals.sentences import STORAGE_SENTENCES
from tidegauge.checker.kafka.machine.originals.small import MERGED_MESSAGES, SHARED_ACTIONS, SMALL
from tidegauge.model.kafka.layout import Layout
from tidegauge.model.kafka.properties import flushed_is_in_log, log_start_in_range
from tidegauge.model.language import Truth, all_of

#: What the shortcuts of the small machine also account for here.
_FURTHER_USES: Final = {
    "merged-response": (
        "restart_log reads replicas.(leader|leader_epoch|log.*)",
        "(register_.*|stop) (reads|writes) quorum.(fenced|shutting_down)",
        "leader_replays_partition reads quorum.shutting_down",
        "begin_shutdown.* reads replicas.up",
    ),
    "unsent-request": ("propose_expansion reads quorum.shutting_down",),
    "outdated-request": ("begin_shutdown.* writes replicas.proposal.stands",),
    "erased-request": ("(crash|stop.*) writes replicas.proposal.stands",),
    "erased-announcement": ("begin_shutdown_of_last_leader writes requests.isr",),
    "bookkeeping": (
        "crash (reads|writes) (crashes_left|recovering)",
        "register_cleanly writes recovering",
        "delete_records writes deleted_records",
    ),
}


def requests_name_no_stopping_broker(state: Any) -> Truth:
    return all_of(
        ~(broker.proposal.stands & broker.proposal.isr.any(state.quorum.shutting_down.has))
        for broker in state.replicas.values()
    )


STORAGE: Final = replace(
    SMALL,
    name="storage 1",
    path=MACHINES_FOLDER / "storage.py",
    further_invariants=(flushed_is_in_log, log_start_in_range),
    variables={
        **SMALL.variables,
        "quorum.shutting_down": SMALL.variables["quorum.fenced"],
        "replicas.high_watermark": Variable(HOLDER, Role.MEMORY),
        "replicas.checkpointed": Variable(HOLDER, Role.CHECKPOINT),
        "replicas.clean": Variable(HOLDER, Role.DISK),
        "replicas.flushed": Variable(HOLDER, Role.FLUSHED),
        "replicas.log_start": Variable(HOLDER, Role.LOG_START),
        "deleted_records": Variable(None, Role.DELETIONS, "which excuses records from the invariants"),
    },
    actions={
        **SHARED_ACTIONS,
        "leader_replays_partition": SMALL.actions["leader_replays_partition"],
        "fetch_unanswered": ActionRole(ActionKind.FETCH, partner="leader"),
        "restart_log": ActionRole(ActionKind.FETCH, partner="leader", has_answer=True),
        **dict.fromkeys(("flush", "checkpoint_high_watermark", "delete_records"), ActionRole(ActionKind.ORDINARY)),
        **dict.fromkeys(
            ("begin_shutdown", "begin_shutdown_and_elect", "begin_shutdown_of_last_leader"),
            ActionRole(ActionKind.ORDINARY, partner="replica"),
        ),
        "stop": ActionRole(ActionKind.STOP, partner=CONTROLLER),
        "stop_unannounced": ActionRole(ActionKind.STOP),
        "crash": ActionRole(ActionKind.PROCESS_CRASH),
        "register_cleanly": ActionRole(ActionKind.REGISTRATION, partner=CONTROLLER),
    },
    layout=Layout(has_shutdowns=True, marks_clean_stops=True, has_retention=True, excuses_deleted=True),
    lemmas=STORAGE_LEMMAS,
    unfair_actions=(
        *SMALL.unfair_actions,
        "fetch_unanswered",
        "begin_shutdown",
        "begin_shutdown_and_elect",
        "delete_records",
        "begin_shutdown_of_last_leader",
        "stop_unannounced",
        "crash",
        "checkpoint_high_watermark",
    ),
    sentences=STORAGE_SENTENCES,
    fixes=["re-election", "trimmed-epoch"],
    rules=[*SMALL.rules, *STORAGE_RULES],
    shortcuts=(
        *(
            shortcut._replace(uses=(*shortcut.uses, *_FURTHER_USES.get(shortcut.name, ())))
            for shortcut in SMALL.shortcuts
            if shortcut.treatment is not Treatment.LOWER_HIGH_WATERMARK
        ),
        Simplification(
            "kept-log-start",
            Treatment.LOWER_LOG_START,
            "The machine's crash keeps the log start, but a real checkpoint lags, so deleted records can return.",
            promise="your brokers write each log start to disk before they use it",
        ),
        Simplification("padded-log", Treatment.PROVED, "Deleted entries stay in the list, but no step may use them."),
        Simplification(
            "announced-stop",
            Treatment.HARMLESS,
            "Once the controller knows of a shutdown, the broker stops only as it is fenced, which may also be sooner.",
            uses=("stop_unannounced reads quorum.shutting_down",),
        ),
    ),
    forgets_requests={"leader_replays_partition": [requests_name_no_stopping_broker]},
    merged_steps=(
        *MERGED_MESSAGES,
        "a fetch and its response, which is lost or comes at once",
        "a step's writes to disk, apart from unflushed records",
    ),
    has_on_fetch=False,
    has_any_cluster_proof=False,
    has_epoch_history=False,
    driver_notes="storage",
)
