"""`local |= other` changes a set of the state, as in Python. It did not in 0.2.0, so its line gets a warning."""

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
        require(everyone.has(node))

    @invariant
    def nobody_admitted(state):
        return state.members.is_empty

    return protocol("group", variables={"members": Set(Node)}, actions=[apply], invariants=[nobody_admitted])
"""
MECHANISM = """from tidegauge.model.language import Set, require

def heard(state, follower, leader):
    seen = state.replicas[leader].seen
    seen |= seen.just(follower)
    require(seen.has(follower))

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


@pytest.mark.parametrize(
    ("program", "lines"),
    [
        ("x = s.a; x |= s.b", [3]),
        ("x = s.a; x &= s.b", [3]),
        ("x = s.a; x -= {1}", [3]),
        ("x = s.sets[s.k]; x |= s.b", [3]),
        ("x = s.m[s.k].isr; x |= s.b; x -= {0}", [3, 4]),
        ("for x in s.sets.values():;  x |= s.b", [3]),
        ("x = s.a; x |= s.b; lambda: x", [3]),
        ("x = [s.a]; x[0] |= s.b", [3]),
        ("x = {0: s.a}; x[0] |= {1}; s.b |= {0}", [3]),
        ("x = s.a; x |= s.b; s.k = where(x == s.a, 1, 0); s.a = x", [3]),
        ("import functools, operator; functools.reduce(operator.ior, [s.a, s.b])", [3]),
        ("x = s.a; x |= s.b; require(False)", [3]),
        ("x = [s.a]; x[0] |= s.b; s.k = where(s.a.is_empty, 1, 0); s.a = x[0]", [3]),
        ("s.a |= s.b", []),
        ("def widen(m, k):;  m[k] |= s.b; widen(s.sets, s.k)", []),
        ("s.sets[s.k] -= s.b; s.a &= s.b", []),
        ("own = s.m[s.k]; own.isr |= s.b", []),
        ("s.m[; s.k; ].isr |= (; s.b; )", []),
        ("x = copy_of(s.a); x |= s.b; s.b = x", []),
        ("x = s.a | s.b; x -= {0}; s.a = x", []),
        ("x = where(s.k == 0, s.a, s.b); x |= {0}; s.sets[0] = x", []),
        ("x = s.a; x = x | s.b; s.b = x", []),
        ("x = s.a; x.add(1)", []),
    ],
)
def test_only_a_change_through_a_local_name_is_warned_of(program, lines, caplog):
    tg.protocol("p", variables=VARIABLES, actions=[tg.action(function(program))])
    assert places(caplog.text) == [f"program.py:{line}" for line in lines]


def test_properties_and_initial_states_are_warned_of(caplog):
    invariant = tg.invariant(function("x = s.a; x |= s.b; return s.a.is_empty"))
    initial = function("s.k = 1; x = s.a; x |= {1}")
    tg.protocol("p", variables=VARIABLES, actions=[], invariants=[invariant], initial=initial)
    assert places(caplog.text) == ["program.py:3", "program.py:4"]


def test_shipped_code_is_not_warned_of(caplog):
    act = function("x = s.a; x |= s.b")
    act.__code__ = act.__code__.replace(co_filename=str(Path(tg.__file__).parent.with_name("kafka") / "shipped.py"))
    assert tg.protocol("p", variables=VARIABLES, actions=[tg.action(act)]).steps[0].updates
    assert not caplog.text


@pytest.mark.parametrize(("spec", "place"), [("group.toml", "group.py:9"), ("kafka.toml", "mechanism.py:5")])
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
        assert (process.returncode, places(err), "cached" in out) == (0, ["group.py:9"], is_cached), out
