"""Whom a KRaft controller elects when stopped brokers are started again, in every order.

This maps broker ids to the replicas of the model; the election rules are the model's (`elections.py`).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache, lru_cache

from tidegauge.checker._operations.disk.cluster import Registration
from tidegauge.checker._operations.disk.elections import How, Outcome, Quorum, Rules, Situation, all_fenced, started
from tidegauge.checker._operations.disk.metadata_records import NO_LEADER


@dataclass(frozen=True, slots=True)
class Elected:
    """A broker that becomes leader."""

    leader: int
    how: How


@dataclass(frozen=True, slots=True)
class Start:
    """The outcome of starting all of `brokers`, and no fewer: one of `elected` leads, or no replica if it is empty.
    `last` is the broker to start last, if that matters. `elected` has several entries if the outcome depends on which
    broker the controller missed first."""

    brokers: tuple[int, ...]
    last: int | None
    elected: tuple[Elected, ...]


def situation(
    now: Registration, unfenced: Iterable[int], clean: Mapping[int, bool], offline: Iterable[int] = ()
) -> Situation:
    """The partition with positions in the assignment for broker ids, so that alike partitions share their results."""
    places = {broker: place for place, broker in enumerate(now.replicas)}

    def positions(brokers: Iterable[int]) -> frozenset[int]:
        return frozenset([places[broker] for broker in brokers if broker in places])

    leader = places.get(now.leader, NO_LEADER)
    last = places.get(now.last_known[0], NO_LEADER) if len(now.last_known) == 1 else NO_LEADER
    unusable = positions(offline)
    active = (positions(unfenced) - unusable) | positions([now.leader])
    quorum = Quorum(leader, positions(now.isr), positions(now.elr), last, active)
    return Situation(quorum, tuple(map(clean.get, now.replicas)), unusable)


def start_orders(
    now: Registration, rules: Rules, unfenced: Iterable[int], clean: Mapping[int, bool], offline: Iterable[int] = ()
) -> tuple[Start, ...]:
    """The fewest starts after which there is a leader, in every order; all brokers without one, if there may be none.

    All are down; the controller has not yet fenced the `unfenced`. Only those in `clean` are started, which says
    whether they shut down cleanly. The `offline` replicas cannot lead.
    """
    return named_starts(now.replicas, situation(now, unfenced, clean, offline), rules)


@lru_cache(maxsize=4096)
def named_starts(replicas: tuple[int, ...], found: Situation, rules: Rules) -> tuple[Start, ...]:
    """`start_orders` for the situation of a partition that is assigned to `replicas`."""
    elected: dict[frozenset[int], dict[int, tuple[Elected, ...]]] = {}
    for (up, last), outcomes in _first_leaders(found, rules).items():
        leaders = {Elected(replicas[quorum.leader], how) for quorum, how in outcomes if how}
        ordered = tuple(sorted(leaders, key=lambda each: (each.leader, each.how.value)))
        elected.setdefault(frozenset(replicas[each] for each in up), {})[replicas[last]] = ordered
    return tuple(
        _shortest(start for brokers in sorted(elected, key=_size) for start in _starts(brokers, elected[brokers]))
    )


@cache
def _first_leaders(found: Situation, rules: Rules) -> dict[tuple[frozenset[int], int], set[Outcome]]:
    """The outcomes by the replicas that were started, and the last of them."""
    given = {replica for replica, clean in enumerate(found.clean) if clean is not None}
    ended: dict[tuple[frozenset[int], int], set[Outcome]] = {}
    waiting = {(frozenset[int](), all_fenced(found, rules))}
    while waiting:
        later = set()
        for up, outcomes in waiting:
            for replica in given - up:
                after = started(found, rules, outcomes, replica)
                if all(each.how for each in after) or up | {replica} == given:
                    ended.setdefault((up | {replica}, replica), set()).update(after)
                else:
                    later.add((up | {replica}, after))
        waiting = later
    return ended


def _size(brokers: frozenset[int]) -> tuple[int, list[int]]:
    return len(brokers), sorted(brokers)


def _starts(brokers: frozenset[int], by_last: Mapping[int, tuple[Elected, ...]]) -> Iterator[Start]:
    """One for all orders if they come to the same."""
    together = tuple(sorted(brokers))
    if by_last.keys() == brokers and len(set(by_last.values())) == 1:
        yield Start(together, None, next(iter(by_last.values())))
    else:
        yield from (Start(together, last, by_last[last]) for last in sorted(by_last))


def _shortest(starts: Iterable[Start]) -> Iterator[Start]:
    """Without those that start more brokers than needed for the same."""
    kept: list[Start] = []
    for start in starts:
        if not any(set(one.brokers) < set(start.brokers) and one.elected == start.elected for one in kept):
            kept.append(start)
            yield start
