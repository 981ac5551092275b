"""A custom rule behaves like the shipped rule that it calls, whatever its name; what cannot apply is refused."""

from dataclasses import astuple, is_dataclass, replace
from pathlib import Path

import pytest
from command_line import tidegauge

from tidegauge import check
from tidegauge.checker import library
from tidegauge.checker.core.result.meaning import spec_warnings
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.render import spec_text
from tidegauge.model.errors import ModelError, SpecError, UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka, rules
from tidegauge.model.language import protocol
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.study.protocol import assemble
from tidegauge.model.study.staging.templates import MECHANISMS

pytestmark = pytest.mark.usefixtures("elsewhere")

BOUNDS = Bounds(replicas=2, log_size=1, records=1, epochs=3, crashes=2, min_insync=2, losses=1)
RULES = "tidegauge.model.kafka.rules"


def staged(base, bounds=BOUNDS, **features):
    return kafka(NAMED_VARIANTS[base].changed(features), bounds)


def rule(text):
    Path("rule.py").write_text(text, encoding="utf-8")
    return "rule.py:ours"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("base", "feature", "choice", "function"),
    [
        ("kraft/kafka-3", "election", "clean", "from_isr"),
        ("kraft/kafka-4", "election", "longest-log-of-all", "from_longest_log_of_all"),
        ("kraft/kafka-4", "restart", "leaves-isr-and-elr", "register_uncleanly"),
        ("kraft/kip-966", "crash", "power", "lose_power"),
    ],
)
def test_a_shipped_rule_under_another_name_reaches_the_same_states(base, feature, choice, function):
    def explored(choice):
        found = check(staged(base, **{feature: choice}).selecting(["NoAcknowledgedLoss", "LeaderInIsr"], []))
        return found.states, found.depth, {name: len(trace) for name, trace in found.traces.items()}

    assert explored(rule(f"from {RULES} import {function} as ours")) == explored(choice)


def test_delayed_acknowledgement_never_replaces_a_custom_function():
    head = f"from {RULES} import Producer, always, nothing\nfrom {RULES} import see\n"
    staged("kraft/kip-966", acknowledges="by-offset", acks=rule(f"{head}ours = Producer(always, nothing, see)"))
    with pytest.raises(UsageError) as raised:
        staged("kraft/kip-966", acknowledges="by-offset", acks=rule(f"{head}ours = Producer(always, nothing, nothing)"))
    assert raised.value.key == "acknowledges"


def test_a_rule_that_nothing_calls_is_refused():
    with pytest.raises(ModelError, match="truncation_fencing"):
        staged("kraft/kip-966", truncation_fencing=rule("def ours(state, leader, epoch):\n    return False"))
    with pytest.raises(UsageError) as raised:
        load_spec("kraft/kip-966").changed(features={"truncation_fencing": "none"})
    assert raised.value.key == "truncation_fencing"


def test_diverging_fetches_are_counted_by_the_custom_rule():
    ignoring = rule(f"from {RULES} import Positions, nothing\nours = Positions(nothing, nothing)")
    both = [staged("kraft/kip-966", positions=ignoring, diverging_fetch=each) for each in ("counted", "ignored")]
    assert both[0].content_hash == both[1].content_hash


def test_losses_limit_a_custom_crash():
    crash = rule(f"from {RULES} import lose_power as ours")
    spec = load_spec("kraft/kip-966").changed(features={"crash": crash})
    assert spec.used_bounds()["losses"] == 1
    with pytest.raises(UsageError, match="losses"):
        spec.changed(bounds={"losses": 0})


def spec_with(base, features, bounds):
    sizes = f"replicas = 2\nlog_size = 1\nrecords = 1\ncrashes = 1\n{bounds}"
    text = f'title = "t"\nvariant = "{base}"\ninvariants = ["LeaderInIsr"]\n[features]\n{features}\n[bounds]\n{sizes}'
    Path("mine.toml").write_text(text, encoding="utf-8")
    return load_spec("mine.toml")


def test_a_stated_bound_of_no_losses_is_refused_where_it_sets_no_limit():
    with pytest.raises(SpecError, match="losses") as raised:
        spec_with("brokers/kip-320", 'crash = "power"', "losses = 0")
    assert raised.value.where.line == 11
    with pytest.raises(UsageError, match="losses"):
        spec_with("brokers/kip-320", 'crash = "process"', "losses = 0").changed(features={"crash": "power"})
    unlimited = spec_with("brokers/kip-320", 'crash = "power"', "")
    assert "losses" not in unlimited.used_bounds()
    with pytest.raises(UsageError, match="losses"):
        unlimited.changed(bounds={"losses": 0})


