"""Every front end gives a design the same verdict. The CI templates all run `gate`, as `test_ci_files.py` shows."""

import inspect
import json
import re
import shutil
import subprocess
import sys
from importlib import import_module
from pathlib import Path

import click
import pytest
from command_line import check_properties, schema, started, tidegauge
from harsher_runs import THREE, TINY
from source_tree import ROOT
from typed_edits import project, redesign

from tidegauge import certify, check
from tidegauge.checker import run
from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.cli.application import application
from tidegauge.checker.heuristics.recovery.engine import RecoveryEngine
from tidegauge.checker.pytest_plugin import assert_holds
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

LOG = """\
from typing import Annotated

from tidegauge.model.plain import Range, Struct, action, invariant, parameter, protocol, require

records = parameter(3)
crashes = parameter(1)
Offset = Annotated[int, Range(0, records)]


class State(Struct):
    leader_end: Offset
    follower_end: Offset
    committed: Offset
    crash_count: Annotated[int, Range(0, 1)]


@action
def write(state: State) -> None:
    require(state.leader_end < records)
    state.leader_end += 1


@action
def fetch(state: State) -> None:
    require(state.follower_end < state.leader_end)
    state.follower_end += 1


@action
def commit(state: State) -> None:
    state.committed = state.leader_end if {skips_follower} else state.follower_end


@action
def crash(state: State) -> None:
    require(state.crash_count < crashes, {may_crash})
    state.crash_count += 1
    state.follower_end = state.committed


@invariant
def is_replicated(state: State) -> bool:
    return state.committed <= state.follower_end


log = protocol("log", variables=State, actions=[write, fetch, commit, crash], invariants=[is_replicated])
"""
LAGS = "state.leader_end - state.follower_end > "
WAITS_FOR_ALL = "all(number(own.positions[each]) > offset for each in (own.isr | own.proposal.isr) - {leader})"
WAITS_FOR_TWO = (
    "sum(number(own.positions[each]) > offset for each in (own.isr | own.proposal.isr) - {leader})"
    " >= min(len((own.isr | own.proposal.isr) - {leader}), 2)"
)


def write_log(skips_follower="False", may_crash="True", more=""):
    Path("log.py").write_text(LOG.format(skips_follower=skips_follower, may_crash=may_crash))
    Path("log.toml").write_text(f'protocol = "log.py"\n{more}\n')
    return "log.toml"


def write_restriction(declared="[]"):
    shutil.copy(ROOT / "tests/data/restrictions/warm.py", ".")
    Path("warm.toml").write_text(
        f'extends = "kraft/kafka-4"\nmechanisms = ["warm.py"]\nrestricts = {declared}\n'
        'never_enabled = ["unfence_and_elect", "register_uncleanly", "register_uncleanly_and_elect", '
        '"fetch_out_of_range"]\n'
        'invariants = ["LeaderInIsr"]\nprogress = []\nreachable = []\nexpect = { LeaderInIsr = "holds" }\n'
        "bounds = { replicas = 2, min_insync = 1, epochs = 2, crashes = 0, losses = 0 }\n"
    )
    return "warm.toml"


def write_small_quorum():
    return str(project("small", (WAITS_FOR_ALL, WAITS_FOR_TWO), "progress = []").with_suffix(".toml"))


#: How to write each design, its exit code, the result in its headline, and its kinds of objection.
DESIGNS = {
    "pass": (write_log, 0, "HOLDS", []),
    "loss": (lambda: write_log(f"{LAGS}1"), 1, "VIOLATED", []),
    "loss in another cluster": (write_small_quorum, 1, "VIOLATED", ["other cluster"]),
    "missing declaration": (write_restriction, 1, "NOT PASSED", ["undeclared restriction"]),
    "vacuous": (lambda: write_log(f"{LAGS}4"), 1, "NOT PASSED", ["not exercised"]),
    "idle action": (lambda: write_log(may_crash="False"), 1, "NOT PASSED", ["action never enabled"]),
}


