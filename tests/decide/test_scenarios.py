"""A spec's scenarios, `--reach ACTION`, and the explorer's commands for trying a run."""

import io
import json
import tomllib
from pathlib import Path

import jsonschema
import pytest
from command_line import driven, tidegauge
from source_tree import ROOT
from typed_edits import project

from tidegauge import check
from tidegauge.checker import run
from tidegauge.checker.commands.suite.result_cache import keep, prepare_to_store, recalled
from tidegauge.checker.decide.analyses.scenarios import run_scenarios
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SpecError
from tidegauge.model.internal.seen import snapshot

pytestmark = pytest.mark.usefixtures("elsewhere")

#: `wide` starts either way. `jump` needs it, and two jumps violate `Low`.
COUNTER = """
from tidegauge.model.language import Bool, Range, action, invariant, protocol, require


@action
def add(state, by: Range(1, 2)):
    require(state.n + by <= 2)
    state.n = state.n + by


@action
def jump(state):
    require(state.wide, state.n <= 2)
    state.n = state.n + 2


@invariant
def low(state):
    return state.n < 4


def start(state, wide: Bool()):
    state.wide = wide


def counter():
    variables = {"n": Range(0, 4), "wide": Bool()}
    return protocol("counter", variables=variables, initial=start, actions=[add, jump], invariants=[low])
"""
HEAD = 'title = "t"\nprotocol = "counter.py:counter"\ninvariants = ["Low"]\nexpect.Low = {}\n'
TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }\n"
COMMITS = ["write(leader=A)", "fetch_record(follower=B, leader=A)", "fetch_nothing(follower=B, leader=A)"]


def counter(text, expected="{ violated = 2 }", table="[scenarios.one]"):
    """The scenario's keys begin in line 6."""
    Path("counter.py").write_text(COUNTER, encoding="utf-8")
    Path("counter.toml").write_text(f"{HEAD.format(expected)}{table}\n{text}\n", encoding="utf-8")
    return "counter.toml"


def valid(text, schema="result"):
    document = json.loads(text)
    jsonschema.validate(document, json.loads((ROOT / f"docs/{schema}.schema.json").read_text(encoding="utf-8")))
    return document


def gate(*options):
    ended = tidegauge("gate", "counter.toml", "--workers=1", "--json=-", *options)
    return ended.code, valid(ended.out)["specs"][0]


RUNS = {
    "passes": ('steps = ["add(by=1)", "add( by = 1 )"]\nthen = "state.n == 2"\nrefused = ["add(by=1)"]', None, 2),
    "disabled": ('steps = [\n"add(by=2)",\n"add(by=1)",\n"jump()"]', 8, 1),
    "false": ('steps = ["add(by=1)"]\nthen = "state.n == 2"', 7, 1),
    "false-after-a-comment": ('then = """\nstate.n == 0  # true\nand state.n == 1  # false\n"""', 6, 0),
    "enabled": ('steps = ["add(by=1)"]\nrefused = ["add(by=2)",\n"add(by=1)"]', 8, 1),
    "false-from-the-first-start": ('then = "state.wide"', 6, 0),
    "false-from-the-last-start": ('then = "not state.wide"', 6, 0),
    "enabled-from-one-start": ('refused = ["jump()"]', 6, 0),
    "only-starts-that-allow-it": ('steps = ["jump()"]\nthen = "state.wide"', None, 1),
    "a-read-that-fails-in-other-states": ('then = "[5, 6][state.n] == 5"', None, 0),
    "an-expected-violation": ('steps = ["jump()", "jump()"]\nthen = "not Low(state)"', None, 2),
}


@pytest.mark.parametrize(("text", "line", "steps"), RUNS.values(), ids=RUNS)
def test_a_scenario_fails_at_its_line(text, line, steps):
    (result,) = run_scenarios(load_spec(counter(text)))
    assert (result.place.line if result.failure else None, len(result.trace.steps)) == (line, steps)


def test_a_failure_shows_the_condition_without_its_comments():
    (result,) = run_scenarios(load_spec(counter('then = "state.n == 0 # at first\\nand state.n == 1"')))
    assert "state.n == 0 and state.n == 1" in " ".join(result.failure.split())