@pytest.mark.slow("kraft/kip-966")
@pytest.mark.parametrize("base", ["kraft/kip-966", "brokers/kip-320"])
def test_a_custom_crash_that_ignores_a_stated_bound_of_no_losses_has_a_warning(base):
    crash = rule(f"from {RULES} import lose_power as ours")
    unlimited = spec_with(base, f'crash = "{crash}"', "")
    assert ("losses" in unlimited.used_bounds(), spec_warnings(unlimited)) == (False, [])
    for stated in (
        spec_with(base, f'crash = "{crash}"', "losses = 0"),
        spec_with(base, 'crash = "process"', "losses = 0").changed(features={"crash": crash}),
        unlimited.changed(bounds={"losses": 0}),
    ):
        assert ["losses = 0" in each for each in spec_warnings(stated)] == [True]


def test_a_bound_that_limits_the_losses_of_a_custom_crash_cannot_be_lowered_to_none():
    crash = rule(f"from {RULES} import lose_power as ours")
    with pytest.raises(UsageError, match="losses"):
        spec_with("kraft/kip-966", f'crash = "{crash}"', "losses = 1").changed(bounds={"losses": 0})


def test_a_custom_crash_that_keeps_the_log_meets_a_bound_of_no_losses():
    crash = rule(f"from {RULES} import crash as ours")
    assert "crash" in spec_with("kraft/kip-966", f'crash = "{crash}"', "losses = 0").protocol().action_named


@pytest.mark.parametrize("base", ["kraft/kip-966", "brokers/kip-320"])
def test_crashes_limit_a_custom_crash_that_does_not_count_them(base):
    crash = rule(f"""from {RULES} import go_down
from tidegauge.model.language import action
@action
def ours(state, replica: "Replica", *, recovery):
    recovery(state, replica)
    go_down(state, replica)
""")
    made = staged(base, replace(BOUNDS, crashes=1), crash=crash)
    first, second = (step for step in made.steps if step.action == "ours")
    assert enabled(second, made.initial[0])
    assert not enabled(second, apply(made, first, made.initial[0]))


def spec_with_crash(text):
    crash = rule(f"from tidegauge.model.language import Bool, action\n{text}")
    head = 'title = "t"\nvariant = "brokers/kip-320"\ninvariants = ["LeaderInIsr"]'
    sizes = "replicas = 2\nlog_size = 1\nrecords = 1"
    Path("mine.toml").write_text(f'{head}\n[features]\ncrash = "{crash}"\n[bounds]\n{sizes}', encoding="utf-8")
    return load_spec("mine.toml")


def test_a_custom_crash_keeps_its_own_domains_and_defaults():
    head = "@action\ndef ours(state, replica: 'Replica', stays: 'Stays', *, may_stay=True):"
    action = f"{head}\n    state.replicas[replica].up = stays & may_stay"
    steps = spec_with_crash(f"Stays = Bool()\n{action}").protocol().steps
    assert sum(step.action == "ours" for step in steps) == 4
    with pytest.raises(ModelError, match="Stays") as raised:
        spec_with_crash(action)
    assert Path(raised.value.where.file).name == "rule.py"


def test_a_copy_of_the_bounds_does_not_state_their_defaults():
    spec = spec_with_crash("@action\ndef ours(state, replica: 'Replica'):\n    state.replicas[replica].up = False")
    for copy in (spec.all_bounds(), spec.used_bounds(), spec.all_bounds() | {"epochs": "unbounded"}):
        assert spec.changed(bounds=copy).all_bounds()["crashes"] == 0


@pytest.mark.slow
def test_a_custom_crash_that_does_not_count_is_not_disabled_by_a_missing_bound():
    crash = rule("""from tidegauge.model.kafka import truncate_log
from tidegauge.model.language import action
@action
def ours(state, replica: "Replica"):
    truncate_log(state.replicas[replica], 0)
""")

    def spec(bound):
        text = f'title = "t"\nvariant = "brokers/kip-320"\ninvariants = ["LeaderInIsr"]\n[features]\ncrash = "{crash}"'
        Path("mine.toml").write_text(f"{text}\n[bounds]\nreplicas = 2\nlog_size = 1\n{bound}", encoding="utf-8")
        return load_spec("mine.toml")

    unlimited = spec("")
    made = unlimited.protocol()
    assert [enabled(step, made.initial[0]) for step in made.steps if step.action == "ours"] == [True, True]
    assert spec("[quick]\nepochs = 2").at_quick_bounds().used_bounds()["epochs"] == 2
    Path("again.toml").write_text(spec_text(unlimited, "t", {}), encoding="utf-8")
    assert load_spec("again.toml").used_bounds() == unlimited.used_bounds()
    for bound in ("crashes", "losses"):
        for stated in (spec(f"{bound} = 0"), unlimited.changed(bounds={bound: 0})):
            assert [f"{bound} = 0" in each for each in spec_warnings(stated)] == [True]
    assert spec_warnings(spec("crashes = 1")) == []


