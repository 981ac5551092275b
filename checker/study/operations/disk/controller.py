"""Predicts whom the KRaft controller elects for every order in which a partition's stopped brokers can be started.

Suppose that broker 2 was the last in-sync replica, and is fenced: the controller knows that it is down. Without unclean
elections, starting broker 1 then elects nobody. The result is one `Start`: starting broker 2 elects broker 2.

`examine.py` calls this for `tidegauge disk`. `elections.py` computes each step with the Kafka model, which names a
replica by its position in the assignment. An outcome's `how` is the rule that elected a leader, or None if none did.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cache, lru_cache

from tidegauge.checker.study.operations.disk.cluster import Registration
from tidegauge.checker.study.operations.disk.elections import (
    How,
    Outcome,
    Quorum,
    Rules,
    Situation,
    all_fenced,
    started,
)
from tidegauge.checker.study.operations.disk.metadata_records import NO_LEADER


@dataclass(frozen=True, slots=True)
class Elected:
    """A broker that becomes leader."""

    leader: int
    how: How


@dataclass(frozen=True, slots=True)
class Start:
    """Who may be elected after starting all of `brokers`, and no fewer. `last` must start last, unless it is None.

    The outcome can depend on which stopped broker the controller fenced first, so `elected` lists every possible
    winner. A leader is certain unless `brokers` are all that can be started. Then some outcomes, or all, may have none.
    """

    brokers: tuple[int, ...]
    last: int | None
    elected: tuple[Elected, ...]


def situation(
    now: Registration, unfenced: Iterable[int], clean: Mapping[int, bool], offline: Iterable[int] = ()
) -> Situation:
    """Describe the partition with positions in place of broker ids, so that similar partitions share cached results.

    `now` is the controller's latest record of the partition. All brokers are down, but the controller has not yet
    fenced the `unfenced`. Only the brokers in `clean` are started, and `clean` says whether they shut down cleanly.
    The `offline` replicas cannot lead.
    """
    position_of = {broker: position for position, broker in enumerate(now.replicas)}

    def positions(brokers: Iterable[int]) -> frozenset[int]:
        return frozenset([position_of[broker] for broker in brokers if broker in position_of])

    leader = position_of.get(now.leader, NO_LEADER)
    # Kafka stores the last known leader in a list, and elects from that list only if it has exactly one entry.
    last_leader = position_of.get(now.last_known[0], NO_LEADER) if len(now.last_known) == 1 else NO_LEADER
    unusable = positions(offline)
    # The leader always counts as unfenced, so that the simulation begins by fencing it, which ends its leadership.
    active = (positions(unfenced) - unusable) | positions([now.leader])
    eligible_leaders = positions(now.elr)
    quorum = Quorum(leader, isr=positions(now.isr), elr=eligible_leaders, last_leader=last_leader, unfenced=active)
    return Situation(quorum, clean=tuple(map(clean.get, now.replicas)), offline=unusable)


@lru_cache(maxsize=4096)
def named_starts(replicas: tuple[int, ...], found: Situation, rules: Rules) -> tuple[Start, ...]:
    """Return the ids of the smallest sets of brokers whose start gives a leader, or all if none is guaranteed."""
    elected: dict[frozenset[int], dict[int, tuple[Elected, ...]]] = {}
    for (running, last_started), outcomes in _explore_start_orders(found, rules).items():
        leaders = {Elected(replicas[quorum.leader], how) for quorum, how in outcomes if how}
        sorted_leaders = tuple(sorted(leaders, key=lambda election: (election.leader, election.how.value)))
        running_brokers = frozenset(replicas[position] for position in running)
        elected.setdefault(running_brokers, {})[replicas[last_started]] = sorted_leaders
    return tuple(
        _keep_minimal(
            start
            for brokers in sorted(elected, key=_smallest_first)
            for start in _merge_orders(brokers, elected[brokers])
        )
    )


@cache
def _explore_start_orders(stopped_state: Situation, rules: Rules) -> dict[tuple[frozenset[int], int], set[Outcome]]:
    """Start replicas breadth first until a leader is certain or all are running. Return the outcomes by the set of
    started replicas and the replica that started last.
    """
    startable = {replica for replica, clean in enumerate(stopped_state.clean) if clean is not None}
    final_outcomes: dict[tuple[frozenset[int], int], set[Outcome]] = {}
    # Each node has a set of outcomes, since the controller may fence the stopped brokers in any order.
    frontier = {(frozenset[int](), all_fenced(stopped_state, rules))}
    while frontier:
        next_frontier = set()
        for running, outcomes in frontier:
            for replica in startable - running:
                next_outcomes = started(stopped_state, rules, outcomes, replica)
                if all(outcome.how for outcome in next_outcomes) or running | {replica} == startable:
                    final_outcomes.setdefault((running | {replica}, replica), set()).update(next_outcomes)
                else:
                    next_frontier.add((running | {replica}, next_outcomes))
        frontier = next_frontier
    return final_outcomes


def _smallest_first(brokers: frozenset[int]) -> tuple[int, list[int]]:
    return len(brokers), sorted(brokers)


def _merge_orders(brokers: frozenset[int], by_last: Mapping[int, tuple[Elected, ...]]) -> Iterator[Start]:
    """Yield one `Start` if the order does not matter, or else a `Start` for each broker that may come last."""
    sorted_brokers = tuple(sorted(brokers))
    if by_last.keys() == brokers and len(set(by_last.values())) == 1:
        yield Start(sorted_brokers, None, next(iter(by_last.values())))
    else:
        yield from (Start(sorted_brokers, last_broker, by_last[last_broker]) for last_broker in sorted(by_last))


def _keep_minimal(starts: Iterable[Start]) -> Iterator[Start]:
    """Drop each start that uses more brokers than another start with the same outcome."""
    minimal_starts: list[Start] = []
    for start in starts:
        if not any(
            set(smaller.brokers) < set(start.brokers) and smaller.elected == start.elected for smaller in minimal_starts
        ):
            minimal_starts.append(start)
            yield start
