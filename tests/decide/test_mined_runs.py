"""A machine's mined runs refute its mutants without a search. They are only replayed, and never believed."""

import json
from dataclasses import replace
from types import SimpleNamespace

import pytest
from schedule import ran
from typed_edits import COMMITS, JOINS, project

from tidegauge.checker._base.observer import SILENT
from tidegauge.checker._base.verdict import Verdict
from tidegauge.checker._core.results.account import KNOWN
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._decide.check import decided
from tidegauge.checker._decide.command import CHECK
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.recovery_check import RecoveryCheck
from tidegauge.checker._decide.methods import known_runs, recovery, replayer
from tidegauge.checker._kafka.machine.originals.description import MAIN_INVARIANTS
from tidegauge.checker.options import QUICK, Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.evaluate import step_text

pytestmark = pytest.mark.usefixtures("elsewhere")

OPTIONS = Options(workers=1, method=QUICK)
MACHINES = ["small", "messages"]
NEVER_TRUNCATES = ("own.log.truncate(offset)", "pass")
IGNORES_PROPOSAL = ("(own.isr | own.proposal.isr)", "own.isr")
NEVER_JOINS = (JOINS, JOINS.replace(">=", ">"))
CRASH = "lose_power(replica=B, kept=0)"


def safety_check(spec):
    return BoundedCheck.from_spec(replace(spec, invariants=MAIN_INVARIANTS), OPTIONS, OPTIONS.clock(SILENT))


def loss_in(spec):
    check = ran(safety_check(spec), lambda each: known_runs.replay_mutant_violations(each, []))
    return next(map(check.trace_to, check.violated_invariants), None)


def stall_in(spec):
    return (
        ran(RecoveryCheck(spec, OPTIONS, OPTIONS.clock(SILENT)), recovery.replay_mutant_stuck_runs)
        .verdict_or_raise()
        .trace
    )


def checked(edits):
    return decided(load_spec(project("small", edits)), Options(workers=1), SILENT, CHECK)


@pytest.mark.slow("messages")
@pytest.mark.parametrize("name", MACHINES)
def test_the_runs_have_the_originals_steps_and_do_not_refute_it(name):
    spec = load_spec(project(name))
    check = safety_check(spec)
    runs = json.loads(check.edits.mutant_runs_file.read_bytes())
    steps = {step_text(check.protocol, each) for each in check.protocol.steps}
    for kind in ("losses", "stalls"):
        assert runs[kind]
        assert {step for run in runs[kind] for step in run} <= steps, "run make runs"
    assert loss_in(spec) is None
    assert stall_in(spec) is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "edit"), [("small", NEVER_TRUNCATES), ("small", IGNORES_PROPOSAL), ("messages", IGNORES_PROPOSAL)]
)
def test_a_replay_finds_a_loss(name, edit):
    assert loss_in(load_spec(project(name, edit))).is_counterexample


@pytest.mark.parametrize("text", ["", '{"losses": 1}', '{"losses": [[1]]}'])
def test_a_damaged_file_has_no_runs(text, tmp_path):
    file = tmp_path / "runs.json"
    file.write_text(text, encoding="utf-8")
    check = SimpleNamespace(
        spec=SimpleNamespace(_expects_all_to_hold=True), edits=SimpleNamespace(mutant_runs_file=file)
    )
    assert known_runs.load_mutant_runs(check, "losses") == []


@pytest.mark.slow
def test_a_spec_that_expects_a_violation_replays_none():
    spec = load_spec(project("small", NEVER_TRUNCATES, "expect.Agreement = { violated = 10 }"))
    assert loss_in(spec) is None


@pytest.mark.slow
def test_a_replay_finds_a_stall_once_the_invariants_are_proved():
    outcome = checked(NEVER_JOINS)
    assert outcome.invariants[-1].verdict is Verdict.VIOLATED
    assert outcome._account.replayed == KNOWN
    assert [each.verdict for each in outcome.invariants[:2]] == [Verdict.HOLDS] * 2


@pytest.mark.slow
def test_a_stall_has_no_needless_step(monkeypatch):
    padded = ("fetch_nothing(follower=B, leader=A)", "unknown()", CRASH, "fetch_nothing(follower=C, leader=A)")
    monkeypatch.setattr(recovery, "load_mutant_runs", lambda *_: [padded])
    assert run_of(stall_in(load_spec(project("small", NEVER_JOINS)))) == (CRASH,)


def test_a_state_that_only_looks_stuck_is_no_counterexample(monkeypatch):
    monkeypatch.setattr(replayer, "_looks_stuck", lambda *_: True)
    assert stall_in(load_spec(project("small"))) is None


@pytest.mark.slow
def test_a_shorter_trace_of_another_invariant_is_reported_beside_the_replayed_one(monkeypatch):
    """A's record is lost in three steps. A fencing takes one, and is on no replayed run."""
    run = ("write(leader=A)", "advance_high_watermark(leader=A)", "lose_power(replica=A, kept=0)")
    monkeypatch.setattr(known_runs, "load_mutant_runs", lambda *_: [run])
    monkeypatch.setattr(known_runs, "load_shipped_runs", tuple)
    calm = "\n@invariant\ndef calm(state: State) -> bool:\n    return not state.quorum.fenced\n\n\nactions = ["
    outcome = checked(
        (COMMITS, "pass", "\nactions = [", calm, "durability, agreement]", "durability, agreement, calm]")
    )
    assert {each.name: each.steps for each in outcome.invariants if each.trace} == {"Calm": 1, "Durability": 3}


@pytest.mark.slow
def test_a_shorter_trace_replaces_the_replayed_one(monkeypatch):
    padded = ("write(leader=A)", "advance_high_watermark(leader=A)", "fence_leader_and_elect(replica=A, successor=B)")
    padded += ("follow(follower=C, leader=B, epoch=1)", "become_leader(leader=B, epoch=1)")
    monkeypatch.setattr(known_runs, "load_mutant_runs", lambda *_: [padded])
    monkeypatch.setattr(known_runs, "load_shipped_runs", tuple)
    outcome = checked((COMMITS, "pass"))
    assert outcome.invariants[0].steps == 3
    assert not outcome._account.replayed
