"""What was written or stored while the presets still merged Kafka's messages."""

import json
import tarfile
from contextlib import nullcontext
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from source_tree import ROOT
from unjudged import check

from tidegauge.checker.checks.choose_plan import resolve_method
from tidegauge.checker.checks.command import EXACT
from tidegauge.checker.core.trace.trace_file import load, trace_path
from tidegauge.checker.migrations.merged_steps import allow_merging
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.traits import OLDER_RULES
from tidegauge.checker.spec.wording import weakened_text
from tidegauge.model.errors import TidegaugeError

pytestmark = pytest.mark.usefixtures("elsewhere")

PRESET, LOSS = "releases/kafka-4.3", "NoAcknowledgedLoss"
SMALL = "[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\nepochs = 2\ncrashes = 0\nlosses = 0\n"
HEAD = "from tidegauge.model.language import *\n\n"
SEPARATE, LATE = ("isr_messages", "separate"), ("fetch_requests", "may-be-late")


def extending(text="", base=PRESET, mechanism=None):
    if mechanism:
        Path("mine.py").write_text(HEAD + mechanism)
    files = 'mechanisms = ["mine.py"]\n' if mechanism else ""
    Path("mine.toml").write_text(f'title = "Mine"\nextends = "{base}"\n{files}{text}\n{SMALL}')
    return load_spec("mine.toml")


def messages_of(spec):
    return {SEPARATE, LATE} & set(spec.all_features().items())


def noting(call, parameters):
    return (
        f"def note(state, {parameters}):\n    state.seen = True\n\n"
        f"def install(model):\n    model.variables(seen=Bool())\n    model.{call}, note)\n"
    )


EVICTS = """
@action
def evict(state, replica: Replica):
    require(state.quorum.leader != replica, state.quorum.isr.has(replica))
    state.quorum.isr = state.quorum.isr.without(replica)

def install(model):
    model.add(evict)
"""
FENCING = (
    "def ours(state, follower, leader):\n    return True\n\ndef typo(state, follower, leader):\n    return state.x\n"
)
UNFENCED = 'def install(model):\n    model.wrap("fetch_fencing", lambda rule: lambda *all: rule(*all))\n'


@pytest.mark.slow("written for them", "fetch hook", "controller", "assigns the ISR", "same name")
@pytest.mark.parametrize(
    ("mechanism", "kept"),
    [
        pytest.param(noting('on("commit"', "leader, offset"), {SEPARATE, LATE}, id="unrelated"),
        pytest.param(noting('after("delay_fetch"', "follower"), {SEPARATE, LATE}, id="written for them"),
        pytest.param(noting('on("fetch"', "follower, leader"), {SEPARATE}, id="fetch hook"),
        pytest.param(UNFENCED, {SEPARATE}, id="fetch rule"),
        pytest.param(noting('before("controller_alters_isr"', "leader"), {LATE}, id="controller"),
        pytest.param(EVICTS, {LATE}, id="assigns the ISR"),
        pytest.param("def install(model):\n    model.variables(unread=Bool())\n", {LATE}, id="same name"),
    ],
)
def test_messages_that_bypass_a_mechanism_are_refused_and_merged_only_for_stored_files(mechanism, kept):
    with nullcontext() if kept == {SEPARATE, LATE} else pytest.raises(TidegaugeError):
        assert messages_of(extending(mechanism=mechanism)) == {SEPARATE, LATE}
    with allow_merging():
        spec = extending(mechanism=mechanism)
    assert messages_of(spec) == kept
    assert len(traits_of(spec.protocol_source).merged_steps()) == 2 - len(kept)


def test_messages_that_a_spec_states_stay():
    assert SEPARATE in messages_of(extending('[features]\nisr_messages = "separate"', mechanism=EVICTS))
    with pytest.raises(TidegaugeError, match="fetch_fencing"):
        extending('[features]\nfetch_requests = "may-be-late"', mechanism=UNFENCED).protocol()


def test_a_handler_runs_however_the_leader_learns_its_isr():
    protocol = extending(mechanism=noting('after("leader_replays_partition"', "leader")).protocol()
    seen = next(number for number, cell in enumerate(protocol.cells) if cell.path.names == ("seen",))
    noted = {step.action for step in protocol.steps if any(each.cell == seen for each in step.updates)}
    assert noted == {each.name for each in protocol.actions if each.name.startswith("leader_")}


