"""Mechanisms written outside the package, with nothing but what docs/study/mechanisms.md describes."""

import json
import re
from pathlib import Path

import jsonschema
import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge import Verdict, check
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.show.variables import list_variables
from tidegauge.model.errors import ModelError, SpecError, UsageError
from tidegauge.model.kafka import Bounds, Variant, kafka
from tidegauge.model.kafka.hooks import HOOKS

pytestmark = pytest.mark.usefixtures("elsewhere")

REPLACED_DISK = (ROOT / "checker/commands/new/skeleton/mechanism.py.txt").read_text(encoding="utf-8")
TWO_FETCHES = (ROOT / "tests/data/mechanisms/two_fetches.py").read_text(encoding="utf-8")
TIMEOUT = (ROOT / "tests/data/mechanisms/alter_partition_timeout.py").read_text(encoding="utf-8")
IMPORTS = "from tidegauge.model.language import *\nfrom tidegauge.model.kafka import Feature\n"
LOSS = "NoAcknowledgedLoss"


def spec(code, variant="kraft/kip-966", features="", **bounds):
    assert len(code.splitlines()) <= 40
    Path("mine.py").write_text(code, encoding="utf-8")
    sizes = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2, **bounds}
    lines = ['title = "mine"', f'variant = "{variant}"', 'mechanisms = ["mine.py"]', f'invariants = ["{LOSS}"]']
    lines += [
        "progress = []",
        "[bounds]",
        *(f"{name} = {size}" for name, size in sizes.items()),
        "[features]",
        features,
    ]
    Path("mine.toml").write_text("\n".join(lines), encoding="utf-8")
    return load_spec("mine.toml")


def actions(trace):
    return [step.action for step in trace.steps]


IDLE_FETCHER = """
def note(state, follower, leader, has_record):
    state.replicas[follower].idle = not has_record
def install(model):
    model.replica_variables(idle=Bool())
    model.on("fetch_response", note)
"""


@pytest.mark.slow
def test_kafkas_actions_read_an_optional_variable_that_a_mechanism_declares():
    """The length is that of release fe1738d7."""
    mine = spec(IMPORTS + IDLE_FETCHER, records=2, epochs=3, crashes=0, losses=0, min_insync=1)
    outcome = check(mine.changed(invariants=[LOSS, "NoDivergenceBelowHighWatermark"]))
    assert min(len(trace.steps) for trace in outcome.traces.values()) == 10


@pytest.mark.slow
def test_a_mechanism_is_staged_once_and_again_after_an_edit():
    code = "@action\ndef mine(state):\n    print('staged')\n    require(False)\ndef install(model): model.add(mine)"
    spec("def install(model): pass")
    for word in ("staged", "edited"):
        Path("mine.py").write_text(IMPORTS + code.replace("staged", word), encoding="utf-8")
        assert tidegauge("check", "mine.toml", "--quiet").err.split().count(word) == 1


def test_a_mechanism_is_staged_again_after_an_edit_of_a_policy_that_it_loads():
    policy = "from tidegauge.model.kafka.truncation.policy import Cut\n"
    policy += "def cut(own_cache, log_end, high_watermark, answer): return Cut({}, True)"
    Path("policy.py").write_text(policy.format("high_watermark"), encoding="utf-8")
    mine = spec(
        "from tidegauge.model.kafka.truncation.loading import load_policy\n"
        "def install(model): model.rules['truncation_policy'] = load_policy('policy.py')"
    )
    before = mine.protocol().content_hash
    Path("policy.py").write_text(policy.format("log_end"), encoding="utf-8")
    assert mine.protocol().content_hash != before


@pytest.mark.slow
def test_a_follower_rejoins_only_after_two_fetches():
    def fetches_before_rejoining(code):
        (trace,) = check(spec(code), reach='enabled("propose_expansion")').traces.values()
        return sum(name.startswith("fetch") for name in actions(trace))

    assert fetches_before_rejoining("def install(model): pass") == 1
    assert fetches_before_rejoining(TWO_FETCHES) == 2
    assert check(spec(TWO_FETCHES, crashes=1)).properties == {LOSS: Verdict.HOLDS}


