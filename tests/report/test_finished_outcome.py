"""Judging only reads a finished check, and reports only read its result."""

import shutil
from dataclasses import replace
from pathlib import Path

import pytest
from reports import compare_report, gate_outcome, gate_report
from source_tree import ROOT
from tiny_protocols import source
from unjudged import check

from tidegauge.checker.commands.suite.gated import Gate
from tidegauge.checker.core.prove import sat, smt
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.decide.finish import judge_outcome
from tidegauge.checker.kafka.differences import steps
from tidegauge.checker.kafka.machine.loading.source import MachineSource
from tidegauge.checker.report.check import describe_check
from tidegauge.checker.report.findings import Repository
from tidegauge.checker.report.gate_pages.page import write_summary
from tidegauge.checker.report.gate_pages.review import build_reviews
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.report.result import result_document
from tidegauge.checker.review.code.inspection import inspect_outcome
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.checker.study.spec.source import KafkaSource

pytestmark = pytest.mark.usefixtures("elsewhere")

HERE = Repository("/")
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
    shutil.copy(ROOT / "model/machines/small.py", "machine.py")
    Path("own.toml").write_text(first + SPECS[kind])
    return load_spec("own.toml")


def reports(gated):
    result = gated.result
    texts = [lay_out(describe_check(result, {}, is_verbose), 80) for is_verbose in (False, True)]
    gate = Gate((gated,))
    texts += [compare_report([result], {}, 80), gate_report(gate, {}, HERE, 80)]
    reviews = build_reviews(gate, HERE, [], recall_mutants=lambda _: None)
    return texts, result_document(result, {}), write_summary(gate, HERE, reviews)


def forbid_staging_and_solving(monkeypatch):
    """Also take away the ways to a staging that is already in memory."""
    for each in (KafkaSource, UserSource, MachineSource):
        monkeypatch.setattr(each, "protocol", None)
    for name in ("pair", "as_written"):
        monkeypatch.setattr(MachineSource, name, None)
    for module, name in ((sat, "SatSolver"), (smt, "Solver"), (steps, "compare_steps")):
        monkeypatch.setattr(module, name, None)


@pytest.mark.slow("mechanism", "machine")
@pytest.mark.parametrize("kind", SPECS)
def test_no_report_of_a_result_stages_or_solves(kind, monkeypatch):
    outcome = check(spec := spec_of(kind))
    gated = gate_outcome(spec, outcome)
    expected = reports(gate_outcome(spec, replace(outcome, _code_findings=None)))  # as a program may have built it
    forbid_staging_and_solving(monkeypatch)
    assert reports(gated) == expected


@pytest.mark.slow("mechanism", "machine")
@pytest.mark.parametrize("kind", SPECS)
def test_judging_neither_stages_nor_solves(kind, monkeypatch):
    outcome = check(spec := spec_of(kind))
    expected = gate_outcome(spec, outcome).result
    inspection = inspect_outcome(spec, outcome)
    forbid_staging_and_solving(monkeypatch)
    assert judge_outcome(spec, inspection) == expected


def test_the_same_findings_are_compared_with_other_declarations():
    outcome = check(spec := spec_of("mechanism"))
    declared = spec_of("mechanism", "restricts = ['become_leader']\n")
    kinds = [{each.kind for each in gate_outcome(one, outcome).judgements} for one in (spec, declared)]
    assert [(FindingKind.RESTRICTED in each, FindingKind.CHANGED in each) for each in kinds] == [
        (True, False),
        (False, True),
    ]
