"""The consumer's validation on Kafka's SubscriptionState. `test_conform_kafka` runs the whole comparison."""

from functools import cache

import pytest
from kafka_sources import jars

import tidegauge
from tidegauge.checker.base.text import text_of
from tidegauge.checker.study.operations.conform import validation
from tidegauge.checker.study.operations.conform.jars import DEFAULT
from tidegauge.checker.study.operations.conform.java import running
from tidegauge.checker.study.operations.conform.report import difference_lines
from tidegauge.checker.study.operations.conform.rings import ask_again
from tidegauge.model.language.show import snapshot
from tidegauge.model.study.optional.clients import consumers

pytestmark = pytest.mark.kafka


@pytest.fixture(scope="module")
def ask():
    with running(validation.PROGRAM, jars()) as kafka:
        yield kafka


@pytest.mark.slow
def test_a_rule_that_kafka_lacks_is_a_difference(ask, monkeypatch):
    with monkeypatch.context() as patched:
        patched.setattr(consumers, "with_both_epochs", consumers.with_position_epoch)
        patched.setattr(validation, "_build_protocol", cache(validation._build_protocol.__wrapped__))
        found = validation.compare(ask).differences
    assert {each.question["leader_epoch"] for each in found} == {-1}
    assert "validating" in text_of(difference_lines(DEFAULT, found, 80))
    assert ask_again(DEFAULT, found) == ()


@pytest.mark.slow
def test_kafkas_classes_miss_the_truncation_of_the_counterexample(ask):
    trace = tidegauge.load_trace("lifecycle-missed-truncation-broken-NoUndetectedTruncation").stored.trace
    state = snapshot(trace.protocol, trace.states[-2])
    position, leader = state.consumer.position, state.replicas[state.consumer.leader]
    assert position.read["0"].id != leader.log[0].id
    entries = [(int(epoch), start) for epoch, start in leader.epoch_cache.items() if start is not None]
    with running("Rules", jars()) as broker:
        (end,) = broker(
            [{"cache": entries, "ask": "end_offset_for", "epoch": position.epoch, "offset": len(leader.log)}]
        )
    assert end == [0, 1]
    kept = {"offset": position.offset, "epoch": position.epoch}
    response = {"event": "response", "leader_epoch": leader.leader_epoch, "end_epoch": end[0], "end_offset": end[1]}
    answers = ask([{**kept, **response, "reset": policy} for policy in ("earliest", "latest", "none")])
    assert answers == [{"phase": "fetching", **kept}] * 3
