"""Declares the settings (features) by which a spec selects one version of Kafka's replication protocol.

For example, this declaration lets a spec say `flush=background`, but only together with `crash=power`:

    Feature(
        "flush",                                       the name
        ("never", "background", "before-it-counts"),   the choices, with the default first
        "when records are flushed to disk",            the description for users
        ("crash=power",),                              what every choice but the default needs
    )

Any one entry of the last tuple is enough, and "a with b" requires both. A dict after it (`choice_needs`) has what
single choices need. The defaults give the published model of KIP-320, which is simpler than real brokers.

Some choices select a function, and then a spec may name its own function instead (`OWN`). The last argument says how:

    RuleKind(
        COMMITMENT_WAITS_FOR,   the shipped function of each choice
        "maximal-isr",          the choice from which a user's starter file is made
        ("state", "leader"),    the parameters; with `bundle=`, the functions of a dataclass that the user supplies
        MEMBERS,                the result, here a set of replicas; by default a condition
    )

`rule_feature(name, description, needs, functions, parameters, result)` is a short form of both.

The three lists are installed at different times, so that newer steps do not renumber those in saved searches.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka import epoch_cache as caches
from tidegauge.model.kafka.epoch_cache import EpochCache
from tidegauge.model.kafka.feature import OWN, Feature
from tidegauge.model.study.core.rules import Positions
from tidegauge.model.study.core.whole_logs import POLICIES
from tidegauge.model.study.extension.features import CACHES, CRASHING, KRAFT, SEPARATE, ZOOKEEPER, rule_feature
from tidegauge.model.study.extension.loader import ACTION, MEMBERS, NOTHING, OFFSET, RuleKind
from tidegauge.model.study.roles.controller import FOLLOWS
from tidegauge.model.study.roles.failures import CHECKPOINTS, CRASHES, RECOVERY
from tidegauge.model.study.roles.fetch import FETCH_FENCING, fetched
from tidegauge.model.study.roles.follower import TRUNCATION_FENCING
from tidegauge.model.study.roles.initial import STARTS
from tidegauge.model.study.roles.isr_changes import ISR_EXPANSION
from tidegauge.model.study.roles.leader import (
    COMMITMENT_ALLOWED,
    COMMITMENT_WAITS_FOR,
    SYNCHRONY,
    forget_outsiders,
    keep_positions,
    start_epoch,
)
from tidegauge.model.study.roles.restarts import RESTARTS

POSITIONS: Final[dict[str, Positions]] = {
    "reset": Positions(start_epoch=start_epoch, fetched=fetched),
    "kept": Positions(start_epoch=keep_positions, fetched=fetched, learned=forget_outsiders),
}

_ON_FETCH: Final = ("truncates=on-fetch",)
_SINCE_3_0: Final = "controller=kraft with truncates=on-fetch"
_REASSIGNING: Final = ("reassignment=fenced", "reassignment=unfenced")
_BEYOND_ELR: Final = ("election=last-known", "election=longest-log", "election=longest-log-of-all")

REPLICATION: Final = (
    Feature(
        "start",
        tuple(STARTS),
        "whether epoch 0 has a leader in the initial state",
        choice_needs={"nobody-elected": ZOOKEEPER},
    ),
    Feature("truncation", POLICIES, "the truncation policy: a shipped one, or a Python file"),
    Feature(
        "truncates",
        # The first two compare whole logs: as the follower adopts an epoch, or later. The others (`CACHES`) use epoch
        # caches: by an OffsetsForLeaderEpoch request, or as part of a fetch.
        ("at-adoption", "lazily", "by-asking", "on-fetch"),
        "when a follower truncates, and how it finds the offset",
    ),
    Feature(
        "synchrony",
        # The first three inspect the follower: it must have the same leader epoch, the same leader, or a last record of
        # the same epoch. With "position" the leader goes by the last fetch offset, as real brokers do.
        ("leader-epoch", "leader", "record-epoch", "position"),
        "how a leader decides that a follower is caught up",
        custom=RuleKind(SYNCHRONY, "position", ("state", "follower", "leader", "offset")),
    ),
    Feature(
        "truncation_fencing",
        # With the deliberate bug "not-older", a leader also answers a follower that is in an older epoch.
        ("leader-epoch", "none", "not-older"),
        "how OffsetsForLeaderEpoch requests are fenced by leader epoch",
        custom=RuleKind(TRUNCATION_FENCING, "leader-epoch", ("state", "leader", "epoch")),
    ),
    Feature(
        "fetch_fencing",
        ("leader-epoch", "none"),
        "whether fetches are fenced by leader epoch",
        CACHES,
        custom=RuleKind(FETCH_FENCING, "leader-epoch", ("state", "follower", "leader")),
    ),
    Feature(
        "isr_expansion",
        # In order: the high watermark has reached the leader's epoch; nothing; the follower's fetch has reached it.
        ("leader-epoch-start", "high-watermark", "fetched-epoch-start"),
        "what it takes to join the ISR besides reaching the high watermark",
        choice_needs={"fetched-epoch-start": ("synchrony=position",)},
        custom=RuleKind(ISR_EXPANSION, "fetched-epoch-start", ("state", "leader", "follower")),
    ),
    Feature(
        "isr_change",
        ("instant", "in-flight"),
        "whether ISR changes are atomic or AlterPartition requests",
        ("synchrony=position",),
    ),
    Feature(
        "positions",
        tuple(POSITIONS),
        "whether a re-elected leader resets its followers' fetch offsets",
        ("synchrony=position",),
        custom=RuleKind(POSITIONS, "reset", ("start_epoch", "fetched"), bundle=Positions),
    ),
    Feature(
        "truncates_for",
        ("every-epoch", "new-leader"),
        "whether a follower truncates when the same leader starts a new epoch",
        ("truncates=by-asking",),
    ),
    Feature(
        "fetched_epoch",
        ("always", "not-when-idle"),
        "whether a fetch after an empty response carries the last fetched epoch",
        _ON_FETCH,
    ),
    Feature(
        "diverging_fetch",
        ("ignored", "counted"),
        "whether the leader records the offset of a diverging fetch",
        _ON_FETCH,
    ),
    Feature(
        "fetch_answers",
        ("arrive", "may-be-lost", "may-be-late"),
        "whether fetch responses can be lost, or also delayed",
        _ON_FETCH,
    ),
    Feature(
        "answer_fencing",
        ("leader-epoch", "none"),
        "whether a follower drops fetch responses from an earlier leader epoch",
        ("fetch_answers=may-be-late",),
    ),
    Feature(
        "epoch_cache",
        tuple(caches.EPOCH_CACHES),
        "when an epoch enters the leader epoch cache",
        CACHES,
        custom=RuleKind(caches.EPOCH_CACHES, "at-election", ("elected", "appended"), bundle=EpochCache),
    ),
    Feature(
        "cache_cleaning",
        ("always", "with-records"),
        "whether a truncation that removes no record still truncates the epoch cache",
        CACHES,
    ),
    Feature(
        "request_check",
        ("partition-epoch", "leader-epoch"),
        "which epoch the controller validates in an AlterPartition request",
        ("isr_change=in-flight",),
    ),
    Feature(
        "commit_waits_for",
        tuple(COMMITMENT_WAITS_FOR),
        "which replicas the high watermark waits for",
        ("isr_change=in-flight",),
        custom=RuleKind(COMMITMENT_WAITS_FOR, "maximal-isr", ("state", "leader"), MEMBERS),
    ),
    Feature(
        "commit_allowed",
        tuple(COMMITMENT_ALLOWED),
        "whether the high watermark advances below min.insync.replicas",
        custom=RuleKind(COMMITMENT_ALLOWED, "min-insync", ("state", "leader", "min_insync")),
    ),
    Feature(
        "controller",
        ("zookeeper", "kraft"),
        "which controller manages the partition",
        choice_needs={"kraft": ("isr_change=in-flight",)},
    ),
    Feature(
        "election",
        tuple(FOLLOWS),
        "which replicas can be elected",
        choice_needs=dict.fromkeys(("last-known", "longest-log", "longest-log-of-all", OWN), KRAFT),
        custom=RuleKind(FOLLOWS, "last-known", ("state", "replica")),
    ),
    Feature("election_by_hand", ("none", "unclean"), "whether an operator may force an unclean election", KRAFT),
    Feature(
        "isr_shrink",
        ("partition-epoch", "leader-epoch"),
        "which epoch is bumped when the ISR shrinks under the same leader",
        KRAFT,
        # The actions for a controlled shutdown have no form in which a follower's departure begins a leader epoch.
        {"leader-epoch": ("shutdown=none",)},
    ),
    Feature("election_order", ("any", "assignment"), "whether any candidate is elected, or the first assigned", KRAFT),
    Feature(
        "crash",
        ("none", *CRASHES),
        "what a crash loses: memory only, or unflushed records too",
        CACHES,
        custom=RuleKind(CRASHES, "process", ("state", "replica"), ACTION),
    ),
    Feature("flush", ("never", "background", "before-it-counts"), "when records are flushed to disk", ("crash=power",)),
    rule_feature(
        "recovery",
        "how the epoch cache is recovered after an unclean shutdown",
        CRASHING,
        RECOVERY,
        "state replica",
        NOTHING,
    ),
    Feature(
        "restart",
        # "as-stopped" tells a clean shutdown from a crash. With the last two, the broker stays in the ISR.
        ("leaves-isr", "leaves-isr-and-elr", "as-stopped", "new-epoch", "unnoticed"),
        "how the controller handles a restarted broker",
        CRASHING,
        {
            "leaves-isr-and-elr": ("election=eligible", *_BEYOND_ELR),
            "as-stopped": ("controller=kraft with election=eligible", *_BEYOND_ELR),
            "new-epoch": ZOOKEEPER,
            "unnoticed": ZOOKEEPER,
        },
        RuleKind(RESTARTS, "leaves-isr-and-elr", ("state", "replica"), ACTION),
    ),
    Feature(
        "request_fencing",
        ("registration", "none"),
        "whether control requests with a stale broker epoch are rejected (KIP-380)",
        CRASHING,
        {"none": ZOOKEEPER},
    ),
    Feature(
        "admission",
        # A broker's life lasts until it restarts.
        ("this-life", "any-life"),
        "whether fetches from a stale broker epoch count toward the ISR (KIP-903)",
        CRASHING,
    ),
    rule_feature(
        "checkpoint",
        "the high watermark that a restarting broker finds on disk",
        CRASHING,
        CHECKPOINTS,
        "state replica",
        OFFSET,
    ),
    Feature(
        "shutdown",
        ("none", "controlled"),
        "whether brokers also perform controlled shutdowns",
        CRASHING,
        {"controlled": (*ZOOKEEPER, "restart=as-stopped", "restart=leaves-isr")},
    ),
    Feature(
        "isr_members",
        ("running", "any"),
        "whether a broker that is fenced or shutting down may join the ISR",
        ("shutdown=controlled", *KRAFT),
    ),
    Feature(
        "reassignment",
        ("none", "fenced", "unfenced"),
        "whether replicas are reassigned, and whether a stale delete request is then rejected",
        KRAFT,
    ),
    Feature(
        "removal", ("leaves-isr-and-elr", "leaves-isr"), "whether a removed replica also leaves the ELR", _REASSIGNING
    ),
)

MESSAGES_AND_OPERATIONS: Final = (
    Feature(
        "isr_messages",
        ("merged", "separate"),
        "whether AlterPartition retries, responses and metadata records are separate steps",
        ("controller=kraft with request_check=partition-epoch",),
    ),
    Feature(
        "known_metadata",
        # A leader may read in the metadata log of a change that a response has already told it of. With
        # "drops-request", that makes it forget a newer AlterPartition request.
        ("keeps-request", "drops-request"),
        "what a record of the leader's own partition epoch does to its pending request",
        SEPARATE,
    ),
    Feature(
        "isr_refusal",
        ("new-partition-epoch", "same-partition-epoch"),
        "whether INELIGIBLE_REPLICA invalidates copies of the request",
        SEPARATE,
    ),
    Feature(
        "fetch_requests",
        ("arrive", "may-be-late"),
        "whether fetch requests can be delayed",
        (f"{_SINCE_3_0} with fetch_fencing=leader-epoch",),
    ),
    Feature(
        "late_fetches",
        ("one", "three"),
        "how many fetch requests of one follower can be delayed at a time",
        ("fetch_requests=may-be-late",),
    ),
    Feature(
        "stale_broker_epoch",
        ("refused", "accepted-if-fenced"),
        "what a leader does with a fetch from before a restart, once it knows the follower's new broker epoch",
        ("fetch_requests=may-be-late with isr_messages=separate with admission=this-life",),
    ),
    Feature(
        "fetch_recording",
        ("with-check", "after-check"),
        "whether a leader can record a fetch offset long after it has checked the epoch",
        (_SINCE_3_0,),
    ),
    Feature(
        "min_insync_change",
        ("none", "any"),
        "whether min.insync.replicas changes, between 1 and the bound `min_insync`",
        SEPARATE,
    ),
    Feature(
        "min_insync_fencing",
        # "none" is Kafka. The two fixes begin a partition epoch at every change of the value, or only at a rise.
        ("partition-epoch", "none", "on-rise"),
        "whether a leader reads a new min.insync.replicas before any later ISR",
        ("min_insync_change=any",),
    ),
    Feature(
        "reassignment_completes",
        ("added-in-sync", "all-in-sync"),
        "which replicas must be in the ISR for a reassignment to complete",
        _REASSIGNING,
    ),
    Feature(
        "reassignment_cancels",
        ("before-joining", "any-time"),
        "whether a reassignment can be cancelled once its new replica is in the ISR",
        _REASSIGNING,
    ),
    Feature(
        "clean_stops",
        # "any" adds two cases: a leader shuts down without a successor, or a broker without the controller's consent.
        ("with-handover", "any"),
        "whether the last leader can shut down too, and a broker that the controller does not hear",
        ("controller=kraft with shutdown=controlled",),
    ),
    Feature(
        "failed_directory",
        ("none", "replaced", "dropped"),
        "whether a log directory can fail, and whether it may then be removed from log.dirs instead of replaced",
        ("controller=kraft with crash=power",),
        {"dropped": ("restart=as-stopped", "restart=leaves-isr")},
    ),
    Feature(
        "page_cache",
        # With the last, a clean stop flushes, and a broker that is down can still lose what it has not flushed.
        ("lost-or-flushed", "survives", "until-shutdown"),
        "whether a broker can crash and restart with records that are still unflushed",
        ("flush=background", "flush=before-it-counts"),
        {"until-shutdown": ("flush=background with restart=as-stopped",)},
    ),
    Feature(
        "reassignment_ends",
        ("by-itself", "with-other-changes"),
        "whether the change that removes a replica can also add one to the ISR, and elect a leader",
        ("reassignment_cancels=any-time",),
    ),
    Feature(
        "log_deletion",
        ("while-removed", "when-read"),
        "whether a broker can read of its removal, and delete its log, after it was assigned again",
        ("reassignment=fenced with crash=process", "reassignment=fenced with crash=power"),
    ),
    Feature(
        "offline_replicas",
        # With "unfenced", a broker whose log directory has failed goes on sending heartbeats, so it may seem alive.
        ("fenced", "unfenced"),
        "whether a broker that has crashed or lost its log directory can be unfenced and elected, or passed over",
        ("failed_directory=replaced with isr_messages=separate", "failed_directory=dropped with isr_messages=separate"),
    ),
    Feature(
        "response_records",
        ("one", "several"),
        "how many records a delayed fetch response can have",
        ("fetch_answers=may-be-late with answer_fencing=leader-epoch with batches=one-record",),
    ),
    Feature(
        "outsider_offsets",
        ("dropped", "kept"),
        "whether a re-elected leader also counts the stale offset of a follower that had left its ISR",
        ("positions=kept with isr_messages=separate",),
    ),
    Feature(
        "empty_epoch",
        ("dropped", "kept"),
        "whether a former leader's first fetch names an epoch in which it wrote nothing",
        ("truncates=on-fetch with epoch_cache=at-election",),
    ),
)

LATER_OPERATIONS: Final = (
    Feature(
        "removed_leader",
        ("may-be-last-known", "never-last-known"),
        "whether a replica that a reassignment removes can be the last known leader",
        ("reassignment_ends=with-other-changes with election=last-known",),
    ),
    Feature(
        "future_log",
        ("ignored", "promoted"),
        "whether a broker that stops during a move between log directories can restart with the shorter copy",
        ("controller=kraft with crash=power",),
    ),
    Feature(
        "elr_switch",
        ("none", "any"),
        "whether an operator can switch ELR off and on",
        ("election=last-known with offline_replicas=unfenced",),
    ),
)
