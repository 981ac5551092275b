"""The listing of a Kafka spec is complete, and running it gives the steps that are checked.

The tests read only the printed text, the source files that it names, and the staged protocol.
"""

import __future__

import ast
import builtins
import importlib
import inspect
import re
from dataclasses import replace
from functools import cache, wraps
from pathlib import Path
from types import SimpleNamespace

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker.report.show import protocol_report
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.show.calls import runs_custom_code
from tidegauge.model.kafka.truncation.policy import FetchCheck, _inside
from tidegauge.model.language.signature import mechanisms_for
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.staging.draft import Draft, drafts
from tidegauge.model.study.extension.rejoining import _before

pytestmark = pytest.mark.usefixtures("elsewhere")

MECHANISM = """
from tidegauge.model.language import Bool, require

def take(state, replica):
    if 1 + 1 == 2:
        state.replicas[replica].lease = True

def drop(state, replica):
    state.replicas[replica].lease = False

def note(state, replica, offset):
    state.replicas[replica].lease = offset == 0

def has_lease(state, leader):
    require(state.replicas[leader].lease)

def release(state, leader):
    state.replicas[leader].lease = False

def leased(usual):
    def allowed_with_lease(state, leader, min_insync):
        return usual(state, leader, min_insync) & state.replicas[leader].lease
    return allowed_with_lease

def may_always_join(state, leader, follower):
    return True

def is_never_down(state, replica):
    return True

def install(model):
    model.replica_variables(lease=Bool())
    model.on("become_leader", take)
    model.on("become_leader", drop)
    model.on("leaderless", drop)
    model.on("append", note)
    for name in ("leader_replays_partition", "propose_shrink"):
        model.before(name, has_lease)
        model.after(name, release)
    model.wrap("commitment.allowed", leased)
    model.override("isr_expansion", may_always_join)
    model.override("brokers.works", is_never_down)
"""
OPERATIONS = """shutdown=controlled clean_stops=any restart=as-stopped flush=background reassignment=fenced
    reassignment_cancels=any-time reassignment_ends=with-other-changes log_deletion=when-read min_insync_change=any
    failed_directory=dropped offline_replicas=unfenced checkpoint=periodic page_cache=survives empty_epoch=kept
    outsider_offsets=kept late_fetches=three fetch_recording=after-check"""
STOPS = 'shutdown = "controlled"\nclean_stops = "any"\nrestart = "as-stopped"\n'
SMALL = "[bounds]\nreplicas = 2\nepochs = 2\n"
FEATURES = "".join('{} = "{}"\n'.format(*each.split("=")) for each in OPERATIONS.split())
SPECS = {
    "published": f'extends = "published/kip-320"\n{SMALL}',
    "zookeeper": 'extends = "brokers/kip-320-two-replicas"\n',
    "4.4": 'extends = "releases/kafka-4.4"\n[bounds]\nepochs = 2\n',
    "operations": f'extends = "releases/kafka-4.4"\n{SMALL}[features]\n{FEATURES}',
    "fixed": f'extends = "current/kafka-fixed"\n{SMALL}',
    "lifecycle": 'extends = "lifecycle/all-defaults"\n',
    "compaction": 'extends = "lifecycle/compaction"\n',
    "tiered": 'extends = "lifecycle/tiered-storage"\n',
    "custom": f'extends = "releases/kafka-4.4"\nmechanisms = ["lease.py"]\n{SMALL}[features]\n{STOPS}',
}


@cache
def listed(kind):
    """The protocol, the text of its listing, and each definition in it with its file."""
    Path("lease.py").write_text(MECHANISM)
    Path("s.toml").write_text(f'title = "S"\n{SPECS[kind]}')
    spec = load_spec("s.toml")
    model = spec.protocol()
    text = "\n".join(each.text for each in protocol_report(spec, model, 80))
    return model, text, definitions(text)


def definitions(text):
    return re.findall(r"(?ms)^# (\S+):\d+\n(.*?)(?=^# \S+:\d+$|^== |\Z)", text)


def section(text, name):
    return re.search(rf"(?ms)^== {name}\b.*?(?=^== |\Z)", text)[0]


def module_of(file):
    return importlib.import_module("tidegauge." + file.removesuffix(".py").replace("/", "."))


def is_of_the_model(value):
    return getattr(value, "__module__", type(value).__module__).startswith("tidegauge.model.kafka")