WRONG = {
    "action": ('steps = ["add(by=1)",\n"ad(by=1)"]', 7),
    "bounds": ('refused = ["add(by=3)"]', 6),
    "not-a-list": ('steps = "add(by=1)"', 6),
    "not-a-step": ("steps = [1]", 6),
    "syntax": ('steps = []\nthen = "state.n = 1"', 7),
    "variable": ('then = "state.m == 1"', 6),
    "number": ('then = "state.n"', 6),
    "action-as-condition": ('then = "jump"', 6),
    "not-a-string": ("then = true", 6),
    "empty-condition": ('steps = ["jump()"]\nthen = ""', 7),
    "key": ('step = ["jump()"]', 6),
    "nothing": ("steps = []", 5),
    "twice": ('then = "True"\n[scenarios.one]\nthen = "True"', 7),
    "not-a-table": ('then = "True"\n[scenarios]\nsteps = []', 8),
}


@pytest.mark.parametrize(("text", "line"), WRONG.values(), ids=WRONG)
def test_a_wrong_scenario_is_an_error_with_its_line(text, line):
    with pytest.raises(SpecError) as raised:
        run_scenarios(load_spec(counter(text)))
    assert (raised.value.where.file, raised.value.where.line) == ("counter.toml", line)


@pytest.mark.slow
def test_a_failure_has_the_guard_and_its_values_and_needs_no_engine():
    spec = counter('steps = ["add(by=2)", "add(by=1)"]')
    without = "sys.modules.update(dict.fromkeys(['z3', 'pysat', 'llvmlite']))"
    for command in ("check", "gate"):
        ended = driven(without, command, spec, "--json=-")
        document = valid(ended.out)
        result = document["specs"][0]["result"] if command == "gate" else document
        assert (ended.code, result["verdict"], result["invariants"]["Low"]["verdict"]) == (
            1,
            "violated",
            "inconclusive",
        )
        assert all(each in result["scenarios"]["one"]["failure"] for each in ("add(by=1)", "state.n + by <= 2", "3"))
    assert not check(spec).holds
    assert check(spec).states == 0


@pytest.mark.slow
def test_a_violated_invariant_is_a_counterexample_that_update_does_not_accept():
    spec = counter('steps = ["add(by=1)", "add(by=1)", "jump()", "jump()"]', '"holds"')
    found = valid(tidegauge("check", spec, "--json=-").out)["invariants"]["Low"]
    assert (found["verdict"], found["steps"], found["shortest"]) == ("violated", 3, False)
    assert tidegauge("explain", found["trace"], "--spec", spec).code == 0
    code, result = gate("--update", "--yes")
    assert (code, [each["kind"] for each in result["findings"]]) == (1, ["failed scenario", "unexpectedly violated"])
    assert load_spec(spec).expect["Low"].steps is None


@pytest.mark.slow
def test_the_gate_reuses_its_check_and_runs_each_scenario_again():
    counter('then = "state.n == 0"')
    assert gate()[0] == 0
    counter('then = "state.n == 1"')
    assert gate()[0] == 1
    counter('then = "state.n < 1"', table="[scenarios.other]")
    code, result = gate()
    assert (code, result["cached"], [*result["result"]["scenarios"]]) == (0, True, ["other"])


def test_editing_a_scenario_keeps_the_result_that_spares_the_proofs():
    with snapshot():
        options, spec = Options(workers=1), load_spec(counter('then = "True"', '"holds"'))
        outcome = run.check(spec, options)
        keep(spec, options, outcome, prepare_to_store(spec, outcome))
    assert recalled(load_spec(counter('then = "state.n == 0"', '"holds"')), options)


@pytest.mark.slow
def test_scenarios_belong_to_the_model_of_their_file():
    project("", spec=f'{TINY}[scenarios.one]\nthen = "False"')
    Path("mine/same.toml").write_text('extends = "machine.toml"\n', encoding="utf-8")
    Path("mine/other.toml").write_text('extends = "machine.toml"\nbounds.records = 2\n', encoding="utf-8")
    same = load_spec("mine/same.toml")
    specs = (same, load_spec("mine/other.toml"), same.changed(bounds={"records": 2}))
    assert [len(run_scenarios(each)) for each in specs] == [1, 0, 0]


