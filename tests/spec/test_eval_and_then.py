"""`eval` and `then` are Python on one state. They, and queries, may call the functions of a machine."""

import random
from pathlib import Path

import pytest
from command_line import tidegauge
from plain_programs import HEAD, codes, random_value, variables
from symbolic_values import Meaning
from typed_edits import project

from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.one_state import stage_for_state
from tidegauge.checker.spec.query import REACH, Query
from tidegauge.checker.spec.toml_file import load_document
from tidegauge.model.errors import UsageError
from tidegauge.model.internal.seen import warned_lines
from tidegauge.model.language import Record, evaluate

pytestmark = pytest.mark.usefixtures("elsewhere")
WHOLE = Record(**variables(3))
TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }\n"
SOME = """
Node = Scalarset("Node", 3)

@action
def act(state):
    state.n = 1

@invariant
def fine(state):
    return state.n < 3

def some():
    slot = Range(0, 2)
    variables = {
        "n": slot, "opt": Option(slot), "who": Option(Node), "isr": Set(Node), "cache": Dict(slot, slot),
        "log": Sequence(slot, 3), "nodes": Map(Node, Record(n=slot, opt=Option(slot))),
    }
    return protocol("some", variables=variables, actions=[act], invariants=[fine])
"""


@pytest.mark.parametrize(
    "text",
    [
        *("$log[1] == 0", "$log[-1] == $n", "$log[$n] > 0", "$opt < 1", "$cache[$n] == 1", "max($log) == 2"),
        *("$nodes[$who].n == 1", "$n == 0 or $log[0] == 1", "all($nodes[r].opt > 0 or True for r in $isr)"),
        *("[x for x in $log if x] == [1]", "{x for x in $log} == {0, 1}", "[x + 1 for x in $log][1] == 1"),
        *("$isr - {$who} == $isr", "$who in $isr", "len($log) > 0 and $log[0] == 0  # a comment"),
    ],
)
def test_it_has_pythons_value_or_raises_where_python_does(text):
    Path("some.py").write_text(HEAD + SOME, encoding="utf-8")
    Path("some.toml").write_text('title = "t"\nprotocol = "some.py:some"\ninvariants = ["Fine"]\n', encoding="utf-8")
    spec, text, rng = load_spec("some.toml"), text.replace("$", "state."), random.Random(0)
    record = Record(**{name: WHOLE.fields[name] for name in spec.protocol().variables})
    for state in (random_value(record, rng) for _ in range(25)):
        cells = Meaning({}).cells(record, codes(record, state))
        try:
            expected = eval(text, {"state": state})
        except (LookupError, TypeError, ValueError):
            with pytest.raises(UsageError):
                stage_for_state(cells, spec, text, "then")
        else:
            assert evaluate(stage_for_state(cells, spec, text, "then").expr, cells) == expected, vars(state)


@pytest.fixture
def value():
    """Evaluates a text after A has written a record, which B lacks."""
    spec = load_spec(project("", spec=TINY))
    explorer = Explorer(spec, spec.protocol())
    walk = Walk(0, (parse_step(explorer.protocol, "write(leader=A)").number,))
    return lambda text: explorer.value(walk, text)


@pytest.mark.slow("state.quorum.isr - {A}-{B}")
@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("state.quorum.isr - {A}", "{B}"),
        ("[len(each.log) for each in state.replicas.values()]", "[1, 0]"),
        ("{len(each.log) for each in state.replicas.values()}", "{0, 1}"),
        ("[each.log[0] for each in state.replicas.values() if each.log]", "[m0(e0)]"),
        ("state.replicas[state.quorum.leader].log", "[m0(e0)]"),
        ("candidates(state)", "{A, B}"),
        ("[replicas[0] for replicas in [[7]]]", "[7]"),
        # The explicit dialect, which released explorers took.
        ("state.replicas[A].log.last.epoch", "0"),
        ("~(state.quorum.isr.size == 2)", "no"),
    ],
)
def test_eval_prints_sets_lists_and_results_of_the_machines_functions(value, text, shown):
    assert value(text) == shown


@pytest.mark.parametrize(
    ("text", "at"),
    [
        ("state.replicas[B].log[0].id", "0"),
        ("1 + nope", "nope"),
        ("1) + (1", ")"),
        ("1 + len(policy)", "policy"),
        ("state.quorum.__class__", "__"),
        ("candidates.__globals__", "__"),
        ("candidates", "candidates"),
        ("elect(state, B)", "elect"),
        ("state.quorum.isr.add(A)", "state"),
        ("presumes_leadership(state, state.requests[1].leader)", "presumes"),
    ],
)
def test_an_error_of_eval_quotes_the_text_and_counts_its_columns(value, text, at):
    with pytest.raises(UsageError) as raised:
        value(text)
    assert raised.value.what.startswith(f"in column {text.index(at) + 1} of eval {text!r}")


@pytest.mark.parametrize("text", ["len(replicas[B].log) == 1", "replicas.values()", "[r for r in replicas]"])
def test_a_bound_that_is_taken_for_a_variable_gets_advice(value, text):
    with pytest.raises(UsageError) as raised:
        value(text)
    assert "state.replicas" in raised.value.instead


def test_eval_warns_that_the_explicit_dialect_has_a_value_for_a_missing_record(value, caplog):
    warned_lines.clear()
    value("state.replicas[B].log.last.epoch")
    assert ["explicit dialect" in each.getMessage() for each in caplog.records] == [True]


def with_functions(*lines):
    return project("", ("\nactions = [", "\n".join(("", *lines, "actions = ["))), spec=TINY)


@pytest.mark.slow
def test_a_query_calls_a_new_function_at_the_bounds_of_the_check():
    file = with_functions("def is_spent(state):", "    return state.next_record == records")
    assert tidegauge("check", str(file), "--never", "is_spent(state)", "--records=2", "--log-size=2").code == 1
    (trace,) = Path("tidegauge-out").glob("*is_spent*.json")
    assert trace.read_text(encoding="utf-8").count('"write"') == 2
    assert tidegauge("explain", str(trace), "--spec", str(file)).code == 0


@pytest.mark.slow
def test_a_function_of_a_machine_hides_no_name_that_a_query_had():
    names = ("is_active", "abs", "B", "count")
    spec = load_spec(with_functions(*(f"def {name}(*given):\n    return 0" for name in names)))
    protocol = spec.asking([Query(REACH, "is_active(state, B) and abs(-1) == count([True])")]).protocol()
    assert evaluate(protocol.witnesses[-1].expr, protocol.initial[0])


def test_the_explorer_calls_a_project_by_its_folder():
    from tidegauge.checker.commands.web.server import _render_page

    spec = load_spec(project("", spec=TINY))
    assert "<h1>mine</h1>" in _render_page(Explorer(spec, spec.protocol()), Walk())


def test_simulate_calls_a_project_by_its_folder():
    assert tidegauge("simulate", str(project("", spec=TINY)), "--walks=1", "--workers=1").out.startswith("mine:")


@pytest.mark.parametrize(("own", "warnings"), [("machine.toml", 0), ("design.toml", 1)])
def test_a_warning_names_a_spec_that_is_passed_over(own, warnings, caplog):
    file = project("", spec=TINY)
    file.with_suffix(".toml").rename(file.with_name(own))
    file.with_name("broken.toml").write_text("=", encoding="utf-8")
    file.with_name("other.toml").write_text('protocol = "other.py"', encoding="utf-8")
    warned_lines.clear()
    load_document(file)
    assert [own in each.getMessage() for each in caplog.records] == [True] * warnings
