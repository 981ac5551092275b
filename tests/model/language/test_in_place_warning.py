"""`local |= other` changes a set of the state without a warning. A line that does get a warning gets it once."""

import re
import warnings
from pathlib import Path

import pytest
from command_line import started, tidegauge

import tidegauge as library
from tidegauge.model import language as tg
from tidegauge.model.internal.seen import warned_lines
from tidegauge.model.language import Map, Range, Record, Set

pytestmark = pytest.mark.usefixtures("elsewhere")

BIT = Range(0, 1)
VARIABLES = {"a": Set(BIT), "b": Set(BIT), "k": BIT, "sets": Map(BIT, Set(BIT)), "m": Map(BIT, Record(isr=Set(BIT)))}

GROUP = """from tidegauge.model.language import *

def group():
    Node = Scalarset("Node", 2)

    @action
    def apply(state, node: Node):
        everyone = state.members
        everyone |= everyone.just(node)
        last = None
        last = state.last
        require(last is not None)

    @invariant
    def nobody_admitted(state):
        return state.members.is_empty

    variables = {"members": Set(Node), "last": Option(Node)}
    return protocol("group", variables=variables, actions=[apply], invariants=[nobody_admitted])
"""
MECHANISM = """from tidegauge.model.language import Set, require

def heard(state, follower, leader):
    seen = state.replicas[leader].seen
    seen |= seen.just(follower)
    require(bool(seen.has))

def install(model):
    model.replica_variables(seen=Set(model.replica))
    model.on("fetch", heard)
"""


@pytest.fixture(autouse=True)
def _files(elsewhere):  # noqa: ARG001
    warned_lines.clear()
    Path("group.py").write_text(GROUP)
    Path("mechanism.py").write_text(MECHANISM)
    Path("group.toml").write_text(
        'title = "t"\nprotocol = "group.py:group"\ninvariants = ["NobodyAdmitted"]\n'
        "[expect]\nNobodyAdmitted = { violated = 1 }\n"
    )
    Path("kafka.toml").write_text(
        'title = "t"\nvariant = "brokers/kip-320"\nmechanisms = ["mechanism.py"]\ninvariants = ["LeaderInIsr"]\n'
        "[bounds]\nreplicas = 2\nlog_size = 1\nrecords = 1\nepochs = 1\n"
    )


def places(text):
    return re.findall(r"warning: \S*?(\w+\.py:\d+)", text)


def function(program):
    """Its first statement is on line 2."""
    scope = {**vars(tg)}
    exec(compile("def act(s):\n " + program.replace("; ", "\n "), "program.py", "exec"), scope)
    return scope["act"]


@pytest.mark.parametrize("statement", ["x |= s.b", "x &= s.b", "x -= {1}"])
def test_a_change_through_a_local_name_changes_the_state_without_a_warning(statement, caplog):
    local, direct = (
        tg.protocol("p", variables=VARIABLES, actions=[tg.action(function(program))])
        for program in (f"x = s.a; {statement}", statement.replace("x", "s.a"))
    )
    assert local.content_hash == direct.content_hash
    assert not caplog.records


def test_shipped_code_is_not_warned_of(caplog):
    act = function("s.k = 1; require(bool(s.a.has))")
    act.__code__ = act.__code__.replace(co_filename=str(Path(tg.__file__).parent.with_name("kafka") / "shipped.py"))
    assert tg.protocol("p", variables=VARIABLES, actions=[tg.action(act)]).steps[0].updates
    assert not caplog.text


@pytest.mark.parametrize(("spec", "place"), [("group.toml", "group.py:12"), ("kafka.toml", "mechanism.py:6")])
def test_each_command_and_call_warns_once_although_staging_is_cached(spec, place, caplog):
    with warnings.catch_warnings(action="error"):
        for _ in range(2):
            assert tidegauge("check", spec, "--workers=1").code != 2
        library.check(spec, workers=1)
    assert places(caplog.text) == [place] * 3


@pytest.mark.slow
def test_a_gate_warns_once_also_of_a_cached_result_and_with_warnings_as_errors(monkeypatch):
    monkeypatch.setenv("PYTHONWARNINGS", "error")
    for is_cached in (False, True):
        process = started("gate", "group.toml", "--workers=1")
        out, err = process.communicate()
        assert (process.returncode, places(err), "cached" in out) == (0, ["group.py:12"], is_cached), out
