"""`tidegauge testgen` writes runs that a correct implementation passes, and says what they leave untested."""

import json
import os
import re
import shutil
from itertools import pairwise, product
from pathlib import Path

import itf_py
import numpy as np
import pytest
from command_line import started, tidegauge
from source_tree import ROOT

from tidegauge.checker.commands.export.itf import itf, list_ambiguous_names
from tidegauge.checker.commands.suite import result_cache
from tidegauge.checker.commands.testgen import design, search, suite
from tidegauge.checker.commands.testgen.vectors import evaluate_nodes
from tidegauge.checker.core.trace import WALK, Trace
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate

pytestmark = pytest.mark.usefixtures("elsewhere")

LOCK = """
from tidegauge.model.plain import *

def lock(grants=3):
    Client = Scalarset("Client", 2)

    @action
    def acquire(state, client: Client):
        require(state.holder is None, state.token < grants)
        state.holder = client
        state.token += 1

    @action
    def wait(state, client: Client):
        require(state.holder is not None, state.holder != client)
        state.waiting.add(client)

    @action
    def release(state, client: Client):
        require(state.holder == client)
        state.holder = None
        if state.token == 0:
            state.token = 2

    @action
    def wake(state):
        require(state.holder is None, len(state.waiting) > 0)
        state.waiting = set()

    @invariant
    def counted(state):
        return state.holder is None or state.token > 0

    variables = {"holder": Option(Client), "token": Range(0, grants), "waiting": Set(Client)}
    return protocol("lock", variables=variables, actions=[acquire, wait, release, wake], invariants=[counted])
"""
TINY_BOUNDS = "--replicas=2", "--records=1", "--log-size=1", "--epochs=2", "--crashes=0", "--losses=0"
TABLE = 'eager = ["wake"]\nsame_call = [["acquire", "wait"]]\n'


@pytest.fixture
def whole_search():
    """A test that asks for this fixture gets every round of the search, as a user does."""


@pytest.fixture(autouse=True)
def _short_search(monkeypatch, request):
    if "whole_search" not in request.fixturenames:
        monkeypatch.setattr(search, "ROUNDS", 2)


def write_project(table=TABLE, code=LOCK):
    Path("lock.py").write_text(code)
    Path("spec.toml").write_text(
        f'title = "T"\nprotocol = "lock.py:lock"\ninvariants = ["Counted"]\n[testgen]\n{table}'
    )


def generate(*flags, project="spec.toml", code=0):
    result = tidegauge("testgen", project, "-o", "out", "--steps", "150", *flags)
    assert result.code == code, result.err
    return result


def read_files():
    return {path.name: path.read_text() for path in sorted(Path("out").iterdir())}


def read_runs():
    return [itf_py.trace_from_json(json.loads(text)).states for text in read_files().values()]


def list_refused_actions():
    return {state.meta["action"] for run in read_runs() for state in run if "refused" in state.meta}


@pytest.mark.parametrize("grants", [1, 3, 300])
def test_an_implementation_without_bounds_passes_every_step(grants):
    write_project()
    generate("--set", f"grants={grants}")
    runs = read_runs()
    assert sum(len(run) - 1 for run in runs) == 150
    for run in runs:
        holder, token, waiting = "none", 0, set()
        for state in run[1:]:
            action, client = state.values["mbt::actionTaken"], state.values["mbt::nondetPicks"].client
            if action == "release":
                if holder == client:
                    holder, waiting = "none", set()
            elif holder == "none":
                holder, token = client, token + 1
            elif holder != client:
                waiting.add(client)
            assert [state.values[name] for name in ("holder", "token", "waiting")] == [holder, token, waiting]


def test_never_refused_leaves_out_the_refusals_of_an_action():
    write_project()
    generate()
    assert list_refused_actions() == {"acquire", "wait", "release"}
    write_project(TABLE + 'never_refused = ["release"]')
    generate()
    assert list_refused_actions() == {"acquire", "wait"}