@pytest.mark.slow
@pytest.mark.parametrize("kind", SPECS)
def test_every_called_name_is_defined_and_no_feature_is_tested(kind):
    _, text, found = listed(kind)
    trees = [(file, ast.parse(source)) for file, source in found]
    defined = {tree.body[0].name for _, tree in trees}
    for file, tree in (each for each in trees if each[0].startswith("model/")):
        nodes, module = list(ast.walk(tree)), vars(module_of(file))
        own = {each.arg for each in nodes if isinstance(each, ast.arg)}
        own |= {each.name for each in nodes if isinstance(each, ast.FunctionDef)}
        own |= {each.id for each in nodes if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Store)}
        foreign = {name for name, value in module.items() if not is_of_the_model(value)} | {*vars(builtins), "only_if"}
        called = {each.func.id for each in nodes if isinstance(each, ast.Call) and isinstance(each.func, ast.Name)}
        assert called - defined - own - foreign == set(), ast.unparse(tree)
    assert re.findall(r"(?m)^[^#\n]*(?:\bfeatures\.\w|\bchosen\.\w|\bdeclares\b|@rule|@event).*", text) == []
    assert "Custom code sets" not in text
    # Only the commit of a gap runs a function under another rule.
    assert re.findall(r"(?m)^[^#\n]*\b((?:rules|brokers)\.[\w.]+)\(", text) == ["rules.producer.committed"] * (
        kind == "lifecycle"
    )


def executed(found, monkeypatch):
    """The printed functions by name. Besides each other, they see the language, types, constants and bounds."""
    spaces, functions = {}, {}
    for file, source in (each for each in found if each[1].startswith("def ")):
        module = vars(module_of(file if file.startswith("model/") else "model/language.py"))
        usable = {n: v for n, v in module.items() if n not in ("features", "rules", "chosen")}
        usable = {n: v for n, v in usable.items() if inspect.isclass(v) or not (callable(v) and is_of_the_model(v))}
        space = spaces.setdefault(file, usable | {"only_if": only_if, "FetchCheck": FetchCheck})
        exec(compile(source, file, "exec", __future__.annotations.compiler_flag), space, own := Defaults(module))
        name = ast.parse(source).body[0].name
        functions[name] = space[name] = with_rules(own[name])
    if plain := functions.get("cut_by"):  # the listing leaves out the check that a cut is inside the log
        functions["cut_by"] = spaces["model/kafka/truncation/policy.py"]["cut_by"] = lambda own, answer: _inside(
            plain(own, answer), own.log.length
        )
    files = {Path(file).stem: SimpleNamespace(**space) for file, space in spaces.items()}
    for space in spaces.values():
        space |= {name: value for name, value in (files | functions).items() if not inspect.isfunction(space.get(name))}
    store = Draft.store  # events and handlers may overwrite what a step has assigned
    monkeypatch.setattr(Draft, "store", lambda draft, *rest: (draft.allow_overwriting(), store(draft, *rest)))
    return functions, spaces


class Defaults(dict):
    """For the default values of parameters, which need not be in the listing if the spec has others."""

    def __init__(self, module):
        self.module = module

    def __missing__(self, name):
        return self.module[name]


def with_rules(function):
    return wraps(function)(lambda *a, **k: function(*a, **mechanisms_for(function, drafts[-1].mechanisms | k) | k))


def meaning(steps):
    return [(each.arguments, each.enabled, {one.cell: one.value for one in each.updates}) for each in steps]


@pytest.mark.slow
@pytest.mark.parametrize("kind", [kind for kind in SPECS if "lifecycle" not in kind])
def test_running_the_listing_gives_the_same_steps(kind, monkeypatch):
    model, text, found = listed(kind)
    functions, spaces = executed(found, monkeypatch)
    if kind == "custom":
        spaces["lease.py"]["usual"] = functions["enough_in_sync"]  # what the user's function wraps
    for action in model.actions:
        names = ["state", *(each.name for each in action.parameters)]
        calls = re.search(r"Each step runs:\n((?:    .*\n)+)", section(text, action.name))
        body = calls[1].replace("    ", "") if calls else f"{action.name}({', '.join(names)})"
        stager = model._stagers[action.name]
        stage, marked = stager.args

        @wraps(marked.function)
        def step(*arguments, body=body, names=names, **_):
            before = {"before": _before(arguments[0])} if kind == "fixed" else {}
            exec(body, functions | before | dict(zip(names, arguments, strict=True)))

        _, steps = stager.func(stage, replace(marked, function=step))
        assert meaning(steps) == meaning(each for each in model.steps if each.action == action.name), action.name
    stager = model._stagers["initial states"]
    if kind != "custom":  # whose handlers also run for the events before the initial state
        assert stager.func(stager.args[0], functions[stager.args[1].__name__]) == model.initial


@pytest.mark.parametrize(
    "actions",
    [
        ["fetch_record_if_matching"],
        ["propose_expansion", "controller_alters_isr", "leader_learns_isr"],
        ["fence_leader_and_elect", "become_leader"],
    ],
    ids=["fetch", "alter", "election"],
)
def test_a_flow_of_kafka_4_4_is_in_three_files_of_the_full_model(actions):
    shown = [tidegauge("show", "releases/kafka-4.4", each, "--replicas", "2").out for each in actions]
    files = {file for each in shown for file, source in definitions(each) if source.startswith("def ")}
    assert len({file for file in files if "/study/" in file}) in (1, 2, 3), files