@pytest.mark.parametrize(
    ("features", "kept"),
    [
        ({"request_check": "leader-epoch"}, {LATE}),
        ({"truncates": "by-asking", "fetch_answers": "arrive"}, {SEPARATE}),
        ({"fetch_fencing": "none"}, {SEPARATE}),
        ({"positions": "reset"}, {SEPARATE, LATE}),
    ],
)
def test_a_feature_switches_off_the_messages_that_it_rules_out(features, kept):
    written = extending("[features]\n" + "".join(f'{name} = "{rule}"\n' for name, rule in features.items()))
    assert messages_of(written) == messages_of(load_spec(PRESET).changed(features=features)) == kept


@pytest.mark.parametrize(("size", "kept"), [(4, {SEPARATE, LATE}), (16, {LATE}), (17, set())])
def test_bounds_that_are_too_large_with_the_messages_switch_them_off_except_in_proofs(size, kept):
    bounds = {"replicas": 5, "log_size": size, "records": size, "epochs": max(4, size + 1)}
    spec = load_spec(PRESET).changed(bounds)
    assert (messages_of(spec), bool(weakened_text(spec))) == (kept, len(kept) < 2)
    with sized_for_proofs():
        assert messages_of(load_spec(PRESET).changed(bounds)) == {SEPARATE, LATE}


def test_smaller_bounds_and_proofs_get_the_messages_back():
    tables = "[bounds]\nreplicas = 5\nlog_size = 17\nrecords = 17\nepochs = 18\n[quick]\nreplicas = 2\n[certify]\n"
    Path("large.toml").write_text(f'title = "Large"\nextends = "releases/kafka-4.4-fixed"\n{tables}')
    spec, rules = load_spec("large.toml"), load_spec("releases/kafka-4.4-fixed").all_features()
    assert messages_of(spec) == set()
    for other in (spec.changed({"replicas": 2}), spec.at_quick_bounds(), spec.at_proof_bounds()):
        assert other.all_features() == rules
    assert messages_of(spec.changed(features={"isr_messages": "merged"}).changed({"replicas": 2})) == {LATE}


@pytest.mark.slow
def test_a_rule_that_is_set_later_is_refused_unless_the_messages_are_switched_off():
    Path("rule.py").write_text(FENCING)
    rule = {"fetch_fencing": "rule.py:ours"}
    with pytest.raises(TidegaugeError, match="fetch_fencing"):
        extending().changed(features=rule)
    assert messages_of(extending().changed(features=rule | {"fetch_requests": "arrive"})) == {SEPARATE}


@pytest.mark.slow
def test_bounds_that_are_too_large_switch_off_the_messages_of_a_mechanism_too():
    spec = extending(mechanism=noting('on("commit"', "leader, offset"))
    bounds = {"replicas": 5, "log_size": 17, "records": 17, "epochs": 18}
    assert traits_of(spec.changed(bounds).protocol_source).fallback()


@pytest.mark.slow
def test_an_error_in_a_rule_has_its_line():
    Path("rule.py").write_text(FENCING)
    with pytest.raises(TidegaugeError) as raised:
        extending('[features]\nfetch_fencing = "rule.py:typo"\nfetch_requests = "arrive"')
    assert raised.value.where.line == 5


@pytest.mark.slow
def test_a_feature_of_the_messages_does_not_make_them_bypass_a_mechanism():
    with pytest.raises(TidegaugeError, match="late_fetches"):
        extending('[features]\nlate_fetches = "three"', mechanism=noting('on("fetch"', "follower, leader"))


@pytest.mark.slow
def test_messages_that_were_asked_for_stay_after_a_further_change():
    spec = extending('[features]\nfetch_requests = "may-be-late"', mechanism=noting('on("fetch"', "follower, leader"))
    assert messages_of(spec.changed({"epochs": 3})) == {SEPARATE, LATE}


def test_the_headline_says_when_a_feature_rules_out_the_messages_of_any_spec():
    spec = load_spec("losses/all-fixed")
    assert not weakened_text(spec)
    assert weakened_text(spec.changed(features={"request_check": "leader-epoch"}))


def test_a_clean_stop_keeps_its_handlers_and_its_invariant():
    text = 'invariants = ["StoppedMeansFenced"]'
    protocol = extending(text, "kraft/controlled-shutdown", noting('after("stop"', "replica")).protocol()
    seen = next(number for number, cell in enumerate(protocol.cells) if cell.path.names == ("seen",))
    noted = {step.action for step in protocol.steps if any(each.cell == seen for each in step.updates)}
    assert noted == {"stop", "stop_unannounced"}


