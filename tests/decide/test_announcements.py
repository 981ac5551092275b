"""A check says each result when it is known, and never that of a side check."""

import queue
import re
import sys
from dataclasses import replace
from pathlib import Path

import pytest
from command_line import HOLDS, VIOLATES, tidegauge
from schedule import ran
from typed_edits import JOINS, WRITES, project

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.announcer import Announcer
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.checklist import Checklist
from tidegauge.checker.checks.command import CHECK
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.partial_results import PARTIAL_RESULTS, PartialResults
from tidegauge.checker.checks.spec_variants import derive_spec
from tidegauge.checker.core.result.outcome import PROOF, InvariantOutcome
from tidegauge.checker.core.search.explore import breadth_first
from tidegauge.checker.decide.check import decided
from tidegauge.checker.methods import known_runs
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.report.console import ProgressLine, live_progress
from tidegauge.checker.review.comparison import design
from tidegauge.checker.spec import load_spec
from tidegauge.model.internal.switches import switched

pytestmark = pytest.mark.usefixtures("elsewhere")

#: A shipped run refutes this edit, also with min ISR 3.
LOSES = "len(own.log) if own.truncating else", "own.high_watermark if own.truncating else"

COUNTER = """
from typing import Annotated
from tidegauge.model.plain import Range, Struct, action, invariant, protocol, require

class State(Struct):
    count: Annotated[int, Range(0, 7)]

@action
def count(state: State) -> None:
    require(state.count < 6)
    state.count += 1

@invariant
def stays_at_zero(state: State) -> bool:
    return state.count == 0

@invariant
def stays_below_seven(state: State) -> bool:
    return state.count < 7

counter = protocol("counter", variables=State, actions=[count], invariants=[stays_at_zero, stays_below_seven])
"""


def said(errors):
    """Each line's result, without its bounds, and what it leaves open."""
    pattern = r"So far: (.*?)(?: \(.*?\))?\. (?:Still open: |The check may stop [\w ,]+|Preparing the report)(.*?)\."
    return re.findall(pattern, " ".join(errors.split()))


def test_a_result_is_said_once_and_not_under_quiet():
    loud = tidegauge(*HOLDS, "--method=auto")
    assert len(said(loud.err)) == len(set(said(loud.err))) > 0
    assert "So far" not in loud.out
    assert tidegauge(*HOLDS, "--method=auto", "--quiet").err == ""


def test_a_complete_search_has_only_its_report():
    assert said(tidegauge(*VIOLATES).err) == []


def test_a_large_search_says_a_violation_once_while_it_goes_on(monkeypatch):
    monkeypatch.setattr(breadth_first, "WORTH_REPORTING", 1)
    Path("counter.py").write_text(COUNTER, encoding="utf-8")
    ended = tidegauge("check", "counter.py", "--workers=1")
    ((result, _),) = said(ended.err)
    assert "StaysAtZero" in result
    assert ended.code == 1


def test_a_terminal_has_a_row_for_each_property():
    shown = ProgressLine()
    Checklist(shown, "first", "second")
    announcer = Announcer(shown, ["Safe", "Recoverability"], tries_all_sizes=False)
    announcer.report_new_verdicts([InvariantOutcome("Safe", Verdict.HOLDS, method=PROOF, _bounds=(("records", 3),))])
    assert shown.lines(80)[1:] == ["  … first", "  Safe            proved within bounds", "  Recoverability  open"]


@pytest.mark.slow
def test_a_violation_is_said_before_it_is_shortened(monkeypatch):
    def shortened(trace):
        sys.stderr.write("shortening")
        return trace

    monkeypatch.setattr(known_runs, "drop_needless_steps", shortened)
    ended = tidegauge("check", str(project("", LOSES)), "--no-cache", "--workers=1")
    before, after = ended.err.split("shortening", maxsplit=1)
    assert [result for result, _ in said(before)] == ["Durability is violated within bounds"]
    assert said(after) == []


@pytest.mark.slow
@pytest.mark.parametrize(("bounds", "lines"), [({"records": 4}, 1), ({"min_insync": 3}, 0)])
def test_a_loss_in_another_cluster_is_not_announced(bounds, lines, capsys):
    spec = load_spec(project("", LOSES))
    names = ["Durability"]
    shown = ProgressLine()
    spec, settings = replace(spec, invariants=names), (DEFAULTS, DEFAULTS.clock(shown), CHECK)
    check = MachineCheck(spec, names, *settings, base_check=BoundedCheck.from_spec(spec, *settings), is_announced=True)
    with switched(PARTIAL_RESULTS, PartialResults(announcer=Announcer(shown, names, tries_all_sizes=True))):
        assert ran(
            check.new_subcheck(derive_spec(spec, bounds, names)), known_runs.replay_known_runs
        ).violated_invariants
    assert len(said(capsys.readouterr().err)) == lines


@pytest.mark.slow
def test_a_pass_is_told_from_its_scenario_to_recovery():
    file = project("", spec='[scenarios.write]\nsteps = ["write(leader=A)"]')
    assert said(tidegauge("check", str(file), "--workers=1").err) == [
        ("1 scenario passed", "all other runs"),
        ("Durability and Agreement are proved within bounds", "Recoverability, larger sizes and caveats"),
        ("Durability and Agreement are proved for all sizes and any cluster", "Recoverability and caveats"),
        ("Recoverability is proved for all sizes", "caveats"),
    ]


