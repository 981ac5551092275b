"""Helper invariants (lemmas): what a broker knows to be committed, its present and future leaders have.

Suppose that B is in epoch 2 with a high watermark of 1. Then a record was committed at offset 0, which the model
remembers as `state.visible[0]`. Every broker that was elected for epoch 2 or later, and may still lead, must have that
record. A proof by induction needs this fact where brokers rely on the high watermark: with retention, with checkpoints,
or with a user's truncation algorithm that keeps all records below it.

`_committed_ends` lists what B knows, here the pair (end 1, epoch 2), and `state_known_ends` states the fact for such
pairs. Both run on a symbolic state and build formulas, so they write `where(condition, a, b)` in place of an `if`.

`needs_known_commits` tests whether a user's truncation algorithm seems to need the lemma.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.epoch_cache import EpochEnd
from tidegauge.model.kafka.lemmas.commits import settled_commits
from tidegauge.model.kafka.lemmas.terms import Broker, Rules, each_broker
from tidegauge.model.kafka.state import Epoch, State
from tidegauge.model.kafka.truncation.policy import Policy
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
from tidegauge.model.language.values.sizeless import is_same, listed


def _committed_ends(broker: Broker) -> list[tuple[Number, Epoch]]:
    """Offsets below which the broker has learned that everything is committed, each with the epoch that it was in."""
    # A slot holds a delayed fetch if its `epoch` is set. If that fetch names no last epoch, the follower had deleted
    # all records below the fetch offset, so they were committed. Any other slot gets the end 0, which claims nothing.
    late = [
        (where(fetch.epoch.is_some & fetch.last_epoch.is_none, fetch.offset, 0), fetch.epoch)
        for fetch in broker.late_fetches
    ]
    # Count its current high watermark, the checkpointed one, and any in a response on its way. A stopped broker may
    # know no epoch, so pair them with its `floor`: the oldest epoch in which it may still act.
    return [*((mark, broker.floor) for mark in broker.high_watermarks), *late]


@lemma
def leaders_have_known_commits(state: State, *, rules: Rules) -> Truth:
    """What a broker knows to be committed is on every possible leader of its epoch or a later one."""
    return state_known_ends(state, rules, _committed_ends)


def state_known_ends(state: State, rules: Rules, ends: Callable[[Broker], Iterable[tuple[Number, Epoch]]]) -> Truth:
    """State for each pair (end, epoch) in `ends(broker)` that all offsets below the end are committed, and that all
    possible leaders from that epoch on have those records.
    """
    everyone = each_broker(state, rules)

    def is_known(offset: Number) -> Truth:
        # For each epoch `since` (the keys of `state.requests`), `has` says that all who may lead it or a later epoch
        # have this offset's record. For B, any `since` up to 2 will do, as it includes the leaders from epoch 2 on.
        # `listed` is `map` for an unknown number of epochs.
        coverage = listed(lambda since: (since, settled_commits(state, everyone, offset, since)[1]), state.requests)
        return all_of(
            implies(
                offset < end, state.visible[offset].is_some & any_of(has & (since <= epoch) for since, has in coverage)
            )
            for replica, broker in everyone
            for end, epoch in ends(broker)
        )

    return all_of(is_known(offset) for offset in state.visible)


def needs_known_commits(policy: Policy) -> bool:
    """Whether a user's truncation algorithm (policy) combines a leader's answer with the high watermark.

    An example is a policy that cuts at `max(answer.end_offset, high_watermark)`. Other policies do without the lemma,
    since it slows a proof for all sizes by half. A wrong decision can cost time or a proof, but cannot fake one.
    """
    reads = []

    def probe(state: Any) -> bool:
        # This is the leader's answer to where an epoch ends. From it, `cut` computes the offset to truncate to.
        answer = EpochEnd(state.epoch, state.offset)
        # Pass two different variables as the high watermark; any two would do. If the policy uses it, the cuts differ.
        cuts = (policy.cut(state.cache, state.end, watermark, answer).offset for watermark in (state.mark, state.end))
        # `is_same` compares expressions. A cut may be a plain int, so add a variable to both to make them expressions.
        reads.append(not is_same(*(state.end + cut for cut in cuts)))
        return True

    # Symbolic values exist only while a protocol is built. So build a dummy protocol with `probe` as its invariant.
    # That calls `probe`, which leaves its finding in `reads`.
    small = Range(0, 2)
    variables: dict[str, Any] = {
        "cache": Map(small, Option(small)),
        **dict.fromkeys(("epoch", "offset", "end", "mark"), small),
    }
    with suppress(ModelError):  # an error in the policy is reported when the real model is built
        protocol("probe", variables=variables, initial=lambda _: None, actions=[], invariants=[invariant(probe)])
    return any(reads)
