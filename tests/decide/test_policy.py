"""`check --policy` and the method `all-sizes`: no wrong policy holds because the bounds are too small for its fault."""

import json
import shutil
from pathlib import Path

import jsonschema
import pytest
from command_line import elsewhere, shared_cache, tidegauge
from source_tree import ROOT
from whole_documents import list_report

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks.constants import find_largest_constant
from tidegauge.checker.commands.suite.cache_keys import cheap_key
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.decide.proofs.request import choose_proof
from tidegauge.checker.kafka.bounds_table import LIVENESS
from tidegauge.checker.kafka.machine.policies import convert_to_machine
from tidegauge.checker.kafka.machine.policy_specs import build_policy_spec
from tidegauge.checker.kafka.policy import POLICIES
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.spec import load_examples, load_shipped, load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.study.overview.entries import STRONG, pinned_entries
from tidegauge.checker.study.spec.policies import load_policy_spec, warn_of_ambiguous_name
from tidegauge.model.errors import SpecError

SCHEMA = json.loads((ROOT / "docs/result.schema.json").read_text(encoding="utf-8"))
LOST_FROM_THE_START = """extends = "strong/policy-kip-279"
method = "quick"
invariants = ["Durability"]
reachable = []
[features]
truncation = "rewritten.py"
[initial]
leader_epoch = 1
leader = "A"
isr = ["A", "B", "C"]
committed = ["m0"]
A = { log = ["m0(e0)"], high_watermark = 1, up = true }
B = { log = ["m0(e0)"], high_watermark = 1, up = true }
C = { up = true }
[expect]
Durability = "holds"
"""


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, tmp_path_factory, monkeypatch):
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)
    shutil.copytree(ROOT / "tests/data/policies", tmp_path, dirs_exist_ok=True)


def checked(policy, *more):
    ended = tidegauge("check", "--policy", policy, "--workers", "1", "--json", "-", *more)
    document = json.loads(ended.out)
    jsonschema.validate(document, SCHEMA)
    return ended.code, document["invariants"]


@pytest.mark.slow
def test_every_policy_row_of_the_overview_is_a_name():
    rows = {entry.label: entry.specs[0].name for entry in pinned_entries(STRONG)[:-2]}
    assert rows == {name: load_policy_spec(name).name for name in POLICIES}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("policy", "name", "steps"),
    [
        ("at_most_two.py", "Durability", 12),
        ("one_round.py", "Durability", 15),
        ("asks_forever.py", "TruncationEnds", 12),
        ("stalls_far_ahead.py", "TruncationEnds", 8),
    ],
)
def test_a_wrong_policy_gets_a_counterexample_that_replays(policy, name, steps):
    code, found = checked(policy)
    assert (code, found[name]["steps"]) == (1, steps)
    assert found[name]["scope"]["replicas"] == (2 if name == "TruncationEnds" else 3)
    assert tidegauge("export", found[name]["trace"], "--policy", policy, "-o", "trace.svg").code == 0


@pytest.mark.slow
@pytest.mark.parametrize(
    ("policy", "code"), [("five_epochs.py", 1), ("rewritten.py", 0), ("keeps_committed.py", 0), ("at_most_six.py", 1)]
)
def test_the_long_verdicts(policy, code):
    Path("at_most_six.py").write_text(Path("at_most_two.py").read_text().replace("log_end - 2", "log_end - 6"))
    ended, found = checked(policy)
    assert ended == code
    assert (found["Durability"].get("scope", {}).get("log_size") == "unbounded") == (code == 0)


@pytest.mark.slow
def test_a_policy_on_other_rules_is_sent_to_certify():
    features = 'features = { truncation = "rewritten.py", flush = "before-it-counts" }'
    Path("spec.toml").write_text(
        f'extends = "strong/policy-kip-279"\nmethod = "all-sizes"\nbounds.replicas = 2\n{features}'
    )
    ended = tidegauge("check", "spec.toml", "--workers=1")
    assert (ended.code, "[certify]" in ended.unwrapped) == (3, True)
    assert tidegauge("certify", "spec.toml", "--all-sizes").code == 0


@pytest.mark.slow
def test_an_inherited_initial_state_is_not_left_to_the_machine():
    Path("spec.toml").write_text('extends = "base.toml"\nmethod = "all-sizes"')
    Path("base.toml").write_text(LOST_FROM_THE_START)
    assert tidegauge("check", "spec.toml", "--workers=1").code == 1


@pytest.mark.parametrize(("expected", "witnesses"), [('"holds"', ("RecordAcknowledged",)), ("{ violated = 9 }", ())])
def test_the_machine_keeps_the_witnesses_if_any_property_is_expected_to_hold(expected, witnesses):
    keys = f"method = 'all-sizes'\nexpect = {{ Durability = {{ violated = 9 }}, Agreement = {expected} }}"
    Path("spec.toml").write_text(f'extends = "strong/policy-none"\n{keys}')
    assert convert_to_machine(load_spec("spec.toml")).reachable == witnesses


