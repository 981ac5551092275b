"""Chooses the lemmas for a variant of the full model, from the shared ones in `model/kafka/lemmas/` and its own.

A spec chooses Kafka's behaviours through `features`, and each such variant needs other lemmas. `install` adds those
that fit to the `Model`, which collects variables, actions and properties while the protocol is built. For example,
`fetch_requests = "may-be-late"` brings in the module `late_fetches`. An optional part of the model may also add lemmas
about its own variables.

No lemma is trusted: `tidegauge certify` proves them for each variant and size, and drops those that fail.
"""

from __future__ import annotations

from tidegauge.model.kafka.bounds import Bounds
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
)
from tidegauge.model.kafka.lemmas.terms import Rules
from tidegauge.model.kafka.truncation import is_user_policy
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language.marks import PredicateFunction, Role
from tidegauge.model.study.core.initial import Initial
from tidegauge.model.study.extension.assembly import Model, name_of, structural
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.proofs.lemmas import empty_epochs, keepers, removals, structure
from tidegauge.model.study.proofs.lemmas.guesses import guess_known_commits
from tidegauge.model.study.roles.checks import led_if_possible


class NameOnly(PredicateFunction):
    """A placeholder for a lemma that is false of this variant. Users' code can still name it, but it is never run."""


def rules_of(variant: Features, bounds: Bounds, policy: Policy, initial: Initial | None = None) -> Rules:
    """Summarise the variant for the lemmas, which receive the result as their keyword parameter `rules`."""
    flushes_first = variant.flush == "before-it-counts"
    # No crash loses records if only processes crash, or if the bounds allow no loss. In a proof for all sizes the
    # comparison may give a formula, hence `is True`.
    loses_nothing = variant.crash in ("none", "process") or (variant.counts_losses and (bounds.losses == 0) is True)
    # Below this size of the ISR, the high watermark stands still.
    smallest_isr = 0 if variant.commit_allowed == "always" else bounds.min_insync
    # The lemmas say that an epoch has no records until its leader starts. A spec's own initial state may already have
    # such records, so that epoch is exempted as `resumed_epoch`.
    initial_epoch = initial.leader_epoch if initial and initial.leader is not None else None
    written_epochs = set()
    if initial:
        written_epochs = {epoch for replica in initial.replicas for _, epoch in replica.log}
    return Rules(
        policy,
        smallest_isr,
        durable=loses_nothing or flushes_first,
        flushes_first=flushes_first,
        late_fetches=0 if variant.fetch_requests == "arrive" else {"one": 1, "three": 3}[variant.late_fetches],
        long_responses=variant.response_records == "several",
        keeps_empty_epochs=variant.empty_epoch == "kept",
        checkpoints=variant.checkpoint == "periodic",
        resumed_epoch=initial_epoch if initial_epoch in written_epochs else None,
    )


def rules_out_divergence(each: PredicateFunction) -> bool:
    """Whether the lemma helps to show that logs agree. Such lemmas survive Kafka's known bugs, unlike most others."""
    # These lemmas alone usually prove NoDivergenceBelowHighWatermark faster than all lemmas would. The three named here
    # belong to that argument too, but are defined in other modules.
    of_mechanisms = ("LeaderIsUnfenced", "LeadersRegisterFirst", "ResponsesAreAwaited")
    return (
        each.function.__module__ in (epochs.__name__, logs.__name__, empty_epochs.__name__)
        or each.name in of_mechanisms
    )


def install(model: Model) -> None:
    features = model.features
    # `structural` marks the lemmas that the proofs of state-space reductions may assume.
    model.add(*structural(*structure.lemmas_for(features)))
    if features.offline_replicas == "unfenced":
        # An election may then be a step of its own, so a partition can be leaderless although it has a candidate.
        model.add(NameOnly(led_if_possible.function, Role.LEMMA))
    # The simple models that were published with the KIPs have no epoch caches or fetch offsets to argue about.
    if not features.uses_epoch_caches:
        return
    model.provide(rules=rules_of(features, model.bounds, model.rule("truncation_policy"), model.initial))
    if features.controller == "kraft":
        model.add(controller.leader_is_unfenced)
    steps = [epochs, logs]
    # `empty_epochs` is for former leaders that keep the cache entry of an epoch in which they wrote nothing.
    if features.empty_epoch == "kept":
        steps.append(empty_epochs)
    steps += [fetches, elections]
    # The lemmas on commits read the history of acknowledgements, which other variants lack.
    if features.acks != "unobserved":
        steps += [commits, late_fetches] if features.fetch_requests == "may-be-late" else [commits]
        # `known_commits` says that later leaders have whatever is below a broker's high watermark. Two kinds of variant
        # rely on that. With checkpoints, a restart restores an old high watermark. With a fix for retention
        # (`fetch_at_log_start`), a leader accepts the offset of a follower that has deleted all its records, although
        # nothing is left to compare.
        if features.checkpoint == "periodic" or features.fetch_at_log_start != "served":
            steps.append(known_commits)
        elif is_user_policy(features.truncation):
            # A user's truncation policy needs them only if it reads the high watermark. That is tested after assembly.
            model.deferred.append(lambda: _add_for_policy(model))
    for step in steps:
        model.add(*(member for member in vars(step).values() if isinstance(member, PredicateFunction)))
    # `Durability` needs each acknowledged record on some replica, even if none is electable. These lemmas show that
    # where crashes lose nothing (`durable`, from `rules_of`). They are added only if a spec selects that invariant.
    if model.rule("rules").durable and features.has_eligible_replicas and "Durability" in model._on_request:
        model._on_request["Durability"].append(crashes.some_replica_keeps_each_commit)
        if features.has_last_leader and features.reassignment != "none":
            model._on_request["Durability"].append(keepers.leader_or_last_leader)
    if late_fetches in steps and features.isr_messages == "merged":
        # This lemma says that a follower still has the records that its fetch has reported to the leader. But it may
        # truncate while a late fetch is on its way, so `replace` with no substitute removes the lemma. With separate
        # ISR messages, the lemma has a weaker form, which stays.
        model.replace(commits.counted_followers_keep_records)
    if features.reassignment != "none" and features.fetch_requests == "may-be-late":
        # A removed replica's delayed fetch must not count for records that it has deleted.
        model.add(removals.removed_replicas_fetch_no_more)
    if features.log_deletion == "when-read":
        # A replica may be assigned again before it reads of its removal and deletes its log. It must not
        # lead meanwhile.
        model.add(removals.unread_removals_keep_replicas_out)


def _add_for_policy(model: Model) -> None:
    lemma = known_commits.leaders_have_known_commits
    if known_commits.needs_known_commits(model.rule("truncation_policy")) and _is_new(lemma, model):
        model.add(lemma)


def spare(model: Model) -> list[PredicateFunction]:
    """Return the lemmas that the learner tries on a user's design."""
    # With `acks=unobserved`, the model has no `state.visible`.
    if not model.features.uses_epoch_caches or model.features.acks == "unobserved":
        return []
    guesses = guess_known_commits(model._custom_variables, model.offset, model.epoch)
    return [guess for guess in guesses if _is_new(guess, model)]


def _is_new(lemma: PredicateFunction, model: Model) -> bool:
    return lemma.name not in map(name_of, model.parts)
