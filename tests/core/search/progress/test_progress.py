"""Liveness: what can always be reached, and what eventually happens on every fair run."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from liveness_models import ewd_840, one_broker, peterson, taking, token_ring, two_phase_commit
from liveness_queues import alternating_bit, readers_writers
from random_graphs import Graph, fair_sets, random_graph, reached, with_liveness
from unjudged import check_protocol

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.search.progress import reaching
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError
from tidegauge.model.language import Option, Range, action, always_eventually, none, progress, protocol, require
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Course, LivenessProperty, Protocol, State

HOLDS, VIOLATED = Verdict.HOLDS, Verdict.VIOLATED


def found(protocol: Protocol) -> dict[str, Verdict]:
    """The verdict on every property of a protocol."""
    return {each.name: each.verdict for each in check_protocol(protocol).invariants}


# Published verdicts


def test_peterson_lets_in_whoever_asks() -> None:
    outcome = check_protocol(peterson())
    assert outcome.explored.distinct == 42
    assert {each.name: each.verdict for each in outcome.invariants} == {
        "OneInside": HOLDS,
        "WhoeverAsksGetsIn": HOLDS,
        "OneIsInsideAgainAndAgain": VIOLATED,
    }


@pytest.mark.parametrize(
    ("machines", "values", "verdict"), [(4, 3, HOLDS), (4, 4, HOLDS), (4, 2, VIOLATED), (5, 3, VIOLATED)]
)
def test_dijkstras_ring_stabilises_with_enough_values(machines: int, values: int, verdict: Verdict) -> None:
    assert found(token_ring(machines, values))["OnePrivilegeInTheEnd"] is verdict


def test_termination_is_detected_in_the_end() -> None:
    outcome = check_protocol(ewd_840())
    assert outcome.explored.distinct == 302
    assert {each.name: each.verdict for each in outcome.invariants} == {
        "DetectionIsRight": HOLDS,
        "TerminationIsDetected": HOLDS,
        "EverythingTerminates": VIOLATED,
        "Detection": HOLDS,
    }
    assert found(ewd_840(is_fair=False))["TerminationIsDetected"] is VIOLATED


def test_a_channel_that_loses_messages_needs_strong_fairness() -> None:
    assert check_protocol(alternating_bit()).explored.distinct == 240
    assert found(alternating_bit("strong")) == {"SentIsReceived": HOLDS}
    assert found(alternating_bit("weak")) == {"SentIsReceived": VIOLATED}


def test_readers_and_writers_take_turns() -> None:
    outcome = check_protocol(readers_writers())
    assert outcome.explored.distinct == 21_527
    assert all(each.verdict is HOLDS for each in outcome.invariants)
    assert found(readers_writers(2, is_fair=False))["EverybodyReads"] is VIOLATED


def test_two_phase_commit_comes_to_an_end() -> None:
    outcome = check_protocol(two_phase_commit())
    assert outcome.explored.distinct == 288
    assert {each.name: each.verdict for each in outcome.invariants} == {"ItEnds": HOLDS, "AnEnd": HOLDS}
    assert found(two_phase_commit(is_patient=True)) == {"ItEnds": VIOLATED, "AnEnd": HOLDS}


@pytest.mark.parametrize(("keeps_last_member", "states", "steps"), [(False, 14, 5), (True, 15, None)])
def test_one_broker_with_kraft_as_tlc_has_it(keeps_last_member: bool, states: int, steps: int | None) -> None:
    """TLC names one violation: the first with KIP-966, in 7 states, the second without, in 3; both counts include
    the initial state and the stuttering at the end."""
    outcome = check_protocol(one_broker(keeps_last_member))
    assert outcome.explored.distinct == states
    assert [each.steps for each in outcome.invariants] == [steps, 1]


# Who is waited for: each by itself, or somebody


def served(fair_each: list[str] | None, is_choosy: bool = False) -> Protocol:
    """Two clients and two desks. Whose turn it is may change for ever; if the server `is_choosy`, that counts."""
    client, desk = Range(0, 1), Range(0, 1)

    @action
    def pass_turn(state: Any) -> None:
        state.turn = 1 - state.turn

    @action(fair="weak", fair_each=fair_each)
    @taking(client, desk)
    def serve(state: Any, who: Any, where_to: Any) -> None:
        require(state.served == none, (state.turn == who) if is_choosy else True)
        state.served = who
        state.desk = where_to

    @action(fair="weak")
    def leave(state: Any) -> None:
        require(state.served.is_some)
        state.served = none

    @progress
    def somebody(state: Any) -> Any:
        return always_eventually(state.served.is_some)

    @progress
    def first(state: Any) -> Any:
        return always_eventually(state.served == 0)

    variables = {"turn": client, "served": Option(client), "desk": desk}
    return protocol("served", variables=variables, actions=[pass_turn, serve, leave], progress=[somebody, first])


def test_any_step_of_an_action_may_do() -> None:
    """What TLA+ writes as fairness of `some p: Step(p)`, and of Step(p) for every p: neither implies the other."""
    assert found(served([])) == found(served(["who"])) == {"Somebody": HOLDS, "First": VIOLATED}
    assert found(served([], is_choosy=True)) == {"Somebody": HOLDS, "First": VIOLATED}
    assert found(served(["who"], is_choosy=True)) == {"Somebody": VIOLATED, "First": VIOLATED}
    assert found(served(None, is_choosy=True)) == {"Somebody": VIOLATED, "First": VIOLATED}


def ends(goes_on: bool, length: int = 4, undisturbed: bool = False) -> Protocol:
    """A way with an end, which may also begin again."""
    place = Range(0, length)

    @action
    def walk(state: Any) -> None:
        require(state.at < length)
        state.at = state.at + 1

    @action
    def begin_again(state: Any) -> None:
        require(state.at == 1)
        state.at = 0

    @progress
    def the_end(state: Any) -> Any:
        return always_eventually(state.at == length, undisturbed=undisturbed)

    @progress
    def the_beginning(state: Any) -> Any:
        return always_eventually(state.at == 0)

    @progress
    def the_last_but_one(state: Any) -> Any:
        return always_eventually(state.at == length - 1)

    variables = {"at": place}
    properties = [the_end, the_beginning, the_last_but_one]
    return protocol("ends", variables=variables, actions=[walk, begin_again], progress=properties, goes_on=goes_on)


def test_a_protocol_may_go_on_with_whatever_is_possible() -> None:
    """What TLA+ writes as weak fairness of the whole next-state relation. Of two counterexamples the shorter one is
    reported: the cycle, and not the walk to the end."""
    with pytest.raises(ModelError, match=r"TheEnd.*fair="):
        ends(goes_on=False)
    with pytest.raises(ModelError, match="fair="):  # undisturbed, only fair steps are taken
        ends(goes_on=True, undisturbed=True)
    outcome = check_protocol(ends(goes_on=True))
    assert [(each.steps, each.trace and each.trace.loop) for each in outcome.invariants] == [(2, 0), (4, 4), (2, 0)]


def test_what_is_skipped_is_reported() -> None:
    lasso = next(each.trace for each in check_protocol(served([])).invariants if each.name == "First")
    assert lasso is not None
    assert "same action: serve" in lasso.ending


NEEDED = (
    *("become_leader", "controller_alters_isr", "fetch_diverging", "fetch_nothing_if_matching"),
    *("fetch_record_if_matching", "leader_replays_partition", "propose_expansion"),
)


@pytest.mark.slow("follow", "leader_replays_partition", "propose_expansion")
@pytest.mark.parametrize("name", ["follow", *NEEDED])
def test_a_mark_that_kafka_s_protocol_lacks_is_noticed(name: str) -> None:
    """As if nobody had said that brokers do this by themselves: then a replica may stay behind for ever."""
    whole = load_spec("kraft/back-in-sync").protocol()
    actions = tuple(replace(each, fairness=None) if each.name == name else each for each in whole.actions)
    assert found(replace(whole.selecting(["ReplicasRejoin"], []), actions=actions)) == {"ReplicasRejoin": VIOLATED}


# Random protocols beside sets, and beside trying everything


def outcome_of(protocol: Protocol) -> InvariantOutcome:
    (found,) = check_protocol(protocol, Options(cache=False)).invariants
    return found


def meeting(states: list[State], condition: Expr) -> set[State]:
    return {state for state in states if evaluate(condition, state)}


def compare_ways(seed: int) -> None:
    """What can always be reached: the nearest state without a way there, and what is left to it."""
    protocol = with_liveness(random_graph(seed), Course.ALWAYS_REACHABLE, seed)
    graph, (liveness,) = reached(protocol), protocol.progress
    goal = meeting(graph.states, liveness.expr)
    lost = [state for state in graph.states if not graph.ahead([state]) & goal]
    outcome = outcome_of(protocol)
    assert outcome.steps == graph.depth_of(lost)
    if outcome.trace is not None:
        assert outcome.trace.states[-1] in lost
        assert outcome.trap == len(graph.ahead([outcome.trace.states[-1]]))


@pytest.mark.slow
def test_ways_that_wind_are_followed_backwards(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reaching, "PASSES", 1)
    for seed in range(20):
        compare_ways(seed)


def breaks(graph: Graph, liveness: LivenessProperty) -> bool:
    """Whether some fair run violates a property, by trying every set of states in which one could stay."""
    goal = meeting(graph.states, liveness.expr)
    without = [state for state in graph.states if state not in goal]
    if liveness.course is Course.EVENTUALLY_ALWAYS:
        return any(not some <= goal for some in fair_sets(graph, graph.states, liveness.undisturbed))
    if liveness.premise is not None:
        owed = graph.ahead(meeting(without, liveness.premise.expr), without)
        without = [state for state in without if state in owed]
    return any(True for _ in fair_sets(graph, without, liveness.undisturbed))


def compare_runs(seed: int) -> None:
    course = list(Course)[1 + seed % 3]
    protocol = with_liveness(random_graph(seed), course, seed)
    expected = breaks(reached(protocol), protocol.progress[0])
    assert outcome_of(protocol).verdict is (VIOLATED if expected else HOLDS), f"seed {seed}, {course}"


every_comparison = pytest.mark.parametrize("compare", [compare_ways, compare_runs])


@pytest.mark.slow("0-compare_ways", "0-compare_runs", "40-compare_runs")
@every_comparison
@pytest.mark.parametrize("first", range(0, 60, 20))
def test_random_protocols(compare: Callable[[int], None], first: int) -> None:
    for seed in range(first, first + 20):
        compare(seed)


@pytest.mark.slow
@every_comparison
@pytest.mark.parametrize("first", range(0, 1_000, 100))
def test_a_thousand_random_protocols(compare: Callable[[int], None], first: int) -> None:
    for seed in range(first, first + 100):
        compare(seed)