@pytest.mark.slow
def test_a_stated_cluster_keeps_recovery_and_all_sizes():
    code, found = checked("kip-279", "--replicas=2")
    assert (code, found["Recoverability"]["scope"]["replicas"]) == (0, 2)
    assert found["Durability"]["scope"]["records"] == "unbounded"


@pytest.mark.required
@pytest.mark.parametrize("build_spec", [build_policy_spec, load_policy_spec])
def test_an_edit_of_the_policy_changes_the_key_of_its_result(build_spec):
    keys = set()
    for name in ("rewritten.py", "at_most_two.py"):
        shutil.copy(name, "edited.py")
        keys.add(cheap_key(build_spec("edited.py"), ""))
    assert len(keys) == 2


@pytest.mark.required
def test_an_edit_of_the_policy_is_staged_again():
    hashes = set()
    for name in ("rewritten.py", "at_most_two.py"):
        shutil.copy(name, "edited.py")
        spec = build_policy_spec("edited.py").changed({"replicas": 2, "log_size": 3, "epochs": 2})
        hashes.add(spec.full_protocol().content_hash)
    assert len(hashes) == 2


@pytest.mark.slow
def test_an_edit_of_the_policy_is_never_answered_from_the_cache():
    shutil.copy("rewritten.py", "edited.py")
    assert checked("edited.py")[0] == 0
    shutil.copy("at_most_two.py", "edited.py")
    assert checked("edited.py")[0] == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("policy", "bound"), [("five_epochs.py", "--replicas=3"), ("at_most_five.py", "--min-insync=2")]
)
def test_induction_chooses_larger_bounds_if_only_the_cluster_is_given(policy, bound):
    Path("at_most_five.py").write_text(Path("at_most_two.py").read_text().replace("log_end - 2", "log_end - 5"))
    code, found = checked(policy, bound, "--invariant", "Durability")
    assert (code, found["Durability"]["scope"]["replicas"]) == (1, 3)
    assert tidegauge("export", found["Durability"]["trace"], "--policy", policy, "-o", "trace.svg").code == 0


@pytest.mark.parametrize(("bounds", "is_sizeless"), [({}, True), ({"replicas": 2}, True), ({"epochs": 3}, False)])
def test_certify_respects_the_method(bounds, is_sizeless):
    Path("spec.toml").write_text('extends = "strong/policy-kip-279"\nmethod = "all-sizes"\nbounds.crashes = 1')
    _, prove = choose_proof(load_spec("spec.toml"), False, bounds)
    assert getattr(prove.args[0], "keywords", {}).get("fixed_bounds") == ({"crashes", *bounds} if is_sizeless else None)


@pytest.mark.slow
def test_a_model_error_at_larger_bounds_is_reported():
    ended = tidegauge("check", "--policy", "beyond_the_end.py", "--replicas=2", "--invariant=Durability")
    assert (ended.code, "beyond_the_end.py" in ended.err) == (2, True)
    assert tidegauge(*ended.err.split("`tidegauge ")[-1].split("`")[0].split()).code == 0


@pytest.mark.slow
def test_certify_proves_the_invariants_and_names_what_it_leaves_out():
    keys = 'progress = ["Recoverability"]\nbounds = { replicas = 2, epochs = 3 }'
    Path("spec.toml").write_text(f'extends = "strong/policy-kip-279"\n{keys}')
    ended = tidegauge("certify", "spec.toml", "--json", "-")
    assert (ended.code, "Recoverability" in str(json.loads(ended.out)["warnings"])) == (0, True)


@pytest.mark.slow
def test_a_threshold_is_taken_from_the_staged_code():
    Path("sum.py").write_text(Path("stalls_far_ahead.py").read_text().replace("> 3", "> 2 + 1"))
    specs = map(load_policy_spec, ("rewritten.py", "stalls_far_ahead.py", "sum.py"))
    assert [find_largest_constant(each, DEFAULTS.clock(SILENT))[0] > 2 for each in specs] == [False, True, True]


@pytest.mark.slow
def test_given_bounds_ask_for_a_bounded_verdict(monkeypatch):
    monkeypatch.setitem(LIVENESS, "epochs", 3)
    code, found = checked("at_most_two.py", "--epochs", "3", "--log-size", "2")
    assert (code, found["Durability"]["scope"]["log_size"], found["TruncationEnds"]["verdict"]) == (0, 2, "holds")


@pytest.mark.slow
@pytest.mark.parametrize("policy", ["at_most_two.py", "asks_forever.py"])
def test_the_gate_of_a_new_project_makes_the_same_demands(policy):
    assert tidegauge("new", "mine", "--policy").code == 0
    shutil.copy(policy, "mine/policy.py")
    assert tidegauge("gate", "mine/mine.toml", "--report", "report").code == 1


@pytest.mark.slow
def test_liveness_alone_takes_the_given_bounds():
    bounds = ("--replicas=2", "--log-size=4", "--records=4", "--epochs=2", "--crashes=0", "--losses=0")
    code, found = checked("stalls_far_ahead.py", "--invariant", "TruncationEnds", *bounds)
    assert (code, found["TruncationEnds"]["scope"]["log_size"]) == (1, 4)


