"""A design cannot pass by taking Kafka's steps away, or by commits that nobody is told of."""

import json
import shutil
from pathlib import Path

import jsonschema
import pytest
from command_line import tidegauge
from schedule import run_gate_in_this_process, with_budgets
from source_tree import ROOT

from tidegauge import Verdict, check
from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, SpecError

SCHEMA = json.loads((ROOT / "docs/result.schema.json").read_text(encoding="utf-8"))
SMALL = "bounds = { replicas = 2, min_insync = 1, epochs = 2, crashes = 0, losses = 0 }"
IMPORTS = "from tidegauge.model.kafka import write_record\nfrom tidegauge.model.language import *\n"

IGNORING = """def install(model):
    usual = model.get("write")
    @action
    def write(state, leader: Replica):
        with when(state.next_epoch == 1): usual(state, leader)
    model.replace("write", write)
"""

pytestmark = pytest.mark.usefixtures("elsewhere")


@pytest.fixture(autouse=True)
def _files(tmp_path):
    shutil.copytree(ROOT / "tests/data/restrictions", tmp_path, dirs_exist_ok=True)


def written(mechanism, more=SMALL, base="kraft/kafka-4"):
    if not mechanism.endswith(".py"):
        Path("mine.py").write_text(IMPORTS + mechanism)
        mechanism = "mine.py"
    head = f'extends = "{base}"\nmethod = "auto"\nmechanisms = ["{mechanism}"]\ninvariants = ["Durability"]\n'
    Path("spec.toml").write_text(f'{head}reachable = []\n{more}\n[expect]\nDurability = "holds"\n')
    return "spec.toml"


def document(*arguments):
    found = json.loads(tidegauge(*arguments, "--workers", "1", "--json", "-").out)
    jsonschema.validate(found, SCHEMA)
    return found


def handler(body, where='on("become_leader", mine)', takes="leader"):
    """The body is on line 4."""
    return f"def mine(state, {takes}):\n    {body}\ndef install(model):\n    model.{where}\n"


def compared(mechanism, **how):
    return design_of(load_spec(written(mechanism)), **how)


@pytest.mark.parametrize(
    ("mechanism", "expected"),
    [
        ("warm.py", ("become_leader", "blocks", 8)),
        (handler("state.requests[1].leader = none", 'after("write", mine)'), ("write", "weakens", 4)),
        (IGNORING, ("write", "blocks", 7)),
        (handler("write_record(state, leader)", 'after("write", mine)'), ("write", "blocks", 4)),
        (handler("require(False)", 'before("write", mine)'), ("write", "blocks", 4)),
        (
            handler("return state.next_record > 0", 'override("isr_expansion", mine)', "a, b"),
            ("propose_expansion", "blocks", 4),
        ),
        ('def install(model):\n    model.replace("elect_preferred")\n', ("elect_preferred", "removes", 4)),
        (handler("state.next_epoch = 2", 'after("write", mine)'), ("write", "weakens", 4)),
        (handler('reset(state, "acknowledged")', 'after("become_leader", mine)'), ("become_leader", "weakens", 4)),
        (handler("state.next_epoch = 2", 'on("start", mine)', ""), ("start", "replaces", 4)),
        (
            (
                "@invariant\ndef durability(state):\n    return state.next_epoch > 0\n"
                "def install(model):\n    model.add(durability)\n"
            ),
            ("Durability", "replaces", 3),
        ),
    ],
    ids=["handler", "message", "ignored", "call", "never", "rule", "removal", "bound", "history", "start", "invariant"],
)
def test_each_kind_of_restriction_is_named_with_its_line(mechanism, expected):
    found = [(each["action"], each["kind"], each["line"]) for each in compared(mechanism).document()["restrictions"]]
    assert found[0] == expected
    assert {name for name, *_ in found} == {expected[0]}


def test_a_file_of_invariants_cannot_replace_durability_unnoticed():
    Path("own.py").write_text(f"{IMPORTS}@invariant\ndef durability(state):\n    return state.next_epoch > 0\n")
    spec = load_spec(written(handler("pass"), f'own_invariants = "own.py"\n{SMALL}'))
    assert design_of(spec).restricted == ["Durability"]


def test_an_effect_is_listed_and_an_implied_guard_is_not():
    body = "require(state.replicas[leader].log.length > 0); state.replicas[leader].epoch_start = 0"
    design = compared(handler(body, 'after("write", mine)'))
    assert (design.restricted, design.effects) == ([], {"write": ["replicas.epoch_start"]})


@pytest.mark.slow
def test_for_all_sizes_a_guard_beyond_the_bounds_counts():
    mechanism = handler("require(state.replicas[leader].log.length < 4)")
    assert compared(mechanism).restricted == []
    assert compared(mechanism, any_size=("log_size", "records")).restricted == ["become_leader"]


