"""What a user reads about their own code: the gate's reports, the line at fault, a proof, and the wait for it."""

import html
import json
import re
import shutil
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import elsewhere, shared_cache, tidegauge
from machine_edits import project
from reports import check_report
from source_tree import ROOT
from unjudged import check

from tidegauge.checker.base.observer import SILENT, Forecast, Observer, Progress
from tidegauge.checker.base.verdict import InconclusiveReason, ReasonKind, Stopped
from tidegauge.checker.checks.checklist import Checklist
from tidegauge.checker.cli.emit import TraceFolder
from tidegauge.checker.commands.suite.gate import load_all, run_gate
from tidegauge.checker.commands.suite.gated import Gate, GatedSpec
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.outcome import unfinished
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.search.exhaustive import compiled
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.explain.cause import cause_of
from tidegauge.checker.heuristics.width.search import WidthSearch
from tidegauge.checker.methods.replayer import Replayer
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.report.console import ProgressLine
from tidegauge.checker.report.findings import Repository
from tidegauge.checker.report.gate_pages.content import Entry, entries, heading
from tidegauge.checker.report.gate_pages.page import gate_pages
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.search import find_specs

HERE = Repository("/")
EARLY_COMMIT = (
    "write(leader=A)",
    "fetch_record_if_matching(follower=B, leader=A)",
    "fetch_nothing_if_matching(follower=B, leader=A)",
    "advance_high_watermark(leader=A)",
    "elect_preferred(replica=C)",
    "become_leader(leader=C, epoch=1)",
)


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, tmp_path_factory, monkeypatch):
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)
    monkeypatch.setenv("COLUMNS", "80")
    shutil.copytree(ROOT / "tests/data/reports", tmp_path, dirs_exist_ok=True)


def replayed(file, run):
    spec = load_spec(file)
    protocol = spec.protocol()
    return replace(next(Replayer(protocol).find_traces([tuple(run)], protocol.invariants[:1])), _spec=spec)


def result(name, *kinds, text="text"):
    return GatedSpec(name, "x.toml", failures=tuple(Finding(kind, text, "spec") for kind in kinds))


def test_failures_come_first_and_only_a_clear_pass_is_called_one():
    specs = (
        result("a", FindingKind.PASSED),
        result("b", FindingKind.INCONCLUSIVE),
        result("c", FindingKind.INCONCLUSIVE, FindingKind.COUNTS),
    )
    found = entries(Gate(specs), HERE)
    assert [each.name for each in found] == ["c", "b", "a"]
    assert found[0].items[0].finding.kind is FindingKind.COUNTS
    assert [heading(Gate(specs[:count]))[:9] for count in (1, 2, 3)] == ["PASSED: 1", "FAILED: 1", "FAILED: 2"]


def test_only_what_the_counterexample_leaves_open_is_folded():
    follows, other = (Finding(kind, "text", "x") for kind in (FindingKind.CUT_SHORT, FindingKind.INCONCLUSIVE))

    def list_folded(stopped, counterexamples):
        result = Result(
            load_spec("design.toml"), unfinished(["Agreement"], stopped), Findings(()), (), (follows, other)
        )
        return Entry(GatedSpec("a", "a.toml", result=result, counterexamples=counterexamples), HERE).folded

    counterexamples = {"Durability": replayed("design.toml", EARLY_COMMIT)}
    assert list_folded(Stopped.REFUTED, {}) == []  # nothing else would explain the failure
    assert list_folded(Stopped.REFUTED, counterexamples) == [follows]
    assert list_folded(Stopped.TIME_LIMIT, counterexamples) == []


@pytest.mark.slow
def test_a_loss_comes_before_a_shorter_stall():
    stall = check(load_spec("recovery/min-isr-set-offline")).invariants[-1].trace
    loss = check(load_spec("strong/policy-kip-101")).invariants[0].trace
    assert len(stall.steps) < len(loss.steps)
    judged = GatedSpec("a", "a.toml", counterexamples={"Recoverability": stall, "Durability": loss})
    assert [each.predicate.name for each in Entry(judged, HERE).traces] == ["Durability", "Recoverability"]


@pytest.mark.slow
def test_a_pass_names_the_properties_that_it_covers():
    ended = tidegauge("gate", "two-phase-commit")
    assert ended.code == 0
    assert all(name in ended.out for name in load_spec("two-phase-commit").invariants)


