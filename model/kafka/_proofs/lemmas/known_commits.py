"""What a broker has learned to be committed, its leaders have. Retention and high watermark checkpoints rely on it,
and so does a truncation policy that keeps what is below the high watermark."""

from __future__ import annotations

from contextlib import suppress
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka._extension.assembly import Model, name_of
from tidegauge.model.kafka._proofs.lemmas.commits import settled_commits
from tidegauge.model.kafka._proofs.lemmas.terms import Broker, Rules, each_broker
from tidegauge.model.kafka.core.state import Epoch, State
from tidegauge.model.kafka.epoch_cache import EpochEnd
from tidegauge.model.language import (
    Map,
    Number,
    Option,
    Range,
    Truth,
    all_of,
    any_of,
    implies,
    invariant,
    lemma,
    protocol,
    where,
)
from tidegauge.model.language._internal.sizeless import is_same, listed
from tidegauge.model.language.marks import PredicateFunction


def _committed_ends(broker: Broker) -> list[tuple[Number, Epoch]]:
    """Offsets below which the broker has learned that everything is committed, each with the epoch that it was in."""
    late = [
        (where(each.epoch.is_some & each.last_epoch.is_none, each.offset, 0), each.epoch)
        for each in broker.late_fetches
    ]
    return [*((mark, broker.floor) for mark in broker.high_watermarks), *late]


@lemma
def leaders_have_known_commits(state: State, *, rules: Rules) -> Truth:
    """What a broker knows to be committed is on every possible leader of its epoch or a later one."""
    everyone = each_broker(state, rules)

    def is_known(offset: Number) -> Truth:
        kept = listed(lambda since: (since, settled_commits(state, everyone, offset, since)[1]), state.requests)
        return all_of(
            implies(offset < end, state.visible[offset].is_some & any_of(has & (since <= epoch) for since, has in kept))
            for replica, broker in everyone
            for end, epoch in _committed_ends(broker)
        )

    return all_of(is_known(offset) for offset in state.visible)


def spare(model: Model) -> list[PredicateFunction]:
    """The lemma, if the model has its variables but does without it."""
    applies = model.features.uses_epoch_caches and model.features.acks != "unobserved"
    is_missing = leaders_have_known_commits.name not in map(name_of, model.parts)
    return [leaders_have_known_commits] if applies and is_missing else []


def add_for_policy(model: Model) -> None:
    """The lemma slows a proof for all sizes by half, so a policy gets it only if it reads the high watermark although
    the leader has answered. A wrong guess costs time or a proof, since no lemma is trusted."""
    policy, reads = model.rule("truncation_policy"), []

    def probe(state: Any) -> bool:
        answer = EpochEnd(state.epoch, state.offset)
        cuts = (policy.cut(state.cache, state.end, each, answer).offset for each in (state.mark, state.end))
        reads.append(not is_same(*(state.end + each for each in cuts)))  # a cut may be a plain int
        return True

    small = Range(0, 2)
    variables: dict[str, Any] = {
        "cache": Map(small, Option(small)),
        **dict.fromkeys(("epoch", "offset", "end", "mark"), small),
    }
    with suppress(ModelError):  # staging the model reports it better
        protocol("probe", variables=variables, initial=lambda _: None, actions=[], invariants=[invariant(probe)])
    if any(reads):
        model.add(*spare(model))