def run_check(spec, *options):
    """Return the exit code, the headline's result and the kinds of objection."""
    ended = tidegauge("check", spec, "--workers=1", "--json=result.json", *options)
    schema("result").validate(document := json.loads(Path("result.json").read_text()))
    kinds = sorted({objection["kind"] for objection in document.get("objections", ())})
    assert (document["verdict"] == "holds") == (ended.code == 0) == ("HOLDS" in ended.out)
    return ended.code, re.search(r": ([A-Z]+( [A-Z]+)?)\b", ended.out)[1], kinds


def run_watch(spec):
    with started("check", spec, "--workers=1", "--watch", stderr=subprocess.STDOUT) as process:
        try:
            endings = (re.search(r"Exit code (\d+)\.", line) for line in process.stdout)
            return int(next(filter(None, endings))[1])
        finally:
            process.kill()


def passes_assertion(spec):
    try:
        assert_holds(spec)
    except AssertionError:
        return False
    return True


@pytest.mark.slow(except_for=["pass", "vacuous"])
@pytest.mark.parametrize("name", DESIGNS)
def test_every_front_end_gives_the_same_verdict(name, monkeypatch):
    write_design, code, result, kinds = DESIGNS[name]
    spec = write_design()
    assert run_check(spec) == (code, result, kinds)
    assert run_watch(spec) == code
    assert tidegauge("gate", spec, "--workers=1").code == code
    assert tidegauge("gate", spec, "--workers=1", "--strict").code == code
    monkeypatch.delenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", raising=False)
    pytest_item = subprocess.run([sys.executable, "-m", "pytest", spec], capture_output=True, check=False)
    assert pytest_item.returncode == code
    assert passes_assertion(spec) is (code == 0)
    assert check(spec).holds is (code == 0)
    outcome = run.check(load_spec(spec))
    assert (outcome.verdict, outcome.exit_code) == (check(spec).verdict, code)


#: Four threads find the pool empty before any of them opens a connection, but by default only two can wait.
POOL = """\
from typing import Annotated

from tidegauge.model.plain import Range, Struct, action, invariant, pause, protocol, require


class State(Struct):
    open: Annotated[int, Range(0, 4)]


@action
async def connect(state: State) -> None:
    require(state.open == 0)
    await pause()
    state.open = min(state.open + 1, 4)


@invariant
def is_within_limit(state: State) -> bool:
    return state.open <= 3


pool = protocol("pool", variables=State, actions=[connect], invariants=[is_within_limit])
"""


def write_pool(more=""):
    Path("pool.py").write_text(POOL)
    Path("pool.toml").write_text(f'protocol = "pool.py"\n{more}\n')
    return "pool.toml"


def run_command(name, *options):
    return lambda spec: tidegauge(name, spec, *options).code == 0


#: Each command and public function that can give a pass, as a test of whether it does.
FRONT_ENDS = {
    "check": run_command("check"),
    "check --never": run_command("check", "--never=state.open > 3"),
    "gate": run_command("gate"),
    "check --reach": run_command("check", "--invariant=IsWithinLimit", "--reach=state.open > 0"),
    "certify": run_command("certify"),
    "compare": run_command("compare"),
    "lemmas": run_command("lemmas"),
    "tidegauge.check": lambda spec: check(spec).holds,
    "tidegauge.certify": lambda spec: certify(spec).proved,
    "tidegauge.certify built": lambda spec: certify(load_spec(spec).protocol()).proved,
    "tidegauge.checker.run.check": lambda spec: run.check(load_spec(spec)).exit_code == 0,
    "tidegauge.checker.run.check_protocol": lambda spec: run.check_protocol(load_spec(spec).protocol()).exit_code == 0,
    "tidegauge.checker.pytest_plugin.assert_holds": passes_assertion,
}
#: These answer another question, or are only about the shipped models.
WITHOUT_A_PASS = {
    *("new", "export", "explore", "explain", "replay", "mutate", "testgen", "list", "show", "prove", "simulate"),
    *("shrink", "graph", "diff", "overview", "assess", "disk", "lab", "conform"),
    "tidegauge.load_trace",
    *(f"tidegauge.checker.spec.{name}" for name in ("load_spec", "load_examples", "load_shipped", "spec_for_trace")),
    "tidegauge.checker.pytest_plugin.assert_violates",
}


