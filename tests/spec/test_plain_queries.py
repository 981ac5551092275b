"""A query means what it means in CPython. One that is clearly explicit, or was stored so, keeps that meaning."""

import json
import random
from pathlib import Path

import pytest
from command_line import SMALL, tidegauge
from plain_programs import HEAD, codes, random_value, variables
from symbolic_values import Meaning

from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.expression import condition
from tidegauge.checker.spec.query import REACH, Query
from tidegauge.model.errors import UsageError
from tidegauge.model.internal.seen import warned_lines
from tidegauge.model.language import Record, action, evaluate, protocol

pytestmark = pytest.mark.usefixtures("elsewhere")
WHOLE = Record(**variables(3))
IN_PYTHON = {"A": "A", "none": None, "exists": any, "count": sum}


@pytest.fixture
def asked():
    """Stages a query in which `$` stands for `state.`."""

    def act(state):
        state.n = 1

    staged = protocol("p", variables=WHOLE.fields, actions=[action(act)])
    warned_lines.clear()
    return lambda text, **options: condition(spelt(text), {"A": "A"}, staged, "--never", **options).expr


def spelt(text):
    return text.replace("$", "state.")


def states():
    rng = random.Random(0)
    for state in (random_value(WHOLE, rng) for _ in range(200)):
        yield state, Meaning({}).cells(WHOLE, codes(WHOLE, state))


@pytest.mark.parametrize(
    "text",
    [
        *("$opt is None", "$who is not None", "$n is None", "$opt == None", "not $opt", "not $log", "not $cache"),
        *("$n == 1 and $m == 2", "$flag or $n > $m", "0 < $n < $m", "($n if $flag else $m) == 1"),
        *("len($isr) == 2", "len($log) > 1", "len($cache) == 1", "len([x for x in $log if x]) == 1"),
        *("A in $isr", "$who not in $up", "1 in $log", "$n in {$m, 2}", "$who in (A, None)", "$n in range($m)"),
        *("1 in $cache", "1 in $cache.keys()", "1 not in $cache.values()", "$cache == {}", "$cache.get(0) == 1"),
        *("$cache.get(0) is None", "bool($cache.get(0, 1) == 1)", "$opt is not None and $opt < 1", "bool($opt == -1)"),
        *("any(k > 0 for k in $cache)", "all(v == 0 for v in $cache.values())", "sum($cache) == 2"),
        *("all($nodes[r].n for r in $isr)", "max($log, default=0) == 2", "min($n, $m) == abs($n - 2)"),
        *("next((x for x in $log if x), None) == 2", "len($log) > 0 and $log[-1] == 1", "$log[:$n] == $queue[:$n]"),
        *("($n, $m) < (1, 1)", "(k := len($log)) > 1 and k < 3", "max(0, *[$n, $m]) == 2", "$flag and $n * 2 % 3 == 1"),
        *("{r for r in $up if r != A} <= $isr", "{'idle': 1, 'busy': 2}[$role] == $n", "$flag + $flag == 2"),
        *("exists(len($log) == k for k in $marks)", "count(r in $isr for r in $nodes) == len($up)"),
        *("$opt == -1", "(lambda size: $opt == size)(-1)", "$cache.get(0, 1) == 1", "len($cache.keys()) == 3"),
        *("$n == 1", "($n == 1) & ($m > 0)", "$isr <= $up", "$flag", "exists(max > $n for max in range(2))"),
    ],
)
def test_it_means_what_python_means(asked, text, caplog):
    found = asked(text)
    for state, cells in states():
        assert evaluate(found, cells) == eval(spelt(text), {**IN_PYTHON, "state": state}), vars(state)
    assert not caplog.records