def of_proved_model(*names):
    """The file and source of each function that these actions or invariants run."""
    shown = (tidegauge("show", "current/kafka-fixed", each, "--replicas", "2", "--epochs", "2").out for each in names)
    return [(Path(file).stem, source) for file, source in definitions("== ".join(shown)) if source.startswith("def ")]


@pytest.mark.slow
def test_a_fetch_of_the_proved_model_is_in_four_files():
    found = of_proved_model("send_fetch", "receive_record", "receive_nothing", "receive_one_of_several")
    assert {file for file, _ in found} == {"fetch", "state", "epoch_cache", "kip_279"}


@pytest.mark.parametrize(("name", "term"), [("Durability", "keeps"), ("Agreement", "agree_at")])
def test_an_invariant_of_the_proved_model_opens_with_its_statement_and_calls_its_terms_by_name(name, term):
    source = {ast.parse(each).body[0].name: each for _, each in of_proved_model(name)}
    assert next(iter(source)) == name.lower()
    statement = ast.get_docstring(ast.parse(source[name.lower()]).body[0])
    manual = (ROOT / "docs/study/kafka-model.md").read_text(encoding="utf-8")
    assert f"`{name}`: {re.split('[,.]', statement)[0].lower()}" in manual
    assert re.search(rf"[ (]{term}\(state", source[name.lower()])
    assert "state.deleted_records" in "".join(source.values())
    assert not re.search(r"stands for|\b(self|rules|features)\b[.,]", "".join(source.values()))


@pytest.mark.slow
def test_the_assumption_is_called_by_name_from_one_file():
    found = of_proved_model("set_min_insync", "remove_replica", "lose_power")
    assert {file for file, source in found if "recovering" in source or "_assume(" in source} == {"assumption"}
    assert found[0][1].endswith("    isr_has_min_isr(state)\n")


@pytest.mark.slow
def test_custom_code_is_printed_as_written_and_called_by_name():
    model, text, found = listed("custom")
    assert "    if 1 + 1 == 2:\n" in text
    source = {ast.parse(each).body[0].name: each for _, each in found}
    assert source["start_leading"].endswith("    take(state, leader)\n    drop(state, leader)\n")
    assert "allowed_with_lease(state, leader, bounds.min_insync)" in source["advance_high_watermark"]
    touched = {name for name in ("write", "advance_high_watermark", "fence") if runs_custom_code(model._stagers[name])}
    assert touched == {"write", "advance_high_watermark"}


def test_what_the_bounds_rule_out_stays_with_its_definitions():
    shown = tidegauge("show", "releases/kafka-4.4", "fetch_nothing_if_matching", "--replicas", "2").out
    assert "    if entries:\n        enter_record(" in shown
    assert {"enter_record", "assigned"} <= set(re.findall(r"(?m)^def (\w+)", shown))


def test_comments_go_with_their_branches():
    def comments(*settings):
        shown = tidegauge("show", "releases/kafka-4.4", "controller_refuses_isr", "--replicas", "2", *settings).out
        return re.findall(r"(?m)^ +(# .*)\n +new_partition_epoch\(state\)$|(proposed fix)", shown)

    assert comments() == []
    assert comments("--set", "isr_refusal=new-partition-epoch") == [("# a proposed fix", "")]


def shown_with(mechanism, action):
    Path("m.py").write_text(mechanism)
    Path("m.toml").write_text(f'title = "M"\nextends = "releases/kafka-4.4"\nmechanisms = ["m.py"]\n{SMALL}')
    return tidegauge("show", "m.toml", action).out


@pytest.mark.slow
def test_an_overridden_bound_is_noted_where_it_applies():
    mechanism = 'def install(model):\n    model.override("min_insync", 1)\n'
    assert re.search(r"# .*bounds.min_insync.* 1\.\n.*is_enough\(", shown_with(mechanism, "write"))
    controller = shown_with(mechanism, "fence")
    assert controller == shown_with("def install(model):\n    pass\n", "fence")


@pytest.mark.parametrize(("rule", "name"), [("Rule()", "__call__"), ("Rule().holds", "holds")])
def test_a_rule_that_is_an_object_or_a_method_is_named(rule, name):
    methods = "".join(f"    def {n}(self, s, f, *_):\n        return s.replicas[f].up\n" for n in ("__call__", "holds"))
    mechanism = f'class Rule:\n{methods}def install(model):\n    model.override("caught_up", {rule})\n'
    assert f"is_caught_up stands for {name}." in shown_with(mechanism, "advance_high_watermark")


def test_a_handler_with_the_name_of_its_action_is_told_from_it():
    mechanism = 'def write(state):\n    pass\ndef install(model):\n    model.after("write", write)\n'
    files = re.findall(r"(?m)^    write\(.*# in (\S+)", shown_with(mechanism, "write"))
    assert files == ["model/study/roles/leader.py", "m.py"]
