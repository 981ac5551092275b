"""Faults of the Kafka model that small bounds or exemptions can hide."""

from __future__ import annotations

from pathlib import Path

import pytest
from shipped import KAFKA_SPECS, choose_covering_specs

import tidegauge
from tidegauge.checker.spec import load_spec
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.study.optional.clients import reads
from tidegauge.model.study.staging import build

pytestmark = pytest.mark.usefixtures("elsewhere")

SMALL = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 3}
READ_INVARIANTS = ["NoVisibleRollback", "OnlyCommittedIsRead"]


def test_a_diverging_fetch_response_carries_no_record():
    bounds = {"records": 2, "epochs": 3}
    found = tidegauge.check("kraft/late-answers-truncate-broken", bounds=bounds, invariants=["AnswersAreWhole"])
    assert found.properties == {"AnswersAreWhole": tidegauge.Verdict.HOLDS}


@pytest.mark.outside_ci(
    "lifecycle/all-defaults",
    "losses/all-fixed-with-stops",
    "losses/cancelled-reassignment",
    "losses/dropped-directory",
    "losses/late-offset",
    "losses/raised-min-isr",
    "losses/segment-hole",
    "losses/undone-truncation",
    "losses/unflushed-restart",
    "strong/policy-kip-101",
    "strong/release-loses",
)
@pytest.mark.slow
@pytest.mark.parametrize("name", choose_covering_specs(KAFKA_SPECS))
def test_a_spec_stays_well_formed_with_two_records(name):
    """A value outside its domain raises; these invariants hold whichever rule is broken."""
    structural = ("LeaderInIsr", "AnswersAreWhole", "FlushedIsInLog", "LeaderHasTruncated", "LastEpochIsInForce")
    spec = load_spec(name)
    known = [each for each in structural if each in spec.vocabulary().invariants]
    # Two records are the minimum, since a spec's initial state may already have more.
    bounds = {bound: max(2, getattr(spec.bounds, bound)) for bound in ("records", "log_size")}
    found = tidegauge.check(spec, bounds=bounds, invariants=known, max_states=500_000)
    assert tidegauge.Verdict.VIOLATED not in found.properties.values()


@pytest.mark.slow
def test_consumers_can_read_from_a_follower_that_has_not_truncated_yet():
    Path("rule.py").write_text("def log_end(state, replica):\n    return state.replicas[replica].log.length\n")
    features = {"checkpoint": "rule.py:log_end"}
    found = tidegauge.check("kraft/kip-966", bounds=SMALL, features=features, invariants=["OnlyCommittedIsRead"])
    replicas = found.traces["OnlyCommittedIsRead"].states[-1]["replicas"].values()
    assert any(own["truncating"] and own["high_watermark"] for own in replicas)


@pytest.mark.slow("brokers/unclean-election")
@pytest.mark.parametrize("name", ["brokers/unclean-election", "brokers/kafka-6361-broken", "kraft/unclean-leader"])
def test_skipping_records_that_were_checked_before_changes_no_result(name, monkeypatch):
    def lengths():
        source = load_spec(name).protocol_source
        protocol = build._assemble_and_stage(source.variant, source.size, None).selecting(READ_INVARIANTS, [])
        return protocol.content_hash, {key: len(trace) for key, trace in tidegauge.check(protocol).traces.items()}

    skipping = lengths()
    monkeypatch.setattr(reads, "has_truncated", reads.serves_reads)
    complete = lengths()
    assert skipping[0] != complete[0]
    assert skipping[1] == complete[1] != {}


def test_kraft_diagrams_show_the_metadata_log():
    trace = tidegauge.load_trace("kraft-late-deletion-broken-NoAcknowledgedLoss")
    diagram = trace.to("mermaid")
    assert "LeaderAndIsr" not in diagram + trace.to("html")
    records = [line for line in diagram.splitlines() if "metadata log" in line]
    assert any("ISR" in line for line in records)
    assert not any("ISR {}" in line for line in records)


def test_cache_cleaning_applies_to_late_responses():
    late = NAMED_VARIANTS["kraft/kip-966"].changed({"fetch_answers": "may-be-late"})
    broken = late.changed({"cache_cleaning": "with-records"})
    assert kafka(late, Bounds(**SMALL)).content_hash != kafka(broken, Bounds(**SMALL)).content_hash


def test_min_insync_applies_without_producers():
    source = load_spec("kraft/kip-966").protocol_source.with_settings({"acks": "unobserved"})
    assert source.with_bounds({}, "").used_bounds()["min_insync"] == 2
