"""A comparison that the bounds make constant leaves a verdict not exercised."""

import json
import shutil
from pathlib import Path

import pytest
from command_line import elsewhere, tidegauge
from source_tree import ROOT

from tidegauge.checker.commands.suite import gate, result_cache
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.review.thresholds import comparisons
from tidegauge.checker.review.thresholds.comparisons import out_of_reach
from tidegauge.checker.spec import Spec, load_spec
from tidegauge.model.language.domains import BOOL, INT
from tidegauge.model.language.expr import choose, constant, read
from tidegauge.model.language.margins import measure_margin

PROTOCOL = """from tidegauge.model.language import *
def above(a, b): return a > b
def counter(top=2, limit=2, buggy=0):
    @action
    def up(state):
        require(above(top, state.n))
        state.n, state.flag = state.n + 1, {}
    @invariant
    def low(state): return ~state.flag | (state.n > 0)
    @invariant
    def other(state): return state.n != 7
    variables = dict(n=Range(0, top), flag=Bool(), seen=Option(Range(0, top)))
    return protocol("c", variables=variables, actions=[up], invariants=[low, other])
"""


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, monkeypatch):
    elsewhere(tmp_path, tmp_path / "cache", monkeypatch)


def project(condition):
    Path("c.py").write_text(PROTOCOL.format(condition))
    Path("c.toml").write_text('title = "c"\nprotocol = "c.py:counter"\ninvariants = ["Low"]\nexpect.Low = "holds"')
    return load_spec("c.toml")


@pytest.mark.parametrize(
    ("condition", "line"),
    [
        *((f"state.n {each}", 7) for each in ("> 1", "> 2", ">= 3", "< 3", "<= 2", "== 3", "!= 4000", "> limit")),
        *((each, 7) for each in ("2 - state.n < 0", "minimum(state.n, 2) == 1", "state.n // 10 == 1")),
        ("(state.n + 1) // 2 > 1", 7),
        ("state.seen.is_some & (state.n - state.seen > 1)", 7),
        ("state.n + 1 > 3 - 2 * buggy + top", None),
        *((condition, 7) for condition in ("state.n >= top - 2", "state.n + (2 - top) >= 0")),
        ("state.n + (1 if top < 3 else 0) - 1 >= 0", 7),
        ("state.n + len(range(top, 3)) - 1 >= 0", 7),
        ("above(state.n, 2)", 2),
        *((f"state.n {each}", None) for each in ("> 0", ">= 1", "== 1", ">= 0", "<= top", "== -1")),
        ("maximum(state.n, 0) == 1", None),
        ("any_of(state.n == k for k in range(1, 9))", None),
    ],
)
def test_the_line_and_the_bound(condition, line, monkeypatch):
    monkeypatch.setattr(comparisons, "_WORK_BUDGET", 0)  # no threshold is missed past the budget
    found = {name: (each._threshold, each.bound) for name, each in out_of_reach(project(condition)).items()}
    assert found == ({"Low": (f"c.py:{line}", "top")} if line else {})


@pytest.mark.parametrize(
    ("lines", "low", "is_threshold"),
    [
        (["require(state.n >= 0)"], "0", False),
        (["require(state.n >= 0)"], "2 - top", True),
        (["require(state.n >= top - 2)"], "0", True),
        (["require(state.n >= top - 2); require(state.n >= 0)"], "0", True),
        (["state.n += 2 - top", "require(state.n >= 0)"], "0", True),
        (["require(setattr(state, 'n', state.n + (2 - top)) is None)", "require(state.n >= 0)"], "0", True),
    ],
)
def test_only_the_sign_of_a_stored_field_is_skipped_past_the_budget(lines, low, is_threshold, monkeypatch):
    project("True")
    text = Path("c.py").read_text().replace("n=Range(0", f"n=Range({low}")
    Path("c.py").write_text(text.replace("def up(state):", "\n        ".join(["def up(state):", *lines])))
    monkeypatch.setattr(comparisons, "_WORK_BUDGET", 0)
    announcements = []
    assert bool(out_of_reach(load_spec("c.toml"), announce=lambda: announcements.append(True))) == is_threshold
    assert bool(announcements) == is_threshold


