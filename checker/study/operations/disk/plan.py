"""Tells an operator in which order to restart a stopped cluster's brokers, so that the fewest records are lost.

Followers truncate to whichever replica is elected. So if only broker 2 has offsets 7–9 and broker 1 could be elected,
the plan starts broker 2 first, with an unclean election if that is needed.

The input is a `Diagnosis` for each partition. It has the faults found (`judgements`), which brokers hold which ranges
of records (`spans`), and what electing each broker would lose (`leading`). A `Stake` sums up such a loss for
comparison. Records are `unconfirmed` if they lie above the high watermark but may have been acknowledged.

`_possible_leaders` simulates one partition's restart, and `_best_choice` decides whether to force an election in it.
`_best_order` minimises the cost over all partitions, and `plan_for` writes out the result. If that leaves losses or
doubts, `plan_repair` tries copying partition folders first. The stated losses cover every order in which brokers'
sessions may expire, and every value of an unknown setting.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import permutations, product
from pathlib import Path
from typing import Final, NamedTuple

from tidegauge.checker.study.operations.disk import judgements as kinds
from tidegauge.checker.study.operations.disk.committed import size
from tidegauge.checker.study.operations.disk.controller import situation
from tidegauge.checker.study.operations.disk.copies import Stake, brokers_with, stakes_of, with_moves_finished
from tidegauge.checker.study.operations.disk.elections import (
    Outcome,
    Rules,
    Situation,
    all_fenced,
    elected_uncleanly,
    started,
)
from tidegauge.checker.study.operations.disk.findings import Copy, Diagnosis, Leading, Loss, Plan, Step
from tidegauge.checker.study.operations.disk.judgements import Weight
from tidegauge.checker.study.operations.disk.metadata_records import NO_LEADER

EXHAUSTIVE_UP_TO: Final = 5
_LOCAL_SEARCH_PASSES = 3
_INSERTION_STEPS = 6

#: Costs are compared from left to right, in the order that `_rank_outcome` explains.
_Cost = tuple[int, ...]


class _Case(NamedTuple):
    """All that planning needs of a partition. Partitions with equal cases are planned once.

    Unless `is_fully_known`, an election could discard records that may yet be found, so none is requested merely to get
    a leader.
    """

    # The broker ids. The other fields, and `_Choice`, refer to a replica by its index here.
    replicas: tuple[int, ...]
    # The controller's state, and whether each broker stopped cleanly.
    situation: Situation
    # The possible election settings, the likeliest first.
    rules: tuple[Rules, ...]
    stakes: tuple[Stake, ...]
    is_fully_known: bool


class _Choice(NamedTuple):
    """After which replica's start to request an election, if any, and which replicas may end up leading."""

    cost: _Cost
    elect_after: int | None
    leaders: frozenset[int]


