"""The plans for traces with separate messages and an operator's steps. No Java."""

from __future__ import annotations

from functools import cache
from types import SimpleNamespace

import pytest
from lab_traces import (
    CANCELLED,
    DROPPED_DIRECTORY,
    FORGOTTEN,
    MESSAGES,
    OVERTAKEN,
    RAISED_MIN_ISR,
    RE_ELECTION_BY_MESSAGES,
    STALE_OFFSETS,
    TRIMMED,
    loss,
    shipped,
    walk,
)

from tidegauge.checker.study.operations.lab.driver import Driver
from tidegauge.checker.study.operations.lab.plan import plan_for
from tidegauge.checker.study.operations.lab.predictions import view_of
from tidegauge.checker.study.operations.lab.schedule import rescheduled
from tidegauge.checker.study.operations.lab.settings import CONTROLLER
from tidegauge.model.errors import UsageError

stored = cache(shipped)


def planned(name, **controls):
    return plan_for(stored(name), "4.3", controls)


def calls(move):
    return [(each.func.__name__, *each.keywords.values()) for each in move.operations]


def only(plan, action):
    (move,) = (each for each in plan.moves if each.action == action)
    return move


def actions(plan):
    return [move.action for move in plan.moves]


@pytest.mark.parametrize("name", [FORGOTTEN, OVERTAKEN])
def test_a_reordered_trace_is_a_counterexample_that_needs_no_further_change(name):
    trace, note = rescheduled(stored(name).trace)
    assert trace.is_counterexample
    assert (trace.steps != stored(name).trace.steps, bool(note)) == (True, True)
    assert rescheduled(trace) == (trace, "")


