"""A gate passes a new project only if every requirement is shown or declared."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from reports import finish_outcome, gate_outcome
from typed_edits import SMALL, WRITES, after, project, redesign

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks.command import GATE
from tidegauge.checker.checks.group import Group
from tidegauge.checker.core.result.finding_kinds import FindingKind, Requirement
from tidegauge.checker.decide.check import decided
from tidegauge.checker.options import Options
from tidegauge.checker.review import requirements
from tidegauge.checker.review.plan import AFTER_RECOVERY
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

SPEC = Path("mine/machine.toml")
FETCHES = "require(offset < len(source.log))"


def run_gate():
    """Return the gate's exit code, the requirements that are not shown, and the spec's part of the JSON."""
    ended = tidegauge("gate", "mine", "--workers=1", "--json=-")
    document = json.loads(ended.out)
    schema("result").validate(document)
    (entry,) = document["specs"]
    rows = entry["result"].get("requirements", [])
    return ended.code, {row["name"]: row["status"] for row in rows if row["status"] != "shown"}, entry


def declare(*names):
    lines = [line for line in SPEC.read_text().splitlines() if not line.startswith("restricts")]
    SPEC.write_text("\n".join([*lines, f"restricts = {json.dumps(names)}\n"]))


def judge_outcome(spec, outcome):
    return gate_outcome(spec, outcome).exit_code


def decide(spec):
    return decided(spec, Options(workers=1), SILENT, GATE)


@pytest.mark.required
def test_the_gate_fails_without_any_one_requirement():
    spec = load_spec(project(""))
    outcome = decide(spec)
    assert judge_outcome(spec, outcome) == 0
    assert [(row.name, row.status) for row in finish_outcome(spec, outcome).requirements] == [
        (r, "shown") for r in Requirement
    ]
    for requirement in Requirement:
        findings = [f for f in outcome._search_findings if (f.kind, f.name) != (FindingKind.FINISHED, requirement)]
        partial_outcome = replace(outcome, _search_findings=tuple(findings))
        assert [row.name for row in finish_outcome(spec, partial_outcome).requirements if not row.is_met] == [
            requirement
        ]
        assert judge_outcome(spec, partial_outcome) == 3


SKIPPED_ROWS = {
    "shortcuts": (["shortcuts"], {"shortcuts"}),
    "thresholds": (["thresholds"], {"thresholds"}),
    "recovery": (["recovery"], {*Requirement}),
    "comparison": (
        ["comparison with the original", "redundant guards", "shortcuts"],
        {"restrictions", "what actors know", "rules on steps", "disk", "shortcuts"},
    ),
    "clusters": (["proof for any cluster", "other clusters"], {"other clusters"}),
    "table": (["requirements"], {*Requirement}),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", SKIPPED_ROWS)
@pytest.mark.required("shortcuts")
def test_a_skipped_row_of_a_plan_gives_no_pass(case, monkeypatch):
    names, expected = SKIPPED_ROWS[case]
    select_rows = Group._select_rows
    monkeypatch.setattr(Group, "_select_rows", lambda *given: (r for r in select_rows(*given) if r.name not in names))
    spec = load_spec(project(""))
    outcome = decide(spec)
    assert {row.name for row in finish_outcome(spec, outcome).requirements if not row.is_met} == expected
    assert judge_outcome(spec, outcome) == 3


def test_each_search_after_a_proof_of_recovery_is_listed_as_work():
    listed_methods = {method for method, _, _ in requirements._WORK}
    assert [row.name for row in AFTER_RECOVERY if row.method not in listed_methods] == []


@pytest.mark.slow
def test_a_livelock_gets_no_pass_if_the_plan_skips_the_prompt_runs(monkeypatch):
    select_rows = Group._select_rows
    monkeypatch.setattr(
        Group, "_select_rows", lambda *given: (r for r in select_rows(*given) if "prompt" not in r.name)
    )
    bounds = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2 }"
    spec = load_spec(project("", redesign("timeouts/only-a-timeout-helps-wrong"), bounds))
    outcome = decide(spec)
    assert {prop.verdict.value for prop in outcome.invariants} == {"holds"}
    assert Requirement.THRESHOLDS in {row.name for row in finish_outcome(spec, outcome).requirements if not row.is_met}


@pytest.mark.slow
def test_a_requirement_without_listed_work_stays_open(monkeypatch):
    work = [entry for entry in requirements._WORK if Requirement.THRESHOLDS not in entry[1]]
    monkeypatch.setattr(requirements, "_WORK", work)
    spec = load_spec(project("", spec=f"progress = []\n{SMALL}"))
    rows = finish_outcome(spec, decide(spec)).requirements
    assert [row.name for row in rows if not row.is_met] == [Requirement.THRESHOLDS]


@pytest.mark.slow
def test_a_large_number_hides_no_unrealistic_step():
    file = project("", redesign("withdrawal-after-100-records"))
    code, rows, entry = run_gate()
    assert (code, rows) == (1, {"what actors know": "violated", "rules on steps": "violated"})
    (line,) = {finding["line"] for finding in entry["findings"]} - {0, None}
    assert file.read_text().splitlines()[line - 1].strip() == 'reset(own, "proposal")'


@pytest.mark.slow
def test_a_spec_that_accepts_one_open_question_must_declare_them_all():
    project("", redesign("withdrawal-after-100-records"))
    declare("write", "write:larger-sizes")
    assert run_gate()[0] == 3
    declare("write:larger-sizes", "Recoverability:larger-sizes", "shortcut:larger-sizes")
    code, rows, _ = run_gate()
    assert (code, {*rows.values()}) == (0, {"declared"})


@pytest.mark.slow
def test_a_declared_restriction_does_not_excuse_its_number():
    project("", redesign("follower-100-records-behind"))
    declare("fetch_record", "fetch_record:larger-sizes")
    code, rows, _ = run_gate()
    assert (code, rows["thresholds"], rows["other clusters"]) == (3, "open", "open")


@pytest.mark.slow
def test_a_small_parameter_shows_the_stall():
    limit = "min_insync = parameter(2)", "min_insync = parameter(2)\nlimit = parameter(2)"
    project("", (*limit, *after(FETCHES, "require(len(source.log) - offset <= limit)")))
    code, _, entry = run_gate()
    assert (code, entry["result"]["invariants"]["Recoverability"]["verdict"]) == (1, "violated")


@pytest.mark.slow
def test_declarations_are_asked_for_before_the_proof_for_all_sizes():
    file = project("", after(WRITES, "require(own.high_watermark == len(own.log))"), "progress = []")
    ended = tidegauge("check", str(file), "--workers=1", "--verbose")
    progress = " ".join(ended.err.split())
    assert progress.index('["write"]') < progress.index("any cluster")
    assert [name for name in Requirement if name not in " ".join(ended.out.lower().split())] == []
