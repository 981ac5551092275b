"""A key outside its domain is a model error in exactly the states where it occurs, with CPython as the oracle."""

import pytest
from plain_programs import SIZE, Ascending, compare, loaded, program, variables

from tidegauge.model.errors import ModelError
from tidegauge.model.language import action, invariant, protocol
from tidegauge.model.plain import Dict, Map, Range, Set


def declare_variables(size):
    slot = Range(0, size - 1)
    return variables(size) | {"rows": Map(slot, Dict(slot, slot)), "sets": Map(slot, Set(slot))}


@pytest.fixture
def bounded_keys(monkeypatch):
    """Python's dict takes any key, so let the oracle's dict raise for a key outside the domain."""
    store = Ascending.__setitem__

    def store_in_range(table, key, value):
        if key not in range(SIZE):
            raise KeyError(key)
        store(table, key, value)

    monkeypatch.setattr(Ascending, "__setitem__", store_in_range)


@pytest.mark.usefixtures("bounded_keys")
@pytest.mark.parametrize(
    "body",
    [
        "s.cache[s.n + s.m] = 1",
        "s.cache[s.n - s.m] = 1",
        "s.cache[s.opt] = 1",
        "if s.flag: s.cache[-1] = 1",
        "s.cache[s.n + s.m] = 1\nrequire(s.n + s.m < 3)",
        "s.cache[s.n + s.m] = 1\nfor key in list(s.cache): del s.cache[key]",
        "if s.flag:\n    s.cache[s.n + s.m] = 1\n    require(False)",
        "require(s.n != s.m)\ns.cache[s.n + s.m - 1] = 1",
        "for x in s.log: s.cache[x + s.n] = 1",
        "s.marks[s.n + s.m] = not s.marks[s.n + s.m]",
        "s.flag = s.marks[s.n - s.m]",
        "require(s.marks[s.n - s.m])",
        "s.nodes[s.who].n = 1",
        "s.nodes[s.who].n *= 0",
        "own = s.nodes[s.who]\nif s.flag: own.opt = None",
        "s.rows[s.n + 1][s.m - 1] = 2",
        "s.sets[s.n + s.m].add(1)",
        "s.sets.get(s.n + 1, s.seen).add(1)",
    ],
)
def test_an_invalid_key_is_an_error_where_python_raises(body, tmp_path):
    is_for_all_sizes = compare(program(body), tmp_path, states=60, variables=declare_variables)
    assert is_for_all_sizes or "for " in body


@pytest.mark.parametrize(
    ("mark", "body"),
    [
        (action, "s.me = s.who\ns.nodes[s.me].n = 1\ns.me = 'A'"),
        (invariant, "return s.marks[s.n + s.m]"),
    ],
)
def test_a_key_whose_error_no_run_could_show_is_refused(mark, body, tmp_path):
    path = tmp_path / "program.py"
    path.write_text(program(body))
    parts = {"actions": [], f"{mark.__name__}s": [mark(loaded(path)["act"])]}
    with pytest.raises(ModelError):
        protocol("p", variables=declare_variables(SIZE), **parts)
