"""A machine's report ends with what the user must do. The outcomes are made up, since a real check is slow."""

import json
from dataclasses import replace

import pytest
from gate_specs import annotations_of
from reports import check_report, gate_outcome, gate_report
from typed_edits import project

from tidegauge.checker.base.text import text_of
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.commands.suite.gated import Gate
from tidegauge.checker.core.result.difference import BLOCKS, WEAKENS, Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.core.result.findings import attach_declarations
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome, Proviso, unfinished
from tidegauge.checker.report.annotations import github_annotations
from tidegauge.checker.report.check import describe_check
from tidegauge.checker.report.findings import Repository
from tidegauge.checker.report.gate import gate_document
from tidegauge.checker.report.layouts.terminal import lay_out
from tidegauge.checker.report.sarif import sarif
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SourceLocation

pytestmark = pytest.mark.usefixtures("elsewhere")

HERE = Repository("/")
DECLARED = Difference("write", BLOCKS, SourceLocation("machine.py", 7))
REMOTE_READ = DECLARED._replace(kind=WEAKENS, variable="log", what="read a log", is_remote=True, remedy="<remedy>")


@pytest.fixture
def spec():
    return replace(load_spec(project("small", spec='restricts = ["write"]')), invariants=("Recoverability",))


def make_pass(spec, *findings, provisos=()):
    bounds = (("replicas", 3), ("records", "any"))
    verdict = InvariantOutcome("Recoverability", Verdict.HOLDS, method=PROOF, _bounds=bounds, _provisos=provisos)
    outcome = unfinished([], Stopped.SETTLED)
    finished = (Finding(FindingKind.FINISHED, "", requirement) for requirement in Requirement)
    return replace(outcome, invariants=(verdict,), _code_findings=attach_declarations(spec, (*findings, *finished)))


def make_gate(spec, *outcomes):
    return Gate(tuple(gate_outcome(spec, outcome) for outcome in outcomes))


def test_only_inherited_caveats_are_left_to_verbose(spec):
    kinds = FindingKind.ASSUMES, FindingKind.FIXES, FindingKind.MERGES
    caveats = (Finding(kind, f"<{kind.json_name}>") for kind in kinds)
    outcome = make_pass(spec, *caveats, provisos=(Proviso("<usual>", is_inherited=True), Proviso("<proviso>")))
    texts = ["<assumes>", "<proviso>", "<fixes>", "<merges>", "<usual>"]
    gate_lines = gate_report(make_gate(spec, outcome), {}, HERE, 999)
    for lines in (check_report(spec, outcome, {}, 999, is_verbose=False), gate_lines):
        assert [text for text in texts if text in text_of(lines)] == texts[:2]
    assert all(text in text_of(check_report(spec, outcome, {}, 999)) for text in texts)


def test_a_check_ends_with_its_problem(spec):
    (result,) = make_gate(spec, make_pass(spec, REMOTE_READ, provisos=(Proviso("<proviso>"),))).results
    report = text_of(lay_out(describe_check(result, {}), 80))
    assert report.startswith("mine: NOT PASSED")
    assert report.endswith("<remedy>.\n")
    assert "restriction" not in report


def test_a_gate_ends_with_its_failure(spec):
    gate = make_gate(spec, make_pass(spec, REMOTE_READ), make_pass(spec, DECLARED))
    report = text_of(gate_report(replace(gate, remarks=("<remark>",)), {}, HERE, 80))
    assert report.index("read a log") > max(report.rindex("holds"), report.index("<remark>"))
    assert "restriction" not in report
    assert "undeclared restriction" in [each["kind"] for each in gate_document(gate, {}, HERE)["specs"][0]["findings"]]


def test_a_declared_restriction_is_no_warning_on_a_pull_request(spec):
    gate = make_gate(spec, make_pass(spec, DECLARED, Finding(FindingKind.OPEN, "<open>")))
    assert [annotation.level for annotation in annotations_of(github_annotations(gate, HERE))] == ["warning", "notice"]
    assert [result["level"] for result in json.loads(sarif(gate, HERE))["runs"][0]["results"]] == ["warning", "note"]


def test_the_table_of_verdicts_states_a_scope_once(spec):
    table = text_of(check_report(spec, make_pass(spec), {}, 80, is_verbose=False))
    assert (table.count("for all sizes"), table.count("3 replicas")) == (1, 1)
