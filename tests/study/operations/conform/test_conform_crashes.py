"""`conform crashes` on released Kafka. The patched one is in test_conform_fixes_upstream.py."""

import contextlib
import json

import pytest
from command_line import schema, tidegauge
from kafka_sources import jars

from tidegauge.checker.study.operations.conform import cli
from tidegauge.checker.study.operations.conform.crashes import search


def run(monkeypatch, tmp_path, ask, depth):
    monkeypatch.setattr(cli, "storage", lambda *_: contextlib.nullcontext(ask))
    ended = tidegauge("conform", "crashes", "--depth", str(depth), "--json", str(tmp_path / "result.json"))
    document = json.loads((tmp_path / "result.json").read_bytes())
    schema("result").validate(document)
    assert document["exit_code"] == ended.code
    return document


@pytest.mark.parametrize(("depth", "code"), [(2, 0), (3, 3)])
def test_only_a_complete_enumeration_passes(depth, code, monkeypatch, tmp_path):
    def ask(requests):
        if len(requests[0]["operations"]) == 3:
            raise KeyboardInterrupt
        return [{"next": list("abcdefghijk"), "states": 1, "distinct": 1, "breaches": {}}] * len(requests)

    found = run(monkeypatch, tmp_path, ask, depth)
    assert (found["exit_code"], found["completed"], found["sequences"]) == (code, 2, 1 + 11 + 11 * 11)


@pytest.mark.parametrize(
    "arguments", ["crashes --kafka 3.9.2", "crashes --depth 8", "crashes --classes none", "fuzz --careful"]
)
def test_what_cannot_be_honoured_is_refused(arguments):
    assert tidegauge("conform", *arguments.split()).code == 2


@pytest.fixture(scope="module")
def kafka():
    with search.storage(jars().name) as ask:
        yield ask


@pytest.mark.kafka
class TestRelease:
    @pytest.mark.slow
    def test_the_enumeration_finds_each_breach(self, kafka, monkeypatch, tmp_path):
        found = run(monkeypatch, tmp_path, kafka, 4)
        assert (found["exit_code"], found["sequences"]) == (1, 989)
        assert {(each["kind"], each["crash"]): ", ".join(each["operations"]) for each in found["breaches"]} == {
            ("hole", "power-loss"): "append, roll",
            ("undone-truncation", "power-loss"): "append, truncate 0",
            ("epoch-cache", "process-crash"): "append, new-epoch, truncate 1, append",
            ("high-watermark", "process-crash"): "append, commit, truncate 0, append",
        }

    @pytest.mark.slow
    @pytest.mark.parametrize(
        "operations",
        ["append, flush, roll", "append, new-epoch, truncate 1, task 0, append", "append, truncate 0, append, flush"],
    )
    def test_nothing_that_was_synced_is_lost(self, kafka, operations):
        assert kafka([{"operations": operations.split(", ")}])[0]["breaches"] == {}

    @pytest.mark.slow
    def test_each_unsynced_append_is_lost_torn_or_whole(self, kafka):
        assert kafka([{"operations": ["append", "append", "commit"]}])[0]["states"] == 1 + 2 + 2
