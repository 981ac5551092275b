"""One restart plan for the cluster: an order of brokers, with unclean elections where they save records. Where
that is not enough, a second plan first copies partition folders.

Every order is tried if few brokers matter; otherwise one order is improved step by step. Either way, the losses that
the plan states are those of the chosen order, over every fencing order and every value of an unknown setting.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import permutations, product
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker._operations.disk import judgements as kinds
from tidegauge.checker._operations.disk.committed import size
from tidegauge.checker._operations.disk.controller import situation
from tidegauge.checker._operations.disk.copies import Stake, brokers_with, stakes_of, with_moves_finished
from tidegauge.checker._operations.disk.elections import (
    Outcome,
    Rules,
    Situation,
    all_fenced,
    elected_uncleanly,
    started,
)
from tidegauge.checker._operations.disk.findings import Copy, Diagnosis, Leading, Loss, Plan, Step
from tidegauge.checker._operations.disk.judgements import Weight
from tidegauge.checker._operations.disk.metadata_records import NO_LEADER

EXHAUSTIVE_UP_TO: Final = 5
_PASSES = 3
_PLACES = 6

#: Compared from left to right; see `_cost`.
_Cost = tuple[int, ...]


class _Case(NamedTuple):
    """All that planning needs of a partition. Partitions with equal cases are planned once. Unless all `is_known`, an
    election could discard records that may yet be found, so it is not requested merely to get a leader."""

    replicas: tuple[int, ...]
    situation: Situation
    rules: tuple[Rules, ...]
    stakes: tuple[Stake, ...]
    is_known: bool


class _Choice(NamedTuple):
    """After which replica's start to request an election, if any, and which replicas may end up leading."""

    cost: _Cost
    elect_after: int | None
    leaders: frozenset[int]


def plan_for(partitions: Sequence[Diagnosis], brokers: Iterable[int] = (), copies: Sequence[Copy] = ()) -> Plan:
    """The plan for these partitions once the `copies` are made; further `brokers` start last. It is empty if any order
    will do."""
    affected = [each for each in partitions if each.weight is not Weight.REMARK]
    origins = {found.name: {each.leader: each.leader for each in found.leading} for found in affected}
    for copy in copies:
        origins[copy.partition][copy.to_broker] = copy.from_broker
    all_cases = ((found.name, _case(found, origins[found.name])) for found in affected)
    cases = {name: case for name, case in all_cases if case}
    order = _best_order(Counter(case for case in cases.values() if len(set(case.stakes)) > 1))
    if cases:
        order += sorted({*brokers, *(broker for found in affected for broker in found.clean)} - set(order))
    places = {broker: place for place, broker in enumerate(order)}
    elect: dict[int, list[str]] = {broker: [] for broker in order}
    losses = list[Loss]()
    rebuild = list[tuple[int, Path]]()
    undecided = []
    for found in affected:
        case = cases.get(found.name)
        origin = origins[found.name]
        if case is None:
            undecided.append(found.name)
            continue
        choice = _choice(case, places)
        if choice.elect_after is not None:
            elect[case.replicas[choice.elect_after]].append(found.name)
        logs = {each.leader: each for each in found.leading}
        leaders = {at: logs[origin[at]] for at in logs if case.replicas.index(at) in choice.leaders}
        losses += (*_losses(found, leaders, is_committed=True), *_losses(found, leaders, is_committed=False))
        wrong = _wrong_followers(found, leaders, origin)
        leading = list(leaders.values())
        keep_more = _keep_more(found, [origin[broker] for broker in wrong], leading)
        if NO_LEADER in choice.leaders or _is_open(found, leading, origin) or keep_more:
            undecided.append(found.name)
        else:
            rebuild += wrong.items()
    losses.sort(key=lambda loss: (not loss.is_certain, -size(loss.offsets)))
    return Plan(
        backups=tuple(sorted(folder for each in affected for folder in each.backups)),
        steps=tuple(Step(broker, tuple(elect[broker])) for broker in order),
        losses=tuple(each for each in losses if each.is_committed),
        unconfirmed=tuple(each for each in losses if not each.is_committed),
        rebuild=tuple(sorted(rebuild)),
        undecided=tuple(undecided),
        copies=tuple(copies),
    )