def test_the_report_lists_what_the_written_steps_leave_untested():
    write_project()
    report = generate().out
    assert "if state.token == 0" in report
    assert "state.holder == client" not in report
    assert "grants" not in report  # a bound, and a condition that only chooses between acquire and wait
    assert "release" not in report
    assert "release" in generate("--steps", "1").out


def test_the_report_leaves_out_a_condition_that_another_implies():
    write_project(code=LOCK.replace("holder == client", "holder == client, state.holder is not None"))
    assert "state.holder == client" not in generate().out


def test_a_refusal_has_its_false_condition_and_its_line():
    write_project('eager = ["wake"]')
    generate()
    metas = [state.meta for run in read_runs() for state in run if "refused" in state.meta]
    assert {(meta["source"], meta["condition"]) for meta in metas} == {
        ("lock.py:9", "state.holder is None"),
        ("lock.py:15", "state.holder is not None"),
        ("lock.py:15", "state.holder != client"),
        ("lock.py:20", "state.holder == client"),
    }


def test_a_number_too_wide_for_a_proof_gets_a_suite_and_a_report():
    write_project(code=LOCK.replace("Range(0, grants)", "Range(0, 5000)"))
    assert "if state.token == 0:" in generate().out


@pytest.mark.slow
def test_a_machine_refuses_only_for_what_the_actor_can_see():
    assert tidegauge("new", "mine").code == 0
    generate("--steps=1000", "--driver=python", *TINY_BOUNDS, project="mine")
    interface = Path("out/python/actions.py").read_text()
    assert "class Broker:" in interface
    assert "stands: bool" not in interface
    assert "Choice:" in interface
    shutil.rmtree("out/python")
    metas = [state.meta for run in read_runs() for state in run if "refused" in state.meta]
    conditions = {meta["condition"] for meta in metas if meta["action"].startswith("propose_")}
    assert "not own.proposal.isr" in conditions
    assert not any("quorum" in condition or "is_current_leader" in condition for condition in conditions)
    assert "controller_alters_isr" in list_refused_actions()  # the request is stored with its sender
    # These only choose among the model's three fetches, which the new project declares to be one call.
    assert not any("len(source.log)" in meta["condition"] for meta in metas)


@pytest.mark.slow
def test_a_machine_without_actors_gets_a_warning():
    shutil.copytree(ROOT / "tests/data/releases/45f1759e/machine", "mine")
    assert "0.6.0" in generate("--steps=1", *TINY_BOUNDS, project="mine").err


@pytest.mark.parametrize(
    ("variable", "subject"),
    [('"tag": Bool()', "the state"), ('"register": Record(tag=Bool(), size=Bool())', "register")],
)
def test_any_name_tag_gets_a_warning(variable, subject):
    write_project(code=LOCK.replace('{"holder"', f'{{{variable}, "holder"'))
    (warning,) = list_ambiguous_names(load_spec("spec.toml").protocol(), mbt=True)
    assert warning.startswith(subject)


def test_names_that_readers_of_itf_misread_get_a_warning():
    code = LOCK.replace("release", "init").replace(
        '{"holder"', '{"register": Record(tag=Bool(), value=Bool()), "holder"'
    )
    write_project(code=code)
    warnings = generate("--quiet", "--steps", "1").err
    assert "lock.py:" in warnings
    assert {"init", "register"} <= set(warnings.split())
    trace = json.loads(read_files()["00000.itf.json"])
    assert list(trace["#meta"]["varTypes"]) == trace["vars"]


@pytest.mark.parametrize(
    ("actions", "value_type"),
    [((), "(Str|Bool)"), (("acquire",), "Str"), (("wake",), "Bool"), (("acquire", "wake"), "a")],
)
def test_an_export_declares_one_type_for_a_pick(actions, value_type):
    write_project(code=LOCK.replace("def wake(state)", "def wake(state, client: Bool())"))
    protocol = load_spec("spec.toml").protocol()
    steps = tuple(next(step for step in protocol.steps if step.action == action) for action in actions)
    states = protocol.initial[:1] * (len(steps) + 1)
    trace = json.loads(itf(Trace(protocol, WALK, steps, states), "", "", mbt=True))
    assert re.search(rf"client: \(Some\({value_type}\) \| None", trace["#meta"]["varTypes"]["mbt::nondetPicks"])