def list_public_functions():
    """Yield those of the manual's table, apart from the modelling language, which checks nothing."""
    section = (ROOT / "docs/reference.md").read_text(encoding="utf-8").partition("### Public API")[2]
    for row in re.findall(r"(?m)^\| `tidegauge(?!\.model).*", section):
        module_name, *names = re.findall(r"`([\w.]+)`", row)
        module = import_module(module_name)
        for name in {*names, *getattr(module, "__all__", ())}:
            if inspect.isfunction(getattr(module, name)):
                yield f"{module_name}.{name}"


def test_every_command_and_public_function_is_listed():
    listed_names = {name.split()[0] for name in FRONT_ENDS} | WITHOUT_A_PASS
    assert listed_names == {*application.list_commands(click.Context(application)), *list_public_functions()}


@pytest.mark.parametrize("name", FRONT_ENDS)
def test_no_front_end_passes_a_race_that_only_a_further_search_finds(name):
    assert not FRONT_ENDS[name](write_pool())


#: Here the count itself limits the waiting calls, so the invariant needs no lemma while at most two can wait.
COUNTING_POOL = POOL.replace("require(state.open == 0)", "require(state.open < 4)\n    state.open += 1").replace(
    "min(state.open + 1, 4)", "max(state.open - 1, 0)"
)


@pytest.mark.parametrize("name", FRONT_ENDS)
def test_no_front_end_passes_a_race_that_no_search_reaches(name):
    spec = write_pool()
    Path("pool.py").write_text(COUNTING_POOL.replace("4", "9").replace("<= 3", "<= 8").replace("> 3", "> 8"))
    assert not FRONT_ENDS[name](spec)


def test_a_protocol_without_its_spec_leaves_further_calls_open():
    assert run.check_protocol(load_spec(write_pool()).full_protocol()).exit_code == 3


@pytest.mark.slow
@pytest.mark.parametrize("name", FRONT_ENDS)
def test_every_front_end_passes_the_fix_of_that_race(name):
    spec = write_pool()
    Path("pool.py").write_text(POOL.replace("await pause()", "await pause()\n    require(state.open < 3)"))
    assert FRONT_ENDS[name](spec)


@pytest.mark.parametrize(("may_crash", "code"), [("True", 0), ("False", 1)])
def test_a_protocol_is_judged_like_its_spec(may_crash, code):
    assert run.check_protocol(load_spec(write_log(may_crash=may_crash)).protocol()).exit_code == code


def test_a_built_protocol_outlives_its_file():
    protocol = load_spec(write_log(f"{LAGS}1")).protocol()
    write_log()
    assert not check(protocol).holds
    Path("log.py").unlink()
    assert not check(protocol).holds


@pytest.mark.parametrize(
    "more", ["quick = { records = 2 }", 'scenarios.late = { steps = ["fetch"] }'], ids=["quick", "scenario"]
)
def test_a_comparison_judges_every_row_of_a_design(more):
    spec = write_log(f"{LAGS}4" if "quick" in more else "False", more=more)
    assert tidegauge("compare", spec, write_pool("bounds = { waiting_calls = 2 }"), "--workers=2").code == 3


def test_a_stored_pass_ends_with_the_bound_that_its_spec_stated():
    assert tidegauge("gate", write_pool("bounds = { waiting_calls = 2 }")).code == 0
    assert tidegauge("gate", write_pool()).code == 1


COUNTS_AS_SENT = redesign("shortcut-sent-counts-as-stored")
TWO_REPLICAS = "bounds = { replicas = 2 }"