def plan_for(partitions: Sequence[Diagnosis], brokers: Iterable[int] = (), copies: Sequence[Copy] = ()) -> Plan:
    """Return the plan once the `copies` are made, with further `brokers` last. It is empty if any order will do."""
    # A partition whose findings are only harmless remarks needs no planning.
    affected = [diagnosis for diagnosis in partitions if diagnosis.weight is not Weight.REMARK]
    log_sources = _map_log_sources(affected, copies)
    all_cases = ((diagnosis.name, _build_case(diagnosis, log_sources[diagnosis.name])) for diagnosis in affected)
    cases = {name: case for name, case in all_cases if case}
    # Only the partitions whose replicas differ in cost have a say in the order.
    order = _best_order(Counter(case for case in cases.values() if len(set(case.stakes)) > 1))
    if cases:
        order += sorted({*brokers, *(broker for diagnosis in affected for broker in diagnosis.clean)} - set(order))
    positions = {broker: position for position, broker in enumerate(order)}
    elect: dict[int, list[str]] = {broker: [] for broker in order}
    losses = list[Loss]()
    rebuild = list[tuple[int, Path]]()
    undecided = []
    for diagnosis in affected:
        case = cases.get(diagnosis.name)
        log_source = log_sources[diagnosis.name]
        if case is None:
            undecided.append(diagnosis.name)
            continue
        choice = _plan_partition(case, positions)
        if choice.elect_after is not None:
            elect[case.replicas[choice.elect_after]].append(diagnosis.name)
        elections = _look_up_elections(diagnosis, case, choice, log_source)
        losses += _list_losses(diagnosis, elections, is_committed=True)
        losses += _list_losses(diagnosis, elections, is_committed=False)
        bad_followers = _find_followers_to_rebuild(diagnosis, elections, log_source)
        bad_logs = [log_source[broker] for broker in bad_followers]
        is_rebuild_unsafe = _is_rebuild_unsafe(diagnosis, bad_logs, elections)
        # Advise rebuilding followers only if there will be a leader, and no doubt remains about its log.
        if NO_LEADER in choice.leaders or _stays_inconclusive(diagnosis, elections, log_source) or is_rebuild_unsafe:
            undecided.append(diagnosis.name)
        else:
            rebuild += bad_followers.items()
    losses.sort(key=lambda loss: (not loss.is_certain, -size(loss.offsets)))
    return Plan(
        backups=tuple(sorted(folder for diagnosis in affected for folder in diagnosis.backups)),
        steps=tuple(Step(broker, tuple(elect[broker])) for broker in order),
        losses=tuple(loss for loss in losses if loss.is_committed),
        unconfirmed=tuple(loss for loss in losses if not loss.is_committed),
        rebuild=tuple(sorted(rebuild)),
        undecided=tuple(undecided),
        copies=tuple(copies),
    )


def _map_log_sources(partitions: Sequence[Diagnosis], copies: Sequence[Copy]) -> dict[str, dict[int, int]]:
    """Say by partition whose log each broker will start with: its own, unless a copy replaces it."""
    log_sources = {
        diagnosis.name: {election.leader: election.leader for election in diagnosis.leading} for diagnosis in partitions
    }
    for copy in copies:
        log_sources[copy.partition][copy.to_broker] = copy.from_broker
    return log_sources


def _look_up_elections(
    diagnosis: Diagnosis, case: _Case, choice: _Choice, log_source: Mapping[int, int]
) -> dict[int, Leading]:
    """For each broker that may end up leading, return the result of electing the log that it starts with."""
    elections = {election.leader: election for election in diagnosis.leading}
    winners = (broker for broker in elections if case.replicas.index(broker) in choice.leaders)
    return {broker: elections[log_source[broker]] for broker in winners}


def plan_repair(partitions: Sequence[Diagnosis], brokers: Iterable[int], plan: Plan) -> Plan | None:
    """Return a plan that copies folders, if it saves more than `plan`, which copies none."""
    if not (plan.losses or plan.undecided):
        return None
    affected = [diagnosis for diagnosis in partitions if diagnosis.weight is not Weight.REMARK]
    # This proposes two sorts of copy: of the best replica over worse replicas, and of a log that a broker was moving
    # between its disks over the half-filled destination. It also gives the diagnosis once those moves are finished.
    repaired = list(map(with_moves_finished, affected))
    after_moves = [diagnosis for diagnosis, _ in repaired]
    copies = [copy for _, partition_copies in repaired for copy in partition_copies]
    repair = plan_for(after_moves, brokers, copies) if copies else plan
    # `_measure_harm` does not count the records that an unfinished move deletes, so test for those separately.
    unsafe_names = {*plan.losses_by_partition, *plan.undecided}
    must_finish_move = any(_has_move_to_finish(diagnosis) for diagnosis in affected if diagnosis.name in unsafe_names)
    return repair if must_finish_move or _measure_harm(after_moves, repair) < _measure_harm(affected, plan) else None


def _has_move_to_finish(diagnosis: Diagnosis) -> bool:
    if diagnosis._finished is None:
        return False
    move_copies, _ = diagnosis._finished
    return bool(move_copies)


