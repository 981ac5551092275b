"""`list` prints whole titles and takes a filter."""

import json

import pytest
from command_line import driven, elsewhere, schema, tidegauge
from whole_documents import list_report

from tidegauge.checker.base.text import text_of
from tidegauge.checker.report.list_specs import read_shipped_listing
from tidegauge.checker.spec import load_examples, load_shipped


@pytest.fixture(autouse=True)
def _folder(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)


def listed(tmp_path, *arguments):
    ended = tidegauge("list", *arguments, "--json", "list.json")
    document = json.loads((tmp_path / "list.json").read_text(encoding="utf-8"))
    return ended, document


@pytest.mark.slow
def test_every_title_is_whole_at_80_columns(tmp_path):
    ended, document = listed(tmp_path)
    assert max(map(len, ended.out.splitlines())) <= 80
    assert [each["spec"] for each in document["specs"] if each["title"] not in ended.unwrapped] == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("wanted", "found", "other"),
    [
        ("releases", "releases/kafka-4.3", "kraft/kafka-4"),
        ("Kafka-7128", "kraft/stale-high-watermark-broken", "brokers/kafka-7395-broken"),
        ("commit EXAMPLES", "examples/two-phase-commit", "examples/lock-service"),
    ],
)
def test_a_filter_selects_in_text_and_json(tmp_path, wanted, found, other):
    ended, document = listed(tmp_path, wanted)
    schema("result").validate(document)
    for names in ([each["spec"] for each in document["specs"]], ended.out.split()):
        assert found in names
        assert other not in names


@pytest.mark.slow
def test_a_filter_that_matches_nothing_is_an_error():
    ended = tidegauge("list", "paxos.*")
    assert (ended.code, ended.out) == (2, "")


@pytest.mark.slow
def test_the_files_alone_give_the_listing_of_the_loaded_specs():
    specs = (*load_shipped(is_trusted=True), *load_examples(is_trusted=True))
    assert tidegauge("list").out == text_of(list_report(specs, 80))
    assert [spec.source for spec in read_shipped_listing()] == [spec.source for spec in specs]


def test_a_spec_that_leaves_an_invariant_untested_is_not_listed_as_holding():
    verdicts = {spec.name: spec.verdict[0] for spec in read_shipped_listing()}
    assert verdicts["kraft/kafka-4"] == "not exercised"
    assert verdicts["strong/policy-kip-279"] == "holds"


def test_a_listing_needs_not_even_the_modelling_language():
    ended = driven("sys.modules['tidegauge.model.language'] = None", "list")
    assert (ended.code, ended.err) == (0, "")
