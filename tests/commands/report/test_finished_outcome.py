"""Reports and the gate's judgement only read the findings of an outcome."""

import shutil
from dataclasses import replace
from pathlib import Path

import pytest
from source_tree import ROOT
from tiny_protocols import source

from tidegauge.checker._commands.report.check import check_report, headline
from tidegauge.checker._commands.report.compare import reasons
from tidegauge.checker._commands.report.meaning import meaning_notes
from tidegauge.checker._commands.report.result import result_document
from tidegauge.checker._commands.suite.judgement import Kind, SpecResult, judge, notices_of
from tidegauge.checker._commands.suite.row import Row
from tidegauge.checker._core.prove import sat, smt
from tidegauge.checker._core.restrictions import steps
from tidegauge.checker._kafka.machine.loading.source import MachineSource
from tidegauge.checker._kafka.spec.source import KafkaSource
from tidegauge.checker.run import check
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.user_protocol import UserSource

pytestmark = pytest.mark.usefixtures("elsewhere")

BLOCKING = """
from tidegauge.model.language import require
def install(model):
    model.on("become_leader", lambda state, leader: require(state.replicas[leader].log.length == 0))
"""
BOUNDS = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }\nreachable = []\nmethod = 'search'\n"
SPECS = {
    "mechanism": f"extends = 'strong/policy-kip-279'\nmechanisms = ['own.py']\ninvariants = ['Agreement']\n{BOUNDS}",
    "machine": f"protocol = 'machine.py'\nprogress = []\n{BOUNDS}",
    "protocol": "title = 'Own'\nprotocol = 'tiny.py:tiny'\ninvariants = ['Safe']\n",
}


def spec_of(kind, first=""):
    Path("own.py").write_text(BLOCKING)
    Path("tiny.py").write_text(source("var y junk: Bool()\naction b: s.y = True\ninvariant safe: ~s.junk\n"))
    shutil.copy(ROOT / "model/_machines/small.py", "machine.py")
    Path("own.toml").write_text(first + SPECS[kind])
    return load_spec("own.toml")


def reports(spec, outcome):
    judged = SpecResult("own", "own.toml", judge(spec, outcome), spec, outcome, notices=(*notices_of(spec, outcome),))
    texts = [check_report(spec, outcome, {}, 80, _short=short) for short in (False, True)]
    texts += [headline(spec, outcome), [*reasons(Row(spec, outcome))], meaning_notes([judged])]
    return texts, result_document(spec, outcome, {}), judged.findings, judged.notices


@pytest.mark.slow("mechanism", "machine")
@pytest.mark.parametrize("kind", SPECS)
def test_nothing_after_the_outcome_stages_or_solves(kind, monkeypatch):
    outcome = check(spec := spec_of(kind))
    unfinished = reports(spec, replace(outcome, _code_findings=None))  # as a program may have built it
    for each in (KafkaSource, UserSource, MachineSource):
        monkeypatch.setattr(each, "protocol", None)
    for module, name in ((sat, "SatSolver"), (smt, "Solver"), (steps, "compare_steps")):
        monkeypatch.setattr(module, name, None)
    assert reports(spec, outcome) == unfinished


def test_the_same_findings_are_compared_with_other_declarations():
    outcome = check(spec := spec_of("mechanism"))
    declared = spec_of("mechanism", "restricts = ['become_leader']\n")
    kinds = [{each.kind for each in notices_of(one, outcome)} for one in (spec, declared)]
    assert [(Kind.RESTRICTED in each, Kind.CHANGED in each) for each in kinds] == [(True, False), (False, True)]