def test_a_name_of_the_plain_module_gets_its_import():
    write_project(code="class State(Struct): pass\n" + LOCK)
    assert "plain import Struct" in " ".join(generate(code=2).err.split())


def test_the_files_depend_on_the_seed_and_not_on_how_the_project_is_named():
    write_project()
    generate()
    files = read_files()
    generate(project=".")
    assert read_files() == files
    generate("--seed", "2")
    assert read_files() != files


def test_a_project_must_name_one_spec():
    write_project()
    assert "not a spec" in generate(project="lock.py:lock", code=2).err
    shutil.copy("spec.toml", "other.toml")
    assert "several specs" in generate(project=".", code=2).err


def test_a_suite_replaces_an_earlier_one_and_nothing_else():
    write_project()
    generate()
    Path("out/README").write_text("notes")
    generate("--steps", "1")
    assert list(read_files()) == ["00000.itf.json", "README"]
    Path("out/00007.itf.json").write_text("{}")
    files = read_files()
    assert "00007.itf.json" in generate(code=2).err
    assert read_files() == files


@pytest.mark.parametrize(("records_names", "kept_name"), [(True, "00001.itf.json"), (False, "18345.itf.json")])
def test_a_kept_trace_is_never_deleted(records_names, kept_name):
    write_project()
    generate("--steps", "1")
    if not records_names:  # as in the first release of testgen
        trace = json.loads(read_files()["00000.itf.json"])
        del trace["#meta"]["suite-file"]
        Path("out/00000.itf.json").write_text(json.dumps(trace))
    shutil.copy("out/00000.itf.json", f"out/{kept_name}")
    assert kept_name in generate(code=2).err
    Path("out", kept_name).unlink()
    Path("out/.tidegauge-unfinished-killed").mkdir()
    generate("--steps", "1")
    assert list(read_files()) == ["00000.itf.json"]


def test_a_gap_in_a_released_suite_is_named():
    write_project()
    Path("out").mkdir()
    for name in ("00000.itf.json", "00002.itf.json"):
        Path("out", name).write_text(suite.SIGNATURE)
    assert "00001.itf.json" in generate(code=2).err


@pytest.mark.parametrize("output", ["", "-"])
def test_the_output_must_name_a_folder(output):
    write_project()
    generate("-o", output, code=2)
    assert not list(Path().rglob("*.itf.json"))


def test_an_interrupted_run_leaves_the_earlier_suite(monkeypatch):
    write_project()
    generate()
    files = read_files()

    def interrupt(_coverage):
        raise KeyboardInterrupt

    monkeypatch.setattr(suite.Coverage, "find_gaps", interrupt)
    generate("--seed", "2", code=3)
    assert read_files() == files


def test_the_evaluator_rejects_a_wrong_refusal(monkeypatch):
    write_project()
    find_refusals = design.Design.find_refusals
    monkeypatch.setattr(design.Design, "find_refusals", lambda *arguments: ~find_refusals(*arguments))
    assert "does not confirm" in " ".join(generate(code=70).err.split())


@pytest.mark.parametrize(
    ("table", "hint"),
    [
        ('eager = ["wak"]', "wake"),
        ('eager = "wake"', "list"),
        ('eagre = ["wake"]', "eager"),
        ('never_refused = ["relase"]', "release"),
        ('same_call = ["acquire", "wait"]', "lists"),
        ('same_call = [["acquire", "wiat"]]', "wait"),
        ('same_call = [["acquire", "wait"], ["wait", "wake"]]', "twice"),
    ],
)
def test_a_wrong_table_is_reported_with_its_line(table, hint):
    write_project(table)
    error = generate(code=2).err
    assert "spec.toml:5" in error
    assert hint in error


def test_eager_steps_must_end_and_leave_something_to_call():
    write_project('eager = ["acquire", "release", "wake"]')
    assert "no step" in generate(code=2).err
    write_project('eager = ["acquire", "release"]', LOCK.replace("token += 1", "token = 1"))
    assert "forever" in generate(code=2).err