@pytest.mark.slow
@pytest.mark.parametrize("command", ["check", "certify"])
def test_every_verdict_names_the_line(command):
    (found,) = document(command, written("warm.py"))["restrictions"]
    assert found == {"action": "become_leader", "kind": "blocks", "file": "warm.py", "line": 8, "declared": False}
    assert "warm.py:8" in tidegauge(command, "spec.toml", "--workers", "1").out


@pytest.mark.slow
@pytest.mark.parametrize(("key", "code"), [("", 0), ("restricts = []", 1), ('restricts = ["become_leader"]', 0)])
def test_the_gate_fails_on_what_the_key_leaves_out(key, code):
    reports = ("--junit", "j.xml", "--sarif", "s.sarif", "--summary", "s.md", "--report", "pages")
    assert document("gate", written("warm.py", f"{key}\nprogress = []\n{SMALL}"), *reports)["exit_code"] == code
    assert all(
        "warm.py:8" in Path(each).read_text().replace("\\", "") for each in (*reports[1:6:2], "pages/index.html")
    )


@pytest.mark.slow
def test_with_the_key_an_action_that_is_never_seen_does_not_pass(monkeypatch):
    """The gate proves that this action cannot run, and fails. Without that proof, it is inconclusive."""
    spec = written("admits_nobody.py", 'restricts = ["propose_expansion"]\nprogress = []', "releases/kafka-4.4-fixed")
    gate = document("gate", spec)
    assert gate["exit_code"] == 1
    assert "action never enabled" in [finding["kind"] for finding in gate["specs"][0]["findings"]]

    run_gate_in_this_process(monkeypatch)
    with_budgets(monkeypatch, DEAD_ACTION_LEARNING=0)
    gate = document("gate", spec, "--no-cache")
    assert gate["exit_code"] == 3
    [undecided] = [finding for finding in gate["specs"][0]["findings"] if finding["kind"] == "inconclusive"]
    assert (undecided["about"], undecided["name"]) == ("action", "propose_expansion")


@pytest.mark.parametrize("key", ['restricts = ["become_lader"]', 'restricts = "write"', "restricts = [1]"])
def test_a_wrong_key_is_refused_at_its_line(key):
    with pytest.raises(SpecError) as refused:
        load_spec(written("warm.py", f"{key}\n{SMALL}"))
    assert refused.value.where.line == 6


AT_ONCE = "own = state.replicas[leader]; own.high_watermark = own.log.length"
TRUNCATE = "from tidegauge.model.kafka import truncate_log\n"
EITHER = f"""def install(model):
    usual = model.get("advance_high_watermark")
    @action
    def commit(state, leader: Replica):
        require(state.replicas[leader].leader == leader, state.replicas[leader].log.length == 1)
        with when(state.next_epoch > 1): usual(state, leader)
        {AT_ONCE}
    model.add(commit)
"""
WRAPPED = '    model.wrap("producer.committed", lambda usual: lambda *given: usual(*given))\n'


@pytest.mark.slow
@pytest.mark.parametrize(
    "mechanism",
    [
        "majority.py",
        handler(AT_ONCE, 'after("write", mine)'),
        handler(f"{AT_ONCE}; truncate_log(own, own.high_watermark)", 'after("write", mine)') + TRUNCATE,
        handler(f"{AT_ONCE}; own.leader = none", 'after("write", mine)'),
        handler(AT_ONCE, 'after("advance_high_watermark", mine)') + WRAPPED,
        EITHER + WRAPPED,
        handler(AT_ONCE, 'after("write", mine)') + WRAPPED,
        handler("return state.quorum.isr.just(leader)", 'override("commitment.waits_for", mine)'),
    ],
    ids=["action", "handler", "overwritten", "resigns", "own-rule-jump", "own-rule-either", "own-rule", "waits-for"],
)
def test_an_early_commit_is_acknowledged_and_lost(mechanism):
    assert (
        check(
            written(mechanism, "bounds = { epochs = 2, records = 2, log_size = 2, crashes = 0, losses = 0 }")
        ).properties["Durability"]
        is Verdict.VIOLATED
    )


@pytest.mark.slow
@pytest.mark.parametrize("rule", ["", WRAPPED], ids=["shipped-rule", "own-rule"])
def test_a_correct_custom_commit_is_proved_for_all_sizes(rule):
    mechanism = """
@action
def commit(state, leader: Replica, *, caught_up, commitment, min_insync):
    own = state.replicas[leader]
    end = own.high_watermark + 1
    require(own.leader == leader, end <= own.log.length, commitment.allowed(state, leader, min_insync))
    require(commitment.waits_for(state, leader).all(lambda each: caught_up(state, each, leader, end)))
    own.high_watermark = end
def install(model):
    model.replace("advance_high_watermark", commit)
"""
    found = document("certify", written(mechanism + rule, "", "strong/policy-kip-279"), "--all-sizes")
    assert (found["proved"], found.get("restrictions")) == (True, None)


