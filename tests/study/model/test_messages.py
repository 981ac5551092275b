"""Kafka's ISR messages and operations: each loss needs its bug, and the steps follow Kafka's rules."""

import pytest
from unjudged import check

import tidegauge
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import step_text, successors
from tidegauge.model.language.show import snapshot
from tidegauge.model.study.releases import CURRENT

pytestmark = pytest.mark.usefixtures("elsewhere")

BUGS = [pytest.param(bug, id=bug.name) for bug in CURRENT.bugs if bug.spec.startswith("losses/") and bug.fix]
SEPARATE = {"isr_messages": "separate", "positions": "reset"}
EVERYTHING = {
    **SEPARATE,
    "restart": "as-stopped",
    "shutdown": "controlled",
    "clean_stops": "any",
    "fetch_requests": "may-be-late",
}


def model(replicas=3, **features):
    return kafka(NAMED_VARIANTS["kraft/kafka-4"].changed(EVERYTHING | features), Bounds(replicas, 1, 1, 3, 1, 2, 1))


def run(made, steps, start=None):
    """The state after the steps, or None if one is not enabled. A leads at first."""
    state = start or next(each for each in made.initial if snapshot(made, each).quorum.leader == "A")
    for wanted in steps:
        state = next((after for step, after in successors(made, state) if step_text(made, step) == wanted), None)
        if state is None:
            return None
    return snapshot(made, state)


SHRINK = ["propose_shrink(leader=A, follower=C)", "controller_alters_isr(leader=A)"]
COMMIT_WITH_B = [
    "write(leader=A)",
    "fetch_record_if_matching(follower=B, leader=A)",
    "fetch_nothing_if_matching(follower=B, leader=A)",
]


def test_a_leader_reads_each_isr_in_turn_even_once_deposed():
    steps = ["fence(replica=C)", "fence(replica=B)", "fence_leader(replica=A)"]
    seen = [run(model(), steps + ["leader_replays_partition(leader=A)"] * count) for count in range(4)]
    assert [each and each.replicas["A"].isr for each in seen] == [["A", "B", "C"], ["A", "B"], ["A"], None]


@pytest.mark.parametrize("first", ["leader_learns_isr", "leader_replays_partition"])
def test_response_and_record_arrive_in_either_order(first):
    leader = run(model(), [*SHRINK, f"{first}(leader=A)"]).replicas["A"]
    assert (leader.isr, leader.proposal.isr) == (["A", "B"], [])


def test_followers_that_leave_together_are_all_eligible():
    steps = ["propose_shrink_of_several(leader=A, followers={B, C})", "controller_alters_isr(leader=A)"]
    assert run(model(), steps).quorum.eligible == ["B", "C"]


def test_only_a_change_of_the_partition_invalidates_a_request():
    asked = [*SHRINK, "leader_learns_isr(leader=A)", "propose_shrink(leader=A, follower=B)"]
    between = ["fence(replica=C)", "change_partition_otherwise()", "elect_preferred(replica=B)"]
    accepted = [run(model(), [*asked, each, "controller_alters_isr(leader=A)"]) is not None for each in between]
    assert all(run(model(), [*asked, each]) for each in between)
    assert accepted == [True, False, False]


def test_a_request_outlives_its_leader():
    steps = [SHRINK[0], "retry_alter_partition(leader=A)", "lose_power(replica=A, kept=0)"]
    assert run(model(), [*steps, "controller_accepts_late_copy(changed={C})"]).quorum.isr == ["A", "B"]


def test_an_offset_from_before_a_restart_counts_but_cannot_join_the_isr():
    restart = ["lose_power(replica=B, kept=0)", "fence(replica=B)", "register_uncleanly(replica=B)"]
    steps = [*COMMIT_WITH_B, *restart, "unfence(replica=B)"]
    assert run(model(), steps).replicas["A"].positions["B"] == 1
    steps.append("leader_replays_partition(leader=A)")
    assert run(model(), steps) is not None
    assert run(model(), [*steps, "propose_expansion(leader=A, follower=B)"]) is None


def test_a_delayed_fetch_counts_after_its_follower_has_moved_on():
    moves_on = ["elect_preferred(replica=C)", "follow(follower=B, leader=C, epoch=1)"]
    steps = [*COMMIT_WITH_B[:2], "delay_fetch(follower=B)", *moves_on]
    assert run(model(), steps).replicas["A"].positions["B"] == 0
    assert run(model(), [*steps, "late_fetch_arrives(follower=B, leader=A)"]).replicas["A"].positions["B"] == 1


def test_a_delayed_fetch_from_before_a_restart_counts_until_the_leader_knows_the_new_broker_epoch():
    steps = [*COMMIT_WITH_B[:2], "delay_fetch(follower=B)", "lose_power(replica=B, kept=0)", "fence(replica=B)"]
    steps += ["register_uncleanly(replica=B)", "unfence(replica=B)"]
    arrives = "late_fetch_arrives(follower=B, leader=A)"
    assert run(model(), [*steps, arrives]).replicas["A"].positions["B"] == 1
    steps += ["leader_replays_partition(leader=A)", "follow(follower=B, leader=A, epoch=0)"]
    steps += ["fetch_unanswered(follower=B, leader=A)", "propose_expansion(leader=A, follower=B)"]
    steps += ["controller_alters_isr(leader=A)", "leader_learns_isr(leader=A)"]
    assert run(model(), steps).replicas["A"].isr == ["A", "B", "C"]
    assert run(model(), [*steps, arrives]) is None