def _measure_harm(partitions: Sequence[Diagnosis], plan: Plan) -> tuple[int, int, int]:
    """Count the surviving committed and unconfirmed records that a plan may lose, and its undecided partitions."""
    log_source = {(copy.partition, copy.to_broker): copy.from_broker for copy in plan.copies}
    lost_count = unconfirmed = 0
    for diagnosis in partitions:
        if diagnosis.partition and (losses := plan.losses_by_partition.get(diagnosis.name)):
            stakes = stakes_of(diagnosis, diagnosis.partition)
            losing_stakes = [
                stakes[log_source.get((diagnosis.name, leader), leader)] for loss in losses for leader in loss.leaders
            ]
            lost_count += max(stake.lost for stake in losing_stakes)
            unconfirmed += max(stake.unconfirmed for stake in losing_stakes)
    return lost_count, unconfirmed, len(plan.undecided)


def _build_case(diagnosis: Diagnosis, log_source: Mapping[int, int]) -> _Case | None:
    """Return None if elections cannot be predicted. `log_source` says whose log each broker will start with."""
    if diagnosis.rules is None or diagnosis.partition is None:
        return None
    registration = diagnosis.history[-1].registration
    stakes = stakes_of(diagnosis, diagnosis.partition)
    has_unseen_replica = len(stakes) < len(registration.replicas)
    if has_unseen_replica and not registration.isr and not diagnosis.rules.elr:
        # After the feature of eligible leader replicas (ELR) is turned off, a broker that is still listed there can be
        # elected even after a crash. It may have lost records that only the unseen replica has. Their number is
        # unknown, so charge it one record, which makes the plan prefer a broker that stopped cleanly.
        for broker in stakes.keys() & registration.elr:
            if not diagnosis.clean[broker]:
                stakes[broker] = stakes[broker]._replace(unconfirmed=stakes[broker].unconfirmed + 1)
    doubts = {judgement.kind for judgement in diagnosis.judgements if judgement.kind.weight is Weight.INCONCLUSIVE}
    return _Case(
        registration.replicas,
        situation(registration, diagnosis.unfenced, diagnosis.clean, diagnosis.offline),
        (diagnosis.rules, *(rules for rules, _ in diagnosis.alternatives)),
        tuple(stakes[log_source[broker]] if broker in log_source else Stake() for broker in registration.replicas),
        is_fully_known=doubts <= set(kinds.SETTLED_BY_ELECTION),
    )


def _list_losses(diagnosis: Diagnosis, elections: Mapping[int, Leading], *, is_committed: bool) -> Iterator[Loss]:
    """Yield each distinct loss among the possible leaders, with the brokers whose logs still have those records."""
    by_leader = {
        broker: election.lost if is_committed else election.unconfirmed for broker, election in elections.items()
    }
    for lost_ranges in sorted(set(by_leader.values()) - {()}):
        losing_brokers = tuple(leader for leader, ranges in by_leader.items() if ranges == lost_ranges)
        logs = {elections[broker].leader for broker in losing_brokers}
        spans_in_range = (
            span for span in diagnosis.spans if any(start <= span.start < end for start, end in lost_ranges)
        )
        # Keep the records that some losing leader lacks. Their holders are where the operator can still find them.
        spans = (span for span in spans_in_range if span.is_committed == is_committed and not span.holders >= logs)
        # A log that an unfinished move between disks will delete is no holder, but its backup has the records.
        moves = (judgement for judgement in diagnosis.judgements if judgement.kind is kinds.FUTURE_LOG)
        moving_brokers = (
            move.brokers[0]
            for move in moves
            if any(start < move.end and move.first < end for start, end in lost_ranges)
        )
        sources = tuple(sorted({*moving_brokers, *(broker for span in spans for broker in span.holders)}))
        is_certain = len(losing_brokers) == len(by_leader)
        yield Loss(diagnosis.name, lost_ranges, losing_brokers, is_certain, sources, is_committed)