@pytest.mark.slow
def test_a_machine_stores_visible_and_never_shows_it():
    steps = json.dumps([*COMMITS, "advance_high_watermark(leader=A)"])
    project("", spec=f'{TINY}[scenarios.commit]\nsteps = {steps}\n[scenarios.stop]\nthen = "False"')
    found = valid(tidegauge("check", "mine/machine.py", "--json=-").out)["scenarios"]["commit"]
    stored = valid(Path(found["trace"]).read_text(encoding="utf-8"), "trace")
    assert (found["failure"], stored["scenario"], stored["states"][-1]["visible"]["0"]) == (None, "commit", 0)
    given = found["trace"], "--spec", "mine/machine.toml"
    assert tidegauge("export", *given, "-o", "run.html").code == 0
    for text in (tidegauge("explain", "--full", *given).out, Path("run.html").read_text(encoding="utf-8")):
        assert ("acknowledged[m0]" in text, "visible[" in text) == (True, False)


@pytest.mark.slow("simulate")
@pytest.mark.parametrize("command", ["check", "simulate"])
def test_reach_ends_with_the_action(command):
    spec = counter('then = "False"')
    ended = tidegauge(command, spec, "--reach", "jump", "--json=-")
    found = valid(ended.out)["sought"]["jump"]
    steps = json.loads(Path(found["trace"]).read_text(encoding="utf-8"))["steps"]
    assert (ended.code, found["steps"], [each["action"] for each in steps]) == (0, 1, ["jump"])
    assert tidegauge("explain", found["trace"], "--spec", spec).code == 0


def test_reach_fails_for_an_action_that_never_runs():
    spec = counter('then = "True"')
    Path("counter.py").write_text(COUNTER.replace("state.wide = wide", "state.wide = False"), encoding="utf-8")
    ended = tidegauge("check", spec, "--reach", "jump", "--json=-")
    assert (ended.code, valid(ended.out)["sought"]["jump"]["answer"]) == (1, "never")


def explored(monkeypatch, *typed):
    monkeypatch.setattr("sys.stdin", io.StringIO("\n".join(typed)))
    ended = tidegauge("explore", counter('then = "True"'), "--terminal")
    return ended.code, ended.out.partition(f"> {typed[-1]}\n")[2]


@pytest.mark.parametrize(
    ("text", "value"),
    [("state.n + 3", "5"), ("state.n == 1", "no"), ("state.n", "n 2"), ("state.n # n", "2"), ("[state.n] # n", "[2]")],
)
def test_the_explorer_evaluates_after_named_steps(monkeypatch, text, value):
    code, out = explored(monkeypatch, "add(by=2)", f"eval {text}")
    assert (code, out.split()) == (0, value.split())


def test_the_explorer_writes_a_scenario(monkeypatch):
    _, out = explored(monkeypatch, "add(by=1)", "1", "scenario twice")
    assert tomllib.loads(out) == {"scenarios": {"twice": {"steps": ["add(by=1)", "add(by=1)"]}}}


@pytest.mark.parametrize(
    "typed", ["jump()", "add(by=3)", "eval", "eval state.m", "eval [1][state.n + 1]", "scenario a b"]
)
def test_the_explorer_refuses(monkeypatch, typed):
    assert explored(monkeypatch, typed) == (2, "")


@pytest.mark.parametrize(
    "then",
    [
        "state.replicas[B].log[0] == state.replicas[A].log[0]",
        "state.replicas[A].positions[B] < 1",
        "implies(state.replicas[A].up, state.replicas[B].log[0].id == 0)",
    ],
)
def test_a_missing_value_does_not_make_then_true(then):
    project(
        "", spec=f'bounds = {{ replicas = 2, epochs = 2 }}\n[scenarios.s]\nsteps = ["write(leader=A)"]\nthen = "{then}"'
    )
    with pytest.raises(SpecError) as refusal:
        run_scenarios(load_spec("mine/machine.py"))
    assert refusal.value.where.source().startswith("then")
