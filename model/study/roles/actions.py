"""Selects the actions (kinds of steps) that the Kafka model has under a spec's settings, its `features`.

For example, with `truncates=by-asking`, `of_follower` yields `ask_and_truncate`, a request of its own. With
`truncates=on-fetch`, it yields `fetch_diverging` instead. Each function `of_*` covers one role or topic, and
`_assembly` adds what it yields to the model. Keep the order: steps are numbered by it, and saved searches depend on it.

Where one event has several outcomes, each is an action. Thus `fence_leader` leaves no leader, and
`fence_leader_and_elect` elects one from the ISR or from the eligible leader replicas (ELR).
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Final

from tidegauge.model.kafka.display import controller as text
from tidegauge.model.kafka.feature import is_user_rule
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.study.extension.context import Selected
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.roles import (
    controller,
    failures,
    fetch,
    follower,
    isr_changes,
    late_fetches,
    leader,
    operations,
    restarts,
)
from tidegauge.model.study.roles.assumption import may_break_clauses

_AS_ONE_STEP: Final[dict[str, Any]] = {
    "describe": text.describe_leader_learns_isr,
    "draws": text.draw_leader_learns_isr,
}
#: With `isr_messages=merged`, a leader learns the outcome of an ISR request in one step, which needs other descriptions
#: in traces. It also never asks to add a fenced follower, so `fair_where`, which exempts that request from fairness, is
#: not needed.
MERGED: Final = {
    "propose_expansion": replace(isr_changes.propose_expansion, fair_where=None),
    "leader_learns_isr": replace(isr_changes.leader_learns_isr, **_AS_ONE_STEP),
    "leader_replays_partition": replace(isr_changes.leader_replays_partition, **_AS_ONE_STEP),
}
_TRUNCATING: Final = (follower.follow, follower.ask_and_truncate, fetch.fetch_diverging, fetch.receive_divergence)
# `leaving_entries` adds the bug: a truncation that removes no record leaves the epoch cache alone.
_WITH_KAFKA_10706: Final = {action: follower.leaving_entries(action) for action in _TRUNCATING}


def of_controller(features: Features) -> Iterator[ActionFunction]:
    if features.controller == "kraft":
        if features.isr_shrink == "partition-epoch":
            yield from (controller.fence, isr_changes.controller_alters_isr)
        else:
            # Before Kafka 3.6, a smaller ISR begins a new leader epoch, so the steps that shrink it are separate.
            yield from (controller.fence_outsider, controller.fence_member)
            yield from (isr_changes.controller_expands_isr, isr_changes.controller_shrinks_isr_in_new_epoch)
        yield from (controller.fence_leader, controller.fence_leader_and_elect)
        yield from (controller.unfence, controller.unfence_and_elect, controller.elect_preferred)
        if features.election == "longest-log-of-all":
            # This election waits for every broker, and the last to return need not have the longest log.
            yield controller.unfence_and_elect_another
        # A spec that assumes careful operation rules out some acts of an operator, so those actions are left out.
        if features.election_by_hand == "unclean" and may_break_clauses(features):
            yield controller.elect_by_hand
    else:
        yield from (controller.controller_shrinks_isr, controller.elect_from_isr)
        if features.election == "eligible":
            yield controller.elect_eligible
        if features.election == "unclean":
            yield controller.elect_any


def of_leader(features: Features) -> Iterator[ActionFunction]:
    yield from (leader.become_leader, leader.write)
    if features.isr_messages == "separate":
        yield from (isr_changes.propose_shrink, isr_changes.propose_expansion, isr_changes.leader_learns_isr)
        yield from (isr_changes.leader_gives_up_request, isr_changes.leader_replays_partition)
    elif features.controller == "kraft":
        yield from (isr_changes.propose_shrink, MERGED["propose_expansion"], MERGED["leader_replays_partition"])
    elif features.isr_change == "in-flight":
        yield from (isr_changes.propose_shrink, MERGED["propose_expansion"])
        yield from (isr_changes.controller_alters_isr, MERGED["leader_learns_isr"])
    else:
        yield from (isr_changes.leader_shrinks_isr, isr_changes.leader_expands_isr)
    yield leader.advance_high_watermark


def of_follower(features: Features) -> Iterator[ActionFunction]:
    for action in _following(features):
        yield _WITH_KAFKA_10706.get(action, action) if features.cache_cleaning == "with-records" else action


def _following(features: Features) -> Iterator[ActionFunction]:
    if features.fetch_answers == "may-be-late":
        yield from (fetch.send_fetch, fetch.send_diverging_fetch)
        yield from (fetch.receive_record, fetch.receive_nothing, fetch.receive_divergence)
        yield from (fetch.fetch_out_of_range, fetch.fetch_unanswered, follower.follow)
    elif features.truncates == "on-fetch":
        yield from (fetch.fetch_record_if_matching, fetch.fetch_nothing_if_matching, fetch.fetch_diverging)
        yield from (fetch.fetch_out_of_range, follower.follow)
        if features.fetch_answers == "may-be-lost":
            yield fetch.fetch_unanswered
    elif features.truncates == "by-asking":
        yield from (fetch.fetch_record, fetch.fetch_nothing, fetch.fetch_out_of_range)
        yield from (follower.follow, follower.ask_and_truncate)
    elif features.truncates == "lazily":
        yield from (fetch.replicate, follower.adopt_leader, follower.truncate)
    else:
        yield from (fetch.replicate, follower.become_follower)


def of_registration(features: Features) -> Iterator[ActionFunction]:
    """Yield the actions by which a restarted broker registers with the KRaft controller."""
    if features.restart == "leaves-isr":
        yield restarts.register
        return
    if features.restart == "as-stopped":
        yield restarts.register_cleanly
    yield restarts.register_uncleanly
    if features.elects_others:
        # An unclean restart can empty the ELR, whereupon this election rule falls back on another replica.
        yield restarts.register_uncleanly_and_elect


def of_maintenance(features: Features) -> Iterator[ActionFunction]:
    if features.shutdown == "controlled":
        yield restarts.begin_shutdown
        if features.controller == "kraft":
            yield restarts.begin_shutdown_and_elect
        yield restarts.stop
    if features.flush != "never":
        yield failures.flush
    if features.reassignment != "none":
        yield from (operations.remove_replica, operations.assign_replica, operations.delete_log)
        if features.assigned_may_lead:
            yield operations.assign_replica_and_elect


def of_messages(features: Features) -> Iterator[ActionFunction]:
    """Yield the actions in which ISR requests and fetch requests are retried, refused or delayed."""
    if features.known_metadata == "drops-request":
        # Reading of a change that the leader already knows has no effect, except with this bug.
        yield isr_changes.leader_replays_known_change
    if features.isr_messages == "separate":
        yield from (isr_changes.propose_shrink_of_several, isr_changes.retry_alter_partition)
        yield from (isr_changes.controller_refuses_isr, isr_changes.controller_accepts_late_copy)
        yield isr_changes.change_partition_otherwise
    if features.fetch_requests == "may-be-late":
        yield from (late_fetches.delay_fetch, late_fetches.late_fetch_arrives)
    if features.late_fetches == "three":
        yield from (late_fetches.delay_further_fetch, late_fetches.further_fetch_arrives)
    if features.fetch_recording == "after-check":
        yield from (late_fetches.stall_fetch, late_fetches.record_stalled_fetch)


def of_operations(features: Features) -> Iterator[ActionFunction]:
    """Yield the optional actions for changes of min ISR, reassignments, shutdowns and disks."""
    # Under these election rules, a leaderless partition may wait until its ELR is empty. A new min ISR empties the ELR
    # but elects nobody, so the election needs a step of its own.
    waits = features.min_insync_change == "any" and (
        features.election == "longest-log" or is_user_rule(features.election)
    )
    if features.min_insync_change == "any":
        yield from (operations.set_min_insync, operations.leader_reads_min_insync)
    if waits:
        yield controller.elect_when_possible
    if features.reassignment_cancels == "any-time":
        yield operations.cancel_reassignment
    if features.clean_stops == "any":
        yield from (restarts.begin_shutdown_of_last_leader, restarts.stop_unannounced)
    if features.failed_directory != "none":
        yield failures.fail_directory
    if features.failed_directory == "dropped" and may_break_clauses(features):
        yield failures.drop_directory
    if features.page_cache != "lost-or-flushed":
        # The spec already has power losses. Add the crash of only the process, which keeps unflushed records.
        yield failures.crash
    if features.reassignment_ends == "with-other-changes":
        yield from (operations.complete_reassignment, operations.remove_replica_and_elect)
    if features.log_deletion == "when-read":
        yield operations.delete_log_late
    if features.offline_replicas == "unfenced":
        # A broker whose log directory has failed goes on sending heartbeats, and reports the failure in them.
        yield from (failures.remove_offline_follower, failures.remove_offline_leader, failures.depose_offline_leader)
        yield from (failures.repeat_election, failures.unfence_offline)
        # Otherwise the action was already yielded above.
        if not waits:
            yield controller.elect_when_possible
    if features.checkpoint == "periodic":
        yield failures.checkpoint_high_watermark
    if features.response_records == "several":
        yield fetch.receive_one_of_several


def of_later_operations(features: Selected) -> Iterator[ActionFunction]:
    """Yield the actions that were added last, and so are numbered last. `Selected` also has flags such as `has_elr`."""
    # The first two actions belong to proposed patches of Kafka.
    if features.min_insync_fencing == "on-rise" and features.has_elr and may_break_clauses(features):
        yield operations.trim_elr
    if features.removed_leader == "never-last-known":
        yield operations.replace_last_leader
    if features.future_log == "promoted":
        yield failures.promote_future_log
    if features.has_elr_switch:
        yield from (operations.switch_elr, operations.drop_elr)
    if features.has_elr_switch and features.offline_replicas == "unfenced":
        yield from (failures.keep_offline_leader, failures.fence_kept_leader)