def test_a_users_text_is_no_markup_on_the_page():
    pages, _ = gate_pages(
        Gate((result("<i>", FindingKind.COUNTS, text="<i>"),), ("<i>",), ("<i>",)), HERE, {}, Path("report"), {}
    )
    page = pages["index.html"]
    assert "<i>" not in page
    assert "&lt;i&gt;" in page


@pytest.mark.slow
def test_every_report_of_a_failed_gate_has_the_verdict_the_cause_and_the_line():
    assert tidegauge("new", "mine", "--policy").code == 0
    shutil.copy("policy.py", "mine")
    ended = tidegauge("gate", "mine/mine.toml", "--report", "report", "--summary", "summary.md")
    page = Path("report/index.html").read_text()
    words = html.unescape(re.sub("<[^>]*>", " ", page.partition("</head>")[2]))
    for report in (ended.out, Path("summary.md").read_text().lstrip("#").replace("\\", ""), words):
        text = " ".join(report.split())
        assert text.startswith("FAILED: 1 of 1 spec")
        assert text.index("Durability") < text.index("policy.py:7") < text.index("Agreement")
        assert re.search(r"Cut\(offset=0, finished=True\).*Cut\(offset=1, finished=True\)", text)
        assert not re.search("inconclusive|shortest|policy-kip-279.toml", text)
    assert "policy.py:7" in page[page.index("<svg") : page.index("</svg>")]
    (link,) = re.findall(r'<a href="([^"]*Durability.html)"', page)
    assert "policy.py:7" in Path("report", link).read_text()


def test_the_cause_is_the_rule_that_differs_and_not_one_that_agrees():
    harmless = '    model.wrap("commitment.allowed", lambda usual: lambda *given: usual(*given))\n'
    Path("quorum.py").write_text(Path("quorum.py").read_text() + harmless)
    cause = cause_of(replayed("design.toml", EARLY_COMMIT))
    assert (cause.step, cause.line) == (4, "quorum.py:9")
    assert re.findall("{.*?}", " ".join(cause.sentences)) == ["{A, B}", "{A, B, C}"]


def test_in_plain_python_the_line_is_the_return_that_is_taken():
    shutil.copy("plain_quorum.py", "quorum.py")
    cause = cause_of(replayed("design.toml", EARLY_COMMIT))
    assert cause.line == "quorum.py:12"
    assert re.findall("{.*?}", " ".join(cause.sentences)) == ["{A, B}", "{A, B, C}"]


@pytest.mark.slow
def test_a_deep_trace_loses_its_idle_steps_and_keeps_its_cause():
    long, clock = replayed("bug.toml", Path("long-run.txt").read_text().splitlines()), DEFAULTS.clock(SILENT)
    short = WidthSearch(compiled(long.protocol, None, DEFAULTS, clock), DEFAULTS, clock).shrink_trace(long)
    assert len(short.steps) <= 28 < len(long.steps)
    assert short.is_counterexample
    assert cause_of(replace(short, _spec=long._spec)).line == "mechanism.py:16"


@pytest.mark.slow
def test_a_policy_that_never_finishes_is_named():
    ended = tidegauge("check", "--policy", str(ROOT / "tests/data/policies/asks_forever.py"))
    assert re.search(r"asks_forever.py:\d+\) returns Cut\(offset=\d, finished=False", " ".join(ended.out.split()))


@pytest.mark.slow
def test_only_the_same_rules_inherit_the_title_and_the_source():
    base = load_spec("releases/kafka-4.4-fixed")
    Path("same.toml").write_text(f'extends = "{base.name}"\n[bounds]\nepochs = 2\n')
    same = load_spec("same.toml")
    assert (same.title, same.source) == (base.title, base.source)
    for design in (load_spec("design.toml"), same.changed(features={"truncation": "policy.py"})):
        assert design.title not in ("", base.title)
        assert not design.source


def test_specs_of_the_same_name_keep_their_traces():
    def make_text(folder):
        return json.dumps({"schema": "tidegauge/trace/1", "folder": folder})

    def stored(folder):
        Path(folder).mkdir(exist_ok=True)
        Path(folder, "x.toml").write_text('extends = "published/kip-320"')
        return TraceFolder().add_texts(load_spec(Path(folder, "x.toml")), {"P": make_text(folder)}, Path("out"))["P"]

    paths = [stored("a"), stored("b")]
    assert Path("out/x-P.json").read_text() == make_text("b")  # where released scripts look
    paths += [stored("."), stored("c")]
    assert [path.read_text() for path in paths] == [*map(make_text, "ab.c")]


