"""Variants ("readings") of Kafka's lemmas, to try on a user's design that changes what a crash destroys.

If a design adds an offset `flushed` to each broker, for example, a lemma may hold only for the records below it.
`Rules.counted_end` names such an offset. Every variant is proved before it is used.

`state.visible[offset]` is the record first committed at an offset. A broker keeps it if it has it, and no possible
leader would make it truncate that. A broker is recovering from an unclean stop until it rejoins the ISR.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import product

from tidegauge.model.kafka.lemmas.commits import has_commit, keepers_of, leaders_have_commit
from tidegauge.model.kafka.lemmas.terms import Rules, each_broker
from tidegauge.model.kafka.state import Epoch, Offset, State
from tidegauge.model.language import Truth, all_of, any_of, count, lemma
from tidegauge.model.language.values.sizeless import for_each


@lemma
def own_offset_is_in_the_log(state: State, *, rules: Rules) -> Truth:
    """A broker's new offset is at most its log end."""
    if not rules.counted_end:
        return all_of()
    brokers = for_each(state.replicas.__getitem__, state.replicas)
    return all_of(getattr(own, rules.counted_end) <= own.log.length for own in brokers)


@lemma
def some_disk_keeps_each_commit(state: State, *, rules: Rules) -> Truth:
    """Some replica has stored each committed record, and each leader that it may yet follow has that in its log."""
    # Two lists of (name, broker): one counts only the records below the design's offset, and the other ignores it.
    stored, appended = (each_broker(state, reading) for reading in (rules, replace(rules, counted_end="")))

    def is_kept(offset: Offset, epoch: Epoch) -> Truth:
        is_stored = any_of(for_each(lambda pair: has_commit(state, pair[1], offset, epoch), stored))
        return is_stored & leaders_have_commit(state, appended, offset, epoch)

    return all_of(state.visible[at].is_none | any_of(is_kept(at, e) for e in state.requests) for at in state.visible)


@lemma
def enough_replicas_keep_commits(state: State, *, rules: Rules, min_insync: int) -> Truth:
    """For each committed record, min.insync.replicas brokers keep it or are recovering."""
    everyone = each_broker(state, rules)
    excused = [state.recovering.has(name) for name, _ in everyone]
    return all_of(count([*map(any_of, excused, keepers_of(state, everyone, at))]) >= min_insync for at in state.visible)


FURTHER = (own_offset_is_in_the_log, some_disk_keeps_each_commit, enough_replicas_keep_commits)


def readings(rules: Rules, offsets: Sequence[str]) -> Iterator[tuple[str, Rules]]:
    """With and without the exemption for crashed brokers, and with each of a broker's new `offsets` as its log end.
    Each comes with what a lemma's name gains."""
    # With `durable`, the lemmas also speak of brokers that are down after a crash.
    for end, durable in product(("", *offsets), (False, True)):
        words = ", ".join(filter(None, (end and f"up to {end}", "also after a crash" if durable else "")))
        yield words and f" ({words})", replace(rules, durable=durable, counted_end=end)