def _stays_inconclusive(diagnosis: Diagnosis, elections: Mapping[int, Leading], log_source: Mapping[int, int]) -> bool:
    """Whether the result stays inconclusive for a reason that neither the leader nor a copy settles."""
    # A finding about a single broker no longer matters once a copy replaces that broker's log.
    replaced = {(broker,) for broker, source in log_source.items() if broker != source}
    remaining_kinds = {judgement.kind for judgement in diagnosis.judgements if judgement.brokers not in replaced}
    remaining_kinds -= set(kinds.SETTLED_BY_ELECTION)
    # A log has a newer epoch than the metadata, or the partition is on no disk and no commit is known.
    is_unknown = kinds.AHEAD in remaining_kinds or (kinds.NO_FOLDER in remaining_kinds and not diagnosis.committed)
    # A leader may have lasting damage, such as a corrupt segment. If it is known to lose records, the plan lists that
    # loss. If not, the partition would look safe, so it must be listed as undecided.
    damaged = brokers_with(diagnosis, *kinds.LASTING)
    is_unsafe = any(
        election.unconfirmed or (election.leader in damaged and not election.lost) for election in elections.values()
    )
    return is_unknown or is_unsafe or any(kind.weight is Weight.INCONCLUSIVE for kind in remaining_kinds)


def _find_followers_to_rebuild(
    diagnosis: Diagnosis, elections: Mapping[int, Leading], log_source: Mapping[int, int]
) -> dict[int, Path]:
    """Return the folders of followers that would rejoin the ISR with a log that differs from the leader's."""
    partition = diagnosis.partition
    folders = {}
    assert partition is not None
    for broker in partition.replicas.keys() - elections.keys():
        source_broker = log_source[broker]
        # `cuts` has the offset to which each follower truncates, which may lie past the point of divergence.
        stays_diverged = any(
            election.cuts[source_broker] > partition.same_until(source_broker, election.leader)
            for election in elections.values()
            if election.leader != source_broker
        )
        if stays_diverged or source_broker in brokers_with(diagnosis, *kinds.LASTING):
            # Not the replica's present folder, since Kafka will have renamed a -future folder by then.
            folders[broker] = partition.replicas[broker].directory / diagnosis.name
    return folders


def _is_rebuild_unsafe(diagnosis: Diagnosis, followers: Iterable[int], elections: Mapping[int, Leading]) -> bool:
    """Whether rebuilding these followers could delete committed records that the leader lacks.

    Only the records below the offset to which a follower truncates count, since it drops the others in any case. A
    follower with a corrupt segment may have any record behind the damage.
    """
    corrupt = {judgement.brokers[0] for judgement in diagnosis.judgements if judgement.kind is kinds.CORRUPT}
    return any(
        (broker in span.holders or broker in corrupt) and span.start < election.cuts[broker]
        for broker, election, span in product(followers, elections.values(), diagnosis.spans)
        if span.is_committed and election.leader not in span.holders
    )


# The order of brokers