@pytest.mark.slow
def test_a_replaced_disk_loses_a_record_only_without_the_elr():
    bounds = {"epochs": 3, "crashes": 1, "min_insync": 2}
    assert check(spec(REPLACED_DISK, **bounds)).properties == {LOSS: Verdict.HOLDS}
    lost = check(spec(REPLACED_DISK, "kraft/kafka-3", **bounds)).traces[LOSS]
    assert "replace_disk" in actions(lost)
    assert "empty disk" in str(lost)


@pytest.mark.slow
def test_a_timed_out_request_loses_a_record_only_if_the_leader_reverts_its_isr():
    fixed = check(spec(TIMEOUT), invariants=[LOSS], reach="state.timed_out")
    assert fixed.properties[LOSS] is Verdict.HOLDS
    assert None not in fixed.reached.values()
    steps = actions(check("mine.toml", features={"on_timeout": "revert"}).traces[LOSS])
    cause = ["propose_expansion", "controller_alters_isr", "time_out", "advance_high_watermark"]
    assert [name for name in steps if name in cause][-4:] == cause


@pytest.mark.slow
def test_every_command_works_with_a_mechanism():
    spec(TIMEOUT, features='on_timeout = "revert"')
    idle = 'never_enabled = ["unfence_and_elect", "fetch_out_of_range", "register_uncleanly"]'
    Path("fixed.toml").write_text(
        f'extends = "mine.toml"\n{idle}\n[features]\non_timeout = "keep-maximal-isr"\n[expect]\n{LOSS} = "holds"'
    )
    trace = f"tidegauge-out/mine-{LOSS}.json"
    expected = {
        "check mine.toml --coverage --json result.json": 1,
        f"replay {trace}": 2,
        f"replay {trace} --spec mine.toml": 0,
        f"explain {trace} --spec mine.toml": 0,
        f"export {trace} --spec mine.toml -o trace.html": 0,
        "prove mine.toml": 0,
        "simulate mine.toml --fail-fast": 1,
        "graph mine.toml --epochs 1 -o graph.dot": 0,
        "compare fixed.toml --vary on_timeout=revert,keep-maximal-isr --workers 1": 0,
        "diff mine.toml fixed.toml --workers 1": 1,
        "shrink mine.toml --workers 1 -o small.toml": 0,
        "check small.toml": 1,
    }
    for command, code in expected.items():
        ended = tidegauge(*command.split())
        assert ended.code == code, (command, ended.err)
    assert "timed out" in Path("trace.html").read_text(encoding="utf-8")
    for file, kind in ((trace, "trace"), ("result.json", "result")):
        document = json.loads(Path(file).read_bytes())
        assert (document["mechanisms"], document["features"]["on_timeout"]) == (["mine.py"], "revert")
        jsonschema.validate(document, json.loads((ROOT / f"docs/{kind}.schema.json").read_bytes()))


@pytest.mark.slow
def test_the_new_project_passes_until_its_mechanism_is_broken():
    assert tidegauge("new", "ours", "--mechanism").code == 0
    assert tidegauge("gate", "ours").code == 0
    file = Path("ours/mechanism.py")
    assert file.read_text(encoding="utf-8") == REPLACED_DISK
    file.write_text(REPLACED_DISK.replace("not own.up, ", ""), encoding="utf-8")
    assert tidegauge("check", "ours/ours.toml").code == 1