def repair_for(partitions: Sequence[Diagnosis], brokers: Iterable[int], plan: Plan) -> Plan | None:
    """The plan that copies folders, if it keeps more than `plan`, which does not."""
    if not (plan.losses or plan.undecided):
        return None
    affected = [each for each in partitions if each.weight is not Weight.REMARK]
    repaired = list(map(with_moves_finished, affected))
    after = [each for each, _ in repaired]
    copies = [copy for _, some in repaired for copy in some]
    repair = plan_for(after, brokers, copies) if copies else plan
    # Stakes leave out the records that only a replaced log has.
    unsafe = {*plan.losses_by_partition, *plan.undecided}
    is_needed = any(each._finished and each._finished[0] for each in affected if each.name in unsafe)
    return repair if is_needed or _harm(after, repair) < _harm(affected, plan) else None


def _harm(partitions: Sequence[Diagnosis], plan: Plan) -> tuple[int, int, int]:
    """The surviving records that a plan loses at worst, committed and unconfirmed, and its undecided partitions."""
    origin = {(each.partition, each.to_broker): each.from_broker for each in plan.copies}
    lost = unconfirmed = 0
    for found in partitions:
        if found.partition and (losses := plan.losses_by_partition.get(found.name)):
            stakes = stakes_of(found, found.partition)
            losing = [stakes[origin.get((found.name, leader), leader)] for each in losses for leader in each.leaders]
            lost += max(each.lost for each in losing)
            unconfirmed += max(each.unconfirmed for each in losing)
    return lost, unconfirmed, len(plan.undecided)


def _case(found: Diagnosis, origin: Mapping[int, int]) -> _Case | None:
    """`origin` says, for each broker, whose log it will start with."""
    if found.rules is None or found.partition is None:
        return None
    now = found.history[-1].registration
    stakes = stakes_of(found, found.partition)
    if not (found.rules.elr or now.isr) and len(stakes) < len(now.replicas):
        # From a leftover ELR, an uncleanly stopped broker could be elected without records that an unseen one has.
        for broker in stakes.keys() & now.elr:
            stake = stakes[broker]
            stakes[broker] = stake._replace(unconfirmed=stake.unconfirmed + (not found.clean[broker]))
    unknown = {each.kind for each in found.judgements if each.kind.weight is Weight.INCONCLUSIVE}
    return _Case(
        now.replicas,
        situation(now, found.unfenced, found.clean, found.offline),
        (found.rules, *(rules for rules, _ in found.alternatives)),
        tuple(stakes[origin[broker]] if broker in origin else Stake() for broker in now.replicas),
        unknown <= set(kinds.OF_ELECTIONS),
    )


def _losses(found: Diagnosis, leaders: Mapping[int, Leading], *, is_committed: bool) -> Iterator[Loss]:
    by_leader = {broker: each.lost if is_committed else each.unconfirmed for broker, each in leaders.items()}
    for lost in sorted(set(by_leader.values()) - {()}):
        losing = tuple(leader for leader, ranges in by_leader.items() if ranges == lost)
        logs = {leaders[broker].leader for broker in losing}
        inside = (span for span in found.spans if any(start <= span.start < end for start, end in lost))
        spans = (span for span in inside if span.is_committed == is_committed and not span.holders >= logs)
        moving = (each for each in found.judgements if each.kind is kinds.FUTURE_LOG)
        replaced = (at.brokers[0] for at in moving if any(start < at.end and at.first < end for start, end in lost))
        sources = tuple(sorted({*replaced, *(broker for span in spans for broker in span.holders)}))
        yield Loss(found.name, lost, losing, len(losing) == len(by_leader), sources, is_committed)


def _is_open(found: Diagnosis, leaders: Sequence[Leading], origin: Mapping[int, int]) -> bool:
    """Whether the result stays inconclusive for a reason that neither the leader nor a copy settles."""
    replaced = {(broker,) for broker, source in origin.items() if broker != source}
    left = {each.kind for each in found.judgements if each.brokers not in replaced} - set(kinds.OF_ELECTIONS)
    is_unknown = kinds.AHEAD in left or (kinds.NO_FOLDER in left and not found.committed)
    damaged = brokers_with(found, *kinds.LASTING)
    is_unsafe = any(each.unconfirmed or (each.leader in damaged and not each.lost) for each in leaders)
    return is_unknown or is_unsafe or any(kind.weight is Weight.INCONCLUSIVE for kind in left)


def _wrong_followers(found: Diagnosis, leaders: Mapping[int, Leading], origin: Mapping[int, int]) -> dict[int, Path]:
    """The folders of followers that would rejoin the ISR with a log that differs from the leader's."""
    partition = found.partition
    wrong = {}
    assert partition is not None
    for broker in partition.replicas.keys() - leaders.keys():
        own = origin[broker]
        others = (each for each in leaders.values() if each.leader != own)
        stays_apart = any(each.cuts[own] > partition.same_until(own, each.leader) for each in others)
        if stays_apart or own in brokers_with(found, *kinds.LASTING):
            wrong[broker] = partition.replicas[broker].directory / found.name  # a future log has been renamed by then
    return wrong


