"""The gate: every way in which a spec can end, with its exit code, in every format."""

from __future__ import annotations

import html
import json
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path

import pytest
from command_line import schema, shared_cache, tidegauge
from gate_specs import (
    CASES,
    COUNTS,
    annotations_of,
    by_itself,
    junit_of,
    line_of,
    sarif_of,
    spec_text,
    write_cases,
    written,
)
from junitparser import JUnitXml
from reports import gate_report

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE
from tidegauge.checker.base.text import text_of
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped, Verdict
from tidegauge.checker.commands.suite import gate as gate_module
from tidegauge.checker.commands.suite.gate import CheckResult, check_one, load_all, run_gate
from tidegauge.checker.commands.suite.gated import Gate, GatedSpec
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.outcome import Explored, InvariantOutcome, Outcome, SymmetryUsed
from tidegauge.checker.decide.judgement import judge
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.report.annotations import github_annotations
from tidegauge.checker.report.findings import Repository
from tidegauge.checker.report.gate import gate_document
from tidegauge.checker.report.gate_pages.page import write_summary
from tidegauge.checker.report.junit import junit
from tidegauge.checker.report.layouts.markdown import escaped
from tidegauge.checker.report.sarif import sarif
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.checker.spec.search import find_specs
from tidegauge.model.errors import ExitCode, InternalError, SourceLocation


@dataclass(frozen=True)
class Judgement:
    """The cases, judged in one run, and the folder they are in."""

    folder: Path
    gate: Gate

    def alone(self, name: str) -> Gate:
        """A gate that has judged nothing but this case."""
        return Gate(tuple(judged for judged in self.gate.specs if judged.name == f"specs/{name}"))


@pytest.fixture(scope="module")
def judged(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Judgement]:
    folder = tmp_path_factory.mktemp("gate")
    with pytest.MonkeyPatch.context() as patch:
        patch.chdir(folder)
        patch.setenv(DIRECTORY_VARIABLE, str(shared_cache(tmp_path_factory)))
        write_cases("specs")
        yield Judgement(folder, run_gate(load_all(find_specs(["specs"]).specs)))


