"""A gate passes a new project only if every requirement is shown or declared."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from reports import gate_outcome
from typed_edits import CRASHES, WRITES, action, after, field, project, redesign

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.decide.check import decided
from tidegauge.checker.decide.command import GATE
from tidegauge.checker.decide.finish import finish_result
from tidegauge.checker.decide.groups.group import Group
from tidegauge.checker.decide.methods.findings.recovery_thresholds import _choose_bounds
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.internal.findings import FindingKind, Requirement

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
    assert [(row.name, row.status) for row in finish_result(spec, outcome).requirements] == [
        (r, "shown") for r in Requirement
    ]
    for requirement in Requirement:
        findings = [f for f in outcome._search_findings if (f.kind, f.name) != (FindingKind.FINISHED, requirement)]
        partial_outcome = replace(outcome, _search_findings=tuple(findings))
        assert [row.name for row in finish_result(spec, partial_outcome).requirements if not row.is_met] == [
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
    assert {row.name for row in finish_result(spec, outcome).requirements if not row.is_met} == expected
    assert judge_outcome(spec, outcome) == 3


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
def test_other_clusters_are_searched_above_the_numbers_of_the_edit():
    project("", redesign("backlog-in-a-larger-cluster"), "progress = []")
    assert run_gate()[:2] == (1, {"other clusters": "violated"})


def counts_writes(limit):
    counts = after(WRITES, f"require(own.writes < {limit})", "own.writes += 1")
    return *field("Broker", f"writes: Annotated[int, Range(0, {limit})]"), *counts, *after(CRASHES, "own.writes = 0")


#: Each edit with the size of logs and epochs that recovery needs: "own" for the spec's, and None if none is affordable.
RECOVERY_BOUNDS = {
    "no-number": (after(WRITES, "require(own.high_watermark == len(own.log))"), "own"),
    "full-log": (after(WRITES, "require(len(own.log) < 3)"), (5, 4)),
    "gaps-add-up": (after(FETCHES, "require(offset < 2 or len(source.log) - offset <= 2)"), (6, 4)),
    "epoch": (after(WRITES, "require(number(own.leader_epoch) < 5)"), (3, 7)),
    "one-of-two-limits": (after(FETCHES, "require(offset < (100 if own.high_watermark else 1))"), None),
    "inside-a-call": (
        action("trim(replica: Replica)", "require(own.up)", "truncate(own, min(len(own.log), 50))"),
        None,
    ),
    "short-counter": (counts_writes(2), "own"),
    "counter": (counts_writes(4), (5, 5)),
    "long-counter": (counts_writes(20), None),
    "counter-beyond-a-bound": (counts_writes("crashes + 100"), None),
    "truncation-policy": (redesign("pairs-late-truncation-fix"), "own"),
    "refuses-larger-bounds": ((*counts_writes(2), "Epoch = ", "assert records - 1 <= 2\nEpoch = "), "own"),
    "offset-as-a-counter": (
        (*field("Broker", "restarts: Offset"), *after(FETCHES, "require(own.restarts < 5)")),
        (6, 6),
    ),
    "counter-of-records": (counts_writes("records"), "own"),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", RECOVERY_BOUNDS)
def test_recovery_needs_bounds_that_reach_the_edit(case):
    edit, expected = RECOVERY_BOUNDS[case]
    spec = load_spec(project("", edit))
    bounds, line = _choose_bounds(spec, get_edits(spec), get_edits(spec).actions())
    sizes = bounds and tuple((spec.all_bounds() | bounds)[name] for name in ("log_size", "epochs"))
    assert (sizes if line else "own") == expected


@pytest.mark.slow("2-False", "3-True", "4-True")
@pytest.mark.parametrize(("limit", "is_open"), [(2, False), (3, True), (4, True), (100, True)])
def test_stated_sizes_do_not_excuse_a_counter(limit, is_open):
    edit = *counts_writes("limit"), "\nEpoch = ", f"limit = parameter({limit})\nEpoch = "
    spec = load_spec(project("", edit, "bounds = { log_size = 3 }"))
    bounds, line = _choose_bounds(spec, get_edits(spec), get_edits(spec).actions())
    assert (bounds, bool(line)) == (None, is_open)


@pytest.mark.slow
def test_declarations_are_asked_for_before_the_proof_for_all_sizes():
    file = project("", after(WRITES, "require(own.high_watermark == len(own.log))"), "progress = []")
    ended = tidegauge("check", str(file), "--workers=1", "--verbose")
    progress = " ".join(ended.err.split())
    assert progress.index('["write"]') < progress.index("any cluster")
    assert [name for name in Requirement if name not in " ".join(ended.out.lower().split())] == []