@pytest.mark.slow
def test_a_custom_crash_runs_on_a_shipped_spec_without_crashes_and_logs_a_warning(caplog):
    crash = rule("""from tidegauge.model.study.roles.fetch import checked, fetches
from tidegauge.model.language import action, minimum, require
@action
def ours(state, replica: "Replica", leader: "Replica"):
    fetches(state, replica, leader)
    require(checked(state, replica, leader).diverging)
    own = state.replicas[replica]
    own.high_watermark = minimum(state.replicas[leader].high_watermark, own.log.length)
""")
    features, name = {"diverging_fetch": "ignored", "crash": crash}, "OnlyCommittedIsRead"
    found = library.check("kraft/diverging-fetch-counts-broken", features=features, invariants=[name], depth=8)
    assert (len(found.traces[name]), ["crashes = 0" in each for each in caplog.messages]) == (7, [True])


def test_a_custom_crash_that_counts_meets_a_bound_of_no_crashes():
    crash = rule(f"from {RULES} import lose_power as ours")
    made = spec_with("kraft/kip-966", f'crash = "{crash}"', "").changed(bounds={"crashes": 0, "losses": 0}).protocol()
    assert "lose_power" not in {step.action for step in made.steps}


def test_crash_and_restart_may_be_in_files_of_one_name_in_two_folders():
    Path("base").mkdir()
    Path("base/rule.py").write_text(f"from {RULES} import crash as ours")
    Path("base/base.toml").write_text('extends = "kraft/kip-966"\n[features]\ncrash = "rule.py:ours"')
    restart = rule(f"from {RULES} import register as ours")
    Path("mine.toml").write_text(f'extends = "base/base.toml"\n[features]\nrestart = "{restart}"')
    assert {"crash", "register"} <= set(load_spec("mine.toml").protocol().action_named)


def test_another_protocol_cannot_borrow_kafkas_actions():
    model = assemble(NAMED_VARIANTS["kraft/kafka-4"], BOUNDS)
    with pytest.raises(ModelError, match="another protocol"):
        protocol("borrowed", variables=model.state(), actions=[rules.crash], domains=model.domains)


@pytest.mark.slow
def test_the_election_of_a_custom_rule_is_exempt_from_careful_operation():
    """Otherwise the assumption could hide a loss that the rule causes."""
    install = 'def install(model):\n    model.override("succession.follows", lambda state, me: state.replicas[me].up)\n'
    Path("any.py").write_text(install, encoding="utf-8")
    made = kafka(load_spec("current/kafka-fixed").variant, BOUNDS, mechanisms=["any.py"])

    def is_assumed_in(action):
        guards = (guard for step in made.steps if step.action == action for guard in step.guard)
        return any(guard.place and guard.place.file.endswith("assumption.py") for guard in guards)

    assert is_assumed_in("assign_replica")
    assert "assign_replica_and_elect" in made.action_named
    assert not is_assumed_in("assign_replica_and_elect")


@pytest.mark.parametrize("feature", MECHANISMS)
def test_the_module_of_rules_has_each_built_in_rule(feature):
    offered = [getattr(rules, name) for name in rules.__all__]
    for built_in in MECHANISMS[feature].rules.values():
        if isinstance(built_in, ActionFunction):
            assert built_in.function.__name__ in rules.__all__
        else:
            functions = astuple(built_in) if is_dataclass(built_in) else [built_in]
            assert all(function in offered or function.__name__ == "<lambda>" for function in functions)


@pytest.mark.outside_ci(except_for=["crash", "leader_log_start", "consumer_commits"])
@pytest.mark.slow
@pytest.mark.parametrize("feature", MECHANISMS)
def test_a_new_rule_passes_the_gate(feature):
    assert tidegauge("new", "ours", "--rule", feature).code == 0
    ended = tidegauge("gate", "ours")
    assert ended.code == 0, ended.out


@pytest.mark.slow
@pytest.mark.parametrize("feature", MECHANISMS)
def test_the_project_of_a_new_rule_loads(feature):
    assert tidegauge("new", "ours", "--rule", feature).code == 0
    files = sorted(Path("ours").glob("*.toml"))
    assert files
    for file in files:
        assert load_spec(file).protocol().steps


def test_quick_bounds_do_not_state_a_bound_that_the_spec_leaves_out():
    spec = spec_with("brokers/kip-320", 'crash = "power"', "[quick]\nepochs = 2")
    assert spec.at_quick_bounds().used_bounds()["epochs"] == 2