def _keep_more(found: Diagnosis, followers: Iterable[int], leaders: Sequence[Leading]) -> bool:
    """Whether rebuilding these followers could delete committed records that the leader lacks. Such records may also
    survive behind the damage in a corrupt segment."""
    corrupt = {each.brokers[0] for each in found.judgements if each.kind is kinds.CORRUPT}
    return any(
        (broker in span.holders or broker in corrupt) and span.start < each.cuts[broker]
        for broker, each, span in product(followers, leaders, found.spans)
        if span.is_committed and each.leader not in span.holders
    )


# The order of brokers


def _best_order(cases: Counter[_Case]) -> list[int]:
    concerned: dict[int, list[_Case]] = {}
    for case in cases:
        for broker, clean in zip(case.replicas, case.situation.clean, strict=True):
            if clean is not None:
                concerned.setdefault(broker, []).append(case)

    def best(orders: Iterable[Sequence[int]], among: Sequence[_Case]) -> list[int]:
        def total(order: Sequence[int]) -> _Cost:
            places = {broker: place for place, broker in enumerate(order)}
            costs = ([part * cases[case] for part in _choice(case, places).cost] for case in among)
            return tuple(map(sum, zip(*costs, strict=True)))

        chosen = min(orders, key=total)
        return list(chosen)

    order = sorted(concerned)
    if len(order) <= EXHAUSTIVE_UP_TO:
        return best(permutations(order), list(cases))
    for _ in range(_PASSES):
        before = order
        for broker in before:
            others = [each for each in order if each != broker]
            places = (len(others) * step // _PLACES for step in range(_PLACES + 1))
            order = best([order, *([*others[:at], broker, *others[at:]] for at in places)], concerned[broker])
        if order == before:
            break
    return order


# One partition under a given order


def _choice(case: _Case, places: dict[int, int]) -> _Choice:
    given = (replica for replica, clean in enumerate(case.situation.clean) if clean is not None)
    order = tuple(sorted(given, key=lambda replica: places[case.replicas[replica]]))
    return _best_choice(case.situation, case.rules, case.stakes, order, case.is_known)


@lru_cache(maxsize=2**16)
def _best_choice(
    found: Situation, possible: tuple[Rules, ...], stakes: tuple[Stake, ...], order: tuple[int, ...], is_known: bool
) -> _Choice:
    # An unclean election could discard the records of a replica that was not seen.
    is_complete = len(order) == len(stakes) and not found.offline
    choices = []
    for elect_after in (None, *order) if is_complete else (None,):
        leaders = [_leaders(found, rules, order, elect_after) for rules in possible]
        every = frozenset[int]().union(*leaders)
        cost = (*_cost(stakes, leaders[0], every), is_known and NO_LEADER in every, elect_after is not None)
        choices.append(_Choice(cost, elect_after, every))
    return min(choices, key=lambda choice: choice.cost)


def _cost(stakes: Sequence[Stake], likely: frozenset[int], every: frozenset[int]) -> _Cost:
    """Going back to a superseded lineage is worst, as clients have moved on. Then come the worst loss under the
    likeliest settings and under any, the loss at best, an older lineage, possibly acknowledged records, and possible
    holes."""
    some, each = ([stakes[at] if at != NO_LEADER else Stake() for at in leaders] for leaders in (likely, every))
    return (
        any(stake.is_superseded for stake in some),
        max(stake.lost for stake in some),
        max(stake.lost for stake in each),
        min(stake.lost for stake in some),
        any(stake.is_older for stake in some),
        max(stake.unconfirmed for stake in each),
        max(stake.possible_holes for stake in each),
    )


@lru_cache(maxsize=2**16)
def _leaders(found: Situation, rules: Rules, order: tuple[int, ...], elect_after: int | None) -> frozenset[int]:
    outcomes = all_fenced(found, rules)
    if not rules.elr:  # the start of any other broker, or the periodic preferred election, clears a leftover ELR
        outcomes |= {Outcome(each.quorum._replace(elr=frozenset())) for each in outcomes}
    for replica in order:
        outcomes = started(found, rules, outcomes, replica)
        if replica == elect_after:
            outcomes = frozenset(elected_uncleanly(found, rules, each) for each in outcomes)
    return frozenset(each.quorum.leader for each in outcomes)
