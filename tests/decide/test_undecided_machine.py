"""What a check says of a machine that the written lemmas do not prove."""

import json
from pathlib import Path

import pytest
from command_line import tidegauge
from schedule import instead_of, with_budgets
from typed_edits import COMMITS, action, field, project

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.verdict import Stopped, Verdict
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.machine import MachineCheck
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.decide.outcome.bounded import build_bounded_outcome
from tidegauge.checker.decide.plans import machine  # noqa: F401  (its rows must read the unpatched group)
from tidegauge.checker.methods import guessing, induction, learning, sampling, searches, walks
from tidegauge.checker.methods.plans import budgets
from tidegauge.checker.methods.ruled_out import rule_out_smaller_bounds
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

FILE = "mine/machine.py"
TWO = "progress = []\nbounds = { replicas = 2 }"
OPTIONS = Options(method="quick", workers=1)
NOTHING = action("idle(replica: Replica)", "require(own.up, len(own.log) > 1)")


def after_smaller_searches(edit, monkeypatch, states=20_000):
    monkeypatch.setattr(BoundedCheck, "exceeds_short_search", True)
    check = BoundedCheck.from_spec(load_spec(project("", edit, TWO)), OPTIONS, OPTIONS.clock(SILENT))
    search = Row("search", searches.try_remainder, budget=budgets.FixedBudget(states))
    return build_bounded_outcome(check.run_plan([Row("smaller", rule_out_smaller_bounds, plan=[search])]), "quick")


@pytest.mark.slow
def test_a_complete_search_at_smaller_bounds_is_no_verdict_but_can_be_gated(monkeypatch):
    outcome = after_smaller_searches((), monkeypatch)
    found = outcome._account.ruled_out
    assert {each.verdict for each in outcome.invariants} == {Verdict.INCONCLUSIVE}
    assert found.states <= 20_000
    Path("mine/machine.toml").write_text(f'protocol = "machine.py"\nprogress = []\n{found.spec}')
    searched = json.loads(tidegauge("check", FILE, "--method=search", "--workers=1", "--json=-").out)
    assert (searched["bounds"], searched["explored"]["distinct"]) == (found.bounds, found.states)
    assert "Agreement is not exercised" in found.text  # it needs two records
    (entry,) = json.loads(tidegauge("gate", "mine", "--workers=1", "--json=-").out)["specs"]
    assert {finding["kind"] for finding in entry["findings"]} == {"as wished", "not exercised"}


@pytest.mark.slow
def test_no_spec_is_offered_where_an_edited_action_never_runs(monkeypatch):
    found = after_smaller_searches(NOTHING, monkeypatch)._account.ruled_out
    assert (found.bounds["log_size"], found.spec) == (1, "")


@pytest.mark.slow
def test_a_loss_at_smaller_bounds_is_replayed_at_the_specs_own(monkeypatch):
    outcome = after_smaller_searches((COMMITS, ""), monkeypatch, 100_000)
    trace = next(each.trace for each in outcome.invariants if each.trace)
    assert (dict(trace.bounds)["log_size"], outcome._account.ruled_out) == (3, None)


@pytest.fixture
def events(monkeypatch):
    """The turns of learning and of the walks. Only the third turn of learning can prove anything."""
    found = []

    def lesson(check, work):
        found.append(work)
        return induction.prove_by_induction(check) if work >= 60_000 else ()

    def noted(check, states):
        found.append(("walks", states))
        return walks.take_turn(check, states)

    instead_of(monkeypatch, learning.learn_lemmas, lesson)
    instead_of(monkeypatch, walks.take_turn, noted)
    with_budgets(monkeypatch, FIRST_WALKS=500_000)
    monkeypatch.setattr(MachineCheck, "written_lemmas_suffice", False)
    for method in (induction.prove_optimistically, induction.prove_by_induction, guessing.guess_with_history):
        instead_of(monkeypatch, method, lambda *_: ())
    with_budgets(monkeypatch, SHORT_SAMPLE=1_000, LONG_SAMPLE=1_000, TRIAL_BFS=1_000, MAX_AFFORDABLE_BFS=0)
    return found


