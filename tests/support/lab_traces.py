"""Traces for the tests of `tidegauge lab`."""

from __future__ import annotations

import json

from command_line import schema, tidegauge

from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.trace_file import StoredTrace, load, trace_path
from tidegauge.model.language.evaluate import step_text

ACKS_1 = "acknowledged-by-the-leader-alone-NoAcknowledgedLoss"
UNCLEAN = "unclean-leader-NoAcknowledgedLoss"
LAST_STANDING = "last-replica-standing-broken-NoAcknowledgedLoss"
LAST_KNOWN = "last-known-leader-broken-NoAcknowledgedLoss"
REPLACED = "replaced-replica-leads-broken-NoAcknowledgedLoss"
RE_ELECTION = "kafka-4.3-NoAcknowledgedLoss"
STALE_OFFSETS = "elected-again-broken-StrongIsr"
UNCOMMITTED_READ = "reads-to-log-end-broken-OnlyCommittedIsRead"
TRIMMED = "trimmed-epoch-NoVisibleRollback"
TRIMMED_LOSS = "trimmed-epoch-loss-NoAcknowledgedLoss"
MISSED_TRUNCATION = "missed-truncation-broken-NoUndetectedTruncation"
FORGOTTEN = "forgotten-expansion-NoAcknowledgedLoss"
DROPPED_DIRECTORY = "dropped-directory-NoAcknowledgedLoss"
OVERTAKEN = "overtaken-request-NoAcknowledgedLoss"
CANCELLED = "cancelled-reassignment-NoAcknowledgedLoss"
RAISED_MIN_ISR = "raised-min-isr-NoAcknowledgedLoss"

#: Every message and clean stop as a step of its own.
MESSAGES = {
    "isr_messages": "separate",
    "known_metadata": "drops-request",
    "isr_refusal": "same-partition-epoch",
    "fetch_requests": "may-be-late",
    "fetch_answers": "may-be-late",
    "shutdown": "controlled",
    "restart": "as-stopped",
    "clean_stops": "any",
}
#: The re-election loss with these rules, and with a controlled shutdown in place of a fencing.
RE_ELECTION_BY_MESSAGES = (
    "write(leader=A)",
    "send_fetch(follower=B, leader=A)",
    "receive_record(follower=B, leader=A)",
    "delay_fetch(follower=B)",
    "late_fetch_arrives(follower=B, leader=A)",
    "elect_preferred(replica=C)",
    "become_leader(leader=C, epoch=1)",
    "follow(follower=B, leader=C, epoch=1)",
    "send_diverging_fetch(follower=B, leader=C)",
    "receive_divergence(follower=B, leader=C)",
    "begin_shutdown_and_elect(replica=C, successor=A)",
    "become_leader(leader=A, epoch=2)",
    "advance_high_watermark(leader=A)",
    "stop(replica=C)",
    "fence_leader_and_elect(replica=A, successor=B)",
    "become_leader(leader=B, epoch=3)",
)


def report(*arguments):
    """The exit code and the document of `lab run`."""
    ended = tidegauge("lab", "run", *arguments, "--json", "-")
    print(ended.out, ended.err)  # noqa: T201  # pytest shows it on failure
    document = json.loads(ended.out)
    schema("result").validate(document)
    return ended.code, document


def shipped(name):
    return load(trace_path(name))


def walk(like, *texts, features=None, **bounds):
    """These steps, in the model of a shipped counterexample."""
    spec = shipped(like).spec.changed(bounds, features or {}, ["NoAcknowledgedLoss"])
    protocol = spec.full_protocol()
    steps = {step_text(protocol, step): step for step in protocol.steps}
    return StoredTrace(replay(protocol, WALK, protocol.initial[0], [steps[text] for text in texts]), spec, "")


def loss(like, *texts, **changes):
    """As `walk`, for steps that violate NoAcknowledgedLoss."""
    stored = walk(like, *texts, **changes)
    protocol, steps = stored.trace.protocol, stored.trace.steps
    (predicate,) = (each for each in protocol.properties if each.name == "NoAcknowledgedLoss")
    trace = replay(protocol, predicate, protocol.initial[0], steps)
    assert trace.is_counterexample
    return StoredTrace(trace, stored.spec, "")
