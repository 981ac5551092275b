"""The lemmas that prove each original's invariants, in the order in which a proof takes them up."""

from __future__ import annotations

from types import ModuleType
from typing import Final

from tidegauge.model.kafka.lemmas import (
    commits,
    controller,
    crashes,
    elections,
    epochs,
    fetches,
    known_commits,
    late_fetches,
    logs,
    messages,
    retention,
)
from tidegauge.model.language.marks import PredicateFunction


def _list_lemmas(*modules: ModuleType) -> list[PredicateFunction]:
    return [member for module in modules for member in vars(module).values() if isinstance(member, PredicateFunction)]


_ARGUMENT: Final = _list_lemmas(epochs, logs, fetches, elections, commits)
_OF_CRASH_LIMIT: Final = (crashes.stopped_brokers_are_recovering, crashes.one_candidate_is_intact)
_OF_PARTITION: Final = (
    controller.isr_is_active,
    controller.leaderless_isr_is_minimal,
    controller.eligible_replicas_fill_a_gap,
    controller.no_replica_is_in_isr_and_elr,
    controller.valid_proposals_are_current,
    crashes.leaders_register_first,
)

SMALL_LEMMAS: Final = (*_OF_PARTITION, controller.leader_is_unfenced, *_ARGUMENT, *_OF_CRASH_LIMIT)

MESSAGES_LEMMAS: Final = (
    controller.isr_is_active,
    controller.leaderless_isr_is_minimal,
    controller.last_leader_needs_no_leader,
    controller.eligible_replicas_fill_a_gap,
    controller.no_replica_is_in_isr_and_elr,
    controller.only_restarts_cost_candidates,
    controller.valid_proposals_are_current,
    crashes.leaders_register_first,
    controller.leader_is_unfenced,
    *_ARGUMENT,
    *_list_lemmas(late_fetches, messages),
    *_OF_CRASH_LIMIT,
)

STORAGE_LEMMAS: Final = (
    *_OF_PARTITION,
    crashes.clean_brokers_are_down,
    controller.leader_is_unfenced,
    *(
        retention.epoch_cache_indexes_what_is_left if lemma is logs.epoch_cache_indexes_the_log else lemma
        for lemma in _ARGUMENT
        if lemma is not logs.truncated_followers_agree  # it rests on a check for divergence, which deletion can defeat
    ),
    known_commits.leaders_have_known_commits,
    retention.log_starts_below_high_watermark,
    retention.log_starts_skip_only_deleted,
    crashes.clean_stops_flush,
    retention.log_starts_cover_deletions,
    retention.commits_were_produced,
    retention.divergence_spares_known_commits,
    *_OF_CRASH_LIMIT,
)
