"""An invariant that holds without having been put to the test says so."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from unjudged import check, check_protocol

from tidegauge import check as check_from_python
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError
from tidegauge.model.language import invariant, situation

pytestmark = pytest.mark.usefixtures("elsewhere")

LOSS, DIVERGENCE = "NoAcknowledgedLoss", "NoDivergenceBelowHighWatermark"
COUNTER = """
from tidegauge.model.language import Range, action, invariant, protocol, require, situation

def build(top=2):
    @action
    def count(state):
        require(state.n < top)
        state.n = state.n + 1

    @situation(bound="top")
    def near(state):
        return state.n == {near}

    @invariant(exercised_by=near)
    def small(state):
        return state.n < 5

    return protocol("counter", variables=dict(n=Range(0, 9)), actions=[count], invariants=[small])
"""


def counter(near=4):
    Path("counter.py").write_text(COUNTER.format(near=near))
    lines = ['title = "t"', 'protocol = "counter.py:build"', 'invariants = ["Small"]', 'expect.Small = "holds"']
    Path("counter.toml").write_text("\n".join(lines))
    return "counter.toml"


@pytest.mark.parametrize(
    ("records", "epochs", "missing"),
    [(1, 2, {DIVERGENCE: "records"}), (2, 1, {LOSS: "epochs", DIVERGENCE: "epochs"}), (2, 2, {})],
)
def test_kafka_names_the_bound_to_raise(records, epochs, missing):
    bounds = {"records": records, "epochs": epochs, "log_size": 1}
    spec = load_spec("brokers/kip-320-two-replicas").changed(bounds, invariants=[LOSS, DIVERGENCE])
    assert check_from_python(spec).not_exercised == missing
    broken = check(spec.changed(features={"truncation": "none"})).invariants[1]
    assert (broken.steps is None) == (DIVERGENCE in missing), "exercised exactly where a broken policy is caught"


@pytest.mark.parametrize(
    ("options", "code", "exercised"),
    [((), 1, False), (("--set", "top=4"), 0, True), (("--set", "top=5"), 1, None), (("--depth", "2"), 3, None)],
)
def test_only_holds_is_qualified(options, code, exercised):
    ended = tidegauge("check", counter(), *options, "--json", "result.json")
    document = json.loads(Path("result.json").read_text())
    schema("result").validate(document)
    assert (ended.code, document["invariants"]["Small"].get("exercised")) == (code, exercised)
    assert document["witnesses"] == {}
    assert ("holds, not exercised at these bounds (raise top)" in ended.unwrapped) == (exercised is False)


@pytest.mark.slow
def test_the_gate_fails_on_a_cached_result_and_notices_a_changed_situation():
    assert tidegauge("gate", counter()).code == 1
    ended = tidegauge("gate", "counter.toml", "--json", "-", "--sarif", "s.json", "--junit", "j.xml")
    schema("result").validate(json.loads(ended.out))
    (judged,) = json.loads(ended.out)["specs"]
    assert (ended.code, judged["cached"], judged["findings"][0]["kind"]) == (1, True, "not exercised")
    assert tidegauge("gate", counter(near=2)).code == 0


@pytest.mark.parametrize("tracked", [True, False])
def test_a_checkpoint_resumes_with_or_without_situations(tracked):
    protocol = load_spec(counter(near=1)).protocol()
    plain = replace(protocol, invariants=(replace(protocol.invariants[0], situations=()),))
    assert plain.content_hash == protocol.content_hash
    check_protocol(protocol if tracked else plain, Options(checkpoint=Path("kept"), depth=2))
    resumed = check_protocol(protocol, Options(resume=Path("kept")))
    assert resumed.explored.complete
    assert resumed.invariants[0].unexercised is None
    assert (resumed.invariants[0].exercise is not None) == tracked


def test_wrong_declarations_are_refused():
    with pytest.raises(ModelError):
        invariant(exercised_by="Near")
    with pytest.raises(ModelError):
        situation(lambda state: state.n == 1)
