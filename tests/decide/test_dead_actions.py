"""A proof is easy where an action cannot run, so `auto` looks for the actions that custom code touches."""

import json
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from schedule import run_gate_in_this_process, with_budgets
from tiny_protocols import source
from unjudged import check

from tidegauge.checker import pytest_plugin
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks.command import GATE
from tidegauge.checker.decide.check import decided
from tidegauge.checker.methods import action_coverage
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of

pytestmark = pytest.mark.usefixtures("elsewhere")

#: `n` stops at 8, and `pad` makes the space larger than the search for actions.
SMALL = "var n: Range(0, 9)\nvar x y: Bool()\naction count: s.n < 8 -> s.n = s.n + 1\ninvariant safe: ~s.x\n"
LARGE = SMALL + "var pad: Set(Range(0, 19))\naction grow(k: Range(0, 19)): s.pad.add(k)\n"
DEAD = "action dead: s.n == 9 -> s.y = True\n"
#: Only a search that goes deep sees it.
DEEP = "var m: Range(0, 200)\naction climb: s.m < 200 -> s.m = s.m + 1\naction deep: s.m == 200 -> s.y = True\n"
IDLE, NOT_IDLE, UNSEEN = "action never enabled", "action enabled after all", "action not seen"
LOSS = "NoAcknowledgedLoss"
BOUNDS = "[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\nepochs = 2\ncrashes = 0\nlosses = 0\n"


def written(text, idle=(), name="own.toml"):
    """A spec that inherits `auto` from `base.toml`; with that name, one that states it."""
    Path("own.py").write_text(source(text))
    base = 'title = "t"\nprotocol = "own.py:tiny"\ninvariants = ["Safe"]\nmethod = "auto"\nexpect.Safe = "holds"\n'
    Path("base.toml").write_text(base)
    Path(name).write_text((base if name == "base.toml" else 'extends = "base.toml"\n') + f"never_enabled = {[*idle]}")
    return name


def gated(*arguments):
    """The exit code, and the kinds of the unexpected findings and of the notices, by name."""
    ended = tidegauge("gate", *arguments, "--workers", "1", "--json", "out.json")
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    (judged,) = document["specs"]
    findings, notices = (
        {each["name"]: each["kind"] for each in judged.get(key, ()) if each["kind"] != "as wished"}
        for key in ("findings", "notices")
    )
    return ended.code, findings, notices


@pytest.mark.parametrize(
    ("text", "idle", "unseen"),
    [
        pytest.param(SMALL + DEEP, (), (), id="only the search sees it"),
        pytest.param(SMALL + DEAD, ("dead",), (), id="by a complete search"),
        pytest.param(LARGE + DEAD + "lemma low: s.n < 9", ("dead",), (), id="by a lemma"),
        pytest.param(LARGE + DEAD, ("dead",), (), id="by induction"),
        pytest.param(LARGE + "action dead: False -> s.y = True", ("dead",), (), id="without steps"),
        pytest.param(LARGE + DEEP, (), ("deep",), id="can run, but late"),
    ],
)
def test_only_what_is_shown_is_called_never_enabled(monkeypatch, text, idle, unseen):
    with_budgets(monkeypatch, DEAD_ACTION_LEARNING=0)
    with_budgets(monkeypatch, SINGLE_SAMPLE=100)
    monkeypatch.setattr(action_coverage, "MAX_BFS_STATES", 5000)
    outcome = check(load_spec(written(text)))
    assert (outcome.invariants[0].method, outcome.never_enabled, outcome._unseen) == ("proof", idle, unseen)


def test_a_stored_proof_about_one_action_is_not_taken_for_another(monkeypatch):
    with_budgets(monkeypatch, DEAD_ACTION_LEARNING=0)
    with_budgets(monkeypatch, SINGLE_SAMPLE=100)
    monkeypatch.setattr(action_coverage, "MAX_BFS_STATES", 5000)
    found = [check(load_spec(written(LARGE + DEAD + DEEP, [excused]))).never_enabled for excused in ("dead", "deep")]
    assert found == [(), ("dead",)]


@pytest.mark.slow
def test_a_dead_action_fails_unless_it_is_declared():
    assert gated(written(SMALL + DEAD)) == (1, {"dead": IDLE}, {})
    assert gated(written(SMALL + DEAD, ["dead"], "base.toml")) == (0, {}, {})


def test_assert_holds_fails_on_a_dead_action():
    with pytest.raises(AssertionError, match="dead"):
        pytest_plugin.assert_holds(written(SMALL + DEAD))