@pytest.mark.parametrize("text", ["def cut(:\n", "def asked(own_cache):\n    return 0\n", "", None])
def test_a_faulty_file_gets_one_error_that_names_it(text):
    if text is not None:
        Path("faulty.py").write_text(text)
    ended = tidegauge("check", "--policy", "faulty.py")
    assert (ended.code, ended.out, len(ended.messages)) == (2, "", 1)
    assert "faulty.py" in ended.err


@pytest.mark.parametrize(
    "arguments",
    [
        "",
        "--policy kip-102",
        "kip-320 --policy none",
        "--policy none --set truncation=kip-279",
        "--policy rewritten.py --all",
    ],
)
def test_what_cannot_be_meant_is_refused(arguments):
    ended = tidegauge("check", *arguments.split())
    assert (ended.code, ended.out) == (2, "")


@pytest.mark.parametrize(
    ("base", "more", "line"), [("strong/policy-kip-279", "bounds = { epochs = 3 }", 3), ("two-phase-commit", "", 2)]
)
def test_a_spec_that_cannot_have_all_sizes_is_refused_at_its_line(base, more, line):
    Path("spec.toml").write_text(f'extends = "{base}"\nmethod = "all-sizes"\n{more}')
    with pytest.raises(SpecError) as refused:
        load_spec("spec.toml")
    assert refused.value.where.line == line


@pytest.mark.parametrize(
    ("name", "meant"),
    [
        ("kip-279", "--policy kip-279"),
        ("kip-101", "--policy kip-101"),
        ("replaced-replica", "kraft/replaced-replica-leads-broken"),
        ("trimmed-epoch", "lifecycle/trimmed-epoch-loss"),
        ("kafka-4", "releases/kafka-4.4"),
        ("re-election", ""),
        ("published/kip-279", ""),
    ],
)
def test_a_short_name_points_to_its_other_meaning(name, meant):
    assert warn_of_ambiguous_name(name, load_spec(name)).partition("tidegauge check ")[2] == meant


@pytest.mark.slow
def test_unreleased_fixes_are_known_from_the_rules():
    fixes = {spec.name: traits_of(spec.protocol_source).unreleased_fixes() for spec in load_shipped(is_trusted=True)}
    assert [*fixes["kraft/kafka-4"]] == ["re-election"]
    assert len(fixes["releases/kafka-4.4-fixed"]) == 4
    released = [name for name in fixes if name.startswith(("releases/", "published/")) and "fixed" not in name]
    assert not any(fixes[name] for name in (*released, "current/kafka"))


@pytest.mark.slow
def test_the_summary_of_list_fits_one_screen():
    specs = (*load_shipped(is_trusted=True), *load_examples(is_trusted=True))
    lines = [each.text for each in list_report(specs, 80, is_summary=True)]
    assert len(lines) <= 23
    assert max(map(len, lines)) <= 80
    assert sum(int(each.split()[1]) for each in lines if " specs " in each) == len(specs)


@pytest.mark.slow
@pytest.mark.parametrize(("policy", "needs_lemma"), [("keeps_committed.py", True), ("rewritten.py", False)])
def test_a_policy_that_trusts_the_high_watermark_gets_the_lemma_for_that(policy, needs_lemma):
    protocol = load_policy_spec(policy).changed({"replicas": 2, "epochs": 3}).full_protocol()
    proved = prove_inductive(protocol, protocol.lemmas).names
    assert len(proved) == len(protocol.lemmas)
    assert ("LeadersHaveKnownCommits" in proved) == needs_lemma
    assert {"NoReplicaIsInIsrAndElr", "CommittedRecordsWereProduced"} <= {*proved}


@pytest.mark.slow
@pytest.mark.parametrize("name", ["kip-279", "kip-279-on-fetch"])
def test_a_safe_policy_is_proved_for_any_cluster_unless_a_bound_is_given(name):
    code, found = checked(name)
    assert (code, found["Recoverability"]["scope"]["records"]) == (0, "unbounded")
    assert found["Durability"]["any_cluster"] is found["Agreement"]["any_cluster"] is True
    assert "unbounded" not in tidegauge("check", "--policy", name, "--epochs=8", "--workers=1", "--json=-").out


@pytest.mark.slow
def test_a_trace_of_a_policy_opens_with_a_spec_that_names_the_policy():
    _, found = checked("at_most_two.py")
    Path("mine.toml").write_text('extends = "strong/policy-kip-279"\n[features]\ntruncation = "at_most_two.py"\n')
    assert tidegauge("export", found["Durability"]["trace"], "--spec", "mine.toml", "-o", "own.svg").code == 0
    _, found = checked("kip-101")
    trace = found["Durability"]["trace"]
    assert tidegauge("export", trace, "--spec", POLICIES["kip-101"], "-o", "shipped.svg").code == 0
    assert tidegauge("export", trace, "--spec", "examples/lock-service", "-o", "other.svg").code == 2
