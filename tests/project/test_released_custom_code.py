"""Custom code that calls into the shipped protocol stages to the content hash that it had in 2d996a79."""

import pickle

import pytest
from source_tree import ROOT

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.kafka.core.follower import truncate_log
from tidegauge.model.kafka.core.leader import advance_high_watermark
from tidegauge.model.kafka.core.state import domains
from tidegauge.model.kafka.protocol import assemble, variables
from tidegauge.model.language import Bool, Map, Range, Record, action, protocol

MECHANISMS = ROOT / "tests/data/releases/2d996a79/mechanisms"
FLUSHING = {"flush": "before-it-counts"}
CASES = {
    "flushing": ("kraft/kafka-4", FLUSHING, "b82313cab4"),
    "flushing_passed": ("kraft/kafka-4", FLUSHING, "e8d007fac1"),
    "min_insync": ("kraft/kafka-4", {}, "6038534e66"),
    "own_shutdown": ("kraft/kip-966", {}, "be96eb73df"),
    "own_idle": ("brokers/truncate-on-fetch", {}, "c1c408b7b9"),
    "zk_stop": ("kraft/kafka-4", {"restart": "as-stopped", "shutdown": "controlled"}, "bfaff8aea5"),
    "own_election": ("kraft/kafka-3", {"election_order": "assignment"}, "a8ae1a70c0"),
    "overwrite": ("kraft/kafka-4-messages", {}, "da2f17017e"),
    "identity": ("kraft/kafka-4", {}, "3bb26e64a8"),
    "appended": ("brokers/kip-320", {}, "f820c90ab1"),
    "nested_crash": ("kraft/kafka-4", {**FLUSHING, "page_cache": "survives"}, "bf5606ca1d"),
}
SMALL = Bounds(replicas=2, log_size=1, records=1, epochs=2, crashes=1)
WITH_LOSS = Bounds(replicas=2, log_size=1, records=1, epochs=2, crashes=1, min_insync=2, losses=1)


@pytest.mark.parametrize("name", CASES)
def test_a_mechanism_keeps_its_meaning(name):
    variant, features, expected = CASES[name]
    rules, keep = NAMED_VARIANTS[variant].changed(features), ["isr_messages", "fetch_requests"]
    assert kafka(rules, WITH_LOSS, mechanisms=[MECHANISMS / f"{name}.py"], keep=keep).content_hash[:10] == expected


def test_a_protocol_that_borrows_functions_may_nest_and_name_its_variables():
    @action
    def cut(state, r: "Replica"):  # noqa: F821  # a domain
        truncate_log(state.brokers[r], 0)

    @action
    def cut2(state, p: Range(0, 1), r: "Replica"):  # noqa: F821  # a domain
        truncate_log(state.partitions[p].replicas[r], 0)

    @action
    def cut3(state, r: "Replica"):  # noqa: F821  # a domain
        truncate_log(state.replicas[r], 0)

    usual = variables(NAMED_VARIANTS["brokers/kip-320"], SMALL)
    cases = {
        "af312e9d": (cut, {"brokers": usual["replicas"]}),
        "dc213192": (cut2, {"partitions": Map(Range(0, 1), Record(**usual))}),
        "44078039": (cut3, {**usual, "flushed": Bool()}),
    }
    for expected, (step, declared) in cases.items():
        assert protocol("p", variables=declared, actions=[step], domains=domains(SMALL)).content_hash[:8] == expected


def test_the_rules_of_a_model_work_in_another_protocol():
    model = assemble(NAMED_VARIANTS["brokers/kip-320"], SMALL)
    rules = {name: model.rule(name) for name in ("caught_up", "commitment", "min_insync", "producer")}
    made = protocol(
        "p", variables=model.state(), actions=[advance_high_watermark], domains=domains(SMALL), mechanisms=rules
    )
    assert made.content_hash[:8] == "c03af42e"


@pytest.mark.parametrize("call", ["elect(state, replica, epochs)", "write(state, replica, min_isr=1)"])
def test_a_wrong_call_is_reported_at_its_line(call, tmp_path):
    (file := tmp_path / "mine.py").write_text(
        "from tidegauge.model.kafka.core.leader import write\n"
        "from tidegauge.model.kafka.mechanisms.controller.kraft import elect\n"
        "from tidegauge.model.language import action\n"
        f"@action\ndef mine(state, replica: Replica, *, epochs):\n    {call}\n"
        "def install(model):\n    model.add(mine)\n"
    )
    with pytest.raises(ModelError) as error:
        kafka(NAMED_VARIANTS["kraft/kafka-4"], SMALL, mechanisms=[file])
    assert (error.value.where.file, error.value.where.line) == (str(file), 6)


@pytest.mark.filterwarnings("ignore:.* is deprecated:DeprecationWarning")
def test_the_shutdown_of_the_first_releases_is_that_under_zookeeper():
    from tidegauge.model.kafka import broker
    from tidegauge.model.kafka.mechanisms.failures import kraft_shutdown, shutdown

    assert broker.stop is shutdown.stop is not kraft_shutdown.stop


def test_released_functions_can_be_pickled():
    from tidegauge.model.kafka.core.leader import STARTS
    from tidegauge.model.kafka.mechanisms.failures.crashes import CHECKPOINTS

    assert pickle.loads(pickle.dumps(STARTS)) == STARTS
    as_released = b"ctidegauge.model.kafka.mechanisms.failures.crashes\n_last_checkpoint\n."
    assert pickle.loads(as_released) is CHECKPOINTS["periodic"]