@pytest.mark.parametrize("rule", ["served", "out-of-range"])
def test_a_fetch_from_the_log_start_that_names_an_epoch_restarts_the_log_with_the_fix(rule):
    made = model(2, retention="delete", fetch_at_log_start=rule)
    steps = [*COMMIT_WITH_B, "advance_high_watermark(leader=A)", "delay_fetch(follower=B)"]
    steps.append("delete_records(replica=A, offset=1)")
    served = [COMMIT_WITH_B[-1], "late_fetch_arrives(follower=B, leader=A)"]
    assert [run(made, [*steps, each]) is not None for each in served] == [rule == "served"] * 2
    restarted = run(made, [*steps, "restart_log(follower=B, leader=A)", COMMIT_WITH_B[-1]])
    assert (restarted and restarted.replicas["B"].log_start) == (None if rule == "served" else 1)


def test_a_delayed_fetch_below_the_log_start_is_out_of_range():
    made = model(2, retention="delete", fetch_at_log_start="served")
    steps = ["delay_fetch(follower=B)", *COMMIT_WITH_B, "advance_high_watermark(leader=A)"]
    arrives = "late_fetch_arrives(follower=B, leader=A)"
    assert run(made, [*steps, arrives]).replicas["A"].positions["B"] == 0
    assert run(made, [*steps, "delete_records(replica=A, offset=1)", arrives]) is None


def test_as_released_that_fetch_counts_again_while_its_follower_is_fenced():
    steps = [*COMMIT_WITH_B[:2], "delay_fetch(follower=B)", "lose_power(replica=B, kept=0)", "fence(replica=B)"]
    steps += ["register_uncleanly(replica=B)", "unfence(replica=B)", "leader_replays_partition(leader=A)"]
    steps += ["follow(follower=B, leader=A, epoch=0)", "fetch_unanswered(follower=B, leader=A)"]
    steps += ["propose_expansion(leader=A, follower=B)"]
    released, arrives = model(stale_broker_epoch="accepted-if-fenced"), "late_fetch_arrives(follower=B, leader=A)"
    assert run(released, [*steps, "fence(replica=B)", arrives]).replicas["A"].positions["B"] == 1
    assert run(released, [*steps, arrives]) is None
    assert run(model(), [*steps, "fence(replica=B)", arrives]) is None


def test_the_whole_cluster_stops_cleanly():
    steps = ["begin_shutdown(replica=B)", "begin_shutdown(replica=C)", "begin_shutdown_of_last_leader(replica=A)"]
    stopped = run(model(), steps + [f"stop(replica={each})" for each in "ABC"])
    assert [each.clean for each in stopped.replicas.values()] == [True] * 3
    assert (stopped.quorum.eligible, stopped.quorum.last_leader) == (["A", "C"], "A")


@pytest.mark.slow
@pytest.mark.parametrize("bug", BUGS)
def test_the_counterexample_of_a_loss_is_no_loss_with_its_fix(bug):
    trace = load(trace_path(f"{bug.spec}-NoAcknowledgedLoss")).trace
    steps = [step_text(trace.protocol, step) for step in trace.steps]
    leader = snapshot(trace.protocol, trace.states[0]).quorum.leader

    def is_lost(made):
        end = run(made, steps, next(each for each in made.initial if snapshot(made, each).quorum.leader == leader))
        return end is not None and end.acknowledged["m0"] is not None and not end.replicas[end.quorum.leader].log

    spec = load_spec(bug.spec)
    assert (is_lost(spec.protocol()), is_lost(spec.changed(features=dict(bug.fix)).protocol())) == (True, False)


@pytest.mark.slow
@pytest.mark.parametrize("bug", BUGS)
def test_nothing_is_lost_with_the_fix(bug):
    spec = load_spec(bug.spec).changed(features=dict(bug.fix))
    assert check(spec, Options(method="auto")).invariants[0].verdict is Verdict.HOLDS


@pytest.mark.slow
def test_the_fixes_are_proved_and_a_complete_search_agrees():
    spec = load_spec("losses/all-fixed-with-stops")
    assert tidegauge.certify("losses/all-fixed-with-stops").proved
    small = spec.changed(bounds={"log_size": 1, "records": 1, "epochs": 2})
    prompt = {"fetch_requests": "arrive", "fetch_answers": "may-be-lost"}  # three replicas are too many otherwise
    for each in (small.changed({"replicas": 2}), small.changed({"crashes": 0, "losses": 0}, prompt)):
        searched = check(each, Options(method="search", memory_limit=8 << 30))
        assert searched.explored.complete
        assert [each.verdict for each in searched.invariants] == [Verdict.HOLDS] * 2


@pytest.mark.slow
def test_the_proved_rules_commit_and_delete_but_lose_a_record_after_a_second_unclean_stop():
    features = {"retention": "delete", "fetch_at_log_start": "out-of-range"}
    made = load_spec("losses/all-fixed-with-stops").changed({"crashes": 2, "losses": 2}, features).protocol()
    steps = ["write(leader=A)", "fence(replica=C)", "leader_replays_partition(leader=A)"]
    steps += ["send_fetch(follower=B, leader=A)", "receive_record(follower=B, leader=A)", "delay_fetch(follower=B)"]
    steps += ["late_fetch_arrives(follower=B, leader=A)", "advance_high_watermark(leader=A)"]
    assert run(made, [*steps, "delete_records(replica=A, offset=1)"]).deleted_records == ["m0"]
    steps += ["lose_power(replica=B, kept=0)", "fence(replica=B)", "register_uncleanly(replica=B)"]
    steps += ["lose_power(replica=A, kept=0)", "fence_leader(replica=A)", "register_uncleanly(replica=A)"]
    lost = run(made, [*steps, "unfence_and_elect(replica=A)", "become_leader(leader=A, epoch=2)"])
    assert (lost.acknowledged["m0"], lost.replicas["A"].log) == (0, [])