@pytest.mark.parametrize(
    "text",
    [
        "$n == 1  # one\nand $m == 2  # two",
        "# first\n($n == 1  # it's one\n\n    # or\n    or $m == 2)\n# that's all",
        "($n == 1)  # explicit\r\n& ($m == 2)",
        "$n == 1  # one\rand $m == 2",
        "$n == 1 \\\n  and $m == 2",
        "$n == 1  # not continued \\\nand $m == 2",
        "$n == 1  # a line separator, \u2028 and $flag\nand $m == 2",
        "{'#': 1, \"'#\": 2}['#'] == $n  # \"\nand $m == 2",
        "len(['\\'#', '\\\\', '''a'#''']) > $n + 1  # '\nand $m == 2",
        *("A in $isr | $up", "$who not in $isr & $up", "$isr & $up == $isr ^ $up", "bool($cache.keys() >= $seen)"),
    ],
)
def test_it_is_read_as_python_reads_it_inside_brackets(asked, text):
    found, code = asked(text), compile(f"({spelt(text)}\n)", "query", "eval")
    for state, cells in states():
        assert evaluate(found, cells) == eval(code, {**IN_PYTHON, "state": state}), vars(state)


@pytest.mark.parametrize("text", ["# $flag", "$flag\n$n == 1", "$role == 'idle # \nand $flag"])
def test_what_python_cannot_read_is_refused(asked, text):
    with pytest.raises(UsageError):
        asked(text)


@pytest.mark.parametrize(
    ("text", "released", "warnings"),
    [
        ("$opt < 1", "$opt in (None, 0)", 1),
        ("$log[1] == 0", "len($log) < 2 or $log[1] == 0", 1),
        ("$cache[0] != 1", "$cache.get(0) != 1", 1),
        ("~$log.has(1) | ($log[1] == 0)", "len($log) < 2 or $log[1] == 0", 0),
        ("($cache[0] == none) & ($isr.size == 1)", "0 not in $cache and len($isr) == 1", 0),
        ("$log.last == 0", "not $log or $log[-1] == 0", 0),
    ],
)
def test_an_explicit_query_keeps_its_meaning_and_warns_if_it_looks_plain(asked, text, released, warnings, caplog):
    found = asked(text)
    for state, cells in states():
        assert evaluate(found, cells) == eval(spelt(released), {"state": state})
    assert len(caplog.records) == warnings


@pytest.mark.parametrize(
    ("text", "released"),
    [
        ("$opt == -1", "$opt is None"),
        ("$cache.get(0, 1) == 1", "$cache.get(0) == 1"),
        ("len($cache.keys()) == 3", "True"),
        ("len($log) == 1", "len($log) == 1"),
    ],
)
def test_a_stored_query_is_explicit_if_it_can_be(asked, text, released):
    found = asked(text, is_explicit_first=True)
    for state, cells in states():
        assert evaluate(found, cells) == eval(spelt(released), {"state": state})


@pytest.mark.parametrize(
    ("text", "at", "advice"),
    [
        ("len($log) > 0 and $log.last == 1", "last", "[-1]"),
        ("$flag and ~$flag", "~", "not"),
        ("~($n in [1, 2])", "~", "not"),
        ("$log[len($log) - 1] == 1", "len", "len("),
        ("$flag and $opt < 1", "1", "is not None"),
        ("len($isr) == 1 or $who == 'Z'", "'Z'", "A, B, C"),
        ("anyy(x for x in $log)", "anyy", "'any'"),
        ("$flag and $n", "", "bool("),
        ("$flag and (k := $n) > 0", "(k", "each place"),
        ("exists(len($log) == k for k in $cache)", "exists", "any"),
        ("(lambda x, x: True)(0, 0)", "x:", ""),
        ("$n == 1 & len($log) > 1", "", "parentheses"),
        ("~$isr.has('Z')", "has", "A, B, C"),
    ],
)
def test_an_error_has_its_column_and_advice_that_fits(asked, text, at, advice):
    with pytest.raises(UsageError) as error:
        asked(text)
    assert f"column {spelt(text).index(at) + 1 + at.startswith('(')} " in error.value.what
    assert advice in error.value.instead


