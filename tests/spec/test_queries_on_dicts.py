"""In a query, `in` on a `Dict` means what it means in Python. An explicit loop sees every key, and warns."""

from itertools import product

import pytest
from command_line import tidegauge
from machine_edits import SMALL, project
from plain_programs import HEAD, loaded

from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.expression import condition
from tidegauge.model.errors import UsageError
from tidegauge.model.internal.seen import warned_lines
from tidegauge.model.language import evaluate

PROTOCOL = """
Key = Range(0, 1)
Table = Dict(Key, Key)
variables = {"d": Table, "at": Option(Key), "pair": Map(Key, Table), "list": Sequence(Table, 1)}

@action
def put(state):
    state.d[0] = 1

staged = protocol("p", variables=variables, actions=[put])
"""
CHOSEN = "state.pair[where(state.at == none, 0, state.at)]"


@pytest.fixture(scope="module")
def staged(tmp_path_factory):
    (path := tmp_path_factory.mktemp("dicts") / "own.py").write_text(HEAD + PROTOCOL)
    return loaded(path)["staged"]


@pytest.mark.parametrize("table", ["state.d", CHOSEN])
@pytest.mark.parametrize(
    ("query", "in_python"),
    [
        ("0 in D", lambda d, _: 0 in d),
        ("1 not in D", lambda d, _: 1 not in d),
        ("(7 in D) | (-1 in D)", lambda *_: False),
        ("state.at in D", lambda d, at: at in d),
        ("count(k in D for k in D) == 1", lambda d, _: len(d) == 1),
        ("exists((k in D) & (D[k] < 1) for k in D)", lambda d, _: any(d[k] < 1 for k in d)),
        ("for_all(implies(k in D, D[k] == k) for k in D)", lambda d, _: all(d[k] == k for k in d)),
        ("where(0 in D, D[0], 1) == 1", lambda d, _: d.get(0, 1) == 1),
        ("any_of([D[k] != none for k in D.keys()])", lambda d, _: bool(d)),
        ("exists(v == n for v in D.values() for n in range(1, 3))", lambda d, _: 1 in d.values()),
        (
            "exists((v == k) & exists(n == 1 for n in [1]) for k, v in D.items())",
            lambda d, _: any(d[k] == k for k in d),
        ),
        ("D.get(0, none) == none", lambda d, _: d.get(0) is None),
        ("(1 in state.pair) & (2 not in range(2))", lambda *_: True),
    ],
)
def test_a_guarded_query_has_its_plain_meaning(staged, table, query, in_python):
    found = condition(query.replace("D", table), {}, staged, "--never").expr
    for first, second, at in product((-1, 0, 1), repeat=3):
        state = (first, second, at, *(first, second) * 2, *staged.initial[0][7:])
        entries = {key: value for key, value in enumerate((first, second)) if value >= 0}
        assert evaluate(found, state) == in_python(entries, None if at < 0 else at), state


@pytest.mark.parametrize("view", ["state.d.keys()", "state.d.values()", "[k for k in state.d]"])
def test_in_never_finds_absent_keys(staged, view):
    assert not evaluate(condition(f"0 in {view}", {}, staged, "--never").expr, staged.initial[0])
    with pytest.raises(UsageError):
        condition(f"~(0 in {view})", {}, staged, "--never")


@pytest.mark.parametrize("name", ["kraft/kip-966", "examples/replication"])
def test_a_loop_keeps_every_key_with_a_warning(name, caplog):
    kafka = load_spec(name).changed({"replicas": 2, "log_size": 1, "records": 1, "epochs": 2}).protocol()
    warned_lines.clear()

    def answers(query):
        caplog.clear()
        found = condition(query.replace("D", "state.replicas['A'].epoch_cache"), {}, kafka, "--never").expr
        return {evaluate(found, each) for each in kafka.initial}, len(caplog.records)

    assert answers("exists(D[e] == none for e in D)") == ({1}, 1)
    assert answers("len(D.keys()) == 2") == ({0}, 0)
    assert answers("D.get(1, 0) == none") == ({1}, 1)
    assert answers("1 in D") == ({0}, 0)


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
def test_nothing_is_acknowledged_when_a_machine_starts():
    project(spec=SMALL)
    assert tidegauge("check", "mine/machine.toml", "--never", "0 not in state.acknowledged", "--workers=1").code == 1
