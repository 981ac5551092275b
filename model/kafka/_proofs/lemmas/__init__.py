"""Why Kafka's replication is safe, as lemmas that together are inductive.

Read the modules in this order: `epochs`, `logs`, `fetches`, `elections`, `commits`. The first two steps imply
NoDivergenceBelowHighWatermark, even with unclean elections; all five imply NoAcknowledgedLoss. `late_fetches` extends
them to delayed fetch requests. No lemma is trusted: `tidegauge certify` proves them for each variant and size, and
drops those that fail. An optional mechanism adds the lemmas about its own variables in its own module. Those of
`structure` are tagged as assumptions of the reductions.
"""

from __future__ import annotations

from tidegauge.model.kafka._extension.assembly import Model, _structural
from tidegauge.model.kafka._extension.features import Features
from tidegauge.model.kafka._proofs.lemmas import commits, elections, epochs, fetches, late_fetches, logs, structure
from tidegauge.model.kafka._proofs.lemmas.terms import Rules
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language.marks import PredicateFunction


def rules_of(variant: Features, bounds: Bounds, policy: Policy) -> Rules:
    """What the lemmas ask for as `rules`."""
    flushes_first = variant.flush == "before-it-counts"
    loses_nothing = variant.crash in ("none", "process") or (variant.counts_losses and (bounds.losses == 0) is True)
    smallest_isr = 0 if variant.commit_allowed == "always" else bounds.min_insync
    delays_fetches = variant.fetch_requests == "may-be-late"
    return Rules(policy, smallest_isr, loses_nothing or flushes_first, flushes_first, delays_fetches)


def rules_out_divergence(each: PredicateFunction) -> bool:
    """The lemmas of the first two steps. They hold with Kafka's known bugs, which break most of the others."""
    of_mechanisms = ("LeaderIsUnfenced", "LeadersRegisterFirst", "ResponsesAreAwaited")
    return each.function.__module__ in (epochs.__name__, logs.__name__) or each.name in of_mechanisms


def install(model: Model) -> None:
    features = model.features
    model.add(*_structural(*structure.lemmas_for(features)))
    if not features.uses_epoch_caches:  # the published models lack the variables that the argument is about
        return
    model.provide(rules=rules_of(features, model.bounds, model.rule("truncation_policy")))
    if features.controller == "kraft":
        model.add(structure.leader_is_unfenced)
    steps = [epochs, logs, fetches, elections]
    if features.acks != "unobserved":
        steps += [commits, late_fetches] if features.fetch_requests == "may-be-late" else [commits]
    for step in steps:
        model.add(*(each for each in vars(step).values() if isinstance(each, PredicateFunction)))
    if late_fetches in steps:  # which does without it: only possible successors need to keep records
        model.replace(commits.counted_followers_keep_records)