TWO = "bounds = { replicas = 2, epochs = 2, records = 3, log_size = 3 }"
JUMP = """
@action
def commit(state, leader: Replica, end: Offset, *, caught_up, commitment, min_insync):
    own = state.replicas[leader]
    require(own.leader == leader, own.high_watermark < end, end <= own.log.length)
    require(commitment.allowed(state, leader, min_insync))
    require(commitment.waits_for(state, leader).all(lambda each: caught_up(state, each, leader, end)))
    own.high_watermark = end
def install(model):
    usual = model.rule("producer.committed")
    def committed(state, record, offset, enough):
        usual(state, record, offset, enough)
        {}
    model.variables(last=model.offset, n=Range(0, 2), flag=Bool(), seen=Set(model.record))
    model.override("producer.committed", committed)
    model.add(commit)
"""


@pytest.mark.slow
@pytest.mark.parametrize(
    "more",
    [
        "state.last = offset; state.flag |= enough; state.seen.add(record); state.n = minimum(state.n + 1, 2)",
        "require(state.visible[offset] == record)",
    ],
)
def test_a_custom_rule_hears_of_each_offset_in_an_export(more):
    ran = tidegauge("show", written(JUMP.format(more), TWO, "strong/policy-kip-279"), "--format", "tla", "-o", "tla")
    assert (ran.code, "means the same" in " ".join(ran.out.split())) == (0, False)  # so the audit has passed


@pytest.mark.slow
def test_a_commit_of_several_offsets_is_proved_for_all_sizes_with_a_custom_rule():
    assert document("certify", written(JUMP.format(""), TWO, "strong/policy-kip-279"), "--all-sizes")["proved"]


@pytest.mark.slow
def test_a_rule_whose_calls_depend_on_each_other_is_refused_and_not_misread():
    spec = written(JUMP.format("state.flag = ~state.flag"), SMALL, "strong/policy-kip-279")
    ran = tidegauge("certify", spec, "--all-sizes")
    assert (ran.code, "producer.committed" in ran.err) == (2, True)


@pytest.mark.slow
@pytest.mark.parametrize(("may_jump", "is_proved"), [("False", True), ("end > epochs", False)])
def test_dependent_calls_are_not_dropped_beyond_the_audited_sizes(may_jump, is_proved):
    guard = f"min_insync, epochs):\n    require((end == state.replicas[leader].high_watermark + 1) | ({may_jump}))"
    code = JUMP.format("state.flag = ~state.flag").replace("min_insync):", guard)
    ran = tidegauge("certify", written(code, SMALL, "strong/policy-kip-279"), "--all-sizes", "--workers", "1")
    assert ran.code == (0 if is_proved else 3)
    tidegauge("show", written(code, SMALL, "strong/policy-kip-279"), "--format", "tla", "-o", "tla")
    assert "Faithful" in next(Path("tla").glob("*.cfg")).read_text()


@pytest.mark.slow
def test_a_file_of_invariants_alone_cannot_redefine_durability_unnoticed():
    Path("own.py").write_text(f"{IMPORTS}@invariant\ndef durability(state):\n    return state.next_epoch >= 0\n")
    keys = 'extends = "kraft/kafka-4"\nown_invariants = "own.py"\ninvariants = ["Durability"]\nreachable = []'
    Path("spec.toml").write_text(f"{keys}\n{SMALL}\n")
    (found,) = document("check", "spec.toml", "--depth", "1")["restrictions"]
    assert (found["action"], found["kind"], found["file"], found["line"]) == ("Durability", "replaces", "own.py", 3)


@pytest.mark.slow
def test_removing_an_action_with_a_shipped_late_mark_is_a_restriction_at_the_users_line():
    spec = load_spec(written('def install(model):\n    model.replace("leader_learns_isr")', base="releases/kafka-4.4"))
    assert spec.protocol().reductions().late
    assert [(each.kind, each.place.line) for each in design_of(spec).differences] == [("removes", 4)]


def test_a_users_late_mark_on_a_missing_action_is_refused_at_their_line():
    shipped = "from tidegauge.model.study.proofs.reductions import leads_old_epoch\n"
    code = f'{shipped}def install(model):\n    model.add(late("gone")(leads_old_epoch.function))'
    with pytest.raises(ModelError) as refused:
        load_spec(written(code)).protocol().reductions()
    assert refused.value.where.line == 5


@pytest.mark.slow
def test_certify_searches_the_values_that_it_was_given(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.methods.learning.LemmaLearning.goals", [])  # or the proof would succeed
    Path("spec.toml").write_text('title = "t"\nprotocol = "election.py:design"\ninvariants = ["OneLeader"]\n')
    found = document("certify", "spec.toml", "--set", "margin=1")
    assert (found["search"]["bounds"]["margin"], found["invariants"][0]["status"]) == (1, "not inductive")