@pytest.mark.slow
@pytest.mark.parametrize("options", [(), ("--records=1", "--log-size=1")], ids=["all-sizes", "bounded"])
def test_certify_loses_responses(options):
    project("", COUNTS_AS_SENT, TWO_REPLICAS)
    certified = tidegauge("certify", "mine", "--workers=1", *options)
    assert (certified.code, "Durability is false" in certified.unwrapped) == (3, True)


@pytest.mark.slow
@pytest.mark.parametrize("options", [(), ("--records=1", "--log-size=1")], ids=["all-sizes", "bounded"])
def test_certify_does_not_rest_on_a_search(options, monkeypatch):
    monkeypatch.setattr("tidegauge.checker.decide.proofs.harsher.REFUTATIONS", [])
    project("", COUNTS_AS_SENT, TWO_REPLICAS)
    assert tidegauge("certify", "mine", "--workers=1", *options).code == 3


@pytest.mark.slow
def test_a_round_of_lemmas_and_a_built_protocol_lose_responses():
    spec = project("", COUNTS_AS_SENT, f"progress = []\n{TINY}")
    assert tidegauge("lemmas", "mine", "--workers=1").code == 1
    assert run.check_protocol(load_spec(spec).protocol()).verdict.value == "violated"


@pytest.mark.slow
def test_a_query_of_a_machine_is_searched_without_shortcuts():
    project("", (), THREE)
    query = "len(state.quorum.eligible) > 1 and len(state.quorum.isr) > 0"
    assert tidegauge("check", "mine", "--workers=1", f"--never={query}").code == 1


@pytest.mark.slow
def test_a_declaration_lets_the_design_pass():
    assert run_check(write_restriction('["become_leader"]')) == (0, "HOLDS", [])


@pytest.mark.parametrize(("may_crash", "code"), [("True", 0), ("False", 1)])
def test_a_bound_on_the_command_line_excuses_only_the_actions_that_it_stops(may_crash, code):
    assert run_check(write_log(may_crash=may_crash), "--set=crashes=0")[0] == code


def test_a_limit_in_the_search_for_that_excuse_leaves_a_report_and_no_pass(monkeypatch):
    def reach_limit(*_arguments):
        raise LimitReached(Stopped.TIME_LIMIT)

    monkeypatch.setattr("tidegauge.checker.commands.suite.verdict.find_running_actions", reach_limit)
    assert run_check(write_log(), "--set=crashes=0")[:2] == (3, "INCONCLUSIVE")


def test_a_bound_on_the_command_line_does_not_excuse_a_threshold():
    assert run_check(write_log(f"{LAGS}2"), "--set=records=2") == (1, "NOT PASSED", ["not exercised"])


@pytest.mark.slow
@pytest.mark.parametrize(
    ("skips_follower", "gate_code", "check_code"), [(f"{LAGS}4", 0, 1), ("False", 1, 0)], ids=["vacuous", "exercised"]
)
def test_only_a_gate_expects_not_exercised(skips_follower, gate_code, check_code):
    spec = write_log(skips_follower, more='expect = { IsReplicated = "not exercised" }')
    assert tidegauge("gate", spec, "--workers=1").code == gate_code
    assert run_check(spec)[0] == check_code


def test_a_design_that_was_expected_to_fail_is_judged_like_any_other():
    spec = write_log(f"{LAGS}4", more="expect = { IsReplicated = { violated = 3 } }")
    assert run_check(spec) == (1, "NOT PASSED", ["not exercised"])


def write_stuck_design(expected='"holds"', more=""):
    Path("mine.py").write_text(
        "from tidegauge.model.language import require\n"
        "def install(model): model.before('become_leader', lambda state, leader: require(False))\n"
    )
    Path("stuck.toml").write_text(
        'extends = "kraft/kafka-4"\nmechanisms = ["mine.py"]\ninvariants = ["LeaderInIsr"]\nreachable = []\n'
        f'method = "search"\nexpect = {{ LeaderInIsr = {expected} }}\n{more}\n'
        "bounds = { replicas = 2, min_insync = 1, epochs = 2, crashes = 0, losses = 0 }\n"
    )
    return "stuck.toml"


