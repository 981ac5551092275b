"""After an edit, `check` asks the cheapest question first, whichever property it is about."""

import json
import shutil
from dataclasses import replace
from pathlib import Path

import pytest
import typed_edits
from command_line import tidegauge
from machine_edits import COMMIT_BELOW_MIN_ISR, FLAG, NEXT, SMALL, after, new_action, project
from reports import check_report
from schedule import instead_of, skip_later_searches
from source_tree import ROOT

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.checks.command import CHECK, EXACT, GATE
from tidegauge.checker.core.result.account import LAST
from tidegauge.checker.decide.check import decided
from tidegauge.checker.heuristics.recovery.engine import RecoveryEngine
from tidegauge.checker.methods import guessing
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.staging import functions

pytestmark = pytest.mark.usefixtures("elsewhere")

STALLS = ("own.truncating = not cut.finished", "own.truncating = True")
COMMENT = ("# Failures", "# Faults")
HOLDS, VIOLATED, OPEN = Verdict.HOLDS, Verdict.VIOLATED, Verdict.INCONCLUSIVE


@pytest.fixture(autouse=True)
def _own_results(tmp_path, monkeypatch):
    """Machine code and proofs are shared, but the last counterexample is this test's."""
    monkeypatch.setattr("tidegauge.checker.methods.last_counterexample.source_hash", lambda: str(tmp_path))


def checked(*edits, spec=SMALL, command=CHECK, **options):
    shutil.rmtree("mine", ignore_errors=True)
    project(*edits, spec=spec)
    return decided(load_spec("mine/machine.py"), replace(DEFAULTS, **options), SILENT, command)


def verdicts(outcome):
    return [each.verdict for each in outcome.invariants]


@pytest.mark.slow
def test_the_last_counterexample_is_replayed_after_an_edit_and_only_then():
    first = checked(*COMMIT_BELOW_MIN_ISR)
    assert checked(*COMMIT_BELOW_MIN_ISR)._account.replayed == first._account.replayed != LAST
    for _ in "the edit", "a second check of it":
        again = checked(*COMMIT_BELOW_MIN_ISR, *COMMENT)
        assert (again._account.replayed, again.invariants[0].steps) == (LAST, first.invariants[0].steps)
        assert again._is_sampled("Durability")
        assert not {"compiling", "searching", "proving"} & again.phases.keys()


@pytest.mark.slow
@pytest.mark.parametrize("how", [{"cache": False}, {"command": GATE}, {"depth": 3}])
def test_other_questions_do_not_replay_it(how):
    checked(*COMMIT_BELOW_MIN_ISR)
    assert checked(*COMMIT_BELOW_MIN_ISR, *COMMENT, spec=f"progress = []\n{SMALL}", **how)._account.replayed != LAST


@pytest.mark.slow
def test_it_must_fit_the_bounds_and_the_edit():
    safety = f"progress = []\n{SMALL}"
    checked(*COMMIT_BELOW_MIN_ISR, spec=safety)
    assert verdicts(checked(spec=safety)) == [HOLDS, HOLDS]
    calm = safety.replace("epochs = 3, crashes = 1, losses = 1", "epochs = 1, crashes = 0, losses = 0")
    assert VIOLATED not in verdicts(checked(*COMMIT_BELOW_MIN_ISR, spec=calm))


@pytest.mark.slow
def test_the_last_stall_is_decided_anew():
    first = checked(*STALLS)
    assert (verdicts(first), first.reasons) == ([HOLDS, HOLDS, VIOLATED], ())
    again = checked(*STALLS, *COMMENT)
    assert (verdicts(again), again._account.replayed) == ([OPEN, OPEN, VIOLATED], LAST)
    headline = check_report(again._spec or load_spec("mine/machine.py"), again, {}, 500, is_verbose=False)[0].text
    assert again.reasons[0].text not in headline
    assert verdicts(checked()) == [HOLDS] * 3  # the same steps can be taken


@pytest.mark.slow
def test_a_proof_assumes_no_step_that_only_the_last_version_needed():
    def assumed(*edits):
        found = checked(*FLAG, *new_action("own.flag = True", name="warm_up"), *edits, spec="").invariants[-1]
        assert found.verdict is HOLDS
        return "warm_up" in " ".join(proviso.text for proviso in found._provisos)

    assert assumed("require(offset < len(source.log))", "require(offset < len(source.log), own.flag)")
    assert not assumed()


@pytest.mark.slow
@pytest.mark.parametrize("method", ["quick", "auto"])
def test_the_last_stall_hides_no_loss_that_is_cheap_to_find(method):
    checked(*STALLS)
    assert checked(*STALLS, *COMMIT_BELOW_MIN_ISR, method=method).invariants[0].verdict is VIOLATED