@pytest.mark.slow
def test_a_stall_follows_the_invariants():
    ended = tidegauge("check", str(project("", (JOINS, JOINS.replace(">=", ">")))), "--workers=1")
    assert [result for result, _ in said(ended.err)] == [
        "Durability and Agreement are proved within bounds",
        "Recoverability is violated within bounds",
    ]


@pytest.mark.slow
def test_a_gate_says_early_what_a_check_says():
    Path("ours.toml").write_text('extends = "two-phase-commit"\nmethod = "auto"')
    check, gate = (tidegauge(command, "ours.toml", "--no-cache", "--workers=1") for command in ("check", "gate"))
    assert said(gate.err) == said(check.err) != []
    assert tidegauge("gate", "ours.toml", "--no-cache", "--workers=1", "--quiet").err == ""


def test_a_phase_is_shown_only_while_it_runs():
    shown = ProgressLine()
    with DEFAULTS.clock(shown).phase("outer"):
        with DEFAULTS.clock(shown).phase("inner"):
            shown.done(1, 2, "parts")
        assert shown.parts[0].split(", ")[:-1] == ["outer"]
    assert "outer" not in shown.parts[0]


def test_no_stage_runs_after_the_last_stage_or_after_a_counterexample():
    shown = ProgressLine()
    Checklist(shown, "only").finish_stage(has_passed=True)
    assert shown.parts[1:] == ("✓ only",)
    decided(load_spec("lock-service-unfenced"), replace(DEFAULTS, method="quick"), shown, CHECK)
    assert shown.parts[1:] == ()


def test_a_log_gets_a_running_stage_once(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.report.console.HEARTBEAT_SECONDS", 0.001)
    shown = ProgressLine()
    Checklist(shown, "first", "second")
    writes = queue.Queue()
    monkeypatch.setattr(sys.stderr, "write", writes.put)
    with live_progress(_resumed=shown):
        assert [writes.get(timeout=60).count("\n") for _ in range(3)] == [3, 1, 1]


@pytest.mark.parametrize("command", ["check", "gate"])
def test_a_terminal_shows_progress_before_the_model_is_loaded(command, monkeypatch):
    monkeypatch.setenv("FORCE_COLOR", "1")
    monkeypatch.setenv("TERM", "xterm")
    ended = tidegauge(command, "missing.toml")
    assert (ended.code, "starting" in ended.err) == (2, True)


def test_a_violation_promises_no_further_verdict(capsys):
    announcer = Announcer(ProgressLine(), ["Safe", "Live"], tries_all_sizes=True)
    announcer.report_new_verdicts([InvariantOutcome("Safe", Verdict.VIOLATED)])
    assert [still_open for _, still_open in said(capsys.readouterr().err)] == [""]


@pytest.mark.parametrize(("flags", "has_proof"), [([], True), (["--reach=True"], False)])
def test_the_checklist_has_a_proof_only_if_there_is_an_invariant(flags, has_proof, monkeypatch):
    plans = []
    monkeypatch.setattr(ProgressLine, "_planned", lambda _, plan: plans.append(plan))
    assert tidegauge("check", "two-phase-commit", "--method=auto", "--workers=1", *flags).code == 0
    assert any(plans)
    assert any("Proof" in plan for plan in plans) == has_proof


@pytest.mark.parametrize(("terminal", "is_erased"), [("xterm", True), ("dumb", False)])
def test_an_early_verdict_is_erased_with_the_progress(terminal, is_erased, monkeypatch, capsys):
    monkeypatch.setenv("TERM", terminal)
    monkeypatch.setattr("sys.stderr.isatty", lambda: True)
    with live_progress() as shown:
        Announcer(shown, ["Safe"], tries_all_sizes=False).report_new_verdicts([InvariantOutcome("Safe", Verdict.HOLDS)])
        assert bool(said(" ".join(shown.lines(80)))) == is_erased
    assert "Safe" in capsys.readouterr().err


#: This blocks the second write, and the spec does not declare it.
ONE_WRITE = WRITES, "not own.log.is_full, state.next_record < 1)"
TWO_RECORDS = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 1, crashes = 0, losses = 0 }"


def test_a_reached_condition_is_not_compared_with_the_original(monkeypatch):
    monkeypatch.setattr(design, "_compare_with_base", lambda *_: pytest.fail("compared"))
    result = tidegauge("check", str(project("", ONE_WRITE, TWO_RECORDS)), "--workers=1", "--reach=write")
    assert (result.code, "REACHED in 1 step" in result.out) == (0, True)


@pytest.mark.parametrize(
    "flags",
    [
        ["--reach=state.next_record == 2"],
        ["--reach=write", "--reach=state.next_record == 2"],
    ],
    ids=["unreachable", "partly-reached"],
)
def test_a_claim_about_all_runs_keeps_the_warning_of_a_restriction(flags):
    result = tidegauge("check", str(project("", ONE_WRITE, TWO_RECORDS)), "--workers=1", *flags)
    assert "But your edit restricts write." in " ".join(result.out.split())


def test_a_property_beside_a_run_to_find_is_judged():
    flags = "--reach=write", "--never=state.next_record == 2"
    result = tidegauge("check", str(project("", ONE_WRITE, TWO_RECORDS)), "--workers=1", *flags)
    assert (result.code, 'restricts = ["write"]' in result.unwrapped) == (1, True)