def _best_order(cases: Counter[_Case]) -> list[int]:
    """Return the cheapest order found. Each case is weighted by the number of partitions that share it."""
    cases_by_broker: dict[int, list[_Case]] = {}
    for case in cases:
        for broker, clean in zip(case.replicas, case.situation.clean, strict=True):
            # None marks a replica whose directory was not given, and which the plan does not start.
            if clean is not None:
                cases_by_broker.setdefault(broker, []).append(case)

    def pick_cheapest(orders: Iterable[Sequence[int]], relevant_cases: Sequence[_Case]) -> list[int]:
        def total_cost(order: Sequence[int]) -> _Cost:
            positions = {broker: position for position, broker in enumerate(order)}
            costs = ([part * cases[case] for part in _plan_partition(case, positions).cost] for case in relevant_cases)
            return tuple(map(sum, zip(*costs, strict=True)))

        cheapest_order = min(orders, key=total_cost)
        return list(cheapest_order)

    order = sorted(cases_by_broker)
    if len(order) <= EXHAUSTIVE_UP_TO:
        return pick_cheapest(permutations(order), list(cases))
    # Local search: move each broker to the best of a few evenly spaced positions, until nothing improves.
    for _ in range(_LOCAL_SEARCH_PASSES):
        previous_order = order
        for broker in previous_order:
            peers = [peer for peer in order if peer != broker]
            positions = (len(peers) * step // _INSERTION_STEPS for step in range(_INSERTION_STEPS + 1))
            order = pick_cheapest(
                [order, *([*peers[:index], broker, *peers[index:]] for index in positions)], cases_by_broker[broker]
            )
        if order == previous_order:
            break
    return order


# One partition under a given order


def _plan_partition(case: _Case, positions: dict[int, int]) -> _Choice:
    startable = (replica for replica, clean in enumerate(case.situation.clean) if clean is not None)
    order = tuple(sorted(startable, key=lambda replica: positions[case.replicas[replica]]))
    return _best_choice(case.situation, case.rules, case.stakes, order, case.is_fully_known)


@lru_cache(maxsize=2**16)
def _best_choice(
    stopped_state: Situation,
    possible_rules: tuple[Rules, ...],
    stakes: tuple[Stake, ...],
    order: tuple[int, ...],
    is_fully_known: bool,
) -> _Choice:
    """Try no unclean election, and one after each start.

    At equal loss, prefer having a leader (only if `is_fully_known`), then no election.
    """
    # An unclean election could discard the records of a replica that was not seen.
    is_complete = len(order) == len(stakes) and not stopped_state.offline
    choices = []
    for elect_after in (None, *order) if is_complete else (None,):
        leaders = [_possible_leaders(stopped_state, rules, order, elect_after) for rules in possible_rules]
        all_leaders = frozenset[int]().union(*leaders)
        cost = (
            *_rank_outcome(stakes, leaders[0], all_leaders),
            is_fully_known and NO_LEADER in all_leaders,
            elect_after is not None,
        )
        choices.append(_Choice(cost, elect_after, all_leaders))
    return min(choices, key=lambda choice: choice.cost)


def _rank_outcome(stakes: Sequence[Stake], likely_leaders: frozenset[int], all_leaders: frozenset[int]) -> _Cost:
    """Return the cost of the possible leaders.

    Going back to a log that a later epoch has superseded is worst, since clients have moved on. Then come the worst
    loss under the likeliest settings and under any, the loss at best, a diverged log with an older epoch, possibly
    acknowledged records, and possible holes.
    """
    likely_stakes, all_stakes = (
        [stakes[leader] if leader != NO_LEADER else Stake() for leader in leaders]
        for leaders in (likely_leaders, all_leaders)
    )
    return (
        any(stake.is_superseded for stake in likely_stakes),
        max(stake.lost for stake in likely_stakes),
        max(stake.lost for stake in all_stakes),
        min(stake.lost for stake in likely_stakes),
        any(stake.is_older for stake in likely_stakes),
        max(stake.unconfirmed for stake in all_stakes),
        max(stake.possible_holes for stake in all_stakes),
    )


@lru_cache(maxsize=2**16)
def _possible_leaders(
    stopped_state: Situation, rules: Rules, order: tuple[int, ...], elect_after: int | None
) -> frozenset[int]:
    """Return who may lead after all old sessions have expired and the replicas have started in this order."""
    outcomes = all_fenced(stopped_state, rules)
    if not rules.elr:  # the start of any other broker, or the periodic preferred election, clears a leftover ELR
        outcomes |= {Outcome(outcome.quorum._replace(elr=frozenset())) for outcome in outcomes}
    for replica in order:
        outcomes = started(stopped_state, rules, outcomes, replica)
        if replica == elect_after:
            outcomes = frozenset(elected_uncleanly(stopped_state, rules, outcome) for outcome in outcomes)
    return frozenset(outcome.quorum.leader for outcome in outcomes)
