"""Why Kafka's replication is safe, as lemmas that together are inductive.

Read the modules in this order: `epochs`, `logs`, `fetches`, `elections`, `commits`. The first two steps imply
NoDivergenceBelowHighWatermark, even with unclean elections; all five imply NoAcknowledgedLoss. No lemma is trusted:
`tidegauge certify` proves them for each variant and size, and drops those that fail.
"""

from __future__ import annotations

from tidegauge.model.kafka.assembly import Model
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.features import Features
from tidegauge.model.kafka.lemmas import commits, elections, epochs, fetches, logs
from tidegauge.model.kafka.lemmas.terms import Rules
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language.marks import PredicateFunction


def lemmas_of(variant: Features) -> tuple[PredicateFunction, ...]:
    """The lemmas that can be stated of a variant, in the order of the argument. The published models have none."""
    if not variant.uses_epoch_caches:
        return ()
    is_kraft = variant.controller == "kraft"
    applies = {
        epochs.leaders_register_first: variant.crash != "none" and variant.request_fencing == "registration",
        logs.flushed_offset_is_in_the_log: variant.flush != "never",
        fetches.responses_are_awaited: variant.fetch_answers == "may-be-late",
        elections.leader_is_not_fenced: is_kraft,
        elections.isr_is_active: is_kraft,
        elections.leaderless_isr_is_minimal: is_kraft,
        elections.leader_knows_the_isr: not is_kraft,
        elections.valid_proposals_are_current: variant.isr_change == "in-flight",
        elections.eligible_replicas_fill_a_gap: variant.has_eligible_replicas,
        elections.last_leader_needs_no_leader: variant.has_last_leader,
        elections.only_restarts_cost_candidates: (
            variant.crash != "none" and variant.has_eligible_replicas and variant.election != "eligible"
        ),
        elections.clean_brokers_are_down: variant.restart == "as-stopped",
        elections.removed_replicas_are_no_candidates: variant.reassignment != "none",
        elections.deleted_replicas_never_lead: variant.reassignment != "none",
        commits.producers_wait_for_their_record: variant.acknowledges != "with-commit",
    }
    steps = (epochs, logs, fetches, elections, *((commits,) if variant.acks != "unobserved" else ()))
    found = (each for step in steps for each in vars(step).values() if isinstance(each, PredicateFunction))
    return tuple(each for each in found if applies.get(each, True))


def rules_of(variant: Features, bounds: Bounds, policy: Policy) -> Rules:
    """What the lemmas ask for as `rules`."""
    flushes_first = variant.flush == "before-it-counts"
    loses_nothing = variant.crash in ("none", "process") or (variant.counts_losses and bounds.losses == 0)
    smallest_isr = 0 if variant.commit_allowed == "always" else bounds.min_insync
    return Rules(policy, smallest_isr, loses_nothing or flushes_first, flushes_first)


def install(model: Model) -> None:
    if model.features.uses_epoch_caches:
        model.provide(rules=rules_of(model.features, model.bounds, model.rule("truncation_policy")))
        model.add(*lemmas_of(model.features))
