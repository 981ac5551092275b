"""Custom code that calls into the shipped protocol stages to the content hash that it had in 2d996a79."""

from dataclasses import asdict

import pytest
from source_tree import ROOT

from tidegauge.model.errors import ModelError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka, truncate_log
from tidegauge.model.kafka.state import domains
from tidegauge.model.language import Bool, Map, Range, Record, action, protocol
from tidegauge.model.study.protocol import variables

MECHANISMS = ROOT / "tests/data/releases/2d996a79/mechanisms"
FLUSHING = {"flush": "before-it-counts"}
CASES = {
    "flushing": ("kraft/kafka-4", FLUSHING, "b82313cab4"),
    "flushing_passed": ("kraft/kafka-4", FLUSHING, "e8d007fac1"),
    "min_insync": ("kraft/kafka-4", {}, "6038534e66"),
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


def test_another_protocol_may_truncate_a_log_however_it_nests_and_names_its_variables():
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
        assert (
            protocol("p", variables=declared, actions=[step], domains=domains(asdict(SMALL))).content_hash[:8]
            == expected
        )


@pytest.mark.parametrize("name", ["own_election", "own_idle", "own_shutdown", "zk_stop"])
def test_an_import_of_a_function_that_is_no_longer_public_is_refused_at_its_line(name):
    file = MECHANISMS / f"{name}.py"
    with pytest.raises(ModelError, match="cannot import") as error:
        kafka(NAMED_VARIANTS["kraft/kafka-4"], WITH_LOSS, mechanisms=[file])
    assert error.value.where.file == str(file)
    assert ".kafka." in error.value.where.source()


def test_a_keyword_that_is_no_rule_is_reported_at_its_line(tmp_path):
    (file := tmp_path / "mine.py").write_text(
        "from tidegauge.model.kafka.rules import Replica, crash\n"
        "from tidegauge.model.language import action\n"
        "@action\ndef mine(state, replica: Replica):\n    crash(state, replica, min_isr=1)\n"
        "def install(model):\n    model.add(mine)\n"
    )
    with pytest.raises(ModelError) as error:
        kafka(NAMED_VARIANTS["kraft/kafka-4"], WITH_LOSS, mechanisms=[file])
    assert (error.value.where.file, error.value.where.line) == (str(file), 5)