@pytest.mark.slow
def test_a_stall_leaves_no_query_unanswered():
    project(*STALLS, spec=SMALL)
    tidegauge(
        "check", "mine/machine.py", "--invariant=Recoverability", "--reach=state.next_record == 1", "--json=result.json"
    )
    result = json.loads(Path("result.json").read_text())
    assert (result["verdict"], len(result["witnesses"])) == ("violated", 2)  # the machine has one too


@pytest.mark.slow
def test_a_policy_replays_its_last_counterexample_too():
    Path("own.toml").write_text(
        'extends = "strong/policy-kip-279"\nmethod = "all-sizes"\nfeatures.truncation = "own.py"'
    )
    text = (ROOT / "tests/data/policies/at_most_two.py").read_text()
    found = []
    for comment in ("", "# edited"):
        Path("own.py").write_text(f"{text}\n{comment}\n")
        found.append(decided(load_spec("own.toml"), DEFAULTS, SILENT, CHECK))
    assert [(each.verdict, each._account.replayed == LAST) for each in found] == [(VIOLATED, False), (VIOLATED, True)]


@pytest.mark.slow
@pytest.mark.parametrize(("command", "expected"), [(CHECK, OPEN), (EXACT, HOLDS)])
def test_a_stall_ends_only_check_before_lemmas_are_learned(command, expected, monkeypatch):
    for method in (guessing.guess_lemmas, guessing.guess_and_weaken, guessing.guess_with_history):
        instead_of(monkeypatch, method, lambda *_: ())
    never_ready = (*FLAG, *after("own.truncating = not cut.finished", "own.flag = len(own.log) > 5"))
    joins = ("max(own.high_watermark, own.epoch_start)", "own.high_watermark, own.flag")
    outcome = checked(*never_ready, *joins, spec=SMALL.replace("replicas = 2", "replicas = 3"), command=command)
    assert (outcome.invariants[0].verdict, outcome.invariants[-1].verdict) == (expected, VIOLATED)
    assert ("learning lemmas" in outcome.phases) <= (expected is HOLDS)


@pytest.mark.slow
def test_no_plan_is_sought_if_none_could_be_accepted(monkeypatch):
    monkeypatch.delattr(RecoveryEngine, "find_proof")
    marks = f"pass{NEXT}if state.next_epoch == epochs: own.flag = True"
    outcome = checked(*FLAG, *after("state.requests[epoch].isr = set()", marks))
    assert verdicts(outcome) == [HOLDS, HOLDS, OPEN]
    assert "become_leader" in outcome.reasons[0].text


@pytest.mark.slow
def test_a_right_edit_compiles_no_search(monkeypatch):
    skip_later_searches(monkeypatch)
    monkeypatch.delattr("tidegauge.checker.checks.bounded.compiled")
    assert verdicts(checked("max(own.high_watermark, own.epoch_start)", "len(own.log)", spec="")) == [HOLDS] * 3


@pytest.mark.slow
def test_the_advice_on_a_threshold_stages_only_its_action_even_if_that_has_no_step(monkeypatch):
    def counted(stage, actions):
        stage_actions(stage, actions)
        is_whole.append(stage.only is None)

    edit = typed_edits.after(
        "require(follower != leader, follower in own.isr, number(own.positions[follower]) < len(own.log))",
        "require(len(own.isr) > 3)",
    )
    spec = load_spec(typed_edits.project("small", edit))
    assert "propose_shrink" not in {each.action for each in spec.full_protocol().steps}
    is_whole, stage_actions = [], functions._stage_actions
    monkeypatch.setattr(functions, "_stage_actions", counted)
    assert out_of_reach(spec)["Durability"].bound == "replicas"
    assert is_whole.count(True) == 1  # with every bound raised


@pytest.mark.slow
def test_a_machine_that_widens_early_is_still_searched_to_its_end():
    """Its first levels suggest five times as many states as it has, and the learner does not find the checksum."""
    edits = [*typed_edits.field("Controller", *(f"{name}: Annotated[int, Range(0, 22)]" for name in (*"abc", "total")))]
    for name in "abc":
        edits += typed_edits.action(
            f"set_{name}(value: Annotated[int, Range(1, 22)])",
            f"require(state.quorum.{name} == 0)",
            f"state.quorum.{name} = value",
            "state.quorum.total = (state.quorum.total + value) % 23",
            by="by=Controller",
        )
    checksum = """
@invariant
def adds_up(state: State) -> bool:
    q = state.quorum
    return not (q.a > 0 and q.b > 0 and q.c > 0 and state.acknowledged) or q.total == (q.a + q.b + q.c) % 23
"""
    edits += ["\nactions = [", f"{checksum}\n\nactions = [", "agreement],", "agreement, adds_up],"]
    bounds = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 0, losses = 0 }"
    spec = load_spec(typed_edits.project("small", edits, f"progress = []\n{bounds}"))
    assert verdicts(decided(spec, DEFAULTS, SILENT, CHECK)) == [HOLDS] * 3