def finds_stuck_state(*arguments):
    ended = tidegauge(*arguments, "--workers=1")
    return ended.code == 1 and "get stuck" in ended.unwrapped


@pytest.mark.slow
@pytest.mark.parametrize("flag", ["--all", "--threats", "--stretch"])
def test_no_flag_spares_the_search_for_a_stuck_state(flag):
    assert finds_stuck_state("check", write_stuck_design(), flag)
    assert finds_stuck_state("gate", "stuck.toml")


@pytest.mark.slow
def test_a_stuck_state_of_the_published_controller_is_not_blamed_on_a_policy():
    shutil.copy(ROOT / "model/kafka/truncation/policies/kip_279.py", "policy.py")
    Path("mine.toml").write_text(
        'title = "Mine"\nvariant = "brokers/kip-320"\ninvariants = ["LeaderInIsr"]\nfeatures.truncation = "policy.py"\n'
        "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 3 }\n"
    )
    assert "Recoverability" not in check_properties("mine.toml")


@pytest.mark.slow
def test_an_update_of_an_expected_violation_does_not_spare_it():
    assert finds_stuck_state("gate", write_stuck_design("{ violated = 5 }"), "--update", "--yes")
    assert finds_stuck_state("gate", "stuck.toml")


@pytest.mark.slow
def test_a_result_without_that_search_is_not_reused():
    assert not finds_stuck_state("gate", write_stuck_design(more="progress = []"))
    assert finds_stuck_state("gate", write_stuck_design())


@pytest.mark.slow
def test_a_limit_that_cuts_that_search_short_is_no_pass(monkeypatch):
    def run_out_of_time(*_):
        raise LimitReached(Stopped.TIME_LIMIT)

    with monkeypatch.context() as patch:
        patch.setattr(RecoveryEngine, "find_stuck_state", run_out_of_time)
        assert tidegauge("check", write_stuck_design(), "--workers=1").code != 0
        assert "The check did not finish" in tidegauge("check", "stuck.toml", "--workers=1").unwrapped
    assert finds_stuck_state("gate", "stuck.toml")


@pytest.mark.slow
def test_a_sweep_seeks_a_stuck_state_at_each_size():
    write_stuck_design(more="sweep = { replicas = [2, 3] }")
    Path("mine.py").write_text(Path("mine.py").read_text().replace("False", "model.bounds.replicas == 2"))
    assert finds_stuck_state("check", "stuck.toml")


@pytest.mark.slow
def test_a_sweep_judges_the_specs_own_size_too():
    assert finds_stuck_state("check", write_stuck_design(more="sweep = { epochs = [2, 3] }"))
    assert tidegauge("check", write_log(may_crash="False", more="sweep = { records = [1, 2] }")).code == 1
    assert tidegauge("check", write_log(more="sweep = { crashes = [0, 1] }")).code == 0


@pytest.mark.slow
def test_an_update_does_not_pass_a_vacuous_result():
    spec = write_log(f"{LAGS}4", more="expect = { IsReplicated = { violated = 3 } }")
    assert tidegauge("gate", spec, "--workers=1", "--update", "--yes").code == 1
    assert tidegauge("gate", spec, "--workers=1").code == 1


@pytest.mark.slow
def test_a_machine_can_expect_not_exercised():
    expectations = 'expect = { Durability = "not exercised", Agreement = "not exercised" }'
    project(
        "", (), f"progress = []\n{expectations}\nbounds = {{ replicas = 2, records = 1, log_size = 1, epochs = 1 }}"
    )
    (entry,) = json.loads(tidegauge("gate", "mine", "--workers=1", "--json=-").out)["specs"]
    assert not [finding for finding in entry["findings"] if finding["kind"] in ("not exercised", "inconclusive")]
    assert entry["result"]["requirements"][0]["status"] == "declared"
