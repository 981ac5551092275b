"""Seeded random programs in plain Python, with CPython as the oracle."""

import ast
import inspect
import textwrap
from collections import Counter
from functools import reduce
from importlib import import_module

import pytest
from plain_programs import compare
from random_plain import random_program

from tidegauge.model.errors import ModelError

pytestmark = pytest.mark.filterwarnings("ignore::SyntaxWarning")  # for `0 is None`


def outcomes(seeds, folder):
    found = Counter()
    for seed in seeds:
        try:
            found["all sizes" if compare(random_program(seed), folder) else "bounded"] += 1
        except ModelError:
            found["refused"] += 1
    return found


def batches():
    yield range(100)
    yield range(100, 500)
    for start in range(500, 5_500, 500):
        yield range(start, start + 500)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", list(batches()), ids=str)
def test_random_programs_mean_what_python_means(seeds, tmp_path, record_property):
    record_property("outcomes", dict(found := outcomes(seeds, tmp_path)))
    assert found["refused"] < 0.08 * len(seeds)
    assert found["all sizes"] > 0.4 * len(seeds)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "old", "new"),
    [
        ("rewriting._rewrite_operation", "_delay(then), _delay(otherwise)", "_delay(otherwise), _delay(then)"),
        ("rewriting._rewrite_comprehension", "reversed(clause.ifs)", "()"),
        (
            "rewriting._BlockSplitter._rewrite_control_flow",
            "_type_name(node)",
            "_type_name(node).replace('Break', 'Continue')",
        ),
        ("flow.Flow.branch", "self._restore(before)", "pass"),
        ("flow.Flow._run_block", "both(is_reached, goes_on)", "goes_on"),
        ("flow.Flow._finish_search", "is_reversed=not item", "is_reversed=item"),
        ("operators.junction", "run_if(test if is_and else negated(test), operand)", "operand()"),
        ("values.unwrap_optional", "fail_if(missing", "fail_if(False"),
        ("access._resolve_index", "index + items.length", "0"),
        ("functions._min_or_max", "_min_or_max(is_max, keys", "_min_or_max(not is_max, keys"),
        ("items.first_turn", "if item.is_reversed", "if False"),
        ("items._with_fresh_variables", "rename(item) if item.loops else item", "item"),
        ("items.entries_of", "table[key] != none, lambda key: pick(key, split", "True, lambda key: pick(key, split"),
    ],
)
def test_a_planted_fault_is_found(name, old, new, tmp_path, monkeypatch):
    module, *path = name.split(".")
    function = reduce(getattr, path, import_module(f"tidegauge.model.language.plain.{module}"))
    source = textwrap.dedent(inspect.getsource(function))
    assert source.count(old) == 1
    exec(
        compile(ast.parse(source.replace(old, new)), inspect.getfile(function), "exec"),
        function.__globals__,
        made := {},
    )
    monkeypatch.setattr(function, "__code__", made[path[-1]].__code__)
    with pytest.raises(AssertionError, match=r"^(bounded|all sizes): "):
        outcomes(range(1_000), tmp_path)