def test_each_hook_is_reached_by_the_actions_that_the_manual_says():
    fetches = {"fetch_record_if_matching", "fetch_nothing_if_matching"}
    expected = {
        "produce": {"write"},
        "append": {"write", "fetch_record_if_matching"},
        "commit": {"advance_high_watermark"},
        "fetch": {*fetches, "fetch_unanswered"},
        "fetch_offset": {*fetches, "fetch_unanswered"},
        "fetch_response": fetches,
        "truncate": {"follow", "fetch_diverging", "fetch_out_of_range"},
        "become_leader": {"become_leader"},
        "become_follower": {"follow"},
        "elect": {"fence_leader_and_elect", "unfence_and_elect", "elect_preferred", "begin_shutdown_and_elect"},
        "leaderless": {"fence_leader"},
        "power_loss": {"lose_power"},
        "crash": {"lose_power"},
        "stop": {"stop"},
        "forget": {"lose_power", "stop"},
        "restart": {"register"},
    }
    code = f"""{IMPORTS}
def marking(hook):
    return lambda first, *others: setattr(first.replicas[others[0]] if others else first, "saw_" + hook, True)
def install(model):
    for hook in {list(expected)}:
        model.replica_variables(**{{"saw_" + hook: Bool()}})
        model.on(hook, marking(hook))
    model.variables(saw_start=Bool())
    model.on("start", marking("start"))
"""
    protocol = spec(code, "kraft/kafka-3", 'shutdown = "controlled"', crashes=1).protocol()
    written = {(str(protocol.cells[each.cell].path), step.action) for step in protocol.steps for each in step.updates}
    assert {hook: {name for path, name in written if path.endswith(f"saw_{hook}")} for hook in expected} == expected
    assert all(state[-1] for state in protocol.initial)
    assert {"start", *expected} == set(HOOKS)


def test_a_mechanism_replaces_an_action_and_owns_lemmas_and_reductions():
    code = f"""{IMPORTS}
@action
def advance_high_watermark(state, broker: "Replica"):
    require(state.quorum.leader == broker, ~state.replicas[broker].log.is_empty)
    state.acknowledged[0] = 0
    state.hasty = True
@lemma
def haste_acknowledges(state):
    return implies(state.hasty, state.acknowledged[0].is_some)
@normaliser
def unread(state):
    reset(state, "hasty")
def install(model):
    model.variables(hasty=Bool())
    model.replace("advance_high_watermark", advance_high_watermark)
    model.add(haste_acknowledges, unread)
"""
    mine = spec(code)
    assert len(check(mine).traces[LOSS]) == 4
    protocol = mine.protocol()
    assert protocol.lemma_sources[-1]().name == protocol.reductions().lemmas[-1].name == "HasteAcknowledges"
    assert protocol.reductions().normalisers[-1].name == "unread"


def test_a_mechanism_may_change_who_is_elected():
    code = """def install(model):
    model.override("succession.follows", lambda state, replica: state.quorum.fenced.size == 0)
"""
    names = spec(code).protocol().action_named
    assert {"unfence_and_elect_another", "register_uncleanly_and_elect"} <= set(names)
    with pytest.raises(ModelError, match="ZooKeeper"):
        spec(code, "brokers/kip-320")


@pytest.mark.parametrize(
    ("line", "hint"),
    [
        ('model.on("fetched", lambda: None)', "'fetch'"),
        ('model.on("fetch", lambda state: None)', "state, follower, leader"),
        ('model.on("crash", 3)', "state, replica"),
        ('model.on("truncate", lambda own: own.up)', "Return nothing"),
        ('model.on("truncate", lambda own: require(own.upp))', "'up'"),
        ("model.replica_variable(x=Bool())", "replica_variables"),
        ("model.replica_variables(up=Bool())", "already"),
        ("model.variables(x=bool)", "Bool()"),
        ("model.add(install)", "@action"),
        ('model.add(model.get("write"))', "model.replace"),
        ('model.replace("writ")', "'write'"),
        ('model.before("WeakIsr", install)', "not an action"),
        ('model.wrap("isr_expansion", lambda usual: None)', "function"),
        ('model.override("isr_expansio", install)', "'isr_expansion'"),
        ('model.override("truncation_fencing", lambda *_: True)', "no effect"),
        ("model.provide(records=3)", "model.override"),
        ("print(model.features.flsh)", "'flush'"),
        ("print(1 / 0)", "ZeroDivisionError"),
    ],
)
def test_an_error_in_install_has_its_line(line, hint):
    with pytest.raises(ModelError, match=re.escape(hint)) as raised:
        spec(f"{IMPORTS}def install(model):\n    {line}\n")
    assert (raised.value.where.file, raised.value.where.line) == ("mine.py", 4)