def test_the_verdict_comes_first_and_ctrl_c_keeps_the_count(monkeypatch):
    def interrupt(*_):
        raise KeyboardInterrupt

    project("state.n <= 2")
    monkeypatch.setattr(comparisons, "_WORK_BUDGET", 0)
    monkeypatch.setattr(Spec, "_resized", interrupt)
    ended = tidegauge("check", "c.toml", "--method=search", "--json=out.json")
    explored = json.loads(Path("out.json").read_text())["explored"]
    assert "So far: Low" in ended.err
    assert (ended.code, explored["distinct"], explored["complete"]) == (3, 3, True)


def test_no_warning_is_about_raised_bounds(caplog):
    project("state.n <= 2")
    network = "dict(net=Messages(note=Record(number=Range(1, 70 * top))), "
    Path("c.py").write_text(Path("c.py").read_text().replace("dict(", network))
    spec = load_spec("c.toml")
    assert out_of_reach(spec)
    assert not caplog.records
    spec.changed({"top": 3}).protocol()
    assert "210 keys" in caplog.text


def test_the_threshold_of_a_property_is_its_own():
    assert [*out_of_reach(project("state.n > 0").changed(invariants=["Low", "Other"]))] == ["Other"]


@pytest.mark.slow
def test_the_cache_tells_apart_code_that_stages_alike():
    for condition, code in (("state.n <= top", 0), ("state.n <= 2", 1), ("state.n <= top", 0)):
        project(condition)
        ended = tidegauge("gate", "c.toml")
        assert (ended.code, "c.py:7" in ended.out) == (code, bool(code))


def test_a_file_that_is_saved_while_the_gate_looks_for_thresholds(monkeypatch):
    def verdict():
        project("True")
        Path("c.py").write_text(Path("c.py").read_text().replace("state.n > 0", "state.n > 1"))
        return gate.check_one(load_spec("c.toml"), DEFAULTS).result.outcome.verdict.value

    with monkeypatch.context() as patched:
        patched.setattr(result_cache, "out_of_reach", lambda _: out_of_reach(project("True")))
        assert verdict() == "violated"  # as it was first read
    assert verdict() == "violated"


SLICE = """from tidegauge.model.plain import *
def counter(top=2):
    @action
    def up(state):
        require(len(state.log) < top)
        state.log.append(True)
    @invariant
    def low(state): return all(state.log[{}])
    return protocol("c", variables=dict(log=Sequence(Bool(), top)), actions=[up], invariants=[low])
"""


@pytest.mark.parametrize(("limits", "is_out"), [("2:", True), (":3", True), ("1:", False), (":top", False)])
def test_the_limit_of_a_slice(limits, is_out):
    project("True")
    Path("c.py").write_text(SLICE.format(limits))
    assert bool(out_of_reach(load_spec("c.toml"))) == is_out


@pytest.mark.parametrize(("number", "margin"), [(-1, 0), (4, 2)])
def test_a_chosen_optional_number_has_no_threshold_at_none(number, margin):
    """This is `log[i].value`, in which none is stored as -1."""
    first, second = (read(cell, INT, -1, 2) for cell in range(2))
    chosen = choose(read(2, BOOL, 0, 1), first, second)
    assert measure_margin({(chosen, "==", constant(number), ()): None}, {first: (0, 2), second: (0, 2)}) == margin


def test_check_and_certify_name_it():
    project("state.n <= 2")
    found = json.loads(tidegauge("check", "c.toml", "--json", "-").out)["invariants"]["Low"]
    assert (found["verdict"], found["exercised"]) == ("holds", False)
    assert "c.py:7" in str(found)
    assert "c.py:7" in str(json.loads(tidegauge("certify", "c.toml", "--json", "-").out)["warnings"])


@pytest.mark.slow
def test_a_rule_about_followers_that_are_far_behind():
    shutil.copytree(ROOT / "tests/data/thresholds", ".", dirs_exist_ok=True)
    spec = load_spec("spec.toml").changed({"replicas": 2})
    assert {each.bound for each in out_of_reach(spec).values()} == {"log_size and records"}
    assert not out_of_reach(spec.changed({"log_size": 3, "records": 3}))