@pytest.mark.slow
@pytest.mark.parametrize("command", ["check", "certify"])
def test_a_proof_is_short_and_states_its_assumption_once(command):
    short, long = (tidegauge(command, "strong/policy-kip-279", *more).out for more in ((), ("--verbose",)))
    assert len(short.splitlines()) <= 15
    assert max(map(len, short.splitlines())) <= 80
    assert short.count("rejoined") == long.count("merges") == 1
    assert command == "certify" or re.search("Durability +holds, proved .*3 replicas", short)
    assert command == "certify" or load_spec("strong/policy-kip-279").notes.strip() in " ".join(short.split())
    assert ("translating" in short, "translating" in long) == (False, True)


def test_the_checklist_ticks_only_what_succeeded_and_predicts_nothing():
    shown = ProgressLine()
    shown.progress(Progress(7, 1_000, 4_000, 300, 9.0, 2**20, 0.1, Forecast((9, 9), (1, 1), (9, 9), fits=True)))
    stages, marks = Checklist(shown, "first", "second", "third"), []
    for has_passed in (True, False, True):
        marks.append("".join(line[0] for line in shown.parts[1:]))
        stages.finish_stage(has_passed)
    assert marks == ["…··", "✓…·", "✓✗…"]


def test_the_clock_runs_across_phases(monkeypatch):
    monkeypatch.setattr("time.monotonic", lambda: 100.0)
    shown = ProgressLine()
    monkeypatch.setattr("time.monotonic", lambda: 131.0)
    shown.phase("staging")
    assert shown.parts == ("translating the model, 31.0 s",)


@pytest.mark.slow
def test_the_gate_shows_the_plan_of_a_spec_while_it_runs():
    observer, plans = Observer(), []
    observer._planned = plans.append
    options = replace(DEFAULTS, fail_fast=True)  # so that it reuses no other test's check
    assert not run_gate(load_all(find_specs(["strong/policy-kip-279"]).specs), options, observer).exit_code
    assert any(each.startswith("strong/policy-kip-279") and "✓" in each for each in plans)
    assert plans[-1] == ""


@pytest.mark.slow
@pytest.mark.parametrize("options", [("--policy",), ("--machine",)])
def test_the_proof_of_a_new_project_is_short_and_its_gate_hides_nothing(options):
    assert tidegauge("new", "mine", *options).code == 0
    file = "mine/machine.toml" if "--machine" in options else "mine/mine.toml"
    proof, gate = (tidegauge(command, file, "--workers=1") for command in ("check", "gate"))
    assert (proof.code, gate.code) == (0, 0)
    assert len(proof.out.splitlines()) <= 10
    assert max(map(len, proof.out.splitlines())) <= 80
    assert "not yet in Kafka" in proof.unwrapped
    verbose = tidegauge("check", file, "--workers=1", "--verbose")
    for word in ("rejoined", "merges", "one more write", "skips"):
        assert (word in verbose.unwrapped) >= (word in gate.unwrapped)


@pytest.mark.slow
def test_a_gate_has_the_notes_of_a_spec_that_holds():
    Path("x.toml").write_text('extends = "two-phase-commit"\nnotes = "No disk fails."')
    assert "No disk fails." in tidegauge("gate", "x.toml").unwrapped


@pytest.mark.slow
def test_certify_shows_its_plan():
    observer, plans = Observer(), []
    observer._planned = plans.append
    assert not certify(load_spec("strong/policy-kip-101"), DEFAULTS, observer).is_proved
    assert ["".join(line[0] for line in each.splitlines()) for each in plans] == ["…·", "✗…"]


@pytest.mark.slow
def test_a_gate_says_that_a_sampled_trace_may_not_be_a_shortest_one():
    project("quorum.eligible = set() if", "quorum.eligible = quorum.eligible - isr if")
    gate = tidegauge("gate", "mine", "--workers=1")
    assert gate.code == 1
    assert "a shorter trace may exist" in gate.unwrapped


def test_the_headline_of_a_first_counterexample_keeps_any_other_limit():
    spec = load_spec("strong/policy-kip-101")
    outcome = check(spec, replace(DEFAULTS, method="quick"))
    assert outcome.explored.stopped is Stopped.FIRST_FOUND
    limited = outcome.with_reason(InconclusiveReason(ReasonKind.REQUEST, "Out of time.", Stopped.TIME_LIMIT))
    report = check_report(spec, limited, {}, 500, is_verbose=False)
    assert [each.text in report[0].text for each in limited.reasons] == [False, True]