@pytest.mark.slow
def test_gate_accepts_the_idle_actions_of_a_preset_on_merged_steps_and_names_the_steps():
    features = '[features]\nisr_messages = "merged"\nfetch_requests = "arrive"\n'
    extending(f'method = "search"\ninvariants = {[LOSS]}\n{features}[expect]\n{LOSS} = "holds"\n')
    path = Path("mine.toml")
    path.write_text(path.read_text().replace("epochs = 2\ncrashes = 0\nlosses = 0", "epochs = 3"))
    ended = tidegauge("gate", "mine.toml", "--json", "out.json")
    assert (ended.code, len(json.loads(Path("out.json").read_bytes())["remarks"])) == (0, 1), ended.out


def test_messages_stay_if_a_stated_feature_needs_them():
    spec = extending('[features]\nlate_fetches = "three"').changed({"replicas": 5, "log_size": 2, "epochs": 4})
    assert (LATE in messages_of(spec), spec.all_features()["late_fetches"]) == (True, "three")


def test_a_spec_may_rule_out_a_feature_that_its_base_has_gained():
    text = 'invariants = ["NoAcknowledgedLoss"]\n[features]\nshutdown = "none"\n'
    assert extending(text, "kraft/controlled-shutdown").all_features()["clean_stops"] == "with-handover"
    with pytest.raises(TidegaugeError, match="clean_stops"):
        extending(text + 'clean_stops = "any"', "kraft/controlled-shutdown")


def test_a_spec_with_its_own_variant_inherits_no_messages():
    assert messages_of(extending('variant = "kraft/kafka-4"')) == set()


def test_what_needs_the_complete_search_gets_it():
    assert extending("[expect.counts]\ndistinct = 5").method == "search"
    asked = [Options(coverage=True), Options(checkpoint=Path("kept")), Options(symmetry="audit"), Options()]
    assert [resolve_method(load_spec(PRESET), each, EXACT).method for each in asked] == ["search"] * 3 + ["auto"]


@pytest.mark.slow
@pytest.mark.parametrize("method", ["", 'method = "search"'])
def test_the_new_actions_do_not_fail_a_list_of_actions_that_are_never_enabled(method):
    idle = list(check(extending('variant = "kraft/kafka-4"\nmethod = "search"\nnever_enabled = []')).never_enabled)
    extending(f'{method}\ninvariants = {[LOSS]}\nnever_enabled = {idle}\n[expect]\n{LOSS} = "holds"\n')
    assert idle
    assert tidegauge("gate", "mine.toml").code == 0


@pytest.mark.slow
def test_a_stored_trace_opens_on_its_rules_and_says_so():
    name = f"releases-kafka-4.3-{LOSS}.json"
    with tarfile.open(ROOT / "tests/data/releases/4490167/files.tar.xz") as archive:
        Path(name).write_bytes(archive.extractfile(f"counterexamples/{name}").read())
    older, today = load(Path(name)).spec, load(trace_path(Path(name).stem)).spec
    assert (messages_of(older), older.notes) == (set(), OLDER_RULES)
    assert (messages_of(today), today.notes) == ({SEPARATE, LATE}, load_spec(PRESET).notes)
    assert tidegauge("replay", name, "--spec", PRESET).code == 0


@pytest.mark.slow
def test_a_checkpoint_resumes_on_its_rules_and_says_so():
    bounds = ["--replicas=2", "--log-size=1", "--records=1", "--epochs=2", "--crashes=0", "--losses=0", "--workers=1"]
    older = ["--set", "isr_messages=merged", "--set", "fetch_requests=arrive", "--checkpoint", "kept"]
    tidegauge("check", PRESET, *bounds, *older, "--max-states=100")
    assert tidegauge("check", PRESET, *bounds, "--resume", "kept").code == 2
    identity = json.loads(Path("kept/identity").read_bytes())
    Path("kept/identity").write_text(json.dumps({k: v for k, v in identity.items() if k not in ("origin", "checksum")}))
    ended = tidegauge("check", PRESET, *bounds, "--resume", "kept", "--json", "out.json")
    result = json.loads(Path("out.json").read_bytes())
    schema("result").validate(result)
    assert (result["variant"], len(result["merged_steps"])) == ("kraft/kafka-4", 2)
    assert result["explored"]["complete"]
    assert OLDER_RULES in " ".join(ended.out.split())


@pytest.mark.slow
def test_a_search_finds_the_forgotten_expansion_in_the_preset():
    bounds = {"log_size": 1, "records": 1, "epochs": 2, "crashes": 0, "losses": 0}
    spec = load_spec(PRESET).changed(bounds, invariants=[LOSS])
    (found,) = check(spec, Options(method="search", fail_fast=True)).invariants
    assert (found.steps, "leader_replays_known_change" in {each.action for each in found.trace.steps}) == (13, True)
