"""A fallback to merged steps that was not asked for fails the check, and every format says why. Custom code that
the messages bypass is refused.
"""

import json
import shutil
import warnings
from pathlib import Path

import pytest
from command_line import schema, tidegauge
from source_tree import ROOT
from unjudged import check

from tidegauge.checker import library
from tidegauge.checker.migrations.merged_steps import allow_merging
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_shipped, load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.errors import SpecError, TraceError

pytest_plugins = ["pytester"]
pytestmark = pytest.mark.usefixtures("elsewhere")

HEAD = "from tidegauge.model.language import *\n"
USELESS = """
def has_leader(state, leader):
    require(state.replicas[leader].proposal.isr.has(leader))

def install(model):
    model.before("controller_alters_isr", has_leader)
"""
ASSIGNS = """
@action
def mine(state, leader: Replica):
    own = state.replicas[leader]
    {}

def install(model):
    model.add(mine)
"""
#: The cause, and the way to keep the messages.
WHY = ("Other features", "request_check=partition-epoch")


def written(code=USELESS, features=""):
    Path("fix.py").write_text(HEAD + code)
    Path("fix.toml").write_text(f"""title = "A fix"
extends = "releases/kafka-4.4-fixed"
mechanisms = ["fix.py"]
invariants = ["NoAcknowledgedLoss"]
bounds = {{ replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 0, losses = 0 }}
features = {{ {features} }}
expect.NoAcknowledgedLoss = "holds"
""")
    return "fix.toml"


def falling_back():
    return written("def install(model):\n    model.variables(seen=Bool())\n", 'request_check = "leader-epoch"')


def reasons(spec):
    return traits_of(spec.protocol_source).fallback()


def says_why(text):
    return all(each in text.replace("\\", "") for each in WHY)


@pytest.mark.slow
@pytest.mark.parametrize("statement", ['reset(own, "proposal")', "own.isr = own.isr.without(leader)"])
def test_code_that_assigns_what_a_leader_knows_is_refused(statement):
    with pytest.raises(SpecError, match="withdraw_alter_partition"):
        load_spec(written(ASSIGNS.format(statement)))


@pytest.mark.parametrize("base", ["releases/kafka-4.4-fixed", "losses/all-fixed"])
def test_a_feature_that_rules_out_the_messages_is_a_fallback_until_that_is_accepted(base):
    Path("own.toml").write_text(f'extends = "{base}"\nfeatures.request_check = "leader-epoch"')
    for spec in (load_spec("own.toml"), load_spec(base).changed(features={"request_check": "leader-epoch"})):
        assert "request_check=partition-epoch" in reasons(spec.changed({"replicas": 2}))["isr_messages"]
        assert reasons(spec.changed(features={"isr_messages": "merged"})) == {}


def test_another_controller_is_no_fallback():
    features = {"controller": "zookeeper", "truncates": "by-asking", "isr_change": "instant", "positions": "reset"}
    features |= {"fetch_answers": "arrive", "commit_waits_for": "isr", "election": "eligible", "crash": "process"}
    assert reasons(load_spec("releases/kafka-4.4").changed(features=features)) == {}


@pytest.mark.slow
def test_each_feature_of_a_stored_design_has_its_own_reason():
    code = USELESS + '    model.on("fetch", lambda state, follower, leader: None)\n'
    with allow_merging():
        found = reasons(load_spec(written(code)))
    assert "controller_accepts_late_copy" in found["isr_messages"]
    assert "late_fetch_arrives" in found["fetch_requests"]


def test_bounds_that_are_too_large_are_a_reason_only_while_they_apply():
    sizes = ({"replicas": 5, "log_size": size, "records": size, "epochs": size + 1} for size in range(3, 40))
    large = next(spec for spec in map(load_spec("releases/kafka-4.4").changed, sizes) if reasons(spec))
    assert all("too large" in reason for reason in reasons(large).values())
    assert reasons(large.changed({"replicas": 2, "log_size": 1, "records": 1, "epochs": 2})) == {}


@pytest.mark.parametrize("choice", ["merged", "separate"])
def test_what_a_spec_states_is_no_fallback(choice):
    assert reasons(load_spec(written(features=f'isr_messages = "{choice}"'))) == {}


@pytest.mark.slow
def test_no_shipped_spec_falls_back():
    assert [spec.name for spec in load_shipped(is_trusted=True) if reasons(spec)] == []


