"""Retention, batches, compaction and tiered storage. `gate` checks the lengths that their specs expect."""

import pytest

import tidegauge
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import NAMED_VARIANTS
from tidegauge.model.language.show import drawn_as_declared

pytestmark = pytest.mark.usefixtures("elsewhere")

#: The steps of each report's cause, in order.
CAUSES = {
    "kafka-5634": "delete_records advance_high_watermark",
    "kafka-7104": "advance_high_watermark advance_high_watermark fetch_during_deletion",
    "kafka-9491": "delete_records restart_log",
    "kafka-6975": "write_batch delete_records restart_log",
    "kafka-3919": "lose_power write_batch append_overlapping_batch",
    "kafka-13194": "advance_high_watermark clean fetch_diverging",
    "missed-tombstone": "fetch_record_if_matching clean clean fetch_compacted",
    "kafka-4529": "fetch_record_if_matching clean fetch_compacted",
    "kafka-17076": "write_keyed clean clean",
    "kafka-15241": "copy_segment delete_local",
    "kafka-15351": "copy_segment delete_local lose_power register_uncleanly become_leader",
    "kafka-15351-new-leader": "copy_segment delete_segment become_leader",
    "kafka-15352": "copy_segment expire_segment",
    "kafka-16511": "become_leader copy_segment",
}


def counterexample(bug):
    spec = load_spec(f"lifecycle/{bug}-broken")
    return tidegauge.load_trace(f"lifecycle-{bug}-broken-{spec.invariants[0]}")


@pytest.mark.parametrize("bug", CAUSES)
def test_a_counterexample_follows_the_reported_cause(bug):
    trace = counterexample(bug)
    actions = iter(step.action for step in trace.steps)
    assert all(name in actions for name in CAUSES[bug].split())
    assert "raised" not in str(trace) + trace.to("mermaid")


@pytest.mark.slow("kafka-15241", "kafka-16511")
@pytest.mark.parametrize("bug", CAUSES)
def test_one_feature_fixes_the_bug_at_the_same_bounds(bug):
    broken = load_spec(f"lifecycle/{bug}-broken")
    (feature,) = broken.own_features
    fixed = tidegauge.check(broken, features={feature: load_spec(broken.built_on).all_features()[feature]})
    assert {*fixed.properties.values()} == {tidegauge.Verdict.HOLDS}


@pytest.mark.parametrize(
    ("bug", "drawn"),
    [
        ("kafka-6975", {"log start", "(del", "m1)"}),
        ("kafka-4529", {"gap", "empty"}),
        ("kafka-15241", {"tier", "copied in epoch 0"}),
    ],
)
def test_lanes_show_what_is_deleted_or_remote(bug, drawn):
    trace = counterexample(bug).stored.trace
    lanes = drawn_as_declared(trace.protocol, trace.states[-1])
    names = {each.name for lane in lanes for each in (*lane.marks, *lane.facts)}
    assert drawn <= names | {cell.text for lane in lanes for cell in lane.cells or ()}


@pytest.mark.slow("retention", "compaction")
@pytest.mark.parametrize("name", ["retention", "batches", "compaction", "tiered-storage"])
def test_deletion_excuses_no_loss_or_divergence_that_bad_truncation_causes(name):
    def lengths(spec):
        bounds = {"replicas": 2, "log_size": 1, "records": 2, "epochs": 3, "crashes": 0, "losses": 0, "min_insync": 1}
        main = ["NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark"]
        found = tidegauge.check(spec, bounds=bounds, features={"truncation": "none"}, invariants=main, depth=12)
        return [len(found.traces[each]) for each in main]

    assert lengths(f"lifecycle/{name}") == lengths("kraft/kip-966")


@pytest.mark.parametrize(
    "features",
    [
        {"tiering": "remote", "retention": "delete", "fetch_answers": "may-be-late"},
        {"compaction": "one-key", "fetch_answers": "may-be-late"},
        {"response_log_start": "afterwards", "retention": "delete", "fetch_answers": "may-be-late"},
        {"overlapping_batch": "appended", "batches": "up-to-two", "fetch_answers": "may-be-late"},
        {"retention": "delete", "acks": "unobserved"},
        {"compaction": "one-key", "batches": "up-to-two"},
        {"tiering": "remote", "retention": "delete", "compaction": "one-key"},
        {"tiering": "remote"},
    ],
)
def test_combinations_that_are_not_modelled_are_refused(features):
    with pytest.raises(UsageError) as raised:
        NAMED_VARIANTS["kraft/kip-966"].changed(features)
    assert raised.value.key == next(iter(features))


@pytest.mark.slow
def test_compaction_holds_together_with_retention():
    assert tidegauge.check("lifecycle/compaction", features={"retention": "delete"}).holds


@pytest.mark.outside_ci("compaction", "tiered-storage")
@pytest.mark.slow
@pytest.mark.parametrize("name", ["retention", "batches", "compaction", "tiered-storage"])
def test_a_fixed_mechanism_holds_with_three_replicas_and_a_crash(name):
    bounds = {"replicas": 3, "crashes": 1, "losses": 1, "min_insync": 2}
    found = tidegauge.check(f"lifecycle/{name}", bounds=bounds, memory_limit=4 * 2**30)
    assert found.holds
    assert not any(each.unexercised for each in found._result.outcome.invariants)
