"""What `assess` takes from an earlier run, and what a replay stages."""

import json
import shutil
from dataclasses import replace
from itertools import product
from pathlib import Path

import pytest
from command_line import elsewhere, schema, tidegauge

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.commands.suite.cache_keys import answer_key
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.study.operations.assess.decide import Decider
from tidegauge.checker.study.operations.assess.settings import SCENARIOS, Durability, spec_for
from tidegauge.model.study.releases import release


@pytest.fixture(autouse=True)
def _empty_cache(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)


def assessed(*arguments):
    """The output, the scenario's cell, and the files that were written."""
    shutil.rmtree("out", ignore_errors=True)
    usual = "assess --kafka 3.9 --quick --require power-loss --workers 1 --output out --json out.json"
    ended = tidegauge(*usual.split(), *arguments)
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    files = {path: path.read_text() for path in Path("out").rglob("*.*")}
    return ended.out, document["groups"][0]["scenarios"]["power-loss"], files


def test_a_reused_loss_writes_the_same_files_without_staging(monkeypatch):
    first, cell, files = assessed("--report", "out/pages")
    assert (cell["verdict"], cell["cached"], "Reused" in first) == ("violated", False, False)
    assert assessed("--report", "out/pages")[2] == files
    assert assessed("--no-cache")[1] == cell
    monkeypatch.delattr(Spec, "full_protocol")
    second, again, traces = assessed()
    assert (again, "Reused" in second) == ({**cell, "cached": True}, True)
    assert traces[Path(cell["trace"])] == files[Path(cell["trace"])]


@pytest.mark.slow
def test_a_proof_is_not_reused_for_other_settings():
    flushing = ("--set", "flush.messages=1")
    cells = [assessed(*each)[1] for each in (flushing, (), flushing)]
    assert [(each["verdict"], each["cached"]) for each in cells] == [
        ("holds", False),
        ("violated", False),
        ("holds", True),
    ]


def test_an_inconclusive_answer_is_not_kept(monkeypatch):
    def _settled(*_):
        return None

    with monkeypatch.context() as patch:
        patch.setattr(Decider, "_try_all_methods", _settled)
        assert assessed()[1]["verdict"] == "inconclusive"
    assert assessed()[1]["verdict"] == "violated"


@pytest.mark.parametrize(("scenario", "replicas", "unclean"), [("power-loss", 1, False), ("elections", 2, True)])
def test_a_replay_on_some_of_the_steps_finds_the_loss_of_the_whole_protocol(scenario, replicas, unclean, monkeypatch):
    spec = spec_for(release("4.3"), Durability(replicas, 1, "all", unclean, False, True), SCENARIOS[scenario])
    whole, decider = Decider(Options(), SILENT).decide(spec), Decider(Options(), SILENT)
    decider._needs_traces = False
    with monkeypatch.context() as patch:
        patch.delattr(Spec, "full_protocol")
        found = decider.decide(spec)
    assert (found.verdict, found.trace) == (Verdict.VIOLATED, None)
    assert found._build_trace().states == whole.trace.states


def test_staging_for_a_proof_keeps_to_the_limits(monkeypatch):
    decider, phases = Decider(Options(), observer := Observer()), []
    observer.phase = phases.append
    decider._needs_traces = False

    def full_protocol(_):
        assert phases[-1] == "staging"
        raise KeyboardInterrupt

    spec = spec_for(release("4.3"), Durability(1, 1, "all", False, False, True), SCENARIOS["elections"])
    monkeypatch.setattr(Spec, "full_protocol", full_protocol)
    assert (decider.decide(spec).verdict, decider.stopped) == (Verdict.INCONCLUSIVE, Stopped.INTERRUPTED)


def test_two_questions_share_a_key_only_if_they_share_their_rules_and_bounds():
    rules = {}
    choices = product(("3.9", "4.3"), (1, 3), ("1", "all"), *[(False, True)] * 3, ("power-loss", "reassignment"))
    for version, min_isr, acks, unclean, flushes, ephemeral, scenario in choices:
        settings = Durability(3, min_isr, acks, unclean, flushes, version == "4.3", ephemeral)
        spec = replace(spec_for(release(version), settings, SCENARIOS[scenario]), name="")
        assert rules.setdefault(answer_key(spec, Options()), spec.protocol_source) == spec.protocol_source
    assert 1 < len(rules) == len(set(rules.values()))