@pytest.fixture(autouse=True)
def _elsewhere(judged: Judgement, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    by_itself(judged.folder, shared_cache(tmp_path_factory), monkeypatch)


@pytest.fixture
def repository(judged: Judgement) -> Repository:
    return Repository(os.path.realpath(judged.folder))


#: What has one case in JUnit for all findings of its kind.
TOGETHER = {
    "different counts": "counts",
    "witness not reached": "witnesses",
    "action never enabled": "never enabled",
    "action enabled after all": "never enabled",
}


@pytest.mark.parametrize("name", CASES)
class TestEveryOutcomeInEveryFormat:
    def test_findings_and_exit_code(self, name: str, judged: Judgement) -> None:
        alone = judged.alone(name)
        (spec,) = alone.specs
        assert alone.exit_code == CASES[name].code
        assert [(each.gate_name, each.name) for each in spec.surprises] == [
            (kind, about) for kind, about, _ in CASES[name].surprises
        ]
        for found, (_, _, blamed) in zip(spec.surprises, CASES[name].surprises, strict=True):
            assert found.place is not None
            assert found.place.file == f"specs/{name}.toml"
            assert blamed in line_of(found.place.file, found.place.line)

    def test_text(self, name: str, judged: Judgement, repository: Repository) -> None:
        alone = judged.alone(name)
        for width in (80, 120):
            lines = gate_report(alone, {}, repository, width)
            assert max(len(line.text) for line in lines) <= width
            text = " ".join(text_of(lines).split())
            assert all(f"{kind}: " in text for kind, _, _ in CASES[name].surprises)
            assert all(" ".join(each.sentence.split()) in text for each in alone.specs[0].surprises)
        if not CASES[name].code:
            assert f"{name}.toml" not in text  # no finding is listed

    def test_json(self, name: str, judged: Judgement, repository: Repository) -> None:
        document = gate_document(judged.alone(name), {}, repository)
        schema("result").validate(document)
        (spec,) = document["specs"]
        assert document["exit_code"] == spec["exit_code"] == CASES[name].code
        surprises = [found for found in spec["findings"] if found["kind"] != "as wished"]
        assert [(found["kind"], found["name"]) for found in surprises] == [
            (kind, about) for kind, about, _ in CASES[name].surprises
        ]
        assert (spec["result"] is None) is (CASES[name].code == 2)

    def test_junit(self, name: str, judged: Judgement, repository: Repository, tmp_path: Path) -> None:
        text = junit(judged.alone(name), repository)
        junit_of(text)
        path = tmp_path / "junit.xml"
        path.write_text(text, encoding="utf-8")
        (suite,) = JUnitXml.fromfile(str(path))
        assert suite.name == f"specs/{name}"
        bad = [case.name for case in suite for _ in case.result]
        wanted = dict.fromkeys(TOGETHER.get(kind, about) for kind, about, _ in CASES[name].surprises)
        assert bad == list(wanted)
        assert all(case.classname == f"specs/{name}" for case in suite)
        assert (suite.failures, suite.errors) == ((0, len(bad)) if CASES[name].code == 2 else (len(bad), 0))

    def test_sarif(self, name: str, judged: Judgement, repository: Repository) -> None:
        document = sarif_of(sarif(judged.alone(name), repository))
        (run,) = document["runs"]
        rules = run["tool"]["driver"]["rules"]
        assert len(run["results"]) == len(CASES[name].surprises)
        for result, (kind, about, blamed) in zip(run["results"], CASES[name].surprises, strict=True):
            assert result["properties"]["kind"] == kind
            assert rules[result["ruleIndex"]]["id"] == result["ruleId"]
            assert result["level"] == "error"
            (location,) = result["locations"]
            physical = location["physicalLocation"]
            assert physical["artifactLocation"] == {"uri": f"specs/{name}.toml", "uriBaseId": "%SRCROOT%"}
            assert blamed in line_of(f"specs/{name}.toml", physical["region"]["startLine"])
            assert about in result["message"]["text"] or kind == "error"
        assert run["invocations"][0]["exitCode"] == CASES[name].code

    def test_annotations(self, name: str, judged: Judgement, repository: Repository) -> None:
        found = annotations_of(github_annotations(judged.alone(name), repository))
        assert len(found) == len(CASES[name].surprises)
        for each, (kind, _, blamed) in zip(found, CASES[name].surprises, strict=True):
            assert each.level == "error"
            assert each.properties["file"] == f"specs/{name}.toml"
            assert blamed in line_of(each.properties["file"], int(each.properties["line"]))
            assert each.properties["title"].endswith(kind)

    def test_markdown(self, name: str, judged: Judgement, repository: Repository) -> None:
        text = write_summary(judged.alone(name), repository)
        assert text.startswith("## FAILED: 1 of 1 spec" if CASES[name].code else "## PASSED: 1 spec")
        assert re.findall(r"^- \*\*(.*?)\*\*: ", text, re.MULTILINE) == [kind for kind, _, _ in CASES[name].surprises]
        assert (f"| ✅ passed | specs/{name} |" in text) is (CASES[name].code == 0)


# All of them together


def test_a_broken_spec_hides_no_other(judged: Judgement) -> None:
    assert len(judged.gate.specs) == len(CASES)
    assert [each.name for each in judged.gate.specs] == sorted(f"specs/{name}" for name in CASES)
    assert judged.gate.exit_code == 2
    ended = tidegauge("gate", "specs", "--quiet", "--json", "all.json")
    assert (ended.code, ended.out) == (2, "")
    document = json.loads(Path("all.json").read_text(encoding="utf-8"))
    assert {each["spec"]: each["exit_code"] for each in document["specs"]} == {
        f"specs/{name}": case.code for name, case in CASES.items()
    }
    assert all(each["cached"] for each in document["specs"] if each["exit_code"] != 2)


@pytest.mark.parametrize(
    ("codes", "wins"),
    [((0, 0), 0), ((0, 3), 3), ((3, 1, 0), 1), ((1, 3, 2), 2), ((1, 2, 3, 70, 0), 70), ((), 0)],
)
def test_which_exit_code_wins(codes: tuple[int, ...], wins: int) -> None:
    kinds = {
        0: FindingKind.PASSED,
        1: FindingKind.LENGTH,
        2: FindingKind.ERROR,
        3: FindingKind.INCONCLUSIVE,
        70: FindingKind.ERROR,
    }
    findings = (Finding(kinds[code], "x", error_code=ExitCode(code if code in (2, 70) else 0)) for code in codes)
    specs = [GatedSpec("x", "x.toml", failures=(finding,)) for finding in findings]
    assert Gate(tuple(specs)).exit_code == wins


def test_a_story_in_every_format(judged: Judgement, repository: Repository) -> None:
    alone = judged.alone("unexpectedly-violated")
    cut = "B becomes follower of A in epoch 1 and truncates its log from 1 to 0"
    last = f"{cut}, dropping m0, which A counts as committed."
    (result,) = sarif_of(sarif(alone, repository))["runs"][0]["results"]
    steps = result["codeFlows"][0]["threadFlows"][0]["locations"]
    assert len(steps) == 8
    assert steps[-1]["location"]["message"]["text"] == last
    assert steps[-1]["location"]["physicalLocation"]["artifactLocation"]["uri"] == "model/study/roles/follower.py"
    (related,) = result["relatedLocations"]
    assert related["physicalLocation"]["artifactLocation"] == {
        "uri": "model/study/roles/invariants.py",
        "uriBaseId": "TIDEGAUGE",
    }
    (annotation,) = annotations_of(github_annotations(alone, repository))
    assert annotation.message.splitlines()[-1] == f"8. {last}"
    case = junit_of(junit(alone, repository)).find(".//failure/..")
    assert case is not None
    assert case.get("name") == "WeakIsr"
    message = case[0].text or ""
    assert all(
        part in message.splitlines()[0]
        for part in ("specs/unexpectedly-violated.toml:13:", "WeakIsr", "8 steps", "holds")
    )
    assert "WeakIsr fails" in message
    assert "WeakIsr fails" in write_summary(alone, repository)
    assert "WeakIsr fails" in text_of(gate_report(alone, {}, repository, 80))
    (spec,) = gate_document(alone, {}, repository)["specs"]
    assert [found["steps"][-1] for found in spec["findings"] if found["steps"]] == [last]


def test_a_rule_for_each_property_with_its_summary(judged: Judgement, repository: Repository) -> None:
    (run,) = sarif_of(sarif(judged.gate, repository))["runs"]
    rules = {rule["id"]: rule["help"]["text"] for rule in run["tool"]["driver"]["rules"]}
    assert list(rules) == ["NoAcknowledgedLoss", "StrongIsr", "WeakIsr", "counts", "witnesses", "never-enabled", "spec"]
    assert "high watermark" in rules["WeakIsr"]


# What no spec of this folder does


def _facts(**changes: object) -> Outcome:
    explored = Explored(distinct=139, generated=234, depth=12, stopped=None, seconds=0.1)
    invariants = (InvariantOutcome("WeakIsr", Verdict.HOLDS),)
    explored = replace(explored, **changes)  # type: ignore[arg-type]  # whatever fields it has
    return Outcome(explored, SymmetryUsed("Sym(2)", 2, True), invariants, {}, ())


def _spec(text: str) -> Spec:
    return load_spec(written("alone/mine.toml", text))


def _kinds(spec: Spec, outcome: Outcome) -> list[tuple[str, str]]:
    return [(found.gate_name, found.name) for found in judge(spec, outcome, Findings(()))]


def test_nothing_can_happen_is_inconclusive() -> None:
    spec = _spec(spec_text('WeakIsr = "holds"\n'))
    for nothing in ({"distinct": 1, "generated": 3, "single": True}, {"generated": 0}):
        assert _kinds(spec, _facts(**nothing)) == [("inconclusive", "search"), ("inconclusive", "WeakIsr")]


def test_a_limit_is_inconclusive_even_if_all_that_was_expected_was_found() -> None:
    spec = _spec(spec_text(f"WeakIsr = {{ violated = 8 }}\n{COUNTS}orbits = 139\n", head='never_enabled = ["write"]'))
    outcome = _facts(stopped=Stopped.TIME_LIMIT)
    outcome = replace(outcome, invariants=(InvariantOutcome("WeakIsr", Verdict.VIOLATED, None, 8),))
    assert _kinds(spec, outcome) == [
        ("inconclusive", "search"),
        ("as wished", "WeakIsr"),
        ("inconclusive", "orbits"),
        ("inconclusive", "write"),
    ]


def test_exact_counts_that_no_search_yields_are_inconclusive() -> None:
    spec = _spec(spec_text(f'WeakIsr = "holds"\n{COUNTS}orbits = 139\n[gate]\ncounts = "exact"\n'))
    outcome = replace(_facts(), symmetry=SymmetryUsed("trivial", 1, False))
    assert _kinds(spec, outcome) == [("as wished", "WeakIsr"), ("inconclusive", "orbits")]


def test_an_audit_that_is_not_complete_is_inconclusive() -> None:
    spec = _spec(spec_text('WeakIsr = "holds"\n'))
    outcome = replace(
        _facts(),
        reservations=(
            InconclusiveReason(ReasonKind.REQUEST, "The audit is not complete: the time limit was reached."),
        ),
    )
    assert _kinds(spec, outcome) == [("inconclusive", "search"), ("as wished", "WeakIsr")]


@pytest.mark.parametrize(
    ("error", "code", "message"),
    [
        (InternalError("the evaluator does not agree"), 70, "the evaluator does not agree."),
        (RuntimeError("unforeseen"), 70, "internal error: RuntimeError: unforeseen."),
        (MemoryError(), 3, "is inconclusive: there was not enough memory"),
    ],
)
def test_what_goes_wrong_in_the_process_of_a_spec(
    error: Exception, code: int, message: str, monkeypatch: pytest.MonkeyPatch, repository: Repository
) -> None:
    def fail(*_: object) -> None:
        raise error

    monkeypatch.setattr(gate_module, "decide_design", fail)
    written("alone/mine.toml", spec_text('WeakIsr = "holds"\n'))
    (loaded,) = load_all(find_specs(["alone/mine.toml"]).specs)
    assert loaded.spec is not None
    checked = check_one(loaded.spec, replace(DEFAULTS, cache=False))
    assert isinstance(checked, CheckResult)
    found = Gate((gate_module._judge_check_result(loaded, checked, None),))
    assert found.exit_code == code
    assert [each.text for each in found.specs[0].surprises] == [message]
    junit_of(junit(found, repository))
    (result,) = sarif_of(sarif(found, repository))["runs"][0]["results"]
    (annotation,) = annotations_of(github_annotations(found, repository))
    assert (result["level"], annotation.level) == (("warning",) * 2 if code == 3 else ("error",) * 2)
    schema("result").validate(gate_document(found, {}, repository))
    assert message in " ".join(text_of(gate_report(found, {}, repository, 80)).split())
    assert ("❔" in write_summary(found, repository)) is (code == 3)


# Text that would break a format


HOSTILE = 'a,b:c%d"<&>\x1b[31m\x00 ::error::\r\n]]>|`x``'


def test_no_text_breaks_a_format(judged: Judgement, repository: Repository) -> None:
    found = Finding(FindingKind.ERROR, HOSTILE, HOSTILE, SourceLocation("a,b:c%d.toml", 3), error_code=ExitCode.MISTAKE)
    broken = Gate((GatedSpec(HOSTILE, "x.toml", failures=(found,)),), remarks=(HOSTILE,))
    root = junit_of(junit(broken, repository))
    assert root.find(".//error") is not None
    (annotation,) = annotations_of(github_annotations(broken, repository))
    assert github_annotations(broken, repository).count("\n") == 1
    assert annotation.message.isprintable()
    assert annotation.message.encode().decode("unicode_escape").startswith(HOSTILE[:12])
    assert annotation.properties["file"] == "a,b:c%d.toml"
    assert annotation.properties["title"].startswith('a,b:c%d"<&>')
    text = sarif(broken, repository)
    assert sarif_of(text)["runs"][0]["results"][0]["locations"][0]["physicalLocation"]["artifactLocation"]["uri"] == (
        "a%2Cb%3Ac%25d.toml"
    )
    row = next(line for line in write_summary(broken, repository).splitlines() if line.startswith("| ❌"))
    assert row.count("|") - row.count("\\|") == 5
    del judged


def test_nothing_in_escaped_text_is_markup() -> None:
    assert html.unescape(escaped("*a* [b](c) <d> `e`\nf")) == "\\*a\\* \\[b\\]\\(c\\) \\<d\\> \\`e\\` f"


def test_a_summary_that_is_too_long_loses_its_stories(
    judged: Judgement, repository: Repository, monkeypatch: pytest.MonkeyPatch
) -> None:
    alone = judged.alone("unexpectedly-violated")
    assert "```" in write_summary(alone, repository)
    monkeypatch.setattr("tidegauge.checker.report.gate_pages.page.MOST_BYTES", 1_000)
    assert "```" not in write_summary(alone, repository)
    assert "unexpectedly violated" in write_summary(alone, repository)
