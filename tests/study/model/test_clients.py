"""The consumer and the idempotent producer. `gate` checks the lengths that their specs expect."""

import re
from itertools import pairwise
from pathlib import Path

import pytest

import tidegauge
from tidegauge.checker.explain.frames import timeline_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import NAMED_VARIANTS
from tidegauge.model.language.evaluate import step_text, successors
from tidegauge.model.language.show import drawn_as_declared, drawn_step, snapshot

pytestmark = pytest.mark.usefixtures("elsewhere")

OUT_OF_RANGE = "consumer_commits_offset fence_leader_and_elect consumer_restarts consumer_out_of_range"
#: The steps of each report's cause, in order.
CAUSES = {
    "unvalidated-assignment": OUT_OF_RANGE,
    "kafka-19902": OUT_OF_RANGE,
    "current-epoch-response": "consumer_fetches fence_leader_and_elect consumer_validates_position",
    "missed-truncation": "write become_leader write become_leader consumer_validates_position",
    "kafka-9840": "become_leader consumer_fetches consumer_refreshes consumer_validates_position",
    "kafka-9212": "remove_replica become_leader",
    "kafka-14034": "write produce_is_rejected producer_bumps_epoch write",
    "kafka-15591": "write advance_high_watermark",
    "kafka-7190": "write delete_records write",
    "kafka-6003": "delete_records restart_log",
}


def counterexample(bug):
    spec = load_spec(f"lifecycle/{bug}-broken")
    violated = next(name for name, wanted in spec.expect.items() if wanted.steps)
    return tidegauge.load_trace(f"lifecycle-{bug}-broken-{violated}")


def states(bug):
    trace = counterexample(bug).stored.trace
    return [snapshot(trace.protocol, state) for state in trace.states]


@pytest.mark.parametrize("bug", CAUSES)
def test_a_counterexample_follows_the_reported_cause(bug):
    trace = counterexample(bug)
    actions = iter(step.action for step in trace.steps)
    assert all(name in actions for name in CAUSES[bug].split())
    assert "raised" not in str(trace) + trace.to("mermaid")


@pytest.mark.parametrize("bug", CAUSES)
def test_one_feature_fixes_the_bug_at_the_same_bounds(bug):
    broken = load_spec(f"lifecycle/{bug}-broken")
    for feature in broken.own_features:
        found = tidegauge.check(broken, features={feature: load_spec(broken.built_on).all_features()[feature]})
        assert found._result.outcome.explored.complete
        assert not found.traces.keys() & broken.expect.keys()


def test_one_unclean_election_is_enough_for_a_missed_truncation():
    run = [state.quorum for state in states("missed-truncation")]
    elections = [new.leader in old.isr for old, new in pairwise(run) if old.leader != new.leader]
    assert elections == [True, False]


def test_the_consumer_has_a_lane_and_arrows():
    frame = timeline_of(counterexample("missed-truncation").stored.trace, "").frames[-1]
    lanes = [each.lane for each in frame.lanes]
    cells = {lane.name: [cell.text for cell in lane.cells or ()] for lane in lanes}
    assert (cells["consumer"], cells["A"]) == (["m1"], ["m0"])
    assert [lanes[arrow.sender].name for arrow in frame.arrows] == ["consumer", "A"]


def test_lanes_show_a_duplicate_message():
    trace = counterexample("kafka-14034").stored.trace
    lanes = {lane.name: lane for lane in drawn_as_declared(trace.protocol, trace.states[-1])}
    assert lanes["A"].badges[-1].text == "p0 p0"
    assert [fact.name for fact in lanes["producer"].facts] == ["p0", "p1"]


@pytest.mark.parametrize(("policy", "offset"), [("earliest", 1), ("latest", 2), ("none", None)])
def test_the_reset_policy_decides_where_an_overtaken_consumer_resumes(policy, offset):
    spec = load_spec("lifecycle/consumer-retention").changed(
        features={"consumer_reset": policy}, bounds={"log_size": 2}
    )
    commit = ["write(A)", "write(A)", *["fetch_record_if_matching(B, A)"] * 2, "fetch_nothing_if_matching(B, A)"]
    commit += ["advance_high_watermark(A)"] * 2
    redirect = ["consumer_is_redirected(A, B)", "delete_records(A, 1)", "consumer_returns_to_leader()"]
    consumer = after(spec, *commit, *redirect, "consumer_out_of_range(A)", *["consumer_resets(A)"] * bool(offset))
    assert (consumer.phase, consumer.position.offset) == (("fetching", offset) if offset else ("failed", 0))


def after(spec, *calls):
    """The consumer after these steps, each of which must be enabled and drawable."""
    staged = spec.protocol()
    steps = {re.sub(r"\w+=|\(\)", "", step_text(staged, step)): step for step in staged.steps}
    state = staged.initial[0]
    for call in calls:
        step = steps[call.removesuffix("()")]
        before, state = state, dict(successors(staged, state))[step]
        assert "raised" not in f"{drawn_step(staged, step, before, state)}{drawn_as_declared(staged, state)}"
    return snapshot(staged, state).consumer


@pytest.mark.slow
@pytest.mark.parametrize(
    ("spec", "feature", "rule", "violated"),
    [
        (
            "consumer-truncation",
            "consumer_validates",
            "(consumer, is_assigned): return is_assigned",
            "NoUndetectedTruncation",
        ),
        ("consumer-truncation", "consumer_commits", "(position): return -1", "NoFetchBeyondLogEnd"),
        ("consumer", "consumer_accepts", "(position, response): return False", "ConsumerNeverRewinds"),
        ("retries", "first_sequence", "(sequence, log_end): return sequence <= 1", "NoReorderedMessage"),
    ],
)
def test_a_wrong_custom_rule_is_caught(spec, feature, rule, violated):
    Path("rule.py").write_text(f"def ours{rule}\n")
    assert violated in tidegauge.check(f"lifecycle/{spec}", features={feature: "rule.py:ours"}).traces


def test_one_request_in_flight_avoids_both_bugs_of_kafka_4_3():
    features = {"max_in_flight": "1", "first_sequence": "any", "epoch_bump": "at-once"}
    assert tidegauge.check("lifecycle/retries", features=features).holds


@pytest.mark.parametrize(
    "features",
    [
        {"consumer": "from-leader", "compaction": "one-key"},
        {"consumer_reset": "latest"},
        {"retries": "idempotent", "compaction": "one-key"},
        {"retries": "idempotent", "acks": "1"},
        {"producer_state": "from-log-start", "retries": "idempotent"},
    ],
)
def test_combinations_that_are_not_modelled_are_refused(features):
    with pytest.raises(UsageError) as raised:
        NAMED_VARIANTS["kraft/kip-966"].changed(features)
    assert raised.value.key == next(iter(features))


@pytest.mark.outside_ci("consumer-features0", "consumer-retention-features2")
@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "features"),
    [
        ("consumer", {}),
        ("retries", {}),
        ("consumer-retention", {"consumer": "from-leader", "consumer_commits": "never"}),
    ],
)
def test_a_fixed_client_holds_with_three_replicas_and_a_crash(name, features):
    bounds = {"replicas": 3, "log_size": 2, "min_insync": 2}
    found = tidegauge.check(f"lifecycle/{name}", bounds=bounds, features=features, memory_limit=4 * 2**30)
    assert found.holds
    assert not any(each.unexercised for each in found._result.outcome.invariants)