@pytest.mark.slow
def test_every_report_of_the_gate_says_why():
    files = {"--json": "out.json", "--junit": "out.xml", "--sarif": "out.sarif", "--summary": "out.md"}
    options = [f"{option}={file}" for option, file in files.items()]
    ended = tidegauge("gate", falling_back(), *options, "--annotations=github", "--report=pages", "--workers=1")
    annotation, screen = ended.out.split("\n", 1)
    texts = [annotation, screen, *(Path(file).read_text() for file in (*files.values(), "pages/index.html"))]
    assert (ended.code, [says_why(text) for text in texts]) == (1, [True] * 7)
    assert annotation.startswith("::error")
    schema("result").validate(json.loads(Path("out.json").read_text()))


@pytest.mark.slow("command0", "command1", "command2")
@pytest.mark.parametrize(
    "command", [("check", "--depth=2"), ("compare", "--max-states=9"), ("certify",), ("simulate", "--walks=9")]
)
def test_every_command_says_why(command):
    ended = tidegauge(*command, falling_back(), "--workers=1", "--json=out.json")
    document = json.loads(Path("out.json").read_text())
    schema("result").validate(document)
    assert (says_why(ended.out), says_why(document.get("results", [document])[0]["warnings"][0])) == (True, True)


@pytest.mark.slow
def test_the_api_logs_why_and_a_trace_keeps_it(caplog):
    with warnings.catch_warnings(action="error"):
        found = library.check(falling_back(), reach="state.next_record == 1")
    assert [says_why(each) for each in caplog.messages] == [True]
    (trace,) = found.traces.values()
    trace.save("trace.json")
    schema("trace").validate(document := json.loads(Path("trace.json").read_text()))
    again = library.load_trace("trace.json", "fix.toml")
    texts = (str(again), again.to("json"), again.to("html"), tidegauge("explain", "trace.json", "--spec=fix.toml").out)
    assert [says_why(text) for text in texts] == [True] * 4
    Path("trace.json").write_text(json.dumps(document | {"fallback": {"isr_messages": 1}}))
    with pytest.raises(TraceError, match="fallback"):
        library.load_trace("trace.json", "fix.toml")


@pytest.mark.slow
def test_code_that_is_bypassed_only_at_the_bounds_of_the_proof_is_refused():
    spec = Path(written(USELESS.replace("    model.before", "    if model.bounds.epochs > 2:\n        model.before")))
    spec.write_text(spec.read_text() + "certify.bounds.epochs = 3\n")
    ended = tidegauge("gate", str(spec), "--workers=1")
    assert (reasons(load_spec(spec)), ended.code, "membership.admits" in ended.out + ended.err) == ({}, 2, True)


@pytest.mark.slow
def test_what_was_stored_when_such_code_kept_the_messages_opens_with_them():
    """2d996a79 wrote the trace, and the checkpoint at 300 states. The counts are those of its search to depth 8."""
    shutil.unpack_archive(ROOT / "tests/data/own-isr-0.3.0.zip")
    trace = library.load_trace("trace.json", "abandon.toml")
    assert (len(trace.states), trace.stored.spec.all_features()["isr_messages"]) == (5, "separate")
    with allow_merging():
        spec = load_spec("abandon.toml")
    marks = Path("kept/marks").read_bytes()
    resumed = check(spec, Options(resume=Path("kept"), depth=8, workers=1))
    assert [each.all_features()["isr_messages"] for each in (spec, resumed._spec)] == ["merged", "separate"]
    assert (resumed.explored.distinct, resumed.explored.generated) == (10_012, 36_958)
    assert marks
    assert Path("kept/marks").read_bytes().startswith(marks), "it started again"


@pytest.mark.slow
def test_so_does_what_a_custom_protocol_stored_that_calls_kafka():
    shutil.unpack_archive(ROOT / "tests/data/own-isr-0.3.0.zip")
    trace = library.load_trace("whole.json", "whole.toml")
    assert (trace.stored.warning, len(trace.states)) == ("", 3)
    with allow_merging():
        spec = load_spec("whole.toml")
    resumed = check(spec, Options(resume=Path("kept-whole"), depth=8, workers=1))
    assert (bool(reasons(spec)), resumed.explored.distinct, resumed.explored.generated) == (True, 10_012, 36_958)


@pytest.mark.slow
def test_pytest_fails_and_says_why(pytester):
    falling_back()
    test = pytester.makepyfile(
        "from tidegauge.checker.pytest_plugin import assert_holds\ndef test_it():\n    assert_holds('fix.toml')"
    )
    result = pytester.runpytest_subprocess(test, "fix.toml", "-W", "error")
    result.assert_outcomes(failed=2)
    assert sum(map(says_why, result.outlines)) >= 2