@pytest.mark.slow
def test_a_false_never_enabled_fails():
    assert gated(written(SMALL, ["count"])) == (1, {"count": NOT_IDLE}, {})
    assert gated(written(SMALL, ["count"], "base.toml")) == (1, {"count": NOT_IDLE}, {})


@pytest.mark.slow
def test_width_search_sees_a_deep_action():
    assert gated(written(LARGE + DEEP)) == (0, {}, {})


@pytest.mark.slow
def test_an_action_that_is_not_seen_is_named_and_passes(monkeypatch):
    rare = LARGE + "var m: Range(0, 3)\naction twice: s.m < 2 -> s.m = s.m + 2\naction deep: s.m == 3 -> s.y = True\n"
    assert gated(written(rare)) == (1, {"deep": IDLE}, {})

    rare += "var other: Bool()\n"  # or the gate would reuse its result
    run_gate_in_this_process(monkeypatch)
    with_budgets(monkeypatch, DEAD_ACTION_LEARNING=0)
    assert gated(written(rare)) == (0, {}, {"deep": UNSEEN})
    assert gated(written(rare, ["deep"], "base.toml"))[:2] == (3, {"deep": "inconclusive"})
    ended = tidegauge("check", written(rare), "--workers", "1", "--json", "out.json")
    assert (json.loads(Path("out.json").read_text())["not_seen"], "deep" in ended.out) == (["deep"], True)


def on_preset(text):
    head = f'title = "t"\nextends = "releases/kafka-4.4-fixed"\ninvariants = {[LOSS]}\n'
    Path("own.toml").write_text(f'{head}{text}\n{BOUNDS}[expect]\n{LOSS} = "holds"\n')
    return "own.toml"


@pytest.mark.slow
def test_a_shipped_model_without_claims_is_not_walked():
    assert not {"searching deeper", "looking for actions"} & {
        *decided(load_spec(on_preset("")), Options(), SILENT, GATE).phases
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    ("relation", "found"), [(">", {"propose_expansion": IDLE, "Recoverability": "unexpectedly violated"}), (">=", {})]
)
def test_a_rule_under_which_no_follower_joins_the_isr_fails(relation, found):
    body = f"state.replicas[leader].positions[follower] {relation} state.replicas[leader].log.length"
    Path("rule.py").write_text(f"def ours(state, leader, follower):\n    return {body}\n")
    notices = {"propose_expansion": "undeclared restriction"}
    assert gated(on_preset('[features]\nisr_expansion = "rule.py:ours"')) == (int(bool(found)), found, notices)


@pytest.mark.slow
def test_a_false_never_enabled_on_a_preset_fails():
    assert gated(on_preset('never_enabled = ["propose_shrink"]')) == (1, {"propose_shrink": NOT_IDLE}, {})


def with_handler(action, statement, more=""):
    install = f"def install(model):\n    model.variables(seen=Bool())\n    model.before({action!r}, mine)\n"
    Path("mine.py").write_text(f"from tidegauge.model.language import *\ndef mine(state):\n    {statement}\n{install}")
    return on_preset(f'mechanisms = ["mine.py"]\n{more}')


@pytest.mark.parametrize(
    ("action", "statement", "is_restricted"),
    [
        ("controller_accepts_late_copy", "require(state.seen)", True),
        ("propose_shrink", "require(False)", True),
        ("late_fetch_arrives", "state.seen = True", False),
        pytest.param("leader_replays_partition", "require(state.seen)", False, id="the steps that contain it"),
        pytest.param("lose_power", "state.seen = True", False, id="the bounds leave it no step"),
    ],
)
def test_an_action_may_stay_idle_unless_a_mechanism_restricts_it(action, statement, is_restricted):
    source = load_spec(with_handler(action, statement)).protocol_source
    assert traits_of(source).restricted_actions() == [action] * is_restricted


@pytest.mark.slow
@pytest.mark.parametrize(
    ("action", "statement", "method"),
    [("controller_accepts_late_copy", "require(state.seen)", "auto"), ("propose_shrink", "require(False)", "search")],
)
def test_a_mechanism_that_disables_an_action_which_may_stay_idle_fails(action, statement, method):
    code, findings, _ = gated(with_handler(action, statement, f'method = "{method}"'))
    assert (code, findings[action]) == (1, IDLE)


@pytest.mark.slow
def test_a_handler_of_an_action_that_the_bounds_leave_no_step_passes():
    assert gated(with_handler("lose_power", "state.seen = True")) == (0, {}, {"lose_power": UNSEEN})