def checked(edit):
    ended = tidegauge("check", str(project("", edit, TWO)), "--workers=1", "--no-cache", "--json=-")
    return ended.code, json.loads(ended.out)


@pytest.mark.slow
def test_a_loss_at_larger_bounds_is_found_before_any_lesson(events):
    code, result = checked((COMMITS, f"require(offset > 2 or {COMMITS[8:]}"))
    assert (code, events) == (1, [("walks", 500_000)])
    assert result["bounds"]["log_size"] == 4


@pytest.mark.slow
def test_the_walks_take_turns_with_the_learner_and_double(events):
    assert checked(())[0] == 0
    assert events[:6] == [("walks", 500_000), 6_000, ("walks", 1_000_000), 20_000, ("walks", 2_000_000), 60_000]


@pytest.mark.slow
def test_a_model_error_that_only_the_walks_meet_is_reported(events, monkeypatch):
    instead_of(monkeypatch, sampling.sample_unless_cached, lambda *_: ())
    looks = action("look(replica: Replica)", "own.seen = len(own.log)")
    project("", (*field("Broker", "seen: Annotated[int, Range(0, 3)]"), *looks), TWO)
    ended = tidegauge("check", FILE, "--workers=1", "--no-cache")
    assert 60_000 in events  # the first bounds still get their proof
    assert ended.code == 2
    assert "seen" in ended.out + ended.err


@pytest.mark.slow
def test_larger_bounds_do_not_overtake_an_expected_violation(events):
    late = "len(state.acknowledged) < 3 or state.next_epoch < 4 or state.crashes_left > 0"
    own = "\nactions = [", f"\n@invariant\ndef few_acks(state: State) -> bool:\n    return {late}\n\n\nactions = ["
    spec = f'{TWO}\nwithin_bounds = ["Durability", "Agreement"]\nexpect.FewAcks = {{ violated = 16 }}'
    project("", (*own, "agreement]", "agreement, few_acks]"), spec)
    assert tidegauge("gate", "mine", "--workers=1", "--no-cache").code == 0
    assert ("walks", 500_000) not in events


@pytest.mark.slow
def test_recovery_is_decided_before_larger_bounds_and_the_exit_code_waits(monkeypatch):
    def ended(*_):
        raise LimitReached(Stopped.TIME_LIMIT)

    # The plans hold the property itself, so replacing it in the class would not reach them.
    monkeypatch.setattr(MachineCheck.written_lemmas_suffice.fget, "__code__", (lambda _check: False).__code__)
    instead_of(monkeypatch, walks.take_later_turn, ended)
    idle = 'never_enabled = ["lose_power", "register_uncleanly", "fetch_out_of_range"]'
    project("", spec=f"{idle}\nbounds = {{ replicas = 2, crashes = 0 }}")
    ended = tidegauge("check", FILE, "--workers=1", "--json=-")
    verdicts = {name: each["verdict"] for name, each in json.loads(ended.out)["invariants"].items()}
    assert (ended.code, verdicts) == (3, dict.fromkeys(["Durability", "Agreement", "Recoverability"], "holds"))


@pytest.mark.slow
def test_a_long_log_is_searched_although_a_wrong_term_has_cost_the_written_proof():
    hidden = "own.epoch_start > 0 and offset > own.epoch_start + own.epoch_start + own.epoch_start"
    term = '@restates("electable")\ndef nobody(state, replica):\n    return False'
    edit = (
        *(COMMITS, f"require(({hidden}) or {COMMITS[8:]}"),
        *("\nactions = [", f"\nfrom tidegauge.model.kafka.argument import restates\n{term}\nactions = ["),
        *("witnesses=[", "lemmas=[nobody], witnesses=["),
    )
    assert tidegauge("check", str(project("", edit, TWO)), "--workers=1").code == 1