@pytest.mark.parametrize(
    ("code", "hint"),
    [
        ("@action\ndef lost(state): pass", "model.add(lost)"),
        ('FEATURES = [Feature("mode", "ab")]', "FEATURES"),
        ('FEATURES = [Feature("flush", ["a"])]', "taken"),
        ('FEATURES = [Feature("mode", ["a"], needs=["controller=craft"])]', "controller=kraft"),
    ],
)
def test_an_error_in_a_declaration_has_its_line(code, hint):
    with pytest.raises(ModelError, match=re.escape(hint)) as raised:
        spec(f"{IMPORTS}{code}\ndef install(model): pass\n")
    assert raised.value.where.line == 3


@pytest.mark.parametrize("files", ['"mine.py"', "[3]", '["none.py"]', '["../mine.py"]', '["mine.py", "./mine.py"]'])
def test_the_list_must_name_files_beside_the_spec(files):
    spec(TIMEOUT)
    Path("bad.toml").write_text(f'extends = "mine.toml"\nmechanisms = {files}\n')
    with pytest.raises(SpecError) as raised:
        load_spec("bad.toml")
    assert raised.value.where.line == 2


@pytest.mark.parametrize("setting", [{"on_timeout": "revert"}, {"on_timeout": "other"}, {"on_timeot": "revert"}])
def test_features_of_a_mechanism_are_validated(setting):
    mine = spec(TIMEOUT.replace("model.add(time_out, ", "print(time_out, "), "brokers/kip-320")
    with pytest.raises(UsageError) as raised:
        mine.changed(features=setting)
    assert [raised.value.key] == list(setting)


def test_a_mechanism_that_is_too_large_is_refused_before_staging():
    with pytest.raises(SpecError, match="bits"):
        spec(f"{IMPORTS}def install(model):\n    model.variables(x=Set(Range(0, 2_048)))\n")


def test_expectations_are_not_inherited_once_a_mechanism_is_added():
    Path("mine.py").write_text(REPLACED_DISK, encoding="utf-8")
    Path("mine.toml").write_text('extends = "kraft/kip-966"\nmechanisms = ["mine.py"]\n')
    assert load_spec("mine.toml").expect == {}


def test_variables_may_have_a_meaning():
    code = """def install(model):
    model.variables(a=(Bool(), "One."), b=Bool())
    model.controller_variables(a=(Bool(), "Two."))
    model.replica_variables(a=(Record(x=Bool()), "Three."))
"""
    found = {each.path: each.meaning for each in list_variables(spec(IMPORTS + code).protocol())}
    assert [found[path] for path in ("a", "quorum.a", "replicas[Replica].a")] == ["One.", "Two.", "Three."]
    assert [path for path, meaning in found.items() if not meaning] == ["b"]


@pytest.mark.parametrize("given", ['("One.", Bool())', "(Bool(), 1)", "(Bool(),)"])
def test_a_pair_must_be_a_domain_and_a_text(given):
    with pytest.raises(ModelError) as refused:
        spec(f"{IMPORTS}def install(model):\n    model.variables(a={given})\n").protocol()
    assert refused.value.where.line == 4


@pytest.mark.parametrize(
    ("declared", "is_renumbered"),
    [
        ('mine=(Option(model.record), "A record.")', True),
        ('mine=(Map(model.record, Bool()), "By record.")', True),
        ('mine=(Record(inner=Set(model.record)), "Records.")', True),
        ('mine=(Range(0, 1), "Has the same values, but is no record.")', False),
        ("mine=Option(model.record)", False),  # as released, so that its checkpoints resume
        ("mine_id=Range(0, 1)", True),
    ],
)
def test_records_are_recognised_by_domain_or_by_name(declared, is_renumbered):
    Path("mine.py").write_text(f"{IMPORTS}def install(model):\n    model.replica_variables({declared})\n")
    model = kafka(Variant(), Bounds(replicas=1, log_size=1, records=2, epochs=1), mechanisms=["mine.py"])
    (swap,) = model.reductions().renamings
    changed = {str(model.cells[update.cell].path) for step in swap.passes for update in step.updates}
    assert any("mine" in path for path in changed) == is_renumbered