DOUBLED = "(lambda f: " + "f(" * 24 + "{}" + ")" * 24 + ")(lambda x: {})"


@pytest.mark.slow("(lambda r: sum(sum(r) for _ in r))(range($out + 8000)) > 0")
@pytest.mark.parametrize(
    "text",
    [
        *("len([0] * 1000000) > 0", "len(([0] if $flag else [0, 0]) * 1000000) > 0", "len('%1000000d' % 1) > 0"),
        *("sum(range(1000000000000)) > 0", "any(x == y == $out for x in range(9000) for y in range(9000))"),
        "(lambda r: sum(sum(r) for _ in r))(range($out + 8000)) > 0",
        f"len({DOUBLED.format('[x for x in $log]', 'x + x')}) > 0",
        f"len({DOUBLED.format('[0] if $flag else [0, 0]', 'x + x')}) > 0",
        f"len({DOUBLED.format('0', '{0: x, 1: x}')}) > 0",
        *("[0 for __plain__ in ()] or __plain__", "(lambda __flow__: True)(0) and True", "().__class__ is None"),
        *("$flag and f'{1:9}' == ''", "$flag and $isr.add(A) is None", "not " * 2_000 + "$flag"),
    ],
)
def test_a_plain_query_only_reads_and_its_work_is_limited(asked, text):
    with pytest.raises(UsageError, match="in column"):
        asked(text.replace("len(", "True and len(", 1))


@pytest.mark.parametrize("name", ["kraft/kip-966", "examples/replication"])
def test_kafka_has_one_meaning_in_both_dialects(name):
    spec = load_spec(name).changed({"replicas": 2, "log_size": 1, "records": 1, "epochs": 2})
    plain = "state.quorum.leader is not None and any(len(state.replicas[r].log) == 1 for r in state.quorum.isr)"
    explicit = "state.quorum.leader.is_some & state.quorum.isr.any(lambda r: state.replicas[r].log.length == 1)"
    one, other = (spec.asking([Query(REACH, each)]).protocol() for each in (plain, explicit))
    rng = random.Random(0)
    for cells in ([rng.choice(cell.domain.codes()) for cell in one.cells] for _ in range(100)):
        assert evaluate(one.witnesses[-1].expr, cells) == evaluate(other.witnesses[-1].expr, cells)


@pytest.mark.parametrize(("option", "code"), [("--never", 1), ("--reach", 0)])
def test_a_trace_of_a_plain_query_is_replayed(option, code):
    text = "sum(presumes_leadership(state, r) for r in state.replicas) == 2 and state.quorum.leader is not None"
    assert tidegauge("check", "published/kip-320", *SMALL, option, text, "--workers=1").code == code
    (path,) = Path("tidegauge-out").glob("*sum*.json")
    assert json.loads(path.read_text(encoding="utf-8"))["query"] == text
    for command, *rest in (["replay"], ["explain"], ["export", "-o", "story.html"]):
        assert tidegauge(command, str(path), *rest).code == 0


OWN = """
def is_at(state, floor):
    return state.floor == floor

@action
def up(state):
    state.floor = 2

@invariant
def is_low(state):
    return state.level < 2

def lift():
    variables = {"floor": Option(Range(0, 2)), "level": Range(0, 2)}
    return protocol("lift", variables=variables, actions=[up], invariants=[is_low])
"""


@pytest.mark.parametrize("head", [HEAD, "from tidegauge.model.language import *\n"])
def test_it_calls_the_functions_of_a_file_of_either_dialect(head):
    Path("mine.py").write_text(head + OWN, encoding="utf-8")
    Path("lift.toml").write_text('title = "Up"\nprotocol = "mine.py:lift"\ninvariants = ["IsLow"]\n', encoding="utf-8")
    for floor, code in ((2, 0), (1, 1)):
        text = f"state.floor is not None and is_at(state, {floor}) and IsLow(state) and enabled('up')"
        assert tidegauge("check", "lift.toml", "--reach", text, "--workers=1").code == code