def test_a_search_that_finds_no_order_keeps_the_trace_and_says_so(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.study.operations.lab.schedule._MOST_SCHEDULES", 1)
    plan = planned(OVERTAKEN)
    assert (actions(plan), len(plan._notes)) == ([step.action for step in stored(OVERTAKEN).trace.steps], 1)


def test_the_leader_reads_its_first_change_only_after_it_has_asked_for_the_second():
    plan = planned(FORGOTTEN)
    order = actions(plan)
    shrunk, asked = order.index("controller_alters_isr"), order.index("propose_expansion")
    assert calls(only(plan, "leader_replays_known_change"))[-1] == ("deliver_metadata", 1, shrunk + 1)
    between = plan.moves[shrunk : order.index("leader_replays_known_change")]
    assert not [call for move in between for call in calls(move) if "metadata" in call[0] and call[1] == 1]
    # Kafka would commit m0 on the response if C had reported it by then, and B could not join.
    assert plan.moves[asked].state["replicas"]["A"]["positions"] == {"A": None, "B": 0, "C": 0}
    assert plan.moves[order.index("propose_shrink")].state["replicas"]["A"]["positions"]["C"] == 0


def test_a_follower_is_unfenced_while_its_leader_asks_to_add_it():
    plan = planned(OVERTAKEN)
    order = actions(plan)
    fenced = [only(plan, each).state["quorum"]["fenced"] for each in ("propose_expansion", "controller_refuses_isr")]
    assert fenced == [[], ["C"]]
    assert order[order.index("advance_high_watermark") - 1].startswith("fetch_")  # a refusal does not advance it
    assert calls(only(plan, "retry_alter_partition")) == [("_interrupt_isr_request", 1, {3})]
    assert calls(only(plan, "controller_accepts_late_copy")) == [("_deliver_late_isr_request", {3})]
    control = planned(OVERTAKEN, **{"late-requests": "dropped"})
    assert calls(only(control, "controller_accepts_late_copy")) == []
    assert control.settings.topic == plan.settings.topic


@pytest.mark.slow
def test_the_leader_reads_a_lower_min_isr_and_not_the_higher_one():
    plan = planned(RAISED_MIN_ISR)
    assert [calls(move) for move in plan.moves if move.action == "set_min_insync"] == [
        [("_set_min_isr", 1), ("_send_metadata", 1)],
        [("_set_min_isr", 2)],
    ]
    control = planned(RAISED_MIN_ISR, metadata="on-time")
    assert {calls(move)[-1] for move in control.moves} == {("_deliver_all_metadata",)}


def test_only_the_broker_whose_directory_fails_has_two():
    plan = planned(DROPPED_DIRECTORY)
    first, second = (plan.settings.properties(node, 1, {1: 1, 2: 2, 100: 3}, _disks="xy") for node in (1, 2))
    assert ("log.dirs=broker-1\n" in first, "log.dirs=x,y\n" in second) == (True, True)
    control = planned(DROPPED_DIRECTORY, **{"failed-directory": "replaced"})
    dropped, replaced = (calls(only(each, "drop_directory")) for each in (plan, control))
    assert (dropped, replaced) == ([("_remove_failed_directory", 2, False)], [("_remove_failed_directory", 2, True)])


@pytest.mark.slow
def test_only_the_reassignment_that_is_cancelled_waits_for_a_spare_broker():
    plan = planned(CANCELLED)
    assigned = [calls(move)[0] for move in plan.moves if move.action == "assign_replica"]
    assert (assigned, plan.settings._spare) == ([("_begin_long_reassignment", 2), ("reassign", 2)], 4)
    assert view_of(only(plan, "cancel_reassignment").state).elr == ("B",)


@pytest.mark.slow
def test_the_re_election_loss_keeps_its_order_with_separate_messages():
    plan = plan_for(loss(STALE_OFFSETS, *RE_ELECTION_BY_MESSAGES, features=MESSAGES, epochs=4), "4.3", {})
    assert (len(plan.moves), plan._notes) == (len(RE_ELECTION_BY_MESSAGES), ())
    assert [calls(move) for move in plan.moves[1:5]] == [
        [("_serve_fetch", 2, 1, False)],
        [("_answer_fetch", 2, 1)],
        [("_delay_fetch", 2, 1)],
        [("_deliver_late_fetch", 2)],
    ]
    assert calls(only(plan, "begin_shutdown_and_elect")) == [("prefer", 1), ("_begin_shutdown", 3)]


def test_a_leader_reads_one_record_at_a_time():
    replay = "leader_replays_partition(leader=A)"
    moves = plan_for(walk(FORGOTTEN, "fence(replica=B)", "fence(replica=C)", replay, replay), "4.3", {}).moves
    assert [calls(move) for move in moves[2:]] == [[("deliver_metadata", 1, 1)], [("deliver_metadata", 1, 2)]]


def test_a_setting_cannot_overtake_a_record_of_the_partition():
    with pytest.raises(UsageError, match=r"Step 2, set_min_insync\(1\)"):
        plan_for(walk(RAISED_MIN_ISR, "fence(replica=B)", "set_min_insync(value=1)"), "4.3", {})


def test_a_control_that_the_trace_would_overwrite_is_refused():
    with pytest.raises(UsageError, match=r"min\.insync\.replicas=3"):
        planned(RAISED_MIN_ISR, **{"min.insync.replicas": "3"})


def test_a_plan_says_when_it_switches_controlled_shutdown_off():
    stop = "stop_unannounced(replica=B)"
    walks = (walk(STALE_OFFSETS, *steps, features=MESSAGES) for steps in ([stop], ["fence(replica=B)", stop]))
    plans = [plan_for(each, "4.3", {}) for each in walks]
    assert [(plan.settings._announces_stops, len(plan._notes)) for plan in plans] == [(False, 1), (True, 0)]


def test_a_restart_that_only_the_proposed_fix_causes_is_refused():
    steps = (
        "write(leader=A)",
        "fetch_record_if_matching(follower=B, leader=A)",
        "fetch_nothing_if_matching(follower=B, leader=A)",
        "advance_high_watermark(leader=A)",
        "delete_records(replica=A, offset=1)",
        "restart_log(follower=B, leader=A)",
    )
    with pytest.raises(UsageError, match="Step 6, restart_log"):
        plan_for(walk(TRIMMED, *steps, features={"fetch_at_log_start": "out-of-range"}), "4.3", {})


@pytest.fixture
def idle():
    """A driver in step 1, whose brokers send nothing."""
    nodes = SimpleNamespace(ports={CONTROLLER: 0, 1: 0, 2: 0})
    driver = Driver(None, nodes, SimpleNamespace(held=lambda *_: None))
    driver.marks, driver.poll = [0], lambda condition: condition()
    driver.partition = lambda: SimpleNamespace(leader=1, is_reassigned=False)
    driver._get_broker_view = lambda _: None
    return driver


@pytest.mark.parametrize(
    ("operation", "arguments"),
    [
        (Driver.fetch, (2, 1)),
        (Driver._delay_fetch, (2, 1)),
        (Driver._deliver_late_fetch, (2,)),
        (Driver.await_isr_request, (1,)),
        (Driver._refuse_isr_request, (1,)),
        (Driver._answer_isr_request, (1,)),
        (Driver._interrupt_isr_request, (1, frozenset({2}))),
        (Driver._deliver_late_isr_request, (frozenset({2}),)),
        (Driver._cancel_reassignment, ()),
    ],
)
def test_a_step_without_its_message_is_reported_and_claims_no_intervention(idle, operation, arguments):
    operation(idle, *arguments)
    assert ([note.startswith("Step 1 ") for note in idle._skipped], idle._interventions) == ([True], [])