def test_an_eager_step_that_stays_enabled_is_refused_with_advice():
    write_project(code=LOCK.replace(", len(state.waiting) > 0", ""))
    assert "Add a require" in generate(code=2).err


def test_a_model_error_is_reported_with_its_line():
    write_project(code=LOCK.replace(", state.token < grants", ""))
    assert "lock.py:11" in generate(code=2).err


def test_a_check_ignores_the_table():
    identities = set()
    for table in (TABLE, 'eager = ["unknown"]'):
        write_project(table)
        spec = load_spec("spec.toml")
        identities.add((spec.protocol().content_hash, result_cache._build_cache_key(spec, Options(), is_general=True)))
    assert len(identities) == 1
    assert tidegauge("check", "spec.toml", "--workers", "1").code == 0


@pytest.mark.parametrize("command", ["check", "gate"])
def test_the_table_cannot_hide_a_property_that_is_written_below_it(command):
    write_project(TABLE + 'deadlock = true\n[expect]\nCounted = "holds"')
    result = tidegauge(command, "spec.toml", "--workers", "1")
    assert result.code == 2
    assert "spec.toml:7" in result.out + result.err


def test_batches_agree_with_the_evaluator_beyond_the_range_of_a_byte():
    left, right = (ex.read(cell, "int", -120, 120) for cell in range(2))
    is_less = ex.less(ex.subtract(left, right), ex.add(right, ex.constant(100)))
    is_unequal = ex.negate(ex.equal(left, right))
    conditions = ex.conjunction([is_less, is_unequal]), ex.disjunction([is_less, is_unequal])
    nodes = list(ex.walk(ex.choose(condition, ex.multiply(left, right), left) for condition in conditions))
    states = list(product(range(-120, 121, 40), repeat=2))
    values = evaluate_nodes(nodes, np.array(states, np.int8).T)
    for node in nodes:
        assert (values[node] == [evaluate(node, state) for state in states]).all()


@pytest.mark.slow
@pytest.mark.usefixtures("whole_search")
def test_the_files_do_not_depend_on_the_hash_seed():
    suites = []
    for hash_seed in "12":
        arguments = "testgen", "examples/raft-election", "-o", "out", "--steps", "1000"
        process = started(*arguments, env={**os.environ, "PYTHONHASHSEED": hash_seed})
        report, errors = process.communicate(timeout=300)
        assert process.returncode == 0, errors
        suites.append((report, read_files()))
    assert suites[0] == suites[1]


@pytest.mark.slow
@pytest.mark.usefixtures("whole_search")
def test_the_machine_with_messages_gets_a_suite():
    assert tidegauge("new", "mine", "--messages").code == 0
    generate("--steps", "500", project="mine")
    assert "late_fetch_arrives" in {state.values["mbt::actionTaken"] for run in read_runs() for state in run}


@pytest.mark.slow
@pytest.mark.usefixtures("whole_search")
def test_the_suite_of_late_responses_catches_code_that_compares_leaders_in_place_of_epochs():
    shutil.copy(ROOT / "specs/examples/late_fetch_response.py", "machine.py")
    report = generate("--steps", "1000", project="machine.py").out
    is_edited = ["(edited)" in line for line in report.splitlines() if line.startswith("  machine.py:")]
    assert is_edited[0]
    assert is_edited == sorted(is_edited, reverse=True)

    def catches_the_bug(before, after):
        if after.values["mbt::actionTaken"] != "take_response":
            return False
        sender, receiver, position = after.values["mbt::nondetPicks"]
        responses = [m for m in before.values["net"].response if (m.sender, m.receiver) == (sender, receiver)]
        broker = before.values["replicas"][receiver]
        bug_appends = (
            broker.leader == sender and not broker.truncating and len(broker.log) == responses[position].offset
        )
        return bug_appends and after.values["replicas"][receiver].log == broker.log

    assert any(catches_the_bug(*states) for run in read_runs() for states in pairwise(run))
